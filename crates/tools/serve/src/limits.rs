//! The resource limits of a server.

/// The resources that a server may use. At any of these limits it rejects all writes with `POLICY_VIOLATION`, and
/// reports why.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ServeLimits {
    /// The resident memory of the process, in bytes.
    pub memory_bytes: u64,
    /// The maximum size of the temporary file that stores the batches. Retention does not shrink the file.
    pub payload_bytes: u64,
    /// The journal size at which writes are rejected. Other requests are recorded up to twice this size.
    pub journal_bytes: u64,
}

impl Default for ServeLimits {
    fn default() -> Self {
        Self {
            memory_bytes: 1_000_000_000,
            payload_bytes: 4_000_000_000,
            journal_bytes: 1_000_000_000,
        }
    }
}

impl ServeLimits {
    /// The largest request, in bytes. It is Kafka's `socket.request.max.bytes`. A larger one closes its connection.
    pub const REQUEST_BYTES: usize = 100 << 20;
    /// The maximum number of in-flight requests per connection. At the limit, the server stops reading until one is
    /// answered.
    pub const IN_FLIGHT_REQUESTS: usize = 64;
    /// The maximum number of connections over all brokers.
    pub const CONNECTIONS: usize = 4_000;
    /// The maximum number of bytes buffered for a client that does not read. Beyond that, its connection is closed.
    pub(crate) const UNREAD_BYTES: usize = 128 << 20;
    /// The maximum number of topics, groups or partitions that one admin request can change.
    pub(crate) const PARTS_OF_REQUEST: usize = 5_000;
    /// The maximum total size of the batches of a Produce request after decompression.
    pub(crate) const UNPACKED_BYTES: usize = Self::REQUEST_BYTES;
    /// The maximum number of records in a Produce request.
    pub(crate) const RECORDS_OF_REQUEST: usize = 500_000;
    /// `fetch.max.bytes` of the brokers.
    pub(crate) const FETCH_BYTES: u32 = 8 << 20;
}
