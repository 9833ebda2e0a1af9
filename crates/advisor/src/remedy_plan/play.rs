//! Turns the steps of a topic's remedy into the actions of a simulated run.

use super::{RemedyPlan, Step};
use crate::stage::{READY_MS, Stage, assign_replicas};
use partitura_format::joined;
use partitura_run::trial::Script;

/// The time allowed for one command. The logs of a simulated run are short, so a new replica is soon in sync.
const STEP_MS: u64 = 1_500;

impl RemedyPlan {
    /// Adds the remedy's steps to the script `right`. In both scripts, brokers that are down start and replicas catch
    /// up: at the repair step if there is one, otherwise at the end. Returns the time in milliseconds from which both
    /// runs are healthy.
    pub(crate) fn play(&self, stage: &Stage, [left, right]: &mut [Script; 2]) -> u64 {
        let mut now_ms = READY_MS + 100;
        let repair = |now_ms, scripts: [&mut Script; 2]| scripts.map(|script| stage.repair(script, now_ms))[0];
        for step in &self.steps {
            match step {
                Step::Repair { .. } => now_ms = repair(now_ms, [&mut *left, &mut *right]),
                // The simulated cluster already has all brokers that the new replicas need.
                Step::AddBrokers(_) | Step::AddControllers | Step::SetClusterMinIsr(_) | Step::HashLikeJava => {}
                Step::AddReplicas {
                    is_reassignment: true, ..
                } => {
                    for (number, partition) in stage.partitions.iter().enumerate() {
                        let after = self.replicas_after(partition.index);
                        if !after.is_empty() {
                            right.act(now_ms, format!("reassign:{number}:{}", joined(after, ",")));
                        }
                    }
                    now_ms += STEP_MS;
                }
                Step::AddReplicas { .. } => {
                    let replicas = stage
                        .partitions
                        .iter()
                        .map(|partition| self.replicas_after(partition.index).to_vec());
                    assign_replicas(right, &replicas.collect::<Vec<_>>());
                }
                Step::Set {
                    name,
                    value,
                    is_dynamic: true,
                    ..
                } => {
                    right.act(now_ms, stage.alter(name, value));
                    now_ms += STEP_MS;
                }
                Step::Set { name, value, .. } => right.set_named(&format!("{}/{name}", stage.topic), value),
            }
        }
        let is_repaired = self.steps.iter().any(|step| matches!(step, Step::Repair { .. }));
        if is_repaired {
            now_ms
        } else {
            repair(now_ms, [left, right])
        }
    }
}
