//! Real runs: what the picture shows of a failover, of the limits, and of the lessons' labels.

use super::heartbeats::SessionState;
use crate::shown::ShownRun;
use crate::target::Target;
use crate::views::brokers::Captions;
use crate::views::brokers::layout::Layout;
use partitura_draw::{Ink, Rect};
use partitura_engine::base::BrokerId;
use partitura_lesson::{BUILT_IN, Scenario};
use partitura_run::intent::Intent;
use partitura_run::link::Link;
use partitura_run::playback::Playback;
use partitura_run::{Run, Side};

const DESKTOP: (f64, f64) = (1050.0, 672.0);
/// The stage of a lesson on a desktop, on a laptop, on a phone, and on a slide.
const STAGES: [(f64, f64); 4] = [DESKTOP, (934.0, 492.0), (390.0, 340.0), (711.0, 270.0)];

fn open(link: &str) -> Playback {
    let (link, problems) = Link::parse(&format!("v1;scenario={link}"));
    assert_eq!(problems, []);
    Playback::at(Run::open(link.plan(link.lesson())).unwrap(), None, Some(0))
}

fn go_to(playback: &mut Playback, at_us: u64) {
    playback.execute(Intent::GoTo(at_us));
    for frame in 0.. {
        if playback.seek().is_none() {
            return;
        }
        playback.frame(frame * 1_000_000, || true);
    }
}

/// Opens a step, from 0, and passes its question.
fn open_step(playback: &mut Playback, step: usize) {
    playback.set_lesson(true);
    playback.execute(Intent::GoToStep(step));
    playback.execute(Intent::Answer(partitura_run::guess::Given::Pass));
}

fn drawn(playback: &Playback, size: (f64, f64), page: usize) -> (Layout, ShownRun) {
    let shown = ShownRun::from_playback(playback, Side::Left, true, &ShownRun::default());
    let captions = Captions::for_brokers(&shown, playback, Side::Left, None, page);
    (Layout::from_view(&shown.view, &shown.palette, &captions, size), shown)
}

/// The picture of a lesson's step, from 0, at each of those milliseconds.
fn frames<const N: usize>(lesson: &str, step: usize, moments_ms: [u64; N]) -> [Layout; N] {
    let mut playback = open(lesson);
    open_step(&mut playback, step);
    moments_ms.map(|at_ms| {
        go_to(&mut playback, at_ms * 1_000);
        drawn(&playback, DESKTOP, 0).0
    })
}

fn holds(layout: &Layout, row: usize, broker: u8) -> bool {
    let cell = layout.cell(layout.rows[row].partition, BrokerId(broker)).unwrap().rect;
    layout.failover.isr[row].runs.iter().any(|run| run.contains(&cell))
}

#[test]
fn the_heartbeats_of_a_dead_broker_stop_and_its_ring_runs_down() {
    let [before, early, late, after] = frames("broker-dies", 1, [5_500, 8_000, 13_000, 14_650]);
    let ring = |layout: &Layout, column: usize| layout.columns[column].ring.clone().unwrap();
    assert!(
        before
            .failover
            .wires
            .iter()
            .all(|wire| wire.heart.is_some() && !wire.is_broken)
    );
    let hearts: Vec<bool> = late.failover.wires.iter().map(|wire| wire.heart.is_some()).collect();
    assert_eq!(hearts, [true, true, false]);
    assert!(ring(&early, 2).left > ring(&late, 2).left + 0.5);
    assert!(
        ring(&late, 0).left > 0.75,
        "each heartbeat fills the ring of a live broker"
    );
    assert_eq!(
        [&before, &late, &after].map(|layout| ring(layout, 2).state),
        [SessionState::Alive, SessionState::Expiring, SessionState::Over]
    );
    let is_clock = |text: &&str| text.ends_with("\u{a0}s");
    let labels = late.columns.iter().flat_map(|column| &column.labels);
    let labels = labels.chain(late.rows.iter().flat_map(|row| &row.labels));
    assert_eq!(
        labels.map(|label| label.text.as_str()).find(is_clock),
        None,
        "the ring is the only clock"
    );
}

