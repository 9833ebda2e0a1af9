//! `kafka-consumer-groups --describe`.

use super::lookup::{GroupKind, consumer_group, coordinator_cell, not_found};
use crate::call::Call;
use crate::hash_order::{TopicPartition, sorted};
use crate::table::{or_dash, row, spaced};
use crate::thrown::{JavaException, Outcome};
use partitura_engine::base::{NodeId, PartitionId};
use partitura_engine::server::coordinator::Group;
use partitura_engine::wire::{AdminApi, OffsetSpec};
use partitura_format::joined;
use tiny_sort::stable::sort_by_key;

/// The host shown for every group member. All simulated clients run on one machine.
pub(super) const HOST: &str = "/127.0.0.1";

/// Prints a table for each group in `names`. Fails before any output if one of them does not exist.
pub(super) fn describe(call: &Call, names: &[String]) -> Outcome {
    let find = |name: &String| {
        consumer_group(call.world(), name).ok_or_else(|| not_found(call.world(), name, GroupKind::Consumer))
    };
    for group in names.iter().map(find).collect::<Outcome<Vec<_>>>()? {
        let name = group.id();
        let is_verbose = call.options.has("verbose");
        // Fails if the user may not describe an assigned topic.
        check_topics(call, group)?;
        match group.state().name() {
            "Empty" => call.err(&format!("\nConsumer group '{name}' has no active members.")),
            "Stable" => {}
            _ => call.err(&format!("\nWarning: Consumer group '{name}' is rebalancing.")),
        }
        let table = match call.options.among("members state")[..] {
            ["members"] => members(call, group, is_verbose),
            ["state"] => state(call, group, is_verbose),
            _ => offsets(call, group, is_verbose)?,
        };
        call.print(&table.map_or_default(|table| format!("\n{table}")));
    }
    Ok(())
}

/// Fails if a member is assigned a topic that the user may not describe. Unauthorized topics that are not assigned are
/// only left out of the output.
fn check_topics(call: &Call, group: &Group) -> Outcome {
    let mut assigned = group.members().flat_map(|(.., partitions)| named(call, &partitions));
    let refusal = assigned.find_map(|one| call.authorize(AdminApi::DescribeTopics, &one.topic).err());
    match refusal {
        Some(thrown) if group.uses_consumer_protocol() => {
            let message = "The group has described topic(s) that the client is not authorized to describe.".to_owned();
            Err(JavaException { message, ..thrown }.in_future().into())
        }
        Some(thrown) if call.options.among("members state").is_empty() => Err(thrown.in_future().in_runtime().into()),
        _ => Ok(()),
    }
}

fn client_id<'c>(call: &'c Call, node: NodeId) -> &'c str {
    call.world()
        .consumer(node.number())
        .map_or("-", |consumer| consumer.client_id())
}

/// Converts partition ids to sorted topic partitions, leaving out those of deleted topics.
pub(super) fn named(call: &Call, partitions: &[PartitionId]) -> Vec<TopicPartition> {
    sorted(partitions.iter().filter_map(|id| call.name_of(*id)).collect())
}

/// Formats an assignment as `audit:0,1;orders:2`, or as `-` if it is empty.
pub(super) fn assignment(call: &Call, partitions: &[PartitionId]) -> String {
    let partitions = named(call, partitions);
    if partitions.is_empty() {
        return "-".to_owned();
    }
    let topic = |of_topic: &[TopicPartition]| {
        format!(
            "{}:{}",
            of_topic[0].topic,
            joined(of_topic.iter().map(|one| one.index), ",")
        )
    };
    joined(partitions.chunk_by(|a, b| a.topic == b.topic).map(topic), ";")
}

