//! The calls of a producer that an application waits for, and what they can throw.

use crate::base::ErrorCode;
use crate::wire::OffsetCommitRequest;

/// A method of `KafkaProducer`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProducerCall {
    /// `initTransactions()`.
    Init,
    /// `beginTransaction()`, which sends no request.
    Begin,
    /// `sendOffsetsToTransaction()`, with the consumer's group metadata.
    SendOffsets(Box<OffsetCommitRequest>),
    /// `commitTransaction()`.
    Commit,
    /// `abortTransaction()`.
    Abort,
    /// `flush()`: waits until every record has its outcome.
    Flush,
    /// The start of `close()`: aborts an open transaction, or else flushes.
    Close,
    /// Closes a producer that has failed for good, and calls `initTransactions()` on a new one.
    Reopen,
}

impl ProducerCall {
    /// The name of the method in `KafkaProducer`, such as `commitTransaction`.
    pub fn name(&self) -> &'static str {
        match self {
            Self::Init | Self::Reopen => "initTransactions",
            Self::Begin => "beginTransaction",
            Self::SendOffsets(_) => "sendOffsetsToTransaction",
            Self::Commit => "commitTransaction",
            Self::Abort => "abortTransaction",
            Self::Flush => "flush",
            Self::Close => "close",
        }
    }
}

/// The class of an exception of the Java client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Exception {
    /// An `IllegalStateException`: the call is not allowed in the client's current state.
    IllegalState,
    /// A plain `KafkaException`.
    Kafka,
    /// A `CommitFailedException`: the group rejected the offsets, because the consumer's membership is stale.
    CommitFailed,
    /// The record was dropped, because its transaction was aborted.
    TransactionAborted,
    /// There is no committed offset, and `auto.offset.reset` is `none`.
    NoOffsetForPartition,
    /// The exception that corresponds to this error code.
    Of(ErrorCode),
}

impl Exception {
    /// The name of the class, or of the error code.
    pub fn name(self) -> &'static str {
        match self {
            Self::IllegalState => "IllegalStateException",
            Self::Kafka => "KafkaException",
            Self::CommitFailed => "CommitFailedException",
            Self::TransactionAborted => "TransactionAbortedException",
            Self::NoOffsetForPartition => "NoOffsetForPartitionException",
            Self::Of(error) => error.name(),
        }
    }

    /// The exception's error code, or `UnknownServerError` if it has none.
    pub fn code(self) -> ErrorCode {
        match self {
            Self::Of(error) => error,
            _ => ErrorCode::UnknownServerError,
        }
    }
}

/// An exception with its cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ThrownException {
    /// The class of the exception that was thrown.
    pub class: Exception,
    /// The underlying exception, if `class` wraps one.
    pub cause: Option<Exception>,
    /// Whether the producer is unusable from now on. Otherwise it can continue after an abort.
    pub is_fatal: bool,
}

impl From<Exception> for ThrownException {
    fn from(class: Exception) -> Self {
        Self {
            class,
            cause: None,
            is_fatal: false,
        }
    }
}

impl ThrownException {
    /// Returns the call that an application makes after `call` has thrown this exception: a retry after a timeout, a
    /// new producer after a fatal error or a failed init or abort, and otherwise an abort.
    pub(crate) fn remedy(self, call: ProducerCall) -> ProducerCall {
        if self.is_fatal {
            return ProducerCall::Reopen;
        }
        match (self.class, call) {
            // The new producer exists already, so only its `initTransactions()` is repeated.
            (Exception::Of(ErrorCode::RequestTimedOut), ProducerCall::Reopen) => ProducerCall::Init,
            (Exception::Of(ErrorCode::RequestTimedOut), call) => call,
            (_, ProducerCall::Init | ProducerCall::Reopen | ProducerCall::Abort) => ProducerCall::Reopen,
            _ => ProducerCall::Abort,
        }
    }
}
