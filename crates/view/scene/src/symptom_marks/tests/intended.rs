//! Red is only for what a lesson calls a fault.

use super::looks::{Moment, VIEWS};
use crate::drawing::tests::drawing;
use crate::playing::{WIDE, go_to, open_step};
use crate::shown::ShownRun;
use crate::status_line::StatusLine;
use crate::timeline::scene::TimelineScene;
use partitura_draw::{Ink, Shape};
use partitura_engine::trace::MarkKind;
use partitura_lesson::{BUILT_IN, Scenario, ViewId};
use partitura_run::derived::headline::HeadlineTone;
use partitura_run::derived::symptom::Severity;
use partitura_run::playback::Playback;
use partitura_run::{Plan, Run, Side};
use std::rc::Rc;

fn is_red(shape: &Shape) -> bool {
    match shape {
        Shape::Painted(_, paint) => [paint.fill, paint.stroke.map(|(ink, _)| ink)].contains(&Some(Ink::Bad)),
        Shape::Text(label) => label.ink == Ink::Bad,
        Shape::Group(group) => group.shapes.iter().any(is_red),
    }
}

/// All that is red now, in words.
fn red(playback: &Playback) -> Vec<String> {
    let shown = ShownRun::from_playback(playback, Side::Left, true, &ShownRun::default());
    let line = StatusLine::from_playback(playback, Side::Left, &shown.symptoms);
    let line = line.filter(|line| line.tone == HeadlineTone::Bad);
    let mut red = Vec::from_iter(line.map(|line| format!("headline: {}", line.text)));
    let timeline = TimelineScene::from_playback(playback);
    let marks = timeline.marks.iter();
    let marks = marks.filter(|mark| matches!(mark.kind, MarkKind::Symptom | MarkKind::Fault | MarkKind::Truncated));
    red.extend(marks.map(|mark| format!("timeline: {}", mark.label)));
    if playback.step_view().main_view() == ViewId::System {
        let layers = drawing(playback, playback.step_view(), WIDE).layers.into_iter();
        let layers = layers.filter(|layer| layer.shapes.iter().any(is_red));
        red.extend(layers.map(|layer| format!("layer {}", layer.id)));
    }
    let run = playback.run();
    let moment = Moment { playback, run, shown };
    let views = VIEWS.iter().filter(|(_, look)| look(&moment) == Some(Severity::Fault));
    red.extend(views.map(|(name, _)| format!("view {name}")));
    let log = moment.log();
    let replicas = log.topics.iter().flat_map(|topic| &topic.replicas);
    let counts = replicas
        .flat_map(|replica| &replica.readers)
        .flat_map(|reader| &reader.counts);
    let faults = counts.filter(|count| count.fault.is_some());
    red.extend(faults.map(|count| format!("reader: {}", count.label)));
    red
}

/// What is red at the end of a lesson with one step. `more` are its settings and its script.
fn red_at_the_end(intended: &str, more: &str) -> Vec<String> {
    let file = format!(
        "format = 1\nid = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = 20\n[settings]\npartitions = 1\n\
         own.keys = ['a']\ngroup.initial.rebalance.delay.ms = 100\n{more}\n\
         [[step]]\nat = 1\nrun = 11\ntitle = 'A'\ntext = 'A.'\nintended = [{intended}]"
    );
    let run = Run::open(Plan::new(Rc::new(Scenario::parse(&file).unwrap()))).unwrap();
    let mut playback = Playback::at(run, Some(0), Some(1_000_001));
    playback.enter_lesson();
    go_to(&mut playback, 12_000_000);
    red(&playback)
}

#[test]
fn what_a_step_intends_is_red_nowhere() {
    let late_start = "rate = 10\nconsumers = 0\nauto.offset.reset = 'latest'\n\
        [script]\nactions = [{ at = 6, do = 'consumers:1' }]";
    let stop = "rate = 10\nreplication.factor = 3\n[script]\nactions = [{ at = 6, do = 'stop:b2' }]";
    for (symptom, more) in [
        ("'lag'", "rate = 60\nconsumers = 1\nprocessing.ms = 100"),
        ("'skipped'", late_start),
        ("'stopped'", stop),
    ] {
        assert_ne!(red_at_the_end("'aborted'", more), [""; 0], "{symptom}");
        assert_eq!(red_at_the_end(symptom, more), [""; 0], "{symptom}");
    }
}

/// Whether the lesson begins with consumers that are too slow, or breaks something before its first step ends.
fn begins_with_a_fault(lesson: &Scenario) -> bool {
    const OVERLOADED: [&str; 4] = ["salting", "slow-not-dead", "twelve-instead-of-six", "stop-the-world"];
    let end_us = lesson.steps.first().map_or(0, partitura_lesson::Step::until_us);
    let mut commands = lesson.setup.commands.iter();
    OVERLOADED.contains(&&*lesson.id)
        || commands.any(|(at_us, command)| *at_us <= end_us && command.split().1.fact().is_fault())
}

mod sweep {
    use super::*;

    #[test]
    fn the_first_step_of_a_lesson_has_nothing_red() {
        const MOMENTS: u64 = 4;
        let lessons = BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id));
        let mut found = Vec::new();
        let mut played = 0;
        for lesson in lessons.filter(|lesson| !begins_with_a_fault(lesson)) {
            // A step with a question is about the failure, and not the scene before it.
            let Some(step) = lesson.steps.first().filter(|step| step.ask.is_none()) else {
                continue;
            };
            let mut playback = open_step(&lesson.id, 1, step.at_us);
            played += 1;
            for at_us in (0..=MOMENTS).map(|moment| step.at_us + (step.until_us() - step.at_us) * moment / MOMENTS) {
                go_to(&mut playback, at_us);
                let red = red(&playback);
                found.extend((!red.is_empty()).then(|| format!("{} at {at_us}: {}", lesson.id, red.join("; "))));
            }
        }
        assert!(played > 10, "only {played} lessons begin with a healthy scene");
        assert!(found.is_empty(), "{}", found.join("\n"));
    }
}
