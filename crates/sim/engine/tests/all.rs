//! All integration tests of the engine in one program, so that the linker runs only once.
//!
//! `cargo test -p partitura-engine-tests --test all runs::` runs the tests of one file. `vectors` and `conformance` are
//! separate because they print a report.

mod admin_client;
mod admin_permissions;
mod applications;
mod capacity;
mod clean_stop;
mod client_ids;
mod client_quirks;
mod commands;
mod compression;
mod consumer_faults;
mod determinism;
mod disks;
mod dynamic_configs;
mod faults;
mod fixtures;
mod follower_reads;
mod groups;
mod kafka_facts;
mod keying;
mod ledger;
mod measured;
mod merged_counts;
mod no_effect;
mod no_producers;
mod other_clients;
mod outcome;
mod pipelines;
mod quorum;
mod quotas;
mod rebalances;
mod refused_clients;
mod retries;
mod runs;
mod setting_names;
mod share_groups;
mod sink_lock;
mod stream_cache;
mod tiered_storage;
mod tool_fields;
mod traces;
mod traffic_streams;
mod truncated_restore;
mod under_pressure;
mod upgrades;
mod workers;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
