//! The entries of a broker's menu for its power and its network, for the size of the cluster, and for a restart
//! of all brokers.

use super::{Entry, Menu, MenuAction, act, entry};
use crate::process::ProcessStatus;
use partitura_engine::base::{BrokerId, Limits, NodeId, NodeSet};
use partitura_engine::command::{ProcessFault, RackFault};
use partitura_engine::observe::{BrokerView, ClusterView};
use partitura_engine::setup::parse_action;
use partitura_engine::sim::{Command, Focus, ProcessState, World};
use partitura_engine::wire::{Acks, KafkaVersion, PartitionState};

/// Returns the entry that cuts the power of a broker's machine. If the broker has a rack, a second entry cuts or
/// restores the power of the rack.
pub(super) fn power_entries(broker: &BrokerView, view: &ClusterView) -> Vec<Entry> {
    let is_off = |broker: &BrokerView| matches!(broker.process, ProcessState::PoweredOff | ProcessState::Removed);
    let cut = act(Command::Process {
        node: broker.id.into(),
        fault: ProcessFault::PowerCut,
    });
    let of_rack = broker.rack.clone().map(|rack| {
        let mut mates = view.brokers.iter().filter(|other| other.rack == broker.rack);
        let fault = if mates.all(is_off) {
            RackFault::Start
        } else {
            RackFault::PowerCut
        };
        act(Command::Rack { rack, fault })
    });
    // `unless` disables the entry if the condition holds, and gives the reason.
    let cut = cut.unless(is_off(broker), "It is switched off already.");
    [cut].into_iter().chain(of_rack).collect()
}

/// Returns the entry that kills a leader while it has records that no follower has. `None` unless the broker is a
/// running leader. Also `None` in a run with real clients, in which no action can be scheduled for later.
pub(super) fn worst_moment_entry(broker: &BrokerView, view: &ClusterView, focus: Focus) -> Option<Entry> {
    let leads = view.partitions.iter().any(|one| one.leader == Some(broker.id));
    if !leads || broker.process != ProcessState::Running || focus.setup().serves_clients {
        return None;
    }
    let note = match focus.acks() {
        Acks::All => "Before its followers have its last records. With acks=all, none of these is acknowledged.",
        _ => "Before its followers have the records that it has just acknowledged.",
    };
    Some(entry(
        "Crash at the worst moment",
        note,
        MenuAction::CrashAtWorstMoment(broker.id),
    ))
}

/// Returns the entries for a rolling restart and a rolling upgrade of all brokers.
pub(super) fn rolling_entries(world: &World) -> [Entry; 2] {
    let is_under_way = world.rolling().is_some_and(|rolling| !rolling.is_done);
    [false, true].map(|is_upgrade| act(Command::Roll { is_upgrade }).unless(is_under_way, "One is under way already."))
}

/// Returns the entries that restart a process with another Kafka version, and finalize the upgrade. Empty if the run
/// does not simulate versions.
pub(super) fn version_entries(node: NodeId, world: &World) -> Vec<Entry> {
    if !world.uses_versions() {
        return Vec::new();
    }
    let is_other = |version: &KafkaVersion| world.version_of(node) != Some(*version);
    let restarts = KafkaVersion::ALL.into_iter().filter(is_other);
    let is_done = world.features().release() == KafkaVersion::V4_4.name();
    let finalize = act(Command::Finalize(KafkaVersion::V4_4)).unless(is_done, "It is finalized already.");
    let restarts = restarts.map(|version| act(Command::Restart { node, version }));
    restarts.chain([finalize]).collect()
}

/// Returns the entry that adds a broker to the running cluster.
pub(super) fn add_entry(world: &World) -> Entry {
    let is_full = world.first().view().brokers.len() >= Limits::MAX_BROKERS.into();
    act(Command::AddBroker(None)).unless(is_full, "A run can have no more brokers.")
}

