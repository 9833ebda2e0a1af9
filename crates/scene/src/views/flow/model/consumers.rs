//! The consumers in the model: their utilisation, their last processed records, and the partitions that they read.

use super::{FlowHighlights, FlowLane, FlowOutput, ModelInputs};
use crate::process::ProcessStatus;
use crate::real_clients::{SHORT_NAME, client_name, consumer_name};
use crate::target::Target;
use crate::views::flow::columns::Columns;
use crate::views::flow::record::{FlowRecord, Station};
use crate::worst_first::sort_by_cached_key;
use partitura_draw::RecordLook;
use partitura_draw::symbols::{ConsumerStatus, Pile};
use partitura_engine::apps::consumer_app::{ConsumerApp, WorkerTask};
use partitura_engine::base::NodeId;
use partitura_engine::observe::{ConsumerView, ShareMemberView};
use partitura_format::seconds_down;
use partitura_run::projections::traffic::{HandledRecord, Handler, HandlingOutcome};

use partitura_run::symptom::{Severity, SymptomKind};

// Thresholds of utilisation.
const CLEARLY_WORKING: f64 = 0.3;
const NEARLY_SATURATED: f64 = 0.9;

/// The poll timer appears once less than this share of it is left.
const TIMER_SHOWN_BELOW: f64 = 0.8;

/// A consumer, or all consumers that have no card of their own.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct FlowConsumer {
    /// The consumer's node; `None` for the card shared by all other consumers.
    pub(in crate::views::flow) node: Option<NodeId>,
    pub(in crate::views::flow) name: String,
    pub(in crate::views::flow) mood: ConsumerStatus,
    /// A label for the consumer's state; `None` while it works normally.
    pub(in crate::views::flow) notice: Option<String>,
    pub(in crate::views::flow) severity: Option<Severity>,
    /// The consumer's utilisation, from 0 to 1; `None` if processing takes no time or the consumer is not working.
    pub(in crate::views::flow) busy: Option<f64>,
    /// The timeout that is running out, as the fraction left and a label: the session timeout if the consumer is down,
    /// or `max.poll.interval.ms` if it is slow.
    pub(in crate::views::flow) timeout: Option<(f64, String)>,
    /// The records that the consumer has handled, the newest first. With workers, the records that they are processing.
    pub(in crate::views::flow) records: Vec<FlowRecord>,
    /// Whether each worker is processing a record. Empty without workers, and while the consumer is not running.
    pub(in crate::views::flow) workers: Vec<bool>,
}

/// A line from the lane of a partition to a consumer that it is assigned to.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(in crate::views::flow) struct FlowLink {
    pub(in crate::views::flow) partition: u16,
    pub(in crate::views::flow) node: NodeId,
    /// The throughput in records per second.
    pub(in crate::views::flow) per_s: f64,
    /// Whether the partition is still assigned to the consumer, although the consumer has stopped reading.
    pub(in crate::views::flow) is_broken: bool,
}

pub(super) fn group_notice(moment: &ModelInputs) -> Option<&'static str> {
    let history = moment.world.history()?;
    history.is_rebalancing().then_some("rebalances")
}

pub(super) fn consumers(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    lanes: &[FlowLane],
    columns: &Columns,
    tail: Option<&FlowOutput>,
) -> (Vec<FlowConsumer>, Vec<FlowLink>) {
    let mut all: Vec<(FlowConsumer, Vec<FlowLink>)> = match moment.shared {
        Some(group) => group.members.iter().map(|one| member(moment, one)).collect(),
        None => {
            let members = moment
                .view
                .consumers
                .iter()
                .filter(|one| *one.group == *moment.view.group.id);
            members.map(|one| consumer(moment, highlights, one, lanes)).collect()
        }
    };

    // If not all fit, keep those that the lesson points at or that read a visible lane.
    let lane_of = |link: &FlowLink| lanes.iter().position(|lane| lane.partition == Some(link.partition));
    let mut rest = Vec::new();
    let has_all_lanes = lanes.iter().all(|lane| lane.partition.is_some());
    if all.len() > columns.max_lanes || !has_all_lanes {
        let targets = &moment.request.shown.pointed.targets;
        sort_by_cached_key(&mut all, |(consumer, links)| {
            let is_pointed = consumer
                .node
                .is_some_and(|node| targets.contains(&Target::Consumer(node.number())));
            let first_lane = links.iter().filter_map(lane_of).min();
            let is_needed = is_pointed || first_lane.is_some();
            (
                !is_needed,
                first_lane.unwrap_or(usize::MAX),
                consumer.severity.is_none(),
                consumer.node,
            )
        });
        if all.len() > columns.max_lanes {
            rest = all.split_off(columns.max_lanes - 1);
        }
    }

    let links = all
        .iter()
        .flat_map(|(_, links)| links)
        .filter(|link| lane_of(link).is_some());
    let links: Vec<FlowLink> = links.copied().collect();
    let mut consumers: Vec<FlowConsumer> = all.into_iter().map(|(consumer, _)| consumer).collect();
    for consumer in &mut consumers {
        if let Some(node) = consumer.node
            && consumer.workers.is_empty()
        {
            consumer.records = last_handled(moment, Handler::Node(node), tail)
                .map(|record| handled(highlights, record, Station::Consumer(node)))
                .collect();
        }
    }
    if !rest.is_empty() {
        let rest: Vec<_> = rest.into_iter().map(|(consumer, _)| consumer).collect();
        consumers.push(summary(&rest));
    }
    (consumers, links)
}

