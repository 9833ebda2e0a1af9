//! What the engineer on call can inspect, as tables that fit a phone.

use super::IncidentRun;
use super::readings::{Change, LOG_S, RECENT_S, Readings};
use super::run::LogLine;
use partitura_engine::base::{BrokerId, OffsetSpan};
use partitura_engine::observe::PartitionView;
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::{GroupHistory, SpanEnd};
use partitura_format::{grouped, joined, table};

table! {
    /// Something to inspect, with the label of its button.
    pub enum Inspection {
        /// `kafka-consumer-groups --describe`.
        Group = "Group",
        /// `kafka-topics --describe`.
        Topic = "Topic",
        /// The rates in and out.
        Rates = "Rates",
        /// The consumers' utilization.
        Consumers = "Consumers",
        /// The consumers' wait for their database, and whether that is saturated.
        Database = "Database",
        /// The consumers' errors and rebalances.
        Errors = "Errors",
        /// A sample of keys.
        Keys = "Keys",
        /// The timeline of the application's releases.
        Releases = "Releases",
    }
}

/// The result of an [`Inspection`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Evidence {
    /// Where the table is from. Commands are in backticks.
    pub caption: String,
    /// The titles of the columns.
    pub head: &'static [&'static str],
    /// The cells of each row.
    pub rows: Vec<Vec<String>>,
}

impl IncidentRun {
    /// Inspects a run that has stopped for it.
    #[must_use]
    pub fn inspect(&self, inspection: Inspection) -> Evidence {
        match inspection {
            Inspection::Group => group(self.world()),
            Inspection::Topic => topic(self.world()),
            Inspection::Rates => rates(&self.readings()),
            Inspection::Consumers => consumers(&self.readings()),
            Inspection::Database => database(&self.readings()),
            Inspection::Releases => releases(&self.readings()),
            Inspection::Errors => errors(&self.readings()),
            Inspection::Keys => keys(&self.readings()),
        }
    }
}

/// Returns the table that `kafka-consumer-groups --describe` would print, with its notice if the group is not stable.
fn group(world: &World) -> Evidence {
    let rows = world.topics().flat_map(|topic| {
        let view = topic.view();
        let row = |partition| group_row(topic, partition);
        Vec::from_iter(view.partitions.iter().map(row))
    });
    let group = world.first().group().name();
    let notice = match world.first().view().group.state {
        "Stable" => String::new(),
        "Empty" => format!(": Consumer group '{group}' has no active members."),
        _ => format!(": Warning: Consumer group '{group}' is rebalancing."),
    };
    Evidence {
        caption: format!("From `kafka-consumer-groups --describe --group {group}`{notice}"),
        head: &["Partition", "Current offset", "Log end", "Lag", "Consumer"],
        rows: rows.collect(),
    }
}

/// Returns the row of one partition, with the columns of `kafka-consumer-groups --describe`.
fn group_row(topic: Focus, partition: &PartitionView) -> Vec<String> {
    let or_dash = |number: Option<u64>| number.map_or("-".to_owned(), grouped);
    // Only the leader knows the end of the log.
    let progress = &partition.progress;
    let end = if partition.leader.is_some() { progress.end } else { None };
    let lag = end.and(progress.committed).and(progress.committed_lag);
    // A member that was removed still believes that it has its partitions, but the tool asks the coordinator.
    // So use the open span of ownership in the history, which ends when the member is removed.
    let spans = topic.history().into_iter().flat_map(GroupHistory::spans);
    let mut open = spans.filter(|span| span.end == SpanEnd::Open && Some(span.partition.topic) == topic.topic_id());
    let owner = open.find(|span| span.partition.index == partition.index);
    vec![
        format!("{}-{}", topic.topic().name, partition.index),
        or_dash(partition.progress.committed.map(|offset| offset.0)),
        or_dash(end.map(|offset| offset.0)),
        or_dash(lag.map(OffsetSpan::offsets)),
        or_dash(owner.map(|span| span.consumer.into())),
    ]
}

/// Returns the table that `kafka-topics --describe` would print for the lagging topic, which is the first.
fn topic(world: &World) -> Evidence {
    let focus = world.first();
    let name = &focus.topic().name;
    let ids = |brokers: &[BrokerId]| joined(brokers.iter().map(|id| focus.names().brokers.of(*id)), ",");
    let row = |partition: &PartitionView| {
        vec![
            format!("P{}", partition.index),
            partition.leader.map_or("none".to_owned(), |leader| ids(&[leader])),
            ids(&partition.replicas),
            ids(&partition.isr),
        ]
    };
    Evidence {
        caption: format!("From `kafka-topics --describe --topic {name}`"),
        head: &["Partition", "Leader", "Replicas", "ISR"],
        rows: focus.view().partitions.iter().map(row).collect(),
    }
}

