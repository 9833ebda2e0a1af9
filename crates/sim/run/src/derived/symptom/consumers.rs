//! Symptoms on the way from the log to the application.

use super::{Observed, Severity, Symptom, SymptomKind, partitions_with, process_symptom, records_wait};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::observe::{BrokerView, ClusterView, ConsumerView, GroupView, LagTrend};
use partitura_engine::sim::ProcessState;
use partitura_engine::trace::{GroupHistory, SpanEnd};

/// The longest normal time for which a partition has no owner while it moves to another consumer.
const HANDOVER_US: Micros = 500_000;
/// The longest normal duration of a rebalance among live members. Each learns of it with its next heartbeat.
const REBALANCE_US: Micros = 6_000_000;
/// The longest normal duration of a rebalance with KIP-848. Each step waits for a heartbeat, and heartbeats are less
/// frequent.
const RECONCILE_US: Micros = 16_000_000;

/// Adds the symptoms of the shown group and its consumers to `list`.
pub(super) fn find(observed: &Observed, list: &mut Vec<Symptom>) {
    let view = observed.view;
    let group = observed.focus.group();
    if observed.focus.is_sink_down() {
        let sentence = "the service that the consumers call is down";
        list.push(Symptom::new(SymptomKind::SinkDown, Severity::Fault, sentence).in_group());
    }
    // The groups that read the application's retry topics and DLQ count as its own.
    let roles = group.side_roles().into_iter();
    let side_groups: Vec<String> = roles.map(|role| group.name_for(role)).collect();
    let own = view.groups.iter();
    for group in own.filter(|group| group.id == view.group.id || side_groups.contains(&group.id)) {
        let members = view.consumers.iter().filter(|consumer| *consumer.group == *group.id);
        list.extend(members.filter_map(|consumer| consumer_down(observed, group, consumer)));
    }
    list.extend(group_stuck(observed));
    list.extend(no_coordinator(observed));
    list.extend(no_owner(observed));
    lags(observed, list);
}

/// Returns the number of records in these partitions that the group has not processed.
fn unprocessed(observed: &Observed, partitions: &[u16]) -> u64 {
    let known = partitions.iter();
    let known = known.filter_map(|index| observed.view.partitions.get(usize::from(*index)));
    known.map(|partition| partition.progress.waiting).sum()
}

/// Returns the symptom of a consumer that is down or hangs, as long as it is still a member of `group`.
fn consumer_down(observed: &Observed, group: &GroupView, consumer: &ConsumerView) -> Option<Symptom> {
    let hangs = consumer.stalled.then_some((Severity::Fault, "hangs"));
    let (severity, state) = process_symptom(consumer.process).or(hangs)?;
    let mut members = group.member_list.iter();
    // Once the coordinator has removed the consumer, other members have its partitions.
    let member = members.find(|member| member.consumer == consumer.node.number())?;
    // Only a clean stop or a removal is a warning. That consumer's request to leave the group is still in flight.
    if severity == Severity::Warning && observed.view.now_us < consumer.process_since_us + HANDOVER_US {
        return None;
    }
    let mut sentence = format!("{} {state}", observed.name(consumer.node));
    if group.id != observed.view.group.id {
        // The consumer reads a retry topic or the DLQ, so no partition of the main topic waits for it.
        sentence += &format!(": it belongs to {}", group.id);
        return Some(Symptom::new(SymptomKind::ConsumerDown, severity, &sentence).at_nodes([consumer.node]));
    }
    if !member.assigned.is_empty() {
        sentence += &format!(": {}", partitions_with(&member.assigned, "waits", "wait"));
    }
    let symptom = Symptom::new(SymptomKind::ConsumerDown, severity, &sentence).at_nodes([consumer.node]);
    let size = unprocessed(observed, &member.assigned);
    Some(symptom.in_partitions(member.assigned.iter().copied()).with_size(size))
}

fn group_stuck(observed: &Observed) -> Option<Symptom> {
    let last = observed.focus.history()?.rebalances().next_back()?;
    let lasts_us = observed.view.now_us.saturating_sub(last.from_us);
    let usual_us = match observed.view.group.protocol {
        "consumer" => RECONCILE_US,
        _ => REBALANCE_US + observed.focus.setup().broker.groups.initial_rebalance_delay_us,
    };
    if last.until_us.is_some() || lasts_us < usual_us {
        return None;
    }
    let sentence = format!("the group has been rebalancing for {} s", lasts_us / 1_000_000);
    Some(Symptom::new(SymptomKind::GroupStuck, Severity::Fault, &sentence).in_group())
}

fn no_coordinator(observed: &Observed) -> Option<Symptom> {
    let view = observed.view;
    let has_failed = |broker: &BrokerView| matches!(process_symptom(broker.process), Some((Severity::Fault, _)));
    let is_frozen = |broker: &BrokerView| Some(broker.id) == view.group.coordinator && has_failed(broker);
    // Unless a broker has failed, a missing coordinator only means that the group is moving to another broker.
    let is_gone = view.group.coordinator.is_none() && view.brokers.iter().any(has_failed);
    let is_unavailable = is_gone || view.brokers.iter().any(is_frozen);
    if view.group.rebalances == 0 || !is_unavailable {
        return None;
    }
    let sentence = "the group has no coordinator, and cannot commit";
    Some(Symptom::new(SymptomKind::NoCoordinator, Severity::Warning, sentence).in_group())
}

