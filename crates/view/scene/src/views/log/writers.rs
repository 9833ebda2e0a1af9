//! The writers that the view *Log* shows: transactional producers, and applications that write results to a topic.

use crate::process::ProcessStatus;
use partitura_engine::apps::application::{CallName, Guarantee};
use partitura_engine::base::{Micros, NodeId, PartitionId};
use partitura_engine::client::producer::Producer;
use partitura_engine::command::ProcessFault;
use partitura_engine::log::{TransactionMetadata, TransactionState};
use partitura_engine::sim::{Command, Focus};
use partitura_format::{capitalised, counted, time_up};
use partitura_run::derived::why::node;
use tiny_sort::stable::sort_by_key;

/// The maximum number of writers that are listed, and of partitions that a sentence names.
const LISTED: usize = 6;

/// A process that writes, or the open transaction that one has left behind.
#[derive(Debug, Clone, PartialEq)]
pub struct LogWriter {
    /// The writer's display name: `Consumer 2` for an application, or else the transactional id.
    pub name: String,
    /// The commands that the user can give the writer, each with the label of its button.
    pub commands: Vec<(String, Command)>,
    /// The writer's process and its status. `None` for a transactional id that no simulated process uses.
    pub(super) process: Option<(NodeId, ProcessStatus)>,
    /// Whether the writer is known to be gone. No broker can know that of a real client.
    pub(crate) is_gone: bool,
    pub(super) transaction: Option<Transaction>,
    /// The names of the topics that the writer writes to.
    pub(super) topics: Vec<String>,
    /// A full description of the writer, in whole sentences.
    pub(super) description: String,
}

/// The state of a transactional id at its coordinator.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Transaction {
    pub(super) state: TransactionState,
    /// The partitions of the transaction that have no marker yet.
    pub(super) partitions: Vec<PartitionId>,
    /// The time left of `transaction.timeout.ms`, as a duration and as a fraction from 0 to 1. `None` unless the
    /// transaction is open.
    pub(super) left: Option<(Micros, f64)>,
    /// The number of records in the producer's buffer.
    pub(super) waiting: u64,
}

/// Returns the writers of all topics, each with its transaction: first the consumers that write results, then the other
/// transactional ids.
pub fn writers(focus: Focus) -> Vec<LogWriter> {
    let mut writers: Vec<LogWriter> = focus.world().topics().flat_map(applications).collect();
    let mut transactions: Vec<_> = focus.transactions().collect();
    sort_by_key(&mut transactions, |(_, state)| state.producer_id);
    for (id, state) in transactions {
        // A relay is the producer inside a consumer's process, so it counts as that consumer.
        let owner = focus.transaction_owner(id).map(|node| match node {
            NodeId::Relay(consumer) => NodeId::Consumer(consumer),
            producer => producer,
        });
        let process = owner.map(|owner| (owner, ProcessStatus::of(owner, focus.world())));
        let existing = writers
            .iter()
            .position(|writer| writer.process.is_some_and(|(node, _)| Some(node) == owner));
        let writer = match existing {
            Some(index) => &mut writers[index],
            // An application that uses a new transactional id at each start leaves many unused ids behind.
            None if owner.is_none() && state.partitions.is_empty() => continue,
            None => writers.push_mut(LogWriter {
                name: id.to_string(),
                commands: owner.map_or_default(|owner| calls(owner, focus)),
                process,
                // An id without a simulated process may belong to a real client, whose state is unknown.
                is_gone: process.map_or(!focus.has_external_clients(), |(_, status)| status.is_gone()),
                transaction: None,
                topics: Vec::from_iter(
                    owner.and_then(|owner| Some(focus.setup().topics[focus.topic_of(owner)?].name.clone())),
                ),
                description: String::new(),
            }),
        };

        // The number of records in the producer's buffer.
        let waiting = match owner {
            Some(NodeId::Producer(number)) => focus.producer(number).map_or(0, Producer::waiting),
            _ => 0,
        };
        let left_us = (state.started_us + state.timeout_us).saturating_sub(focus.now());
        let transaction = Transaction {
            state: state.state,
            partitions: state.partitions.clone(),
            left: (state.state == TransactionState::Ongoing)
                .then(|| (left_us, left_us as f64 / state.timeout_us.max(1) as f64)),
            waiting,
        };
        writer.description += &describe(id, state, &transaction, focus);
        if owner.is_none() && writer.is_gone {
            writer.description += " Its producer is gone.";
        }
        writer.transaction = Some(transaction);
    }
    writers.truncate(LISTED);
    writers
}

