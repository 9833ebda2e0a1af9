//! Terraform's resources for topics, and for a cluster of Amazon MSK. Of expressions, only the names of
//! variables and locals are evaluated.

use super::FormatMatch;
use super::pair::{Pair, from_inner_properties};
use super::reading::{ConfigFileReader, in_line};
use super::server::{self, Server};
use super::topic::DeclaredTopic;
use super::tree::{Tree, TreeContent};
use crate::cluster::{Notation, Syntax};
use crate::read::{Refusal, commands};
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::{Body, Structure};
use hcl_edit::{Decorate, Span};
use std::collections::BTreeMap;

/// The placeholder for a value that is not a literal.
const EXPRESSION: &str = "${}";

pub(super) fn read(text: &str, reading: &mut ConfigFileReader) -> FormatMatch {
    let opens_block = |line: &str| {
        ["resource \"", "module \""]
            .iter()
            .any(|word| line.trim_start().starts_with(word))
            && line.contains('{')
    };
    if !text.lines().any(opens_block) {
        return None;
    }
    let body = match hcl_edit::parser::parse_body(text) {
        Ok(body) => body,
        Err(error) => {
            let line = error.location().line();
            return Some(Err(Refusal::new(format!(
                "This is not valid Terraform: see line {line}. Nothing of it was read."
            ))));
        }
    };
    let module = Module::new(text, &body);
    if module.values.keys().any(|name| name.starts_with("var.")) {
        reading.remark("Variables have their defaults. A .tfvars file can change them.");
    }
    let mut brokers = Server::new(Notation::new(Syntax::Properties, ""));
    let mut has_cluster = false;
    let mut has_topics = false;
    for block in body.get_blocks("resource") {
        let resource = module.body(&block.body);
        match block.labels.first().map_or("", |label| label.as_str()) {
            _ if resource.get("count").is("0") => {}
            "aws_msk_cluster" if has_cluster => {
                reading.caution("The file has several clusters. Only the first was read.");
            }
            "aws_msk_cluster" => {
                has_cluster = true;
                brokers.replicas = None;
                brokers.set_replicas(&resource.get("number_of_broker_nodes"), reading);
                brokers.version = server::version(resource.get("kafka_version").text(), false);
                reading.remark("Amazon MSK gives the brokers settings and racks of its own. They are not known here.");
            }
            "aws_msk_configuration" => {
                let properties = resource.get("server_properties");
                if properties.is(EXPRESSION) {
                    server::caution_unread("The expression", properties.line, reading);
                }
                let pairs = from_inner_properties(properties.text(), properties.line + 1);
                pairs.iter().for_each(|pair| brokers.set(&pair.key, pair, reading));
            }
            kind if kind.ends_with("kafka_topic") || kind.ends_with("msk_topic") => {
                has_topics = true;
                read_topic(kind, &resource, reading);
            }
            _ => {}
        }
    }
    if has_cluster {
        server::declare(vec![brokers], reading);
    } else if !brokers.settings.is_empty() {
        server::describe_one(&brokers, reading);
    }
    if reading.has_content() {
        return Some(Ok("Terraform"));
    }
    let why = match has_topics {
        true => "the names of its topics come from variables or expressions, which are not evaluated here",
        false => "it has no resource for a Kafka topic or an MSK cluster, and modules are not read",
    };
    Some(Err(Refusal {
        reason: format!("This is Terraform, but {why}."),
        command: Some(commands::TOPICS.to_owned()),
    }))
}

