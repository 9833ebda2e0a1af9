//! Registration, sessions, fencing and controlled shutdown.

use super::harness::{Harness, PARTITION, SECOND, brokers};
use crate::base::{BrokerId, ErrorCode, NodeId};
use crate::node::{Bug, Ctx};
use crate::server::controller::ControllerConfig;
use crate::trace::{Election, Fact, FenceWhy, Sent};
use crate::wire::{AllocateProducerIdsRequest, BrokerHeartbeatRequest, RequestBody, ResponseBody};

fn cluster() -> Harness {
    let config = ControllerConfig {
        min_insync_replicas: 2,
        ..ControllerConfig::default()
    };
    Harness::with_cluster(config, 3)
}

fn fenced(harness: &Harness, broker: u8) -> bool {
    harness.controller.image.brokers[&BrokerId(broker)].fenced
}

#[test]
fn a_broker_is_unfenced_once_it_has_applied_its_own_registration() {
    let mut harness = Harness::new(ControllerConfig::default());
    let epoch = harness.register(1, 1, None).broker_epoch;
    assert!(harness.heartbeat(1, epoch, false).fenced, "all before it is not enough");
    assert!(!harness.heartbeat(1, epoch + 1, false).fenced);
}

#[test]
fn a_silent_broker_is_fenced_after_its_session_and_the_next_one_leads() {
    let mut harness = cluster();
    harness.beat_until(SECOND, &[]);
    harness.beat_until(10 * SECOND, &[1]);
    assert_eq!(harness.leader(), Some(1)); // the session is over, but it looks eight times a session only
    harness.beat_until(11 * SECOND, &[1]);
    assert_eq!((harness.leader(), harness.isr()), (Some(2), vec![2, 3]));
    assert!(fenced(&harness, 1));
    assert_eq!(harness.controller.heard_us(BrokerId(1)), None);
    assert_eq!(harness.controller.heard_us(BrokerId(2)), Some(11 * SECOND));
}

#[test]
fn the_cause_of_a_new_leader_is_the_last_heartbeat() {
    let mut harness = cluster();
    harness.beat_until(2 * SECOND, &[]);
    harness.expire(1);
    let moved = harness.last(|fact| matches!(fact, Fact::LeaderElected { .. }));
    let how = Election::FromIsr;
    let partition = PARTITION;
    let leader = BrokerId(2);
    let epoch = 1;
    assert_eq!(
        moved.fact,
        Fact::LeaderElected {
            partition,
            leader,
            epoch,
            how
        }
    );
    let chain = harness.bench.trace.chain(moved.id);
    let why = FenceWhy::SessionExpired;
    assert_eq!(
        chain[1].fact,
        Fact::BrokerFenced {
            broker: BrokerId(1),
            why
        }
    );
    assert!(
        matches!(
            chain[2].fact,
            Fact::Sent(Sent {
                to: NodeId::Controller(1),
                ..
            })
        ),
        "{:?}",
        chain[2]
    );
    assert_eq!((chain[2].node, chain[2].at), (NodeId::Broker(1), 2 * SECOND));
    let shrunk = harness.last(|fact| matches!(fact, Fact::IsrChanged { .. }));
    assert_eq!(shrunk.cause, chain[1].id);
}

#[test]
fn the_bug_keeps_a_fenced_broker_in_the_isr() {
    let mut harness = cluster();
    harness.bench.bug = Some(Bug::FencedStaysInIsr);
    harness.expire(1);
    assert_eq!((harness.leader(), harness.isr()), (Some(2), vec![1, 2, 3]));
}

#[test]
fn a_new_active_controller_starts_new_sessions() {
    let mut harness = cluster();
    harness.pass_to(8 * SECOND);
    harness.activate();
    harness.pass_to(16 * SECOND);
    assert!(!fenced(&harness, 1));
    harness.pass_to(17 * SECOND);
    assert!(fenced(&harness, 1) && fenced(&harness, 2) && fenced(&harness, 3));
    assert_eq!(harness.leader(), None);
}

#[test]
fn unfencing_elects_leaders_only_for_leaderless_partitions() {
    let mut harness = cluster();
    harness.expire(1);
    harness.beat(1);
    assert_eq!((harness.leader(), harness.isr()), (Some(2), vec![2, 3])); // it waits to be preferred again
    harness.pass_to(harness.now + 11 * SECOND);
    assert_eq!(harness.leader(), None);
    harness.beat(3);
    assert_eq!(
        (harness.leader(), harness.isr()),
        (Some(3), vec![3]),
        "eligible, and alone"
    );
}

#[test]
fn heartbeats_with_an_unknown_or_old_broker_epoch_are_refused() {
    let mut harness = cluster();
    let beat = |harness: &mut Harness, broker, broker_epoch| {
        let request = BrokerHeartbeatRequest {
            broker: BrokerId(broker),
            broker_epoch,
            metadata_offset: 100,
            want_shut_down: false,
        };
        harness.ask(broker, RequestBody::BrokerHeartbeat(request)).error()
    };
    assert_eq!(beat(&mut harness, 9, 0), ErrorCode::BrokerIdNotRegistered);
    assert_eq!(beat(&mut harness, 1, 77), ErrorCode::StaleBrokerEpoch);
}

