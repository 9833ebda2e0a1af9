//! Simulates `kafka-share-groups.sh` with the arguments in recordings.

use super::described;
use super::described::Printed;
use partitura_engine::base::{ErrorCode, Offset};
use partitura_engine::sim::World;

/// The lines that the tool prints.
///
/// # Errors
///
/// Names an option that is not simulated.
pub(super) fn run(arguments: &[&str], world: &mut World) -> Result<Vec<String>, String> {
    let has = |flag: &str| arguments.contains(&flag);
    let value = |flag: &str| {
        let index = arguments.iter().position(|argument| *argument == flag)?;
        arguments.get(index + 1).copied()
    };
    let group = value("--group").ok_or("kafka-share-groups.sh without --group")?;
    if has("--describe") {
        Ok(describe(group, &has, world))
    } else if has("--reset-offsets") {
        reset(group, value("--topic"), &value, has("--execute"), world)
    } else if has("--delete-offsets") {
        let topic = value("--topic").unwrap_or_default();
        Ok(match world.delete_share_offsets(group) {
            Ok(()) => vec!["TOPIC STATUS".to_owned(), format!("{topic} Successful")],
            Err(error) => vec![refusal(group, error)],
        })
    } else if has("--delete") {
        Ok(match world.delete_share_group(group) {
            Ok(()) => vec![format!(
                "Deletion of requested share groups ('{group}') was successful."
            )],
            Err(error) => vec![
                "Error: Deletion of some share groups failed:".to_owned(),
                format!(
                    "* Group '{group}' could not be deleted due to: org.apache.kafka.common.errors.{}: Share group '{group}' is \
                     not EMPTY.",
                    super::exception(error)
                ),
            ],
        })
    } else {
        Err(format!("kafka-share-groups.sh {}", arguments.join(" ")))
    }
}

fn describe(group: &str, has: &dyn Fn(&str) -> bool, world: &World) -> Vec<String> {
    let Some(found) = world.describe_share_group(group) else {
        return vec![format!(
            "Error: Executing share group command failed due to org.apache.kafka.common.errors.{}: Group {group} not found.",
            super::exception(ErrorCode::GroupIdNotFound)
        )];
    };
    let topic = world.setup().topics[0].name.clone();
    let verbose = has("--verbose");
    if has("--members") {
        let printed = described::members(group, &topic, &found, verbose);
        if printed.rows.is_empty() {
            return printed.warning.into_iter().collect();
        }
        lines(&printed)
    } else if has("--state") {
        lines(&described::state(group, &found, verbose))
    } else {
        let epochs: Vec<_> = world
            .first()
            .view()
            .partitions
            .iter()
            .map(|partition| partition.leader_epoch)
            .collect();
        let offsets = world.share_offsets(group);
        let printed = described::offsets(group, &topic, &offsets, verbose.then_some(&epochs));
        if printed.rows.is_empty() {
            return printed.warning.into_iter().collect();
        }
        lines(&printed)
    }
}

fn reset<'a>(
    group: &str,
    topic: Option<&str>,
    value: &dyn Fn(&str) -> Option<&'a str>,
    execute: bool,
    world: &mut World,
) -> Result<Vec<String>, String> {
    let is_empty = world
        .describe_share_group(group)
        .is_some_and(|found| found.members.is_empty());
    if !is_empty {
        return Ok(vec![refusal(group, ErrorCode::NonEmptyGroup)]);
    }
    let topic = topic.ok_or("--reset-offsets without --topic")?;
    let (name, partitions) = match topic.split_once(':') {
        Some((name, list)) => (name, list.split(',').filter_map(|text| text.parse().ok()).collect()),
        None => (topic, (0..world.setup().topics[0].partitions).collect::<Vec<u16>>()),
    };
    let to = value("--to-offset").and_then(|offset| offset.parse().ok());
    let to: u64 = to.ok_or("--reset-offsets without --to-offset")?;
    let mut printed = vec!["GROUP TOPIC PARTITION NEW-OFFSET".to_owned()];
    for partition in partitions {
        if execute {
            let done = world.reset_share_offsets(group, partition, Offset(to));
            done.map_err(|error| format!("a reset that ends in {error}"))?;
        }
        printed.push(format!("{group} {name} {partition} {to}"));
    }
    Ok(printed)
}

fn refusal(group: &str, error: ErrorCode) -> String {
    match error {
        ErrorCode::NonEmptyGroup => format!("Share group '{group}' is not empty."),
        error => format!("Error: {}", super::exception(error)),
    }
}

fn lines(printed: &Printed) -> Vec<String> {
    let rows = printed.rows.iter().map(|row| row.join(" "));
    std::iter::once(printed.columns.join(" "))
        .chain(rows)
        .chain(printed.warning.clone())
        .collect()
}

/// Replaces names that differ between machines with a common one, and uses single spaces.
pub(super) fn normal(line: &str) -> String {
    let mut words: Vec<String> = Vec::new();
    let is_id = |word: &str| {
        word.starts_with('(') && word.ends_with(')') && word[1..].starts_with(|c: char| c.is_ascii_digit())
    };
    for word in line.replace("<member id>", "MEMBER").split_whitespace() {
        let is_member = word.len() > 1 && word.starts_with('s') && word[1..].chars().all(|c| c.is_ascii_digit());
        let word = match word {
            _ if word.starts_with('/') => "HOST",
            _ if word.ends_with(":9092") => "BROKER",
            _ if is_id(word) => "ID",
            _ if is_member => "MEMBER",
            _ => word,
        };
        words.push(word.to_owned());
    }
    words.join(" ")
}
