//! Identifies the elements of a picture, for clicks, keyboard focus and highlights alike.

use crate::palette::Palette;
use partitura_engine::base::{BrokerId, EventId, KeyId, Offset, PartitionId, System};
use partitura_engine::command::Region;
use partitura_lesson::ViewId;
use partitura_run::derived::projections::traffic::RecordId;

/// An element of a picture. Partitions are given by their index in the shown topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Target {
    /// A partition with all its replicas.
    Partition(u16),
    /// A broker with all its replicas.
    Broker(BrokerId),
    /// The replica of a partition on a broker.
    Replica(u16, BrokerId),
    /// The replica that leads this partition.
    Leader(u16),
    /// The high watermark of the leader.
    HighWatermark(u16),
    /// The entry at that offset of that partition.
    Offset(u16, Offset),
    /// The log files of a replica, in any topic.
    Files(PartitionId, BrokerId),
    /// All producers of the shown topic.
    Producers,
    /// The explanation of how the last key was mapped to its partition.
    Computation,
    /// A controller with a process of its own.
    Controller(u8),
    /// The consumer with that number.
    Consumer(u8),
    /// The shown group.
    Group,
    /// A retry topic of the group.
    RetryTopic,
    /// The DLQ of the group.
    DeadLetterQueue,
    /// A key.
    Key(KeyId),
    /// A record, wherever it is.
    Record(RecordId),
    /// A part of the system around Kafka, and the view that shows it in detail.
    System(SystemPart, Option<ViewId>),
    /// A permission that a client needs, by its index among the permissions of all clients.
    Permission(u16),
    /// An alert or a rebalance, by the event that began it.
    Cause(EventId),
    /// The stack of a partition's replicas, or with `None` the overview of all partitions.
    Replicas(Option<u16>),
    /// The partitions that do not fit into the picture.
    MorePartitions,
}

/// A part of a drawing that has a menu, other than a single broker or client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SystemPart {
    /// A system around Kafka.
    System(System),
    /// A whole region.
    Region(Region),
    /// All brokers.
    Brokers,
    /// The move from a queue to Kafka.
    Migration,
}

impl Target {
    /// Returns the index of the partition that the target belongs to, if any.
    pub fn partition(self) -> Option<u16> {
        match self {
            Self::Partition(index) | Self::Leader(index) | Self::HighWatermark(index) => Some(index),
            Self::Replica(index, _) | Self::Offset(index, _) => Some(index),
            _ => None,
        }
    }

    /// Returns the target's canonical name in lesson files: `partition 3` also stands for `partition of ad-1`. A broker
    /// is named by its index among the brokers, not by its id. `None` for a target that no step can highlight.
    pub fn mark_name(self, palette: &Palette) -> Option<String> {
        Some(match self {
            Self::Partition(index) => format!("partition {index}"),
            Self::Broker(broker) => format!("broker {}", broker.0),
            Self::Replica(index, broker) => format!("replica {index}@{}", broker.0),
            Self::Leader(index) => format!("leader of {index}"),
            Self::HighWatermark(index) => format!("high watermark of {index}"),
            Self::Offset(index, offset) => format!("offset {index}:{offset}"),
            Self::Producers => "producers".to_owned(),
            Self::Consumer(number) => format!("consumer {number}"),
            Self::Group => "group".to_owned(),
            Self::Key(key) => format!("key {}", palette.text(key)),
            Self::Record((subject, sequence)) => format!("record {}:{sequence}", palette.text(subject)),
            Self::Files(..)
            | Self::Computation
            | Self::Controller(_)
            | Self::System(..)
            | Self::Permission(_)
            | Self::Cause(_)
            | Self::RetryTopic
            | Self::DeadLetterQueue
            | Self::Replicas(_)
            | Self::MorePartitions => {
                return None;
            }
        })
    }
}
