//! All integration tests without a harness of their own, in one program, so that the linker runs only once.
//!
//! `cargo test --test all measured::` runs the tests of one file. `vectors` and `stories` are separate
//! because they print a report.

mod compression;
mod determinism;
mod kafka_facts;
mod measured;
mod rebalances;
