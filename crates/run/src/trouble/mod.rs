//! What is wrong now. The headline and all views take it from here, so they cannot disagree.
//!
//! [`Troubles`] are read from a snapshot of the world. What a snapshot cannot tell, such as how long a record has
//! waited or whether a lag grows, comes from the [`TroubleWatch`], which follows the events.
//!
//! **Invariant:** the troubles of a moment depend only on the plan, and not on the way to that moment.

mod behind;
mod bottleneck;
mod cluster;
mod consumers;
mod heat;
mod kind;
mod producers;
mod security;
mod systems;

pub use bottleneck::{BROKER_LIMIT_PERMILLE, Bottleneck, BottleneckCause, ConsumerLoad, Cure, capacity_factor};
pub use cluster::is_cut_off;
pub use heat::Heat;
pub use kind::{Severity, TroubleArea, TroubleKind};

use crate::Run;
use crate::projections::Projections;
use crate::projections::watch::TroubleWatch;
use crate::why::Words;
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::{Focus, ProcessState};
use partitura_engine::trace::Style;
use partitura_lesson::IntendedSymptoms;
use partitura_words::{capitalised, counted};
use tiny_sort::stable::sort_by_key;

/// One thing that is wrong now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trouble {
    /// What is wrong.
    pub kind: TroubleKind,
    /// Red or amber.
    pub severity: Severity,
    /// The partitions of the topic that it is about, ascending.
    pub partitions: Vec<u16>,
    /// The brokers, controllers, producers, consumers and systems that it is about.
    pub nodes: Vec<NodeId>,
    /// Whether it is about the group as a whole.
    pub is_of_group: bool,
    /// A number of records, as its [kind](TroubleKind) says; 0 for a kind without one.
    pub size: u64,
    /// One sentence without a full stop: `393 records wait for broker 1`.
    pub sentence: String,
}

impl Trouble {
    fn new(kind: TroubleKind, severity: Severity, sentence: &str) -> Self {
        Self {
            kind,
            severity,
            partitions: Vec::new(),
            nodes: Vec::new(),
            is_of_group: false,
            size: 0,
            sentence: capitalised(sentence),
        }
    }

    fn in_partitions(mut self, partitions: impl IntoIterator<Item = u16>) -> Self {
        self.partitions.extend(partitions);
        self
    }

    fn at_nodes(mut self, nodes: impl IntoIterator<Item = NodeId>) -> Self {
        self.nodes.extend(nodes);
        self
    }

    fn in_group(mut self) -> Self {
        self.is_of_group = true;
        self
    }

    fn with_size(self, size: u64) -> Self {
        Self { size, ..self }
    }

    /// Whether it is red.
    pub fn is_fault(&self) -> bool {
        self.severity == Severity::Fault
    }
}

/// All that is wrong now with one topic, one of its groups, and the cluster. Empty in a healthy run.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Troubles {
    /// The worst first.
    list: Vec<Trouble>,
    /// By partition: the records of [`TroubleKind::RecordsWait`].
    waiting: Vec<u64>,
}

impl Troubles {
    /// The troubles of the topic and the group that the run shows.
    pub fn from_run(run: &Run) -> Self {
        Self::from_view(run, run.focus(), &run.focus().view())
    }

    /// The troubles of any topic and group of the run. `view` is the snapshot of `world`.
    pub fn from_view(run: &Run, world: Focus, view: &ClusterView) -> Self {
        let shown = run.focus();
        let observed = Observed {
            world,
            view,
            projections: run.projections(),
            is_shown: (world.topic, world.group) == (shown.topic, shown.group),
        };
        let mut list = Vec::new();
        let waiting = producers::find(&observed, &mut list);
        cluster::find(&observed, waiting.iter().sum(), &mut list);
        consumers::find(&observed, &mut list);
        security::find(&observed, &mut list);
        systems::find(&observed, &mut list);
        Self { list, waiting }.sorted()
    }