/// Formats the table of offsets and lag, or returns `None` if it has no rows. Members with the most partitions come
/// first, and unassigned partitions last.
fn offsets(call: &Call, group: &Group, is_verbose: bool) -> Outcome<Option<String>> {
    // The partitions of each member, with its three cells: consumer id, host and client id.
    let mut owners: Vec<_> = group
        .members()
        .map(|(node, id, partitions)| (partitions.to_vec(), row(&[id, &HOST, &client_id(call, node)])))
        .collect();
    sort_by_key(&mut owners, |(partitions, _)| std::cmp::Reverse(partitions.len()));
    let unowned = group
        .offsets()
        .map(|(id, _)| id)
        .filter(|id| owners.iter().all(|(owned, _)| !owned.contains(id)));
    owners.push((unowned.collect(), row(&[&"-", &"-", &"-"])));
    let mut rows = Vec::new();
    for (partitions, owner) in &owners {
        for partition in named(call, partitions) {
            if call.authorize(AdminApi::DescribeTopics, &partition.topic).is_err() {
                continue;
            }
            let Some((id, state)) = call.state(&partition) else {
                continue;
            };
            // Without a leader, the log end offset and the lag are unknown, and the tool does not wait for them.
            let end = if state.leader.is_some() {
                call.list_offset(&partition, OffsetSpec::Latest)?
            } else {
                None
            };
            let offset = group.committed(id);
            let lag = end.zip(offset).map(|(end, offset)| end.signed() - offset.signed());
            let mut cells = row(&[
                group.id(),
                &partition.topic,
                &partition.index,
                &or_dash(offset),
                &or_dash(end),
                &or_dash(lag),
            ]);
            if is_verbose {
                let epoch = group
                    .offset_and_metadata(id)
                    .and_then(|committed| committed.leader_epoch);
                // LEADER-EPOCH comes after PARTITION.
                cells.insert(3, or_dash(epoch));
            }
            rows.push([cells, owner.clone()].concat());
        }
    }
    if rows.is_empty() {
        return Ok(None);
    }

    // In the list of columns, `NAME:15` is at least 15 wide and grows with its cells, and `NAME=15` is always 15 wide.
    let epoch = if is_verbose { "LEADER-EPOCH=15|" } else { "" };
    let columns = format!(
        "GROUP:15|TOPIC:15|PARTITION=10|{epoch}CURRENT-OFFSET=15|LOG-END-OFFSET=15|LAG=15|CONSUMER-ID:15|HOST:15|CLIENT-ID"
    );
    Ok(Some(spaced(&columns, &rows)))
}

/// Formats the table of `--members`. It has a column for `group.instance.id` only if the group has a static member.
fn members(call: &Call, group: &Group, is_verbose: bool) -> Option<String> {
    let has_instances = group.members().any(|(_, id, _)| group.instance_of(id).is_some());
    let mut rows = Vec::new();
    for (node, id, partitions) in group.members() {
        let mut cells = row(&[group.id(), id, &HOST, &client_id(call, node), &partitions.len()]);
        if has_instances {
            // GROUP-INSTANCE-ID comes after CONSUMER-ID.
            cells.insert(2, group.instance_of(id).unwrap_or_default().to_string());
        }
        if is_verbose {
            // Only the consumer protocol (KIP-848) has a member epoch and a target assignment.
            let (epoch, target) = group.target_of(id).unzip();
            cells.extend(row(&[
                &or_dash(epoch),
                &assignment(call, &partitions),
                &or_dash(group.assignment_epoch()),
                &assignment(call, target.unwrap_or_default()),
            ]));
        }
        rows.push(cells);
    }
    // In the list of columns, `NAME:15` is at least 15 wide and grows with its cells, and `NAME=15` is always 15 wide.
    let instance = if has_instances { "GROUP-INSTANCE-ID:17|" } else { "" };
    let more = if is_verbose {
        "CURRENT-EPOCH=15|CURRENT-ASSIGNMENT:20|TARGET-EPOCH=15|TARGET-ASSIGNMENT:20"
    } else {
        ""
    };
    Some(spaced(
        &format!("GROUP:15|CONSUMER-ID:15|{instance}HOST:15|CLIENT-ID:15|#PARTITIONS=15|{more}"),
        &rows,
    ))
}

/// Formats the table of `--state`.
fn state(call: &Call, group: &Group, is_verbose: bool) -> Option<String> {
    // A classic group reports its assignor only while it is stable.
    let reports_assignor = group.uses_consumer_protocol() || group.state().name() == "Stable";
    let assignor = if reports_assignor { group.assignor() } else { None };
    let coordinator = coordinator_cell(call, group.id());
    let mut cells = row(&[group.id(), &coordinator, &or_dash(assignor), &group.state().name()]);
    if is_verbose {
        cells.extend([
            // A classic group has no assignment epoch, and then shows no group epoch either.
            or_dash(group.assignment_epoch().map(|_| group.generation())),
            or_dash(group.assignment_epoch()),
        ]);
    }
    cells.push(group.members().count().to_string());
    // In the list of columns, `NAME:15` is at least 15 wide and grows with its cells, and `NAME=20` is always 20 wide.
    let epochs = if is_verbose {
        "GROUP-EPOCH=15|TARGET-ASSIGNMENT-EPOCH=25|"
    } else {
        ""
    };
    Some(spaced(
        &format!("GROUP:15|COORDINATOR (ID):25|ASSIGNMENT-STRATEGY:20|STATE=20|{epochs}#MEMBERS"),
        &[cells],
    ))
}
