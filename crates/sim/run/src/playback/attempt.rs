//! Plays the answer that the reader has chosen, if the answers of a question are actions.
//!
//! The lesson's script plays the right answer. A wrong one is a plan with other actions, which lasts until the reader
//! tries another answer or opens another step.

use super::Playback;
use crate::controls::attempt_result::{self, AttemptResult};
use crate::controls::guess::{GivenAnswer, Guess};
use crate::{Action, ActionOrigin, Plan};
use partitura_engine::sim::{Command, World};
use partitura_lesson::{ANSWER_DELAY_US, Ask};

impl Playback {
    /// The open step's question, if its answers are actions.
    pub fn action_question(&self) -> Option<&Ask> {
        self.step()?.ask.as_ref().filter(|ask| ask.has_actions())
    }

    /// The index of the wrong answer whose actions are the only changes of the run.
    pub fn wrong_attempt(&self) -> Option<usize> {
        let plan = self.run().plan();
        let origin = plan.actions.first()?.origin;
        let ActionOrigin::Answer { step, choice } = origin else {
            return None;
        };
        // A link can name any answer.
        let exists = step == self.step && choice < self.action_question()?.choices().len();
        let has_other_changes = !plan.settings.is_empty()
            || plan.seed != plan.scenario.setup.seed
            || plan.actions.iter().any(|action| action.origin != origin);
        (exists && !has_other_changes).then_some(choice)
    }

    /// The index of the answer that the run plays, whether it is right or wrong.
    pub fn attempt(&self) -> Option<usize> {
        if self.is_asking() {
            return None;
        }
        let scripted = || self.action_question()?.scripted_choice();
        self.wrong_attempt().or_else(scripted)
    }

    /// The index of the answer that the reader must still see before the lesson goes on: the right one or, if there is
    /// none, the first that has not been tried.
    pub(crate) fn next_attempt(&self) -> Option<usize> {
        let ask = self.action_question()?;
        let is_open = |index: &usize| self.guess().is_none_or(|guess| !guess.has_tried(*index));
        match ask.scripted_choice() {
            Some(right) => (is_open(&right) && self.attempt() != Some(right)).then_some(right),
            None => (0..ask.choices().len()).find(is_open),
        }
    }

    /// Whether the lesson goes on with [`Playback::next_attempt`], because the reader's answers have failed so far.
    pub fn owes_attempt(&self) -> bool {
        self.is_lesson()
            && !self.is_asking()
            && !self.is_at_summary
            && !self.has_left_lesson()
            && self.next_attempt().is_some()
    }

    /// Whether the step's title and text do not describe the run yet, because the reader is still trying its answers.
    pub fn is_trying_answers(&self) -> bool {
        match self.action_question().map(Ask::scripted_choice) {
            Some(Some(_)) => self.wrong_attempt().is_some(),
            Some(None) => self.next_attempt().is_some(),
            None => false,
        }
    }

    /// Plays the clip with an answer's actions. Only the first answer counts as the reader's guess. Returns `None` if
    /// there is no such answer, or if it cannot be played.
    pub(super) fn try_answer(&mut self, given: GivenAnswer) -> Option<()> {
        let index = match given {
            GivenAnswer::Choice(index) => index,
            // Without a choice, play the answer that the reader must still see.
            GivenAnswer::Pass | GivenAnswer::Number(_) => self.next_attempt()?,
        };
        let choice = self.action_question()?.choices().get(index)?;
        let actions = choice.actions.iter().cloned();
        let origin = ActionOrigin::Answer {
            step: self.step,
            choice: index,
        };
        // The answer's actions replace all changes that the user has made to the run.
        let plan = Plan {
            actions: actions
                .map(|(at_us, command)| Action { at_us, command, origin })
                .collect(),
            ..self.run().plan().unchanged()
        };

        // Each answer is played from the start of the clip, so a keyframe there saves a replay.
        if self.step().is_some_and(|step| step.at_us == self.now()) {
            self.runs.left.keep_this_moment();
        }
        self.runs.left.play(plan).ok()?;
        // The state of the step's control, and the timeline seen so far, belong to the previous run.
        self.control = Default::default();
        self.restart();
        self.seen = None;

        let step = self.step;
        match self.guess_mut() {
            Some(guess) => {
                // The explanation is held back until the new clip has ended.
                guess.is_watched = true;
                guess.solution = None;
            }
            None => self.guesses.push(Guess::new(step, given)),
        }
        self.go_to_step(step);
        // The seek to the step starts at once, or the page would show the keyframe for one frame.
        self.arrive_soon();
        // An answer acts shortly after the start of its clip. Go there now, so that the first picture shows the action.
        if self.is_playing() && self.seek.is_none() {
            self.advance_to(self.now() + ANSWER_DELAY_US, || true);
        }
        Some(())
    }

