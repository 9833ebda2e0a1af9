//! Reads broker or client settings that use Kafka's own names: alone, after a prefix such as `producer.`, or as
//! environment variables.

use super::application::{self, ApplicationFile, ProfileDocument};
use super::client_facts::{CLIENT_ROLES, COMMON_CLIENT_SETTINGS, ClientFacts, ClientScope};
use super::container::Container;
use super::key_path::{KeyPath, is_variable, relaxed};
use super::pair::{Pair, is_known_key};
use super::reading::{ConfigFileReader, in_line, supported_name};
use super::server::{self, Server};
use super::{FormatMatch, librdkafka, placeholder};
use crate::cluster::client_file::FilePart;
use crate::cluster::{Notation, Role, Syntax};
use crate::read::Refusal;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Settings that only appear in a broker's file.
const BROKER_ONLY_SETTINGS: [&str; 7] = [
    "node.id",
    "broker.id",
    "process.roles",
    "log.dirs",
    "broker.rack",
    "advertised.listeners",
    "controller.quorum.voters",
];
/// Words that can come before a Kafka setting name in a key, and are not the name of a client.
const CONNECTING_WORDS: &str = "kafka producer consumer producers consumers override properties props config configs \
    configuration settings options topic rdkafka clients kafkaclients kafkastreams connect default main";

/// Each name of a client's setting in relaxed spelling, with its role and the Java client's name.
static NAMES: LazyLock<BTreeMap<String, (Role, &str)>> = LazyLock::new(|| {
    let mut names = BTreeMap::new();
    for role in CLIENT_ROLES {
        names.extend(role.settings().iter().map(|name| (relaxed(name), (role, *name))));
        let aliases = librdkafka::ALIASES
            .iter()
            .filter(|(_, name)| role.settings().contains(name));
        names.extend(aliases.map(|(alias, name)| (relaxed(alias), (role, *name))));
    }
    names
});

/// A key that ends with a name of a client's setting.
struct ClientKey<'a> {
    role: Role,
    name: &'static str,
    prefix: &'a str,
    spelling: &'a str,
    /// The words of the prefix that name the client.
    client: String,
    /// Whether the prefix names the role.
    has_role: bool,
}

impl<'a> ClientKey<'a> {
    fn parse(key: &'a str) -> Option<Self> {
        let separator = if is_variable(key) { '_' } else { '.' };
        let starts = std::iter::once(0).chain(key.match_indices(separator).map(|(index, _)| index + 1));
        let mut names = starts
            .take(16)
            .filter_map(|start| Some((start, NAMES.get(&relaxed(&key[start..]))?)));
        let (start, &(role, name)) = names.next()?;
        let (prefix, spelling) = key.split_at(start);
        let words: Vec<String> = prefix.split_terminator(separator).map(relaxed).collect();
        let has = |wanted: &str| words.iter().any(|word| word.contains(wanted));
        let is_connecting = |word: &&String| CONNECTING_WORDS.split(' ').any(|known| known == *word);
        let has_role = has(role.name());
        let is_other = has("admin") || has("zookeeper") || (!has_role && (has("producer") || has("consumer")));
        let is_list = words
            .iter()
            .rev()
            .nth(1)
            .is_some_and(|word| word == "producers" || word == "consumers");
        let ends_well = words
            .last()
            .is_some_and(|word| is_connecting(&word) || word.ends_with(role.name()))
            || is_list;
        if is_other || !(matches!(prefix, "" | "topic.") || (ends_well && (has_role || has("kafka")))) {
            return None;
        }
        let client = words
            .iter()
            .filter(|word| !is_connecting(word))
            .cloned()
            .collect::<Vec<_>>()
            .join("-");
        Some(Self {
            role,
            name,
            prefix,
            spelling,
            client,
            has_role,
        })
    }
}

pub(super) fn is_client_setting(pair: &Pair) -> bool {
    ClientKey::parse(&pair.key).is_some()
}