fn read_topic(kind: &str, resource: &Tree, reading: &mut ConfigFileReader) {
    let first = |keys: &[&str]| {
        keys.iter()
            .fold(Tree::default(), |found, key| found.or(resource.get(key)))
    };
    let settings = first(&["config", "configs"]);
    let partitions = first(&["partitions", "partitions_count", "partition_count"]);
    let replication_factor = first(&["replication_factor", "replication"]);
    let mut topic = DeclaredTopic::from_trees(
        &first(&["topic_name", "topic_id", "name"]),
        &partitions,
        &replication_factor,
        &settings,
    );
    if settings.is(EXPRESSION) {
        reading.caution(format!(
            "The config{} is an expression. Its settings are not known.",
            in_line(settings.line)
        ));
    }
    if kind == "confluent_kafka_topic" {
        // The resource has no key for the replication factor.
        topic.replication_factor = Pair::new("", "3", 0);
        if !topic.settings.iter().any(|pair| pair.key == "min.insync.replicas") && !settings.is(EXPRESSION) {
            topic.settings.push(Pair::from_default("min.insync.replicas", "2"));
        }
        if !partitions.exists() {
            topic.partitions = Pair::new("", "6", 0);
        }
        reading
            .remark("Confluent Cloud gives a topic 3 replicas, and by default 6 partitions and min.insync.replicas=2.");
    }
    topic.add(
        if kind == "aiven_kafka_topic" {
            Syntax::AivenTopic
        } else {
            Syntax::TerraformTopic
        },
        reading,
    );
}

/// Converts the HCL parser's values into trees with line numbers, and resolves variables and locals.
struct Module {
    /// The byte offset at which each line starts, except the first.
    line_starts: Vec<usize>,
    /// The locals and the defaults of variables, keyed by the names that refer to them, such as `var.replicas` or
    /// `local.config`.
    values: BTreeMap<String, Tree>,
}

impl Module {
    fn new(text: &str, body: &Body) -> Self {
        let mut module = Self {
            line_starts: text.match_indices('\n').map(|(offset, _)| offset + 1).collect(),
            values: BTreeMap::new(),
        };
        let defaults = body.get_blocks("variable").filter_map(|block| {
            Some((
                format!("var.{}", block.labels.first()?.as_str()),
                block.body.get_attribute("default")?,
            ))
        });
        let locals = body.get_blocks("locals").flat_map(|block| block.body.attributes());
        let locals = locals.map(|local| (format!("local.{}", local.key.as_str()), local));
        // No value refers to another one, so none can grow without a bound.
        module.values = defaults
            .chain(locals)
            .map(|(name, value)| (name, module.expression(&value.value)))
            .collect();
        module
    }

    fn line(&self, value: &impl Span) -> usize {
        value.span().map_or(0, |span| {
            self.line_starts.partition_point(|start| *start <= span.start) + 1
        })
    }

    fn body(&self, body: &Body) -> Tree {
        let entries = body.iter().map(|structure| match structure {
            Structure::Attribute(attribute) => (attribute.key.as_str().into(), self.expression(&attribute.value)),
            Structure::Block(block) => (block.ident.as_str().into(), self.body(&block.body)),
        });
        Tree {
            line: self.line(body),
            content: TreeContent::Map(entries.collect()),
        }
    }

    fn expression(&self, expression: &Expression) -> Tree {
        let text = |text: &str| TreeContent::Text(text.into());
        let content = match expression {
            Expression::Null(_) => TreeContent::Null,
            Expression::Bool(value) => text(&value.value().to_string()),
            Expression::Number(value) => text(&value.value().to_string()),
            Expression::String(value) => text(value.value()),
            Expression::HeredocTemplate(heredoc) => text(&heredoc.template.to_string()),
            Expression::Object(object) => {
                let entries = object.iter().map(|(key, value)| {
                    let key = match key {
                        ObjectKey::Ident(name) => name.as_str(),
                        ObjectKey::Expression(name) => name.as_str().unwrap_or(EXPRESSION),
                    };
                    (key.into(), self.expression(value.expr()))
                });
                TreeContent::Map(entries.collect())
            }
            Expression::Traversal(_) => self
                .values
                .get(&name_in(expression))
                .map_or_else(|| text(EXPRESSION), |value| value.content.clone()),
            _ => text(EXPRESSION),
        };
        Tree {
            line: self.line(expression),
            content,
        }
    }
}

/// The text of an expression, without the spaces and comments around it.
fn name_in(expression: &Expression) -> String {
    let mut bare = expression.clone();
    bare.decor_mut().clear();
    bare.to_string()
}
