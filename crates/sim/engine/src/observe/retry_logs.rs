//! Answers from the logs where a group's failed records are: in a retry topic, in the DLQ, or nowhere.

use super::{FailedView, TierPartitionView};
use crate::apps::application::{ConsumerRole, Destination};
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{Micros, Offset, PartitionId, RecordId, RecordSet};
use crate::log::{Log, Record, RetryHeaders};
use crate::sim::Focus;
use crate::sim::accounting::unread::{IndexScope, UnreadIndex, UnreadRange};
use serde::Serialize;
use std::cell::RefMut;
use std::collections::BTreeSet;
use std::iter::successors;
use tiny_sort::stable::sort_by_key;

/// How long a retry may be late before it is overdue. A rebalance of its group takes less.
const OVERDUE_AFTER_US: Micros = 6_000_000;

/// A retry topic in which records wait long after their delay.
#[derive(Debug, Clone, Serialize)]
pub struct OverdueRetries {
    /// The name of the retry topic.
    pub topic: String,
    /// The number of records that wait in it, overdue or not.
    pub records: u64,
    /// Whether each overdue partition has a live consumer.
    pub has_consumers: bool,
}

/// One partition of a retry topic or of the DLQ.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // Plain data.
pub struct SideLog<'w> {
    pub id: PartitionId,
    pub log: &'w Log,
    /// The offset of the first record that waits, or the log end offset if none does.
    pub next: Offset,
    /// The number of records that wait.
    pub waiting: u64,
}

/// The logs of a group's retry topics and its DLQ at one moment. No query reads the whole backlog.
#[derive(Debug)]
pub struct RetryLogs<'w> {
    focus: Focus<'w>,
    ranges: Vec<UnreadRange<'w>>,
    redrive_client: Option<&'w ConsumerApp>,
}

impl<'w> Focus<'w> {
    /// Looks up the logs of the group's retry topics and its DLQ.
    #[must_use]
    pub fn retry_logs(self) -> RetryLogs<'w> {
        let handled = &self.world().downstreams[self.group].handled;
        let mut roles = self.group().side_roles();
        if handled.changes().len() > 0 {
            // Once the group has forwarded records, one can wait in the main topic, too: after a redrive, or until its
            // offset is committed.
            roles.push(ConsumerRole::Main);
        }
        let logs = RetryLogs {
            focus: self,
            ranges: roles.into_iter().flat_map(|role| self.unread_ranges(role)).collect(),
            redrive_client: self.redrive_client().map(|(_, app)| app),
        };

        // The sink knows which records the group has processed. A record is open from when it is forwarded to a retry
        // topic or the DLQ until it is processed or skipped. The index tracks where the open ones are.
        let sink = self.applied();
        let is_open = |(subject, sequence)| {
            !sink.is_some_and(|sink| sink.has(subject, sequence))
                && handled.has_forwarded((subject, sequence))
                && !handled
                    .all_skipped()
                    .any(|(_, skipped)| skipped.contains(subject, sequence))
        };
        logs.index().refresh(&logs.ranges, handled.changes(), is_open);
        logs
    }

    /// Counts the records that the group forwarded to a retry topic or the DLQ, and that were lost or deleted there, or
    /// never arrived. Their original offsets are committed, so they are never processed.
    #[must_use]
    pub fn lost_in_retry(self) -> u64 {
        let logs = self.retry_logs();
        let missing = logs.index().missing().len();
        (missing - logs.accounted_for().len()) as u64
    }

    /// The unfinished records in the memory of a group that reads one topic. Record ids repeat between topics, so any
    /// other group has none.
    pub(super) fn held_of_single_topic(self) -> RecordSet {
        let mut held = RecordSet::default();
        if self.setup.topics_of(self.group).len() == 1 {
            held.extend(self.held_records());
        }
        held
    }

    /// The unfinished records in the memory of the group's processes.
    fn held_records(self) -> impl Iterator<Item = RecordId> {
        // An idle redrive client drops its fetched records before it reads again.
        let apps = self.live_apps().map(|(_, app)| app);
        let busy = apps.filter(|app| app.role() != ConsumerRole::DeadLetter || app.is_redriving());
        busy.flat_map(ConsumerApp::held_records).map(Record::id)
    }
}

