//! Shrinking: makes a failing storm smaller, so that a person can see the cause.

use super::{Storm, StormOutcome};
use partitura_engine::apps::application::ApplicationConfig;
use partitura_engine::apps::workload::{KeyDistribution, KeyRule, SourceKind, SubjectRouting};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::client::consumer::ConsumerConfig;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::command::ProcessFault;
use partitura_engine::log::LogConfig;
use partitura_engine::setup::{GroupSetup, Setup, TopicSetup};
use partitura_engine::sim::Command;

/// Returns the smallest storm found in at most `tries` runs that breaks the same invariant as `storm`, or `None` if
/// `storm` breaks none. `play` plays and checks a storm. Calls `on_smaller` with each smaller storm.
pub fn shrink(
    storm: &Storm,
    play: impl Fn(&Storm) -> StormOutcome,
    tries: u32,
    mut on_smaller: impl FnMut(&Storm),
) -> Option<Storm> {
    let violation = play(storm).violation?;
    let mut search = Search {
        invariant: violation.invariant,
        best: storm.clone(),
        play: &play,
        tries,
        on_smaller: &mut on_smaller,
    };
    // Drop the faults after the violation. Then simplify until a round changes nothing.
    search.end_at(violation.at);
    loop {
        let before = search.best.clone();
        search.fewer_faults();
        search.smaller_setup();
        if search.best == before || search.tries == 0 {
            return Some(search.best);
        }
    }
}

struct Search<'a> {
    invariant: &'static str,
    best: Storm,
    play: &'a dyn Fn(&Storm) -> StormOutcome,
    tries: u32,
    on_smaller: &'a mut dyn FnMut(&Storm),
}

