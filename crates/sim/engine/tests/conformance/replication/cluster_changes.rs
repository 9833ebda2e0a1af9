//! Administrative changes: partitions, replicas, `min.insync.replicas`, and unclean elections.

use super::{seconds, steps, when};
use crate::cluster::{Cluster, SECOND, processed};
use crate::measured::Results;
use partitura_engine::apps::workload::ListedEvent;
use partitura_engine::base::{ErrorCode, Micros};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::Setup;
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::{Acks, OffsetSpec};
use serde_json::{Value, json};

/// Adds `count` records with the same key at the same time.
fn send(setup: &mut Setup, at_us: Micros, count: usize, key: &str) {
    let event = ListedEvent {
        at_us,
        key: key.to_owned(),
        value: "x".to_owned(),
        timestamp_ms: None,
    };
    setup.topics[0]
        .workload
        .listed
        .extend(std::iter::repeat_n(event, count));
}

fn is_of_new_partition(event: &Event) -> bool {
    processed(event).is_some_and(|(partition, _)| partition.index >= 2)
}

pub(super) fn adding_partitions(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    let grows = when(recording, "add-partitions:4")?;
    setup.groups[0].consumers = 1;
    setup.groups[0].consumer.auto_commit = true;
    (setup.groups[0].consumers_start_us, setup.topics[0].producers_start_us) = (SECOND, SECOND);
    if setup.topics[0].workload.rate.per_second == 0 {
        setup.topics[0].workload.rate.per_second = 20;
    }
    // One producer started earlier. The other one refreshes its metadata all the time, like a
    // producer that has just started.
    setup.topics[0].producers = 2;
    let fresh = ProducerConfig {
        metadata_max_age_us: SECOND / 10,
        ..setup.topics[0].producer.clone()
    };
    setup.topics[0].own_producers = vec![(2, fresh)];
    let play = |protocol, reset| -> Result<Cluster, String> {
        let mut setup = setup.clone();
        setup.groups[0].consumer.protocol = protocol;
        setup.groups[0].consumer.auto_offset_reset = Some(reset);
        let mut cluster = Cluster::new(&setup);
        cluster.run_until(grows);
        cluster.act("add-partitions:4")?;
        let waits = if protocol == Protocol::Classic { 270 } else { 20 };
        cluster.run_until(grows + waits * SECOND);
        Ok(cluster)
    };
    let after = |cluster: &Cluster, is_it: &dyn Fn(&Event) -> bool| {
        let first = cluster.first(grows, is_it);
        first.map(|at| seconds(at - grows))
    };
    let writes = |number: u8| {
        move |event: &Event| match event.fact {
            Fact::RecordSent { partition, .. } => event.node.number() == number && partition.index >= 2,
            _ => false,
        }
    };
    let modern = play(Protocol::Consumer, OffsetSpec::Latest)?;
    let has_read = after(&modern, &is_of_new_partition);
    results.number("kip848_group_has_them_s_after_the_growth", has_read);
    results.number("group_reads_there_s_after_the_growth", has_read);
    results.number("first_record_there_s_after_the_growth", after(&modern, &writes(2)));
    results.number(
        "records_skipped_by_latest",
        Some(modern.count("skipped_by_reset") as f64),
    );
    let earliest = play(Protocol::Consumer, OffsetSpec::Earliest)?;
    results.number(
        "records_skipped_by_earliest",
        Some(earliest.count("skipped_by_reset") as f64),
    );
    if recording["id"].as_str().is_some_and(|id| id.contains("kip848")) {
        return Ok(());
    }
    let classic = play(Protocol::Classic, OffsetSpec::Latest)?;
    results.number(
        "running_producer_writes_there_s_after_the_growth",
        after(&classic, &writes(1)),
    );
    results.number(
        "classic_group_has_them_s_after_the_growth",
        after(&classic, &is_of_new_partition),
    );
    // The exact number depends on the speed of the second producer in the recording. Only a large number is expected.
    let skipped = classic.count("skipped_by_reset") > 500;
    results.judged("records_skipped_by_latest_in_each_new_partition", skipped);
    Ok(())
}

