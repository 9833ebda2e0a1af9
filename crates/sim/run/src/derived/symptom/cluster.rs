//! Symptoms of the brokers, the controllers, the network and the partitions' replicas.

use super::{Observed, Severity, Symptom, SymptomKind, partitions_with, process_symptom, records_wait};
use partitura_engine::base::{BrokerId, Micros, NodeId, NodeSet};
use partitura_engine::observe::{BrokerView, ClusterView, PartitionView};
use partitura_engine::sim::{CutView, ProcessState};
use partitura_engine::wire::Acks;
use partitura_format::counted;

/// How long lost records count as a fault after the failure that caused the loss. After that, they are only a warning.
const LOSS_IS_NEW_US: Micros = 15_000_000;

/// Adds the symptoms of the cluster to `list`. `waiting` is the number of records stuck in the producers.
pub(super) fn find(observed: &Observed, waiting: u64, list: &mut Vec<Symptom>) {
    let view = observed.view;
    list.extend(cluster_down(view, waiting));
    list.extend(view.brokers.iter().filter_map(|broker| of_broker(observed, broker)));
    list.extend(view.brokers.iter().filter_map(|broker| of_disk(observed, broker)));
    of_controllers(observed, list);
    of_network(observed, list);
    let partitions_where = |matches: fn(&PartitionView) -> bool| -> Vec<u16> {
        view.partitions.iter().filter(|p| matches(p)).map(|p| p.index).collect()
    };
    let offline = partitions_where(|partition| partition.offline);
    if !offline.is_empty() {
        let sentence = partitions_with(&offline, "has no leader", "have no leader");
        list.push(Symptom::new(SymptomKind::NoLeader, Severity::Fault, &sentence).in_partitions(offline));
    }
    let lagging = partitions_where(|partition| partition.under_replicated);
    if !lagging.is_empty() {
        let sentence = partitions_with(&lagging, "is under-replicated", "are under-replicated");
        list.push(Symptom::new(SymptomKind::UnderReplicated, Severity::Warning, &sentence).in_partitions(lagging));
    }
    list.extend(lost_records(observed));
}

/// Whether the broker is on the smaller side of a network cut.
pub fn is_cut_off(view: &ClusterView, id: BrokerId) -> bool {
    view.cuts.iter().any(|cut| smaller_side(view, cut).contains(id.into()))
}

/// Returns the side of a network cut with fewer brokers, or the sending side on a tie.
fn smaller_side(view: &ClusterView, cut: &CutView) -> NodeSet {
    let count = |set: NodeSet| view.brokers.iter().filter(|b| set.contains(b.id.into())).count();
    if count(cut.to) < count(cut.from) {
        cut.to
    } else {
        cut.from
    }
}

/// The brokers, the controllers, and the clients of the topic.
fn nodes(view: &ClusterView) -> impl Iterator<Item = NodeId> {
    let brokers = view.brokers.iter().map(|broker| broker.id.into());
    let controllers = view.controllers.iter().map(|one| NodeId::Controller(one.number));
    let producers = view.producers.iter().map(|producer| producer.node);
    let consumers = view.consumers.iter().map(|consumer| consumer.node);
    brokers.chain(controllers).chain(producers).chain(consumers)
}

fn cluster_down(view: &ClusterView, waiting: u64) -> Option<Symptom> {
    let is_down = |broker: &BrokerView| process_symptom(broker.process).is_some();
    if !view.brokers.iter().all(is_down) {
        return None;
    }
    let sentence = match waiting {
        0 => "the cluster is down".to_owned(),
        _ => format!("the cluster is down: {} in the producers", records_wait(waiting)),
    };
    let symptom = Symptom::new(SymptomKind::ClusterDown, Severity::Fault, &sentence)
        .in_partitions(view.partitions.iter().map(|partition| partition.index))
        .at_nodes(nodes(view).filter(|node| !matches!(node, NodeId::Controller(_))));
    Some(symptom.in_group().with_size(waiting))
}

/// Returns the symptom of a broker that is down, cut off, restarting or fenced.
fn of_broker(observed: &Observed, broker: &BrokerView) -> Option<Symptom> {
    let is_registered = || observed.focus.authoritative_image().brokers.contains_key(&broker.id);
    // The first start is at time 0, so any later one is a restart.
    let is_restarting = broker.is_starting && broker.process_since_us > 0;
    let (kind, severity, state) = match process_symptom(broker.process) {
        // A broker that was shut down cleanly (a warning, not a fault) is no symptom once it has left the cluster.
        Some((Severity::Warning, _)) if broker.process == ProcessState::Removed || !is_registered() => return None,
        Some((severity, state)) => (SymptomKind::BrokerDown, severity, state),
        None if is_cut_off(observed.view, broker.id) => (SymptomKind::BrokerCutOff, Severity::Fault, "is cut off"),
        // Every broker starts out fenced, which is no symptom until it has served once.
        None if !observed.watch().has_served(broker.id) => return None,
        None if is_restarting => (SymptomKind::BrokerFenced, Severity::Warning, "is starting"),
        None if !broker.unfenced => (SymptomKind::BrokerFenced, Severity::Warning, "is fenced"),
        None => return None,
    };
    let node = broker.id.into();
    Some(Symptom::new(kind, severity, &format!("{} {state}", observed.name(node))).at_nodes([node]))
}

