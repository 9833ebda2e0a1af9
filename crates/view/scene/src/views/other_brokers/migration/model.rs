//! The jobs of a migration around its two readers, in the order in which they were sent.

use crate::drawing::{Sheet, StoredRecord};
use crate::views::other_brokers::broker::ComparedBroker;
use partitura_engine::apps::application::{MigratedMessage, Migration, MigrationOutcome, MigrationSide};
use partitura_engine::apps::systems::OtherConsumer;
use partitura_engine::wire::WorkItem;
use std::collections::BTreeSet;
use tiny_sort::stable::sort;

/// The maximum number of waiting jobs taken from each queue, consumer or partition.
const MAX_WAITING: usize = 32;

/// One job of a migration, with its outcome in the queue and in Kafka.
#[derive(Debug, Clone, Copy)]
pub(super) struct Column {
    pub(super) message: MigratedMessage,
    /// The job's outcome on each side, indexed by `MigrationSide`.
    pub(super) outcomes: [MigrationOutcome; 2],
    /// The side that is now responsible for the job, so that its processing has effects.
    pub(super) owner: MigrationSide,
    pub(super) is_lost: bool,
}

impl Column {
    pub(super) fn outcome(&self, side: MigrationSide) -> MigrationOutcome {
        self.outcomes[side as usize]
    }

    pub(super) fn is_twice(&self) -> bool {
        self.outcomes == [MigrationOutcome::Effect; 2]
    }

    pub(super) fn is_processed_by(&self, side: MigrationSide) -> bool {
        matches!(self.outcome(side), MigrationOutcome::Shadow | MigrationOutcome::Effect)
    }
}

/// The last jobs that were processed, and the first ones that wait.
pub(super) struct Columns {
    pub(super) list: Vec<Column>,
    /// The number of jobs before the first one in `list`.
    pub(super) earlier: u64,
}

impl Columns {
    /// Builds a column for each job that was recently processed, or is among the first to wait in the queue or in
    /// Kafka. They are in the order in which the jobs were sent.
    pub(super) fn new(sheet: &Sheet, migration: &Migration, queue: &ComparedBroker) -> Self {
        // The latest processed messages, and the number of those before them.
        let (recent, earlier) = migration.recent();
        let waiting = in_queue(queue)
            .chain(in_kafka(sheet))
            .filter(|message| !migration.is_processed(*message));
        let mut messages: Vec<MigratedMessage> = recent.chain(waiting).collect();
        sort(&mut messages);
        // A message can wait in both the queue and Kafka, but gets only one column.
        let mut seen = BTreeSet::new();
        messages.retain(|message| seen.insert(message.id));
        let column = |message: MigratedMessage| Column {
            message,
            outcomes: MigrationSide::BOTH.map(|side| migration.outcome(side, message)),
            owner: migration.owner(message.sent_us),
            is_lost: migration.is_lost(message),
        };
        Self {
            list: messages.into_iter().map(column).collect(),
            earlier,
        }
    }

    /// Returns the index of the first job that `side` has yet to process, or the length of the list if there is none.
    pub(super) fn reader(&self, side: MigrationSide) -> usize {
        let waits = |column: &Column| column.outcome(side) == MigrationOutcome::Waiting;
        self.list.iter().position(waits).unwrap_or(self.list.len())
    }
}

/// Returns the jobs that the consumers of the queue hold, and the first ones that wait in it.
fn in_queue<'r>(queue: &ComparedBroker<'r>) -> impl Iterator<Item = MigratedMessage> + use<'r> {
    let model = queue.model;
    let in_work = model
        .consumers()
        .iter()
        .filter_map(OtherConsumer::work)
        .map(|work| work.delivery.body);
    let prefetched = (0..model.consumers().len()).flat_map(move |index| model.prefetched(index).take(MAX_WAITING));
    let items = in_work.chain(prefetched.chain(model.queued().take(MAX_WAITING)).copied());
    items.map(|item: WorkItem| MigratedMessage {
        sent_us: item.sent_us,
        id: (item.subject, item.sequence),
    })
}

/// Returns the first jobs of each partition that Kafka's group has not processed.
fn in_kafka(sheet: &Sheet) -> Vec<MigratedMessage> {
    let mut messages = Vec::new();
    for partition in &sheet.shown.view.partitions {
        let id = sheet.focus.topic_id().map(|topic| topic.partition_at(partition.index));
        let Some(log) = id.and_then(|id| sheet.focus.log_of(id)) else {
            continue;
        };
        let position = partition.progress.next.unwrap_or(log.start());
        let records = position
            .until(log.end())
            .take(MAX_WAITING)
            .filter_map(|offset| StoredRecord::at(log, offset));
        messages.extend(records.map(|StoredRecord { sent_us, id, .. }| MigratedMessage { sent_us, id }));
    }
    messages
}
