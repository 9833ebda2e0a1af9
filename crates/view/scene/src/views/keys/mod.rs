//! The view *Keys*: where a key goes, and what makes a partition hot. It shows the path of one key to its partition,
//! the load of each partition (from the run, or from the user's own file), and the keys that another number of
//! partitions would move.
//!
//! All metrics come from `partitura-keys` and from the hashes of the engine. **Invariant:** nothing here sends a
//! request over the network.

pub mod change;
pub mod clients;
pub mod metrics;
pub mod run_load;
pub mod steps;
pub mod text;
pub mod use_own;

/// The view shows at most this many partitions. (A run can have 128; Kafka has no such limit.)
pub const MAX_PARTITIONS: u32 = 256;
