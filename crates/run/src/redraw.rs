//! Decides which part of the page is drawn again in a frame. The parts take turns, so that no frame draws the whole
//! page.

use crate::Side;
use tiny_sort::stable::sort_by;

/// A part of the page that is due to be re-rendered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DuePart {
    /// The picture of the left or the right run.
    Picture(Side),
    /// Header, timeline and panels.
    Controls,
    /// Only the progress of a seek.
    Progress,
    /// The whole page, because the run has paused or has reached a moment.
    All,
}

/// How the run moves in a frame.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Motion {
    /// The run is paused.
    #[default]
    Resting,
    /// The run plays at the chosen speed.
    Playing,
    /// The run is seeking to a moment, as fast as it can.
    Seeking,
}

/// How often each picture is drawn while the run moves.
const EVERY_MS: f64 = 100.0;
/// How often the controls are drawn while the run moves. They show text and numbers, which cannot be read any faster.
const CONTROLS_EVERY_MS: f64 = 200.0;
/// How often the whole page is drawn during a seek. This is rare, because drawing slows the seek down.
const SEEKING_EVERY_MS: f64 = 2_000.0;

/// Schedules the redraws of the page's parts, based on when each was last drawn.
#[derive(Debug, Default)]
pub struct RedrawSchedule {
    left_ms: f64,
    right_ms: f64,
    controls_ms: f64,
    progress_ms: f64,
    motion: Motion,
}

impl RedrawSchedule {
    /// Returns the part to redraw in this frame, or `None` if none is due. Picks the most overdue part, so that even a
    /// slow machine shows all parts.
    pub fn next(&mut self, motion: Motion, comparing: bool, wall_ms: f64) -> Option<DuePart> {
        use Motion::{Playing, Resting, Seeking};
        match (std::mem::replace(&mut self.motion, motion), motion) {
            // No time passes in the first frame. A picture of it would only delay the first one that shows a change.
            (Resting, Resting | Playing) => None,
            (Playing, Playing) => self.next_part(comparing, wall_ms),
            (Seeking, Seeking) if wall_ms - self.controls_ms < SEEKING_EVERY_MS => {
                let is_due = wall_ms - self.progress_ms >= EVERY_MS;
                is_due.then(|| self.progress_ms = wall_ms).map(|()| DuePart::Progress)
            }
            (before, _) => {
                (self.left_ms, self.right_ms) = (wall_ms, wall_ms);
                (self.controls_ms, self.progress_ms) = (wall_ms, wall_ms);
                // A paused run starts to move only after a change, which has already redrawn the page.
                (before != Resting).then_some(DuePart::All)
            }
        }
    }

    fn next_part(&mut self, comparing: bool, wall_ms: f64) -> Option<DuePart> {
        let mut parts = vec![
            (&mut self.left_ms, DuePart::Picture(Side::Left)),
            (&mut self.controls_ms, DuePart::Controls),
        ];
        if comparing {
            parts.insert(1, (&mut self.right_ms, DuePart::Picture(Side::Right)));
        }
        let apart_ms = EVERY_MS / (parts.len() + 1) as f64;
        let is_early = parts.iter().any(|(drawn_ms, _)| wall_ms - **drawn_ms < apart_ms);
        let due_ms = |(drawn_ms, part): &(&mut f64, DuePart)| match part {
            DuePart::Controls => **drawn_ms + CONTROLS_EVERY_MS,
            _ => **drawn_ms + EVERY_MS,
        };
        let next = parts.into_iter().min_by(|a, b| due_ms(a).total_cmp(&due_ms(b)));
        let (drawn_ms, due) = next.filter(|part| !is_early && wall_ms >= due_ms(part))?;
        *drawn_ms = wall_ms;
        Some(due)
    }
}

/// The durations of the most recent frames, in milliseconds.
#[derive(Debug, Clone, Default)]
pub struct FrameTimes {
    ring: Vec<f32>,
    next: usize,
}

impl FrameTimes {
    /// The number of frames kept: ten seconds at 60 frames per second.
    pub const KEPT: usize = 600;