impl<'w> RetryLogs<'w> {
    fn index(&self) -> RefMut<'w, UnreadIndex> {
        self.focus.world().unread.get(IndexScope::Group(self.focus.group))
    }

    fn ranges(&self, role: ConsumerRole) -> impl Iterator<Item = &UnreadRange<'w>> {
        self.ranges.iter().filter(move |range| range.role == role)
    }

    /// The number of records that wait in a retry topic or the DLQ.
    pub(super) fn waiting(&self, role: ConsumerRole) -> u64 {
        let index = self.index();
        self.ranges(role)
            .map(|range| index.waiting(range, Offset::ZERO).len() as u64)
            .sum()
    }

    /// Returns the `max` records that have waited longest in a retry topic or the DLQ.
    pub(super) fn oldest(&self, role: ConsumerRole, max: usize) -> Vec<FailedView> {
        let index = self.index();
        let mut oldest = Vec::new();
        // A partition is in the order of arrival, so its first `max` waiting records, from offset 0 on, are enough.
        for range in self.ranges(role) {
            oldest.extend(
                index
                    .waiting(range, Offset::ZERO)
                    .take(max)
                    .filter_map(|offset| self.view(range, offset)),
            );
        }
        sort_by_key(&mut oldest, |failed| failed.since_us);
        oldest.truncate(max);
        oldest
    }

    /// Returns all partitions of a retry topic or the DLQ.
    #[must_use]
    pub fn logs(&self, role: ConsumerRole) -> Vec<SideLog<'w>> {
        let index = self.index();
        let side_log = |range: &UnreadRange<'w>| {
            let mut offsets = index.waiting(range, Offset::ZERO);
            SideLog {
                id: range.partition,
                log: range.log,
                waiting: offsets.len() as u64,
                next: offsets.next().unwrap_or(range.log.end()),
            }
        };
        self.ranges(role).map(side_log).collect()
    }

    /// Whether the record at `offset` of a retry topic or the DLQ still waits. A dead letter can be redriven before
    /// older ones.
    #[must_use]
    pub fn waits(&self, partition: PartitionId, offset: Offset) -> bool {
        let range = self.ranges.iter().find(|range| range.partition == partition);
        range.is_some_and(|range| self.index().waiting(range, offset).next() == Some(offset))
    }

    /// Returns the partitions of a retry topic in which records wait.
    #[must_use]
    pub fn partitions(&self, role: ConsumerRole) -> Vec<TierPartitionView> {
        let index = self.index();
        let partition = |range: &UnreadRange| {
            let mut offsets = index.waiting(range, Offset::ZERO);
            Some(TierPartitionView {
                id: range.partition,
                waiting: offsets.len() as u64,
                head: self.view(range, offsets.next()?)?,
                has_owner: range.position.is_some(),
            })
        };
        self.ranges(role).filter_map(partition).collect()
    }

    /// Returns the retry topics whose next record should have been retried long ago.
    #[must_use]
    pub fn overdue(&self) -> Vec<OverdueRetries> {
        let is_overdue = |partition: &&TierPartitionView| {
            // `head` is the partition's next record. It cannot have been due before it was sent to this topic.
            let due_us = partition.head.headers.due_us.max(partition.head.since_us);
            self.focus.now() >= due_us + OVERDUE_AFTER_US
        };
        let of_topic = |role| {
            let partitions = self.partitions(role);
            let overdue: Vec<&TierPartitionView> = partitions.iter().filter(is_overdue).collect();
            if overdue.is_empty() {
                return None;
            }
            Some(OverdueRetries {
                has_consumers: overdue.iter().all(|partition| partition.has_owner),
                records: partitions.iter().map(|partition| partition.waiting).sum(),
                topic: self.focus.topic_for(role),
            })
        };
        let tiers = 1..=self.focus.group().application.tiers();
        tiers.map(ConsumerRole::Retry).filter_map(of_topic).collect()
    }

    /// Counts the dead letters that the last redrive was asked to send back, and that are still in the DLQ.
    ///
    /// This reads the DLQ, so it is too slow to call on every frame.
    #[must_use]
    pub fn left_by_redrive(&self) -> u64 {
        let requests = &self.focus.world().downstreams[self.focus.group].last_redrive;
        let letters = self.oldest(ConsumerRole::DeadLetter, usize::MAX);
        let is_requested = |letter: &&FailedView| {
            let mut own = requests
                .iter()
                .filter(|request| request.partition.index == letter.partition);
            own.any(|request| request.covers(request.partition, letter.offset, letter.since_us))
        };
        letters.iter().filter(is_requested).count() as u64
    }

    /// Returns about `max` of the records that wait in a retry topic or the DLQ, or all if there are no more. They are
    /// picked by their offsets, so the sample is stable from one frame to the next.
    #[must_use]
    pub fn sample(&self, role: ConsumerRole, max: u64) -> Vec<FailedView> {
        let stride = self.waiting(role).div_ceil(max).next_power_of_two();
        let index = self.index();
        let mut sample = Vec::new();
        for range in self.ranges(role) {
            let next = |from: Offset| index.waiting(range, Offset(from.0.next_multiple_of(stride))).next();
            let offsets = successors(next(Offset::ZERO), |offset| next(*offset + 1));
            sample.extend(offsets.filter_map(|offset| self.view(range, offset)));
        }
        sample
    }

    /// Finds a record that waits in a retry topic or the DLQ. Of duplicates, returns the one that has come furthest.
    #[must_use]
    pub fn find(&self, id: RecordId) -> Option<(ConsumerRole, FailedView)> {
        let waiting = |(partition, offset)| {
            let range = self.ranges.iter().find(|range| range.partition == partition)?;
            let waits = range.role != ConsumerRole::Main && range.position <= Some(offset);
            waits.then_some((range.role, self.view(range, offset)?))
        };
        self.index()
            .locations(id)
            .filter_map(waiting)
            .max_by_key(|(role, _)| *role)
    }

    /// Returns the records that are being written to a retry topic or the DLQ, or redriven, each with its destination.
    /// They still have the partition and offset of their originals.
    pub fn in_flight(&self) -> impl Iterator<Item = (ConsumerRole, FailedView)> {
        let writes = self.focus.live_apps().flat_map(|(_, app)| app.forwards_in_flight());
        writes.filter_map(|(relayed, sent_us)| {
            let role = match relayed.to {
                Destination::Tier(tier) => ConsumerRole::Retry(tier),
                Destination::DeadLetters => ConsumerRole::DeadLetter,
                Destination::Main | Destination::Output(_) => self.focus.group().application.redrives_to(),
            };
            Some((role, failed_view(&relayed.record, relayed.headers?, sent_us)))
        })
    }

    /// Whether the group has forwarded a record, and will never get it again.
    #[must_use]
    pub fn is_gone(&self, id: RecordId) -> bool {
        self.index().missing().contains(&id) && self.focus.held_records().all(|held| held != id)
    }

    /// The records that [`Focus::lost_in_retry`] counts.
    pub(super) fn lost(&self) -> Vec<RecordId> {
        let accounted_for = self.accounted_for();
        self.index().missing().difference(&accounted_for).copied().collect()
    }

    /// Returns the missing records that are not lost after all. A record is missing if it was forwarded to a retry
    /// topic or the DLQ, is unfinished, and waits in no log. It is not lost if a consumer has it in memory, if it
    /// counts as never read, or if the group has processed it in the other region (west).
    fn accounted_for(&self) -> BTreeSet<RecordId> {
        let index = self.index();
        let missing = index.missing();
        let mut found = BTreeSet::new();
        if missing.is_empty() {
            return found;
        }

        let never_read = self.focus.missed().records;
        found.extend(
            self.focus
                .held_records()
                .chain(never_read.iter())
                .filter(|id| missing.contains(id)),
        );
        if let Some(sink) = self.focus.in_west().and_then(Focus::applied) {
            found.extend(
                missing
                    .iter()
                    .filter(|(subject, sequence)| sink.has(*subject, *sequence)),
            );
        }
        found
    }

    /// Describes the failed record at `offset` of a retry topic or the DLQ. `None` if the log does not have it.
    fn view(&self, range: &UnreadRange, offset: Offset) -> Option<FailedView> {
        let partition = range.partition;
        let (batch, index) = range.locate(offset)?;
        let sent_us = batch.sent_us(index);
        let headers = batch.headers().get(index).copied();
        // A record without retry headers, such as one from the console producer, counts as not tried yet.
        let headers = headers.unwrap_or(RetryHeaders::untried(partition, offset, sent_us));
        // A redrive sends dead letters back to be processed again. This is its client, if it includes the record.
        let redrive = self
            .redrive_client
            .filter(|client| client.is_asked_to_redrive(partition, offset, sent_us));
        Some(FailedView {
            partition: partition.index,
            offset,
            is_leaving: redrive.is_some(),
            is_sent_back: redrive.is_some_and(|client| client.has_sent_back(partition, offset)),
            ..failed_view(&batch.records()[index], headers, sent_us)
        })
    }
}

fn failed_view(record: &Record, headers: RetryHeaders, since_us: Micros) -> FailedView {
    FailedView {
        partition: headers.original_partition.index,
        offset: headers.original_offset,
        key: record.key,
        subject: record.subject,
        sequence: record.sequence,
        headers,
        since_us,
        is_leaving: false,
        is_sent_back: false,
    }
}
