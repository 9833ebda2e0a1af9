//! Preserves the order of the settings in a draft.
//!
//! `toml_edit` reads `group.id` and `group.protocol` as one table, and writes them next to each other. So a draft holds
//! the name of each setting as one quoted key, which means the same in a lesson, and writes it back as a dotted key.

use std::collections::BTreeMap;
use std::ops::Range;
use tiny_sort::stable::sort_by_key;
use toml::de::DeTable;
use toml_edit::{Document, Item, Key};

/// Maps the name of each setting to its TOML key as the author spelled it.
pub(super) type KeySpellings = BTreeMap<String, String>;

/// Rewrites the name of each setting as one quoted TOML key. Returns the new text and the original spellings, or `None`
/// if `text` is not TOML.
pub(super) fn quote(text: &str) -> Option<(String, KeySpellings)> {
    let mut spellings = KeySpellings::new();
    let quoted = respell(&quote_large_seed(text), |name, written| {
        spellings.entry(name.to_owned()).or_insert_with(|| written.to_owned());
        Key::new(name).to_string()
    })?;
    Some((quoted, spellings))
}

/// Restores the key spellings that [`quote`] replaced. A new setting is written as a dotted key.
pub(super) fn unquote(text: &str, spellings: &KeySpellings) -> String {
    let dotted = respell(text, |name, _| {
        spellings.get(name).map_or(name, String::as_str).to_owned()
    });
    // In TOML, `a = 1` and `a.b = 2` cannot both exist, but `"a"` and `"a.b"` can.
    let valid = dotted.filter(|dotted| DeTable::parse(dotted).is_ok());
    valid.unwrap_or_else(|| text.to_owned())
}

/// Replaces the TOML key of each setting with the result of `spell`, which gets the setting's name and the key as
/// written. Returns `None` if `text` is not TOML.
fn respell(text: &str, mut spell: impl FnMut(&str, &str) -> String) -> Option<String> {
    let document = Document::parse(text).ok()?;
    let lists = ["topic", "group"].map(|name| document.get(name).and_then(Item::as_array_of_tables));
    let settings = document.get("settings").and_then(Item::as_table);
    let tables = lists.into_iter().flatten().flatten().chain(settings);
    let mut keys: Vec<(Range<usize>, String)> = Vec::new();
    // Find the span and the name of each setting's key. `path` has the parts of a dotted key.
    for (path, _) in tables
        .filter(|table| !table.is_dotted())
        .flat_map(|table| table.get_values())
    {
        // Only the last part of a key has its own span, and a key is the first thing in its line.
        let end = path.last()?.span()?.end;
        let line = text[..end].rsplit('\n').next()?;
        let parts: Vec<&str> = path.iter().map(|key| key.get()).collect();
        keys.push((end - line.trim_start().len()..end, parts.join(".")));
    }
    // Copy the text in order, with each key replaced.
    sort_by_key(&mut keys, |(span, _)| span.start);
    let mut respelled = String::new();
    let mut copied_until = 0;
    for (span, name) in keys {
        respelled += &text[copied_until..span.start];
        copied_until = span.end;
        respelled += &spell(&name, &text[span]);
    }
    Some(respelled + &text[copied_until..])
}

/// Quotes a `seed` of 2⁶³ or more, because `toml_edit` rejects such integers. A lesson may have its seed with or
/// without quotes.
fn quote_large_seed(text: &str) -> String {
    let mut quoted = text.to_owned();
    if let Ok(root) = DeTable::parse(text)
        && let Some(seed) = root.get_ref().get("seed")
        && let Some(digits) = seed.get_ref().as_integer()
        && let Ok(large) = u64::from_str_radix(digits.as_str(), digits.radix())
        && i64::try_from(large).is_err()
    {
        quoted.replace_range(seed.span(), &format!("\"{large}\""));
    }
    quoted
}
