//! How the attempt of an action has ended, in a few words: `lag 277, growing`.

use crate::units::natural_text;
use partitura_engine::observe::{DrainTime, Metric};
use partitura_engine::sim::World;
use partitura_lesson::{Checkpoint, PartitionRef, StepMetric};

/// A lag that changes by less than this many records a second is stable.
const STABLE_PER_S: f64 = 0.5;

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

/// Returns whether the lag that the checkpoint measures is growing, shrinking or stable, at the rates of the last
/// seconds. It measures one partition, given by index or by key, or else all.
fn lag_trend(lag: &Checkpoint, world: &World) -> &'static str {
    let focus = world.focus(&lag.selection);
    let of_key =
        |key: &String| PartitionRef::OfKey(key.clone()).index(focus.partition_count(), &focus.topic().producer);
    let partition = lag.partition.or(lag.key.as_ref().map(of_key));

    let mut growth_per_s = 0.0;
    // Each `drain` has the rates at which records arrive in one partition and are consumed from it.
    for drain in focus.drain() {
        // Where the consumer keeps up, the two rates differ only by chance.
        if partition.is_none_or(|index| index == drain.partition) && drain.when != DrainTime::Empty {
            growth_per_s += f64::from(drain.in_per_s) - drain.out_per_s;
        }
    }
    if growth_per_s > STABLE_PER_S {
        "growing"
    } else if growth_per_s < -STABLE_PER_S {
        "shrinking"
    } else {
        "stable"
    }
}
