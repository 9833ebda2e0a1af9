//! Symptoms on the way from `send()` to the acknowledgement.

use super::{Observed, Severity, Symptom, SymptomKind, is_cut_off, partition_names, partitions_with, records_wait};
use crate::derived::projections::watch::{SymptomWatch, Unacknowledged};
use partitura_engine::base::{BrokerId, Micros, NodeId, ShortMap};
use partitura_engine::observe::PartitionView;
use partitura_engine::wire::Acks;
use partitura_format::{counted, seconds_down};
use std::collections::BTreeSet;

/// The longest time for which a partition is unavailable during a clean leader handover.
const HANDOVER_US: Micros = 100_000;

/// A partition that has acknowledged a write within this time can be written.
const RECENT_ACK_US: Micros = 500_000;

/// What records in a producer wait for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Awaited {
    Broker(BrokerId),
    Leader,
    Replicas,
}

/// The stuck records that share one cause, with their partitions and producers.
#[derive(Default)]
struct Stuck {
    records: u64,
    partitions: Vec<u16>,
    producers: BTreeSet<NodeId>,
}

/// Adds the symptoms of the producers to `list`. Returns the number of stuck records for each partition.
pub(super) fn find(observed: &Observed, list: &mut Vec<Symptom>) -> Vec<u64> {
    let view = observed.view;
    let watch = observed.watch();
    let Some(topic) = observed.focus.topic_id() else {
        return Vec::new();
    };
    let usual_ack_us = SymptomWatch::usual_ack_us(observed.focus);
    // `waiting` counts the stuck records by partition, and `stuck` groups them by what they wait for.
    let mut waiting = vec![0; view.partitions.len()];
    let mut stuck: ShortMap<Awaited, Stuck> = ShortMap::new();
    let mut unwritable = Vec::new();
    let mut slow = Vec::new();
    let mut slowest_us = 0;

    for (partition, waiting) in view.partitions.iter().zip(&mut waiting) {
        // A clean change of leader also makes a partition unavailable, but only briefly.
        let outlasts_handover =
            |since_us| view.now_us >= since_us + HANDOVER_US + SymptomWatch::round_trips_us(observed.focus);
        let is_unavailable = partition.unavailable_since_us.is_some_and(outlasts_handover);
        let per_producer = watch.unacknowledged(topic.partition_at(partition.index));
        let is_stuck = |sends: &&Unacknowledged| sends.is_stuck(view.now_us, usual_ack_us, is_unavailable);
        let mut writes_to_old_leader = false;
        if per_producer.iter().any(|sends| is_stuck(&sends)) {
            let awaited = awaited(observed, partition);
            // The records wait for a former leader, and no producer has found the new one yet.
            writes_to_old_leader =
                is_deposed(observed, partition, awaited) && !has_working_producer(per_producer, usual_ack_us);
            let stuck = stuck.or_default(awaited);
            for sends in per_producer.iter().filter(is_stuck) {
                *waiting += sends.records();
                stuck.producers.insert(sends.producer);
            }
            stuck.records += *waiting;
            stuck.partitions.push(partition.index);
        } else if let Some(took_us) = per_producer.iter().filter_map(|sends| sends.slow_us(view.now_us)).max() {
            slow.push(partition.index);
            slowest_us = took_us.max(slowest_us);
        }

        // A leader that has not heard of its successor still acknowledges writes, so the partition may be writable.
        // Only recent acknowledgements count, and not those that were due anyway when the outage began.
        let has_acks = |since_us: Micros| {
            let recently_us = (since_us + usual_ack_us).max(view.now_us.saturating_sub(RECENT_ACK_US));
            per_producer.iter().any(|sends| sends.acknowledged_us() > recently_us)
        };
        let is_unavailable = is_unavailable && !partition.unavailable_since_us.is_some_and(has_acks);
        // An offline partition has a symptom of its own.
        if (is_unavailable || writes_to_old_leader) && !partition.offline {
            unwritable.push(partition.index);
        }
    }

    list.extend(
        stuck
            .into_iter()
            .map(|(awaited, stuck)| waits(observed, awaited, stuck)),
    );
    if !unwritable.is_empty() {
        let sentence = partitions_with(&unwritable, "cannot be written", "cannot be written");
        list.push(Symptom::new(SymptomKind::Unwritable, Severity::Fault, &sentence).in_partitions(unwritable));
    }
    if !slow.is_empty() {
        let sentence = format!("writes to {} take {}", partition_names(&slow), seconds_down(slowest_us));
        let symptom = Symptom::new(SymptomKind::SlowWrites, Severity::Warning, &sentence).in_partitions(slow);
        list.push(symptom.at_nodes(view.producers.iter().map(|producer| producer.node)));
    }
    of_send(observed, list);
    waiting
}

/// Whether the records wait for a broker that no longer leads their partition.
fn is_deposed(observed: &Observed, partition: &PartitionView, awaited: Awaited) -> bool {
    let Awaited::Broker(id) = awaited else { return false };
    Some(id) != partition.leader && Some(id) != follower_in_the_way(observed, partition)
}

