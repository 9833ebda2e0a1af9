//! Elections, partitions, reassignments and settings, by an administrator and by periodic checks.

use super::harness::{Harness, PARTITION, SECOND, TOPIC, brokers, ids};
use crate::base::{BrokerId, ErrorCode, TopicId};
use crate::server::controller::ControllerConfig;
use crate::trace::{Election, Fact};
use crate::wire::{AdminRequest, LeaderRecovery};
use std::sync::Arc;

fn cluster() -> Harness {
    Harness::with_cluster(ControllerConfig::default(), 3)
}

fn without_elr() -> Harness {
    let config = ControllerConfig {
        formatted: crate::wire::FeatureLevels::formatted(25),
        ..ControllerConfig::default()
    };
    Harness::with_cluster(config, 3)
}

fn elect(unclean: bool) -> AdminRequest {
    let topic = Arc::from(TOPIC);
    AdminRequest::ElectLeaders { topic, unclean }
}

fn configure(unclean: Option<bool>, min_insync_replicas: Option<u8>) -> AdminRequest {
    AdminRequest::AlterConfigs {
        topic: Arc::from(TOPIC),
        unclean,
        min_insync_replicas,
    }
}

fn last_refusal(harness: &Harness) -> Option<ErrorCode> {
    match harness.facts().last() {
        Some(Fact::AdminRefused { error }) => Some(*error),
        _ => None,
    }
}

/// Broker 1 was fenced and is in sync again; broker 2 leads.
fn preferred_is_back(harness: &mut Harness) {
    harness.expire(1);
    harness.beat(1);
    harness.propose(2, harness.proposal(&[2, 3, 1]));
    assert_eq!(harness.leader(), Some(2));
}

#[test]
fn an_administrator_elects_the_preferred_leader() {
    let mut harness = cluster();
    harness.admin(elect(false));
    assert_eq!(last_refusal(&harness), Some(ErrorCode::ElectionNotNeeded));
    harness.expire(1);
    harness.admin(elect(false));
    assert_eq!(last_refusal(&harness), Some(ErrorCode::PreferredLeaderNotAvailable));
    let mut harness = cluster();
    preferred_is_back(&mut harness);
    harness.admin(elect(false));
    assert_eq!(harness.leader(), Some(1));
    let elected = harness.last(|fact| matches!(fact, Fact::LeaderElected { .. }));
    assert!(matches!(
        elected.fact,
        Fact::LeaderElected {
            how: Election::Preferred,
            ..
        }
    ));
}

#[test]
fn auto_leader_rebalance_returns_leaderships_periodically() {
    let mut harness = cluster();
    preferred_is_back(&mut harness);
    harness.beat_until(299 * SECOND, &[]);
    assert_eq!(harness.leader(), Some(2));
    harness.beat_until(300 * SECOND, &[]);
    assert_eq!((harness.leader(), harness.state().leader_epoch), (Some(1), 2));
}

/// All members of the ISR are dead, but other replicas are alive.
fn leaderless(harness: &mut Harness) {
    harness.expire(2);
    harness.expire(3);
    harness.beat_until(harness.now + 11 * SECOND, &[1, 2, 3]);
    harness.beat(2);
    harness.beat(3);
    assert_eq!((harness.leader(), harness.isr()), (None, vec![1]));
}

#[test]
fn an_unclean_election_by_an_administrator_loses_the_isr() {
    let mut harness = without_elr();
    leaderless(&mut harness);
    harness.admin(elect(true));
    assert_eq!((harness.leader(), harness.isr()), (Some(2), vec![2]));
    assert_eq!(harness.state().recovery, LeaderRecovery::Recovering);
    harness.admin(elect(true));
    assert_eq!(last_refusal(&harness), Some(ErrorCode::ElectionNotNeeded));
}

#[test]
fn the_periodic_check_elects_uncleanly_where_that_is_allowed() {
    let config = ControllerConfig {
        formatted: crate::wire::FeatureLevels::formatted(25),
        unclean_leader_election: true,
        ..ControllerConfig::default()
    };
    let mut harness = Harness::with_cluster(config, 3);
    // The state left behind by a controller that did not allow unclean elections.
    harness.expire(1);
    let state = harness.controller.image.partitions.get_mut(&PARTITION).unwrap();
    (state.isr, state.leader) = (brokers(&[1]).into(), None);
    harness.beat_until(299 * SECOND, &[1]);
    assert_eq!((harness.leader(), harness.isr()), (None, vec![1]));
    harness.beat_until(300 * SECOND, &[1]);
    assert_eq!((harness.leader(), harness.isr()), (Some(2), vec![2]));
}

