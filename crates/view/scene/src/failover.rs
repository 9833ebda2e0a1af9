//! Shows a failover one change at a time. The controller fences the leader, shrinks the ISR and elects another replica in
//! one step; only the picture separates them, in the holds before that step.

use partitura_engine::observe::ClusterView;
use partitura_run::derived::milestone::{About, MilestoneStep};
use partitura_run::time::holds::Hold;

/// Changes `view` so that it shows the milestones up to that of `hold`.
pub(crate) fn show_milestones(view: &mut ClusterView, hold: &Hold) {
    let About::Failover {
        partition,
        from: failed,
        ..
    } = hold.milestone.about
    else {
        return;
    };
    for broker in view.brokers.iter_mut().filter(|broker| broker.id == failed) {
        broker.unfenced = false;
    }
    if hold.step >= MilestoneStep::IsrShrunk
        && let Some(partition) = view.partitions.get_mut(usize::from(partition))
    {
        partition.isr.retain(|broker| *broker != failed);
    }
}
