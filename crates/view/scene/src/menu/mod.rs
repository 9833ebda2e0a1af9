//! Menus and their entries. [`menu_of`] chooses the menu for an element of the picture.

mod brokers;
mod failures;
mod groups;
mod lessons;
pub mod more;
mod partitions;
pub mod parts;
mod permissions;
mod servers;
#[cfg(test)]
mod tests;

pub use lessons::lessons;

use crate::destination::Destination;
use crate::process::ProcessStatus;
use crate::target::Target;
use partitions::{partition_menu, replica_menu};
use partitura_engine::base::{BrokerId, NodeId, NodeSet};
use partitura_engine::command::ProcessFault;
use partitura_engine::observe::ClusterView;
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Focus};
use partitura_lesson::ViewId;
use servers::{broker_menu, controller_menu};

/// A menu with a heading and entries.
#[derive(Debug, Clone, PartialEq)]
pub struct Menu {
    /// The heading of the menu.
    pub title: String,
    /// The entries in display order.
    pub entries: Vec<Entry>,
}

/// An entry of a menu.
#[derive(Debug, Clone, PartialEq)]
pub struct Entry {
    /// The name of the action.
    pub label: String,
    /// The effect of the action, in one line.
    pub note: String,
    /// The reason why the entry is disabled, if it is.
    pub refused: Option<&'static str>,
    /// Whether the entry stands for the item that is open now.
    pub current: bool,
    /// Whether the entry is under *More…* in the menu of a picture's element.
    pub is_rare: bool,
    /// The heading above the entry, if it starts a section.
    pub heading: Option<&'static str>,
    /// The action that the page carries out.
    pub does: MenuAction,
}

/// The action of an entry.
#[derive(Debug, Clone, PartialEq)]
pub enum MenuAction {
    /// Applies a command to the run.
    Act(Command),
    /// Gives a setting this value.
    Set(&'static Setting, &'static str),
    /// Cuts a broker off from its followers, and kills it a moment later.
    CrashAtWorstMoment(BrokerId),
    /// Shows the events that concern an element.
    Events(Target),
    /// Explains why the partition has its current leader.
    WhyLeader(u16),
    /// Opens a view, optionally at a specific element.
    OpenView(Destination),
    /// Replaces the menu with a submenu.
    More(Submenu),
    /// Presents, prints or exports the run.
    MoreEntry(crate::menu::more::MoreEntry),
    /// Shows a group beside the partitions.
    ShowGroup(String),
    /// Goes to the page with that fragment.
    Visit(&'static str),
    /// Opens the scenario with that id.
    Open(&'static str),
    /// Starts a comparison with a second run: the trial with this title, or an identical run if `None`.
    Compare(Option<String>),
    /// Opens the search.
    Search,
    /// Asks for a scenario file.
    File,
    /// Opens a file that was opened before, by its name.
    Reopen(String),
    /// Opens the editor with the user's own lesson.
    WriteLesson,
    /// Opens the editor with a copy of the open lesson.
    EditCopy,
}

/// A submenu.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Submenu {
    /// The positions to which a consumer can seek.
    Seek(u8),
    /// The offsets to which the selected group can be reset.
    Reset,
    /// The failure policies that the selected group can have.
    FailurePolicy,
    /// The nodes from which a broker can be cut.
    Cut(BrokerId),
    /// The rare entries of an element's menu.
    Rare(Target),
}

/// An entry that is enabled, and has no heading.
pub fn entry(label: impl Into<String>, note: impl Into<String>, does: MenuAction) -> Entry {
    Entry {
        label: label.into(),
        note: note.into(),
        refused: None,
        current: false,
        is_rare: false,
        heading: None,
        does,
    }
}

/// An entry that applies a command, with the command's label and hint.
pub(super) fn act(command: Command) -> Entry {
    let (label, hint) = command.button();
    entry(label, hint, MenuAction::Act(command))
}

impl Menu {
    /// Replaces the rare entries by *More…*, which leads to them. `target` is the element that has this menu.
    #[must_use]
    pub fn shortened(mut self, target: Target) -> Self {
        if self.entries.iter().any(|entry| entry.is_rare) {
            self.entries.retain(|entry| !entry.is_rare);
            self.entries
                .push(entry("More…", "", MenuAction::More(Submenu::Rare(target))));
        }
        self
    }
}

impl Entry {
    /// Moves the entry under *More…*.
    pub(super) fn rare(self) -> Self {
        Self { is_rare: true, ..self }
    }

    /// Appends a sentence to the entry's note.
    pub(super) fn also(mut self, sentence: &str) -> Self {
        self.note = format!("{} {sentence}", self.note).trim_end().to_owned();
        self
    }

