//! Collects what a file says about its clients.

use super::key_path::{is_plain_key, is_plain_name, is_variable, relaxed};
use super::pair::Pair;
use super::reading::{ConfigFileReader, hash, in_line, supported_name};
use crate::cluster::client_file::{ClientFact, ClientFile, ClientStatement};
use crate::cluster::profile::ProfileExpression;
use crate::cluster::{Notation, Role, Syntax, ValueOrigin};

pub(super) const CLIENT_ROLES: [Role; 2] = [Role::Producer, Role::Consumer];
/// Producer settings that a consumer and an admin client have too, so they do not show that there is a producer.
pub(super) const COMMON_CLIENT_SETTINGS: [&str; 3] = ["request.timeout.ms", "retry.backoff.ms", "retries"];
const MAX_FACTS: usize = 2_000;
const MAX_CONSUMERS: u32 = 10_000;

/// The scope of a key in an application's configuration: which clients it applies to, and with what precedence.
#[derive(Debug, Clone)]
pub(super) struct ClientScope {
    pub role: Role,
    /// The name of the client, or `None` for all clients of the role.
    pub client: Option<String>,
    /// The precedence of the key. A higher rank wins.
    pub rank: u8,
    /// The dotted prefix before Kafka's setting names in this scope, such as `spring.kafka.producer.properties.`.
    pub prefix: String,
    /// Whether the key applies to both producers and consumers, as `spring.kafka.properties` does.
    pub is_for_both: bool,
}

impl ClientScope {
    pub(super) fn shared(role: Role, rank: u8, prefix: String) -> Self {
        Self {
            role,
            client: None,
            rank,
            prefix,
            is_for_both: false,
        }
    }

    pub(super) fn named(role: Role, name: &str, rank: u8, prefix: String) -> Self {
        Self {
            client: Some(client_name(name)),
            ..Self::shared(role, rank, prefix)
        }
    }

    pub(super) fn for_both(self) -> Self {
        Self {
            is_for_both: true,
            ..self
        }
    }
}

/// Returns `name` if it is a plain name. Any other could be a secret, so it is replaced by a number derived from its
/// hash.
pub(super) fn client_name(name: &str) -> String {
    match name.is_empty() || is_plain_name(name) {
        true => name.to_owned(),
        false => (hash(name) % 10_000).to_string(),
    }
}

/// Returns Kafka's name for another spelling of a supported setting, such as `max-poll-interval-ms`.
pub(super) fn meant_name(role: Role, spelling: &str) -> Option<&'static str> {
    let spelling = relaxed(spelling);
    role.settings().iter().copied().find(|name| relaxed(name) == spelling)
}

/// A builder for a [`ClientFile`].
pub(super) struct ClientFacts<'r> {
    pub reading: &'r mut ConfigFileReader,
    pub file: ClientFile,
    /// The profile conditions under which the facts added next apply.
    pub conditions: Vec<ProfileExpression>,
    syntax: Syntax,
    /// Whether the current pair has been used.
    is_taken: bool,
}

impl<'r> ClientFacts<'r> {
    pub(super) fn new(syntax: Syntax, reading: &'r mut ConfigFileReader) -> Self {
        let file = ClientFile {
            origin: reading.origin(),
            ..ClientFile::default()
        };
        Self {
            reading,
            file,
            conditions: Vec::new(),
            syntax,
            is_taken: false,
        }
    }

    fn notation(&self, scope: &ClientScope, key: &str) -> Notation {
        let prefix = if is_plain_key(&scope.prefix) { &scope.prefix } else { "" };
        let syntax = match self.syntax {
            Syntax::Environment | Syntax::EnvironmentList | Syntax::KubernetesEnvironment => self.syntax,
            Syntax::NestedYaml | Syntax::DottedYaml if is_variable(key) => Syntax::Environment,
            _ if is_variable(key) => Syntax::Variables,
            syntax => return Notation::new(syntax, prefix),
        };
        Notation::new(syntax, &prefix.to_uppercase().replace(['.', '-'], "_"))
    }

