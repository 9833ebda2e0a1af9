//! Spring Boot's `spring.kafka.*`, with its profiles and its relaxed binding.

use super::FormatMatch;
use super::application::{self, ApplicationFile, ProfileDocument};
use super::client_facts::{CLIENT_ROLES, ClientFacts, ClientScope, meant_name};
use super::key_path::{KeyPath, is_plain_name, relaxed};
use super::pair::Pair;
use super::reading::{ConfigFileReader, in_line};
use super::spring_stream::StreamBindings;
use crate::cluster::client_file::ClientStatement;
use crate::cluster::profile::{ProfileExpression, ProfileRules};
use crate::cluster::{Role, Syntax};

/// The rank of `spring.kafka.properties.*`. The ranks follow the order in which `KafkaProperties` fills a client's map,
/// and Spring Cloud Stream has ranks below and above.
const COMMON_PROPERTIES: u8 = 10;
const TYPED_KEY: u8 = 11;
const OWN_PROPERTIES: u8 = 12;
const MAX_PROFILES: usize = 100;

/// The type to which Spring converts a value.
#[derive(Clone, Copy)]
enum Binding {
    Text,
    Switch,
    Enumeration,
    Duration,
    DataSize,
}

/// Spring's typed keys for the supported settings, each with its role, Kafka's name and its type. From
/// `spring-configuration-metadata.json` of Spring Boot 2.7.18, 3.5.6 and 4.0.0.
const TYPED_KEYS: [(Role, &str, &str, Binding); 14] = [
    (Role::Producer, "acks", "acks", Binding::Text),
    (Role::Producer, "batch-size", "batch.size", Binding::DataSize),
    (Role::Producer, "buffer-memory", "buffer.memory", Binding::DataSize),
    (Role::Producer, "compression-type", "compression.type", Binding::Text),
    (Role::Producer, "retries", "retries", Binding::Text),
    (
        Role::Consumer,
        "auto-commit-interval",
        "auto.commit.interval.ms",
        Binding::Duration,
    ),
    (Role::Consumer, "auto-offset-reset", "auto.offset.reset", Binding::Text),
    (
        Role::Consumer,
        "enable-auto-commit",
        "enable.auto.commit",
        Binding::Switch,
    ),
    (Role::Consumer, "fetch-max-wait", "fetch.max.wait.ms", Binding::Duration),
    (Role::Consumer, "fetch-min-size", "fetch.min.bytes", Binding::DataSize),
    (
        Role::Consumer,
        "heartbeat-interval",
        "heartbeat.interval.ms",
        Binding::Duration,
    ),
    (
        Role::Consumer,
        "isolation-level",
        "isolation.level",
        Binding::Enumeration,
    ),
    (
        Role::Consumer,
        "max-poll-interval",
        "max.poll.interval.ms",
        Binding::Duration,
    ),
    (Role::Consumer, "max-poll-records", "max.poll.records", Binding::Text),
];
const ACK_MODES: [&str; 7] = [
    "record",
    "batch",
    "time",
    "count",
    "counttime",
    "manual",
    "manualimmediate",
];

pub(super) fn read(documents: &[Vec<Pair>], syntax: Syntax, reading: &mut ConfigFileReader) -> FormatMatch {
    let is_kafka = |path: KeyPath| path.after("spring.kafka").is_some();
    let is_stream = |path: KeyPath| path.after("spring.cloud.stream").is_some();
    let paths = || documents.iter().flatten().map(|pair| KeyPath::new(&pair.key));
    let activates = |path: KeyPath| path.after("spring.profiles").is_some();
    let is_main_file = reading.origin().folder.is_some() && paths().any(activates);
    if !is_main_file && !paths().any(|path| is_kafka(path) || is_stream(path)) {
        return None;
    }
    let file = ApplicationFile::new(profile_documents(documents, reading), reading);
    let bindings = StreamBindings::from_file(&file);
    let mut facts = file.begin("spring.application.name", syntax, reading);
    read_profile_rules(&file, &mut facts.file.profiles);
    let has_binder = bindings.is_some() || paths().any(|path| path.after("spring.cloud.stream.kafka").is_some());
    let is_wanted = |path: KeyPath| is_kafka(path) || (has_binder && is_stream(path));
    file.read_pairs(&mut facts, is_wanted, |facts, pair| {
        let pair = &as_yaml_1_1(pair, syntax);
        match (KeyPath::new(&pair.key).after("spring.kafka"), &bindings) {
            (Some(path), _) => read_kafka_key(path, pair, None, 0, facts),
            (None, Some(bindings)) => bindings.read_key(pair, facts),
            (None, None) => {}
        }
    });
    if let Some(bindings) = &bindings {
        bindings.add_defaults(&mut facts);
    }
    if file
        .pairs()
        .any(|pair| KeyPath::new(&pair.key).is("spring.config.import"))
    {
        facts
            .reading
            .remark("spring.config.import names more settings. They were not read.");
    }
    let names_binder = |path: KeyPath| {
        let keys = [
            "spring.cloud.stream.rabbit",
            "spring.cloud.stream.binders",
            "spring.rabbitmq",
        ];
        keys.iter().any(|key| path.after(key).is_some())
    };
    if !has_binder && paths().any(is_stream) && !paths().any(names_binder) {
        facts.reading.remark(
            "The file does not show which binder Spring Cloud Stream uses, so its bindings were not read. The Kafka \
             binder writes with acks=1 unless a setting says otherwise.",
        );
    }
    let is_own = |pair: &&Pair| KeyPath::new(&pair.key).after("spring").is_none();
    if file.pairs().filter(is_own).any(super::plain::is_client_setting) {
        facts.reading.caution(
            "Keys outside spring.* look like settings of Kafka. They were read only where a placeholder names them.",
        );
    }
    application::finish(facts);
    Some(Ok(if has_binder {
        "the settings of Spring Cloud Stream"
    } else {
        "the settings of Spring Boot"
    }))
}

