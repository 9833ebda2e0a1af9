//! Actions as text: `crash:b3`, `cut:b1,b2:b3,p`, `rate:500`. Scenario files, links and the command line share this
//! reader and writer. The table of commands has the patterns ([`ActionForm`]); this module reads and writes the values
//! in them.
//!
//! Links use a different form for a record that the user sends manually, because they must keep its key and value
//! apart.

mod error;

pub use error::ParseActionError;

use super::decimal::{self, shorten};
use super::nearest;
use super::nodes::{parse_node, parse_node_set, too_high};
use super::setting::Setting;
use crate::apps::application::CallName;
use crate::base::{BrokerId, NodeId, NodeSet, Offset, System};
use crate::command::{ActionForm, ActionParts, Argument, Command, Region};
use crate::wire::KafkaVersion;

/// Reads an action. [`check_command`](super::check_command) and [`check_nodes`](super::check_nodes) check whether its
/// numbers are in range and its nodes exist.
///
/// # Errors
///
/// Returns the mistake and, if there is one, the most likely correction.
pub fn parse_action(text: &str) -> Result<Command, ParseActionError> {
    // Keep a trailing newline: it distinguishes one key that contains a comma from two keys.
    let text = text.trim_start().trim_end_matches(' ');
    let (name, rest) = text.split_once(':').unwrap_or((text, ""));
    // A prefix addresses a topic or a group, as in `orders/rate:500`.
    if let Some((prefix, action)) = name.split_once('/') {
        if action.contains('/') {
            return Err(ParseActionError::TooManyPrefixes);
        }
        return Ok(parse_action(&text[prefix.len() + 1..])?.given_to(prefix));
    }

    let forms: Vec<&ActionForm> = ActionForm::named(name).collect();
    if let Some(example) = forms.first().map(|form| form.example) {
        // The first form whose pattern fits reads the values.
        let read = forms.iter().find_map(|form| Some((form.read)(&parts(form, rest)?)));
        // A rate of 0 gives the same command as `full-disk`, and must be written that way.
        let read = match read.unwrap_or_else(|| Err(misfit(&forms, rest))) {
            Ok(Command::SlowDisk {
                bytes_per_s: Some(0), ..
            }) if name == "slow-disk" => Err("a disk that takes nothing is full, which is full-disk".to_owned()),
            read => read,
        };
        return read.map_err(|reason| ParseActionError::InvalidArguments { reason, example });
    }

    // Any other action changes a setting.
    match Setting::find(name) {
        Some(_) if !text.contains(':') => Err(ParseActionError::MissingValue),
        Some(setting) => Ok(setting.command(rest)?),
        None => Err(ParseActionError::Unknown {
            suggestion: suggest_action(name),
        }),
    }
}

/// Splits the text after the action's name into values. Returns `None` if the text does not fit the pattern.
fn parts<'a>(form: &ActionForm, rest: &'a str) -> Option<ActionParts<'a>> {
    // A pattern is the action's name and then its placeholders, as in `cut:{from}:{to}`.
    let placeholders: Vec<&str> = form.pattern.split(':').skip(1).collect();
    let texts: Vec<&str> = match placeholders[..] {
        [] if rest.is_empty() => Vec::new(),
        [] => return None,
        [_] => vec![rest.trim()],
        // Without a second colon, the text is the value of a record that has no key.
        ["{key}", "{value}"] => rest.splitn(2, ':').collect(),
        // The value of a record is the rest of the text, with its colons and spaces. It may be empty.
        [_, "{value}"] => rest
            .split_once(':')
            .map_or(vec![rest, ""], |(first, value)| vec![first, value]),
        [_, _, "{value}"] => rest.splitn(3, ':').collect(),
        _ => rest.split(':').map(str::trim).collect(),
    };

    let mut values = Vec::new();
    for (placeholder, text) in placeholders.iter().zip(&texts) {
        // A placeholder in braces, such as `{node}`, takes any text. A fixed word must match.
        match placeholder.split(['{', '}']).nth(1) {
            Some(name) => values.push((name, *text)),
            None if placeholder == text => {}
            None => return None,
        }
    }
    let action = form.name();
    (placeholders.len() == texts.len()).then_some(ActionParts { action, values })
}

