//! The ledger: an audit of the outcome of each record that an application sent.
//!
//! A record is identified by its producer, its partition, and its ordinal: its index among the records of this producer
//! for this partition. The ledger takes acknowledgements and errors from the events. `sim::ledger` compares them with
//! the logs.

mod identities;
mod outcome;

pub(crate) use identities::Identities;
pub use outcome::{DeliveryOutcome, DuplicateKind, OutcomeCounts};

use super::{Event, Fact};
use crate::base::{Chunked, EventId, Intervals, KeyId, LeaderEpoch, Micros, NodeId, Offset, PartitionId};
use std::iter::Sum;
use std::ops::Range;

/// A category in which the ledger counts records, such as acknowledged or lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LedgerColumn {
    /// Records that `send()` accepted.
    Sent,
    /// Records that were acknowledged to the application, at the configured `acks` level.
    Acknowledged,
    /// Records for which the application got an error. They may be stored nevertheless. Records that `send()` itself
    /// refused are in no column, because they were never sent.
    Refused,
    /// Records that the producer sent again.
    Retried,
    /// Records that are duplicated in the leader's log.
    StoredTwice,
    /// Acknowledged records that are no longer in the leader's log.
    ///
    /// A record counts as lost once a leader without it is elected. While there is no leader, the log of the most
    /// advanced replica is used.
    Lost,
}

/// Number of records in each column of the ledger. A record counts once per column, and can be in several columns.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct LedgerMetrics {
    /// See [`LedgerColumn::Sent`].
    pub sent: u64,
    /// See [`LedgerColumn::Acknowledged`].
    pub acknowledged: u64,
    /// See [`LedgerColumn::Retried`].
    pub retried: u64,
    /// The records that are refused, lost or stored twice.
    pub outcomes: OutcomeCounts,
    /// Lost records that consumers' applications or the systems around Kafka had written. These are not included in
    /// `sent`.
    pub lost_relayed: u64,
}

impl LedgerMetrics {
    /// Returns how many of the lost records the topic's own producers had written.
    #[must_use]
    pub fn lost_of_producers(&self) -> u64 {
        self.outcomes.lost - self.lost_relayed
    }
}

impl Sum for LedgerMetrics {
    fn sum<I: Iterator<Item = Self>>(all: I) -> Self {
        all.fold(Self::default(), |sum, more| Self {
            sent: sum.sent + more.sent,
            acknowledged: sum.acknowledged + more.acknowledged,
            retried: sum.retried + more.retried,
            outcomes: [sum.outcomes, more.outcomes].into_iter().sum(),
            lost_relayed: sum.lost_relayed + more.lost_relayed,
        })
    }
}

/// One record, as listed in a column of the ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct LedgerLine {
    pub producer: NodeId,
    /// Index of the partition.
    pub partition: u16,
    pub key: Option<KeyId>,
    /// The subject of the record: the entity that it is about.
    pub subject: KeyId,
    /// Sequence number within the subject, from 1.
    pub sequence: u32,
    /// When `send()` was called.
    pub sent_us: Micros,
    /// The record's offset in the leader's log, if it is there.
    pub offset: Option<Offset>,
    /// The event that put the record into the column; 0 if the trace no longer has it.
    pub event: EventId,
}

/// The record that waited longest for its acknowledgement.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SlowestAck {
    /// Index of the partition.
    pub partition: u16,
    /// Time of `send()`.
    pub sent_us: Micros,
    /// Time of the acknowledgement, at the configured `acks` level.
    pub acknowledged_us: Micros,
}

impl SlowestAck {
    /// Time from `send()` to the acknowledgement.
    #[must_use]
    pub fn waited_us(&self) -> Micros {
        self.acknowledged_us.saturating_sub(self.sent_us)
    }
}

/// An audit of the records that applications sent, with their acknowledgements and errors.
///
/// For all records, stores only the few ranges of ordinals that share an outcome, so the metrics cover all records. In
/// addition, stores the details of each record and each batch result, up to [`Ledger::LINES`] of each.
#[derive(Debug, Clone, Default)]
pub struct Ledger {
    /// The outcomes of the records, indexed by producer and then by partition.
    lanes: Vec<Vec<OrdinalOutcomes>>,
    lines: Chunked<SentLine>,
    acknowledged: Chunked<ProduceResult>,
    refused: Chunked<ProduceResult>,
    retried: Chunked<ProduceResult>,
    elections: Vec<(PartitionId, LeaderEpoch, EventId)>,
    slowest_ack: Option<SlowestAck>,
}

