//! Groups that Kafka leaves without an owner for a partition until the next rebalance.

use super::Storm;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::client::consumer::Protocol;
use partitura_engine::command::ProcessFault;
use partitura_engine::observe::GroupView;
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::{Fact, GroupStateName};

/// Returns the ids of the groups whose static members returned between the two halves of a cooperative rebalance, so
/// that a partition has no owner.
///
/// In a cooperative group a partition moves in two rebalances. In the first one the owner gives the partition up and
/// joins again (`ConsumerCoordinator.onJoinComplete`); in the second one another member gets it. Until the second
/// assignment is stored, the log holds only the first. If the coordinator then moves, and the member that would join
/// again is restarted, static members return to a stable generation and none of them joins again
/// (`GroupMetadataManager.updateStaticMemberThenRebalanceOrCompleteJoin`). The partition has no owner until the next
/// rebalance, which the storm therefore triggers.
fn groups_with_unowned_partitions(world: &World) -> Vec<String> {
    let groups: Vec<GroupView> = world.topics().flat_map(|topic| topic.view().groups).collect();
    let waits = |group: &&GroupView| is_static_and_cooperative(&group.id, world) && lacks_an_owner(group, world);
    let waiting = groups.iter().filter(waits);
    waiting
        .filter(|group| has_come_back(&group.id, world))
        .map(|group| group.id.clone())
        .collect()
}

/// Returns timed commands that trigger a rebalance of each group that Kafka has left with an unowned partition. An
/// ordinary group gets one more consumer. In a group that reads a retry topic, one consumer is away for longer than its
/// session timeout.
///
/// If the storm has added partitions, each group gets one more consumer. Its leader may have computed the assignment
/// from older metadata than it has now, because a response was lost, or because it has come back as a static member
/// (`docs/findings/static-leader-misses-new-partitions.sh`). It then does not notice the new partitions. A static leader can
/// likewise miss a topic that it has regained the permission to describe.
pub(super) fn rebalance_commands(storm: &Storm, world: &World, now: Micros) -> Vec<(Micros, Command)> {
    // Also restart each consumer whose own producer has given up after a failed authentication.
    let mut commands = Vec::from_iter(
        super::permissions::restarts(world)
            .into_iter()
            .map(|restart| (now, restart)),
    );
    let adds_partitions = |(_, command): &(Micros, Command)| matches!(command.split().1, Command::AddPartitions(_));
    let may_hide_topic = |(_, command): &(Micros, Command)| super::permissions::may_hide_topic(command);
    let mut stuck = groups_with_unowned_partitions(world);
    for group in &storm.calm_setup.groups {
        let is_static = !group.consumer.instance_id.is_empty();
        if storm.faults.iter().any(adds_partitions) || is_static && storm.faults.iter().any(may_hide_topic) {
            commands.push((now, one_more(group.name(), world)));
        }
        if is_static && storm.faults.iter().any(may_hide_topic) {
            // The groups of its retry topics and its DLQ can have missed their topics too.
            let owns_nothing = |name: &String| {
                world
                    .consumers_of(name)
                    .all(|(_, consumer)| consumer.owned().len() == 0)
            };
            stuck.extend(
                group
                    .side_roles()
                    .into_iter()
                    .map(|role| group.name_for(role))
                    .filter(owns_nothing),
            );
        }
    }
    commands.extend(rebalance(stuck, world, now));
    commands
}

/// Returns timed commands for the groups that [`rebalance_commands`] itself has left with an unowned partition. A late
/// `crash-after` can kill a static member in the middle of that rebalance.
pub(super) fn second_rebalance_commands(world: &World, now: Micros) -> Vec<(Micros, Command)> {
    rebalance(groups_with_unowned_partitions(world), world, now)
}

/// Returns timed commands that make each group rebalance. An ordinary group gets one more consumer. In the group of a
/// retry topic or a DLQ, one consumer is down for twice its session timeout.
fn rebalance(groups: Vec<String>, world: &World, now: Micros) -> Vec<(Micros, Command)> {
    let mut commands = Vec::new();
    for group in groups {
        let side_consumer = world
            .consumer_apps_of(&group)
            .find(|(_, app)| app.role() != ConsumerRole::Main);
        let Some((number, app)) = side_consumer else {
            commands.push((now, one_more(&group, world)));
            continue;
        };
        let node = NodeId::Consumer(number);
        let back_at = now + 2 * app.consumer().config().session_timeout_us;
        let fault = |fault| Command::Process { node, fault };
        commands.extend([(now, fault(ProcessFault::Crash)), (back_at, fault(ProcessFault::Start))]);
    }
    commands
}

/// Returns a command that scales the group to one more consumer than it has ever had, because a fault can bring a
/// removed consumer back. Many more would only add load, and the total number of consumers is limited.
fn one_more(group: &str, world: &World) -> Command {
    let own = world
        .consumer_apps_of(group)
        .filter(|(_, app)| app.role() == ConsumerRole::Main);
    Command::Group {
        group: group.to_owned(),
        consumers: u8::try_from(own.count() + 1).unwrap_or(u8::MAX),
    }
}

fn is_static_and_cooperative(group: &str, world: &World) -> bool {
    world.consumers_of(group).any(|(_, consumer)| {
        let config = consumer.config();
        config.protocol == Protocol::Classic
            && !config.instance_id.is_empty()
            && config.strategies.iter().all(|strategy| strategy.is_cooperative())
    })
}

/// Whether the group is stable and a partition has no owner.
fn lacks_an_owner(group: &GroupView, world: &World) -> bool {
    let group_id = group.id.clone();
    let coordinator = group.coordinator.and_then(|broker| world.broker_of(broker));
    let group = coordinator.and_then(|broker| broker.coordinator().group(&group.id));
    let Some(group) = group.filter(|group| group.state() == GroupStateName::Stable) else {
        return false;
    };
    let is_assigned = |id| group.members().any(|(.., assigned)| assigned.contains(&id));
    let image = world.authoritative_image();
    // The first consumer's subscription stands for that of the group.
    let names = world
        .consumers_of(&group_id)
        .take(1)
        .flat_map(|(_, consumer)| &consumer.config().topics);
    let mut topics = names.filter_map(|name| image.topic(name));
    topics.any(|(topic, _)| image.partitions_of(topic).any(|(id, _)| !is_assigned(id)))
}

/// Whether a static member has returned since the group last became stable. Other group states do not count, because a
/// former coordinator may still change its own stale state of the group.
fn has_come_back(id: &str, world: &World) -> bool {
    let key = world.dictionary().find_key(id);
    let mut came_back = false;
    for event in world.trace().since(0) {
        match event.fact {
            Fact::GroupState {
                group,
                state: GroupStateName::Stable,
                ..
            } if group == key => came_back = false,
            Fact::StaticMemberReplaced { consumer, .. }
                if world.group_of(consumer).is_some_and(|group| **group == *id) =>
            {
                came_back = true;
            }
            _ => {}
        }
    }
    came_back
}
