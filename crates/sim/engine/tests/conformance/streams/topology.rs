//! Turns the `setup` of a recording into that of a run.

use crate::program::{Needs, fields, items, text};
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup, validate};
use serde_json::Value;

pub(super) const INPUT: &str = "input";
pub(super) const OUTPUT: &str = "output";
pub(super) const LETTERS: &str = "letters";
const REPARTITION: &str = "repartition";
/// All topics that a recording can have.
pub(super) const TOPICS: [&str; 6] = [INPUT, "table", "second", REPARTITION, OUTPUT, LETTERS];
/// The value for which the code throws.
pub(super) const BAD: &str = "bad";
const APP: &str = "app";
const REKEY: &str = "rekey";

/// Fields that describe the application or the sender, and are no settings.
const DESCRIPTIONS: [&str; 4] = ["operation", "repartition", "partitioner", "partitions"];

pub(super) fn setup(recording: &Value) -> Result<Setup, Needs> {
    let given = &recording["setup"];
    let id = text(&recording["id"]);
    let mut setup = Setup::new(1, INPUT);
    for name in [
        "brokers",
        "replication.factor",
        "offsets.topic.replication.factor",
        "offsets.topic.num.partitions",
    ] {
        set(&mut setup, name, "1")?;
    }
    setup.broker.groups.transactions.replication_factor = 1;
    for (name, value) in [
        ("group.id", APP),
        ("consumers", "0"),
        ("group.initial.rebalance.delay.ms", "0"),
    ] {
        set(&mut setup, name, value)?;
    }
    setup.topics[0].partitions = partitions(given, "partitions");
    if let Some(operation) = given["operation"].as_str() {
        add_application(&mut setup, operation, given)?;
        // These two apply to all recordings, and only their README states them.
        if !["kill-count-", "takeover-", "restart-"]
            .iter()
            .any(|family| id.starts_with(family))
        {
            set(&mut setup, "commit.interval.ms", "500")?;
        }
        let leaves = items(&recording["steps"]).any(|step| step["do"] == "stop-and-leave");
        if leaves || ["window-", "dead-letter-"].iter().any(|family| id.starts_with(family)) {
            set(&mut setup, "leave.group.on.close", "true")?;
        }
    }
    for (name, value) in fields(given) {
        let (topic, name) = match name.split_once('.') {
            Some((topic, name)) if TOPICS.contains(&topic) => (Some(topic), name),
            _ => (None, name.as_str()),
        };
        let name = match name {
            _ if DESCRIPTIONS.contains(&name) => continue,
            "handler" => {
                let policy = if value == "fail" { "stop" } else { "skip" };
                set(&mut setup, &format!("{APP}/failure.policy"), policy)?;
                set(&mut setup, &format!("{APP}/poison"), &format!("key:{BAD}"))?;
                continue;
            }
            "errors.dead.letter.queue.topic.name" => {
                setup.topics.add(LETTERS).partitions = 1;
                set(&mut setup, &format!("{APP}/{name}"), LETTERS)?;
                continue;
            }
            "emit" => "window.emit",
            "unrelated.repartition" => "topology.has.repartition",
            name => name,
        };
        let setting = Setting::find(name).ok_or_else(|| format!("the setting {name}"))?;
        let name = match topic.filter(|_| setting.scope() == Scope::Topic) {
            Some(topic) => format!("{topic}/{name}"),
            None => name.to_owned(),
        };
        set(
            &mut setup,
            &name,
            &value.as_str().map_or_else(|| value.to_string(), str::to_owned),
        )?;
    }
    validate(&setup).map_err(|problem| format!("a setup that is refused ({})", problem.message))?;
    Ok(setup)
}

fn partitions(given: &Value, name: &str) -> u16 {
    given[name].as_u64().or(given["partitions"].as_u64()).unwrap_or(1) as u16
}

fn add_application(setup: &mut Setup, operation: &str, given: &Value) -> Result<(), Needs> {
    let (operation, other) = match operation {
        "count" | "map" => (operation, None),
        "join" => (operation, Some("table")),
        "merge and count" => ("count", Some("second")),
        _ => return Err(format!("the operation {operation}")),
    };
    let mut inputs = vec![INPUT];
    let mut tasks = partitions(given, "partitions");
    if let Some(other) = other {
        let count = partitions(given, &format!("{other}.partitions"));
        setup.topics.add(other).partitions = count;
        // The repartition topic of a join gets the partitions of the table (`CopartitionedTopicsEnforcer`).
        tasks = if operation == "join" { count } else { tasks.max(count) };
        inputs.push(other);
    }
    if given["repartition"] == true {
        setup.topics.add(REPARTITION).partitions = tasks;
        setup.groups.add(REKEY, 0);
        for (name, value) in [
            ("group.topics", INPUT),
            ("stream.operation", "repartition"),
            ("output.topic", REPARTITION),
        ] {
            set(setup, &format!("{REKEY}/{name}"), value)?;
        }
        inputs[0] = REPARTITION;
    }
    set(setup, &format!("{APP}/group.topics"), &inputs.join(","))?;
    set(setup, &format!("{APP}/stream.operation"), operation)?;
    if operation == "join" {
        return set(setup, &format!("{APP}/join.table"), "table");
    }
    setup.topics.add(OUTPUT).partitions = tasks;
    set(setup, &format!("{APP}/output.topic"), OUTPUT)?;
    // Without `emit`, the output has the same records as the changelog, so one topic is both.
    if operation == "count" && given["emit"].is_null() {
        set(setup, &format!("{APP}/state.restore"), "changelog")?;
    }
    Ok(())
}

fn set(setup: &mut Setup, name: &str, value: &str) -> Result<(), Needs> {
    let applied = ScopedSetting::named(name).and_then(|setting| setting.apply(value, setup));
    applied.map_err(|_| format!("the setting {name}={value}"))
}
