//! The catalogue of metrics: every number that can be read from a run, defined once.
//!
//! Checkpoints, questions, `partitura run --json`, the comparison of two runs and the panels of the page use it. A new
//! metric is one entry in [`table`]. Values are integers, so they are the same on every machine.

mod condition;
mod readings;
mod table;

pub use condition::{Condition, ParseConditionError};
pub use readings::Readings;

use crate::base::into_message;
use crate::setup::decimal::shorten;
use crate::setup::{nearest, suggestion_suffix};
use crate::sim::Focus;

/// No metric has the requested name.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("there is no measure \"{name}\"{}", suggestion_suffix(*suggestion))]
pub struct UnknownMetric {
    name: String,
    suggestion: Option<&'static str>,
}

into_message!(UnknownMetric);

/// A named metric that can be read from a run.
pub struct Metric {
    /// Name in scenario files and in `partitura run --json`.
    pub name: &'static str,
    /// Whether the metric exists for the run, for a partition or for a key.
    pub of: MetricScope,
    /// The unit of the value in scenario files and exports.
    pub unit: Unit,
    /// A description that starts in lower case and has no final full stop.
    pub about: &'static str,
    /// The metric's row in the comparison of two runs. `None` if the metric is not compared.
    pub compared: Option<Compared>,
    read: fn(&Readings) -> Option<u64>,
}

/// The levels at which a metric exists: run, partition or key. If a metric is not kept by key, `key` selects the
/// key's partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MetricScope {
    /// The run as a whole.
    Run,
    /// One partition; `partition` or `key` must be given.
    Partition,
    /// One key; `key` must be given.
    Key,
    /// The run or a partition.
    RunOrPartition,
    /// The run or a key.
    RunOrKey,
    /// The run, a partition or a key.
    Any,
}

/// The unit of a metric in scenario files and exports. For some units, [`Readings`] returns a more precise value.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    /// Records, messages, partitions and the like.
    Count,
    /// Microseconds.
    Us,
    /// Milliseconds. The raw reading is in microseconds.
    Ms,
    /// Bytes.
    Bytes,
    /// Thousandths of a whole.
    Permille,
    /// A ratio to an average, in hundredths. The raw reading is in thousandths.
    Hundredths,
    /// A broker id; 0 for none.
    Broker,
    /// A consumer number; 0 for none.
    Consumer,
}

/// The row of a metric in the table that compares two runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Compared {
    /// Title of the section.
    pub section: &'static str,
    /// The label of the row.
    pub label: &'static str,
    /// Whether a smaller or a larger value is better.
    pub better: Better,
}

/// Direction in which a metric improves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Better {
    /// Smaller values are better.
    Less,
    /// Larger values are better.
    More,
    /// The direction depends on the purpose.
    Neither,
}

impl Metric {
    /// Declares a metric. `of` says whether it is about the run, a partition or a key, and `compared` is its row in the
    /// comparison of two runs, if it has one.
    const fn new(
        name: &'static str,
        (of, unit): (MetricScope, Unit),
        about: &'static str,
        compared: Option<Compared>,
        read: fn(&Readings) -> Option<u64>,
    ) -> Self {
        Self {
            name,
            of,
            unit,
            about,
            compared,
            read,
        }
    }

