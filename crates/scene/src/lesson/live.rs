//! The small picture on the start page: the pile of a hot key grows, the key is salted, and the pile drains.

use crate::shown::ShownRun;
use crate::status_line::StatusLine;
use partitura_engine::base::Micros;
use partitura_lesson::{Scenario, Speed, Step};
use partitura_run::playback::Playback;
use partitura_run::{Plan, Run, Side};
use std::rc::Rc;

/// The id of the lesson whose run is played. The first command of its script salts the key.
pub const LESSON: &str = "celebrity-ad";

/// The virtual time that is played before the key is salted (`BEFORE_US`) and after it (`AFTER_US`).
const BEFORE_US: Micros = 13_000_000;
const AFTER_US: Micros = 9_000_000;
/// The time from the salting to the still picture. By then the key's bands have split, but the backlog is still there.
const STILL_US: Micros = 2_000_000;

/// The minimum picture width, in CSS pixels, at which keys show their names. A narrower container of at least
/// [`SCALED_WIDTH`] gets a picture of this width, scaled down.
const FULL_WIDTH: f64 = 660.0;
const SCALED_WIDTH: f64 = 460.0;

/// Returns a playback of the whole animation as one clip, which starts at once. With `is_still`, it is paused shortly
/// after the key is salted instead.
///
/// # Errors
/// If `lesson` cannot be played, or has no step in which a command of its script is carried out.
pub fn playback(lesson: &Scenario, is_still: bool) -> Result<Playback, String> {
    let salted_us = lesson.setup.commands.iter().map(|(at_us, _)| *at_us);
    let salted_us = salted_us.filter(|at_us| *at_us >= BEFORE_US).min();
    let step_of = |at_us| Some((at_us, lesson.steps.iter().rfind(|step| step.at_us <= at_us)?));
    let (salted_us, step) = salted_us.and_then(step_of).ok_or("no step salts a key")?;
    let clip = Step {
        at_us: salted_us - BEFORE_US,
        run_us: Some(BEFORE_US + AFTER_US),
        speed: Some(Speed::Permille(2_000)),
        ask: None,
        control: None,
        metric: None,
        skips: Vec::new(),
        fast: Vec::new(),
        highlight: Vec::new(),
        ..step.clone()
    };
    let scenario = Scenario {
        steps: vec![clip],
        ..lesson.clone()
    };
    let still_us = is_still.then_some(salted_us + STILL_US);
    let mut playback = Playback::at(Run::open(Plan::new(Rc::new(scenario)))?, None, still_us).without_scouts();
    playback.set_lesson(true);
    playback.execute(partitura_run::intent::Intent::PlayClip);
    Ok(playback)
}

/// Returns the factor that scales the picture down to a container that is `width` CSS pixels wide.
pub fn scale(width: f64) -> f64 {
    if width < SCALED_WIDTH {
        1.0
    } else {
        (width / FULL_WIDTH).min(1.0)
    }
}

/// Returns the size at which to draw the picture, in CSS pixels, so that it fills a container of the given size once it
/// is shrunk by [`scale`].
pub fn size((width, height): (f64, f64)) -> (f64, f64) {
    let scale = scale(width);
    ((width / scale).round(), (height / scale).floor())
}

/// The line below the picture.
pub fn caption(playback: &Playback, shown: &ShownRun) -> StatusLine {
    let line = StatusLine::from_playback(playback, Side::Left, &shown.symptoms);
    line.unwrap_or_else(|| StatusLine::plain("One key gets most of the records"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pile_grows_and_has_drained_when_the_clip_ends() {
        let mut playback = playback(&Scenario::built_in(LESSON).unwrap(), false).unwrap();
        let mut lags = Vec::new();
        for frame in 0..200 {
            playback.frame(frame * 100_000, || true);
            lags.push(playback.run().projections().lag());
        }
        let most = *lags.iter().max().unwrap();
        assert!(!playback.is_playing(), "it takes less than 20 seconds");
        assert!(most > 2 * lags[0] && most > 1_500, "{lags:?}");
        assert!(lags[199] < most / 4, "{lags:?}");
    }

    #[test]
    fn a_lesson_without_a_script_is_refused() {
        let mut lesson = Scenario::built_in(LESSON).unwrap();
        lesson.setup.commands.clear();
        assert_eq!(playback(&lesson, false).err().as_deref(), Some("no step salts a key"));
    }
}
