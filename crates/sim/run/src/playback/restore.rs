//! Brings a lesson back to where its reader has left it: with the guesses and the attempts of an earlier visit.

use super::Playback;
use crate::controls::guess::Guess;
use partitura_lesson::Ask;

impl Playback {
    /// Adds the guesses of an earlier visit to a playback that a link has just opened.
    pub fn restore_guesses(&mut self, guesses: Vec<Guess>) {
        for guess in guesses {
            self.guesses.retain(|other| other.step != guess.step);
            self.guesses.push(guess);
        }
        let is_attempt = self.wrong_attempt().is_some();
        let plays_clip = self.is_lesson() && self.control_use().is_none();
        let Some(guess) = self.guess_mut().filter(|guess| guess.is_restored || is_attempt) else {
            return;
        };
        // Within the clip, the explanation would describe what has not happened yet.
        guess.is_watched = plays_clip;
        if plays_clip {
            self.resume_clip();
        } else if self.control_use().is_some() {
            self.fill_in_solutions();
        }
    }

    /// Goes on with the clip of an answered question: from its start, or paused at the moment of the link.
    fn resume_clip(&mut self) -> Option<()> {
        let (step, guess) = self.step().zip(self.guess())?;
        let start_us = step.at_us;
        let moment = self.moment();
        if moment == start_us {
            // The script plays the answer that works, which would give it away.
            let works = self.action_question().map(Ask::scripted_choice);
            let is_unsolved = works.is_some_and(|works| works.is_none_or(|works| !guess.has_tried(works)));
            if is_unsolved && self.wrong_attempt().is_none() && self.try_answer(guess.given).is_some() {
                return Some(());
            }
            self.go_to_step(self.step);
        } else if moment > start_us {
            // The solution and the results of the attempts count from the start of the clip.
            self.go_to(start_us, false);
            self.advance_to(start_us, || true);
            self.begin_clip();
            self.count_clip_until(moment);
            self.jump(moment);
        }
        Some(())
    }

    /// Opens the summary of a lesson that a link has just opened.
    pub fn restore_summary(&mut self) {
        let scenario = self.run().scenario();
        let Some(last) = scenario.steps.len().checked_sub(1) else {
            return;
        };
        if self.step != last {
            self.go_to_step(last);
        }
        if self.has_summary_next() {
            self.open_summary();
        }
    }

    /// Asks the questions again that were answered in an earlier visit, as a teacher needs it in front of a class.
    pub fn forget_restored_guesses(&mut self) {
        self.forget_guesses_where(|guess| guess.is_restored);
    }

    /// Asks all questions again.
    pub fn forget_guesses(&mut self) {
        self.forget_guesses_where(|_| true);
    }

    fn forget_guesses_where(&mut self, is_forgotten: fn(&Guess) -> bool) {
        if !self.guesses.iter().any(is_forgotten) {
            return;
        }
        let is_open_step = self.guess().is_some_and(is_forgotten);
        self.guesses.retain(|guess| !is_forgotten(guess));
        if is_open_step && self.is_lesson() && !self.is_at_summary {
            self.back_to_lesson();
        }
        // Undo would bring the guesses back.
        self.forget_versions();
    }

