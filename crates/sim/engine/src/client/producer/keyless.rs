//! Rules for records without a key, by client. The module `partitioner` implements them.

/// A rule for the partition of records without a key.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Keyless {
    /// Java since 3.3 (KIP-794): keeps a partition until about `batch.size` bytes were sent to it.
    StickyByBatchSize,
    /// Java 2.4 to 3.2 (KIP-480), and franz-go's `StickyKeyPartitioner`: keeps a partition for one batch.
    StickyByBatch,
    /// franz-go: keeps a partition until 64 KiB were sent to it.
    StickyBy64KiB,
    /// librdkafka: keeps a partition for `sticky.partitioning.linger.ms`, once its broker is connected.
    StickyByTime,
    /// Round robin. Each new process begins at the first partition.
    InTurn,
    /// Round robin. Each new process begins at a random partition.
    InTurnFromAny,
    /// A random partition for each record.
    Random,
    /// Always partition 0.
    First,
    /// The partition of an empty key.
    AsEmptyKey,
    /// The partition that has received the fewest bytes.
    LeastBytes,
    /// `send()` fails, because the partitioner needs a key.
    Refused,
    /// The application chooses the partition.
    ByApplication,
}

impl Keyless {
    /// Description of the rule, as shown to users.
    #[must_use]
    pub fn about(self) -> &'static str {
        match self {
            Keyless::StickyByBatchSize => "one partition until about batch.size bytes have gone there, then another",
            Keyless::StickyByBatch => "one partition for each batch",
            Keyless::StickyBy64KiB => "one partition until 64 KiB have gone there, then another",
            Keyless::StickyByTime => {
                "a random partition each, until the producer is connected; then one partition for 10 ms, and another"
            }
            Keyless::InTurn => "one partition after the other, from 0 in each new process",
            Keyless::InTurnFromAny => "one partition after the other, from a random one",
            Keyless::Random => "a random partition each",
            Keyless::First => "all in partition 0",
            Keyless::AsEmptyKey => "all in the partition of the empty key",
            Keyless::LeastBytes => "the partition with the fewest bytes so far",
            Keyless::Refused => "refused: the partitioner needs a key",
            Keyless::ByApplication => "where the application says",
        }
    }

    /// Returns whether records without a key reach all partitions in the long run, without help from the application.
    #[must_use]
    pub fn spreads(self) -> bool {
        !matches!(
            self,
            Keyless::First | Keyless::AsEmptyKey | Keyless::Refused | Keyless::ByApplication
        )
    }
}
