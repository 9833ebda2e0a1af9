//! The time before a step's result. The reader guesses or reads the situation, and watches the clip. The explanation
//! comes after it.

use super::Playback;
use crate::controls::guess::{GivenAnswer, Guess};
use partitura_lesson::{Situation, Step};

impl Playback {
    /// Whether the user has answered the open step's question, and its clip has yet to show the solution.
    pub fn awaits_verdict(&self) -> bool {
        let is_open = |guess: &Guess| guess.is_watched && guess.solution.is_none();
        self.is_lesson() && self.guess().is_some_and(is_open)
    }

    /// The situation of the open step, for as long as its clip has yet to show the result.
    pub fn situation(&self) -> Option<&Situation> {
        let step = self.step()?;
        if self.plays_as_written() && !self.is_at_summary && self.moment() < step.until_us() {
            step.situation.as_ref()
        } else {
            None
        }
    }

    /// Whether the open step holds its explanation back until the end of its clip.
    pub fn awaits_result(&self) -> bool {
        self.awaits_verdict() || self.situation().is_some()
    }

    /// How much of the open step's clip has been watched, in thousandths of its viewing time.
    pub fn clip_permille(&self) -> u64 {
        let Some(step) = self.step() else { return 0 };
        let [seen, whole] = [self.now(), step.until_us()].map(|until| step.viewing_us(&(step.at_us..until)));
        (seen * 1000).checked_div(whole).unwrap_or(0)
    }

    /// Returns the title of the step with that index: that of its situation before its result, and `None` if it would
    /// give an answer away.
    pub fn title_of(&self, index: usize) -> Option<&str> {
        let step = self.run().scenario().steps.get(index)?;
        let is_undecided = index == self.step && (self.awaits_result() || self.is_trying_answers());
        match &step.situation {
            Some(situation) if is_undecided || index > self.step => Some(&situation.title),
            _ if is_undecided || !self.is_revealed(index) => None,
            _ => Some(&step.title),
        }
    }

    /// Closes an open question without a guess, and without a wait for its clip.
    pub(super) fn pass_question(&mut self) {
        if self.is_asking() {
            let mut passed = Guess::new(self.step, GivenAnswer::Pass);
            passed.is_watched = false;
            self.guesses.push(passed);
        }
    }

    /// Pauses at the end of the clip, with the verdict.
    pub(super) fn finish_clip(&mut self) {
        let is_as_written = !self.is_asking() && self.control_use().is_none();
        if is_as_written && let Some(until_us) = self.step().map(Step::until_us) {
            self.count_clip_until(until_us);
            self.jump(until_us);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::controls::intent::Intent;
    use crate::{Plan, Run};
    use partitura_lesson::Scenario;
    use std::rc::Rc;

    #[test]
    fn the_result_and_the_control_of_a_step_come_after_its_clip() {
        let lesson = Rc::new(Scenario::built_in("hot-partition").unwrap());
        let step = &lesson.steps[2];
        let before = step.situation.as_ref().unwrap().title.as_str();
        let mut playback = Playback::new(Run::open(Plan::new(lesson.clone())).unwrap());
        playback.enter_lesson();
        assert_eq!(playback.title_of(2), Some(before), "also on the timeline");

        playback.execute(Intent::GoToStep(2));
        playback.execute(Intent::PlayClip);
        let mut wall_us = 0;
        while playback.is_playing() {
            assert!(playback.title_of(2) == Some(before) && playback.control().is_none());
            wall_us += 100_000;
            playback.frame(wall_us, || true);
        }
        assert!(wall_us > 2_000_000 && playback.situation().is_none());
        assert!(playback.title_of(2) == Some(&step.title) && playback.control().is_some());
    }
}
