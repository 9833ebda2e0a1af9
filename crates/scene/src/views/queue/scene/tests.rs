//! The data of the view *Queue or stream* in runs of the built-in match.

use super::*;
use crate::process::ProcessStatus;
use crate::views::queue::sharing::ShareCellState;
use partitura_engine::base::NodeId;
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_lesson::Scenario;
use partitura_run::Plan;
use std::rc::Rc;

const SECOND: u64 = 1_000_000;

struct Played(Run);

impl Played {
    fn with(settings: &[(&str, &str)]) -> Self {
        let mut plan = Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()));
        let common = [
            ("partitions", "3"),
            ("rate", "60"),
            ("processing.ms", "20"),
            ("queue.visibility.timeout.ms", "3000"),
        ];
        for (name, value) in common.iter().chain(settings) {
            plan.set(Setting::named(name).unwrap(), value).unwrap();
        }
        Self(Run::open(plan).unwrap())
    }

    fn at_ms(&mut self, ms: u64) -> QueueScene {
        self.0.advance_to(ms * SECOND / 1_000, || true);
        let world = self.0.focus();
        let palette = Palette::new(world.dictionary(), world.known_keys());
        QueueScene::from_run(&self.0, &world.view(), &palette, &Symptoms::from_run(&self.0))
    }

    fn act(&mut self, command: Command) {
        self.0.act(command).unwrap();
    }

    fn fault(&mut self, node: NodeId, fault: ProcessFault) {
        self.act(Command::Process { node, fault });
    }
}

fn metric(scene: &QueueScene, id: &str, column: usize) -> String {
    let row = scene.rows.iter().find(|row| row.id == id).expect("a row");
    row.metrics[column]
        .as_ref()
        .map_or_else(String::new, |metric| metric.text.clone())
}

#[test]
fn features_that_a_run_does_not_use_are_hidden() {
    let scene = Played::with(&[]).at_ms(3_000);
    assert!(scene.work.is_none() && scene.shares.is_empty());
    assert_eq!(metric(&scene, "replay", 0), "");
    assert_eq!(scene.next_group, Some("billing"));
}

#[test]
fn acknowledged_messages_leave_the_queue_but_stay_in_the_topic() {
    let scene = Played::with(&[("queue.workers", "3")]).at_ms(6_000);
    let work = scene.work.as_ref().expect("a queue");
    assert!(work.deleted > 50, "{work:?}");
    assert!(scene.topic.kept >= work.deleted);
    assert_eq!(metric(&scene, "replay", 0), "0");
    assert_eq!(metric(&scene, "who", 0), "3 of 3 workers");
}

#[test]
fn a_dead_workers_message_is_delivered_again_after_its_visibility_timeout() {
    // With slow workers, each of them has a message at any moment.
    let mut played = Played::with(&[("queue.workers", "3"), ("processing.ms", "200")]);
    played.at_ms(4_000);
    played.fault(NodeId::Worker(2), ProcessFault::Crash);
    let after = played.at_ms(4_500);
    let work = after.work.as_ref().unwrap();
    assert_eq!(work.workers[1].status, ProcessStatus::Crashed);
    assert_eq!(work.workers[1].status.switch(NodeId::Worker(2)).label, "Start");
    let (stuck, left_us) = work.stuck();
    assert_eq!(stuck, 1);
    assert!((1..3 * SECOND).contains(&left_us), "{left_us}");
    let held = work.held.iter().find(|held| held.stuck).unwrap();
    assert_eq!((held.worker, held.message.receives), (2, 1));
    let later = played.at_ms(8_000);
    let work = later.work.as_ref().unwrap();
    assert_eq!((work.stuck().0, work.reappeared), (0, 1));
    assert_eq!(metric(&later, "again", 0), "1");
}

#[test]
fn a_restarted_worker_does_not_know_its_former_message() {
    let mut played = Played::with(&[("queue.workers", "1"), ("processing.ms", "200")]);
    played.at_ms(4_000);
    played.fault(NodeId::Worker(1), ProcessFault::Crash);
    played.at_ms(4_100);
    played.fault(NodeId::Worker(1), ProcessFault::Start);
    let after = played.at_ms(4_500);
    let work = after.work.as_ref().unwrap();
    assert_eq!(work.held.len(), 2, "{:?}", work.held);
    assert_eq!([work.held[0].stuck, work.held[1].stuck], [true, false]);
}