/// Converts a YAML value as Spring does. Spring reads YAML 1.1, where `10_000` is a number and `off` is false.
fn as_yaml_1_1(pair: &Pair, syntax: Syntax) -> Pair {
    let value = match pair.value.as_str() {
        _ if !matches!(syntax, Syntax::NestedYaml | Syntax::DottedYaml) => return pair.clone(),
        "yes" | "on" => "true".to_owned(),
        "no" | "off" => "false".to_owned(),
        value if value.bytes().all(|byte| byte.is_ascii_digit() || byte == b'_') => value.replace('_', ""),
        value => value.to_owned(),
    };
    Pair { value, ..pair.clone() }
}

/// Whether `path` is the key `words`, or a list item of it, as in `spring.profiles.active[0]`.
fn is_list(path: KeyPath, words: &str) -> bool {
    path.after(words)
        .is_some_and(|rest| rest.map_key().bytes().all(|byte| byte.is_ascii_digit()))
}

fn profile_documents(documents: &[Vec<Pair>], reading: &mut ConfigFileReader) -> Vec<ProfileDocument> {
    let mut read = Vec::new();
    for pairs in documents {
        let is_condition = |pair: &&Pair| {
            let path = KeyPath::new(&pair.key);
            is_list(path, "spring.config.activate.on-profile") || is_list(path, "spring.profiles")
        };
        let expressions = pairs.iter().filter(is_condition).filter(|pair| !pair.value.is_empty());
        let expressions = expressions.map(|pair| ProfileExpression::parse(&pair.value, is_plain_name).ok_or(pair.line));
        match expressions.take(MAX_PROFILES).collect::<Result<Vec<_>, _>>() {
            Ok(mut conditions) => {
                if conditions.len() > 1 {
                    conditions = vec![ProfileExpression::Any(conditions)];
                }
                read.push(ProfileDocument {
                    conditions,
                    pairs: pairs.clone(),
                });
            }
            Err(line) => reading.caution(format!(
                "The profile{} could not be read. Its document was left out.",
                in_line(line)
            )),
        }
    }
    read
}

fn read_profile_rules(file: &ApplicationFile, rules: &mut ProfileRules) {
    for document in file.documents() {
        let mut own = ProfileRules::default();
        let keys = document
            .pairs
            .iter()
            .filter_map(|pair| Some((KeyPath::new(&pair.key).after("spring.profiles")?, pair)));
        for (path, pair) in keys.take(MAX_PROFILES) {
            let value = file.resolve(pair, &document.conditions).value;
            let names = value.split(',').map(str::trim).filter(|name| is_plain_name(name));
            let names = names.take(MAX_PROFILES).map(str::to_owned);
            let group = match &document.conditions[..] {
                [] => path.after("group").and_then(KeyPath::split).map(|(group, _)| group),
                // Before Spring Boot 2.4, a profile could include others.
                [ProfileExpression::Name(name)] if is_list(path, "include") => Some(name.as_str()),
                _ => continue,
            };
            match group.filter(|group| is_plain_name(group)) {
                Some(group) => own.groups.extend(names.map(|name| (group.to_owned(), name))),
                None if is_list(path, "active") => own.active.extend(names),
                None if is_list(path, "include") => own.included.extend(names),
                None if is_list(path, "default") => own.default.extend(names),
                None => {}
            }
        }
        rules.merge(&own);
    }
}

/// Reads a key below `spring.kafka`. For a key in a binder's environment, `client` has the binder's name and key
/// prefix, and `raise` is added to the rank.
pub(super) fn read_kafka_key(
    path: KeyPath,
    pair: &Pair,
    client: Option<(&str, &str)>,
    raise: u8,
    facts: &mut ClientFacts,
) {
    let scope = |role: Role, rank: u8| {
        let prefix = format!("spring.kafka.{}.properties.", role.name());
        match client {
            Some((name, outer)) => ClientScope::named(role, name, rank + raise, format!("{outer}{prefix}")),
            None => ClientScope::shared(role, rank, prefix),
        }
    };
    if let Some(listener) = path.after("listener") {
        return read_listener_key(listener, pair, &scope(Role::Consumer, TYPED_KEY), facts);
    }
    for role in CLIENT_ROLES {
        if path
            .after("properties")
            .is_some_and(|name| name.map_key() == "isolation.level")
        {
            caution_of_isolation_level(pair, facts);
        } else if let Some(name) = path.after("properties") {
            facts.pass_on(&scope(role, COMMON_PROPERTIES).for_both(), &name.map_key(), pair);
        } else if let Some(path) = path.after(role.name()) {
            facts.exists(&scope(role, TYPED_KEY), pair);
            match path.after("properties") {
                Some(name) => facts.pass_on(&scope(role, OWN_PROPERTIES), &name.map_key(), pair),
                None => read_typed_key(path, pair, &scope(role, TYPED_KEY), facts),
            }
        } else {
            caution_if_meant(path, pair, role, facts);
        }
    }
}

