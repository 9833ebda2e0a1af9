//! franz-go's partitioner for records without a key.

use super::PartitionAvailability;

/// franz-go's sticky partitioner: keeps a partition until 64 KiB were sent to it (`UniformBytesPartitioner(64 << 10,
/// true, true, nil)`).
///
/// Similar to KIP-794, but counts the bytes of records rather than of batches, and does not wait for the end of a
/// batch.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct ByteSticky {
    current: Option<u32>,
    bytes: u32,
}

const ENOUGH_BYTES: u32 = 64 << 10;

impl ByteSticky {
    /// Returns the partition for a record of that size, and whether it is a new one. `draw` chooses a new partition.
    pub(super) fn partition(
        &mut self,
        record_bytes: u32,
        topic: PartitionAvailability,
        draw: impl FnOnce() -> Option<u32>,
    ) -> Option<(u32, bool)> {
        self.bytes = self.bytes.saturating_add(record_bytes);
        if self.bytes >= ENOUGH_BYTES {
            // The partition has had its share. This record is the first of the next one.
            self.bytes = record_bytes;
            self.current = None;
        }
        if let Some(kept) = self.current.filter(|partition| topic.is_available(*partition)) {
            return Some((kept, false));
        }
        self.current = draw();
        self.current.map(|partition| (partition, true))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partition_is_kept_for_64_kib() {
        let topic = PartitionAvailability {
            available: &[0, 1, 2],
            partitions: 3,
        };
        let mut sticky = ByteSticky::default();
        let mut next = 0;
        let mut of = |record_bytes| {
            let draw = || {
                next += 1;
                Some(next % 3)
            };
            sticky.partition(record_bytes, topic, draw)
        };
        assert_eq!(of(1_000), Some((1, true)));
        for _ in 1..65 {
            assert_eq!(of(1_000), Some((1, false)));
        }
        assert_eq!(of(1_000), Some((2, true)), "the 66th would make 66 000 bytes");
        assert_eq!(of(1_000), Some((2, false)));
    }
}
