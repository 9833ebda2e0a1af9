//! Values in the notation of other programs: `acks=-1`, Kafka's class names, and the sizes and durations of Spring
//! Boot. They are accepted and converted to the notation of the catalogue.

use super::{Setting, SettingKind};
use crate::setup::decimal::{self, parse_duration};
use std::borrow::Cow;

/// Simple names of Kafka's classes, with the values that they stand for.
const CLASSES: [(&str, &str); 7] = [
    ("RangeAssignor", "range"),
    ("RoundRobinAssignor", "roundrobin"),
    ("StickyAssignor", "sticky"),
    ("CooperativeStickyAssignor", "cooperative-sticky"),
    ("RoundRobinPartitioner", "round-robin"),
    ("UniformStickyPartitioner", "uniform-sticky"),
    ("DefaultPartitioner", "default-2.4"),
];
/// Common prefix of Kafka's class names.
const PACKAGE: &str = "org.apache.kafka.clients.";
/// Units of Spring's `DataSize`.
const SIZES: [(&str, u64); 5] = [
    ("TB", 1 << 40),
    ("GB", 1 << 30),
    ("MB", 1 << 20),
    ("KB", 1 << 10),
    ("B", 1),
];

/// Converts `text` from another program's notation to that of the settings catalogue. Returns any other text unchanged.
pub(super) fn normalize<'a>(setting: &Setting, text: &'a str) -> Cow<'a, str> {
    let converted = match setting.kind {
        SettingKind::Choice(options) if setting.name == "replica.selector.class" => {
            let class = text.trim().trim_start_matches("org.apache.kafka.common.replica.");
            choice(options, if class.is_empty() { "none" } else { class }).map(str::to_owned)
        }
        SettingKind::Choice(options) => choice(options, text.trim()).map(str::to_owned),
        SettingKind::Switch => choice(&["true", "false"], text.trim()).map(str::to_owned),
        SettingKind::Number { .. } if is_in_bytes(setting.name) => size(text.trim()),
        SettingKind::Millis { .. } => millis(text.trim()),
        // `partitioner.class` and `partition.assignment.strategy` take Java class names.
        SettingKind::Form(_) if setting.name.starts_with("partition") && text.contains(PACKAGE) => Some(classes(text)),
        _ => None,
    };
    converted.map_or(Cow::Borrowed(text), Cow::Owned)
}

/// Finds the option that matches `text`. Like Kafka, ignores case and reads -1 as `all`.
fn choice(options: &[&'static str], text: &str) -> Option<&'static str> {
    let text = if text == "-1" { "all" } else { text };
    options.iter().find(|word| word.eq_ignore_ascii_case(text)).copied()
}

fn is_in_bytes(setting: &str) -> bool {
    ["bytes", "batch.size", "request.size", "memory"]
        .iter()
        .any(|part| setting.contains(part))
}

/// Reads a size such as `64KB`, and returns it in bytes.
fn size(text: &str) -> Option<String> {
    let (number, unit) = SIZES
        .iter()
        .find_map(|(suffix, unit)| Some((text.strip_suffix(suffix)?, *unit)))?;
    let bytes = decimal::parse(number.trim_end(), 0).ok()?.checked_mul(unit)?;
    Some(bytes.to_string())
}

/// Reads a duration such as `5s` or `500ms`, and returns it in milliseconds.
fn millis(text: &str) -> Option<String> {
    let has_unit = text.ends_with(|letter: char| letter.is_ascii_alphabetic());
    // A bare number is in milliseconds already, but `parse_duration` would read it as seconds.
    if !has_unit {
        return None;
    }
    let us = parse_duration(text).ok()?;
    Some(decimal::format(us, 3))
}

fn classes(text: &str) -> String {
    let named = text.split(',').map(|class| {
        let class = class.trim();
        let last = class.strip_prefix(PACKAGE).and_then(|rest| rest.rsplit('.').next());
        let known = CLASSES.iter().find(|(name, _)| Some(*name) == last);
        known.map_or(class, |(_, ours)| ours)
    });
    named.collect::<Vec<_>>().join(",")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_in_the_notation_of_other_programs_are_read() {
        let cases = [
            ("acks", "-1", "all"),
            ("acks", "ALL", "all"),
            ("auto.offset.reset", "Latest", "latest"),
            ("enable.idempotence", "True", "true"),
            (
                "replica.selector.class",
                "org.apache.kafka.common.replica.RackAwareReplicaSelector",
                "RackAwareReplicaSelector",
            ),
            ("batch.size", "64KB", "65536"),
            ("buffer.memory", "32 MB", "33554432"),
            ("linger.ms", "5ms", "5"),
            ("session.timeout.ms", "45s", "45000"),
            (
                "partition.assignment.strategy",
                "org.apache.kafka.clients.consumer.RangeAssignor, \
                 org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
                "range,cooperative-sticky",
            ),
            (
                "partitioner.class",
                "org.apache.kafka.clients.producer.RoundRobinPartitioner",
                "round-robin",
            ),
        ];
        for (name, theirs, ours) in cases {
            assert_eq!(
                Setting::named(name).unwrap().canonical(theirs).unwrap(),
                ours,
                "{name}={theirs}"
            );
        }
    }

    #[test]
    fn invalid_values_are_returned_unchanged() {
        for (name, wrong) in [
            ("acks", "-2"),
            ("partitions", "64KB"),
            ("batch.size", "KB"),
            ("linger.ms", "5 parsecs"),
            (
                "partition.assignment.strategy",
                "org.apache.kafka.clients.consumer.FairAssignor",
            ),
        ] {
            let message = Setting::named(name).unwrap().canonical(wrong).unwrap_err().to_string();
            assert!(
                message.contains(&format!("not {}", &wrong[..4.min(wrong.len())])),
                "{message}"
            );
        }
    }
}