/// Warns that `spring.kafka.properties.isolation.level` has no effect: the typed key has a default, and so always wins
/// (`findings/spring-drops-common-isolation-level.sh`).
fn caution_of_isolation_level(pair: &Pair, facts: &mut ClientFacts) {
    facts.reading.caution(format!(
        "spring.kafka.properties.isolation.level{} does nothing: Spring Boot replaces it with its own default, \
         read_uncommitted. Write spring.kafka.consumer.isolation-level.",
        in_line(pair.line)
    ));
}

fn read_typed_key(path: KeyPath, pair: &Pair, scope: &ClientScope, facts: &mut ClientFacts) {
    let typed = TYPED_KEYS
        .iter()
        .find(|(role, key, ..)| *role == scope.role && path.is(key));
    let Some(&(_, key, name, binding)) = typed else {
        return caution_if_meant(path, pair, scope.role, facts);
    };
    if key == "max-poll-interval" {
        facts
            .reading
            .remark("The key max-poll-interval is new in Spring Boot 3.5. Older versions ignore it.");
    }
    let value = convert(binding, &pair.value).unwrap_or_else(|| pair.value.clone());
    facts.set(scope, name, &Pair { value, ..pair.clone() });
}

/// Warns if a key that Spring does not know matches a Kafka setting. Any other unknown key is the application's own.
fn caution_if_meant(path: KeyPath, pair: &Pair, role: Role, facts: &mut ClientFacts) {
    let spelling = path.map_key();
    let typed = TYPED_KEYS
        .iter()
        .find(|(owner, key, ..)| *owner == role && relaxed(key) == relaxed(&spelling));
    let meant = meant_name(role, &spelling).or_else(|| meant_name(role, &format!("{spelling}ms")));
    if let Some(name) = meant.or(typed.map(|(_, _, name, _)| *name)) {
        facts.ignored(
            "Spring Boot",
            pair,
            &format!("Write spring.kafka.{}.properties.{name}.", role.name()),
        );
    }
}

fn read_listener_key(path: KeyPath, pair: &Pair, scope: &ClientScope, facts: &mut ClientFacts) {
    if path.is("concurrency") {
        facts.exists(scope, pair);
        facts.set_concurrency(scope, pair);
    } else if path.is("ack-mode") {
        let mode = relaxed(&pair.value);
        if !ACK_MODES.contains(&mode.as_str()) {
            facts.reading.unknown_value("ack-mode", pair);
        }
        facts.exists(scope, pair);
        facts.state(scope, ClientStatement::CommitsEachRecord(mode == "record"));
    }
}

/// Converts a value as Spring does before it passes it to Kafka. Returns `None` if the value should stay unchanged.
fn convert(binding: Binding, value: &str) -> Option<String> {
    const SIZES: [(&str, u64); 4] = [("B", 1), ("KB", 1 << 10), ("MB", 1 << 20), ("GB", 1 << 30)];
    const TIMES: [(&str, u64); 5] = [
        ("ms", 1),
        ("s", 1_000),
        ("m", 60_000),
        ("h", 3_600_000),
        ("d", 86_400_000),
    ];
    let written = value;
    let value = value.to_lowercase();
    let (amount, units) = match binding {
        Binding::Text => return None,
        Binding::Enumeration => return Some(value.replace('-', "_")),
        Binding::Switch if matches!(value.as_str(), "yes" | "on" | "1") => return Some("true".to_owned()),
        Binding::Switch => return matches!(value.as_str(), "no" | "off" | "0").then(|| "false".to_owned()),
        Binding::Duration if value.starts_with("pt") && value.contains('.') => {
            let seconds: f64 = value[2..].strip_suffix('s')?.parse().ok()?;
            return Some(format!("{:.0}", seconds * 1_000.0));
        }
        Binding::Duration => (value.trim_start_matches("pt"), &TIMES[..]),
        // The unit is case-sensitive: Spring fails to start with `64kb`.
        Binding::DataSize => (written, &SIZES[..]),
    };
    let (number, unit) = amount.split_at(amount.find(|letter: char| !letter.is_ascii_digit())?);
    let (_, factor) = units.iter().find(|(known, _)| *known == unit.trim())?;
    Some(number.parse::<u64>().ok()?.checked_mul(*factor)?.to_string())
}
