//! Symptoms of the other processes: producers, share groups, workers, the systems around Kafka, and the other region.

use super::{Observed, Severity, Symptom, SymptomKind, process_symptom};
use partitura_engine::base::{NodeId, System};
use partitura_engine::command::Region;

/// Adds the symptoms of failed processes, of a failing remote store, and of a west region without a running broker.
pub(super) fn find(observed: &Observed, list: &mut Vec<Symptom>) {
    let focus = observed.focus;
    for node in observed
        .watch()
        .failed_processes()
        .filter(|node| focus.shows(*node) || is_system(*node))
    {
        if let Some((severity, state)) = focus.process_of(node).and_then(process_symptom) {
            let sentence = format!("{} {state}", observed.name(node));
            list.push(Symptom::new(SymptomKind::ProcessDown, severity, &sentence).at_nodes([node]));
        }
    }
    if focus.remote_store().has_fault() {
        let sentence = "the remote store refuses calls";
        list.push(Symptom::new(SymptomKind::StoreFails, Severity::Warning, sentence));
    }
    // West is the remote region, if the run has two.
    if let Some(west) = focus.region(Region::West)
        && !west.brokers().any(|broker| west.is_running(broker.id().into()))
    {
        let symptom = Symptom::new(SymptomKind::RegionDown, Severity::Fault, "the region west is down");
        // The link is the local end of the connection to the other region, and stands for that region.
        list.push(symptom.at_nodes([NodeId::System(System::Link)]));
    }
}

/// Whether the node is an external system. Such a node belongs to no topic.
fn is_system(node: NodeId) -> bool {
    matches!(node, NodeId::System(_))
}
