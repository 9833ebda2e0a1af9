//! The last transactions of a producer, as its application has seen them.

use partitura_engine::base::{ErrorCode, Micros, ProducerId};
use partitura_engine::trace::{Event, Fact};
use std::collections::VecDeque;

/// The most entries of each list.
const MAX: usize = 160;

/// How a transaction has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TransactionOutcome {
    /// `commitTransaction()` has returned.
    Committed,
    /// The application has aborted it.
    Aborted,
    /// A call has thrown.
    Failed,
}

/// A transaction with at least one record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TransactionSpan {
    /// Time of its first record.
    pub from_us: Micros,
    /// The transaction's end; `None` while it is open.
    pub end: Option<(Micros, TransactionOutcome)>,
}

/// `initTransactions()` has given the producer the newest epoch of a transactional id.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct IdTaken {
    /// When it got the epoch.
    pub at_us: Micros,
    /// Producers with the same transactional id get the same producer id.
    pub producer_id: ProducerId,
}

/// The recent past of a producer with transactions, the oldest first.
#[derive(Debug, Clone, Default)]
pub struct TransactionHistory {
    /// The producer's transactions.
    pub spans: VecDeque<TransactionSpan>,
    /// The times at which it has taken its id.
    pub taken: VecDeque<IdTaken>,
    /// Whether a call has thrown, and none has returned since. Records sent meanwhile begin no transaction.
    has_failed: bool,
}

impl TransactionHistory {
    pub(super) fn absorb(&mut self, event: &Event) {
        let at_us = event.at;
        self.has_failed &= !matches!(event.fact, Fact::CallReturned { .. });
        let open = self.spans.back_mut().filter(|span| span.end.is_none());
        let outcome = match event.fact {
            Fact::ProducerIdAssigned { producer_id, .. } => {
                return keep(&mut self.taken, IdTaken { at_us, producer_id });
            }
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