    /// The same, but what a lesson intends is only a warning.
    #[must_use]
    pub fn with_intended(mut self, intended: IntendedSymptoms) -> Self {
        for trouble in self.list.iter_mut().filter(|one| intended.has(one.kind.as_intended())) {
            trouble.severity = Severity::Warning;
        }
        self.sorted()
    }

    fn sorted(mut self) -> Self {
        // Sizes change all the time. An order by size would make equal troubles swap places.
        sort_by_key(&mut self.list, |trouble| (trouble.severity, trouble.kind));
        self
    }

    /// All of them, the worst first.
    pub fn iter(&self) -> impl Iterator<Item = &Trouble> + Clone {
        self.list.iter()
    }

    /// Whether all is well.
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// The worst one.
    pub fn worst(&self) -> Option<&Trouble> {
        self.list.first()
    }

    /// The worst one of that kind.
    pub fn of_kind(&self, kind: TroubleKind) -> Option<&Trouble> {
        self.iter().find(|trouble| trouble.kind == kind)
    }

    /// The worst one of a partition.
    pub fn of_partition(&self, index: u16) -> Option<&Trouble> {
        self.all_of_partition(index).next()
    }

    /// The worst one of a partition in one area: in front of its log, in it, or behind it.
    pub fn of_partition_in(&self, index: u16, area: TroubleArea) -> Option<&Trouble> {
        self.all_of_partition(index).find(|trouble| trouble.kind.area() == area)
    }

    /// All of a partition, the worst first.
    pub fn all_of_partition(&self, index: u16) -> impl Iterator<Item = &Trouble> {
        self.iter()
            .filter(move |trouble| trouble.partitions.binary_search(&index).is_ok())
    }

    /// The worst one of any node.
    pub fn of_node(&self, node: NodeId) -> Option<&Trouble> {
        self.iter().find(|trouble| trouble.nodes.contains(&node))
    }

    /// The worst one of a broker. That includes records that wait for it.
    pub fn of_broker(&self, id: BrokerId) -> Option<&Trouble> {
        self.of_node(id.into())
    }

    /// The worst one of a consumer. That includes the lag of its partitions.
    pub fn of_consumer(&self, number: u8) -> Option<&Trouble> {
        self.of_node(NodeId::Consumer(number))
    }

    /// The worst one of any producer of the topic.
    pub fn of_producers(&self) -> Option<&Trouble> {
        let is_producer = |node: &NodeId| matches!(node, NodeId::Producer(_));
        self.iter().find(|trouble| trouble.nodes.iter().any(is_producer))
    }

    /// The worst one of the group or of any of its consumers.
    pub fn of_group(&self) -> Option<&Trouble> {
        let is_consumer = |node: &NodeId| matches!(node, NodeId::Consumer(_));
        self.iter()
            .find(|trouble| trouble.is_of_group || trouble.nodes.iter().any(is_consumer))
    }

    /// The records for a partition that are stuck in the producers; 0 while writes go through in time.
    pub fn waiting_for(&self, partition: u16) -> u64 {
        self.waiting.get(usize::from(partition)).copied().unwrap_or(0)
    }

    /// The sentence of a trouble. If there are more of its kind, one sentence for all: `3 partitions fall behind: …`.
    pub fn summed_up(&self, trouble: &Trouble) -> String {
        let alike = self
            .iter()
            .filter(|other| (other.kind, other.severity) == (trouble.kind, trouble.severity));
        let count = alike.clone().count();
        let records = records_wait(alike.map(|other| other.size).sum());
        match trouble.kind {
            _ if count < 2 => trouble.sentence.clone(),
            TroubleKind::RecordsWait => format!("{records} in the producers"),
            TroubleKind::PartitionBlocked => format!("Failing records block {count} partitions"),
            TroubleKind::ConsumerDown => format!("{count} consumers do not read their partitions"),
            TroubleKind::LagGrows => format!("{count} partitions fall behind: {records}"),
            TroubleKind::LagStays => format!("{count} partitions stay behind: {records}"),
            TroubleKind::LagDrains => format!("{count} partitions catch up: {records}"),
            TroubleKind::BrokerDown => format!("{count} brokers are down"),
            TroubleKind::BrokerCutOff => format!("{count} brokers are cut off"),
            _ => trouble.sentence.clone(),
        }
    }

