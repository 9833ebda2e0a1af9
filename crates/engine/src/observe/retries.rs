//! Views of failed records: the retry topics, the dead letters, and the side effects of processing.

use crate::apps::application::{ConsumerRole, SinkMetrics};
use crate::apps::consumer_app::{ConsumerApp, FailedRetryWrite};
use crate::base::{KeyId, Micros, NodeId, Offset, PartitionId, TopicId};
use crate::client::consumer::ConsumerState;
use crate::log::{LogEntry, Record, RetryHeaders};
use crate::server::broker::Replica;
use crate::server::coordinator::Group;
use crate::sim::Focus;
use crate::trace::RetryCounters;

/// A group's failed records, by the retry topic or DLQ that holds them now.
#[derive(Debug, Clone, Default)]
pub struct RetriesView {
    /// The retry topics, ascending.
    pub tiers: Vec<TierView>,
    /// The first [`RetriesView::LISTED`] dead letters that the DLQ's consumers have fetched, in order of arrival.
    pub dead_letters: Vec<FailedView>,
    /// Number of records in the DLQ that were not redriven, fetched or not.
    pub dead: u64,
    /// The failure and retry counters for the whole run.
    pub counters: RetryCounters,
}

impl RetriesView {
    /// Highest number of records listed per topic.
    pub const LISTED: usize = 50;

    /// Records in retry topics that are not finished.
    #[must_use]
    pub fn in_retry(&self) -> u64 {
        self.tiers.iter().map(|tier| tier.waiting).sum()
    }
}

/// A retry topic.
#[derive(Debug, Clone)]
pub struct TierView {
    /// Number of the retry topic, from 1.
    pub tier: u8,
    /// Name of the topic.
    pub topic: String,
    /// The group that reads the topic.
    pub group: String,
    /// How long a record waits in the topic, without jitter.
    pub delay_us: Micros,
    /// Number of records that wait.
    pub waiting: u64,
    /// The first records of each partition, at most [`RetriesView::LISTED`] in all.
    pub first: Vec<FailedView>,
}

/// A failed record in a retry topic or the DLQ.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // Plain data.
pub struct FailedView {
    /// The record's partition in the retry topic or the DLQ.
    pub partition: u16,
    /// The record's offset in the retry topic or the DLQ.
    pub offset: Offset,
    pub key: Option<KeyId>,
    /// The entity that the record is about, with or without a key.
    pub subject: KeyId,
    /// Sequence number within the subject, from 1.
    pub sequence: u32,
    /// The headers that the application added.
    pub headers: RetryHeaders,
    /// Whether the record is a dead letter that is being sent back.
    pub is_leaving: bool,
}

/// Side effects of a group's processing, counted per record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct EffectMetrics {
    /// Effects that happened, each counted once.
    pub applied: u64,
    /// Effects that happened again.
    pub repeated: u64,
    /// Repeated effects that `sink.dedup` suppressed.
    pub ignored: u64,
    /// Records that the group has passed without an effect and will never read: no consumer of the group holds them any
    /// more.
    pub lost: u64,
    /// The part of `lost` that `auto.offset.reset` skipped.
    pub skipped_by_reset: u64,
}

