//! The entries of menus: faults of brokers and controllers, elections, reassignments, and the list of lessons.
//! `groups` has the menus of consumers and groups, and [`more`](mod@more) the menu *More*.

mod brokers;
mod groups;
pub mod more;
pub mod parts;
mod permissions;

use crate::destination::Destination;
use crate::process::ProcessStatus;
use crate::target::Target;
use partitura_engine::base::{BrokerId, NodeId, NodeSet};
use partitura_engine::observe::{BrokerView, ClusterView, PartitionView};
use partitura_engine::sim::{Command, Focus, ProcessState};
use partitura_engine::trace::ProcessFault;
use partitura_format::{grouped, shortened};
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::{BUILT_IN, ListedLesson, SUBJECTS, Scenario, ViewId, question_of};
use partitura_run::symptom::is_cut_off;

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

    pub(super) fn unless(self, refused: bool, why: &'static str) -> Self {
        Self {
            refused: if refused { Some(why) } else { self.refused },
            ..self
        }
    }
}

/// The menu of an element of the picture. `None` if it has no actions.
#[must_use]
pub fn menu_of(target: Target, view: &ClusterView, world: Focus) -> Option<Menu> {
    match target {
        Target::Broker(id) => broker_menu(id, view, world),
        Target::Controller(number) => controller_menu(number, view, world),
        Target::Partition(index) => partition_menu(index, view, world),
        Target::Replica(index, broker) => replica_menu(index, broker, view),
        Target::Consumer(number) => groups::consumer_menu(number, view, world),
        Target::Group => Some(groups::group_menu(view, world)),
        Target::FailedRecords => Some(groups::failed_records_menu(world)),
        Target::Producers => Some(producers_menu()),
        Target::System(part, inside) => Some(parts::menu(part, inside, world.world())),
        Target::Permission(place) => permissions::menu(place, world.world()),
        _ => None,
    }
}

fn producers_menu() -> Menu {
    let keys = MenuAction::OpenView(ViewId::Keys.into());
    let events = MenuAction::Events(Target::Producers);
    Menu {
        title: "Producers".to_owned(),
        entries: vec![
            entry(
                "Show their keys",
                "The partition of each key. Opens the view Keys.",
                keys,
            ),
            entry("Show events", "What happened at the producers.", events),
        ],
    }
}

/// Builds the submenu `sub`. `None` if it is for a consumer that is not in `view`.
#[must_use]
pub fn more(sub: Submenu, view: &ClusterView, world: Focus) -> Option<Menu> {
    match sub {
        Submenu::Seek(consumer) => groups::seek_menu(consumer, view),
        Submenu::Reset => Some(groups::reset_menu(view)),
        Submenu::Cut(broker) => Some(brokers::cut_menu(broker, view)),
        Submenu::Rare(target) => {
            let mut menu = menu_of(target, view, world)?;
            menu.entries.retain(|entry| entry.is_rare);
            Some(menu)
        }
    }
}

/// A quarter of the average write load of a broker's disk, in bytes per second.
fn slow_disk(world: Focus) -> u64 {
    /// Approximate overhead of a record beside its value, in bytes.
    const AROUND: u64 = 40;
    let setup = world.setup();
    let replication_factor = u64::from(world.topic().replication_factor);
    let all = u64::from(world.rate()) * (u64::from(world.topic().workload.value_bytes) + AROUND) * replication_factor;
    (all / u64::from(setup.brokers.max(1)) / 4).clamp(1_000, 10_000_000)
}

