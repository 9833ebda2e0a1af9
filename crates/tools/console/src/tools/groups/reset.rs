//! `--reset-offsets` (`GroupOffsetsResetter`).

use super::check::SCENARIOS;
use super::describe::named;
use super::lookup::{GroupKind, consumer_group, state};
use super::{describe_share, error};
use crate::call::Call;
use crate::clock;
use crate::hash_order::{TopicPartition, names_by_hash, partitions_by_hash, sorted};
use crate::table::{row, spaced};
use crate::thrown::{JavaException, Outcome, Stop, usage};
use partitura_engine::base::{ErrorCode, Offset};
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::server::coordinator::Group;
use partitura_engine::wire::{AdminApi, OffsetSpec, check_topic_name};
use partitura_format::joined;

/// Plans the new offsets of the groups in `names`, commits them with `--execute`, and prints them. Only a group without
/// members can be reset.
pub(super) fn reset(call: &mut Call, mut names: Vec<String>, kind: GroupKind) -> Outcome {
    // The real tool visits the groups in the order of a Java `HashMap`.
    names_by_hash(&mut names);
    // Compute all offsets before committing any, because the tool is retried from the start if a leader is missing.
    let mut plans = Vec::new();
    for name in &names {
        match state(call.world(), name, kind) {
            // A group that does not exist has no members either.
            Some("Empty") | None => match plan(call, name, kind)? {
                plan if plan.is_empty() && call.options.has("from-file") => {
                    error(call, &format!("No reset plan for group {name} found."));
                }
                plan => plans.push((name, plan)),
            },
            Some(_) if kind == GroupKind::Share => return usage(&format!("Share group '{name}' is not empty.")),
            Some(state) => error(
                call,
                &format!(
                    "Assignments can only be reset if the group '{name}' is inactive, but the current state is {state}."
                ),
            ),
        }
    }

    let mut rows = Vec::new();
    for (name, plan) in plans {
        // The arguments of the admin call: the new offset of each partition.
        let mut fields = Fields::default();
        let is_executed = call.options.has("execute");
        // A commit needs the permission for the group, and for each of its topics.
        let refusal = if is_executed {
            let of_topics = plan.iter().map(|(one, _)| (AdminApi::AlterOffsetsOfTopic, &*one.topic));
            let mut needs = [(AdminApi::AlterGroupOffsets, &**name)].into_iter().chain(of_topics);
            needs.find_map(|(api, name)| call.authorize(api, name).err())
        } else {
            None
        };
        for (partition, offset) in plan {
            fields.set(partition.to_string(), &offset);
            rows.push(row(&[name, &partition.topic, &partition.index, &offset]));
        }
        if is_executed && !fields.0.is_empty() {
            if let Some(thrown) = refusal {
                let message = not_altered(&fields);
                return Err(JavaException { message, ..thrown }.into());
            }
            // A consumer group and a share group cannot have the same name.
            refuse_other_kind(call, name, kind, &fields)?;
            let what = if kind == GroupKind::Share {
                AdminCall::AlterShareOffsets
            } else {
                AdminCall::CommitOffsets
            };
            call.admin(what, name, fields)?;
        }
    }

    if call.options.has("export") {
        // With a single `--group`, the CSV has no column for the group.
        let skipped_cells = usize::from(call.options.values("group").len() == 1);
        rows.iter().for_each(|row| call.out(&row[skipped_cells..].join(",")));
        call.out("");
    } else {
        // A column with `:15` is at least that wide, and one with `=10` is padded to that width.
        call.print(&format!(
            "\n{}",
            spaced("GROUP:15|TOPIC:15|PARTITION=10|NEW-OFFSET", &rows)
        ));
    }
    if call.options.among("execute dry-run export").is_empty() {
        call.note("Nothing was changed, although the table looks like a result. Add --execute.");
    }
    Ok(())
}

/// Fails if the name belongs to a group of the other kind. A consumer group and a share group cannot have the same
/// name.
fn refuse_other_kind(call: &Call, name: &str, kind: GroupKind, offsets: &Fields) -> Outcome {
    let (other, start) = match kind {
        GroupKind::Consumer => (GroupKind::Share, String::new()),
        GroupKind::Share => (GroupKind::Consumer, format!("Group {name} is not a share group. ")),
    };
    if state(call.world(), name, other).is_none() {
        return Ok(());
    }
    Err(JavaException::api("GroupIdNotFound", &(start + &not_altered(offsets))).into())
}

fn not_altered(offsets: &Fields) -> String {
    let partitions = joined(offsets.iter().map(|(partition, _)| partition), ", ");
    format!("Failed altering group offsets for the following partitions: [{partitions}]")
}

