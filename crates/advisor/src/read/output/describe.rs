//! Parses the output of `kafka-topics --describe`, from Kafka 0.8 to 4.4 and from Confluent Platform.
//!
//! A large paste has 20,000 of these lines, so each line is scanned once and only its lists are allocated. A value ends
//! where the next label begins, so it does not matter whether the tabs survived the paste.

use super::found::PasteBuilder;
use super::lines::{Line, Prefix};
use super::{OutputReader, Section, values};
use crate::cluster::{KafkaVersion, NodeNumber, Notation, Partition, Topic, ValueOrigin};
use partitura_engine::setup::Setting;

const TOOL: &str = "kafka-topics";
/// A terminal breaks a line into no more pieces than this.
const MAX_PIECES: usize = 40;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Label {
    Topic,
    Partition,
    Leader,
    Adding,
    Removing,
    Replicas,
    Isr,
    Elr,
    TopicId,
    PartitionCount,
    ReplicationFactor,
    Configs,
    Offline,
    Observers,
    Deletion,
    Other,
}

/// The labels that the tool prints. The first match wins, so `LastKnownElr` must come before its suffix `Elr`.
const LABELS: [(&str, Label); 21] = [
    ("Topic", Label::Topic),
    ("Partition", Label::Partition),
    ("Leader", Label::Leader),
    ("Isr", Label::Isr),
    ("LastKnownElr", Label::Other),
    ("Elr", Label::Elr),
    ("Adding Replicas", Label::Adding),
    ("Removing Replicas", Label::Removing),
    // A terminal has wrapped the line at the space.
    ("AddingReplicas", Label::Adding),
    ("RemovingReplicas", Label::Removing),
    ("OfflineReplicas", Label::Offline),
    ("Replicas", Label::Replicas),
    ("TopicId", Label::TopicId),
    ("PartitionCount", Label::PartitionCount),
    ("ReplicationFactor", Label::ReplicationFactor),
    ("Configs", Label::Configs),
    ("Offline", Label::Offline),
    ("LiveObservers", Label::Other),
    ("Observers", Label::Observers),
    ("MarkedForDeletion", Label::Deletion),
    ("LinkName", Label::Other),
];

/// What the tool prints about one topic or one partition.
#[derive(Default)]
struct Entry<'a> {
    values: [Option<&'a str>; Label::Other as usize + 1],
    ends_with_isr: bool,
}

impl<'a> Entry<'a> {
    /// Parses the first entry of `text`, which begins with a label. Also returns the remaining text, because a web page
    /// can join lines.
    fn parse(text: &'a str) -> (Self, &'a str) {
        let mut entry = Self::default();
        let mut open: Option<(Label, usize)> = None;
        let mut end = text.len();
        for (colon, _) in text.bytes().enumerate().filter(|(_, byte)| *byte == b':') {
            let from = open.map_or(0, |(_, from)| from);
            let Some((length, label)) = label_at_end(&text[from..colon]) else {
                continue;
            };
            let start = colon - length;
            if open.is_some() && label == Label::Topic {
                end = start;
                break;
            }
            // The value of a setting can be any text.
            if open.is_some_and(|(label, _)| label == Label::Configs)
                && ![Label::Deletion, Label::Other].contains(&label)
            {
                continue;
            }
            if let Some((label, from)) = open.replace((label, colon + 1)) {
                entry.values[label as usize].get_or_insert(text[from..start].trim_ascii());
            }
        }
        if let Some((label, from)) = open {
            entry.values[label as usize].get_or_insert(text[from..end].trim_ascii());
            entry.ends_with_isr = label == Label::Isr;
        }
        (entry, &text[end..])
    }

