//! Retries: their effect on order and duplicates, and their end.

use super::little_brokers::{LATENCY, LittleBrokers, MILLI, SECOND, Treatment, partition};
use crate::base::{ErrorCode, Offset};
use crate::client::producer::ProducerConfig;
use crate::trace::Fact;
use crate::wire::{Acks, Api};

const REFUSED: Treatment = Treatment::Refused(ErrorCode::NotEnoughReplicas);

fn not_idempotent(config: &mut ProducerConfig) {
    config.enable_idempotence = false;
}

/// One partition, and a producer that has its metadata and its id.
fn ready(settings: impl Fn(&mut ProducerConfig)) -> LittleBrokers {
    let mut brokers = LittleBrokers::new(1, settings);
    brokers.start();
    brokers.pass(10 * MILLI);
    brokers
}

/// Sends three records, each in its own request, so that all are in flight together.
fn three_in_flight(brokers: &mut LittleBrokers) {
    for _ in 0..3 {
        brokers.send("goal");
    }
}

#[test]
fn a_retry_changes_the_order_with_several_requests_in_flight() {
    let mut brokers = ready(not_idempotent);
    brokers.treatments = [REFUSED].into();
    three_in_flight(&mut brokers);
    brokers.pass(SECOND);
    assert_eq!(brokers.stored(0), [1, 2, 0]);
}

#[test]
fn two_successive_failures_swap_the_batches() {
    let mut brokers = ready(not_idempotent);
    brokers.treatments = [REFUSED, REFUSED].into();
    three_in_flight(&mut brokers);
    brokers.pass(SECOND);
    assert_eq!(brokers.stored(0), [2, 1, 0]);
}

#[test]
fn with_one_request_in_flight_order_holds_without_idempotence() {
    let mut brokers = ready(|config| {
        not_idempotent(config);
        config.max_in_flight = 1;
    });
    brokers.treatments = [REFUSED].into();
    three_in_flight(&mut brokers);
    brokers.pass(SECOND);
    assert_eq!(brokers.stored(0), [0, 1, 2]);
}

#[test]
fn with_idempotence_order_holds_with_five_requests_in_flight() {
    for treatments in [vec![REFUSED], vec![REFUSED, REFUSED], vec![Treatment::Handled, REFUSED]] {
        let mut brokers = ready(|_| {});
        brokers.treatments = [Treatment::Handled].into_iter().chain(treatments).collect();
        brokers.send("kick-off");
        brokers.pass(10 * MILLI);
        three_in_flight(&mut brokers);
        brokers.pass(5 * SECOND);
        assert_eq!(brokers.stored(0), [0, 1, 2, 3]);
        assert_eq!(
            brokers.count(|fact| matches!(fact, Fact::ProducerEpochBumped { .. })),
            0
        );
    }
}

#[test]
fn a_lost_response_causes_a_duplicate_only_without_idempotence() {
    let lost_answer = |settings: fn(&mut ProducerConfig)| {
        let mut brokers = ready(settings);
        brokers.treatments = [Treatment::AppendedAndGone].into();
        brokers.send("goal");
        brokers.pass(SECOND);
        let acknowledged = brokers.count(|fact| matches!(fact, Fact::BatchAcknowledged { .. }));
        (brokers.stored(0), acknowledged)
    };
    assert_eq!(lost_answer(not_idempotent), (vec![0, 0], 1));
    assert_eq!(lost_answer(|_| {}), (vec![0], 1));
}

#[test]
fn a_timeout_at_the_broker_is_retried_and_not_stored_twice() {
    let mut brokers = ready(|_| {});
    brokers.treatments = [Treatment::AppendedBut(ErrorCode::RequestTimedOut)].into();
    brokers.send("goal");
    brokers.pass(SECOND);
    assert_eq!(brokers.stored(0), [0]);
    let acknowledged = |fact: &Fact| {
        matches!(
            fact,
            Fact::BatchAcknowledged {
                base_offset: Offset::ZERO,
                records: 1,
                ordinal: 0,
                ..
            }
        )
    };
    assert_eq!(brokers.count(acknowledged), 1);
}

#[test]
fn each_retry_event_has_its_ordinal_and_attempt() {
    let mut brokers = ready(|config| config.retry_backoff_max_us = 0);
    brokers.send("kick-off");
    brokers.pass(10 * MILLI);
    brokers.treatments = [REFUSED, REFUSED].into();
    brokers.send("goal");
    brokers.pass(SECOND);
    let tries: Vec<(u32, u32)> = brokers
        .facts()
        .filter_map(|fact| match fact {
            Fact::BatchRetried { ordinal, attempt, .. } => Some((ordinal, attempt)),
            _ => None,
        })
        .collect();
    assert_eq!(tries, [(1, 2), (1, 3)]);
}

