//! Applications that fail: the effects of each failure policy and each commit strategy.

use partitura_engine::apps::application::{
    ApplicationConfig, CommitStrategy, FailurePolicy, Poison, PoisonTarget, RetryDelays,
};
use partitura_engine::apps::workload::Rate;
use partitura_engine::base::{MS, Offset, SECOND};
use partitura_engine::sim::Command;
use partitura_engine::trace::{Fact, JourneyStepKind};
use partitura_harness::TestSetup;

/// One broker, one partition, one consumer, and ten records per second about two keys for five seconds.
fn two_keys(change: impl FnOnce(&mut ApplicationConfig)) -> TestSetup {
    let mut setup = TestSetup::new(7, "orders");
    setup.brokers = 1;
    setup.broker.groups.offsets_topic_replication_factor = 1;
    setup.topics[0].partitions = 1;
    setup.topics[0].replication_factor = 1;
    setup.topics[0].producers = 1;
    setup.groups[0].consumers = 1;
    setup.broker.groups.offsets_topic_partitions = 1;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.topics[0].workload.keys = vec!["good".to_owned(), "bad".to_owned()];
    setup.topics[0].workload.rate = Rate {
        per_second: 10,
        bursts: Vec::new(),
    };
    setup.commands = vec![(5 * SECOND, Command::Rate(0))];
    setup.groups[0].application.processing_us = 1_000;
    setup.groups[0].application.delays = RetryDelays::Listed(vec![200_000, 500_000]);
    change(&mut setup.groups[0].application);
    setup
}

fn poison(key: &str, crash: bool) -> Vec<Poison> {
    vec![Poison {
        what: PoisonTarget::Key(key.to_owned()),
        crash,
    }]
}

