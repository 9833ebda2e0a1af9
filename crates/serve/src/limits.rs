//! The bounds of a server.

/// What a server may use. At one of these limits it refuses all writes with `POLICY_VIOLATION`, and says so.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ServeLimits {
    /// The resident memory of the process, in bytes.
    pub memory_bytes: u64,
    /// The temporary file with the batches, in bytes. Retention does not make it smaller.
    pub payload_bytes: u64,
    /// The journal, in bytes. Other requests than writes are recorded up to twice this size.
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
    /// The most requests of a connection without a response. The server reads no more from it until one is answered.
    pub const OPEN_REQUESTS: usize = 64;
    /// The most connections of all brokers together.
    pub const CONNECTIONS: usize = 4_000;
    /// The most bytes that wait for a client that does not read them. Then its connection is closed.
    pub(crate) const UNREAD_BYTES: usize = 128 << 20;
    /// The most topics, groups or partitions that one request of an administrator can change.
    pub(crate) const PARTS_OF_REQUEST: usize = 5_000;
    /// The most bytes of all batches of a write, after they are unpacked.
    pub(crate) const UNPACKED_BYTES: usize = Self::REQUEST_BYTES;
    /// The most records of a write.
    pub(crate) const RECORDS_OF_REQUEST: usize = 500_000;
    /// `fetch.max.bytes` of the brokers.
    pub(crate) const FETCH_BYTES: u32 = 8 << 20;
}
