//! Finds the few metrics that a lesson step is about: those that change during its clip, and did not change like that
//! before.

use crate::derived::units::{natural_text, with_unit};
use partitura_engine::observe::{Metric, Unit};
use partitura_engine::setup::Setup;
use partitura_engine::sim::World;
use partitura_lesson::Step;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

/// The maximum number of changes returned: as many as an author can take in at a glance.
const MAX: usize = 8;
/// Values up to this describe a state, such as a number of brokers, so two metrics can be equal by chance.
const SMALL: u64 = 12;

/// A metric of the whole run whose value changes during the clip of a lesson step.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MetricChange {
    /// The metric's name in files.
    pub name: String,
    /// The metric's value at the start of the clip, in its unit.
    pub before: u64,
    /// The metric's value at the end.
    pub after: u64,
}

impl MetricChange {
    /// Plays the step, and returns the metrics that change during its clip, the most notable first. Returns none for a
    /// step without a clip.
    pub fn in_step(setup: &Setup, step: &Step) -> Vec<Self> {
        // Only the metrics of the whole run, which need neither a partition nor a key.
        let metrics: Vec<&Metric> = Metric::all().filter(|metric| metric.allows(false, false)).collect();
        let clip_us = step.until_us() - step.at_us;
        // The clip is compared with a span of the same length before it, as far as the run goes back.
        let earlier_us = clip_us.min(step.at_us);
        let mut world = World::new(setup);
        let [earlier, before, after] = [step.at_us - earlier_us, step.at_us, step.until_us()].map(|at_us| {
            world.run_until(at_us);
            let read = |metric: &&Metric| metric.read(world.focus(&step.selection), None, None);
            metrics.iter().map(read).collect::<Vec<u64>>()
        });

        let mut changes: Vec<(f64, Unit, Self)> = Vec::new();
        for (index, metric) in metrics.iter().enumerate() {
            let name = metric.name.to_owned();
            let before = before[index];
            let after = after[index];
            // Several metrics count the same records in most runs, so only the first with these values is kept. Small
            // values can be equal by chance.
            let is_known =
                |(.., other): &(f64, Unit, Self)| (other.before, other.after) == (before, after) && after > SMALL;
            if before != after && !changes.iter().any(is_known) {
                // The change to expect if the metric went on as it did before the clip.
                let usual = (before as f64 - earlier[index] as f64) * clip_us as f64 / earlier_us.max(1) as f64;
                let change = Self { name, before, after };
                changes.push((change.weight(usual), metric.unit, change));
            }
        }

        // The weights, from 0 to 1, are rounded to fifths. Among equal ones the stable sort keeps the order of the
        // table of metrics, which begins with those that most lessons are about.
        sort_by_key(&mut changes, |(weight, ..)| Reverse((weight * 5.0).round() as u8));

        // Times and sizes change together, so one of each unit is enough.
        let mut units = Vec::new();
        changes.retain(|(_, unit, _)| {
            units.push(*unit);
            *unit == Unit::Count || units.iter().filter(|other| *other == unit).count() == 1
        });
        changes.into_iter().take(MAX).map(|(.., change)| change).collect()
    }

    /// Scores the change from 0 to 1, by its size relative to the value and by its deviation from the `usual` change
    /// over that time.
    fn weight(&self, usual: f64) -> f64 {
        let change = self.after as f64 - self.before as f64;
        let surprise = ((change - usual).abs() / change.abs().max(usual.abs())).min(1.0);
        // One record more or less in a nearly empty queue is no news.
        surprise * change.abs() / (self.before.max(self.after) as f64 + 1.0)
    }

    /// Formats the change, such as `0 → 240`.
    pub fn text(&self) -> String {
        let format_value = |value| match Metric::named(&self.name).map_or(Unit::Count, |metric| metric.unit) {
            unit @ (Unit::Us | Unit::Bytes) => with_unit(value, unit),
            unit => natural_text(value, unit),
        };
        format!("{} → {}", format_value(self.before), format_value(self.after))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::Scenario;

    fn changed(action: &str) -> Vec<String> {
        let file = format!(
            "format = 1\nid = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = 20\n\
             [settings]\nown.keys = ['a', 'b', 'c']\nrate = 20\nreplication.factor = 3\n\
             group.initial.rebalance.delay.ms = 100\n[script]\nactions = [{{ at = 12.5, do = '{action}' }}]\n\
             [[step]]\nat = 12\nrun = 6\ntitle = 'A'\ntext = 'A.'"
        );
        let lesson = Scenario::parse(&file).unwrap();
        let changes = MetricChange::in_step(&lesson.setup, &lesson.steps[0]);
        changes.into_iter().map(|change| change.name).collect()
    }

    #[test]
    fn what_the_step_changes_comes_before_what_always_grows() {
        for (action, wanted) in [("slow:c2:900", "lag"), ("stop:b1", "under_replicated")] {
            let names = changed(action);
            let mut before_sent = names.iter().take_while(|name| *name != "sent");
            assert!(before_sent.any(|name| name == wanted), "{action}: {names:?}");
        }
    }
}
