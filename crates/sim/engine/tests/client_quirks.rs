//! The quirks of nine libraries, beside what they did on a real cluster (`measured/client_quirks.json`).
//!
//! `UPDATE=1 cargo test -p partitura-engine-tests --test all client_quirks` writes the handbook's tables of them.

use crate::fixtures::one_partition;
use partitura_engine::base::{MS, Micros, SECOND};
use partitura_engine::client::defaults::ClientLibrary;
use partitura_engine::setup::{Setting, notes};
use partitura_engine::sim::World;
use partitura_engine::trace::Fact;
use partitura_harness::metric;
use serde_json::Value;
use std::collections::BTreeSet;

/// The recordings that need what the notes of the run name as not played.
const NOT_PLAYED: [(&str, &str, &str); 2] = [
    ("joined-in-long-work", "sarama", "side by side"),
    ("joined-in-work", "kafka-go", "open fetch"),
];

/// What a recording comes to. It does not say which partition or which member, because both are drawn.
#[derive(Debug, PartialEq)]
struct Ending {
    /// The records that were finished at least once. In a group that never commits, the draw decides that, too.
    finished: Option<u64>,
    has_repeats: bool,
    /// By partition, ascending by offset.
    committed: Vec<Option<u64>>,
}

impl Ending {
    fn new(finished: u64, has_repeats: bool, mut committed: Vec<Option<u64>>) -> Self {
        committed.sort_unstable();
        Self {
            finished: (committed != [None, None]).then_some(finished),
            has_repeats,
            committed,
        }
    }
}

fn recorded(seen: &Value) -> Ending {
    let finished = seen["finished"].as_array().unwrap();
    let records: BTreeSet<_> = finished.iter().map(|one| (one[1].as_u64(), one[2].as_u64())).collect();
    let committed = seen["committed"].as_array().unwrap().iter().map(Value::as_u64);
    Ending::new(
        records.len() as u64,
        finished.len() > records.len(),
        committed.collect(),
    )
}

/// Plays a recording. Its times count from the beginning of the first work.
fn replay(recording: &Value) -> World {
    let number = |name: &str| recording[name].as_u64().unwrap();
    let partitions = number("partitions").to_string();
    let work_ms = number("work_ms").to_string();
    let mut settings = vec![
        ("consumer.client", recording["client"].as_str().unwrap()),
        ("auto.offset.reset", "earliest"),
        (
            "replica.assignment",
            if partitions == "1" { "1:2:3" } else { "1:2:3,1:2:3" },
        ),
        ("partitions", &partitions),
        ("processing.ms", &work_ms),
        ("rate", "0"),
        ("consumers", "1"),
        ("start.consumers.ms", "5000"),
    ];
    for (name, value) in recording["settings"].as_object().unwrap() {
        let name = if name == "rebalance.timeout.ms" {
            "max.poll.interval.ms"
        } else {
            name
        };
        settings.push((name, value.as_str().unwrap()));
    }
    let sends: Vec<String> = (0..number("partitions") * number("records"))
        .map(|record| format!("send-to:{}:anna:order", record % number("partitions")))
        .collect();
    let mut actions: Vec<(Micros, &str)> = sends.iter().map(|send| (3 * SECOND, send.as_str())).collect();
    let start = one_partition(1).settings(&settings).actions(&actions).play(15 * SECOND);
    let mut polls = start
        .trace()
        .since(0)
        .filter(|event| matches!(event.fact, Fact::Polled { .. }));
    let begun_ms = polls.next().unwrap().at / MS;
    actions.extend(
        recording["second_at_ms"]
            .as_u64()
            .map(|ms| ((begun_ms + ms) * MS, "consumers:2")),
    );
    one_partition(1)
        .settings(&settings)
        .actions(&actions)
        .play((begun_ms + number("until_ms")) * MS)
}

fn ending(world: &World) -> Ending {
    let committed = world
        .first()
        .view()
        .partitions
        .into_iter()
        .map(|row| Some(row.progress.committed?.0));
    Ending::new(
        metric(world, "effects"),
        metric(world, "redelivered") > 0,
        committed.collect(),
    )
}

