//! A container in a compose or Kubernetes file: whether it is a broker, and how its image turns environment variables
//! into settings.

use super::key_path::is_variable;
use super::pair::Pair;
use super::reading::{ConfigFileReader, in_line, supported_name};
use super::server::{self, Server};
use super::{plain, quarkus, script, spring, streams, topic};
use crate::cluster::{KafkaVersion, Notation, Role, Syntax};

const KAFKA_IMAGES: [&str; 7] = [
    "kafka",
    "kafka-native",
    "cp-kafka",
    "cp-server",
    "cp-enterprise-kafka",
    "confluent-local",
    "bitnami-kafka",
];
/// An image with one of these words in its name is not a broker, whatever variables it has.
const OTHER_PROGRAMS: [&str; 11] = [
    "ui",
    "connect",
    "rest",
    "registry",
    "exporter",
    "manager",
    "zookeeper",
    "kafdrop",
    "ksqldb",
    "proxy",
    "console",
];
/// A command that contains one of these strings starts a broker.
const START_COMMANDS: [&str; 6] = [
    "kafka-server-start",
    "docker/run",
    "docker/launch",
    "kafka/run.sh",
    "start-kafka",
    "kafka_run.sh",
];
/// Settings that only a broker has.
const BROKER_ONLY_SETTINGS: [&str; 5] = [
    "process.roles",
    "advertised.listeners",
    "advertised.host.name",
    "controller.quorum.voters",
    "listeners",
];
/// The settings that Kafka's sample `server.properties` sets to 1. Some images start from that file.
pub(super) const SAMPLE_FILE_SETTINGS: [&str; 3] = [
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
];
/// The supported settings that Bitnami's image also accepts without `CFG_`
/// (`kafka_create_alias_environment_variables`).
const BITNAMI_ALIASES: [&str; 5] = [
    "default.replication.factor",
    "num.partitions",
    SAMPLE_FILE_SETTINGS[0],
    SAMPLE_FILE_SETTINGS[1],
    SAMPLE_FILE_SETTINGS[2],
];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Vendor {
    Apache,
    Bitnami,
    Confluent,
    Debezium,
    Strimzi,
    Wurstmeister,
    Other,
}

/// What a file says about one container. Placeholders have been replaced.
#[derive(Debug, Clone, Default)]
pub(super) struct Container {
    pub image: String,
    /// The entry point and its arguments.
    pub command: String,
    pub command_line: usize,
    pub variables: Vec<Pair>,
    /// The syntax in which the file writes the environment variables.
    pub syntax: Syntax,
    /// Further sources of settings that cannot be read, such as `env_file`, each with its line number.
    pub unread: Vec<(&'static str, usize)>,
}

impl Container {
    /// Builds a container from those `pairs` that are environment variables, including any below an `environment` key.
    pub(super) fn from_variables(pairs: &[Pair], syntax: Syntax) -> Self {
        let variable = |pair: &Pair| {
            let key = pair.key.trim_start_matches("environment.");
            is_variable(key).then(|| Pair {
                key: key.to_owned(),
                ..pair.clone()
            })
        };
        Self {
            variables: pairs.iter().filter_map(variable).collect(),
            syntax,
            ..Self::default()
        }
    }

    /// The name of the image without its registry, and its tag.
    fn name_and_tag(&self) -> (&str, &str) {
        let last = self
            .image
            .split('@')
            .next()
            .and_then(|image| image.rsplit('/').next())
            .unwrap_or_default();
        last.split_once(':').unwrap_or((last, ""))
    }

    fn vendor(&self) -> Vendor {
        let vendors = [
            ("bitnami", Vendor::Bitnami),
            ("apache/kafka", Vendor::Apache),
            ("confluentinc", Vendor::Confluent),
            ("debezium", Vendor::Debezium),
            ("strimzi", Vendor::Strimzi),
            ("wurstmeister", Vendor::Wurstmeister),
        ];
        vendors
            .iter()
            .find(|(word, _)| self.image.contains(word))
            .map_or(Vendor::Other, |(_, vendor)| *vendor)
    }

    /// Whether the container looks like Wurstmeister's image: a ZooKeeper-based broker with `KAFKA_CREATE_TOPICS`, and
    /// none of Bitnami's variables.
    pub(super) fn is_like_wurstmeister(&self) -> bool {
        let has = |start: &str| self.variables.iter().any(|pair| pair.key.starts_with(start));
        self.is_kafka() && has("KAFKA_CREATE_TOPICS") && has("KAFKA_ZOOKEEPER_CONNECT") && !has("KAFKA_CFG_")
    }

