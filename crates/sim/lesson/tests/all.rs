//! All integration tests of the lessons in one program, so that the linker runs only once.
//!
//! `cargo test -p partitura-lesson --test all scenario_files::` runs the tests of one file.

mod answers;
mod broker_ids;
mod fixtures;
mod identity;
mod incidents;
mod index;
mod lesson_traces;
mod logs;
mod mirror;
mod no_effect;
mod other_brokers;
mod prefetch;
mod redeployments;
mod revisions;
mod scenario_files;
mod scenario_mistakes;
mod scenario_mutations;
mod scenario_reference;
mod secured;
mod setting_pairs;
mod slow_records;
mod stated_numbers;
mod streams;
mod systems;
mod terms;
mod timestamps;
mod topics;
mod transactions;
mod twenty_moments;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
