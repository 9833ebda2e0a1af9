//! Shows a failover in beats: first the old leader leaves the ISR, and then the leader changes. The controller does both
//! with one record, so only the picture takes them in turn.

use partitura_engine::base::Micros;
use partitura_engine::observe::ClusterView;
use partitura_run::Run;

/// The longest beat for which a leader is held back, in virtual time. In a faster clip, the new leader would take writes
/// before it has its crown.
const MAX_BEAT_US: Micros = 10_000;

/// Puts the old leader back into the view of each partition whose failover is less than one beat old.
pub(crate) fn hold_back_new_leaders(view: &mut ClusterView, run: &Run, beat_us: Micros) {
    for partition in view.partitions.iter_mut().filter(|_| beat_us <= MAX_BEAT_US) {
        let Some(change) = run.projections().leader_change(partition.index) else {
            continue;
        };
        if run.now() < change.at_us + beat_us && !partition.isr.contains(&change.from) {
            let new_leader = partition.leader.replace(change.from);
            let mut replicas = view.replicas.iter_mut();
            if let Some(replica) =
                replicas.find(|one| (one.partition, Some(one.broker)) == (partition.index, new_leader))
            {
                replica.is_leader = false;
            }
        }
    }
}
