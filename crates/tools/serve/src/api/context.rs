//! The context of a request, and conversions between the names and numbers on the wire and the ids of the engine.

use super::consumer_group::Subscriptions;
use super::fetch_session::FetchSessions;
use super::share_session::ShareSessions;
use crate::Endpoint;
use crate::gateway::{InjectedErrors, Storage};
use crate::security::{Authentication, Users};
use kafka_protocol::messages::{self, TopicName};
use kafka_protocol::protocol::StrBytes;
use partitura_engine::base::{BrokerId, ErrorCode, Limits, Micros, PartitionId, TopicId};
use partitura_engine::log::Timestamp;
use partitura_engine::server::broker::Replica;
use partitura_engine::server::coordinator::Group;
use partitura_engine::sim::World;
use partitura_engine::wire::AdminApi;
use std::collections::BTreeMap;
use std::sync::Arc;
use uuid::Uuid;

/// The state that the request handlers keep per connection.
#[derive(Debug)]
pub(crate) struct ConnectionState {
    pub(crate) endpoint: Endpoint,
    pub(crate) client_id: Arc<str>,
    pub(crate) authentication: Authentication,
    pub(super) subscriptions: Subscriptions,
    pub(super) fetch_sessions: FetchSessions,
    pub(super) share_sessions: ShareSessions,
}

impl ConnectionState {
    pub(crate) fn new(endpoint: Endpoint) -> Self {
        Self {
            endpoint,
            client_id: Arc::default(),
            authentication: Authentication::default(),
            subscriptions: Subscriptions::default(),
            fetch_sessions: FetchSessions::default(),
            share_sessions: ShareSessions::default(),
        }
    }

    pub(super) fn note_client_id(&mut self, id: Option<&str>) {
        if self.client_id.is_empty()
            && let Some(id) = id
        {
            // The id is printed on a terminal, so drop control characters and limit its length.
            self.client_id = id
                .chars()
                .filter(|c| !c.is_control())
                .take(100)
                .collect::<String>()
                .into();
        }
    }
}

/// Everything needed to translate one request or its response: the world, the connection's state and the API version.
pub(crate) struct Context<'a> {
    pub(crate) world: &'a World,
    pub(crate) storage: &'a mut Storage,
    pub(crate) users: &'a mut Users,
    pub(crate) errors: &'a mut InjectedErrors,
    pub(crate) state: &'a mut ConnectionState,
    pub(crate) version: i16,
}

/// A placeholder partition that no broker knows. Every unknown topic or partition in a request maps to it.
pub(super) const UNKNOWN: PartitionId = TopicId(u16::MAX).partition_at(0);

impl<'a> Context<'a> {
    pub(super) fn topic(&self, name: &str) -> Option<TopicId> {
        self.world.metadata().topic(name).map(|(id, _)| id)
    }

    /// Returns the topic with this UUID, even if it was deleted. `None` if the UUID is not one of this run.
    pub(super) fn topic_by_uuid(&self, uuid: Uuid) -> Option<TopicId> {
        let id = TopicId(uuid.as_u64_pair().1.checked_sub(1)?.try_into().ok()?);
        (self.uuid(id) == uuid).then_some(id)
    }

    /// Returns the UUID of a topic (KIP-516). Each run has different UUIDs, so a client notices that the data is gone.
    pub(super) fn uuid(&self, topic: TopicId) -> Uuid {
        Uuid::from_u64_pair(self.world.setup().start_ms.cast_unsigned(), u64::from(topic.0) + 1)
    }

    pub(super) fn topic_name(&self, topic: TopicId) -> TopicName {
        text(self.world.names().topic(topic)).into()
    }

    /// Returns the id of the partition, or [`UNKNOWN`] if it does not exist.
    pub(super) fn partition(&self, topic: Option<TopicId>, index: i32) -> PartitionId {
        let id = topic
            .zip(index.try_into().ok())
            .map(|(topic, index)| topic.partition_at(index));
        id.filter(|id| self.world.metadata().partitions.contains_key(id))
            .unwrap_or(UNKNOWN)
    }

