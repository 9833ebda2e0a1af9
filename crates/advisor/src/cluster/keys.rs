//! The summary of a file of keys: a hash and a weight for each key. The keys themselves are not kept, because a key can
//! be a secret.

/// The hashes and weights from a file of keys, without the keys and values themselves.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct KeySummary {
    /// The hash of each key under the partitioner inferred from the file, or else Java's. The hash modulo the partition
    /// count is the key's partition.
    pub hashes: Vec<u32>,
    /// The weight of each key, in the same order: its number of rows, or the sum of a column. Their sum is above 0.
    pub weights: Vec<f64>,
}

impl KeySummary {
    /// The share of each partition, from 0 to 1.
    pub(crate) fn shares(&self, partitions: usize) -> Vec<f64> {
        let mut shares = vec![0.0; partitions];
        let total = self.weights.iter().sum::<f64>();
        for (hash, weight) in self.hashes.iter().zip(&self.weights) {
            shares[*hash as usize % partitions] += weight / total;
        }
        shares
    }

    /// Returns the share of the total weight, from 0 to 1, of the heaviest key in partition `index` of a topic with
    /// `partitions` partitions.
    pub(crate) fn heaviest_in(&self, index: usize, partitions: usize) -> f64 {
        let keys = self.hashes.iter().zip(&self.weights);
        let own = keys.filter(|(hash, _)| **hash as usize % partitions == index);
        own.map(|(_, weight)| *weight).fold(0.0, f64::max) / self.weights.iter().sum::<f64>()
    }
}
