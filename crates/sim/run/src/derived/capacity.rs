//! How many records a consumer can process.

use partitura_engine::apps::application::{ApplicationConfig, WorkerOrder};
use partitura_engine::base::Micros;
use partitura_engine::sim::Focus;

/// The load of a consumer that gets as much as it can process, in thousandths.
pub(crate) const FULL_PERMILLE: u32 = 1_000;

/// The throughput of a consumer that is always busy. All rates are in records per second.
#[derive(Debug, Clone, Copy)]
pub struct ConsumerCapacity {
    per_thread: f64,
    workers: u8,
    order: WorkerOrder,
}

impl ConsumerCapacity {
    /// The capacity of an application whose threads need `record_us` for each record. `None` if that is no time.
    pub fn new(record_us: Micros, application: &ApplicationConfig) -> Option<Self> {
        (record_us > 0).then(|| Self {
            per_thread: 1e6 / record_us as f64,
            workers: application.workers,
            order: application.worker_order,
        })
    }

    /// The capacity that the group's settings give each consumer, once a redeployment has ended.
    pub fn of_group(focus: Focus) -> Option<Self> {
        let group = &focus.desired_setup(focus.group).groups[focus.group];
        Self::new(group.record_us(), &group.application)
    }

    /// The capacity of one thread: the consumer's own, or one of its workers.
    pub fn per_thread(self) -> f64 {
        self.per_thread
    }

    /// The capacity with all workers.
    pub fn total(self) -> f64 {
        self.per_thread * f64::from(self.workers)
    }

    /// The capacity for the records of a single partition.
    pub fn per_partition(self) -> f64 {
        match self.order {
            WorkerOrder::Partition => self.per_thread,
            WorkerOrder::Key | WorkerOrder::None => self.total(),
        }
    }

    /// The capacity for the records of a single key. Workers that keep any order process those one at a time.
    pub fn per_key(self) -> f64 {
        match self.order {
            WorkerOrder::Partition | WorkerOrder::Key => self.per_thread,
            WorkerOrder::None => self.total(),
        }
    }
}
