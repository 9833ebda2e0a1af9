//! The gesture that has no result yet: the state before it, and what has happened since.

use super::harm::{ByHarm, label};
use super::traffic::NamedRecord;
use crate::derived::milestone::{Gesture, RecordFate, RecordLabel};
use partitura_engine::apps::application::Destination;
use partitura_engine::base::{BrokerId, KeyId, Micros, ShortMap};
use partitura_engine::command::CommandFact;
use partitura_engine::sim::{Command, Focus};
use partitura_engine::trace::{Event, Fact};
use std::rc::Rc;

/// The most records of a gesture that are followed. A redrive can have thousands.
const MAX_RECORDS: usize = 32;

/// The user's last gesture, until it has its result. One that comes before that takes the place of the earlier one, and
/// keeps its [`Before`], so that no harm goes untold.
#[derive(Debug, Clone)]
pub(crate) struct OpenGesture {
    pub(crate) at_us: Micros,
    pub(crate) gesture: Gesture,
    /// Its commands so far, each as the trace has it.
    pub(crate) commands: Vec<(Command, CommandFact)>,
    pub(crate) before: Before,
    /// The number of records about the gesture's key that each partition has got since.
    pub(crate) of_key: ShortMap<u16, u64>,
    /// The records that the user has sent or redriven.
    pub(crate) records: Vec<UsersRecord>,
    /// A record that the user has sent, until `send()` has taken it: its key and its value.
    pub(crate) unsent: Option<(Option<KeyId>, Rc<str>)>,
    pub(crate) has_told_counts: bool,
}

/// The shown topic and group just before a gesture.
#[derive(Debug, Clone)]
pub(crate) struct Before {
    pub(crate) harm: ByHarm<u64>,
    pub(crate) leaders: Vec<Option<BrokerId>>,
    pub(crate) owners: Vec<u8>,
    /// A partition that a failing record blocked.
    pub(crate) blocked: Option<u16>,
    pub(crate) failed_attempts: u64,
    pub(crate) replayed: u64,
}

/// A record that the user has sent or redriven.
#[derive(Debug, Clone)]
pub(crate) struct UsersRecord {
    pub(crate) label: RecordLabel,
    pub(crate) partition: u16,
    pub(crate) failures: u32,
    /// What its consumer has done with it in the end.
    pub(crate) fate: Option<RecordFate>,
}

impl OpenGesture {
    /// The key whose records show what the gesture has done.
    fn key(&self) -> Option<KeyId> {
        match self.gesture {
            Gesture::KeyAdded(key) | Gesture::KeySplit { key, .. } => Some(key),
            _ => None,
        }
    }

    /// Notes an event of the shown topic or group.
    pub(super) fn absorb(&mut self, event: &Event, focus: Focus, named: &[NamedRecord]) {
        let (id, fate) = match event.fact {
            Fact::RecordSent {
                partition,
                subject,
                sequence,
                ..
            } if Some(partition.topic) == focus.topic_id() => {
                if Some(subject) == self.key() {
                    *self.of_key.or_default(partition.index) += 1;
                }
                if let Some((_, text)) = self.unsent.take_if(|(key, _)| key.is_none_or(|key| key == subject)) {
                    let (id, text) = ((subject, sequence), Some(text));
                    self.follow(RecordLabel { id, offset: None, text }, partition.index);
                }
                return;
            }
            Fact::RecordStoredOn {
                partition,
                subject,
                sequence,
                to: Destination::Main,
                ..
            } => return self.follow(label((subject, sequence), None, named), partition.index),
            Fact::AttemptFailed { subject, sequence, .. } => ((subject, sequence), None),
            Fact::RecordProcessed { subject, sequence, .. } => ((subject, sequence), Some(RecordFate::Processed)),
            Fact::RecordSkipped { subject, sequence, .. } => ((subject, sequence), Some(RecordFate::Skipped)),
            Fact::RecordStoredOn {
                subject,
                sequence,
                to: Destination::DeadLetters,
                ..
            } => ((subject, sequence), Some(RecordFate::Dead)),
            _ => return,
        };
        if let Some(record) = self.records.iter_mut().rfind(|record| record.label.id == id) {
            match fate {
                Some(fate) => record.fate = Some(fate),
                None => record.failures += 1,
            }
        }
    }

    fn follow(&mut self, label: RecordLabel, partition: u16) {
        if self.records.len() == MAX_RECORDS {
            self.records.remove(0);
        }
        self.records.push(UsersRecord {
            label,
            partition,
            failures: 0,
            fate: None,
        });
    }
}
