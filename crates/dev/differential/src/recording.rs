//! The metrics of a real run, saved beside the scenario that it played.

use crate::Result;
use crate::experiment::Experiment;
use crate::history::History;
use crate::metric::metrics_of;
use crate::placement::{self, Placement};
use crate::plan::Plan;
use crate::real::RealRun;
use partitura_engine::base::{GroupIndex, TopicIndex};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The folder of the recordings that the tests read.
pub(crate) fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("recordings")
}

/// What real Kafka did in one experiment.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Recording {
    pub(crate) kafka_version: String,
    /// The number of records in each topic's workload.
    pub(crate) workloads: Vec<u64>,
    pub(crate) placement: Placement,
    /// Each metric by its name: the value at each sample time, or only at the end. `None` was not measured.
    pub(crate) metrics: BTreeMap<String, Vec<Option<u64>>>,
}

impl Recording {
    /// Reads the metrics of a real run from its `history`. The experiment is simulated, too, to learn which metrics it
    /// has and where its keys go.
    pub(crate) fn new(experiment: &Experiment, plan: &Plan, history: &History) -> Self {
        let (world, simulated_placement) = placement::simulate(experiment);
        let setup = world.setup();
        let real = |topic: TopicIndex, group: Option<GroupIndex>, at_us| RealRun {
            plan,
            history,
            topic: &setup.topics[topic].name,
            group: group.map(|group| group.0),
            at_us,
        };

        let metrics = metrics_of(&world).into_iter().map(|metric| {
            let times = experiment.sample_times(metric.quantity);
            let values = times.map(|at_us| real(metric.topic, metric.group, at_us).read(metric.quantity));
            (metric.name(setup), values.collect())
        });
        Self {
            kafka_version: history.kafka_version.clone(),
            workloads: setup
                .topic_indexes()
                .map(|topic| real(topic, None, experiment.end_us).workload())
                .collect(),
            placement: placement::sample_real(plan, history, &simulated_placement),
            metrics: metrics.collect(),
        }
    }

    /// Writes `ID.json`, and the scenario as `ID.toml`.
    pub(crate) fn save(&self, experiment: &Experiment, folder: &Path) -> Result<()> {
        // One line for each list keeps the file short, and its diffs readable.
        let json = serde_json::to_string(self)?
            .replace("],\"", "],\n\"")
            .replace(":{\"", ":{\n\"");
        let path = folder.join(experiment.id());
        fs::create_dir_all(folder)?;
        fs::write(path.with_extension("json"), json + "\n")?;
        Ok(fs::write(path.with_extension("toml"), experiment.scenario.to_toml())?)
    }
}
