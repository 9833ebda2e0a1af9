//! The facts that a fault needs, which the headline can tell between two milestones.

use super::evidence::{Evidence, leader, partitions};
use partitura_engine::base::{BrokerId, Micros, NodeId, PartitionId};
use partitura_engine::client::consumer::Consumer;
use partitura_engine::sim::{Focus, ProcessState};
use partitura_engine::trace::GroupHistory;
use partitura_run::derived::symptom::{Symptom, SymptomKind};

/// A write that takes longer than this waits for more than `linger.ms` and a round trip.
const WAITS_US: Micros = 50_000;

/// Whether the fault is there. `None` for a kind that the evidence says nothing about.
pub(super) fn holds(symptom: &Symptom, evidence: &Evidence, focus: Focus) -> Option<bool> {
    let each_partition = |is_affected: &dyn Fn(PartitionId) -> bool| {
        let mut named = partitions(focus).filter(|id| symptom.partitions.contains(&id.index));
        named.all(is_affected)
    };
    let is_down = |node: &NodeId| !focus.is_running(*node);
    Some(match symptom.kind {
        SymptomKind::ClusterDown => (1..=focus.setup().brokers)
            .map(NodeId::Broker)
            .all(|node| is_down(&node)),
        SymptomKind::RecordsLost => focus
            .ledger_by_partition()
            .iter()
            .any(|ledger| ledger.outcomes.lost > 0),
        SymptomKind::NoLeader => each_partition(&|id| leader(focus, id).is_none()),
        SymptomKind::Refused => evidence.has_refused_clients,
        SymptomKind::SendBlocked => evidence.has_blocked_sends,
        SymptomKind::SendsFail => evidence.has_failed_sends,
        SymptomKind::RecordsWait => {
            let mut oldest = evidence.unacknowledged.values().filter_map(|sends| sends.front());
            oldest.any(|sent_us| sent_us + WAITS_US < focus.now())
        }
        // No recent write was acknowledged, and the cluster has a fault that can explain it.
        SymptomKind::Unwritable => each_partition(&|id| {
            let sent_us = evidence.acknowledged_send_us.get(&id.index);
            sent_us.is_none_or(|at_us| at_us + WAITS_US < focus.now()) && !is_healthy(focus, id)
        }),
        SymptomKind::SinkDown => focus.is_sink_down(),
        // A record also blocks if its write to a retry topic or the DLQ fails.
        SymptomKind::PartitionBlocked if !focus.failed_retry_writes().is_empty() => true,
        SymptomKind::PartitionBlocked => {
            !evidence.unfinished.is_empty() && each_partition(&|id| evidence.is_blocked(focus, id.index))
        }
        SymptomKind::ConsumerDown | SymptomKind::BrokerDown | SymptomKind::ProcessDown => {
            let hangs = |node: &NodeId| {
                focus
                    .view()
                    .consumers
                    .iter()
                    .any(|one| one.node == *node && one.stalled)
            };
            symptom.nodes.iter().all(|node| is_down(node) || hangs(node))
        }
        SymptomKind::GroupStuck => focus.history().is_some_and(GroupHistory::is_rebalancing),
        SymptomKind::NoOwner => each_partition(&|id| !is_owned(focus, id)),
        SymptomKind::LagGrows => each_partition(&|id| evidence.falls_behind(id.index)),
        SymptomKind::NoController => focus.active_controller().is_none(),
        SymptomKind::BrokerCutOff | SymptomKind::NetworkCut => !focus.view().cuts.is_empty(),
        SymptomKind::DiskLimited => focus
            .view()
            .brokers
            .iter()
            .any(|broker| broker.disk_bytes_per_s.is_some()),
        // The engine's count is trusted here, because `screen-matches-logs` compares it with the logs.
        SymptomKind::LostAfterFailure => focus.lost_in_retry() > 0,
        _ => return None,
    })
}

fn is_owned(focus: Focus, id: PartitionId) -> bool {
    // A consumer that the coordinator has removed can still believe that it owns the partition.
    let group = focus.group_named(focus.group().name());
    let mut members = group.iter().flat_map(|(_, group)| group.members());
    members.any(|(node, ..)| {
        let mut owned = focus.consumer(node.number()).into_iter().flat_map(Consumer::owned);
        focus.process_state(node) == ProcessState::Running && owned.any(|owned| owned.partition == id)
    })
}

/// Whether all replicas of a partition run, are in sync, and can reach each other.
fn is_healthy(focus: Focus, id: PartitionId) -> bool {
    let state = &focus.authoritative_image().partitions[&id];
    let view = focus.view();
    // The leader learns of a larger ISR a moment after the controller.
    let isr = state.leader.and_then(|broker| focus.replica_at(broker, id)?.isr());
    let is_in_sync =
        |broker: &BrokerId| focus.is_running((*broker).into()) && isr.is_some_and(|isr| isr.contains(broker));
    let has_limits = !view.cuts.is_empty() || view.brokers.iter().any(|broker| broker.disk_bytes_per_s.is_some());
    state.replicas.iter().all(is_in_sync) && !has_limits && !view.partitions[usize::from(id.index)].under_min_isr
}
