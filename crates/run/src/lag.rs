//! The lag of the shown group, updated event by event: records below the high watermark that
//! the group has not committed.

use partitura_engine::base::{KeyId, Offset, TopicId};
use partitura_engine::trace::{Event, Fact};

/// High watermarks and committed offsets of one topic, by partition.
#[derive(Debug, Clone, Default)]
pub struct Lag {
    partitions: Vec<(Offset, Offset)>,
    total: u64,
}

impl Lag {
    /// The sum of the lag over all partitions.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.total
    }

    /// Applies an event. Returns whether the lag may have changed.
    pub fn absorb(&mut self, event: &Event, topic: TopicId, shown: Option<KeyId>) -> bool {
        match event.fact {
            Fact::HighWatermarkMoved { partition, to } if partition.topic == topic => {
                self.change(partition.index, |(high_watermark, _)| {
                    // Followers report their high watermark, too, and theirs lags behind the leader's.
                    *high_watermark = to.max(*high_watermark);
                });
                true
            }
            Fact::OffsetCommitted {
                group,
                partition,
                offset,
            } if partition.topic == topic && group == shown => {
                self.change(partition.index, |(_, committed)| *committed = offset);
                true
            }
            _ => false,
        }
    }

    /// Starts over for a group that has committed nothing.
    pub fn forget_commits(&mut self) {
        for index in 0..self.partitions.len() {
            self.change(index as u16, |(_, committed)| *committed = 0);
        }
    }

    fn change(&mut self, index: u16, change: impl FnOnce(&mut (Offset, Offset))) {
        let index = usize::from(index);
        if index >= self.partitions.len() {
            self.partitions.resize(index + 1, (0, 0));
        }
        let lag = |(high_watermark, committed): (Offset, Offset)| high_watermark.saturating_sub(committed);
        let partition = &mut self.partitions[index];
        self.total -= lag(*partition);
        change(partition);
        self.total += lag(*partition);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::{Dictionary, NodeId, PartitionId};

    #[test]
    fn lag_is_the_high_watermark_minus_the_committed_offset() {
        let mut lag = Lag::default();
        let topic = TopicId(1);
        let mut dictionary = Dictionary::default();
        let shown = dictionary.key("readers");
        let other = dictionary.key("billing");
        let mut absorb = |fact| {
            lag.absorb(
                &Event {
                    id: 1,
                    at: 0,
                    node: NodeId::Broker(1),
                    cause: 0,
                    fact,
                },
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
            to: 10
        }));
        assert!(
            absorb(Fact::HighWatermarkMoved {
                partition: partition(3, 1),
                to: 8
            }),
            "a follower knows less"
        );
        assert!(absorb(Fact::OffsetCommitted {
            group: shown,
            partition: partition(3, 1),
            offset: 4
        }));
        assert!(
            !absorb(Fact::HighWatermarkMoved {
                partition: partition(0, 0),
                to: 99
            }),
            "of another topic"
        );
        assert!(absorb(Fact::HighWatermarkMoved {
            partition: partition(0, 1),
            to: 1
        }));
        assert!(
            !absorb(Fact::OffsetCommitted {
                group: other,
                partition: partition(3, 1),
                offset: 1
            }),
            "of another group"
        );
        assert_eq!(lag.total(), 7);
    }
}
