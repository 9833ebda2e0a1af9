//! Plays a scenario and verifies the checkpoints, events and questions of its steps.

use crate::checkpoint::Checkpoint;
use crate::file::error::FilePosition;
use crate::{Scenario, Step, Variant};
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::sim::World;
use std::fmt;
use std::ops::Range;

/// Result of a scenario whose checks have all passed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VerificationReport {
    /// Checkpoints of each step, with the observed values.
    pub steps: Vec<Vec<(Checkpoint, u64)>>,
    /// Checkpoints of each variant, with the observed values.
    pub variants: Vec<Vec<(Checkpoint, u64)>>,
    /// Digest of the trace at the end of the scenario.
    pub digest: u64,
    /// Number of events.
    pub events: u64,
}

/// A check of the scenario that has failed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// Number of the step, from 1; `None` for a variant.
    pub step: Option<usize>,
    /// Title of the step or the variant.
    pub title: String,
    /// Position of the check in the file.
    pub location: FilePosition,
    /// Description of the failure.
    pub kind: FailureKind,
}

/// The kinds of failures.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FailureKind {
    /// A checkpoint that does not hold, with the observed value.
    Checkpoint(Checkpoint, u64),
    /// An event that is not visible in the step's clip.
    NotShown {
        /// Text of the event.
        event: String,
        /// The time at which the event first occurs after the step begins, or `None` if it never does.
        at_us: Option<Micros>,
        /// Time range of the clip.
        clip: Range<Micros>,
    },
    /// A question that does not have exactly one right choice, with the number of right ones.
    RightChoices(usize),
    /// An answer that reaches the goal of its question, although the lesson does not go on from it.
    ReachesGoal(String),
}

/// Displays as `60:5: step 3 "One key, one partition": out_of_order since step 2 must be 0, but is 4`.
impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let part = self
            .step
            .map_or_else(|| "variant".to_owned(), |step| format!("step {step}"));
        write!(f, "{}: {part} \"{}\": {}", self.location, self.title, self.kind)
    }
}

impl fmt::Display for FailureKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Checkpoint(checkpoint, seen) => write!(f, "{checkpoint}, but is {seen}"),
            Self::NotShown { event, at_us, clip } => {
                let [from, until] = [clip.start, clip.end].map(format_seconds);
                write!(
                    f,
                    "\"{event}\" cannot be seen: the clip is from {from} to {until}, and "
                )?;
                match at_us {
                    Some(at_us) => write!(
                        f,
                        "it happens at {}; there must be a second to watch before and after it",
                        format_seconds(*at_us)
                    ),
                    None => f.write_str("it does not happen from then on"),
                }
            }
            // `do` is the field with the actions of a wrong answer.
            Self::ReachesGoal(answer) => write!(f, "“{answer}” reaches the goal, but has a do"),
            Self::RightChoices(0) => f.write_str("none of its choices is right when the clip is over"),
            Self::RightChoices(n) => write!(f, "{n} of its choices are right when the clip is over"),
        }
    }
}

impl Scenario {
    /// Plays the scenario to its end with its own seed, and checks each step's checkpoints when the run arrives there.
    ///
    /// # Errors
    ///
    /// Returns all failures: checkpoints that do not hold, events that are not visible in their clips, and questions
    /// without exactly one right answer.
    pub fn verify(&self) -> Result<VerificationReport, Vec<Failure>> {
        let mut world = World::new(&self.setup);
        // Start values of checkpoints with `since`.
        let mut before: Vec<(FilePosition, u64)> = Vec::new();
        let mut steps = Vec::new();
        let mut failures = Vec::new();
        for (number, step) in (1..).zip(&self.steps) {
            world.run_until(step.at_us);
            // Record the start values of the checkpoints that count from this step. It has the index `number - 1`.
            let later = self.steps[number - 1..].iter().flat_map(|step| &step.checkpoints);
            let from_here = later.filter(|checkpoint| checkpoint.since == Some(number));
            before.extend(from_here.map(|checkpoint| (checkpoint.location, checkpoint.observe(&world))));
            let observed = values(&step.checkpoints, &world, &before);

            let answer_failures = step.play_answers(&world);
            // Play the clip on a clone of the world if it lasts beyond the start of the next step.
            let next_us = self.steps.get(number).map_or(self.until_us, |next| next.at_us);
            let mut copy = (step.until_us() > next_us).then(|| world.clone());
            let clip_failures = step.watch(copy.as_mut().unwrap_or(&mut world), self.until_us);
            let step_failures = broken(&observed)
                .into_iter()
                .chain(answer_failures)
                .chain(clip_failures);
            failures.extend(step_failures.map(|(location, kind)| Failure {
                step: Some(number),
                title: step.title.clone(),
                location,
                kind,
            }));
            steps.push(observed);
        }

        world.run_until(self.until_us);
        let variants = self
            .variants
            .iter()
            .map(|variant| variant.play(&mut failures))
            .collect();
        if failures.is_empty() {
            Ok(VerificationReport {
                steps,
                variants,
                digest: world.trace().digest(),
                events: world.trace().count(),
            })
        } else {
            Err(failures)
        }
    }
}

