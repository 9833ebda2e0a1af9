//! With `traffic.random=own`, two runs get the same traffic, whatever else differs.

use partitura_engine::base::{Micros, SECOND};
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, drain, metric};
use proptest::prelude::*;
use proptest::sample::select;
use std::collections::{BTreeMap, BTreeSet};

fn shop(seed: u64) -> TestSetup {
    TestSetup::new(seed, "orders").set(
        "traffic.random=own own.keys=book,pen,mug,lamp keys=hot:60 key=salt:3:book rate=40 producers=2 \
         start.producers.ms=3000",
    )
}

/// The time, the subject and the key of each record that the applications generate in ten seconds.
fn traffic(setup: &TestSetup) -> BTreeSet<(Micros, String, Option<String>)> {
    let mut world = setup.start();
    world.capture_workload();
    world.run_until(10 * SECOND);
    let text = |key| world.dictionary().key_text(key).to_string();
    let generated = (1..=2).flat_map(|producer| world.captured_workload(producer));
    generated
        .map(|one| (one.at_us, text(one.record.subject), one.record.key.map(text)))
        .collect()
}

/// Settings of brokers and clients.
fn any_settings() -> impl Strategy<Value = String> {
    let choices = [
        vec!["acks=0", "acks=1", "acks=all"],
        vec!["linger.ms=0", "linger.ms=50"],
        vec!["retry.backoff.ms=20", "retry.backoff.ms=500"],
        vec!["batch.size=300", "batch.size=16384"],
        vec!["brokers=3", "brokers=5"],
        vec!["partitions=1", "partitions=6"],
        vec!["min.insync.replicas=1", "min.insync.replicas=2"],
        vec!["network.latency.ms=1", "network.latency.ms=30"],
        vec!["consumers=0", "consumers=4"],
        vec!["group.protocol=classic", "group.protocol=consumer"],
    ];
    choices.map(select).prop_map(|chosen| chosen.join(" "))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 40, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn both_sides_draw_the_same_traffic(seed in 0..1_000_u64, left in any_settings(), right in any_settings()) {
        // The crash makes the clients draw backoffs. The first `send()` can block for metadata, which skips arrivals.
        let after_start = |settings: &str| {
            let mut all = traffic(&shop(seed).set(settings).at(5 * SECOND, "crash:b2"));
            all.retain(|(at_us, ..)| *at_us > 4 * SECOND);
            all
        };
        let (left, right) = (after_start(&left), after_start(&right));
        prop_assert!(left.len() > 200);
        prop_assert_eq!(left, right);
    }
}

#[test]
fn with_a_shared_stream_the_backoffs_change_the_traffic() {
    let shared = shop(1).set("traffic.random=shared").at(5 * SECOND, "crash:b2");
    let [short, long] = [20, 500].map(|ms| traffic(&shared.set(&format!("retry.backoff.ms={ms}"))));
    assert_ne!(short, long);
}

#[test]
fn a_salt_changes_neither_the_times_nor_the_subjects() {
    let [plain, salted] = ["subject", "salt:8"].map(|rule| {
        let all = traffic(&shop(1).set(&format!("key={rule}")));
        Vec::from_iter(all.into_iter().map(|(at_us, subject, _)| (at_us, subject)))
    });
    assert_eq!(plain, salted);
}

#[test]
fn a_producer_that_waits_only_skips_records() {
    let free = traffic(&shop(1));
    let waiting = traffic(&shop(1).set("send.await=on linger.ms=80"));
    assert!(waiting.is_subset(&free));
    assert!((free.len() / 4..free.len() * 3 / 4).contains(&waiting.len()));
}

/// How often each record has failed.
fn failures(world: &World) -> BTreeMap<(String, u32), u32> {
    let mut counts = BTreeMap::new();
    for event in world.trace().since(0) {
        if let Fact::AttemptFailed { subject, sequence, .. } = event.fact {
            let subject = world.dictionary().key_text(subject).to_string();
            *counts.entry((subject, sequence)).or_default() += 1;
        }
    }
    counts
}

#[test]
fn a_failure_depends_only_on_its_record_and_its_attempt() {
    let flaky = shop(1).set("rate=10 failure.percent=30 retry.delays.ms=exponential:10:1:20");
    let [one, many] = [
        "consumers=1 failure.policy=in-place",
        "consumers=3 workers=4 failure.policy=in-place",
    ]
    .map(|settings| {
        let mut world = flaky.set(settings).play(30 * SECOND);
        drain(&mut world, 20 * SECOND);
        assert_eq!(metric(&world, "processed"), metric(&world, "sent"), "{settings}");
        failures(&world)
    });
    assert_eq!(one, many);
    // About 270 records are sent.
    assert!((55..110).contains(&one.len()), "{}", one.len());
    assert!(one.values().any(|count| *count > 1));
}
