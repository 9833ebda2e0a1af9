//! The partition that each client library chooses for a key, and whether two services would split the key's records.

use partitura_format::{grouped, percent_exact};
use partitura_keys::{Client, ClientHash, ClientPlacement, Keys, client_placements, disagreement, unique_name};
use tiny_sort::stable::sort_by_key;

/// A table row with the clients that choose the same partition for a key.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientPartitionRow {
    /// The partition as text: `P3`, or `any` if the key does not decide it.
    pub partition: String,
    /// Whether the Java client chooses this partition.
    pub is_javas: bool,
    /// The names of the first few clients, as one line.
    pub client_names: String,
    /// The clients that choose this partition and match the search.
    pub clients: Vec<ClientRow>,
}

/// A row in the table of client libraries: a library, and the setting that selects one of its partitioners.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClientRow {
    /// The name of the library.
    pub name: &'static str,
    /// The client's language and the version whose rule is used.
    pub version: String,
    /// The setting that chooses the partitioner, as the library writes it.
    pub setting: &'static str,
    /// Whether the library behaves like this without any setting.
    pub is_default: bool,
    /// A description of how the client chooses the partition.
    pub how: String,
}

/// Returns a row for each partition that some client chooses for `key`, Java's first. Keeps only clients whose name,
/// language, setting or hash contains `wanted`.
pub fn table(key: &[u8], partitions: u32, wanted: &str) -> Vec<ClientPartitionRow> {
    let wanted = wanted.trim().to_ascii_lowercase();
    let row = |placement: ClientPlacement| {
        let is_wanted = |client: &&Client| {
            let library = client.library;
            let rule = client.partitioner();
            let texts = [
                library.name,
                library.language,
                client.setting.text,
                rule.by_key.name(),
                rule.name,
            ];
            texts.iter().any(|text| text.to_ascii_lowercase().contains(&wanted))
        };
        let clients: Vec<Client> = placement.clients.iter().filter(is_wanted).copied().collect();
        if clients.is_empty() {
            return None;
        }
        Some(ClientPartitionRow {
            partition: named(placement.partition),
            is_javas: placement.is_javas,
            client_names: who(&clients),
            clients: clients
                .iter()
                .map(|client| client_row(*client, placement.how(*client, partitions)))
                .collect(),
        })
    };
    client_placements(key, partitions).into_iter().filter_map(row).collect()
}

fn client_row(client: Client, how: String) -> ClientRow {
    let library = client.library;
    ClientRow {
        name: library.name,
        version: [library.language, library.version].join(" "),
        setting: client.setting.text,
        is_default: client.is_default(),
        how,
    }
}

fn named(partition: Option<u32>) -> String {
    partition.map_or("any".to_owned(), |partition| format!("P{partition}"))
}

/// The maximum number of clients named in one line.
const NAMED: usize = 3;

/// Returns the client's display name. The Rust crate is called just `kafka`, so its language is added.
fn name(client: Client) -> String {
    let name = unique_name(client);
    if name == "kafka" {
        return [&name, " (", client.library.language, ")"].concat();
    }
    name
}

/// Names the first few of `clients` that use their default settings. If none does, names the first few of all.
fn who(clients: &[Client]) -> String {
    let defaults = clients.iter().filter(|client| client.is_default());
    let mut names: Vec<String> = defaults.map(|client| name(*client)).collect();
    if names.is_empty() {
        names = clients.iter().map(|client| client.library.name.to_owned()).collect();
    }
    // A library can be listed with several settings in a row.
    names.dedup();
    let more = names.len().saturating_sub(NAMED);
    names.truncate(NAMED);
    let mut text = names.join(", ");
    if more > 0 {
        text.push_str(&format!(" and {more} more"));
    }
    text
}

/// The maximum number of partitions, besides Java's, that the verdict names.
const MAX_OTHER_PARTITIONS: usize = 3;

/// Explains what happens if services with different clients write the same key. The flag is `true` if the text is a
/// warning.
pub fn verdict(key: &[u8], partitions: u32) -> (bool, String) {
    if partitions < 2 {
        return (false, "With one partition, all clients agree.".to_owned());
    }

    let mut java_partition = None;
    let mut others: Vec<ClientPlacement> = Vec::new();
    for mut placement in client_placements(key, partitions) {
        if placement.is_javas {
            java_partition = placement.partition;
            continue;
        }
        // Clients that ignore keys scatter the records of every key, which is a different problem.
        placement
            .clients
            .retain(|client| client.is_default() && client.partitioner().by_key.hash().is_some());
        if !placement.clients.is_empty() {
            others.push(placement);
        }
    }
    if others.is_empty() {
        let text = "All clients that hash keys agree here, by luck: their hashes differ. Another key, or another \
                    number of partitions, can separate them.";
        return (false, text.to_owned());
    }

    // Sort in descending order, so that the partition that most clients choose comes first.
    sort_by_key(&mut others, |placement| usize::MAX - placement.clients.len());
    others.truncate(MAX_OTHER_PARTITIONS);
    let describe = |placement: &ClientPlacement| {
        let where_to = placement
            .partition
            .map_or("any partition".to_owned(), |partition| format!("P{partition}"));
        format!("one with {} to {where_to}", with(&placement.clients))
    };
    let others: Vec<String> = others.iter().map(describe).collect();
    let text = format!(
        "A Java service sends this key to {}, {}. If two of them write it, its records are in two partitions. Then \
         their order is lost, and joins miss some of them.",
        named(java_partition),
        others.join(", ")
    );
    (true, text)
}

