//! The outcomes of the records: the acknowledgements that `trace::ledger` has recorded, compared with the leaders'
//! logs.
//!
//! Each of the three kinds of writer identifies its records differently. The last two columns name the modules that
//! find the lost records and the duplicates:
//!
//! | records of | are identified by | lost | stored twice |
//! | --- | --- | --- | --- |
//! | simulated producers | their ordinal | `audit` | `audit` |
//! | applications and systems | subject and sequence number | `audit` | `application_repeats` |
//! | real clients | offset and digest | `real_clients` | `real_retries`, `real_repeats` |
//!
//! This file adds them up.

mod application_repeats;
mod audit;
mod in_flight;
mod real_clients;
mod real_repeats;
mod real_retries;
mod real_write;

pub(crate) use audit::{Audit, AuthoritativeReplica};
pub(in crate::sim) use real_clients::PartitionLedger;
pub(in crate::sim) use real_repeats::RecentRecords;
pub(in crate::sim) use real_write::RealWrite;

use crate::base::{EventId, Intervals, NodeId, Offset, PartitionId, RecordSet, TopicIndex, grown};
use crate::node::Shortcut;
use crate::sim::{Focus, World};
use crate::trace::{LedgerColumn, LedgerLine, LedgerMetrics, OrdinalOutcomes, OutcomeCounts};
use crate::wire::Acks;
use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::{BTreeMap, BinaryHeap};
use std::ops::Range;

/// Identifies a record by partition, producer and ordinal.
type RecordId = (u16, NodeId, u32);

/// The acknowledged records that a topic's logs do not have, although nothing has removed them on purpose.
#[derive(Debug, Default)]
pub(crate) struct AbsentRecords {
    /// The absent records whose identity the ledger knows. The records of applications are all here, absent or not.
    pub(crate) named: RecordSet,
    /// The number of absent records beyond [`Ledger::LINES`](crate::trace::Ledger::LINES).
    pub(crate) unnamed: u64,
    /// The number of records that are still on their way to the leader, with `acks=0`.
    pub(crate) in_flight: u64,
}