    fn get(&self, label: Label) -> Option<&'a str> {
        self.values[label as usize]
    }

    fn has(&self, label: Label) -> bool {
        self.get(label).is_some()
    }

    fn is_whole(&self) -> bool {
        self.has(Label::Isr) || self.has(Label::Configs)
    }

    /// Whether the entry comes from `kafka-topics`. A log or a YAML file can contain `topic:` and `partition:`, too.
    fn is_from_tool(&self) -> bool {
        let is_number = |label| {
            self.get(label)
                .is_some_and(|value| value.bytes().all(|byte| byte.is_ascii_digit()))
        };
        is_number(Label::Partition) && self.has(Label::Leader)
            || self.has(Label::Topic)
                && (self.has(Label::TopicId) && !self.has(Label::Partition) || self.has(Label::PartitionCount))
    }

    /// Parses a list of brokers that most lines lack, such as the ELR. Returns an empty list if it is absent, and
    /// `None` if it is malformed.
    fn optional_nodes(&self, label: Label) -> Option<Vec<NodeNumber>> {
        match self.get(label) {
            None | Some("" | "N/A") => Some(Vec::new()),
            Some(list) => values::nodes(without_comment(list)),
        }
    }
}

fn label_at_end(text: &str) -> Option<(usize, Label)> {
    let bytes = text.as_bytes();
    let last = bytes.last()?.to_ascii_lowercase();
    let ends_with = |name: &[u8]| {
        name.last() == Some(&last)
            && bytes.len() >= name.len()
            && bytes[bytes.len() - name.len()..].eq_ignore_ascii_case(name)
    };
    LABELS
        .iter()
        .find(|(name, _)| ends_with(name.as_bytes()))
        .map(|(name, label)| (name.len(), *label))
}

/// Returns the byte index at which the first entry of `line` begins.
fn entry_start(line: &str) -> Option<usize> {
    let indent = line.len() - line.trim_ascii_start().len();
    if line[indent..].starts_with("Topic:") {
        return Some(indent);
    }
    line.find("Topic:")
        .or_else(|| line.find("topic: "))
        .or_else(|| line.find("Partition: "))
}

/// Removes a note that a person has written behind a list, such as `<- broker 3 is missing`.
fn without_comment(value: &str) -> &str {
    let length = value
        .bytes()
        .take_while(|byte| byte.is_ascii_digit() || b", \t[]".contains(byte))
        .count();
    let (list, rest) = value.split_at(length);
    let is_apart = list.is_empty() || list.ends_with([' ', '\t']);
    // Dots, `>` and `$` show where a program has truncated the line.
    let is_comment = is_apart && !rest.starts_with(['.', '…', '>', '$']) || rest.starts_with(['"', '\'', '*']);
    if is_comment { list.trim_ascii_end() } else { value }
}

/// Whether `line` has only numbers and fragments of labels, like the tail of a wrapped partition line.
fn is_end_of_partition(line: &str) -> bool {
    let is_piece = |word: &str| LABELS.iter().any(|(name, _)| name.contains(word)) || "N/A true".contains(word);
    let mut words = line.split(|char: char| char.is_ascii_digit() || ",: \t".contains(char));
    !line.trim_ascii().is_empty() && words.all(is_piece)
}

impl<'a> OutputReader<'a> {
    /// Reads a line of `kafka-topics --describe` with its continuation lines, if a terminal has wrapped it. Returns
    /// whether the line is from that tool.
    pub(super) fn read_describe(&mut self, line: &'a Line<'a>) -> bool {
        let Some(start) = entry_start(&line.text) else {
            return false;
        };
        let (front, text) = line.text.split_at(start);
        let (mut entry, mut rest) = Entry::parse(text);
        let pieces = if line.is_unpacked() {
            Vec::new()
        } else {
            self.wrapped_pieces(Prefix::new(front), text, &entry)
        };
        let joined;
        if !pieces.is_empty() {
            joined = [text, &pieces.concat()].concat();
            (entry, rest) = Entry::parse(&joined);
        }
        if !entry.is_from_tool() {
            return false;
        }
        self.ahead = &self.ahead[pieces.len()..];
        self.begin(front, Section::None);
        if self.command.has("--under-min-isr-partitions") && entry.has(Label::Partition) {
            self.found.caution(
                "The command lists partitions below their minimum. These refuse writes with acks=all. \
                                Only a describe without a filter shows that minimum.",
            );
        }
        if pieces.is_empty() {
            self.found.widths.add(line, &entry);
        }
        loop {
            let is_read = if entry.has(Label::Partition) {
                self.add_described_partition(line.number, &entry)
            } else {
                add_topic(&entry, self.is_from_zookeeper(&entry), &mut self.found)
            };
            if is_read.is_none() {
                self.found.mark_unreadable(TOOL, line.number);
            }
            if let (Some("true"), Some(name)) = (entry.get(Label::Deletion), entry.get(Label::Topic))
                && is_read.is_some()
            {
                self.found.cluster.deleted_topics.insert(name.to_owned());
            }
            if rest.is_empty() {
                return true;
            }
            (entry, rest) = Entry::parse(rest);
        }
    }