    /// Returns the responding broker's replica of a partition. Fails if the partition is unknown or the broker does not
    /// host it.
    pub(super) fn replica(&self, topic: &str, index: i32) -> Result<&'a Replica, ErrorCode> {
        let broker = self.world.broker_of(self.state.endpoint.broker);
        match self.partition(self.topic(topic), index) {
            UNKNOWN => Err(ErrorCode::UnknownTopicOrPartition),
            id => (broker.and_then(|broker| broker.replica(id))).ok_or(ErrorCode::NotLeaderOrFollower),
        }
    }

    /// Returns the ids of the listed partitions that exist, sorted and without duplicates.
    pub(super) fn partitions<'p>(
        &self,
        topics: impl Iterator<Item = (Option<TopicId>, &'p Vec<i32>)>,
    ) -> Vec<PartitionId> {
        let all = topics.flat_map(|(topic, indexes)| indexes.iter().map(move |index| self.partition(topic, *index)));
        let mut known: Vec<PartitionId> = all.filter(|id| *id != UNKNOWN).collect();
        known.sort_unstable();
        known.dedup();
        known
    }

    /// Returns the group, if the responding broker coordinates it and the client may describe it.
    pub(super) fn group(&self, id: &str) -> Option<&'a Group> {
        self.authorize(AdminApi::DescribeGroups, id).ok()?;
        self.world
            .broker_of(self.state.endpoint.broker)?
            .coordinator()
            .group(id)
    }

    pub(super) fn node_id(&self, broker: BrokerId) -> messages::BrokerId {
        self.world.setup().broker_ids.of(broker).cast_signed().into()
    }

    pub(super) fn node_ids(&self, brokers: &[BrokerId]) -> Vec<messages::BrokerId> {
        brokers.iter().map(|broker| self.node_id(*broker)).collect()
    }

    /// Converts node ids from the wire to the engine's broker ids. An unknown id becomes one that the controller does
    /// not know.
    pub(super) fn brokers(&self, ids: &[messages::BrokerId]) -> Vec<BrokerId> {
        let find = |id: u32| self.world.setup().broker_ids.find(id, Limits::MAX_BROKERS);
        ids.iter()
            .map(|id| find(id.0.cast_unsigned()).unwrap_or(BrokerId(0)))
            .collect()
    }

    pub(super) fn host(&self) -> StrBytes {
        text(&self.state.endpoint.host)
    }

    pub(super) fn port(&self, broker: BrokerId) -> i32 {
        i32::from(self.state.endpoint.first_port) + i32::from(broker.0) - 1
    }

    /// Converts a simulated timestamp to ms since the Unix epoch, or to -1 for `None`.
    pub(super) fn millis(&self, timestamp: Option<Timestamp>) -> i64 {
        timestamp.map_or(-1, |us| self.world.setup().start_ms + us.div_euclid(1_000))
    }
}

pub(super) fn text(text: &str) -> StrBytes {
    text.to_owned().into()
}

pub(super) fn shared(text: &str) -> Arc<str> {
    text.into()
}

/// Converts a duration from the wire. A negative one becomes 0.
pub(super) fn micros(millis: i32) -> Micros {
    Micros::try_from(millis).unwrap_or(0) * 1_000
}

/// Converts a number from the wire, such as an epoch or a generation. A negative one becomes `None`.
pub(super) fn optional(number: i32) -> Option<u32> {
    number.try_into().ok()
}

pub(super) fn or_minus_one(number: Option<u32>) -> i32 {
    number.map_or(-1, u32::cast_signed)
}

pub(super) fn code<T>(result: &Result<T, ErrorCode>) -> i16 {
    result.as_ref().err().map_or(0, |error| *error as i16)
}

/// Groups the indexes of these partitions by topic.
pub(super) fn by_topic(partitions: &[PartitionId]) -> BTreeMap<TopicId, Vec<i32>> {
    let mut topics: BTreeMap<TopicId, Vec<i32>> = BTreeMap::new();
    for partition in partitions {
        topics.entry(partition.topic).or_default().push(partition.index.into());
    }
    topics
}
