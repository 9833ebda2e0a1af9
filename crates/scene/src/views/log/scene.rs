//! The data of the view at one moment.

use super::brackets::{self, Bracket, Outcome};
use super::cleanup::{Cleanup, policy};
use super::lifetimes::{Lifetime, lifetimes};
use super::readers::Reader;
use super::strip::{COLUMNS, LogStrip, describe};
use super::writers::{self, Writer};
use crate::details::ShownDetails;
use crate::marks::Pointed;
use crate::palette::Palette;
use crate::process::ProcessStatus;
use crate::target::Target;
use crate::trouble_marks::TopicMarks;
use crate::views::brokers::Tagged;
use crate::worst_first::rank;
use partitura_engine::base::{BrokerId, NodeId, PartitionId};
use partitura_engine::log::{Codec, Log, LogConfig};
use partitura_engine::observe::{ClusterView, PartitionView, Unit};
use partitura_engine::sim::Focus;
use partitura_lesson::{Detail, Symptom, Symptoms};
use partitura_run::format::{counted, grouped, with_unit};
use partitura_run::trouble::Troubles;
use std::rc::Rc;

/// The most partitions that are shown. If all topics fit, all are shown.
const PARTITIONS: usize = 8;
/// The most groups below a strip.
const READERS: usize = 3;

/// The copy of a partition whose files are shown.
pub type OpenedCopy = (PartitionId, BrokerId);

/// The content of the view.
#[derive(Debug, Clone, PartialEq)]
pub struct LogScene {
    /// All topics if they have at most eight partitions together, and else the shown one.
    pub topics: Vec<Topic>,
    /// The transactional ids; at most six.
    pub transactions: Vec<Writer>,
    /// Whether the segments are drawn as frames.
    pub has_segments: bool,
    /// Whether an aborted transaction is no fault here.
    pub intends_aborts: bool,
    /// The label of the open step for a writer, or for all producers.
    pub tags: Vec<(Option<NodeId>, String)>,
    /// The [names](crate::lesson::marks) of the writers that the page needs now, in the same form.
    pub marks: Vec<(Option<NodeId>, String)>,
}

/// A topic with the logs of its partitions.
#[derive(Debug, Clone, PartialEq)]
pub struct Topic {
    /// As Kafka knows it: `orders`.
    pub name: String,
    /// Whether it is the topic that the page shows.
    pub is_shown: bool,
    /// What it keeps.
    pub policy: String,
    /// Whether those are Kafka's defaults.
    pub is_usual: bool,
    /// The leader of each partition, and the followers that are opened or pointed at.
    pub copies: Vec<LogCopy>,
    /// What is wrong now, beside the title and at the partitions.
    pub marks: TopicMarks,
    /// Number of partitions for which there is no space.
    pub hidden: usize,
    /// The applications that turn its records into those of another topic.
    pub applications: Vec<Writer>,
}

