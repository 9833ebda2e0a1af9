//! What has happened to the records of each topic's producers.

use super::gate::Gate;
use crate::drawing::Sheet;
use partitura_engine::base::{ErrorCode, KeyId};
use partitura_engine::sim::Focus;
use partitura_engine::wire::{Credentials, Login, Proof, SignInFailure};
use partitura_lesson::Target;
use partitura_words::counted;
use tiny_sort::stable::sort_by_key;

/// The producers of one topic. They have the same credentials.
pub(super) struct Client {
    /// The place of the topic in the setup.
    pub(super) number: u16,
    pub(super) topic: String,
    /// The first subject of its records.
    pub(super) subject: KeyId,
    /// What it shows now.
    pub(super) credentials: Credentials,
    /// The gate that its first credentials are wrong for. It stays after a fix.
    pub(super) mistake: Option<Gate>,
    /// Records that have failed because of that mistake.
    pub(super) refused: u64,
    /// Their exception, with its message.
    pub(super) exception: Option<&'static str>,
    pub(super) stored: u64,
    /// While `send()` waits at a gate that gives no answer: the share that is left of `max.block.ms`.
    pub(super) block_left: Option<f64>,
    /// Records per second.
    pub(super) rate: u32,
}

const MOST_CLIENTS: usize = 6;

impl Client {
    /// Those that the open step marks, or else all.
    pub(super) fn shown(sheet: &Sheet) -> Vec<Self> {
        let step = sheet.playback.step().filter(|_| sheet.playback.is_lesson());
        let pointers = step.iter().flat_map(|step| &step.highlight);
        let parts = pointers.filter_map(|pointer| match &pointer.target {
            Target::Part(name) => Some(name.strip_prefix("producers of ").unwrap_or(name)),
            _ => None,
        });
        let marked: Vec<&str> = parts.collect();
        let mut all: Vec<Self> = sheet.world.world().topics().filter_map(Self::new).collect();
        if all.iter().any(|client| marked.contains(&&*client.topic)) {
            all.retain(|client| marked.contains(&&*client.topic));
        }
        sort_by_key(&mut all, |client| client.mistake.is_none());
        all.truncate(MOST_CLIENTS);
        sort_by_key(&mut all, |client| client.number);
        all
    }

    fn new(topic: Focus) -> Option<Self> {
        let (world, config, writes) = (topic.world(), &topic.topic().producer, topic.writes());
        let producer = world.producer(world.setup().producers_of(topic.topic).next()?)?;
        let failed = |error| writes.failed_by_error.get(&error).copied().unwrap_or(0);
        let credentials = match producer.login().map(|login| &login.proof) {
            Some(Proof::ExpiredCertificate) => Credentials::ExpiredCertificate,
            Some(Proof::NoPassword) => Credentials::NoPassword,
            Some(Proof::Password(own)) if **own != *Login::PASSWORD => Credentials::WrongPassword,
            _ if world
                .setup()
                .rights_of_producers(topic.topic)
                .iter()
                .all(|acl| world.authorizer().acls.contains(acl)) =>
            {
                Credentials::Valid
            }
            _ => Credentials::ReadOnly,
        };
        let failure = match config.credentials {
            Credentials::ExpiredCertificate => SignInFailure::Certificate,
            _ => SignInFailure::Password,
        };
        let is_silent = config.credentials == Credentials::NoPassword;
        let failures = [
            (writes.unauthenticated, failure.exception()),
            (
                if is_silent { writes.send_timed_out } else { 0 },
                "TimeoutException: Topic not present in metadata",
            ),
            (
                failed(ErrorCode::ClusterAuthorizationFailed),
                "ClusterAuthorizationException: Cluster authorization failed",
            ),
            (
                failed(ErrorCode::TopicAuthorizationFailed),
                "TopicAuthorizationException: Not authorized to access topics",
            ),
        ];
        let most_us = config.max_block_us.max(1);
        let waits = credentials == Credentials::NoPassword && producer.is_blocked();
        Some(Self {
            number: topic.topic as u16,
            topic: topic.topic().name.clone(),
            subject: *topic.keys().first()?,
            credentials,
            mistake: Gate::about(config.credentials),
            refused: failures.iter().map(|(records, _)| records).sum(),
            exception: failures.iter().find(|(records, _)| *records > 0).map(|(_, name)| *name),
            stored: writes.acknowledged,
            block_left: waits.then(|| 1.0 - (producer.blocked_us(world.now()) % most_us) as f64 / most_us as f64),
            rate: topic.rate(),
        })
    }

    /// The gate that has refused it, and would do so again.
    pub(super) fn closed_gate(&self) -> Option<Gate> {
        Gate::about(self.credentials).filter(|_| self.has_tried())
    }

    /// Whether it has passed that gate, or would now.
    pub(super) fn passes(&self, gate: Gate) -> bool {
        self.has_tried() && Gate::about(self.credentials).is_none_or(|closed| gate < closed)
    }

    fn has_tried(&self) -> bool {
        self.refused + self.stored > 0 || self.block_left.is_some()
    }

    pub(super) fn sentence(&self) -> String {
        let has = match self.credentials {
            Credentials::Valid => "valid credentials",
            Credentials::NoPassword => "no password",
            Credentials::WrongPassword => "a wrong password",
            Credentials::ReadOnly => "no ACL to write",
            Credentials::ExpiredCertificate => "an expired certificate",
        };
        let mut text = format!("The producers of {} have {has}.", self.topic);
        if let Some(gate) = self.closed_gate() {
            text += &format!(" The gate {} refuses them.", gate.names()[0]);
        }
        if let Some(exception) = self.exception {
            text += &format!(" Failed: {}, with {exception}.", counted(self.refused, "record"));
        }
        text
    }
}
