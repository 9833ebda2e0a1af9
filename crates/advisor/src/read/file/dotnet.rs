//! .NET's `appsettings.json`, with the names of Confluent's client, which is built on librdkafka.
//!
//! Each section is bound to one client by the application's code. So a section inherits nothing from the one above.

use super::application::{self, ApplicationFile, ProfileDocument};
use super::client_facts::{CLIENT_ROLES, COMMON_CLIENT_SETTINGS, ClientScope};
use super::key_path::relaxed;
use super::pair::Pair;
use super::reading::ConfigFileReader;
use super::tree::{Tree, TreeContent};
use super::{FormatMatch, librdkafka, yaml};
use crate::cluster::{Notation, Role, Syntax};
use regex_lite::{Captures, Regex};
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// The members of each .NET enum in numeric order, each with the Java client's value. `Acks.All` is -1.
const ENUMS: [(&str, &[(&str, &str)]); 6] = [
    ("acks", &[("None", "0"), ("Leader", "1")]),
    (
        "auto.offset.reset",
        &[("Latest", "latest"), ("Earliest", "earliest"), ("Error", "none")],
    ),
    (
        "compression.type",
        &[
            ("None", "none"),
            ("Gzip", "gzip"),
            ("Snappy", "snappy"),
            ("Lz4", "lz4"),
            ("Zstd", "zstd"),
        ],
    ),
    ("group.protocol", &[("Classic", "classic"), ("Consumer", "consumer")]),
    (
        "isolation.level",
        &[
            ("ReadUncommitted", "read_uncommitted"),
            ("ReadCommitted", "read_committed"),
        ],
    ),
    (
        "partition.assignment.strategy",
        &[
            ("Range", "range"),
            ("RoundRobin", "roundrobin"),
            ("CooperativeSticky", "cooperative-sticky"),
        ],
    ),
];
/// The maximum length of a section's path, in bytes. Anything below a longer path is skipped.
const LONGEST_PATH: usize = 200;

/// Each of .NET's names in relaxed spelling, with its role and the Java client's name.
static NAMES: LazyLock<BTreeMap<String, (Role, &str)>> = LazyLock::new(|| {
    let notation = Notation::new(Syntax::DotNet, "");
    let names = CLIENT_ROLES
        .into_iter()
        .flat_map(|role| role.settings().iter().map(move |name| (role, *name)));
    let names = names.filter(|(_, name)| !librdkafka::is_of_java(name) && *name != "max.poll.records");
    names
        .map(|(role, name)| (relaxed(&notation.key(name)), (role, name)))
        .collect()
});

pub(super) fn read(text: &str, reading: &mut ConfigFileReader) -> FormatMatch {
    let has_word = |word| text.contains(word);
    let is_other = ["\"apiVersion\"", "\"bootstrap.servers\""].into_iter().any(has_word);
    if is_other || !["Kafka", "BootstrapServers"].into_iter().any(has_word) {
        return None;
    }
    let mut pairs = Vec::new();
    flatten(&parse(text)?, "", &mut pairs);
    let mut sections: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (section, name) in pairs.iter().map(split) {
        sections.entry(section).or_default().push(name);
    }
    let has_servers = |names: &[&str]| names.contains(&"BootstrapServers");
    let is_of_kafka = |section: &str, names: &[&str]| {
        let above = section.trim_end_matches('.').trim_end_matches(|letter| letter != '.');
        // Other programs' JSON can contain the same words, but does not use .NET's capitalised names.
        let is_dotnet = names
            .iter()
            .any(|name| name.starts_with(char::is_uppercase) && !name.contains('_'));
        let is_beside_servers =
            named_role(section).is_some() && sections.get(above).is_some_and(|names| has_servers(names));
        is_dotnet && (relaxed(section).contains("kafka") || has_servers(names) || is_beside_servers)
    };
    let of_kafka: BTreeMap<&str, Vec<Role>> = sections
        .iter()
        .filter(|(section, names)| is_of_kafka(section, names))
        .map(|(section, names)| (*section, roles(section, names)))
        .collect();
    if of_kafka.is_empty() {
        return None;
    }
    let is_alone = CLIENT_ROLES.map(|role| of_kafka.values().filter(|roles| roles.contains(&role)).count() == 1);
    let wanted = pairs.iter().filter(|pair| of_kafka.contains_key(split(pair).0));
    let document = ProfileDocument {
        conditions: Vec::new(),
        pairs: wanted.cloned().collect(),
    };
    let file = ApplicationFile::new(vec![document], reading);
    let mut facts = file.begin("application.id", Syntax::DotNet, reading);
    file.read_pairs(
        &mut facts,
        |_| true,
        |facts, pair| {
            let (section, name) = split(pair);
            for &role in &of_kafka[section] {
                let client = if is_alone[usize::from(role == Role::Consumer)] {
                    ""
                } else {
                    section.trim_end_matches('.')
                };
                let scope = ClientScope::named(role, client, 1, section.to_owned());
                facts.exists(&scope, pair);
                if let Some((_, name)) = NAMES.get(&relaxed(name)).filter(|(own, _)| *own == role) {
                    facts.set(&scope, name, &translate(name, pair));
                }
            }
        },
    );
    librdkafka::add_defaults(&mut facts);
    facts
        .reading
        .remark("The application's code decides whether these keys reach its clients. That is assumed here.");
    application::finish(facts);
    Some(Ok("the settings of .NET's client"))
}

