//! The order of partitions in a view that has no space for all of them.

use partitura_engine::observe::PartitionView;
use partitura_run::derived::symptom::{Severity, SymptomKind, Symptoms};
use std::cmp::Reverse;

/// The smallest lag that affects the order, in records.
const MIN_LAG: u64 = 100;

/// The worst symptom of a partition. Worse symptoms sort first, and healthy partitions last.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PartitionHealth {
    Affected(Severity, SymptomKind),
    Fine,
}

impl PartitionHealth {
    pub(crate) fn new(partition: &PartitionView, symptoms: &Symptoms) -> Self {
        let worst = symptoms.of_partition(partition.index);
        worst.map_or(Self::Fine, |worst| Self::Affected(worst.severity, worst.kind))
    }
}

/// Returns the sort key of a partition: the worst symptom first, then the highest lag, then the most records sent.
pub(crate) fn rank(partition: &PartitionView, symptoms: &Symptoms) -> impl Ord + use<> {
    let sizes = (lag_step(partition.progress.waiting), step(partition.sent));
    (PartitionHealth::new(partition, symptoms), Reverse(sizes))
}

/// Returns the coarse bucket of a lag of `records`, for sorting.
pub(crate) fn lag_step(records: u64) -> u32 {
    step(records / MIN_LAG)
}

/// Returns a logarithmic bucket for a count, so that the sort order seldom changes.
fn step(records: u64) -> u32 {
    records.checked_ilog(4).map_or(0, |power| power + 1)
}

/// Sorts `all` and computes each key only once, because ranks are expensive. `tiny_sort` has no such function.
pub(crate) fn sort_by_cached_key<T, K: Ord>(all: &mut Vec<T>, key: impl Fn(&T) -> K) {
    let mut keyed: Vec<(K, T)> = all.drain(..).map(|one| (key(&one), one)).collect();
    tiny_sort::stable::sort_by(&mut keyed, |a, b| a.0.cmp(&b.0));
    all.extend(keyed.into_iter().map(|(_, one)| one));
}
