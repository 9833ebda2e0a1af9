//! How a file writes its settings, so that a remedy can be given in the same syntax.

use partitura_engine::setup::Setting;
use partitura_format::capitalised;

/// The way in which one file, or one section of it, writes settings: a syntax and a prefix.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Notation {
    pub syntax: Syntax,
    /// The text before Kafka's name of a setting, such as `spring.kafka.producer.properties.` or `KAFKA_CFG_`.
    pub prefix: String,
}

/// The syntax in which a file writes a setting.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Syntax {
    /// The setting comes from the output of a Kafka tool or from a log, not from a known file.
    #[default]
    Output,
    /// `name=value`.
    Properties,
    /// YAML with `name: "value"`, where a dotted name is read as nested keys.
    DottedYaml,
    /// An environment variable of a container.
    Environment,
    /// `spec.kafka.config` of Strimzi's `Kafka`.
    StrimziKafka,
    /// `spec.config` of Strimzi's `KafkaTopic`.
    StrimziTopic,
    /// Like [`Syntax::DottedYaml`], but each segment of the prefix is a nesting level.
    NestedYaml,
    /// Lines of `name=value` in a YAML string, such as Helm's `extraConfig`. The prefix is the string's path.
    PropertiesInYaml,
    /// A YAML list of `name=value`. The prefix is its path.
    PropertiesList,
    /// `name=value` with the names of librdkafka.
    Librdkafka,
    /// The JSON of .NET, with the names and the enums of Confluent's client. The prefix is the path of its section.
    DotNet,
    /// An environment variable of a container, in a list of `NAME=value`.
    EnvironmentList,
    /// An environment variable of a Kubernetes container, with `name` and `value`.
    KubernetesEnvironment,
    /// `NAME=value` in a shell or a `.env` file.
    Variables,
    /// An option `--override` of `kafka-server-start`.
    Override,
    /// An option of a `kafka-topics --create` in a file.
    CreateCommand,
    /// Bitnami's chart in an unknown version, so both `overrideConfiguration` and `extraConfig` are shown. The prefix
    /// is their path.
    EitherChart,
    /// A topic in Helm's `provisioning.topics`. If it inherits its replication factor from `provisioning`, the prefix
    /// is that path.
    HelmTopic,
    /// A `KafkaTopic` of Confluent for Kubernetes.
    ConfluentTopic,
    /// Terraform's `kafka_topic` and its relatives.
    TerraformTopic,
    /// Terraform's `aiven_kafka_topic`.
    AivenTopic,
}

/// A code snippet for the user to copy.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CodeBlock {
    /// The block's language in Markdown: `sh`, `yaml`, `properties`.
    pub language: &'static str,
    /// The block's lines, without a line break at the end.
    pub text: String,
}

impl Notation {
    /// A notation with this prefix.
    pub fn new(syntax: Syntax, prefix: &str) -> Self {
        Self {
            syntax,
            prefix: prefix.to_owned(),
        }
    }

    /// Returns the key under which this file would write the Kafka setting `name`.
    pub fn key(&self, name: &str) -> String {
        match self.syntax {
            Syntax::Environment | Syntax::EnvironmentList | Syntax::KubernetesEnvironment | Syntax::Variables => {
                format!("{}{}", self.prefix, name.to_uppercase().replace('.', "_"))
            }
            Syntax::AivenTopic => name.replace('.', "_"),
            Syntax::HelmTopic | Syntax::EitherChart => name.to_owned(),
            Syntax::DotNet => format!("{}{}", self.prefix, dotnet_name(name)),
            Syntax::Librdkafka if name == Setting::FETCH_MAX_WAIT_MS.name => {
                format!("{}fetch.wait.max.ms", self.prefix)
            }
            _ => format!("{}{name}", self.prefix),
        }
    }

    /// Returns the snippet that sets `key` to `value` in this notation. `value` must be in the simulator's format.
    pub fn block(&self, key: &str, value: &str) -> CodeBlock {
        let is_strategy = key.to_lowercase().ends_with("strategy");
        let value = if is_strategy && !matches!(self.syntax, Syntax::Librdkafka | Syntax::DotNet) {
            &assignor_classes(value)
        } else {
            value
        };
        let name = key.strip_prefix(&self.prefix).unwrap_or(key);
        let path: Vec<&str> = self.prefix.split_terminator('.').collect();
        let entry = format!("{key}: \"{value}\"");
        let (language, text) = match self.syntax {
            Syntax::Output | Syntax::Properties | Syntax::Librdkafka => ("properties", format!("{key}={value}")),
            Syntax::DottedYaml => ("yaml", entry),
            Syntax::NestedYaml => {
                let segments: Vec<&str> = key.split('.').collect();
                let shared = path
                    .iter()
                    .zip(&segments[..segments.len() - 1])
                    .take_while(|(one, other)| one == other)
                    .count();
                (
                    "yaml",
                    nested(
                        &path[..shared],
                        "",
                        &format!("{}: \"{value}\"", segments[shared..].join(".")),
                    ),
                )
            }
            Syntax::PropertiesInYaml => ("yaml", nested(&path, " |", &format!("{name}={value}"))),
            Syntax::EitherChart => {
                let new = format!("  {name}: \"{value}\"");
                let old = format!("  {name}={value}");
                let lines = [
                    "# Chart 32 or later",
                    "overrideConfiguration:",
                    &new,
                    "# Charts 24 to 31",
                    "extraConfig: |",
                    &old,
                ];
                (
                    "yaml",
                    nested(&path, "", &lines.join(&format!("\n{}", "  ".repeat(path.len())))),
                )
            }
            Syntax::DotNet => {
                let value = match value {
                    _ if value.parse::<i64>().is_ok() || value.parse::<bool>().is_ok() => value.to_owned(),
                    _ => format!("\"{}\"", pascal_case(value)),
                };
                let wrap =
                    |inner: String, name: &&str| format!("\"{name}\": {{\n  {}\n}}", inner.replace('\n', "\n  "));
                ("json", path.iter().rev().fold(format!("\"{name}\": {value}"), wrap))
            }
            Syntax::PropertiesList => ("yaml", nested(&path, "", &format!("- {name}={value}"))),
            Syntax::Environment => ("yaml", nested(&["environment"], "", &entry)),
            Syntax::EnvironmentList => ("yaml", nested(&["environment"], "", &format!("- {key}={value}"))),
            Syntax::KubernetesEnvironment => ("yaml", format!("- name: {key}\n  value: \"{value}\"")),
            Syntax::Variables => ("sh", format!("{key}={value}")),
            Syntax::Override => ("sh", format!("--override {key}={value}")),
            Syntax::CreateCommand => ("sh", format!("--config {key}={value}")),
            Syntax::StrimziKafka => ("yaml", nested(&["spec", "kafka", "config"], "", &entry)),
            Syntax::StrimziTopic => ("yaml", nested(&["spec", "config"], "", &entry)),
            Syntax::ConfluentTopic => ("yaml", nested(&["spec", "configs"], "", &entry)),
            Syntax::HelmTopic => ("yaml", nested(&["config"], "", &entry)),
            Syntax::TerraformTopic => ("hcl", format!("config = {{\n  \"{key}\" = \"{value}\"\n}}")),
            Syntax::AivenTopic => ("hcl", format!("config {{\n  {key} = {value}\n}}")),
        };
        CodeBlock { language, text }
    }