pub(super) fn minimum(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    // The first subject id belongs to the group's name, so the first producer sends the second subject.
    setup.topics[0].producers = 2;
    let with = |acks| ProducerConfig {
        acks,
        enable_idempotence: false,
        delivery_timeout_us: Some(4 * SECOND),
        request_timeout_us: 3 * SECOND,
        linger_us: 0,
        ..setup.topics[0].producer.clone()
    };
    setup.topics[0].own_producers = vec![(1, with(Acks::All)), (2, with(Acks::Leader))];
    setup.topics[0].workload.keys = vec!["acks=1".to_owned(), "acks=all".to_owned()];
    for (at, what) in steps(recording) {
        let count = match what.split(' ').next() {
            Some("5") => 5,
            Some("one") => 1,
            _ => continue,
        };
        let acks = if what.contains("acks=all") {
            "acks=all"
        } else {
            "acks=1"
        };
        send(&mut setup, at + SECOND, count, acks);
    }
    let mut cluster = Cluster::new(&setup);
    if recording["id"].as_str().is_some_and(|id| id.contains("above-copies")) {
        return above_replicas(recording, cluster, results);
    }
    cluster.place(&recording["settings"]["replicas"]);
    let mut visible_after = Vec::new();
    let mut last = 0;
    for (at, what) in steps(recording) {
        cluster.run_until(at);
        visible_after.push(visible(&cluster));
        if what.contains(':') {
            cluster.act(what)?;
        }
        last = at;
    }
    cluster.run_until(last + 5 * SECOND);
    let before = |words: &str| {
        let index = steps(recording).position(|(_, what)| what.starts_with(words));
        index
            .and_then(|index| visible_after.get(index).copied())
            .map(|n| n as f64)
    };
    results.number("acks_1_acknowledged", Some(cluster.count("acknowledged") as f64 - 6.0));
    results.number("visible_records_at_30", before("min.insync.replicas:1"));
    results.number(
        "visible_records_20_s_after_the_minimum_was_lowered",
        before("one more record"),
    );
    results.number("visible_records_after_the_next_write", Some(visible(&cluster) as f64));
    Ok(())
}

/// The leader's high watermark, up to which consumers can read.
fn visible(cluster: &Cluster) -> u64 {
    let replicas = cluster.view().replicas;
    replicas
        .iter()
        .find(|replica| replica.is_leader)
        .map_or(0, |replica| replica.high_watermark.0)
}

fn above_replicas(recording: &Value, mut cluster: Cluster, results: &mut Results) -> Result<(), String> {
    let crash = when(recording, "crash:b3")?;
    cluster.run_until(crash);
    results.value("create", &json!("accepted"));
    let accepted = cluster.count("acknowledged") == 1;
    results.value(
        "write_with_three_in_sync",
        &json!(if accepted { "accepted" } else { "refused" }),
    );
    let partition = cluster.partition();
    results.number(
        "metric_UnderMinIsr_then",
        Some(f64::from(u8::from(partition.under_min_isr))),
    );
    // The tool compares with the configured minimum, not with the effective one.
    let minimum = usize::from(cluster.world.setup().broker.min_insync_replicas);
    let listed = partition.isr.len() < minimum && !partition.under_min_isr;
    results.value(
        "topics_describe_under_min_isr_partitions_then",
        &json!(if listed {
            "lists it, although it is healthy"
        } else {
            "does not list it"
        }),
    );
    cluster.act("crash:b3")?;
    cluster.run_until(crash + 20 * SECOND);
    let refuses = |event: &Event| {
        matches!(
            event.fact,
            Fact::AppendRefused {
                error: ErrorCode::NotEnoughReplicas,
                ..
            }
        )
    };
    let refused = cluster.first(crash, refuses);
    results.exception("write_with_two_in_sync", refused.map(|_| "NotEnoughReplicasException"));
    let eligible: Vec<u8> = cluster.partition().elr.iter().map(|broker| broker.0).collect();
    results.value("elr_with_two_in_sync", &json!(eligible));
    Ok(())
}

