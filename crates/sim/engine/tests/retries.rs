//! Retries as Spring for Apache Kafka makes them, and copies that cannot be written. The metrics are those of
//! spring-kafka 4.2.1 on Kafka 4.4.0.

use partitura_engine::base::{Micros, SECOND};
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, metric, metrics};

/// One partition with one consumer. It gets 20 records in the first 4 s, and the one at offset 3 always fails.
fn one_poison_record() -> TestSetup {
    TestSetup::new(7, "orders")
        .set("brokers=1 offsets.topic.replication.factor=1 offsets.topic.num.partitions=1 replication.factor=1")
        .set("group.initial.rebalance.delay.ms=0 partitions=1 producers=1 consumers=1 own.keys=a,b")
        .set("start.producers.ms=2000 rate=10 poison=offset:0:3")
        .at(4 * SECOND, "rate:0")
}

/// The time and the number of each failed attempt.
fn attempts(world: &World) -> Vec<(Micros, u32)> {
    let failed = world.trace().since(0).filter_map(|event| match event.fact {
        Fact::AttemptFailed { attempt, .. } => Some((event.at, attempt)),
        _ => None,
    });
    failed.collect()
}

fn count(world: &World, is_it: fn(&Fact) -> bool) -> usize {
    world.trace().since(0).filter(|event| is_it(&event.fact)).count()
}

#[test]
fn springs_default_makes_ten_attempts_in_about_five_seconds_and_commits_the_record() {
    let world = one_poison_record()
        .set("failure.policy=spring-default start.consumers.ms=5000")
        .play(20 * SECOND);
    let attempts = attempts(&world);
    assert_eq!(attempts.len(), 10);
    assert!((4 * SECOND..6 * SECOND).contains(&(attempts[9].0 - attempts[0].0)));
    let [sent, processed, skipped, dead, lag] =
        metrics(&world, ["sent", "processed", "skipped", "dead_letters", "lag"]);
    assert_eq!((processed + 1, skipped, dead, lag), (sent, 1, 0, 0));
}

#[test]
fn only_the_longest_wait_counts_against_the_poll_interval_if_the_consumer_seeks_back() {
    let waits = one_poison_record()
        .set("group.initial.rebalance.delay.ms=500 partitions=3 consumers=3")
        .set("retry.delays.ms=2000,2000,2000,2000,2000 max.poll.interval.ms=5000")
        .set("poison=offset:1:3 own.keys=a,b,c,d,e,f")
        .at(4 * SECOND, "rate:30");
    let is_lost = |fact: &Fact| matches!(fact, Fact::PartitionLost { .. });
    let world = waits.set("failure.policy=seek-back").play(45 * SECOND);
    assert_eq!(
        metrics(&world, ["failed_attempts", "dead_letters", "effects_repeated"]),
        [6, 1, 0]
    );
    assert_eq!(count(&world, is_lost), 0);

    let world = waits.set("failure.policy=in-place").play(45 * SECOND);
    assert!(metric(&world, "dead_letters") > 1 && count(&world, is_lost) > 0);
}

#[test]
fn a_wait_above_the_poll_interval_repeats_nothing_because_the_commit_comes_first() {
    let world = one_poison_record()
        .set("failure.policy=seek-back retry.delays.ms=6000,6000 max.poll.interval.ms=4000 start.consumers.ms=5000")
        .play(45 * SECOND);
    assert!(count(&world, |fact| matches!(fact, Fact::PartitionLost { .. })) > 0);
    assert_eq!(metrics(&world, ["dead_letters", "effects_repeated", "lag"]), [1, 0, 0]);
}

#[test]
fn the_wait_of_a_consumer_that_seeks_back_holds_up_its_other_partitions() {
    let world = one_poison_record()
        .set("partitions=3 own.keys=a,b,c,d,e,f failure.policy=seek-back retry.delays.ms=8000")
        .at(4 * SECOND, "rate:30")
        .play(20 * SECOND);
    let (from_us, _) = attempts(&world)[0];
    let mut meanwhile = world
        .trace()
        .since(0)
        .filter(|event| (from_us + 1..from_us + 8 * SECOND).contains(&event.at));
    assert!(!meanwhile.any(|event| matches!(event.fact, Fact::RecordProcessed { .. })));
    assert_eq!(metrics(&world, ["dead_letters", "out_of_order"]), [1, 0]);
}

