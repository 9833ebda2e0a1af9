//! Creates topics and partitions (`ReplicationControlManager`).

use super::Controller;
use super::striped_replica_placer::{PlacementError, UsableBroker, place};
use crate::base::{BrokerId, ErrorCode, Micros, TopicId};
use crate::log::LogConfig;
use crate::node::{ControllerTimer, Ctx, NewTopic};
use crate::trace::{Election, Fact};
use crate::wire::{ConfigEntry, MetadataRecord, PartitionState};

/// The time that the simulated administrator takes to create a topic once the cluster is ready.
const ADMINISTRATOR_US: Micros = 30_000;

impl Controller {
    /// Schedules the creation of topics for which enough brokers are active. The delay stands for the administrator's
    /// reaction time; by then all brokers know each other.
    pub(super) fn create_wanted(&mut self, ctx: &mut Ctx) {
        if !self.ready_topics().is_empty() {
            ctx.timer_in(ADMINISTRATOR_US, ControllerTimer::AdminRetry);
        }
    }

    /// Creates the pending topics for which enough brokers are active, when the administrator's delay has passed.
    pub(super) fn on_administrator(&mut self, ctx: &mut Ctx) {
        for topic in self.ready_topics() {
            self.create_topic(&topic, ctx);
        }
    }

    /// Returns the pending topics that do not exist yet and for which enough brokers are active. They stay pending
    /// afterwards, because a controller failover may undo their creation.
    fn ready_topics(&self) -> Vec<NewTopic> {
        let active = self.image.brokers.values().filter(|broker| broker.is_active()).count();
        let is_ready =
            |topic: &&NewTopic| usize::from(topic.when_brokers) <= active && self.image.topic(&topic.name).is_none();
        self.pending_topics.iter().filter(is_ready).cloned().collect()
    }

    /// Creates a topic atomically: writes the topic, its settings and all its partitions to the metadata log. On an
    /// error nothing is written.
    pub(super) fn create_topic(&mut self, new: &NewTopic, ctx: &mut Ctx) -> ErrorCode {
        let NewTopic {
            ref name,
            partitions,
            replication_factor,
            min_insync_replicas,
            unclean,
            ..
        } = *new;
        if self.image.topic(name).is_some() {
            return ErrorCode::TopicAlreadyExists;
        }
        if partitions == 0 {
            return ErrorCode::InvalidPartitions;
        }
        if new.log.has_conflicting_lags() {
            return ErrorCode::InvalidConfig;
        }
        let assignments = match self.assign(partitions, replication_factor.into(), &new.replicas) {
            Ok(assignments) => assignments,
            Err(error) => return error,
        };

        let topic = TopicId(self.image.next_topic_id);
        // The creation is the cause of the records below. The caller's cause is restored at the end.
        let cause = ctx.cause();
        let created = ctx.record_as_cause(Fact::TopicCreated { topic, partitions });
        self.write(
            MetadataRecord::Topic {
                topic,
                name: name.clone(),
            },
            created,
        );
        if unclean.is_some() || min_insync_replicas.is_some() {
            let config = MetadataRecord::TopicConfig {
                topic,
                unclean,
                min_insync_replicas,
            };
            self.write(config, created);
        }
        if new.log != LogConfig::default() {
            let config = new.log.clone().into();
            self.write(MetadataRecord::LogConfig { topic, config }, created);
        }
        if new.accepts_dead_letters {
            let entry = ConfigEntry {
                resource: format!("topics/{name}").into(),
                name: ConfigEntry::ACCEPTS_DEAD_LETTERS.into(),
                value: Some("true".into()),
            };
            self.write(MetadataRecord::Config(entry), created);
        }
        self.add_partitions(topic, 0, assignments, ctx);
        ctx.set_cause(cause);
        ErrorCode::None
    }

