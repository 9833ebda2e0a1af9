//! The channels of SmallRye Reactive Messaging, as Quarkus has them.

use super::FormatMatch;
use super::application::{self, ApplicationFile, ProfileDocument};
use super::client_facts::{CLIENT_ROLES, ClientFacts, ClientScope};
use super::failure_strategy;
use super::key_path::{KeyPath, is_plain_name, is_variable};
use super::pair::Pair;
use super::reading::ConfigFileReader;
use crate::cluster::client_file::FilePart;
use crate::cluster::profile::ProfileExpression;
use crate::cluster::{Role, Syntax};
use std::collections::{BTreeMap, BTreeSet};

const CONNECTOR_DEFAULT: u8 = 0;
const KAFKA: u8 = 1;
const CONNECTOR: u8 = 2;
const CHANNEL: u8 = 3;

const CONNECTOR_PREFIX: &str = "mp.messaging.connector.smallrye-kafka";

pub(super) fn read(documents: &[Vec<Pair>], syntax: Syntax, reading: &mut ConfigFileReader) -> FormatMatch {
    let documents = profile_documents(documents);
    let pairs = || documents.iter().flat_map(|document| &document.pairs);
    let has = |words: &str| pairs().any(|pair| KeyPath::new(&pair.key).after(words).is_some());
    let is_quarkus = has("mp.messaging") || (has("quarkus") && has("kafka"));
    if !is_quarkus {
        return None;
    }
    // Tests often replace Kafka with another connector, so one profile with Kafka is enough.
    let connectors = |is_kafka: bool| {
        let wanted = pairs()
            .filter(|pair| pair.value.contains("kafka") == is_kafka)
            .filter_map(channel);
        wanted
            .filter(|(.., rest)| rest.is("connector"))
            .map(|(_, name, _)| name.to_owned())
            .collect::<BTreeSet<_>>()
    };
    let other_channels = &connectors(false) - &connectors(true);
    check_failure_strategies(&documents, reading);
    let file = ApplicationFile::new(documents, reading);
    let mut facts = file.begin("quarkus.application.name", syntax, reading);
    let chosen = file.pairs().find(|pair| KeyPath::new(&pair.key).is("quarkus.profile"));
    let chosen = chosen
        .map(|pair| file.resolve(pair, &[]).value)
        .filter(|name| is_plain_name(name));
    facts.file.profiles.active = vec![chosen.unwrap_or_else(|| "prod".to_owned())];
    let is_wanted = |path: KeyPath| path.after("kafka").or(path.after("mp.messaging")).is_some();
    file.read_pairs(&mut facts, is_wanted, |facts, pair| match channel(pair) {
        Some((_, name, _)) if other_channels.contains(name) => {}
        Some((role, name, rest)) => read_channel_key(role, name, rest, pair, facts),
        None => read_shared_key(pair, facts),
    });
    application::finish(facts);
    Some(Ok("the settings of Quarkus"))
}

/// Checks each incoming channel, with the settings that hold in production.
fn check_failure_strategies(documents: &[ProfileDocument], reading: &mut ConfigFileReader) {
    let is_production = |document: &&ProfileDocument| {
        let mut conditions = document.conditions.iter();
        conditions.all(|condition| condition.names().iter().any(|name| *name == "prod"))
    };
    // Later pairs win.
    let pairs = || {
        documents
            .iter()
            .filter(is_production)
            .flat_map(|document| &document.pairs)
            .rev()
    };
    let incoming = pairs().filter_map(channel).filter(|(role, ..)| *role == Role::Consumer);
    for name in incoming.map(|(_, name, _)| name).collect::<BTreeSet<_>>() {
        let setting = |words: &str| {
            let is_own = |pair: &&Pair| {
                channel(pair).is_some_and(|(role, own, rest)| role == Role::Consumer && own == name && rest.is(words))
            };
            let shared =
                |prefix| pairs().find(|pair| KeyPath::new(&pair.key).after(prefix).is_some_and(|rest| rest.is(words)));
            pairs()
                .find(is_own)
                .or_else(|| shared(CONNECTOR_PREFIX))
                .or_else(|| shared("kafka"))
        };
        failure_strategy::check(setting, reading);
    }
}