/// One replica's log.
#[derive(Debug, Clone, PartialEq)]
pub struct LogCopy {
    /// Its partition and its broker.
    pub id: OpenedCopy,
    /// Its broker and its role.
    pub place: String,
    /// Its broker does not run. The log is shown as it lies on the disk.
    pub is_down: bool,
    /// Its records and segments.
    pub strip: LogStrip,
    /// For each frame of the strip: its CSS class, and its state in words.
    pub states: Vec<(&'static str, String)>,
    /// For each column: the time that its record has left. Empty if no bars are drawn.
    pub lifetimes: Vec<Option<Lifetime>>,
    /// For each column: the outcome of its transaction.
    pub outcomes: Vec<Option<Outcome>>,
    /// Its transactions, as far as they are in the strip.
    pub brackets: Vec<Bracket>,
    /// Whether a transaction that has not ended has this partition.
    pub is_in_transaction: bool,
    /// The last stable offset and the high watermark, where they are not the end of the log: border and name.
    pub lines: Vec<(usize, &'static str)>,
    /// At most three groups. Only the copy that consumers read has any.
    pub readers: Vec<Reader>,
    /// Its first and its next offset, in words.
    pub figures: String,
    /// Its size, in words.
    pub size: String,
    /// For each column: its width, from 0 to 1, in proportion to its bytes. Empty if all columns are equally wide.
    pub widths: Vec<f64>,
    /// What happens to it next.
    pub next: String,
    /// The newest batch of a busy log, in words.
    pub last_batch: String,
    /// Whether labels and brackets may come. They get their rows at once, so that nothing jumps.
    pub reserves: [bool; 2],
    /// Empty unless it is opened.
    pub files: Vec<[String; 4]>,
    /// The labels of the open step: for a column, for a group, or for the whole copy.
    pub tags: Vec<(CopyPlace, String)>,
    /// The [names](crate::lesson::marks) of its parts that the page needs now.
    pub marks: Vec<(CopyPlace, String)>,
}

/// Where the label of a lesson stands in a [`LogCopy`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CopyPlace {
    /// Beside its name.
    Copy,
    /// Above the column with that index in [`LogStrip::columns`].
    Column(usize),
    /// By its place in [`LogCopy::readers`].
    Reader(usize),
}

impl LogScene {
    /// The open step of a lesson points at parts of the topic in `shown`. `troubles` are those of that topic.
    pub fn from_world(
        shown: Focus,
        palette: &Palette,
        pointed: &Pointed,
        troubles: &Troubles,
        opened: Option<OpenedCopy>,
    ) -> Self {
        let all: usize = shown.topics().map(|topic| usize::from(topic.partition_count())).sum();
        let is_shown = |topic: &Focus| topic.topic().name == shown.topic().name;
        let topics: Vec<Focus> = shown
            .world()
            .topics()
            .filter(|topic| all <= PARTITIONS || is_shown(topic))
            .collect();
        let views: Vec<ClusterView> = topics.iter().map(Focus::view).collect();
        let nothing = Pointed::default();
        let topic = |(topic, view): (&Focus, &ClusterView)| {
            let (world, pointed) = if is_shown(topic) {
                (shown, pointed)
            } else {
                (*topic, &nothing)
            };
            TopicFacts {
                world,
                view,
                palette,
                pointed,
                opened,
            }
            .topic(is_shown(topic), troubles)
        };
        let writers = pointed.labels.iter().filter_map(|(tagged, label)| match tagged {
            Tagged::Thing(Target::Producers) => Some((None, label.clone())),
            Tagged::Thing(Target::Consumer(number)) => Some((Some(NodeId::Consumer(*number)), label.clone())),
            _ => None,
        });
        let consumers = views.iter().flat_map(|view| &view.consumers);
        let consumers = consumers.map(|one| (Some(one.node), Target::Consumer(one.node.number())));
        let marks = consumers.chain([(None, Target::Producers)]);
        let marks = marks.filter_map(|(node, target)| Some((node, target.mark_name(&Default::default())?)));
        Self {
            topics: topics.iter().zip(&views).map(topic).collect(),
            transactions: writers::transactions(shown, &views),
            has_segments: true,
            intends_aborts: false,
            tags: writers.collect(),
            marks: marks.filter(|(_, name)| pointed.needs(name)).collect(),
        }
    }

    /// The same scene without red for what the lesson intends.
    #[must_use]
    pub fn with_intended(mut self, intended: Symptoms) -> Self {
        self.intends_aborts = intended.has(Symptom::Aborted);
        let copies = self.topics.iter_mut().flat_map(|topic| &mut topic.copies);
        for count in copies
            .flat_map(|copy| &mut copy.readers)
            .flat_map(|reader| &mut reader.counts)
        {
            count.fault = count.fault.filter(|symptom| !intended.has(*symptom));
        }
        self
    }

    /// Marks the topics. `troubles_of` returns the troubles of a topic and a group of the run.
    pub fn with_troubles(mut self, shown: Focus, troubles_of: &dyn Fn(Focus) -> Rc<Troubles>) -> Self {
        for topic in &mut self.topics {
            let other = shown.world().topics().find(|other| other.topic().name == topic.name);
            let troubles = troubles_of(other.filter(|_| !topic.is_shown).unwrap_or(shown));
            topic.marks = TopicMarks::new(&troubles, topic.copies.iter().map(|copy| copy.id.0.index));
        }
        self
    }

    /// Leaves out segments, offsets, lag and bytes, unless they are among the details. With bytes, the records of busy
    /// logs get their widths, to one scale.
    #[must_use]
    pub fn with_details(mut self, details: ShownDetails) -> Self {
        self.has_segments = details.has(Detail::Segments);
        let busy = self
            .topics
            .iter()
            .flat_map(|topic| &topic.copies)
            .filter(|copy| !copy.last_batch.is_empty());
        let largest = busy
            .flat_map(|copy| &copy.strip.columns)
            .filter_map(|column| column.bytes)
            .max();
        for copy in self.topics.iter_mut().flat_map(|topic| &mut topic.copies) {
            if !details.has(Detail::Offsets) {
                copy.figures.clear();
            }
            if !details.has(Detail::Lag) && !details.has(Detail::Commits) {
                copy.readers.iter_mut().for_each(|reader| reader.figures.clear());
            }
            // Outside of lessons, the bars appear only with a timestamp that retention does not expect.
            let is_unusual = copy
                .lifetimes
                .iter()
                .flatten()
                .any(|lifetime| lifetime.beyond.is_some());
            if !details
                .chosen()
                .map_or(is_unusual, |details| details.has(Detail::Timestamps))
            {
                copy.lifetimes.clear();
            }
            if !details.has(Detail::Bytes) {
                (copy.size, copy.last_batch) = Default::default();
            }
            if let Some(largest) = largest.filter(|_| !copy.last_batch.is_empty()) {
                let width = |bytes: u32| f64::from(bytes) / f64::from(largest.max(1));
                copy.widths = copy
                    .strip
                    .columns
                    .iter()
                    .map(|column| column.bytes.map_or(1.0, width))
                    .collect();
            }
        }
        self
    }

