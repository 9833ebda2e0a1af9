//! Text descriptions of the picture, for screen readers and tooltips.

use super::model::{FlowConsumer, FlowLane, FlowModel, FlowOutput, FlowSource, SideLane};
use super::record::{FlowRecord, FlowRecordId, Station};
use crate::rates::rate_text;
use partitura_draw::RecordLook;
use partitura_format::{counted, grouped, percent_rounded, time_exact};

/// Describes the whole picture in a few sentences. The page prepends the symptoms.
pub(super) fn describe(model: &FlowModel) -> String {
    let mut sentences = Vec::new();
    let partitions = counted(model.partitions.into(), "partition");
    let kind = if model.is_shared { "share group" } else { "group" };
    sentences.push(format!(
        "Records flow through {partitions} of {} to the {kind} {}.",
        model.topic, model.group_name
    ));
    sentences.extend(busiest_key(model));

    for typed in &model.typed {
        sentences.push(format!("The key {} goes to P{}.", typed.text, typed.record.partition));
    }
    let moved = model
        .sources
        .iter()
        .filter(|source| source.bands.iter().any(|band| band.moved_from.is_some()));
    let moved: Vec<&str> = moved.map(|source| &*source.name).collect();
    if !moved.is_empty() {
        sentences.push(format!(
            "These keys have moved to another partition: {}.",
            moved.join(", ")
        ));
    }

    let slowest = model.lanes.iter().max_by_key(|lane| lane.waiting);
    sentences.push(match slowest {
        Some(lane) if lane.waiting > 0 => format!(
            "The highest lag is in {}: {}.",
            lane_name(lane),
            counted(lane.waiting, "record")
        ),
        _ => "No record waits for a consumer.".to_owned(),
    });
    let side_lanes = model.side_lanes.iter().filter(|lane| lane.waiting > 0);
    sentences.extend(side_lanes.map(|lane| side_lane_text(lane) + "."));
    sentences.extend(output_text(model));
    sentences.join(" ")
}

fn busiest_key(model: &FlowModel) -> Option<String> {
    let rate = |source: &&FlowSource| source.bands.iter().map(|band| band.per_s).sum::<f64>();
    let keys = model.sources.iter().filter(|source| source.subject.is_some());
    let source = keys
        .max_by(|a, b| rate(a).total_cmp(&rate(b)))
        .filter(|source| rate(source) > 0.0)?;

    let mut lanes: Vec<usize> = source.bands.iter().map(|band| band.lane).collect();
    lanes.dedup();
    let to = match lanes[..] {
        [only] => lane_name(&model.lanes[only]),
        _ => counted(lanes.len() as u64, "partition"),
    };
    Some(format!(
        "The busiest key is {}: {} go to {to}.",
        source.name,
        rate_text(rate(&source))
    ))
}

fn output_text(model: &FlowModel) -> Option<String> {
    Some(match model.tail.as_ref()? {
        FlowOutput::Sum(sum) if sum.sent.is_some() => {
            let counts = counted(sum.counts.len() as u64, "consumer");
            format!(
                "The counts of {counts} for {} add up to {}.",
                sum.name,
                grouped(sum.total)
            )
        }
        FlowOutput::Database(database) => format!(
            "The database has stored {} records, {} of them twice. It has ignored {} duplicates.",
            grouped(database.effects.applied),
            grouped(database.effects.repeated),
            grouped(database.effects.ignored)
        ),
        FlowOutput::Service { is_down: true } => "The service that they call is down.".to_owned(),
        FlowOutput::Order(records) if !records.is_empty() => {
            let names: Vec<String> = records.iter().map(|record| record_name(record, model)).collect();
            format!("Read in this order: {}.", names.join("; "))
        }
        _ => return None,
    })
}

fn lane_name(lane: &FlowLane) -> String {
    lane.partition.map_or_else(
        || counted(lane.count as u64, "other partition"),
        |index| format!("P{index}"),
    )
}

fn record_name(record: &FlowRecord, model: &FlowModel) -> String {
    match (&record.title, record.id) {
        (Some(title), _) => title.text.clone(),
        (None, FlowRecordId::Record(id)) => model.highlights.name(id).label(),
        (None, FlowRecordId::Typed(..)) => "your key".to_owned(),
    }
}

pub(super) fn lane_text(lane: &FlowLane, per_s: f64) -> String {
    let qualifier = if lane.partition.is_none() { "at most " } else { "" };
    let mut text = format!(
        "{}: {} come, {qualifier}{} waiting",
        lane_name(lane),
        rate_text(per_s),
        grouped(lane.waiting)
    );
    match lane.uncommitted {
        Some(records @ 1..) => text += &format!(", {} processed but not committed", grouped(records.unsigned_abs())),
        Some(records @ ..=-1) => text += &format!(", {} committed but not processed", grouped(records.unsigned_abs())),
        _ => {}
    }
    for symptom in [&lane.write_symptom, &lane.read_symptom, &lane.replica_symptom]
        .into_iter()
        .flatten()
    {
        text += &format!(". {}", symptom.sentence);
    }
    text
}

pub(super) fn consumer_text(consumer: &FlowConsumer, model: &FlowModel) -> String {
    let links = model.links.iter().filter(|link| Some(link.node) == consumer.node);
    let lanes: Vec<String> = links.map(|link| format!("P{}", link.partition)).collect();
    let mut parts: Vec<String> = consumer.notice.iter().cloned().collect();
    parts.extend((!lanes.is_empty()).then(|| format!("has {}", lanes.join(", "))));
    parts.extend(
        consumer
            .busy
            .map(|busy| percent_rounded((1_000.0 * busy) as u64) + " busy"),
    );
    let at_work = consumer.workers.iter().filter(|is_busy| **is_busy).count();
    parts.extend(
        (!consumer.workers.is_empty())
            .then(|| format!("{at_work} of {} workers have a record", consumer.workers.len())),
    );
    format!("{}: {}", consumer.name, parts.join(", "))
}

pub(super) fn side_lane_text(lane: &SideLane) -> String {
    match lane.tier {
        Some((_, delay_us)) => format!(
            "{} holds {} for {} each",
            lane.topic,
            counted(lane.waiting, "record"),
            time_exact(delay_us)
        ),
        None => format!("{} has {}", lane.topic, counted(lane.waiting, "dead letter")),
    }
}

pub(super) fn station_text(record: &FlowRecord) -> String {
    let partition = record.partition;
    match (record.station, record.look) {
        (Station::Source | Station::Producer, _) => format!("on its way to P{partition}"),
        (Station::Lane, RecordLook::Failed) => format!("has failed, and blocks P{partition}"),
        (Station::Lane, _) => format!("waits in P{partition}"),
        (_, RecordLook::Skipped) => "skipped after a failure".to_owned(),
        (Station::Consumer(node) | Station::Listed(node), look) => {
            let how = match look {
                RecordLook::Late => ", after a later record",
                RecordLook::Again => ", for the second time",
                _ => "",
            };
            format!("processed by consumer {}{how}", node.number())
        }
        (Station::Retry(tier), _) => format!("waits in retry topic {tier}"),
        (Station::RetryDone(tier), _) => format!("processed from retry topic {tier}"),
        (Station::Dead, _) => "a dead letter".to_owned(),
    }
}
