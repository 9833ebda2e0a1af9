//! How the attempt of an action has ended, in a few words: `lag 277, growing`.

use crate::derived::units::natural_text;
use partitura_engine::observe::{LagTrend, Metric};
use partitura_engine::sim::World;
use partitura_lesson::{Checkpoint, PartitionRef, StepMetric};

/// The end of an answer's clip.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AttemptResult {
    /// The step's metric with its unit and, if it is a lag, its trend.
    pub text: String,
    /// Whether the run has met the goal of the question.
    pub is_goal_met: bool,
}

/// Describes the current value of `metric`. `before` is its value at the start of the clip.
pub(crate) fn describe(metric: &StepMetric, before: Option<u64>, world: &World) -> Option<String> {
    let observed = metric.observe.observe;
    let value = natural_text(metric.value(before, world)?, observed.unit);
    if [Metric::UNPROCESSED, Metric::LAG].contains(&observed) {
        let words = metric.words.as_deref().unwrap_or("lag {}");
        return Some(format!(
            "{}, {}",
            words.replace("{}", &value),
            lag_trend(&metric.observe, world)
        ));
    }
    Some(metric.words.as_deref().unwrap_or("{}").replace("{}", &value))
}

/// Returns whether the lag that the checkpoint measures is growing, shrinking or stable. It measures one partition, given by index or by key, or else all.
fn lag_trend(lag: &Checkpoint, world: &World) -> &'static str {
    let focus = world.focus(&lag.selection);
    let of_key =
        |key: &String| PartitionRef::OfKey(key.clone()).index(focus.key_routing().partitions, &focus.topic().producer);
    let partition = lag.partition.or(lag.key.as_ref().map(of_key));

    let mut measured = focus.progress();
    measured.retain(|progress| partition.is_none_or(|index| index == progress.partition));
    let has = |trend| measured.iter().any(|progress| progress.rates.trend == Some(trend));
    if has(LagTrend::Grows) {
        "growing"
    } else if has(LagTrend::Drains) {
        "shrinking"
    } else {
        "stable"
    }
}