/// Returns one card for all consumers that have none of their own.
fn summary(rest: &[FlowConsumer]) -> FlowConsumer {
    let spare = rest
        .iter()
        .filter(|consumer| consumer.mood == ConsumerStatus::Spare)
        .count();
    FlowConsumer {
        node: None,
        name: format!("{} more", rest.len()),
        mood: if spare == rest.len() {
            ConsumerStatus::Spare
        } else {
            ConsumerStatus::Works
        },
        notice: (spare > 0).then(|| format!("{spare} spare")),
        severity: rest.iter().filter_map(|consumer| consumer.severity).min(),
        busy: rest.iter().filter_map(|consumer| consumer.busy).max_by(f64::total_cmp),
        timeout: None,
        records: Vec::new(),
        workers: Vec::new(),
    }
}

/// Returns the last records of a handler that have no tile elsewhere: in the output, or as a duplicate in a retry topic
/// or the DLQ.
pub(super) fn last_handled<'a>(
    moment: &'a ModelInputs,
    handler: Handler,
    tail: Option<&'a FlowOutput>,
) -> impl Iterator<Item = &'a HandledRecord> {
    let last = moment.traffic.work.last(handler);
    last.filter(move |record| {
        tail.is_none_or(|tail| !tail.lists(record.id)) && !moment.detours.contains_key(&record.id)
    })
}

pub(super) fn handled(highlights: &FlowHighlights, record: &HandledRecord, station: Station) -> FlowRecord {
    let mut shown = highlights.record(record.id, record.partition, station, record.sent_us);
    shown.look = match record.outcome {
        HandlingOutcome::Done => RecordLook::Plain,
        HandlingOutcome::Again => RecordLook::Again,
        // With many records, these symbols would only flicker.
        HandlingOutcome::Late
            if shown.title.is_none() && (shown.is_quiet || !highlights.is_slow || !highlights.shows_order) =>
        {
            RecordLook::Plain
        }
        HandlingOutcome::Late => RecordLook::Late,
        HandlingOutcome::Skipped => RecordLook::Skipped,
    };
    shown
}

fn consumer(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    consumer: &ConsumerView,
    lanes: &[FlowLane],
) -> (FlowConsumer, Vec<FlowLink>) {
    let node = consumer.node;
    let status = ProcessStatus::from_consumer(consumer);
    let mood = status.mood(!consumer.owned.is_empty() || consumer.owned_elsewhere > 0);
    let links = links(moment, consumer, mood);

    let symptom = moment.symptoms.of_node(node);
    let is_member = moment
        .view
        .group
        .member_list
        .iter()
        .any(|member| member.consumer == node.number());
    let is_failing = mood == ConsumerStatus::Works && moment.traffic.is_service_down;
    let busy = utilisation(moment, consumer, lanes, &links);

    let workers = if mood == ConsumerStatus::Works {
        &consumer.workers[..]
    } else {
        &[]
    };
    let in_hand = |task: &WorkerTask| {
        let id = (task.subject, task.sequence);
        let mut record = highlights.record(id, task.partition.index, Station::Consumer(node), task.sent_us);
        record.look = if task.has_failed {
            RecordLook::Failed
        } else {
            RecordLook::Plain
        };
        record
    };

    let real_name = (consumer.client_id.as_ref()).map(|id| client_name(&moment.world, id, SHORT_NAME));
    let shown = FlowConsumer {
        node: Some(node),
        name: consumer_name(real_name, node),
        mood,
        notice: match mood {
            ConsumerStatus::Works | ConsumerStatus::Waits
                if consumer.busy && !is_member && moment.view.group.members > 0 =>
            {
                Some("thrown out".to_owned())
            }
            ConsumerStatus::Works if is_failing => Some("fails".to_owned()),
            ConsumerStatus::Spare => Some("no partition".to_owned()),
            ConsumerStatus::Waits => Some("waits".to_owned()),
            ConsumerStatus::Works if symptom.is_some_and(|symptom| symptom.kind == SymptomKind::PartitionBlocked) => {
                Some("blocked".to_owned())
            }
            _ => status.short_notice(),
        },
        severity: match symptom {
            // The consumer has spare capacity, so it is not the cause of the lag.
            Some(symptom)
                if symptom.kind == SymptomKind::LagGrows && busy.is_some_and(|busy| busy < NEARLY_SATURATED) =>
            {
                Some(Severity::Warning)
            }
            Some(symptom) => Some(symptom.severity),
            None => is_failing.then_some(Severity::Warning),
        },
        busy: if mood == ConsumerStatus::Works { busy } else { None },
        timeout: if !is_member {
            None
        } else if status.runs() {
            poll_interval(moment, consumer)
        } else {
            session(moment, node)
        },
        records: workers.iter().flatten().map(in_hand).collect(),
        workers: workers.iter().map(Option::is_some).collect(),
    };
    (shown, links)
}

