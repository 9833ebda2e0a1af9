//! Finds out whether the shown group keeps up, and which keys are why it does not.

use super::capacity::{ConsumerCapacity, FULL_PERMILLE};
use super::milestone::{LagCause, Load};
use super::projections::traffic::RouteKey;
use crate::Run;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::KeyId;
use partitura_engine::observe::{ClusterView, ConsumerView, LagTrend};
use partitura_engine::sim::{Focus, ProcessState};
use tiny_sort::stable::sort_by;

/// A group that keeps up can have this lag, on top of the records of one second.
const NEGLIGIBLE_LAG: u64 = 10;
/// With more hot keys than these, the consumers are simply too slow.
const MAX_HOT_KEYS: usize = 2;

/// A key that takes more than half of a consumer.
#[derive(Clone, Copy)]
struct HeavyKey {
    key: KeyId,
    partition: u16,
    per_s: f64,
}

/// The running consumers of the shown group.
pub(crate) fn running_consumers(view: &ClusterView) -> impl Iterator<Item = &ConsumerView> + Clone {
    let is_running = |one: &&ConsumerView| *one.group == *view.group.id && one.process == ProcessState::Running;
    view.consumers.iter().filter(is_running)
}

/// Whether a consumer gets more than it can process.
pub(crate) fn is_overloaded(consumer: &ConsumerView) -> bool {
    consumer.heat_permille.is_some_and(|load| load > FULL_PERMILLE)
}

fn owns(consumer: &ConsumerView, partition: u16) -> bool {
    consumer.owned.iter().any(|owned| owned.partition == partition)
}

/// Whether the lag of one of a consumer's partitions grows.
pub(crate) fn falls_behind(consumer: &ConsumerView, view: &ClusterView) -> bool {
    let mut rows = view.group.partitions.iter();
    rows.any(|row| owns(consumer, row.partition) && row.rates.trend == Some(LagTrend::Grows))
}

/// Returns the keys that are sent as they are, each with the records per second that the workload gives it.
fn plain_rates(focus: Focus<'_>) -> impl Iterator<Item = (KeyId, f64)> {
    let workload = &focus.topic().workload;
    let weights = workload.key_weights(focus.keys().len());
    let per_weight = f64::from(focus.rate()) / weights.iter().sum::<u64>().max(1) as f64;
    let keys = focus.keys().to_vec().into_iter().zip(weights);
    keys.filter_map(move |(key, weight)| {
        let name = focus.world().dictionary().key_text(key);
        let limit = workload.limits.iter().find(|limit| *limit.subject == **name);
        let most = limit.map_or(f64::INFINITY, |limit| limit.per_second.into());
        (*focus.key_rule().of_subject(name) == KeyRule::Subject)
            .then_some((key, (weight as f64 * per_weight).min(most)))
    })
}

impl Run {
    /// Whether a key is, or is about to be, why its consumer falls behind.
    pub(crate) fn is_hot(&self, key: KeyId) -> bool {
        let focus = self.focus();
        let Some(capacity) = ConsumerCapacity::of_group(focus) else {
            return false;
        };
        let rate = plain_rates(focus).find(|(other, _)| *other == key);
        match rate {
            Some((_, per_s)) if per_s > capacity.per_key() => true,
            Some((_, per_s)) if per_s > capacity.per_key() / 2.0 => {
                self.hot_keys(&focus.view()).iter().any(|hot| hot.key == key)
            }
            _ => false,
        }
    }

