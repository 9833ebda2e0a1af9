//! What the recordings of Connect and MirrorMaker have in common: their settings, and the results in `seen`.

use crate::program::Needs;
use partitura_engine::setup::{Setting, Setup};
use serde_json::Value;

/// A cluster of one node, with the topic `orders`, one producer that sends nothing yet, and no consumer.
pub(crate) fn one_node() -> Result<Setup, Needs> {
    let mut setup = Setup::new(1, "orders");
    let settings = [
        ("brokers", "1"),
        ("controllers", "1"),
        ("replication.factor", "1"),
        ("partitions", "1"),
        ("producers", "1"),
        ("rate", "0"),
        ("consumers", "0"),
        ("own.keys", "k0,k1,k2,k3"),
        ("offsets.topic.num.partitions", "1"),
        ("offsets.topic.replication.factor", "1"),
        ("transaction.state.log.num.partitions", "1"),
        ("transaction.state.log.replication.factor", "1"),
        ("transaction.state.log.min.isr", "1"),
    ];
    for (name, value) in settings {
        set(&mut setup, name, &value.into())?;
    }
    Ok(setup)
}

/// Applies a setting with Kafka's name.
pub(crate) fn set(setup: &mut Setup, name: &str, value: &Value) -> Result<(), Needs> {
    let text = written(value);
    let setting = Setting::find(name).ok_or_else(|| format!("the setting {name}"))?;
    let applied = setting.apply(&text, setup);
    applied.map_err(|message| format!("{name}={text} ({message})"))
}

/// A value as a setting has it: a text has no quotes.
pub(crate) fn written(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

/// Whether a result is the recorded one. Numbers may be `tolerance` apart.
///
/// A recorded range has a number in it, or the ends of a played range.
pub(crate) fn agrees(played: &Value, recorded: &Value, tolerance: f64) -> bool {
    let range = |value: &Value| value["min"].as_f64().zip(value["max"].as_f64());
    let is_near = |one: f64, other: f64| (one - other).abs() <= tolerance;
    match (played.as_f64(), range(played), recorded.as_f64(), range(recorded)) {
        (Some(played), _, Some(recorded), _) => is_near(played, recorded),
        (Some(played), _, _, Some((min, max))) => is_near(played, played.clamp(min, max)),
        (_, Some(played), _, Some(recorded)) => is_near(played.0, recorded.0) && is_near(played.1, recorded.1),
        _ => played == recorded,
    }
}