    pub(super) fn is_redpanda(&self) -> bool {
        self.name_and_tag().0 == "redpanda"
    }

    /// Returns the `KAFKA_` environment variables, each with the name of the Kafka setting that it stands for.
    fn settings(&self) -> impl Iterator<Item = (String, &Pair)> {
        self.variables.iter().filter_map(|pair| {
            let name = match pair.key.as_str() {
                "BROKER_ID" | "NODE_ID" | "ZOOKEEPER_CONNECT" if self.vendor() == Vendor::Debezium => &pair.key,
                key => key.strip_prefix("KAFKA_CFG_").or(key.strip_prefix("KAFKA_"))?,
            };
            Some((name.to_lowercase().replace('_', "."), pair))
        })
    }

    fn has_broker_variable(&self) -> bool {
        // Containers for tools often set such a variable to `ignored`, because the image requires it.
        self.settings()
            .any(|(name, pair)| BROKER_ONLY_SETTINGS.contains(&name.as_str()) && pair.value != "ignored")
    }

    pub(super) fn has_broker_settings(&self) -> bool {
        self.has_broker_variable()
            || self
                .settings()
                .any(|(name, _)| supported_name(Role::Broker, &name).is_some())
    }

    pub(super) fn is_kafka(&self) -> bool {
        let (name, _) = self.name_and_tag();
        let runs = |words: &[&str]| words.iter().any(|word| self.command.contains(word));
        if name.split(['-', '_']).any(|word| OTHER_PROGRAMS.contains(&word)) {
            return false;
        }
        if runs(&START_COMMANDS) {
            return self.has_broker_variable() || KAFKA_IMAGES.contains(&name) || runs(&START_COMMANDS[..1]);
        }
        // Kafka's images are also used to run its tools. A custom script can start either a tool or a broker.
        let runs_tool = runs(&[
            "kafka-topics",
            "kafka-console",
            "zookeeper-server",
            "connect-",
            "mirror-maker",
        ]);
        let has_id = self
            .settings()
            .any(|(name, pair)| name.ends_with(".id") && pair.value.parse::<u32>().is_ok());
        let is_plain_start = matches!(self.command.as_str(), "" | "start");
        !runs_tool
            && (self.has_broker_variable()
                || (KAFKA_IMAGES.contains(&name) && (is_plain_start || (has_id && !runs(&["sleep", "tail "])))))
    }

    fn version(&self) -> Option<KafkaVersion> {
        let (name, tag) = self.name_and_tag();
        match self.vendor() {
            // The first of Apache's images was 3.7, and the last of Wurstmeister's 2.8.
            Vendor::Apache => Some(KafkaVersion::Since37),
            Vendor::Wurstmeister => Some(KafkaVersion::Before37),
            Vendor::Bitnami => server::version(tag, false),
            Vendor::Confluent if KAFKA_IMAGES.contains(&name) => server::version(tag, true),
            Vendor::Strimzi => server::version(tag.split_once("kafka-")?.1, false),
            _ => None,
        }
    }

    /// Returns the broker or controller that the container starts, with its settings.
    pub(super) fn server(&self, reading: &mut ConfigFileReader) -> Server {
        let vendor = self.vendor();
        let has_cfg = self.variables.iter().any(|pair| pair.key.starts_with("KAFKA_CFG_"));
        let prefix = if vendor == Vendor::Bitnami || (vendor == Vendor::Other && has_cfg) {
            "KAFKA_CFG_"
        } else {
            "KAFKA_"
        };
        let mut server = Server::new(Notation::new(self.syntax, prefix));
        server.version = self.version();
        if vendor == Vendor::Strimzi {
            server.settings.notation = Notation::new(Syntax::Override, "");
        }
        self.add_defaults(&mut server, reading);
        for (name, pair) in self.settings().filter(|_| vendor != Vendor::Strimzi) {
            let is_ignored = match (vendor, pair.key.starts_with("KAFKA_CFG_")) {
                (Vendor::Bitnami, has_cfg) => !has_cfg && !BITNAMI_ALIASES.contains(&name.as_str()),
                (Vendor::Other, _) => false,
                (_, has_cfg) => has_cfg,
            };
            match supported_name(Role::Broker, &name).filter(|_| is_ignored) {
                Some(name) => {
                    let location = in_line(pair.line);
                    let correct_key = server.settings.notation.key(name);
                    reading.caution(format!(
                        "This image ignores {}{location}. Write {correct_key}.",
                        pair.key
                    ));
                }
                None => server.set(&name, pair, reading),
            }
        }
        if let Some(role) = self
            .variables
            .iter()
            .find(|pair| pair.key == "NODE_ROLE" && vendor == Vendor::Debezium)
        {
            server.is_broker = role.value != "controller";
            server.is_controller = role.value != "broker";
        }
        let overrides = self.overrides();
        if !overrides.is_empty() {
            server.set_all(&overrides, Notation::new(Syntax::Override, ""), reading);
        }
        self.unread
            .iter()
            .for_each(|(what, line)| server::caution_unread(what, *line, reading));
        server
    }