#[test]
fn another_exception_starts_the_count_again() {
    let world = one_poison_record()
        .set("failure.policy=seek-back retry.delays.ms=2000,2000 downstream=down")
        .at(5 * SECOND, "poison:key:a,key:b")
        .at(5 * SECOND, "downstream:up")
        .play(12 * SECOND);
    let numbers: Vec<u32> = attempts(&world).into_iter().map(|(_, number)| number).collect();
    assert_eq!(numbers[..5], [1, 2, 1, 2, 3]);
}

#[test]
fn a_copy_that_is_too_large_stops_its_partition_and_nothing_overtakes_it() {
    for limit in [
        "failure.policy=retry-topics retry.max.message.bytes=200",
        "failure.policy=retry-topics retry.producer=max.request.size:200",
        "failure.policy=in-place dead.letter.max.message.bytes=200",
        "failure.policy=seek-back dead.letter.max.message.bytes=200",
    ] {
        let setup = one_poison_record()
            .set("start.consumers.ms=5000 retry.delays.ms=100")
            .set(limit);
        let world = setup.play(15 * SECOND);
        let [sent, lag, failed] = metrics(&world, ["sent", "lag", "failed_copies"]);
        assert!(lag == sent - 3 && failed > 3, "{limit}: {lag} {failed}");
        let names = ["processed", "skipped", "dead_letters", "in_retry", "blocked_by_copy"];
        assert_eq!(metrics(&world, names), [3, 0, 0, 0, 1], "{limit}");

        let mended = setup.at(15 * SECOND, "poison:none").play(20 * SECOND);
        assert_eq!(metrics(&mended, names), [sent, 0, 0, 0, 0], "{limit}");
    }
}

#[test]
fn without_a_dead_letter_topic_the_attempts_start_again() {
    let world = one_poison_record()
        .set("failure.policy=seek-back retry.delays.ms=100 retry.producer=max.block.ms:1000")
        .set("start.consumers.ms=5000")
        .at(3 * SECOND, "delete-topic:orders-dlq")
        .play(15 * SECOND);
    let numbers: Vec<u32> = attempts(&world).into_iter().map(|(_, number)| number).collect();
    assert_eq!(numbers[..6], [1, 2, 1, 2, 1, 2]);
    assert_eq!(metrics(&world, ["processed", "skipped", "blocked_by_copy"]), [3, 0, 1]);
}

#[test]
fn settings_for_copies_are_refused_without_copies() {
    for (settings, message) in [
        (
            "retry.producer=acks:1",
            "no effect without retry topics or dead letters",
        ),
        (
            "failure.policy=in-place retry.max.message.bytes=1",
            "no effect without retry topics",
        ),
        (
            "failure.policy=spring-default dead.letter.max.message.bytes=1",
            "no effect without dead letters",
        ),
        (
            "failure.policy=in-place retry.producer=acks:0",
            "waits for the acknowledgement",
        ),
        ("failure.policy=in-place retry.producer=rate:1", "can only set"),
        (
            "failure.policy=in-place retry.producer=delivery.timeout.ms:1",
            "at least linger.ms",
        ),
        (
            "failure.policy=retry-topics retry.delays.ms=exponential:10:1:7",
            "at most 6 retry topics",
        ),
    ] {
        let refusal = one_poison_record().set(settings).refusal();
        assert!(refusal.contains(message), "{settings}: {refusal}");
    }
}

#[test]
fn a_committed_record_on_its_way_to_a_retry_topic_is_not_missed() {
    let mut world = one_poison_record()
        .set("failure.policy=retry-topics commit=before-processing start.consumers.ms=5000")
        .play(5 * SECOND);
    for at_us in (5 * SECOND..7 * SECOND).step_by(500) {
        world.run_until(at_us);
        assert_eq!(metric(&world, "lost_by_group"), 0, "at {at_us}");
    }
    assert!(count(&world, |fact| matches!(fact, Fact::RecordStoredOn { .. })) > 0);
}
