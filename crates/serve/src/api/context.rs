//! What each translation needs: the names and numbers of the wire, and the ids of the engine.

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

/// What the translations remember of a connection.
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
        if let Some(id) = id.filter(|_| self.client_id.is_empty()) {
            // The id is printed on a terminal.
            self.client_id = id
                .chars()
                .filter(|c| !c.is_control())
                .take(100)
                .collect::<String>()
                .into();
        }
    }
}

/// The surroundings of one request, or of its response.
pub(crate) struct Context<'a> {
    pub(crate) world: &'a World,
    pub(crate) storage: &'a mut Storage,
    pub(crate) users: &'a mut Users,
    pub(crate) errors: &'a mut InjectedErrors,
    pub(crate) state: &'a mut ConnectionState,
    pub(crate) version: i16,
}

/// A partition that no broker knows. It stands for each name that has no id.
pub(super) const UNKNOWN: PartitionId = TopicId(u16::MAX).partition_at(0);

impl<'a> Context<'a> {
    pub(super) fn topic(&self, name: &str) -> Option<TopicId> {
        self.world.metadata().topic(name).map(|(id, _)| id)
    }

    /// The topic with that id, also if it was deleted.
    pub(super) fn topic_with(&self, uuid: Uuid) -> Option<TopicId> {
        let id = TopicId(uuid.as_u64_pair().1.checked_sub(1)?.try_into().ok()?);
        (self.uuid(id) == uuid).then_some(id)
    }

    /// A topic's id (KIP-516). The next run has other ones, so a client notices that the data is gone.
    pub(super) fn uuid(&self, topic: TopicId) -> Uuid {
        Uuid::from_u64_pair(self.world.setup().start_ms.cast_unsigned(), u64::from(topic.0) + 1)
    }

    pub(super) fn topic_name(&self, topic: TopicId) -> TopicName {
        text(self.world.names().topic(topic)).into()
    }

    /// The partition, or [`UNKNOWN`].
    pub(super) fn partition(&self, topic: Option<TopicId>, index: i32) -> PartitionId {
        let id = topic
            .zip(index.try_into().ok())
            .map(|(topic, index)| topic.partition_at(index));
        id.filter(|id| self.world.metadata().partitions.contains_key(id))
            .unwrap_or(UNKNOWN)
    }

    /// This broker's replica of a partition.
    pub(super) fn replica(&self, topic: &str, index: i32) -> Result<&'a Replica, ErrorCode> {
        let broker = self.world.broker_of(self.state.endpoint.broker);
        match self.partition(self.topic(topic), index) {
            UNKNOWN => Err(ErrorCode::UnknownTopicOrPartition),
            id => (broker.and_then(|broker| broker.replica(id))).ok_or(ErrorCode::NotLeaderOrFollower),
        }
    }

    /// The existing ones of these partitions, ascending.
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

    /// A group that the answering broker coordinates, if the client may describe it.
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

    /// An id without a broker becomes one that the controller does not know.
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

    /// A timestamp in ms since 1970; -1 for none.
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

pub(super) fn micros(millis: i32) -> Micros {
    Micros::try_from(millis).unwrap_or(0) * 1_000
}

/// An epoch or a generation. A negative one stands for none.
pub(super) fn optional(number: i32) -> Option<u32> {
    number.try_into().ok()
}

pub(super) fn or_minus_one(number: Option<u32>) -> i32 {
    number.map_or(-1, u32::cast_signed)
}

pub(super) fn code<T>(result: &Result<T, ErrorCode>) -> i16 {
    result.as_ref().err().map_or(0, |error| *error as i16)
}

/// The indexes of these partitions, by topic.
pub(super) fn by_topic(partitions: &[PartitionId]) -> BTreeMap<TopicId, Vec<i32>> {
    let mut topics: BTreeMap<TopicId, Vec<i32>> = BTreeMap::new();
    for partition in partitions {
        topics.entry(partition.topic).or_default().push(partition.index.into());
    }
    topics
}
