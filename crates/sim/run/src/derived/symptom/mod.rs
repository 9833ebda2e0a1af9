//! Finds what is currently wrong in a run. The headline and all views use these symptoms, so they cannot disagree.
//!
//! [`Symptoms`] are read from a snapshot of the world. What a snapshot cannot show, such as how long a record has
//! waited or whether a lag grows, comes from the [`SymptomWatch`], which follows the events.
//!
//! **Invariant:** the symptoms at a given time depend only on the plan, not on how playback reached that time.

mod behind;
mod blockage;
mod bottleneck;
mod cluster;
mod consumers;
mod failures;
mod heat;
mod kind;
mod producers;
mod security;
mod share_groups;
mod systems;

pub use blockage::Blockage;
pub use bottleneck::{
    BROKER_LIMIT_PERMILLE, Bottleneck, BottleneckCause, ConsumerLoad, Finding, HotKey, Remedy, capacity_factor,
};
pub use cluster::is_cut_off;
pub use heat::Heat;
pub use kind::{Severity, SymptomArea, SymptomKind};

use crate::Run;
use crate::derived::milestone::partition_names;
use crate::derived::projections::Projections;
use crate::derived::projections::watch::SymptomWatch;
use crate::derived::why::Labels;
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::{Focus, ProcessState};
use partitura_engine::trace::Style;
use partitura_format::{capitalised, counted};
use partitura_lesson::IntendedSymptoms;
use tiny_sort::stable::sort_by_key;

/// A current problem in a run, such as a crashed broker or a growing lag.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Symptom {
    pub kind: SymptomKind,
    /// Whether the symptom is a fault (red) or a warning (amber).
    pub severity: Severity,
    /// The indexes of the affected partitions, in ascending order.
    pub partitions: Vec<u16>,
    /// The affected brokers, controllers, producers, consumers and systems.
    pub nodes: Vec<NodeId>,
    /// Whether the symptom affects the group as a whole.
    pub is_of_group: bool,
    /// The number of affected records, as defined by the symptom's [kind](SymptomKind), or 0 if the kind defines none.
    pub size: u64,
    /// One sentence without a full stop: `393 records wait for broker 1`.
    pub sentence: String,
}

impl Symptom {
    fn new(kind: SymptomKind, severity: Severity, sentence: &str) -> Self {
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

    /// The symptom's sentence without its number of records: `P3 falls behind`.
    pub fn without_count(&self) -> String {
        without_count(self.kind, &self.sentence)
    }

    /// Whether the symptom is a fault rather than a warning.
    pub fn is_fault(&self) -> bool {
        self.severity == Severity::Fault
    }
}

/// All current symptoms of one topic, one of its groups, and the cluster. Empty in a healthy run.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Symptoms {
    /// The symptoms, worst first.
    list: Vec<Symptom>,
    /// The number of records stuck in the producers ([`SymptomKind::RecordsWait`]), by partition.
    waiting: Vec<u64>,
}

impl Symptoms {
    /// The symptoms of the topic and the group that the run shows.
    pub fn from_run(run: &Run) -> Self {
        Self::from_view(run, run.focus(), &run.focus().view())
    }

    /// The symptoms of any topic and group of the run. `view` is the snapshot of `focus`.
    pub fn from_view(run: &Run, focus: Focus, view: &ClusterView) -> Self {
        let shown = run.focus();
        let is_shown = (focus.topic, focus.group) == (shown.topic, shown.group);
        let observed = Observed {
            focus,
            view,
            projections: run.projections(),
            // Failing records are tracked only for the topic and group that are shown.
            blockages: if is_shown { run.blockages(view) } else { Vec::new() },
        };
        let mut list = Vec::new();
        // This also returns the number of records that are stuck in the producers, for each partition.
        let waiting = producers::find(&observed, &mut list);
        cluster::find(&observed, waiting.iter().sum(), &mut list);
        consumers::find(&observed, &mut list);
        failures::find(&observed, &mut list);
        share_groups::find(&observed, &mut list);
        security::find(&observed, &mut list);
        systems::find(&observed, &mut list);
        Self { list, waiting }.sorted()
    }

