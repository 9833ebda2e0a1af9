//! Writes a run as the text of a link.

use super::{Action, Link, SUMMARY, Versus, ViewId, versus};
use partitura_engine::base::{BrokerIds, KeyEncoding, Micros};
use partitura_engine::setup::{Setting, write_action_for};
use partitura_engine::sim::Command;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::fmt::Write as _;

/// The characters to escape in a value. The remaining ones have no special meaning in URLs, chats and mails, so that
/// a pasted link still works.
const VALUE: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'.')
    .remove(b'_')
    .remove(b'~')
    .remove(b',')
    .remove(b':')
    .remove(b'/');

/// The characters to escape in texts that a colon separates: those of [`VALUE`], and the colon.
const PIECE: &AsciiSet = &VALUE.add(b':');

/// Writes all parts after the version.
pub(super) fn parts(link: &Link) -> String {
    let mut text = match link.origin.as_ref().and_then(|origin| origin.file.as_ref()) {
        // Such a link is always packed, so all other characters are safe.
        Some(file) => format!("file={}", file.replace('%', "%25").replace(';', "%3B")),
        None => format!("scenario={};revision={}", encoded(&link.scenario, VALUE), link.revision),
    };
    if let Some(origin) = &link.origin
        && let Some(task) = &origin.task
    {
        let title = encoded(&task.title, VALUE);
        let task = encoded(&task.text, VALUE);
        // `given` has the changes that came with the handout. They must precede its title.
        let _ = write!(text, "{};title={title};task={task}", origin.given);
    }
    let known_seed = link.origin.as_ref().map(|origin| origin.scenario.setup.seed);
    settings(&mut text, link, known_seed);

    if let Some(path) = link.path {
        // The first column of a learning path's row is its name.
        let _ = write!(text, ";path={}", path.row()[0]);
    }
    match link.step {
        Some(_) if link.is_summary => _ = write!(text, ";step={SUMMARY}"),
        // A link counts steps from 1, and the values of a control, too.
        Some(step) => _ = write!(text, ";step={}", step + 1),
        None => {}
    }
    if let Some(at_us) = link.at_us {
        let _ = write!(text, ";at={}", seconds(at_us));
    }
    if let Some(used) = link.control {
        let value = used.value.map_or_default(|index| format!(",{}", index + 1));
        let _ = write!(text, ";control={}{value}", seconds(used.at_us));
    }
    if let Some(stage) = link.stage {
        let _ = write!(text, ";tab={}", stage.tab.id());
        if let Some(at_us) = stage.fixes_us {
            let _ = write!(text, ";fixes={}", seconds(at_us));
        }
        if stage.is_presented {
            text.push_str(";present=on");
        }
    }
    if let Some(view_id) = link.view_id {
        // In a link, a view is called a room.
        let _ = write!(text, ";room={}", view_id.name());
    }
    for (what, name) in [("topic", &link.selection.topic), ("group", &link.selection.group)] {
        if let Some(name) = name {
            let _ = write!(text, ";room.{what}={}", encoded(name, VALUE));
        }
    }
    if let Some(record) = &link.record {
        let _ = write!(text, ";room.record={}", encoded(&record.to_link(), VALUE));
    }
    if matches!(link.view_id, Some(ViewId::Keys | ViewId::Flow)) && !link.view_key.is_empty() {
        let _ = write!(text, ";room.key={}", encoded(&link.view_key, VALUE));
        if link.view_id == Some(ViewId::Keys) && link.view_as != KeyEncoding::Text {
            let _ = write!(text, ";room.as={}", link.view_as.name());
        }
    }

    // The actions of the left run have no prefix.
    actions(&mut text, "", link, &link.actions);
    if let Some(versus) = &link.versus {
        right(&mut text, link, versus);
    }
    // Chats and mails would not count a final punctuation mark as part of the URL. The revision ends in a digit, and can
    // stand anywhere. A link with a file has none, but is packed.
    let has_file = link.origin.as_ref().is_some_and(|origin| origin.file.is_some());
    if !has_file && !text.ends_with(|last: char| last.is_ascii_alphanumeric()) {
        let revision = format!(";revision={}", link.revision);
        return text.replacen(&revision, "", 1) + &revision;
    }
    text
}

/// Writes the link parts that change the left run: its settings, its actions, and its seed if that differs from the
/// scenario's `seed`.
pub(super) fn changes(link: &Link, seed: u64) -> String {
    let mut text = String::new();
    settings(&mut text, link, Some(seed));
    actions(&mut text, "", link, &link.actions);
    text
}

/// Writes the settings, and the seed unless it equals `known_seed`.
fn settings(text: &mut String, link: &Link, known_seed: Option<u64>) {
    if known_seed != Some(link.seed) {
        let _ = write!(text, ";seed={}", link.seed);
    }
    for (setting, value) in &link.settings {
        let _ = write!(text, ";{}={}", setting, encoded(value, VALUE));
    }
}

/// Writes `actions`. `side` is their prefix: empty for the left run, and `vs.` for the right one.
fn actions(text: &mut String, side: &str, link: &Link, actions: &[Action]) {
    let chosen = link
        .settings
        .iter()
        .find(|(scoped, _)| scoped.setting == Setting::BROKER_IDS);
    let ids = &super::broker_ids(chosen.map_or("", |(_, ids)| ids), link);
    for Action { at_us, command, origin } in actions {
        let origin = origin.link_name().map_or_default(|name| format!(":{name}"));
        let _ = write!(text, ";{side}@{}{origin}={}", seconds(*at_us), action(command, ids));
    }
}

/// Writes the differences of the right run.
fn right(text: &mut String, link: &Link, versus: &Versus) {
    let start = text.len();
    if versus.seed != link.seed {
        let _ = write!(text, ";vs.seed={}", versus.seed);
    }
    for (setting, value) in &versus.settings {
        let _ = write!(text, ";vs.{}={}", setting, encoded(value, VALUE));
    }
    // If the right run only adds actions to those of the left one, these are enough. Otherwise it lists all its own.
    match versus::added(&link.actions, &versus.actions) {
        Some(more) => actions(text, "vs.", link, &more),
        None => {
            text.push_str(";vs.actions=own");
            actions(text, "vs.", link, &versus.actions);
        }
    }
    // Even without differences, the link must say that there is a right run.
    if text.len() == start {
        text.push_str(";vs=same");
    }
}

/// Formats a command for a link, such as `crash:b3`.
pub fn action(command: &Command, ids: &BrokerIds) -> String {
    match command {
        Command::For { name, command } => format!("{name}/{}", action(command, ids)),
        // The form is `send[-to:PARTITION][:KEY]:VALUE`. `PIECE` also escapes the colons inside the key and the value.
        Command::Send { key, value, partition } => {
            let mut text = String::from("send");
            if let Some(partition) = partition {
                let _ = write!(text, "-to:{partition}");
            }
            for piece in key.iter().chain([value]) {
                text.push(':');
                text.push_str(&encoded(piece, PIECE));
            }
            text
        }
        _ => encoded(&write_action_for(command, ids).unwrap_or_default(), VALUE),
    }
}

fn encoded(text: &str, set: &'static AsciiSet) -> String {
    utf8_percent_encode(text, set).to_string()
}

/// Seconds with three decimals for whole milliseconds, otherwise with all six.
fn seconds(at_us: Micros) -> String {
    let whole = at_us / 1_000_000;
    let rest = at_us % 1_000_000;
    if rest.is_multiple_of(1_000) {
        format!("{whole}.{:03}", rest / 1_000)
    } else {
        format!("{whole}.{rest:06}")
    }
}
