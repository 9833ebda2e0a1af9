//! Shared code of producers, consumers, share consumers and administrators, as in Kafka (`org.apache.kafka.clients`):
//! connections, requests in flight, backoff, metadata and the group's coordinator.
//!
//! **Invariant:** this module depends on neither records nor members. The owner of a request handles its response.

mod backoff;
mod coordinator;
mod metadata;
mod network;
mod reader;
mod truncation;

pub(crate) use backoff::Backoff;
pub(crate) use coordinator::CoordinatorLookup;
pub(crate) use metadata::{Metadata, Refresh};
pub(crate) use network::{InFlightRequest, NetworkClient};
pub(crate) use reader::Reader;
pub(crate) use truncation::{divergent_offset, is_former_leader};

use crate::base::Micros;

/// The settings that all clients have (`CommonClientConfigs`).
#[derive(Debug, Clone)]
pub(crate) struct ClientConfig {
    pub(crate) kind: ClientKind,
    /// `sasl.jaas.config`, and the certificate.
    pub(crate) login: Option<std::sync::Arc<crate::wire::Login>>,
    /// `max.in.flight.requests.per.connection`. Only batches count.
    pub(crate) max_in_flight: usize,
    /// `request.timeout.ms`.
    pub(crate) request_timeout_us: Micros,
    /// `retry.backoff.ms` and `retry.backoff.max.ms`.
    pub(crate) retry: Backoff,
    /// `reconnect.backoff.ms` and `reconnect.backoff.max.ms`.
    pub(crate) reconnect: Backoff,
}

/// The kind of client. Kafka's clients share one `NetworkClient`; the simulated ones differ in details.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ClientKind {
    /// Sends batches immediately on a connection that was never lost. A lost connection is first tested with a Metadata
    /// request, as Kafka's client does with ApiVersions, because each request with a batch counts as one of the batch's
    /// attempts.
    Producer,
    /// Sends any request on a closed connection, which opens it. Fetches and heartbeats are simply repeated. An
    /// administrator does the same.
    Consumer,
}
