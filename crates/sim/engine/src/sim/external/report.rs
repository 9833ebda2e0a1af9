//! The report on real clients: what happened to their records, which the brokers know and the applications cannot.

use super::RealRecordLocation;
use crate::base::{EventId, KeyId, Micros, NodeId, Offset, PartitionId, ShortMap};
use crate::log::{Batch, LogEntry};
use crate::sim::World;
use crate::sim::accounting::ledger::PartitionLedger;
use crate::trace::{DuplicateKind, OutcomeCounts};
use serde::{Serialize, Serializer};
use std::ops::AddAssign;

/// Counts of the records of real clients, by outcome.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
pub struct ExternalMetrics {
    /// The number of records whose acknowledgement has reached the client.
    pub acknowledged: u64,
    /// The numbers of records that are lost or stored twice. Only a committed [`DuplicateKind::Retry`] counts as stored
    /// twice.
    #[serde(flatten, serialize_with = "with_keys_of_verdict")]
    pub outcomes: OutcomeCounts,
    /// The number of records that equal an earlier one, including its timestamp. See [`DuplicateKind::SameTimestamp`].
    pub equal_same_timestamp: u64,
    /// The number of records that equal an earlier one, except for the timestamp. See [`DuplicateKind::NewTimestamp`].
    pub equal_new_timestamp: u64,
    /// The number of committed records that were never sent to a real consumer. Aborted records do not count.
    pub never_fetched: u64,
    /// The number of records that were sent with `acks=0`. The client treats them as stored.
    pub sent_without_acks: u64,
    /// The number of records that were sent with `acks=0`, and are not committed.
    pub missing_without_acks: u64,
}

impl ExternalMetrics {
    /// The number of records that are duplicates of the kind `repeat`.
    #[must_use]
    pub fn repeats(&self, repeat: DuplicateKind) -> u64 {
        match repeat {
            DuplicateKind::Retry => self.outcomes.stored_twice,
            DuplicateKind::SameTimestamp => self.equal_same_timestamp,
            DuplicateKind::NewTimestamp => self.equal_new_timestamp,
        }
    }
}

/// Serializes the outcomes that a broker can know (lost, stored twice), under the keys that scripts read in the
/// verdict's JSON.
fn with_keys_of_verdict<S: Serializer>(outcomes: &OutcomeCounts, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map([("lost", outcomes.lost), ("stored_again", outcomes.stored_twice)])
}

impl AddAssign for ExternalMetrics {
    fn add_assign(&mut self, more: Self) {
        self.acknowledged += more.acknowledged;
        self.outcomes += more.outcomes;
        self.equal_same_timestamp += more.equal_same_timestamp;
        self.equal_new_timestamp += more.equal_new_timestamp;
        self.never_fetched += more.never_fetched;
        self.sent_without_acks += more.sent_without_acks;
        self.missing_without_acks += more.missing_without_acks;
    }
}

/// What became of all records of real clients.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub struct ExternalReport {
    /// The sums over all topics.
    #[serde(flatten)]
    pub metrics: ExternalMetrics,
    /// The topics that real clients have written or read, by name. A topic that was created again counts once.
    pub topics: Vec<ExternalTopicReport>,
    /// The clients that have written or read records, in the order of their first connection.
    pub clients: Vec<ExternalClientReport>,
    /// The errors that a test has injected, in the order of their first use.
    pub injected: Vec<InjectedErrorReport>,
    /// The first [`ExternalReport::LISTED`] lost records, by partition and offset.
    pub lost_records: Vec<ExternalRecordReport>,
    /// The first [`ExternalReport::LISTED`] records that are stored twice, by partition and offset.
    #[serde(rename = "records_stored_again")]
    pub records_stored_twice: Vec<ExternalRecordReport>,
}

impl ExternalReport {
    /// The maximum length of the lists of lost records and of records stored twice.
    pub const LISTED: usize = 100;
}

/// How often the requests of one kind from one client got one injected error.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[allow(missing_docs)] // Plain data.
pub struct InjectedErrorReport {
    /// Kafka's name of the request.
    pub request: String,
    /// Kafka's name of the error.
    pub error: &'static str,
    pub client_id: String,
    /// The number of requests that got the error.
    pub times: u64,
}

/// One topic of an [`ExternalReport`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[allow(missing_docs)] // Plain data.
pub struct ExternalTopicReport {
    pub topic: String,
    /// The sums over the topic's partitions.
    #[serde(flatten)]
    pub metrics: ExternalMetrics,
}

/// One client of an [`ExternalReport`]: all connections with one `client.id`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[allow(missing_docs)] // Plain data.
pub struct ExternalClientReport {
    #[serde(skip)]
    pub node: NodeId,
    /// The client's `client.id`.
    pub client_id: String,
    /// The number of records in the client's Produce requests, including retries.
    pub sent: u64,
    /// The number of records whose acknowledgement has reached the client, as in [`ExternalMetrics`].
    pub acknowledged: u64,
    /// The numbers of the client's records that are lost or stored twice, as in [`ExternalMetrics`].
    #[serde(flatten, serialize_with = "with_keys_of_verdict")]
    pub outcomes: OutcomeCounts,
    /// The number of records that brokers have sent to the client. A record that it has fetched twice counts twice.
    pub fetched: u64,
    /// The longest time for which the client could not write to a partition, in ms. Only stalls that have ended count.
    pub longest_stall_ms: u64,
    /// The age in ms of the client's oldest write since which its partition has acknowledged nothing. The client still
    /// waits, or has given up. `None` if there is no such write.
    pub unanswered_for_ms: Option<u64>,
}

