//! Finds groups at their coordinators.

use crate::call::Call;
use crate::hash_order::sorted;
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::BrokerId;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::server::broker::Broker;
use partitura_engine::server::coordinator::{Group, OFFSETS_TOPIC, partition_of};
use partitura_engine::server::share::ShareGroup;
use partitura_engine::sim::World;
use partitura_engine::wire::AdminApi;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum GroupKind {
    Consumer,
    Share,
}

impl GroupKind {
    pub(super) fn word(self) -> &'static str {
        if self == Self::Share { "share" } else { "consumer" }
    }
}

fn brokers(world: &World) -> impl Iterator<Item = &Broker> {
    (1..=world.setup().brokers).filter_map(|number| world.running_broker(BrokerId(number)))
}

pub(super) fn consumer_group<'w>(world: &'w World, name: &str) -> Option<&'w Group> {
    brokers(world)
        .filter(|broker| broker.coordinates(name))
        .find_map(|broker| broker.coordinator().group(name))
}

/// Returns a share group from its coordinator. Returns `None` if it is not found there, even if its offsets are known.
pub(super) fn share_group<'w>(world: &'w World, name: &str) -> Option<&'w ShareGroup> {
    brokers(world)
        .filter(|broker| broker.coordinates(name))
        .find_map(|broker| broker.coordinator().share_group(name))
}

/// Returns the sorted names of all groups of one kind.
fn names_of(world: &World, kind: GroupKind) -> Vec<String> {
    let mut names = Vec::new();
    for coordinator in brokers(world).map(Broker::coordinator) {
        names.extend(coordinator.groups().map(|group| group.id().to_string()));
        names.extend(coordinator.share_groups().map(|group| group.id().to_string()));
    }
    names.extend(world.share_states().groups().map(ToString::to_string));
    names.retain(|name| state(world, name, kind).is_some());
    sorted(names)
}

/// The names of the groups of this kind that the user may see.
pub(super) fn listed(call: &Call, kind: GroupKind) -> Vec<String> {
    let mut names = names_of(call.world(), kind);
    names.retain(|name| call.may(AdminApi::ListAllGroups, "") || call.may(AdminApi::DescribeGroups, name));
    names
}

/// Returns the names of all consumer groups and share groups.
pub(crate) fn group_names(world: &World) -> Vec<String> {
    [names_of(world, GroupKind::Consumer), names_of(world, GroupKind::Share)].concat()
}

/// Returns the state of a group, such as `Stable`, or `None` if no group of that kind has this name.
pub(super) fn state(world: &World, name: &str, kind: GroupKind) -> Option<&'static str> {
    match kind {
        GroupKind::Consumer => Some(consumer_group(world, name)?.state().name()),
        GroupKind::Share if share_group(world, name).is_some_and(|group| !group.members().is_empty()) => Some("Stable"),
        GroupKind::Share => world.is_share_group(name).then_some("Empty"),
    }
}

/// Returns the `GroupIdNotFoundException` for a group that does not exist or is of the other kind.
pub(super) fn not_found(world: &World, name: &str, kind: GroupKind) -> Stop {
    let message = match group_names(world).iter().any(|other| other == name) {
        true => format!("Group {name} is not a {} group.", kind.word()),
        false => format!("Group {name} not found."),
    };
    JavaException::api("GroupIdNotFound", &message).in_future().into()
}

/// Returns the broker that coordinates a group, or `None` if no running broker does.
pub(super) fn coordinator(call: &Call, name: &str) -> Option<BrokerId> {
    let leader = call.image().leader(partition_of(name, OFFSETS_TOPIC, call.image())?)?;
    call.world().running_broker(leader)?.coordinates(name).then_some(leader)
}

/// Returns the coordinator of a group, or waits for one. The first FindCoordinator request makes the cluster create
/// `__consumer_offsets`.
pub(super) fn find_coordinator(call: &mut Call, name: &str, kind: GroupKind) -> Outcome<BrokerId> {
    if name.is_empty() {
        let message = "`ConsumerGroupDescribe` request for group id  failed due to unexpected error INVALID_GROUP_ID.";
        call.log_of_admin(message, "DescribeConsumerGroupsHandler");
        return Err(JavaException::api("InvalidGroupId", "The group id is invalid.")
            .in_future()
            .into());
    }
    // This runs again while the tool waits, so the request is only sent if no admin call is in flight.
    if call.image().topic(OFFSETS_TOPIC).is_none() && !call.world().is_admin_busy() {
        call.admin(AdminCall::FindCoordinator, name, Fields::default())?;
    }
    coordinator(call, name).ok_or_else(|| Stop::Wait {
        why: format!("The group {name} has no coordinator that runs."),
        call: match kind {
            GroupKind::Consumer => "describeConsumerGroups(api=FIND_COORDINATOR)",
            GroupKind::Share => "describeShareGroups(api=FIND_COORDINATOR)",
        },
    })
}

/// Formats the coordinator of a group for a table, as in `localhost:9092  (1)`. Empty if there is none.
pub(super) fn coordinator_cell(call: &Call, name: &str) -> String {
    let cell = |broker| format!("{}  ({})", Call::address(broker), call.id(broker));
    coordinator(call, name).map_or_default(cell)
}
