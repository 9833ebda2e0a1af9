//! The menus of partitions and replicas: elections and reassignments.

use super::{Entry, Menu, MenuAction, act, entry};
use crate::destination::Destination;
use crate::process::ProcessStatus;
use crate::target::Target;
use partitura_engine::base::BrokerId;
use partitura_engine::command::ProcessFault;
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_engine::sim::{Command, Focus};
use partitura_format::shortened;

/// Builds the menu of the replica of partition `index` on `broker`. `None` if the topic has no such partition.
pub(super) fn replica_menu(index: u16, broker: BrokerId, view: &ClusterView) -> Option<Menu> {
    let partition = view.partitions.get(usize::from(index))?;
    let id = view.broker_ids.of(broker);
    let open = MenuAction::OpenView(Destination::ReplicaLog(index, broker));
    let mut entries = vec![entry(
        "Open its log",
        "Segments, indexes and transactions. Opens the view Log.",
        open,
    )];
    if partition.leader == Some(broker) {
        entries.push(entry(
            "Why does it lead?",
            "Shows the chain of causes.",
            MenuAction::WhyLeader(index),
        ));
    }
    let events = MenuAction::Events(Target::Replica(index, broker));
    entries.push(entry("Show events", "What happened to this replica.", events));
    Some(Menu {
        title: format!("P{index} on broker {id}"),
        entries,
    })
}

/// Builds the menu of partition `index`. `None` if the topic has no such partition.
pub(super) fn partition_menu(index: u16, view: &ClusterView, focus: Focus) -> Option<Menu> {
    let partition = view.partitions.iter().find(|partition| partition.index == index)?;
    let preferred_replicas_lead = view.partitions.iter().all(|p| p.leader == p.replicas.first().copied());
    let any_is_offline = view.partitions.iter().any(|p| p.leader.is_none());
    let mut entries = vec![
        entry(
            "Open its log",
            "Its records, one by one. Opens the view Log.",
            MenuAction::OpenView(Destination::PartitionLog(index)),
        ),
        entry(
            match partition.leader {
                Some(leader) => format!("Why does broker {} lead it?", view.broker_ids.of(leader)),
                None => "Why does it have no leader?".to_owned(),
            },
            "Shows the chain of causes.",
            MenuAction::WhyLeader(index),
        ),
        // The elections cover all partitions. `unless` disables an entry, and `rare` moves it into *More…*.
        act(Command::ElectLeaders { unclean: false })
            .unless(preferred_replicas_lead, "They lead already.")
            .rare(),
        act(Command::ElectLeaders { unclean: true })
            .unless(!any_is_offline, "All partitions have a leader.")
            .rare(),
    ];

    entries.extend(move_replica_entry(partition, view).map(Entry::rare));
    if let Some(leader) = view.brokers.iter().find(|broker| Some(broker.id) == partition.leader) {
        let crash = MenuAction::Act(Command::Process {
            node: leader.id.into(),
            fault: ProcessFault::Crash,
        });
        let note = format!("Kills broker {}.", view.broker_ids.of(leader.id));
        entries.push(entry("Crash its leader", note, crash).if_it_is_there(leader.process.into()));
    }
    if let Some((key, _)) = partition.top.first() {
        let key = focus.dictionary().key_text(*key);
        entries.push(entry(
            format!("Show where {} goes", shortened(key, 24)),
            "The key with the most records here. Opens the view Keys.",
            MenuAction::OpenView(Destination::Key(key.to_string())),
        ));
    }
    let events = MenuAction::Events(Target::Partition(index));
    entries.push(entry("Show events", "What happened to this partition.", events).rare());
    Some(Menu {
        title: format!("P{index}"),
        entries,
    })
}

/// Returns the entry that reassigns a replica to a running broker without one. It picks the first replica whose broker
/// is not healthy, or else the last. `None` if no broker can take it.
fn move_replica_entry(partition: &PartitionView, view: &ClusterView) -> Option<Entry> {
    let status = |id: BrokerId| {
        view.brokers
            .iter()
            .find(|b| b.id == id)
            .map(|b| ProcessStatus::from_broker(b, view))
    };
    let is_up = |id: BrokerId| status(id) == Some(ProcessStatus::Running);
    let replicas = &partition.replicas;
    let brokers = view.brokers.iter().map(|broker| broker.id);
    let from = replicas
        .iter()
        .copied()
        .find(|id| !is_up(*id))
        .or(replicas.last().copied())?;
    let to = brokers.into_iter().find(|id| is_up(*id) && !replicas.contains(id))?;
    let replicas = replicas.iter().map(|id| if *id == from { to } else { *id }).collect();
    Some(
        entry(
            format!(
                "Move a replica: broker {} → {}",
                view.broker_ids.of(from),
                view.broker_ids.of(to)
            ),
            "Reassignment: the new replica catches up first.",
            MenuAction::Act(Command::Reassign {
                partition: partition.index,
                replicas,
            }),
        )
        .unless(partition.reassigning, "It is being moved already."),
    )
}
