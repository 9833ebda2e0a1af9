//! Views of failed records: the retry topics, the dead letters, and the side effects of processing.

use crate::apps::application::{ConsumerRole, SinkMetrics};
use crate::apps::consumer_app::FailedRetryWrite;
use crate::base::{KeyId, Micros, NodeId, Offset, PartitionId, RecordId};
use crate::log::RetryHeaders;
use crate::sim::Focus;
use crate::trace::RetryCounters;

/// A group's failed records, by the retry topic or DLQ that holds them now.
#[derive(Debug, Clone, Default)]
pub struct RetriesView {
    /// The retry topics, ascending.
    pub tiers: Vec<TierView>,
    /// The oldest dead letters, at most [`RetriesView::LISTED`].
    pub dead_letters: Vec<FailedView>,
    /// Number of records in the DLQ's log that no redrive has committed.
    pub dead: u64,
    /// The failure and retry counters for the whole run.
    pub counters: RetryCounters,
}

impl RetriesView {
    /// Highest number of dead letters that are listed.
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
    /// How long a record waits in the topic, without jitter.
    pub delay_us: Micros,
    /// Number of records that wait.
    pub waiting: u64,
}

/// A partition of a retry topic in which records wait.
#[derive(Debug, Clone, Copy)]
#[allow(missing_docs)] // Plain data.
pub struct TierPartitionView {
    pub id: PartitionId,
    /// The first waiting record. The others wait for it, even if they are due.
    pub head: FailedView,
    pub waiting: u64,
    /// Whether a live consumer reads the partition.
    pub has_owner: bool,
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
    /// When the record was sent to this topic.
    pub since_us: Micros,
    /// Whether the record is a dead letter that a redrive in progress includes.
    pub is_leaving: bool,
    /// Whether that redrive has produced the record already. Only its commit is missing.
    pub is_sent_back: bool,
}

impl FailedView {
    /// The record's identity.
    #[must_use]
    pub fn id(&self) -> RecordId {
        (self.subject, self.sequence)
    }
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
        let logs = self.retry_logs();
        let application = &self.group().application;
        let tier_view = |tier: u8| {
            let role = ConsumerRole::Retry(tier);
            TierView {
                tier,
                topic: self.topic_for(role),
                delay_us: application.delays.after(tier.into()).unwrap_or(0),
                waiting: logs.waiting(role),
            }
        };
        RetriesView {
            tiers: (1..=application.tiers()).map(tier_view).collect(),
            dead_letters: logs.oldest(ConsumerRole::DeadLetter, RetriesView::LISTED),
            dead: logs.waiting(ConsumerRole::DeadLetter),
            counters: self.reads().retries,
        }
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

    /// Returns how many of the topic's records the group's sink (the system that it writes to) has applied, applied
    /// again, or ignored as duplicates. With MirrorMaker, the group may write to that sink from two regions.
    pub(crate) fn sink_in_all_regions(&self) -> SinkMetrics {
        let here = self.sink();
        let Some(there) = self.in_west().and_then(Focus::applied) else {
            return here;
        };

        // A record that both regions have processed has one effect. The other is a duplicate, unless it is suppressed.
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
}
