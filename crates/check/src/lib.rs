//! Invariants that must hold in every simulated cluster, and storms: random runs that try to break them.
//!
//! Each invariant has its own file in `invariant`. An invariant only reads, draws no random numbers, and states
//! the settings under which it holds. The checker runs all of them after every step of a world. The engine
//! does not know about the checks.

mod checker;
mod history;
mod invariant;
mod promise;
mod snapshot;
pub mod storm;
#[cfg(test)]
pub(crate) mod tests;
mod transactions;
mod violation;

use checker::{Checker, GroupInvariant, Invariant, Moment};
use history::PartitionHistory;
pub use storm::Storm;
use violation::Broken;
pub use violation::Violation;
