//! Conditions that a run must meet when it arrives at a step.

use crate::file::error::FilePosition;
use crate::file::error::Missing;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::Table;
use crate::target::ReferenceScope;
use partitura_engine::observe::{Metric, MetricScope, Readings, Unit};
use partitura_engine::sim::{Selection, World};
use std::fmt;

/// The message for a checkpoint without bounds, or with both kinds.
const NEEDS_BOUNDS: &str = "a checkpoint has either equals, or at_least, at_most or both of these";

/// A condition on the run at one moment. Scenario files contain them, and a test checks them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Checkpoint {
    /// The metric that is compared.
    pub observe: &'static Metric,
    /// The topic and the group to measure: those that the checkpoint names, or else those of its step.
    pub selection: Selection,
    /// Partition to measure, if the metric is per partition.
    pub partition: Option<u16>,
    /// Key to measure, or whose partition to measure.
    pub key: Option<String>,
    /// Number of the step, from 1, from which the value is counted. `None` counts over the whole run.
    pub since: Option<usize>,
    /// Minimum value.
    pub at_least: Option<u64>,
    /// Maximum value.
    pub at_most: Option<u64>,
    /// Position of the checkpoint in the file.
    pub location: FilePosition,
}

impl Checkpoint {
    const BOUNDS: [&str; 3] = ["equals", "at_least", "at_most"];
    const METRIC: [&str; 6] = ["observe", "topic", "group", "partition", "key", "since"];

    /// Reads a checkpoint. `step` is the number of its step, from 1.
    pub(crate) fn read(
        table: &mut Table,
        step: usize,
        known: &ReferenceScope,
        errors: &mut ErrorCollector,
    ) -> Result<Self, ErrorReported> {
        let fields: Vec<&'static str> = Self::METRIC.into_iter().chain(Self::BOUNDS).collect();
        table.only(&fields, errors);
        // An error in the metric is returned last, so that errors in the bounds are reported too.
        let metric = Self::read_fields(table, step, known, errors);
        let location = table
            .get("observe")
            .map_or_else(|| table.position(), |name| name.position());
        let (at_least, at_most) = Self::read_bounds(table, location, errors)?;
        Ok(Self {
            at_least,
            at_most,
            ..metric?
        })
    }

    /// Reads the metric of a checkpoint without bounds.
    pub(crate) fn read_metric(
        table: &mut Table,
        step: usize,
        known: &ReferenceScope,
        errors: &mut ErrorCollector,
    ) -> Result<Self, ErrorReported> {
        table.only(&Self::METRIC, errors);
        Self::read_fields(table, step, known, errors)
    }

    /// Reads the fields that say what is measured, and leaves any other fields to the caller. `since` must name a step
    /// before `step`.
    pub(crate) fn read_fields(
        table: &Table,
        step: usize,
        known: &ReferenceScope,
        errors: &mut ErrorCollector,
    ) -> Result<Self, ErrorReported> {
        let location = table
            .get("observe")
            .map_or_else(|| table.position(), |name| name.position());
        // Partitions and keys are checked against the topic and the group that the table names, if any.
        let known = known.within(table, errors);
        let observe = table.read("observe", errors, |name| {
            Metric::named(name.text()?).map_err(|message| name.error(message))
        });
        let partition = table.read_if_there("partition", errors, |value| {
            let index = value.integer(0..=known.last_partition().into())? as u16;
            known.check_partition(index).map_err(|message| value.error(message))?;
            Ok(index)
        });
        let key = table.read_if_there("key", errors, |value| {
            let key = value.line()?;
            known.check_key(key).map_err(|message| value.error(message))?;
            Ok(key.to_owned())
        });
        let since = table.read_if_there("since", errors, |value| match step {
            1 => Err(value.error("the first step has none before it to count from".to_owned())),
            _ => Ok(value.integer(1..=step as u64 - 1)? as usize),
        });
        // A misspelled `partition` or `key` is reported already, and must not count as missing too.
        if let Ok(observe) = observe
            && !observe.allows(table.get("partition").is_some(), table.get("key").is_some())
            && !["partition", "key"].iter().any(|name| table.misnamed(name).is_some())
        {
            errors.add(location.error(format!("{} is asked {}", observe.name, of_what(observe.of))));
        }
        Ok(Self {
            observe: observe?,
            selection: known.selection,
            partition: partition?,
            key: key?,
            since: since?,
            at_least: None,
            at_most: None,
            location,
        })
    }

