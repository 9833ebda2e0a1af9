//! Compares the engine with Kafka. Replays the cases of `tests/vectors/`, which Kafka's own classes produced.
//!
//! `PARTITURA_VECTORS` names another folder with cases of the same kinds. Each file is one test, and reports on stderr
//! how many of its cases match Kafka.

mod assignors;
mod authorizer;
mod batch_sizes;
mod builtin_partitioner;
mod client_permissions;
mod clients;
mod compaction;
mod files;
mod key_bytes;
mod leader_epochs;
mod librdkafka;
mod log_segments;
mod murmur2;
mod offsets_partition;
mod partition_elections;
mod producer_state;
mod records;
mod replica_placement;
mod replication;
mod share_assignor;
mod shippers;
mod tally;
