//! Compares a recording with simulated runs of the same experiment.

use crate::experiment::{Experiment, SECOND};
use crate::metric::{ComparedMetric, metrics_of};
use crate::placement::{self, Placement};
use crate::recording::Recording;
use crate::simulated::SimulatedRun;
use crate::tolerance::Kind;
use partitura_engine::base::Micros;
use partitura_format::{counted, joined};

/// The number of simulated runs that make up the range of a metric.
const SEEDS: u64 = 20;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// Kafka had the value of the scenario's own run.
    Equal,
    WithinTolerance,
    Differs,
    /// The real cluster could not be asked, for example because a partition was offline.
    NotMeasured,
}

impl Verdict {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Equal => "equal",
            Self::WithinTolerance => "within tolerance",
            Self::Differs => "DIFFERS",
            Self::NotMeasured => "not measured",
        }
    }
}

/// A line of the table. For a series, it shows the first sample that differs, or else the peak.
#[derive(Debug, Clone)]
pub(crate) struct Row {
    pub(crate) metric: String,
    /// The value in the scenario's own run, and the range of all runs if they differ.
    pub(crate) simulated: String,
    pub(crate) real: String,
    pub(crate) verdict: Verdict,
}

/// Compares a recording of real Kafka with simulated runs. Returns a row for the placement of keys, and then one for
/// each metric. Runs with further seeds are added until each real value is within tolerance, up to `SEEDS` runs.
pub(crate) fn compare(experiment: &Experiment, recording: &Recording) -> Vec<Row> {
    let (world, placement) = placement::simulate(experiment);
    let metrics = metrics_of(&world);
    let mut comparison = Comparison {
        experiment,
        recording,
        runs: Vec::new(),
    };

    let mut rows = Vec::new();
    for run in 0..SEEDS {
        comparison.runs.push(SimulatedRun::play(experiment, run, &metrics));
        let indexed = metrics.iter().enumerate();
        rows = indexed
            .map(|(index, metric)| comparison.row(index, *metric, metric.name(world.setup())))
            .collect();
        // Further seeds could only widen the simulated ranges, so they cannot undo an agreement.
        if rows.iter().all(|row: &Row| row.verdict != Verdict::Differs) {
            break;
        }
    }
    rows.splice(0..0, placement_row(&placement, &recording.placement));
    rows
}

/// Compares the partitions of the keys that both sides have. The row shows the first key that differs, if any. Returns
/// `None` if the recording has no keys.
fn placement_row(simulated: &Placement, real: &Placement) -> Option<Row> {
    let common: Vec<&String> = real.keys().filter(|key| simulated.contains_key(*key)).collect();
    if let Some(key) = common.iter().find(|key| simulated[**key] != real[**key]) {
        return Some(Row {
            metric: format!("partitions of {key}"),
            simulated: joined(&simulated[*key], ", "),
            real: joined(&real[*key], ", "),
            verdict: Verdict::Differs,
        });
    }
    if real.is_empty() {
        return None;
    }
    Some(Row {
        metric: "placement of keys".to_owned(),
        simulated: counted(simulated.len() as u64, "key"),
        real: "the same".to_owned(),
        // Without a key in common, nothing was compared, which must not pass.
        verdict: if common.is_empty() {
            Verdict::Differs
        } else {
            Verdict::Equal
        },
    })
}

struct Comparison<'a> {
    experiment: &'a Experiment,
    recording: &'a Recording,
    /// The scenario's own run, and then those with other seeds.
    runs: Vec<SimulatedRun>,
}

/// A real value, and the simulated ones that it is compared with.
struct Point {
    at_us: Micros,
    real: u64,
    /// The value in the scenario's own run.
    expected: u64,
    /// The values of all runs, within the window of the metric's kind.
    candidates: Vec<u64>,
}

impl Comparison<'_> {
    /// Returns the row of a metric. `index` is its position among the metrics that the runs have sampled.
    fn row(&self, index: usize, metric: ComparedMetric, mut name: String) -> Row {
        let kind = metric.quantity.kind();
        let workload = self.recording.workloads[metric.topic.0];
        let points = self.points(index, metric, &name);
        let differs = |point: &&Point| !kind.accepts(point.real, &point.candidates, workload, self.experiment.end_us);

        // The row shows one sample: the first that differs, or else the one with the highest real value.
        let (shown, verdict) = match (
            points.iter().find(differs),
            points.iter().max_by_key(|point| point.real),
        ) {
            (Some(first), _) => (first, Verdict::Differs),
            (_, Some(peak)) if points.iter().all(|point| point.real == point.expected) => (peak, Verdict::Equal),
            (_, Some(peak)) => (peak, Verdict::WithinTolerance),
            (_, None) => {
                return Row {
                    metric: name,
                    simulated: String::new(),
                    real: String::new(),
                    verdict: Verdict::NotMeasured,
                };
            }
        };

        if metric.quantity.is_series() {
            name += &format!(" at {} s", shown.at_us / SECOND);
        }
        let mut simulated = kind.format(shown.expected);
        if let (Some(&min), Some(&max)) = (shown.candidates.iter().min(), shown.candidates.iter().max())
            && min < max
        {
            simulated += &format!(" ({} to {})", kind.format(min), kind.format(max));
        }
        Row {
            metric: name,
            simulated,
            real: kind.format(shown.real),
            verdict,
        }
    }

    /// Pairs each recorded sample of a metric with the simulated values around its time. The simulated runs have the
    /// metric at `index`, and the recording has it under `name`.
    fn points(&self, index: usize, metric: ComparedMetric, name: &str) -> Vec<Point> {
        let kind = metric.quantity.kind();
        // A workload is the number of records generated for a topic. Another seed makes a few more or fewer, so a total
        // is shifted by the difference from the recorded workload.
        let adjusted = |run: &SimulatedRun, value: u64| match kind {
            Kind::Total => {
                (value + self.recording.workloads[metric.topic.0]).saturating_sub(run.workloads[metric.topic.0])
            }
            _ => value,
        };
        let values = |run: &SimulatedRun, at_us, window_us| -> Vec<u64> {
            run.around(index, at_us, window_us)
                .map(|value| adjusted(run, value))
                .collect()
        };

        let mut recorded = self.recording.metrics.get(name).cloned().unwrap_or_default();
        // A real sample can catch a brief state, as in a rebalance, that the simulated samples miss.
        if kind == Kind::State {
            recorded = without_transients(&recorded);
        }
        let samples = self.experiment.sample_times(metric.quantity).zip(recorded);
        let points = samples.filter_map(|(at_us, real)| {
            Some(Point {
                at_us,
                real: real?,
                // The value at exactly this time, in the run with the scenario's own seed.
                expected: values(&self.runs[0], at_us, 0)[0],
                candidates: self
                    .runs
                    .iter()
                    .flat_map(|run| values(run, at_us, kind.window_us()))
                    .collect(),
            })
        });
        points.collect()
    }
}

/// Leaves out each value that differs from both its neighbours. A real sample can fall into a rebalance, and catch a
/// state that is over before the simulation is sampled again.
fn without_transients(samples: &[Option<u64>]) -> Vec<Option<u64>> {
    let mut lasting = samples.to_vec();
    for (index, [before, value, after]) in (1..).zip(samples.array_windows()) {
        if value != before && value != after {
            lasting[index] = None;
        }
    }
    lasting
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_counts_if_it_lasts_for_two_samples_or_is_the_last() {
        let lasting = without_transients(&[4, 0, 4, 4, 3].map(Some));
        assert_eq!(lasting, [Some(4), None, Some(4), Some(4), Some(3)]);
    }
}
