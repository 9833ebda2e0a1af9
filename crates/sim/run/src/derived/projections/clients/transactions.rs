//! The last transactions of a producer, as its application has seen them.

use partitura_engine::base::{ErrorCode, Micros, ProducerId};
use partitura_engine::trace::{Event, Fact};
use std::collections::VecDeque;

/// The maximum length of each list in a transaction history.
const MAX: usize = 160;

/// How a transaction has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TransactionOutcome {
    /// `commitTransaction()` has returned.
    Committed,
    /// The application aborted the transaction.
    Aborted,
    /// A call to the producer threw an exception.
    Failed,
}

/// A transaction with at least one record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TransactionSpan {
    /// When the transaction's first record was sent.
    pub from_us: Micros,
    /// The end time and the outcome of the transaction, or `None` while it is open.
    pub end: Option<(Micros, TransactionOutcome)>,
}

/// `initTransactions()` has given the producer the newest epoch of a transactional id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct EpochAssignment {
    /// When the producer got the epoch.
    pub at_us: Micros,
    /// The assigned producer id, which is the same for all producers with the same transactional id.
    pub producer_id: ProducerId,
}

/// The recent history of a transactional producer, oldest first.
#[derive(Debug, Clone, Default)]
pub struct TransactionHistory {
    /// The producer's transactions.
    pub spans: VecDeque<TransactionSpan>,
    /// The recent epochs that the producer got from `initTransactions()`.
    pub taken: VecDeque<EpochAssignment>,
    /// Whether a call to the producer has thrown, and none has succeeded since. Records sent meanwhile start no
    /// transaction.
    has_failed: bool,
}

impl TransactionHistory {
    /// Updates the history with an event of the producer. The first record that is sent opens a transaction, and a
    /// commit, an abort or an exception ends it. `keep` appends to a bounded list.
    pub(super) fn absorb(&mut self, event: &Event) {
        let at_us = event.at;
        if matches!(event.fact, Fact::CallReturned { .. }) {
            self.has_failed = false;
        }
        let open = self.spans.back_mut().filter(|span| span.end.is_none());
        let outcome = match event.fact {
            Fact::ProducerIdAssigned { producer_id, .. } => {
                return keep(&mut self.taken, EpochAssignment { at_us, producer_id });
            }
            // After an exception, records open no transaction until a call has succeeded again.
            Fact::RecordSent { .. } if open.is_none() && !self.has_failed => {
                return keep(
                    &mut self.spans,
                    TransactionSpan {
                        from_us: at_us,
                        end: None,
                    },
                );
            }
            Fact::CallReturned {
                call: "commitTransaction",
            } => TransactionOutcome::Committed,
            Fact::CallReturned {
                call: "abortTransaction",
            } => TransactionOutcome::Aborted,
            // After a timeout the application makes the same call again.
            Fact::CallThrew { exception, .. } if exception != ErrorCode::RequestTimedOut.name() => {
                self.has_failed = true;
                TransactionOutcome::Failed
            }
            _ => return,
        };
        if let Some(open) = open {
            open.end = Some((at_us, outcome));
        }
    }
}

fn keep<T>(list: &mut VecDeque<T>, entry: T) {
    if list.len() == MAX {
        list.pop_front();
    }
    list.push_back(entry);
}
