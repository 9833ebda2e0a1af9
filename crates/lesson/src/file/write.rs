//! Writes a [`Scenario`] as a file that [`Scenario::parse`] reads again: the initial setup and the events of the run.
//! Steps, variants and comments are not included, because people write them.

use crate::{Scenario, Span, Text};
use partitura_engine::base::{BrokerIds, Micros};
use partitura_engine::setup::decimal::format_seconds;
use partitura_engine::setup::{Kind, Scope, Setting, Setup, write_action_for};
use partitura_engine::sim::Command;
use std::fmt::Write as _;

impl Scenario {
    /// Returns the scenario file. Settings with default values are left out.
    #[must_use]
    pub fn to_toml(&self) -> String {
        let mut text = String::from("format = 1\n");
        let _ = write!(
            text,
            "id = {}\ntitle = {}\nsummary = {}\nseed = {}\nuntil = {}\n\n[settings]\n",
            quoted(&self.id),
            quoted(&self.title),
            quoted(&marked(&self.summary)),
            self.setup.seed,
            format_seconds(self.until_us),
        );
        settings(&mut text, &self.setup);
        script(&mut text, &self.setup);
        text
    }
}

/// Writes the fields of `[settings]`, then a table for each topic and each group that needs one.
fn settings(text: &mut String, setup: &Setup) {
    for setting in Setting::all().filter(|setting| !setting.name.starts_with("more.")) {
        let value = setting.read(setup);
        // Without its name here, the first table would be that of the first topic or group.
        if value != setting.default() || setting.is_name() {
            text.push_str(&line(setting, value));
        }
    }
    for scope in [Scope::Topic, Scope::Group] {
        for (index, name) in setup.names(scope).into_iter().enumerate() {
            let own = Setting::all().filter(|setting| setting.scope() == scope && setting.is_own(setup, index));
            let own: String = own
                .map(|setting| line(setting, setting.read_of(Some(index), setup)))
                .collect();
            if index > 0 || !own.is_empty() {
                let _ = write!(text, "\n[[{}]]\nname = {}\n{own}", scope.name(), quoted(name));
            }
        }
    }
}

fn line(setting: &Setting, value: String) -> String {
    let bare = matches!(setting.kind, Kind::Number { .. } | Kind::Millis { .. } | Kind::Switch);
    // In TOML, `a = 1` and `a.b = 2` cannot both exist, but `"a"` and `"a.b"` can.
    let continues = |other: &Setting| {
        setting
            .name
            .strip_prefix(other.name)
            .is_some_and(|rest| rest.starts_with('.'))
    };
    let name = if Setting::all().any(continues) {
        quoted(setting.name)
    } else {
        setting.name.to_owned()
    };
    format!("{name} = {}\n", if bare { value } else { quoted(&value) })
}

fn script(text: &mut String, setup: &Setup) {
    let (mut events, mut bursts) = (Vec::new(), Vec::new());
    for (index, topic) in setup.topics.iter().enumerate() {
        let of = if index == 0 {
            String::new()
        } else {
            format!(", topic = {}", quoted(&topic.name))
        };
        for event in &topic.workload.listed {
            let (at, key, value) = (format_seconds(event.at_us), quoted(&event.key), quoted(&event.value));
            events.push(format!("at = {at}, key = {key}, value = {value}{of}"));
        }
        for burst in &topic.workload.rate.bursts {
            let (from, until) = (format_seconds(burst.from_us), format_seconds(burst.until_us));
            bursts.push(format!(
                "from = {from}, until = {until}, rate = {}{of}",
                burst.per_second
            ));
        }
    }
    let timed = |(at, command): &(Micros, Command)| {
        Some(format!(
            "at = {}, {}",
            format_seconds(*at),
            action(command, &setup.broker_ids)?
        ))
    };
    let actions: Vec<String> = setup.commands.iter().filter_map(timed).collect();
    let lists = list("events", &events) + &list("bursts", &bursts) + &list("actions", &actions);
    if !lists.is_empty() {
        let _ = write!(text, "\n[script]\n{lists}");
    }
}

/// Returns `None` for a record sent by hand: files have no action for it, but list the record as an event.
fn action(command: &Command, ids: &BrokerIds) -> Option<String> {
    if let Some((setting, value)) = Setting::of_command(command) {
        return Some(format!("set = {{ {} = {} }}", setting.name, quoted(&value)));
    }
    Some(format!("do = {}", quoted(&write_action_for(command, ids)?)))
}

fn list(name: &str, items: &[String]) -> String {
    if items.is_empty() {
        return String::new();
    }
    format!("{name} = [\n  {{ {} }},\n]\n", items.join(" },\n  { "))
}

/// Writes a text with its formatting marks.
fn marked(text: &Text) -> String {
    let mut marked = String::new();
    for span in &text.0 {
        let _ = match span {
            Span::Text(words) => {
                for letter in words.chars() {
                    if matches!(letter, '`' | '*' | '[' | '\\') {
                        marked.push('\\');
                    }
                    marked.push(letter);
                }
                Ok(())
            }
            Span::Code(words) => write!(marked, "`{words}`"),
            Span::Emphasis(words) => write!(marked, "*{words}*"),
            Span::Term { term, shown } => write!(marked, "[{shown}]({term})"),
        };
    }
    marked
}

/// Writes a basic TOML string.
fn quoted(text: &str) -> String {
    let mut quoted = String::from("\"");
    for letter in text.chars() {
        match letter {
            '"' => quoted.push_str("\\\""),
            '\\' => quoted.push_str("\\\\"),
            '\n' => quoted.push_str("\\n"),
            letter if letter.is_control() => {
                let _ = write!(quoted, "\\u{:04X}", u32::from(letter));
            }
            letter => quoted.push(letter),
        }
    }
    quoted.push('"');
    quoted
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_and_its_continuation_fit_into_one_file() {
        let text = "format = 1\nid = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = 1\n[settings]\n\
            transactional.id = 'orders'\n'transactional.id.expiration.ms' = 5000";
        let scenario = Scenario::parse(text).unwrap();
        assert_eq!(scenario.setup.broker.groups.transactions.id_expiration_us, 5_000_000);
        let again = Scenario::parse(&scenario.to_toml()).unwrap();
        assert_eq!(again.setup, scenario.setup);
    }
}
