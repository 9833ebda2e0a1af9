//! Test helpers that open runs and lessons at a given virtual time.

use partitura_engine::base::{Micros, Offset};
use partitura_engine::observe::{DrainTime, PartitionProgress, Rates};
use partitura_lesson::{Scenario, Step};
use partitura_run::controls::intent::Intent;
use partitura_run::plan::link::Link;
use partitura_run::playback::Playback;
use partitura_run::{Plan, Run};
use std::rc::Rc;

/// The size of the picture in a window of 1440 × 900, in CSS pixels.
pub(crate) const WIDE: (f64, f64) = (1050.0, 600.0);
/// The sizes of the picture, in CSS pixels, in windows of 1440 × 900, 1280 × 720 and 390 × 844, and on a slide.
pub(crate) const SIZES: [(f64, f64); 4] = [WIDE, (890.0, 430.0), (390.0, 320.0), (700.0, 270.0)];

/// Opens the run of `link` outside lesson mode, and seeks to `at_us`.
pub(crate) fn open(link: &str, at_us: Micros) -> Playback {
    let mut playback = open_link(&format!("v1;scenario={link}"), None, Some(0));
    go_to(&mut playback, at_us);
    playback
}

/// Opens the run of a link that has no problems, in lesson mode if there is a step. Steps count from 0.
pub(crate) fn open_link(text: &str, step: Option<usize>, at_us: Option<Micros>) -> Playback {
    let (link, problems) = Link::parse(text);
    assert_eq!(problems, [], "{text}");
    let mut playback = Playback::at(Run::open(link.plan(link.lesson())).unwrap(), step, at_us);
    if step.is_some() {
        playback.enter_lesson();
    }
    arrive(&mut playback);
    playback
}

/// The run of a lesson, with this step open. Steps count from 1.
pub(crate) fn open_step(id: &str, step: usize, at_us: Micros) -> Playback {
    open_link(&format!("v1;scenario={id}"), Some(step - 1), Some(at_us))
}

/// Returns the built-in scenario `id`, or else the one in `crates/sim/lesson/tests/runs`.
pub(crate) fn scenario(id: &str) -> Rc<Scenario> {
    Rc::new(Scenario::built_in(id).unwrap_or_else(|| {
        let path = format!("{}/../../sim/lesson/tests/runs/{id}.toml", env!("CARGO_MANIFEST_DIR"));
        Scenario::parse(&std::fs::read_to_string(&path).expect(&path)).unwrap()
    }))
}

/// Opens the run of [`scenario`] at `at_us`, in lesson mode if there is a step. Steps count from 1.
pub(crate) fn open_scenario(id: &str, step: Option<usize>, at_us: Micros) -> Playback {
    let run = Run::open(Plan::new(scenario(id))).unwrap();
    let mut playback = Playback::at(run, step.map(|step| step - 1), Some(at_us));
    if step.is_some() {
        playback.enter_lesson();
    }
    arrive(&mut playback);
    playback
}

pub(crate) fn go_to(playback: &mut Playback, at_us: Micros) {
    arrive(playback);
    playback.execute(Intent::GoTo(at_us));
    arrive(playback);
}

fn arrive(playback: &mut Playback) {
    while playback.seek().is_some() {
        playback.frame(0, || true);
    }
}

/// Returns `count` moments of a step's clip, evenly spread from its start to its end.
pub(crate) fn moments_of(step: &Step, count: u64) -> impl Iterator<Item = Micros> {
    let length = (step.until_us() - step.at_us).saturating_sub(2);
    (0..count).map(move |moment| step.at_us + 1 + length * moment / (count - 1))
}

/// The progress of a group that is `lag` records behind, with 90 records a second in and 60 out.
pub(crate) fn progress(partition: u16, lag: u64, drain: DrainTime) -> PartitionProgress {
    PartitionProgress {
        partition,
        has_leader: true,
        end: Some(Offset(lag)),
        committed: Some(Offset::ZERO),
        position: Some(Offset::ZERO),
        next: Some(Offset::ZERO),
        begun: Vec::new(),
        owner: None,
        unowned_us: 0,
        committed_lag: Some(Offset(lag).since(Offset::ZERO)),
        lag_us: None,
        waiting: lag,
        has_deleted_ahead: false,
        rates: Rates {
            in_per_s: 90.0,
            out_per_s: 60.0,
            ..Rates::default()
        },
        drain,
    }
}
