//! The state of each consumer, as its card shows it.

use crate::drawing::{ConsumerLook, Sheet};
use crate::process::ProcessStatus;
use crate::rates::utilization;
use crate::real_clients::{SHORT_NAME, client_name};
use crate::views::flow::{Flow, Group};
use partitura_draw::symbols::ConsumerStatus;
use partitura_engine::apps::consumer_app::WorkerTask;
use partitura_engine::base::NodeId;
use partitura_engine::observe::{ConsumerView, ShareMemberView};
use partitura_format::seconds_down;
use partitura_lesson::Detail;
use partitura_run::derived::symptom::{Severity, SymptomKind};

/// Below this utilization, a consumer is not the cause of its lag.
const NEARLY_SATURATED: f64 = 0.9;
/// The poll timer appears once less than this share of it is left.
const TIMER_SHOWN_BELOW: f64 = 0.8;

/// A timeout that is running down.
struct Countdown {
    /// The fraction that is left, from 0 to 1.
    share_left: f64,
    /// The variants of a note that says when it ends, the longest first.
    notes: Vec<String>,
}

/// A consumer, or all consumers that have no card of their own.
pub(super) struct Member {
    pub(super) look: ConsumerLook,
    /// The index of its group among those of the picture.
    pub(super) group: usize,
    /// The partitions that are assigned to it. One that has crashed or hangs keeps them until the coordinator removes
    /// it.
    pub(super) partitions: Vec<u16>,
    /// The fraction that is left of the session timeout if the consumer is down, or of `max.poll.interval.ms` if it is
    /// slow.
    pub(super) timeout: Option<f64>,
    /// The record of each worker. Empty without workers, and while the consumer is not running.
    pub(super) workers: Vec<Option<WorkerTask>>,
}

impl Member {
    pub(super) fn new(look: ConsumerLook, group: usize) -> Self {
        Self {
            look,
            group,
            partitions: Vec::new(),
            timeout: None,
            workers: Vec::new(),
        }
    }
}

/// Returns the members of all groups in the picture, group after group.
pub(super) fn members(sheet: &Sheet, flow: &Flow) -> Vec<Member> {
    if let Some(group) = &flow.share_group {
        return group.members.iter().map(|member| share_member(flow, member)).collect();
    }

    let mut members = Vec::new();
    for (index, group) in flow.groups.iter().enumerate() {
        let name = group.focus.group().name();
        for consumer in group.view.consumers.iter().filter(|consumer| *consumer.group == *name) {
            let mut member = member(sheet, flow, group, index, consumer);
            // With several groups, and in a close-up, a card is named after its group rather than by its number.
            if flow.groups.len() > 1 || flow.is_close_up {
                member.look = member.look.named_after(name);
            }
            members.push(member);
        }
    }

    // All cards show their utilization as a number if the picture shows the load, or if any consumer cannot keep up.
    let is_saturated = |member: &Member| member.look.busy >= Some(NEARLY_SATURATED);
    let shows_busy = sheet.style.details.has(Detail::Load) || members.iter().any(is_saturated);
    members
        .iter_mut()
        .for_each(|member| member.look.shows_busy = shows_busy);
    members
}

