//! Draws a view at the moments that the page asks for, and blends those drawings into frames.

use super::held_labels::HeldLabels;
use super::{Drawing, DrawingRequest, ViewState};
use crate::views::DrawnView;
use partitura_draw::{Animation, FrameKey, FrameShape, Layer, MovingTiles, Placement, Shape, TileMotion, Transition};
use partitura_lesson::{ANSWER_DELAY_US, ViewId};
use partitura_run::playback::Playback;
use std::mem::replace;

/// The most time on the screen between two drawings that is not a jump, in milliseconds.
const MAX_STEP_MS: f64 = 1_500.0;

/// The recent drawings of one picture. All times are display times, in microseconds.
#[derive(Debug, Clone, Default)]
pub struct Animator {
    memory: Memory,
    /// The time of the last drawing, and the memory before it.
    before: Option<(u64, Memory)>,
    animation: Animation,
    /// Whether the reader has asked for reduced motion. A frame is then just the last drawing, without travellers.
    pub is_motion_reduced: bool,
}

/// What a drawing passes on to the next.
#[derive(Debug, Clone, Default)]
struct Memory {
    state: ViewState,
    tiles: MovingTiles,
    labels: HeldLabels,
    /// The display time of the drawing.
    at_us: u64,
    last: Option<LastDrawing>,
}

/// What the last drawing showed.
#[derive(Debug, Clone, Copy)]
struct LastDrawing {
    view: ViewId,
    run_number: u64,
    jumps: u64,
    now_us: u64,
    /// Virtual time per unit of time on the screen.
    speed: f64,
    is_playing: bool,
}

impl Animator {
    /// Draws `view` for the display time `at_us`, and adds the drawing to the animation that blends it into frames.
    /// `playback` has the run of the request.
    pub fn draw(&mut self, at_us: u64, view: &DrawnView, playback: &Playback, mut request: DrawingRequest) -> Drawing {
        // `memory` is what one drawing passes on to the next. A drawing for the same time replaces the last one, which
        // is then never seen, so the memory is rolled back to what it was before that one.
        match &self.before {
            Some((last_us, before)) if at_us <= *last_us => self.memory.clone_from(before),
            _ => self.before = Some((at_us, self.memory.clone())),
        }

        // Find out how this drawing follows the last one.
        let now = LastDrawing {
            view: view.id,
            run_number: playback.run_number(),
            jumps: playback.jumps(),
            now_us: request.run.now(),
            speed: request.style.speed,
            is_playing: playback.is_playing(),
        };
        let last = self.memory.last.replace(now);
        let played_ms = last.and_then(|last| last.played_ms(now));
        let step_ms = played_ms.filter(|ms| *ms <= MAX_STEP_MS);
        let transition = match step_ms {
            Some(_) => Transition::Step,
            None if last.is_some_and(|last| last.view != now.view) => Transition::OtherView,
            None => Transition::Jump,
        };
        let since_ms = at_us.saturating_sub(replace(&mut self.memory.at_us, at_us)) as f64 / 1e3;
        match step_ms {
            Some(ms) => self.memory.state.advance(ms),
            None => self.memory.state = ViewState::default(),
        }

        request.style.is_at_rest |= self.is_motion_reduced;
        let drawing = view.draw(request, &mut self.memory.state);
        let motion = match step_ms {
            None => TileMotion::Appear,
            Some(_) if request.style.is_at_rest => TileMotion::Finish,
            Some(ms) => TileMotion::Travel(ms),
        };
        // Move the tiles that travel. `size.0` is the width of the picture.
        self.memory.tiles.follow(drawing.size.0, &drawing.tiles, motion);

        let mut layers = drawing.with_tiles(self.memory.tiles.shapes(drawing.size));
        // In a picture with large text, a short-lived label is held on screen until it can be read. Other pictures are
        // for experts, who read a paused run closely, and the end of a clip must show exactly what is true.
        let holds_labels = request.style.has_large_text && !request.style.is_at_rest;
        // A label stays while a clip skips time, and does not age while the run stands still.
        let age_ms = |played_ms: f64| if played_ms == 0.0 { 0.0 } else { since_ms };
        let age_ms = played_ms.filter(|_| holds_labels).map(age_ms);
        self.memory.labels.apply(&mut layers, drawing.size.0, age_ms);

        layers.push(Layer {
            id: "hints".to_owned(),
            shapes: drawing.hints.clone(),
        });
        // With reduced motion, nothing is blended with earlier drawings, and nothing travels.
        if self.is_motion_reduced {
            self.animation.clear();
            layers
                .iter_mut()
                .for_each(|layer| layer.shapes.retain(|shape| !is_under_way(shape)));
        }
        self.animation.add(at_us, drawing.size.0, &layers, transition);
        drawing
    }

    /// Returns the frame at `at_us`, from back to front.
    pub fn frame(&self, at_us: u64) -> Vec<FrameShape> {
        self.animation.frame(at_us)
    }

    /// Returns the key of the frame at `at_us`. Frames with the same key look the same.
    pub fn frame_key(&self, at_us: u64) -> FrameKey {
        self.animation.frame_key(at_us)
    }

    /// Whether the frames from `at_us` on are all the same, until the next drawing.
    pub fn is_at_rest(&self, at_us: u64) -> bool {
        self.animation.is_at_rest(at_us)
    }

    /// Whether a tile of the last drawing has yet to arrive.
    #[cfg(test)]
    pub(crate) fn is_under_way(&self, tile: &partitura_draw::Tile) -> bool {
        self.memory.tiles.is_under_way(tile.id)
    }
}

impl LastDrawing {
    /// Returns the milliseconds on the screen for which the run has moved until the drawing `next`. `None` if that does
    /// not continue this one, but replaces it with a cut.
    fn played_ms(self, next: Self) -> Option<f64> {
        let passed_us = next.now_us.checked_sub(self.now_us)?;
        let has_jumped = (self.run_number, self.jumps) != (next.run_number, next.jumps);
        // Answering a lesson's question with an action restarts the run, and comes back to almost the same moment. Such
        // a jump needs no cut, unless it leads to another run that is paused.
        let is_seamless = passed_us <= ANSWER_DELAY_US && (next.is_playing || self.run_number == next.run_number);
        let has_stepped_while_paused = !self.is_playing && !next.is_playing && passed_us > 0;
        let is_cut = self.view != next.view || (has_jumped && !is_seamless) || has_stepped_while_paused;
        // If the speed has changed, most of the virtual time has passed at the higher one.
        (!is_cut).then(|| passed_us as f64 / 1e3 / self.speed.max(next.speed))
    }
}

fn is_under_way(shape: &Shape) -> bool {
    let Shape::Group(group) = shape else { return false };
    matches!(&group.placement, Placement::Route(transit) if !transit.has_arrived())
}
