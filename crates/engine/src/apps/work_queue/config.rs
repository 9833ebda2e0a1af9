//! Settings of the work queue.

use crate::base::{Micros, config};

config! {
    /// Settings of the work queue and its workers, which process records as the consumers do.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct WorkQueueConfig as work_queue_settings {
        /// Number of workers of a plain work queue beside the topic, which gets the same records. It is not Kafka: a
        /// message is deleted once it is acknowledged. 0 is for no queue.
        #[setting(1070, queue.workers, Consumers, number(0, WorkQueueConfig::MAX_WORKERS as u64))]
        pub workers: u8 = 0,
        /// The topic whose records the work queue and the other brokers get, too. Empty is for the first topic.
        #[setting(1075, queue.topic, Consumers, OPTIONAL_NAME)]
        pub topic: String = String::new(),
        /// How long a message of the work queue is hidden while a worker has it. Shorter finds a dead worker sooner. If
        /// the work takes longer, it is done twice.
        #[setting(1080, queue.visibility.timeout.ms, Consumers, millis(1, HOUR_MS))]
        pub visibility_timeout_us: Micros = 30_000_000,
        /// After how many deliveries the work queue makes a message a dead letter. 0 is never: then a message that
        /// always fails comes back forever.
        #[setting(1090, queue.max.receives, Consumers, number(0, 1_000))]
        pub max_receives: u32 = 0,
    }
}

impl WorkQueueConfig {
    /// The maximum number of workers.
    pub(crate) const MAX_WORKERS: u8 = 12;
}