    /// Leaves out the figures and forecasts that would answer an open question.
    pub fn without_answers(mut self) -> Self {
        for topic in &mut self.topics {
            topic.policy.clear();
            for copy in &mut topic.copies {
                (copy.figures, copy.size, copy.next, copy.last_batch, copy.widths) = Default::default();
                for reader in &mut copy.readers {
                    (reader.figures, reader.counts) = Default::default();
                }
                copy.states
                    .iter_mut()
                    .filter(|(class, _)| *class == "closed")
                    .for_each(|(_, words)| words.clear());
            }
        }
        self
    }
}

/// What the part of one topic is made from.
struct TopicFacts<'a> {
    world: Focus<'a>,
    view: &'a ClusterView,
    palette: &'a Palette,
    pointed: &'a Pointed,
    opened: Option<OpenedCopy>,
}

impl TopicFacts<'_> {
    /// The leaders, and the other copies that are opened or pointed at. If there are too many partitions, the
    /// worst come first. An opened one is never left out.
    fn topic(&self, is_shown: bool, troubles: &Troubles) -> Topic {
        let mut partitions: Vec<&PartitionView> = self.view.partitions.iter().collect();
        if partitions.len() > PARTITIONS {
            partitions.sort_by_cached_key(|partition| rank(partition, troubles));
        }
        let (mut copies, mut hidden) = (Vec::new(), 0);
        for (place, (partition, topic)) in partitions
            .into_iter()
            .zip(self.world.topic_id().into_iter().cycle())
            .enumerate()
        {
            let id = topic.partition_at(partition.index);
            if place >= PARTITIONS && self.opened.is_none_or(|(opened, _)| opened != id) {
                hidden += 1;
                continue;
            }
            let first = partition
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
                .filter(|broker| Some(*broker) == first || is_wanted(broker));
            copies.extend(brokers.filter_map(|broker| self.copy((id, broker), Some(broker) == first)));
        }
        let config = self
            .world
            .leader_of(0)
            .map_or(&self.world.topic().log, |leader| leader.log().config());
        Topic {
            name: self.world.topic().name.clone(),
            is_shown,
            policy: policy(config),
            is_usual: *config == LogConfig::default(),
            copies,
            marks: TopicMarks::default(),
            hidden,
            applications: writers::applications(self.world, self.view),
        }
    }

    fn copy(&self, (id, broker): OpenedCopy, is_read: bool) -> Option<LogCopy> {
        let (world, replica) = (self.world, self.world.replica_at(broker, id)?);
        let (log, committed, tasks) = (replica.log(), replica.high_watermark(), world.next_log_tasks(broker));
        let strip = LogStrip::from_log(log, &|record| {
            describe(
                record,
                self.palette,
                record.value.map(|value| world.dictionary().value_text(value)),
            )
        });
        let cleanup = Cleanup::from_replica(replica, world.now(), tasks.unwrap_or_default());
        let own = || {
            world
                .transactions()
                .map(|(_, state)| state)
                .filter(|state| state.partitions.contains(&id))
        };
        let decided: Vec<_> = own()
            .filter(|state| state.decision().is_some())
            .map(|state| state.producer_id)
            .collect();
        let groups = world.groups().filter(|_| is_read);
        let readers: Vec<Reader> = groups
            .filter_map(|group| Reader::from_group(group, self.view, id, (&strip, log)))
            .take(READERS)
            .collect();
        let lines = [
            (log.last_stable(committed), committed, "last stable offset"),
            (committed, log.end(), "high watermark"),
        ];
        let state = self.view.brokers.iter().find(|one| one.id == broker)?;
        let role = match ProcessStatus::from_broker(state, self.view) {
            ProcessStatus::Running if replica.is_leader() => "leader".to_owned(),
            ProcessStatus::Running => "follower".to_owned(),
            status => status.broker_words(state),
        };
        Some(LogCopy {
            id: (id, broker),
            place: format!("broker {} · {role}", self.view.broker_ids.of(broker)),
            is_down: tasks.is_none(),
            states: strip.frames.iter().map(|frame| cleanup.state(frame)).collect(),
            lifetimes: lifetimes(&strip, log, world.now()),
            outcomes: strip
                .columns
                .iter()
                .map(|column| Some(Outcome::at(log, column.transaction?, column.offsets.start)))
                .collect(),
            brackets: brackets::brackets(&strip, log, &decided),
            is_in_transaction: own().next().is_some(),
            lines: lines
                .into_iter()
                .filter(|(at, next, _)| at < next && is_read)
                .map(|(at, _, name)| (strip.border(at), name))
                .collect(),
            figures: format!("start {} · end {}", grouped(log.start()), grouped(log.end())),
            size: with_unit(log.bytes(), Unit::Bytes),
            widths: Vec::new(),
            next: cleanup.next(),
            last_batch: last_batch(log).unwrap_or_default(),
            reserves: [
                self.pointed
                    .offsets
                    .iter()
                    .any(|(index, ..)| *index == id.index && is_read),
                is_written_in_transactions(world),
            ],
            files: if self.opened == Some((id, broker)) {
                super::files::rows(log, &strip)
            } else {
                Vec::new()
            },
            tags: self.tags((id, broker), is_read, &strip, &readers),
            marks: self.marks((id, broker), is_read, &strip, &readers),
            strip,
            readers,
        })
    }

    fn marks(
        &self,
        (id, broker): OpenedCopy,
        is_read: bool,
        strip: &LogStrip,
        readers: &[Reader],
    ) -> Vec<(CopyPlace, String)> {
        let (pointed, index) = (self.pointed, id.index);
        let mut things = vec![(CopyPlace::Copy, Target::Replica(index, broker))];
        let mut offsets: Vec<u64> = Vec::new();
        if is_read {
            things.extend([Target::Leader(index), Target::Partition(index)].map(|whole| (CopyPlace::Copy, whole)));
            let own = readers
                .iter()
                .position(|reader| reader.group == self.world.group().name());
            things.extend(
                own.filter(|_| index == 0)
                    .map(|place| (CopyPlace::Reader(place), Target::Group)),
            );
            let columns = strip
                .columns
                .iter()
                .filter(|column| pointed.is_marking && !column.offsets.is_empty());
            offsets.extend(columns.map(|column| column.offsets.start));
            offsets.extend(
                pointed
                    .offsets
                    .iter()
                    .filter(|(of, ..)| *of == index)
                    .map(|(_, offset, _)| offset),
            );
        }
        let things = things
            .into_iter()
            .filter_map(|(place, target)| Some((place, target.mark_name(&Default::default())?)));
        let column = |offset| {
            Some((
                CopyPlace::Column(strip.place_of(offset)?),
                format!("offset {index}:{offset}"),
            ))
        };
        let all = things.chain(offsets.into_iter().filter_map(column));
        all.filter(|(_, name)| pointed.needs(name)).collect()
    }

    fn tags(
        &self,
        (id, broker): OpenedCopy,
        is_read: bool,
        strip: &LogStrip,
        readers: &[Reader],
    ) -> Vec<(CopyPlace, String)> {
        let things = self.pointed.labels.iter().filter_map(|(tagged, label)| {
            let place = match *tagged {
                Tagged::Thing(Target::Replica(index, of)) if (index, of) == (id.index, broker) => CopyPlace::Copy,
                Tagged::Thing(Target::Partition(index) | Target::Leader(index)) if index == id.index && is_read => {
                    CopyPlace::Copy
                }
                Tagged::Thing(Target::Group) if id.index == 0 => CopyPlace::Reader(
                    readers
                        .iter()
                        .position(|reader| reader.group == self.world.group().name())?,
                ),
                _ => return None,
            };
            Some((place, label.clone()))
        });
        let offsets = self
            .pointed
            .offsets
            .iter()
            .filter(|(index, ..)| *index == id.index && is_read);
        let offsets = offsets
            .filter_map(|(_, offset, label)| Some((CopyPlace::Column(strip.place_of(*offset)?), label.clone()?)));
        things.chain(offsets).collect()
    }
}

fn is_written_in_transactions(topic: Focus) -> bool {
    let mut applications = topic.setup().groups.iter().map(|group| &group.application);
    !topic.topic().producer.transactional_id.is_empty()
        || applications.any(|one| one.has_output_to(&topic.topic().name) && one.has_transactions())
}

/// `None` for a log with few records, such as that of a lesson about something else.
fn last_batch(log: &Log) -> Option<String> {
    let mut newest = log
        .entries_backwards()
        .take(2)
        .filter(|_| log.end() > 2 * COLUMNS as u64);
    let batch = &newest.find(|entry| !entry.batch.is_empty())?.batch;
    let (records, each) = (
        counted(batch.len().into(), "record"),
        u64::from(batch.size_bytes() / batch.len()),
    );
    let codec = match batch.codec() {
        Codec::None => "not compressed",
        codec => codec.name(),
    };
    Some(format!(
        "Last batch: {records}, {codec}, {} each",
        with_unit(each, Unit::Bytes)
    ))
}

#[cfg(test)]
mod tests;
