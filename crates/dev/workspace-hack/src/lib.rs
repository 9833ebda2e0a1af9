//! This crate has no code. Its manifest enables every feature of a shared dependency that any crate here needs.
//!
//! Cargo chooses features for the packages that a command selects. Without this crate, `cargo test -p partitura-lesson`
//! would get a different `serde` build from `cargo test` and recompile the engine. The pattern comes from
//! `cargo hakari`. The test in `crates/dev/xtask/src/features.rs` reports any missing feature.
