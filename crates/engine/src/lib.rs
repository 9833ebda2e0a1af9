//! Partitura's simulated Kafka: brokers, controllers, producers and consumers as pure state machines that run in
//! virtual time. It reads no clock, opens no socket, starts no thread and knows no browser: the same setup and seed
//! give the same trace everywhere.
//!
//! Make a [`setup::Setup`], start a [`sim::World`] from it, and read the results with [`observe`].
//! `ARCHITECTURE.md` shows the modules and where to make a change.
//!
//! **Invariant:** the engine exports only what another crate names. The `pub use` lines in the `mod.rs` of each module
//! below are its list. All else is `pub(crate)` at most, so the compiler finds what nobody uses.

#![allow(rustdoc::private_intra_doc_links)] // The crate is read with its private items.

// To make a run, to play it, and to read it.
pub mod base;
pub mod observe;
pub mod setup;
pub mod sim;
pub mod trace;

// The parts of a run: their settings, their state for the pictures and the invariants, and the rules that are compared
// with Kafka's own classes.
pub mod apps;
pub mod assignor;
pub mod client;
pub mod log;
pub mod server;

// What passes between the parts, and between them and the world.
pub mod local_call;
pub mod node;
pub mod wire;
