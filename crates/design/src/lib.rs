//! Tests a design: the producers, topics, groups and databases that a person has chosen.
//!
//! The [`judge`] simulates a design against a challenge. The crate `board` shows it as parts that a person can connect.
//!
//! **Invariant:** a design is only settings. So a run, its link and its undo know nothing of this crate.

pub mod judge;