/// Whether some producer has had an acknowledgement since another one got stuck. It then knows the new leader.
fn has_working_producer(lanes: &[Unacknowledged], usual_us: Micros) -> bool {
    let stuck_us = lanes.iter().filter_map(Unacknowledged::oldest_send_us).min();
    stuck_us.is_some_and(|stuck_us| lanes.iter().any(|lane| lane.acknowledged_us() > stuck_us + usual_us))
}

/// Returns what the stuck records of `partition` wait for: a certain broker, a leader, or more in-sync replicas.
fn awaited(observed: &Observed, partition: &PartitionView) -> Awaited {
    // A leader that is cut off or paused does not learn of its successor, and neither do the producers that get their
    // metadata from it.
    let mut replicas = observed.view.replicas.iter();
    let deposed = replicas.find(|replica| {
        replica.partition == partition.index && replica.is_leader && Some(replica.broker) != partition.leader
    });
    match (deposed, partition.leader) {
        (Some(deposed), _) => Awaited::Broker(deposed.broker),
        (None, None) => Awaited::Leader,
        (None, Some(leader)) if partition.under_min_isr && observed.focus.is_running(leader.into()) => {
            Awaited::Replicas
        }
        (None, Some(leader)) => Awaited::Broker(follower_in_the_way(observed, partition).unwrap_or(leader)),
    }
}

/// Returns a follower in the ISR that holds up `acks=all` writes because it is down, cut off or limited by its disk.
/// `None` if the leader itself is unreachable.
fn follower_in_the_way(observed: &Observed, partition: &PartitionView) -> Option<BrokerId> {
    let view = observed.view;
    let leader = partition.leader?;
    let is_silent = |id: BrokerId| !observed.focus.is_running(id.into()) || is_cut_off(view, id);
    if is_silent(leader) || observed.focus.acks() != Acks::All {
        return None;
    }
    let mut followers = view
        .brokers
        .iter()
        .filter(|one| one.id != leader && partition.isr.contains(&one.id));
    followers
        .find(|one| is_silent(one.id) || one.disk_bytes_per_s.is_some())
        .map(|one| one.id)
}

fn waits(observed: &Observed, awaited: Awaited, stuck: Stuck) -> Symptom {
    let (what, broker) = match awaited {
        Awaited::Broker(id) => (observed.name(id.into()), Some(id.into())),
        Awaited::Leader => ("a leader".to_owned(), None),
        Awaited::Replicas => ("more in-sync replicas".to_owned(), None),
    };
    let sentence = format!("{} for {what}", records_wait(stuck.records));
    Symptom::new(SymptomKind::RecordsWait, Severity::Fault, &sentence)
        .in_partitions(stuck.partitions)
        .at_nodes(stuck.producers.into_iter().chain(broker))
        .with_size(stuck.records)
}

/// Adds the symptoms that applications notice: `send()` blocks, records fail, or a quota throttles clients.
fn of_send(observed: &Observed, list: &mut Vec<Symptom>) {
    let view = observed.view;
    let watch = observed.watch();
    let mut blocked = Vec::new();
    let mut backlog = 0;
    let mut failing = Vec::new();
    let mut failed = 0;
    for producer in &view.producers {
        let Some(sends) = watch.sends(producer.node) else {
            continue;
        };
        if sends.is_blocked(view.now_us, producer.blocked) {
            blocked.push(producer.node);
            backlog += producer.backlog;
        }
        if let Some(records) = sends.failed(view.now_us) {
            failing.push(producer.node);
            failed += records;
        }
    }

    if !blocked.is_empty() {
        let sentence = match blocked[..] {
            [only] => format!("{} is blocked in send()", observed.name(only)),
            _ => format!("{} producers are blocked in send()", blocked.len()),
        };
        let symptom = Symptom::new(SymptomKind::SendBlocked, Severity::Fault, &sentence);
        list.push(symptom.at_nodes(blocked).with_size(backlog));
    }
    if !failing.is_empty() {
        let sentence = format!("{} could not be sent", counted(failed, "record"));
        let symptom = Symptom::new(SymptomKind::SendsFail, Severity::Fault, &sentence);
        list.push(symptom.at_nodes(failing).with_size(failed));
    }

    let producers = view.producers.iter().map(|producer| producer.node);
    let clients = producers.chain(view.consumers.iter().map(|consumer| consumer.node));
    let throttled: Vec<NodeId> = clients.filter(|node| watch.is_throttled(*node, view.now_us)).collect();
    let who = match throttled[..] {
        [] => return,
        [only] => observed.name(only),
        _ => format!("{} clients", throttled.len()),
    };
    let sentence = format!("a quota slows {who}");
    list.push(Symptom::new(SymptomKind::Throttled, Severity::Warning, &sentence).at_nodes(throttled));
}
