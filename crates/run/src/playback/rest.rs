//! The frame on which a clip rests: its last one, or an earlier one that the step names.

use super::{Later, Playback};

impl Playback {
    /// Whether the open step's clip has been played, so that *Play* repeats it.
    pub fn is_clip_over(&self) -> bool {
        self.is_resting() || self.step().is_some_and(|step| self.now() >= step.until_us())
    }

    /// Whether the picture has gone back into the clip.
    pub(super) fn is_resting(&self) -> bool {
        let stands = self.pause_at.is_none() && self.control_use().is_none() && !self.awaits_verdict();
        stands && self.step().is_some_and(|step| step.rest_us == Some(self.moment()))
    }

    /// Goes back from the end of the clip, if the step says so.
    pub(super) fn come_to_rest(&mut self) {
        let is_story = self.is_lesson && self.control_use().is_none() && !self.is_off_the_story();
        let step = self.step().filter(|step| is_story && step.until_us() == self.moment());
        if let Some(rest_us) = step.and_then(|step| step.rest_us) {
            self.later = Some(Later::earlier(self.moment() - rest_us));
            self.go_to(rest_us, false);
            self.arrive_soon();
        }
    }
}
