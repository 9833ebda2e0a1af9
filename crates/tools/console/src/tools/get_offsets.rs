//! `kafka-get-offsets` (`GetOffsetShell`).

use super::{Tool, is_internal, topic_filter};
use crate::call::Call;
use crate::clock;
use crate::hash_order::{TopicPartition, sorted};
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::wire::OffsetSpec;
use regex_lite::Regex;
use std::ops::Range;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-get-offsets",
    about: "prints the first or the last offset of partitions",
    options: "--topic NAME  a topic, or a pattern; without it, all topics
--partitions 0,2  only these partitions
--topic-partitions a:0,b:1-3  topics with partitions or ranges; the end of a range does not count
--time latest|earliest|max-timestamp  which offset; or a time in ms since 1970
--time earliest-local|latest-tiered|earliest-pending-upload  the offsets of tiered storage
--exclude-internal-topics  leaves out Kafka's own topics",
    syntax: None,
    report_option_error: |call, thrown| Stop::Exit(report(call, thrown)),
    report,
    run,
};

fn report(call: &Call, thrown: &JavaException) -> i32 {
    call.err(&format!("Error occurred: {}", thrown.message));
    if thrown.class.starts_with("java.") && thrown.class != JavaException::illegal("").class {
        call.err(&format!("{}\n", thrown.trace()));
    }
    1
}

/// Runs `kafka-get-offsets`: prints the offset at `--time` for each selected partition that has one.
fn run(call: &mut Call) -> Outcome {
    call.options.require("bootstrap-server")?;
    let filters = filters(call)?;
    let spec = spec(&call.options.value("time")?.unwrap_or("latest".to_owned()))?;
    call.connect()?;
    let mut topics = call.topics();
    topics.retain(|topic| !(call.options.has("exclude-internal-topics") && is_internal(topic)));
    let mut partitions: Vec<TopicPartition> = topics.iter().flat_map(|topic| call.partitions(topic)).collect();
    partitions.retain(|one| {
        filters
            .iter()
            .any(|(topic, range)| topic.is_match(&one.topic) && range.contains(&one.index))
    });
    if partitions.is_empty() {
        return Err(JavaException::illegal("Could not match any topic-partitions with the specified filters").into());
    }
    // The real tool sorts by name as a string, so partition 10 comes before 2.
    for (_, partition) in sorted(partitions.into_iter().map(|one| (one.to_string(), one)).collect()) {
        if let Some(offset) = call.list_offset(&partition, spec)? {
            call.out(&format!("{}:{}:{offset}", partition.topic, partition.index));
        }
    }
    Ok(())
}

/// Parses the value of `--time`: the name or the number of a special offset, or else a timestamp in milliseconds.
fn spec(time: &str) -> Outcome<OffsetSpec> {
    Ok(match time {
        "-1" | "latest" => OffsetSpec::Latest,
        "-2" | "earliest" => OffsetSpec::Earliest,
        "-3" | "max-timestamp" => OffsetSpec::MaxTimestamp,
        "-4" | "earliest-local" => OffsetSpec::EarliestLocal,
        "-5" | "latest-tiered" => OffsetSpec::LatestTiered,
        "-6" | "earliest-pending-upload" => OffsetSpec::EarliestPendingUpload,
        _ => OffsetSpec::Since(clock::timestamp(time.parse().map_err(|_| {
            JavaException::illegal(&format!(
                "Malformed time argument {time}. Please use -1 or latest / -2 or earliest / -3 or max-timestamp / -4 or earliest-local / -5 or latest-tiered / -6 or earliest-pending-upload, or a specified long format timestamp"
            ))
        })?)),
    })
}

/// Parses the options that select partitions into pairs of a topic pattern and a partition range.
fn filters(call: &Call) -> Outcome<Vec<(Regex, Range<i64>)>> {
    let mut filters = Vec::new();
    if let Some(rules) = call.options.value("topic-partitions")? {
        if !call.options.among("topic partitions").is_empty() {
            return Err(
                JavaException::illegal("--topic-partitions cannot be used with --topic or --partitions").into(),
            );
        }
        // A rule is `topic`, `topic:3` or `topic:0-3`, whose end is exclusive. Any part may be left out.
        for rule in rules.split(',') {
            let (topic, partitions) = rule.split_once(':').unwrap_or((rule, ""));
            let bound = |text: &str, default: i64| {
                if text.is_empty() {
                    Some(default)
                } else {
                    text.parse::<u32>().ok().map(i64::from)
                }
            };
            let range = match partitions.split_once('-') {
                Some((from, to)) => bound(from, 0).zip(bound(to, i64::MAX)),
                None if partitions.is_empty() => Some((0, i64::MAX)),
                None => bound(partitions, 0).map(|index| (index, index + 1)),
            };
            let (from, to) =
                range.ok_or_else(|| JavaException::illegal(&format!("Invalid rule specification: {rule}")))?;
            filters.push((topic_filter(if topic.is_empty() { ".*" } else { topic })?, from..to));
        }
        return Ok(filters);
    }

    // Otherwise `--topic` and `--partitions` select, and each defaults to all.
    let topic = topic_filter(&call.options.value("topic")?.unwrap_or(".*".to_owned()))?;
    let listed = call.options.text("partitions")?;
    for number in listed.split_terminator(',') {
        let wrong =
            format!("--partitions expects a comma separated list of numeric partition ids, but received: {listed}");
        let index = i64::from(number.parse::<i32>().map_err(|_| JavaException::illegal(&wrong))?);
        filters.push((topic.clone(), index..index + 1));
    }
    Ok(if filters.is_empty() {
        vec![(topic, 0..i64::MAX)]
    } else {
        filters
    })
}