/// Describes the transactional id `id` in sentences: its producer id, its coordinator, and its transaction.
fn describe(id: &str, state: &TransactionMetadata, transaction: &Transaction, focus: Focus) -> String {
    // The only internal topic in a transaction is `__consumer_offsets`.
    let name = |partition: &PartitionId| match focus.names().partition(*partition) {
        name if name.starts_with("__") => "the group's offsets".to_owned(),
        name => name,
    };
    let partitions = Vec::from_iter(transaction.partitions.iter().take(LISTED).map(name)).join(", ");
    let decided = |outcome: &str| match partitions.as_str() {
        "" => format!("The {outcome} is decided."),
        _ => format!("The {outcome} is decided. Markers to write: {partitions}."),
    };
    let sentence = match (state.state, transaction.left) {
        (_, Some((left_us, _))) => format!("Open in {partitions}. It times out in {}.", time_up(left_us)),
        (TransactionState::PrepareCommit, _) => decided("commit"),
        (TransactionState::PrepareAbort, _) => decided("abort"),
        (TransactionState::CompleteCommit, _) => "Its last transaction is committed.".to_owned(),
        (TransactionState::CompleteAbort, _) => "Its last transaction is aborted.".to_owned(),
        _ => "No transaction yet.".to_owned(),
    };

    // Only the ids that a running coordinator leads are listed, so there always is one.
    let coordinator = focus
        .transaction_coordinator(id)
        .map_or(0, |broker| focus.setup().broker_ids.of(broker));
    let mut description = format!(
        "The transactional id {id} has the producer id {} in epoch {}, and broker {coordinator} coordinates it. {}: {sentence}",
        state.producer_id,
        state.epoch,
        state.state.name()
    );
    if transaction.waiting > 0 {
        description += &format!(" In its producer's buffer: {}.", counted(transaction.waiting, "record"));
    }
    description
}

/// Returns the commands Begin, Commit and Abort if the user controls the transactions of `owner` by hand.
fn calls(owner: NodeId, focus: Focus) -> Vec<(String, Command)> {
    let NodeId::Producer(producer) = owner else {
        return Vec::new();
    };
    // Without a transaction interval, the producer begins and ends no transaction by itself.
    let is_by_hand = focus
        .topics()
        .any(|topic| topic.shows(owner) && topic.topic().producer.transaction_interval_us == 0);
    if !is_by_hand {
        return Vec::new();
    }

    // `end` is `None` to begin a transaction, and otherwise says whether to commit it.
    [("Begin", None), ("Commit", Some(true)), ("Abort", Some(false))]
        .into_iter()
        .map(|(name, end)| (name.to_owned(), Command::Transaction { producer, end }))
        .collect()
}

/// Returns a writer for each consumer of `topic` that writes results to another one. Its commands kill it right after
/// one of its application's calls, or start it again if it is gone.
fn applications(topic: Focus) -> Vec<LogWriter> {
    let mut writers = Vec::new();
    for focus in topic.groups().filter(|focus| focus.group().application.has_output()) {
        let group = focus.group().name();
        let application = &focus.group().application;
        let view = topic.view();
        let topics = Vec::from_iter(application.output_topics().map(str::to_owned));
        let delivery = match application.guarantee {
            Guarantee::ExactlyOnce => "in transactions".to_owned(),
            Guarantee::AtLeastOnce => "without transactions".to_owned(),
            Guarantee::Outbox => format!(
                "from its outbox, which has {}",
                counted(focus.outbox_rows() as u64, "row")
            ),
        };
        for consumer in view
            .consumers
            .iter()
            .filter(|consumer| *consumer.group == *group)
            .take(LISTED)
        {
            let status = ProcessStatus::from_application(consumer);
            let name = capitalised(&node(consumer.node));
            let kill = |call: CallName| {
                let consumer = consumer.node.number();
                (
                    format!("Kill after {}", call.name()),
                    Command::CrashAfter { consumer, call },
                )
            };
            let state = status.label();
            let source = &topic.topic().name;
            let sinks = topics.join(" and ");
            writers.push(LogWriter {
                description: format!("{name} ({state}) reads {source} and writes {sinks}, {delivery}. "),
                name,
                commands: if status.is_gone() {
                    let start = Command::Process {
                        node: consumer.node,
                        fault: ProcessFault::Start,
                    };
                    vec![("Start again".to_owned(), start)]
                } else {
                    application.calls().iter().copied().map(kill).collect()
                },
                process: Some((consumer.node, status)),
                is_gone: status.is_gone(),
                transaction: None,
                topics: topics.clone(),
            });
        }
    }
    writers
}