impl Focus<'_> {
    /// Returns the group's failed records, by the retry topic or DLQ that holds them now.
    #[must_use]
    pub fn retries(&self) -> RetriesView {
        let mut view = RetriesView {
            counters: self.reads().retries,
            ..RetriesView::default()
        };
        for role in self.group().side_roles() {
            match role {
                ConsumerRole::Main => {}
                ConsumerRole::Retry(tier) => view.tiers.push(self.tier_view(tier)),
                ConsumerRole::DeadLetter => {
                    view.dead = self
                        .waiting_for(role)
                        .map(|(id, from, end)| self.count_forwarded(id, from, end))
                        .sum();
                    let name = self.group().name_for(role);
                    for app in self.open_apps().filter(|app| **app.consumer().group() == *name) {
                        view.dead += app.dead_letters().len() as u64;
                        let remaining = RetriesView::LISTED.saturating_sub(view.dead_letters.len());
                        let letters = app.dead_letters().iter().take(remaining).map(|letter| {
                            let failed = failed_view(letter.partition, letter.offset, &letter.record, letter.headers);
                            FailedView {
                                is_leaving: letter.is_leaving,
                                ..failed
                            }
                        });
                        view.dead_letters.extend(letters);
                    }
                }
            }
        }
        view
    }

    /// Returns the records that block their partition because the write to the retry topic or DLQ fails, each with its
    /// consumer.
    #[must_use]
    pub fn failed_retry_writes(&self) -> Vec<(NodeId, FailedRetryWrite)> {
        let numbered = (1..=u8::MAX).map(NodeId::Consumer).zip(&self.nodes.consumers);
        let writes = numbered.flat_map(|(node, (app, _))| app.failed_retry_writes().map(move |write| (node, write)));
        writes
            .filter(|(node, _)| self.application_of(*node) == Some(self.group))
            .collect()
    }

    /// Side effects of the group, including its retry topics and its work in the other region.
    #[must_use]
    pub fn effects(&self) -> EffectMetrics {
        let metrics = self.sink_in_all_regions();
        let never = self.missed().total();
        EffectMetrics {
            applied: metrics.applied,
            repeated: metrics.repeated,
            ignored: metrics.ignored,
            lost: never.records,
            skipped_by_reset: never.skipped_by_reset,
        }
    }

    /// The counters of the group's sink for the topic's records. Both regions write to the same sink.
    pub(crate) fn sink_in_all_regions(&self) -> SinkMetrics {
        let (here, Some(there)) = (self.sink(), self.in_west().and_then(Focus::applied)) else {
            return self.sink();
        };
        let both = self.applied().map_or(0, |here| here.common(there));
        let there = there.metrics();
        let ignored = if self.group().downstream.dedup { both } else { 0 };
        SinkMetrics {
            applied: here.applied + there.applied - both,
            repeated: here.repeated + there.repeated + both - ignored,
            ignored: here.ignored + there.ignored + ignored,
        }
    }

    /// The counters of the group's sink for the topic, in this region.
    pub fn sink(&self) -> SinkMetrics {
        let subscription = self
            .setup
            .topics_of(self.group)
            .iter()
            .position(|topic| *topic == self.topic);
        self.downstreams[self.group].metrics(subscription.unwrap_or(0))
    }

    fn open_apps(&self) -> impl Iterator<Item = &ConsumerApp> {
        let apps = self.nodes.consumers.iter().map(|(app, _)| app);
        apps.filter(|app| app.consumer().state() != ConsumerState::Closed)
    }

    /// The position of the partition's owner in the group of a role.
    fn processed_by_owner(&self, role: ConsumerRole, id: PartitionId) -> Option<Offset> {
        let name = self.group().name_for(role);
        let of_role = self
            .open_apps()
            .filter(|app| app.role() == role && **app.consumer().group() == *name);
        let mut owned = of_role.flat_map(|app| app.consumer().owned());
        owned.find(|owned| owned.partition == id).map(|owned| owned.processed)
    }

    pub(crate) fn partitions_for(&self, role: ConsumerRole) -> impl Iterator<Item = PartitionId> {
        let name = self.topic_for(role);
        let (topic, partitions) = self
            .image()
            .topic(&name)
            .map_or((TopicId(0), 0), |(topic, state)| (topic, state.partitions));
        (0..partitions).map(move |index| topic.partition_at(index))
    }

    fn group_for(&self, role: ConsumerRole) -> Option<&Group> {
        self.group_named(&self.group().name_for(role)).map(|(_, group)| group)
    }

    /// Returns the first unfinished offset and the log end offset of each partition that the consumers with `role`
    /// read.
    fn waiting_for(&self, role: ConsumerRole) -> impl Iterator<Item = (PartitionId, Offset, Offset)> {
        let group = self.group_for(role);
        self.partitions_for(role).map(move |id| {
            let committed = group.and_then(|group| group.committed(id)).unwrap_or(0);
            let processed = self.processed_by_owner(role, id).unwrap_or(0);
            let end = self.leader_replica(id).map_or(0, |replica| replica.log().end());
            (id, committed.max(processed), end)
        })
    }

    /// Counts the records between two offsets of a retry topic or the DLQ. Transaction markers and aborted records take
    /// up offsets, but do not count.
    fn count_forwarded(&self, id: PartitionId, from: Offset, end: Offset) -> u64 {
        let has_transactions = self.group().application.has_transactions();
        let Some(log) = self.leader_replica(id).filter(|_| has_transactions).map(Replica::log) else {
            return end.saturating_sub(from);
        };
        let entries = log.entries_from(from).filter(|entry| !log.is_aborted(entry));
        let records = entries.flat_map(LogEntry::records);
        records.filter(|(offset, _)| *offset >= from).count() as u64
    }

    fn tier_view(&self, tier: u8) -> TierView {
        let role = ConsumerRole::Retry(tier);
        let mut view = TierView {
            tier,
            topic: self.topic_for(role),
            group: self.group().name_for(role),
            delay_us: self.group().application.delays.after(tier.into()).unwrap_or(0),
            waiting: 0,
            first: Vec::new(),
        };
        // Each partition gets its share of the list, so that the list contains the head of each.
        let partitions = self.partitions_for(role).count().max(1);
        let share = (RetriesView::LISTED / partitions).max(1);
        for (id, from, end) in self.waiting_for(role) {
            view.waiting += self.count_forwarded(id, from, end);
            let max_listed = RetriesView::LISTED.min(view.first.len() + share);
            let Some(replica) = self.leader_replica(id) else {
                continue;
            };
            let log = replica.log();
            for entry in log.entries_from(from).filter(|entry| !log.is_aborted(entry)) {
                let batch = &entry.batch;
                for ((offset, record), headers) in entry.records().zip(batch.headers()) {
                    if offset >= from && view.first.len() < max_listed {
                        view.first.push(failed_view(id, offset, record, *headers));
                    }
                }
                if view.first.len() >= max_listed {
                    break;
                }
            }
        }
        view
    }
}

fn failed_view(partition: PartitionId, offset: Offset, record: &Record, headers: RetryHeaders) -> FailedView {
    FailedView {
        partition: partition.index,
        offset,
        key: record.key,
        subject: record.subject,
        sequence: record.sequence,
        headers,
        is_leaving: false,
    }
}
