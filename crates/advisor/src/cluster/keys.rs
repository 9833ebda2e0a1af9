//! What is kept of a file of keys: a hash and a weight for each key. No key is kept, because a key can be a secret.

/// A file of keys, without its keys and values.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct KeySummary {
    /// Each key's hash by the partitioner that the file shows, or by Java's. The remainder by the number of partitions is its partition.
    pub hashes: Vec<u32>,
    /// The weight of each key, in the same order: its number of rows, or the sum of a column. Their sum is above 0.
    pub weights: Vec<f64>,
}

impl KeySummary {
    /// The share of each partition, from 0 to 1.
    pub(crate) fn shares(&self, partitions: usize) -> Vec<f64> {
        let (mut shares, total) = (vec![0.0; partitions], self.weights.iter().sum::<f64>());
        for (hash, weight) in self.hashes.iter().zip(&self.weights) {
            shares[*hash as usize % partitions] += weight / total;
        }
        shares
    }

    /// The share of all records that the heaviest key in one of that many partitions has, from 0 to 1.
    pub(crate) fn heaviest_in(&self, index: usize, partitions: usize) -> f64 {
        let keys = self.hashes.iter().zip(&self.weights);
        let own = keys.filter(|(hash, _)| **hash as usize % partitions == index);
        own.map(|(_, weight)| *weight).fold(0.0, f64::max) / self.weights.iter().sum::<f64>()
    }
}
