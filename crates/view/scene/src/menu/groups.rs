//! Menus of consumers and groups: process faults, calls by the application, and administrative commands.

use super::failures::policy_entry;
use super::{Entry, Menu, MenuAction, Submenu, act, entry};
use crate::process::ProcessStatus;
use crate::real_clients::{LONG_NAME, client_name};
use crate::target::Target;
use partitura_engine::base::NodeId;
use partitura_engine::client::consumer::Protocol;
use partitura_engine::command::ProcessFault;
use partitura_engine::observe::{ClusterView, ConsumerView, GroupView, PartitionProgress, PartitionView};
use partitura_engine::setup::{Limits, Setup};
use partitura_engine::sim::{Command, Focus, ProcessState};
use partitura_engine::wire::{OffsetSpec, ResetTo, SeekTo};
use partitura_format::{compact_down, grouped};
use partitura_lesson::ViewId;

const HAS_MEMBERS: &str =
    "The group has members. Close all consumers first. A crashed one counts until session.timeout.ms is over.";
/// A short form of `HAS_MEMBERS`, for the menu entries below the first one.
const HAS_MEMBERS_TOO: &str = "The group has members.";
const NOT_EMPTY: &str = "Only an empty group can be deleted.";

/// Builds the menu of the consumer with the number `wanted`; `None` if it is not in `view`. An action and its opposite,
/// such as pause and resume, take the same place in the menu.
pub(super) fn consumer_menu(wanted: u8, view: &ClusterView, focus: Focus) -> Option<Menu> {
    let consumer = view
        .consumers
        .iter()
        .find(|consumer| consumer.node.number() == wanted)?;
    // Only a real client has a `client_id` in the view.
    if let Some(client_id) = &consumer.client_id {
        let note = "It is your own process: stop it there.";
        return Some(Menu {
            title: format!("Real client {}", client_name(&focus, client_id, LONG_NAME)),
            entries: vec![entry(
                "Show its group",
                note,
                MenuAction::OpenView(ViewId::Groups.into()),
            )],
        });
    }

    let node = NodeId::Consumer(wanted);
    let status = ProcessStatus::from_consumer(consumer);
    let instance_id = instance(consumer, view);
    let fault = |fault| Command::Process { node, fault };
    let crash_or_start = if status.is_gone() {
        let note = match &instance_id {
            Some(instance_id) => {
                format!("It keeps group.instance.id {instance_id}. Within session.timeout.ms it is the same member.")
            }
            None => "It joins as a new member, and the group rebalances.".to_owned(),
        };
        entry("Start again", note, MenuAction::Act(fault(ProcessFault::Start)))
    } else {
        act(fault(ProcessFault::Crash)).also("Other consumers read again what it has not committed.")
    };
    let leave_note = if instance_id.is_some() {
        "close(): it commits. A static member keeps its partitions for a while."
    } else if stays_after_close(focus) {
        "close(): it commits. Kafka Streams does not leave, so the group waits for session.timeout.ms."
    } else {
        "close(): it commits and leaves. The group rebalances at once."
    };
    let pause_or_resume = if status == ProcessStatus::Paused {
        act(fault(ProcessFault::Resume))
    } else {
        let note = "The whole process stops. After session.timeout.ms the group removes it.";
        entry(
            "Pause (no heartbeats)",
            note,
            MenuAction::Act(fault(ProcessFault::Pause)),
        )
    };

    // `if_it_runs` disables an entry while the process is paused or gone, and `if_it_is_there` only while it is gone.
    // `rare` moves an entry into the submenu *More…*.
    let if_running = |entry: Entry| entry.if_it_runs(status);
    let mut entries = vec![
        crash_or_start,
        if_running(entry(
            "Leave cleanly",
            leave_note,
            MenuAction::Act(fault(ProcessFault::Stop)),
        )),
        pause_or_resume.if_it_is_there(status),
        if_running(act(Command::Stall {
            consumer: wanted,
            stalled: !consumer.stalled,
        })),
        if_running(slow(wanted, consumer.slow_us, focus)),
    ];
    let note = "seek(): it continues at another offset. Its next commit stores that.";
    let owns_nothing = consumer.owned.is_empty();
    entries.push(
        if_running(entry("Seek…", note, MenuAction::More(Submenu::Seek(wanted))))
            // A consumer that is gone keeps that as the reason why the entry is disabled.
            .unless(owns_nothing && !status.is_gone(), "No partitions.")
            .rare(),
    );
    let events = MenuAction::Events(Target::Consumer(wanted));
    entries.push(entry("Show events", "What happened at this consumer.", events).rare());
    Some(Menu {
        title: format!("Consumer {wanted}"),
        entries,
    })
}

