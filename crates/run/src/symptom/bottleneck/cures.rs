//! The settings that help against a bottleneck. [`BottleneckCause::advice`] says the same in words.

use super::{Bottleneck, BottleneckCause};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::{Setting, validate};
use partitura_engine::sim::{Focus, World};

/// Settings of a bottleneck's topic, its group or the cluster, with their new values.
pub type Cure = Vec<(&'static Setting, String)>;

/// Enough keys for each subject that a hash spreads them evenly.
const SALT: &str = "salt:256";

impl Bottleneck {
    /// What would end it, each by itself. A cure may be beyond the limits of a run.
    #[must_use]
    pub fn cures(&self, world: &World) -> Vec<Cure> {
        let focus = world.on(self.topic, self.group);
        let cures = match self.cause {
            BottleneckCause::HotKey => [spread(focus), faster(focus)],
            BottleneckCause::TooFewPartitions => [spread(focus), more_workers(focus).or_else(|| faster(focus))],
            BottleneckCause::TooFewConsumers => {
                let topics = focus.setup().topics_of(focus.group).into_iter();
                let most = topics.map(|topic| focus.on_topic(topic).partition_count()).max();
                [
                    most.map(|most| vec![(Setting::CONSUMERS, most.to_string())]),
                    faster(focus),
                ]
            }
            BottleneckCause::Blocked | BottleneckCause::Retries => {
                [Some(vec![(Setting::FAILURE_POLICY, "retry-topics".to_owned())]), None]
            }
            BottleneckCause::Brokers => [more_brokers(focus), None],
            _ => [None, None],
        };
        cures.into_iter().flatten().collect()
    }
}

/// The factor by which a load of that many thousandths needs more capacity, with a reserve. It is a power of two, so
/// that the trials stay the same while the run plays.
#[must_use]
pub fn factor(heat_permille: u64) -> u64 {
    (heat_permille * 3 / 2).div_ceil(1_000).next_power_of_two()
}

/// The load of each consumer of the group, in thousandths.
fn heats(focus: Focus) -> impl Iterator<Item = u64> {
    let consumers = focus.view().consumers.into_iter();
    let own = consumers.filter(move |consumer| *consumer.group == *focus.group().name());
    own.filter_map(|consumer| consumer.heat_permille).map(u64::from)
}

/// As many partitions and consumers as the load needs, and keys that reach all of them.
fn spread(focus: Focus) -> Option<Cure> {
    // The keys of a topic that an application writes are not those of the setting.
    if focus.rate() == 0 {
        return None;
    }
    let count = factor(heats(focus).sum()).max(focus.partition_count().into());
    let salt = (*focus.key_rule() != KeyRule::None).then(|| (Setting::KEY, SALT.to_owned()));
    let sizes = [Setting::PARTITIONS, Setting::CONSUMERS].map(|setting| (setting, count.to_string()));
    Some(salt.into_iter().chain(sizes).collect())
}

/// `None` if the application cannot have workers, or needs more than a run takes.
fn more_workers(focus: Focus) -> Option<Cure> {
    let workers = u64::from(focus.group().application.workers) * factor(heats(focus).max()?);
    let cure = vec![
        (Setting::WORKERS, workers.to_string()),
        (Setting::WORKER_ORDER, "key".to_owned()),
    ];
    let mut setup = focus.setup().clone();
    for (setting, value) in &cure {
        setting.of(focus.group().name()).apply(value, &mut setup).ok()?;
    }
    validate(&setup).is_ok().then_some(cure)
}

fn faster(focus: Focus) -> Option<Cure> {
    let each_us = focus.group().application.processing_us / factor(heats(focus).max()?);
    Some(vec![(
        Setting::PROCESSING_MS,
        format!("{}.{:03}", each_us / 1_000, each_us % 1_000),
    )])
}

/// New brokers help only if they get partitions.
fn more_brokers(focus: Focus) -> Option<Cure> {
    let heat = focus
        .view()
        .brokers
        .iter()
        .filter_map(|broker| broker.heat_permille)
        .max()?;
    let brokers = u64::from(focus.setup().brokers) * factor(heat.into());
    let partitions = brokers.max(focus.partition_count().into());
    Some(vec![
        (Setting::BROKERS, brokers.to_string()),
        (Setting::PARTITIONS, partitions.to_string()),
    ])
}
