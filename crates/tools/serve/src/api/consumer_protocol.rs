//! The subscriptions and assignments of a classic group (`ConsumerProtocol`). Real members get each other's bytes
//! unchanged. The engine reads only what they say about topics and partitions.

use super::Context;
use super::context::{by_topic, optional, or_minus_one};
use crate::gateway::guard;
use bytes::{Buf, Bytes};
use kafka_protocol::messages::{
    ConsumerProtocolAssignment, ConsumerProtocolSubscription, consumer_protocol_assignment,
    consumer_protocol_subscription,
};
use kafka_protocol::protocol::{Decodable, Encodable};
use partitura_engine::base::{Assignment, Subscription};

/// The latest `ConsumerProtocol` version that is read and written. Later versions only add fields at the end.
const VERSION: i16 = 3;

/// Decodes a version-prefixed `ConsumerProtocol` message. Returns an empty message if the bytes are malformed.
fn read<M: Decodable + Default>(bytes: &Bytes) -> M {
    let mut bytes = bytes.clone();
    let version = bytes.try_get_i16().ok();
    version
        .and_then(|version| guard::decode(&mut bytes, version.min(VERSION), false).ok())
        .unwrap_or_default()
}

fn write(message: &impl Encodable) -> Bytes {
    let mut bytes = VERSION.to_be_bytes().to_vec();
    message
        .encode(&mut bytes, VERSION)
        .map_or_else(|_| Bytes::new(), |()| bytes.into())
}

/// Decodes a member's subscription, and keeps its bytes. `is_consumer` says whether the group's protocol type is
/// `consumer`. The bytes of any other type are not decoded.
pub(super) fn subscription(bytes: &Bytes, is_consumer: bool, cx: &Context) -> Subscription {
    let decoded: ConsumerProtocolSubscription = if is_consumer { read(bytes) } else { Default::default() };
    Subscription {
        topics: decoded.topics.iter().filter_map(|name| cx.topic(name)).collect(),
        owned: cx
            .partitions(
                decoded
                    .owned_partitions
                    .iter()
                    .map(|entry| (cx.topic(&entry.topic), &entry.partitions)),
            )
            .into(),
        // The wire format has one generation, which also serves as that of the last assignment.
        assigned_in: optional(decoded.generation_id),
        generation: optional(decoded.generation_id),
        bytes: Some(bytes[..].into()),
    }
}

pub(super) fn assignment(bytes: &Bytes, cx: &Context) -> Assignment {
    let decoded: ConsumerProtocolAssignment = read(bytes);
    Assignment {
        partitions: cx
            .partitions(
                decoded
                    .assigned_partitions
                    .iter()
                    .map(|entry| (cx.topic(&entry.topic), &entry.partitions)),
            )
            .into(),
        bytes: Some(bytes[..].into()),
    }
}

/// Returns the serialized subscription: the original bytes for a real member, or newly encoded ones for a simulated
/// member.
pub(super) fn subscription_bytes(subscription: &Subscription, cx: &Context) -> Bytes {
    if let Some(bytes) = &subscription.bytes {
        return Bytes::copy_from_slice(bytes);
    }
    let owned = by_topic(&subscription.owned).into_iter().map(|(topic, indexes)| {
        consumer_protocol_subscription::TopicPartition::default()
            .with_topic(cx.topic_name(topic))
            .with_partitions(indexes)
    });
    let topics = subscription.topics.iter().map(|topic| cx.topic_name(*topic).0);
    write(
        &ConsumerProtocolSubscription::default()
            .with_topics(topics.collect())
            .with_owned_partitions(owned.collect())
            .with_generation_id(or_minus_one(subscription.generation)),
    )
}

pub(super) fn assignment_bytes(assignment: &Assignment, cx: &Context) -> Bytes {
    if let Some(bytes) = &assignment.bytes {
        return Bytes::copy_from_slice(bytes);
    }
    let assigned = by_topic(&assignment.partitions).into_iter().map(|(topic, indexes)| {
        consumer_protocol_assignment::TopicPartition::default()
            .with_topic(cx.topic_name(topic))
            .with_partitions(indexes)
    });
    write(&ConsumerProtocolAssignment::default().with_assigned_partitions(assigned.collect()))
}
