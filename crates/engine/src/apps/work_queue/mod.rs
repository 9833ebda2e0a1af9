//! A plain work queue beside the topic, for comparison. It gets the same records at the same time.
//!
//! It has the common features of such queues, without modelling a product. Each message goes to one of the competing
//! workers, is hidden from the others until its visibility timeout, and is **deleted when it is acknowledged**. So
//! nothing can be read again, there are no offsets, and a second reader does not get the first one's messages. In
//! return, any number of workers share the work, and a slow message does not delay others. Messages wait in order of
//! arrival; a message that returns goes to the end.
//!
//! **Invariant:** the queue and Kafka do not affect each other. Links to the queue are never cut, so the comparison
//! only depends on what happens to workers and consumers.

mod config;
mod queue;
mod worker;

pub(crate) use config::{WorkQueueConfig, work_queue_settings};
pub(crate) use queue::{WaitingMessage, WorkQueue};
pub use worker::WorkerState;
pub(crate) use worker::{Worker, attempt};
