//! Compares two runs of the same scenario side by side. The right run has the changes.
//!
//! Both runs are always at the same virtual time. The user's actions apply to both, so that all differences come
//! from the changes on one side.
//!
//! **Invariant:** this module has no knowledge of pixels, and changes a run only through its run.

pub mod differs;
pub mod moved;
pub mod table;