    /// Returns how the shown group copes. `view` is its snapshot.
    pub fn load(&self, view: &ClusterView) -> Load {
        let with = |trend| {
            let rows = view.group.partitions.iter();
            rows.filter(move |row| row.has_started() && row.rates.trend == Some(trend))
        };
        let worst = |trend| with(trend).max_by_key(|row| row.waiting).map(|row| row.partition);
        if let Some(partition) = worst(LagTrend::Grows) {
            let hot = self.hot_keys(view).into_iter();
            let hot = hot.filter(|hot| with(LagTrend::Grows).any(|row| row.partition == hot.partition));
            let hot = Vec::from_iter(hot.map(|hot| (hot.key, hot.partition)));
            let (partition, cause) = if (1..=MAX_HOT_KEYS).contains(&hot.len()) {
                (hot[0].1, LagCause::HotKeys(hot))
            } else if self.overloaded(view).any(|consumer| owns(consumer, partition)) {
                (partition, LagCause::Overload)
            } else {
                (partition, LagCause::Fault)
            };
            Load::FallsBehind { partition, cause }
        } else if let Some(partition) = worst(LagTrend::Drains) {
            Load::CatchesUp { partition }
        } else if let Some(partition) = worst(LagTrend::Stays).or_else(|| self.stranded(view)) {
            Load::StaysBehind { partition }
        } else {
            Load::KeepsUp
        }
    }

    /// Returns a partition with a backlog that has no trend, as when no consumer can reach it.
    fn stranded(&self, view: &ClusterView) -> Option<u16> {
        let usual = NEGLIGIBLE_LAG + u64::from(self.focus().rate());
        let worst = view.group.partitions.iter().max_by_key(|row| row.waiting)?;
        (worst.waiting > usual).then_some(worst.partition)
    }

    /// The consumers that get more than they can process, and that no fault holds up.
    fn overloaded<'v>(&self, view: &'v ClusterView) -> impl Iterator<Item = &'v ConsumerView> {
        let blocked = Vec::from_iter(self.blockages(view).iter().map(|blockage| blockage.record.node));
        let is_down = self.focus().is_sink_down();
        let works = move |one: &&ConsumerView| !is_down && !one.stalled && !blocked.contains(&one.node);
        running_consumers(view).filter(works).filter(|one| is_overloaded(one))
    }

    /// Returns the keys that overload their consumers, the busiest first. A key does so alone, or as one of two without
    /// which its consumer would keep up, in a group that could take all records if they were spread.
    fn hot_keys(&self, view: &ClusterView) -> Vec<HeavyKey> {
        let focus = self.focus();
        let Some(capacity) = ConsumerCapacity::of_group(focus) else {
            return Vec::new();
        };
        let heavy = self.heavy_keys(capacity);
        let readers = running_consumers(view).filter(|one| !one.owned.is_empty()).count();
        let has_room = f64::from(focus.rate()) <= capacity.total() * readers as f64;
        let mut hot = Vec::new();
        for consumer in self.overloaded(view) {
            let own = Vec::from_iter(heavy.iter().filter(|key| owns(consumer, key.partition)).copied());
            let alone = Vec::from_iter(own.iter().filter(|key| key.per_s > capacity.per_key()).copied());
            let arriving = f64::from(consumer.heat_permille.unwrap_or(0)) / f64::from(FULL_PERMILLE) * capacity.total();
            let of_others = arriving - own.iter().map(|key| key.per_s).sum::<f64>();
            if !alone.is_empty() {
                hot.extend(alone);
            } else if has_room && own.len() <= MAX_HOT_KEYS && of_others <= capacity.total() {
                hot.extend(own);
            }
        }
        sort_by(&mut hot, |a, b| b.per_s.total_cmp(&a.per_s));
        hot
    }

    fn heavy_keys(&self, capacity: ConsumerCapacity) -> Vec<HeavyKey> {
        let routes = Vec::from_iter(self.projections().traffic.routes.all(self.now()));
        let heavy = plain_rates(self.focus()).filter(|(_, per_s)| *per_s > capacity.per_key() / 2.0);
        // A partitioner need not hash, so the records must confirm that the key stays in one partition.
        let placed = heavy.filter_map(|(key, per_s)| {
            let mut own = routes
                .iter()
                .filter(|route| (route.subject, route.key) == (Some(key), RouteKey::Own));
            let partition = own.find(|route| route.per_s > per_s / 2.0)?.partition;
            Some(HeavyKey { key, partition, per_s })
        });
        placed.collect()
    }
}