#[test]
fn each_recording_of_a_real_library_ends_the_same_or_has_a_note() {
    let file: Value = serde_json::from_str(include_str!("measured/client_quirks.json")).unwrap();
    let recordings = file["stories"].as_array().unwrap();
    assert!(recordings.len() >= 54);
    let mut wrong = Vec::new();
    for recording in recordings {
        let name = recording["story"].as_str().unwrap();
        let client = recording["client"].as_str().unwrap();
        let world = replay(recording);
        let here = ending(&world);
        let real = recorded(&recording["seen"]);
        let note = NOT_PLAYED
            .iter()
            .find(|(recording, library, _)| (*recording, *library) == (name, client));
        let is_right = match note {
            Some((.., words)) => here != real && notes(world.setup()).concat().contains(words),
            None => here == real,
        };
        if !is_right {
            wrong.push(format!("{name}, {client}: {here:?}, real {real:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn libraries() -> impl Iterator<Item = &'static str> {
    ClientLibrary::ALL.into_iter().skip(1).map(ClientLibrary::name)
}

/// Settings, and the libraries that did not start with them, or that have no such setting.
const REFUSED: [(&str, &str); 13] = [
    (
        "group.protocol=consumer",
        "kafka-python aiokafka kafkajs sarama kafka-go",
    ),
    ("group.instance.id=worker", "kafkajs kafka-go"),
    ("partition.assignment.strategy=range", "kafkajs"),
    (
        "partition.assignment.strategy=sticky",
        "confluent-kafka kafkajs kafka-go",
    ),
    (
        "partition.assignment.strategy=cooperative-sticky",
        "aiokafka kafkajs kafka-go",
    ),
    (
        "partition.assignment.strategy=range,cooperative-sticky",
        "confluent-kafka kafka-python aiokafka kafkajs kafka-go",
    ),
    ("max.poll.interval.ms=5000", "confluent-kafka platformatic"),
    ("auto.offset.reset=none", "kafkajs sarama kafka-go"),
    (
        "auto.offset.reset=by_duration:PT1H",
        "confluent-kafka kafka-python aiokafka kafkajs platformatic franz-go sarama kafka-go",
    ),
    (
        "client.rack=a racks=3 replica.selector.class=RackAwareReplicaSelector",
        "kafka-go",
    ),
    ("acks=all enable.idempotence=true", "sarama kafka-go"),
    ("acks=1", "franz-go"),
    ("linger.ms=20", "kafkajs platformatic"),
];

#[test]
fn a_setting_is_refused_by_the_same_libraries() {
    for (settings, real) in REFUSED {
        let refuses = |library: &&str| {
            let mut all = vec![("consumer.client", *library), ("producer.client", *library)];
            all.extend(settings.split(' ').filter_map(|setting| setting.split_once('=')));
            let problem = one_partition(1).settings(&all).problem();
            problem.is_some_and(|message| message.starts_with(library))
        };
        assert_eq!(
            libraries().filter(refuses).collect::<Vec<_>>().join(" "),
            real,
            "{settings}"
        );
    }
}

#[test]
fn a_limit_that_a_library_does_not_have_is_noted() {
    let noted =
        |library| notes(&one_partition(1).settings(&[("consumer.client", library), ("max.poll.interval.ms", "90000")]));
    assert!(noted("sarama").concat().contains("sarama has no limit between polls"));
    assert_eq!(noted("java"), [""; 0]);
}

/// A row of the handbook's table, from the settings that the library stands for.
fn quirks(library: &str) -> String {
    let setup = one_partition(1).settings(&[("consumer.client", library)]);
    let value = |setting: &Setting| setting.read(&setup);
    let seconds = |setting: &Setting| format!("{} s", value(setting).parse::<u64>().unwrap() / 1_000);
    let in_hand = match value(Setting::MAX_POLL_RECORDS).as_str() {
        "1" => "one record".to_owned(),
        "2147483647" => "all that it has fetched".to_owned(),
        most => format!("up to {most}"),
    };
    let is_silent = value(Setting::HEARTBEATS) == "between-records";
    let limit = match value(Setting::POLL_LIMIT).as_str() {
        "on" => seconds(Setting::MAX_POLL_INTERVAL_MS),
        _ if is_silent => format!("**its session, {}**", seconds(Setting::SESSION_TIMEOUT_MS)),
        _ => "none".to_owned(),
    };
    let each = seconds(Setting::AUTO_COMMIT_INTERVAL_MS);
    let commit = match (
        value(Setting::AUTO_COMMIT_WHEN).as_str(),
        value(Setting::ENABLE_AUTO_OFFSET_STORE) == "true",
    ) {
        _ if value(Setting::COMMIT) == "before-processing" => "**before the work**".to_owned(),
        _ if value(Setting::ENABLE_AUTO_COMMIT) == "false" => "after the work".to_owned(),
        ("in-poll", _) => format!("finished polls, in a poll after {each}"),
        ("on-timer", true) => format!("**also the record in work**, each {each}"),
        ("on-timer", false) => format!("finished records, each {each}"),
        _ => format!("finished polls, each {each}"),
    };
    let rebalance = match value(Setting::REBALANCE_WAITS_FOR_WORK).as_str() {
        "off" => "does not wait",
        _ if is_silent || in_hand == "one record" => "waits for one record",
        _ => "waits for all in hand",
    };
    let heartbeats = if is_silent { "**no**" } else { "yes" };
    format!("| `{library}` | {in_hand} | {heartbeats} | {limit} | {commit} | {rebalance} |\n")
}

fn tables() -> String {
    let mut text =
        "| `consumer.client` | It has in hand | Heartbeats during the work | Limit for the work | It commits | A \
                    rebalance |\n| --- | --- | --- | --- | --- | --- |\n"
            .to_owned();
    text.extend(libraries().map(quirks));
    text += "\nA run says what it does not play:\n\n";
    for library in libraries() {
        let notes = notes(&one_partition(1).settings(&[("consumer.client", library), ("producer.client", library)]));
        text.extend(
            notes
                .iter()
                .map(|note| format!("- {}.\n", note.replace("Not played: the", "The"))),
        );
    }
    text += "\nIt refuses what the library refuses or lacks:\n\n| Setting | Not with |\n| --- | --- |\n";
    text.extend(REFUSED.map(|(settings, libraries)| {
        let setting = settings.split(' ').find(|one| !one.starts_with("acks=all")).unwrap();
        format!("| `{setting}` | {} |\n", libraries.replace(' ', ", "))
    }));
    text
}

#[test]
fn the_handbook_has_the_table_of_quirks() {
    const START: &str =
        "<!-- written by `UPDATE=1 cargo test -p partitura-engine-tests --test all client_quirks` -->\n";
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../../docs/handbook/clients.md");
    let text = std::fs::read_to_string(path).unwrap();
    let (before, rest) = text.split_once(START).unwrap();
    let (written, after) = rest.split_once("<!-- end -->").unwrap();
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(path, format!("{before}{START}{}<!-- end -->{after}", tables())).unwrap();
    } else {
        assert_eq!(written, tables(), "UPDATE=1 rewrites it");
    }
}
