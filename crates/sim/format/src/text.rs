//! Formats lists, and capitalises or truncates text.

use crate::grouped;
use std::fmt::Display;

/// Joins items into an English list: `a`, `a and b`, `a, b and c`.
#[must_use]
pub fn listed(things: impl IntoIterator<Item = impl Display>) -> String {
    listed_up_to(usize::MAX, things)
}

/// Lists up to `max_items` items, and counts the rest: `a, b and 3 more`.
#[must_use]
pub fn listed_up_to(max_items: usize, things: impl IntoIterator<Item = impl Display>) -> String {
    let mut things = things.into_iter();
    let mut named: Vec<String> = things.by_ref().take(max_items).map(|thing| thing.to_string()).collect();
    let last = match things.count() {
        0 => named.pop().unwrap_or_default(),
        more => format!("{} more", grouped(more as u64)),
    };
    if named.is_empty() {
        last
    } else {
        format!("{} and {last}", named.join(", "))
    }
}

/// Joins items with the separator `between`: `1,2,3`.
#[must_use]
pub fn joined(things: impl IntoIterator<Item = impl Display>, between: &str) -> String {
    let texts: Vec<String> = things.into_iter().map(|thing| thing.to_string()).collect();
    texts.join(between)
}

/// Capitalises the first character if it is an ASCII letter.
#[must_use]
pub fn capitalised(text: &str) -> String {
    let mut text = text.to_owned();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// Truncates `text` to at most `max_chars` characters. A truncated text ends with `…`.
#[must_use]
pub fn shortened(text: &str, max_chars: usize) -> String {
    if text.chars().count() <= max_chars {
        return text.to_owned();
    }
    text.chars().take(max_chars.saturating_sub(1)).chain(['…']).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_ends_with_and() {
        assert_eq!([0, 1, 2, 3].map(|n| listed(1..=n)), ["", "1", "1 and 2", "1, 2 and 3"]);
        assert_eq!([2, 5].map(|n| listed_up_to(2, 1..=n)), ["1 and 2", "1, 2 and 3 more"]);
        assert_eq!(joined(1..=3, ","), "1,2,3");
    }

    #[test]
    fn only_a_long_text_is_cut() {
        assert_eq!(["match-7", "goal"].map(|text| shortened(text, 5)), ["matc…", "goal"]);
    }
}