    /// Adds partitions to a topic, with the replication factor of its first partition (`createPartitions`). Existing
    /// records stay where they are, but keys may map to other partitions from now on.
    ///
    /// `count` is the new total. `by_hand` is a manual assignment of the new partitions, or is empty.
    ///
    /// # Errors
    /// `INVALID_PARTITIONS` if the count does not grow, `INVALID_REPLICATION_FACTOR` if no broker can lead.
    pub(super) fn create_partitions(
        &mut self,
        name: &str,
        count: u16,
        by_hand: &[Vec<BrokerId>],
        ctx: &mut Ctx,
    ) -> Result<(), ErrorCode> {
        let topic = self.topic_named(name)?;
        let from = self.image.topics.get(&topic).map_or(0, |state| state.partitions);
        let first = self.image.partitions.get(&topic.partition_at(0));
        let replication_factor = first.map_or(0, |state| state.replicas.len());
        if count <= from {
            return Err(ErrorCode::InvalidPartitions);
        }
        let assignments = self.assign(count - from, replication_factor, by_hand)?;
        ctx.record_as_cause(Fact::PartitionsAdded {
            topic,
            partitions: count,
        });
        self.add_partitions(topic, from, assignments, ctx);
        Ok(())
    }

    /// Returns the replicas of new partitions: the manual assignment if there is one, otherwise an automatic placement.
    /// Each partition needs an active broker.
    fn assign(
        &mut self,
        partitions: u16,
        replication_factor: usize,
        by_hand: &[Vec<BrokerId>],
    ) -> Result<Vec<Vec<u32>>, ErrorCode> {
        if by_hand.is_empty() {
            let placed = self.place_replicas(partitions.into(), replication_factor);
            return placed.map_err(|_| ErrorCode::InvalidReplicationFactor);
        }
        let can_lead = |list: &[BrokerId]| list.iter().any(|broker| self.is_active_broker(*broker));
        let is_valid = |list: &Vec<BrokerId>| self.is_valid_assignment(list) && can_lead(list);
        if by_hand.len() != usize::from(partitions) || !by_hand.iter().all(is_valid) {
            return Err(ErrorCode::InvalidReplicaAssignment);
        }
        Ok(by_hand
            .iter()
            .map(|list| list.iter().map(|broker| broker.0.into()).collect())
            .collect())
    }

    /// Places the replicas of new partitions automatically. Brokers in a controlled shutdown get none
    /// (`usableBrokers`).
    fn place_replicas(&mut self, partitions: u32, replication_factor: usize) -> Result<Vec<Vec<u32>>, PlacementError> {
        let known = self.image.brokers.iter();
        let stays = known.filter(|(_, state)| state.fenced || !state.in_controlled_shutdown);
        let brokers: Vec<UsableBroker> = stays.map(usable).collect();
        let replication_factor = u32::try_from(replication_factor).unwrap_or(u32::MAX);
        place(&mut self.placement, partitions, replication_factor, &brokers)
    }

    /// Writes new partitions of the topic, numbered from `first`.
    fn add_partitions(&mut self, topic: TopicId, first: u16, assignments: Vec<Vec<u32>>, ctx: &mut Ctx) {
        let created = ctx.cause();
        for (replicas, index) in assignments.into_iter().zip(first..) {
            let partition = topic.partition_at(index);
            let state = self.first_state(&replicas);
            debug_assert!(
                !self.image.partitions.contains_key(&partition),
                "a partition is created once"
            );
            debug_assert!(
                state.replicas.iter().copied().collect::<crate::base::BrokerSet>().len() as usize
                    == state.replicas.len(),
                "each replica is on another broker"
            );
            let elected = |leader| Fact::LeaderElected {
                partition,
                leader,
                epoch: state.leader_epoch,
                how: Election::First,
            };
            // The trace event to which brokers attribute their new role: the election, or else the partition's
            // creation.
            let because = match state.leader {
                Some(leader) => ctx.record(elected(leader)),
                None => created,
            };
            self.write(
                MetadataRecord::Partition {
                    partition,
                    state,
                    because,
                },
                created,
            );
        }
    }

    /// Builds the initial state of a partition: all active replicas are in the ISR, and the first of them leads.
    fn first_state(&self, replicas: &[u32]) -> PartitionState {
        let replicas: Vec<BrokerId> = replicas
            .iter()
            .filter_map(|id| u8::try_from(*id).ok())
            .map(BrokerId)
            .collect();
        let active = |broker: &BrokerId| self.is_active_broker(*broker);
        let isr: Vec<BrokerId> = replicas.iter().copied().filter(active).collect();
        let leader = isr.first().copied();
        PartitionState::new(replicas.into(), isr.into(), leader)
    }
}

fn usable((id, state): (&BrokerId, &crate::wire::BrokerState)) -> UsableBroker {
    UsableBroker {
        id: u32::from(id.0),
        rack: state.rack.clone(),
        fenced: state.fenced,
    }
}
