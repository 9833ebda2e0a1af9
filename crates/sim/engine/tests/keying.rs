//! Keys of records, the costs of the remedies for a hot key, and the guarantee that no remedy loses records.

use partitura_engine::base::{KeyId, Micros, NodeId, SECOND};
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, act, drain, key_metric, metric};
use proptest::prelude::*;
use std::collections::BTreeMap;

/// Three keys, of which the first gets 60 % of 600 records a second.
fn one_hot_ad(seed: u64) -> TestSetup {
    TestSetup::new(seed, "clicks").set("own.keys=ad-1,ad-2,ad-3 keys=hot:60 rate=600")
}

fn live(name: &str, value: &str) -> Command {
    Setting::named(name).unwrap().command(value).unwrap()
}

fn key_of(world: &World, name: &str) -> KeyId {
    world.dictionary().find_key(name).unwrap()
}

/// For each subject: the records sent, the records processed, and the total merged from the partial counts.
fn totals(world: &World) -> Vec<[u64; 3]> {
    let total = |subject: &KeyId| {
        let merged = world.first().merged_subject(*subject);
        merged.map_or([0; 3], |merged| [merged.sent, merged.processed, merged.aggregate])
    };
    world.first().known_keys().iter().map(total).collect()
}

fn sent_keys(world: &World) -> BTreeMap<String, u64> {
    let mut keys = BTreeMap::new();
    for event in world.trace().since(0) {
        if let Fact::RecordSent { key, .. } = event.fact {
            let text = key.map_or("null", |key| world.dictionary().key_text(key));
            *keys.entry(text.to_owned()).or_default() += 1;
        }
    }
    keys
}

#[test]
fn a_key_that_is_named_like_a_salted_one_has_its_own_total() {
    let play = |other: &str| {
        let keys = format!("own.keys=book,{other} key=salt:2:book partitions=1 rate=50");
        let mut world = TestSetup::new(2, "orders").set(&keys).play(5 * SECOND);
        drain(&mut world, 20 * SECOND);
        world
    };
    let alike = play("book#1");
    assert_eq!(totals(&alike), totals(&play("book-1")));
    for [sent, processed, aggregate] in totals(&alike) {
        assert!(sent > 50);
        assert_eq!((processed, aggregate), (sent, sent));
    }
}

#[test]
fn a_salted_subject_is_spread_over_partitions_and_its_total_is_complete() {
    let mut world = one_hot_ad(7).set("key=salt:4:ad-1 partitions=8").play(5 * SECOND);
    drain(&mut world, 20 * SECOND);
    let keys: Vec<String> = sent_keys(&world).into_keys().collect();
    assert_eq!(keys, ["ad-1#0", "ad-1#1", "ad-1#2", "ad-1#3", "ad-2", "ad-3"]);
    for [sent, processed, aggregate] in totals(&world) {
        assert!(sent > 100);
        assert_eq!((processed, aggregate), (sent, sent));
    }
    assert_eq!(key_metric(&world, "ad-1", "partials"), 4, "four reads for one total");
    assert_eq!(key_metric(&world, "ad-2", "partials"), 1);
    let merged = world.first().merged_subject(key_of(&world, "ad-1")).unwrap();
    assert!(merged.partitions > 1 && merged.out_of_order > 0, "{merged:?}");
    assert_eq!(
        world
            .first()
            .merged_subject(key_of(&world, "ad-2"))
            .unwrap()
            .out_of_order,
        0
    );
}

#[test]
fn without_a_spreading_rule_a_total_needs_only_one_count() {
    let world = one_hot_ad(7).play(10 * SECOND);
    assert_eq!(metric(&world, "partials"), 1);
    assert_eq!(
        key_metric(&world, "ad-1", "aggregate"),
        key_metric(&world, "ad-1", "processed")
    );
}

#[test]
fn the_key_rule_can_change_during_the_run() {
    let mut world = one_hot_ad(3).set("partitions=6").play(2 * SECOND);
    for rule in ["salt:3", "compound:region:2", "none", "subject"] {
        world.command(&live("key", rule));
        let until = world.now() + SECOND;
        world.run_until(until);
    }
    world.command(&live("own.keys", "ad-1,ad-9"));
    world.command(&live("key", "salt:2"));
    let until = world.now() + SECOND;
    world.run_until(until);
    drain(&mut world, 20 * SECOND);
    let keys = sent_keys(&world);
    for key in ["ad-1", "ad-1#2", "ad-3|region-1", "null", "ad-9#1"] {
        assert!(keys.contains_key(key), "{key} is missing: {keys:?}");
    }
    assert!(!keys.contains_key("ad-9#2"), "{keys:?}");
    for [sent, processed, aggregate] in totals(&world) {
        assert_eq!((processed, aggregate), (sent, sent));
    }
}

