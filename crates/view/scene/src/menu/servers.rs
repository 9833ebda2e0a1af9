//! The menus of brokers and controllers.

use super::{Entry, Menu, MenuAction, Submenu, act, brokers, cut_entry, entry, process_entries};
use crate::target::Target;
use partitura_engine::base::{BrokerId, NodeId, NodeSet};
use partitura_engine::command::ProcessFault;
use partitura_engine::observe::{BrokerView, ClusterView};
use partitura_engine::sim::{Command, Focus, ProcessState};
use partitura_format::grouped;
use partitura_lesson::ViewId;
use partitura_run::derived::symptom::is_cut_off;

/// Builds the menu of a broker, with the faults of its process and its network first. `None` if it is not in `view`.
pub(super) fn broker_menu(id: BrokerId, view: &ClusterView, focus: Focus) -> Option<Menu> {
    let broker = view.brokers.iter().find(|broker| broker.id == id)?;
    let node = NodeId::from(id);
    let crash_note = match broker.controller {
        Some(_) => "The controller in the same process dies, too.",
        None => "The controller only notices missing heartbeats.",
    };
    let mut entries = process_entries(node, broker.process.into(), crash_note);
    entries.extend(brokers::worst_moment_entry(broker, view, focus));
    entries.push(cut_entry(node, is_cut_off(view, id)));
    let cut = MenuAction::More(Submenu::Cut(id));
    entries.push(entry("Cut it only from…", "The clients, or one other broker.", cut).rare());
    // Only a run that serves real clients has this fault.
    if focus.setup().serves_clients {
        let note = "The next write of each real client is stored, but its connection breaks before the answer.";
        entries.push(entry("Lose an answer", note, MenuAction::Act(Command::LoseAnswer)));
    }
    entries.extend(rare_broker_entries(broker, view, focus).into_iter().map(Entry::rare));
    Some(Menu {
        title: format!("Broker {}", view.broker_ids.of(id)),
        entries,
    })
}

/// Returns the entries for a broker's disk and machine, and for the cluster as a whole.
fn rare_broker_entries(broker: &BrokerView, view: &ClusterView, focus: Focus) -> Vec<Entry> {
    let id = broker.id;
    let node = NodeId::from(id);
    let slow_bytes_per_s = slow_disk(focus);
    let mut entries = Vec::new();
    let limit_disk = |bytes_per_s| Command::SlowDisk {
        broker: id,
        bytes_per_s,
    };
    // The entry removes the limit of a disk that has one, and otherwise sets one.
    entries.push(match broker.disk_bytes_per_s {
        Some(_) => act(limit_disk(None)),
        None => entry(
            "Slow the disk",
            format!("To {} bytes/s: a quarter of what arrives.", grouped(slow_bytes_per_s)),
            MenuAction::Act(limit_disk(Some(slow_bytes_per_s))),
        ),
    });
    let destroy = act(Command::Process {
        node,
        fault: ProcessFault::LoseDisk,
    });
    entries.push(destroy.unless(broker.process == ProcessState::DiskLost, "It is gone already."));
    entries.extend(brokers::power_entries(broker, view));
    entries.extend(brokers::store_entries(&focus));
    entries.extend(brokers::membership_entries(broker, view, focus));
    entries.extend(brokers::rolling_entries(&focus));
    entries.extend(brokers::version_entries(node, &focus));
    entries.push(entry(
        "Show the disks",
        "What each broker has in memory and on its disk. Opens the view Disks.",
        MenuAction::OpenView(ViewId::Disks.into()),
    ));
    entries.push(entry(
        "Show events",
        "What happened at this broker.",
        MenuAction::Events(Target::Broker(id)),
    ));
    entries
}

/// A quarter of the average write load of a broker's disk, in bytes per second.
fn slow_disk(focus: Focus) -> u64 {
    /// Approximate overhead of a record beside its value, in bytes.
    const OVERHEAD_BYTES: u64 = 40;
    let setup = focus.setup();
    let replication_factor = u64::from(focus.topic().replication_factor);
    let cluster_bytes_per_s =
        u64::from(focus.rate()) * (u64::from(focus.topic().workload.value_bytes) + OVERHEAD_BYTES) * replication_factor;
    (cluster_bytes_per_s / u64::from(setup.brokers.max(1)) / 4).clamp(1_000, 10_000_000)
}

/// Builds the menu of the controller `number`. `None` if it is not in `view`.
pub(super) fn controller_menu(number: u8, view: &ClusterView, focus: Focus) -> Option<Menu> {
    let controller = view.controllers.iter().find(|controller| controller.number == number)?;
    let node = NodeId::Controller(number);
    let mut entries = process_entries(
        node,
        controller.process.into(),
        "The others can replace it while they are a majority.",
    );
    let is_cut = view
        .cuts
        .iter()
        .any(|cut| cut.from == NodeSet::only(node) || cut.to == NodeSet::only(node));
    entries.push(cut_entry(node, is_cut));
    entries.extend(brokers::version_entries(node, &focus));
    let events = MenuAction::Events(Target::Controller(number));
    entries.push(entry("Show events", "What happened at this controller.", events));
    Some(Menu {
        title: format!("Controller {number}"),
        entries,
    })
}
