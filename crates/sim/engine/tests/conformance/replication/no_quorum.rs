//! What works and what fails while the controllers have no quorum.

use super::{seconds, steps, when};
use crate::cluster::{Cluster, SECOND, processed};
use crate::measured::Results;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::Setup;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::Acks;
use serde_json::{Value, json};

/// Starts the cluster earlier than in the recording, where the brokers had been up for a while. A leader checks
/// every 15 s from its own start for followers that lag by 30 s. With this head start, it notices the dead follower
/// as late as in the recording.
const HEAD_START: Micros = 5_500_000;

/// A real node needs at least this long until it answers. A simulated one needs no time.
const JVM_START: Micros = SECOND;

/// Producer 1 has acks=all, producer 2 has acks=1, and a consumer reads and commits.
fn with_clients(setup: &Setup) -> Setup {
    let mut setup = setup.clone();
    setup.topics[0].producers = 2;
    setup.groups[0].consumers = 1;
    setup.topics[0].workload.rate.per_second = 20;
    setup.groups[0].consumer.default_api_timeout_us = 10 * SECOND;
    setup.topics[0].own_producers = vec![(
        2,
        ProducerConfig {
            acks: Acks::Leader,
            ..setup.topics[0].producer.clone()
        },
    )];
    setup
}

/// Compares the operations that work and fail without a controller. Transactions and read-only tools are not simulated.
pub(super) fn controllers_gone(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = with_clients(setup);
    let [gone, dies, back] = ["crash:ctrl1", "crash:a follower", "start:ctrl1"].map(|step| when(recording, step));
    let gone = gone? + HEAD_START;
    let dies = dies? + HEAD_START;
    let back = back? + HEAD_START;
    let mut works = [true; 4];
    let mut works_then = [false; 4];
    for protocol in [Protocol::Classic, Protocol::Consumer] {
        setup.groups[0].consumer.protocol = protocol;
        let mut cluster = Cluster::new(&setup);
        cluster.run_until(gone);
        cluster.act("crash:ctrl1")?;
        cluster.run_until(gone + 20 * SECOND);
        cluster.act("elect:preferred")?;
        cluster.run_until(gone + 40 * SECOND);
        cluster.act("group:fresh:1")?;
        cluster.run_until(dies);
        for (so_far, now) in works
            .iter_mut()
            .zip(what_works(&cluster, (gone + 40 * SECOND, dies), 2))
        {
            *so_far &= now;
        }
        // All changes of the cluster fail, such as a new topic or an election of leaders.
        let refused = cluster.first(gone, |event| matches!(event.fact, Fact::AdminRefused { .. }));
        results.judged("fails", refused.is_some_and(|at| at < dies));
        let leader = cluster.leader().ok_or("a leader")?;
        let coordinator = cluster.coordinator();
        let isr = cluster.partition().isr;
        let follower = isr.into_iter().find(|b| *b != leader && Some(*b) != coordinator);
        cluster.act(&format!("crash:{}", follower.ok_or("a follower")?))?;
        cluster.run_until(dies + 2 * SECOND);
        cluster.act("group:fresher:1")?;
        cluster.run_until(back);
        for (so_far, now) in works_then
            .iter_mut()
            .zip(what_works(&cluster, (dies + 12 * SECOND, back), 3))
        {
            *so_far |= now;
        }
        cluster.act("start:ctrl1")?;
        cluster.run_until(back + 20 * SECOND);
        let shrinks = cluster.first(
            back,
            |event| matches!(event.fact, Fact::IsrChanged { partition, .. } if partition.index == 0),
        );
        results.number(
            "isr_shrinks_s_after_the_controller_is_back",
            shrinks.map(|at| seconds(at - back)),
        );
    }
    let names = [
        "acks=all",
        "acks=1",
        "poll() and commitSync()",
        "a new group, both protocols",
    ];
    results.listed("works_for_95_s", &names, works);
    let names = [
        "acks=all (TimeoutException)",
        "acks=1",
        "commitSync() (TimeoutException)",
        "new groups, both protocols (no assignment)",
    ];
    results.listed("then_with_a_dead_follower_works", &names, works_then);
    results.listed(
        "then_with_a_dead_follower_fails",
        &names,
        works_then.map(|works| !works),
    );
    Ok(())
}

