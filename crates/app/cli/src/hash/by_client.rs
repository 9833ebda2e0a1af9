//! The partition of a key with each client, and the settings that make clients agree.

use super::Key;
use partitura_keys::consumer_groups::{self, by_assignor};
use partitura_keys::{
    Client, ClientCompatibility, HashAgreement, about_schema_id, by_language, client_placements, one_topic,
};
use serde::Serialize;
use std::fmt::Write as _;
use std::io;

pub(super) const HELP: &str = "\
Examples:
  partitura hash --partitions 4 match-7
  partitura hash --partitions 12 --as long 42
  partitura hash --partitions 6 --clients user-2

With --clients --json, the output is an array with one object per key, client and client setting:
  key                    the key, as given
  client, version        the library
  language               the library's language
  setting                how its partitioner is chosen
  default                whether this is the client's default
  partition              the key's partition; null if it has no fixed partition
  algorithm              how it hashes keys
  agrees_with_java       whether it matches the Java client for every key at this partition count
  agrees_with_java_when  the partition counts at which it matches: always, power-of-two, up-to-2 or only-1
  to_agree_with_java     the setting that makes it agree; null if there is none or none is needed
  without_key            where it puts records without a key
  partition_without_key  the partition for those records if they all share one; otherwise null
  partitioner_class      the name to pass to partitura run: --set partitioner.class=NAME";

/// The partition that a client chooses for a key.
#[derive(Debug, Serialize)]
pub(super) struct ClientPartition<'a> {
    key: &'a str,
    client: &'static str,
    version: &'static str,
    language: &'static str,
    setting: &'static str,
    default: bool,
    partition: Option<u32>,
    algorithm: &'static str,
    agrees_with_java: bool,
    agrees_with_java_when: &'static str,
    to_agree_with_java: Option<&'static str>,
    without_key: &'static str,
    partition_without_key: Option<u32>,
    partitioner_class: Option<&'static str>,
}

/// Returns the partition that each client library and partitioner setting chooses for `key`, in the order of
/// `Client::all`.
pub(super) fn entries<'a>(key: &Key<'a>, partitions: u32) -> impl Iterator<Item = ClientPartition<'a>> {
    let placed = |client: Client| {
        let library = client.library;
        let partitioner = client.partitioner();
        // A client that does not hash keys counts as `Never`: it agrees with Java's only if there is one partition.
        let agreement = client.agreement_with_java().unwrap_or(HashAgreement::Never);
        let agrees_with_java = agreement.holds_with(partitions);
        ClientPartition {
            key: key.written,
            client: library.name,
            version: library.version,
            language: library.language,
            setting: client.setting.text,
            default: client.is_default(),
            partition: partitioner.partition(&key.bytes, partitions),
            algorithm: partitioner.by_key.name(),
            agrees_with_java,
            agrees_with_java_when: match agreement {
                HashAgreement::Always => "always",
                HashAgreement::PowersOfTwo => "power-of-two",
                HashAgreement::UpToTwo => "up-to-2",
                HashAgreement::Never => "only-1",
            },
            // The setting that would make this client agree.
            to_agree_with_java: if agrees_with_java {
                None
            } else {
                client.to_agree_with_java().map(|remedy| remedy.setting.text)
            },
            without_key: partitioner.without_key.about(),
            partition_without_key: partitioner.partition_without_key(partitions),
            // The name is empty for a client without a partitioner.
            partitioner_class: (!partitioner.name.is_empty()).then_some(partitioner.name),
        }
    };
    Client::all().map(placed).collect::<Vec<_>>().into_iter()
}

/// Lists the clients by partition. Clients that agree are in one group, and Java's group comes first.
pub(super) fn table(key: &Key, partitions: u32) -> io::Result<String> {
    let mut text = format!("{} among {partitions} partitions\n", key.shown()?);
    if let Some(id) = key.schema_id() {
        let _ = writeln!(text, "{}", about_schema_id(id));
    }
    for group in client_placements(&key.bytes, partitions) {
        let _ = match group.partition {
            Some(partition) if group.is_javas => writeln!(text, "\nP{partition}, where Java's client puts it"),
            Some(partition) => writeln!(text, "\nP{partition}"),
            None => writeln!(text, "\nno partition of its own"),
        };
        // A heading says how a client chooses the partition. Consecutive clients with the same one share it.
        let mut last_heading = String::new();
        for client in &group.clients {
            let heading = group.how(*client, partitions);
            if heading != last_heading {
                let _ = writeln!(text, "  {heading}");
                last_heading = heading;
            }
            let mark = if client.is_default() { '*' } else { ' ' };
            let library = client.library;
            let setting = client.setting.text;
            let _ = writeln!(text, "    {mark} {} {}: {setting}", library.name, library.version);
        }
    }
    text.push_str("\n* unless told otherwise\n\n");
    Ok(text)
}

/// Lists the clients that can write to one topic or read in one group, and the settings that make other clients agree.
pub(super) fn advice(partitions: u32) -> String {
    let ClientCompatibility {
        compatible_groups,
        remedies,
        sometimes,
        ..
    } = one_topic(partitions);
    let mut text = format!("These put every key alike, with {partitions} partitions, and can write to one topic:\n");
    for group in &compatible_groups {
        let _ = writeln!(text, "  {}\n{}", group.hash.name(), listed(&group.clients));
    }
    if !remedies.is_empty() {
        text.push_str("\nTo agree with Java's client, set:\n");
    }
    for remedy in &remedies {
        let _ = match remedy.setting {
            Some(setting) => writeln!(text, "  {setting}\n{}", listed(&remedy.clients)),
            None => writeln!(
                text,
                "  no setting does it: give each record its partition, (murmur2(key) & 0x7fffffff) % {partitions}\n{}",
                listed(&remedy.clients)
            ),
        };
    }
    // These clients agree with Java's only for some partition counts.
    for (agreement, clients) in &sometimes {
        let _ = writeln!(
            text,
            "\n{}",
            partitura_keys::about_sometimes(*agreement, clients, partitions)
        );
    }
    // The rest is about reading: which clients have an assignor in common, and so can be in one group.
    let _ = writeln!(text, "\n{}", consumer_groups::ABOUT_REFUSAL);
    for (assignor, members) in by_assignor() {
        let names: Vec<&str> = members.iter().map(|member| member.name).collect();
        let _ = writeln!(text, "  {assignor}: {}", names.join(", "));
    }
    let _ = writeln!(text, "What the application of a refused member sees:");
    for member in &consumer_groups::MEMBERS {
        if let Some(refused) = member.refused {
            let _ = writeln!(text, "  {}: {refused}", member.name);
        }
    }
    let _ = writeln!(text, "{}", consumer_groups::ABOUT_NEW_PROTOCOL);
    text
}

/// Lists the clients, with a line for each language.
fn listed(clients: &[Client]) -> String {
    format!("    {}", by_language(clients).replace("; ", "\n    "))
}