/// One document for each prefix such as `%prod.`. They follow the keys without a prefix, because they win over those.
fn profile_documents(documents: &[Vec<Pair>]) -> Vec<ProfileDocument> {
    let mut by_prefix: BTreeMap<&str, Vec<Pair>> = BTreeMap::new();
    for pair in documents.iter().flatten() {
        let (prefix, key) = pair
            .key
            .strip_prefix('%')
            .and_then(|key| key.split_once('.'))
            .unwrap_or(("", &pair.key));
        by_prefix.entry(prefix).or_default().push(Pair {
            key: key.to_owned(),
            ..pair.clone()
        });
    }
    let document = |(prefix, pairs): (&str, _)| {
        let conditions = if prefix.is_empty() {
            Vec::new()
        } else {
            vec![ProfileExpression::parse(prefix, is_plain_name)?]
        };
        Some(ProfileDocument { conditions, pairs })
    };
    by_prefix.into_iter().filter_map(document).collect()
}

/// The role and the name of the channel that a key belongs to, and the rest of the key.
fn channel(pair: &Pair) -> Option<(Role, &str, KeyPath<'_>)> {
    let path = KeyPath::new(&pair.key).after("mp.messaging")?;
    let (role, path) = match path.after("outgoing") {
        Some(path) => (Role::Producer, path),
        None => (Role::Consumer, path.after("incoming")?),
    };
    path.split().map(|(name, rest)| (role, name, rest))
}

/// Returns the profile prefix of the current key, such as `%prod.`. A remedy must use it too, or the prefixed key would
/// override it.
fn profile_prefix(facts: &ClientFacts) -> String {
    match (facts.conditions.first(), facts.file.part) {
        (Some(condition), FilePart::Whole) => format!("%{}.", condition.names().join(",")),
        _ => String::new(),
    }
}

fn read_channel_key(role: Role, name: &str, rest: KeyPath, pair: &Pair, facts: &mut ClientFacts) {
    let direction = if role == Role::Producer { "outgoing" } else { "incoming" };
    let prefix = format!("mp.messaging.{direction}.{name}.");
    let profile = profile_prefix(facts);
    let scope = ClientScope::named(role, name, CHANNEL, format!("{profile}{prefix}"));
    let pair = &Pair {
        key: format!("{profile}{}", pair.key),
        ..pair.clone()
    };
    // Environment variables only add to a file that was not pasted, so no default can be assumed.
    if role == Role::Producer && !is_variable(&pair.key) {
        // The connector's attribute has this default (`KafkaConnector`, 4.28), and always passes it on.
        let key = format!("{prefix}acks");
        let scope = ClientScope::named(role, name, CONNECTOR_DEFAULT, prefix.clone());
        facts.set_default(&scope, "acks", &Pair::from_default(&key, "1"));
        facts
            .reading
            .remark("An outgoing channel writes with acks=1 unless a setting says otherwise.");
    }
    // The consumer groups of the retry topics inherit the channel's default `latest`, and can lose records with it.
    if rest.is("failure-strategy") && pair.value == "delayed-retry-topic" {
        let key = format!("{prefix}auto.offset.reset");
        let scope = ClientScope::named(role, name, CONNECTOR_DEFAULT, prefix);
        facts.set_default(&scope, "auto.offset.reset", &Pair::from_default(&key, "latest"));
    }
    facts.exists(&scope, pair);
    match rest.is("concurrency") {
        true => facts.set_concurrency(&scope, pair),
        false => facts.pass_on(&scope, &rest.map_key(), pair),
    }
}

fn read_shared_key(pair: &Pair, facts: &mut ClientFacts) {
    let path = KeyPath::new(&pair.key);
    let (name, rank, words) = match (path.after("kafka"), path.after(CONNECTOR_PREFIX)) {
        (Some(rest), _) => (rest.map_key().replace('-', "."), KAFKA, "kafka"),
        (_, Some(rest)) => (rest.map_key(), CONNECTOR, CONNECTOR_PREFIX),
        _ => return,
    };
    let profile = profile_prefix(facts);
    let pair = &Pair {
        key: format!("{profile}{}", pair.key),
        ..pair.clone()
    };
    for role in CLIENT_ROLES {
        facts.pass_on(
            &ClientScope::shared(role, rank, format!("{profile}{words}.")).for_both(),
            &name,
            pair,
        );
    }
}