/// Parses .NET's JSON, which allows comments and trailing commas. Without its comments, such a text is valid YAML.
fn parse(text: &str) -> Option<Tree> {
    static TEXT_OR_COMMENT: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r#""(?:[^"\\\n]|\\.)*"|//.*|(?s:/\*.*?(?:\*/|$))"#).expect("it is a constant"));
    if !text.trim_start().starts_with(['{', '/', '"']) {
        return None;
    }
    let json = TEXT_OR_COMMENT.replace_all(text, |found: &Captures| match found[0].starts_with('"') {
        true => found[0].to_owned(),
        false => found[0].replace(|letter| letter != '\n', ""),
    });
    // People also paste one section without the braces of its file.
    let (open, close) = if json.trim_start().starts_with('"') {
        ("{", "}")
    } else {
        ("", "")
    };
    yaml::parse(&format!("{open}{}{close}", json.replace('\t', " ")))
        .ok()?
        .pop()
}

/// Appends each value in `tree` to `pairs`, with its dotted path. A key can have several levels, as in
/// `Kafka:Producer:Acks`. A list item is keyed by its index.
fn flatten(tree: &Tree, path: &str, pairs: &mut Vec<Pair>) {
    let below = |key: &str| format!("{path}{}.", key.replace("__", ".").replace(':', "."));
    match &tree.content {
        _ if path.len() > LONGEST_PATH => {}
        TreeContent::Null => {}
        TreeContent::Text(text) => pairs.push(Pair::new(path.trim_end_matches('.'), text, tree.line)),
        TreeContent::List(items) => (0..)
            .zip(items.iter())
            .for_each(|(index, item)| flatten(item, &format!("{path}{index}."), pairs)),
        TreeContent::Map(entries) => entries
            .iter()
            .for_each(|(key, value)| flatten(value, &below(key), pairs)),
    }
}

/// Splits a key into the path of its section, with a trailing dot, and the setting's name.
fn split(pair: &Pair) -> (&str, &str) {
    pair.key.split_at(pair.key.rfind('.').map_or(0, |dot| dot + 1))
}

/// Returns the client role, producer or consumer, that the name of a JSON section mentions.
fn named_role(section: &str) -> Option<Role> {
    let section = relaxed(section);
    CLIENT_ROLES.into_iter().find(|role| section.contains(role.name()))
}

/// Returns the roles (producer, consumer) of the clients that a section configures.
fn roles(section: &str, names: &[&str]) -> Vec<Role> {
    let shown = |name: &&str| match NAMES.get(&relaxed(name)) {
        Some((role, name)) => (!COMMON_CLIENT_SETTINGS.contains(name) || *name == "retries").then_some(*role),
        None => (*name == "GroupId").then_some(Role::Consumer),
    };
    let is_client = names
        .iter()
        .any(|name| *name == "BootstrapServers" || shown(name).is_some());
    let has = |role: &Role| match named_role(section) {
        Some(named) => is_client && named == *role,
        None => names.iter().any(|name| shown(name) == Some(*role)),
    };
    CLIENT_ROLES.into_iter().filter(has).collect()
}

/// Converts a value to the Java client's form. .NET accepts an enum member by its name in any case, or by its number.
fn translate(name: &str, pair: &Pair) -> Pair {
    let value = pair.value.to_lowercase();
    let members = ENUMS
        .iter()
        .filter(|(setting, _)| *setting == name)
        .flat_map(|(_, members)| members.iter().enumerate());
    let mut members =
        members.filter(|(number, (member, _))| member.eq_ignore_ascii_case(&value) || value.parse() == Ok(*number));
    let value = members
        .next()
        .map_or(value.as_str(), |(_, (_, value))| value)
        .to_owned();
    librdkafka::translate(name, &Pair { value, ..pair.clone() })
}