    /// Whether the tool queried ZooKeeper, which stores only a topic's overrides. The format does not show this, so an
    /// old output without its command counts as such if `--zookeeper` appears anywhere in the paste.
    fn is_from_zookeeper(&self, entry: &Entry) -> bool {
        let may_be = !self.command.has("--bootstrap-server") && !entry.has(Label::TopicId);
        self.command.has("--zookeeper")
            || may_be && *self.names_zookeeper.get_or_init(|| self.text.contains("--zookeeper"))
    }

    /// Returns the following lines that continue `text` because a terminal has wrapped it.
    fn wrapped_pieces(&self, prefix: Prefix, text: &str, entry: &Entry) -> Vec<&'a str> {
        let begins_entry =
            |line: &Line| line.text.trim_ascii_start().starts_with("Topic:") || line.text.contains("Topic:");
        let ahead = self
            .ahead
            .iter()
            .take(MAX_PIECES)
            .take_while(|line| !begins_entry(line));
        let mut pieces: Vec<&'a str> = ahead.map(|line| prefix.strip(&line.text)).collect();
        if pieces.is_empty() || !text.starts_with("Topic:") && !entry.is_whole() {
            return Vec::new();
        }
        let mut count = 0;
        let mut joined = text.to_owned();
        while !Entry::parse(&joined).0.is_whole() {
            match pieces.get(count) {
                Some(piece) if count < 4 => joined.push_str(piece),
                _ => return Vec::new(),
            }
            count += 1;
        }
        if Entry::parse(&joined).0.has(Label::Isr) {
            count += pieces[count..]
                .iter()
                .take_while(|piece| is_end_of_partition(piece))
                .count();
        } else {
            // Only the tool's own text stands between the line of a topic and that of its first partition.
            let is_list = |piece: &&str| !piece.trim_ascii().contains([' ', '\t']) && !piece.starts_with("..");
            let goes_on = self.ahead.get(pieces.len()).is_some_and(begins_entry);
            if goes_on && pieces[count..].iter().all(is_list) {
                count = pieces.len();
            }
        }
        pieces.truncate(count);
        pieces
    }

    fn add_described_partition(&mut self, line: usize, entry: &Entry) -> Option<()> {
        let found = &mut self.found;
        let nameless;
        let topic = match entry.get(Label::Topic) {
            Some(name) => name,
            None => {
                nameless = found.topic_name(self.command.topic());
                found.remark_if_nameless(&nameless);
                &nameless
            }
        };
        // If the line before has more columns, this one is cut off, perhaps in the middle of its ISR.
        let has_more_columns = entry.has(Label::Elr) || entry.has(Label::Offline);
        let is_cut = entry.ends_with_isr && found.widths.has_more_columns && found.topics.current_name() == Some(topic);
        found.widths.has_more_columns = has_more_columns || is_cut;
        let mut partition = Partition {
            index: values::partition_index(entry.get(Label::Partition)?)?,
            leader: values::leader(entry.get(Label::Leader)?)?,
            replicas: values::nodes(entry.get(Label::Replicas).filter(|_| entry.has(Label::Isr))?)?,
            isr: values::nodes(without_comment(entry.get(Label::Isr)?)),
            elr: entry.optional_nodes(Label::Elr)?,
            adding: entry.optional_nodes(Label::Adding)?,
            removing: entry.optional_nodes(Label::Removing)?,
        };
        partition
            .isr
            .take_if(|isr| is_cut && isr.len() < partition.replicas.len());
        // Brokers before 3.7 have no ELR, and the tool then prints `N/A` (KIP-966).
        if entry.has(Label::Other) && entry.get(Label::Elr).is_some_and(|elr| elr != "N/A") {
            found.set_version(KafkaVersion::Since37);
        }
        found.offline.extend(entry.optional_nodes(Label::Offline)?);
        let observers = entry.optional_nodes(Label::Observers)?;
        if let Some(isr) = partition.isr.as_ref().filter(|_| !observers.is_empty()) {
            partition
                .replicas
                .retain(|node| isr.contains(node) || !observers.contains(node));
            found.remark("Confluent's observers stay out of the ISR by design, so they do not count as replicas here.");
        }
        found.is_running_outdated = true;
        found.add_partition(TOOL, line, topic, partition);
        Some(())
    }
}

