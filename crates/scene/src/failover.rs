//! Shows a failover in two stages, one beat (a second on screen) apart: the old leader leaves the ISR, and then the
//! leader changes. The controller does both with one record; only the picture separates them.

use partitura_engine::base::Micros;
use partitura_engine::observe::ClusterView;
use partitura_run::Run;

/// The longest beat (the virtual time of one second on screen) for which the new leader is held back. At a higher
/// speed, it would take writes before it has its crown.
const MAX_BEAT_US: Micros = 10_000;

/// Shows the old leader in `view` for each partition whose failover was less than `beat_us` ago.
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