/// Lists the names of `clients`. Those on librdkafka have one name for all.
fn with(clients: &[Client]) -> String {
    let (of_librdkafka, others): (Vec<Client>, Vec<Client>) =
        clients.iter().partition(|client| client.library.has_librdkafka);
    if of_librdkafka.len() < 2 {
        who(clients)
    } else if others.is_empty() {
        "librdkafka’s default".to_owned()
    } else {
        format!("librdkafka’s default or {}", who(&others))
    }
}

/// The maximum number of keys for which partitioners are compared. More would be slow.
const MAX_COMPARED: usize = 20_000;

/// Describes how much of the load Java and librdkafka's default put on different partitions. Returns `None` with no
/// keys, too many keys, or fewer than two partitions.
pub fn disagreement_text(keys: &Keys, partitions: u32) -> Option<String> {
    if keys.is_empty() || keys.len() > MAX_COMPARED || partitions < 2 {
        return None;
    }
    let apart = disagreement(keys, partitions, ClientHash::Java, ClientHash::ConsistentRandom);
    Some(format!(
        "Java and librdkafka’s default disagree about {} of {} keys, which are {} of the load.",
        grouped(apart.keys),
        grouped(keys.len() as u64),
        percent_exact(u64::from(apart.weight_permille))
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn services_that_separate_a_key_get_a_warning() {
        let (warns, text) = verdict(b"user-1", 7);
        assert!(warns, "{text}");
        assert!(text.contains("Java service sends this key to P3"), "{text}");
        assert!(
            text.contains("one with librdkafka’s default or confluent-kafka (Rust) to P5"),
            "{text}"
        );
    }

    #[test]
    fn java_hashes_the_empty_key_and_librdkafka_does_not() {
        let (warns, text) = verdict(b"", 6);
        assert!(warns && text.contains("to any partition"), "{text}");
    }

    #[test]
    fn one_partition_needs_no_warning() {
        assert!(!verdict(b"user-1", 1).0);
    }

    #[test]
    fn the_table_has_every_client_and_javas_partition_first() {
        let rows = table(b"user-2", 6, "");
        assert_eq!((&*rows[0].partition, rows[0].is_javas), ("P2", true));
        assert_eq!(rows[0].clients[0].name, "KafkaProducer (Apache Kafka)");
        assert!(
            rows[0].client_names.starts_with("KafkaProducer (Apache Kafka), ")
                && rows[0].client_names.ends_with(" more")
        );
        assert_eq!(
            rows.iter().map(|row| row.clients.len()).sum::<usize>(),
            Client::all().count()
        );
        assert_eq!(rows.last().map(|row| &*row.partition), Some("any"));
    }

    #[test]
    fn a_client_is_found_by_its_name_language_setting_or_hash() {
        let found = |wanted| {
            let rows = table(b"user-2", 6, wanted).into_iter().flat_map(|row| row.clients);
            rows.map(|client| client.name).collect::<Vec<_>>()
        };
        assert_eq!(found(" Platformatic"), ["@platformatic/kafka"]);
        assert_eq!(found("SHA-1"), ["pykafka"]);
        assert_eq!(found("rust").len(), 7);
        assert!(found("murmur2balancer").iter().all(|name| name.starts_with("kafka-go")));
        assert_eq!(found("no such client"), [""; 0]);
    }

    #[test]
    fn a_warning_names_the_version_that_disagrees() {
        // kafkajs 2 puts it where Java does.
        let (warns, text) = verdict(b"user-2", 4);
        assert!(
            warns && text.contains("kafkajs 1.16.0") && text.contains("kafka (Rust)"),
            "{text}"
        );
        assert!(!text.contains("kafkajs 2"), "{text}");
    }

    #[test]
    fn a_client_that_agrees_only_about_this_key_is_there_by_luck() {
        let rows = table(b"user-1", 6, "confluent-kafka");
        let mut clients = rows[0].clients.iter();
        let how = &clients.find(|client| client.name == "confluent-kafka").unwrap().how;
        assert_eq!(how, "CRC-32: here by luck");
    }
}
