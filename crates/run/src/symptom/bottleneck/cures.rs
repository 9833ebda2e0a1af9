//! The settings that help against a bottleneck. [`BottleneckCause::advice`] says the same in words.

use super::{Bottleneck, BottleneckCause};
use crate::remedy::{self, RemedyKind, SettingChange};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::{Setting, validate};
use partitura_engine::sim::{Focus, World};

/// One way to end a bottleneck.
#[derive(Debug, Clone)]
pub struct Cure {
    /// The entry of the catalogue, which has the trade-off.
    pub kind: RemedyKind,
    /// The new settings of the bottleneck's topic, its group or the cluster.
    pub settings: Vec<SettingChange>,
}

impl Cure {
    fn new(kind: RemedyKind, settings: Vec<SettingChange>) -> Self {
        Self { kind, settings }
    }
}

impl Bottleneck {
    /// What would end it, each by itself. A cure may be beyond the limits of a run.
    #[must_use]
    pub fn cures(&self, world: &World) -> Vec<Cure> {
        let focus = world.on(self.topic, self.group);
        let cures = match self.cause {
            BottleneckCause::HotKey => [spread(focus), faster(focus)],
            BottleneckCause::TooFewPartitions => [spread(focus), more_workers(focus).or_else(|| faster(focus))],
            BottleneckCause::TooFewConsumers => [more_consumers(focus), faster(focus)],
            BottleneckCause::Blocked | BottleneckCause::Retries => {
                let settings = vec![(Setting::FAILURE_POLICY, "retry-topics".to_owned())];
                [Some(Cure::new(RemedyKind::RetryTopics, settings)), None]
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
    let sizes = [Setting::PARTITIONS, Setting::CONSUMERS].map(|setting| (setting, count.to_string()));
    if *focus.key_rule() == KeyRule::None {
        return Some(Cure::new(RemedyKind::MorePartitions, sizes.into()));
    }
    let settings = [remedy::salt()].into_iter().chain(sizes).collect();
    Some(Cure::new(RemedyKind::Salt, settings))
}

/// One consumer for each partition of the group's largest topic.
fn more_consumers(focus: Focus) -> Option<Cure> {
    let topics = focus.setup().topics_of(focus.group).into_iter();
    let partitions = topics.map(|topic| focus.on_topic(topic).partition_count()).max()?;
    let settings = vec![(Setting::CONSUMERS, partitions.to_string())];
    Some(Cure::new(RemedyKind::MoreConsumers, settings))
}

/// `None` if the application cannot have workers, or needs more than a run takes.
fn more_workers(focus: Focus) -> Option<Cure> {
    let workers = u64::from(focus.group().application.workers) * factor(heats(focus).max()?);
    let settings = vec![
        (Setting::WORKERS, workers.to_string()),
        (Setting::WORKER_ORDER, "key".to_owned()),
    ];
    let mut setup = focus.setup().clone();
    for (setting, value) in &settings {
        setting.of(focus.group().name()).apply(value, &mut setup).ok()?;
    }
    validate(&setup).ok()?;
    Some(Cure::new(RemedyKind::Workers, settings))
}

fn faster(focus: Focus) -> Option<Cure> {
    let each_us = focus.group().application.processing_us / factor(heats(focus).max()?);
    let each_ms = format!("{}.{:03}", each_us / 1_000, each_us % 1_000);
    Some(Cure::new(
        RemedyKind::FasterWork,
        vec![(Setting::PROCESSING_MS, each_ms)],
    ))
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
    let settings = vec![
        (Setting::BROKERS, brokers.to_string()),
        (Setting::PARTITIONS, partitions.to_string()),
    ];
    Some(Cure::new(RemedyKind::MoreBrokers, settings))
}