#[test]
fn a_key_rule_with_too_many_keys_is_refused_with_an_event() {
    let mut world = one_hot_ad(1).play(SECOND);
    world.command(&live("key", "compound:user:100000"));
    let refused = |event: &partitura_engine::trace::Event| event.fact == Fact::KeyRuleRefused { keys: 300_000 };
    assert!(world.trace().since(0).any(refused));
    assert_eq!(
        *world.first().key_rule(),
        partitura_engine::apps::workload::KeyRule::Subject
    );
    world.run_until(2 * SECOND);
}

#[test]
fn settings_without_effect_leave_the_run_unchanged() {
    let digest = |settings: &[(&str, &str)]| {
        let world = one_hot_ad(11).settings(settings).play(3 * SECOND);
        world.trace().digest()
    };
    let plain = digest(&[]);
    for settings in [
        [("key", "salt:8:nobody")],
        [("send.limit", "ad-1:1000000")],
        [("order.repair", "on")],
    ] {
        assert_eq!(digest(&settings), plain, "{settings:?} changes the run");
    }
    assert_ne!(digest(&[("key", "salt:8")]), plain);
}

#[test]
fn with_subjects_all_each_producer_sends_its_share_of_every_subject() {
    let settings = [("subjects", "all"), ("producers", "3"), ("rate", "900")];
    let world = one_hot_ad(5).settings(&settings).play(5 * SECOND);
    let mut sent: BTreeMap<(NodeId, KeyId), i64> = BTreeMap::new();
    for event in world.trace().since(0) {
        if let Fact::RecordSent { subject, .. } = event.fact {
            *sent.entry((event.node, subject)).or_default() += 1;
        }
    }
    assert_eq!(sent.len(), 9, "{sent:?}");
    for producer in 1..=3 {
        let hot = sent[&(NodeId::Producer(producer), key_of(&world, "ad-1"))];
        assert!((hot - 900).abs() < 120, "a third of 60 % of 900 for 5 s, not {hot}");
    }
}

/// The times and sequence numbers of the records sent about a subject.
fn sent_about(world: &World, name: &str) -> Vec<(Micros, u32)> {
    let about = key_of(world, name);
    let sent = world.trace().since(0).filter_map(|event| match event.fact {
        Fact::RecordSent { subject, sequence, .. } if subject == about => Some((event.at, sequence)),
        _ => None,
    });
    sent.collect()
}

#[test]
fn a_limit_at_the_source_keeps_its_rate_and_the_order() {
    let mut world = one_hot_ad(9).set("send.limit=ad-1:100").play(10 * SECOND);
    let sent = sent_about(&world, "ad-1");
    assert!(sent.len() >= 950, "it is not slower than it must be: {}", sent.len());
    // Until then, `send()` blocks for metadata, and holds back records that the limit has already released.
    let steady = sent.partition_point(|(at, _)| *at < SECOND);
    for window in sent[steady..].windows(101) {
        assert!(window[100].0 - window[0].0 >= SECOND - 1, "more than 100 in a second");
    }
    assert!(sent.is_sorted_by_key(|(_, sequence)| *sequence));
    let backlog = metric(&world, "backlog");
    assert!(backlog.abs_diff(2_600) < 300, "260 a second too many, not {backlog}");
    assert!(key_metric(&world, "ad-2", "sent") > 1_000, "others are not held up");
    world.command(&live("send.limit", ""));
    assert_eq!(metric(&world, "backlog"), 0, "without the limit all goes at once");
    assert!(sent_about(&world, "ad-1").is_sorted_by_key(|(_, sequence)| *sequence));
    drain(&mut world, 20 * SECOND);
    for [sent, processed, _] in totals(&world) {
        assert_eq!(processed, sent);
    }
}

#[test]
fn the_backlog_at_the_source_is_bounded_and_dropped_records_are_counted() {
    let world = one_hot_ad(9)
        .set("send.limit=ad-1:1 keys=hot:100 rate=60000")
        .play(3 * SECOND);
    assert_eq!(metric(&world, "backlog"), 100_000);
    let dropped = metric(&world, "dropped");
    assert!(dropped > 60_000, "{dropped}");
    let mut told = world.trace().since(0).filter_map(|event| match event.fact {
        Fact::SourceDropped { sequence, .. } => Some(u64::from(sequence)),
        _ => None,
    });
    let said = metric(&world, "sent") + 100_000 + dropped;
    assert_eq!(told.next_back(), Some(said), "each record is somewhere");
}

#[test]
fn a_queueing_source_continues_while_send_blocks_and_a_waiting_one_does_not() {
    let run = |source| {
        let mut world = one_hot_ad(2)
            .settings(&[("source", source)])
            .set("brokers=1 replication.factor=1 offsets.topic.replication.factor=1 buffer.memory=32768")
            .set("batch.size=16384 rate=2000")
            .play(2 * SECOND);
        act(&mut world, "pause:b1");
        world.run_until(6 * SECOND);
        let blocked = metric(&world, "backlog");
        act(&mut world, "resume:b1");
        drain(&mut world, 20 * SECOND);
        (blocked, metric(&world, "backlog"), world)
    };
    let (piled, left, queues) = run("queues");
    assert!(
        piled > 6_000,
        "4 s of 2 000 records less what fits the memory, not {piled}"
    );
    assert_eq!(left, 0, "it is sent when there is room again");
    let (waits, ..) = run("waits");
    assert!(waits <= 2, "each producer's one record, not {waits}");
    for [sent, processed, _] in totals(&queues) {
        assert_eq!(processed, sent);
    }
    assert_eq!(queues.first().reads().out_of_order, 0, "in order all the same");
}

