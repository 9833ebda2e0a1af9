//! `kafka-share-groups --describe`.

use super::describe::{HOST, assignment, named};
use super::lookup::{GroupKind, coordinator_cell, not_found, share_group, state};
use crate::call::Call;
use crate::hash_order::TopicPartition;
use crate::table::{or_dash, row, spaced};
use crate::thrown::Outcome;
use crate::tools::uuid;
use partitura_engine::base::Offset;
use partitura_engine::server::share::{ShareGroup, ShareOffsets};
use partitura_engine::wire::{AdminApi, OffsetSpec};

/// Prints a table for each group: its members, its state, or by default its offsets.
pub(super) fn describe(call: &Call, names: &[String]) -> Outcome {
    for name in names {
        let state = state(call.world(), name, GroupKind::Share)
            .ok_or_else(|| not_found(call.world(), name, GroupKind::Share))?;
        let group = share_group(call.world(), name);
        let is_verbose = call.options.has("verbose");
        let members = group.map_or(&[][..], ShareGroup::members);
        let (epoch, assignment_epoch) = group.map_or((0, 0), |group| (group.epoch(), group.assignment_epoch()));
        let view = call.options.among("members state").pop();
        if view.is_some() && members.is_empty() {
            call.err(&format!("\nShare group '{name}' has no active members."));
        }
        // In the column lists, `:15` is a minimum width, and `=12` a fixed one.
        let (columns, mut rows) = match view {
            Some("members") => {
                // Consumers are numbered across the run, but the client ids of a group count from 1.
                let first_number = members.iter().map(|one| one.member.node.number()).min().unwrap_or(1);
                let rows = members.iter().map(|one| {
                    // A member gets a new id when it restarts.
                    let id = uuid(&format!("{} {}", one.member.node, one.member.incarnation));
                    let client = format!("consumer-{name}-{}", one.member.node.number() - first_number + 1);
                    row(&[
                        name,
                        &id,
                        &HOST,
                        &client,
                        &one.assignment.len(),
                        &assignment_epoch,
                        &assignment(call, &one.assignment),
                    ])
                });
                (
                    "GROUP:15|CONSUMER-ID:15|HOST:15|CLIENT-ID:15|#PARTITIONS=12|MEMBER-EPOCH=13|ASSIGNMENT",
                    rows.collect(),
                )
            }
            // `--state`
            Some(_) => (
                "GROUP:15|COORDINATOR (ID):25|STATE=15|GROUP-EPOCH=12|ASSIGNMENT-EPOCH=17|#MEMBERS",
                vec![row(&[
                    name,
                    &coordinator_cell(call, name),
                    &state,
                    &epoch,
                    &assignment_epoch,
                    &members.len(),
                ])],
            ),
            None => (
                "GROUP:15|TOPIC:15|PARTITION=10|LEADER-EPOCH=13|START-OFFSET=13|LAG",
                offsets(call, name)?,
            ),
        };
        // The columns with an epoch are only for `--verbose`.
        let mut columns: Vec<&str> = columns.split('|').collect();
        while let Some(index) = columns
            .iter()
            .position(|column| !is_verbose && column.contains("EPOCH"))
        {
            columns.remove(index);
            rows.iter_mut().for_each(|row| _ = row.remove(index));
        }
        if !rows.is_empty() {
            call.print(&format!("\n{}", spaced(&columns.join("|"), &rows)));
        } else if view.is_none() {
            call.out(&format!("\nShare group '{name}' has no offset information."));
        }
    }
    Ok(())
}

/// Returns the partitions for which the share group has state and that the user may describe.
pub(super) fn partitions(call: &Call, name: &str) -> Vec<TopicPartition> {
    let mut all = named(call, &Vec::from_iter(call.world().share_states().partitions_of(name)));
    all.retain(|one| call.may(AdminApi::DescribeTopics, &one.topic));
    all
}

pub(super) fn progress(call: &Call, name: &str, partition: &TopicPartition) -> Outcome<Option<ShareOffsets>> {
    let Some((id, _)) = call.state(partition) else {
        return Ok(None);
    };
    let end = call.list_offset(partition, OffsetSpec::Latest)?.unwrap_or(Offset::ZERO);
    Ok(call.world().share_states().describe(id, &name.into(), end))
}

/// Returns a table row for each of the group's partitions.
fn offsets(call: &Call, name: &str) -> Outcome<Vec<Vec<String>>> {
    let mut rows = Vec::new();
    for partition in partitions(call, name) {
        let share_offsets = progress(call, name, &partition)?;
        rows.push(row(&[
            &name,
            &partition.topic,
            &partition.index,
            &or_dash(share_offsets.map(|offsets| offsets.leader_epoch)),
            &or_dash(share_offsets.map(|offsets| offsets.start)),
            &or_dash(share_offsets.map(|offsets| offsets.lag)),
        ]));
    }
    Ok(rows)
}
