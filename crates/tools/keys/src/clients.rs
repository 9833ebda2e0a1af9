//! The partition that each client chooses for a key, and the keys about which two clients disagree.

use crate::keys::{Keys, Tally};
use partitura_engine::client::producer::clients::Client;
use partitura_engine::client::producer::key_hash::{ClientHash, HashAgreement};
use partitura_engine::client::producer::keyless::Keyless;
use tiny_sort::stable::sort_by_key;

/// The clients that choose the same partition for a given key.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ClientPlacement {
    /// The partition; `None` if these clients do not derive a partition from the key.
    pub partition: Option<u32>,
    /// Whether Java's client is one of `clients`.
    pub is_javas: bool,
    /// The clients. Those that agree with Java about every key come first, and clients with the same rule are next to
    /// each other.
    pub clients: Vec<Client>,
}

impl ClientPlacement {
    /// Describes how one of these clients chooses the partition, in a topic with `partitions` partitions.
    #[must_use]
    pub fn how(&self, client: Client, partitions: u32) -> String {
        let partitioner = client.partitioner();
        let rule = partitioner.by_key.name();
        let agreement = client.agreement_with_java().unwrap_or(HashAgreement::Never);
        if self.is_javas && !agreement.holds_with(partitions) {
            format!("{rule}: here by luck")
        } else if self.partition.is_none() && partitioner.without_key != Keyless::ByApplication {
            format!("{rule}; {}", partitioner.without_key.about())
        } else {
            rule.to_owned()
        }
    }
}

/// Groups all clients by the partition that they choose for a key. Java's partition comes first, then the others in
/// ascending order, then the clients that choose none.
#[must_use]
pub fn client_placements(key: &[u8], partitions: u32) -> Vec<ClientPlacement> {
    let mut placements: Vec<ClientPlacement> = Vec::new();
    for client in Client::all() {
        let partition = client.partitioner().partition(key, partitions);
        match placements.iter_mut().find(|placement| placement.partition == partition) {
            Some(placement) => placement.clients.push(client),
            None => placements.push(ClientPlacement {
                partition,
                is_javas: false,
                clients: vec![client],
            }),
        }
    }
    for placement in &mut placements {
        placement.is_javas = placement.clients.iter().any(|client| client.is_java());
    }

    // `false` sorts before `true`.
    sort_by_key(&mut placements, |placement| {
        let partition = placement.partition;
        (!placement.is_javas, partition.is_none(), partition)
    });
    // Within a group, Java comes first, then the clients that always agree with it, then the others by their hash.
    for ClientPlacement { partition, clients, .. } in &mut placements {
        sort_by_key(clients, |client| {
            let is_as_java = client.agreement_with_java() == Some(HashAgreement::Always);
            let partitioner = client.partitioner();
            // Clients that ignore the key have no hash, so they are sorted by their rule for records without a key.
            let without_key = partition.is_none().then_some(partitioner.without_key);
            (!client.is_java(), !is_as_java, partitioner.by_key.hash(), without_key)
        });
    }
    placements
}

/// The keys that two clients put on different partitions.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Disagreement {
    /// The number of keys on which the two clients disagree.
    pub keys: u64,
    /// The row count and total weight of the keys on which the clients disagree.
    pub tally: Tally,
    /// The disputed keys' share of the weight of all keys, in thousandths, rounded down.
    pub weight_permille: u32,
}

/// Finds the keys for which two clients choose different partitions. If two services write through these clients,
/// neither order nor a join by key holds for such a key. A client that chooses a random partition disagrees with every
/// client.
///
/// Hashes each key twice.
#[must_use]
pub fn disagreement(keys: &Keys, partitions: u32, one: ClientHash, other: ClientHash) -> Disagreement {
    let mut disputed = Disagreement::default();
    if partitions == 0 {
        return disputed;
    }

    for key in keys.ids() {
        let partition_of = |client: ClientHash| client.partition(&keys.bytes(key), partitions);
        if partition_of(one).is_none_or(|partition| partition_of(other) != Some(partition)) {
            let Tally { rows, weight } = keys.tally(key);
            disputed.keys += 1;
            disputed.tally.rows += rows;
            disputed.tally.weight += weight;
        }
    }
    let total = keys.total().weight;
    disputed.weight_permille = (disputed.tally.weight * 1000).checked_div(total).unwrap_or(0) as u32;
    disputed
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::import::list;

    #[test]
    fn java_and_librdkafkas_default_disagree_about_most_keys() {
        let keys = list(&(0..600).map(|i| format!("user-{i}\n")).collect::<String>());
        let apart = disagreement(&keys, 6, ClientHash::Java, ClientHash::ConsistentRandom);
        // Two independent hashes agree about one key in six.
        assert!((450..550).contains(&apart.keys), "{apart:?}");
        assert_eq!(u64::from(apart.weight_permille), apart.keys * 1000 / 600);
        assert_eq!(
            disagreement(&keys, 6, ClientHash::Java, ClientHash::Murmur2Random),
            Disagreement::default()
        );
    }

    #[test]
    fn clients_are_grouped_by_partition_and_javas_comes_first() {
        let placements = client_placements(b"user-2", 6);
        let partitions: Vec<Option<u32>> = placements.iter().map(|placement| placement.partition).collect();
        assert_eq!(partitions, [Some(2), Some(0), Some(1), Some(3), Some(4), Some(5), None]);
        assert!(placements[0].clients[0].is_java());
        let at_4: Vec<&str> = placements[4].clients.iter().map(|client| client.library.name).collect();
        assert!(
            at_4.contains(&"@platformatic/kafka") && at_4.contains(&"confluent-kafka"),
            "{at_4:?}"
        );
        let all: usize = placements.iter().map(|placement| placement.clients.len()).sum();
        assert_eq!(all, Client::all().count());
    }

    #[test]
    fn a_place_describes_how_a_client_chooses_it() {
        let how = |key: &str, name: &str| {
            let placements = client_placements(key.as_bytes(), 6);
            let mut all = placements
                .iter()
                .flat_map(|placement| placement.clients.iter().map(move |client| (placement, *client)));
            let (placement, client) = all
                .find(|(_, client)| client.library.name == name && client.is_default())
                .expect("it is one");
            placement.how(client, 6)
        };
        assert_eq!(how("user-1", "confluent-kafka"), "CRC-32: here by luck");
        assert_eq!(how("user-2", "confluent-kafka"), "CRC-32");
        assert_eq!(
            how("", "kafka-ts"),
            "murmur2; one partition after the other, from 0 in each new process"
        );
        assert_eq!(
            how("a", "rskafka"),
            "none: the caller names the partition of each record"
        );
    }

    #[test]
    fn without_partitions_a_key_has_no_place() {
        let placements = client_placements(b"user-1", 0);
        assert_eq!(
            placements
                .iter()
                .map(|placement| placement.partition)
                .collect::<Vec<_>>(),
            [None]
        );
    }

    #[test]
    fn a_client_with_a_random_partition_disagrees_with_itself() {
        let mut importer = crate::Importer::new(crate::Layout {
            format: crate::Format::CSV,
            ..crate::Layout::list()
        });
        importer.push(b"\"\"\n");
        let keys = importer.finish().keys;
        let drawn = ClientHash::ConsistentRandom;
        assert_eq!(disagreement(&keys, 6, drawn, drawn).keys, 1);
    }
}