    /// All metrics.
    pub fn all() -> impl Iterator<Item = &'static Metric> + Clone {
        table::METRICS.iter().copied()
    }

    /// Looks up a metric by a name from user input. In code, use its constant, such as [`Metric::LAG`].
    ///
    /// # Errors
    ///
    /// Fails if there is no such metric. The message suggests the most similar name.
    pub fn named(name: &str) -> Result<&'static Metric, UnknownMetric> {
        let found = Self::all().find(|metric| metric.name == name);
        found.ok_or_else(|| UnknownMetric {
            name: shorten(name),
            suggestion: nearest(name, Self::all().map(|metric| metric.name)),
        })
    }

    /// All metrics that exist for the run as a whole, with their current values.
    #[must_use]
    pub fn of_run(focus: Focus) -> Vec<(&'static str, u64)> {
        let mut readings = Readings::new(focus);
        let of_run = Self::all().filter(|metric| metric.allows(false, false));
        let read = |metric: &'static Metric| (metric.name, metric.in_file(readings.get(metric, None, None)));
        of_run.map(read).collect()
    }

    /// The header of a CSV file: `now_us`, then the names of the metrics.
    #[must_use]
    pub fn csv_head(metrics: &[&Metric]) -> String {
        let names = metrics.iter().map(|metric| metric.name);
        let names: Vec<&str> = std::iter::once("now_us").chain(names).collect();
        names.join(",") + "\n"
    }

    /// Formats one CSV row: the current time, then the value of each metric for the run as a whole.
    #[must_use]
    pub fn csv_line(metrics: &[&Metric], focus: Focus) -> String {
        let mut readings = Readings::new(focus);
        let values = metrics
            .iter()
            .map(|metric| metric.in_file(readings.get(metric, None, None)));
        let values: Vec<String> = std::iter::once(focus.now())
            .chain(values)
            .map(|n| n.to_string())
            .collect();
        values.join(",") + "\n"
    }

    /// Current value in the metric's [unit](Self::unit), for the run, a partition, or a key (or the key's partition).
    #[must_use]
    pub fn read(&self, focus: Focus, partition: Option<u16>, key: Option<&str>) -> u64 {
        self.in_file(Readings::new(focus).get(self, partition, key))
    }

    /// Converts a raw reading to the metric's `unit`. A missing reading becomes 0.
    fn in_file(&self, reading: Option<u64>) -> u64 {
        let reading = reading.unwrap_or(0);
        match self.unit {
            Unit::Ms => reading / 1_000,
            Unit::Hundredths => (reading + 5) / 10,
            _ => reading,
        }
    }

    /// Returns whether the metric exists for the run (both `false`), for a partition, or for a key.
    #[must_use]
    pub fn allows(&self, partition: bool, key: bool) -> bool {
        match self.of {
            MetricScope::Run => !partition && !key,
            MetricScope::Partition => partition != key,
            MetricScope::Key => key && !partition,
            MetricScope::RunOrPartition | MetricScope::Any => !(partition && key),
            MetricScope::RunOrKey => !partition,
        }
    }
}

impl std::fmt::Debug for Metric {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "Metric({})", self.name)
    }
}

impl PartialEq for Metric {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

impl Eq for Metric {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::Setup;
    use crate::sim::World;
    use std::collections::BTreeSet;

    #[test]
    fn every_metric_is_0_before_the_run_begins() {
        let mut setup = Setup::new(1, "topic");
        setup.groups[0].consumers = 0;
        let world = World::new(&setup);
        let mut names = BTreeSet::new();
        // Processes already run before the first event.
        let is_at_work = |name| ["live_brokers", "active_controller", "metadata_version"].contains(&name);
        for metric in Metric::all().filter(|metric| !is_at_work(metric.name)) {
            assert!(names.insert(metric.name));
            for (partition, key) in [(None, None), (Some(63), None), (None, Some("nobody"))] {
                assert_eq!(metric.read(world.first(), partition, key), 0, "{metric:?}");
            }
        }
    }

    #[test]
    fn metrics_are_written_as_csv() {
        let mut world = World::new(&Setup::new(1, "topic"));
        world.run_until(2_000_000);
        let metrics = ["partitions", "live_brokers", "lost"].map(|name| Metric::named(name).unwrap());
        assert_eq!(Metric::csv_head(&metrics), "now_us,partitions,live_brokers,lost\n");
        let brokers = world.setup().brokers;
        let expected = format!("2000000,{},{brokers},0\n", world.setup().topics[0].partitions);
        assert_eq!(Metric::csv_line(&metrics, world.first()), expected);
    }

    #[test]
    fn an_unknown_name_gets_a_suggestion() {
        let wrong = Metric::named("out_of_oder").unwrap_err().to_string();
        assert_eq!(wrong, "there is no measure \"out_of_oder\"; did you mean out_of_order?");
    }

    #[test]
    fn metrics_allow_only_their_own_subjects() {
        let allows = |name| {
            let metric = Metric::named(name).unwrap();
            [(false, false), (true, false), (false, true), (true, true)].map(|(p, k)| metric.allows(p, k))
        };
        assert_eq!(allows("failed"), [true, false, false, false]);
        assert_eq!(allows("log_end"), [false, true, true, false]);
        assert_eq!(allows("sent"), [true, true, true, false]);
        assert_eq!(allows("out_of_order"), [true, false, true, false]);
        assert_eq!(allows("partitions_of_key"), [false, false, true, false]);
    }
}