/// Returns the error message for `rest`, the text after an action's name, if it fits none of the action's `forms`.
#[cold]
fn misfit(forms: &[&ActionForm], rest: &str) -> String {
    let name = forms[0].name();
    // The patterns without the action's name, such as `{broker}:off`.
    let patterns: Vec<&str> = forms
        .iter()
        .filter_map(|form| Some(form.pattern.split_once(':')?.1))
        .collect();
    if patterns.is_empty() {
        // The action takes no value, so the message is like `heal heals all, and not b1`.
        let verb = name.split('-').next().unwrap_or_default();
        return format!("{name} {verb}s all, and not {}", shorten(rest));
    }
    // The forms have only fixed words, and no placeholder such as `{node}`.
    if !patterns.iter().any(|pattern| pattern.contains('{')) {
        return format!("{name} takes {}, not {}", patterns.join(" or "), shown(rest));
    }
    let lengths = || patterns.iter().map(|pattern| pattern.split(':').count());
    let min = lengths().min().unwrap_or(1);
    let max = lengths().max().unwrap_or(1);
    // If the forms differ in length, the message counts from the last value of the shortest one.
    let not_counted = if min == max { 0 } else { min - 1 };
    let value_count = max - not_counted;
    let found = rest.split(':').count().saturating_sub(not_counted).max(1);
    format!("it takes {value_count} colon-separated values, not {found}")
}

/// Name of the action that a misspelled text most likely stands for.
pub fn suggest_action(text: &str) -> Option<&'static str> {
    let name = text.trim().split(':').next()?.rsplit('/').next()?;
    let live = Setting::all().filter(|setting| setting.is_live());
    let forms = ActionForm::all().map(ActionForm::name);
    nearest(name, forms.chain(live.map(|setting| setting.name)).chain(["send"]))
}

/// Writes an action, so that [`parse_action`] reads it again. Returns `None` for a manually sent record with a colon
/// that would be ambiguous.
#[must_use]
pub fn write_action(command: &Command) -> Option<String> {
    match command {
        Command::For { name, command } => Some(format!("{name}/{}", write_action(command)?)),
        Command::Send { key, value, .. } if key.as_ref().unwrap_or(value).contains(':') => None,
        _ => command.written().or_else(|| {
            let (setting, value) = Setting::of_command(command)?;
            Some(format!("{}:{value}", setting.name))
        }),
    }
}

fn shown(text: &str) -> String {
    if text.is_empty() {
        "nothing".to_owned()
    } else {
        format!("\"{}\"", shorten(text))
    }
}

fn expected(what: &str, found: &str) -> String {
    format!("expected {what}, found {}", shown(found))
}

/// Reads the number for the placeholder `name`: a consumer such as `c1`, a producer, milliseconds, or a plain number.
fn read_number(text: &str, name: &str, action: &str) -> Result<u64, String> {
    let text = text.trim();
    if name == "consumer" {
        return match parse_node(text) {
            Some(NodeId::Consumer(number)) => Ok(number.into()),
            _ => Err(expected("a consumer", text)),
        };
    }
    if name == "producer" {
        return match parse_node(text) {
            Some(NodeId::Producer(number)) => Ok(number.into()),
            _ => Err(expected("a producer", text)),
        };
    }
    if name.ends_with("_us") {
        // Milliseconds with three decimal places are whole microseconds.
        return Ok(decimal::parse(text, 3)?);
    }
    // `parse` alone would accept a leading `+`.
    if !text.bytes().all(|b| b.is_ascii_digit()) {
        return Err(no_number(text, action));
    }
    text.parse().map_err(|_| no_number(text, action))
}

fn no_number(text: &str, action: &str) -> String {
    format!(
        "{action} takes a whole number that is not too large, not {}",
        shown(text)
    )
}

macro_rules! numbers {
    ($($type:ty)*) => {$(
        impl Argument for $type {
            fn read(text: &str, name: &str, action: &str) -> Result<Self, String> {
                let number = read_number(text, name, action)?;
                number.try_into().map_err(|_| no_number(text, action))
            }

            fn write(&self, name: &str) -> String {
                decimal::format((*self).into(), if name.ends_with("_us") { 3 } else { 0 })
            }

            fn amount(&self) -> Option<u64> {
                Some((*self).into())
            }
        }
    )*};
}

numbers! { u8 u16 u64 }

impl Argument for Offset {
    fn read(text: &str, name: &str, action: &str) -> Result<Self, String> {
        u64::read(text, name, action).map(Offset)
    }

