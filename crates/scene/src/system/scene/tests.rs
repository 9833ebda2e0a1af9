//! The data of the view *System* in runs of the built-in lessons.

use super::*;
use partitura_lesson::{BUILT_IN, Scenario, Target};
use partitura_run::{Plan, Run};
use std::rc::Rc;

fn run(id: &str) -> Run {
    Run::open(Plan::new(Rc::new(Scenario::built_in(id).unwrap()))).unwrap()
}

fn at(run: &mut Run, us: u64) -> SystemScene {
    run.advance_to(us, || true);
    let world = run.focus();
    SystemScene::from_world(world, &Palette::new(world.dictionary(), world.known_keys()), Vec::new())
}

fn cards(scene: &SystemScene) -> Vec<&Card> {
    let trees = scene.bands.iter().flat_map(|band| &band.trees);
    trees.flat_map(Card::all).collect()
}

/// The figure and the lines of a card, at a second of a lesson.
fn said(lesson: &str, seconds: u64, part: &str) -> String {
    let scene = at(&mut run(lesson), seconds * 1_000_000);
    let card = cards(&scene).into_iter().find(|card| card.id == part).unwrap();
    let figure = card.figure.iter().map(|(number, what)| format!("{number} {what}"));
    let lines: Vec<String> = figure
        .chain(card.status.map(crate::process::ProcessStatus::simple_words))
        .chain(card.lines.iter().map(|(_, line)| line.clone()))
        .collect();
    lines.join("; ")
}

#[test]
fn every_part_that_a_step_points_at_has_a_card() {
    let mut pointed = 0;
    for (id, _) in BUILT_IN {
        let steps = Scenario::built_in(id).unwrap().steps;
        let parts = steps
            .iter()
            .flat_map(|step| &step.highlight)
            .filter_map(|highlight| match &highlight.target {
                Target::Part(part) => Some(part),
                _ => None,
            });
        let mut scene = None;
        for part in parts {
            let scene = scene.get_or_insert_with(|| at(&mut run(id), 10_000_000));
            assert!(cards(scene).iter().any(|card| *card.id == **part), "{id}: {part}");
            pointed += 1;
        }
    }
    assert!(pointed > 50, "{pointed}");
}

#[test]
fn cards_show_what_the_lessons_speak_of() {
    for (lesson, seconds, part, words) in [
        ("dual-write", 11, "db", "1 without an event"),
        ("event-sourcing", 58, "replays", "rebuilds its state"),
        ("clicks-per-minute", 150, "per-minute", "too late, not counted"),
        ("stream-restart", 35, "counter", "3 counts only in its cache"),
        ("stream-restart", 75, "counter", "counted twice"),
        ("table-join", 20, "enrich", "without their row"),
        ("video-pointer", 9, "producers of videos", "RecordTooLargeException"),
        ("schema-registry", 38, "billing", "waits for the registry"),
        ("security", 16, "producers of c", "ClusterAuthorizationException"),
    ] {
        let said = said(lesson, seconds, part);
        assert!(said.contains(words), "{lesson}: {said}");
    }
}

#[test]
fn an_alert_has_the_event_that_fired_it() {
    let scene = at(&mut run("alerts"), 10_000_000);
    let firing = scene.lamps.iter().filter(|lamp| lamp.fired.is_some());
    let firing: Vec<&str> = firing.map(|lamp| lamp.metric).collect();
    assert_eq!(firing, ["UnderReplicatedPartitions", "AtMinIsrPartitionCount"]);
}

#[test]
fn two_regions_have_a_band_each() {
    let scene = at(&mut run("region-fails"), 10_000_000);
    let bands: Vec<&str> = scene.bands.iter().map(|band| band.id).collect();
    assert_eq!(bands, ["east", "west"]);
}
