//! The data of the view *Log* at one moment.

mod store;

pub(crate) use store::StoreRow;

use super::brackets::{self, Bracket, BracketOutcome};
use super::cleanup::{Cleanup, SegmentState, policy, short_policy};
use super::lifetimes::{Lifetime, lifetimes};
use super::readers::GroupReadProgress;
use super::strip::{COLUMNS, ColumnContent, LogStrip, describe};
use crate::details::ShownDetails;
use crate::marks::Highlights;
use crate::palette::Palette;
use crate::process::ProcessStatus;
use crate::symptom_marks::TopicMarks;
use crate::target::Target;
use crate::worst_first::{rank, sort_by_cached_key};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{BrokerId, PartitionId};
use partitura_engine::log::{Codec, Log, LogConfig, Record};
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_engine::server::broker::Replica;
use partitura_engine::sim::Focus;
use partitura_format::{bytes_down, counted, grouped};
use partitura_lesson::{Detail, IntendedSymptom, IntendedSymptoms};
use partitura_run::derived::symptom::Symptoms;
use std::rc::Rc;

/// The maximum number of partitions shown. If the partitions of all topics fit, all topics are shown.
const PARTITIONS: usize = 8;
/// The maximum number of groups below a log.
const READERS: usize = 3;

/// The replica whose files are listed.
pub type OpenedReplica = (PartitionId, BrokerId);

/// The content of the view *Log* at one moment.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct LogScene {
    /// All topics if they have at most eight partitions together, and else the shown one.
    pub(crate) topics: Vec<TopicLogs>,
    /// Whether the segments are drawn as frames.
    pub(crate) has_segments: bool,
}

/// A topic with the logs of its partitions.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct TopicLogs {
    /// The topic's name in Kafka, such as `orders`.
    pub(crate) name: String,
    /// Whether this is the topic that the page shows.
    pub(crate) is_shown: bool,
    /// A description of the topic's cleanup policy and retention.
    pub(crate) policy: String,
    /// The topic's retention in a few words, for a narrow picture.
    pub(crate) short_policy: Option<String>,
    /// Whether the topic's log config has Kafka's defaults.
    pub(crate) is_usual: bool,
    /// Whether the topic is compacted and the key of each record is its subject.
    pub(crate) is_table: bool,
    /// The logs to draw: each partition's leader, the followers that are opened or pointed at, and the remote store of
    /// a tiered topic.
    pub(crate) replicas: Vec<ReplicaLog>,
    /// The marks for the current symptoms, beside the title and on the partitions.
    pub(crate) marks: TopicMarks,
    /// Number of partitions for which there is no space.
    pub(crate) hidden: usize,
    /// Whether the topic's writers use transactions. Its logs then reserve space for brackets from the start, so that
    /// the layout does not jump.
    pub(crate) has_transactions: bool,
    /// Whether non-transactional producers write to the topic.
    pub(crate) has_producers: bool,
}

/// One replica's log.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ReplicaLog {
    /// The replica's partition and its broker.
    pub(crate) id: OpenedReplica,
    /// Set if this log is the remote store and not a broker's replica.
    pub(crate) store: Option<StoreRow>,
    /// The label of the replica's broker: `broker 3`.
    pub(crate) broker: String,
    /// `leader` or `follower`, or else the state of the replica's broker.
    pub(crate) role: String,
    /// Whether this is the replica that consumers read, or would read.
    pub(crate) is_read: bool,
    pub(crate) is_leader: bool,
    /// Whether the replica's broker is down. The log is then shown as it is on the disk.
    pub(crate) is_down: bool,
    /// The replica's records and segments.
    pub(crate) strip: LogStrip,
    /// The state and the label of each frame of the strip.
    pub(crate) states: Vec<(SegmentState, String)>,
    /// For each column: the time that its record has left. Empty if no bars are drawn.
    pub(crate) lifetimes: Vec<Option<Lifetime>>,
    /// For each column: the outcome of its transaction.
    pub(crate) outcomes: Vec<Option<BracketOutcome>>,
    /// The replica's transactions, as far as they are in the strip.
    pub(crate) brackets: Vec<Bracket>,
    /// Whether an unfinished transaction includes this partition.
    pub(crate) is_in_transaction: bool,
    /// The column borders of the last stable offset and the high watermark. Each is `None` unless it holds records back
    /// from consumers.
    pub(crate) lines: [Option<usize>; 2],
    /// The groups that read the partition, at most three. Only the replica that consumers read has any.
    pub(crate) readers: Vec<GroupReadProgress>,
    /// The log start offset and the log end offset, as text.
    pub(crate) metrics: String,
    /// The size of the log, as text.
    pub(crate) size: String,
    /// For each column: its width, from 0 to 1, in proportion to its bytes. Empty if all columns are equally wide.
    pub(crate) widths: Vec<f64>,
    /// A sentence on what retention or the cleaner does to the log next. Empty if nothing is due.
    pub(crate) next: String,
    /// A description of the newest batch. Empty unless the log is busy.
    pub(crate) last_batch: String,
}

