//! The start of a trial whose topic has its replicas on given brokers.

use super::Script;
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::setup::{Limits, Setting};
use partitura_format::joined;

/// The simulated time at which the consumers start. The producers start a second later.
const CLIENTS_MS: u64 = 5_000;
/// The records per second. A light load keeps a trial short.
const RATE: u64 = 30;

/// A topic with a given replica assignment. Brokers are identified by their `node.id`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlacedTopic {
    /// The topic's name.
    pub name: String,
    /// The brokers of the run, ascending.
    pub brokers: Vec<u32>,
    /// The replicas of each partition, leader first.
    pub replicas: Vec<Vec<u32>>,
    /// The topic's `min.insync.replicas`.
    pub min_isr: usize,
    /// The topic's `unclean.leader.election.enable`.
    pub is_unclean: bool,
}

impl PlacedTopic {
    /// The simulated time by which the clients have started and the consumer group has formed.
    pub const READY_MS: u64 = 12_000;

    /// Returns the name of the topic in a run. A leading `__` becomes `x_`, because the simulated cluster has its own
    /// internal topics.
    pub fn name_in_run(&self) -> String {
        match self.name.strip_prefix("__") {
            Some(name) => format!("x_{name}"),
            None => self.name.clone(),
        }
    }

    /// Returns `min_isr`, capped at the simulator's broker limit. No partition has more replicas, so a higher value
    /// would change nothing.
    pub fn min_isr_in_run(&self) -> usize {
        self.min_isr.clamp(1, Limits::MAX_BROKERS.into())
    }

    /// Returns a run of the topic with one dedicated controller, one key for each partition, and default clients.
    pub fn script(&self) -> Script {
        let mut script = Script::default();
        script.seed = 1;
        script.set(Setting::BROKERS, self.brokers.len());
        script.set(Setting::BROKER_IDS, joined(&self.brokers, ","));
        script.set(Setting::CONTROLLERS, 1);
        script.set(Setting::PROCESS_ROLES, "controller");
        script.set(Setting::OFFSETS_TOPIC_NUM_PARTITIONS, 1);
        script.set(Setting::OFFSETS_TOPIC_REPLICATION_FACTOR, self.brokers.len().min(3));
        // This is the cluster's default. The topic gets its own value below.
        script.set(Setting::MIN_INSYNC_REPLICAS, 1);

        let name = &self.name_in_run();
        let partitions = self.replicas.len();
        script.set(Setting::TOPIC, name);
        script.set(Setting::PARTITIONS, partitions);
        script.set(Setting::MIN_INSYNC_REPLICAS.of(name), self.min_isr_in_run());
        script.set(Setting::UNCLEAN_LEADER_ELECTION_ENABLE.of(name), self.is_unclean);

        script.set(Setting::CONSUMERS, partitions.min(2));
        script.set(Setting::START_CONSUMERS_MS, CLIENTS_MS);
        script.set(Setting::START_PRODUCERS_MS, CLIENTS_MS + 1_000);
        script.set(Setting::RATE, RATE);
        script.set_key_for_each(partitions);
        script.assign_replicas(&self.replicas);
        script
    }
}

impl Script {
    /// Sets the replica assignment. `replicas` lists the brokers of each partition, leader first.
    pub fn assign_replicas(&mut self, replicas: &[Vec<u32>]) {
        // Kafka creates no topic whose partitions differ in replica count, so the extra replicas are added by a
        // reassignment.
        let fewest = replicas.iter().map(Vec::len).min().unwrap_or(1);
        let at_creation = replicas.iter().map(|own| joined(&own[..fewest], ":"));
        self.set(Setting::REPLICATION_FACTOR, fewest);
        self.set(Setting::REPLICA_ASSIGNMENT, joined(at_creation, ","));
        for (number, own) in replicas.iter().enumerate().filter(|(_, own)| own.len() > fewest) {
            self.act(CLIENTS_MS - 500, format!("reassign:{number}:{}", joined(own, ",")));
        }
    }

    /// Gives the producers one key for each of that many partitions.
    pub fn set_key_for_each(&mut self, partitions: usize) {
        let mut keys = vec![String::new(); partitions];
        let mut candidates = (0u32..).map(|number| format!("k{number}"));
        while keys.iter().any(String::is_empty)
            && let Some(key) = candidates.next()
        {
            let slot = &mut keys[partition_for_key(key.as_bytes(), partitions as u32) as usize];
            if slot.is_empty() {
                *slot = key;
            }
        }
        self.set(Setting::OWN_KEYS, keys.join(","));
    }
}
