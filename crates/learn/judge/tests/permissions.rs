//! A design runs with exactly the permissions of its export, and fails without each of them.

use partitura_engine::apps::application::{Poison, PoisonTarget, RetryDelays};
use partitura_engine::apps::workload::Rate;
use partitura_engine::base::{NodeId, Offset, SECOND};
use partitura_engine::server::coordinator::is_internal_topic;
use partitura_engine::setup::{ScopedSetting, Setup, validate};
use partitura_engine::sim::{Command, World};
use partitura_engine::wire::Acl;
use partitura_export::design_files;
use partitura_lesson::Scenario;
use partitura_lesson::challenge::CHALLENGES;
use std::fs;
use std::path::Path;

/// Returns the design with little work and short waits. Some records fail, pass each retry topic, and are redriven.
fn exercise(design: &Setup) -> Setup {
    let mut setup = design.clone();
    setup.broker.is_secured = true;
    setup.broker.groups.offsets_topic_partitions = 1;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    (setup.systems.service_rate, setup.systems.offset_flush_interval_us) = (10, SECOND);
    let mut script = vec![(6, Command::ServiceRate(0))];
    for topic in setup.topic_indexes() {
        let has_records = setup.has_own_records(topic);
        let own = &mut setup.topics[topic];
        (own.partitions, own.producers_start_us) = (1, SECOND);
        own.workload.rate = Rate {
            per_second: if has_records { 10 } else { 0 },
            bursts: Vec::new(),
        };
        script.push((6, setup.addressed(Command::Rate(0), topic.0)));
    }
    for group in 0..setup.groups.len() {
        let own = &mut setup.groups[group];
        (own.consumers, own.consumers_start_us) = (own.consumers.min(1), SECOND);
        let application = &mut own.application;
        (application.processing_us, application.retry_consumers) = (1_000, 1);
        application.delays = RetryDelays::Listed(vec![10_000; application.delays.count().into()]);
        let stream = &mut application.stream;
        (stream.window_us, stream.grace_us) = (stream.window_us.min(SECOND), 0);
        stream.commit_interval_us = Some(200_000);
        let mut faults = Vec::new();
        if application.tiers() > 0 {
            faults.extend([(3, true), (5, false)].map(|(at, down)| (at, Command::Downstream { down })));
        }
        if application.has_dead_letters() || !application.stream.dead_letter_topic.is_empty() {
            // One of two offsets in a row may be the marker of a transaction.
            let poison = [2, 3].map(|offset| Poison {
                what: PoisonTarget::Offset {
                    partition: 0,
                    offset: Offset(offset),
                },
                crash: false,
            });
            faults.push((0, Command::Poison(poison.into())));
            faults.extend([(7, Command::Poison(Vec::new())), (8, Command::Redrive(None))]);
        }
        script.extend(
            faults
                .into_iter()
                .map(|(at, fault)| (at, setup.addressed(fault, group))),
        );
    }
    script.sort_by_key(|(at, _)| *at);
    setup.commands = script.into_iter().map(|(at, action)| (at * SECOND, action)).collect();
    setup
}