    /// Disables the entry while the process is paused or gone.
    pub(super) fn if_it_runs(self, status: ProcessStatus) -> Self {
        Self {
            refused: status.refusal().or(self.refused),
            ..self
        }
    }

    /// Disables the entry while the process is gone.
    pub(super) fn if_it_is_there(self, status: ProcessStatus) -> Self {
        if status.is_gone() {
            self.if_it_runs(status)
        } else {
            self
        }
    }

    /// Disables the entry if `refused`, with `why` as the reason. This replaces an earlier reason.
    pub(super) fn unless(self, refused: bool, why: &'static str) -> Self {
        Self {
            refused: if refused { Some(why) } else { self.refused },
            ..self
        }
    }
}

/// The menu of an element of the picture. `None` if it has no actions.
#[must_use]
pub fn menu_of(target: Target, view: &ClusterView, focus: Focus) -> Option<Menu> {
    match target {
        Target::Broker(id) => broker_menu(id, view, focus),
        Target::Controller(number) => controller_menu(number, view, focus),
        Target::Partition(index) => partition_menu(index, view, focus),
        Target::Replica(index, broker) => replica_menu(index, broker, view),
        Target::Consumer(number) => groups::consumer_menu(number, view, focus),
        Target::Group => Some(groups::group_menu(view, focus)),
        Target::RetryTopic | Target::DeadLetterQueue => Some(failures::failed_records_menu(focus)),
        Target::Producers => Some(producers_menu(view, focus)),
        Target::System(part, inside) => Some(parts::menu(part, inside, focus.world())),
        Target::Permission(place) => permissions::menu(place, focus.world()),
        _ => None,
    }
}

/// Builds the menu of the shown topic's producers. Each simulated producer gets an entry that crashes or starts it.
fn producers_menu(view: &ClusterView, focus: Focus) -> Menu {
    let keys = MenuAction::OpenView(ViewId::Keys.into());
    let events = MenuAction::Events(Target::Producers);
    let mut entries = vec![
        entry(
            "Show their keys",
            "The partition of each key. Opens the view Keys.",
            keys,
        ),
        entry("Show events", "What happened at the producers.", events),
    ];
    // Real clients are not ours to kill.
    let simulated = view.producers.iter().map(|producer| producer.node);
    for node in simulated.filter(|node| matches!(node, NodeId::Producer(_))) {
        let (fault, note) = match focus.is_alive(node) {
            true => (ProcessFault::Crash, "kill -9. The records in its buffer die with it."),
            false => (ProcessFault::Start, "It starts with an empty buffer."),
        };
        let command = Command::Process { node, fault };
        let (verb, _hint) = command.button();
        let label = format!("{verb} producer {}", node.number());
        entries.push(entry(label, note, MenuAction::Act(command)).rare());
    }
    Menu {
        title: "Producers".to_owned(),
        entries,
    }
}

/// Builds the submenu `sub`. `None` if it is for a consumer that is not in `view`.
#[must_use]
pub fn more(sub: Submenu, view: &ClusterView, focus: Focus) -> Option<Menu> {
    match sub {
        Submenu::Seek(consumer) => groups::seek_menu(consumer, view),
        Submenu::Reset => Some(groups::reset_menu(view)),
        Submenu::FailurePolicy => Some(failures::policy_menu(focus)),
        Submenu::Cut(broker) => Some(brokers::cut_menu(broker, view)),
        Submenu::Rare(target) => {
            let mut menu = menu_of(target, view, focus)?;
            menu.entries.retain(|entry| entry.is_rare);
            Some(menu)
        }
    }
}

/// Returns the entries that crash, stop and pause a process, or start and resume it. The order is the same in every
/// state of the process. `crash_note` is appended to the note of the crash.
fn process_entries(node: NodeId, status: ProcessStatus, crash_note: &str) -> Vec<Entry> {
    let fault = |fault| act(Command::Process { node, fault });
    let crash_or_start = if status.is_gone() {
        fault(ProcessFault::Start)
    } else {
        fault(ProcessFault::Crash).also(crash_note)
    };
    let stop = fault(ProcessFault::Stop);
    let pause_or_resume = fault(if status == ProcessStatus::Paused {
        ProcessFault::Resume
    } else {
        ProcessFault::Pause
    });
    vec![
        crash_or_start,
        stop.if_it_runs(status),
        pause_or_resume.if_it_is_there(status),
    ]
}

/// Returns the entry that cuts a node off from all others, or heals the network if `is_cut`.
fn cut_entry(node: NodeId, is_cut: bool) -> Entry {
    act(if is_cut {
        Command::Heal
    } else {
        Command::Cut {
            from: NodeSet::only(node),
            to: NodeSet::ALL,
            both_ways: true,
        }
    })
}
