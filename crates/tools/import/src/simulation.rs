//! Recreates a described topic in the simulator. In the first seconds of the run, replicas fall behind and brokers
//! stop, until the topic is as described.

use crate::{Cluster, Partition, Topic};
use partitura_engine::setup::{Limits, Setting};
use partitura_lesson::ViewId;
use partitura_run::Plan;
use partitura_run::headless::trial::{PartitionReading, PlacedTopic, Script, Trial};
use partitura_run::plan::link::Task;
use std::collections::BTreeSet;
use tiny_sort::stable::sort_by_key;

/// The simulated times of the steps that lead to the described state.
const FALL_BEHIND_MS: u64 = 8_100;
const CLEAR_ELR_MS: u64 = 8_600;
const JOIN_ELR_MS: u64 = 8_700;
const STOP_MS: u64 = 9_200;
/// The time between consecutive actions, because a leader changes its ISR with one request at a time.
const ACTION_INTERVAL_MS: u64 = 40;
/// The number of actions that are left for the user, out of the limit for a run.
const SPARE_ACTIONS: usize = 80;

impl Cluster {
    /// Returns the link, without `#`, to a run that has the topic with its real placement, leaders and ISRs. Plays the
    /// start of that run to check them.
    ///
    /// # Errors
    /// A message for the user if there is no such topic, or the simulator cannot reach its state.
    pub fn link_to(&self, name: &str) -> Result<String, String> {
        let topic = self.topics.iter().find(|topic| topic.name == name);
        let topic = topic.ok_or_else(|| format!("The output does not describe the topic {name}."))?;
        let simulation = Simulation::new(self, topic)?;
        let ready_us = PlacedTopic::READY_MS * 1_000;
        let trial = Trial {
            script: simulation.script(),
            moments_us: vec![ready_us],
        };

        // The trial has one reading, for its only moment.
        let readings = trial.play()?;
        for (described, played) in simulation.partitions.iter().zip(&readings[0].partitions) {
            if !is_reproduced(described, played) {
                return Err(format!(
                    "The simulator cannot reach the state of P{} of {name}.",
                    described.index
                ));
            }
        }
        // The link has no second run, and opens when the state is reached.
        trial.script.link(None, ready_us, &simulation.task())
    }
}

/// The part of a topic that fits into a run.
struct Simulation<'c> {
    topic: &'c Topic,
    /// The simulated partitions. The index in this list is the partition's number in the run.
    partitions: Vec<&'c Partition>,
    brokers: BTreeSet<u32>,
    down: BTreeSet<u32>,
}

impl<'c> Simulation<'c> {
    /// Chooses the partitions and brokers that fit within the limits of a run.
    fn new(cluster: &Cluster, topic: &'c Topic) -> Result<Self, String> {
        let down = cluster.brokers_down();
        let max_brokers = usize::from(Limits::MAX_BROKERS);
        // Of a large topic, the partitions with the smallest ISR are the ones worth seeing.
        let mut candidates: Vec<&Partition> = topic.partitions.iter().collect();
        candidates.retain(|partition| can_be_reached(topic, partition, &down));
        sort_by_key(&mut candidates, |partition| partition.isr.len());

        let mut partitions = Vec::new();
        let mut brokers = BTreeSet::new();
        // A run has a limit of actions, and some are reserved for the user.
        let mut actions = SPARE_ACTIONS;
        for partition in candidates {
            let new_brokers = partition.replicas.iter().filter(|id| !brokers.contains(*id)).count();
            // The partition may need a reassignment, and each follower that is out of sync an action to fall behind.
            let new_actions = 1 + out_of_sync(partition).count();
            let fits = brokers.len() + new_brokers <= max_brokers
                && actions + new_actions <= Plan::MAX_ACTIONS
                && partitions.len() < Limits::MAX_PARTITIONS.into();
            if fits {
                brokers.extend(&partition.replicas);
                actions += new_actions;
                partitions.push(partition);
            }
        }
        if partitions.is_empty() {
            return Err(format!(
                "No partition of {} can be simulated: each has more than {max_brokers} replicas, or is offline although \
                 its brokers run.",
                topic.name
            ));
        }
        sort_by_key(&mut partitions, |partition| partition.index);

        // If the whole cluster fits, include the brokers without a replica of these partitions, too.
        let all_brokers = cluster.brokers();
        if all_brokers.len() <= max_brokers {
            brokers = all_brokers;
        }
        Ok(Self {
            topic,
            partitions,
            down: down.intersection(&brokers).copied().collect(),
            brokers,
        })
    }