fn of_disk(observed: &Observed, broker: &BrokerView) -> Option<Symptom> {
    let (severity, state) = match broker.disk_bytes_per_s? {
        0 => (Severity::Fault, "full"),
        _ => (Severity::Warning, "slow"),
    };
    let node = broker.id.into();
    let sentence = format!("the disk of {} is {state}", observed.name(node));
    Some(Symptom::new(SymptomKind::DiskLimited, severity, &sentence).at_nodes([node]))
}

/// Adds a symptom if no controller is active, and one for each dedicated controller that is down.
fn of_controllers(observed: &Observed, list: &mut Vec<Symptom>) {
    let controllers = &observed.view.controllers;
    let running = controllers.iter().filter(|one| one.process == ProcessState::Running);
    let has_majority = running.count() * 2 > controllers.len();
    // A run begins with an election, so having no controller yet is a symptom only if none can be elected.
    if observed.view.active_controller.is_none() && (observed.watch().has_had_controller() || !has_majority) {
        let severity = if has_majority {
            Severity::Warning
        } else {
            Severity::Fault
        };
        let symptom = Symptom::new(SymptomKind::NoController, severity, "no controller is active");
        list.push(symptom.at_nodes(controllers.iter().map(|one| NodeId::Controller(one.number))));
    }
    // A controller that shares its process with a broker is covered by the broker's symptom.
    for controller in controllers.iter().filter(|one| one.with_broker.is_none()) {
        if let Some((severity, state)) = process_symptom(controller.process) {
            let node = NodeId::Controller(controller.number);
            let sentence = format!("{} {state}", observed.name(node));
            list.push(Symptom::new(SymptomKind::ControllerDown, severity, &sentence).at_nodes([node]));
        }
    }
}

/// Adds a symptom for network cuts that isolate only clients or controllers, and one for a slow network.
fn of_network(observed: &Observed, list: &mut Vec<Symptom>) {
    let view = observed.view;
    // The side of a cut that has fewer brokers counts as the isolated one.
    let sides = view.cuts.iter().map(|cut| smaller_side(view, cut));
    // A broker that is cut off has a symptom of its own.
    let has_no_broker = |side: &NodeSet| !view.brokers.iter().any(|broker| side.contains(broker.id.into()));
    if let Some(side) = sides.filter(has_no_broker).reduce(NodeSet::union) {
        let isolated: Vec<NodeId> = nodes(view).filter(|node| side.contains(*node)).collect();
        let sentence = match isolated[..] {
            [only] => format!("the network is cut at {}", observed.name(only)),
            _ => "the network is cut".to_owned(),
        };
        list.push(Symptom::new(SymptomKind::NetworkCut, Severity::Fault, &sentence).at_nodes(isolated));
    }
    if let Some(impaired) = observed.watch().impaired() {
        let symptom = Symptom::new(SymptomKind::NetworkSlow, Severity::Warning, "the network is slow");
        list.push(symptom.at_nodes(nodes(view).filter(|node| impaired.contains(*node))));
    }
}

/// Returns a symptom if acknowledged records are lost. It is a fault just after the last failure, and later a warning.
fn lost_records(observed: &Observed) -> Option<Symptom> {
    // Computing the ledger means reading the logs. Skip it if nothing has failed, since then nothing is lost.
    let failed_us = observed.watch().last_failure_us()?;
    let ledger = observed.focus.ledger_by_partition();
    let lost: u64 = ledger.iter().map(|metrics| metrics.outcomes.lost).sum();
    if lost == 0 {
        return None;
    }
    let severity = if observed.view.now_us < failed_us + LOSS_IS_NEW_US {
        Severity::Fault
    } else {
        Severity::Warning
    };
    let verb = if lost == 1 { "is" } else { "are" };
    let is_acknowledged = observed.focus.acks() != Acks::None;
    let record = if is_acknowledged {
        "acknowledged record"
    } else {
        "sent record"
    };
    let mut sentence = format!("{} {verb} lost", counted(lost, record));
    // Name a weak `acks` setting, or a beginner would think that Kafka loses records by default.
    if let acks @ (Acks::None | Acks::Leader) = observed.focus.acks() {
        sentence = format!("with acks={}, {sentence}", acks.as_str());
    }
    let losing = (0..).zip(&ledger).filter(|(_, metrics)| metrics.outcomes.lost > 0);
    let symptom = Symptom::new(SymptomKind::RecordsLost, severity, &sentence);
    Some(symptom.in_partitions(losing.map(|(index, _)| index)).with_size(lost))
}
