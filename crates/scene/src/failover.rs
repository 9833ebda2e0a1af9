//! Shows a failover in two stages, one beat (a second on screen) apart: the old leader leaves the ISR, and then the
//! leader changes. The controller does both with one record; only the picture separates them.

use partitura_engine::base::Micros;
use partitura_engine::observe::ClusterView;
use partitura_run::Run;

/// The longest beat (the virtual time of one second on screen) for which the new leader is held back. At a higher
/// speed, it would take writes before it has its crown.
const MAX_BEAT_US: Micros = 10_000;

/// Shows the old leader in `view` for each partition whose failover was less than `beat_us` ago, so that the ISR and
/// the leader change one after the other. `beat_us` is the virtual time that one second on the screen covers.
pub(crate) fn hold_back_new_leaders(view: &mut ClusterView, run: &Run, beat_us: Micros) {
    // At a higher speed, the new leader would be seen to take writes before it has its crown.
    if beat_us > MAX_BEAT_US {
        return;
    }
    for partition in &mut view.partitions {
        let Some(change) = run.projections().leader_change(partition.index) else {
            continue;
        };
        let is_recent = run.now() < change.at_us + beat_us;
        // An old leader that is in the ISR has not failed, or has recovered.
        if is_recent && !partition.isr.contains(&change.from) {
            let new_leader = partition.leader.replace(change.from);
            let mut replicas = view.replicas.iter_mut();
            if let Some(replica) =
                replicas.find(|one| one.partition == partition.index && Some(one.broker) == new_leader)
            {
                replica.is_leader = false;
            }
        }
    }
}
