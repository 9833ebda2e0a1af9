//! Compares the work queue, the topic and the share groups by the metrics of this run.

use super::sharing::ShareBand;
use super::topic::TopicBand;
use super::work::WorkBand;
use super::worker::running;
use partitura_engine::base::Micros;
use partitura_engine::observe::{Measure, Readings};
use partitura_format::{counted, grouped, seconds_down};
use partitura_run::Run;

/// A row of the comparison.
#[derive(Debug, Clone, PartialEq)]
pub struct QueueMetricRow {
    /// A short id for tests.
    pub id: &'static str,
    /// The label of the row.
    pub name: &'static str,
    /// The reason why the three metrics differ.
    pub why: &'static str,
    /// The metrics of the work queue, the topic with its group, and the share groups. `None` for each one
    /// that the run does not have.
    pub metrics: [Option<QueueMetric>; 3],
}

/// One metric of a row.
#[derive(Debug, Clone, PartialEq)]
pub struct QueueMetric {
    /// The formatted value.
    pub text: String,
    /// The text below the value.
    pub note: String,
    /// Whether the metric is a cost or a warning.
    pub warns: bool,
}

/// A count that is a warning if it is above zero.
fn bad(count: u64, note: String) -> QueueMetric {
    QueueMetric {
        text: grouped(count),
        note,
        warns: count > 0,
    }
}

fn plain(text: &str, note: &str) -> QueueMetric {
    QueueMetric {
        text: text.to_owned(),
        note: note.to_owned(),
        warns: false,
    }
}

/// Formats the remaining time, or returns `otherwise` if none is left.
fn until(left_us: Micros, otherwise: String) -> String {
    match left_us {
        0 => otherwise,
        us => format!("for {} more", seconds_down(us)),
    }
}

/// The rows of the comparison.
#[must_use]
pub fn rows(run: &Run, work: Option<&WorkBand>, topic: &TopicBand, shares: &[ShareBand]) -> Vec<QueueMetricRow> {
    let mut readings = Readings::new(run.focus());
    let mut read = |measure| readings.value(measure, None);
    let row = |id, name, why, metrics: [QueueMetric; 3]| {
        let [queue, stream, share] = metrics;
        QueueMetricRow {
            id,
            name,
            why,
            metrics: [work.map(|_| queue), Some(stream), (!shares.is_empty()).then_some(share)],
        }
    };
    let kept = grouped(topic.kept);
    let of_all = match topic.groups.get(1) {
        Some((group, processed)) => plain(&grouped(*processed), &format!("{group} has read so far")),
        None => plain(&kept, "all, from the beginning"),
    };
    vec![
        row(
            "who",
            "Who gets a record",
            "In a group, one consumer reads each partition, so extra consumers have no work. In a queue, all have work. \
             A share group spreads its members evenly over the partitions.",
            who(work, topic, shares),
        ),
        row(
            "again",
            "Delivered more than once",
            "A queue redelivers the message that a dead worker had. A group redelivers all records after its last \
             commit. A share group redelivers the records that a dead member had.",
            [
                (
                    Measure::QUEUE_REDELIVERED,
                    "done again: ",
                    Measure::QUEUE_PROCESSED_AGAIN,
                    "",
                ),
                (Measure::REDELIVERED, "of ", Measure::PROCESSED, " processed"),
                (
                    Measure::SHARE_ACQUIRED_AGAIN,
                    "done again: ",
                    Measure::SHARE_PROCESSED_AGAIN,
                    "",
                ),
            ]
            .map(|(name, before, noted, after)| bad(read(name), format!("{before}{}{after}", grouped(read(noted))))),
        ),
        row(
            "disorder",
            "Order broken per key",
            "One consumer reads a partition from front to back, so a key keeps its order. Where several share the records, \
             one can overtake another.",
            [
                Measure::QUEUE_OUT_OF_ORDER,
                Measure::OUT_OF_ORDER,
                Measure::SHARE_OUT_OF_ORDER,
            ]
            .map(|name| bad(read(name), "after a later one".to_owned())),
        ),
        row(
            "oldest",
            "Oldest waiting",
            "In a queue, a slow or lost message holds up no other. In a partition, all records behind it wait.",
            [
                (
                    work.map_or(0, |band| band.oldest_us),
                    read(Measure::QUEUE_READY) + read(Measure::QUEUE_IN_FLIGHT),
                ),
                (read(Measure::LAG_MS), read(Measure::LAG)),
                (
                    shares.iter().map(|band| band.oldest_us).max().unwrap_or(0),
                    read(Measure::SHARE_LAG),
                ),
            ]
            .map(|(us, count)| {
                let age = if us == 0 { "–".to_owned() } else { seconds_down(us) };
                plain(&age, &(grouped(count) + " not done"))
            }),
        ),
        row(
            "held",
            "Held up by crashes",
            "A dead worker hides one message until its visibility timeout. A dead consumer’s partitions wait until its \
             session times out. A dead share member’s records come back at once, or when their locks end. Records that only \
             it would read wait for its session timeout.",
            held(run, work, (topic.held, read(Measure::UNOWNED_MS)), shares),
        ),
        row(
            "replay",
            "Can be read again",
            "A queue deletes what is acknowledged. A topic keeps its records: set the offset back, and read again.",
            [
                plain("0", &(grouped(read(Measure::QUEUE_DELETED)) + " deleted")),
                plain(&kept, "all, from the beginning"),
                plain(&kept, "all: the topic is the same"),
            ],
        ),
        row(
            "second",
            "A second app gets",
            "Two apps on one queue share its messages. On a topic, each group reads all records at its own pace.",
            [
                plain(&grouped(read(Measure::QUEUE_READY)), "what the first has not taken"),
                of_all.clone(),
                of_all,
            ],
        ),
    ]
}

