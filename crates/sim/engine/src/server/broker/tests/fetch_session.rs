//! A leader skips the idle partitions of a follower, and no rule of replication notices that.

use super::lab::Lab;
use super::{PARTITION, SECOND, batch, state};
use crate::base::{BrokerId, Offset};
use crate::server::broker::BrokerConfig;
use crate::trace::Fact;
use crate::wire::{Acks, ProduceRequest, RequestBody};

/// Returns three brokers whose followers have had time to find that the partition has nothing new.
fn idle_lab() -> Lab {
    let mut lab = Lab::new(BrokerConfig::default());
    lab.run(2 * SECOND);
    assert_eq!(idle_followers(&lab), [2, 3]);
    lab
}

/// Returns the followers in whose sessions at broker 1 the partition is idle.
fn idle_followers(lab: &Lab) -> Vec<u8> {
    let leading = lab.brokers[&1].replicas[&PARTITION].leading().unwrap();
    let idle = leading
        .followers
        .iter()
        .filter(|follower| follower.idle_index.is_some());
    idle.map(|follower| follower.broker.0).collect()
}

fn produce(lab: &mut Lab) {
    let request = ProduceRequest {
        transaction: None,
        acks: Acks::Leader,
        timeout_us: 30 * SECOND,
        batches: vec![(PARTITION, batch(10))],
    };
    lab.ask(1, RequestBody::Produce(request));
}

#[test]
fn a_record_makes_an_idle_partition_active_until_all_followers_have_it() {
    let mut lab = idle_lab();
    produce(&mut lab);
    lab.run(2 * SECOND + 10_000);
    assert_eq!(lab.brokers[&1].replicas[&PARTITION].high_watermark(), 10);
    assert!(
        idle_followers(&lab).is_empty(),
        "they do not know the high watermark yet"
    );
    lab.run(4 * SECOND);
    assert_eq!(lab.brokers[&3].replicas[&PARTITION].high_watermark(), 10);
    assert_eq!(idle_followers(&lab), [2, 3]);
}

#[test]
fn the_fetches_that_skip_a_partition_count_as_caught_up() {
    let mut lab = idle_lab();
    lab.run(4 * SECOND);
    lab.silent = vec![3];
    produce(&mut lab);
    lab.run(4 * SECOND + 10_000);
    // The last fetch of broker 3 came within one `replica.fetch.wait.max.ms` before it fell silent.
    let leader = &lab.brokers[&1].replicas[&PARTITION];
    let lagging = |lag_time_max_us| leader.lagging_member(BrokerId(1), 4 * SECOND, lag_time_max_us);
    assert_eq!(lagging(600_000), None);
    assert_eq!(lagging(1), Some(BrokerId(3)));
}

#[test]
fn a_follower_that_leaves_the_isr_of_an_idle_partition_is_proposed_again() {
    let mut lab = idle_lab();
    lab.publish(&state(Some(1), 0, 1, &[1, 2]));
    lab.run(3 * SECOND);
    assert_eq!(lab.facts(1, |fact| matches!(fact, Fact::IsrProposed { .. })).len(), 1);
    assert_eq!(idle_followers(&lab), [2]);
}

#[test]
fn a_new_log_start_offset_reaches_the_followers_of_an_idle_partition() {
    let mut lab = idle_lab();
    produce(&mut lab);
    lab.run(4 * SECOND);
    lab.with(1, |broker, ctx| broker.delete_records(PARTITION, Offset(10), ctx));
    lab.run(7 * SECOND);
    assert_eq!(lab.brokers[&2].replicas[&PARTITION].log().start(), 10);
    assert_eq!(idle_followers(&lab), [2, 3]);
}

#[test]
fn a_leader_without_the_session_reads_an_incremental_fetch_in_full() {
    let mut lab = idle_lab();
    // The followers do not notice that the leader has lost its sessions and all that it knew of them.
    lab.with(1, |broker, _| broker.replicas.restart());
    lab.with(1, |broker, ctx| {
        let around = replica_context!(broker, PARTITION, ctx);
        let replica = broker.replicas.or_default(PARTITION);
        replica.apply(&state(Some(1), 0, 0, &[1, 2, 3]), &around);
    });
    produce(&mut lab);
    lab.run(3 * SECOND);
    assert_eq!(lab.brokers[&1].replicas[&PARTITION].high_watermark(), 10);
}