fn add_topic(entry: &Entry, is_from_zookeeper: bool, found: &mut PasteBuilder) -> Option<()> {
    let mut topic = Topic::new(entry.get(Label::Topic)?, Notation::default());
    let number = |label| Some(values::first_word(entry.get(label)?).0);
    topic.partition_count = Some(values::partition_count(number(Label::PartitionCount)?)?);
    topic.replication_factor = number(Label::ReplicationFactor).and_then(values::replication_factor);
    let origin = if is_from_zookeeper {
        ValueOrigin::Written
    } else {
        ValueOrigin::Printed
    };
    let configs = entry.get(Label::Configs);
    let is_whole = configs.is_some_and(|configs| read_settings(configs, origin, &mut topic, found));
    topic.has_all_settings = is_whole && !is_from_zookeeper;
    topic.has_all_overrides = is_whole && is_from_zookeeper;
    if is_from_zookeeper {
        found.remark(
            "With --zookeeper, the tool prints only a topic's own settings. Those that it inherits are not known. \
             With --bootstrap-server, it prints them, too.",
        );
    }
    if !is_whole {
        found.caution("The settings of a topic are cut off. Those that are missing are not known.");
    }
    found.topics.add_topic(topic).then_some(())?;
    found.widths.has_more_columns = false;
    // The tool prints the id of a topic since Kafka 2.8.
    if !entry.has(Label::TopicId) {
        found.set_version(KafkaVersion::Before37);
    }
    found.read_from(TOOL);
    Some(())
}

/// Reads `a=1,b=x,y`, in which a value can have commas. Returns whether the list is complete and its values are
/// readable.
fn read_settings(list: &str, origin: ValueOrigin, topic: &mut Topic, found: &mut PasteBuilder) -> bool {
    let mut is_whole = !list.ends_with([',', '.', '…', '>', '$']);
    for piece in list.split([',', ' ', '\t']) {
        if let Some((name, value)) = piece.split_once('=') {
            let mut both = ["compact,delete", "delete,compact"].into_iter();
            let value = both
                .find(|both| name == Setting::CLEANUP_POLICY.name && list.contains(both))
                .unwrap_or(value);
            is_whole &= found.set(&mut topic.settings, name, value, origin);
        }
    }
    // A name without a value is cut off. A word without a dot can be the rest of a value, as in `compact,delete`.
    let last = list.rsplit(',').next().unwrap_or_default();
    let is_value =
        |text: &str| matches!(text, "compact" | "delete") || !text.starts_with(|char: char| char.is_ascii_lowercase());
    is_whole && (last.contains('=') || is_value(last))
}

/// Tracks the widest lines of `kafka-topics --describe` to detect truncation. A pager cuts all long lines at the same
/// column and leaves no other trace.
#[derive(Default)]
pub(super) struct LineWidths {
    widest: usize,
    /// Whether one of the widest lines ends in an ISR that lacks replicas.
    has_short_isr: bool,
    /// Whether the line of a topic is among the widest.
    has_topic: bool,
    /// Whether the previous partition line had columns after its ISR.
    has_more_columns: bool,
}

impl LineWidths {
    /// The usual widths of a terminal.
    const USUAL: [usize; 4] = [80, 100, 120, 132];

    fn add(&mut self, line: &Line, entry: &Entry) {
        let is_topic = !entry.has(Label::Partition);
        let length = |label| entry.get(label).map_or(0, str::len);
        let has_short_isr = entry.ends_with_isr && length(Label::Isr) < length(Label::Replicas);
        let width = line.text.len();
        if width > self.widest {
            (self.widest, self.has_short_isr, self.has_topic) = (width, false, false);
        }
        if width == self.widest {
            self.has_short_isr |= has_short_isr;
            self.has_topic |= is_topic;
        }
    }

    pub(super) fn seem_cut(&self) -> bool {
        self.has_short_isr && (self.has_topic || Self::USUAL.contains(&self.widest))
    }
}
