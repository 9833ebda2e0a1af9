//! Reads the settings of Spring Cloud Stream's Kafka binder. Their precedence ranks follow the order in
//! `BindingUtils.createProducerConfigs` (4.3).

use super::application::ApplicationFile;
use super::client_facts::{CLIENT_ROLES, ClientFacts, ClientScope, client_name};
use super::key_path::{KeyPath, is_variable, relaxed};
use super::pair::Pair;
use super::spring::read_kafka_key;
use crate::cluster::Role;
use crate::cluster::client_file::ClientStatement;
use crate::cluster::profile::ProfileExpression;
use std::collections::{BTreeMap, BTreeSet};

const BINDER_DEFAULT: u8 = 0;
/// The rank of the binder's `required-acks`. It is below `spring.kafka.*`, so `spring.kafka.producer.acks` wins over
/// it.
const REQUIRED_ACKS: u8 = 1;
const BINDER_CONFIGURATION: u8 = 20;
const BINDER_PROPERTIES: u8 = 25;
const DEFAULT_BINDING: u8 = 30;
const BINDING: u8 = 35;
/// The amount added to the rank of a setting in the environment of a named binder.
const NAMED_BINDER_BONUS: u8 = 3;
const STREAM: &str = "spring.cloud.stream";

/// The bindings and binders that a file names.
#[derive(Default)]
pub(super) struct StreamBindings {
    roles: BTreeMap<String, Role>,
    binder_of: BTreeMap<String, String>,
    /// Whether each named binder is one for Kafka.
    binders: BTreeMap<String, bool>,
    default_binder: Option<String>,
    /// Whether the file also uses the Kafka Streams or RabbitMQ binder, so that a binding may belong to that one.
    has_other_binder: bool,
    /// The bindings that have a key of the Kafka binder.
    of_kafka: BTreeSet<String>,
    /// Whether the keys are environment variables. Those only add to a file that was not pasted, so no default can be
    /// assumed.
    has_variables: bool,
    /// The profile conditions of each document that has a Spring Cloud Stream key.
    conditions: Vec<Vec<ProfileExpression>>,
}

fn role_by_name(binding: &str) -> Option<Role> {
    let name = binding.to_lowercase();
    let has = |word: &str, long: &str| name.split(['-', '_']).any(|part| part == word) || name.contains(long);
    match (has("out", "output"), has("in", "input")) {
        (true, false) => Some(Role::Producer),
        (false, true) => Some(Role::Consumer),
        _ => None,
    }
}

fn binder_scope(role: Role, binder: Option<(&str, &str)>, rank: u8) -> ClientScope {
    let prefix = format!("{STREAM}.kafka.binder.{}-properties.", role.name());
    match binder {
        Some((name, outer)) => ClientScope::named(role, name, rank + NAMED_BINDER_BONUS, format!("{outer}{prefix}")),
        None => ClientScope::shared(role, rank, prefix),
    }
}

impl StreamBindings {
    /// Collects the bindings and binders of `file`. Returns `None` if nothing shows that it uses the Kafka binder.
    pub(super) fn from_file(file: &ApplicationFile) -> Option<Self> {
        let mut found = Self::default();
        let mut has_kafka = false;
        let mut has_boot_keys = false;
        for pair in file.pairs() {
            has_boot_keys |= KeyPath::new(&pair.key).after("spring.kafka").is_some();
            let Some(path) = KeyPath::new(&pair.key).after(STREAM) else {
                continue;
            };
            found.has_variables |= is_variable(&pair.key);
            let is_streams = path.after("kafka.streams").is_some();
            has_kafka |= path.after("kafka").is_some() && !is_streams;
            found.has_other_binder |= is_streams || path.after("rabbit").is_some();
            if path.is("default-binder") {
                found.default_binder = Some(pair.value.clone());
            } else if let Some((binder, rest)) = path.after("binders").and_then(KeyPath::split) {
                if rest.is("type") {
                    found.binders.insert(binder.to_owned(), pair.value == "kafka");
                }
            } else if let Some((binding, rest)) = path
                .after("bindings")
                .or(path.after("kafka.bindings"))
                .and_then(KeyPath::split)
            {
                found.note_binding(binding, rest, pair);
                if path.after("kafka").is_some() {
                    found.of_kafka.insert(binding.to_owned());
                }
            }
        }
        let is_stream = |pair: &Pair| KeyPath::new(&pair.key).after(STREAM).is_some();
        let documents = file
            .documents()
            .iter()
            .filter(|document| document.pairs.iter().any(is_stream));
        found.conditions = documents.map(|document| document.conditions.clone()).collect();
        has_kafka |= found.binders.values().any(|is_kafka| *is_kafka);
        (has_kafka || (has_boot_keys && !found.has_other_binder && !found.roles.is_empty())).then_some(found)
    }

