//! All integration tests of the engine in one program, so that the linker runs only once.
//!
//! `cargo test -p partitura-engine --test all runs::` runs the tests of one file.

mod admin_client;
mod applications;
mod capacity;
mod consumer_faults;
mod faults;
mod groups;
mod keying;
mod ledger;
mod outcome;
mod quorum;
mod runs;
mod share_groups;
mod traces;
mod under_pressure;
mod work_queue;
