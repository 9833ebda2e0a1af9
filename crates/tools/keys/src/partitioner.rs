//! Chooses the partitioner with which the what-if metrics of a file are computed.

use crate::keys::Keys;
use crate::placed::{InferredPartitioning, PlacedBy};
use partitura_engine::client::producer::key_hash::ClientHash;
use partitura_format::counted;

/// The partitioner for the what-if metrics of a file.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Partitioner {
    /// The partitioner's hash function for keys.
    pub hash: ClientHash,
    /// Why this partitioner is used.
    pub source: PartitionerSource,
}

/// The reason why a partitioner is used.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum PartitionerSource {
    /// The user chose the partitioner.
    Chosen,
    /// The partitioner explains the partitions in the file.
    Recognised,
    /// The file does not show which partitioner wrote it, so one is assumed.
    Assumed,
}

impl PartitionerSource {
    /// The source as one word.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Chosen => "chosen",
            Self::Recognised => "recognised",
            Self::Assumed => "assumed",
        }
    }
}

impl Partitioner {
    /// Returns the partitioner that the user chose, else the one that the file shows, else Java's.
    #[must_use]
    pub fn new(chosen: Option<ClientHash>, placed: Option<&InferredPartitioning>) -> Self {
        let (hash, source) = match (chosen, placed.map(|placed| &placed.by)) {
            (Some(hash), _) => (hash, PartitionerSource::Chosen),
            (_, Some(PlacedBy::Client(hash, _) | PlacedBy::BeforeAndAfter(hash, _))) => {
                (*hash, PartitionerSource::Recognised)
            }
            (_, Some(PlacedBy::TwoClients(hash, _))) => (*hash, PartitionerSource::Assumed),
            _ => (ClientHash::Java, PartitionerSource::Assumed),
        };
        Self { hash, source }
    }

    /// Names the partitioner and its source in a sentence. `keys` must have this partitioner set.
    #[must_use]
    pub fn sentence(self, keys: &Keys) -> String {
        let why = match self.source {
            PartitionerSource::Chosen => "as chosen",
            PartitionerSource::Recognised => "which the file shows",
            PartitionerSource::Assumed => "which is an assumption",
        };
        let sentence = format!("Computed with the partitioner {}, {why}.", self.hash.name());
        match keys.rows_treated_as_keyless() {
            0 => sentence,
            rows => format!(
                "{sentence} It treats an empty key as no key, which leaves out {}.",
                counted(rows, "row")
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ONE, SaltWhich, salted, shares};

    #[test]
    fn all_metrics_follow_the_partitioner() {
        let mut keys = Keys::weighted([("user-1", ONE)]);
        keys.set_partitioner(ClientHash::ConsistentRandom);
        // With 7 partitions, Java's client chooses partition 3.
        assert_eq!(shares(&keys, 7).partitions[5].permille, 1000);
        assert_eq!(keys.moves(6, 7).map(|moved| moved.to).collect::<Vec<_>>(), [5]);
        let bucket = ClientHash::ConsistentRandom.partition(b"user-1#0", 97).unwrap();
        assert_eq!(salted(&keys, 97, 1, SaltWhich::All).permille[bucket as usize], 1000);
    }

    #[test]
    fn an_empty_key_is_in_no_partition_for_librdkafka() {
        let mut keys = Keys::weighted([("", 9 * ONE), ("user-1", ONE)]);
        keys.add_value_bytes(0, 900);
        keys.set_partitioner(ClientHash::ConsistentRandom);
        assert_eq!(shares(&keys, 7).partitions[0], crate::PartitionShare::default());
        assert_eq!(keys.top(10), [1]);
        assert_eq!(keys.moves(6, 7).filter(|moved| moved.key == 0).count(), 0);
        for which in [SaltWhich::All, SaltWhich::Top(2)] {
            assert_eq!(salted(&keys, 7, 2, which).salted, 1);
        }
    }

    #[test]
    fn an_empty_key_is_no_hot_key_for_librdkafka() {
        let mut keys = Keys::weighted([("", 9 * ONE), ("user-1", ONE)]);
        keys.set_partitioner(ClientHash::ConsistentRandom);
        assert_eq!(keys.hottest().map(|hottest| hottest.key), Some(1));
        keys.set_partitioner(ClientHash::Java);
        assert_eq!(keys.hottest().map(|hottest| hottest.permille), Some(900));
    }
}