/// One record of an [`ExternalReport`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[allow(missing_docs)] // Plain data.
pub struct ExternalRecordReport {
    pub topic: String,
    pub partition: u16,
    /// The record's offset. For a lost record, the offset in its acknowledgement.
    pub offset: Offset,
    /// The text of the record's key. `None` without a key, and if the log no longer has the record.
    pub key: Option<String>,
    /// The `client.id` of the record's producer.
    pub client_id: String,
    /// The location of the record's bytes; `None` if they are no longer available.
    #[serde(skip)]
    pub place: Option<RealRecordLocation>,
    /// The record's key, or the placeholder that a picture shows instead.
    #[serde(skip)]
    pub subject: Option<KeyId>,
    /// For a lost record, the event after which it was missing.
    #[serde(skip)]
    pub lost_by: Option<EventId>,
}

impl World {
    /// The counts of real clients' records in one partition. Cheap enough to call in each frame.
    #[must_use]
    pub(crate) fn external_metrics(&self, partition: PartitionId) -> ExternalMetrics {
        let ledger = self.externals.ledgers.get(&partition);
        ledger.map_or_default(PartitionLedger::metrics)
    }

    /// Whether a real client was told that this entry is stored.
    #[must_use]
    pub(crate) fn is_acknowledged_externally(&self, partition: PartitionId, entry: &LogEntry) -> bool {
        let ledger = self.externals.ledgers.get(&partition);
        ledger.is_some_and(|ledger| ledger.is_acknowledged(entry.base_offset, &entry.batch))
    }

    /// Builds the report on the records of all real clients, as of now.
    #[must_use]
    pub fn external_report(&self) -> ExternalReport {
        let mut report = ExternalReport {
            clients: self.client_reports(),
            injected: self.externals.injected.clone(),
            ..ExternalReport::default()
        };
        let mut topics: ShortMap<&str, ExternalMetrics> = ShortMap::new();
        for (partition, ledger) in &self.externals.ledgers {
            let metrics = ledger.metrics();
            report.metrics += metrics;
            *topics.or_default(self.names().topic(partition.topic)) += metrics;
            if metrics.outcomes.lost > 0 {
                self.add_lost(*partition, ledger, &mut report);
            }
            self.add_repeated(*partition, ledger, &mut report);
        }
        report.topics.extend(topics.into_iter().map(|(name, metrics)| {
            let topic = name.to_owned();
            ExternalTopicReport { topic, metrics }
        }));
        // This comes last, because `add_lost` and `add_repeated` index the list by client number.
        report.clients.retain(|client| client.sent > 0 || client.fetched > 0);
        report
    }

    /// Returns a report for each real client, in the order of their numbers. The caller fills in the `outcomes`.
    fn client_reports(&self) -> Vec<ExternalClientReport> {
        let millis = |us: Micros| us / 1_000;
        // After the end of a run, the cluster gets more time to settle. No client is connected then, so that time is
        // not a wait.
        let heard_until_us = if self.externals.sockets.is_empty() {
            self.script_end_us()
        } else {
            self.now
        };
        let clients = self.externals.clients.iter().zip(1..=u8::MAX);
        let reports = clients.map(|(client, number)| ExternalClientReport {
            node: NodeId::External(number),
            client_id: self.dictionary.client_id(number).to_string(),
            sent: client.sent,
            acknowledged: client.acknowledged,
            outcomes: OutcomeCounts::default(),
            fetched: client.fetched,
            longest_stall_ms: millis(client.stalls.longest_us()),
            unanswered_for_ms: client
                .stalls
                .waiting_since()
                .map(|since| millis(heard_until_us.saturating_sub(since))),
        });
        reports.collect()
    }

    fn add_lost(&self, partition: PartitionId, ledger: &PartitionLedger, report: &mut ExternalReport) {
        for (base_offset, own) in ledger.lost() {
            let batch = &own.batch;
            let client = own.batch.producer;
            report.clients[usize::from(client.number()) - 1].outcomes.lost += u64::from(batch.len());
            for index in (0..batch.records().len()).take(ExternalReport::LISTED - report.lost_records.len()) {
                let offset = base_offset + u64::from(batch.offset_delta(index));
                report.lost_records.push(ExternalRecordReport {
                    lost_by: own.lost_by,
                    ..self.record_report((partition, offset), client, Some((batch, index)))
                });
            }
        }
    }

    fn add_repeated(&self, partition: PartitionId, ledger: &PartitionLedger, report: &mut ExternalReport) {
        let state = self.image().partitions.get(&partition);
        let log = state.and_then(|state| self.authoritative_replica(partition, state));
        for (offset, client) in ledger.again() {
            report.clients[usize::from(client.number()) - 1].outcomes.stored_twice += 1;
            if report.records_stored_twice.len() < ExternalReport::LISTED {
                let entry = log.and_then(|(_, log)| log.entries_from(offset).next());
                let found = entry.and_then(|entry| Some((&*entry.batch, entry.record_at(offset)?.0)));
                let record = self.record_report((partition, offset), client, found);
                report.records_stored_twice.push(record);
            }
        }
    }

    /// Describes the record that `client` has written at an offset. `found` is its batch and its index in that batch,
    /// if the batch is still available.
    fn record_report(
        &self,
        (partition, offset): (PartitionId, Offset),
        client: NodeId,
        found: Option<(&Batch, usize)>,
    ) -> ExternalRecordReport {
        let record = found.map(|(batch, index)| batch.records()[index]);
        ExternalRecordReport {
            topic: self.names().topic(partition.topic).to_owned(),
            partition: partition.index,
            offset,
            key: record.and_then(|record| Some(self.dictionary.key_text(record.key?).to_string())),
            client_id: self.dictionary.client_id(client.number()).to_string(),
            place: found.and_then(|(batch, index)| RealRecordLocation::new(partition, offset, batch, index)),
            subject: record.map(|record| record.subject),
            lost_by: None,
        }
    }
}