impl LogScene {
    /// Builds the scene around the topic in `shown`. `pointed` has the parts of that topic that the lesson's step
    /// points at, and `symptoms` has its symptoms. `opened` is the replica whose files are listed. The other topics are
    /// included if the partitions of all fit.
    pub(crate) fn from_world(
        shown: Focus,
        palette: &Palette,
        pointed: &Highlights,
        symptoms: &Symptoms,
        opened: Option<OpenedReplica>,
    ) -> Self {
        let partition_count: usize = shown.topics().map(|topic| usize::from(topic.partition_count())).sum();
        let is_shown = |topic: &Focus| topic.topic().name == shown.topic().name;
        let topics: Vec<Focus> = shown
            .world()
            .topics()
            .filter(|topic| partition_count <= PARTITIONS || is_shown(topic))
            .collect();
        let views: Vec<ClusterView> = topics.iter().map(Focus::view).collect();
        let no_highlights = Highlights::default();
        let topic = |(topic, view): (&Focus, &ClusterView)| {
            let (focus, pointed) = if is_shown(topic) {
                (shown, pointed)
            } else {
                (*topic, &no_highlights)
            };
            TopicFacts {
                focus,
                view,
                palette,
                pointed,
                opened,
            }
            .topic(is_shown(topic), symptoms)
        };
        Self {
            topics: topics.iter().zip(&views).map(topic).collect(),
            has_segments: true,
        }
    }

    /// Returns the scene without the red marking of the symptoms that the lesson intends.
    #[must_use]
    pub(crate) fn with_intended(mut self, intended: IntendedSymptoms) -> Self {
        let replicas = self.topics.iter_mut().flat_map(|topic| &mut topic.replicas);
        for count in replicas
            .flat_map(|replica| &mut replica.readers)
            .flat_map(|reader| &mut reader.counts)
        {
            count.fault = count.fault.filter(|symptom| !intended.has(*symptom));
        }
        self
    }

    /// Removes the counts of records that a group has never read.
    pub(crate) fn without_losses(mut self) -> Self {
        let replicas = self.topics.iter_mut().flat_map(|topic| &mut topic.replicas);
        for reader in replicas.flat_map(|replica| &mut replica.readers) {
            reader
                .counts
                .retain(|count| count.fault != Some(IntendedSymptom::Skipped));
        }
        self
    }

    /// Marks each topic with its symptoms. `symptoms_of` returns the symptoms of a topic and a group of the run.
    pub(crate) fn with_symptoms(mut self, shown: Focus, symptoms_of: &dyn Fn(Focus) -> Rc<Symptoms>) -> Self {
        for topic in &mut self.topics {
            let other = shown.world().topics().find(|other| other.topic().name == topic.name);
            let focus = if topic.is_shown { shown } else { other.unwrap_or(shown) };
            let symptoms = symptoms_of(focus);
            topic.marks = TopicMarks::new(&symptoms, topic.replicas.iter().map(|replica| replica.id.0.index));
        }
        self
    }

    /// Leaves out segments, offsets, lag and bytes unless `details` has them. With bytes, the records of busy logs get
    /// widths in proportion to their size, on a common scale.
    #[must_use]
    pub(crate) fn with_details(mut self, details: ShownDetails) -> Self {
        self.has_segments = details.has(Detail::Segments);
        if details.is_chosen(Detail::OneTopic) {
            self.topics.retain(|topic| topic.is_shown);
        }

        // A log is busy if it has many records. Only then does it have a description of its last batch.
        let busy_logs = self
            .topics
            .iter()
            .flat_map(|topic| &topic.replicas)
            .filter(|replica| !replica.last_batch.is_empty());
        let largest_bytes = busy_logs
            .flat_map(|replica| &replica.strip.columns)
            .filter_map(|column| column.bytes)
            .max();

        for replica in self.topics.iter_mut().flat_map(|topic| &mut topic.replicas) {
            if !details.has(Detail::Offsets) {
                replica.metrics.clear();
            }
            // This lag is counted from the committed offset. Outside a lesson step the name must say so, because the
            // workbench calls the records that are not processed yet the lag.
            let lag_name = if details.is_unrestricted() {
                "committed lag"
            } else {
                "lag"
            };
            for reader in &mut replica.readers {
                if details.has(Detail::Lag) || details.has(Detail::Commits) {
                    reader.metrics += &format!(" · {lag_name} {}", grouped(reader.lag));
                } else {
                    reader.metrics.clear();
                }
            }

            // A lifetime is a bar for the retention time that a record has left. Outside of lessons, the bars appear
            // only with a timestamp that retention does not expect.
            let is_unusual = replica
                .lifetimes
                .iter()
                .flatten()
                .any(|lifetime| lifetime.beyond.is_some());
            let shows_lifetimes = details
                .chosen()
                .map_or(is_unusual, |details| details.has(Detail::Timestamps));
            if !shows_lifetimes {
                replica.lifetimes.clear();
            }

            if !details.has(Detail::Bytes) {
                replica.size.clear();
                replica.last_batch.clear();
            }
            if !replica.last_batch.is_empty()
                && let Some(largest_bytes) = largest_bytes
            {
                let width = |bytes: u32| f64::from(bytes) / f64::from(largest_bytes.max(1));
                replica.widths = replica
                    .strip
                    .columns
                    .iter()
                    .map(|column| column.bytes.map_or(1.0, width))
                    .collect();
            }
        }
        self
    }