/// Compares what works without a quorum, for controllers that are brokers, too. They take their replicas with them, and
/// stay in the ISR.
pub(super) fn combined_nodes_gone(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = with_clients(setup);
    let gone = when(recording, "crash:")?;
    let back = when(recording, "start:")?;
    let mut works = [false; 6];
    for protocol in [Protocol::Classic, Protocol::Consumer] {
        setup.groups[0].consumer.protocol = protocol;
        let mut cluster = Cluster::new(&setup);
        cluster.place(&recording["settings"]["replicas"]);
        let mut steps = steps(recording);
        cluster.run_until(gone);
        cluster.act_on_each(steps.next().map_or("", |(_, what)| what))?;
        let tried = gone + 20 * SECOND;
        cluster.run_until(tried);
        cluster.act("group:fresh:1")?;
        cluster.act("create-topic:new:partitions=1,replication.factor=1")?;
        cluster.run_until(back);
        let creates = cluster.world.metadata().topic("new").is_some();
        let reads = cluster.first(tried, |event| processed(event).is_some()).is_some();
        let now = what_works(&cluster, (tried, back), 2)
            .into_iter()
            .chain([creates, reads]);
        works.iter_mut().zip(now).for_each(|(so_far, now)| *so_far |= now);
        let mut isr: Vec<u8> = cluster.partition().isr.iter().map(|broker| broker.0).collect();
        isr.sort_unstable();
        results.value("isr_meanwhile", &json!(isr));

        cluster.run_until(back + JVM_START);
        cluster.act_on_each(steps.next().map_or("", |(_, what)| what))?;
        cluster.run_until(back + 30 * SECOND);
        let changed = cluster.first(back, |event| {
            matches!(event.fact, Fact::IsrChanged { partition, .. } if cluster.world.is_listed(partition.topic))
        });
        results.number(
            "isr_changes_s_after_b2_is_started",
            changed.map(|at| seconds(at - back)),
        );
        let mut moments = (back..cluster.world.now()).step_by(SECOND as usize / 2);
        let well = moments.find(|until| what_works(&cluster, (back, *until), 2) == [true; 4]);
        results.number(
            "all_works_again_s_after_b2_is_started",
            well.map(|at| seconds(at - back)),
        );
    }
    let names = |all| {
        [
            all,
            "acks=1",
            "commitSync() (TimeoutException)",
            "new groups, both protocols (no assignment)",
            "create a topic",
            "reading what acks=1 has written",
        ]
    };
    results.listed("works", &names("acks=all"), works);
    results.listed(
        "fails",
        &names("acks=all (TimeoutException)"),
        works.map(|works| !works),
    );
    Ok(())
}

/// Returns whether these operations succeeded between `from` and `to`: a write with acks=all, a write with acks=1, a
/// commit, and reading in a new group, whose consumer is `newcomer`.
fn what_works(cluster: &Cluster, (from, to): (Micros, Micros), newcomer: u8) -> [bool; 4] {
    let happens = |is_it: &dyn Fn(&Event) -> bool| cluster.first(from, is_it).is_some_and(|at| at < to);
    let stores = |number: u8| {
        move |event: &Event| {
            event.node == NodeId::Producer(number) && matches!(event.fact, Fact::BatchAcknowledged { .. })
        }
    };
    [
        happens(&stores(1)),
        happens(&stores(2)),
        happens(&|event| matches!(event.fact, Fact::OffsetCommitted { .. })),
        happens(&|event| event.node == NodeId::Consumer(newcomer) && processed(event).is_some()),
    ]
}
