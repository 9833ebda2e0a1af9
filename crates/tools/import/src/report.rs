//! All that follows from the description of a cluster.

use crate::{BrokerFailure, Cluster, PartitionList, Severity, Statement, Topic};
use partitura_format::{counted, listed, listed_up_to};
use serde::{Deserialize, Serialize};

/// An assumption names this many topics, and counts the others.
const MAX_NAMED_TOPICS: usize = 5;

/// The state of a cluster now, and after the failure of each broker.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// The topics, sorted by name, with internal topics last.
    pub topics: Vec<TopicSummary>,
    /// The partitions without a leader.
    pub offline: PartitionList,
    /// The partitions that have a leader, and a replica that is not in sync.
    pub under_replicated: PartitionList,
    /// The partitions that have a leader, and fewer in-sync replicas than `min.insync.replicas`.
    pub under_min_isr: PartitionList,
    /// The partitions that lack an in-sync replica, and whose `min.insync.replicas` is unknown.
    pub unknown: PartitionList,
    /// The failure of each broker, in the order of their ids.
    pub failures: Vec<BrokerFailure>,
    /// What the output does not show, and what is assumed instead, in sentences.
    pub assumptions: Vec<String>,
}

/// A topic in a [`Report`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TopicSummary {
    /// The topic's name.
    pub name: String,
    /// The number of its partitions in the output.
    pub partitions: usize,
    /// The topic's `min.insync.replicas`. `None` if it is unknown.
    pub min_isr: Option<u32>,
}

impl Report {
    /// Works out the report.
    pub fn new(cluster: &Cluster) -> Self {
        let mut report = Self {
            failures: BrokerFailure::all(cluster),
            assumptions: assumptions(cluster),
            ..Self::default()
        };
        cluster.topics.iter().for_each(|topic| report.add(topic));
        report
    }

    /// Adds a topic to the summary, and each of its partitions to the lists of the problems that it has.
    fn add(&mut self, topic: &Topic) {
        self.topics.push(TopicSummary {
            name: topic.name.clone(),
            partitions: topic.partitions.len(),
            min_isr: topic.min_isr,
        });
        for partition in &topic.partitions {
            let add_to = |list: &mut PartitionList| list.push(&topic.name, partition.index);
            let state = partition.state();
            if state.is_under_replicated() {
                add_to(&mut self.under_replicated);
            }
            // Whether writes are accepted is unknown if that depends on a `min.insync.replicas` that the output lacks.
            match (state.leader, topic.accepts_writes(&state)) {
                (None, _) => add_to(&mut self.offline),
                (_, Some(false)) => add_to(&mut self.under_min_isr),
                (_, None) => add_to(&mut self.unknown),
                (_, Some(true)) => {}
            }
        }
    }

    /// Says what was read: `3 brokers, 2 topics and 9 partitions`.
    pub fn summary(&self) -> String {
        let partitions = self.topics.iter().map(|topic| topic.partitions).sum();
        let counts = [
            (self.failures.len(), "broker"),
            (self.topics.len(), "topic"),
            (partitions, "partition"),
        ];
        listed(counts.map(|(count, noun)| counted(count as u64, noun)))
    }

    /// Whether no partition is offline, under-replicated or below its `min.insync.replicas`.
    pub fn is_healthy(&self) -> bool {
        self.offline.is_empty() && self.under_replicated.is_empty() && self.under_min_isr.is_empty()
    }

    /// Describes the partitions as they are now, with the worst news first.
    pub fn now(&self) -> Vec<Statement> {
        const IS: [&str; 2] = ["is", "are"];
        let healthy = Statement::new(Severity::Ok, "No partition is offline or under-replicated.");
        let statements = [
            Statement::about(&self.offline, Severity::Broken, IS, "offline."),
            Statement::refusing(&self.under_min_isr),
            Statement::about(&self.under_replicated, Severity::Warning, IS, "under-replicated."),
            Statement::unknown(&self.unknown),
            self.is_healthy().then_some(healthy),
        ];
        statements.into_iter().flatten().collect()
    }
}

/// Lists what the output does not show, and what the report assumes instead.
fn assumptions(cluster: &Cluster) -> Vec<String> {
    let about_topics = |applies: fn(&Topic) -> bool, sentence: fn(String) -> String| {
        let topics: Vec<&Topic> = cluster.topics.iter().filter(|topic| applies(topic)).collect();
        let names = listed_up_to(MAX_NAMED_TOPICS, topics.iter().map(|topic| &topic.name));
        (!topics.is_empty()).then(|| sentence(names))
    };
    let controllers = "The output does not show the controllers. They are assumed to keep their majority. If the broker \
                       that fails is also a controller, and the majority goes with it, no leader is elected.";
    let assumptions = [
        Some(controllers.to_owned()),
        about_topics(
            |topic| !topic.is_whole(),
            |names| format!("The output is filtered or cut off, so partitions of {names} may be missing."),
        ),
        about_topics(
            |topic| topic.min_isr.is_none(),
            |names| format!("min.insync.replicas is unknown for {names}."),
        ),
        about_topics(
            // The count is on the topic's own line, so without it the topic's configs are missing too.
            |topic| topic.partition_count.is_none(),
            |names| format!("Unclean leader election is assumed to be off for {names}, as it is by default."),
        ),
        // `Partition.effectiveMinIsr` came with KIP-966.
        about_topics(has_fewer_replicas_than_min_isr, |names| {
            format!(
                "Partitions of {names} have fewer replicas than min.insync.replicas. The brokers are assumed to run \
                 Kafka 3.7 or later, which lowers the minimum to fit. Older ones refuse all their writes with acks=all."
            )
        }),
    ];
    assumptions.into_iter().flatten().collect()
}

fn has_fewer_replicas_than_min_isr(topic: &Topic) -> bool {
    let mut partitions = topic.partitions.iter();
    partitions.any(|partition| Some(partition.replicas.len() as u32) < topic.min_isr)
}
