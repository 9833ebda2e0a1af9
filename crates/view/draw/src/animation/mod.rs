//! Turns the drawings of a picture into frames. This is the only place in which anything moves smoothly.
//!
//! A view is drawn ten times a second. A frame is the weighted mean of the last few drawings, and all shapes share those
//! weights. So what touches in each drawing, such as a cursor and its cell, touches in each frame. A shape that only some
//! of the drawings have fades in or out. A pause, a seek or a resize is just the next drawing.
//!
//! **Invariant:** a frame depends only on the drawings and on its display time, and not on the frames before it.

mod backdrop;
mod numbers;
mod pairing;
#[cfg(test)]
mod tests;
mod track;

pub use backdrop::{Backdrop, Repaint};

use crate::{Layer, Rect, Shape};
use pairing::Pairing;
use std::rc::Rc;
use track::{StripTrack, Track};

/// How long before its time a drawing may be added, in microseconds.
const MAX_EARLY_US: u64 = 100_000;

/// The recent drawings of one picture. All times are display times, in microseconds.
#[derive(Debug, Clone, Default)]
pub struct Animation {
    /// The time of each drawing, the oldest first. Each track has one entry for each.
    times_us: Vec<u64>,
    /// The shapes, from back to front.
    tracks: Vec<Track>,
    strips: Vec<StripTrack>,
    /// The number of tracks so far, which gives each its id.
    count: u64,
    /// The time of the last drawing that differed from the one before it.
    changed_us: u64,
    /// The number of such drawings so far.
    changes: u64,
}

/// All that a frame of an [`Animation`] depends on. Two frames with the same key look the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FrameKey {
    changes: u64,
    /// The display time, while anything moves.
    moving_at_us: Option<u64>,
}

impl FrameKey {
    /// Whether the later frames have this key, too, until another drawing is added.
    pub fn is_at_rest(self) -> bool {
        self.moving_at_us.is_none()
    }
}

/// How a drawing is related to the one before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Transition {
    /// The drawing shows the same moment, or the next. All shapes move.
    Step,
    /// The drawing shows a distant moment, or another run. The layout moves, and the records cross-fade.
    Jump,
    /// The drawing shows another view. All shapes cross-fade.
    OtherView,
}

/// A shape of a frame. It is never a group.
#[derive(Debug, Clone)]
pub struct FrameShape {
    /// Identifies the shape from frame to frame.
    pub id: u64,
    /// The id of the innermost group around the shape, or of its layer.
    pub group: u64,
    #[allow(missing_docs)] // Plain data.
    pub shape: Rc<Shape>,
    /// The factor for the shape's own opacity, from 0 to 1.
    pub opacity: f64,
    /// While the shape changes its colours: a version with the other ones, and their share of the mix, from 0 to 1.
    pub other_inks: Option<(Rc<Shape>, f64)>,
    /// The id of the strip that the shape lies in. A strip that has jumped is a new one, and cross-fades with the old one.
    pub strip: Option<u64>,
    /// The area outside which the shape is invisible.
    pub clip: Option<Rect>,
    /// Whether the shape has not changed for a while.
    pub is_still: bool,
}

impl Animation {
    /// The longest move between two drawings, as a share of the picture's width. A longer one would be too fast to follow,
    /// so the shape cross-fades.
    pub const MAX_MOVE_SHARE: f64 = 0.45;
    /// How long a drawing takes to replace those before it. All motion ends this long after the last change.
    pub const BLEND_US: u64 = 400_000;

    /// How long after its drawing a text changes. A text outside the picture should wait as long.
    pub const TEXT_DELAY_US: u64 = Self::BLEND_US / 2;