    /// Whether the reader has seen the last step to its end, with the answer that works if it has one.
    pub fn is_played_through(&self) -> bool {
        let is_last = self.step + 1 == self.run().scenario().steps.len();
        let is_open = self.is_asking() || self.awaits_result() || self.next_attempt().is_some();
        is_last && self.is_clip_over() && !is_open && !self.has_left_lesson()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::controls::guess::GivenAnswer;
    use crate::controls::intent::Intent;
    use crate::plan::link::Link;
    use partitura_lesson::{BUILT_IN, Scenario};

    fn open(link: &str, guesses: Vec<Guess>) -> Playback {
        let (link, _) = Link::parse(link);
        let mut playback = Playback::at(Run::open(link.plan(link.lesson())).unwrap(), link.step, link.at_us);
        playback.enter_lesson();
        playback.restore_guesses(guesses);
        play(&mut playback, usize::MAX);
        playback
    }

    fn play(playback: &mut Playback, max_frames: usize) {
        for frame in (0..).take(max_frames) {
            if !playback.is_playing() && playback.seek().is_none() {
                break;
            }
            playback.frame(frame * 100_000, || true);
        }
    }

    fn answer(playback: &mut Playback, given: GivenAnswer) {
        playback.execute(Intent::Answer(given));
        play(playback, usize::MAX);
    }

    /// Opens the playback's link with its guesses, as a reload does.
    fn reloaded(playback: &Playback) -> Playback {
        let guesses = playback.guesses().map(|(guess, ask)| {
            let tried = (0..ask.choices().len()).filter(|choice| guess.has_tried(*choice));
            Guess::restored(guess.step, guess.given, tried.collect())
        });
        open(&playback.link().to_fragment().unwrap(), guesses.collect())
    }

    #[test]
    fn after_a_reload_each_answer_of_each_lesson_has_the_same_verdict_and_results() {
        for lesson in BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id)) {
            for (number, step) in (1..).zip(&lesson.steps) {
                let Some(ask) = &step.ask else { continue };
                let link = format!("{};step={number}", partitura_lesson::link_to_current(&lesson.id));
                let mut playback = open(&link, Vec::new());
                let tries = if ask.has_actions() { ask.choices().len() } else { 1 };
                for choice in 0..tries {
                    playback.execute(Intent::Answer(match ask.choices() {
                        [] => GivenAnswer::Number(1),
                        _ => GivenAnswer::Choice(choice),
                    }));
                    playback.execute(Intent::FinishClip);
                    play(&mut playback, usize::MAX);
                    let seen = |playback: &Playback| {
                        let guess = playback.guess().unwrap();
                        let metric = playback.metric().map(|(_, value)| value);
                        let shown = (
                            playback.attempt(),
                            playback.next_attempt(),
                            playback.awaits_result(),
                            metric,
                        );
                        (guess.verdict(ask), guess.results.clone(), guess.baseline.clone(), shown)
                    };
                    assert_eq!(seen(&reloaded(&playback)), seen(&playback), "{link}, answer {choice}");
                }
            }
        }
    }

    #[test]
    fn a_reload_within_the_clip_still_holds_the_explanation_back() {
        let mut playback = open("v1;scenario=broker-dies;step=6", Vec::new());
        playback.execute(Intent::Answer(GivenAnswer::Choice(0)));
        play(&mut playback, 20);
        playback.execute(Intent::TogglePlay);
        let shared = open(&playback.link().to_fragment().unwrap(), Vec::new());
        assert!(shared.awaits_verdict() && !shared.is_clip_over());

        let mut after = reloaded(&playback);
        assert!(after.awaits_verdict() && after.moment() == playback.moment());
        after.execute(Intent::TogglePlay);
        play(&mut after, usize::MAX);
        assert!(!after.guess().unwrap().result_of(0).unwrap().is_goal_met);
    }

    #[test]
    fn a_return_to_an_unsolved_step_does_not_give_its_answer_away() {
        let wrong = || vec![Guess::restored(1, GivenAnswer::Choice(0), vec![0])];
        let mut playback = open("v1;scenario=salting;step=2", wrong());
        assert_eq!((playback.attempt(), playback.next_attempt()), (Some(0), Some(2)));
        playback.forget_restored_guesses();
        assert!(playback.is_asking() && playback.run().plan().changes() == 0);
    }

    #[test]
    fn the_summary_judges_the_guesses_of_steps_that_this_visit_has_not_played() {
        let guess = |step, choice| Guess::restored(step, GivenAnswer::Choice(choice), Vec::new());
        let mut playback = open("v1;scenario=broker-dies", vec![guess(2, 0), guess(3, 1), guess(5, 0)]);
        playback.restore_summary();
        let right = playback.guesses().map(|(guess, ask)| guess.verdict(ask).unwrap().right);
        assert_eq!(Vec::from_iter(right), [Some(false), Some(true), Some(false)]);
        assert!(playback.is_at_summary());

        let fragment = playback.link().to_fragment().unwrap();
        assert!(fragment.contains(";step=summary"), "{fragment}");
        assert_eq!(Link::parse(&fragment), (playback.link(), Vec::new()));
    }

    #[test]
    fn a_lesson_is_played_through_only_after_the_clip_and_the_right_answer_of_its_last_step() {
        let mut playback = open("v1;scenario=hot-partition;step=5", Vec::new());
        assert!(!playback.is_played_through());
        answer(&mut playback, GivenAnswer::Choice(0));
        assert!(!playback.is_played_through());
        answer(&mut playback, GivenAnswer::Pass);
        assert!(playback.is_played_through());

        for lesson in BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id)) {
            let Some(step) = lesson.steps.last().filter(|step| step.run_us.is_some()) else {
                continue;
            };
            let link = partitura_lesson::lesson_address(&lesson.id, Some(lesson.steps.len()));
            assert!(!open(&link, Vec::new()).is_played_through(), "{link}: {}", step.title);
        }
    }
}
