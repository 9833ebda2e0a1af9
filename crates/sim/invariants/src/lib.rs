//! Invariants that must hold in every simulated cluster, and storms: random runs that try to break them.
//!
//! Each invariant has its own file in `invariant`. An invariant is read-only, draws no random numbers, and states the
//! settings under which it holds. The checker runs all of them after every step of a world. The engine does not know
//! about the checks.
//!
//! The checker keeps its own `history`. Where Kafka gives no guarantee, a check is skipped with a [`Waiver`]. Each
//! waiver follows from the storm's settings and actions. `script.rs` explains how to add one for a new fault.

mod checker;
mod coverage;
mod history;
mod invariant;
mod script;
pub mod storm;
#[cfg(test)]
pub(crate) mod tests;
mod violation;
mod waiver;

use checker::{CheckContext, Checker, GroupInvariant, Invariant};
pub use coverage::{CheckCount, Coverage};
use history::PartitionHistory;
pub use storm::Storm;
use violation::InvariantError;
pub use violation::Violation;
pub use waiver::Waiver;

#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