    fn push(&mut self, scope: &ClientScope, notation: Option<Notation>, statement: ClientStatement) {
        let fact = ClientFact {
            conditions: self.conditions.clone(),
            role: scope.role,
            client: scope.client.clone(),
            rank: scope.rank,
            notation,
            statement,
        };
        if self.file.facts.len() >= MAX_FACTS {
            self.reading
                .caution(format!("Only the first {MAX_FACTS} settings of clients were read."));
        } else if self.file.facts.last() != Some(&fact) {
            self.file.facts.push(fact);
        }
    }

    /// Records that the client exists.
    pub(super) fn exists(&mut self, scope: &ClientScope, pair: &Pair) {
        self.push(scope, Some(self.notation(scope, &pair.key)), ClientStatement::Exists);
    }

    /// Records a statement about a client, without implying that the client exists.
    pub(super) fn state(&mut self, scope: &ClientScope, statement: ClientStatement) {
        self.is_taken = true;
        self.push(scope, None, statement);
    }

    /// Records the value of `pair` under Kafka's name for the setting. Warns if it overrides another value in the same
    /// scope.
    pub(super) fn set(&mut self, scope: &ClientScope, name: &'static str, pair: &Pair) {
        let notation = self.notation(scope, &pair.key);
        let value = self.reading.value(scope.role, name, pair, &notation);
        let is_changed = |fact: &ClientFact| {
            let is_here = (fact.role, &fact.client, fact.rank) == (scope.role, &scope.client, scope.rank);
            let ClientStatement::Setting(known, Some(old)) = &fact.statement else {
                return false;
            };
            let differs = value
                .as_ref()
                .is_some_and(|new| new.value != old.value && old.origin != ValueOrigin::Default);
            is_here && *known == name && fact.conditions == self.conditions && differs
        };
        if self.file.facts.iter().any(is_changed) {
            let location = in_line(pair.line);
            self.reading.caution(format!(
                "{name} is set again{location}, and that value counts. If these are two files, paste them one by one."
            ));
        }
        let shows_client = !(scope.is_for_both && COMMON_CLIENT_SETTINGS.contains(&name));
        self.is_taken = true;
        self.push(
            scope,
            shows_client.then_some(notation),
            ClientStatement::Setting(name, value),
        );
    }

    /// Records a default of the client library, without implying that the client exists.
    pub(super) fn set_default(&mut self, scope: &ClientScope, name: &'static str, pair: &Pair) {
        let value = self
            .reading
            .value(scope.role, name, pair, &self.notation(scope, &pair.key));
        self.push(scope, None, ClientStatement::Setting(name, value));
    }

    /// Records a key of a map that the framework passes to Kafka unchanged. Warns if the key misspells a supported
    /// setting.
    pub(super) fn pass_on(&mut self, scope: &ClientScope, name: &str, pair: &Pair) {
        if let Some(name) = supported_name(scope.role, name) {
            self.set(scope, name, pair);
        } else if let Some(meant) = meant_name(scope.role, name) {
            self.ignored(
                "Kafka",
                pair,
                &format!("Its name is {meant}, with dots and small letters."),
            );
        }
    }

    /// Warns that `by` ignores the key of `pair`. The warning may quote the key, so the caller must have matched it
    /// against a known name.
    pub(super) fn ignored(&mut self, by: &str, pair: &Pair, advice: &str) {
        let key = if is_plain_key(&pair.key) { &pair.key } else { "the key" };
        self.is_taken = true;
        self.reading.caution(format!(
            "{by} does not know {key}{}, and ignores it. {advice}",
            in_line(pair.line)
        ));
    }

    pub(super) fn set_concurrency(&mut self, scope: &ClientScope, pair: &Pair) {
        let count = self.reading.count("The concurrency", pair, MAX_CONSUMERS);
        self.state(scope, ClientStatement::Concurrency(count.filter(|count| *count > 0)));
    }

    /// Runs `read` on one Kafka-related key, and counts the key as unknown if `read` did not use it.
    pub(super) fn take(&mut self, read: impl FnOnce(&mut Self)) {
        self.is_taken = false;
        read(self);
        self.reading.unknown_settings += usize::from(!self.is_taken);
    }

    pub(super) fn finish(self) {
        self.reading.add_clients(self.file);
    }
}
