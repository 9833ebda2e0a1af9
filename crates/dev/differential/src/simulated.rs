//! Reads the metrics from the engine, through the same readings that lessons and the page use.

use crate::experiment::{Experiment, SECOND};
use crate::metric::{ComparedMetric, Quantity};
use partitura_engine::base::Micros;
use partitura_engine::observe::{Metric, Readings};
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
    /// Simulates one of an experiment's [runs](Experiment::start), and samples each metric every `STEP_US`. `run`
    /// chooses the seed of the traffic.
    pub(crate) fn play(experiment: &Experiment, run: u64, metrics: &[ComparedMetric]) -> Self {
        let mut world = experiment.start(run);
        let mut samples = vec![Vec::new(); metrics.len()];
        while world.now() < experiment.end_us {
            world.run_until(world.now() + STEP_US);
            let values = read_all(&world, metrics, world.now() == experiment.end_us);
            for (series, value) in samples.iter_mut().zip(values) {
                series.extend(value.map(|value| (world.now(), value)));
            }
        }

        // The number of records that the producers of a topic have generated.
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
fn read_all(world: &World, metrics: &[ComparedMetric], is_end: bool) -> Vec<Option<u64>> {
    let mut values = Vec::new();
    // The metrics of one topic and group share a snapshot.
    for related in metrics.chunk_by(|a, b| (a.topic, a.group) == (b.topic, b.group)) {
        let mut readings = focus_of(related[0], world).map(Readings::new);
        for ComparedMetric { quantity, .. } in related {
            // A quantity without a time window, such as a total, is compared only at the end.
            let is_due = is_end || quantity.kind().window_us() > 0;
            if !is_due {
                values.push(None);
                continue;
            }
            values.push(match &mut readings {
                Some(readings) => Some(read(*quantity, readings)),
                // The group does not exist yet, because an action adds it later. So all records are still ahead of it.
                None if *quantity == Quantity::Backlog => Some(world.on_topic(related[0].topic).writes().sent),
                None => Some(0),
            });
        }
    }
    values
}

fn focus_of(metric: ComparedMetric, world: &World) -> Option<Focus<'_>> {
    match metric.group {
        Some(group) => (group.0 < world.setup().groups.len()).then(|| world.on(metric.topic, group)),
        None => Some(world.on_topic(metric.topic)),
    }
}

/// Returns the current value of `quantity`, or 0 if it has none.
fn read(quantity: Quantity, readings: &mut Readings) -> u64 {
    let mut get = |metric: &Metric, partition| readings.get(metric, partition, None).unwrap_or(0);
    let metric = match quantity {
        Quantity::Leader(partition) => return get(Metric::LEADER, Some(partition)),
        Quantity::Owner(partition) => return get(Metric::OWNER, Some(partition)),
        // Consumers are numbered from 1, so an owner of 0 means none.
        Quantity::OwnedPartitions => {
            let partitions = 0..get(Metric::PARTITIONS, None) as u16;
            return partitions
                .filter(|partition| get(Metric::OWNER, Some(*partition)) > 0)
                .count() as u64;
        }
        Quantity::Backlog => {
            // `EFFECTS` counts the records that were processed into the sink, each once.
            let finished = get(Metric::EFFECTS, None) + get(Metric::SKIPPED, None);
            return get(Metric::SENT, None).saturating_sub(finished);
        }
        Quantity::Acknowledged => Metric::ACKNOWLEDGED,
        Quantity::FailedSends => Metric::FAILED,
        Quantity::Lost => Metric::LOST,
        Quantity::Duplicated => Metric::DUPLICATED,
        Quantity::SlowestAck => Metric::LONGEST_ACK_MS,
        Quantity::MaxShare => Metric::MAX_SHARE,
        Quantity::SourceBacklog => Metric::BACKLOG,
        Quantity::Stored => Metric::STORED,
        Quantity::InSyncReplicas => Metric::IN_SYNC,
        Quantity::Processed => Metric::EFFECTS,
        Quantity::Redelivered => Metric::REDELIVERED,
        Quantity::OutOfOrder => Metric::OUT_OF_ORDER,
        Quantity::LongestLatency => Metric::LONGEST_LATENCY_MS,
        Quantity::FailedAttempts => Metric::FAILED_ATTEMPTS,
        Quantity::Skipped => Metric::SKIPPED,
        Quantity::DeadLetters => Metric::DEAD_LETTERS,
        Quantity::Redriven => Metric::REDRIVEN,
        Quantity::RefusedRequests => Metric::REFUSED_REQUESTS,
    };
    get(metric, None)
}
