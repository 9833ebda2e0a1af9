//! Shows how a user's own keys would behave on Kafka. The crate reads keys from a file, finds their partitions, and
//! compares the effects of changing the keys or the partition count. It has no I/O, no clock and no browser code, so
//! that the page and the command line can both use it.
//!
//! [`detect()`] guesses a [`Layout`] from the first bytes of a file. An [`Importer`] reads the file in chunks of any
//! size and returns an [`Import`]: the [`Keys`] with their weights, and the bad rows with their errors. [`check()`]
//! rejects the import if the layout does not fit the file, and [`SampleBias`] warns if the file is not a representative
//! sample. The keys determine the partitions' [`Shares`], which keys would be [`Moved`] if the partition count changed,
//! the effect of [`Salted`] keys, and a [`Workload`] for a run.
//!
//! Weights are integers in millionths, and ratios are in thousandths, so results are identical on every platform.

mod byte_skew;
mod check;
mod clients;
pub mod consumer_groups;
mod detect;
mod distinct;
mod import;
mod key_encoding;
mod key_partitions;
mod keys;
mod layout;
mod moved;
mod one_topic;
mod partitioner;
mod pattern;
mod placed;
mod salt;
mod sample_bias;
mod schema_id;
mod schema_ids;
mod shares;
mod skew;
mod stand_in;
mod workload;

pub use byte_skew::ByteSkew;
pub use check::{LayoutSource, Problem, Refusal, check, check_assumptions};
pub use clients::{ClientPlacement, Disagreement, client_placements, disagreement};
pub use detect::{Ambiguity, FieldGuess, Guess, detect, detect_as, detect_with_header, detect_written};
pub use import::{
    BadKind, BadRow, BadRows, Import, Importer, MAX_ARENA_BYTES, MAX_DISTINCT_KEYS, MAX_ROW_BYTES, MAX_SHOWN, Progress,
    SampleRecord, SourceLine, TimeSpan,
};
pub use key_encoding::decode_key;
pub use key_partitions::{KeyPartitions, MAX_PARTITIONS};
pub use keys::{KeyIndex, Keys, ONE, Tally, Weight, decimal};
pub use layout::{ALL_TOPICS, DecimalMark, Dialect, Field, Format, KeyForm, Layout, SEPARATORS};
pub use moved::{Move, Moved, moved};
pub use one_topic::{
    AgreeingSetting, ClientCompatibility, CompatibleClients, about_sometimes, by_language, one_topic, unique_name,
};
pub use partitioner::{Partitioner, PartitionerSource};
pub use partitura_engine::client::producer::clients::Client;
pub use partitura_engine::client::producer::key_hash::{ClientHash, HashAgreement};
pub use partitura_engine::setup::MAX_KEY_BYTES;
pub use pattern::{FieldKind, Pattern};
pub use placed::{InferredPartitioning, PlacedBy, placed};
pub use salt::{SaltWhich, Salted, salted};
pub use sample_bias::{DUMP_COMMAND, SampleBias};
pub use schema_id::{about_schema_id, schema_id};
pub use schema_ids::schema_ids;
pub use shares::{Hottest, PartitionShare, Shares, shares};
pub use skew::Skew;
pub use workload::{LeftOut, Workload, workload};
