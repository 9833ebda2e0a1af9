//! Partitura's simulated Kafka: brokers, controllers, producers and consumers as pure state machines that run in
//! virtual time. It reads no clock, opens no socket, starts no thread and knows no browser: the same setup and seed
//! give the same trace everywhere.
//!
//! Make a [`setup::Setup`], start a [`sim::World`] from it, and read the results with [`observe`].
//! `ARCHITECTURE.md` shows the modules and where to make a change.

pub mod apps;
pub mod assignor;
pub mod base;
pub mod client;
pub mod handover;
pub mod log;
pub mod node;
pub mod observe;
pub mod server;
pub mod setup;
pub mod sim;
pub mod trace;
pub mod wire;