    /// Adds a frame. Beyond [`FrameTimes::KEPT`] frames, it replaces the oldest.
    pub fn add(&mut self, milliseconds: f32) {
        if self.ring.len() < Self::KEPT {
            self.ring.push(milliseconds);
        } else {
            self.ring[self.next] = milliseconds;
            self.next = (self.next + 1) % Self::KEPT;
        }
    }

    /// The 95th percentile of the frame durations, in milliseconds; `None` if there are no frames yet.
    pub fn p95(&self) -> Option<f32> {
        let mut sorted = self.ring.clone();
        sort_by(&mut sorted, f32::total_cmp);
        sorted.get((sorted.len() * 95).div_ceil(100).saturating_sub(1)).copied()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The parts that are drawn in these frames of a moving run.
    fn drawn(comparing: bool, frames: u32, frame_ms: f64) -> Vec<DuePart> {
        let mut turns = RedrawSchedule::default();
        let walls = (0..=frames).map(|frame| 1_000.0 + f64::from(frame) * frame_ms);
        walls
            .filter_map(|wall_ms| turns.next(Motion::Playing, comparing, wall_ms))
            .collect()
    }

    fn count(all: &[DuePart], due: DuePart) -> usize {
        all.iter().filter(|one| **one == due).count()
    }

    #[test]
    fn a_picture_is_drawn_about_ten_times_a_second_and_the_controls_five_times() {
        for (comparing, sides) in [(false, &Side::ALL[..1]), (true, &Side::ALL[..])] {
            let all = drawn(comparing, 60, 16.7);
            for side in sides {
                assert!(
                    (8..=10).contains(&count(&all, DuePart::Picture(*side))),
                    "{side:?}: {all:?}"
                );
            }
            assert!((4..=5).contains(&count(&all, DuePart::Controls)), "{all:?}");
        }
    }

    #[test]
    fn the_first_frame_in_which_time_passes_draws_the_picture() {
        let mut turns = RedrawSchedule::default();
        let due = [1_000.0, 1_016.0].map(|wall_ms| turns.next(Motion::Playing, false, wall_ms));
        assert_eq!(due, [None, Some(DuePart::Picture(Side::Left))]);
    }

    #[test]
    fn a_slow_machine_shows_every_part() {
        assert_eq!(count(&drawn(false, 30, 150.0), DuePart::Controls), 15);
        assert_eq!(count(&drawn(true, 30, 150.0), DuePart::Controls), 10);
    }

    #[test]
    fn everything_is_drawn_once_when_the_run_pauses() {
        let mut turns = RedrawSchedule::default();
        turns.next(Motion::Playing, false, 1_000.0);
        assert_eq!(turns.next(Motion::Resting, false, 1_001.0), Some(DuePart::All));
        assert_eq!(turns.next(Motion::Resting, false, 2_000.0), None);
    }

    #[test]
    fn a_seek_draws_its_progress_and_then_the_moment_that_it_reaches() {
        let mut turns = RedrawSchedule::default();
        let frames = (0..60).map(|frame| 1_000.0 + f64::from(frame) * 50.0);
        let drawn: Vec<_> = frames.filter_map(|at| turns.next(Motion::Seeking, false, at)).collect();
        assert_eq!((count(&drawn, DuePart::Progress), count(&drawn, DuePart::All)), (28, 1));
        assert_eq!(drawn.len(), 29);
        assert_eq!(turns.next(Motion::Playing, false, 4_000.0), Some(DuePart::All));
    }

    #[test]
    fn p95_is_the_time_that_95_of_100_frames_stay_within() {
        let mut times = FrameTimes::default();
        assert_eq!(times.p95(), None);
        (1..=100).for_each(|n| times.add(n as f32));
        assert_eq!(times.p95(), Some(95.0));
    }

    #[test]
    fn old_frames_are_forgotten() {
        let mut times = FrameTimes::default();
        (0..FrameTimes::KEPT).for_each(|_| times.add(100.0));
        (0..FrameTimes::KEPT).for_each(|_| times.add(1.0));
        assert_eq!(times.p95(), Some(1.0));
    }
}
