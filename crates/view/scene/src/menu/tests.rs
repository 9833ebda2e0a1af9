//! Tests of the menus.

use super::*;
use partitura_engine::base::SECOND;
use partitura_engine::sim::{CutView, ProcessState, World};
use partitura_harness::TestSetup;

fn four_brokers() -> TestSetup {
    TestSetup::new(7, "worldcup").set("brokers=4")
}

fn labels(menu: &Menu) -> Vec<(&str, bool)> {
    menu.entries
        .iter()
        .map(|entry| (entry.label.as_str(), entry.refused.is_none()))
        .collect()
}

#[test]
fn a_broker_fault_and_its_opposite_share_one_menu_entry() {
    let world = four_brokers().play(3 * SECOND);
    let mut view = world.first().view();
    let menu = |view: &ClusterView| menu_of(Target::Broker(BrokerId(3)), view, world.first()).unwrap();
    let names = [
        "Crash",
        "Stop cleanly",
        "Pause (long GC)",
        "Crash at the worst moment",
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
    let world = four_brokers().play(3 * SECOND);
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
    let mut world = four_brokers().play(3 * SECOND);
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
    let mut world = four_brokers().play(3 * SECOND);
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
    let world = four_brokers().play(3 * SECOND);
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