    fn note_binding(&mut self, binding: &str, rest: KeyPath, pair: &Pair) {
        let by_key = CLIENT_ROLES.into_iter().find(|role| rest.after(role.name()).is_some());
        if let Some(role) = role_by_name(binding)
            .or(by_key)
            .or(rest.is("group").then_some(Role::Consumer))
        {
            self.roles.insert(binding.to_owned(), role);
        }
        if rest.is("binder") {
            self.binder_of.insert(binding.to_owned(), pair.value.clone());
        }
    }

    /// Reads a key below `spring.cloud.stream`.
    pub(super) fn read_key(&self, pair: &Pair, facts: &mut ClientFacts) {
        let Some(path) = KeyPath::new(&pair.key).after(STREAM) else {
            return;
        };
        if let Some(path) = path.after("kafka.binder") {
            read_binder_key(path, pair, None, facts);
        } else if let Some((binder, path)) = path.after("binders").and_then(KeyPath::split) {
            let outer = format!("{STREAM}.binders.{binder}.environment.");
            if let Some(path) = path.after("environment.spring.kafka") {
                read_kafka_key(path, pair, Some((binder, &outer)), NAMED_BINDER_BONUS, facts);
            } else if let Some(path) = path.after("environment.spring.cloud.stream.kafka.binder") {
                read_binder_key(path, pair, Some((binder, &outer)), facts);
            }
        } else if let Some(path) = path.after("kafka.default") {
            for role in CLIENT_ROLES {
                let prefix = format!("{STREAM}.kafka.default.{}.configuration.", role.name());
                read_extension_key(path, pair, &ClientScope::shared(role, DEFAULT_BINDING, prefix), facts);
            }
        } else if path.is("default.consumer.concurrency") {
            facts.set_concurrency(&binder_scope(Role::Consumer, None, DEFAULT_BINDING), pair);
        } else if let Some((binding, path)) = path
            .after("bindings")
            .or(path.after("kafka.bindings"))
            .and_then(KeyPath::split)
        {
            self.read_binding_key(binding, path, pair, facts);
        }
    }

    fn read_binding_key(&self, binding: &str, path: KeyPath, pair: &Pair, facts: &mut ClientFacts) {
        let only_binder = self.binders.keys().next().filter(|_| self.binders.len() == 1);
        let binder = self
            .binder_of
            .get(binding)
            .or(self.default_binder.as_ref())
            .or(only_binder);
        let is_kafka = |binder: &String| self.binders.get(binder).copied().unwrap_or(binder != "rabbit");
        let is_kafka = binder.map_or(!self.has_other_binder || self.of_kafka.contains(binding), is_kafka);
        let Some(&role) = self.roles.get(binding).filter(|_| is_kafka) else {
            return;
        };
        let of_binder = ClientScope {
            client: Some(client_name(binding)),
            ..binder_scope(role, None, BINDER_CONFIGURATION)
        };
        facts.exists(&of_binder, pair);
        if let Some(binder) = binder.filter(|binder| *binder != binding) {
            facts.state(&of_binder, ClientStatement::Inherits(client_name(binder)));
        }
        let prefix = format!("{STREAM}.kafka.bindings.{binding}.{}.configuration.", role.name());
        let scope = ClientScope::named(role, binding, BINDING, prefix);
        if path.is("group") && role == Role::Consumer && !self.has_variables {
            // A binding with a group defaults to `earliest`. One without starts at the end, as Kafka's consumer does.
            let key = format!("{STREAM}.kafka.binder.consumer-properties.auto.offset.reset");
            let scope = ClientScope {
                rank: BINDER_DEFAULT,
                ..of_binder
            };
            facts.set_default(&scope, "auto.offset.reset", &Pair::from_default(&key, "earliest"));
        } else if KeyPath::new(&pair.key).after("spring.cloud.stream.kafka").is_some() {
            read_extension_key(path, pair, &scope, facts);
        } else if path.is("consumer.concurrency") {
            facts.set_concurrency(&scope, pair);
        }
    }

