//! A test helper that plays and draws a run as the page's frame loop does.

use super::tests::with_request;
use super::{Animator, Delayed, Drawing};
use crate::choices::Choices;
use crate::playing::{open, open_step};
use crate::status_line::StatusLine;
use crate::views::DrawnView;
use partitura_draw::FrameShape;
use partitura_engine::base::Micros;
pub(crate) use partitura_engine::base::SECOND;
use partitura_lesson::{BUILT_IN, STORY, Scenario, Speed, ViewId};
use partitura_run::Side;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::playback::Playback;
use partitura_run::time::redraw::{DuePart, RedrawSchedule, TICK_US, Timestep, drawing_time_us, play_steps};
use std::collections::BTreeSet;
use std::env;

/// The actions of the stage in the order of their keys, each with the seconds that it takes to play out.
pub(crate) const STAGE_ACTIONS: [(Preset, u64); 9] = {
    let [hot, consumer, salt, crash, restart, pill, retries, fix, redrive] = Preset::ALL;
    [
        (hot, 8),
        (consumer, 4),
        (salt, 8),
        (crash, 18),
        (restart, 10),
        (pill, 5),
        (retries, 26),
        (fix, 3),
        (redrive, 4),
    ]
};

/// The lessons of the story with the numbers of their steps, from 1.
pub(crate) fn story_steps() -> impl Iterator<Item = (&'static str, usize)> {
    lesson_steps().filter(|(id, _)| STORY.contains(id))
}

/// The lessons whose clips a sweep films: all, unless `PARTITURA_SWEEPS` is `sample`. The sample is the story, and the
/// first lesson of each other view.
pub(crate) fn filmed_lessons() -> Vec<&'static str> {
    let all = BUILT_IN.iter().map(|(id, _)| *id);
    if !env::var("PARTITURA_SWEEPS").is_ok_and(|sweeps| sweeps == "sample") {
        return all.collect();
    }
    let mut views = BTreeSet::new();
    let mut sample = Vec::new();
    for id in STORY.iter().copied().chain(all.filter(|id| !STORY.contains(id))) {
        let lesson = Scenario::built_in(id).unwrap();
        let known = views.len();
        views.extend((0..lesson.steps.len()).map(|step| lesson.view_of(step)));
        if STORY.contains(&id) || views.len() > known {
            sample.push(id);
        }
    }
    sample
}

/// The filmed lessons with the numbers of their steps, from 1.
pub(crate) fn lesson_steps() -> impl Iterator<Item = (&'static str, usize)> {
    let steps = |id: &'static str| (1..=Scenario::built_in(id).unwrap().steps.len()).map(move |step| (id, step));
    filmed_lessons().into_iter().flat_map(steps)
}

/// A playback on a screen. Its clock is the display time, in microseconds.
pub(crate) struct Film {
    pub(crate) playback: Playback,
    pub(crate) animator: Animator,
    /// The last drawing.
    pub(crate) drawing: Drawing,
    /// The display time of that drawing, its virtual time, and the caption that is shown above it.
    pub(crate) drawn_us: u64,
    pub(crate) drawn_moment: Micros,
    pub(crate) caption: String,
    captions: Delayed<String>,
    pub(crate) now_us: u64,
    size: (f64, f64),
    /// The view that is drawn instead of the one of the lesson or the stage.
    view: Option<ViewId>,
    timestep: Timestep,
    schedule: RedrawSchedule,
}

impl Film {
    /// Puts `playback` on a simulated screen of `size` pixels, draws its first picture, and lets one tick pass.
    pub(crate) fn new(playback: Playback, size: (f64, f64)) -> Self {
        let mut film = Self {
            playback,
            animator: Animator::default(),
            drawing: Drawing::default(),
            drawn_us: 0,
            drawn_moment: 0,
            captions: Delayed::default(),
            caption: String::new(),
            now_us: 0,
            size,
            view: None,
            timestep: Timestep::default(),
            schedule: RedrawSchedule::default(),
        };
        film.draw(0);
        film.wait(TICK_US);
        film
    }

