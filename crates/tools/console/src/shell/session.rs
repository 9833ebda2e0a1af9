//! The state that the commands of a terminal share: files, variables and aliases. None of it is saved in a run's link.

use super::{Input, MAX_BYTES, MAX_FILES};
use crate::access::Passwords;
use crate::broker_names::BrokerNames;
use crate::data_folder::Location;
use crate::screen::{Screen, Stream};
use std::collections::BTreeMap;

/// A map from names to contents, used for files, variables and aliases.
pub(crate) type StringMap = BTreeMap<String, String>;

/// The simulated installation directory of Kafka.
const HOME: &str = "/opt/kafka";

#[derive(Debug)]
pub(crate) struct Session {
    pub(crate) files: StringMap,
    pub(crate) variables: StringMap,
    pub(crate) aliases: StringMap,
    pub(crate) passwords: Passwords,
    /// The container that the user entered with `docker exec -it NAME bash`.
    pub(crate) container: Option<String>,
    pub(crate) names: BrokerNames,
    /// Number of pipelines that have started.
    pub(crate) pipelines: u64,
    /// Number of rounds that the loops of the typed line have begun.
    pub(crate) rounds: u32,
    /// Why the rest of the typed line does not run, if so.
    pub(crate) ending: Option<Ending>,
}

/// A reason for commands to end early.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ending {
    /// `exit` ends the innermost subshell.
    Exit,
    /// The line has something that is not implemented, so its later commands could do harm.
    Refusal,
}

impl Default for Session {
    fn default() -> Self {
        Self {
            files: StringMap::new(),
            variables: ["HOME", "KAFKA_HOME", "PWD"]
                .map(|name| (name.to_owned(), HOME.to_owned()))
                .into(),
            aliases: StringMap::new(),
            passwords: Passwords::default(),
            container: None,
            names: BrokerNames::default(),
            pipelines: 0,
            rounds: 0,
            ending: None,
        }
    }
}

/// Returns the contents of a file. There are no directories, so any file with the same base name matches.
pub(crate) fn find_file<'f>(files: &'f StringMap, name: &str) -> Option<&'f str> {
    fn last(path: &str) -> Option<&str> {
        path.rsplit(['/', '\\']).next()
    }
    let similar = || files.iter().find(|(known, _)| last(known) == last(name));
    let own = files.get(name).or_else(|| similar().map(|(_, text)| text));
    own.map(String::as_str).or_else(|| shipped_file(name))
}

/// Returns the contents of a client config file that ships with Kafka, reduced to the settings that tutorials rely on.
fn shipped_file(path: &str) -> Option<&'static str> {
    let mut names = path.rsplit(['/', '\\']);
    match (names.next()?, names.next()?) {
        ("producer.properties", "config" | "kafka") => {
            Some("bootstrap.servers=localhost:9092\ncompression.type=none\n")
        }
        ("consumer.properties", "config" | "kafka") => {
            Some("bootstrap.servers=localhost:9092\ngroup.id=test-consumer-group\n")
        }
        _ => None,
    }
}

fn set(texts: &mut StringMap, name: &str, value: &str) {
    if texts.len() < MAX_FILES || texts.contains_key(name) {
        texts.insert(name.to_owned(), value.to_owned());
    }
}

impl Session {
    /// The names of the commands that [`Session::run`] handles, separated by spaces.
    pub(super) const COMMANDS: &str = "alias cd chmod exit mkdir pwd rm set tee touch unset";

    pub(crate) fn location(&self, container: Option<String>) -> Location {
        let folder = self.variables.get("PWD").map_or(HOME, String::as_str).to_owned();
        Location {
            container,
            folder,
            names: self.names.clone(),
        }
    }

    pub(crate) fn set_variable(&mut self, name: &str, value: &str) {
        set(&mut self.variables, name, value);
    }

    /// Creates or replaces a file. Prints a hint instead if the file is too large or there are too many files.
    pub(crate) fn write_file(&mut self, name: &str, text: String, screen: &Screen) {
        if text.len() > MAX_BYTES || self.files.len() >= MAX_FILES && !self.files.contains_key(name) {
            let line = format!("{name} was not written: this terminal keeps 100 files of up to 2 MB.");
            screen.line(Stream::Note, &line);
        } else if name != "/dev/null" {
            self.files.insert(name.to_owned(), text);
        }
    }

    pub(crate) fn append(&mut self, name: &str, text: &str, screen: &Screen) {
        let before = self.files.get(name).map(String::as_str).or_else(|| shipped_file(name));
        self.write_file(name, before.unwrap_or_default().to_owned() + text, screen);
    }

    /// Runs a command that works on the session, such as `cd`, `alias` or `rm`. Returns `false` for any other command,
    /// or the reason to refuse this one.
    pub(crate) fn run(
        &mut self,
        words: &[String],
        input: Option<&Input>,
        screen: &Screen,
    ) -> Result<bool, &'static str> {
        let mut names = words[1..].iter().filter(|word| !word.starts_with('-'));
        match words[0].as_str() {
            // The folder does not depend on a container, so `location` is given none.
            "pwd" => screen.line(Stream::Out, &self.location(None).folder),
            "cd" => {
                let folder = self.location(None).absolute(names.next().map_or(HOME, String::as_str));
                self.set_variable("PWD", &folder);
            }
            "set" if words.get(1).is_some_and(|word| word.starts_with(['-', '+'])) => {
                screen.line(
                    Stream::Note,
                    &format!("This terminal has no options, so {} has no effect.", words.join(" ")),
                );
            }
            // `set NAME=VALUE` is how cmd.exe assigns a variable.
            "alias" | "set" => {
                let texts = if words[0] == "set" {
                    &mut self.variables
                } else {
                    &mut self.aliases
                };
                names
                    .filter_map(|word| word.split_once('='))
                    .for_each(|(name, value)| set(texts, name, value));
            }
            "unset" => names.for_each(|name| _ = self.variables.remove(name)),
            "rm" => names.for_each(|name| {
                if self.files.remove(name).is_none() {
                    let line =
                        format!("This terminal has no file {name}. act lose-disk:b2 deletes the data of broker 2.");
                    screen.line(Stream::Note, &line);
                }
            }),
            "touch" => names.for_each(|name| self.append(name, "", screen)),
            "tee" => {
                let input = Input::read(input)?;
                for name in names {
                    if words.iter().any(|word| word == "-a") {
                        self.append(name, input, screen);
                    } else {
                        self.write_file(name, input.to_owned(), screen);
                    }
                }
                screen.write(Stream::Out, input);
            }
            // Nothing to do: every directory exists, and every file is executable.
            "mkdir" | "chmod" => {}
            _ => return Ok(false),
        }
        Ok(true)
    }
}