    fn add_defaults(&self, server: &mut Server, reading: &mut ConfigFileReader) {
        let is_untouched = match self.vendor() {
            // Apache's image drops its own file as soon as one variable sets something.
            Vendor::Apache => self.settings().all(|(name, _)| name.ends_with(".opts")),
            _ => self.name_and_tag().0 == "confluent-local" && !self.has_broker_variable(),
        };
        let has_sample = matches!(self.vendor(), Vendor::Bitnami | Vendor::Wurstmeister | Vendor::Debezium)
            || (self.vendor() == Vendor::Strimzi && self.command.contains("server.properties"));
        if !self.unread.is_empty() || !(is_untouched || has_sample) {
            return;
        }
        if is_untouched {
            (server.id, server.is_controller) = (Some(1), true);
        }
        for name in SAMPLE_FILE_SETTINGS {
            server.set(
                name,
                &Pair::from_default(&server.settings.notation.key(name), "1"),
                reading,
            );
        }
    }

    /// The options `--override name=value`. A value can be one of the container's variables.
    fn overrides(&self) -> Vec<Pair> {
        let options = self.command.split("--override").skip(1).take(200).filter_map(|rest| {
            let option = rest.split_whitespace().next()?.replace(['"', '\''], "");
            let mut pair = Pair::from_assignment(option.trim_end_matches(';'), self.command_line)?;
            let name = pair
                .value
                .strip_prefix('$')
                .map(|name| name.trim_matches(['$', '{', '}', '(', ')']));
            if let Some(variable) = self
                .variables
                .iter()
                .find(|variable| Some(variable.key.as_str()) == name)
            {
                pair = Pair {
                    key: pair.key,
                    ..variable.clone()
                };
            }
            Some(pair)
        });
        options.collect()
    }

    /// Reads the topics that the container creates, with its command or with `KAFKA_CREATE_TOPICS`.
    pub(super) fn read_topics(&self, reading: &mut ConfigFileReader) {
        // Compose writes `$$` for the shell's `$`.
        let command = self.command.replace("$$", "$");
        script::read_topics(&command, &self.variables, |_| self.command_line, reading);
        let takes_list = !matches!(
            self.vendor(),
            Vendor::Apache | Vendor::Bitnami | Vendor::Confluent | Vendor::Strimzi
        );
        for pair in self
            .variables
            .iter()
            .filter(|pair| matches!(pair.key.as_str(), "KAFKA_CREATE_TOPICS" | "CREATE_TOPICS"))
        {
            match takes_list {
                true => topic::read_list(pair, reading),
                false => reading.caution(format!(
                    "This image ignores {}{}. It creates no topic.",
                    pair.key,
                    in_line(pair.line)
                )),
            }
        }
    }

    /// Reads the Kafka clients that the container's environment variables configure. `name` is the name of its service.
    pub(super) fn read_clients(&self, name: &str, reading: &mut ConfigFileReader) {
        let documents = std::slice::from_ref(&self.variables);
        reading.within(name, |reading| {
            let mut verdict = spring::read(documents, self.syntax, reading)
                .or_else(|| quarkus::read(documents, self.syntax, reading));
            let settings: Vec<Pair> = self
                .variables
                .iter()
                .filter(|pair| plain::is_client_setting(pair))
                .cloned()
                .collect();
            if verdict.is_none() && !settings.is_empty() {
                verdict = Some(Ok(plain::read_clients(settings, self.syntax, reading)));
            }
            streams::read(documents, verdict, reading);
        });
    }
}
