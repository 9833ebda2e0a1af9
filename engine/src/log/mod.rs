//! Storage: records, batches and partition logs, with their segments, retention and compaction.

mod batch;
mod batch_builder;
mod cleaner;
mod compression;
mod config;
mod coordinator_record;
mod entries;
mod entry;
mod leader_epochs;
mod marker;
mod partition_log;
mod producer_state;
mod record;
mod retention;
mod retry_headers;
mod segment;
pub mod size;
mod timestamps;
mod validator;

pub use batch::{Batch, BatchSequence};
pub use batch_builder::{BatchBuilder, BatchFormat};
pub use cleaner::{Cleanable, RemovedRecord};
pub use compression::{Codec, CompressionEstimate, Content};
pub(crate) use config::log_settings;
pub use config::{CleanupPolicy, LogConfig, MaxBytes, MaxMillis, Ratio};
pub use coordinator_record::{ConsumerGroupRecord, CoordinatorRecord, GroupMetadata, MemberMetadata};
pub use entry::LogEntry;
pub use leader_epochs::{EpochEnd, LeaderEpochs};
pub use marker::{CoordinatorEpoch, Marker};
pub use partition_log::{Log, Removed};
pub use producer_state::{AbortedTransaction, BATCHES_KEPT, KeptBatch, ProducerState, ProducerStates, sequence_after};
pub use record::{Record, Timestamp};
pub use retention::{Breach, DeletedSegment, Deletion};
pub use retry_headers::{FailureWhy, RetryHeaders};
pub use segment::{Indexes, Segment};
