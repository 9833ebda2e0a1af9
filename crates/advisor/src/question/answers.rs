//! Turns the results of a what-if question's two runs into sentences.

use super::{Answer, Experiment, TopicRun, WhatIf};
use crate::cluster::{KafkaVersion, NodeNumber, Role};
use crate::instructions::{Block, Instructions, SERVER, describe_topic, shell};
use crate::phrases::{and_list, count, rounded};
use crate::stage::READY_MS;
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;
use partitura_format::{for_count, seconds_down};
use partitura_run::trial::{PartitionReading, Reading, TrialOutcome, WriteAvailability};

/// The final states of the baseline run (`before`) and of the changed run (`after`).
struct FinalStates<'e> {
    run: &'e TopicRun<'e>,
    before: &'e Reading,
    after: &'e Reading,
}

impl Experiment<'_> {
    /// Builds the answer from the outcomes of [`Experiment::trials`], given in the same order. Record counts are scaled
    /// to the real rate.
    ///
    /// # Errors
    /// A message for the user if a run failed, or did not reach the state of the pasted cluster.
    pub fn answer(&self, outcomes: &[TrialOutcome]) -> Result<Answer, String> {
        let run = &self.run;
        let question = &self.question;
        let mut sentences = match (&question.what_if, &run.report.cluster.keys) {
            (WhatIf::Partitions(more), Some(keys)) => keys.about_more_partitions(
                run.topic.partitions.len(),
                *more,
                run.load.and_then(|load| load.rates.as_ref()),
            ),
            _ => Vec::new(),
        };
        let mut link = None;
        if let [left, right] = self.trials.as_slice() {
            let readings = outcomes.iter().cloned().collect::<Result<Vec<_>, _>>()?.concat();
            let [present, before, _, after] = readings.as_slice() else {
                return Err("A run is missing.".to_owned());
            };
            run.stage.check_present(present)?;
            sentences.extend(FinalStates { run, before, after }.sentences(&question.what_if));
            sentences.extend(run.limits());
            let text = format!(
                "The left run is your topic as it is. In the right one: {}. Press play, and compare them.",
                question.label
            );
            let task = run.task(format!("{}, {}", question.label, question.topic), &text);
            link = Some(left.script.link(Some(&right.script), READY_MS * 1_000, &task)?);
        } else {
            sentences.push("This is counted, because the topic would be too large for a run.".to_owned());
        }
        let instructions = run.instructions(&question.what_if).map(|steps| Instructions {
            title: format!("{}: {}", question.topic, question.label),
            why: sentences.join(" "),
            link: link.clone(),
            ..steps
        });
        Ok(Answer {
            sentences,
            link,
            instructions,
        })
    }
}

