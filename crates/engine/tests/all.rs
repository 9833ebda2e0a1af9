//! All integration tests of the engine in one program, so that the linker runs only once.
//!
//! `cargo test -p partitura-engine --test all runs::` runs the tests of one file.

mod admin_client;
mod applications;
mod broker_ids;
mod capacity;
mod consumer_faults;
mod faults;
mod groups;
mod keying;
mod ledger;
mod logs;
mod outcome;
mod played;
mod quorum;
mod runs;
mod scenario_files;
mod scenario_mistakes;
mod scenario_mutations;
mod scenario_readme;
mod share_groups;
mod side_by_side;
mod storm;
mod systems;
mod topics;
mod traces;
mod transactions;
mod twenty_moments;
mod under_pressure;
mod walkthrough_traces;
mod work_queue;
