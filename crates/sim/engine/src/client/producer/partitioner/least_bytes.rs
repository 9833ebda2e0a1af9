//! kafka-go's `LeastBytes` partitioner.

/// Bytes of keys and values that each partition has received (`LeastBytes` in `balancer.go`).
#[derive(Debug, Clone, Default)]
pub(super) struct LeastBytes {
    bytes: Vec<u64>,
}

impl LeastBytes {
    /// Returns the first partition with the fewest bytes, and adds `record_bytes` to its count. All counts restart at 0
    /// when the topic gets more partitions.
    pub(super) fn partition(&mut self, record_bytes: u32, partitions: u32) -> Option<u32> {
        if self.bytes.len() != partitions as usize {
            self.bytes = vec![0; partitions as usize];
        }
        let (partition, bytes) = (0..).zip(&mut self.bytes).min_by_key(|(_, bytes)| **bytes)?;
        *bytes += u64::from(record_bytes);
        Some(partition)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partition_with_a_large_record_is_avoided_for_a_while() {
        let mut least = LeastBytes::default();
        let placed = [100, 10, 10, 10, 10, 10].map(|bytes| least.partition(bytes, 3));
        assert_eq!(placed, [0, 1, 2, 1, 2, 1].map(Some));
        assert_eq!(least.partition(1, 4), Some(0), "a topic that grows begins again");
        assert_eq!(least.partition(1, 0), None);
    }
}
