//! The menus of the parts around Kafka: a system, a region, the brokers as a whole, and a migration.

use super::{Entry, Menu, MenuAction, act, brokers, entry, process_entries};
use crate::process::ProcessStatus;
use crate::target::SystemPart;
use crate::views::DrawnView;
use partitura_engine::apps::application::MigrationStep;
use partitura_engine::base::{NodeId, System};
use partitura_engine::command::{ProcessFault, Region};
use partitura_engine::sim::{Command, World};
use partitura_format::capitalised;
use partitura_lesson::ViewId;

/// Builds the menu of a system part. `inside` is the view that shows the part in detail, if there is one.
#[must_use]
pub fn menu(part: SystemPart, inside: Option<ViewId>, world: &World) -> Menu {
    let (title, entries) = match part {
        SystemPart::System(system) => (capitalised(system.title()), system_entries(system, world)),
        SystemPart::Region(region) => (format!("Region {}", region.name()), region_entries(region, world)),
        SystemPart::Brokers => {
            let entries = [brokers::add_entry(world)]
                .into_iter()
                .chain(brokers::rolling_entries(world));
            ("All brokers".to_owned(), entries.collect())
        }
        SystemPart::Migration => ("The move to Kafka".to_owned(), migration_entries(world)),
    };
    let about = |view: ViewId| match DrawnView::of(view) {
        Some(drawn) if view.main_view() == ViewId::System => format!("{}.", drawn.about),
        _ => format!("Opens the view {}.", view.title()),
    };
    let look = inside.map(|view| entry("Look inside", about(view), MenuAction::OpenView(view.into())));
    Menu {
        title,
        entries: look.into_iter().chain(entries).collect(),
    }
}

/// Returns the entries that inject faults into an external system. Empty if it has no process that can fail.
fn system_entries(system: System, world: &World) -> Vec<Entry> {
    let node = NodeId::System(system);
    let mut entries = match system {
        // The model of Pulsar has no process, and supports no fault but the crash of a broker.
        System::Pulsar => {
            let crash = MenuAction::Act(Command::Process {
                node,
                fault: ProcessFault::Crash,
            });
            vec![entry("Crash its broker", "Another broker takes the topic over.", crash)]
        }
        _ if system.is_process() && world.process_of(node).is_some() => {
            // The entry for the crash needs no extra note.
            process_entries(node, ProcessStatus::of(node, world), "")
        }
        _ => Vec::new(),
    };
    // A service that writes to both a database and Kafka can crash between the two writes.
    if system == System::Service && world.database().is_some() {
        entries.push(act(Command::CrashBetween));
    }
    entries
}

fn region_entries(region: Region, world: &World) -> Vec<Entry> {
    let Some(own) = world.region(region) else {
        return Vec::new();
    };
    let is_up = (1..=own.setup().brokers).any(|number| own.is_alive(NodeId::Broker(number)));
    vec![
        act(Command::Region { region, is_up: !is_up }),
        act(Command::Failover(region)),
    ]
}

/// Returns an entry for each step of the migration from a message queue to Kafka, and marks the current one.
fn migration_entries(world: &World) -> Vec<Entry> {
    let current_step = world.migration().map(|(migration, _)| migration.step());
    let steps = [
        (
            "Only the queue",
            "Producers write only to the queue.",
            MigrationStep::Queue,
        ),
        (
            "Write to both",
            "Kafka's consumers read, without effects.",
            MigrationStep::Shadow,
        ),
        (
            "Switch to Kafka",
            "Kafka's consumers have the effects.",
            MigrationStep::Switched,
        ),
        ("Only Kafka", "Producers write only to Kafka.", MigrationStep::Kafka),
    ];
    let to_entry = |(label, note, step): (&str, &str, MigrationStep)| Entry {
        current: Some(step) == current_step,
        ..entry(label, note, MenuAction::Act(Command::Migration(step)))
    };
    steps.map(to_entry).into()
}