#[test]
fn records_with_acks_0_are_counted_as_acknowledged() {
    let mut brokers = ready(|config| config.acks = Acks::None);
    three_in_flight(&mut brokers);
    brokers.pass(SECOND);
    let ordinals: Vec<u32> = brokers
        .facts()
        .filter_map(|fact| match fact {
            Fact::BatchAcknowledged { ordinal, .. } => Some(ordinal),
            _ => None,
        })
        .collect();
    assert_eq!(ordinals, [0, 1, 2]);
}

#[test]
fn backoff_doubles_with_a_jitter_of_20_percent() {
    let mut brokers = ready(|_| {});
    brokers.treatments = [REFUSED; 6].into();
    brokers.send("goal");
    brokers.pass(10 * SECOND);
    let tries = brokers.times(|fact| matches!(fact, Fact::BatchDrained { .. }));
    let waits: Vec<u64> = tries
        .windows(2)
        .map(|pair| (pair[1] - pair[0] - 2 * LATENCY) / MILLI)
        .collect();
    for (wait, about) in waits.iter().zip([100, 200, 400, 800, 1_000, 1_000]) {
        assert!(
            (about * 4 / 5..=about * 6 / 5).contains(wait) && *wait <= 1_000,
            "{waits:?}"
        );
    }
    assert_eq!(waits.len(), 6);
}

#[test]
fn delivery_timeout_ends_the_retries() {
    let mut brokers = ready(|config| config.delivery_timeout_us = Some(2 * SECOND));
    brokers.treatments = [REFUSED; 100].into();
    let sent = brokers.now;
    brokers.send("goal");
    brokers.pass(10 * SECOND);
    assert_eq!(
        brokers.times(|fact| matches!(fact, Fact::RecordsFailed { .. })),
        [sent + 2 * SECOND]
    );
    assert_eq!(brokers.stored(0), [0; 0]);
}

#[test]
fn a_retry_to_a_new_leader_skips_the_backoff() {
    let mut brokers = ready(|_| {});
    brokers.send("kick-off");
    brokers.pass(10 * MILLI);
    brokers.lead(0, Some(2), 1);
    let sent = brokers.now;
    brokers.send("goal");
    brokers.pass(90 * MILLI);
    assert_eq!(brokers.stored(0), [0, 1], "within retry.backoff.ms");
    let asked = brokers.times(|fact| matches!(fact, Fact::Sent(sent) if sent.api == Api::Metadata));
    assert_eq!(asked.last(), Some(&(sent + 2 * LATENCY)), "as soon as it was refused");
    assert_eq!(
        brokers.logs[&partition(0)]
            .entries_backwards()
            .next()
            .unwrap()
            .leader_epoch,
        1
    );
}

#[test]
fn metadata_of_a_lagging_broker_does_not_restore_the_old_leader() {
    let mut brokers = ready(|_| {});
    brokers.lead(0, Some(2), 1);
    brokers.send("goal");
    brokers.pass(50 * MILLI);
    // A lagging broker answers the next Metadata request.
    brokers.lead(0, Some(1), 0);
    brokers.treatments = [Treatment::Refused(ErrorCode::NotLeaderOrFollower)].into();
    brokers.send("goal");
    brokers.pass(3 * MILLI);
    brokers.lead(0, Some(2), 1);
    brokers.pass(SECOND);
    assert_eq!(brokers.stored(0), [0, 1]);
}

#[test]
fn keys_use_the_new_number_of_partitions_after_a_metadata_refresh() {
    let mut brokers = ready(|config| config.metadata_max_age_us = 2 * SECOND);
    let keys = ["a", "b", "c", "d", "e", "f", "g", "h"];
    keys.iter().for_each(|key| brokers.send(key));
    brokers.set_partitions(4);
    brokers.pass(SECOND);
    keys.iter().for_each(|key| brokers.send(key));
    brokers.pass(2 * SECOND);
    assert_eq!(brokers.stored(0).len(), 16, "not known yet");
    keys.iter().for_each(|key| brokers.send(key));
    brokers.pass(SECOND);
    let lens: Vec<usize> = (0..4).map(|index| brokers.stored(index).len()).collect();
    assert_eq!(lens.iter().sum::<usize>(), 24);
    assert!(lens[1..].iter().all(|len| *len > 0), "{lens:?}");
}