pub(super) fn read(documents: &[Vec<Pair>], syntax: Syntax, reading: &mut ConfigFileReader) -> FormatMatch {
    let pairs: Vec<Pair> = documents
        .iter()
        .flatten()
        .map(placeholder::interpolate_if_variable)
        .collect();
    let has = |name: &str| pairs.iter().any(|pair| pair.key == name);
    let variables = Container::from_variables(
        &pairs,
        if syntax == Syntax::Properties {
            Syntax::Variables
        } else {
            Syntax::Environment
        },
    );
    if variables.has_broker_settings() {
        let server = variables.server(reading);
        server::describe_one(&server, reading);
        return Some(Ok("the variables of a broker"));
    }
    let is_client = has("bootstrap.servers") || has("group.id");
    if BROKER_ONLY_SETTINGS.iter().any(|name| has(name))
        || (!is_client && (has("listeners") || has("zookeeper.connect")))
    {
        server::describe_one(
            &Server::from_properties(&pairs, Notation::new(syntax, ""), reading),
            reading,
        );
        return Some(Ok("the properties of a broker"));
    }
    // `retries: 3` alone could be from any YAML.
    let is_evidence = |pair: &Pair| {
        let is_setting = is_client_setting(pair) || supported_name(Role::Broker, &pair.key).is_some();
        let is_kafka = pair.key.ends_with("bootstrap.servers")
            || (syntax == Syntax::Properties && is_kafka_key(&pair.key))
            || pair.key == librdkafka::DUMP_MARKER;
        (is_setting && (syntax == Syntax::Properties || pair.key != "retries")) || is_kafka
    };
    if !pairs.iter().any(is_evidence) {
        let nothing = "These are settings, but none of them has a name that is read here.";
        let is_settings = syntax == Syntax::Properties
            && pairs
                .iter()
                .any(|pair| is_known_key(&pair.key) && !is_variable(&pair.key));
        return is_settings.then(|| Err(Refusal::new(nothing)));
    }
    let (of_brokers, of_clients): (Vec<Pair>, Vec<Pair>) = pairs
        .into_iter()
        .partition(|pair| supported_name(Role::Broker, &pair.key).is_some());
    if is_client {
        for pair in &of_brokers {
            let location = in_line(pair.line);
            reading.caution(format!(
                "{}{location} is a setting of a broker or a topic. A client ignores it.",
                pair.key
            ));
        }
    } else if !of_brokers.is_empty() {
        server::describe_one(
            &Server::from_properties(&of_brokers, Notation::new(syntax, ""), reading),
            reading,
        );
        if !of_clients.iter().any(is_client_setting) {
            reading.unknown_settings += of_clients.len();
            return Some(Ok("the properties of a broker"));
        }
    }
    Some(Ok(read_clients(of_clients, syntax, reading)))
}

/// Whether `key` is a setting of Kafka itself, and not of a framework.
fn is_kafka_key(key: &str) -> bool {
    is_known_key(key)
        && !is_variable(key)
        && !["spring.", "quarkus.", "micronaut."]
            .iter()
            .any(|word| key.starts_with(word))
}

