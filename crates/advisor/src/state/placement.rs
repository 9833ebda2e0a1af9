//! Resolves the settings of each topic, and assigns replicas to brokers where the paste does not.

use super::{BrokerStates, PartitionNow, TopicOrigin, TopicState};
use crate::cluster::{Cluster, KafkaVersion, Notation, Topic};
use partitura_engine::base::grown;
use partitura_engine::server::controller::java_random::JavaRandom;
use partitura_engine::server::controller::striped_replica_placer::{UsableBroker, place};
use partitura_engine::setup::Setting;

/// The maximum number of replicas to assign for one topic, over all its partitions. A larger topic gets only its first
/// partitions.
const MAX_REPLICAS_PER_TOPIC: u32 = 30_000;
const MAX_REPLICAS_IN_ALL: u32 = 600_000;
const MINIMUM: &Setting = Setting::MIN_INSYNC_REPLICAS;

pub(super) fn topics(cluster: &Cluster, brokers: &BrokerStates) -> Vec<TopicState> {
    let mut placer = Placer::new(cluster, brokers);
    let known = &cluster.brokers;
    if cluster.topics.is_empty() && (known.is_declared || !known.settings.is_empty()) {
        let mut topic = placer.topic(&stand_in(cluster, brokers));
        topic.origin = TopicOrigin::StandIn;
        return vec![topic];
    }
    cluster.topics.values().map(|topic| placer.topic(topic)).collect()
}

/// Returns a placeholder topic with the brokers' defaults. If auto-creation is off and `default.replication.factor` is
/// unset, it gets the factor that an operator would choose: 3, or the number of brokers if fewer.
fn stand_in(cluster: &Cluster, brokers: &BrokerStates) -> Topic {
    let settings = &cluster.brokers.settings;
    let is_by_hand = settings.value(Setting::AUTO_CREATE_TOPICS_ENABLE) == Some("false")
        && settings.get(Setting::DEFAULT_REPLICATION_FACTOR).is_none();
    Topic {
        replication_factor: brokers.count.filter(|_| is_by_hand).map(|count| count.min(3)),
        ..Topic::new("new-topic", Notation::default())
    }
}

/// Returns the most common replica count of the partitions, or the larger one in a tie.
fn usual_replication_factor(partitions: &[PartitionNow]) -> Option<u32> {
    let mut counts: Vec<usize> = Vec::new();
    partitions
        .iter()
        .for_each(|partition| *grown(&mut counts, partition.replica_count()) += 1);
    (0..)
        .zip(counts)
        .max_by_key(|(_, count)| *count)
        .map(|(replication_factor, _)| replication_factor)
}

struct Placer<'c> {
    cluster: &'c Cluster,
    brokers: &'c BrokerStates,
    usable: Vec<UsableBroker>,
    random: JavaRandom,
    replicas_left: u32,
}

impl<'c> Placer<'c> {
    fn new(cluster: &'c Cluster, brokers: &'c BrokerStates) -> Self {
        let usable = brokers.ids.iter().map(|id| UsableBroker {
            id: *id,
            rack: brokers.racks.get(id).map(|rack| rack.as_str().into()),
            fenced: false,
        });
        Self {
            cluster,
            brokers,
            usable: usable.collect(),
            random: JavaRandom::new(1),
            replicas_left: MAX_REPLICAS_IN_ALL,
        }
    }

    fn topic(&mut self, topic: &Topic) -> TopicState {
        let brokers = &self.cluster.brokers;
        let is_described = !topic.partitions.is_empty();
        // A file that declares the brokers has all their settings, but not the overrides of an existing topic.
        let has_defaults = brokers.is_declared && !is_described;
        let value = |name| topic.settings.get(name).or_else(|| brokers.settings.get(name));
        let number = |name| value(name).map(|kept| kept.value.parse().unwrap_or(u32::MAX));
        let or_default = |name, is_known: bool| number(name).or(is_known.then_some(1));
        // `--describe` also prints an inherited `min.insync.replicas`. Only old tools, which queried ZooKeeper, did
        // not.
        let lacks_minimum = topic.has_all_settings
            && topic.settings.get(MINIMUM).is_none()
            && brokers.version != Some(KafkaVersion::Before37);
        let deletes = topic.settings.value(Setting::CLEANUP_POLICY) != Some("compact");
        let mut state = TopicState {
            name: topic.name.clone(),
            origin: TopicOrigin::Described,
            partitions: Vec::new(),
            partition_count: topic.partition_count,
            replication_factor: topic.replication_factor,
            min_isr: if lacks_minimum {
                Some(1)
            } else {
                or_default(MINIMUM, has_defaults || topic.has_all_settings)
            },
            is_unclean: value(Setting::UNCLEAN_LEADER_ELECTION_ENABLE).is_some_and(|kept| kept.value == "true"),
            retention_ms: topic.settings.number(Setting::RETENTION_MS).filter(|_| deletes),
            retention_bytes: topic.settings.number(Setting::RETENTION_BYTES).filter(|_| deletes),
            knows_isr: is_described && topic.partitions.iter().all(|partition| partition.isr.is_some()),
        };
        if is_described {
            let is_down = |broker| self.brokers.is_down(broker);
            let now = topic
                .partitions
                .iter()
                .map(|partition| PartitionNow::from_partition(partition, is_down));
            state.partitions = now.collect();
            // `--describe` reports the replica count of the first partition, which may be an outlier.
            let stated = state.replication_factor.filter(|_| !state.is_whole());
            state.replication_factor = stated.or_else(|| usual_replication_factor(&state.partitions));
            return state;
        }
        state.origin = TopicOrigin::Declared;
        // If other topics are described, one without partitions is known only from its settings, and may have any
        // replication factor.
        if self.cluster.topics.values().all(|other| other.partitions.is_empty()) {
            state.partition_count = state
                .partition_count
                .or(or_default(Setting::NUM_PARTITIONS, has_defaults));
            state.replication_factor = state
                .replication_factor
                .or(or_default(Setting::DEFAULT_REPLICATION_FACTOR, has_defaults));
        }
        let sound = state.min_isr.unwrap_or(0).saturating_add(1).max(3);
        state.partitions = self.place(
            state.partition_count.unwrap_or(3),
            state.replication_factor.unwrap_or(sound),
        );
        state
    }

    fn place(&mut self, partitions: u32, replication_factor: u32) -> Vec<PartitionNow> {
        let replication_factor = replication_factor.clamp(1, self.usable.len() as u32);
        let partitions = partitions
            .min(self.replicas_left.min(MAX_REPLICAS_PER_TOPIC) / replication_factor)
            .max(1);
        self.replicas_left = self.replicas_left.saturating_sub(partitions * replication_factor);
        let placed = place(&mut self.random, partitions, replication_factor, &self.usable);
        let placed = placed.expect("invariant replicas-fit: there is a broker for each replica, and none is fenced");
        let is_down = |broker| self.brokers.is_down(broker);
        let partition = |(index, replicas)| {
            let partition = crate::cluster::Partition {
                index,
                replicas,
                ..Default::default()
            };
            PartitionNow::from_partition(&partition, is_down)
        };
        (0..).zip(placed).map(partition).collect()
    }
}
