//! Applies the rules to the parts of a design.

use super::change::Change;
use super::parts::{Client, DesignParts, Topic};
use super::rule::{Check, Rule};
use super::rules;
use super::settings::Settings;
use std::collections::BTreeMap;

/// A rule together with everything in the design that it has flagged.
pub(super) struct Risk<'d> {
    pub(super) rule: &'static Rule,
    /// The flagged topics or clients. Never empty.
    pub(super) cases: Vec<Case<'d>>,
}

/// A flagged topic or client, with the change that removes the risk.
pub(super) struct Case<'d> {
    pub(super) subject: Subject<'d>,
    pub(super) change: Change,
    /// The replicas of each partition after a change of the replication factor; otherwise empty.
    pub(super) new_replicas: Vec<Vec<u32>>,
}

/// The part of a design that a rule has flagged.
#[derive(Clone, Copy)]
pub(super) enum Subject<'d> {
    Topic(&'d Topic),
    Producer(&'d Client),
    Group(&'d Client),
    /// The producers that hash keys as librdkafka does.
    Librdkafka,
}

impl<'d> Subject<'d> {
    /// The subject's name in a sentence.
    pub(super) fn label(self) -> &'d str {
        match self {
            Self::Topic(topic) => &topic.placed.name,
            Self::Producer(client) | Self::Group(client) => &client.label,
            Self::Librdkafka => "the producers with librdkafka",
        }
    }
}

impl<'d> Risk<'d> {
    /// Applies every rule, and returns a risk for each that flags something.
    pub(super) fn all(parts: &'d DesignParts) -> Vec<Self> {
        let risks = rules::all().into_iter().map(|rule| Self::new(rule, parts));
        risks.filter(|risk| !risk.cases.is_empty()).collect()
    }

    /// Applies `rule` to the design. Each part that it flags becomes a case, with the change that would fix it.
    fn new(rule: &'static Rule, parts: &'d DesignParts) -> Self {
        // A check returns the change that would fix a part, or `None` if the part is fine.
        let flagged = |clients: &'d [Client], subject: fn(&'d Client) -> _, check: fn(&Settings) -> _| {
            let flag = |client: &'d Client| Some((subject(client), check(&client.settings)?));
            clients.iter().filter_map(flag).collect()
        };
        let changes: Vec<(Subject, Change)> = match rule.check {
            Check::Topic(check) => {
                let flag = |topic| Some((Subject::Topic(topic), check(topic)?));
                parts.topics.iter().filter_map(flag).collect()
            }
            Check::Producer(check) => flagged(&parts.producers, Subject::Producer, check),
            Check::Group(check) => flagged(&parts.groups, Subject::Group, check),
            // This rule is about the whole design: the producers of one topic hash keys in different ways.
            Check::TwoHashes(change) if parts.has_two_hashes => vec![(Subject::Librdkafka, change())],
            Check::TwoHashes(_) => Vec::new(),
        };

        // The number of new replicas on each broker. All topics share it, so that the new replicas spread evenly.
        let mut added = BTreeMap::new();
        let case = |(subject, change): (Subject<'d>, Change)| Case {
            new_replicas: match (subject, change.replication_factor) {
                (Subject::Topic(topic), Some(factor)) => add_replicas(topic, factor, &mut added),
                _ => Vec::new(),
            },
            subject,
            change,
        };
        Self {
            rule,
            cases: changes.into_iter().map(case).collect(),
        }
    }

    /// Lists the changes of all cases, each once.
    pub(super) fn changes(&self) -> Vec<String> {
        let mut changes = Vec::new();
        for change in self.cases.iter().flat_map(|case| case.change.phrases()) {
            if !changes.contains(&change) {
                changes.push(change);
            }
        }
        changes
    }
}

/// Returns the replicas of each partition, filled up to `replication_factor`. A new replica goes to the broker that has
/// got the fewest so far, which `added` counts. A cluster that is too small gets more brokers.
fn add_replicas(topic: &Topic, replication_factor: usize, added: &mut BTreeMap<u32, usize>) -> Vec<Vec<u32>> {
    let brokers = topic.placed.brokers.len().max(replication_factor) as u32;
    let mut partitions = topic.placed.replicas.clone();
    for replicas in &mut partitions {
        while replicas.len() < replication_factor
            && let Some(next) = (1..=brokers)
                .filter(|id| !replicas.contains(id))
                .min_by_key(|id| added.get(id).copied())
        {
            *added.entry(next).or_default() += 1;
            replicas.push(next);
        }
    }
    partitions
}