    /// Names where the lines of [`Notation::block`] go if the file manages a topic, such as `the KafkaTopic`; otherwise
    /// `None`. For such a topic, a change with a Kafka tool would be reverted, or the topic does not exist yet.
    pub fn owner(&self) -> Option<&'static str> {
        match self.syntax {
            Syntax::StrimziTopic | Syntax::ConfluentTopic => Some("the KafkaTopic"),
            Syntax::TerraformTopic | Syntax::AivenTopic => Some("the Terraform resource"),
            Syntax::HelmTopic => Some("the provisioned topic"),
            Syntax::CreateCommand => Some("the create command"),
            _ => None,
        }
    }

    /// Returns the snippet that sets a topic's replication factor in the file that declares it. `None` if this syntax
    /// does not declare topics.
    pub fn replication_factor_block(&self, replication_factor: u32) -> Option<CodeBlock> {
        let (language, text) = match self.syntax {
            Syntax::StrimziTopic | Syntax::ConfluentTopic => {
                ("yaml", format!("spec:\n  replicas: {replication_factor}"))
            }
            Syntax::HelmTopic => {
                let path: Vec<&str> = self.prefix.split_terminator('.').collect();
                (
                    "yaml",
                    nested(&path, "", &format!("replicationFactor: {replication_factor}")),
                )
            }
            Syntax::TerraformTopic => ("hcl", format!("replication_factor = {replication_factor}")),
            Syntax::AivenTopic => ("hcl", format!("replication = {replication_factor}")),
            Syntax::CreateCommand => ("sh", format!("--replication-factor {replication_factor}")),
            _ => return None,
        };
        Some(CodeBlock { language, text })
    }

    /// Whether the lines of [`Notation::replication_factor_block`] apply to all topics that have this notation.
    pub(crate) fn shares_replication_factor(&self) -> bool {
        self.syntax == Syntax::HelmTopic && !self.prefix.is_empty()
    }

    /// Whether the file creates a topic once, and does not change it afterwards.
    pub(super) fn only_creates(&self) -> bool {
        matches!(self.syntax, Syntax::HelmTopic | Syntax::CreateCommand)
    }
}

/// Nests `line` under a YAML path. `marker` follows the last colon.
fn nested(path: &[&str], marker: &str, line: &str) -> String {
    let levels = path.iter().enumerate().map(|(depth, word)| {
        let marker = if depth + 1 == path.len() { marker } else { "" };
        let quote = if word.starts_with('%') { "\"" } else { "" };
        format!("{}{quote}{word}{quote}:{marker}\n", "  ".repeat(depth))
    });
    levels.chain(["  ".repeat(path.len()) + line]).collect()
}

/// Returns the name of a setting in the .NET client, which is one of librdkafka's names for it in PascalCase.
fn dotnet_name(name: &str) -> String {
    pascal_case(match name {
        _ if name == Setting::RETRIES.name => "message.send.max.retries",
        _ if name == Setting::DELIVERY_TIMEOUT_MS.name => "message.timeout.ms",
        _ if name == Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION.name => "max.in.flight",
        _ if name == Setting::FETCH_MAX_WAIT_MS.name => "fetch.wait.max.ms",
        _ => name,
    })
}

fn pascal_case(words: &str) -> String {
    words.split(['.', '-', '_']).map(capitalised).collect()
}

/// Converts assignor names such as `range`, which the simulator and librdkafka use, to the class names that the Java
/// client needs.
fn assignor_classes(strategies: &str) -> String {
    let class = |strategy: &str| {
        let name = match strategy {
            "range" => "Range",
            "roundrobin" => "RoundRobin",
            "sticky" => "Sticky",
            "cooperative-sticky" => "CooperativeSticky",
            other => return other.to_owned(),
        };
        format!("org.apache.kafka.clients.consumer.{name}Assignor")
    };
    strategies.split(',').map(class).collect::<Vec<_>>().join(",")
}
