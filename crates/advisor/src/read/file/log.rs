//! The settings that Kafka's Java programs print when they start (`AbstractConfig.logAll`).

use super::FormatMatch;
use super::pair::Pair;
use super::reading::{ConfigFileReader, supported_name};
use super::server::{self, Server};
use crate::cluster::{Client, Notation, Role, Syntax, ValueOrigin};
use crate::read::Refusal;
use partitura_engine::setup::OF_CLASSIC_GROUPS;
use std::collections::BTreeSet;

const HEADING: &str = "Config values:";
/// The maximum number of clients and brokers read from one log.
const MAX_BLOCKS: usize = 50;

pub(super) fn read(text: &str, reading: &mut ConfigFileReader) -> FormatMatch {
    if !text.contains(HEADING) {
        return None;
    }
    let mut clients = Vec::<Client>::new();
    let mut servers = Vec::new();
    let parts: Vec<&str> = text.split(HEADING).collect();
    let mut line = 1;
    for parts in parts.windows(2) {
        line += parts[0].matches('\n').count();
        let pairs = block(parts[1], line);
        let role = match parts[0] {
            _ if pairs.is_empty() => continue,
            before if before.ends_with("Producer") => Role::Producer,
            before if before.ends_with("Consumer") => Role::Consumer,
            before if before.ends_with(" Kafka") || before.ends_with("\nKafka") || before == "Kafka" => Role::Broker,
            _ => continue,
        };
        if clients.len() + servers.len() >= MAX_BLOCKS {
            reading.caution(format!(
                "Only the first {MAX_BLOCKS} clients and brokers of the log were read."
            ));
            break;
        }
        let unknown_before = reading.unknown_settings;
        if role == Role::Broker {
            servers.push(Server::from_properties(&pairs, Notation::default(), reading));
            continue;
        }
        let mut client = read_client(role, &pairs, reading);
        if clients.iter().any(|known| known.settings == client.settings) {
            reading.unknown_settings = unknown_before;
            continue;
        }
        let earlier = clients.iter().filter(|known| known.settings.role == role).count();
        if earlier > 0 {
            client.name = (earlier + 1).to_string();
        }
        clients.push(client);
    }
    if clients.is_empty() && servers.is_empty() {
        let nothing = "This is the log of one of Kafka's programs, but it prints no producer, consumer or broker. \
            Paste the lines from ProducerConfig values, ConsumerConfig values or KafkaConfig values on.";
        return text
            .contains("bootstrap.servers = ")
            .then(|| Err(Refusal::new(nothing)));
    }
    server::describe_some(&servers, reading);
    clients
        .into_iter()
        .for_each(|client| reading.cluster.clients.push(client));
    Some(Ok("the settings in a log"))
}

/// Parses the `name = value` pairs after a `Config values:` heading. Each line can have a prefix, and a JSON log has
/// all pairs in one line.
fn block(text: &str, mut line: usize) -> Vec<Pair> {
    let mut pairs = Vec::new();
    let mut names = BTreeSet::new();
    for parts in text.split(" = ").collect::<Vec<_>>().windows(2) {
        line += parts[0].matches('\n').count();
        let before = parts[0].rsplit("\\t").next().unwrap_or_default();
        let name = before
            .rsplit(|c: char| !c.is_ascii_alphanumeric() && c != '.')
            .next()
            .unwrap_or_default();
        let value = match parts[1].strip_prefix('[') {
            Some(list) => list.split([']', '\n']).next(),
            None => parts[1].split([' ', '\t', '\n', '\\', '"', ',']).next(),
        };
        // A repeated name belongs to a later log message.
        if names.insert(name) && value != Some("null") {
            let pair = Pair {
                origin: ValueOrigin::Printed,
                ..Pair::new(name, value.unwrap_or_default(), line)
            };
            pairs.push(without_list_marks(&pair));
        }
    }
    pairs
}

/// Strips the brackets and `class ` from a value, because a log prints a list as `[class a.B, class a.C]`.
pub(super) fn without_list_marks(pair: &Pair) -> Pair {
    Pair {
        value: pair.value.trim_matches(['[', ']']).replace("class ", ""),
        ..pair.clone()
    }
}

fn read_client(role: Role, pairs: &[Pair], reading: &mut ConfigFileReader) -> Client {
    let mut client = Client::new("", role, Notation::new(Syntax::Output, ""));
    pairs
        .iter()
        .for_each(|pair| reading.keep(&mut client.settings, &pair.key, pair));
    // With the new protocol, the log still prints the defaults of the classic one.
    if client.settings.value("group.protocol") == Some("consumer") {
        let unused = OF_CLASSIC_GROUPS
            .iter()
            .filter_map(|(name, _)| supported_name(role, name));
        unused.for_each(|name| client.settings.put(name, None));
    }
    client
}
