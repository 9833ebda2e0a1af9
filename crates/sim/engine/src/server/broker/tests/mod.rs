//! Tests of the replica rules alone, and of brokers that replicate without a controller.

mod fetch_session;
mod isr;
mod lab;
mod leader_change;
mod markers;
mod produce;
mod share_fetch;
mod truncation;

use super::{Replica, ReplicaContext};
use crate::base::{BrokerId, LeaderEpoch, Micros, Offset, PartitionId, SECOND, ShortMap, TopicId};
use crate::log::Batch;
use crate::wire::{BrokerState, FetchPartition, PartitionState};
use std::rc::Rc;

const PARTITION: PartitionId = TopicId(0).partition_at(0);

fn batch(records: u32) -> Rc<Batch> {
    Batch::sample(0, records)
}

fn brokers(numbers: impl IntoIterator<Item = u8>) -> Vec<BrokerId> {
    numbers.into_iter().map(BrokerId).collect()
}

/// The partition's state, with replicas on brokers 1, 2 and 3.
fn state(leader: Option<u8>, leader_epoch: LeaderEpoch, partition_epoch: u32, isr: &[u8]) -> PartitionState {
    let isr = brokers(isr.iter().copied()).into();
    let mut state = PartitionState::new(brokers(1..=3).into(), isr, leader.map(BrokerId));
    state.leader_epoch = leader_epoch;
    state.partition_epoch = partition_epoch;
    state
}

/// Brokers 1, 2 and 3 with their first registration.
fn registered() -> ShortMap<BrokerId, BrokerState> {
    let state = |broker| {
        let state = BrokerState {
            rack: None,
            fenced: false,
            in_controlled_shutdown: false,
            epoch: 0,
            incarnation: 1,
            version: crate::wire::KafkaVersion::V4_4,
        };
        (broker, state)
    };
    brokers(1..=3).into_iter().map(state).collect()
}

fn around(me: u8, now: Micros, brokers: &ShortMap<BrokerId, BrokerState>) -> ReplicaContext<'_> {
    ReplicaContext {
        me: BrokerId(me),
        now,
        lag_time_max_us: 30 * SECOND,
        min_insync_replicas: 2,
        brokers,
        bug: None,
    }
}

fn wanted(replica: &Replica) -> FetchPartition {
    FetchPartition {
        partition: PARTITION,
        fetch_offset: replica.log().end(),
        current_leader_epoch: Some(replica.leader_epoch()),
        last_fetched_epoch: replica.log().latest_epoch(),
        max_bytes: u32::MAX,
        log_start: Offset::ZERO,
        is_idle: false,
    }
}