/// Returns the partitions that a `--topic` value such as `orders` or `orders:0,1` selects. The bare name of an unknown
/// topic selects none.
pub(super) fn listed_partitions(call: &Call, topic: &str) -> Outcome<Vec<TopicPartition>> {
    let Some((name, indexes)) = topic.split_once(':') else {
        return Ok(call.partitions(topic));
    };
    if indexes.is_empty() {
        return usage(&format!(
            "Invalid topic arg '{topic}', expected topic name and partitions"
        ));
    }
    let partition = |index: &str| {
        // The real tool's message ends in two quotes, too.
        let wrong = || Stop::Usage(format!("Invalid partition '{index}' specified in topic arg '{topic}''"));
        index
            .parse()
            .map(|index| TopicPartition::new(name, index))
            .map_err(|_| wrong())
    };
    indexes.split(',').map(partition).collect()
}

/// Reads the offsets for `group` from the CSV file of `--from-file`. A line is `group,topic,partition,offset`, or
/// `topic,partition,offset` if a single `--group` is given.
fn from_file(call: &Call, group: &str) -> Outcome<Vec<(TopicPartition, i64)>> {
    let text = call
        .read_text(&call.options.text("from-file")?)
        .map_err(JavaException::in_runtime)?;
    let mut offsets = Vec::new();
    for (line, number) in text.lines().zip(1..).filter(|(line, _)| !line.trim().is_empty()) {
        let cells: Vec<&str> = line.split(',').map(|cell| cell.trim().trim_matches('"')).collect();
        let numbers = |index: &str, offset: &str| index.parse().ok().zip(offset.parse().ok());
        match cells[..] {
            // Skip the lines of other groups, and lines without a group unless it is clear which one is meant.
            [other, _, _, _] if other != group => {}
            [_, _, _] if call.options.values("group").len() != 1 => {}
            [topic, index, offset] | [_, topic, index, offset]
                if let Some((index, offset)) = numbers(index, offset) =>
            {
                offsets.push((TopicPartition::new(topic, index), offset));
            }
            _ => {
                return Err(JavaException::in_runtime(JavaException::illegal(&format!(
                    "Line {number} is not topic,partition,offset: {line}"
                )))
                .into());
            }
        }
    }
    Ok(offsets)
}

/// Returns the partitions to reset, in the real tool's order. Fails if one is unknown, unauthorized or without a
/// leader. `file` has the offsets of `--from-file`, if that was given.
fn scope(call: &Call, group: &str, kind: GroupKind, file: &[(TopicPartition, i64)]) -> Outcome<Vec<TopicPartition>> {
    let mut partitions: Vec<TopicPartition> = file.iter().map(|(partition, _)| partition.clone()).collect();
    match call.options.among("from-file all-topics topic").first() {
        None => return usage("One of the reset scopes should be defined: --all-topics, --topic."),
        Some(&"from-file") => {}
        Some(&"all-topics") if kind == GroupKind::Share => partitions = describe_share::partitions(call, group),
        Some(&"all-topics") => {
            let committed = consumer_group(call.world(), group).into_iter().flat_map(Group::offsets);
            partitions = named(call, &committed.map(|(id, _)| id).collect::<Vec<_>>());
            partitions.retain(|one| call.may(AdminApi::DescribeTopics, &one.topic));
        }
        Some(_) => {
            for topic in call.options.values("topic") {
                // A value is `orders` or `orders:0,1`. Only a bare name is looked up here, to find its partitions.
                if !topic.contains(':') && check_topic_name(&topic).is_err() {
                    let message = "The request attempted to perform an operation on an invalid topic.";
                    return Err(JavaException::api("InvalidTopic", message).into());
                }
                if !topic.contains(':') {
                    call.authorize(AdminApi::DescribeTopics, &topic)?;
                }
                let listed = listed_partitions(call, &topic)?;
                if listed.is_empty() {
                    return Err(JavaException::from_error(ErrorCode::UnknownTopicOrPartition).into());
                }
                partitions.extend(listed);
            }
        }
    }

    // The real tool gets these two errors from a future, so they are wrapped in an `ExecutionException`, and that in a
    // `RuntimeException`.
    for one in &partitions {
        let allowed = call.authorize(AdminApi::DescribeTopics, &one.topic);
        allowed.map_err(|thrown| thrown.in_future().in_runtime())?;
    }
    if partitions.iter().any(|one| call.partitions(&one.topic).is_empty()) {
        return Err(JavaException::in_runtime(
            JavaException::from_error(ErrorCode::UnknownTopicOrPartition).in_future(),
        )
        .into());
    }

    let missing = joined(
        partitions.iter().filter(|partition| call.state(partition).is_none()),
        ",",
    );
    if !missing.is_empty() {
        return Err(JavaException::api(
            "UnknownTopicOrPartition",
            &format!("The partitions \"{missing}\" do not exist"),
        )
        .into());
    }

    let offline = joined(
        partitions
            .iter()
            .filter(|one| call.state(one).is_some_and(|(_, state)| state.leader.is_none())),
        ",",
    );
    if !offline.is_empty() {
        return Err(JavaException::api(
            "LeaderNotAvailable",
            &format!("The partitions \"{offline}\" have no leader"),
        )
        .into());
    }
    // Remove duplicates, and then take the order of a Java `HashMap`.
    partitions = sorted(partitions);
    partitions_by_hash(&mut partitions);
    Ok(partitions)
}