/// Plays the exercise with only these permissions. Returns the first thing that its records lack in the end.
fn harm(exercise: &Setup, permissions: &[&Acl]) -> Option<String> {
    let mut world = World::new(exercise);
    for acl in exercise.required_acls().iter().filter(|acl| !permissions.contains(acl)) {
        world.command(&Command::for_acl(acl, false));
    }
    world.run_until(10 * SECOND);
    let image = world.authoritative_image();
    assert_eq!(image.acls.len(), permissions.len());
    let end_of = |name: &str| {
        let partition = image.topic(name)?.0.partition_at(0);
        Some(world.broker_of(image.leader(partition)?)?.replica(partition)?.log.end())
    };
    let mut topics = image.topics.values().map(|topic| &*topic.name);
    if let Some(name) = topics.find(|name| !is_internal_topic(name) && end_of(name) == Some(Offset::ZERO)) {
        return Some(format!("{name} has got no record"));
    }
    for number in (1..=u8::MAX).take(world.consumer_count()) {
        let consumer = world.consumer_app(number).unwrap().consumer();
        for name in &consumer.config().topics {
            let partition = image.topic(name).unwrap().0.partition_at(0);
            let owned = consumer.owned().find(|owned| owned.partition == partition);
            // The last offset may be the marker of a transaction.
            let is_through =
                owned.is_some_and(|owned| owned.processed > 0 && Some(owned.processed + 1) >= end_of(name));
            if !is_through || !world.is_running(NodeId::Consumer(number)) {
                return Some(format!("{} has not processed {name}", consumer.group()));
            }
        }
    }
    for (index, group) in exercise.indexed_groups() {
        if world.on(exercise.topics_of(index)[0], index).retries().dead > 0 {
            return Some(format!("{} has not sent its letters back", group.name()));
        }
    }
    let is_unshared = |(topic, _)| world.on_topic(topic).writes().share.processed == 0;
    (exercise.share_groups().any(is_unshared)).then(|| "the share group has processed nothing".to_owned())
}

fn needs_exactly_its_permissions(name: &str, design: &Setup) {
    let files = design_files(design);
    let script = &files.iter().find(|file| file.name == "grant-rights.sh").unwrap().text;
    let commands: Vec<&str> = script.lines().filter(|line| line.starts_with("kafka-acls")).collect();
    let exercise = exercise(design);
    let known = design.required_acls();
    let permissions: Vec<&Acl> = known.iter().filter(|acl| commands.contains(&&*acl.command())).collect();
    let only_for_real_streams = 3 * script.matches("A real Kafka Streams").count();
    assert_eq!(
        permissions.len() + only_for_real_streams,
        commands.len(),
        "{name}: {script}"
    );
    assert_eq!(harm(&exercise, &permissions), None, "{name} with all rights");
    for missing in &permissions {
        let others: Vec<&Acl> = permissions.iter().copied().filter(|acl| acl != missing).collect();
        let user = missing.user();
        assert!(
            harm(&exercise, &others).is_some(),
            "{name}: {user} does not need {missing}"
        );
    }
}

#[test]
fn each_model_design_needs_exactly_its_permissions() {
    for (id, _) in CHALLENGES {
        let challenge = Scenario::built_in(id).unwrap();
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/designs").join(id);
        for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
            if path.file_name().unwrap().to_str().unwrap().starts_with("pass-") {
                let design = challenge.read_design(&fs::read_to_string(&path).unwrap()).unwrap();
                needs_exactly_its_permissions(&path.display().to_string(), &design);
            }
        }
    }
}

#[test]
fn other_designs_need_exactly_their_permissions() {
    let results = "more.topics=results;app/output.topic=results";
    for settings in [
        "transactional.id=pay;group.protocol=consumer;share.groups=workers:1;share.auto.offset.reset=earliest",
        "failure.policy=retry-topics;retry.delays.ms=1000,2000;redrive.to=retry-topic;sasl.username=shop",
        "rate=0;service.topic=events;service.writes=kafka-only;schema.registry=on",
        &format!("{results};processing.guarantee=exactly_once_v2;failure.policy=retry-topics;retry.delays.ms=1000"),
        &format!("{results};stream.operation=count;state.restore=changelog;group.sasl.username=counter"),
    ] {
        let mut design = Scenario::built_in("empty-cluster").unwrap().setup;
        design.topics[0].workload.rate.per_second = 10;
        for (name, value) in settings.split(';').map(|one| one.split_once('=').unwrap()) {
            ScopedSetting::named(name).unwrap().apply(value, &mut design).unwrap();
        }
        design.broker.is_secured = true;
        assert_eq!(validate(&design), Ok(()), "{settings}");
        needs_exactly_its_permissions(settings, &design);
    }
}
