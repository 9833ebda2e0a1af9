//! Divides display time into the fixed steps in which the run advances, and decides which parts of the page are drawn
//! again in a frame.

use crate::Side;
use crate::playback::Playback;
use partitura_lesson::Speed;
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

/// The display time from one drawing of a picture to the next while the run plays, in microseconds.
pub const TICK_US: u64 = 100_000;
/// The run advances in steps of this length. Several for each tick spread its work over the frames.
const STEP_US: u64 = 20_000;
/// How often the controls are drawn while the run moves. They show text and numbers, which cannot be read any faster.
const CONTROLS_EVERY_US: u64 = 2 * TICK_US;
/// How often the whole page is drawn during a seek. This is rare, because drawing slows the seek down.
const SEEKING_EVERY_US: u64 = 2_000_000;

/// A fixed timestep. The run advances and is drawn at the same display times, whatever the frame rate is.
#[derive(Debug, Default)]
pub struct Timestep {
    last_us: u64,
}

impl Timestep {
    /// Returns the times of the steps that are due in the frame at `now_us`. They end at a tick, so that the run is drawn
    /// exactly there. A late frame makes up for at most one tick.
    pub fn due(&mut self, now_us: u64) -> Vec<u64> {
        let tick_us = now_us / TICK_US * TICK_US;
        let end_us = if tick_us > self.last_us { tick_us } else { now_us };
        let steps = self.last_us.max(tick_us.saturating_sub(TICK_US)) / STEP_US + 1..=end_us / STEP_US;
        self.last_us = self.last_us.max(end_us);
        steps.map(|step| step * STEP_US).collect()
    }
}

/// Returns the display time of a drawing that is made after the step at `step_us`. A clip can end between two ticks, and
/// which step first finds that out depends on the frame rate.
pub fn drawing_time_us(step_us: u64) -> u64 {
    step_us.next_multiple_of(TICK_US)
}

/// Takes the `steps` of a frame. `play` advances the playback to a display time, and returns whether the run has moved.
pub fn play_steps(playback: &mut Playback, steps: &[u64], mut play: impl FnMut(&mut Playback, u64) -> bool) -> Motion {
    let mut has_moved = false;
    // At full speed, one step does all that a frame has time for, so only the last step is taken.
    let has_pace = playback.speed() != Speed::Max;
    let skipped = if has_pace { 0 } else { steps.len().saturating_sub(1) };
    for &step_us in &steps[skipped..] {
        has_moved |= play(playback, step_us);
    }
    if !has_moved {
        Motion::Resting
    } else if playback.is_seeking() {
        Motion::Seeking
    } else {
        Motion::Playing
    }
}

/// Schedules the redraws of the page's parts, based on when each was last drawn.
#[derive(Debug, Default)]
pub struct RedrawSchedule {
    controls_us: u64,
    progress_us: u64,
    motion: Motion,
}

