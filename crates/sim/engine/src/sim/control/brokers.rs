//! Adds brokers to a running cluster, reassigns topics to them, and removes brokers.

use crate::base::{BrokerId, ErrorCode, EventId, NodeId};
use crate::command::ProcessFault;
use crate::server::controller::java_random::JavaRandom;
use crate::server::controller::striped_replica_placer::{UsableBroker, place};
use crate::setup::Limits;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::start::new_broker;
use crate::sim::{Command, ProcessState, World};
use crate::wire::{AdminRequest, PartitionState};
use std::sync::Arc;

impl World {
    /// The brokers that belong to the cluster, whether they run or not: all but the removed ones.
    pub fn cluster_brokers(&self) -> impl Iterator<Item = BrokerId> {
        let all = (1..=self.setup.brokers).map(BrokerId);
        all.filter(|broker| self.process_of((*broker).into()) != Some(ProcessState::Removed))
    }

    /// Starts a broker with an empty disk. It registers by itself, and the controller moves no replica to it.
    pub(super) fn add_broker(&mut self, rack: Option<&str>, command: &Command, cause: EventId) {
        if self.setup.brokers == Limits::MAX_BROKERS {
            return self.had_no_effect(command, "a run can have 12 brokers, the removed ones included");
        }
        if rack.is_some() && self.setup.racks.is_empty() {
            return self.had_no_effect(command, "the other brokers have no rack");
        }

        // By default, the broker joins the rack with the fewest brokers, and runs the newest version in the cluster.
        let racks = || self.cluster_brokers().filter_map(|broker| self.setup.rack_of(broker));
        let smallest = racks().min_by_key(|name| racks().filter(|other| other == name).count());
        let rack = rack.or(smallest).map(str::to_owned);
        let newest = self.brokers().map(crate::server::broker::Broker::version).max();

        let setup = Arc::make_mut(&mut self.setup);
        setup.brokers += 1;
        setup.racks.extend(rack);
        let id = BrokerId(setup.brokers);
        let (broker, random) = new_broker(setup, id, newest.unwrap_or_default());
        self.nodes.brokers.push((broker.joining_later(), random));
        self.processes.add_broker(self.now);
        // Its disk has no throughput limit, and no controller has had a heartbeat from it.
        self.disks.push(None);
        self.last_heartbeat_us.iter_mut().for_each(|row| row.push(None));
        self.queue.push(self.now, QueuedEvent::Start { node: id.into(), cause });
    }

    /// Returns why a broker cannot be removed now, or `None` if it can. Kafka itself would allow the removal of a
    /// broker that still has replicas.
    #[must_use]
    pub fn why_not_removable(&self, broker: BrokerId) -> Option<&'static str> {
        let image = self.image();
        // Whether the broker has replicas of Kafka's internal topics, or of the others.
        let has_replicas = |is_internal: bool| {
            let topics = image.topics.iter();
            let mut topics = topics.filter(|(_, topic)| topic.name.starts_with("__") == is_internal);
            topics.any(|(id, _)| {
                image
                    .partitions_of(*id)
                    .any(|(_, state)| state.replicas.contains(&broker))
            })
        };

        let Some(state) = self.process_of(broker.into()) else {
            return Some("there is no such broker");
        };
        let staying_brokers = self.cluster_brokers().count().saturating_sub(self.leaving.len());
        if state == ProcessState::Removed {
            Some("it is removed already")
        } else if self.leaving.iter().any(|(other, _)| *other == broker) {
            Some("it is about to leave already")
        } else if self.processes.controller_of(broker).is_some() {
            Some("its process is a controller, too")
        } else if staying_brokers <= 1 {
            Some("it is the last broker")
        } else if has_replicas(false) {
            Some("it still has replicas: reassign them first")
        } else if has_replicas(true) {
            Some("it still has replicas of Kafka's own topics: reassign all topics")
        } else {
            None
        }
    }

    /// Stops a broker, and unregisters it afterwards.
    pub(super) fn remove_broker(&mut self, broker: BrokerId, command: &Command, cause: EventId) {
        if let Some(why) = self.why_not_removable(broker) {
            return self.had_no_effect(command, why);
        }
        self.leaving.push((broker, cause));
        self.fault(broker.into(), ProcessFault::Stop, cause);
    }

    /// Unregisters the leaving brokers whose process has ended.
    pub(in crate::sim) fn finish_removals(&mut self) {
        while let Some(index) = self
            .leaving
            .iter()
            .position(|(broker, _)| !self.is_alive((*broker).into()))
        {
            let (broker, cause) = self.leaving.remove(index);
            self.enter(NodeId::from(broker), ProcessState::Removed);
            self.ask_controller(
                AdminRequest::UnregisterBroker(broker),
                &Command::RemoveBroker(broker),
                cause,
            );
        }
    }

    /// Places a topic, or all topics, on the brokers `to` as if they were new, and starts the reassignment
    /// (`ReassignPartitionsCommand`). The current assignment is ignored, so more replicas move than necessary.
    pub(super) fn reassign_topics(&mut self, only: Option<&str>, to: &[BrokerId], command: &Command, cause: EventId) {
        match self.generate_reassignment(only, to) {
            Ok(_) if self.image().partitions.values().any(PartitionState::is_reassigning) => {
                self.had_no_effect(command, "another reassignment has not ended");
            }
            Ok(moves) => moves
                .into_iter()
                .for_each(|one| self.ask_controller(one, command, cause)),
            Err(error) => self.refused(command, error),
        }
    }

    /// Returns a reassignment for each partition of the topic `only`, or of all topics, that places it on the brokers
    /// `to` as if it were new. Fails if one of them is fenced or unknown, or if they are too few.
    fn generate_reassignment(&self, only: Option<&str>, to: &[BrokerId]) -> Result<Vec<AdminRequest>, ErrorCode> {
        let image = self.image();
        let usable = |broker: &BrokerId| {
            let state = image.brokers.get(broker).filter(|state| !state.fenced)?;
            Some(UsableBroker {
                id: broker.0.into(),
                rack: state.rack.clone(),
                fenced: false,
            })
        };
        let brokers: Option<Vec<UsableBroker>> = to.iter().map(usable).collect();
        let brokers = brokers.ok_or(ErrorCode::InvalidReplicaAssignment)?;

        // The placement is random. Seeding it with the time gives each call its own, and keeps the run deterministic.
        let mut random = JavaRandom::new((self.setup.seed ^ self.now).cast_signed());
        let mut moves = Vec::new();
        for (id, topic) in image
            .topics
            .iter()
            .filter(|(_, topic)| only.is_none_or(|name| *topic.name == *name))
        {
            let replica_counts: Vec<usize> = image
                .partitions_of(*id)
                .map(|(_, state)| state.replicas.len())
                .collect();
            let replication_factor = replica_counts.first().map_or(1, |count| *count as u32);
            let placed = place(&mut random, replica_counts.len() as u32, replication_factor, &brokers);
            let placed = placed.map_err(|_| ErrorCode::InvalidReplicationFactor)?;
            moves.extend((0..).zip(placed).map(|(partition, replicas)| AdminRequest::Reassign {
                topic: topic.name.clone(),
                partition,
                replicas: replicas.into_iter().map(|id| BrokerId(id as u8)).collect(),
            }));
        }
        if moves.is_empty() {
            return Err(ErrorCode::UnknownTopicOrPartition);
        }
        Ok(moves)
    }
}
