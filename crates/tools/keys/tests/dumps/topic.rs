//! Random topics.

use partitura_keys::ClientHash;
use proptest::prelude::*;
use proptest::sample::select;
use std::hash::{DefaultHasher, Hash, Hasher};

pub(super) struct Record {
    pub(super) key: Option<Vec<u8>>,
    pub(super) value: Vec<u8>,
    pub(super) partition: u32,
    pub(super) offset: u64,
    pub(super) timestamp: u64,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum KeyType {
    Word,
    Number,
    Uuid,
    Email,
    Json,
    Prefixed,
    Long,
    BinaryUuid,
    Avro,
    Protobuf,
}

#[derive(Clone, Copy, Debug)]
pub(super) enum ValueType {
    Json,
    PrettyJson,
    Sentence,
    Status,
    Csv,
    Lines,
    Binary,
}

#[derive(Clone, Debug)]
pub(super) struct Topic {
    pub(super) keys: KeyType,
    pub(super) values: ValueType,
    /// The producer's partitioner; `None` for a custom one.
    pub(super) hash: Option<ClientHash>,
    pub(super) partitions: u32,
    pub(super) distinct_keys: u64,
    pub(super) size: u64,
    pub(super) has_keyless: bool,
    pub(super) seed: u64,
}

impl Topic {
    pub(super) fn any() -> impl Strategy<Value = Self> {
        use {KeyType as K, ValueType as V};
        let keys = prop_oneof![
            3 => select(&[K::Word, K::Number, K::Uuid, K::Email, K::Json, K::Prefixed]),
            1 => select(&[K::Long, K::BinaryUuid, K::Avro, K::Protobuf]),
        ];
        let values = select(&[
            V::Json,
            V::Json,
            V::PrettyJson,
            V::Sentence,
            V::Status,
            V::Csv,
            V::Lines,
            V::Binary,
        ]);
        let hash = select(&[Some(ClientHash::Java), Some(ClientHash::ConsistentRandom), None]);
        let sizes = (1..=12_u32, select(&[6_u64, 20, 5000]), 40..100_u64);
        (keys, values, hash, sizes, prop::bool::weighted(0.2), any::<u64>()).prop_map(
            |(keys, values, hash, (partitions, distinct_keys, size), has_keyless, seed)| Self {
                keys,
                values,
                hash,
                partitions,
                distinct_keys,
                size,
                has_keyless,
                seed,
            },
        )
    }

    pub(super) fn records(&self) -> Vec<Record> {
        let mut offsets = vec![self.seed % 1000; self.partitions as usize];
        let record = |index: u64| {
            let is_hot = index.is_multiple_of(3);
            let id = if is_hot {
                1
            } else {
                self.random(index) % self.distinct_keys
            };
            let is_keyless = self.has_keyless && index % 7 == 4;
            let key = (!is_keyless).then(|| self.key(id));
            let partition = match (&key, self.hash) {
                // A second service writes with Java's client.
                (Some(key), _) if self.seed.is_multiple_of(8) && index % 4 == 1 => {
                    ClientHash::Java.partition(key, self.partitions).unwrap()
                }
                (Some(key), Some(hash)) => hash.partition(key, self.partitions).unwrap(),
                (Some(key), None) => self.random(key) as u32 % self.partitions,
                // If all records without a key were in the partition of `null`, they would count as that key.
                (None, _) => index as u32 / 7 % self.partitions,
            };
            offsets[partition as usize] += 1;
            Record {
                key,
                value: self.value(index),
                partition,
                offset: offsets[partition as usize],
                timestamp: 1_765_900_000_000 + 37 * index,
            }
        };
        (0..self.size).map(record).collect()
    }

    fn key(&self, id: u64) -> Vec<u8> {
        let word = format!("shop-{id}");
        let uuid = [self.random((id, 0)), self.random((id, 1))]
            .map(u64::to_be_bytes)
            .concat();
        match self.keys {
            KeyType::Word => word.into(),
            KeyType::Number => (1000 + 37 * id).to_string().into(),
            KeyType::Uuid => uuid::Uuid::from_slice(&uuid).unwrap().to_string().into(),
            KeyType::Email => format!("jörg.{id}@example.com").into(),
            KeyType::Json => format!(r#"{{"id":{id}}}"#).into(),
            KeyType::Prefixed => format!("user:{id}").into(),
            KeyType::Long => (self.seed % 200 + id).to_be_bytes().into(),
            KeyType::BinaryUuid => uuid,
            KeyType::Avro => [&[0, 0, 0, 0, 7, 2 * word.len() as u8], word.as_bytes()].concat(),
            KeyType::Protobuf => [&[0, 0, 0, 0, 7, 0, b'\n', word.len() as u8], word.as_bytes()].concat(),
        }
    }

    fn value(&self, index: u64) -> Vec<u8> {
        let random = self.random(("value", index));
        let amount = random % 9000;
        let status = ["paid", "open", "shipped"][random as usize % 3];
        match self.values {
            ValueType::Json => format!(r#"{{"total":{amount},"status":"{status}"}}"#).into(),
            ValueType::PrettyJson => format!("{{\n  \"total\": {amount},\n  \"status\": \"{status}\"\n}}").into(),
            ValueType::Sentence => format!("order {amount} is {status}").into(),
            ValueType::Status => status.into(),
            ValueType::Csv => format!("{amount},{status},EUR").into(),
            ValueType::Lines => format!("order {amount}\nstatus: {status}").into(),
            ValueType::Binary => [&[0, 0, 0, 0, 8][..], &random.to_be_bytes()].concat(),
        }
    }

    /// Returns a number that depends only on the seed and `input`.
    fn random(&self, input: impl Hash) -> u64 {
        let mut hasher = DefaultHasher::new();
        (self.seed, input).hash(&mut hasher);
        hasher.finish()
    }
}