    /// Opens a step of a lesson, counted from 1, at the start of its clip.
    pub(crate) fn of_step(lesson: &str, step: usize, size: (f64, f64)) -> Self {
        let at_us = Scenario::built_in(lesson).unwrap().steps[step - 1].at_us;
        Self::new(open_step(lesson, step, at_us), size)
    }

    /// Opens the free mode on the stage, and plays it in real time.
    pub(crate) fn of_stage(size: (f64, f64)) -> Self {
        let mut playback = open("empty-cluster;rate=20;processing.ms=8", 8_000_000);
        playback.enter_stage();
        let mut film = Self::new(playback, size);
        film.press(Intent::Speed(Speed::Permille(1_000)));
        film.press(Intent::TogglePlay);
        film
    }

    pub(crate) fn of_view(mut self, view: ViewId) -> Self {
        self.view = Some(view);
        self.draw(self.now_us);
        self
    }

    /// Draws the picture and its caption for the display time `at_us`. During a seek, or in a view without a picture,
    /// the last drawing stays.
    fn draw(&mut self, at_us: u64) {
        let playback = &self.playback;
        let default_view = if playback.mode().is_stage() {
            playback.stage_view()
        } else {
            playback.step_view()
        };
        if let Some(view) = DrawnView::of(self.view.unwrap_or(default_view))
            && !playback.is_seeking()
        {
            let draw = |request: super::DrawingRequest| {
                let line = StatusLine::from_playback(playback, Side::Left, &request.shown.symptoms);
                let text = line.map_or_default(|line| line.text);
                self.caption = self
                    .captions
                    .update(at_us, playback.is_playing(), &text, text.clone())
                    .clone();
                self.drawn_us = at_us;
                self.drawn_moment = playback.run().now();
                self.animator.draw(at_us, view, playback, request)
            };
            self.drawing = with_request(playback, self.size, &Choices::default(), draw);
        }
    }

    pub(crate) fn press(&mut self, intent: Intent) {
        self.playback.execute(intent);
        self.draw(self.now_us);
    }

    /// Starts the open step's clip, as a reader does who skips its question.
    pub(crate) fn start_clip(&mut self) {
        self.press(if self.playback.is_asking() {
            Intent::Answer(GivenAnswer::Pass)
        } else {
            Intent::PlayClip
        });
    }

    /// Lets the next frame come after `us`.
    pub(crate) fn wait(&mut self, us: u64) {
        self.now_us += us;
        let steps = self.timestep.due(self.now_us);
        let Some(&last_us) = steps.last() else { return };
        let motion = play_steps(&mut self.playback, &steps, |playback, step_us| {
            playback.frame(step_us, || true)
        });
        let due = self.schedule.next(motion, last_us);
        if due.contains(&DuePart::All) || due.contains(&DuePart::Picture(Side::Left)) {
            self.draw(drawing_time_us(last_us));
        }
    }

    pub(crate) fn frame(&self) -> Vec<FrameShape> {
        self.animator.frame(self.now_us)
    }

    /// Lets the next frame of a screen with `hz` frames a second pass.
    pub(crate) fn skip_frame(&mut self, hz: u64) {
        let number = (self.now_us * hz).div_ceil(SECOND) + 1;
        self.wait(number * SECOND / hz - self.now_us);
    }

    /// Shows the next frame of a screen with `hz` frames a second.
    pub(crate) fn next_frame(&mut self, hz: u64) -> Vec<FrameShape> {
        self.skip_frame(hz);
        self.frame()
    }

    /// Plays the open clip, and calls `look` after each drawing.
    pub(crate) fn play_clip(&mut self, mut look: impl FnMut(&Self)) {
        self.start_clip();
        while self.playback.is_playing() {
            self.wait(TICK_US);
            look(self);
        }
    }

    /// Plays at the chosen speed until the virtual time `until_us`, and calls `look` after each drawing.
    pub(crate) fn play_until(&mut self, until_us: Micros, mut look: impl FnMut(&Self)) {
        self.press(Intent::TogglePlay);
        while self.playback.run().now() < until_us && self.playback.is_playing() {
            self.wait(TICK_US);
            look(self);
        }
    }
}