    /// Returns these symptoms, with those that a lesson intends lowered to warnings.
    #[must_use]
    pub fn with_intended(mut self, intended: IntendedSymptoms) -> Self {
        for symptom in self.list.iter_mut().filter(|one| intended.has(one.kind.as_intended())) {
            symptom.severity = Severity::Warning;
        }
        self.sorted()
    }

    /// Removes the symptoms of one kind.
    pub fn remove(&mut self, kind: SymptomKind) {
        self.list.retain(|symptom| symptom.kind != kind);
    }

    fn sorted(mut self) -> Self {
        // Sizes change all the time. An order by size would make equal symptoms swap places.
        sort_by_key(&mut self.list, |symptom| (symptom.severity, symptom.kind));
        self
    }

    /// Returns all symptoms, worst first.
    pub fn iter(&self) -> impl Iterator<Item = &Symptom> + Clone {
        self.list.iter()
    }

    /// Whether there are no symptoms.
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    /// Returns the worst symptom.
    pub fn worst(&self) -> Option<&Symptom> {
        self.list.first()
    }

    /// Returns the worst symptom of the given kind.
    pub fn of_kind(&self, kind: SymptomKind) -> Option<&Symptom> {
        self.iter().find(|symptom| symptom.kind == kind)
    }

    /// Returns the worst symptom of a partition.
    pub fn of_partition(&self, index: u16) -> Option<&Symptom> {
        self.all_of_partition(index).next()
    }

    /// Returns the worst symptom of a partition in one area: writing, the cluster, or reading.
    pub fn of_partition_in(&self, index: u16, area: SymptomArea) -> Option<&Symptom> {
        self.all_of_partition(index).find(|symptom| symptom.kind.area() == area)
    }

    /// Returns all symptoms of a partition, worst first.
    pub fn all_of_partition(&self, index: u16) -> impl Iterator<Item = &Symptom> {
        self.iter()
            .filter(move |symptom| symptom.partitions.binary_search(&index).is_ok())
    }

    /// Returns the worst symptom of a node.
    pub fn of_node(&self, node: NodeId) -> Option<&Symptom> {
        self.iter().find(|symptom| symptom.nodes.contains(&node))
    }

    /// Returns the worst symptom of a broker, including records that wait for it.
    pub fn of_broker(&self, id: BrokerId) -> Option<&Symptom> {
        self.of_node(id.into())
    }

    /// Returns the worst symptom of a consumer, including the lag of its partitions.
    pub fn of_consumer(&self, number: u8) -> Option<&Symptom> {
        self.of_node(NodeId::Consumer(number))
    }

    /// Returns the worst symptom of any producer of the topic.
    pub fn of_producers(&self) -> Option<&Symptom> {
        let is_producer = |node: &NodeId| matches!(node, NodeId::Producer(_));
        self.iter().find(|symptom| symptom.nodes.iter().any(is_producer))
    }

    /// Returns the worst symptom of the group or of any of its consumers.
    pub fn of_group(&self) -> Option<&Symptom> {
        let is_consumer = |node: &NodeId| matches!(node, NodeId::Consumer(_));
        self.iter()
            .find(|symptom| symptom.is_of_group || symptom.nodes.iter().any(is_consumer))
    }

    /// Returns the number of records for a partition that are stuck in the producers, or 0 while writes succeed in
    /// time.
    pub fn waiting_for(&self, partition: u16) -> u64 {
        self.waiting.get(usize::from(partition)).copied().unwrap_or(0)
    }

