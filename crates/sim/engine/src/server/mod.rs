//! Kafka's servers: brokers with their coordinators, and the controllers with their quorum.
//!
//! **Invariant:** a server knows no application.

pub mod broker;
pub mod controller;
pub mod coordinator;
pub(crate) mod quorum;
pub mod share;