#[test]
fn the_buffer_fills_while_the_leader_is_dead_and_drains_after_the_election() {
    let layouts = frames("broker-dies", 1, [5_500, 8_000, 11_000, 14_000, 15_500]);
    let vessels = layouts.map(|layout| layout.strip.vessels.unwrap().vessels.remove(0));
    let [before, first, second, third, after] = vessels.each_ref().map(|vessel| vessel.pile.count);
    assert!(before < 5 && before < first && first < second && second < third && after < 5);
    assert_eq!(
        vessels.each_ref().map(|vessel| vessel.blocked_way.is_empty()),
        [true, false, false, false, true]
    );
    let fullest = &vessels[3];
    assert!(fullest.pile.squares().all(|square| fullest.rect.contains(&square)));
}

#[test]
fn the_dead_broker_leaves_the_isr_and_the_crown_moves_to_a_member() {
    let [before, after] = frames("broker-dies", 1, [14_000, 14_650]);
    assert_eq!([1, 2, 3].map(|broker| holds(&before, 0, broker)), [true; 3]);
    assert_eq!([1, 2, 3].map(|broker| holds(&after, 0, broker)), [true, true, false]);
    let (old, new) = (&before.failover.crowns[0], &after.failover.crowns[0]);
    assert!(old.is_toppled && before.cell(0, BrokerId(3)).unwrap().rect.contains(&old.rect()));
    assert!(!new.is_toppled && after.cell(0, BrokerId(1)).unwrap().rect.contains(&new.rect()));
    assert_eq!(new.trail.as_ref().map(|trail| trail.origin), Some(old.centre));
    assert_eq!(before.grid, after.grid, "nothing else moves");
}

#[test]
fn the_picture_of_a_question_has_no_countdown_and_no_lost_pile() {
    let asked = |lesson: &str, step: usize| {
        let mut playback = open(lesson);
        playback.set_lesson(true);
        playback.execute(Intent::GoToStep(step));
        let at_us = playback.step().unwrap().at_us;
        go_to(&mut playback, at_us);
        assert!(playback.is_asking());
        drawn(&playback, DESKTOP, 0).0
    };
    let countdown = |layout: &Layout| layout.columns[2].ring.clone().unwrap().countdown;
    assert!(
        countdown(&asked("broker-dies", 1)).is_none() && countdown(&frames("broker-dies", 1, [6_500])[0]).is_some()
    );
    assert_eq!(asked("network-cut", 2).failover.lost[0].label, None);
}

#[test]
fn an_isr_with_a_gap_is_still_one_shape() {
    let [layout] = frames("three-ways", 1, [45_000]);
    assert_eq!([1, 2, 3].map(|broker| holds(&layout, 0, broker)), [true, false, true]);
    let isr = &layout.failover.isr[0];
    let bridge = isr.bridge.unwrap();
    assert!(isr.runs.iter().all(|run| run.overlaps(&bridge)));
    assert!(!layout.cell(0, BrokerId(2)).unwrap().rect.overlaps(&bridge));
}

#[test]
fn lost_records_are_marked_in_the_old_leader_and_lie_in_a_pile() {
    let [before, after] = frames("what-acks-buys", 1, [14_000, 15_060]);
    assert_eq!(after.rows.iter().map(|row| row.partition).collect::<Vec<_>>(), [1]);
    assert_eq!(
        before.cell(1, BrokerId(2)).unwrap().empty_slots.len(),
        3,
        "the follower lacks them"
    );
    let tiles = &after.cell(1, BrokerId(1)).unwrap().tiles;
    assert_eq!(tiles.iter().filter(|tile| tile.missing && tile.acknowledged).count(), 3);
    assert_eq!([before, after].map(|layout| layout.failover.lost[0].pile.count), [0, 3]);
}

