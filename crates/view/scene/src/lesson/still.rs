//! Renders the picture of a lesson step without a browser, as the frame on which its clip stops.

use crate::choices::Choices;
use crate::drawing::{DrawingRequest, ViewState};
use crate::shown::ShownRun;
use crate::style::Style;
use crate::views::DrawnView;
use partitura_draw::StaticPicture;
use partitura_lesson::{ControlKind, Scenario, ViewId};
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::{Plan, Run, Side};
use std::rc::Rc;

/// The size of the picture in a window of 1440 × 900, in CSS pixels.
pub const USUAL_SIZE: (f64, f64) = (1050.0, 640.0);
/// The size of a lesson's picture in a window of 1280 × 720.
pub const PROJECTOR_SIZE: (f64, f64) = (934.0, 575.0);
/// The size of a lesson's picture in a window of 390 × 664.
pub const PHONE_SIZE: (f64, f64) = (390.0, 270.0);

/// A lesson that is played from step to step.
pub struct StepPictures {
    playback: Playback,
}

impl StepPictures {
    /// Opens `lesson` at its start.
    ///
    /// # Errors
    /// If the lesson cannot be played.
    pub fn new(lesson: Scenario) -> Result<Self, String> {
        let mut playback = Playback::at(Run::open(Plan::new(Rc::new(lesson)))?, None, None).without_scouts();
        playback.enter_lesson();
        Ok(Self { playback })
    }

    /// Plays the clip of `step`, counted from 0, as the page does for a reader who skips the question.
    pub fn play(&mut self, step: usize) {
        self.watch(step, |_| {});
    }

    /// Like [`Self::play`], but calls `on_frame` ten times for each second that the clip takes on the screen.
    pub fn watch(&mut self, step: usize, mut on_frame: impl FnMut(&Self)) {
        self.playback.execute(Intent::GoToStep(step));
        if self.playback.is_asking() {
            self.play_frames(&mut |_| {});
            self.playback.execute(Intent::Answer(GivenAnswer::Pass));
        }
        self.playback.execute(Intent::PlayClip);
        self.play_frames(&mut on_frame);
    }

    /// Carries out an intent, and plays until the picture stands still.
    pub fn execute(&mut self, intent: Intent) {
        self.playback.execute(intent);
        self.play_frames(&mut |_| {});
    }

    fn play_frames(&mut self, on_frame: &mut dyn FnMut(&Self)) {
        const FRAME_US: u64 = 100_000;
        let mut wall_us = 0;
        while self.playback.is_playing() || self.playback.seek().is_some() {
            wall_us += FRAME_US;
            self.playback.frame(wall_us, || true);
            if self.playback.seek().is_none() {
                on_frame(self);
            }
        }
    }

    /// The lesson's playback, at the moment that the picture shows.
    pub fn playback(&self) -> &Playback {
        &self.playback
    }

    /// Draws the step that was played, for a viewport of `size` CSS pixels.
    ///
    /// # Errors
    /// Returns the step's view if it is a table, which has no picture.
    pub fn picture(&self, size: (f64, f64)) -> Result<StaticPicture, ViewId> {
        let playback = &self.playback;
        let view = DrawnView::of(playback.step_view()).ok_or(playback.step_view())?;
        // The picture shows the key that the step's text field starts with, except while the step asks its question.
        let step = if playback.is_asking() { None } else { playback.step() };
        let control = step.and_then(|step| step.control.as_ref());
        let choices = Choices {
            key: control.and_then(|control| match &control.kind {
                ControlKind::Key(key) => Some(key.clone()),
                _ => None,
            }),
            ..Choices::default()
        };
        // In `from_playback`, `true` lets the step's highlights show. There is no earlier snapshot to reuse.
        let request = DrawingRequest {
            run: playback.run(),
            style: Style::from_playback(playback),
            shown: &ShownRun::from_playback(playback, Side::Left, true, &ShownRun::default()),
            size,
            choices: &choices,
            wants_description: true,
        };
        Ok(view.draw(request, &mut ViewState::default()).still())
    }
}
