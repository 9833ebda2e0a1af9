//! Runs with failures: nothing panics, the same seed gives the same run, and order is kept.

use crate::fixtures::one_partition;
use partitura_engine::apps::workload::Rate;
use partitura_engine::base::{MS, Micros, NodeId, SECOND};
use partitura_engine::sim::{Command, ProcessState, World};
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, act};
use proptest::prelude::*;

fn ten_keys(seed: u64) -> TestSetup {
    let mut setup = TestSetup::new(seed, "orders");
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.topics[0].producers_start_us = 300_000;
    setup.topics[0].workload.keys = (1..=10).map(|number| format!("key-{number}")).collect();
    setup.topics[0].workload.rate = Rate {
        per_second: 200,
        bursts: Vec::new(),
    };
    setup
}

fn count(world: &World, node: NodeId, is: impl Fn(&Fact) -> bool) -> usize {
    let of_node = world.trace().since(0).filter(|event| event.node == node);
    of_node.filter(|event| is(&event.fact)).count()
}

const B3: NodeId = NodeId::Broker(3);

#[test]
fn a_follower_that_falls_behind_is_out_of_one_isr_until_it_catches_up() {
    let isrs = |world: &World| -> Vec<usize> {
        let (topic, _) = world.metadata().topic("orders").unwrap();
        world
            .metadata()
            .partitions_of(topic)
            .map(|(_, state)| state.isr.len())
            .collect()
    };
    let placed = [
        (SECOND, "reassign:0:1,2,3"),
        (1_500 * MS, "elect:preferred"),
        (2_100 * MS, "fall-behind:0:b3"),
    ];
    let mut world = ten_keys(1).actions(&placed).play(2_500 * MS);
    let before = isrs(&world);
    assert!(
        before[0] == 2 && before[1..].iter().all(|size| *size == 3),
        "{before:?}"
    );
    world.run_until(60 * SECOND);
    assert_eq!(isrs(&world), before);

    act(&mut world, "stop:b1");
    world.run_until(62 * SECOND);
    assert_eq!(isrs(&world), [1, 2, 2, 2], "it stays behind under a new leader");
    act(&mut world, "catch-up");
    world.run_until(63 * SECOND);
    assert_eq!(isrs(&world), [2, 2, 2, 2]);
    act(&mut world, "fall-behind:0:b2");
    world.run_until(64 * SECOND);
    assert_eq!(isrs(&world)[0], 2, "a leader cannot fall behind");
}

#[test]
fn a_crash_is_caused_by_the_command_and_silences_the_broker() {
    let world = ten_keys(1).at(SECOND, "crash:b3").play(3 * SECOND);
    let crash = world.trace().since(0).find(|e| e.fact == Fact::ProcessCrashed).unwrap();
    assert_eq!((crash.node, crash.at), (B3, 1_000_000));
    let cause = world.trace().get(crash.cause).unwrap();
    assert!(matches!(cause.fact, Fact::Commanded(_)) && cause.node == NodeId::User);
    let later = world.trace().since(crash.id).filter(|event| event.node == B3);
    assert_eq!(later.count(), 0, "who is dead does nothing");
    let view = world.first().view();
    let b3 = &view.brokers[2];
    assert_eq!((b3.process, b3.process_since_us), (ProcessState::Crashed, 1_000_000));
    let mut on_b3 = view.replicas.iter().filter(|replica| replica.broker.0 == 3);
    assert!(
        on_b3.all(|replica| !replica.is_leader && replica.log_end > 0),
        "its disk stays to be seen"
    );
}

