//! Kafka's clients (`org.apache.kafka.clients`).
//!
//! **Invariant:** a client learns about the cluster only from responses.

pub(crate) mod admin;
pub(crate) mod common;
pub mod consumer;
pub mod defaults;
pub mod producer;
pub mod share_consumer;
