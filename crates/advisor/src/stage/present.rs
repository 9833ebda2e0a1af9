//! Brings a run into the pasted state: the replicas that are out of sync, and the brokers that are down.

use super::{READY_MS, Stage, playable_minimum};
use crate::cluster::NodeNumber;
use crate::state::{ClusterState, PartitionNow, TopicState};
use partitura_engine::setup::Setting;
use partitura_run::trial::{Reading, Script};
use tiny_sort::stable::sort_by_key;

const FALL_BEHIND_MS: u64 = 8_100;
/// The time between consecutive actions, because a leader changes its ISR with one request at a time.
const ACTION_INTERVAL_MS: u64 = 40;
/// The time that replicas need to catch up.
const CATCH_UP_MS: u64 = 5_000;
/// The time that stopped brokers need on top of that. They have only just stopped, so their old sessions must expire.
const RESTART_MS: u64 = 9_000;

/// Returns the broker that leads the partition in the run before any broker is stopped. For an offline partition, that
/// is the last replica that could lead.
fn first_leader(partition: &PartitionNow) -> NodeNumber {
    let last = partition
        .isr
        .iter()
        .chain(&partition.elr)
        .chain(&partition.replicas)
        .next();
    partition.leader.or(last.copied()).unwrap_or_default()
}

/// The replicas with the leader in front. The others keep their order, which decides the next election.
pub(crate) fn leader_first(partition: &PartitionNow) -> Vec<NodeNumber> {
    let mut replicas = partition.replicas.clone();
    sort_by_key(&mut replicas, |id| *id != first_leader(partition));
    replicas
}

/// The followers that are not in sync.
pub(super) fn out_of_sync(partition: &PartitionNow) -> impl DoubleEndedIterator<Item = NodeNumber> {
    let is_behind =
        |id: &NodeNumber| *id != first_leader(partition) && (partition.leader.is_none() || !partition.isr.contains(id));
    partition.replicas.iter().copied().filter(is_behind)
}

/// Whether a run can reproduce the state of `partition`. That fails if, for example, the partition is offline on a
/// running broker after a disk failure.
pub(crate) fn can_be_reached(state: &ClusterState, topic: &TopicState, partition: &PartitionNow) -> bool {
    let is_down = |id: &NodeNumber| state.brokers.is_down(*id);
    match partition.leader {
        Some(_) => !partition.isr.iter().any(is_down),
        // The simulation would hold the unclean election that the real controller has not held yet.
        None if topic.is_unclean => partition.replicas.iter().all(is_down),
        None => is_down(&first_leader(partition)) && partition.elr.iter().all(is_down),
    }
}

impl Stage {
    pub(super) fn reach_present(&mut self, state: &ClusterState, topic: &TopicState) {
        let mut script = std::mem::take(&mut self.script);
        // A replica that leaves a small ISR joins the ELR, and a change of `min.insync.replicas` clears the ELR
        // (KIP-966). So the replicas in the pasted ELR leave last.
        self.fall_behind(&mut script, FALL_BEHIND_MS, false);
        if self.partitions.iter().any(|partition| !partition.is_healthy()) && topic.min_isr_or_default() > 1 {
            script.act(
                FALL_BEHIND_MS + 500,
                self.alter(Setting::MIN_INSYNC_REPLICAS.name, playable_minimum(topic)),
            );
        }
        self.fall_behind(&mut script, FALL_BEHIND_MS + 600, true);
        // Brokers that are controllers go last. Without a majority, no other broker could hand over its partitions.
        let mut down = state.brokers.down.clone();
        down.retain(|id| self.brokers.contains(id) || self.beside_controllers.contains(id));
        sort_by_key(&mut down, |id| {
            state
                .brokers
                .quorum
                .as_ref()
                .is_some_and(|quorum| quorum.combined.contains(id))
        });
        for (turn, broker) in (0..).zip(down) {
            self.act_on(
                &mut script,
                FALL_BEHIND_MS + 1_100 + turn * ACTION_INTERVAL_MS,
                "stop",
                &[broker],
            );
        }
        self.script = script;
    }

    fn fall_behind(&self, script: &mut Script, from_ms: u64, eligible: bool) {
        for (number, partition) in self.partitions.iter().enumerate() {
            let followers = out_of_sync(partition)
                .rev()
                .filter(|id| partition.elr.contains(id) == eligible);
            for (turn, follower) in (0..).zip(followers) {
                script.act(
                    from_ms + turn * ACTION_INTERVAL_MS,
                    format!("fall-behind:{number}:b{follower}"),
                );
            }
        }
    }

    /// Checks that a run had the pasted leaders and ISRs at [`READY_MS`].
    ///
    /// # Errors
    /// A message that names the first partition that differs.
    pub(crate) fn check_present(&self, reading: &Reading) -> Result<(), String> {
        let is_reached = |(number, wanted): &(usize, &PartitionNow)| {
            reading.partitions.get(*number).is_some_and(|played| {
                let has_isr =
                    played.isr.len() == wanted.isr.len() && played.isr.iter().all(|id| wanted.isr.contains(id));
                let has_elr = wanted.elr.iter().all(|id| played.elr.contains(id));
                played.leader == wanted.leader && (wanted.leader.is_none() || (has_isr && has_elr))
            })
        };
        match self
            .partitions
            .iter()
            .enumerate()
            .find(|partition| !is_reached(partition))
        {
            Some((_, partition)) => Err(format!(
                "The simulator did not reach the state of partition {}.",
                partition.index
            )),
            None => Ok(()),
        }
    }

    /// Adds actions at `at_ms` that start the stopped brokers and let all replicas catch up. Returns the time in
    /// milliseconds by which that is done.
    pub(crate) fn repair(&self, script: &mut Script, at_ms: u64) -> u64 {
        debug_assert!(at_ms >= READY_MS);
        if self.down.is_empty() && self.partitions.iter().all(PartitionNow::is_healthy) {
            return at_ms;
        }

        self.act_on(script, at_ms, "start", &self.down);
        script.act(at_ms, "catch-up");
        at_ms + CATCH_UP_MS + if self.down.is_empty() { 0 } else { RESTART_MS }
    }
}