#[test]
fn the_merge_step_puts_salted_records_back_in_order() {
    let mut world = one_hot_ad(4)
        .set("key=salt:4 order.repair=on partitions=8 processing.ms=4")
        .play(5 * SECOND);
    drain(&mut world, 20 * SECOND);
    assert!(world.first().reads().out_of_order > 0, "salting breaks the order");
    let merge = world.first().reads().merge_metrics(world.now()).unwrap();
    assert!(merge.max_held > 0 && merge.longest_delay_us > 0);
    assert_eq!(merge.released, world.first().reads().processed);
    assert_eq!((merge.held, merge.out_of_order, merge.given_up), (0, 0, 0));
    assert_eq!(
        world.first().merged_subjects()[0].subject,
        key_of(&world, "ad-1"),
        "the most frequent first"
    );
}

#[test]
fn the_merge_step_does_not_wait_for_records_that_send_rejected() {
    let mut world = one_hot_ad(6)
        .set("key=salt:4 order.repair=on order.timeout.ms=3600000 brokers=1 replication.factor=1")
        .set("buffer.memory=16384 max.block.ms=100 request.timeout.ms=500 delivery.timeout.ms=1000")
        .set("source=queues")
        .play(3 * SECOND);
    act(&mut world, "pause:b1");
    world.run_until(8 * SECOND);
    act(&mut world, "resume:b1");
    world.run_until(15 * SECOND);
    drain(&mut world, 20 * SECOND);
    let metrics = world.first().reads().merge_metrics(world.now()).unwrap();
    assert!(world.first().writes().failed > 0 && metrics.given_up > 0, "{metrics:?}");
    assert_eq!(metrics.held, 0, "it knows what will never come: {metrics:?}");
}

prop_compose! {
    fn any_remedy()(
        seed: u64,
        rule in prop_oneof![
            (1u32..=20).prop_map(|k| format!("salt:{k}")),
            (1u32..=20).prop_map(|k| format!("salt:{k}:key-0,key-2")),
            (1u32..=30).prop_map(|k| format!("compound:user:{k}:zipf:1")),
            Just("none".to_owned()),
        ],
        keys in 1usize..=12,
        rate in 50u32..1_500,
        (producers, consumers, partitions) in (1u8..=5, 1u8..=4, 1u16..=12),
        all: bool,
        started in prop::option::of(300_000u64..900_000),
    ) -> (TestSetup, u32, Option<(Micros, Command)>) {
        let names: Vec<String> = (0..keys).map(|n| format!("key-{n}")).collect();
        let producers = producers.to_string();
        let consumers = consumers.to_string();
        let subjects = if all { "all" } else { "dealt" };
        let at_first = if started.is_some() { "subject" } else { rule.as_str() };
        let setup = one_hot_ad(seed).settings(&[
            ("own.keys", &names.join(",")), ("rate", &rate.to_string()), ("producers", &producers),
            ("consumers", &consumers), ("partitions", &partitions.to_string()), ("subjects", subjects),
            ("key", at_first), ("order.repair", "on"),
        ]);
        let shards = rule.split(':').nth(1).and_then(|k| k.parse().ok()).unwrap_or(u32::MAX);
        (setup, shards, started.map(|at| (at, live("key", &rule))))
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, ..ProptestConfig::default() })]

    #[test]
    fn no_remedy_for_a_hot_key_loses_records((setup, shards, later) in any_remedy()) {
        let mut world = setup.start();
        if let Some((at, command)) = later {
            world.schedule(at, command);
        }
        world.run_until(2 * SECOND);
        drain(&mut world, 20 * SECOND);
        let mut sum = 0;
        for (total, subject) in totals(&world).into_iter().zip(world.first().known_keys()) {
            let [sent, processed, aggregate] = total;
            prop_assert_eq!([processed, aggregate], [sent, sent], "{}", world.dictionary().key_text(*subject));
            sum += sent;
        }
        prop_assert_eq!(sum, world.trace().counters().sent);
        for key in sent_keys(&world).keys() {
            if let Some((_, shard)) = key.split_once('#') {
                prop_assert!(shard.parse::<u32>().unwrap() < shards, "{}", key);
            }
        }
        let metrics = world.first().reads().merge_metrics(world.now()).unwrap();
        prop_assert_eq!([metrics.held, metrics.out_of_order, metrics.released], [0, 0, sum]);
    }
}