    /// Adds the drawing of the time `at_us`, which is `width` pixels wide. A time before that of the last drawing counts
    /// as the same. The first drawing appears at once.
    pub fn add(&mut self, at_us: u64, width: f64, layers: &[Layer], transition: Transition) {
        let at_us = at_us.max(self.times_us.last().copied().unwrap_or(0));

        // A frame is a blend of the recent drawings. An old one has no weight left once the next has fully blended in,
        // even in a frame that is `MAX_EARLY_US` before `at_us`. So each is judged by the time of the next (`skip(1)`).
        let is_replaced = |next_us: &u64| next_us + Self::BLEND_US + MAX_EARLY_US <= at_us;
        let replaced_count = self
            .times_us
            .iter()
            .skip(1)
            .take_while(|next_us| is_replaced(next_us))
            .count();
        // A drawing that is replaced in the same instant is never seen.
        let is_last_unseen = self.times_us.last() == Some(&at_us);
        let kept_end = if is_last_unseen {
            self.times_us.len() - 1
        } else {
            self.times_us.len()
        };
        let kept = replaced_count..kept_end;
        self.times_us = self.times_us[kept.clone()].to_vec();
        // Drop the versions of the other drawings, and each shape or strip that has none left.
        self.tracks.retain_mut(|track| track.keep(kept.clone()));
        self.strips.retain_mut(|strip| strip.keep(kept.clone()));

        // Match the new shapes with those of the earlier drawings, so that each can move from its old place.
        let has_changed = Pairing::new(self, width, transition).add(layers);
        self.times_us.push(at_us);
        self.tracks.iter_mut().for_each(|track| track.note_change(at_us));
        self.strips.iter_mut().for_each(|strip| strip.note_change(at_us));
        // `has_changed` does not compare with a drawing that was just dropped, so that case counts as a change.
        if has_changed || is_last_unseen {
            self.changed_us = at_us;
            self.changes += 1;
        }
    }

    /// Forgets all drawings, so that the next one appears at once.
    pub fn clear(&mut self) {
        *self = Self {
            changes: self.changes + 1,
            ..Self::default()
        };
    }

    /// Returns the key of the frame at `at_us`, which is much cheaper than the frame.
    pub fn frame_key(&self, at_us: u64) -> FrameKey {
        FrameKey {
            changes: self.changes,
            moving_at_us: if self.is_at_rest(at_us) { None } else { Some(at_us) },
        }
    }

    /// Whether the frames from `at_us` on are all the same, until another drawing is added.
    pub fn is_at_rest(&self, at_us: u64) -> bool {
        self.times_us.len() < 2 || at_us >= self.changed_us + Self::BLEND_US
    }

    /// Returns the frame at `at_us`, from back to front. The time may be up to 100 ms before that of the last drawing.
    pub fn frame(&self, at_us: u64) -> Vec<FrameShape> {
        let weights = self.weights(at_us);
        let scales = Vec::from_iter(self.strips.iter().map(|strip| strip.blended(&weights)));
        let blended = |track: &Track| {
            let strip = self
                .strips
                .iter()
                .zip(&scales)
                .find(|(strip, _)| Some(strip.id) == track.strip);
            track.blended(at_us, &weights, strip.map(|(strip, scale)| (strip, *scale)))
        };
        self.tracks.iter().filter_map(blended).collect()
    }

    /// Returns the share of each drawing in the frame at `at_us`. Their sum is 1.
    fn weights(&self, at_us: u64) -> Vec<f64> {
        // How far a drawing has replaced those before it. The oldest has nothing to replace.
        let progress = |index: usize| {
            if index == 0 {
                return 1.0;
            }
            match self.times_us.get(index) {
                Some(since_us) => smoothstep(at_us.saturating_sub(*since_us) as f64 / Self::BLEND_US as f64),
                None => 0.0,
            }
        };
        let drawings = 0..self.times_us.len();
        drawings.map(|index| progress(index) - progress(index + 1)).collect()
    }
}

/// Eases in and out, from 0 at 0 to 1 at 1 and beyond.
fn smoothstep(share: f64) -> f64 {
    let share = share.min(1.0);
    share * share * (3.0 - 2.0 * share)
}