/// Reads the settings of clients, and returns the name of the format.
pub(super) fn read_clients(pairs: Vec<Pair>, syntax: Syntax, reading: &mut ConfigFileReader) -> &'static str {
    let keys: Vec<ClientKey> = pairs.iter().filter_map(|pair| ClientKey::parse(&pair.key)).collect();
    let any_name = |test: &dyn Fn(&str, &str) -> bool| {
        pairs.iter().any(|pair| {
            let name = ClientKey::parse(&pair.key).map_or(pair.key.as_str(), |key| key.spelling);
            test(&name.to_lowercase().replace('_', "."), &pair.value)
        })
    };
    let has = |names: &[&str]| any_name(&|name, _| names.iter().any(|known| name.ends_with(known)));
    let is_librdkafka = any_name(&librdkafka::is_own) && !any_name(&|name, _| librdkafka::is_of_java(name));
    let shows = |role: Role| {
        keys.iter()
            .any(|key| key.role == role && (key.has_role || !COMMON_CLIENT_SETTINGS.contains(&key.name)))
    };
    let is_dump = has(&[librdkafka::DUMP_MARKER]);
    if is_dump {
        reading.remark("librdkafka lists the settings of both roles. A client with a group.id counts as a consumer.");
    }
    let has_consumer = has(&["group.id", ".deserializer"]) || !is_dump && shows(Role::Consumer);
    let shows_producer = shows(Role::Producer) || has(&[".serializer", "transactional.id", "retries"]);
    let has_producer = !has_consumer || !is_dump && shows_producer;
    // In Kafka Connect, a setting without a prefix belongs to the worker itself.
    let is_connect = has(&["key.converter", "offset.storage.topic", "connector.class"]);
    let has_one_name = |role: Role| {
        let mut names = keys.iter().filter(|key| key.role == role).map(|key| &key.client);
        names.next().is_none_or(|first| names.all(|name| name == first))
    };
    let is_alone = CLIENT_ROLES.map(has_one_name);
    // librdkafka's defaults can lose a record, so its consumer is recorded even if the file has no supported consumer
    // setting.
    let lacks_consumer = is_librdkafka && keys.iter().all(|key| key.role != Role::Consumer);
    let is_lines = keys.len() == pairs.len() && keys.iter().all(|key| key.prefix.is_empty());
    if !is_connect && keys.iter().any(|key| key.prefix.to_lowercase().contains("kafka")) {
        reading.remark("The application's code decides whether these keys reach its clients. That is assumed here.");
    }
    let syntax = if is_librdkafka && syntax == Syntax::Properties {
        Syntax::Librdkafka
    } else {
        syntax
    };
    let is_nested = syntax == Syntax::NestedYaml;
    let is_lines = is_lines && !is_librdkafka && reading.file_name().is_none();

    let file = ApplicationFile::new(
        vec![ProfileDocument {
            conditions: Vec::new(),
            pairs,
        }],
        reading,
    );
    let mut facts = file.begin("application.id", syntax, reading);
    if is_lines {
        facts.file.part = FilePart::Lines;
    }
    let is_wanted =
        |path: KeyPath| !is_nested || path.map_key().contains("kafka") || ClientKey::parse(&path.map_key()).is_some();
    file.read_pairs(&mut facts, is_wanted, |facts, pair| {
        if let Some(prefix) = pair.key.strip_suffix("group.id").filter(|_| lacks_consumer) {
            facts.exists(&ClientScope::shared(Role::Consumer, 0, prefix.to_owned()), pair);
        }
        let Some(mut key) = ClientKey::parse(&pair.key) else {
            return;
        };
        let is_unused = if key.role == Role::Producer {
            !has_producer
        } else {
            is_dump && !has_consumer
        };
        // The codec of librdkafka's topics is `inherit` unless it is set.
        if is_unused || (is_connect && !key.has_role) || matches!(pair.value.as_str(), "null" | "inherit") {
            return;
        }
        if is_alone[usize::from(key.role == Role::Consumer)] {
            key.client.clear();
        }
        read_key(&key, pair, is_librdkafka, facts);
    });
    if is_librdkafka {
        librdkafka::add_defaults(&mut facts);
    }
    application::finish(facts);
    if is_librdkafka {
        "the settings of librdkafka"
    } else {
        "the settings of clients"
    }
}

fn read_key(key: &ClientKey, pair: &Pair, is_librdkafka: bool, facts: &mut ClientFacts) {
    let is_alias = relaxed(key.spelling) != relaxed(key.name);
    if is_alias && !is_librdkafka && key.prefix.is_empty() {
        return facts.ignored("The Java client", pair, &format!("Write {}.", key.name));
    }
    let rank = 1 + u8::from(key.has_role) + u8::from(!key.client.is_empty());
    let prefix = if key.prefix == "topic." { "" } else { key.prefix };
    let scope = ClientScope::named(key.role, &key.client, rank, prefix.to_owned());
    facts.exists(&scope, pair);
    let scope = ClientScope {
        client: scope.client.clone().filter(|name| !name.is_empty()),
        ..scope
    };
    let pair = if is_librdkafka {
        librdkafka::translate(key.name, pair)
    } else {
        super::log::without_list_marks(pair)
    };
    facts.set(&scope, key.name, &pair);
}
