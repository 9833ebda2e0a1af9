//! The application of a consumer, which is not part of Kafka: its settings, the service that it calls, the sink that it
//! writes to, and its failure handling.
//!
//! Retry topics and dead-letter topics are not a feature of Kafka. They are built here as applications build them, with
//! topics, groups and headers. `consumer_app` uses them.
//!
//! **Invariant:** this module knows records and settings, but no brokers.

mod config;
mod downstream;
mod handled;
mod keys_in_retry;
mod migration;
mod outbox;
mod redrive;
mod retry_record_config;
mod retry_step;
mod role;
mod sink;
mod sink_lock;
mod slow_records;
mod stream;
mod transient_failures;

pub use crate::local_call::Destination;
pub(crate) use config::application_settings;
pub use config::{
    ApplicationConfig, CallName, CommitStrategy, FailurePolicy, Guarantee, Poison, PoisonTarget, RetryDelays,
    WorkerOrder,
};
pub use downstream::FailingValue;
pub(crate) use downstream::{AttemptOutcome, Downstream, DownstreamConfig, downstream_settings};
pub(crate) use handled::HandledRecords;
pub use handled::NeverRead;
pub(crate) use keys_in_retry::{KeyQueue, KeysInRetry};
pub use migration::{MigratedMessage, Migration, MigrationOutcome, MigrationSide, MigrationStep};
pub(crate) use outbox::OutboxTable;
pub(crate) use redrive::{RedriveRequest, RedrivenOffsets};
pub use retry_record_config::RetryRecordConfig;
pub(crate) use retry_record_config::{ProducerOverrides, RetryRecordLimit, retry_record_settings};
pub(crate) use retry_step::{FailedAttempt, RetryStep};
pub use role::ConsumerRole;
pub(crate) use sink::Sink;
pub use sink::SinkMetrics;
pub(crate) use sink_lock::{LockTicket, SinkLock};
pub use slow_records::{SlowRecords, SlowTarget};
pub use stream::{Emit, Restore, StreamConfig, StreamOperation, StreamRefusal};
pub(crate) use stream::{RepartitionTopic, StreamMetrics, stream_settings};