    /// Leaves out the metrics and forecasts that would give away the answer to the lesson's open question.
    pub(crate) fn without_answers(mut self) -> Self {
        for topic in &mut self.topics {
            topic.policy.clear();
            for replica in &mut topic.replicas {
                replica.metrics.clear();
                replica.size.clear();
                replica.next.clear();
                replica.last_batch.clear();
                replica.widths.clear();
                for reader in &mut replica.readers {
                    reader.metrics.clear();
                    reader.counts.clear();
                }
                // A closed segment would show the time until retention deletes it.
                let closed = replica
                    .states
                    .iter_mut()
                    .filter(|(state, _)| matches!(state, SegmentState::Closed(_)));
                closed.for_each(|state| *state = (SegmentState::Closed(None), String::new()));
            }
        }
        self
    }
}

/// The inputs for building the scene of one topic.
struct TopicFacts<'a> {
    focus: Focus<'a>,
    view: &'a ClusterView,
    palette: &'a Palette,
    pointed: &'a Highlights,
    opened: Option<OpenedReplica>,
}

impl TopicFacts<'_> {
    /// Builds the scene of the topic, with the leaders and any replica whose files are opened or that a lesson points
    /// at. Of too many partitions, it keeps those with the worst symptoms, and the opened one.
    fn topic(&self, is_shown: bool, symptoms: &Symptoms) -> TopicLogs {
        let mut partitions: Vec<&PartitionView> = self.view.partitions.iter().collect();
        if partitions.len() > PARTITIONS {
            sort_by_cached_key(&mut partitions, |partition| rank(partition, symptoms));
        }

        let mut replicas = Vec::new();
        let mut hidden = 0;
        // The `zip` pairs each partition with the topic's id. It yields nothing if the topic does not exist.
        for (index, (partition, topic)) in partitions
            .into_iter()
            .zip(self.focus.topic_id().into_iter().cycle())
            .enumerate()
        {
            let id = topic.partition_at(partition.index);
            if index >= PARTITIONS && self.opened.is_none_or(|(opened, _)| opened != id) {
                hidden += 1;
                continue;
            }
            // Without a leader, show the last known leader, or else the first replica.
            let read_from = partition
                .leader
                .or(partition.last_known_leader)
                .or(partition.replicas.first().copied());
            let is_wanted = |broker: &BrokerId| {
                self.opened == Some((id, *broker)) || self.pointed.targets.contains(&Target::Replica(id.index, *broker))
            };
            let brokers = partition
                .replicas
                .iter()
                .copied()
                .filter(|broker| Some(*broker) == read_from || is_wanted(broker));
            // The remote store of a tiered partition is drawn as a log above the replicas.
            if let Some(read_from) = read_from
                && self.is_tiered(id)
            {
                replicas.push(store::remote_log(self.focus.world(), id, read_from, &|record| {
                    self.describe(record)
                }));
            }
            replicas.extend(brokers.filter_map(|broker| self.replica_log((id, broker), Some(broker) == read_from)));
        }

        // Prefer the config that a leader really uses to that of the setup.
        let config = self
            .focus
            .leader_of(0)
            .map_or(&self.focus.topic().log, |leader| leader.log().config());
        TopicLogs {
            name: self.focus.topic().name.clone(),
            is_shown,
            policy: policy(config),
            short_policy: short_policy(config),
            is_usual: *config == LogConfig::default(),
            is_table: config.cleanup.compact && *self.focus.key_rule() == KeyRule::Subject,
            replicas,
            marks: TopicMarks::default(),
            hidden,
            has_transactions: is_written_in_transactions(self.focus),
            has_producers: self.focus.topic().producers > 0 && !is_written_in_transactions(self.focus),
        }
    }

    fn is_tiered(&self, id: PartitionId) -> bool {
        let topic = self.focus.metadata().topics.get(&id.topic);
        topic
            .and_then(|topic| topic.log.as_ref())
            .is_some_and(|log| log.is_tiered)
    }

    fn describe(&self, record: &Record) -> ColumnContent {
        let value = record.value.map(|value| self.focus.dictionary().value_text(value));
        describe(record, self.palette, value)
    }

    /// Builds the log of a broker's replica; `None` if it has none. `is_read` marks the replica that consumers read.
    fn replica_log(&self, (id, broker): OpenedReplica, is_read: bool) -> Option<ReplicaLog> {
        // If the disk of a tiered partition is lost, an empty lane is drawn below the remote store.
        let focus = self.focus;
        let empty = (is_read && self.is_tiered(id)).then(Replica::default);
        let replica = focus.replica_at(broker, id).or(empty.as_ref())?;
        let log = replica.log();
        let high_watermark = replica.high_watermark();
        // The times of the broker's next retention check and cleaner run; `None` if it is down.
        let next_log_tasks = focus.next_log_tasks(broker);
        let strip = LogStrip::from_log(log, &|record| self.describe(record));
        let cleanup = Cleanup::from_replica(replica, focus.now(), next_log_tasks.unwrap_or_default());

        let transactions = || {
            focus
                .transactions()
                .map(|(_, state)| state)
                .filter(|state| state.partitions.contains(&id))
        };
        // The producers whose transaction the coordinator has decided to commit or abort.
        let decided_producers: Vec<_> = transactions()
            .filter(|state| state.decision().is_some())
            .map(|state| state.producer_id)
            .collect();
        let readers: Vec<GroupReadProgress> = if is_read {
            focus
                .groups()
                .filter_map(|group| GroupReadProgress::from_group(group, self.view, id, (&strip, log)))
                .take(READERS)
                .collect()
        } else {
            Vec::new()
        };

        // The last stable offset and the high watermark get a line only if they hold records back. So each is paired
        // with the next limit, which it must be below.
        let lines = [
            (log.last_stable(high_watermark), high_watermark),
            (high_watermark, log.end()),
        ];

        let state = self.view.brokers.iter().find(|one| one.id == broker)?;
        let role = match ProcessStatus::from_broker(state, self.view) {
            ProcessStatus::Running if replica.is_leader() => "leader".to_owned(),
            ProcessStatus::Running => "follower".to_owned(),
            status => status.broker_text(state),
        };
        Some(ReplicaLog {
            id: (id, broker),
            store: None,
            broker: format!("broker {}", self.view.broker_ids.of(broker)),
            is_leader: role == "leader",
            role,
            is_read,
            is_down: next_log_tasks.is_none(),
            states: strip.frames.iter().map(|frame| cleanup.state(frame)).collect(),
            lifetimes: lifetimes(&strip, log, focus.now()),
            outcomes: strip
                .columns
                .iter()
                .map(|column| Some(BracketOutcome::at(log, column.transaction?, column.offsets.start)))
                .collect(),
            brackets: brackets::brackets(&strip, log, &decided_producers),
            is_in_transaction: transactions().next().is_some(),
            lines: lines.map(|(offset, next_limit)| (offset < next_limit && is_read).then(|| strip.border(offset))),
            metrics: format!("start {} · end {}", grouped(log.start().0), grouped(log.end().0)),
            size: bytes_down(log.bytes()),
            widths: Vec::new(),
            next: cleanup.next(),
            last_batch: last_batch(log).unwrap_or_default(),
            strip,
            readers,
        })
    }
}

fn is_written_in_transactions(topic: Focus) -> bool {
    let mut applications = topic.setup().groups.iter().map(|group| &group.application);
    !topic.topic().producer.transactional_id.is_empty()
        || applications.any(|one| one.has_output_to(&topic.topic().name) && one.has_transactions())
}

/// Describes the newest batch of a log. Returns `None` for a log with few records, as in a lesson that is not about
/// batches.
fn last_batch(log: &Log) -> Option<String> {
    // Few records means at most twice as many as a strip has columns.
    if log.end() <= 2 * COLUMNS as u64 {
        return None;
    }

    // The newest batch may be a transaction marker, which has no records. The one before it is then described.
    let mut newest = log.entries_backwards().take(2);
    let batch = &newest.find(|entry| !entry.batch.is_empty())?.batch;
    let records = counted(batch.len().into(), "record");
    let bytes_per_record = u64::from(batch.size_bytes() / batch.len());
    let codec = match batch.codec() {
        Codec::None => "plain",
        codec => codec.name(),
    };
    Some(format!(
        "{records} in a batch, {codec}, {} each",
        bytes_down(bytes_per_record)
    ))
}

#[cfg(test)]
mod tests;
