//! A design: the producers, topics, groups and databases that a person has chosen.
//!
//! The [`board`] shows a plan as parts that a person can connect. The [`judge`] tests it against a challenge.
//!
//! **Invariant:** a design is only settings. So a run, its link and its undo know nothing of this crate.

pub mod board;
pub mod judge;
