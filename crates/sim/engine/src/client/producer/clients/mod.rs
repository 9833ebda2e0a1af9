//! Kafka client libraries and how each chooses a partition. Simulated runs, the command line and the page share this
//! table.
//!
//! The table records what the clients did on real brokers (Kafka 4.4.0, and 3.9 for clients that cannot write to 4) in
//! December 2026. `clients.json` and `shippers.json` in `tests/vectors` have the measured partitions, and
//! `cargo test --test vectors` compares them with this code.

mod list;

use super::key_hash::{HashAgreement, KeyHash};
use super::partitioner_class::NamedPartitioner;
use list::LIBRARIES;

/// A client library in one version.
#[derive(Debug, PartialEq, Eq)]
pub struct Library {
    /// Programming language of the library.
    pub language: &'static str,
    /// Package name, with a remark if the name alone is ambiguous.
    pub name: &'static str,
    /// The version that was measured.
    pub version: &'static str,
    /// Whether the library sends through librdkafka, and so has all of librdkafka's settings.
    pub has_librdkafka: bool,
    /// The library's ways to select a partitioner, the default first.
    pub settings: &'static [ClientSetting],
}

/// A setting of a client, and the partitioner that it selects.
#[derive(Debug, PartialEq, Eq)]
pub struct ClientSetting {
    /// The setting as written in a program: a value, or the function that is called.
    pub text: &'static str,
    /// The partitioner that the setting selects.
    pub partitioner: NamedPartitioner,
    /// Whether the setting was measured on a real broker. If not, it was read in the client's source, and is listed
    /// because it hashes keys as Java does.
    pub is_measured: bool,
}

/// A client library together with one of its partitioner settings.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Client {
    pub library: &'static Library,
    /// The partitioner setting that the client uses.
    pub setting: &'static ClientSetting,
}

impl Client {
    /// All clients that were measured, in the order of the measurements.
    pub fn all() -> impl Iterator<Item = Self> + Clone {
        Self::known().filter(|client| client.setting.is_measured)
    }

    fn known() -> impl Iterator<Item = Self> + Clone {
        let of = |library: &'static Library| {
            let settings = library.settings.iter();
            settings.map(move |setting| Self { library, setting })
        };
        LIBRARIES.iter().flat_map(of)
    }

    /// Returns whether this is the Java client with its default partitioner, the reference for all others.
    #[must_use]
    pub fn is_java(self) -> bool {
        self.partitioner() == NamedPartitioner::DEFAULT
    }

    /// Returns whether this setting is the library's default.
    #[must_use]
    pub fn is_default(self) -> bool {
        self.library.settings.first() == Some(self.setting)
    }

    /// The partitioner that this client uses.
    #[must_use]
    pub fn partitioner(self) -> NamedPartitioner {
        self.setting.partitioner
    }

    /// Returns the partition counts for which this client puts every key on the same partition as the Java client.
    /// `None` if this client does not hash keys.
    #[must_use]
    pub fn agreement_with_java(self) -> Option<HashAgreement> {
        let hash = self.partitioner().by_key.hash()?;
        Some(hash.agreement(KeyHash::JAVA))
    }

    /// Returns this client with a setting that puts every key on the same partition as Java's client, or `None` if
    /// there is none. Prefers a setting that treats records without a key as this client does, or at least spreads
    /// them.
    #[must_use]
    pub fn to_agree_with_java(self) -> Option<Self> {
        let is_same_library = |other: &Self| std::ptr::eq(other.library, self.library);
        // Libraries that wrap librdkafka accept each other's partitioner settings.
        let shares_librdkafka = |other: &Self| {
            let both = self.library.has_librdkafka && other.library.has_librdkafka;
            // The default of another library is not a setting of this one.
            both && !other.is_default()
        };
        let others = Self::known().filter(|other| is_same_library(other) || shares_librdkafka(other));
        let agreeing = others.filter(|other| other.partitioner().by_key.hash() == Some(KeyHash::JAVA));
        agreeing.min_by_key(|other| {
            let current = self.partitioner().without_key;
            let keyless = other.partitioner().without_key;
            // `false` sorts first, so these are the drawbacks, the worst first.
            (keyless != current, !keyless.spreads(), !is_same_library(other))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client(name: &str, setting: &str) -> Client {
        let found =
            Client::all().find(|client| client.library.name == name && client.setting.text.starts_with(setting));
        found.unwrap_or_else(|| panic!("{name} {setting}"))
    }

    fn remedy(name: &str, setting: &str) -> Option<&'static str> {
        client(name, setting)
            .to_agree_with_java()
            .map(|remedy| remedy.setting.text)
    }

    #[test]
    fn a_client_with_another_hash_has_a_setting_that_agrees_with_java() {
        for name in [
            "confluent-kafka",
            "node-rdkafka",
            "rdkafka",
            "@confluentinc/kafka-javascript",
        ] {
            let other = Client::all().find(|client| {
                client.library.name == name && client.agreement_with_java() != Some(HashAgreement::Always)
            });
            let remedy = other.and_then(Client::to_agree_with_java);
            assert_eq!(
                remedy.map(|remedy| remedy.setting.text),
                Some("partitioner=murmur2_random"),
                "{name}"
            );
        }
        assert_eq!(remedy("sarama", "default"), Some("NewMurmur2Partitioner"));
        assert_eq!(remedy("kafka-go (segmentio)", "default"), Some("Murmur2Balancer{}"));
        assert_eq!(
            remedy("kafka-go (segmentio)", "CRC32Balancer{Con"),
            Some("Murmur2Balancer{Consistent: true}")
        );
        assert_eq!(
            remedy("franz-go", "StickyKeyPartitioner(SaramaH"),
            Some("StickyKeyPartitioner(nil)")
        );
        assert!(
            remedy("kafkajs", "Producer (same")
                .unwrap()
                .contains("DefaultPartitioner in 2.x")
        );
        assert_eq!(
            remedy("confluent-kafka (Rust)", "default"),
            Some("partitioner.type=Murmur2RandomPartitioner")
        );
        assert_eq!(remedy("pykafka", "Topic"), None);
    }

    #[test]
    fn each_library_has_one_default() {
        let defaults = Client::all().filter(|client| client.is_default());
        assert_eq!(defaults.count(), LIBRARIES.len());
        assert_eq!(Client::all().filter(|client| client.is_java()).count(), 1);
    }
}
