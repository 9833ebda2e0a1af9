//! The run over virtual time: throughput and lag, what happened when, and where the lesson's steps are.
//!
//! [`layout`] places curves and marks, and `src/timeline` draws them.

pub mod layout;
pub mod scene;
