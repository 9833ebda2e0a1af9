//! Confirms a risk with pairs of simulated runs. One run of a pair has the design's setting, and the other has the
//! remedy. Both get the same faults.

use super::MAX_LISTED;
use super::risk::{Case, Risk, Subject};
use super::rule::{FaultContext, Rule};
use super::settings::Settings;
use partitura_format::{counted, listed_up_to};
use partitura_run::headless::trial::{PlacedTopic, Script, Trial};
use partitura_run::plan::link::Task;

/// The number of pairs of runs per risk. Each pair has a different seed, and injects its faults at a different time.
const PAIRS: usize = 20;
/// The time by which each pair injects its faults later than the one before.
const STAGGER_MS: u64 = 137;
/// The time between two steps of a run.
const PAUSE_MS: u64 = 100;
/// The maximum number of a topic's partitions to simulate. They fail independently, so more would only take longer.
const PARTITIONS: usize = 2;

/// The runs that test one risk.
pub(super) struct Proof {
    rule: &'static Rule,
    pub(super) pairs: Vec<Pair>,
}

/// Two runs with the same faults. Each is read three times: when it is ready, just before the faults, and at the end.
pub(super) struct Pair {
    pub(super) without_remedy: Trial,
    pub(super) with_remedy: Trial,
    task: Task,
}

impl Proof {
    /// Prepares the runs. The pairs rotate through the cases, so that each different remedy is tested.
    pub(super) fn new(risk: &Risk) -> Self {
        let mut cases: Vec<&Case> = Vec::new();
        for case in &risk.cases {
            let is_topic = matches!(case.subject, Subject::Topic(_));
            // Topics with the same remedy are tested only once.
            let is_covered = is_topic && cases.iter().any(|other| other.change == case.change);
            if !is_covered {
                cases.push(case);
            }
        }

        let pair = |pair_index: usize| {
            let case = cases[pair_index % cases.len()];
            let topic = topic_of(case);
            // Each round through the cases aims its faults at the next partition.
            let partition = pair_index / cases.len() % topic.replicas.len();
            Pair::new(risk.rule, case, &topic, &topic.replicas[partition], pair_index as u64)
        };
        Self {
            rule: risk.rule,
            pairs: (0..PAIRS).map(pair).collect(),
        }
    }

    /// Plays the runs without the remedy until one shows the harm, and returns the link to its pair, without `#`.
    /// `None` if no run is harmed.
    pub(super) fn first_harm(&self) -> Result<Option<String>, String> {
        for pair in &self.pairs {
            if let [_, start, end] = &pair.without_remedy.play()?[..]
                && self.rule.harm.has_occurred(start, end)
            {
                return pair.link().map(Some);
            }
        }
        Ok(None)
    }
}

/// Returns the topic on which a case is played. A client gets a sound one, so that no fault of a topic hides the harm.
fn topic_of(case: &Case) -> PlacedTopic {
    let Subject::Topic(topic) = case.subject else {
        return PlacedTopic {
            name: "example".to_owned(),
            brokers: vec![1, 2, 3],
            replicas: vec![vec![1, 2, 3], vec![2, 3, 1], vec![3, 1, 2]],
            min_isr: 2,
            is_unclean: false,
        };
    };
    let mut placed = topic.placed.clone();
    // Both runs get enough brokers for the remedy's replication factor.
    let brokers = placed.brokers.len().max(case.change.replication_factor.unwrap_or(0));
    placed.brokers = (1..=brokers as u32).collect();
    placed.replicas.truncate(PARTITIONS);
    placed
}

impl Pair {
    /// Prepares the pair with the index `pair_index`. Its faults hit the partition on `replicas`.
    fn new(rule: &Rule, case: &Case, topic: &PlacedTopic, replicas: &[u32], pair_index: u64) -> Self {
        let is_topic = matches!(case.subject, Subject::Topic(_));
        let settled_ms = PlacedTopic::READY_MS + if is_topic { PAUSE_MS } else { 0 };
        // The time of the faults. It differs between the pairs, as does the seed.
        let at_ms = settled_ms + PAUSE_MS + pair_index * STAGGER_MS;

        // `inject_faults` returns how long a run must last after its faults. Both runs last the longer time.
        let mut run_on_seconds = 0;
        let scripts = [false, true].map(|is_remedied| {
            let mut script = topic.script();
            script.seed = pair_index + 1;
            let client = prepare(&mut script, case, topic, is_remedied);
            run_on_seconds = run_on_seconds.max((rule.inject_faults)(&mut FaultContext {
                script: &mut script,
                at_ms,
                pair_index,
                replicas,
                client: &client,
                is_remedied,
            }));
            script
        });
        // Each run is read when it is ready, just before the faults, and at its end.
        let moments_us = [PlacedTopic::READY_MS, at_ms - 1, at_ms + run_on_seconds * 1_000].map(|ms| ms * 1_000);
        let [without_remedy, with_remedy] = scripts.map(|script| Trial {
            script,
            moments_us: moments_us.to_vec(),
        });

        let played = if is_topic {
            format!(
                "{} of {}",
                counted(topic.replicas.len() as u64, "partition"),
                topic.name
            )
        } else {
            "a sound topic on three brokers".to_owned()
        };
        let text = format!(
            "{} The left run has your setting, and it {}. The right run has the fix: {}. Both have {played}. This is \
             their end. Drag the timeline back to watch them.",
            rule.fault_description,
            rule.harm.phrase,
            listed_up_to(MAX_LISTED, case.change.phrases()),
        );
        Self {
            without_remedy,
            with_remedy,
            task: Task {
                title: rule.title.to_owned(),
                text,
            },
        }
    }

    /// Returns the link, without `#`, that opens both runs at their end.
    pub(super) fn link(&self) -> Result<String, String> {
        let Trial { script, moments_us } = &self.without_remedy;
        script.link(Some(&self.with_remedy.script), moments_us[2], &self.task)
    }
}

/// Gives a run the subject of `case`, with or without its remedy. Returns the settings of the client under test.
fn prepare(script: &mut Script, case: &Case, topic: &PlacedTopic, is_remedied: bool) -> Settings {
    match case.subject {
        Subject::Producer(client) | Subject::Group(client) => {
            let settings = if is_remedied {
                case.change.applied_to(&client.settings)
            } else {
                client.settings.clone()
            };
            // A rule about consumers applies the settings that it needs by itself, when it injects its faults.
            if matches!(case.subject, Subject::Producer(_)) {
                settings.apply_to_producers(script);
            }
            return settings;
        }
        Subject::Topic(_) if is_remedied => {
            // `new_replicas` is empty unless the remedy changes the replication factor.
            if let Some(replicas) = case.new_replicas.get(..topic.replicas.len()) {
                script.assign_replicas(replicas);
            }
            for (name, value) in &case.change.settings {
                script.set_named(&format!("{}/{name}", topic.name_in_run()), value);
            }
        }
        Subject::Topic(_) | Subject::Librdkafka => {}
    }
    Settings::default()
}
