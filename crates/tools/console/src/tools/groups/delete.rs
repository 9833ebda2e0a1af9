//! `--delete` and `--delete-offsets` for consumer groups and share groups.

use super::describe_share::partitions;
use super::error;
use super::lookup::{GroupKind, consumer_group, state};
use super::reset::listed_partitions;
use crate::call::Call;
use crate::hash_order::{names_by_hash, sorted};
use crate::table::{row, spaced};
use crate::thrown::{JavaException, Outcome};
use partitura_engine::base::ErrorCode;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::sim::Command;
use partitura_engine::wire::AdminApi;
use partitura_format::joined;
use tiny_sort::stable::sort_by_key;

/// Runs `--delete`: deletes those of the groups that are empty, and prints why each of the others has failed.
pub(super) fn delete_groups(call: &mut Call, mut names: Vec<String>, kind: GroupKind) -> Outcome {
    // The real tool reports the groups in the order of a Java `HashMap`.
    names_by_hash(&mut names);
    let mut deleted = Vec::new();
    let mut failures = String::new();
    for name in names {
        let allowed = call.authorize(AdminApi::DescribeGroups, &name);
        let allowed = allowed.and_then(|()| call.authorize(AdminApi::DeleteGroups, &name));
        // `kafka-consumer-groups` also deletes share groups.
        let failure = match state(call.world(), &name, kind).or(state(call.world(), &name, GroupKind::Share)) {
            _ if allowed.is_err() => allowed.err(),
            Some("Empty") => call
                .try_act(&Command::DeleteGroup { group: name.clone() })?
                .err()
                .map(JavaException::from_error),
            Some(_) if kind == GroupKind::Share => Some(JavaException::api(
                "GroupNotEmpty",
                &format!("Share group '{name}' is not EMPTY."),
            )),
            Some(_) => Some(JavaException::from_error(ErrorCode::NonEmptyGroup)),
            None if kind == GroupKind::Share => Some(JavaException::api(
                "GroupIdNotFound",
                &format!("Group '{name}' is not a share group."),
            )),
            None => Some(JavaException::from_error(ErrorCode::GroupIdNotFound)),
        };
        match failure {
            Some(failure) => failures += &format!("\n* Group '{name}' could not be deleted due to: {failure}"),
            None => deleted.push(format!("'{name}'")),
        }
    }

    let kind = kind.word();
    let deleted = joined(deleted, ", ");
    if failures.is_empty() {
        call.out(&format!(
            "Deletion of requested {kind} groups ({deleted}) was successful."
        ));
        return Ok(());
    }
    error(call, &format!("Deletion of some {kind} groups failed:{failures}"));
    if !deleted.is_empty() {
        call.out(&format!("\nThese {kind} groups were deleted successfully: {deleted}"));
    }
    Ok(())
}

