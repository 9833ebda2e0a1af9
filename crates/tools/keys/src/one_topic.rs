//! The clients that can write to one topic without putting a key on two partitions, and the settings that make other
//! clients agree. The clients' partitioners decide both.

use partitura_engine::client::producer::clients::Client;
use partitura_engine::client::producer::key_hash::{HashAgreement, KeyHash};
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

/// Clients that put each key on the same partition with their default settings.
#[derive(Clone, Debug, Eq, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct CompatibleClients {
    /// The key hash that the clients share. If different hashes agree at this partition count, this is the first
    /// client's.
    pub hash: KeyHash,
    pub clients: Vec<Client>,
}

/// A setting that makes clients agree with Java's client.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct AgreeingSetting {
    /// The setting; `None` for clients without one, whose application has to choose the partition itself.
    pub setting: Option<&'static str>,
    /// The clients that need this remedy to agree with Java's client.
    pub clients: Vec<Client>,
}

/// The clients that can write to one topic and agree on the partition of each key.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct ClientCompatibility {
    /// The number of partitions.
    pub partitions: u32,
    /// The groups of clients that agree: first the group of Java's client, then the others by size.
    pub compatible_groups: Vec<CompatibleClients>,
    /// The settings that make other clients agree with Java's client.
    pub remedies: Vec<AgreeingSetting>,
    /// Clients that agree with Java's client only for some numbers of partitions.
    pub sometimes: Vec<(HashAgreement, Vec<Client>)>,
}

/// Groups the clients, with their default settings, for a topic with this number of partitions.
#[must_use]
pub fn one_topic(partitions: u32) -> ClientCompatibility {
    let mut answer = ClientCompatibility {
        partitions,
        compatible_groups: vec![CompatibleClients {
            hash: KeyHash::JAVA,
            clients: Vec::new(),
        }],
        remedies: Vec::new(),
        sometimes: Vec::new(),
    };
    for client in Client::all().filter(|client| client.is_default()) {
        if let Some(hash) = client.partitioner().by_key.hash() {
            answer.add_to_group(client, hash);
        }
        let agreement = client.agreement_with_java().unwrap_or(HashAgreement::Never);
        if !agreement.holds_with(partitions) {
            answer.add_remedy_for(client);
        }
        // `sometimes` groups the clients that agree with Java's client only for some numbers of partitions.
        if matches!(agreement, HashAgreement::PowersOfTwo | HashAgreement::UpToTwo) {
            let known = answer.sometimes.iter_mut().find(|(known, _)| *known == agreement);
            match known {
                Some((_, clients)) => clients.push(client),
                None => answer.sometimes.push((agreement, vec![client])),
            }
        }
    }

    // The group of Java's client stays first, and the others are sorted by size. Clients without a setting come last.
    let others = answer.compatible_groups.get_mut(1..).unwrap_or_default();
    sort_by_key(others, |group| Reverse(group.clients.len()));
    sort_by_key(&mut answer.remedies, |remedy| {
        (remedy.setting.is_none(), Reverse(remedy.clients.len()))
    });
    answer
}

impl ClientCompatibility {
    fn add_to_group(&mut self, client: Client, hash: KeyHash) {
        let partitions = self.partitions;
        let agrees = |group: &&mut CompatibleClients| group.hash.agreement(hash).holds_with(partitions);
        match self.compatible_groups.iter_mut().find(agrees) {
            Some(group) => group.clients.push(client),
            None => self.compatible_groups.push(CompatibleClients {
                hash,
                clients: vec![client],
            }),
        }
    }

    fn add_remedy_for(&mut self, client: Client) {
        let setting = client.to_agree_with_java().map(|remedy| remedy.setting.text);
        match self.remedies.iter_mut().find(|remedy| remedy.setting == setting) {
            Some(remedy) => remedy.clients.push(client),
            None => self.remedies.push(AgreeingSetting {
                setting,
                clients: vec![client],
            }),
        }
    }
}

/// Describes, in a sentence, the numbers of partitions for which these clients agree with Java's client by default.
#[must_use]
pub fn about_sometimes(agreement: HashAgreement, clients: &[Client], partitions: u32) -> String {
    let when = match agreement {
        HashAgreement::Always => "with any number of partitions",
        HashAgreement::PowersOfTwo => "if the number of partitions is a power of two (1, 2, 4, 8, 16 …)",
        HashAgreement::UpToTwo => "with 1 or 2 partitions",
        HashAgreement::Never => "with a single partition",
    };
    let names: Vec<&str> = clients.iter().map(|client| client.library.name).collect();
    let agree = if names.len() == 1 { "agrees" } else { "agree" };
    let here = if agreement.holds_with(partitions) {
        // 6 and 12 are examples of counts with which these clients disagree.
        format!("as with {partitions}. A test with {partitions} says nothing about 6 or 12")
    } else {
        format!("not with {partitions}")
    };
    format!(
        "By default, {} {agree} with Java’s client {when}, {here}.",
        names.join(", ")
    )
}

