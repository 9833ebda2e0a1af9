//! Calculates the monthly cost of a design.

use super::Design;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{System, TopicIndex};
use partitura_format::{counted, grouped};

/// The monthly cost of a design, and the numbers of the parts that have a price.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cost {
    /// Number of brokers.
    pub brokers: u64,
    /// The number of consumers: the processes of all applications and retry topics, and the Kafka Connect worker.
    pub consumers: u64,
    /// How many of those are Connect's worker or read a retry topic.
    pub side_consumers: u64,
    /// The number of worker threads, without the first of each consumer.
    pub extra_workers: u64,
    /// The number of replicas of all partitions, including those of retry topics and dead-letter topics.
    pub replicas: u64,
    /// The number of replicas that belong to retry topics and DLQs.
    pub side_replicas: u64,
    /// The total cost, in dollars per month.
    pub total: u64,
}

impl Cost {
    /// Describes the priced parts, such as `3 brokers, 7 consumers and 18 replicas of partitions, 9 of them for retry
    /// topics and DLQs`.
    #[must_use]
    pub fn parts(&self) -> String {
        let brokers = counted(self.brokers, "broker");
        let mut consumers = counted(self.consumers, "consumer");
        if self.side_consumers > 0 {
            consumers += &format!(" ({} for Connect or retries)", self.side_consumers);
        }
        if self.extra_workers > 0 {
            consumers += &format!(", {}", counted(self.extra_workers, "extra worker thread"));
        }
        let replica_noun = if self.replicas == 1 {
            "replica of a partition"
        } else {
            "replicas of partitions"
        };
        let side = match self.side_replicas {
            0 => String::new(),
            count => format!(", {} of them for retry topics and DLQs", grouped(count)),
        };
        format!(
            "{brokers}, {consumers} and {} {replica_noun}{side}",
            grouped(self.replicas)
        )
    }
}

/// Formats an amount of dollars, such as `$1 200`.
#[must_use]
pub fn dollars(amount: u64) -> String {
    format!("${}", grouped(amount))
}

impl Design {
    /// Returns the design's monthly cost, at the prices of its challenge.
    #[must_use]
    pub fn cost(&self) -> Cost {
        let setup = &self.setup;
        let prices = self.challenge.prices;
        let replicas_of = |topic: TopicIndex| {
            u64::from(setup.topics[topic].partitions) * u64::from(setup.topics[topic].replication_factor)
        };
        // "Side" stands for what a group has besides its main consumers: its retry topics and its DLQ, each as large as
        // its first topic. Kafka Connect is charged as one consumer.
        let mut side_replicas = 0;
        let mut extra_workers = 0;
        let mut consumers = u64::from(setup.has_system(System::Connect));
        for (index, group) in setup.indexed_groups() {
            let roles = group.side_roles();
            side_replicas += roles.len() as u64 * replicas_of(setup.topics_of(index)[0]);
            // The DLQ's consumer is not charged for: it represents a person who looks at the dead letters.
            let working = roles
                .into_iter()
                .chain([ConsumerRole::Main])
                .filter(|role| *role != ConsumerRole::DeadLetter);
            // The price of a consumer includes its first thread.
            extra_workers += u64::from(group.consumers) * u64::from(group.application.workers - 1);
            consumers += working.map(|role| u64::from(group.consumers_for(role))).sum::<u64>();
        }
        let brokers = u64::from(setup.brokers);
        let replicas = setup.topic_indexes().map(replicas_of).sum::<u64>() + side_replicas;
        Cost {
            brokers,
            consumers,
            side_consumers: consumers - setup.groups.iter().map(|group| u64::from(group.consumers)).sum::<u64>(),
            extra_workers,
            replicas,
            side_replicas,
            total: brokers * prices.broker
                + consumers * prices.consumer
                + extra_workers * prices.worker
                + replicas * prices.replica,
        }
    }
}
