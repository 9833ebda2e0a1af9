//! Goes to the next or the previous landmark, or to the first moment at which a condition holds.

use super::{IntentOutcome, Playback, Seek};
use crate::Run;
use crate::time::landmark::Landmark;
use partitura_engine::base::Micros;
use partitura_engine::observe::{Condition, Metric};
use partitura_format::{clock_ms, grouped};

/// A search looks at least this far ahead, and at least to the end of the timeline.
const MIN_US: Micros = 120_000_000;
/// The maximum virtual time between two checks of a search. A condition that holds for a shorter time can be missed.
const STRIDE_US: Micros = 20_000;

/// A search that is going on. The run plays ahead at full speed.
pub(super) struct Search {
    goal: Goal,
    /// A description of the goal, for display.
    description: String,
    from_us: Micros,
}

enum Goal {
    Next(Landmark),
    Holds(Condition),
}

impl Search {
    fn is_met(&self, run: &Run) -> bool {
        match &self.goal {
            Goal::Next(landmark) => run.projections().landmarks.last(*landmark) > Some(self.from_us),
            Goal::Holds(condition) => condition.holds(run.focus()),
        }
    }
}

impl Playback {
    pub(super) fn go_to_previous(&mut self, landmark: Landmark) -> IntentOutcome {
        let before = |(_, run): (_, &Run)| run.projections().landmarks.before(landmark, run.now());
        let Some(at_us) = self.runs.iter().filter_map(before).max() else {
            return IntentOutcome::Said(format!("There is no {} before this moment.", landmark.row()));
        };
        self.jump(at_us);
        IntentOutcome::Done
    }

    pub(super) fn go_to_next(&mut self, landmark: Landmark) {
        self.start_search(Goal::Next(landmark), format!("the next {}", landmark.row()));
        let quiet = self.runs.iter().map(|(_, run)| run.quiet_until(landmark));
        self.jump_to_keyframe(quiet.min().unwrap_or(0));
    }

    pub(super) fn run_until(&mut self, text: &str) -> IntentOutcome {
        let focus = self.run().focus();
        let text = text.trim();
        let condition = match Condition::parse(text, focus.topic().partitions.max(focus.partition_count())) {
            Ok(condition) => condition,
            Err(problem) => return IntentOutcome::Refused(format!("This condition cannot be read: {problem}.")),
        };
        if let Some((_, run)) = self.runs.iter().find(|(_, run)| condition.holds(run.focus())) {
            let value = condition.value(run.focus());
            return IntentOutcome::Said(format!("“{text}” is true already. The value is {value}."));
        }
        self.start_search(Goal::Holds(condition), text.to_owned());
        IntentOutcome::Done
    }

    /// A description of the goal of the search in progress, if any.
    pub fn sought(&self) -> Option<&str> {
        self.search.as_ref().map(|search| &*search.description)
    }

    /// Takes the pending message for the user, such as why a search found nothing. Each message is returned once.
    pub fn take_news(&mut self) -> Option<String> {
        self.news.take()
    }

    /// Pauses the run, and starts a seek that ends early once `goal` is met. The following frames carry it out.
    fn start_search(&mut self, goal: Goal, description: String) {
        self.player.set_playing(false);
        self.settle();
        let from_us = self.now();
        // Keep the timeline as it is now, and cancel the lesson step's pause and its notice of a skipped wait.
        self.seen = Some(self.seen_so_far());
        self.pause_at = None;
        self.later = None;
        self.search = Some(Search {
            goal,
            description,
            from_us,
        });
        self.seek = Some(Seek {
            from: from_us,
            to: self.span().max(from_us + MIN_US),
            play: false,
        });
    }

    /// Continues the search up to `end`, while `may_go_on` allows.
    pub(super) fn search_on(&mut self, search: Search, end: Micros, may_go_on: &mut dyn FnMut() -> bool) {
        let is_met = |playback: &Self| playback.runs.iter().any(|(_, run)| search.is_met(run));
        while self.now() < end {
            let before = self.now();
            // The closure says whether to go on after a slice of work: `false` plays one slice, and `true` plays all
            // the way. `settle` then finishes the current microsecond.
            self.advance_to(end.min(before + STRIDE_US), || false);
            self.settle();
            if is_met(self) {
                // Replay the last stride event by event, to find the exact time.
                let latest = self.now();
                self.jump_to_keyframe(before);
                self.advance_to(before, || true);
                while !is_met(self) && self.now() < latest {
                    let next = self.runs.iter().filter_map(|(_, run)| run.next_at());
                    self.advance_to(next.fold(latest, Micros::min), || true);
                }
                self.seek = None;
                if let Goal::Holds(condition) = &search.goal
                    && condition.metric() == Metric::LAG
                {
                    let lag = grouped(condition.value(self.run().focus()));
                    self.news = Some(format!(
                        "The committed lag is {lag}. For the lag in the picture, write “unprocessed”."
                    ));
                }
                return;
            }
            if !may_go_on() {
                self.search = Some(search);
                return;
            }
        }

        // Nothing was found, so return to where the search began.
        let until = clock_ms(end);
        self.news = Some(match search.goal {
            Goal::Next(landmark) => format!("There is no {} from here to {until}.", landmark.row()),
            Goal::Holds(_) => format!("From here to {until}, “{}” was not seen.", search.description),
        });
        self.jump_to_keyframe(search.from_us);
        let play = false;
        self.go_to(search.from_us, play);
        self.arrive_soon();
    }
}
