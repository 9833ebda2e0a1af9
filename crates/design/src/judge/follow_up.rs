//! An interviewer's follow-up questions about a design. A run gives the answer to each.

use super::examination::troubles;
use super::verdict::on_runs;
use super::{Design, Examiner, FlawReport, Hint, Replay, TestRun};
use partitura_engine::trace::RecordFate;
use partitura_lesson::challenge::{ChallengeTrouble, Demand, DemandTest, Flaw, TroubleAction, TroubleStep};
use partitura_words::{listed, time_exact};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A question with choices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FollowUp {
    /// What the interviewer asks.
    pub question: String,
    /// What a candidate can answer.
    pub choices: Vec<String>,
    /// The place of the choice that the run shows.
    pub right: usize,
    /// The figures of that run, and their cause.
    pub sentence: String,
    /// What would help the design.
    pub hint: Option<Hint>,
    /// The run.
    pub replay: Replay,
}

/// What a trouble does to the records. A verdict counts the last two as missing, but an engineer tells them from a loss.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Effect {
    Flaw(Flaw),
    /// The topic takes no writes, so it lacks availability and not durability.
    Refused,
    /// Good records are in the DLQ.
    GivenUp,
}

impl Effect {
    fn of(report: &FlawReport) -> Self {
        let is_unavailable = matches!(report.cause.hint, Some(Hint::SpareCopy | Hint::PatientProducers));
        match report.flaw {
            Flaw::Lost if report.fates[RecordFate::Lost] > 0 => Self::Flaw(Flaw::Lost),
            Flaw::Lost if is_unavailable => Self::Refused,
            Flaw::Lost if report.fates[RecordFate::InDeadLetters] > 0 => Self::GivenUp,
            flaw => Self::Flaw(flaw),
        }
    }
}

impl Design {
    /// The death of a broker, and then the last two troubles that no demand names.
    ///
    /// # Errors
    /// Those of [`Examiner::play`].
    pub fn follow_ups(&self) -> Result<Vec<FollowUp>, String> {
        let (design, death) = (self.with_death_of_a_broker(), self.challenge.troubles.len());
        let (challenge, mut examiner) = (design.challenge.clone(), Examiner::new(design));
        let follow_up = |trouble: usize| {
            let outcome = examiner.play(TestRun {
                seed: challenge.seeds[0],
                trouble,
            })?;
            let (finding, records) = (&outcome.findings[0], format!("{}s", challenge.record));
            let (verdict, report) = (on_runs(&challenge, &[(&outcome, finding)], 1), finding.failure.as_ref());
            let (question, choices, right) = if trouble == death {
                let broker = outcome
                    .actions
                    .iter()
                    .find_map(|(_, action)| action.strip_prefix("lose-disk:b"));
                let (broker, topic) = (
                    broker.ok_or("no broker leads the topic")?,
                    &self.setup.topics[self.weakest_topic()].name,
                );
                let question = format!(
                    "Broker {broker} leads a partition of {topic}. It dies now, and its disk with it. \
                     How many acknowledged {records} are lost?"
                );
                let lost = report.filter(|report| Effect::of(report) != Effect::Refused);
                let missing = lost.map_or(0, |report| report.amount);
                (
                    question,
                    ["None", "Up to 20", "More than 20"].map(str::to_owned).into(),
                    usize::from(missing > 0) + usize::from(missing > 20),
                )
            } else {
                let trouble = &challenge.troubles[trouble];
                let (effects, choices): (Vec<_>, _) = self.choices(trouble).into_iter().unzip();
                let place = |effect: Option<Effect>| effects.iter().position(|other| *other == effect);
                let right = place(report.map(Effect::of)).or_else(|| place(report.map(|one| Effect::Flaw(one.flaw))));
                (
                    format!("{}. What is the worst that happens to the {records}?", trouble.title),
                    choices,
                    right.unwrap_or(0),
                )
            };
            let sentence = match report {
                Some(_) => verdict.sentence(),
                None => format!(
                    "{} {}",
                    verdict.sentence(),
                    self.why_it_survives(&challenge.troubles[trouble])
                ),
            };
            Ok(FollowUp {
                question,
                choices,
                right,
                sentence,
                hint: verdict.hint,
                replay: Replay::new(&challenge, &outcome, report),
            })
        };
        [death]
            .into_iter()
            .chain(troubles(self, false).into_iter().rev().take(2))
            .map(follow_up)
            .collect()
    }

    /// The part of the design that a trouble tests.
    fn why_it_survives(&self, trouble: &ChallengeTrouble) -> String {
        if trouble.has_faults() {
            format!(
                "{} Another replica becomes the leader, and the producers retry what was not acknowledged.",
                self.durability()
            )
        } else if (0..self.challenge.databases.len()).any(|database| trouble.takes_down(database)) {
            self.failures()
        } else {
            format!("{} The topic buffers the rest, as consumer lag.", self.work())
        }
    }

    /// No flaw, and then each one that counts in a trouble, the mildest first.
    fn choices(&self, trouble: &ChallengeTrouble) -> Vec<(Option<Effect>, String)> {
        let choice = |flaw: Flaw| {
            let databases = self.challenge.databases.iter().enumerate();
            let limits: Vec<_> = databases
                .filter_map(|(place, database)| {
                    Some((
                        *self
                            .challenge
                            .laxest_limits(place, trouble.takes_down(place))
                            .get(&flaw)?,
                        &database.name,
                    ))
                })
                .collect();
            let words = match flaw {
                _ if limits.is_empty() => return None,
                Flaw::Late => {
                    let allowed = listed(
                        limits
                            .iter()
                            .map(|(us, name)| format!("{name} allows {}", time_exact(*us))),
                    );
                    &format!("Some come too late ({allowed})")
                }
                Flaw::Discarded if trouble.has_broken_record() => "The broken one is thrown away",
                Flaw::OutOfOrder => "Some come out of order",
                Flaw::Twice => "Some are written twice",
                Flaw::Invented if !self.setup.systems.service_topic.is_empty() => "Some come that were never stored",
                Flaw::Lost => "Some are acknowledged, and then lost",
                Flaw::Discarded | Flaw::Invented => return None,
            };
            Some((Some(Effect::Flaw(flaw)), words.to_owned()))
        };
        let mut choices = vec![(None, "Nothing that the task forbids".to_owned())];
        choices.extend(Flaw::ALL.into_iter().rev().filter_map(choice));
        let (effect, words) = match trouble.has_faults() {
            true => (Effect::Refused, "Writes are refused, and nothing acknowledged is lost"),
            false => (Effect::GivenUp, "Good ones end in the DLQ"),
        };
        // A loss is the worst, and stays the last.
        choices.insert(choices.len() - 1, (Some(effect), words.to_owned()));
        choices
    }

    /// Its challenge gets one more trouble, with a demand that counts each missing record.
    fn with_death_of_a_broker(&self) -> Self {
        let mut design = self.clone();
        let challenge = Arc::make_mut(&mut design.challenge);
        let test = DemandTest::Played {
            troubles: vec![challenge.troubles.len()],
            database: None,
            limits: [(Flaw::Lost, 0)].into(),
        };
        challenge.demands.push(Demand {
            title: String::new(),
            test,
            hint: None,
            lesson: None,
        });
        challenge.troubles.push(ChallengeTrouble {
            id: "death".to_owned(),
            title: "A broker dies".to_owned(),
            lasts_us: 12_000_000,
            steps: vec![TroubleStep {
                at_us: 1_000_000,
                database: None,
                action: TroubleAction::Do("lose-disk:leader".to_owned()),
            }],
        });
        design
    }
}
