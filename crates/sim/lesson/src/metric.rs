//! The main number of a step. The page shows it above the picture, where users see it change.

use crate::ask::check_counts_from_own_step;
use crate::checkpoint::Checkpoint;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::Table;
use crate::target::ReferenceScope;
use partitura_engine::sim::World;

/// The main number of a lesson step: a [`Metric`](partitura_engine::observe::Metric) with a display name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepMetric {
    /// Name of the metric, such as `Processed twice`.
    pub name: String,
    /// The metric whose value is shown.
    pub observe: Checkpoint,
    /// How an attempt names a value, with `{}` for the number: `{} lost`.
    pub words: Option<String>,
}

impl StepMetric {
    /// Maximum length of a name, in characters.
    pub const LONGEST_NAME: usize = 32;

    /// Reads a step's `figure`: the metric that it displays, with its name and its wording. `step` counts from 1.
    pub(crate) fn read(
        table: &mut Table,
        step: usize,
        known: &ReferenceScope,
        errors: &mut ErrorCollector,
    ) -> Result<Self, ErrorReported> {
        let name = table.read("name", errors, |name| match name.line()? {
            text if text.chars().count() <= Self::LONGEST_NAME => Ok(text.to_owned()),
            _ => Err(name.error(format!(
                "the name of a figure has at most {} characters",
                Self::LONGEST_NAME
            ))),
        });
        let words = table.read_if_there("words", errors, |words| match words.line()? {
            text if text.contains("{}") => Ok(text.to_owned()),
            _ => Err(words.error("words must have {} in place of the number".to_owned())),
        });
        table.only(
            &[
                "name",
                "words",
                "observe",
                "topic",
                "group",
                "partition",
                "key",
                "since",
            ],
            errors,
        );
        // A figure's `since` may name only its own step. `read_fields` accepts the steps before the number that it
        // gets, hence `step + 1`. The check that follows refuses the earlier steps.
        let observe = Checkpoint::read_fields(table, step + 1, known, errors);
        let observe = observe.and_then(|observe| check_counts_from_own_step(observe, step, errors));
        Ok(Self {
            name: name?,
            observe: observe?,
            words: words?,
        })
    }

    /// Returns the current value of the metric. `before` is the [value](Checkpoint::observe) at the start of the clip.
    /// `None` if the metric counts from that start and `before` is missing.
    #[must_use]
    pub fn value(&self, before: Option<u64>, world: &World) -> Option<u64> {
        let now = self.observe.observe(world);
        match self.observe.since {
            Some(_) => before.map(|before| now.saturating_sub(before)),
            None => Some(now),
        }
    }
}
