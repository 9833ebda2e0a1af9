//! A small database with a transaction log, as PostgreSQL has with its write-ahead log.

use crate::base::NodeId;
use crate::node::{Ctx, Input};
use crate::trace::Fact;
use crate::wire::{Message, WorkItem, WorkMessage};

/// The database. A committed transaction is in its log, so a crash loses nothing.
#[derive(Debug, Clone, Default)]
pub struct Database {
    /// The committed rows, one for each transaction.
    rows: Vec<WorkItem>,
    /// The log of the outbox table: the indexes in `rows` of the transactions that wrote an event. An entry's own index
    /// is its log sequence number (LSN).
    log: Vec<usize>,
    /// The position of the replication slot. The database must keep its log from here on.
    confirmed: u32,
    /// The end of the log at the last snapshot of a table without rows.
    snapshot_end: u32,
}

impl Database {
    /// The maximum number of rows. At this limit, the database accepts no more transactions.
    pub const MAX_ROWS: usize = 100_000;
    /// The maximum number of entries in the response to one read of the log.
    const READ_AT_ONCE: usize = 200;

    /// Handles a request from another system. The database ignores an insert once it is full.
    pub(super) fn on(&mut self, input: &Input, ctx: &mut Ctx) {
        let &Input::Message {
            from: from @ NodeId::System(_),
            message: Message::Work(message),
        } = input
        else {
            return;
        };
        match message {
            WorkMessage::Insert(item) | WorkMessage::InsertWithEvent(item) if self.rows.len() < Self::MAX_ROWS => {
                // Only a transaction that also writes to the outbox table gets an entry in `log`.
                if matches!(message, WorkMessage::InsertWithEvent(_)) {
                    self.log.push(self.rows.len());
                }
                self.rows.push(item);
                let subject = item.subject;
                let sequence = item.sequence;
                ctx.record_as_cause(Fact::RowCommitted { subject, sequence });
                ctx.work(from, WorkMessage::Inserted(item));
            }
            WorkMessage::ReadLog { next, confirmed } => {
                // Kafka Connect asks for the entries from `next` on, and will never again need those before
                // `confirmed`.
                self.confirmed = self.confirmed.max(confirmed);
                let entries = (0..).zip(&self.log).skip(next as usize);
                for (lsn, row) in entries.take(Self::READ_AT_ONCE) {
                    let item = self.rows[*row];
                    ctx.work(from, WorkMessage::LogEntry { lsn, item });
                }
            }
            WorkMessage::TakeSnapshot => {
                // Connect asks for a snapshot only if the outbox rows are deleted. So it is empty, and only says where
                // the log ends.
                self.snapshot_end = self.log.len() as u32;
                ctx.work(from, WorkMessage::SnapshotTaken(self.snapshot_end));
            }
            _ => {}
        }
    }

    /// The rows, the oldest first.
    pub fn rows(&self) -> &[WorkItem] {
        &self.rows
    }

    /// The events that were written to the outbox table, in the order of their log sequence numbers.
    pub fn outbox(&self) -> impl DoubleEndedIterator<Item = &WorkItem> + ExactSizeIterator {
        self.log.iter().map(|row| &self.rows[*row])
    }

    /// The number of entries at the start of the log that a snapshot has skipped. Connect never reads them again.
    pub fn skipped_by_snapshot(&self) -> u32 {
        self.snapshot_end
    }

    /// The number of log entries that the database retains because Connect has not confirmed them.
    pub fn kept_for_connect(&self) -> u64 {
        self.log.len() as u64 - u64::from(self.confirmed).min(self.log.len() as u64)
    }
}