/// The outcomes of the records that one producer sent to one partition, as ranges of ordinals.
#[derive(Debug, Clone, Default)]
pub(crate) struct OrdinalOutcomes {
    pub(crate) sent: u32,
    pub(crate) acknowledged: Intervals,
    pub(crate) refused: Intervals,
    pub(crate) retried: Intervals,
    /// The ordinals of the records that retention, compaction or DeleteRecords has removed.
    pub(crate) expired: Intervals,
    /// For each ordinal, the index of the record's details in `Ledger::lines`. Records past the limit have no entry.
    lines: Chunked<u32>,
}

/// The details of a record at the time of `send()`.
#[derive(Debug, Clone, Copy)]
pub(crate) struct SentLine {
    pub(crate) producer: NodeId,
    pub(crate) partition: u16,
    pub(crate) ordinal: u32,
    pub(crate) key: Option<KeyId>,
    pub(crate) subject: KeyId,
    pub(crate) sequence: u32,
    pub(crate) sent_us: Micros,
    pub(crate) event: EventId,
}

/// An acknowledgement, an error or a retry for a range of records.
#[derive(Debug, Clone)]
pub(crate) struct ProduceResult {
    pub(crate) producer: NodeId,
    pub(crate) partition: u16,
    pub(crate) ordinals: Range<u32>,
    /// Base offset at the time of the acknowledgement.
    pub(crate) base_offset: Offset,
    pub(crate) event: EventId,
}

impl Ledger {
    /// Number of records, from the start of the run, that can be listed one by one. Later ones are only counted.
    pub const LINES: usize = 30_000;
    /// Highest number of elections that are kept.
    const ELECTIONS: usize = 1_000;

    /// Records a sent record, the result of a batch, or a leader election. An ordinal is the position of a record among
    /// those that its producer has sent to its partition.
    #[inline(always)]
    pub(super) fn add(&mut self, event: &Event) {
        match event.fact {
            Fact::RecordSent {
                partition,
                key,
                subject,
                sequence,
            } => {
                self.add_sent(SentLine {
                    producer: event.node,
                    partition: partition.index,
                    // `add_sent` sets the ordinal.
                    ordinal: 0,
                    key,
                    subject,
                    sequence,
                    sent_us: event.at,
                    event: event.id,
                });
            }
            Fact::BatchAcknowledged {
                partition,
                base_offset,
                records,
                ordinal,
            } => self.add_result(
                LedgerColumn::Acknowledged,
                event,
                partition,
                ordinal,
                records,
                base_offset,
            ),
            // Only an acknowledgement has a base offset, so the next two pass 0.
            Fact::RecordsFailed {
                partition,
                records,
                ordinal,
                ..
            } => self.add_result(LedgerColumn::Refused, event, partition, ordinal, records, Offset::ZERO),
            Fact::BatchRetried {
                partition,
                records,
                ordinal,
                ..
            } => self.add_result(LedgerColumn::Retried, event, partition, ordinal, records, Offset::ZERO),
            Fact::LeaderElected { partition, epoch, .. } => {
                // A full list drops its older half.
                if self.elections.len() == Self::ELECTIONS {
                    self.elections.drain(..Self::ELECTIONS / 2);
                }
                self.elections.push((partition, epoch, event.id));
            }
            _ => {}
        }
    }

    /// Adds a record that `send()` accepted, and sets its ordinal.
    #[inline(always)]
    fn add_sent(&mut self, line: SentLine) {
        let Some(lane) = lane_of(&mut self.lanes, line.producer, line.partition) else {
            return;
        };
        let ordinal = lane.sent;
        lane.sent = lane.sent.wrapping_add(1);
        if self.lines.len() < Self::LINES
            && let Ok(index) = u32::try_from(self.lines.len())
        {
            lane.lines.push(index);
            self.lines.push(SentLine { ordinal, ..line });
        }
    }

    /// Records the result of a batch of `records` records, from `ordinal` on, in the lane of its producer and
    /// partition. A lane has the ranges of ordinals that were acknowledged, refused or retried. The batch itself is
    /// listed only if it adds to these ranges and the list has room.
    fn add_result(
        &mut self,
        column: LedgerColumn,
        event: &Event,
        partition: PartitionId,
        ordinal: u32,
        records: u32,
        base_offset: Offset,
    ) {
        let Some(lane) = lane_of(&mut self.lanes, event.node, partition.index) else {
            return;
        };
        let ordinals = ordinal..ordinal.saturating_add(records);
        let (intervals, results) = match column {
            LedgerColumn::Acknowledged => (&mut lane.acknowledged, &mut self.acknowledged),
            LedgerColumn::Refused => (&mut lane.refused, &mut self.refused),
            _ => (&mut lane.retried, &mut self.retried),
        };
        let added = intervals.add(ordinals.clone());
        if added > 0 && results.len() < Self::LINES {
            results.push(ProduceResult {
                producer: event.node,
                partition: partition.index,
                ordinals,
                base_offset,
                event: event.id,
            });
        }
    }