impl Search<'_> {
    /// Keeps the candidate if it breaks the same invariant.
    fn keep(&mut self, candidate: Storm) -> bool {
        if self.tries == 0 || candidate == self.best || partitura_engine::setup::validate(&candidate.setup()).is_err() {
            return false;
        }
        self.tries -= 1;
        let failed = (self.play)(&candidate).violation;
        let same = failed.filter(|violation| violation.invariant == self.invariant);
        let Some(violation) = same else { return false };
        self.best = candidate;
        self.end_at(violation.at);
        (self.on_smaller)(&self.best);
        true
    }

    /// Removes the faults after the failure, unless the failure is a missing recovery.
    fn end_at(&mut self, at: Option<Micros>) {
        let Some(at) = at else { return };
        self.best.faults.retain(|(when, _)| *when <= at);
        if at < self.best.calm_us {
            self.best.until_us = self.best.until_us.min(at + 1_000_000);
        }
    }

    fn try_with(&mut self, change: impl FnOnce(&mut Storm)) -> bool {
        let mut candidate = self.best.clone();
        change(&mut candidate);
        self.keep(candidate)
    }

    /// Tries to leave out half of the faults, then quarters, eighths, …, and at last single ones. Keeps each change
    /// with which the storm still fails.
    fn fewer_faults(&mut self) {
        let mut length = self.best.faults.len().div_ceil(2);
        while length > 0 {
            let mut from = 0;
            while from < self.best.faults.len() {
                let to = (from + length).min(self.best.faults.len());
                let still_fails = self.try_with(|storm| {
                    storm.faults.drain(from..to);
                });
                // If it still fails, the faults stay out, and the next ones have moved up to `from`.
                if !still_fails {
                    from += length;
                }
            }
            length = if length == 1 { 0 } else { length.div_ceil(2) };
        }
        // Tries an earlier end of the faults.
        for calm in [4, 6, 8, 10, 14, 18].map(|seconds: u64| seconds * 1_000_000) {
            if calm < self.best.calm_us && self.best.faults.last().is_none_or(|(at, _)| *at < calm) {
                // The cluster gets as much time to recover as before.
                let recovery_us = self.best.until_us.saturating_sub(self.best.calm_us);
                self.try_with(|storm| {
                    storm.calm_us = calm;
                    storm.until_us = calm + recovery_us;
                });
            }
        }
    }

    /// Tries one simplification of the setup after the other, and keeps each with which the storm still fails. `setup`
    /// tries one and returns whether it was kept. `topics` and `groups` try one on the topics or the groups.
    fn smaller_setup(&mut self) {
        let default = Setup::default();
        let plain = default.clone();
        // First remove whole groups and topics. Then simplify the settings, and at last remove brokers.
        while self.best.calm_setup.groups.len() > 1 && self.setup(|setup| drop(setup.groups.pop())) {}
        while self.best.calm_setup.topics.len() > 1 && self.setup(|setup| drop(setup.topics.pop())) {}
        let producer = ProducerConfig::default();
        let consumer = ConsumerConfig::default();
        self.groups(|group| group.consumers = 0);
        self.groups(|group| group.consumers = group.consumers.min(1));
        self.topics(|topic| topic.producers = topic.producers.min(1));
        self.topics(|topic| topic.partitions = 1);
        self.setup(|setup| setup.broker.groups.offsets_topic_partitions = 1);
        self.groups(|group| group.consumer.rack = consumer.rack.clone());
        self.setup(|setup| setup.broker.is_rack_aware = false);
        self.setup(|setup| setup.racks = Vec::new());
        self.setup(|setup| {
            setup.controllers = 1;
            setup.combined = false;
        });
        self.setup(|setup| setup.combined = false);
        self.setup(|setup| setup.network = plain.network);
        self.setup(|setup| setup.controller.auto_leader_rebalance = false);
        self.topics(|topic| {
            topic.producer.linger_us = producer.linger_us;
            topic.producer.batch_size = producer.batch_size;
        });
        self.setup(|setup| setup.broker.replica_fetch_max_bytes = default.broker.replica_fetch_max_bytes);
        self.topics(|topic| topic.workload.key = KeyRule::Subject);
        self.topics(|topic| topic.workload.distribution = KeyDistribution::Uniform);
        self.topics(|topic| topic.workload.limits = Vec::new());
        self.topics(|topic| topic.workload.source = SourceKind::Waits);
        self.topics(|topic| topic.workload.subjects = SubjectRouting::Dealt);
        self.groups(|group| group.order_repair = false);
        self.topics(|topic| {
            topic.producer.partitioners = producer.partitioners.clone();
            topic.producer.partitioner_ignore_keys = false;
            topic.producer.partitioner_availability_timeout_us = 0;
        });
        self.topics(|topic| topic.producer.buffer_memory = producer.buffer_memory);
        self.setup(|setup| {
            setup.broker.records_per_s = 0;
            setup.broker.bytes_per_s = 0;
        });
        self.setup(|setup| setup.broker.producer_byte_rate = 0);
        self.setup(|setup| setup.broker.consumer_byte_rate = 0);

        self.topics(|topic| topic.log = LogConfig::default());
        self.topics(|topic| topic.producer.transactional_id = producer.transactional_id.clone());
        self.topics(|topic| topic.share_groups = Vec::new());
        self.groups(|group| group.consumer.protocol = consumer.protocol);
        self.groups(|group| group.consumer.strategies = consumer.strategies.clone());
        self.groups(|group| group.consumer.instance_id = consumer.instance_id.clone());
        self.groups(|group| {
            group.application = ApplicationConfig {
                processing_us: group.application.processing_us,
                ..ApplicationConfig::default()
            };
            group.consumer.auto_commit = consumer.auto_commit;
            group.consumer.auto_commit_interval_us = consumer.auto_commit_interval_us;
        });
        self.groups(|group| group.consumer.auto_commit = false);
        self.groups(|group| group.application.commit = ApplicationConfig::default().commit);
        for rate in [1, 5, 20] {
            self.topics(|topic| topic.workload.rate.per_second = topic.workload.rate.per_second.min(rate));
        }
        while self.best.calm_setup.brokers > 1 && self.fewer_brokers() {}
    }

    fn setup(&mut self, change: impl FnOnce(&mut Setup)) -> bool {
        self.try_with(|storm| change(&mut storm.calm_setup))
    }

    fn topics(&mut self, change: impl Fn(&mut TopicSetup)) {
        self.setup(|setup| setup.topics.iter_mut().for_each(change));
    }

    fn groups(&mut self, change: impl Fn(&mut GroupSetup)) {
        self.setup(|setup| setup.groups.iter_mut().for_each(change));
    }

    /// Tries the storm without its last broker and the faults that name it. Returns whether it still fails.
    fn fewer_brokers(&mut self) -> bool {
        let last = self.best.calm_setup.brokers;
        let mentioned = |node: &NodeId| matches!(node, NodeId::Broker(n) if *n == last);
        self.try_with(|storm| {
            let setup = &mut storm.calm_setup;
            setup.brokers -= 1;
            setup.racks.truncate(setup.brokers.into());
            for topic in setup.topics.iter_mut() {
                topic.replication_factor = topic.replication_factor.min(setup.brokers);
            }
            let groups = &mut setup.broker.groups;
            groups.offsets_topic_replication_factor = groups.offsets_topic_replication_factor.min(setup.brokers);
            groups.transactions.replication_factor = groups.transactions.replication_factor.min(setup.brokers);
            let min_isr = setup.broker.min_insync_replicas.min(setup.brokers);
            setup.broker.min_insync_replicas = min_isr;
            setup.controller.min_insync_replicas = min_isr;
            storm.faults.retain(|(_, command)| match command {
                Command::Process { node, .. } | Command::Restart { node, .. } => !mentioned(node),
                Command::SlowDisk { broker, .. } => broker.0 != last,
                Command::Reassign { replicas, .. } => replicas.iter().all(|broker| broker.0 != last),
                _ => true,
            });
        })
    }
}

impl Storm {
    /// The number of faults, without the commands that end one.
    pub fn fault_count(&self) -> usize {
        let ends = |command: &Command| {
            matches!(
                command,
                Command::Heal
                    | Command::SlowDisk { bytes_per_s: None, .. }
                    | Command::Process {
                        fault: ProcessFault::Start | ProcessFault::Resume,
                        ..
                    }
            )
        };
        self.faults.iter().filter(|(_, command)| !ends(command)).count()
    }
}