/// Whether a KIP-848 group is starting with the run. Its first member gets all partitions, and passes most of them on.
fn is_forming(observed: &Observed) -> bool {
    let view = observed.view;
    let history = observed.focus.history();
    view.group.protocol == "consumer" && view.now_us < RECONCILE_US && history.is_some_and(GroupHistory::is_rebalancing)
}

/// Returns a symptom if partitions have been without a consumer for longer than a handover takes. It becomes a fault
/// once they have waited for longer than a normal rebalance.
fn no_owner(observed: &Observed) -> Option<Symptom> {
    let view = observed.view;
    let topic = observed.focus.topic_id()?;
    // When each partition lost its last owner. A partition that never had one does not count, because the group is
    // still starting.
    let mut freed_us: Vec<Option<Micros>> = vec![None; view.partitions.len()];
    let history = observed.focus.history()?;
    let is_forming = is_forming(observed);
    // A span is a time in which one member owned a partition. A partition's last span decides.
    for span in history.spans().filter(|span| span.partition.topic == topic) {
        if let Some(freed_us) = freed_us.get_mut(usize::from(span.partition.index)) {
            // The first member of a group that is forming gets all partitions, and passes most of them on.
            let is_passed_on = span.end == SpanEnd::Revoked && is_forming;
            *freed_us = (span.end != SpanEnd::Open && !is_passed_on).then_some(span.until_us);
        }
    }

    let free = (0..)
        .zip(freed_us)
        .filter_map(|(index, at)| Some((index, view.now_us.saturating_sub(at?))));
    // A short gap is a normal handover. A member that a cut-off coordinator has removed may still be reading.
    let free = free.filter(|(index, us)| *us >= HANDOVER_US && !is_still_read(view, *index));
    let (partitions, lasted): (Vec<u16>, Vec<Micros>) = free.unzip();
    let longest_us = lasted.into_iter().max()?;

    let records = unprocessed(observed, &partitions);
    let runs = |consumer: &ConsumerView| *consumer.group == *view.group.id && consumer.process == ProcessState::Running;
    let has_running_consumer = view.consumers.iter().any(runs);
    // A group with no running consumers and no unprocessed records is not a problem.
    if records == 0 && !has_running_consumer {
        return None;
    }

    let severity = if longest_us >= REBALANCE_US {
        Severity::Fault
    } else {
        Severity::Warning
    };
    let mut sentence = if has_running_consumer {
        partitions_with(&partitions, "has no consumer", "have no consumer")
    } else {
        "No consumer is running".to_owned()
    };
    if records > 0 {
        sentence += &format!(": {}", records_wait(records));
    }
    let symptom = Symptom::new(SymptomKind::NoOwner, severity, &sentence);
    Some(symptom.in_partitions(partitions).in_group().with_size(records))
}

/// Whether a running consumer has the partition, and the coordinator agrees. A coordinator that is cut off removes
/// members, too, but its successor knows nothing of that.
fn is_still_read(view: &ClusterView, index: u16) -> bool {
    let is_member = |consumer: &ConsumerView| {
        let mut members = view.group.member_list.iter();
        members.any(|member| member.consumer == consumer.node.number())
    };
    view.consumers.iter().any(|consumer| {
        let has_it = consumer.owned.iter().any(|owned| owned.partition == index);
        has_it && consumer.process == ProcessState::Running && is_member(consumer)
    })
}

/// Adds a symptom for each partition with a lasting lag, which says whether the lag grows, stays or drains.
fn lags(observed: &Observed, list: &mut Vec<Symptom>) {
    if observed.focus.is_unused_group() {
        return;
    }
    for progress in observed
        .view
        .group
        .partitions
        .iter()
        .filter(|progress| progress.has_started())
    {
        let index = progress.partition;
        let records = progress.waiting;
        let owner = progress.owner.map(NodeId::Consumer);
        let (kind, severity, verb) = match progress.rates.trend {
            None => continue,
            Some(LagTrend::Grows) => (SymptomKind::LagGrows, Severity::Fault, "falls behind"),
            Some(LagTrend::Stays) => (SymptomKind::LagStays, Severity::Warning, "stays behind"),
            Some(LagTrend::Drains) => (SymptomKind::LagDrains, Severity::Warning, "catches up"),
        };
        // While a new group hands out its partitions for the first time, a lag is expected.
        if owner.is_none() && is_forming(observed) {
            continue;
        }
        let mut sentence = format!("P{index} {verb}: {}", records_wait(records));
        if let Some(owner) = owner {
            sentence += &format!(" for {}", observed.name(owner));
        }
        let symptom = Symptom::new(kind, severity, &sentence);
        list.push(symptom.in_partitions([index]).at_nodes(owner).with_size(records));
    }
}