    /// Returns the outcomes of the records that `producer` sent to `partition`, or `None` if the ledger has no entry
    /// for them.
    pub(crate) fn lane(&self, producer: NodeId, partition: u16) -> Option<&OrdinalOutcomes> {
        let NodeId::Producer(number) = producer else {
            return None;
        };
        self.lanes
            .get(usize::from(number).checked_sub(1)?)?
            .get(usize::from(partition))
    }

    /// Notes that a replica has removed these records. Returns whether it is the first to remove any of them.
    pub(crate) fn expire(&mut self, producer: NodeId, partition: u16, ordinals: Range<u32>) -> bool {
        lane_of(&mut self.lanes, producer, partition).is_some_and(|lane| lane.expired.add(ordinals) > 0)
    }

    /// Returns the record outcomes of each pair of a producer and a partition.
    pub(crate) fn lanes(&self) -> impl Iterator<Item = (NodeId, u16, &OrdinalOutcomes)> {
        self.lanes.iter().zip(1u8..).flat_map(|(lanes, number)| {
            lanes
                .iter()
                .zip(0u16..)
                .map(move |(lane, partition)| (NodeId::Producer(number), partition, lane))
        })
    }

    /// Updates the slowest acknowledgement. `ack` is for the first record of a batch, which has waited longest. The
    /// producer knows its time of `send()`, so the ledger need not store one per record.
    #[inline]
    pub(super) fn acknowledged(&mut self, ack: SlowestAck) {
        let is_slower = |slowest: SlowestAck| ack.waited_us() > slowest.waited_us();
        if self.slowest_ack.is_none_or(is_slower) {
            self.slowest_ack = Some(ack);
        }
    }

    /// The acknowledged record that waited longest. Of two equally slow ones, the first.
    #[must_use]
    pub fn slowest_ack(&self) -> Option<SlowestAck> {
        self.slowest_ack
    }

    /// Returns the details of the first `Ledger::LINES` records, in the order in which they were sent.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &SentLine> {
        self.lines.iter()
    }

    /// Returns the details of a record, or `None` if it is not among the first `Ledger::LINES` records.
    pub(crate) fn line(&self, producer: NodeId, partition: u16, ordinal: u32) -> Option<&SentLine> {
        let index = *self.lane(producer, partition)?.lines.get(ordinal as usize)?;
        self.lines.get(index as usize)
    }

    /// Returns the produce results that put records into `column`, oldest first. Empty for `Sent`, `StoredTwice` and
    /// `Lost`.
    pub(crate) fn results(&self, column: LedgerColumn) -> impl Iterator<Item = &ProduceResult> {
        let results = match column {
            LedgerColumn::Acknowledged => Some(&self.acknowledged),
            LedgerColumn::Refused => Some(&self.refused),
            LedgerColumn::Retried => Some(&self.retried),
            LedgerColumn::Sent | LedgerColumn::StoredTwice | LedgerColumn::Lost => None,
        };
        results.into_iter().flat_map(Chunked::iter)
    }

    /// The election that began a leader epoch, if it is still kept.
    pub(crate) fn election(&self, partition: PartitionId, epoch: LeaderEpoch) -> Option<EventId> {
        let mut newest_first = self.elections.iter().rev();
        newest_first
            .find(|(of, in_epoch, _)| (*of, *in_epoch) == (partition, epoch))
            .map(|(_, _, event)| *event)
    }
}

#[inline(always)]
fn lane_of(lanes: &mut Vec<Vec<OrdinalOutcomes>>, producer: NodeId, partition: u16) -> Option<&mut OrdinalOutcomes> {
    let NodeId::Producer(number) = producer else {
        return None;
    };
    let producer = usize::from(number).checked_sub(1)?;
    let partition = usize::from(partition);
    if lanes.get(producer).is_some_and(|lanes| partition < lanes.len()) {
        return Some(&mut lanes[producer][partition]);
    }
    Some(add_lane(lanes, producer, partition))
}

#[cold]
fn add_lane(lanes: &mut Vec<Vec<OrdinalOutcomes>>, producer: usize, partition: usize) -> &mut OrdinalOutcomes {
    if producer >= lanes.len() {
        lanes.resize_with(producer + 1, Vec::new);
    }
    let lanes = &mut lanes[producer];
    if partition >= lanes.len() {
        lanes.resize_with(partition + 1, OrdinalOutcomes::default);
    }
    &mut lanes[partition]
}