impl FinalStates<'_> {
    fn sentences(&self, what_if: &WhatIf) -> Vec<String> {
        match what_if {
            WhatIf::Failure(brokers) => self.about_failure(brokers),
            WhatIf::Restart => self.about_restart(),
            WhatIf::SlowDatabase => vec![self.about_lag()],
            WhatIf::Partitions(_) => {
                let is_behind = self
                    .run
                    .load
                    .and_then(|load| load.rates.as_ref()?.member_capacity())
                    .is_some();
                let skipped = self.more(Measure::SKIPPED_BY_RESET);
                let warning = format!(
                    "The group skips {} records of the new partitions, because of auto.offset.reset=latest.",
                    rounded(skipped)
                );
                is_behind
                    .then(|| self.about_lag())
                    .into_iter()
                    .chain((skipped > 0.0).then_some(warning))
                    .collect()
            }
        }
    }

    /// Returns how many more records `measure` counted in the changed run than in the baseline, scaled to the real
    /// rate.
    fn more(&self, measure: &Measure) -> f64 {
        self.after.metric(measure).saturating_sub(self.before.metric(measure)) as f64 * self.run.traffic.factor
    }

    /// Names the partitions whose final states in the two runs satisfy `is_meant`, as `Partition 3` or
    /// `Partitions 1 and 3`, and returns their count. `None` if there are none.
    fn partitions(&self, is_meant: impl Fn(&PartitionReading, &PartitionReading) -> bool) -> Option<(String, usize)> {
        let ends = self
            .before
            .partitions
            .iter()
            .zip(&self.after.partitions)
            .zip(&self.run.stage.partitions);
        let indexes: Vec<u32> = ends
            .filter(|((before, after), _)| is_meant(before, after))
            .map(|(_, real)| real.index)
            .collect();
        let label = format!(
            "{} {}",
            for_count(indexes.len(), "Partition", "Partitions"),
            and_list(&indexes)
        );
        (!indexes.is_empty()).then_some((label, indexes.len()))
    }

    fn about_failure(&self, brokers: &[NodeNumber]) -> Vec<String> {
        let mut sentences = Vec::new();
        let until = format!(
            "until {} back",
            for_count(brokers.len(), "the broker is", "the brokers are")
        );
        if self.after.metric(Measure::ACTIVE_CONTROLLER) == 0
            || !self.run.report.state.brokers.has_controller_without(brokers)
        {
            sentences.push(format!(
                "The controllers have no majority, so no leader is elected {until}."
            ));
        }
        if let Some((which, number)) = self.partitions(|before, after| {
            before.writes != WriteAvailability::Offline && after.writes == WriteAvailability::Offline
        }) {
            sentences.push(format!("{which} {} offline {until}.", for_count(number, "is", "are")));
        }
        if let Some((which, number)) = self.partitions(|before, after| {
            before.writes == WriteAvailability::Accepted && after.writes == WriteAvailability::Refused
        }) {
            sentences.push(format!(
                "{which} {} no write with acks=all {until}.",
                for_count(number, "takes", "take")
            ));
            let acks = self
                .run
                .report
                .client(Role::Producer)
                .and_then(|client| client.settings.value(Setting::ACKS));
            if let Some(acks) = acks.filter(|acks| *acks != "all") {
                sentences.push(format!(
                    "Your producer has acks={acks}, so it still writes. Consumers see none of that until then."
                ));
            }
        }
        sentences.extend(self.about_pause(!sentences.is_empty()));
        sentences.extend(self.about_records());
        sentences
    }

    /// Describes the longest write outage among the partitions that accept writes at the end of both runs.
    fn about_pause(&self, are_others_stuck: bool) -> Option<String> {
        let ends = self.before.partitions.iter().zip(&self.after.partitions);
        let working = ends.filter(|(before, after)| [before.writes, after.writes] == [WriteAvailability::Accepted; 2]);
        let pause_us = working.map(|(_, after)| after.stopped_us).max()?;
        let writes = if are_others_stuck {
            "In the other partitions, writes"
        } else {
            "Writes"
        };
        Some(match pause_us {
            ..100_000 => format!("{writes} do not stop."),
            _ => format!("{writes} stop for up to {}.", seconds_down(pause_us)),
        })
    }

    fn about_records(&self) -> Vec<String> {
        let mut sentences = Vec::new();
        if let Some((which, _)) = self.partitions(|before, _| before.writes != WriteAvailability::Accepted) {
            sentences.push(format!("{which} cannot be written with acks=all now already."));
        }
        let is_unclean = |before: &PartitionReading, after: &PartitionReading| {
            after
                .leader
                .is_some_and(|leader| !before.isr.contains(&leader) && !before.elr.contains(&leader))
        };
        if let Some((which, number)) =
            self.partitions(|before, after| is_unclean(before, after) && after.lost == before.lost)
        {
            let gets = for_count(number, "gets", "get");
            let it = for_count(number, "It loses", "They lose");
            sentences.push(format!(
                "{which} {gets} a leader that was not in sync. {it} the records that this leader lacks."
            ));
        }
        if let Some((which, number)) =
            self.partitions(|before, after| after.leader.is_some() && after.lost > before.lost)
        {
            let lose = for_count(number, "loses", "lose");
            let records = rounded(self.more(Measure::LOST));
            sentences.push(format!(
                "{which} {lose} acknowledged records that the new leader did not have: {records} in this run."
            ));
        } else if self.partitions(is_unclean).is_none() {
            sentences.push("No acknowledged record is lost in this run.".to_owned());
        }
        if self.more(Measure::FAILED) > 0.0 {
            sentences.push(format!(
                "Records that fail in this run: {}.",
                rounded(self.more(Measure::FAILED))
            ));
        }
        sentences
    }

    fn about_restart(&self) -> Vec<String> {
        let restarted = self.after.metric(Measure::RESTARTED_BROKERS);
        let unwell = self.before.metric(Measure::UNDER_REPLICATED);
        if unwell > 0 && restarted == 0 {
            let partitions = count(unwell as usize, "partition");
            return vec![format!(
                "A careful restart does not begin, because a replica is out of sync in {partitions}."
            )];
        }
        let done = format!(
            "{restarted} of {} have restarted.",
            count(self.run.stage.brokers.len(), "broker")
        );
        let long = self.after.stopped_us() > 3_000_000;
        let long = long.then(|| "Here a broker is back after 4 s. If yours take longer, so does the stop.".to_owned());
        [done]
            .into_iter()
            .chain(self.about_pause(false))
            .chain(long)
            .chain(self.about_records())
            .collect()
    }

    fn about_lag(&self) -> String {
        let traffic = &self.run.traffic;
        let lag = |end: &Reading| rounded(end.metric(Measure::LAG) as f64 * traffic.factor + traffic.lag_left_out());
        let again = self.more(Measure::REDELIVERED);
        let again = if again > 0.0 {
            format!(" Records that are processed twice: {}.", rounded(again))
        } else {
            String::new()
        };
        format!(
            "After a minute the lag is {} instead of {}.{again}",
            lag(self.after),
            lag(self.before)
        )
    }
}

impl TopicRun<'_> {
    /// Returns sentences on how the simulation differs from the real cluster.
    fn limits(&self) -> Vec<String> {
        let mut limits = Vec::new();
        if self.is_cut() {
            let partitions = self.stage.partitions.len();
            limits.push(format!(
                "The run has only {partitions} of the partitions: those that are hit hardest, or furthest behind."
            ));
        }
        if self.traffic.factor > 1.0 {
            let rate = self.traffic.rate;
            let factor = self.traffic.factor;
            limits.push(format!(
                "The run has {rate} records per second, so its counts were multiplied by {factor:.1}."
            ));
        }
        if self.report.state.version == Some(KafkaVersion::Before37)
            && self.topic.min_isr_or_default() > self.topic.fewest_replicas()
        {
            limits.push("The run is Kafka 4.4. It takes the writes that your older brokers refuse.".to_owned());
        }
        limits
    }

    fn instructions(&self, what_if: &WhatIf) -> Option<Instructions> {
        let WhatIf::Partitions(more) = what_if else {
            return None;
        };
        let name = &self.topic.name;
        let text = |text: &str| Block::Text(text.to_owned());
        let caution = "This cannot be undone. Keys that move lose their order, so let the group catch up first. With \
                       auto.offset.reset=latest, a group can miss the first records of the new partitions.";
        let alter = shell(format!(
            "kafka-topics.sh {SERVER} --alter --topic {name} --partitions {more}"
        ));
        Some(Instructions {
            change: vec![text(caution), alter],
            check: vec![describe_topic(name)],
            undo: vec![text("Kafka cannot remove partitions. Only a new topic has fewer.")],
            ..Instructions::default()
        })
    }
}
