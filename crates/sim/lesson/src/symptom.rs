//! Symptoms that a lesson can declare as expected, so that they are not shown as faults: `intended = ["skipped"]`.

use crate::Scenario;
use crate::file::error::FieldResult;
use crate::file::reader::Value;
use partitura_engine::base::Micros;
use partitura_engine::command::{CommandFact, ProcessFault};
use partitura_engine::observe::Metric;
use partitura_engine::setup::{decimal, did_you_mean};
use partitura_engine::trace::{Fact, FenceWhy};
use std::fmt;
use std::str::FromStr;

/// A symptom that the page draws in red unless the lesson declares it as intended. Crashes and lost acknowledged
/// records are always faults, so they are not listed here.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum IntendedSymptom {
    /// A group never reads some records, because it starts or resumes after them.
    Skipped,
    /// A record is processed again.
    Repeated,
    /// A stream drops a record, or finds no row for it.
    Dropped,
    /// A lag grows, or partitions have no consumer.
    Lag,
    /// A quota or a full buffer holds the producers back.
    Backpressure,
    /// A transaction is aborted.
    Aborted,
    /// Kafka refuses a record, a call or a request.
    Refused,
    /// A process is shut down cleanly.
    Stopped,
}

impl IntendedSymptom {
    /// All symptoms, in the order in which files list them.
    pub const ALL: [Self; 8] = [
        Self::Skipped,
        Self::Repeated,
        Self::Dropped,
        Self::Lag,
        Self::Backpressure,
        Self::Aborted,
        Self::Refused,
        Self::Stopped,
    ];

    /// The symptom's name in files, and the metrics that count it.
    fn entry(self) -> (&'static str, &'static [&'static Metric]) {
        match self {
            Self::Skipped => (
                "skipped",
                &[
                    Metric::LOST_BY_GROUP,
                    Metric::LOST_IN_RETRY,
                    Metric::SKIPPED_BY_RESET,
                    Metric::DELETED_UNREAD,
                    Metric::SHARE_NEVER_READ,
                ],
            ),
            Self::Repeated => (
                "repeated",
                &[Metric::REDELIVERED, Metric::EFFECTS_REPEATED, Metric::PROCESSED_IN_BOTH],
            ),
            Self::Dropped => ("dropped", &[Metric::DROPPED_RECORDS, Metric::UNJOINED]),
            Self::Lag => ("lag", &[Metric::LAG, Metric::UNPROCESSED]),
            Self::Backpressure => (
                "backpressure",
                &[Metric::BACKLOG, Metric::BLOCKED_MS, Metric::THROTTLED_MS],
            ),
            Self::Aborted => ("aborted", &[]),
            Self::Refused => ("refused", &[Metric::REFUSED, Metric::FAILED, Metric::REFUSED_REQUESTS]),
            Self::Stopped => ("stopped", &[]),
        }
    }

    /// The symptom's name in files: `skipped`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.entry().0
    }

    /// The symptom that the metric counts, if any.
    #[must_use]
    pub fn of_metric(metric: &Metric) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|symptom| symptom.entry().1.contains(&metric))
    }

    /// Returns the symptom that the fact indicates, if any.
    #[must_use]
    pub fn of_fact(fact: &Fact) -> Option<Self> {
        Some(match fact {
            Fact::PositionDeleted { .. } => Self::Skipped,
            Fact::Throttled { .. } | Fact::SendBlocked => Self::Backpressure,
            Fact::ProducerFenced { .. } => Self::Aborted,
            Fact::RecordsFailed { .. }
            | Fact::CallThrew { .. }
            | Fact::AdminRefused { .. }
            | Fact::OffsetResetRefused { .. } => Self::Refused,
            Fact::Commanded(CommandFact::Process {
                fault: ProcessFault::Stop,
                ..
            })
            | Fact::BrokerFenced {
                why: FenceWhy::ShutDown,
                ..
            } => Self::Stopped,
            _ => return None,
        })
    }
}

impl FromStr for IntendedSymptom {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let names = Self::ALL.map(Self::name);
        let found = Self::ALL.into_iter().find(|symptom| symptom.name() == text);
        found.ok_or_else(|| {
            let wrong = decimal::shorten(text);
            let hint = did_you_mean(text, names);
            format!("\"{wrong}\" cannot be intended{hint} (one of: {})", names.join(", "))
        })
    }
}

/// A set of [`IntendedSymptom`]s. It displays as their names, with spaces between them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct IntendedSymptoms(u16);

impl IntendedSymptoms {
    /// Whether the set contains `symptom`. Returns `false` for `None`.
    #[must_use]
    pub fn has(self, symptom: impl Into<Option<IntendedSymptom>>) -> bool {
        symptom.into().is_some_and(|symptom| self.0 & 1 << symptom as u16 != 0)
    }

    /// The symptoms of both sets.
    #[must_use]
    pub fn union(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The set's symptoms, in the order of [`IntendedSymptom::ALL`].
    pub fn iter(self) -> impl Iterator<Item = IntendedSymptom> {
        IntendedSymptom::ALL
            .into_iter()
            .filter(move |symptom| self.has(*symptom))
    }

    /// Reads the list `intended`.
    pub(crate) fn read(list: &Value) -> FieldResult<Self> {
        let read = |item: &Value| {
            item.line()?
                .parse::<IntendedSymptom>()
                .map_err(|message| item.error(message))
        };
        list.list()?.iter().map(read).collect()
    }
}

impl FromIterator<IntendedSymptom> for IntendedSymptoms {
    fn from_iter<I: IntoIterator<Item = IntendedSymptom>>(symptoms: I) -> Self {
        Self(symptoms.into_iter().fold(0, |all, symptom| all | 1 << symptom as u16))
    }
}

impl fmt::Display for IntendedSymptoms {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.iter().map(IntendedSymptom::name).collect::<Vec<_>>().join(" "))
    }
}

impl Scenario {
    /// Returns the symptoms that the lesson intends at `at_us`. A step applies from its start until the next one
    /// begins.
    #[must_use]
    pub fn intended_at(&self, at_us: Micros) -> IntendedSymptoms {
        let step = self.steps.iter().rfind(|step| step.at_us <= at_us);
        step.map_or(self.intended, |step| step.intended)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson(own: &str, steps: &[&str]) -> Result<Scenario, String> {
        let mut file = format!("format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 9\n{own}\n");
        for (at, more) in (1..).zip(steps) {
            file += &format!("[[step]]\nat = {at}\ntitle = 'A'\ntext = 'A.'\n{more}\n");
        }
        Scenario::parse(&file).map_err(|error| error.to_string())
    }

    #[test]
    fn a_step_adds_to_what_the_lesson_intends_and_the_next_one_does_not_keep_it() {
        let lesson = lesson("intended = ['skipped']", &["intended = ['lag', 'repeated']", ""]).unwrap();
        let intended = [0, 1_500_000, 2_000_000].map(|at_us| lesson.intended_at(at_us).to_string());
        assert_eq!(intended, ["skipped", "skipped repeated lag", "skipped"]);
        assert_eq!(Scenario::parse(&lesson.to_toml()).unwrap().intended, lesson.intended);
    }

    #[test]
    fn an_unknown_symptom_is_reported_with_its_place() {
        let error = lesson("", &["intended = ['skiped']"]).unwrap_err();
        let expected = "11:13: \"skiped\" cannot be intended; did you mean skipped?";
        assert!(error.starts_with(expected), "{error}");
        assert!(lesson("intended = ['lost']", &[]).is_err(), "a loss is always a fault");
    }
}