#[test]
fn after_an_unclean_election_most_of_the_other_logs_is_lost() {
    let [layout] = frames("last-replica", 3, [70_300]);
    let length = |broker| layout.cell(0, BrokerId(broker)).unwrap().length.unwrap();
    assert!(length(1).diverged.is_none() && length(1).shared.w < length(1).track.w / 5.0);
    assert!(length(3).diverged.unwrap().w > 4.0 * length(3).shared.w);
    assert_eq!(layout.failover.lost[0].label.as_ref().unwrap().text, "390 lost");
}

#[test]
fn records_that_wait_for_a_broker_that_is_cut_off_leave_nothing_green() {
    let mut playback = open("empty-cluster;rate=20;@18=cut:b1:all");
    go_to(&mut playback, 42_000_000);
    for size in STAGES {
        let (layout, _) = drawn(&playback, size, 0);
        let said = |label: &partitura_draw::Label| label.text.ends_with("records wait for broker 1");
        assert!(
            layout.strip.is_stuck && layout.strip.labels.iter().any(said),
            "{:?}",
            layout.strip
        );
        assert!(layout.rows.iter().any(|row| row.is_faulty));
        let mut labels = layout.consumers.iter().flat_map(|consumer| &consumer.labels);
        assert!(labels.all(|label| label.ink != Ink::Ok));
    }
}

#[test]
fn at_the_limits_the_worst_comes_first_and_the_rest_is_summed_up() {
    let mut playback = open("empty-cluster;brokers=12;partitions=128;consumers=64;rate=50;@6=crash:b7");
    go_to(&mut playback, 9_000_000);
    let (layout, shown) = drawn(&playback, DESKTOP, 0);
    let first = &shown.view.partitions[usize::from(layout.rows[0].partition)];
    assert!(layout.rows[0].is_faulty && first.replicas.contains(&BrokerId(7)));
    let summary = layout.summary.as_ref().unwrap();
    assert_eq!(layout.rows.len() + summary.marks.len(), 128);
    assert!(
        summary.labels[1]
            .text
            .starts_with(&(64 - layout.consumers.len()).to_string())
    );
    assert!(layout.cells.len() <= 30 && layout.consumers.iter().all(|consumer| consumer.labels.len() >= 2));
    let pages = (0..13).flat_map(|page| drawn(&playback, DESKTOP, page).0.rows);
    let reached: std::collections::BTreeSet<u16> = pages.map(|row| row.partition).collect();
    assert_eq!(reached.len(), 128, "the next pages have all the others");
}

#[test]
fn no_label_of_a_lesson_covers_words_records_or_another_label() {
    let mut covered = Vec::new();
    let is_close_up = |step: &partitura_lesson::Step| step.details.has(partitura_lesson::Detail::CloseUp);
    for (id, _) in BUILT_IN {
        let lesson = Scenario::built_in(id).unwrap();
        let is_in_brokers = |(number, _): &(usize, _)| lesson.view_of(*number).is_none_or(|view| view == "brokers");
        let mut playback = open(id);
        for (number, step) in lesson.steps.iter().enumerate().filter(is_in_brokers) {
            open_step(&mut playback, number);
            for at_us in [step.at_us, step.at_us.midpoint(step.until_us()), step.until_us()] {
                go_to(&mut playback, at_us);
                for size in STAGES {
                    let (layout, shown) = drawn(&playback, size, 0);
                    let (mut taken, sheet) = (layout.occupied(), Rect::new(0.0, 0.0, size.0, size.1));
                    for tag in layout.tags(&shown.pointed.labels) {
                        if !sheet.contains(&tag.frame) || taken.iter().any(|other| other.overlaps(&tag.frame)) {
                            covered.push(format!("{id}, step {}, {size:?}: {}", number + 1, tag.label.text));
                        }
                        taken.push(tag.frame);
                    }
                    let rings = shown
                        .pointed
                        .ringed
                        .iter()
                        .filter(|one| !matches!(one, Target::Partition(_)));
                    assert!(!is_close_up(step) || rings.count() <= 1, "{id}, step {}", number + 1);
                }
            }
        }
    }
    assert_eq!(covered, Vec::<String>::new());
}
