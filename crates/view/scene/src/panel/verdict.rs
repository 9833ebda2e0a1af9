//! The outcome of the records of real clients, for the panel *Result*. It covers only what a broker can know.

use crate::palette::Palette;
use crate::real_clients::{LONG_NAME, client_name};
use partitura_draw::KeyMark;
use partitura_engine::base::EventId;
use partitura_engine::sim::{ExternalMetrics, ExternalRecordReport, ExternalTopicReport, RealRecordLocation, World};
use partitura_engine::trace::{DeliveryOutcome, DuplicateKind};
use partitura_run::derived::real_client;

/// The audit of real clients' records that `partitura serve` reports, at the time that the picture shows.
#[derive(Debug, Clone, PartialEq)]
pub struct Verdict {
    /// The number of records with each outcome, such as lost or duplicated, summed over all topics.
    pub lines: Vec<VerdictLine>,
    /// The sums of each topic. Empty if there is only one.
    pub topics: Vec<ExternalTopicReport>,
    /// The name of each client, and a summary of its activity.
    pub clients: Vec<(String, String)>,
}

/// One metric of a [`Verdict`].
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct VerdictLine {
    /// The metric's field in the verdict's JSON.
    pub id: &'static str,
    pub name: &'static str,
    /// A short explanation of what the metric counts.
    pub about: &'static str,
    /// Number of records.
    pub count: u64,
    /// Whether the count indicates a fault.
    pub is_fault: bool,
    /// The first of the counted records, if they can be listed.
    pub records: Vec<VerdictRecord>,
}

/// A record that was lost or stored twice.
#[derive(Debug, Clone, PartialEq)]
pub struct VerdictRecord {
    /// The letters and colour of the record's key.
    pub mark: Option<KeyMark>,
    /// The record's key, or `no key`.
    pub key: String,
    /// The record's topic, partition and offset, such as `orders-2 @ 41`.
    pub location: String,
    /// The location of the record's bytes; `None` if the log no longer has it.
    pub content: Option<RealRecordLocation>,
    /// The event after which the record was lost.
    pub lost_by: Option<EventId>,
}

impl Verdict {
    /// Builds the verdict on the records of real clients: how many were acknowledged, lost or duplicated so far.
    #[must_use]
    pub fn new(world: &World, palette: &Palette) -> Self {
        let report = world.external_report();
        let listed = |all: &[ExternalRecordReport]| all.iter().map(|one| VerdictRecord::new(one, palette)).collect();
        let name = |id| client_name(world, id, LONG_NAME);
        let clients = report.clients.iter();
        let clients = clients.map(|client| (name(&client.client_id), real_client::summary(client)));
        Self {
            lines: lines(
                report.metrics,
                listed(&report.lost_records),
                listed(&report.records_stored_twice),
            ),
            clients: clients.collect(),
            // The sums of a single topic would only repeat the lines.
            topics: if report.topics.len() > 1 {
                report.topics
            } else {
                Vec::new()
            },
        }
    }
}

/// Returns a line for each outcome of the real clients' records. `lost` and `twice` are the records to list under the
/// lines for lost and duplicated ones.
fn lines(metrics: ExternalMetrics, lost: Vec<VerdictRecord>, twice: Vec<VerdictRecord>) -> Vec<VerdictLine> {
    let line = |id, name, about, count| VerdictLine {
        id,
        name,
        about,
        count,
        is_fault: false,
        records: Vec::new(),
    };
    let fault = |id, outcome: DeliveryOutcome, records| VerdictLine {
        is_fault: metrics.outcomes[outcome] > 0,
        records,
        ..line(id, outcome.label(), outcome.about(), metrics.outcomes[outcome])
    };
    // Equal records are only suspected duplicates, so they are not marked as a fault.
    let suspected = |id, how: DuplicateKind| line(id, how.label(), how.about(), metrics.repeats(how));
    let mut lines = vec![
        line(
            "acknowledged",
            "acknowledged",
            "the answer has reached the client",
            metrics.acknowledged,
        ),
        fault("lost", DeliveryOutcome::Lost, lost),
        VerdictLine {
            about: DuplicateKind::Retry.about(),
            ..fault("stored_again", DeliveryOutcome::StoredTwice, twice)
        },
        suspected("equal_same_timestamp", DuplicateKind::SameTimestamp),
        suspected("equal_new_timestamp", DuplicateKind::NewTimestamp),
        line(
            "never_fetched",
            "not fetched",
            "no consumer has got them",
            metrics.never_fetched,
        ),
    ];
    if metrics.sent_without_acks > 0 {
        lines.extend([
            line(
                "sent_without_acks",
                "sent with acks=0",
                "the client asks for no answer",
                metrics.sent_without_acks,
            ),
            line(
                "missing_without_acks",
                "of these, not stored",
                "on their way, or gone",
                metrics.missing_without_acks,
            ),
        ]);
    }
    lines
}

impl VerdictRecord {
    fn new(record: &ExternalRecordReport, palette: &Palette) -> Self {
        Self {
            mark: record.subject.map(|subject| palette.mark(subject)),
            key: record.key.clone().unwrap_or_else(|| "no key".to_owned()),
            location: format!("{}-{} @ {}", record.topic, record.partition, record.offset),
            content: record.place,
            lost_by: record.lost_by,
        }
    }
}