impl Focus<'_> {
    /// Finds the records that the topic has lost, or that were deleted with it. The result has the identity of each
    /// (`named`) where the ledger knows it, and counts the others.
    pub(crate) fn absent_records(&self) -> AbsentRecords {
        let audit = self.audited();
        let writes = self.writes();
        // The records of applications and systems are all included, whether they are absent or not. The caller skips
        // those that it has counted elsewhere.
        let mut absent = AbsentRecords::default();
        absent
            .named
            .extend(writes.identities.acknowledged.iter().flat_map(RecordSet::iter));

        // A lane has one producer's records for one partition, and an ordinal numbers a record within it.
        for (producer, partition, _) in writes.ledger.lanes() {
            let arriving = LazyCell::new(|| self.on_their_way(producer, partition));
            for ordinal in self.absent_ordinals(&audit, producer, partition).into_iter().flatten() {
                if arriving.iter().any(|ordinals| ordinals.contains(&ordinal)) {
                    absent.in_flight += 1;
                } else if let Some(line) = writes.ledger.line(producer, partition, ordinal) {
                    absent.named.insert(line.subject, line.sequence);
                } else {
                    // The ledger keeps the identity of only the first records of a run.
                    absent.unnamed += 1;
                }
            }
        }
        absent
    }

    /// Counts the topic's records in each column of the ledger: sent, acknowledged, lost, stored twice and so on.
    #[must_use]
    pub fn ledger(&self) -> LedgerMetrics {
        self.ledger_by_partition().into_iter().sum()
    }

    /// Counts the records in each column of the ledger (sent, acknowledged, lost and so on), indexed by partition.
    #[must_use]
    pub fn ledger_by_partition(&self) -> Vec<LedgerMetrics> {
        let audit = self.audited();
        let mut partitions: Vec<LedgerMetrics> = Vec::new();
        // A lane has one producer's records for one partition. The audit says which of them are in the log.
        for (producer, partition, lane) in self.writes().ledger.lanes() {
            let metrics = LedgerMetrics {
                sent: lane.sent.into(),
                acknowledged: lane.acknowledged.count(),
                retried: lane.retried.count(),
                outcomes: OutcomeCounts {
                    refused: lane.refused.count(),
                    lost: self.lost(&audit, producer, partition).into_iter().map(length).sum(),
                    stored_twice: audit.found(producer, partition).map_or(0, |found| found.twice.count()),
                    ..OutcomeCounts::default()
                },
                lost_relayed: 0,
            };
            let index = usize::from(partition);
            if index >= partitions.len() {
                partitions.resize(index + 1, LedgerMetrics::default());
            }
            partitions[index] = [partitions[index], metrics].into_iter().sum();
        }

        // Add the duplicates of applications and systems, which may write the same record again.
        for (index, twice) in audit.repeats().enumerate().filter(|(_, twice)| *twice > 0) {
            grown(&mut partitions, index).outcomes.stored_twice += twice;
        }
        // Real clients have a ledger of their own.
        if !self.writes().real_producers.is_empty() {
            self.add_real_metrics(&mut partitions);
        }

        // Count the records that were acknowledged to applications and systems, and that no partition has any more.
        let lost_relayed = if self.is_deleted() {
            self.audits[self.topic].before_deletion.relayed.clone()
        } else {
            audit.lost_relayed(*self)
        };
        for (index, lost) in lost_relayed.into_iter().enumerate().filter(|(_, lost)| *lost > 0) {
            let metrics = grown(&mut partitions, index);
            metrics.outcomes.lost += lost;
            metrics.lost_relayed = lost;
        }
        partitions
    }

    /// Counts the records whose `send()` has failed, and that a leader has stored all the same. An application that sends
    /// them again writes duplicates.
    #[must_use]
    pub fn refused_but_stored(&self) -> u64 {
        let audit = self.audited();
        let stored = self.writes().ledger.lanes().map(|(producer, partition, lane)| {
            let absent = absent_among(&lane.refused, &audit, (producer, partition, lane));
            lane.refused.count() - absent.into_iter().map(length).sum::<u64>()
        });
        stored.sum()
    }

    /// Adds the counts of real clients to each partition. A real client's retry counts as another sent record, because
    /// a broker cannot tell the difference.
    fn add_real_metrics(&self, partitions: &mut Vec<LedgerMetrics>) {
        for ((id, _), written) in self.topic_partitions().zip(&self.writes().partitions) {
            let real = self.external_metrics(id);
            let metrics = grown(partitions, id.index.into());
            metrics.sent = written.sent;
            metrics.acknowledged += real.acknowledged;
            metrics.outcomes += real.outcomes;
        }
    }

    /// Lists up to `max` records of a ledger column, in the order in which they entered it. Duplicates and lost
    /// records are in the order of sending. Only the first [`Ledger::LINES`](crate::trace::Ledger::LINES) records of
    /// the run can be listed.
    #[must_use]
    pub fn ledger_lines(&self, column: LedgerColumn, max: usize) -> Vec<LedgerLine> {
        let audit = self.audited();
        let ledger = &self.writes().ledger;
        // Select the records, each with the event that explains its place in the column. A record's id is its
        // partition, its producer, and its ordinal among that producer's records for the partition.
        let listed: Vec<(RecordId, EventId)> = match column {
            LedgerColumn::Sent => {
                let sent = ledger.lines().take(max);
                sent.map(|line| ((line.partition, line.producer, line.ordinal), line.event))
                    .collect()
            }
            LedgerColumn::Acknowledged | LedgerColumn::Refused | LedgerColumn::Retried => {
                let records = ledger.results(column).flat_map(|result| {
                    let ids = result.ordinals.clone().map(|n| (result.partition, result.producer, n));
                    ids.map(|id| (id, result.event))
                });
                records.take(max).collect()
            }
            LedgerColumn::StoredTwice => {
                let ids = ledger.lanes().flat_map(|(producer, partition, _)| {
                    let twice = audit
                        .found(producer, partition)
                        .into_iter()
                        .flat_map(|f| f.twice.iter());
                    twice.flatten().map(move |n| (partition, producer, n))
                });
                self.in_order_of_sending(ids, max, |id| self.result_event(LedgerColumn::Retried, id))
            }
            LedgerColumn::Lost => {
                let ids = ledger.lanes().flat_map(|(producer, partition, _)| {
                    let lost = self.lost(&audit, producer, partition).into_iter().flatten();
                    lost.map(move |n| (partition, producer, n))
                });
                self.in_order_of_sending(ids, max, |id| self.lost_by(id))
            }
        };

        // Add what the ledger knows of each record, and its offset if it is stored.
        let offsets = self.offsets_of(&listed);
        let lines = listed.into_iter().filter_map(|(id, event)| {
            let (partition, producer, ordinal) = id;
            let sent = ledger.line(producer, partition, ordinal)?;
            Some(LedgerLine {
                producer: sent.producer,
                partition: sent.partition,
                key: sent.key,
                subject: sent.subject,
                sequence: sent.sequence,
                sent_us: sent.sent_us,
                offset: offsets[&id],
                // 0 stands for an event that the trace does not have.
                event: self.trace.get(event).map_or(0, |event| event.id),
            })
        });
        lines.collect()
    }

    /// Returns whether the producer treats the record as stored, as far as `acks` tells. `ordinal` is that of the
    /// record: its batch's ordinal plus its index in the batch.
    #[must_use]
    pub(crate) fn is_acknowledged(&self, partition: PartitionId, producer: NodeId, ordinal: u32) -> bool {
        let lane = self.writes().ledger.lane(producer, partition.index);
        lane.is_some_and(|lane| lane.acknowledged.contains(ordinal))
    }

    pub(crate) fn audited(&self) -> Cow<'_, Audit> {
        if self.is_deleted() {
            // The audit of a deleted topic would depend on when it last ran, so it is ignored.
            return Cow::Owned(Audit::default());
        }
        if self.audits[self.topic].is_fresh(*self) {
            return Cow::Borrowed(&self.audits[self.topic]);
        }
        let mut audit = self.audits[self.topic].clone();
        audit.refresh(*self);
        Cow::Owned(audit)
    }

    /// Returns the ordinals of a producer's lost records: acknowledged, but neither in the leader's log nor in flight
    /// (with acks=0, a producer does not wait for their arrival). A deleted topic has those that it had lost before.
    fn lost(&self, audit: &Audit, producer: NodeId, partition: u16) -> Vec<Range<u32>> {
        if self.is_deleted() {
            let losses = &self.audits[self.topic].before_deletion.of_producers;
            return losses.get(&(producer, partition)).cloned().unwrap_or_default();
        }
        let mut missing = self.absent_ordinals(audit, producer, partition);
        if missing.is_empty() {
            return missing;
        }
        for arriving in self.on_their_way(producer, partition) {
            missing = missing.into_iter().flat_map(|range| cut(range, &arriving)).collect();
        }
        missing
    }

    /// Returns the ordinals of a producer's acknowledged records that are neither in the leader's log nor expired.
    fn absent_ordinals(&self, audit: &Audit, producer: NodeId, partition: u16) -> Vec<Range<u32>> {
        let lane = self.writes().ledger.lane(producer, partition);
        lane.map_or_else(Vec::new, |lane| {
            absent_among(&lane.acknowledged, audit, (producer, partition, lane))
        })
    }

    /// Returns the `max` records that were sent first, each with the event that `why` finds for it, or 0 for none.
    fn in_order_of_sending(
        &self,
        ids: impl Iterator<Item = RecordId>,
        max: usize,
        why: impl Fn(RecordId) -> Option<EventId>,
    ) -> Vec<(RecordId, EventId)> {
        let ledger = &self.writes().ledger;
        // Event ids rise with time, so sort by the event of the send. A heap sorts many records with little code.
        let by_sending: BinaryHeap<(EventId, RecordId)> = ids
            .filter_map(|id @ (partition, producer, ordinal)| {
                Some((ledger.line(producer, partition, ordinal)?.event, id))
            })
            .collect();
        let first = by_sending.into_sorted_vec().into_iter().take(max);
        first.map(|(_, id)| (id, why(id).unwrap_or(0))).collect()
    }

    /// Returns the event of the first produce result that put a record into `column`.
    fn result_event(&self, column: LedgerColumn, (partition, producer, ordinal): RecordId) -> Option<EventId> {
        let results = self.writes().ledger.results(column);
        let mut of_lane = results.filter(|result| (result.partition, result.producer) == (partition, producer));
        Some(of_lane.find(|result| result.ordinals.contains(&ordinal))?.event)
    }

    /// Returns the event that explains a lost record: the election of the leader whose log has another record, or none,
    /// at its offset. With acks=0, where the record was never stored, returns its acknowledgement.
    fn lost_by(&self, id: RecordId) -> Option<EventId> {
        // `index` is the partition, and `ordinal` counts the records that the producer has sent to it.
        let (index, producer, ordinal) = id;
        let ledger = &self.writes().ledger;
        let sent_us = ledger.line(producer, index, ordinal)?.sent_us;
        // A redeployment can change `acks`, so use the settings at the time of the send.
        if self.producer_during(sent_us..=sent_us).any(|it| it.acks == Acks::None) {
            return self.result_event(LedgerColumn::Acknowledged, id);
        }

        // Find the offset that was acknowledged, and then the epoch that the log has there now.
        let mut acks = ledger.results(LedgerColumn::Acknowledged);
        let ack =
            acks.find(|ack| (ack.partition, ack.producer) == (index, producer) && ack.ordinals.contains(&ordinal))?;
        let offset = ack.base_offset + u64::from(ordinal - ack.ordinals.start);
        let (partition, state) = self.topic_partitions().find(|(id, _)| id.index == index)?;
        let (_, log) = self.authoritative_replica(partition, state)?;
        let epoch_at_offset = log.entries_from(offset).next().map(|entry| entry.leader_epoch);
        ledger.election(partition, epoch_at_offset.unwrap_or(state.leader_epoch))
    }

    /// Returns the first offset of each `listed` record in the leaders' logs, found in one pass. A record that no log has
    /// gets `None`.
    fn offsets_of(&self, listed: &[(RecordId, EventId)]) -> BTreeMap<RecordId, Option<Offset>> {
        let mut offsets: BTreeMap<RecordId, Option<Offset>> = BTreeMap::new();
        offsets.extend(listed.iter().map(|(id, _)| (*id, None)));
        for (id, state) in self.topic_partitions() {
            let Some((_, log)) = self.authoritative_replica(id, state) else {
                continue;
            };
            for entry in log.scan_from(log.start()) {
                let first = entry.batch.ordinal;
                // A record id is `(partition, producer, ordinal)`, so the records of a batch are a range of ids.
                let from = (id.index, entry.batch.producer, first);
                let to = (
                    id.index,
                    entry.batch.producer,
                    first.saturating_add(entry.batch.offsets()),
                );
                for ((_, _, ordinal), offset) in offsets.range_mut(from..to) {
                    let there = entry.base_offset + u64::from(ordinal - first);
                    // An earlier copy wins, and compaction may have removed the record from this batch.
                    *offset = offset.or(entry.record_at(there).map(|_| there));
                }
            }
        }
        offsets
    }
}

