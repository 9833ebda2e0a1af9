//! Reads the metrics from the engine, through the same measures that lessons and the page use.

use crate::experiment::{Experiment, SECOND};
use crate::metric::{Metric, Quantity};
use partitura_engine::base::Micros;
use partitura_engine::observe::{Measure, Readings};
use partitura_engine::sim::{Focus, World};

/// The time between two samples.
const STEP_US: Micros = SECOND / 2;

/// The metrics of one simulated run.
pub(crate) struct SimulatedRun {
    /// The samples of each metric, each with its time.
    samples: Vec<Vec<(Micros, u64)>>,
    /// The number of records in each topic's workload.
    pub(crate) workloads: Vec<u64>,
}

impl SimulatedRun {
    /// Plays one of an experiment's [runs](Experiment::start).
    pub(crate) fn play(experiment: &Experiment, run: u64, metrics: &[Metric]) -> Self {
        let mut world = experiment.start(run);
        let mut samples = vec![Vec::new(); metrics.len()];
        while world.now() < experiment.end_us {
            world.run_until(world.now() + STEP_US);
            let values = read_all(&world, metrics, world.now() == experiment.end_us);
            for (series, value) in samples.iter_mut().zip(values) {
                series.extend(value.map(|value| (world.now(), value)));
            }
        }

        let workload = |topic| {
            let producers = experiment.setup.producers_of(topic);
            producers
                .map(|number| world.captured_workload(number).len() as u64)
                .sum()
        };
        let workloads = experiment.setup.topic_indexes().map(workload).collect();
        Self { samples, workloads }
    }

    /// The values of the metric with this index, from `window_us` before `at_us` until as long after it.
    pub(crate) fn around(&self, metric: usize, at_us: Micros, window_us: Micros) -> impl Iterator<Item = u64> {
        let near = self.samples[metric]
            .iter()
            .filter(move |(time, _)| time.abs_diff(at_us) <= window_us);
        near.map(|(_, value)| *value)
    }
}

/// Returns the value of each metric, or `None` if it is only read at the end.
fn read_all(world: &World, metrics: &[Metric], is_end: bool) -> Vec<Option<u64>> {
    let mut values = Vec::new();
    // The metrics of one topic and group share a snapshot.
    for related in metrics.chunk_by(|a, b| (a.topic, a.group) == (b.topic, b.group)) {
        let mut readings = focus_of(related[0], world).map(Readings::new);
        for Metric { quantity, .. } in related {
            let is_due = is_end || quantity.kind().window_us() > 0;
            values.push(match &mut readings {
                _ if !is_due => None,
                Some(readings) => Some(read(*quantity, readings)),
                // An action adds this group later, so all records are still ahead of it.
                None if *quantity == Quantity::Backlog => Some(world.on_topic(related[0].topic).writes().sent),
                None => Some(0),
            });
        }
    }
    values
}

fn focus_of(metric: Metric, world: &World) -> Option<Focus<'_>> {
    match metric.group {
        Some(group) => (group.0 < world.setup().groups.len()).then(|| world.on(metric.topic, group)),
        None => Some(world.on_topic(metric.topic)),
    }
}

fn read(quantity: Quantity, readings: &mut Readings) -> u64 {
    let mut get = |measure: &Measure, partition| readings.get(measure, partition, None).unwrap_or(0);
    let measure = match quantity {
        Quantity::Leader(partition) => return get(Measure::LEADER, Some(partition)),
        Quantity::Owner(partition) => return get(Measure::OWNER, Some(partition)),
        Quantity::OwnedPartitions => {
            let partitions = 0..get(Measure::PARTITIONS, None) as u16;
            return partitions
                .filter(|partition| get(Measure::OWNER, Some(*partition)) > 0)
                .count() as u64;
        }
        Quantity::Backlog => {
            let finished = get(Measure::EFFECTS, None) + get(Measure::SKIPPED, None);
            return get(Measure::SENT, None).saturating_sub(finished);
        }
        Quantity::Acknowledged => Measure::ACKNOWLEDGED,
        Quantity::FailedSends => Measure::FAILED,
        Quantity::Lost => Measure::LOST,
        Quantity::Duplicated => Measure::DUPLICATED,
        Quantity::SlowestAck => Measure::LONGEST_ACK_MS,
        Quantity::MaxShare => Measure::MAX_SHARE,
        Quantity::SourceBacklog => Measure::BACKLOG,
        Quantity::Stored => Measure::STORED,
        Quantity::InSyncReplicas => Measure::IN_SYNC,
        Quantity::Processed => Measure::EFFECTS,
        Quantity::Redelivered => Measure::REDELIVERED,
        Quantity::OutOfOrder => Measure::OUT_OF_ORDER,
        Quantity::LongestLatency => Measure::LONGEST_LATENCY_MS,
        Quantity::FailedAttempts => Measure::FAILED_ATTEMPTS,
        Quantity::Skipped => Measure::SKIPPED,
        Quantity::DeadLetters => Measure::DEAD_LETTERS,
        Quantity::Redriven => Measure::REDRIVEN,
        Quantity::RefusedRequests => Measure::REFUSED_REQUESTS,
    };
    get(measure, None)
}