#[test]
fn permission_for_unclean_elections_takes_effect_at_the_next_check() {
    let mut harness = without_elr();
    leaderless(&mut harness);
    harness.admin(configure(Some(true), None));
    assert_eq!(harness.leader(), None, "KAFKA-12670");
    harness.beat_until(299 * SECOND, &[1]);
    assert_eq!(harness.leader(), None);
    harness.beat_until(300 * SECOND, &[1]);
    assert_eq!(harness.leader(), Some(2));
}

#[test]
fn a_topic_can_forbid_the_unclean_elections_that_the_cluster_allows() {
    let config = ControllerConfig {
        formatted: crate::wire::FeatureLevels::formatted(25),
        unclean_leader_election: true,
        ..ControllerConfig::default()
    };
    let mut harness = Harness::with_cluster(config, 3);
    harness.admin(configure(Some(false), None));
    leaderless(&mut harness);
    harness.beat_until(300 * SECOND, &[1]);
    assert_eq!(harness.leader(), None);
}

#[test]
fn the_topics_own_minimum_counts_for_eligibility() {
    let mut harness = cluster();
    harness.admin(configure(None, Some(3)));
    harness.propose(1, harness.proposal(&[1, 2]));
    assert_eq!(ids(&harness.state().elr), [3], "the cluster's minimum is 1");
    harness.admin(configure(None, Some(2)));
    assert!(harness.state().elr.is_empty(), "two are enough now");
    harness.admin(configure(None, Some(0)));
    assert_eq!(last_refusal(&harness), Some(ErrorCode::InvalidRequest));
}

#[test]
fn added_partitions_keep_the_replication_factor() {
    let mut harness = cluster();
    let count = |count| AdminRequest::CreatePartitions {
        topic: Arc::from(TOPIC),
        count,
        replicas: Vec::new(),
    };
    harness.admin(count(1));
    assert_eq!(last_refusal(&harness), Some(ErrorCode::InvalidPartitions));
    harness.admin(count(4));
    for index in 0..4 {
        let id = TopicId(0).partition_at(index);
        let state = &harness.controller.image.partitions[&id];
        assert_eq!((state.replicas.len(), state.isr.len()), (3, 3));
        assert_eq!(state.leader, state.replicas.first().copied());
    }
    let topic = TopicId(0);
    let partitions = 4;
    assert!(harness.facts().contains(&Fact::PartitionsAdded { topic, partitions }));
}

#[test]
fn a_reassignment_to_impossible_replicas_is_refused() {
    let mut harness = cluster();
    let to = |replicas: &[u8]| AdminRequest::Reassign {
        topic: Arc::from(TOPIC),
        partition: 0,
        replicas: brokers(replicas),
    };
    for replicas in [&[][..], &[1, 1], &[1, 9]] {
        harness.admin(to(replicas));
        assert_eq!(last_refusal(&harness), Some(ErrorCode::InvalidReplicaAssignment));
    }
    harness.admin(to(&[3, 2]));
    assert_eq!(ids(&harness.state().replicas), [3, 2]);
    assert_eq!((harness.leader(), harness.isr()), (Some(3), vec![2, 3]));
    let replicas = [BrokerId(3), BrokerId(2)].into_iter().collect();
    let partition = PARTITION;
    let completed = harness.last(|fact| matches!(fact, Fact::ReassignmentCompleted { .. }));
    let started = harness.bench.trace.get(completed.cause).unwrap().fact;
    assert_eq!(started, Fact::ReassignmentStarted { partition, replicas });
}

#[test]
fn a_request_for_an_unknown_topic_is_refused() {
    let mut harness = cluster();
    let topic = Arc::from("unknown");
    harness.admin(AdminRequest::ElectLeaders { topic, unclean: false });
    assert_eq!(last_refusal(&harness), Some(ErrorCode::UnknownTopicOrPartition));
}

#[test]
fn the_check_for_unclean_elections_repeats() {
    let mut harness = without_elr();
    leaderless(&mut harness);
    harness.beat_until(310 * SECOND, &[1]);
    harness.admin(configure(Some(true), None));
    harness.beat_until(599 * SECOND, &[1]);
    assert_eq!(harness.leader(), None);
    harness.beat_until(600 * SECOND, &[1]);
    assert_eq!(harness.leader(), Some(2));
}