#[test]
fn policy_skip_skips_records_that_cannot_be_processed() {
    let mut setup = two_keys(|app| app.policy = FailurePolicy::Skip);
    setup.groups[0].downstream.poison = poison("bad", false);
    let world = setup.play(10 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert!(reads.retries.skipped > 0 && reads.processed > 0);
    assert_eq!(reads.retries.skipped + reads.processed, writes.sent);
}

#[test]
fn policy_stop_blocks_the_partition_until_the_bug_is_fixed() {
    let mut setup = two_keys(|app| app.policy = FailurePolicy::Stop);
    setup.groups[0].downstream.poison = poison("bad", false);
    let world = setup.play(10 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    let sent = writes.sent;
    let before = reads.processed;
    assert!(before < sent / 2 && reads.retries.failed_attempts > 5);
    setup.commands.push((10 * SECOND, Command::Poison(Vec::new())));
    let world = setup.play(12 * SECOND);
    assert_eq!(world.first().reads().processed, sent);
    assert_eq!(world.first().reads().out_of_order, 0, "nothing has overtaken");
}

#[test]
fn retry_in_place_delays_all_records_and_ends_in_the_dead_letter_topic() {
    let mut setup = two_keys(|app| app.policy = FailurePolicy::InPlace);
    setup.groups[0].downstream.poison = poison("bad", false);
    let world = setup.play(60 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert_eq!(reads.retries.sent_to_dead_letters + reads.processed, writes.sent);
    assert_eq!(world.first().retries().dead, reads.retries.sent_to_dead_letters);
    assert_eq!(reads.retries.failed_attempts, 3 * reads.retries.sent_to_dead_letters);
}

#[test]
fn retry_topics_do_not_delay_other_records_and_redriven_dead_letters_are_processed() {
    let mut setup = two_keys(|app| app.policy = FailurePolicy::RetryTopics);
    setup.groups[0].downstream.poison = poison("bad", false);
    let world = setup.play(10 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    let sent = writes.sent;
    let retries = reads.retries;
    assert!(retries.sent_to_dead_letters > 5, "{retries:?}");
    assert_eq!(retries.sent_to_retry, 2 * retries.sent_to_dead_letters);
    assert_eq!(retries.failed_attempts, 3 * retries.sent_to_dead_letters);
    assert_eq!(reads.processed + retries.sent_to_dead_letters, sent);

    setup.commands.push((10 * SECOND, Command::Poison(Vec::new())));
    setup.commands.push((11 * SECOND, Command::Redrive(None)));
    let world = setup.play(15 * SECOND);
    let reads = world.first().reads();
    assert_eq!(reads.retries.redriven, retries.sent_to_dead_letters);
    assert_eq!(reads.processed, sent);
}

/// The tenth record kills the first of two consumers. The other one takes over.
fn killed(change: impl FnOnce(&mut ApplicationConfig)) -> TestSetup {
    let mut setup = two_keys(change);
    setup.groups[0].consumers = 2;
    setup.groups[0].consumer.session_timeout_us = 6 * SECOND;
    setup.groups[0].application.processing_us = 300_000;
    setup.groups[0].downstream.poison = vec![Poison {
        what: PoisonTarget::Offset {
            partition: 0,
            offset: Offset(10),
        },
        crash: true,
    }];
    setup.commands.push((4 * SECOND, Command::Poison(Vec::new())));
    setup
}

#[test]
fn after_a_crash_processed_but_uncommitted_records_are_repeated() {
    let world = killed(|app| app.commit = CommitStrategy::EachPoll).play(60 * SECOND);
    let effects = world.first().effects();
    let sent = world.trace().counters().sent;
    assert_eq!((effects.applied, effects.lost), (sent, 0));
    assert!(effects.repeated > 0, "{effects:?}");
}

#[test]
fn after_a_crash_nothing_is_repeated_if_each_record_is_committed() {
    let world = killed(|app| app.commit = CommitStrategy::EachRecord).play(60 * SECOND);
    let effects = world.first().effects();
    let sent = world.trace().counters().sent;
    assert_eq!((effects.applied, effects.lost, effects.repeated), (sent, 0, 0));
}

#[test]
fn after_a_crash_committed_but_unprocessed_records_are_lost() {
    let world = killed(|app| app.commit = CommitStrategy::BeforeProcessing).play(60 * SECOND);
    let effects = world.first().effects();
    let sent = world.trace().counters().sent;
    assert!(effects.lost > 0 && effects.repeated == 0, "{effects:?}");
    assert_eq!(effects.applied + effects.lost, sent);
}

#[test]
fn with_a_deduplicating_sink_at_least_once_is_effectively_once() {
    let mut setup = killed(|app| app.commit = CommitStrategy::EachPoll);
    setup.groups[0].downstream.dedup = true;
    let world = setup.play(60 * SECOND);
    let effects = world.first().effects();
    let sent = world.trace().counters().sent;
    assert_eq!((effects.applied, effects.repeated), (sent, 0));
    assert!(effects.ignored > 0);
}

#[test]
fn auto_commit_happens_inside_poll_and_covers_the_records_of_earlier_polls() {
    let mut setup = two_keys(|_| {});
    setup.groups[0].consumer.auto_commit = true;
    setup.groups[0].consumer.auto_commit_interval_us = SECOND;
    setup.groups[0].application.processing_us = 10_000;
    let world = setup.play(10 * SECOND);
    let commits: Vec<u64> = world
        .trace()
        .since(0)
        .filter(|event| matches!(event.fact, Fact::AutoCommitted { .. }))
        .map(|event| event.at)
        .collect();
    assert!((7..=10).contains(&commits.len()), "{commits:?}");
    assert!(commits.windows(2).all(|pair| pair[1] - pair[0] >= SECOND));
    let sent = world.trace().counters().sent;
    let committed = world.trace().since(0).filter_map(|event| match event.fact {
        Fact::OffsetCommitted { offset, .. } => Some(offset),
        _ => None,
    });
    assert_eq!(committed.max(), Some(Offset(sent)));
}

#[test]
fn without_a_committed_offset_and_a_reset_policy_the_application_ends_with_an_exception() {
    let mut setup = two_keys(|_| {});
    setup.groups[0].consumer.auto_offset_reset = None;
    let world = setup.play(10 * SECOND);
    let told = world
        .trace()
        .since(0)
        .any(|event| matches!(event.fact, Fact::NoOffsetForPartition { .. }));
    assert!(told && world.first().reads().processed == 0);
    assert!(
        world
            .first()
            .view()
            .consumers
            .iter()
            .all(|consumer| consumer.owned.is_empty()),
        "it is gone"
    );
}

#[test]
fn retry_topics_break_the_order_of_a_key_unless_the_application_keeps_it() {
    for keep in [false, true] {
        let mut setup = two_keys(|app| {
            app.policy = FailurePolicy::RetryTopics;
            app.keep_order = keep;
        });
        setup.topics[0].partitions = 2;
        setup.groups[0].downstream.failure_percent = 20;
        let world = setup.play(30 * SECOND);
        let writes = world.first().writes();
        let reads = world.first().reads();
        let dead = world.first().retries().dead;
        assert_eq!(reads.processed + dead, writes.sent, "keep {keep}");
        assert!(reads.retries.sent_to_retry > 0);
        assert_eq!(reads.out_of_order == 0, keep, "{} out of order", reads.out_of_order);
    }
}

#[test]
fn without_retry_poison_a_broken_record_gets_one_attempt_and_an_outage_is_waited_out() {
    use FailurePolicy::{InPlace, RetryTopics, SeekBack, Stop};
    for policy in [Stop, InPlace, SeekBack, RetryTopics] {
        let mut setup = two_keys(|app| {
            app.policy = policy;
            app.retries_poison = false;
            app.keep_order = true;
        });
        setup.groups[0].application.delays = RetryDelays::Listed(vec![3 * SECOND]);
        setup.groups[0].downstream.poison = poison("bad", false);
        let calm = setup.play(30 * SECOND);
        let broken = calm.first().retries().dead;
        assert!(broken > 0, "{policy:?}");
        assert_eq!(calm.first().reads().retries.failed_attempts, broken, "{policy:?}");

        setup.commands.push((SECOND, Command::Downstream { down: true }));
        setup.commands.push((3 * SECOND, Command::Downstream { down: false }));
        let world = setup.play(30 * SECOND);
        let reads = world.first().reads();
        let sent = world.first().writes().sent;
        assert!(reads.retries.failed_attempts > broken, "{policy:?}");
        let outcomes = (world.first().retries().dead, reads.processed, reads.out_of_order);
        assert_eq!(outcomes, (broken, sent - broken, 0), "{policy:?}");
    }
}

#[test]
fn records_wait_in_retry_topics_until_an_outage_is_over() {
    let mut setup = two_keys(|app| app.policy = FailurePolicy::RetryTopics);
    setup.commands.push((SECOND, Command::Downstream { down: true }));
    setup.commands.push((2 * SECOND, Command::Downstream { down: false }));
    let mut world = setup.play(3 * SECOND / 2);
    let view = world.first().retries();
    assert_eq!(view.tiers.len(), 2);
    assert!(view.in_retry() > 0);
    world.run_until(30 * SECOND);
    let view = world.first().retries();
    assert_eq!(view.in_retry(), 0);
    assert_eq!(
        world.first().reads().processed + view.dead,
        world.trace().counters().sent
    );
}

#[test]
fn the_journey_of_a_dead_letter_is_complete() {
    let mut setup = two_keys(|app| app.policy = FailurePolicy::RetryTopics);
    setup.groups[0].downstream.poison = poison("bad", false);
    setup.commands.push((10 * SECOND, Command::Poison(Vec::new())));
    setup
        .commands
        .push((11 * SECOND, Command::Redrive(Some((0, Offset::ZERO)))));
    let mut world = setup.play(10 * SECOND);
    let letter = world.first().retries().dead_letters[0];
    assert_eq!((letter.headers.attempt, letter.headers.redrives), (3, 0));
    world.run_until(15 * SECOND);
    let journey = world.first().reads().journey(letter.subject, letter.sequence);
    let told: Vec<&str> = journey
        .iter()
        .map(|step| match step.what {
            JourneyStepKind::Failed { .. } => "failed",
            JourneyStepKind::SentOn { .. } => "sent on",
            JourneyStepKind::Stored => "stored",
            JourneyStepKind::RetryWriteFailed(_) => "copy failed",
            JourneyStepKind::Processed => "processed",
            JourneyStepKind::Crashed | JourneyStepKind::Skipped => "lost",
        })
        .collect();
    let hop = ["failed", "sent on", "stored"];
    let mut expected: Vec<&str> = hop.repeat(3);
    expected.extend(["sent on", "stored", "processed"]);
    let mut found = told.clone();
    // The next consumer may receive the record before the producer's callback reports that it is stored.
    found.sort_unstable();
    expected.sort_unstable();
    assert_eq!(found, expected, "{told:?}");
}

#[test]
fn a_batch_pays_the_fixed_cost_of_a_call_once() {
    let waiting = |batch_size| {
        let setup = two_keys(|app| {
            app.call_us = 500 * MS;
            app.batch_size = batch_size;
        });
        setup.play(7 * SECOND).first().balance().unwrap().waiting
    };
    assert!(waiting(1) > 30, "two calls a second cannot keep up with ten records");
    assert_eq!(waiting(100), 0);
}

#[test]
fn each_record_is_in_one_class_of_the_balance_at_any_moment() {
    for policy in [
        FailurePolicy::Stop,
        FailurePolicy::Skip,
        FailurePolicy::SeekBack,
        FailurePolicy::RetryTopics,
    ] {
        for batch_size in [1, 4] {
            let mut setup = two_keys(|app| {
                app.policy = policy;
                app.call_us = 150 * MS;
                app.batch_size = batch_size;
            });
            setup.groups[0].downstream.poison = poison("bad", false);
            let mut world = setup.start();
            for tenths in 1..80 {
                world.run_until(tenths * SECOND / 10);
                let balance = world.first().balance().unwrap();
                let counted = balance.processed + balance.skipped + balance.in_dlq + balance.waiting;
                let writes = world.first().writes();
                let is_balanced = (writes.acknowledged..=writes.sent).contains(&counted);
                assert!(is_balanced && balance.lost == 0, "{policy:?} at {tenths}: {balance:?}");
            }
        }
    }
}
