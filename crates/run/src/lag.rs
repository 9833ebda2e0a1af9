//! The lag of the shown group, updated event by event: records below the high watermark that
//! the group has not committed.

use crate::high_watermark::HighWatermark;
use partitura_engine::base::{KeyId, Offset, TopicId, grown};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact, PositionWhy};
use smart_default::SmartDefault;

/// High watermarks and committed offsets of one topic, by partition.
#[derive(Debug, Clone, Default)]
pub struct Lag {
    partitions: Vec<PartitionLag>,
    total: u64,
}

#[derive(Debug, Clone, SmartDefault)]
struct PartitionLag {
    high_watermark: HighWatermark,
    committed: Option<Offset>,
    #[default(Offset::ZERO)]
    log_start: Offset,
    /// Where `auto.offset.reset` has last put the group.
    #[default(Offset::ZERO)]
    reset_to: Offset,
}

impl PartitionLag {
    /// Counts from the same offset as [`Focus::lag_start`].
    fn records(&self) -> u64 {
        let start = self.committed.unwrap_or(self.reset_to.max(self.log_start));
        self.high_watermark.offset.since(start).offsets()
    }
}

impl Lag {
    /// The sum of the lag over all partitions.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.total
    }

    /// Applies an event to the lag of the group `shown` in `topic`. Returns whether the lag may have changed. The lag
    /// counts from the committed offset. Without one, it counts from the last offset reset or the log start offset.
    pub fn absorb(&mut self, event: &Event, focus: Focus, topic: TopicId, shown: Option<KeyId>) -> bool {
        match event.fact {
            Fact::HighWatermarkMoved { partition, .. } | Fact::BecameLeader { partition, .. }
                if partition.topic == topic =>
            {
                self.change(partition.index, |own| own.high_watermark.absorb(event, focus.world()));
                true
            }
            Fact::OffsetCommitted {
                group,
                partition,
                offset,
            } if partition.topic == topic && group == shown => {
                self.change(partition.index, |own| own.committed = Some(offset));
                true
            }
            Fact::PositionSet {
                partition,
                offset,
                why: PositionWhy::Reset,
            } if partition.topic == topic && focus.is_of_group(event) => {
                self.change(partition.index, |own| own.reset_to = offset);
                true
            }
            Fact::LogStartMoved { partition, to: start }
            | Fact::SegmentsDeleted {
                partition,
                start,
                as_leader: true,
                ..
            } if partition.topic == topic => {
                self.change(partition.index, |own| own.log_start = start);
                true
            }
            _ => false,
        }
    }

    /// Starts over with the group of `focus`, whose earlier commits were not followed.
    pub fn switch_group(&mut self, focus: Focus, topic: TopicId) {
        // The view is costly, and each run begins with a switch to its first group.
        if self.partitions.is_empty() {
            return;
        }
        for row in focus.view().partitions {
            self.change(row.index, |own| {
                own.committed = row.committed;
                own.reset_to = focus.lag_start(focus.group().name(), topic.partition_at(row.index), None);
            });
        }
    }

    fn change(&mut self, index: u16, change: impl FnOnce(&mut PartitionLag)) {
        let partition = grown(&mut self.partitions, index.into());
        self.total -= partition.records();
        change(partition);
        self.total += partition.records();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::tests::open_link;
    use partitura_engine::base::{Dictionary, NodeId, PartitionId};

    #[test]
    fn lag_is_the_high_watermark_minus_the_committed_offset() {
        let mut lag = Lag::default();
        let topic = TopicId(1);
        let mut dictionary = Dictionary::default();
        let shown = dictionary.key("readers");
        let other = dictionary.key("billing");
        let run = open("consumers=1");
        let mut absorb = |fact| {
            lag.absorb(
                &Event {
                    id: 1,
                    at: 0,
                    node: NodeId::Broker(1),
                    cause: 0,
                    fact,
                },
                run.focus(),
                topic,
                shown,
            )
        };
        let partition = |index, topic| PartitionId {
            topic: TopicId(topic),
            index,
        };
        assert!(absorb(Fact::HighWatermarkMoved {
            partition: partition(3, 1),
            to: Offset(10)
        }));
        assert!(
            absorb(Fact::HighWatermarkMoved {
                partition: partition(3, 1),
                to: Offset(8)
            }),
            "a follower knows less"
        );
        assert!(absorb(Fact::OffsetCommitted {
            group: shown,
            partition: partition(3, 1),
            offset: Offset(4)
        }));
        assert!(
            !absorb(Fact::HighWatermarkMoved {
                partition: partition(0, 0),
                to: Offset(99)
            }),
            "of another topic"
        );
        assert!(absorb(Fact::HighWatermarkMoved {
            partition: partition(0, 1),
            to: Offset(1)
        }));
        assert!(
            !absorb(Fact::OffsetCommitted {
                group: other,
                partition: partition(3, 1),
                offset: Offset(1)
            }),
            "of another group"
        );
        assert_eq!(lag.total(), 7);
    }

    fn open(settings: &str) -> Run {
        open_link(&format!("empty-cluster;partitions=1;rate=20;{settings}"))
    }

    /// Returns the lag of the timeline and the lag of the partition at `second`.
    fn lags_at(run: &mut Run, second: u64) -> (u64, u64) {
        assert!(run.advance_to(second * 1_000_000, || true));
        (run.projections().lag(), run.focus().view().partitions[0].lag)
    }

    #[test]
    fn without_a_commit_the_lag_counts_from_the_reset_position() {
        let mut run = open("consumers=0;auto.offset.reset=latest;@5=rate:0;@6=consumers:1");
        assert_eq!(lags_at(&mut run, 10), (0, 0));
        assert_eq!(run.focus().view().partitions[0].committed, None);
    }

    #[test]
    fn without_a_commit_the_lag_counts_from_the_log_start() {
        for deletion in [
            "@6=delete-records:0:17",
            "segment.ms=1000;retention.ms=7000;log.retention.check.interval.ms=500",
        ] {
            let mut run = open(&format!("consumers=0;@5=rate:0;{deletion}"));
            let (_, before) = lags_at(&mut run, 5);
            let (timeline, partition) = lags_at(&mut run, 40);
            assert!(partition < before, "{deletion}");
            assert_eq!(timeline, partition, "{deletion}");
        }
    }

    #[test]
    fn records_lost_with_a_disk_are_no_lag() {
        let mut run = open(
            "min.insync.replicas=1;replication.factor=1;consumers=0;@5=rate:0;@6=lose-disk:b1;@7=start:b1;\
            @8=lose-disk:b2;@9=start:b2;@10=lose-disk:b3;@11=start:b3",
        );
        assert!(lags_at(&mut run, 5).0 > 0);
        assert_eq!(lags_at(&mut run, 40), (0, 0));
    }
}