/// The consumer's `group.instance.id`, as the group coordinator knows it.
fn instance(consumer: &ConsumerView, view: &ClusterView) -> Option<String> {
    let members = &view.group.member_list;
    let member = members
        .iter()
        .find(|member| member.consumer == consumer.node.number())?;
    member.instance_id.as_ref().map(ToString::to_string)
}

/// Whether the group's consumers are those of Kafka Streams, which by default send no LeaveGroup.
fn stays_after_close(focus: Focus) -> bool {
    let group = focus.group();
    let stream = &group.application.stream;
    stream.is_kafka_streams() && !stream.leaves_on_close && group.consumer.protocol == Protocol::Classic
}

/// Returns the entry that makes processing ten times slower, at least 200 ms per record, or restores the usual speed.
fn slow(consumer: u8, slow_us: Option<u64>, focus: Focus) -> Entry {
    let usual_us = focus.group().application.processing_us;
    let processing_us = match slow_us {
        Some(_) => None,
        None => Some((usual_us * 10).clamp(200_000, 60_000_000)),
    };
    act(Command::Slow {
        consumer,
        processing_us,
    })
}

/// Builds the submenu of the offsets to which a consumer can seek. `None` if the consumer is not in `view`.
pub(super) fn seek_menu(consumer: u8, view: &ClusterView) -> Option<Menu> {
    let owner = view.consumers.iter().find(|one| one.node.number() == consumer)?;
    let seek = |to| Command::Seek { consumer, to };
    let mut entries = vec![act(seek(SeekTo::Earliest)), act(seek(SeekTo::Latest))];
    let owned = view
        .group
        .partitions
        .iter()
        .filter(|row| row.owner == Some(owner.node.number()));
    for (partition, next) in owned.filter_map(|row| Some((row.partition, row.next?))).take(MAX_ROWS) {
        let offset = next.saturating_sub(10);
        entries.push(entry(
            format!("Ten records back in P{partition}"),
            format!("seek(P{partition}, {}): it processes them again.", grouped(offset.0)),
            MenuAction::Act(seek(SeekTo::Offset { partition, offset })),
        ));
    }
    Some(Menu {
        title: format!("Consumer {consumer}: seek"),
        entries,
    })
}

/// Maximum number of partitions in a menu.
const MAX_ROWS: usize = 6;