    /// Plays the clip once without any action, if the question compares its answers with that. The run must be at the
    /// start of the clip.
    pub(super) fn measure_baseline(&mut self) -> Option<()> {
        if !self.action_question()?.has_baseline || self.guess()?.baseline.is_some() {
            return None;
        }
        let step = self.step()?;
        let mut world = self.run().world().clone();
        world.command(&Command::HoldScript);
        world.run_until(step.until_us());
        self.guess_mut()?.baseline = attempt_result::describe(step.metric.as_ref()?, self.counted, &world);
        Some(())
    }

    /// Keeps the result with which the played answer has ended.
    pub(super) fn end_attempt(&mut self) -> Option<()> {
        let attempt = self.attempt()?;
        let result = self.result_in(self.run().world())?;
        self.guess_mut()?.results.insert(attempt, result);
        Some(())
    }

    /// Plays the answers that were tried in an earlier visit, for their results. The run must be at the start of the
    /// clip.
    pub(super) fn repeat_earlier_attempts(&mut self) -> Option<()> {
        for index in self.guess()?.tried_earlier.clone() {
            if self.guess()?.result_of(index).is_none() {
                let choice = self.action_question()?.choices().get(index)?;
                let result = self.result_in(&choice.play(self.run().world(), self.step()?.until_us()))?;
                self.guess_mut()?.results.insert(index, result);
            }
        }
        Some(())
    }

    /// Returns the result of an attempt that has ended in `world`.
    fn result_in(&self, world: &World) -> Option<AttemptResult> {
        Some(AttemptResult {
            text: attempt_result::describe(self.step()?.metric.as_ref()?, self.counted, world)?,
            is_goal_met: self
                .action_question()?
                .is_goal_met(self.guess()?.before.as_ref()?, world),
        })
    }