    /// The sentence of a symptom. If there are more of its kind, one sentence for all: `3 partitions fall behind: …`.
    pub fn summed_up(&self, symptom: &Symptom) -> String {
        let alike = self
            .iter()
            .filter(|other| (other.kind, other.severity) == (symptom.kind, symptom.severity));
        let count = alike.clone().count();
        if count < 2 {
            return symptom.sentence.clone();
        }
        let records = records_wait(alike.map(|other| other.size).sum());
        match symptom.kind {
            SymptomKind::RecordsWait => format!("{records} in the producers"),
            SymptomKind::PartitionBlocked => format!("Failing records block {count} partitions"),
            SymptomKind::ConsumerDown => format!("{count} consumers do not read their partitions"),
            SymptomKind::LagGrows => format!("{count} partitions fall behind: {records}"),
            SymptomKind::LagStays => format!("{count} partitions stay behind: {records}"),
            SymptomKind::LagDrains => format!("{count} partitions catch up: {records}"),
            SymptomKind::BrokerDown => format!("{count} brokers are down"),
            SymptomKind::BrokerCutOff => format!("{count} brokers are cut off"),
            _ => symptom.sentence.clone(),
        }
    }

    /// Like [`Self::summed_up`], but without the number of records: `P3 falls behind`.
    pub fn without_count(&self, symptom: &Symptom) -> String {
        without_count(symptom.kind, &self.summed_up(symptom))
    }

    /// Returns the worst kinds of symptom as full sentences, for a text description, or `None` if there are no
    /// symptoms.
    pub fn description(&self) -> Option<String> {
        /// The maximum number of kinds in the description.
        const MAX: usize = 4;
        let kinds = self.list.chunk_by(|a, b| (a.kind, a.severity) == (b.kind, b.severity));
        let sentences: Vec<String> = kinds.take(MAX).map(|alike| self.summed_up(&alike[0])).collect();
        (!sentences.is_empty()).then(|| format!("Problem: {}.", sentences.join(". ")))
    }
}

fn without_count(kind: SymptomKind, sentence: &str) -> String {
    match kind {
        SymptomKind::RecordsWait => "Writes wait".to_owned(),
        SymptomKind::RecordsLost => "Acknowledged records are lost".to_owned(),
        SymptomKind::SendsFail => "Records could not be sent".to_owned(),
        SymptomKind::SlowWrites => "Writes are slow".to_owned(),
        SymptomKind::GroupStuck => "The group is still rebalancing".to_owned(),
        // In the headline of a lesson, `crashed` would read like an event of the open step.
        SymptomKind::BrokerDown => sentence.replace(" crashed", " is down"),
        // The other sentences have their details behind a colon.
        _ => sentence.split(": ").next().unwrap_or_default().to_owned(),
    }
}

/// The inputs from which symptoms are computed.
struct Observed<'a> {
    focus: Focus<'a>,
    view: &'a ClusterView,
    projections: &'a Projections,
    /// The failing records that block others. Only those of the shown topic and group are known.
    blockages: Vec<Blockage>,
}

impl Observed<'_> {
    fn watch(&self) -> &SymptomWatch {
        &self.projections.watch
    }

    /// Returns the display name of a node, such as `broker 2` or `consumer 1`.
    fn name(&self, node: NodeId) -> String {
        let labels = Labels {
            names: self.focus.names(),
            topic: self.focus.topic_id(),
        };
        labels.node(node)
    }
}

/// Returns the names of the partitions followed by the singular or plural verb: `P1 has`, `P0 and P2 have`,
/// `5 partitions have`.
fn partitions_with(partitions: &[u16], one: &str, many: &str) -> String {
    let verb = if partitions.len() == 1 { one } else { many };
    format!("{} {verb}", partition_names(partitions))
}

/// Returns a phrase such as `1 record waits` or `393 records wait`.
fn records_wait(records: u64) -> String {
    let verb = if records == 1 { "waits" } else { "wait" };
    format!("{} {verb}", counted(records, "record"))
}

/// Returns the severity of a process state and a phrase for it, such as `is paused`, or `None` if the process is
/// running.
fn process_symptom(process: ProcessState) -> Option<(Severity, &'static str)> {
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