/// Returns the state of `consumer`, whose `group` has the position `group_index` among those of the picture.
fn member(sheet: &Sheet, flow: &Flow, group: &Group, group_index: usize, consumer: &ConsumerView) -> Member {
    let node = consumer.node;
    let has_partitions = !consumer.owned.is_empty() || consumer.owned_elsewhere > 0;
    let mut look = ConsumerLook::new(Some(node), ProcessStatus::from_consumer(consumer), has_partitions);
    let status = look.consumer_status();
    let is_working = status == ConsumerStatus::Works;
    look.name = consumer
        .client_id
        .as_ref()
        .map(|id| client_name(&sheet.focus, id, SHORT_NAME));
    if is_working && !flow.is_close_up {
        look.busy = utilization(group.focus, node.number());
    }

    let symptom = flow.symptoms.of_node(node);
    // `is_service_down` is about the service that the first group's application calls. A step about the service shows
    // each failure when it happens.
    let is_about_service = sheet.style.details.is_chosen(Detail::Service);
    let is_failing = is_working && flow.traffic.is_service_down && group_index == 0 && !is_about_service;
    // A consumer with time to spare is not the cause of its lag, so it only gets a warning.
    let has_spare_time = look.busy.is_some_and(|busy| busy < NEARLY_SATURATED);
    look.severity = match symptom {
        Some(symptom) if symptom.kind == SymptomKind::LagGrows && has_spare_time => Some(Severity::Warning),
        Some(symptom) => Some(symptom.severity),
        None => is_failing.then_some(Severity::Warning),
    };

    // The coordinator's entry for the consumer. It outlasts a crash, until the session has expired.
    let mut member_list = group.view.group.member_list.iter();
    let membership = member_list.find(|member| member.consumer == node.number());
    // The countdown until the consumer loses its place: its poll deadline while it runs, and else its session.
    let timeout = match membership {
        None => None,
        Some(_) if look.status.runs() => poll_interval(sheet, flow, group, consumer),
        Some(_) => session(sheet, group, node),
    };
    // It still processes a record, but the group has gone on without it.
    let is_thrown_out = consumer.busy && membership.is_none() && group.view.group.members > 0;
    let is_blocked = symptom.is_some_and(|symptom| symptom.kind == SymptomKind::PartitionBlocked);
    // The note on the card says the first thing that applies.
    look.notes = if status == ConsumerStatus::Crashed && sheet.style.hides_results {
        // The time left could give away the answer to the lesson's open question.
        Vec::new()
    } else if let Some(timeout) = &timeout {
        timeout.notes.clone()
    } else if is_thrown_out && (is_working || status == ConsumerStatus::Waits) {
        vec!["thrown out".to_owned()]
    } else if is_failing {
        vec!["fails".to_owned()]
    } else if is_working && is_blocked {
        vec!["blocked".to_owned()]
    } else {
        Vec::new()
    };

    Member {
        partitions: match status {
            ConsumerStatus::Works => consumer.owned.iter().map(|owned| owned.partition).collect(),
            // Such a consumer keeps its partitions until the coordinator removes it from the group.
            ConsumerStatus::Crashed | ConsumerStatus::Hangs => {
                membership.map_or_else(Vec::new, |member| member.assigned.clone())
            }
            ConsumerStatus::Spare | ConsumerStatus::Waits | ConsumerStatus::Closed => Vec::new(),
        },
        timeout: timeout.map(|timeout| timeout.share_left),
        workers: if is_working {
            consumer.workers.clone()
        } else {
            Vec::new()
        },
        ..Member::new(look, group_index)
    }
}

/// Returns the countdown to `event`, for a timeout of `whole_us` of which `left_us` remain.
fn countdown(event: &str, left_us: u64, whole_us: u64) -> Countdown {
    let left = seconds_down(left_us);
    Countdown {
        share_left: left_us as f64 / whole_us.max(1) as f64,
        notes: vec![format!("{event} in {left}"), left],
    }
}

/// Returns what is left of the consumer's session; `None` if it has none, or if that has expired.
fn session(sheet: &Sheet, group: &Group, node: NodeId) -> Option<Countdown> {
    let (_, state) = sheet.focus.group_named(&group.view.group.id)?;
    let session = state.session_of(node)?;
    Some(countdown(
        "out",
        session.end.checked_sub(sheet.now)?,
        session.end - session.start,
    ))
}

/// Returns what is left of the consumer's processing deadline: `max.poll.interval.ms`, or the session timeout if it
/// heartbeats between records. `None` unless it is busy, has no workers and has used a fifth of the time.
fn poll_interval(sheet: &Sheet, flow: &Flow, group: &Group, consumer: &ConsumerView) -> Option<Countdown> {
    let config = &group.focus.group().consumer;
    let limit = if config.heartbeats_between_records {
        session(sheet, group, consumer.node)?
    } else if config.has_poll_limit {
        let whole_us = config.max_poll_interval_us;
        let left_us = (flow.traffic.work.polled_us(consumer.node) + whole_us).checked_sub(sheet.now)?;
        countdown("poll", left_us, whole_us)
    } else {
        return None;
    };
    (consumer.busy && consumer.workers.is_empty() && limit.share_left < TIMER_SHOWN_BELOW).then_some(limit)
}

/// Returns the state of a member of the share group, which is the only group in its picture.
fn share_member(flow: &Flow, member: &ShareMemberView) -> Member {
    let status = if member.closed {
        ProcessStatus::Closed
    } else {
        member.process.into()
    };
    let has_partitions = !member.partitions.is_empty();
    let group_index = 0;
    // `holds` counts the records that the member has acquired.
    let holds = (member.holds > 0 && status.runs()).then(|| format!("holds {}", member.holds));
    let look = ConsumerLook {
        name: Some(format!("member {}", member.node.number())),
        notes: Vec::from_iter(holds),
        severity: flow.symptoms.of_node(member.node).map(|symptom| symptom.severity),
        ..ConsumerLook::new(Some(member.node), status, has_partitions)
    };
    Member {
        // A consumer that the coordinator no longer counts as a member has no partitions.
        partitions: if member.is_member {
            member.partitions.clone()
        } else {
            Vec::new()
        },
        ..Member::new(look, group_index)
    }
}
