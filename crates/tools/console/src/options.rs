//! Parses the options of a tool as JOpt Simple does. The tools print that library's error messages, so no other parser
//! can be used.

use crate::thrown::{JavaException, Outcome, Stop, usage};

/// An option of a tool, parsed from a line such as `--topic NAME  what it does`. `[NAME]` marks an optional value. An
/// option without a description is left out of the help.
#[derive(Debug, Clone, Copy)]
pub(crate) struct OptionSpec {
    pub(crate) name: &'static str,
    pub(crate) value: &'static str,
    pub(crate) about: &'static str,
}

const COMMON: &str = "--bootstrap-server HOST:PORT  a broker to ask first, such as localhost:9092
--command-config FILE  a file with properties for the client
--help  this text
--version  the version of Kafka";

/// The options in a table, and those that all tools have.
pub(crate) fn specs(table: &'static str) -> impl Iterator<Item = OptionSpec> {
    table.lines().chain(COMMON.lines()).filter_map(|line| {
        let (option, about) = line.split_once("  ").unwrap_or((line, ""));
        let (name, value) = option.split_once(' ').unwrap_or((option, ""));
        let name = name.strip_prefix("--")?;
        Some(OptionSpec { name, value, about })
    })
}

/// The options that were given, in their order.
#[derive(Debug, Clone, Default)]
pub(crate) struct Options(pub(crate) Vec<(&'static str, Option<String>)>);

impl Options {
    /// Parses the arguments after the tool's name, like the JOpt Simple library that Kafka's tools use. `table`
    /// declares the tool's options. Ignores other arguments, and everything after `--`. With `abbreviations`, a unique
    /// prefix of an option's name is accepted.
    pub(crate) fn parse(table: &'static str, words: &[String], abbreviations: bool) -> Result<Self, JavaException> {
        let mut given = Vec::new();
        let mut words = words.iter().peekable();
        while let Some(word) = words.next().filter(|word| *word != "--") {
            let Some(name) = word
                .strip_prefix("--")
                .or(word.strip_prefix('-'))
                .filter(|name| !name.is_empty())
            else {
                continue;
            };
            let (name, value) = name
                .split_once('=')
                .map_or((name, None), |(name, value)| (name, Some(value)));
            let Some(spec) = find(table, name, abbreviations) else {
                // After a single dash, the message names only the first letter.
                let name = if word.starts_with("--") {
                    name
                } else {
                    &name[..name.ceil_char_boundary(1)]
                };
                let message = format!("{name} is not a recognized option");
                return Err(JavaException::new("joptsimple.UnrecognizedOptionException", &message));
            };
            // `spec.value` is the placeholder in the help: empty for a flag, and `[NAME]` for an optional value.
            let value = match (spec.value, value) {
                ("", _) => None,
                (_, Some(value)) => Some(value.to_owned()),
                (optional, _) if optional.starts_with('[') => words.next_if(|next| !next.starts_with('-')).cloned(),
                _ => Some(words.next().cloned().ok_or_else(|| {
                    let message = format!("Option {} requires an argument", spec.name);
                    JavaException::new("joptsimple.OptionMissingRequiredArgumentException", &message)
                })?),
            };
            given.push((spec.name, value));
        }
        Ok(Self(given))
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.iter().any(|(given, _)| *given == name)
    }

    /// Returns the options that were given, out of `names`, which are separated by spaces.
    pub(crate) fn among<'n>(&self, names: &'n str) -> Vec<&'n str> {
        names.split(' ').filter(|name| self.has(name)).collect()
    }

    pub(crate) fn values(&self, name: &str) -> Vec<String> {
        let named = self.0.iter().filter(|(given, _)| *given == name);
        named.filter_map(|(_, value)| value.clone()).collect()
    }

    /// Returns the value of an option, or `None` if it is missing. Fails if the option was given several values.
    pub(crate) fn value(&self, name: &str) -> Outcome<Option<String>> {
        let mut values = self.values(name);
        if values.len() > 1 {
            let message = format!("Found multiple arguments for option {name}, but you asked for only one");
            return Err(JavaException::new("joptsimple.MultipleArgumentsForOptionException", &message).into());
        }
        Ok(values.pop())
    }

    /// Returns the value of an option, or an empty string if it is missing. Fails if the option was given several
    /// values.
    pub(crate) fn text(&self, name: &str) -> Outcome<String> {
        Ok(self.value(name)?.unwrap_or_default())
    }

    /// Returns the value of an option as a Java `long`, or `None` if it is missing. Fails if it is repeated or is not a
    /// number.
    pub(crate) fn number(&self, name: &str) -> Outcome<Option<i64>> {
        let Some(text) = self.value(name)? else { return Ok(None) };
        text.parse().map(Some).map_err(|_| {
            let cause = not_a_number(&text).wrapped_in("joptsimple.internal.ReflectionException", None);
            Stop::Threw(conversion_error(cause, name, &text))
        })
    }

    /// Fails with a usage error if one of the space-separated options in `names` is missing
    /// (`CommandLineUtils.checkRequiredArgs`).
    pub(crate) fn require(&self, names: &str) -> Outcome {
        match names.split(' ').find(|name| !self.has(name)) {
            Some(name) => usage(&format!("Missing required argument \"[{name}]\"")),
            None => Ok(()),
        }
    }

    /// Fails with a usage error if `name` is combined with one of the space-separated options in `with`
    /// (`CommandLineUtils.checkInvalidArgs`).
    pub(crate) fn forbid(&self, name: &str, with: &str) -> Outcome {
        match self.among(with).into_iter().find(|other| *other != name) {
            Some(other) if self.has(name) => {
                usage(&format!("Option \"[{name}]\" can't be used with option \"[{other}]\""))
            }
            _ => Ok(()),
        }
    }

    /// Returns which of the space-separated action options in `names` was given. Fails with a usage error unless there
    /// is exactly one.
    pub(crate) fn action(&self, names: &'static str, listed: &str) -> Outcome<&'static str> {
        match self.among(names)[..] {
            [action] => Ok(action),
            _ => usage(&format!("Command must include exactly one action: {listed}")),
        }
    }
}

/// Finds the option called `name`, or with `abbreviations` the only one that begins with it.
fn find(table: &'static str, name: &str, abbreviations: bool) -> Option<OptionSpec> {
    let exact = specs(table).find(|spec| spec.name == name);
    if exact.is_some() || !abbreviations {
        return exact;
    }
    only_item(specs(table).filter(|spec| spec.name.starts_with(name)))
}

/// Returns the only item, or `None` if there are none or several.
pub(crate) fn only_item<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    if items.next().is_some() { None } else { Some(first) }
}

pub(crate) fn not_a_number(text: &str) -> JavaException {
    JavaException::new(
        "java.lang.NumberFormatException",
        &format!("For input string: \"{text}\""),
    )
}

pub(crate) fn conversion_error(cause: JavaException, name: &str, text: &str) -> JavaException {
    let message = format!("Cannot parse argument '{text}' of option {name}");
    cause.wrapped_in("joptsimple.OptionArgumentConversionException", Some(&message))
}
