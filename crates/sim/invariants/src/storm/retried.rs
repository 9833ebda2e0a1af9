//! Checks that retry topics and share groups are drained after a storm.

use super::retries::TOO_SMALL;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{NodeId, Offset, PartitionId, TopicId};
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::{Focus, World};
use partitura_engine::wire::OffsetSpec;

/// Describes the first unfinished work in a group's retry topics and dead-letter topic, or returns `None` if they are
/// drained. Assumes that all records can be processed by now. With `by_position`, a partition that was processed to
/// its end counts as drained, whatever is committed.
pub(super) fn unretried(focus: Focus, by_position: bool) -> Option<String> {
    let group = focus.group();
    let mut tiers = (1..=group.application.tiers()).map(ConsumerRole::Retry);
    let unread = tiers.find_map(|role| unread_in_side_topic(&focus, &group.name_for(role), by_position));
    unread.or_else(|| {
        if focus.redrive_client().is_some_and(|(_, app)| app.is_redriving()) {
            return Some(format!("the redrive of {} does not end", group.name()));
        }
        let letters = focus.retries().dead;
        let can_redrive = focus.redrive_client().is_some() && !refuses_redrives(focus);
        (letters > 0 && can_redrive).then(|| format!("{} has {letters} dead letters", group.name()))
    })
}

/// Whether dead letters are redriven to a topic whose `max.message.bytes` is too small for any retry record.
pub(super) fn refuses_redrives(focus: Focus) -> bool {
    let topic = focus.topic_for(focus.group().application.redrives_to());
    let log = focus
        .authoritative_image()
        .topic(&topic)
        .and_then(|(_, state)| state.log.as_ref());
    log.is_some_and(|log| log.max_message_bytes.0 == Some(TOO_SMALL.into()))
}

/// Describes the records that the group of a retry topic has not finished, or returns `None` if there are
/// none. Ignores consumers that are gone: a consumer whose `poll()` threw does not come back. With `by_position`, a
/// partition only has to be processed to its end, and not committed.
fn unread_in_side_topic(world: &World, group: &str, by_position: bool) -> Option<String> {
    let reads_side_topic = |(_, app): &(u8, &ConsumerApp)| app.role() != ConsumerRole::Main;
    let all: Vec<(u8, &ConsumerApp)> = world.consumer_apps_of(group).filter(reads_side_topic).collect();
    let alive: Vec<&(u8, &ConsumerApp)> = all
        .iter()
        .filter(|(number, _)| world.is_alive(NodeId::Consumer(*number)))
        .collect();
    // All consumers of the group read the same single topic.
    let (_, first) = alive.first()?;
    let (topic, partitions) = partitions_of(world, first.consumer().config().topics.first()?)?;
    for index in 0..partitions {
        let id = topic.partition_at(index);
        let end = end_of(world, id);
        let mut owners = alive
            .iter()
            .flat_map(|(_, app)| app.consumer().owned())
            .filter(|owned| owned.partition == id);
        // The partition must have exactly one owner.
        let (Some(owned), None) = (owners.next(), owners.next()) else {
            return Some(format!("not one consumer of {group} has partition {index}"));
        };
        let committed = world.group_named(group).and_then(|(_, group)| group.committed(id));
        // A group has nothing to commit for records that were deleted before it read them.
        let start = leader_of(world, id).map_or(Offset::ZERO, |replica| replica.log.start());
        let is_committed = committed.unwrap_or(Offset::ZERO).max(start) >= end;
        if owned.processed < end || (!by_position && !is_committed) {
            return Some(format!(
                "{group} has processed up to {} of {end} in partition {index}, and committed {committed:?}",
                owned.processed
            ));
        }
    }
    None
}

fn partitions_of(world: &World, topic: &str) -> Option<(TopicId, u16)> {
    let (id, state) = world.authoritative_image().topic(topic)?;
    Some((id, state.partitions))
}

fn leader_of(world: &World, id: PartitionId) -> Option<&Replica> {
    world.broker_of(world.authoritative_image().leader(id)?)?.replica(id)
}

/// Returns the high watermark, or 0 without a leader. `unconverged` reports a missing leader before it gets here.
fn end_of(world: &World, id: PartitionId) -> Offset {
    leader_of(world, id).map_or(Offset::ZERO, |replica| replica.high_watermark)
}

/// Describes the first share group of the topic that has unfinished records, or has never read a partition.
pub(super) fn unshared(focus: Focus) -> Option<String> {
    let world = focus.world();
    let from_start = world.setup().broker.sharing.auto_offset_reset == OffsetSpec::Earliest;
    for group in focus.share_groups() {
        // A group without members cannot finish anything.
        if group.members.iter().all(|member| member.closed) {
            continue;
        }
        if let Some(behind) = group.partitions.iter().find(|partition| partition.lag > 0) {
            return Some(format!(
                "{} records of partition {} are not done in the share group {}: {} with members, {} that anybody may have",
                behind.lag, behind.partition, group.id, behind.acquired, behind.available
            ));
        }
        let (topic, partitions) = partitions_of(world, &focus.topic().name)?;
        let is_read = |index| group.partitions.iter().any(|partition| partition.partition == index);
        let has_records = |index: &u16| end_of(world, topic.partition_at(*index)) > 0;
        let unread = (0..partitions).filter(has_records).find(|index| !is_read(*index));
        // With another reset policy, a group may rightly have read nothing.
        if from_start && let Some(index) = unread {
            return Some(format!("the share group {} has never read partition {index}", group.id));
        }
    }
    None
}
