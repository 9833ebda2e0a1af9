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
pub(crate) use metadata::{Metadata, RefreshSchedule};
pub(crate) use network::{InFlightRequest, NetworkClient};
pub(crate) use reader::TopicReader;
pub(crate) use truncation::{divergent_offset, is_stale_leader};

use crate::base::Micros;

/// The settings that all clients have (`CommonClientConfigs`).
#[derive(Debug, Clone)]
pub(crate) struct ClientConfig {
    pub(crate) kind: ClientKind,
    /// The client's credentials: `sasl.jaas.config`, and the certificate.
    pub(crate) login: Option<std::sync::Arc<crate::wire::Login>>,
    /// `max.in.flight.requests.per.connection`. Only Produce requests count towards it.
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
    /// A producer sends batches immediately on a connection that was never lost. It first probes a lost connection with
    /// a Metadata request, as Kafka's client does with ApiVersions, because each Produce request counts as an attempt
    /// for its batches.
    Producer,
    /// A consumer or admin client reopens a closed connection by sending any request on it. Fetches and heartbeats are
    /// simply retried.
    Consumer,
}
