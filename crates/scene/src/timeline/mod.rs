//! The run over virtual time: throughput and lag, what happened when, and where the lesson's steps are.
//!
//! [`layout`] is pure, and `view` draws it.

pub mod layout;
