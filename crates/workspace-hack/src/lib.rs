//! This crate has no code. Its manifest turns on each feature of a shared dependency that any crate here needs.
//!
//! Cargo chooses features for the packages that a command selects. Without this crate, `cargo test -p partitura-lesson`
//! would get another `serde` than `cargo test`, and would compile the engine again. The pattern is that of
//! `cargo hakari`. The test in `crates/xtask/src/features.rs` names a feature that is missing.