    /// Like [`Self::summed_up`], but without the number of records: `P3 falls behind`.
    pub fn without_count(&self, trouble: &Trouble) -> String {
        match trouble.kind {
            TroubleKind::RecordsWait => "Writes wait".to_owned(),
            TroubleKind::RecordsLost => "Acknowledged records are lost".to_owned(),
            TroubleKind::SendsFail => "Records could not be sent".to_owned(),
            TroubleKind::SlowWrites => "Writes are slow".to_owned(),
            // In the line of a lesson, `crashed` would read like an event of the open step.
            TroubleKind::BrokerDown => self.summed_up(trouble).replace(" crashed", " is down"),
            // The other sentences have their details behind a colon.
            _ => self
                .summed_up(trouble)
                .split(": ")
                .next()
                .unwrap_or_default()
                .to_owned(),
        }
    }

    /// The worst kinds in full sentences, for a description in words; `None` if all is well.
    pub fn description(&self) -> Option<String> {
        /// More kinds are left out.
        const MAX: usize = 4;
        let kinds = self.list.chunk_by(|a, b| (a.kind, a.severity) == (b.kind, b.severity));
        let sentences: Vec<String> = kinds.take(MAX).map(|alike| self.summed_up(&alike[0])).collect();
        (!sentences.is_empty()).then(|| format!("Trouble: {}.", sentences.join(". ")))
    }
}

/// What troubles are read from.
struct Observed<'a> {
    world: Focus<'a>,
    view: &'a ClusterView,
    projections: &'a Projections,
    /// Whether the whole account is about this topic and this group. Its watch is about all of them.
    is_shown: bool,
}

impl Observed<'_> {
    fn watch(&self) -> &TroubleWatch {
        &self.projections.watch
    }

    /// `broker 2`, `consumer 1`.
    fn name(&self, node: NodeId) -> String {
        let words = Words {
            names: self.world.names(),
            topic: self.world.topic_id(),
        };
        words.node(node)
    }
}

/// `P1 has`, `P0 and P2 have`, `5 partitions have`: the subject of a sentence, with one of two forms of its verb.
fn partitions_with(partitions: &[u16], one: &str, many: &str) -> String {
    let verb = if partitions.len() == 1 { one } else { many };
    format!("{} {verb}", partition_names(partitions))
}

/// `P1`, `P0 and P2`, `5 partitions`.
fn partition_names(partitions: &[u16]) -> String {
    match partitions {
        [only] => format!("P{only}"),
        [first, second] => format!("P{first} and P{second}"),
        _ => format!("{} partitions", partitions.len()),
    }
}

/// `1 record waits`, `393 records wait`.
fn records_wait(records: u64) -> String {
    let verb = if records == 1 { "waits" } else { "wait" };
    format!("{} {verb}", counted(records, "record"))
}

/// How bad the state of a process is, and the end of a sentence about it; `None` if the process runs.
fn process_trouble(process: ProcessState) -> Option<(Severity, &'static str)> {
    match process {
        ProcessState::Running | ProcessState::ShuttingDown => None,
        ProcessState::Stopped => Some((Severity::Warning, "is stopped")),
        ProcessState::Paused => Some((Severity::Fault, "is paused")),
        ProcessState::Crashed => Some((Severity::Fault, "crashed")),
        ProcessState::DiskLost => Some((Severity::Fault, "lost its disk")),
        ProcessState::PoweredOff => Some((Severity::Fault, "has no power")),
        ProcessState::Removed => Some((Severity::Warning, "is removed")),
    }
}

#[cfg(test)]
mod tests;