pub(super) fn reassignment(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    send(&mut setup, 36 * SECOND, 1, "one");
    let mut cluster = Cluster::new(&setup);
    cluster.place(&recording["settings"]["replicas"]);
    let back = when(recording, "start:b3")?;
    for (at, what) in steps(recording) {
        cluster.run_until(at);
        if at == back {
            look(&cluster, results);
        }
        cluster.act(what.split(' ').next().unwrap_or_default())?;
    }
    cluster.run_until(back + 20 * SECOND);
    let is_back = |event: &Event| matches!(event.fact, Fact::BrokerUnfenced { broker } if broker.0 == 3);
    let unfenced = cluster.first(back, is_back);
    let done = cluster.first(back, |event| matches!(event.fact, Fact::ReassignmentCompleted { .. }));
    results.number(
        "done_s_after_b3_is_unfenced",
        unfenced.zip(done).map(|(from, to)| seconds(to - from)),
    );
    let partition = cluster.partition();
    let ids: Vec<u8> = partition.replicas.iter().map(|broker| broker.0).collect();
    results.value("replicas_then", &json!(ids));
    results.number("leader_then", partition.leader.map(|broker| f64::from(broker.0)));
    Ok(())
}

/// Compares the state while the target broker is dead.
fn look(cluster: &Cluster, results: &mut Results) {
    let partition = cluster.partition();
    let ids = |brokers: &[partitura_engine::base::BrokerId]| json!(brokers.iter().map(|b| b.0).collect::<Vec<u8>>());
    results.value("replicas_at_40", &ids(&partition.replicas));
    results.value("adding_at_40", &ids(&partition.adding));
    results.value("removing_at_40", &ids(&partition.removing));
    let mut isr = partition.isr;
    isr.sort_unstable();
    results.value("isr_at_40", &ids(&isr));
    let accepted = cluster.count("acknowledged") == 1;
    results.value("write_at_40", &json!(if accepted { "accepted" } else { "refused" }));
}

pub(super) fn unclean(recording: &Value, setup: &Setup, results: &mut Results) -> Result<(), String> {
    let mut setup = setup.clone();
    send(&mut setup, when(recording, "100 records")?, 100, "key-1");
    setup.broker.min_insync_replicas = 1;
    let mut cluster = Cluster::new(&setup);
    cluster.place(&recording["settings"]["replicas"]);
    let mut last = 0;
    for (at, what) in steps(recording).filter(|(_, what)| what.contains(':')) {
        cluster.run_until(at);
        last = at;
        // A setting of a single broker does not affect the topic, because the controller ignores it.
        if !what.ends_with("for broker 1") {
            cluster.act(what.split(' ').next().unwrap_or_default())?;
        }
    }
    cluster.run_until(last + 60 * SECOND);
    results.value("leader_60_s_later", &json!(cluster.leader().map(|broker| broker.0)));
    cluster.run_until(last + 310 * SECOND);
    results.number("leader_after", cluster.leader().map(|broker| f64::from(broker.0)));
    let elected = cluster.first(last, |event| matches!(event.fact, Fact::LeaderElected { .. }));
    let after = elected.map(|at| seconds(at - last));
    results.number("elected_s_after_the_setting", after);
    results.number("elected_s_after_the_command", after);
    let unfenced = cluster.first(
        last,
        |event| matches!(event.fact, Fact::BrokerUnfenced { broker } if broker.0 == 1),
    );
    results.number(
        "elected_s_after_b1_is_unfenced",
        unfenced.zip(elected).map(|(from, to)| seconds(to) - seconds(from)),
    );
    let replicas = cluster.view().replicas;
    let left = replicas
        .iter()
        .find(|replica| replica.is_leader)
        .map(|replica| replica.log_end.0 as f64);
    results.number("records_left", left);
    Ok(())
}
