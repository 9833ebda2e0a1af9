//! The report section *Settings that do harm*: the rules that flag risky settings, and the simulations that confirm the
//! risks.

mod application_rules;
mod broker_rules;
mod capacity_rules;
mod consumer_rules;
mod producer_rules;
mod rule;
mod topic_rules;

pub(crate) use consumer_rules::SLOW_MS;
pub(crate) use rule::{Check, FaultContext};
pub use rule::{Harm, Rule};

use crate::cluster::{Cluster, Settings};
use crate::phrases::{self, and_list};
use crate::remedy_plan::{Change, Planner, RemedyPlan, Subject};
use crate::state::{ClusterState, OFFSETS_TOPIC, TopicOrigin, TopicState};
use broker_rules::OFFSETS_REPLICATION_FACTOR;
use partitura_engine::setup::Setting;
use partitura_format::capitalised;
use tiny_sort::stable::sort_by_key;

impl Rule {
    /// All rules. Those that lose records come first.
    pub fn all() -> Vec<&'static Rule> {
        let lists: [&[Rule]; 6] = [
            &topic_rules::RULES,
            &producer_rules::RULES,
            &broker_rules::RULES,
            &consumer_rules::RULES,
            &application_rules::RULES,
            &capacity_rules::RULES,
        ];
        let mut all: Vec<&Rule> = lists.into_iter().flatten().collect();
        sort_by_key(&mut all, |rule| !rule.harm.loses_records);
        all
    }
}

/// A rule together with everything in the cluster that it has flagged.
#[allow(missing_docs)] // Plain data.
pub struct Risk {
    pub rule: &'static Rule,
    /// The flagged topics, clients, brokers or controllers. Never empty.
    pub cases: Vec<Case>,
}

/// One finding of a rule: a flagged topic, client, or set of brokers or controllers, with its remedy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Case {
    /// The flagged part of the cluster.
    pub subject: Subject,
    /// The change of settings or replication factor that removes the risk.
    pub change: Change,
    /// The steps that apply `change` to the real cluster.
    pub remedy: RemedyPlan,
}

impl Risk {
    /// Applies every rule, and returns a risk for each that flags something. `has_two_hashes` says that both Java and
    /// librdkafka write to one topic.
    pub fn all(cluster: &Cluster, state: &ClusterState, has_two_hashes: bool) -> Vec<Self> {
        let brokers = broker_settings(cluster, state);
        let risk = |rule: &'static Rule| {
            let changes: Vec<(Subject, Change)> = match rule.check {
                Check::Topic { concerns, remedy } => {
                    let suspect = |(index, topic): (usize, &TopicState)| {
                        let topic = topic.after_reassignment(&state.brokers);
                        let is_suspect = !cluster.deleted_topics.contains(&topic.name)
                            && topic.partitions.iter().any(|partition| concerns(&topic, partition));
                        is_suspect.then(|| (Subject::Topic(index), remedy(&topic)))
                    };
                    state.topics.iter().enumerate().filter_map(suspect).collect()
                }
                Check::Controllers(concerns) => {
                    let quorum = state.brokers.quorum.iter().filter(|quorum| concerns(quorum));
                    quorum.map(|_| (Subject::Controllers, Change::default())).collect()
                }
                Check::BrokerOnlyMinIsr => {
                    // The ids of brokers that no text names are made up, and may be those of the voters.
                    let is_real = |id| state.brokers.count.is_some() || cluster.brokers.named.contains_key(id);
                    let quorum = state.brokers.quorum.as_ref();
                    let are_apart = quorum.is_some_and(|quorum| !quorum.combined.iter().any(is_real));
                    let minimum = cluster
                        .brokers
                        .settings
                        .number(Setting::MIN_INSYNC_REPLICAS)
                        .unwrap_or(2);
                    let change = Change::default().with(Setting::MIN_INSYNC_REPLICAS, minimum);
                    let is_suspect =
                        are_apart && minimum > 1 && cluster.brokers.is_min_isr_only_on_brokers == Some(true);
                    Vec::from_iter(is_suspect.then_some((Subject::Controllers, change)))
                }
                Check::Brokers(check) => check(&brokers)
                    .map(|change| (Subject::Brokers, change))
                    .into_iter()
                    .collect(),
                Check::Client(role, check) => {
                    let clients = cluster
                        .clients
                        .iter()
                        .enumerate()
                        .filter(|(_, client)| client.settings.role == role);
                    clients
                        .filter_map(|(index, client)| Some((Subject::Client(index), check(client, &brokers)?)))
                        .collect()
                }
                Check::TwoHashes => Vec::from_iter(has_two_hashes.then(|| (Subject::Librdkafka, Change::default()))),
            };
            let mut planner = (!changes.is_empty()).then(|| Planner::new(state))?;
            let case = |(subject, change): (Subject, Change)| Case {
                remedy: match offsets_topic(state).filter(|_| change.sets(OFFSETS_REPLICATION_FACTOR)) {
                    Some((index, topic)) => planner.remedy(
                        Subject::Topic(index),
                        &topic_rules::safe_replication(&topic.after_reassignment(&state.brokers)),
                    ),
                    None => planner.remedy(subject, &change),
                },
                subject,
                change,
            };
            let cases = changes.into_iter().map(case).collect();
            Some(Self { rule, cases })
        };
        Rule::all().into_iter().filter_map(risk).collect()
    }

    /// Returns the flagged topics or clients as a list for display.
    pub fn subjects(&self, cluster: &Cluster, state: &ClusterState) -> String {
        let list = and_list(self.cases.iter().map(|case| case.subject.label(cluster, state)));
        match self.cases[0].subject {
            Subject::Topic(index) if state.topics[index].origin == TopicOrigin::StandIn => {
                format!("{list}, which stands for any new topic")
            }
            Subject::Topic(_) => list,
            _ => capitalised(&list),
        }
    }

    /// Summarises the changes that the remedies make, such as `3 replicas and min.insync.replicas=2`.
    pub fn remedy_text(&self) -> String {
        let mut changes: Vec<String> = Vec::new();
        for change in self.cases.iter().flat_map(|case| case.remedy.changes()) {
            if !changes.contains(&change) {
                changes.push(change);
            }
        }
        phrases::and_list(changes)
    }

    /// Returns warnings to read before applying the remedy, such as that it needs another broker or would stop writes
    /// now.
    pub fn cautions(&self, state: &ClusterState) -> Vec<String> {
        let remedies: Vec<&RemedyPlan> = self.cases.iter().map(|case| &case.remedy).collect();
        crate::remedy_plan::cautions(&remedies, state)
    }
}

fn offsets_topic(state: &ClusterState) -> Option<(usize, &TopicState)> {
    let is_it = |topic: &TopicState| topic.name == OFFSETS_TOPIC && topic.origin == TopicOrigin::Described;
    state.topics.iter().enumerate().find(|(_, topic)| is_it(topic))
}

/// Returns the broker settings that the rules check. If `__consumer_offsets` was described, its actual replica count
/// and `min.insync.replicas` replace the configured values.
pub(crate) fn broker_settings(cluster: &Cluster, state: &ClusterState) -> Settings {
    let mut settings = cluster.brokers.settings.clone();
    if let Some((_, topic)) = offsets_topic(state) {
        for (setting, value) in [
            (
                OFFSETS_REPLICATION_FACTOR,
                topic.after_reassignment(&state.brokers).fewest_replicas(),
            ),
            (Setting::MIN_INSYNC_REPLICAS, topic.min_isr_or_default()),
        ] {
            settings.choose(setting.name, value.to_string());
        }
    }
    settings
}