/// The menu of the group on the screen.
pub(super) fn group_menu(view: &ClusterView, focus: Focus) -> Menu {
    let group = &view.group;
    let is_staying = |consumer: &&ConsumerView| consumer.process != ProcessState::ShuttingDown;
    let count = u8::try_from(view.consumers.iter().filter(is_staying).count()).unwrap_or(u8::MAX);
    let mut entries = Vec::new();
    let others = view.groups.iter().filter(|other| other.id != group.id);
    entries.extend(others.map(|other| {
        entry(
            format!("Show {}", other.id),
            group_summary(other),
            MenuAction::ShowGroup(other.id.clone()),
        )
    }));
    // The action that gives the group this number of consumers. Any group but the one in focus must be named.
    let resize = |consumers| match *group.id == *focus.group().consumer.group {
        true => MenuAction::Act(Command::Consumers(consumers)),
        false => MenuAction::Act(Command::Group {
            group: group.id.clone(),
            consumers,
        }),
    };
    // `unless` disables an entry if its condition holds, and `rare` moves it into the submenu *More…*.
    entries.extend([
        entry(
            "Add a consumer",
            "It joins, and the group rebalances.",
            resize(count.saturating_add(1)),
        )
        .unless(
            focus.wanted_consumers() >= Limits::MAX_CONSUMERS.into(),
            "The run has as many consumers as it can have.",
        ),
        entry(
            "Remove a consumer",
            "The last one commits and leaves.",
            resize(count.saturating_sub(1)),
        )
        .unless(count == 0, "It has no consumers."),
        entry(
            "Close all consumers",
            "Then the group is empty, and you can reset its offsets.",
            resize(0),
        )
        .unless(count == 0, "It has no consumers."),
        new_group(focus.setup()),
        entry(
            "Reset offsets…",
            "kafka-consumer-groups --reset-offsets: earliest, latest, a time or an offset.",
            MenuAction::More(Submenu::Reset),
        ),
        policy_entry().rare(),
        act(Command::DeleteGroup {
            group: group.id.clone(),
        })
        .unless(group.state != "Empty", NOT_EMPTY)
        .rare(),
        entry(
            "Show events",
            "What happened in the group.",
            MenuAction::Events(Target::Group),
        )
        .rare(),
    ]);
    entries.extend(details().map(Entry::rare));
    Menu {
        title: format!("Group {}", group.id),
        entries,
    }
}

/// Returns the entries that open the views with more detail about a group.
fn details() -> [Entry; 2] {
    let open = |view: ViewId, note| entry(view.title(), note, MenuAction::OpenView(view.into()));
    [
        Entry {
            heading: Some("Look inside"),
            ..open(
                ViewId::Groups,
                "Who owned which partition, and what each rebalance cost.",
            )
        },
        open(ViewId::Clients, "Quotas, transactional ids, and traffic between zones."),
    ]
}

/// The group's state, such as `Stable, consumers: 2, lag: 12`.
fn group_summary(group: &GroupView) -> String {
    let state = if group.state.is_empty() {
        "Not yet known"
    } else {
        group.state
    };
    let lag = PartitionProgress::total_committed_lag(&group.partitions);
    format!(
        "{state}, consumers: {}, committed lag: {}.",
        group.members,
        grouped(lag)
    )
}

/// Returns the entry that adds a consumer group, which reads all records independently of the others.
fn new_group(setup: &Setup) -> Entry {
    const NAMES: [&str; 6] = ["billing", "audit", "search", "alerts", "reports", "archive"];
    let free = NAMES.into_iter().find(|name| !setup.has_group_called(name));
    let name = free.map_or_else(|| setup.spare_group_name("more"), str::to_owned);
    let act = MenuAction::Act(Command::Group {
        group: name.clone(),
        consumers: 1,
    });
    let note = "One consumer. It reads the same records, with its own offsets.";
    let full = setup.groups.len() >= Limits::MAX_GROUPS;
    entry(format!("Add group {name}"), note, act).unless(full, "No more groups are possible.")
}

/// Builds the submenu of the offsets to which the selected group can be reset.
pub(super) fn reset_menu(view: &ClusterView) -> Menu {
    let group = &view.group.id;
    let reset_all = |spec, why_disabled| {
        let group = group.clone();
        let to = ResetTo::All(spec);
        act(Command::ResetOffsets { group, to }).unless(view.group.members > 0, why_disabled)
    };
    // Offsets can be reset only while the group is empty. The first entry explains that, and the others keep it short.
    let mut entries = vec![
        reset_all(OffsetSpec::Earliest, HAS_MEMBERS),
        reset_all(OffsetSpec::Latest, HAS_MEMBERS_TOO),
    ];
    for seconds in [10, 60] {
        let since = view.now_us.saturating_sub(seconds * 1_000_000);
        let title = format!("To a time: {seconds} s ago");
        let note = "Each partition starts at its first record since then.".to_owned();
        entries.push(reset(view, &title, note, ResetTo::All(OffsetSpec::Timestamp(since))));
    }
    for row in view.partitions.iter().take(MAX_ROWS) {
        // Each partition with lag gets an entry that skips one record.
        entries.extend(skip(row, view));
    }
    Menu {
        title: format!("Reset offsets of {group}"),
        entries,
    }
}

