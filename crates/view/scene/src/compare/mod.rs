//! Compares two runs of the same scenario side by side. The right run has the changes.
//!
//! Both runs are always at the same virtual time. The user's actions apply to both, so that all differences come
//! from the changes on one side.
//!
//! **Invariant:** nothing here changes a run.

pub mod differs;
pub mod menu;
pub mod moved;
pub mod table;