#[test]
fn a_controlled_shutdown_ends_when_the_other_brokers_have_applied_it() {
    let mut harness = cluster();
    let at = harness.controller.image.offset;
    let asked = harness.heartbeat(1, at, true);
    assert!(!asked.fenced && !asked.should_shut_down);
    assert_eq!((harness.leader(), harness.isr()), (Some(2), vec![2, 3]));
    assert!(!harness.heartbeat(1, at, true).should_shut_down); // the others have not heard of it
    harness.beat(2);
    assert!(!harness.heartbeat(1, at, true).should_shut_down, "3 has not");
    harness.beat(3);
    assert!(harness.heartbeat(1, at, true).should_shut_down);
    assert!(fenced(&harness, 1));
    let why = FenceWhy::ShutDown;
    assert!(harness.facts().contains(&Fact::BrokerFenced {
        broker: BrokerId(1),
        why
    }));
    assert!(
        harness
            .facts()
            .contains(&Fact::BrokerShuttingDown { broker: BrokerId(1) })
    );
}

#[test]
fn a_broker_that_leads_nothing_may_stop_at_once() {
    let mut harness = cluster();
    let offset = harness.controller.image.offset;
    assert!(harness.heartbeat(3, offset, true).should_shut_down);
    assert_eq!((harness.leader(), harness.isr()), (Some(1), vec![1, 2]));
}

#[test]
fn a_repeated_registration_gets_the_same_answer() {
    let mut harness = cluster();
    let records = harness.controller.image.offset;
    assert_eq!(harness.register(1, 1, None).broker_epoch, harness.epoch(1));
    assert_eq!((harness.controller.image.offset, harness.leader()), (records, Some(1)));
}

#[test]
fn a_restarted_broker_registers_after_its_old_session_has_expired() {
    let mut harness = cluster();
    harness.beat_until(3 * SECOND, &[1]);
    assert_eq!(
        harness.register(1, 2, None).error,
        ErrorCode::DuplicateBrokerRegistration
    );
    harness.beat_until(9 * SECOND, &[1]);
    assert_eq!(harness.register(1, 2, None).error, ErrorCode::None);
}

#[test]
fn a_clean_shutdown_does_not_end_the_session() {
    let mut harness = cluster();
    let epoch = harness.epoch(3);
    let offset = harness.controller.image.offset;
    assert!(harness.heartbeat(3, offset, true).should_shut_down);
    assert_eq!(
        harness.register(3, 2, Some(epoch)).error,
        ErrorCode::DuplicateBrokerRegistration
    );
    harness.beat_until(9 * SECOND, &[3]);
    assert_eq!(harness.register(3, 2, Some(epoch)).error, ErrorCode::None);
}

#[test]
fn only_an_unclean_shutdown_ends_eligibility() {
    for (is_clean, elr) in [(false, vec![]), (true, vec![BrokerId(1)])] {
        let mut harness = cluster();
        harness.expire(3);
        harness.expire(2);
        harness.expire(1);
        harness.controller.image.partitions.get_mut(&PARTITION).unwrap().elr = brokers(&[1]).into();
        let previous = is_clean.then_some(harness.epoch(1));
        harness.register(1, 2, previous);
        assert_eq!(harness.state().elr.to_vec(), elr, "clean: {is_clean}");
    }
}

#[test]
fn without_elr_an_unclean_shutdown_only_fences() {
    let config = ControllerConfig {
        formatted: crate::wire::FeatureLevels::formatted(25),
        ..ControllerConfig::default()
    };
    let mut harness = Harness::with_cluster(config, 1);
    harness.expire(1);
    assert_eq!((harness.leader(), harness.isr()), (None, vec![1]));
    harness.register(1, 2, None);
    harness.beat(1);
    assert_eq!((harness.leader(), harness.isr()), (Some(1), vec![1])); // with whatever it has left
}

#[test]
fn producer_id_blocks_do_not_overlap() {
    let mut harness = cluster();
    let epoch = harness.epoch(1);
    let mut block = |broker: u8, broker_epoch| {
        let request = AllocateProducerIdsRequest {
            broker: BrokerId(broker),
            broker_epoch,
        };
        match harness.ask(broker, RequestBody::AllocateProducerIds(request)) {
            ResponseBody::AllocateProducerIds(answer) => (answer.error, answer.start, answer.len),
            other => panic!("{other:?}"),
        }
    };
    assert_eq!(block(1, epoch), (ErrorCode::None, 0, 1_000));
    assert_eq!(block(1, epoch), (ErrorCode::None, 1_000, 1_000));
    assert_eq!(block(2, epoch).0, ErrorCode::StaleBrokerEpoch);
}

impl Harness {
    fn activate(&mut self) {
        self.act(|controller, ctx: &mut Ctx| {
            controller.on_resigned(ctx);
            controller.on_active(ctx);
        });
    }
}
