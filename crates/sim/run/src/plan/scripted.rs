//! Turns a changed run into a scenario of its own: the settings become its settings, and the actions its script.

use crate::{Action, Plan};
use partitura_engine::apps::workload::ListedEvent;
use partitura_engine::base::{Micros, TopicIndex};
use partitura_engine::setup::{validate, write_action};
use partitura_engine::sim::Command;
use partitura_lesson::Scenario;
use tiny_sort::stable::sort_by_key;

/// The run lasts this long after its last action, so that a session timeout can pass.
const AFTERMATH_US: Micros = 15_000_000;

impl Plan {
    /// Converts the plan to a scenario that plays the same run with no further changes. The scenario has no steps and
    /// no variants, because their texts describe another run. Fails with a message if the run cannot be played.
    ///
    /// A scripted command comes first in its microsecond, and a user's action last. So the digest can differ from that
    /// of the plan.
    pub fn scripted(&self) -> Result<Scenario, String> {
        let mut scenario = Scenario::clone(&self.scenario);
        let mut setup = self.setup()?;
        // `HoldScript` has cancelled the rest of the original script, so leave that part out.
        if let Some(hold) = self.actions.iter().find(|action| action.command == Command::HoldScript) {
            setup.commands.retain(|(at, _)| *at <= hold.at_us);
            for topic in setup.topics.iter_mut() {
                topic.workload.rate.bursts.retain(|burst| burst.from_us <= hold.at_us);
            }
        }
        for Action { at_us, command, .. } in &self.actions {
            if *command != Command::HoldScript {
                setup.commands.push((*at_us, command.clone()));
                scenario.until_us = scenario.until_us.max(at_us + AFTERMATH_US);
            }
        }
        sort_by_key(&mut setup.commands, |(at, _)| *at);
        validate(&setup).map_err(|problem| problem.message)?;
        scenario.setup = setup;
        scenario.steps.clear();
        scenario.variants.clear();
        Ok(scenario)
    }

    /// Returns [`Plan::scripted`] as TOML, and the number of manually sent records that the file cannot hold. A colon
    /// in a record can make its action ambiguous, so that `write_action` refuses it. The record then becomes a scripted
    /// event, which needs a key and cannot name a partition.
    pub fn to_file(&self) -> Result<(String, usize), String> {
        let mut scenario = self.scripted()?;
        let setup = &mut scenario.setup;
        let mut omitted_records = 0;
        for (at_us, command) in setup.commands.clone() {
            // A command that can be written as an action needs no conversion.
            if write_action(&command).is_some() {
                continue;
            }
            // `split` separates the name of the command's topic, if it has one, from the command itself.
            match command.split() {
                (
                    topic,
                    Command::Send {
                        key: Some(key),
                        value,
                        partition: None,
                    },
                ) => {
                    let topic = topic
                        .and_then(|name| setup.find_topic(name))
                        .unwrap_or(TopicIndex::FIRST);
                    let key = key.clone();
                    let value = value.clone();
                    setup.topics[topic].workload.listed.push(ListedEvent {
                        at_us,
                        key,
                        value,
                        timestamp_ms: None,
                    });
                }
                _ => omitted_records += 1,
            }
        }
        Ok((scenario.to_toml(), omitted_records))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Run;
    use crate::plan::link::Link;
    use partitura_engine::observe::Metric;
    use partitura_lesson::{BUILT_IN, Span, Text};
    use std::rc::Rc;

    fn plan(link: &str) -> Plan {
        let (link, problems) = Link::parse(link);
        assert_eq!(problems, []);
        link.plan(link.lesson())
    }

    fn metrics(plan: Plan) -> Vec<(&'static str, u64)> {
        let mut run = Run::open(plan).unwrap();
        run.advance_to(30_000_000, || true);
        let mut metrics = Metric::of_run(run.focus());
        // To hold the script is an event.
        metrics.retain(|(name, _)| *name != "events");
        metrics
    }

    fn reopened(plan: &Plan) -> Plan {
        Plan::new(Rc::new(Scenario::parse(&plan.to_file().unwrap().0).unwrap()))
    }

    #[test]
    fn the_file_of_a_changed_run_has_its_metrics() {
        let changed =
            plan("v1;scenario=broker-dies;seed=9;acks=1;@7.123457=hold-script;@7.123457=rate:50;@9.000013=crash:c1");
        assert_eq!(metrics(reopened(&changed)), metrics(changed));
    }

    #[test]
    fn the_file_of_each_lesson_has_its_setup() {
        for (id, _) in BUILT_IN {
            let mut lesson = Scenario::built_in(id).unwrap();
            // The summary may use terms of the lesson.
            lesson.summary = Text(vec![Span::Text("A run.".to_owned())]);
            let plan = Plan::new(Rc::new(lesson));
            assert!(reopened(&plan).scenario.setup == plan.scenario.setup, "{id}");
        }
    }

    #[test]
    fn a_file_keeps_records_that_were_sent_by_hand_and_counts_the_ambiguous_ones() {
        let sent = plan("v1;scenario=empty-cluster;@4=send:user%3A7:Hi;@5=send-to:1:Ho;@6=send:Hu;@7=send:12%3A00");
        assert_eq!(sent.to_file().unwrap().1, 1);
        assert!(metrics(reopened(&sent)).contains(&("processed", 3)));
    }
}
