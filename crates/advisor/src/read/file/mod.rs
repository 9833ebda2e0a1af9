//! Reads configuration files, and files that declare a cluster.
//!
//! Parsing the syntax gives a tree ([`tree`]) or key-value pairs ([`pair`]). The reader of each format takes those, and
//! writes into a [`ConfigFileReader`].
//!
//! **Invariant:** nothing is kept from a file except values that [`crate::cluster::Settings`] has validated, numbers,
//! and plain names.

mod application;
mod client_facts;
mod compose;
mod container;
mod dotnet;
mod failure_strategy;
mod helm;
mod key_path;
mod kubernetes;
mod librdkafka;
mod log;
mod micronaut;
mod pair;
mod placeholder;
mod plain;
mod quarkus;
mod reading;
mod script;
mod server;
mod shell;
mod spring;
mod spring_stream;
mod storage;
mod streams;
mod strimzi;
mod terraform;
#[cfg(test)]
mod tests;
mod topic;
mod tree;
mod yaml;

use super::{Paste, Refusal};
use crate::cluster::Syntax;
use pair::Pair;
use reading::ConfigFileReader;
pub(super) use reading::NOTHING_CHECKED;
use tree::Tree;

/// The result of one format's reader: `None` if the text has another format, otherwise the name of the format or a
/// refusal.
type FormatMatch = Option<Result<&'static str, Refusal>>;

/// Reads a configuration file, or a file that declares a cluster. Returns `None` if the text is not recognised as
/// either.
pub(super) fn read(text: &str, file_name: Option<&str>) -> Option<Result<Paste, Refusal>> {
    let text = without_fences(text.trim_start_matches('\u{feff}'));
    let mut reading = ConfigFileReader::new(file_name);
    let format = log::read(&text, &mut reading)
        .or_else(|| terraform::read(&text, &mut reading))
        .or_else(|| dotnet::read(&text, &mut reading))
        .or_else(|| read_text_or_script(&text, file_name, &mut reading))?;
    Some(format.map(|format| reading.finish(format)))
}

/// Removes Markdown's code fences and backticks, which are often pasted too. The lines keep their numbers.
fn without_fences(text: &str) -> String {
    let lines = text.lines().map(|line| match line.trim_end().strip_prefix('`') {
        Some(rest) if rest.starts_with("``") => "",
        Some(rest) => rest.strip_suffix('`').unwrap_or(line),
        None => line,
    });
    lines.flat_map(|line| [line, "\n"]).collect()
}

/// Tries both the configuration reader and the script reader, because a script has lines that look like properties, and
/// a compose file has commands.
fn read_text_or_script(text: &str, file_name: Option<&str>, reading: &mut ConfigFileReader) -> FormatMatch {
    let verdict = read_text(text, reading);
    if verdict.is_some() && yaml::form(text) == yaml::Form::Nested {
        return verdict;
    }
    if reading.has_content() {
        script::read_topics(text, &[], |line| line, reading);
        let lines: Vec<&str> = text.lines().collect();
        let is_command = |line: &&str| line.contains("--");
        if !reading.cluster.topics.is_empty() {
            reading
                .unread_lines
                .retain(|number| !lines.get(number - 1).is_some_and(is_command));
        }
        return verdict;
    }
    let mut of_script = ConfigFileReader::new(file_name);
    let script = script::read(text, &mut of_script);
    if script.is_some() {
        *reading = of_script;
    }
    script.or(verdict)
}

/// Reads JSON, YAML or properties.
fn read_text(text: &str, reading: &mut ConfigFileReader) -> FormatMatch {
    if text.trim_start().starts_with('{')
        && let Some(document) = Tree::from_json(text)
    {
        let is_settings = ["\"apiVersion\"", "\"bootstrap.servers\"", "\"connector.class\""];
        let is_settings = is_settings.iter().any(|key| text.contains(key));
        return is_settings.then(|| read_documents(&[document], Syntax::Properties, reading))?;
    }
    let form = yaml::form(text);
    if form != yaml::Form::Other {
        let is_certain = form == yaml::Form::Nested && (yaml::has_known_key(text) || reading.has_yaml_name());
        match yaml::parse(text) {
            Ok(documents) => {
                let syntax = if form == yaml::Form::Nested {
                    Syntax::NestedYaml
                } else {
                    Syntax::DottedYaml
                };
                let verdict = read_documents(&documents, syntax, reading);
                let nothing = "This is YAML, but no Kafka cluster and no setting of a client was found in it.";
                return verdict
                    .or_else(|| is_certain.then(|| Err(Refusal::with_command(nothing, super::commands::TOPICS))));
            }
            Err(error) if form == yaml::Form::Nested => return is_certain.then(|| Err(error.refusal(text))),
            // `name: value` is also valid in a properties file, so try that next.
            Err(_) => {}
        }
    }
    if !pair::has_known_key(text) {
        return None;
    }
    match pair::from_properties(text, 0) {
        Ok(file) => {
            reading.unread_lines.extend(file.unread_lines);
            read_pairs(&file.documents, Syntax::Properties, reading)
        }
        Err(refusal) => Some(Err(refusal)),
    }
}

fn read_documents(documents: &[Tree], syntax: Syntax, reading: &mut ConfigFileReader) -> FormatMatch {
    kubernetes::read(documents, reading)
        .or_else(|| compose::read(documents, reading))
        .or_else(|| helm::read(documents, reading))
        .or_else(|| read_pairs(&documents.iter().map(Tree::pairs).collect::<Vec<_>>(), syntax, reading))
}

fn read_pairs(documents: &[Vec<Pair>], syntax: Syntax, reading: &mut ConfigFileReader) -> FormatMatch {
    let verdict = spring::read(documents, syntax, reading)
        .or_else(|| quarkus::read(documents, syntax, reading))
        .or_else(|| micronaut::read(documents, syntax, reading))
        .or_else(|| plain::read(documents, syntax, reading));
    streams::read(documents, verdict, reading)
}