    fn write(&self, name: &str) -> String {
        self.0.write(name)
    }

    fn amount(&self) -> Option<u64> {
        self.0.amount()
    }
}

impl Argument for String {
    fn read(text: &str, _: &str, _: &str) -> Result<Self, String> {
        Ok(text.to_owned())
    }

    fn write(&self, _: &str) -> String {
        self.clone()
    }
}

impl Argument for CallName {
    fn read(text: &str, _: &str, _: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|call| call.name() == text);
        found.ok_or_else(|| expected("one of poll, begin, process, send, send-offsets or commit", text))
    }

    fn write(&self, _: &str) -> String {
        self.name().to_owned()
    }
}

impl Argument for Region {
    fn read(text: &str, _: &str, _: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|region| region.name() == text);
        found.ok_or_else(|| expected("east or west", text))
    }

    fn write(&self, _: &str) -> String {
        self.name().to_owned()
    }
}

impl Argument for KafkaVersion {
    fn read(text: &str, _: &str, _: &str) -> Result<Self, String> {
        let found = Self::ALL.into_iter().find(|version| version.name() == text);
        found.ok_or_else(|| expected("one of 3.9, 4.0 or 4.4", text))
    }

    fn write(&self, _: &str) -> String {
        self.name().to_owned()
    }
}

/// A process, such as `b3` or `c1`.
impl Argument for NodeId {
    /// Reads the name of a node, and checks that `action`, such as `crash`, can be applied to that kind of node.
    fn read(text: &str, _: &str, action: &str) -> Result<Self, String> {
        let needs_server = matches!(action, "lose-disk" | "power-cut" | "restart");
        match parse_node(text) {
            Some(NodeId::System(System::Pulsar)) if action != "crash" => {
                Err("pulsar can only be crashed: another broker takes over by itself".to_owned())
            }
            Some(node @ (NodeId::Broker(_) | NodeId::Controller(_))) => Ok(node),
            Some(node @ (NodeId::Consumer(_) | NodeId::ShareConsumer(_) | NodeId::System(_))) if !needs_server => {
                Ok(node)
            }
            Some(node @ NodeId::Producer(_)) if matches!(action, "crash" | "start") => Ok(node),
            Some(NodeId::Producer(_)) => Err("a producer can only be crashed and started".to_owned()),
            _ if needs_server => Err(expected("a broker or controller", text)),
            _ => Err(expected("a broker, controller or consumer", text)),
        }
    }

    fn write(&self, _: &str) -> String {
        self.to_string()
    }

    fn missing(&self, have: &dyn Fn(NodeId) -> u8) -> Option<NodeId> {
        let exists = (1..=have(*self)).contains(&self.number());
        if exists { None } else { Some(*self) }
    }
}

impl Argument for BrokerId {
    fn read(text: &str, _: &str, _: &str) -> Result<Self, String> {
        match parse_node(text) {
            Some(NodeId::Broker(n)) => Ok(BrokerId(n)),
            _ => Err(expected("a broker", text)),
        }
    }

    fn write(&self, _: &str) -> String {
        self.to_string()
    }

    fn missing(&self, have: &dyn Fn(NodeId) -> u8) -> Option<NodeId> {
        NodeId::from(*self).missing(have)
    }
}

impl Argument for NodeSet {
    fn read(text: &str, _: &str, _: &str) -> Result<Self, String> {
        parse_node_set(text)
    }

    fn write(&self, _: &str) -> String {
        self.to_string()
    }

    fn missing(&self, have: &dyn Fn(NodeId) -> u8) -> Option<NodeId> {
        too_high(*self, have)
    }
}

/// A list of brokers: `2,3,1`.
impl Argument for Vec<BrokerId> {
    fn read(text: &str, name: &str, action: &str) -> Result<Self, String> {
        let numbers = text.split(',').map(|n| {
            let n = n.trim();
            u8::read(n.strip_prefix('b').unwrap_or(n), name, action).map(BrokerId)
        });
        numbers.collect()
    }

    fn write(&self, _: &str) -> String {
        let numbers: Vec<String> = self.iter().map(|BrokerId(n)| n.to_string()).collect();
        numbers.join(",")
    }

    fn missing(&self, have: &dyn Fn(NodeId) -> u8) -> Option<NodeId> {
        self.iter().find_map(|broker| broker.missing(have))
    }
}

#[cfg(test)]
mod tests;
