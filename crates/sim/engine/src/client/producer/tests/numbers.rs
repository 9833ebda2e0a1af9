//! Producer id, epoch and sequence numbers, tested end to end.

use super::little_brokers::{LittleBrokers, MILLI, SECOND, Treatment, partition};
use crate::base::{ErrorCode, Offset};
use crate::client::producer::ProducerConfig;
use crate::log::BatchSequence;
use crate::trace::Fact;

fn bumped(fact: &Fact) -> bool {
    matches!(fact, Fact::ProducerEpochBumped { .. })
}

fn ready(settings: impl Fn(&mut ProducerConfig)) -> LittleBrokers {
    let mut brokers = LittleBrokers::new(1, settings);
    brokers.start();
    brokers.pass(10 * MILLI);
    brokers
}

fn numbers(brokers: &LittleBrokers) -> Vec<(u16, u32)> {
    let entries = brokers.logs[&partition(0)].entries_from(Offset::ZERO);
    let numbers = entries.filter_map(|entry| entry.batch.sequence());
    numbers.map(|BatchSequence { epoch, base, .. }| (epoch, base)).collect()
}

#[test]
fn nothing_is_sent_before_the_producer_has_an_id() {
    let mut brokers = LittleBrokers::new(1, |_| {});
    brokers.id_errors = [ErrorCode::CoordinatorLoadInProgress; 3].into();
    brokers.start();
    brokers.pass(10 * MILLI);
    brokers.send("goal");
    brokers.pass(250 * MILLI);
    assert_eq!(brokers.stored(0), [0; 0]);
    brokers.pass(SECOND);
    assert_eq!(brokers.stored(0), [0]);
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::ProducerIdAssigned { .. })), 1);
}

#[test]
fn without_idempotence_batches_have_no_sequence_numbers() {
    let mut brokers = ready(|config| config.enable_idempotence = false);
    brokers.send("goal");
    brokers.pass(SECOND);
    assert_eq!((brokers.stored(0).len(), numbers(&brokers).len()), (1, 0));
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::ProducerIdAssigned { .. })), 0);
}

#[test]
fn a_new_epoch_closes_the_gap_of_a_permanently_rejected_batch() {
    let mut brokers = ready(|_| {});
    brokers.send("kick-off");
    brokers.pass(10 * MILLI);
    brokers.treatments = [Treatment::Refused(ErrorCode::InvalidRequest)].into();
    for _ in 0..3 {
        brokers.send("goal");
    }
    brokers.pass(5 * SECOND);
    assert_eq!(brokers.stored(0), [0, 2, 3]);
    assert_eq!(numbers(&brokers), [(0, 0), (1, 0), (1, 1)]);
    assert_eq!(brokers.count(bumped), 1);
    let failed = brokers.facts().find_map(|fact| match fact {
        Fact::RecordsFailed { ordinal, error, .. } => Some((ordinal, error)),
        _ => None,
    });
    assert_eq!(failed, Some((1, ErrorCode::InvalidRequest)));
}

#[test]
fn a_new_epoch_can_write_a_batch_in_doubt_twice() {
    let mut brokers = ready(|_| {});
    brokers.send("kick-off");
    brokers.pass(10 * MILLI);
    brokers.treatments = [
        Treatment::AppendedBut(ErrorCode::RequestTimedOut),
        Treatment::Refused(ErrorCode::InvalidRequest),
    ]
    .into();
    brokers.send("goal");
    brokers.send("too bad");
    brokers.pass(5 * SECOND);
    assert_eq!(brokers.stored(0), [0, 1, 1], "as Kafka's producer would");
    assert_eq!(numbers(&brokers), [(0, 0), (0, 1), (1, 0)]);
}

#[test]
fn data_loss_in_the_log_causes_a_new_epoch_but_no_error() {
    let mut brokers = ready(|_| {});
    brokers.send("kick-off");
    brokers.send("goal");
    brokers.pass(10 * MILLI);
    // As after an unclean election.
    brokers.logs.get_mut(&partition(0)).unwrap().truncate_to(Offset(1));
    brokers.send("goal");
    brokers.pass(5 * SECOND);
    assert_eq!(brokers.stored(0), [0, 2]);
    assert_eq!(numbers(&brokers), [(0, 0), (1, 0)]);
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::RecordsFailed { .. })), 0);
}

#[test]
fn a_fenced_producer_continues_in_a_later_epoch() {
    let mut brokers = ready(|_| {});
    brokers.send("kick-off");
    brokers.pass(10 * MILLI);
    brokers.treatments = [Treatment::Refused(ErrorCode::InvalidProducerEpoch)].into();
    brokers.send("goal");
    brokers.send("goal");
    brokers.pass(5 * SECOND);
    assert_eq!(brokers.stored(0), [0, 2], "the application is told of the first one");
    assert_eq!(numbers(&brokers), [(0, 0), (1, 0)]);
}

#[test]
fn a_duplicate_without_a_known_offset_counts_as_acknowledged() {
    let mut brokers = ready(|_| {});
    brokers.treatments = [Treatment::AppendedBut(ErrorCode::DuplicateSequenceNumber)].into();
    brokers.send("goal");
    brokers.pass(SECOND);
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::BatchAcknowledged { .. })), 1);
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::BatchRetried { .. })), 0);
}

/// Gives up a batch after two attempts, the second without a response, while another batch waits behind it.
fn given_up_in_doubt(second: Treatment) -> LittleBrokers {
    let mut brokers = ready(|config| {
        config.delivery_timeout_us = Some(SECOND);
        config.request_timeout_us = 900 * MILLI;
    });
    brokers.send("kick-off");
    brokers.pass(10 * MILLI);
    brokers.treatments = [Treatment::Refused(ErrorCode::NotEnoughReplicas), second].into();
    brokers.send("goal");
    brokers.pass(990 * MILLI);
    brokers.send("red card");
    brokers.pass(100 * MILLI);
    assert_eq!(
        brokers.count(|fact| matches!(fact, Fact::RecordsFailed { ordinal: 1, .. })),
        1
    );
    brokers
}

#[test]
fn after_a_batch_in_doubt_the_epoch_is_new_and_nothing_is_stored_twice() {
    // The slow broker handles the batch after it was given up, so the response comes too late.
    let mut brokers = given_up_in_doubt(Treatment::Late(5 * SECOND));
    brokers.pass(10 * SECOND);
    assert_eq!(brokers.count(bumped), 1);
    assert_eq!(brokers.stored(0), [0, 2]);
    assert_eq!(numbers(&brokers), [(0, 0), (1, 0)]);
}

#[test]
fn a_batch_in_doubt_that_was_written_needs_no_new_epoch() {
    let mut brokers = ready(|config| {
        config.delivery_timeout_us = Some(SECOND);
        config.request_timeout_us = 900 * MILLI;
    });
    brokers.treatments = [
        Treatment::Refused(ErrorCode::NotEnoughReplicas),
        Treatment::Refused(ErrorCode::NotEnoughReplicas),
        Treatment::Refused(ErrorCode::NotEnoughReplicas),
        Treatment::Late(500 * MILLI),
    ]
    .into();
    brokers.send("goal");
    brokers.pass(500 * MILLI);
    brokers.send("red card");
    brokers.pass(5 * SECOND);
    let failed = brokers.count(|fact| matches!(fact, Fact::RecordsFailed { .. }));
    let stored = brokers.stored(0);
    assert_eq!(
        (stored, failed),
        (vec![0, 1], 1),
        "stored, although the application was told that it failed"
    );
}
