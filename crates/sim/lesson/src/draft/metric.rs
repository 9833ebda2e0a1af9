//! The metric of a step in a draft.

use super::{Draft, FieldPath, ObservedMetric};
use crate::StepMetric;
use toml_edit::InlineTable;

/// Returns the default display name for a metric: `under_replicated` gives `Under replicated`.
fn usual_name(metric: &str) -> String {
    let mut name: String = metric
        .replace('_', " ")
        .chars()
        .take(StepMetric::LONGEST_NAME)
        .collect();
    if let Some(first) = name.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    name
}

impl Draft {
    /// Sets the metric of a step to `metric`, taken over the whole run, replacing any other metric. Returns the path
    /// of its name field.
    pub fn add_metric(&mut self, step: usize, metric: &str) -> FieldPath {
        let path = FieldPath::step(step).key("figure");
        let fields = [("name", usual_name(metric)), ("observe", metric.to_owned())];
        self.set(&path, InlineTable::from_iter(fields).into());
        path.key("name")
    }

    /// Updates the name of a step's metric to match `counted`, unless the author has chosen the name. Call it before
    /// changing what the checkpoint counts.
    pub(super) fn rename_metric(&mut self, checkpoint: &FieldPath, counted: &ObservedMetric) {
        let name = checkpoint.key("name");
        if checkpoint.ends_with("figure") && self.text(&name) == usual_name(&self.counted(checkpoint).observe) {
            self.set_text(&name, &usual_name(&counted.observe));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{EMPTY, Scenario};

    #[test]
    fn the_name_of_a_metric_follows_what_it_observes_until_the_author_changes_it() {
        let mut draft = Draft::open(&Scenario::built_in(EMPTY).unwrap().to_toml()).unwrap();
        draft.push_step(5_000_000, "A", "A.");
        let name = draft.add_metric(0, "lag");
        let path = FieldPath::step(0).key("figure");
        let choose = |draft: &mut Draft, metric| {
            draft.set_counted(&path, &draft.counted(&path).with_metric(metric));
            let metric = Scenario::parse(&draft.file()).unwrap().steps.remove(0).metric.unwrap();
            (metric.name, metric.observe.observe.name)
        };
        assert_eq!(
            choose(&mut draft, "live_brokers"),
            ("Live brokers".to_owned(), "live_brokers")
        );
        draft.set_text(&name, "Mine");
        assert_eq!(choose(&mut draft, "lost"), ("Mine".to_owned(), "lost"));
    }
}
