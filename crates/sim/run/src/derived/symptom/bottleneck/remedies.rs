//! The setting changes that remedy a bottleneck. [`BottleneckCause::advice`] gives the same advice as text.

use super::{Bottleneck, BottleneckCause};
use crate::derived::remedy::{self, RemedyKind, SettingChange};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::{Setting, validate};
use partitura_engine::sim::{Focus, World};

/// One way to end a bottleneck.
#[derive(Debug, Clone)]
pub struct Remedy {
    /// The entry of the catalogue, which has the trade-off.
    pub kind: RemedyKind,
    /// The new settings of the bottleneck's topic, its group or the cluster.
    pub settings: Vec<SettingChange>,
}

impl Remedy {
    fn new(kind: RemedyKind, settings: Vec<SettingChange>) -> Self {
        Self { kind, settings }
    }
}

impl Bottleneck {
    /// Returns alternative remedies, each of which would remove the bottleneck by itself. A remedy may exceed the
    /// limits of a run.
    #[must_use]
    pub fn remedies(&self, world: &World) -> Vec<Remedy> {
        let focus = world.on(self.topic, self.group);
        let remedies = match self.cause {
            // `spread` salts the keys or adds partitions, and `faster` shortens the processing time.
            BottleneckCause::HotKey => [spread(focus), faster(focus)],
            BottleneckCause::TooFewPartitions => match more_workers(focus) {
                Some(workers) => [Some(workers), spread(focus)],
                None => [spread(focus), faster(focus)],
            },
            BottleneckCause::TooFewConsumers => [more_consumers(focus), faster(focus)],
            BottleneckCause::Blocked | BottleneckCause::Retries => {
                let settings = vec![(Setting::FAILURE_POLICY, "retry-topics".to_owned())];
                [Some(Remedy::new(RemedyKind::RetryTopics, settings)), None]
            }
            BottleneckCause::Brokers => [more_brokers(focus), None],
            _ => [None, None],
        };
        remedies.into_iter().flatten().collect()
    }
}

/// Returns the factor by which capacity must grow to carry a load of `heat_permille` with headroom. The factor is a
/// power of two, so that the trials stay the same while the run plays.
#[must_use]
pub fn factor(heat_permille: u64) -> u64 {
    (heat_permille * 3 / 2).div_ceil(1_000).next_power_of_two()
}

/// Returns the load of each consumer of the group, in thousandths of its capacity.
fn heats(focus: Focus) -> impl Iterator<Item = u64> {
    let consumers = focus.view().consumers.into_iter();
    let own = consumers.filter(move |consumer| *consumer.group == *focus.group().name());
    own.filter_map(|consumer| consumer.heat_permille).map(u64::from)
}

/// Returns a remedy that salts the keys, and adds partitions and consumers if the load needs more.
/// `None` if the topic has no workload of its own.
fn spread(focus: Focus) -> Option<Remedy> {
    // The key setting has no effect on a topic that an application writes.
    if focus.rate() == 0 {
        return None;
    }
    // Enough consumers for the load of the whole group, with headroom, and a partition for each.
    let count = factor(heats(focus).sum()).max(focus.partition_count().into());
    let sizes = [Setting::PARTITIONS, Setting::CONSUMERS].map(|setting| (setting, count.to_string()));
    // Records without a key have nothing to salt.
    if *focus.key_rule() == KeyRule::None {
        return Some(Remedy::new(RemedyKind::MorePartitions, sizes.into()));
    }
    let mut settings = vec![remedy::salt(focus.topic().workload.keys.len())];
    if !has_capacity_for_even_load(focus) {
        settings.extend(sizes);
    }
    Some(Remedy::new(RemedyKind::Salt, settings))
}

/// Whether the present consumers would keep up if all partitions had the same load.
fn has_capacity_for_even_load(focus: Focus) -> bool {
    /// A salt does not spread the load quite evenly, so this leaves some headroom.
    const MAX_PERMILLE: u64 = 800;
    let partitions = u64::from(focus.partition_count()).max(1);
    let most_owned = partitions.div_ceil(heats(focus).count().max(1) as u64);
    heats(focus).sum::<u64>() * most_owned / partitions <= MAX_PERMILLE
}

/// One consumer for each partition of the group's largest topic.
fn more_consumers(focus: Focus) -> Option<Remedy> {
    let topics = focus.setup().topics_of(focus.group).into_iter();
    let partitions = topics.map(|topic| focus.on_topic(topic).partition_count()).max()?;
    let settings = vec![(Setting::CONSUMERS, partitions.to_string())];
    Some(Remedy::new(RemedyKind::MoreConsumers, settings))
}

/// Returns a remedy that adds workers, or `None` if the application cannot have workers or needs more than a run
/// allows.
fn more_workers(focus: Focus) -> Option<Remedy> {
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
    Some(Remedy::new(RemedyKind::Workers, settings))
}

fn faster(focus: Focus) -> Option<Remedy> {
    let each_us = focus.group().application.processing_us / factor(heats(focus).max()?);
    let each_ms = format!("{}.{:03}", each_us / 1_000, each_us % 1_000);
    Some(Remedy::new(
        RemedyKind::FasterWork,
        vec![(Setting::PROCESSING_MS, each_ms)],
    ))
}

/// Returns a remedy that adds brokers, and enough partitions for the new brokers to get some.
fn more_brokers(focus: Focus) -> Option<Remedy> {
    let max_load_permille = focus
        .view()
        .brokers
        .iter()
        .filter_map(|broker| broker.heat_permille)
        .max()?;
    // The cluster grows by the factor that its busiest broker needs, with headroom.
    let brokers = u64::from(focus.setup().brokers) * factor(max_load_permille.into());
    let partitions = brokers.max(focus.partition_count().into());
    let settings = vec![
        (Setting::BROKERS, brokers.to_string()),
        (Setting::PARTITIONS, partitions.to_string()),
    ];
    Some(Remedy::new(RemedyKind::MoreBrokers, settings))
}