/// Runs `--delete-offsets`: deletes the committed offsets of the group `name` for each `--topic`, and prints the status
/// of each partition. Those that can be deleted are, even if others fail.
pub(super) fn delete_offsets(call: &mut Call, name: &str, kind: GroupKind) -> Outcome {
    // For a consumer group, a refusal does not end the tool: it shows in each row.
    let refusal = call.authorize(AdminApi::DeleteGroups, name).err();
    if kind == GroupKind::Share {
        if let Some(thrown) = refusal {
            return Err(thrown.into());
        }
        return delete_share_offsets(call, name);
    }
    let mut rows = Vec::new();
    let mut to_delete = Fields::default();
    let mut has_failed = false;
    let group = consumer_group(call.world(), name);
    for topic in sorted(call.options.values("topic")) {
        let authorized = call.authorize(AdminApi::DescribeTopics, &topic);
        // The value is `orders` or `orders:0,1`. Only a bare name must be described to find its partitions.
        if !topic.contains(':')
            && let Err(thrown) = authorized
        {
            rows.push(row(&[&topic, &"-", &format!("Error: {thrown}")]));
            continue;
        }
        let partitions = listed_partitions(call, &topic)?;
        if partitions.is_empty() {
            rows.push(row(&[
                &topic,
                &"-",
                &format!(
                    "Error: {}",
                    JavaException::from_error(ErrorCode::UnknownTopicOrPartition)
                ),
            ]));
            call.screen.note_once(
                "The request has not succeeded for a topic that does not exist. The exit status is still 0.",
            );
        }
        for partition in partitions {
            // The first error that applies is reported.
            let failure = match (group, call.state(&partition)) {
                _ if refusal.is_some() => Some(ErrorCode::GroupAuthorizationFailed),
                _ if call.authorize(AdminApi::AlterOffsetsOfTopic, &partition.topic).is_err() => {
                    Some(ErrorCode::TopicAuthorizationFailed)
                }
                (None, _) => Some(ErrorCode::GroupIdNotFound),
                (_, None) => Some(ErrorCode::UnknownTopicOrPartition),
                (Some(group), Some((id, _))) => group
                    .is_subscribed_to(id.topic)
                    .then_some(ErrorCode::GroupSubscribedToTopic),
            };
            has_failed |= failure.is_some();
            if failure.is_none() {
                to_delete.add(&partition.to_string());
            }
            let status = failure.map_or("Successful".to_owned(), |failure| {
                format!("Error: {}", JavaException::from_error(failure))
            });
            rows.push(row(&[&partition.topic, &partition.index, &status]));
        }
    }

    match group {
        _ if let Some(thrown) = refusal => error(call, &thrown.message),
        None => error(call, &JavaException::from_error(ErrorCode::GroupIdNotFound).message),
        Some(_) if has_failed => error(
            call,
            "Encountered some partition-level error, see the follow-up details.",
        ),
        Some(_) => call.out(&format!("Request succeeded for deleting offsets from group {name}.")),
    }
    // The first two cells are the topic and the partition. The real tool sorts them as a string, so 10 comes before 2.
    sort_by_key(&mut rows, |row| row[..2].concat());
    // `:15` fits a column to its cells but is at least 15 wide, and `=10` always pads to 10.
    call.print(&format!("\n{}", spaced("TOPIC:15|PARTITION=10|STATUS=15", &rows)));
    if to_delete.0.is_empty() {
        Ok(())
    } else {
        call.admin(AdminCall::DeleteOffsets, name, to_delete)
    }
}

/// Runs `--delete-offsets` for a share group, which must be empty. Deletes all its offsets for each `--topic`, and
/// prints the status of each topic.
fn delete_share_offsets(call: &mut Call, name: &str) -> Outcome {
    let why = match state(call.world(), name, GroupKind::Share) {
        Some("Empty") => None,
        Some(_) => Some(JavaException::from_error(ErrorCode::NonEmptyGroup).message),
        None => Some(format!("Group {name} not found.")),
    };
    if let Some(why) = why {
        error(call, &why);
        // Only for an unknown group does the tool also print the table, with the error in each row.
        if state(call.world(), name, GroupKind::Share).is_none() {
            let topics = sorted(call.options.values("topic"));
            let rows: Vec<_> = topics
                .iter()
                .map(|topic| row(&[topic, &format!("Error: {why}")]))
                .collect();
            call.print(&format!("\n{}", spaced("TOPIC:15|STATUS", &rows)));
        }
        return Ok(());
    }
    let mut rows = Vec::new();
    let mut to_delete = Fields::default();
    for topic in sorted(call.options.values("topic")) {
        call.authorize(AdminApi::AlterOffsetsOfTopic, &topic)?;
        let with_offsets: Vec<_> = partitions(call, name)
            .into_iter()
            .filter(|partition| partition.topic == topic)
            .collect();
        with_offsets
            .iter()
            .for_each(|partition| to_delete.add(&partition.to_string()));
        let status = match call.partitions(&topic).len() {
            0 => "Error: This server does not host this topic-partition.",
            _ if with_offsets.is_empty() => "Error: There is no offset information to delete.",
            _ => "Successful",
        };
        rows.push(row(&[&topic, &status]));
    }
    // `:15` makes a column at least 15 wide.
    call.print(&format!("\n{}", spaced("TOPIC:15|STATUS", &rows)));
    if to_delete.0.is_empty() {
        Ok(())
    } else {
        // Naming a partition without a new offset deletes its offset.
        call.admin(AdminCall::AlterShareOffsets, name, to_delete)
    }
}