#[test]
fn a_paused_process_handles_its_messages_in_order_after_it_resumes() {
    let actions = [(SECOND, "pause:b3"), (1_500 * MS, "resume:b3")];
    let world = ten_keys(1).actions(&actions).play(1_499_999);
    assert_eq!(world.first().view().brokers[2].process, ProcessState::Paused);
    let world = ten_keys(1).actions(&actions).play(6 * SECOND);
    let during = world.trace().since(0).filter(|event| event.node == B3);
    let during = during.filter(|event| (1_000_001..1_500_000).contains(&event.at));
    assert_eq!(during.count(), 0);
    assert_eq!(count(&world, B3, |fact| *fact == Fact::ProcessResumed), 1);
    let view = world.first().view();
    assert_eq!(view.brokers[2].process, ProcessState::Running);
    let mut world = world;
    world.command(&Command::Rate(0));
    world.run_until(20 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert_eq!(reads.processed, writes.sent, "a pause loses nothing");
}

#[test]
fn messages_across_a_network_cut_wait_until_it_is_healed() {
    let actions = [(SECOND, "cut:b3:all"), (2 * SECOND, "heal")];
    let world = ten_keys(1).actions(&actions).play(1_500 * MS);
    let view = world.first().view();
    assert_eq!(view.cuts.len(), 2, "both ways");
    let arrived = |node| {
        let events = world.trace().since(0).filter(move |event| event.node == node);
        let copies = events.filter(|event| matches!(event.fact, Fact::Appended { .. } | Fact::RecordsFetched { .. }));
        copies.map(|event| event.at).max().unwrap_or(0)
    };
    assert!(arrived(B3) < 1_001_000, "{}", arrived(B3));
    let mut world = ten_keys(1).actions(&actions).play(2_500 * MS);
    assert!(world.first().view().cuts.is_empty());
    world.command(&Command::Rate(0));
    world.run_until(20 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert_eq!(reads.processed, writes.sent, "a cut of a second loses nothing");
}

#[test]
fn an_impaired_link_is_slow_and_loses_nothing() {
    let mut world = ten_keys(1).at(SECOND, "impair:b:b:20:200").play(4 * SECOND);
    world.command(&Command::Rate(0));
    world.run_until(20 * SECOND);
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert_eq!((reads.processed, writes.failed), (writes.sent, 0));
    assert_eq!(reads.out_of_order, 0);
}

#[test]
fn a_controller_in_a_combined_process_dies_with_its_broker() {
    let mut setup = ten_keys(1);
    setup.combined = true;
    let world = setup.at(SECOND, "crash:ctrl1").play(2 * SECOND);
    let controller = NodeId::Controller(1);
    assert_eq!(count(&world, controller, |fact| *fact == Fact::ProcessCrashed), 1);
    assert_eq!(
        count(&world, NodeId::Broker(1), |fact| *fact == Fact::ProcessCrashed),
        1
    );
    let view = world.first().view();
    assert_eq!((view.brokers[0].controller, view.active_controller), (Some(1), None));
    assert_eq!(view.controllers[0].process, ProcessState::Crashed);
    assert_eq!(view.partitions.len(), 4, "what it knew last is still to be seen");
}

#[test]
fn without_a_controller_an_administrative_request_fails_after_a_minute() {
    let actions = [(SECOND, "crash:ctrl1"), (2 * SECOND, "elect:preferred")];
    let refused = |fact: &Fact| matches!(fact, Fact::AdminRefused { .. });
    let world = ten_keys(1).actions(&actions).play(61 * SECOND);
    assert_eq!(count(&world, NodeId::User, refused), 0);
    let world = ten_keys(1).actions(&actions).play(63 * SECOND);
    assert_eq!(count(&world, NodeId::User, refused), 1);
}

#[test]
fn a_partition_is_unavailable_from_the_moment_its_leader_crashes() {
    let world = ten_keys(1)
        .actions(&[(SECOND, "pause:b1"), (1_400 * MS, "resume:b1")])
        .play(2 * SECOND);
    let view = world.first().view();
    for row in &view.partitions {
        let is_led_by_b1 = row.leader.is_some_and(|leader| leader.0 == 1);
        let longest = world.first().longest_unavailable_us(row.index);
        assert_eq!(longest, if is_led_by_b1 { 400_000 } else { 0 }, "{row:?}");
        assert_eq!(row.unavailable_since_us, None);
    }
    let down = ten_keys(1).at(SECOND, "crash:b1").play(1_100 * MS);
    let mut rows = down.first().view().partitions.into_iter();
    assert!(rows.any(|row| row.unavailable_since_us == Some(1_000_000)));
}

#[test]
fn commands_that_make_no_sense_have_no_effect() {
    let senseless = [
        "resume:b1",
        "start:b1",
        "crash:b9",
        "stop:ctrl3",
        "slow-disk:b9:5",
        "cut:b9:p",
        "heal",
        "reassign:63:9",
    ];
    let actions = senseless.map(|text| (SECOND, text));
    let world = ten_keys(1).actions(&actions).without_validation().play(2 * SECOND);
    let plain = ten_keys(1).play(2 * SECOND);
    let commanded = count(&world, NodeId::User, |fact| matches!(fact, Fact::Commanded(_)));
    let before = count(&plain, NodeId::User, |fact| matches!(fact, Fact::Commanded(_)));
    assert_eq!(commanded, before + senseless.len());
    assert_eq!(world.first().reads().processed, plain.first().reads().processed);
}

/// The longest time in milliseconds for which any partition is not writable, after `deed` happens to broker 1 at 5 s.
fn gap(deed: &str, afterwards: Option<(Micros, &str)>) -> u64 {
    let mut actions = vec![(5 * SECOND, deed)];
    actions.extend(afterwards);
    let world = ten_keys(1).actions(&actions).play(40 * SECOND);
    let rows = world.first().view().partitions.into_iter();
    rows.map(|row| world.first().longest_unavailable_us(row.index) / 1_000)
        .max()
        .unwrap()
}

#[test]
fn a_stop_a_crash_and_a_pause_of_a_broker_have_different_outages() {
    let stopped = gap("stop:b1", None);
    assert!(stopped < 500, "leadership is handed over first, {stopped} ms");
    let killed = gap("crash:b1", None);
    assert!(
        (7_000..=10_500).contains(&killed),
        "broker.session.timeout.ms is 9 s, {killed} ms"
    );
    let frozen = gap("pause:b1", Some((8 * SECOND, "resume:b1")));
    assert!(
        (3_000..=3_500).contains(&frozen),
        "as long as the freeze lasts, {frozen} ms"
    );
}

#[test]
fn a_stopped_or_killed_broker_returns_and_no_acknowledged_record_is_lost() {
    for deed in ["stop:b2", "crash:b2", "lose-disk:b2"] {
        let mut world = ten_keys(4)
            .actions(&[(3 * SECOND, deed), (16 * SECOND, "start:b2")])
            .play(60 * SECOND);
        world.command(&Command::Rate(0));
        world.run_until(100 * SECOND);
        let view = world.first().view();
        assert!(view.brokers.iter().all(|broker| broker.unfenced), "{deed}");
        assert!(
            view.partitions
                .iter()
                .all(|row| row.isr.len() == 3 && !row.under_replicated),
            "{deed}"
        );
        let writes = world.first().writes();
        let reads = world.first().reads();
        assert_eq!((writes.failed, writes.acknowledged), (0, writes.sent), "{deed}");
        assert_eq!(reads.processed, writes.sent, "{deed}");
    }
}

#[test]
fn three_controllers_tolerate_one_failure_but_not_two() {
    let mut setup = ten_keys(2);
    setup.controllers = 3;
    let mut world = setup.play(5 * SECOND);
    let first = world.active_controller().unwrap();
    act(&mut world, &format!("crash:ctrl{first}"));
    world.run_until(15 * SECOND);
    let second = world.active_controller().unwrap();
    assert_ne!(first, second);
    act(&mut world, &format!("crash:ctrl{second}"));
    world.run_until(30 * SECOND);
    assert_eq!(world.active_controller(), None, "no majority");
    assert_eq!(
        world.first().view().partitions.len(),
        4,
        "what was known last is still to be seen"
    );
    act(&mut world, &format!("start:ctrl{first}"));
    world.run_until(45 * SECOND);
    assert!(world.active_controller().is_some());
}

fn any_action() -> impl Strategy<Value = String> {
    let node = || prop::sample::select(vec!["b1", "b2", "b3", "ctrl1", "ctrl2", "ctrl3"]);
    let nodes = || prop::sample::select(vec!["b1", "b2,b3", "p", "c", "ctrl", "all", "b3,p1", "b"]);
    let fault = || prop::sample::select(vec!["crash", "stop", "pause", "resume", "start", "start", "lose-disk"]);
    let other = vec![
        "heal",
        "heal",
        "elect:preferred",
        "elect:unclean",
        "add-partitions:6",
        "reassign:0:3,1",
        "reassign:1:2",
        "unclean.leader.election.enable:true",
        "min.insync.replicas:2",
        "slow-disk:b1:20000",
        "slow-disk:b1:off",
        "consumers:1",
        "consumers:4",
    ];
    prop_oneof![
        6 => (fault(), node()).prop_map(|(fault, node)| format!("{fault}:{node}")),
        2 => (nodes(), nodes()).prop_map(|(from, to)| format!("cut:{from}:{to}")),
        1 => (nodes(), nodes()).prop_map(|(from, to)| format!("cut-one-way:{from}:{to}")),
        1 => (nodes(), nodes(), 0..300_u32, 0..400_u32).prop_map(|(from, to, delay, loss)| format!(
            "impair:{from}:{to}:{delay}:{loss}"
        )),
        4 => prop::sample::select(other).prop_map(str::to_owned),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 32, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn random_failures_cause_no_panic_and_the_same_seed_gives_the_same_run(
        seed: u64,
        combined: bool,
        three: bool,
        actions in prop::collection::vec((0..8_000_000_u64, any_action()), 1..25),
    ) {
        let mut setup = ten_keys(seed);
        setup.combined = combined;
        setup.controllers = if three { 3 } else { 1 };
        let actions: Vec<(Micros, &str)> = actions.iter().map(|(at, text)| (*at, text.as_str())).collect();
        let setup = setup.actions(&actions).without_validation();
        let mut world = setup.start();
        for moment in 1..=20 {
            world.run_until(moment * 500_000);
            let view = world.first().view();
            prop_assert!(view.replicas.iter().all(|replica| replica.last.len() <= 8));
        }
        let again = setup.play(10 * SECOND);
        prop_assert_eq!(world.trace().digest(), again.trace().digest());
    }
}

#[test]
fn followers_do_not_diverge_from_a_leader_that_has_lost_power() {
    let world = one_partition(3)
        .set("partitions=1 replica.assignment=1:2:3 replication.factor=3 rate=10")
        .at(10 * SECOND, "power-cut:b1")
        .play(12 * SECOND);
    let replicas = world.first().view().replicas;
    assert!(replicas[0].log_end < replicas[1].log_end);
    assert!(replicas.iter().all(|replica| replica.diverges_at == replica.log_end));
}

#[test]
fn the_backlog_does_not_jump_while_a_new_owner_looks_up_its_offset() {
    let mut world = one_partition(3)
        .set("partitions=1 consumers=1 rate=10 network.latency.ms=5")
        .at(30 * SECOND, "consumers:2")
        .play(30 * SECOND);
    for ms in 30_000..34_000 {
        world.run_until(ms * MS);
        let view = world.first().view();
        let progress = &view.partitions[0].progress;
        assert!(progress.waiting < 50 && progress.next.unwrap() > 200, "at {ms} ms");
    }
    assert_eq!(world.first().view().group.generation, 2);
}