#[test]
fn a_group_added_later_starts_at_the_first_record() {
    let mut played = Played::with(&[]);
    played.at_ms(6_000);
    played.act(Command::Group {
        group: "billing".to_owned(),
        consumers: 3,
    });
    let begun = played.at_ms(6_050);
    assert_eq!(begun.topic.groups.len(), 2);
    assert!(begun.topic.rows.iter().all(|row| row.reaches[1].cells.0 == 0));
    let later = played.at_ms(20_000);
    assert!(later.topic.groups[1].1 > 200, "{:?}", later.topic.groups);
    assert_eq!(later.next_group, Some("audit"));
}

#[test]
fn the_records_of_all_partitions_count_as_not_done() {
    let mut played = Played::with(&[("partitions", "12"), ("consumers", "1"), ("processing.ms", "200")]);
    let scene = played.at_ms(6_000);
    let partitions = played.0.focus().view().partitions;
    let lag: u64 = partitions.iter().map(|partition| partition.lag).sum();
    let row = scene.rows.iter().find(|row| row.id == "oldest").unwrap();
    let note = row.metrics[1].as_ref().map(|metric| metric.note.clone());
    assert_eq!(note, Some(format!("{lag} not done")));
}

#[test]
fn each_record_of_a_share_group_shows_its_state() {
    let mut played = Played::with(&[
        ("share.groups", "workers:3"),
        ("processing.ms", "50"),
        ("own.keys", "anna,bob,carla"),
    ]);
    let scene = played.at_ms(8_000);
    let band = &scene.shares[0];
    assert_eq!(
        (band.id.as_str(), band.members.len(), band.rows.len()),
        ("workers", 3, 3)
    );
    for row in &band.rows {
        for cell in &row.cells {
            assert_eq!(
                cell.state == ShareCellState::Passed,
                cell.offset < row.start,
                "{cell:?}"
            );
        }
    }
    let cells = || band.rows.iter().flat_map(|row| &row.cells);
    let out = cells().filter(|cell| matches!(cell.state, ShareCellState::Acquired(1..=3, 1..)));
    assert!(out.clone().count() > 0);
    assert!(out.clone().all(|cell| cell.delivered == 1));
    played.fault(NodeId::ShareConsumer(1), ProcessFault::Crash);
    let after = played.at_ms(8_100);
    assert_eq!(after.shares[0].members[0].status, ProcessStatus::Crashed);
    assert_eq!(metric(&after, "who", 2), "2 of 3 members");
    // Records of partitions that only this member reads wait for its session timeout of 45 s.
    let later = played.at_ms(12_000);
    assert!(later.shares[0].unread > 0, "{:?}", later.shares[0].members);
    assert_ne!(metric(&later, "held", 2), "0");
}

#[test]
fn a_rejected_record_stays_archived_behind_the_start_offset() {
    let mut played = Played::with(&[
        ("consumers", "0"),
        ("share.groups", "workers:2"),
        ("share.acknowledgement.mode", "explicit"),
        ("downstream", "down"),
        ("rate", "2"),
    ]);
    let scene = played.at_ms(30_000);
    let rows = &scene.shares[0].rows;
    let passed = rows
        .iter()
        .flat_map(|row| row.cells.iter().filter(|cell| cell.offset < row.start));
    let mut states: Vec<ShareCellState> = passed.map(|cell| cell.state).collect();
    states.dedup();
    assert_eq!(states, [ShareCellState::Archived]);
    assert_eq!(scene.topic.held, 0, "no consumer has crashed");
}

#[test]
fn transaction_markers_are_not_counted_as_records() {
    let mut played = Played::with(&[("transactional.id", "scores"), ("transaction.interval.ms", "100")]);
    let scene = played.at_ms(10_000);
    let offsets: u64 = scene.topic.rows.iter().map(|row| row.end).sum();
    let sent = played.0.focus().writes().sent;
    assert!(scene.topic.kept > 0 && scene.topic.kept <= sent && sent < offsets);
}