/// Builds the submenu that cuts a broker off from the clients, or from one other broker.
pub(super) fn cut_menu(id: BrokerId, view: &ClusterView) -> Menu {
    let from = NodeSet::only(id.into());
    let cut = |label: String, note: &str, to: NodeSet| {
        let is_cut = view
            .cuts
            .iter()
            .any(|cut| [(from, to), (to, from)].contains(&(cut.from, cut.to)));
        let both_ways = true;
        entry(label, note, MenuAction::Act(Command::Cut { from, to, both_ways })).unless(is_cut, "It is cut already.")
    };
    // Parsing `p,c,s` gives the set of all clients. It includes those of other topics, and those that start later.
    let clients = match parse_action("cut:b1:p,c,s") {
        Ok(Command::Cut { to, .. }) => to,
        _ => NodeSet::default(),
    };
    let mut entries = vec![cut("The clients".to_owned(), "It still leads its partitions.", clients)];
    let others = view
        .brokers
        .iter()
        .filter(|other| other.id != id && other.process != ProcessState::Removed);
    entries.extend(others.map(|other| {
        let label = format!("Broker {}", view.broker_ids.of(other.id));
        cut(
            label,
            "These two cannot replicate from each other.",
            NodeSet::only(NodeId::from(other.id)),
        )
    }));
    entries.push(act(Command::Heal).unless(view.cuts.is_empty(), "Nothing is cut."));
    Menu {
        title: format!("Cut broker {} from", view.broker_ids.of(id)),
        entries,
    }
}

/// Returns the entries that inject faults into the remote store; empty if the brokers have none.
pub(super) fn store_entries(focus: &Focus) -> Vec<Entry> {
    /// The latency of a slow remote read, which is longer than a broker waits by default.
    const SLOW_US: u64 = 700_000;
    const FAST_US: u64 = 50_000;
    if !focus.setup().broker.has_remote_store {
        return Vec::new();
    }
    let store = focus.remote_store();
    let fault = if store.has_fault() {
        Command::StoreWorks
    } else {
        // `None` makes all kinds of call fail.
        Command::StoreFails(None)
    };
    let read_us = if store.read_us() < SLOW_US { SLOW_US } else { FAST_US };
    vec![act(fault), act(Command::SlowStore(read_us))]
}

/// Returns the entries that change the cluster's membership: add a broker, give `broker` its share of the topic, and
/// move its replicas away or, if it has none, remove it.
pub(super) fn membership_entries(broker: &BrokerView, view: &ClusterView, focus: Focus) -> Vec<Entry> {
    let works = |broker: &&BrokerView| ProcessStatus::from_broker(broker, view) == ProcessStatus::Running;
    let working: Vec<BrokerId> = view.brokers.iter().filter(works).map(|broker| broker.id).collect();
    let others: Vec<BrokerId> = working.iter().copied().filter(|id| *id != broker.id).collect();
    let partitions = || focus.authoritative_image().partitions.values();
    let max_replication_factor = partitions().map(|state| state.replicas.len()).max().unwrap_or(1);
    // Builds an entry that reassigns replicas over `brokers`. Each `unless` disables it if its condition holds.
    let reassign = |label, note, brokers: Vec<BrokerId>, command: fn(Vec<BrokerId>) -> Command| {
        let are_too_few = brokers.len() < max_replication_factor;
        entry(label, note, MenuAction::Act(command(brokers)))
            .unless(are_too_few, "Too few brokers are left for the replicas. Add one first.")
            .unless(
                partitions().any(PartitionState::is_reassigning),
                "Replicas are being moved already.",
            )
    };

    let mut entries = vec![add_entry(&focus)];
    let has_share = view.partitions.iter().any(|row| row.replicas.contains(&broker.id));
    if !has_share && working.contains(&broker.id) {
        let note = "Reassigns the topic over all brokers that work.";
        entries.push(reassign(
            "Give it a share of the topic",
            note,
            working,
            Command::ReassignTopic,
        ));
    }
    let has_replicas = partitions().any(|state| state.replicas.contains(&broker.id));
    entries.push(if has_replicas {
        let note = "Reassigns all topics over the other brokers. Then it can be removed.";
        reassign("Move its replicas away", note, others, Command::ReassignAll)
    } else {
        act(Command::RemoveBroker(broker.id)).unless(
            focus.why_not_removable(broker.id).is_some(),
            "It is a controller or the last broker, or has left.",
        )
    });
    entries
}