/// Computes the offset to which each selected partition of a group is reset.
fn plan(call: &Call, group: &str, kind: GroupKind) -> Outcome<Vec<(TopicPartition, i64)>> {
    let file = if call.options.has("from-file") {
        from_file(call, group)?
    } else {
        Vec::new()
    };
    let partitions = scope(call, group, kind, &file)?;
    // A scenario is the tool's word for an option that chooses the new offsets, such as `--to-earliest`.
    let Some(scenario) = call.options.among(SCENARIOS).pop() else {
        let all = joined(SCENARIOS.split(' ').map(|name| format!("[{name}]")), ", ");
        return usage(&format!(
            "Option '[reset-offsets]' requires one of the following scenarios: [{all}]"
        ));
    };
    let mut plan = Vec::new();
    for partition in partitions {
        let offset_at = |spec| Outcome::Ok(call.list_offset(&partition, spec)?.map(Offset::signed));
        let log_start = offset_at(OffsetSpec::Earliest)?.unwrap_or(0);
        let log_end = offset_at(OffsetSpec::Latest)?.unwrap_or(0);
        let current = match kind {
            GroupKind::Share => describe_share::progress(call, group, &partition)?.map(|own| own.start),
            GroupKind::Consumer => call
                .state(&partition)
                .and_then(|(id, _)| consumer_group(call.world(), group)?.committed(id)),
        };
        let current = current.map(Offset::signed);
        let wanted = match scenario {
            "to-earliest" => log_start,
            "to-latest" => log_end,
            "to-current" => current.unwrap_or(log_end),
            "to-offset" => call.options.number(scenario)?.unwrap_or(0),
            // If the file lists a partition twice, the last line wins.
            "from-file" => file
                .iter()
                .rfind(|(listed, _)| *listed == partition)
                .map_or(0, |(_, offset)| *offset),
            "shift-by" => {
                let message =
                    format!("Cannot shift offset for partition {partition} since there is no current committed offset");
                current
                    .ok_or(Stop::Usage(message))?
                    .saturating_add(call.options.number(scenario)?.unwrap_or(0))
            }
            // `--to-datetime` or `--by-duration`.
            _ => offset_at(OffsetSpec::Since(clock::timestamp(since_ms(call, scenario)?)))?.unwrap_or_else(|| {
                let TopicPartition { topic, index } = &partition;
                call.out(&format!(
                    "\nWarn: Partition {index} from topic {topic} is empty. Falling back to latest known offset."
                ));
                if log_end > log_start {
                    call.screen
                        .note_once("\"Empty\" only means that the partition has no record from that time on.");
                }
                log_end
            }),
        };

        // The real tool moves a new offset into the range of the log, but leaves the current one as it is.
        let is_clamped = scenario != "to-current";
        let offset = if is_clamped {
            wanted.clamp(log_start, log_end.max(log_start))
        } else {
            wanted.max(0)
        };
        if is_clamped && offset != wanted {
            let beyond = if wanted < offset {
                "lower than earliest"
            } else {
                "higher than latest"
            };
            let message = format!(
                "New offset ({wanted}) is {beyond} offset for topic partition {partition}. Value will be set to {offset}."
            );
            call.log("WARN", &message, "tools.GroupOffsetsResetter");
        }
        plan.push((partition, offset));
    }
    Ok(plan)
}

/// The time of `--to-datetime` or `--by-duration`, in ms since 1970. `scenario` is the name of that option.
fn since_ms(call: &Call, scenario: &str) -> Outcome<i64> {
    let text = call.options.text(scenario)?;
    if scenario == "to-datetime" {
        return Ok(clock::parse_date(&text)
            .map_err(|message| JavaException::in_runtime(JavaException::new("java.text.ParseException", &message)))?);
    }
    let wrong = || {
        JavaException::new(
            "java.time.format.DateTimeParseException",
            "Text cannot be parsed to a Duration",
        )
    };
    // The duration counts back from now, so a negative one, such as `-PT1H`, gives a time in the future.
    let (sign, size) = text.strip_prefix('-').map_or((1, &*text), |size| (-1, size));
    Ok(clock::millis(call.world().now()).saturating_sub(sign * clock::parse_duration(size).ok_or_else(wrong)?))
}