fn who(work: Option<&WorkBand>, topic: &TopicBand, shares: &[ShareBand]) -> [QueueMetric; 3] {
    let workers = work.map_or((0, 0), |band| running(&band.workers));
    let counts = shares.iter().map(|band| running(&band.members));
    let members = counts.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1 + one.1));
    [
        (workers, " workers", "the first to ask"),
        (
            (topic.owners, topic.consumers.len()),
            " consumers",
            "the owner of its partition",
        ),
        (members, " members", "the first to ask"),
    ]
    .map(|((up, all), name, note)| plain(&format!("{up} of {all}{name}"), note))
}

/// Counts the records that wait because of a dead process. `topic` has the count for the shown group and the
/// longest time without an owner.
fn held(run: &Run, work: Option<&WorkBand>, topic: (u64, Micros), shares: &[ShareBand]) -> [QueueMetric; 3] {
    let at_most = |us: Micros| format!("at most {} each", seconds_down(us));
    let sharing = &run.world().setup().broker.sharing;
    let (messages, left_us) = work.map_or((0, 0), WorkBand::stuck);
    let unowned = match topic.1 {
        0 => "never without an owner".to_owned(),
        us => format!("longest without owner: {}", seconds_down(us)),
    };
    let unread: u64 = shares.iter().map(|band| band.unread).sum();
    let stuck = shares.iter().map(|band| band.stuck);
    let (out, out_us) = stuck.fold((0, 0), |sum, one| (sum.0 + one.0, sum.1.max(one.1)));
    let shared = match unread {
        0 => until(out_us, at_most(sharing.record_lock_duration_us)),
        _ => format!("until its session ends: {}", seconds_down(sharing.session_timeout_us)),
    };
    [
        bad(
            messages as u64,
            until(left_us, at_most(work.map_or(0, |band| band.timeout_us))),
        ),
        bad(topic.0, unowned),
        bad(out as u64 + unread, shared),
    ]
}

impl QueueMetricRow {
    /// The column titles. Screen readers announce one with each metric.
    #[must_use]
    pub fn columns() -> [&'static str; 3] {
        ["Work queue", "Topic and group", "Share group"]
    }
}

/// Summarises the view in a few sentences.
#[must_use]
pub fn summary(work: Option<&WorkBand>, topic: &TopicBand, shares: &[ShareBand]) -> String {
    let mut text = String::new();
    if let Some(band) = work {
        let [ready, in_flight, deleted] = [
            counted(band.ready, "message"),
            grouped(band.in_flight),
            grouped(band.deleted),
        ];
        text += &format!("The work queue has {ready} waiting, {in_flight} in flight and {deleted} deleted. ");
    }
    let [kept, groups] = [
        counted(topic.kept, "record"),
        counted(topic.groups.len() as u64, "group"),
    ];
    text += &format!("The topic keeps {kept} for {groups}.");
    for band in shares {
        text += &format!(
            " Share group “{}” has {} to process.",
            band.id,
            counted(band.lag, "record")
        );
    }
    text
}