/// Returns the entries that crash, stop and pause a process, or start and resume it. The order is the same in every
/// state of the process.
fn process_entries(node: NodeId, status: ProcessStatus, what: &str) -> Vec<Entry> {
    let fault = |fault| act(Command::Process { node, fault });
    let first = if status.is_gone() {
        fault(ProcessFault::Start)
    } else {
        fault(ProcessFault::Crash).also(what)
    };
    let stop = fault(ProcessFault::Stop);
    let pause = fault(if status == ProcessStatus::Paused {
        ProcessFault::Resume
    } else {
        ProcessFault::Pause
    });
    vec![first, stop.if_it_runs(status), pause.if_it_is_there(status)]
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

fn broker_menu(id: BrokerId, view: &ClusterView, world: Focus) -> Option<Menu> {
    let broker = view.brokers.iter().find(|broker| broker.id == id)?;
    let node = NodeId::from(id);
    let what = match broker.controller {
        Some(_) => "The controller in the same process dies, too.",
        None => "The controller only notices missing heartbeats.",
    };
    let mut entries = process_entries(node, broker.process.into(), what);
    entries.extend(brokers::worst_moment_entry(broker, view, world));
    entries.push(cut_entry(node, is_cut_off(view, id)));
    let cut = MenuAction::More(Submenu::Cut(id));
    entries.push(entry("Cut it only from…", "The clients, or one other broker.", cut).rare());
    if world.setup().serves_clients {
        let note = "The next write of each real client is stored, but its connection breaks before the answer.";
        entries.push(entry("Lose an answer", note, MenuAction::Act(Command::LoseAnswer)));
    }
    entries.extend(rare_broker_entries(broker, view, world).into_iter().map(Entry::rare));
    Some(Menu {
        title: format!("Broker {}", view.broker_ids.of(id)),
        entries,
    })
}

/// Returns the entries for a broker's disk and machine, and for the cluster as a whole.
fn rare_broker_entries(broker: &BrokerView, view: &ClusterView, world: Focus) -> Vec<Entry> {
    let id = broker.id;
    let node = NodeId::from(id);
    let slow = slow_disk(world);
    let mut entries = Vec::new();
    let disk = |bytes_per_s| Command::SlowDisk {
        broker: id,
        bytes_per_s,
    };
    entries.push(match broker.disk_bytes_per_s {
        Some(_) => act(disk(None)),
        None => entry(
            "Slow the disk",
            format!("To {} bytes/s: a quarter of what arrives.", grouped(slow)),
            MenuAction::Act(disk(Some(slow))),
        ),
    });
    let destroy = act(Command::Process {
        node,
        fault: ProcessFault::LoseDisk,
    });
    entries.push(destroy.unless(broker.process == ProcessState::DiskLost, "It is gone already."));
    entries.extend(brokers::power_entries(broker, view));
    entries.extend(brokers::store_entries(&world));
    entries.extend(brokers::membership_entries(broker, view, world));
    entries.extend(brokers::rolling_entries(&world));
    entries.extend(brokers::version_entries(node, &world));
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

fn controller_menu(number: u8, view: &ClusterView, world: Focus) -> Option<Menu> {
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
    entries.extend(brokers::version_entries(node, &world));
    let events = MenuAction::Events(Target::Controller(number));
    entries.push(entry("Show events", "What happened at this controller.", events));
    Some(Menu {
        title: format!("Controller {number}"),
        entries,
    })
}

fn replica_menu(index: u16, broker: BrokerId, view: &ClusterView) -> Option<Menu> {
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

fn partition_menu(index: u16, view: &ClusterView, world: Focus) -> Option<Menu> {
    let partition = view.partitions.iter().find(|partition| partition.index == index)?;
    let preferred = view.partitions.iter().all(|p| p.leader == p.replicas.first().copied());
    let offline = view.partitions.iter().any(|p| p.leader.is_none());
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
        act(Command::ElectLeaders { unclean: false })
            .unless(preferred, "They lead already.")
            .rare(),
        act(Command::ElectLeaders { unclean: true })
            .unless(!offline, "All partitions have a leader.")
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
        let key = world.dictionary().key_text(*key);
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

/// Builds the menu of the built-in scenarios. `open` is the id of the current one, or `None` if it came from a file.
#[must_use]
pub fn lessons(open: Option<&str>) -> Menu {
    let built_in = BUILT_IN.iter().filter_map(|(id, _)| Some((*id, question_of(id)?)));
    let mut entries: Vec<Entry> = built_in
        .map(|(id, question)| Entry {
            current: open == Some(id),
            heading: SUBJECTS
                .iter()
                .find(|subject| subject.lessons[0].id == id)
                .map(|subject| subject.title),
            ..entry(
                question,
                ListedLesson::find(id).map_or("", |lesson| lesson.term),
                MenuAction::Open(id),
            )
        })
        .collect();
    for (index, (id, _)) in CHALLENGES.into_iter().enumerate() {
        let title = Scenario::built_in(id).map(|challenge| challenge.title);
        entries.push(Entry {
            current: open == Some(id),
            heading: (index == 0).then_some("Challenges"),
            ..entry(title.unwrap_or_default(), "", MenuAction::Open(id))
        });
    }
    entries.push(Entry {
        heading: Some("On your own"),
        ..entry("Flashcards for an interview", "", MenuAction::Visit("#practice"))
    });
    entries.push(entry("Cheat sheet", "", MenuAction::Visit("#cheat-sheet")));
    entries.push(entry("Handbook", "", MenuAction::Visit("#handbook")));
    entries.push(entry(
        "Write a lesson",
        "Start one, or continue your draft.",
        MenuAction::WriteLesson,
    ));
    entries.push(entry("Edit a copy of this lesson", "", MenuAction::EditCopy));
    let note = "A scenario of your own. You can also drop it on the page.";
    entries.push(entry("Open a file…", note, MenuAction::File));
    Menu {
        title: "Lessons".to_owned(),
        entries,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::setup::Setup;
    use partitura_engine::sim::{CutView, World};

    fn world() -> World {
        let mut setup = Setup::new(7, "worldcup");
        setup.brokers = 4;
        let mut world = World::new(&setup);
        world.run_until(3_000_000);
        world
    }

    fn labels(menu: &Menu) -> Vec<(&str, bool)> {
        menu.entries
            .iter()
            .map(|entry| (entry.label.as_str(), entry.refused.is_none()))
            .collect()
    }

    #[test]
    fn a_broker_fault_and_its_opposite_share_one_menu_entry() {
        let world = world();
        let mut view = world.first().view();
        let menu = |view: &ClusterView| menu_of(Target::Broker(BrokerId(3)), view, world.first()).unwrap();
        let names = [
            "Crash",
            "Stop cleanly",
            "Pause (long GC)",
            "Kill it at the worst moment",
            "Cut from the network",
            "Cut it only from…",
            "Slow the disk",
            "Destroy the disk",
            "Cut the power",
            "Add a broker",
            "Move its replicas away",
            "Rolling restart",
            "Upgrade",
            "Show the disks",
            "Show events",
        ];
        assert_eq!(labels(&menu(&view)), names.map(|name| (name, true)));
        view.brokers[2].process = ProcessState::Crashed;
        assert_eq!(
            labels(&menu(&view))[..3],
            [
                ("Start again", true),
                ("Stop cleanly", false),
                ("Pause (long GC)", false)
            ]
        );
        view.brokers[2].process = ProcessState::Paused;
        assert_eq!(labels(&menu(&view))[2], ("Resume", true));
        let MenuAction::Act(Command::Cut { from, to, .. }) = &menu(&view).entries[3].does else {
            panic!("a cut")
        };
        view.cuts = vec![CutView { from: *from, to: *to }];
        assert_eq!(labels(&menu(&view))[3], ("Heal the network", true));
    }

    #[test]
    fn a_menu_is_short_and_has_its_other_entries_under_more() {
        let world = world();
        let view = world.first().view();
        for target in [
            Target::Broker(BrokerId(3)),
            Target::Partition(0),
            Target::Consumer(1),
            Target::Group,
        ] {
            let all = menu_of(target, &view, world.first()).unwrap();
            let mut short = all.clone().shortened(target).entries;
            assert_eq!(short.pop().unwrap().does, MenuAction::More(Submenu::Rare(target)));
            let rare = more(Submenu::Rare(target), &view, world.first()).unwrap().entries;
            assert!(
                short.len() <= 5 && short.len() + rare.len() == all.entries.len(),
                "{target:?}"
            );
        }
    }

    #[test]
    fn a_broker_is_cut_from_the_clients_or_from_one_other_broker() {
        let mut world = world();
        let menu = |world: &World| more(Submenu::Cut(BrokerId(3)), &world.first().view(), world.first()).unwrap();
        for index in [0, 2] {
            let MenuAction::Act(cut) = &menu(&world).entries[index].does else {
                panic!("a cut")
            };
            world.command(cut);
        }
        let names = ["The clients", "Broker 1", "Broker 2", "Broker 4", "Heal the network"];
        let expected: Vec<_> = names.into_iter().zip([false, true, false, true, true]).collect();
        assert_eq!(labels(&menu(&world)), expected);
        let reaches = |node| world.first().view().cuts.iter().all(|cut| !cut.to.contains(node));
        assert!(!reaches(NodeId::Producer(1)) && !reaches(NodeId::Consumer(1)) && reaches(NodeId::Broker(1)));
    }

    #[test]
    fn a_broker_is_emptied_and_then_removed_by_its_menu() {
        let mut world = world();
        for (label, until_us) in [
            ("Move its replicas away", 6_000_000),
            ("Remove from the cluster", 9_000_000),
        ] {
            let menu = menu_of(Target::Broker(BrokerId(3)), &world.first().view(), world.first()).unwrap();
            let entry = menu
                .entries
                .iter()
                .find(|entry| entry.label == label && entry.refused.is_none());
            let Some(MenuAction::Act(command)) = entry.map(|entry| &entry.does) else {
                panic!("{label} in {:?}", labels(&menu))
            };
            world.command(command);
            world.run_until(until_us);
        }
        assert_eq!(world.first().view().brokers[2].process, ProcessState::Removed);
    }

    #[test]
    fn a_partition_can_be_moved_off_a_dead_broker() {
        let world = world();
        let mut view = world.first().view();
        let dead = view.partitions[0].replicas[1];
        view.brokers[usize::from(dead.0) - 1].process = ProcessState::Crashed;
        let menu = menu_of(Target::Partition(0), &view, world.first()).unwrap();
        let moved = menu.entries.iter().find_map(|entry| match &entry.does {
            MenuAction::Act(Command::Reassign { replicas, .. }) => Some(replicas.clone()),
            _ => None,
        });
        let moved = moved.expect("broker 4 has none");
        assert!(!moved.contains(&dead) && moved.len() == 3, "{moved:?}");
        assert!(labels(&menu).contains(&("Run an unclean election", false)));
    }

    #[test]
    fn the_open_lesson_is_marked_and_a_file_can_always_be_opened() {
        let menu = lessons(Some("kafka-in-one-picture"));
        assert!(menu.entries[0].current && menu.entries[0].label.ends_with('?'));
        assert_eq!(menu.entries.last().unwrap().does, MenuAction::File);
    }
}