impl RedrawSchedule {
    /// Returns the parts to redraw after the step at `step_us`, which is the last of its frame.
    pub fn next(&mut self, motion: Motion, step_us: u64) -> Vec<DuePart> {
        use Motion::{Playing, Resting, Seeking};
        // `controls_us` and `progress_us` are the times at which those two parts were last drawn.
        let waited_us = step_us.saturating_sub(self.controls_us);
        match (std::mem::replace(&mut self.motion, motion), motion) {
            (Resting, Resting) => Vec::new(),
            (Resting | Playing, Playing) => {
                // The pictures are drawn once in each tick.
                let is_tick = step_us.is_multiple_of(TICK_US);
                let mut due = Vec::new();
                if is_tick {
                    due.extend(Side::ALL.map(DuePart::Picture));
                }
                // The controls prefer a frame without pictures, so in a frame with pictures they wait one tick longer.
                // If the machine is so slow that there is no other frame, backdating keeps their interval.
                let patience_us = if is_tick { TICK_US } else { 0 };
                if waited_us >= CONTROLS_EVERY_US + patience_us {
                    self.controls_us = step_us - patience_us;
                    due.push(DuePart::Controls);
                }
                due
            }
            // During a seek, only the progress is drawn between the occasional full redraws.
            (Seeking, Seeking) if waited_us < SEEKING_EVERY_US => {
                if step_us < self.progress_us + TICK_US {
                    return Vec::new();
                }
                self.progress_us = step_us;
                vec![DuePart::Progress]
            }
            // The run pauses, a seek begins or ends, or a long seek is due for a full redraw.
            (before, _) => {
                self.controls_us = step_us;
                self.progress_us = step_us;
                // A paused run starts to move only after a change, which has already redrawn the page.
                if before == Resting {
                    Vec::new()
                } else {
                    vec![DuePart::All]
                }
            }
        }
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

    /// Plays for three seconds at this frame rate. Returns the times of all steps, and the parts that are drawn.
    fn play(frames_per_s: u64) -> (Vec<u64>, Vec<(u64, DuePart)>) {
        let (mut timestep, mut schedule) = (Timestep::default(), RedrawSchedule::default());
        let (mut steps, mut drawn) = (Vec::new(), Vec::new());
        for frame in 1..=3 * frames_per_s {
            let due = timestep.due(frame * 1_000_000 / frames_per_s);
            if let Some(&step_us) = due.last() {
                drawn.extend(
                    schedule
                        .next(Motion::Playing, step_us)
                        .into_iter()
                        .map(|part| (step_us, part)),
                );
            }
            steps.extend(due);
        }
        (steps, drawn)
    }

    fn times_of(drawn: &[(u64, DuePart)], wanted: DuePart) -> Vec<u64> {
        drawn
            .iter()
            .filter(|(_, part)| *part == wanted)
            .map(|(at_us, _)| *at_us)
            .collect()
    }

    #[test]
    fn the_steps_and_the_pictures_do_not_depend_on_the_frame_rate() {
        for frames_per_s in [10, 20, 60, 144] {
            let (steps, drawn) = play(frames_per_s);
            assert_eq!(steps, Vec::from_iter((1..=150).map(|step| step * STEP_US)));
            assert_eq!(
                times_of(&drawn, DuePart::Picture(Side::Left)),
                Vec::from_iter((1..=30).map(|tick| tick * TICK_US))
            );
            assert!(
                (11..=15).contains(&times_of(&drawn, DuePart::Controls).len()),
                "{drawn:?}"
            );
        }
    }

    #[test]
    fn the_controls_have_frames_of_their_own() {
        let times = times_of(&play(60).1, DuePart::Controls);
        assert!(times.iter().all(|at_us| at_us % TICK_US > 0), "{times:?}");
    }

    #[test]
    fn a_late_frame_makes_up_for_one_tick() {
        assert_eq!(Timestep::default().due(5_030_000).len(), 5);
    }

    #[test]
    fn everything_is_drawn_once_when_the_run_pauses() {
        let mut schedule = RedrawSchedule::default();
        schedule.next(Motion::Playing, 1_000_000);
        assert_eq!(schedule.next(Motion::Resting, 1_020_000), [DuePart::All]);
        assert_eq!(schedule.next(Motion::Resting, 2_000_000), []);
    }

    #[test]
    fn a_seek_draws_its_progress_and_then_the_moment_that_it_reaches() {
        let mut schedule = RedrawSchedule::default();
        let steps = (0..60).map(|step| 1_000_000 + step * 50_000);
        let drawn = Vec::from_iter(steps.flat_map(|at_us| schedule.next(Motion::Seeking, at_us)));
        let count = |part| drawn.iter().filter(|one| **one == part).count();
        assert_eq!(
            (count(DuePart::Progress), count(DuePart::All), drawn.len()),
            (28, 1, 29)
        );
        assert_eq!(schedule.next(Motion::Playing, 4_000_000), [DuePart::All]);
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