    /// Adds the binder's default `acks=1`, which applies unless another setting overrides it
    /// (`KafkaBinderConfigurationProperties.requiredAcks`).
    pub(super) fn add_defaults(&self, facts: &mut ClientFacts) {
        let only_reads = !self.roles.is_empty() && self.roles.values().all(|role| *role == Role::Consumer);
        if only_reads || self.has_variables {
            return;
        }
        let scope = binder_scope(Role::Producer, None, BINDER_DEFAULT);
        let default = Pair::from_default(&format!("{STREAM}.kafka.binder.required-acks"), "1");
        for conditions in &self.conditions {
            facts.conditions.clone_from(conditions);
            if !self.has_other_binder {
                facts.exists(&scope, &default);
            }
            facts.set_default(&scope, "acks", &default);
        }
        facts
            .reading
            .remark("The Kafka binder writes with acks=1 unless a setting says otherwise.");
    }
}

/// Reads a key below `spring.cloud.stream.kafka.binder`.
fn read_binder_key(path: KeyPath, pair: &Pair, binder: Option<(&str, &str)>, facts: &mut ClientFacts) {
    if path.is("required-acks") {
        return facts.set(&binder_scope(Role::Producer, binder, REQUIRED_ACKS), "acks", pair);
    }
    for role in CLIENT_ROLES {
        if let Some(name) = path.after("configuration") {
            facts.pass_on(
                &binder_scope(role, binder, BINDER_CONFIGURATION).for_both(),
                &name.map_key(),
                pair,
            );
        } else if let Some(name) = path.after(&format!("{}-properties", role.name())) {
            facts.pass_on(&binder_scope(role, binder, BINDER_PROPERTIES), &name.map_key(), pair);
        }
    }
}

/// Reads a key that Kafka's binder adds to a binding, such as `consumer.start-offset`.
fn read_extension_key(path: KeyPath, pair: &Pair, scope: &ClientScope, facts: &mut ClientFacts) {
    let Some(path) = path.after(scope.role.name()) else {
        return;
    };
    if let Some(name) = path.after("configuration") {
        return facts.pass_on(scope, &name.map_key(), pair);
    }
    // The three producer keys only apply if no map sets Kafka's name for them. The start offset wins over all maps.
    let (name, rank) = match (scope.role, relaxed(&path.map_key()).as_str()) {
        (Role::Producer, "buffersize") => ("batch.size", scope.rank - DEFAULT_BINDING),
        (Role::Producer, "batchtimeout") => ("linger.ms", scope.rank - DEFAULT_BINDING),
        (Role::Producer, "compressiontype") => ("compression.type", scope.rank - DEFAULT_BINDING),
        (Role::Consumer, "startoffset") => ("auto.offset.reset", scope.rank + BINDING),
        (Role::Consumer, "ackmode") => {
            return facts.state(
                scope,
                ClientStatement::CommitsEachRecord(relaxed(&pair.value) == "record"),
            );
        }
        _ => return,
    };
    facts.set(&ClientScope { rank, ..scope.clone() }, name, pair);
}