/// Returns the table of the records written and processed per second, by partition and in total.
fn rates(readings: &Readings) -> Evidence {
    let row = |name: String, rate_in: Change, rate_out: Change| {
        let rates = [rate_in.before, rate_out.before, rate_in.now, rate_out.now];
        Vec::from_iter([name].into_iter().chain(rates.map(grouped)))
    };
    let partitions = readings.partitions.iter();
    let partitions =
        partitions.map(|partition| row(format!("P{}", partition.index), partition.rate_in, partition.rate_out));
    let total = row("All".to_owned(), readings.rate_in, readings.rate_out);
    Evidence {
        caption: format!(
            "Records written (in) and processed (out, with repeats) per second, a minute ago and over the last {RECENT_S} s, rounded"
        ),
        head: &["Partition", "In before", "Out before", "In now", "Out now"],
        rows: partitions.chain([total]).collect(),
    }
}

/// Formats a processing time as the table does.
pub(super) fn milliseconds(us: u64) -> String {
    format!("{} ms", (us + 500) / 1_000)
}

/// Returns the table of each consumer's utilization and time per record.
fn consumers(readings: &Readings) -> Evidence {
    let rows = readings.consumers.iter().map(|consumer| {
        vec![
            consumer.number.to_string(),
            format!("{} %", consumer.busy_percent),
            milliseconds(consumer.record_us.before),
            milliseconds(consumer.record_us.now),
        ]
    });
    Evidence {
        caption: format!("Utilization over the last {RECENT_S} s, and the time per record, a minute ago and now"),
        head: &["Consumer", "Utilization", "Time before", "Time now"],
        rows: rows.collect(),
    }
}

/// Returns the table that splits the time per record into the consumer's own code and its wait for the database.
fn database(readings: &Readings) -> Evidence {
    let row = |name: &str, time: Change| vec![name.to_owned(), milliseconds(time.before), milliseconds(time.now)];
    let total = readings.mean(|consumer| consumer.record_us);
    let waiting = readings.mean(|consumer| consumer.database_us);
    let own = Change {
        before: total.before - waiting.before,
        now: total.now - waiting.now,
    };
    // No incident has a lock before its fault, so none was held then.
    let lock = [
        "Its busiest lock is held",
        "0 %",
        &format!("{} %", readings.lock_percent),
    ];
    Evidence {
        caption: "The average time per record. Each record is one database call, which may wait for a lock".to_owned(),
        head: &["Figure", "Before", "Now"],
        rows: vec![
            row("In the consumer's own code", own),
            row("Waiting for the database", waiting),
            lock.map(str::to_owned).into(),
        ],
    }
}

fn releases(readings: &Readings) -> Evidence {
    let recent = readings
        .released_s_ago
        .map(|seconds| ["v2.8", &format!("{seconds} s ago")].map(str::to_owned));
    let earlier = [["v2.7", "3 days ago"], ["v2.6", "9 days ago"]].map(|row| row.map(str::to_owned));
    Evidence {
        caption: "The last releases of the group's application".to_owned(),
        head: &["Version", "Deployed"],
        rows: recent.into_iter().chain(earlier).map(Vec::from).collect(),
    }
}

impl LogLine {
    pub(super) fn text(self) -> String {
        match self {
            Self::Failed { partition, offset } => format!("Processing failed at offset {offset} of P{partition}"),
            Self::PollTimedOut => "Left the group: no poll within max.poll.interval.ms".to_owned(),
            Self::CommitRefused => "A commit was refused".to_owned(),
            Self::CommitFailed => "commitSync() threw CommitFailedException".to_owned(),
            Self::Stopped => "A consumer shut down".to_owned(),
            Self::Started => "A consumer started".to_owned(),
            Self::Rebalance => "The group rebalanced".to_owned(),
        }
    }
}

/// Returns the table of the group's recent log lines, each with its count and its age.
fn errors(readings: &Readings) -> Evidence {
    let rows = readings.log.iter();
    let rows = rows.map(|entry| {
        vec![
            entry.line.text(),
            entry.times.to_string(),
            format!("{} s ago", entry.seconds_ago),
        ]
    });
    Evidence {
        caption: format!("The group's errors, restarts and rebalances in the last {LOG_S} s"),
        head: &["Event", "Times", "Last"],
        rows: rows.collect(),
    }
}

fn keys(readings: &Readings) -> Evidence {
    let rows = readings.keys.iter();
    Evidence {
        caption: format!("The most frequent keys in the last {RECENT_S} s"),
        head: &["Key", "Share of the records"],
        rows: rows
            .map(|key| vec![key.name.clone(), format!("{} %", key.percent)])
            .collect(),
    }
}