impl Variant {
    /// Plays the variant up to the time of its checkpoints. Returns them with the observed values, and adds those that
    /// do not hold to `failures`.
    fn play(&self, failures: &mut Vec<Failure>) -> Vec<(Checkpoint, u64)> {
        let mut world = World::new(&self.setup);
        world.run_until(self.at_us);
        let seen = values(&self.checkpoints, &world, &[]);
        failures.extend(broken(&seen).into_iter().map(|(location, kind)| Failure {
            step: None,
            title: self.title.clone(),
            location,
            kind,
        }));
        seen
    }
}

/// Returns the checkpoints with their current values. `before` has the start values, by position in the file.
fn values(checkpoints: &[Checkpoint], world: &World, before: &[(FilePosition, u64)]) -> Vec<(Checkpoint, u64)> {
    let seen = checkpoints.iter().map(|checkpoint| {
        let start = before.iter().find(|(location, _)| *location == checkpoint.location);
        let value = checkpoint
            .observe(world)
            .saturating_sub(start.map_or(0, |(_, value)| *value));
        (checkpoint.clone(), value)
    });
    seen.collect()
}

/// Returns the checkpoints that do not hold.
fn broken(seen: &[(Checkpoint, u64)]) -> Vec<(FilePosition, FailureKind)> {
    let broken = seen.iter().filter(|(checkpoint, value)| !checkpoint.holds(*value));
    let wrong =
        broken.map(|(checkpoint, value)| (checkpoint.location, FailureKind::Checkpoint(checkpoint.clone(), *value)));
    wrong.collect()
}

impl Step {
    /// Plays each answer that is an action, from the world at the `start` of the clip. Checks what its explanation
    /// claims, and that only the scripted one reaches the goal.
    fn play_answers(&self, start: &World) -> Vec<(FilePosition, FailureKind)> {
        let Some(ask) = self.ask.as_ref().filter(|ask| ask.has_actions()) else {
            return Vec::new();
        };
        let mut failures = Vec::new();
        for choice in ask.choices() {
            // `when` is the goal, and `expect` is what the explanation claims. A checkpoint with `since` counts from
            // the start of the clip.
            let relative = choice
                .when
                .iter()
                .chain(&choice.expect)
                .filter(|one| one.since.is_some());
            let start_values = Vec::from_iter(relative.map(|one| (one.location, one.observe(start))));
            let end = choice.play(start, self.until_us());
            failures.extend(broken(&values(&choice.expect, &end, &start_values)));

            let missed_goals = broken(&values(&choice.when, &end, &start_values));
            // The choice without actions of its own is the scripted one.
            if choice.actions.is_empty() {
                failures.extend(missed_goals);
            } else if missed_goals.is_empty() {
                failures.push((ask.location, FailureKind::ReachesGoal(choice.answer.to_string())));
            }
        }
        failures
    }

    /// Plays the clip. Checks that the events in `shows` are visible in it, and that its question has exactly one right
    /// answer. Returns the failures. `end` is the end of the run.
    fn watch(&self, world: &mut World, end: Micros) -> Vec<(FilePosition, FailureKind)> {
        /// The length of each slice of the playback. It is short enough for the trace to still hold all events of the
        /// slice.
        const SLICE_US: Micros = 100_000;
        if self.shows.is_empty() && self.ask.is_none() {
            return Vec::new();
        }
        let mut last_event = world.trace().count();
        let start_values = self.ask.as_ref().map(|ask| ask.counts(world));
        // For each event, the time of its first occurrence, and whether any occurrence is visible.
        let mut occurrences: Vec<(Option<Micros>, bool)> = vec![(None, false); self.shows.len()];
        let mut failures = Vec::new();
        let mut play = |world: &mut World, until: Micros, occurrences: &mut Vec<(Option<Micros>, bool)>| {
            while world.now() < until {
                world.run_until((world.now() + SLICE_US).min(until));
                for event in world.trace().since(last_event) {
                    for (shown, (first, is_seen)) in self.shows.iter().zip(occurrences.iter_mut()) {
                        if !*is_seen && shown.is(event, world.focus(&self.selection)) {
                            first.get_or_insert(event.at);
                            *is_seen = self.is_seen(event.at);
                        }
                    }
                }
                last_event = world.trace().count();
            }
        };

        play(world, self.until_us(), &mut occurrences);
        if let (Some(ask), Some(start_values)) = (&self.ask, start_values) {
            let right_answers = ask.solutions(&start_values, world).len();
            // Answers that are actions are checked by `play_answers`.
            if right_answers != 1 && !ask.has_actions() {
                failures.push((ask.location, FailureKind::RightChoices(right_answers)));
            }
        }

        // If an event has not happened yet, play on to the `end` of the run, so that the failure can say when it does.
        if occurrences.iter().any(|(first, is_seen)| !is_seen && first.is_none()) {
            play(&mut world.clone(), end, &mut occurrences);
        }
        let unseen = self.shows.iter().zip(occurrences).filter(|(_, (_, is_seen))| !is_seen);
        failures.extend(unseen.map(|(shown, (at_us, _))| {
            let event = shown.to_string();
            let clip = self.at_us..self.until_us();
            (shown.location, FailureKind::NotShown { event, at_us, clip })
        }));
        failures
    }
}