/// Returns the entry that moves the committed offset past one record, such as a poison pill. `None` if there is no lag
/// or no committed offset.
fn skip(row: &PartitionView, view: &ClusterView) -> Option<Entry> {
    let partition = row.index;
    let lag_after = row.progress.committed_lag?.offsets().checked_sub(1)?;
    let offset = row.progress.committed? + 1;
    let title = format!("P{partition} to offset {}", grouped(offset.0));
    let note = format!("One record is skipped, committed lag {}.", compact_down(lag_after));
    Some(reset(view, &title, note, ResetTo::Offset { partition, offset }))
}

fn reset(view: &ClusterView, title: &str, note: String, to: ResetTo) -> Entry {
    let group = view.group.id.clone();
    let act = MenuAction::Act(Command::ResetOffsets { group, to });
    entry(title, note, act).unless(view.group.members > 0, HAS_MEMBERS_TOO)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::menu::menu_of;
    use partitura_engine::setup::Setup;
    use partitura_engine::sim::World;

    fn world() -> World {
        let mut world = World::new(&Setup::new(7, "worldcup"));
        world.run_until(3_000_000);
        world
    }

    fn labels(menu: &Menu) -> Vec<(&str, bool)> {
        let entries = menu.entries.iter();
        entries
            .map(|entry| (entry.label.as_str(), entry.refused.is_none()))
            .collect()
    }

    #[test]
    fn a_consumer_fault_and_its_opposite_share_one_menu_entry() {
        let world = world();
        let mut view = world.first().view();
        let menu = |view: &ClusterView| menu_of(Target::Consumer(1), view, world.first()).expect("a menu");
        let names =
            |view: &ClusterView| -> Vec<String> { menu(view).entries.into_iter().map(|entry| entry.label).collect() };
        assert_eq!(
            names(&view),
            [
                "Crash",
                "Leave cleanly",
                "Pause (no heartbeats)",
                "Stall (no poll)",
                "Slow down: 200 ms per record",
                "Seek…",
                "Show events"
            ]
        );
        (view.consumers[0].stalled, view.consumers[0].slow_us) = (true, Some(200_000));
        assert_eq!(names(&view)[3..5], ["Resume the application", "Restore its speed"]);
        view.consumers[0].process = ProcessState::Paused;
        assert_eq!(names(&view)[2], "Resume");
        view.consumers[0].process = ProcessState::Crashed;
        let crashed = menu(&view);
        assert_eq!(
            labels(&crashed)[..3],
            [
                ("Start again", true),
                ("Leave cleanly", false),
                ("Pause (no heartbeats)", false)
            ]
        );
    }

    #[test]
    fn offsets_can_be_reset_only_while_the_group_is_empty() {
        let world = world();
        let mut view = world.first().view();
        let menu = reset_menu(&view);
        assert_eq!(menu.entries[0].refused, Some(HAS_MEMBERS));
        assert!(menu.entries.iter().all(|entry| entry.refused.is_some()));
        view.group.members = 0;
        let menu = reset_menu(&view);
        assert_eq!(labels(&menu)[..2], [("To earliest", true), ("To latest", true)]);
        let MenuAction::Act(Command::ResetOffsets { group, to }) = &menu.entries[2].does else {
            panic!("a reset")
        };
        assert_eq!(
            (group.as_str(), *to),
            ("readers", ResetTo::All(OffsetSpec::Timestamp(0)))
        );
    }

    #[test]
    fn the_group_menu_adds_and_removes_a_consumer_and_adds_a_group() {
        let world = world();
        let view = world.first().view();
        let menu = menu_of(Target::Group, &view, world.first()).expect("a menu");
        let acts: Vec<&MenuAction> = menu.entries.iter().map(|entry| &entry.does).collect();
        assert_eq!(*acts[0], MenuAction::Act(Command::Consumers(4)));
        assert_eq!(*acts[1], MenuAction::Act(Command::Consumers(2)));
        assert_eq!(*acts[2], MenuAction::Act(Command::Consumers(0)));
        assert_eq!(menu.entries[3].label, "Add group billing");
    }
}
