//! Types that all other modules use: ids, error codes, limits, small collections, hashes and random numbers.
//!
//! **Invariant:** this module uses no other module.

mod assignment;
mod broker_ids;
mod chunked;
mod config;
mod config_error;
mod dictionary;
mod error;
mod group;
mod grown;
mod id;
mod indexes;
mod intervals;
mod into_message;
mod key_encoding;
mod limits;
pub mod murmur2;
mod node_set;
mod offset;
mod partition_map;
mod random;
mod record_set;
mod short_map;
mod system;

pub(crate) use assignment::ReplicaAssignment;
pub use broker_ids::{BrokerIds, UnknownBroker};
pub(crate) use chunked::Chunked;
pub use config::Scope;
pub(crate) use config::config;
pub use config_error::ConfigError;
pub use dictionary::{Dictionary, KeyId, ValueId};
pub use error::ErrorCode;
pub use group::{Assignment, CONSUMER_PROTOCOL_TYPE, MemberId, OffsetAndMetadata, ServerAssignor, Subscription};
pub(crate) use group::{InstanceId, MemberState};
pub use grown::grown;
pub use id::{
    BrokerEpoch, BrokerId, BrokerSet, EventId, GroupId, LeaderEpoch, MetadataOffset, Micros, NodeId, PartitionId,
    ProducerEpoch, ProducerId, QuorumEpoch, TopicId,
};
pub(crate) use id::{BrokerList, Sequence};
pub use indexes::{GroupIndex, PerGroup, PerTopic, TopicIndex};
pub use intervals::Intervals;
pub(crate) use into_message::into_message;
pub use key_encoding::KeyEncoding;
pub use limits::Limits;
pub(crate) use limits::limits_settings;
pub use node_set::NodeSet;
pub use offset::{Offset, OffsetSpan};
pub(crate) use partition_map::PartitionMap;
pub use partitura_format::{MS, SECOND};
pub use random::Random;
pub use record_set::RecordId;
pub(crate) use record_set::RecordSet;
pub use short_map::ShortMap;
pub(crate) use system::RestartOrder;
pub use system::{ServiceWrites, System};