    /// Reads the bounds: `equals`, or `at_least`, `at_most` or both. Returns the minimum and the maximum. A mistake in
    /// their combination is reported at `location`.
    fn read_bounds(
        table: &Table,
        location: FilePosition,
        errors: &mut ErrorCollector,
    ) -> Result<(Option<u64>, Option<u64>), ErrorReported> {
        let [equals, at_least, at_most] = Self::BOUNDS.map(|name| {
            // A misspelled bound is reported already, and must not count as missing too.
            if let Some(reported) = table.misnamed(name) {
                return Err(reported);
            }
            table.read_if_there(name, errors, |value| value.integer(0..=u64::MAX))
        });
        let equals = equals?;
        let at_least = at_least?;
        let at_most = at_most?;
        // Exactly one of the two forms must be there.
        let has_range = at_least.is_some() || at_most.is_some();
        if equals.is_some() == has_range {
            return Err(errors.add(location.missing(Missing::Bounds, NEEDS_BOUNDS.to_owned())));
        }
        if at_least.zip(at_most).is_some_and(|(min, max)| min > max) {
            let message = "at_least is above at_most: that is never true";
            return Err(errors.add(location.error(message.to_owned())));
        }
        Ok((at_least.or(equals), at_most.or(equals)))
    }

    /// Current value of the metric, over the whole run.
    #[must_use]
    pub fn observe(&self, world: &World) -> u64 {
        self.observe
            .read(world.focus(&self.selection), self.partition, self.key.as_deref())
    }

    /// Returns whether the metric identifies a broker or a consumer, and there is currently none. Its value is then 0,
    /// which could also be a broker id.
    #[must_use]
    pub fn is_vacant(&self, world: &World) -> bool {
        let mut readings = Readings::new(world.focus(&self.selection));
        matches!(self.observe.unit, Unit::Broker | Unit::Consumer)
            && readings
                .get(self.observe, self.partition, self.key.as_deref())
                .is_none()
    }

    /// Returns whether the value is within the bounds.
    #[must_use]
    pub fn holds(&self, value: u64) -> bool {
        self.at_least.is_none_or(|min| value >= min) && self.at_most.is_none_or(|max| value <= max)
    }
}

fn of_what(of: MetricScope) -> &'static str {
    match of {
        MetricScope::Run => "of the run as a whole: without partition and key",
        MetricScope::Partition => "of one partition: with partition, or with a key that goes there",
        MetricScope::Key => "of one key: with key",
        MetricScope::RunOrPartition => "of the run, of a partition, or of the partition of a key",
        MetricScope::RunOrKey => "of the run or of a key",
        MetricScope::Any => "of the run, of a partition or of a key",
    }
}

/// Writes, for example, `out_of_order of match-7 since step 2 must be at least 1`.
impl fmt::Display for Checkpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.observe.name)?;
        if let Some(partition) = self.partition {
            write!(f, " of partition {partition}")?;
        }
        if let Some(key) = &self.key {
            write!(f, " of {key}")?;
        }
        for name in self.selection.group.iter().chain(&self.selection.topic) {
            write!(f, " in {name}")?;
        }
        if let Some(since) = self.since {
            write!(f, " since step {since}")?;
        }
        match (self.at_least, self.at_most) {
            (Some(min), Some(max)) if min == max => write!(f, " must be {min}"),
            (Some(min), Some(max)) => write!(f, " must be {min} to {max}"),
            (Some(min), None) => write!(f, " must be at least {min}"),
            (None, max) => write!(f, " must be at most {}", max.unwrap_or(u64::MAX)),
        }
    }
}