/// The name of a client. If other clients have the same name, the version or the setting is added: `kafkajs 1.16.0`.
#[must_use]
pub fn unique_name(client: Client) -> String {
    let library = client.library;
    let mut alike = Client::all().filter(|other| other.is_default() && other.library.name == library.name);
    if alike.clone().any(|other| other.library.version != library.version) {
        [library.name, library.version].join(" ")
    } else if alike.any(|other| other.setting != client.setting) {
        [library.name, client.setting.text].join(" with ")
    } else {
        library.name.to_owned()
    }
}

/// Lists the clients by language in a line of text: `JavaScript: kafkajs 1.16.0; Go: sarama`. The names come from
/// [`unique_name`].
#[must_use]
pub fn by_language(clients: &[Client]) -> String {
    let mut text = String::new();
    let mut language = "";
    for client in clients {
        let library = client.library;
        if library.language == language {
            text.push_str(", ");
        } else {
            language = library.language;
            if !text.is_empty() {
                text.push_str("; ");
            }
            text.push_str(language);
            text.push_str(": ");
        }
        text.push_str(&unique_name(*client));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(clients: &[Client]) -> Vec<&str> {
        clients.iter().map(|client| client.library.name).collect()
    }

    #[test]
    fn clients_with_the_same_hash_can_write_to_one_topic() {
        let ClientCompatibility { compatible_groups, .. } = one_topic(6);
        let java = names(&compatible_groups[0].clients);
        assert!(
            java.contains(&"KafkaProducer (Apache Kafka)") && java.contains(&"franz-go") && java.contains(&"kafkajs")
        );
        assert!(
            !java.contains(&"@platformatic/kafka") && !java.contains(&"sarama"),
            "{java:?}"
        );
        let librdkafka = names(&compatible_groups[1].clients);
        assert!(
            librdkafka.contains(&"confluent-kafka") && librdkafka.contains(&"rdkafka"),
            "{librdkafka:?}"
        );
    }

    #[test]
    fn an_unsigned_hash_agrees_with_java_at_powers_of_two() {
        let is_with_java = |partitions| {
            let topic = one_topic(partitions);
            let with_java = names(&topic.compatible_groups[0].clients).contains(&"@platformatic/kafka");
            let is_remedied = topic
                .remedies
                .iter()
                .any(|remedy| names(&remedy.clients).contains(&"@platformatic/kafka"));
            assert_ne!(with_java, is_remedied, "{partitions}");
            assert_eq!(topic.sometimes.len(), 1);
            assert_eq!(topic.sometimes[0].0, HashAgreement::PowersOfTwo);
            with_java
        };
        assert_eq!([4, 6, 8, 12, 16].map(is_with_java), [true, false, true, false, true]);
    }

    #[test]
    fn one_setting_makes_all_librdkafka_clients_agree_with_java() {
        let remedies = one_topic(6).remedies;
        let remedy = remedies
            .iter()
            .find(|remedy| remedy.setting == Some("partitioner=murmur2_random"));
        let remedied = names(&remedy.expect("there is one").clients);
        assert_eq!(remedied.len(), 5, "{remedied:?}");
        let none = remedies.iter().find(|remedy| remedy.setting.is_none());
        assert!(names(&none.expect("there are some").clients).contains(&"rskafka"));
    }

    #[test]
    fn with_one_partition_all_clients_agree() {
        assert_eq!(one_topic(1).compatible_groups.len(), 1);
    }

    #[test]
    fn clients_of_the_same_name_have_a_version_or_a_setting() {
        let all: Vec<Client> = Client::all().filter(|client| client.is_default()).collect();
        let text = by_language(&all);
        assert!(
            text.starts_with("JavaScript: kafkajs 2.2.4, kafkajs 1.16.0, kafkajs-fixes, "),
            "{text}"
        );
        assert!(
            text.contains("kafka-javascript with KafkaJS.Kafka().producer(), "),
            "{text}"
        );
        assert!(
            text.ends_with("Rust: rdkafka, confluent-kafka (Rust), kafka, rskafka, samsa"),
            "{text}"
        );
    }
}