/// Returns a consumer's links. One that has crashed or hangs keeps broken links until the coordinator removes it.
fn links(moment: &ModelInputs, consumer: &ConsumerView, mood: ConsumerStatus) -> Vec<FlowLink> {
    let node = consumer.node;
    let work = &moment.traffic.work;
    let link = |partition, is_broken: bool| FlowLink {
        partition,
        node,
        per_s: if is_broken {
            0.0
        } else {
            work.out_per_s(partition, moment.now)
        },
        is_broken,
    };

    match mood {
        ConsumerStatus::Works => consumer
            .owned
            .iter()
            .map(|owned| link(owned.partition, false))
            .collect(),
        ConsumerStatus::Crashed | ConsumerStatus::Hangs => {
            let members = moment.view.group.member_list.iter();
            let assigned = members.filter(|member| member.consumer == node.number());
            assigned
                .flat_map(|member| &member.assigned)
                .map(|partition| link(*partition, true))
                .collect()
        }
        ConsumerStatus::Spare | ConsumerStatus::Waits | ConsumerStatus::Closed => Vec::new(),
    }
}

/// Returns the share of its time that a consumer spends processing, or `None` if processing takes no time.
fn utilisation(moment: &ModelInputs, consumer: &ConsumerView, lanes: &[FlowLane], links: &[FlowLink]) -> Option<f64> {
    const LONG_BACKLOG_US: u64 = 400_000;
    let node = consumer.node;
    let work = &moment.traffic.work;
    let each_us = moment.world.consumer_app(node.number()).map(ConsumerApp::processing_us);
    let each_us = each_us.filter(|us| *us > 0)?;
    let busy = work.per_s(Handler::Node(node), moment.now) * each_us as f64 / 1e6;
    if !consumer.workers.is_empty() {
        return Some((busy / consumer.workers.len() as f64).min(1.0));
    }

    // The measured rate lags behind changes. A consumer that works through a long backlog is fully busy.
    let is_behind = |lane: &FlowLane| {
        lane.late_us > LONG_BACKLOG_US
            && lane.waiting > Pile::MAX_TILES
            && links.iter().any(|link| Some(link.partition) == lane.partition)
    };
    let is_saturated = consumer.busy && busy > CLEARLY_WORKING && lanes.iter().any(is_behind);
    Some(if is_saturated { 1.0 } else { busy.min(1.0) })
}

fn session(moment: &ModelInputs, node: NodeId) -> Option<(f64, String)> {
    let session = moment.world.group_named(&moment.view.group.id)?.1.session_of(node)?;
    let left_us = session.end.checked_sub(moment.now)?;
    Some((
        left_us as f64 / (session.end - session.start).max(1) as f64,
        format!("out in {}", seconds_down(left_us)),
    ))
}

/// Returns the fraction left of the consumer's processing deadline (`max.poll.interval.ms`, or the session timeout if
/// it heartbeats between records), and a label. `None` unless it is busy, has no workers and has used a fifth of the
/// time.
fn poll_interval(moment: &ModelInputs, consumer: &ConsumerView) -> Option<(f64, String)> {
    let config = &moment.world.group().consumer;
    let limit = if config.heartbeats_between_records {
        session(moment, consumer.node)
    } else if !config.has_poll_limit {
        None
    } else {
        let whole_us = config.max_poll_interval_us;
        let left_us = (moment.traffic.work.polled_us(consumer.node) + whole_us).checked_sub(moment.now)?;
        Some((
            left_us as f64 / whole_us as f64,
            format!("poll in {}", seconds_down(left_us)),
        ))
    };
    limit.filter(|(left, _)| consumer.busy && consumer.workers.is_empty() && *left < TIMER_SHOWN_BELOW)
}

fn member(moment: &ModelInputs, member: &ShareMemberView) -> (FlowConsumer, Vec<FlowLink>) {
    let status = if member.closed {
        ProcessStatus::Closed
    } else {
        member.process.into()
    };
    let mood = status.mood(!member.partitions.is_empty());

    let per_s = moment.traffic.work.per_s(Handler::Node(member.node), moment.now);
    let link = |partition: &u16| FlowLink {
        partition: *partition,
        node: member.node,
        per_s: if mood == ConsumerStatus::Works {
            per_s / member.partitions.len() as f64
        } else {
            0.0
        },
        is_broken: mood != ConsumerStatus::Works,
    };
    let assigned = if member.is_member { &member.partitions[..] } else { &[] };

    let shown = FlowConsumer {
        node: Some(member.node),
        name: format!("member {}", member.node.number()),
        mood,
        notice: status
            .short_notice()
            .or_else(|| (member.holds > 0).then(|| format!("holds {}", member.holds))),
        severity: moment.symptoms.of_node(member.node).map(|symptom| symptom.severity),
        busy: None,
        timeout: None,
        records: Vec::new(),
        workers: Vec::new(),
    };
    (shown, assigned.iter().map(link).collect())
}