    pub(super) fn guess_mut(&mut self) -> Option<&mut Guess> {
        self.guesses.iter_mut().find(|guess| guess.step == self.step)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::controls::intent::{Intent, UndoDirection};
    use crate::plan::link::Link;
    use partitura_engine::observe::Metric;
    use partitura_lesson::{BUILT_IN, Scenario};

    fn open(link: &str) -> Playback {
        let (link, problems) = Link::parse(link);
        assert_eq!(problems, []);
        let mut playback = Playback::at(Run::open(link.plan(link.lesson())).unwrap(), link.step, link.at_us);
        playback.enter_lesson();
        watch(&mut playback);
        playback
    }

    fn watch(playback: &mut Playback) {
        let mut frames = 0..;
        while playback.is_playing() || playback.seek().is_some() {
            playback.frame(frames.next().unwrap() * 100_000, || true);
        }
    }

    fn answer(playback: &mut Playback, given: GivenAnswer) {
        playback.execute(Intent::Answer(given));
        assert!(playback.awaits_verdict());
        watch(playback);
        assert!(!playback.awaits_verdict() && !playback.has_left_lesson());
    }

    fn read(playback: &Playback, metric: &Metric) -> u64 {
        metric.read(playback.run().focus(), None, None)
    }

    #[test]
    fn a_wrong_answer_runs_and_the_lesson_goes_on_from_the_right_one() {
        let mut playback = open("v1;scenario=salting;step=2");
        answer(&mut playback, GivenAnswer::Choice(0));
        let lamp = Metric::PARTITIONS_OF_KEY.read(playback.run().focus(), None, Some("lamp"));
        assert!(lamp > 1);
        assert!(read(&playback, Metric::UNPROCESSED) > 100);
        assert_eq!((playback.title_of(1), playback.caption()), (None, None));

        answer(&mut playback, GivenAnswer::Pass);
        assert_eq!((playback.attempt(), playback.next_attempt()), (Some(2), None));
        assert!(read(&playback, Metric::UNPROCESSED) < 20 && playback.title_of(1).is_some());
        let (guess, ask) = playback.guesses().next().unwrap();
        assert_eq!(
            guess.verdict(ask).unwrap().right,
            Some(false),
            "the first answer counts"
        );

        answer(&mut playback, GivenAnswer::Choice(1));
        playback.execute(Intent::NextStep);
        assert_eq!((playback.step_number(), playback.run().plan().changes()), (2, 0));
    }

    #[test]
    fn an_answer_acts_before_the_next_frame() {
        let mut playback = open("v1;scenario=hot-partition;step=4");
        playback.execute(Intent::Answer(GivenAnswer::Choice(0)));
        assert_eq!(playback.run().focus().view().consumers.len(), 5);
    }

    #[test]
    fn without_a_right_answer_each_is_played_in_turn() {
        let mut playback = open("v1;scenario=hot-partition;step=4");
        for index in 0..2 {
            assert!(playback.is_trying_answers());
            answer(&mut playback, GivenAnswer::Pass);
            assert_eq!(playback.attempt(), Some(index));
        }
        assert!(!playback.is_trying_answers());
    }

    #[test]
    fn a_lag_has_a_trend_and_stands_beside_doing_nothing() {
        let mut playback = open("v1;scenario=hot-partition;step=4");
        answer(&mut playback, GivenAnswer::Choice(0));
        let tried = &playback.guess().unwrap().result_of(0).unwrap().text;
        assert_eq!(*tried, format!("lag {}, growing", read(&playback, Metric::UNPROCESSED)));

        let mut untouched = partitura_engine::sim::World::new(&playback.run().scenario().setup);
        untouched.run_until(playback.step().unwrap().until_us());
        let lag = Metric::UNPROCESSED.read(untouched.first(), None, None);
        assert_eq!(playback.guess().unwrap().baseline, Some(format!("lag {lag}, growing")));

        let mut salted = open("v1;scenario=salting;step=2");
        answer(&mut salted, GivenAnswer::Pass);
        assert!(salted.guess().unwrap().result_of(2).unwrap().text.ends_with(", stable"));
    }

    #[test]
    fn a_link_and_undo_restore_an_attempt() {
        let mut playback = open("v1;scenario=salting;step=2");
        answer(&mut playback, GivenAnswer::Choice(1));
        let opened = open(&playback.link().to_fragment().unwrap());
        assert_eq!((opened.attempt(), opened.metric()), (Some(1), playback.metric()));

        answer(&mut playback, GivenAnswer::Choice(0));
        playback.execute(Intent::Revert(UndoDirection::Undo));
        watch(&mut playback);
        assert_eq!((playback.attempt(), playback.metric()), (Some(1), opened.metric()));
    }

    #[test]
    fn each_answer_of_each_lesson_has_the_same_number_whether_it_is_watched_or_skipped() {
        let mut played = 0;
        for lesson in BUILT_IN.iter().filter_map(|(id, _)| Scenario::built_in(id)) {
            for (number, step) in (1..).zip(&lesson.steps) {
                let Some(ask) = step.ask.as_ref().filter(|ask| ask.has_actions()) else {
                    continue;
                };
                let link = partitura_lesson::lesson_address(&lesson.id, Some(number));
                let [mut watched, mut skipped] = [open(&link), open(&link)];
                for index in 0..ask.choices().len() {
                    answer(&mut watched, GivenAnswer::Choice(index));
                    skipped.execute(Intent::Answer(GivenAnswer::Choice(index)));
                    skipped.execute(Intent::FinishClip);
                    let [one, other] = [&watched, &skipped].map(|playback| playback.guess()?.result_of(index));
                    assert!(one.is_some() && one == other, "{link}, answer {index}");
                    let is_right = ask.scripted_choice() == Some(index);
                    assert_eq!(one.unwrap().is_goal_met, is_right, "{link}, answer {index}");
                    assert_eq!(watched.run().world().last_not_done(), None, "{link}, answer {index}");
                    played += 1;
                }
            }
        }
        assert!(played >= 14, "{played}");
    }
}
