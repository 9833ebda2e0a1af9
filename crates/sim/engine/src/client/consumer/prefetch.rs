//! How far each client library fetches ahead of its application. This decides how long a cold partition waits behind a
//! hot one, and whether an idle partition slows a busy one down.

use super::config::ConsumerConfig;
use super::owned::TopicPartitionState;
use crate::base::Micros;
use crate::client::defaults::ClientLibrary;

/// librdkafka's `queued.min.messages`.
const SHARED_QUEUE_RECORDS: u64 = 100_000;
/// librdkafka's `queued.max.messages.kbytes`, in bytes.
const SHARED_QUEUE_BYTES: u64 = 64 << 20;
/// kafka-go's `QueueCapacity`: the records in the channel that all partitions feed.
pub(super) const CHANNEL_RECORDS: u32 = 100;
/// kafka-go has a connection for each partition, so the fetch of an idle one delays no other. Here they share a
/// connection, and get the same effect from a short wait.
pub(super) const SHORT_FETCH_WAIT_US: Micros = 20_000;

/// A client library's rule for when to send the next fetch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Prefetch {
    /// Fetch from a broker once none of its partitions has buffered records (`AbstractFetch.bufferedNodes`,
    /// KAFKA-17182).
    PerBroker,
    /// Fetch each partition that has no buffered records. If those are idle, the broker holds the fetch, and the busy
    /// partitions wait for it.
    PerPartition,
    /// Keep fetching all partitions into one queue until it is full.
    SharedQueue,
    /// Fetch each partition independently, and let the partitions take turns.
    Interleaved,
}

impl Prefetch {
    pub(super) fn from_config(config: &ConsumerConfig) -> Self {
        // Kafka Streams moves polled records into its tasks' queues, where they hold back no fetch.
        if config.has_tasks {
            return Self::PerPartition;
        }
        match config.library {
            ClientLibrary::Aiokafka => Self::PerPartition,
            ClientLibrary::ConfluentKafka => Self::SharedQueue,
            ClientLibrary::KafkaGo => Self::Interleaved,
            _ => Self::PerBroker,
        }
    }

    /// Whether the partition's buffer can take another fetch.
    pub(super) fn has_room_in(self, partition: &TopicPartitionState) -> bool {
        partition.buffered() == 0 || self == Self::SharedQueue
    }

    /// Whether the consumer has buffered so much that it fetches nothing at all.
    pub(super) fn is_full(self, owned: &[TopicPartitionState]) -> bool {
        if self != Self::SharedQueue {
            return false;
        }
        let records: u64 = owned.iter().map(TopicPartitionState::buffered).sum();
        let bytes = owned
            .iter()
            .map(|partition| partition.buffered() * u64::from(partition.record_bytes));
        records >= SHARED_QUEUE_RECORDS || bytes.sum::<u64>() >= SHARED_QUEUE_BYTES
    }
}
