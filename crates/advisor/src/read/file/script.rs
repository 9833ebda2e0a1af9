//! The topics that a script creates with `kafka-topics`, as a file of its own or as the command of a container.

use super::pair::Pair;
use super::reading::ConfigFileReader;
use super::topic::DeclaredTopic;
use super::{FormatMatch, shell};
use crate::cluster::Syntax;
use crate::read::{Refusal, commands};
use std::collections::BTreeMap;

/// Reads a whole script. `None` if it creates no topic.
pub(super) fn read(text: &str, reading: &mut ConfigFileReader) -> FormatMatch {
    // The error of the tool shows that the topic was not created.
    if text.contains("Error while executing") || !read_topics(text, &[], |line| line, reading) {
        return None;
    }
    if reading.cluster.topics.is_empty() {
        let reason = "This script creates topics, but no valid name of one follows from its text.";
        return Some(Err(Refusal::with_command(reason, commands::TOPICS)));
    }
    Some(Ok("a script that creates topics"))
}

/// Reads the topics that exist at the end of a script. Returns whether the script creates any.
///
/// `line_in_file` maps a line number in the script to one in the enclosing file.
pub(super) fn read_topics(
    script: &str,
    environment: &[Pair],
    line_in_file: impl Fn(usize) -> usize,
    reading: &mut ConfigFileReader,
) -> bool {
    if !script.contains("--create") {
        return false;
    }
    let (commands, is_whole) = shell::commands(script, environment);
    let mut topics = BTreeMap::<String, DeclaredTopic>::new();
    let mut creates = false;
    for (line, command) in &commands {
        // YAML can fold several commands into one line.
        let of_topics = command.split("kafka-topics").skip(1);
        for options in of_topics.chain(command.split("kafka-configs").skip(1)) {
            let options = Options::new(options, line_in_file(*line));
            let name = options.value(if options.has("--topic") {
                "--topic"
            } else {
                "--entity-name"
            });
            if options.has("--create") {
                creates = true;
                // A second create changes nothing, with or without --if-not-exists.
                topics.entry(name.value).or_insert_with(|| options.topic());
            } else if options.has("--delete") {
                topics.remove(&name.value);
            } else if let Some(topic) = topics.get_mut(&name.value).filter(|_| options.has("--alter")) {
                options.alter(topic);
            }
        }
    }
    topics
        .values()
        .for_each(|topic| topic.add(Syntax::CreateCommand, reading));
    if creates && !is_whole {
        reading.caution("The script is too long, or nested too deeply. Only its start was read.");
    }
    creates
}

/// The arguments of one call of a Kafka tool.
struct Options<'c> {
    words: Vec<&'c str>,
    line: usize,
}

impl<'c> Options<'c> {
    fn new(text: &'c str, line: usize) -> Self {
        let words = text
            .split_whitespace()
            .flat_map(|word| word.splitn(if word.starts_with("--") { 2 } else { 1 }, '='));
        Self {
            words: words.collect(),
            line,
        }
    }

    fn has(&self, option: &str) -> bool {
        self.words.contains(&option)
    }

    fn values(&self, option: &'static str) -> impl Iterator<Item = &'c str> {
        self.words
            .windows(2)
            .filter(move |two| two[0] == option)
            .map(|two| two[1])
    }

    fn value(&self, option: &'static str) -> Pair {
        Pair::new("", self.values(option).next().unwrap_or_default(), self.line)
    }

    fn topic(&self) -> DeclaredTopic {
        let mut topic = DeclaredTopic {
            name: self.value("--topic"),
            partitions: self.value("--partitions"),
            replication_factor: self.value("--replication-factor"),
            settings: Vec::new(),
        };
        self.alter(&mut topic);
        let assignment = self.value("--replica-assignment");
        if let Some(first) = assignment.value.split(',').next().filter(|first| !first.is_empty()) {
            // An unresolved variable is kept as it is, so that it triggers a caution.
            let count = |parts: usize| match assignment.is_unresolved() {
                true => assignment.clone(),
                false => Pair::new("", &parts.to_string(), self.line),
            };
            topic.partitions = count(assignment.value.split(',').count());
            topic.replication_factor = count(first.split(':').count());
        }
        topic
    }

    fn alter(&self, topic: &mut DeclaredTopic) {
        if self.has("--partitions") {
            topic.partitions = self.value("--partitions");
        }
        let list = |option| self.values(option).flat_map(|list| list.split(','));
        // In `--add-config`, a value with a comma is in brackets. No risk rule needs such a setting, so it is skipped.
        let added = list("--add-config").filter(|setting| !setting.contains('['));
        let settings = self.values("--config").chain(added);
        topic
            .settings
            .extend(settings.filter_map(|setting| Pair::from_assignment(setting, self.line)));
        topic
            .settings
            .retain(|setting| list("--delete-config").all(|name| name != setting.key));
    }
}