    /// Returns the settings and the actions that lead to the described state.
    fn script(&self) -> Script {
        let placed = PlacedTopic {
            name: self.topic.name.clone(),
            brokers: self.brokers.iter().copied().collect(),
            replicas: self
                .partitions
                .iter()
                .map(|partition| leader_first(partition))
                .collect(),
            min_isr: self.topic.min_isr.unwrap_or(1) as usize,
            is_unclean: self.topic.is_unclean,
        };
        let mut script = placed.script();
        script.view_id = Some(ViewId::Brokers);

        // A replica that leaves a small ISR joins the ELR, and setting `min.insync.replicas` clears the ELR (KIP-966).
        // So the replicas outside the described ELR leave first (`false`). Then the minimum is set again, to the same
        // value, and last the replicas in the described ELR leave (`true`).
        self.fall_behind(&mut script, FALL_BEHIND_MS, false);
        let is_degraded = |partition: &&Partition| partition.leader.is_none() || out_of_sync(partition).count() > 0;
        if placed.min_isr > 1 && self.partitions.iter().any(is_degraded) {
            let name = placed.name_in_run();
            let setting = Setting::MIN_INSYNC_REPLICAS.name;
            let value = placed.min_isr_in_run();
            script.act(CLEAR_ELR_MS, format!("alter-configs:topics/{name}:{setting}={value}"));
        }
        self.fall_behind(&mut script, JOIN_ELR_MS, true);

        for (turn, broker) in (0..).zip(&self.down) {
            script.act(STOP_MS + turn * ACTION_INTERVAL_MS, format!("stop:b{broker}"));
        }
        script
    }

    /// Takes the followers out of their ISRs that are out of sync, and in or not in the ELR as `is_eligible` says.
    fn fall_behind(&self, script: &mut Script, from_ms: u64, is_eligible: bool) {
        for (number, partition) in self.partitions.iter().enumerate() {
            let followers = out_of_sync(partition).rev();
            let followers = followers.filter(|id| partition.elr.contains(id) == is_eligible);
            for (turn, follower) in (0..).zip(followers) {
                let at_ms = from_ms + turn * ACTION_INTERVAL_MS;
                script.act(at_ms, format!("fall-behind:{number}:b{follower}"));
            }
        }
    }

    /// Returns the text that the run opens with. It says where the run differs from the real topic.
    fn task(&self) -> Task {
        let mut text = "This is your topic, with its real placement. The records, the clients and the controller are \
                        made up. Crash a broker, press Play, and see what stops."
            .to_owned();
        if self.topic.partition_count != Some(self.partitions.len() as u32) {
            let count = self.partitions.len();
            text += &format!(" The run has only {count} of its partitions, and numbers them from 0.");
        }
        if self.topic.min_isr.is_none() {
            text += " Its min.insync.replicas is unknown, so the run has 1, Kafka's default.";
        }
        Task {
            title: self.topic.name.clone(),
            text,
        }
    }
}

/// Returns the broker that leads the partition in the run before any broker is stopped. For an offline partition, that
/// is the last replica that could lead.
fn first_leader(partition: &Partition) -> u32 {
    let mut candidates = partition.isr.iter().chain(&partition.elr);
    let last_leader = candidates.next().unwrap_or(&partition.replicas[0]);
    partition.leader.unwrap_or(*last_leader)
}

/// Returns the replicas with the leader in front. The others keep their order, which decides the next election.
fn leader_first(partition: &Partition) -> Vec<u32> {
    let mut replicas = partition.replicas.clone();
    sort_by_key(&mut replicas, |id| *id != first_leader(partition));
    replicas
}

/// Returns the followers that are not in sync.
fn out_of_sync(partition: &Partition) -> impl DoubleEndedIterator<Item = u32> {
    let is_behind =
        |id: &u32| *id != first_leader(partition) && (partition.leader.is_none() || !partition.isr.contains(id));
    partition.replicas.iter().copied().filter(is_behind)
}

/// Whether a run can reproduce the state of `partition`. That fails if, for example, the partition is offline on a
/// running broker after a disk failure.
fn can_be_reached(topic: &Topic, partition: &Partition, down: &BTreeSet<u32>) -> bool {
    let is_down = |id: &u32| down.contains(id);
    match partition.leader {
        Some(_) => true,
        // The simulation would hold the unclean election that the real controller has not held yet.
        None if topic.is_unclean => partition.replicas.iter().all(is_down),
        None => is_down(&first_leader(partition)) && partition.elr.iter().all(is_down),
    }
}

fn is_reproduced(described: &Partition, played: &PartitionReading) -> bool {
    let has_isr = played.isr.len() == described.isr.len() && played.isr.iter().all(|id| described.isr.contains(id));
    let has_elr = described.elr.iter().all(|id| played.elr.contains(id));
    played.leader == described.leader && (described.leader.is_none() || (has_isr && has_elr))
}
