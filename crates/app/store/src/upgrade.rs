//! Converts what release 0.1.0 has stored, which has no version. No other module knows those keys and forms.

use crate::Entry;
use crate::json::object;
use partitura_exam::{Homework, MockInterview};
use partitura_lesson::practice::SavedGuesses;
use partitura_lesson::{Draft, FirstQuestion, Revision};
use serde_json::{Map, Value, json};

const PREFIX: &str = "partitura.";

/// A text in today's form. It is a part of an entry, or all of it.
pub(crate) struct Upgraded {
    pub(crate) data: Value,
    /// Whether nothing of the text is left out.
    pub(crate) is_whole: bool,
}

/// Whether the text under `key` belongs to the entry that has this name today.
pub(crate) fn is_unversioned_key(name: &str, key: &str) -> bool {
    let Some(key) = key.strip_prefix(PREFIX) else {
        return false;
    };
    let today = match key.split(':').next().unwrap_or_default() {
        "theme" | "present" | "workbench" | "lesson-tools" | "character-keys" => "preferences",
        "proof" | "editing" => "tab",
        "interview" => "guesses",
        "draft" => "drafts",
        "file" => "files",
        same @ ("homework" | "mock" | "done" | "practice" | "on-call" | "open" | "files") => same,
        _ => return false,
    };
    today == name
}

/// Converts the text under a key that [`is_unversioned_key`] accepts.
pub(crate) fn from_unversioned(key: &str, text: &str) -> Upgraded {
    let mut is_whole = true;
    let data = convert(key.strip_prefix(PREFIX).unwrap_or(key), text, &mut is_whole);
    Upgraded {
        is_whole: is_whole && data.is_some(),
        data: data.unwrap_or_default(),
    }
}

fn convert(key: &str, text: &str, is_whole: &mut bool) -> Option<Value> {
    let json = || serde_json::from_str::<Value>(text).ok();
    let (kind, id) = key.split_once(':').unwrap_or((key, ""));
    Some(match kind {
        // The name may be in quotes.
        "theme" => object("theme", text.trim_matches('"').into()),
        "present" => object("is_presenting", (text == "on").into()),
        "workbench" => object("has_workbench", (text == "on").into()),
        "lesson-tools" => object("has_lesson_tools", (text == "on").into()),
        "character-keys" => object("ignores_character_keys", (text == "off").into()),
        "proof" => object("proof", json()?),
        "editing" => object("is_editing", true.into()),
        "done" => members(&mut text.split_whitespace().map(|id| (id, true.into()))),
        "open" => {
            let (link, text) = text.split_once(' ')?;
            json!({ "link": link, "text": text })
        }
        "files" => {
            let oldest_first = text.lines().rev().enumerate();
            members(&mut oldest_first.map(|(turn, name)| (name, object("turn", turn.into()))))
        }
        "file" => object(id, object("text", text.into())),
        "draft" => object(id, draft(&json()?)?),
        "interview" => guesses(json()?.as_array()?, is_whole),
        "practice" => practice(json()?),
        "mock" => MockInterview::upgraded(json()?),
        "homework" => homework(&json()?, is_whole)?,
        _ => json()?,
    })
}

fn members(pairs: &mut dyn Iterator<Item = (&str, Value)>) -> Value {
    let mut members = Map::new();
    for (key, value) in pairs {
        members.insert(key.to_owned(), value);
    }
    members.into()
}

fn homework(list: &Value, is_whole: &mut bool) -> Option<Value> {
    let (homework, is_all) = Homework::from_unversioned(list);
    *is_whole &= is_all;
    serde_json::from_str(&homework.to_json()).ok()
}

/// A draft is the text of its file, or the fields of that file as JSON.
fn draft(entry: &Value) -> Option<Value> {
    let file = match entry["file"].as_str() {
        Some(file) => Draft::open(file).ok().map(|_| file.to_owned())?,
        None => Draft::from_json_fields(&entry["lesson"])?.to_string(),
    };
    Some(json!({ "file": file, "turn": entry["turn"].as_u64().unwrap_or(0) }))
}

/// A judged guess has the number of its step, and the words of its answer.
fn guesses(list: &[Value], is_whole: &mut bool) -> Value {
    let mut saved = Map::new();
    for judged in list {
        let (Some(lesson), Some(step @ 1..)) = (judged["lesson"].as_str(), judged["step"].as_u64()) else {
            *is_whole = false;
            continue;
        };
        let question = FirstQuestion::at(lesson, step as usize - 1);
        let given = question.as_ref().zip(judged["given"].as_str());
        let answer = given.and_then(|(question, given)| question.answer_worded(given));
        let name = question.map_or_else(|| format!("step:{step}"), |question| question.name.to_owned());
        let mut judged = judged.clone();
        judged["revision"] = Revision::FIRST.into();
        let guess = json!({ "answer": answer, "is_judged": true, "judged": judged });
        saved.insert(SavedGuesses::key(lesson, &name), guess);
    }
    saved.into()
}

/// The time of a card may have a fraction, and an empty option means all levels or all subjects.
fn practice(mut memory: Value) -> Value {
    if let Some(used_ms) = memory.pointer_mut("/card/usedMs") {
        *used_ms = (used_ms.as_f64().unwrap_or_default() as u64).into();
    }
    for option in ["/options/level", "/options/subject"] {
        if let Some(option) = memory.pointer_mut(option).filter(|option| *option == "") {
            *option = Value::Null;
        }
    }
    memory
}