/// Returns those of a producer's `ordinals` in a partition that are neither in the leader's log nor expired.
fn absent_among(
    ordinals: &Intervals,
    audit: &Audit,
    (producer, partition, lane): (NodeId, u16, &OrdinalOutcomes),
) -> Vec<Range<u32>> {
    let mut gone = Intervals::default();
    match audit.found(producer, partition) {
        Some(found) => ordinals.without(&found.stored).for_each(|range| _ = gone.add(range)),
        None => gone.clone_from(ordinals),
    }
    gone.without(&lane.expired).collect()
}

fn length(range: Range<u32>) -> u64 {
    u64::from(range.end - range.start)
}

/// The parts of a range that are outside of another range.
fn cut(range: Range<u32>, without: &Range<u32>) -> impl Iterator<Item = Range<u32>> {
    let before = range.start..range.end.min(without.start.max(range.start));
    let after = range.start.max(without.end.min(range.end))..range.end;
    let apart = without.start >= range.end || without.end <= range.start;
    let parts = if apart { [range, 0..0] } else { [before, after] };
    parts.into_iter().filter(|part| !part.is_empty())
}

impl World {
    /// Remembers what a topic has lost, because it is about to be deleted.
    pub(crate) fn keep_losses(&mut self, topic: TopicIndex) {
        let focus = self.on_topic(topic);
        if focus.is_deleted() {
            return;
        }
        let audit = focus.audited();
        let mut losses = audit::Losses {
            relayed: audit.lost_relayed(focus),
            ..Default::default()
        };
        for (producer, partition, _) in focus.writes().ledger.lanes() {
            losses
                .of_producers
                .insert((producer, partition), focus.lost(&audit, producer, partition));
        }
        self.audits[topic].before_deletion = losses;
    }

    /// Reads the new records in the logs, so that later queries need not.
    pub(crate) fn audit(&mut self) {
        if !self.shortcuts.take(Shortcut::IncrementalAudit) {
            return;
        }
        let mut audits = std::mem::take(&mut self.audits);
        for (audit, topic) in audits.iter_mut().zip(self.topics()) {
            audit.refresh(topic);
        }
        self.audits = audits;
    }
}
