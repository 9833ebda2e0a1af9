//! The writers that matter in a log: transactional ids, and applications that write results.

use crate::process::ProcessStatus;
use partitura_engine::apps::application::{CallName, Guarantee};
use partitura_engine::base::NodeId;
use partitura_engine::log::{TransactionMetadata, TransactionState};
use partitura_engine::observe::ClusterView;
use partitura_engine::sim::{Command, Focus};
use partitura_run::format::{capitalised, counted, time_left};
use partitura_run::why::node;

/// The most writers of a kind that are listed.
const LISTED: usize = 6;

/// One line.
#[derive(Debug, Clone, PartialEq)]
pub struct Writer {
    /// The transactional id, or `Consumer 2`.
    pub name: String,
    /// Its process; `None` for a transactional id that is not used any more.
    pub node: Option<NodeId>,
    /// The word behind its name.
    pub state: WriterState,
    /// The state in a sentence.
    pub sentence: String,
    /// Details for those who know Kafka.
    pub details: String,
    /// The commands that a person can give it, each with the text of its button.
    pub commands: Vec<(String, Command)>,
}

/// The state of a [`Writer`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WriterState {
    /// Of a transactional id, as its coordinator has it.
    Transaction {
        /// The CSS class of its colour.
        class: &'static str,
        /// Kafka's name for it: `Ongoing`.
        name: &'static str,
    },
    /// Of an application.
    Process(ProcessStatus),
}

/// The transactional ids of the run, as their coordinators have them.
pub fn transactions(world: Focus, views: &[ClusterView]) -> Vec<Writer> {
    let mut known: Vec<_> = world.transactions().collect();
    // An application with a new id at each start leaves many behind.
    known.sort_by_key(|(id, state)| {
        (
            world.transaction_owner(id).is_none() && state.partitions.is_empty(),
            state.producer_id,
        )
    });
    let line = |(id, state): (&std::sync::Arc<str>, &TransactionMetadata)| {
        let owner = world.transaction_owner(id);
        let coordinator = world
            .transaction_coordinator(id)
            .map_or(0, |broker| world.setup().broker_ids.of(broker));
        let mut producers = views.iter().flat_map(|view| &view.producers);
        let waiting = producers
            .find(|producer| Some(producer.node) == owner)
            .map_or(0, |producer| producer.waiting);
        let (class, mut sentence) = words(state, world);
        match owner {
            None => sentence += " Its producer is gone.",
            Some(_) if waiting > 0 => {
                sentence += &format!(" In its producer's buffer: {}.", counted(waiting, "record"));
            }
            Some(_) => {}
        }
        Writer {
            name: id.to_string(),
            node: owner,
            state: WriterState::Transaction {
                class,
                name: state.state.name(),
            },
            sentence,
            details: format!(
                "producer id {} · epoch {} · coordinator: broker {coordinator}",
                state.producer_id, state.epoch
            ),
            commands: owner.map(|owner| calls(owner, world)).unwrap_or_default(),
        }
    };
    known.into_iter().take(LISTED).map(line).collect()
}

fn words(state: &TransactionMetadata, world: Focus) -> (&'static str, String) {
    let name = |partition: &_| match world.names().partition(*partition) {
        name if name.starts_with("__") => "the group's offsets".to_owned(),
        name => name,
    };
    let partitions = state
        .partitions
        .iter()
        .take(LISTED)
        .map(name)
        .collect::<Vec<_>>()
        .join(", ");
    match state.state {
        TransactionState::Empty => ("", "No transaction yet.".to_owned()),
        TransactionState::Ongoing => {
            let left = time_left((state.started_us + state.timeout_us).saturating_sub(world.now()));
            ("open", format!("Open in {partitions}. It times out in {left}."))
        }
        TransactionState::PrepareCommit => (
            "open",
            format!("The commit is decided. Markers to write: {partitions}."),
        ),
        TransactionState::PrepareAbort => ("open", format!("The abort is decided. Markers to write: {partitions}.")),
        TransactionState::CompleteCommit => ("committed", "Its last transaction is committed.".to_owned()),
        TransactionState::CompleteAbort => ("aborted", "Its last transaction is aborted.".to_owned()),
    }
}

/// The calls of a producer whose transactions a person begins and ends.
fn calls(owner: NodeId, world: Focus) -> Vec<(String, Command)> {
    let NodeId::Producer(producer) = owner else {
        return Vec::new();
    };
    let is_by_hand = world
        .topics()
        .any(|topic| topic.shows(owner) && topic.topic().producer.transaction_interval_us == 0);
    let calls = [("Begin", None), ("Commit", Some(true)), ("Abort", Some(false))]
        .into_iter()
        .filter(|_| is_by_hand);
    calls
        .map(|(name, end)| (name.to_owned(), Command::Transaction { producer, end }))
        .collect()
}

/// The consumers of a topic that write results to another one.
pub fn applications(topic: Focus, view: &ClusterView) -> Vec<Writer> {
    let mut lines = Vec::new();
    for focus in topic.groups() {
        let (group, application) = (focus.group().name(), &focus.group().application);
        let members = view.consumers.iter().filter(|consumer| *consumer.group == *group);
        for consumer in members.filter(|_| application.has_output()).take(LISTED) {
            let status = ProcessStatus::from_application(consumer);
            let kill = |call: CallName| {
                let command = Command::CrashAfter {
                    consumer: consumer.node.number(),
                    call,
                };
                (format!("Kill after {}", call.name()), command)
            };
            let how = match application.guarantee {
                Guarantee::ExactlyOnce => "in transactions".to_owned(),
                Guarantee::AtLeastOnce => "without transactions".to_owned(),
                Guarantee::Outbox => format!(
                    "from its outbox, which has {}",
                    counted(focus.outbox_rows() as u64, "row")
                ),
            };
            lines.push(Writer {
                name: capitalised(&node(consumer.node)),
                node: Some(consumer.node),
                state: WriterState::Process(status),
                sentence: format!(
                    "It reads {} and writes {}, {how}.",
                    topic.topic().name,
                    application.output_topics().collect::<Vec<_>>().join(" and ")
                ),
                details: String::new(),
                commands: if !status.is_gone() {
                    application.calls().iter().copied().map(kill).collect()
                } else {
                    vec![("Start again".to_owned(), status.switch(consumer.node).command)]
                },
            });
        }
    }
    lines
}
