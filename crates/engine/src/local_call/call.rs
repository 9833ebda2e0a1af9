//! The calls of a producer that an application waits for, and what they can throw.

use crate::base::ErrorCode;
use crate::wire::OffsetCommitRequest;

/// A method of `KafkaProducer`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProducerCall {
    /// `initTransactions()`.
    Init,
    /// `beginTransaction()`. It sends nothing.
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
    /// The name of the method.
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
    /// The call is not allowed in this state.
    IllegalState,
    /// A plain `KafkaException`.
    Kafka,
    /// The group has refused offsets, because the consumer is no longer the member that it was.
    CommitFailed,
    /// The record was dropped, because its transaction was aborted.
    TransactionAborted,
    /// There is no committed offset, and `auto.offset.reset` is `none`.
    NoOffsetForPartition,
    /// The exception of an error code.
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

    /// The error code, if there is one.
    pub fn code(self) -> ErrorCode {
        match self {
            Self::Of(error) => error,
            _ => ErrorCode::UnknownServerError,
        }
    }
}

/// An exception with its cause.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Thrown {
    /// The exception.
    pub class: Exception,
    /// The exception that led to it.
    pub cause: Option<Exception>,
    /// Whether the producer is of no more use. Otherwise an abort lets it continue.
    pub is_fatal: bool,
}

impl From<Exception> for Thrown {
    fn from(class: Exception) -> Self {
        Self {
            class,
            cause: None,
            is_fatal: false,
        }
    }
}

impl Thrown {
    /// The call that an application makes next, after `call` has thrown this: the same again after a timeout, a new
    /// producer after a fatal error, and else an abort.
    pub(crate) fn remedy(self, call: ProducerCall) -> ProducerCall {
        match (self.class, call) {
            _ if self.is_fatal => ProducerCall::Reopen,
            (Exception::Of(ErrorCode::RequestTimedOut), ProducerCall::Reopen) => ProducerCall::Init,
            (Exception::Of(ErrorCode::RequestTimedOut), call) => call,
            (_, ProducerCall::Init | ProducerCall::Reopen | ProducerCall::Abort) => ProducerCall::Reopen,
            _ => ProducerCall::Abort,
        }
    }
}
