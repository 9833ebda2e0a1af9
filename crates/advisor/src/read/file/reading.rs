//! Collects the results while one configuration file is read.

use super::key_path::{is_plain_key, is_plain_name};
use super::pair::Pair;
use crate::cluster::client_file::{ClientFile, FileOrigin};
use crate::cluster::{Cluster, Notation, Role, SettingValue, Settings, ValueOrigin};
use crate::read::Paste;
use std::hash::{DefaultHasher, Hash, Hasher};

/// The maximum number of remarks, and of cautions, for one file. More would not help the user.
const MAX_SENTENCES: usize = 30;
/// The maximum number of applications read from one file.
const MAX_APPLICATIONS: usize = 100;

/// The caution for a file of which nothing was kept.
pub(in crate::read) const NOTHING_CHECKED: &str =
    "Nothing in this text was checked: no value that a rule needs was found in it.";

/// A builder for a [`Paste`], which the readers of the file formats write into.
#[derive(Default)]
pub(super) struct ConfigFileReader {
    pub cluster: Cluster,
    pub unread_lines: Vec<usize>,
    /// The number of Kafka settings in the file that the advisor does not support.
    pub unknown_settings: usize,
    /// The file's name. While a part of it is read, such as a service, the path ends with that part.
    path: Option<String>,
    is_within_part: bool,
    client_files: Vec<ClientFile>,
    remarks: Vec<String>,
    cautions: Vec<String>,
    has_placeholders: bool,
}

pub(super) fn hash(text: &str) -> u64 {
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    hasher.finish()
}

/// Returns ` in line 7` for use in a message, or an empty string if `line` is 0 (unknown).
pub(super) fn in_line(line: usize) -> String {
    if line == 0 {
        String::new()
    } else {
        format!(" in line {line}")
    }
}

/// Returns the entry for `name` in [`Role::settings`], or `None` if the setting is not supported for that role.
pub(super) fn supported_name(role: Role, name: &str) -> Option<&'static str> {
    role.settings().iter().copied().find(|known| *known == name)
}

fn add_sentence(sentences: &mut Vec<String>, sentence: String) {
    if sentences.len() < MAX_SENTENCES && !sentences.contains(&sentence) {
        sentences.push(sentence);
    }
}

impl ConfigFileReader {
    pub(super) fn new(file_name: Option<&str>) -> Self {
        Self {
            path: file_name.map(|name| name.replace('\\', "/")),
            ..Self::default()
        }
    }

    pub(super) fn remark(&mut self, sentence: impl Into<String>) {
        add_sentence(&mut self.remarks, sentence.into());
    }

    pub(super) fn caution(&mut self, sentence: impl Into<String>) {
        add_sentence(&mut self.cautions, sentence.into());
    }

    /// The file's name without its folder.
    pub(super) fn file_name(&self) -> Option<&str> {
        self.path.as_deref()?.rsplit('/').next()
    }

    pub(super) fn has_yaml_name(&self) -> bool {
        self.file_name()
            .is_some_and(|name| name.ends_with(".yml") || name.ends_with(".yaml"))
    }

    /// Reads a part of the file, such as one service, as if it were a file with this name in a folder.
    pub(super) fn within<T>(&mut self, part: &str, read: impl FnOnce(&mut Self) -> T) -> T {
        let outer = self.path.take();
        self.path = Some(format!("{}/{part}", outer.as_deref().unwrap_or_default()));
        let was_within = std::mem::replace(&mut self.is_within_part, true);
        let result = read(self);
        (self.path, self.is_within_part) = (outer, was_within);
        result
    }

    pub(super) fn is_within_part(&self) -> bool {
        self.is_within_part
    }

    pub(super) fn origin(&self) -> FileOrigin {
        let name = self.file_name().unwrap_or_default();
        let folder = self.path.as_deref().and_then(|path| path.strip_suffix(name));
        FileOrigin {
            label: is_plain_name(name).then(|| name.to_owned()),
            path: self.path.as_deref().map(hash),
            folder: folder
                .filter(|_| name.starts_with("application") || name.starts_with("appsettings"))
                .map(hash),
            application: None,
            is_properties: name.ends_with(".properties"),
        }
    }

    pub(super) fn add_clients(&mut self, file: ClientFile) {
        if self.client_files.len() < MAX_APPLICATIONS {
            self.client_files.push(file);
        } else {
            self.caution(format!(
                "Only the clients of the first {MAX_APPLICATIONS} applications were read."
            ));
        }
    }

    /// Whether any broker, topic or client has been read from the file.
    pub(super) fn has_content(&self) -> bool {
        let brokers = &self.cluster.brokers;
        let has_brokers = brokers.is_declared || !brokers.named.is_empty() || !brokers.settings.is_empty();
        let has_clients = self.client_files.iter().any(|file| !file.facts.is_empty());
        has_brokers || has_clients || !self.cluster.topics.is_empty() || self.cluster.clients.iter().next().is_some()
    }

    /// Validates the value of a supported setting. If it is invalid or unresolved, returns `None` and adds a caution
    /// that does not quote it.
    pub(super) fn value(
        &mut self,
        role: Role,
        name: &'static str,
        pair: &Pair,
        notation: &Notation,
    ) -> Option<SettingValue> {
        let key = if is_plain_key(&pair.key) {
            pair.key.clone()
        } else {
            notation.key(name)
        };
        // The simulator takes `5s` and `64KB`. Kafka does not.
        let has_unit = pair.value.starts_with(|c: char| c.is_ascii_digit()) && pair.value.parse::<u64>().is_err();
        let mut settings = Settings::new(role, notation.clone());
        if has_unit || settings.set(name, &key, &pair.value, pair.origin).is_err() {
            self.unknown_value(name, pair);
        }
        let value = settings.get(name).cloned();
        self.has_placeholders |= value.is_some() && pair.origin == ValueOrigin::Placeholder;
        value
    }

    /// Stores `pair` in `settings` if `name` is supported for their role. Otherwise counts it as unknown.
    pub(super) fn keep(&mut self, settings: &mut Settings, name: &str, pair: &Pair) {
        match supported_name(settings.role, name) {
            Some(name) => settings.put(name, self.value(settings.role, name, pair, &settings.notation)),
            None => self.unknown_settings += 1,
        }
    }

    /// Parses a count from 0 to `max`. For any other value, returns `None` and adds a caution that calls the count
    /// `what`.
    pub(super) fn count(&mut self, what: &str, pair: &Pair, max: u32) -> Option<u32> {
        let count = pair.value.parse().ok().filter(|count| *count <= max);
        if count.is_none() {
            self.unknown_value(what, pair);
        }
        count
    }

    pub(super) fn unknown_value(&mut self, what: &str, pair: &Pair) {
        let location = in_line(pair.line);
        self.caution(match pair.is_unresolved() {
            true => {
                format!("{what}{location} is not known: it comes from a variable or an expression. It was not checked.")
            }
            false => format!("{what}{location} has a value that is wrong, or not known here. It was not checked."),
        });
    }

    pub(super) fn finish(mut self, format: &str) -> Paste {
        if self.has_placeholders {
            self.remark("Some values are the defaults of placeholders. A variable can replace them.");
        }
        match self.unknown_settings {
            _ if !self.has_content() => self.caution(NOTHING_CHECKED),
            0 => {}
            1 => self.remark("1 other setting is not known here, and was not checked."),
            count => self.remark(format!(
                "{count} other settings are not known here, and were not checked."
            )),
        }
        self.cluster.clients.add_files(self.client_files);
        Paste {
            format: format.to_owned(),
            cluster: self.cluster,
            remarks: self.remarks,
            cautions: self.cautions,
            unread_lines: self.unread_lines,
        }
    }
}
