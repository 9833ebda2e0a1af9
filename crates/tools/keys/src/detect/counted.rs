//! Lines that have been counted: `sort | uniq -c`.

use super::start::Start;
use super::{console, skeleton};
use crate::distinct::distinct;
use crate::layout::Format;
use crate::pattern::Pattern;

/// A line that begins with a number.
struct Counted<'a> {
    /// The length of the number, with the spaces in front of it.
    width: usize,
    /// Whether there are spaces in front of the number.
    is_padded: bool,
    count: u64,
    rest: &'a str,
}

/// Detects the output of `uniq -c`, or keys followed by their counts in descending order. `None` if the file is
/// neither.
pub(super) fn format(start: &Start) -> Option<Format> {
    in_front(start).or_else(|| behind(start)).map(Format::Pattern)
}

/// Parses the lines; `None` if many of them fail. A few bad lines do not change the format, so that a refusal can name
/// them.
fn parsed_lines<'a, T>(start: &'a Start, parse: impl Fn(&'a str) -> Option<T>) -> Option<Vec<T>> {
    const MIN_PERCENT: usize = 80;
    let parsed: Vec<T> = start.lines().filter_map(parse).collect();
    (parsed.len() * 100 >= start.lines().count() * MIN_PERCENT).then_some(parsed)
}

/// Recognises lines with the count before the key, such as `  16 cart-1`.
fn in_front(start: &Start) -> Option<Pattern> {
    let lines = parsed_lines(start, |line| {
        let number = line.trim_start_matches(' ');
        let length = number.bytes().take_while(u8::is_ascii_digit).count();
        let (count, rest) = number.split_at(length);
        Some(Counted {
            width: line.len() - rest.len(),
            is_padded: number.len() < line.len(),
            count: count.parse().ok().filter(|count| *count > 0)?,
            rest: rest.strip_prefix(' ')?,
        })
    })?;

    // `uniq` aligns the numbers. A copied text may have lost the spaces of the first line, or of all lines. Without any
    // spaces, only the descending order of `sort -rn` shows that these are counts.
    let width = lines.last()?.width;
    let is_padded = lines.iter().any(|line| line.is_padded) && lines[1..].iter().all(|line| line.width == width);
    let counts: Vec<(u64, &str)> = lines.iter().map(|line| (line.count, line.rest)).collect();
    if !is_padded && !is_in_order(&counts) {
        return None;
    }

    // The counted lines may contain more than the key, such as `Partition:3`, a tab and the key. A skeleton is a line
    // with its JSON replaced by `{}`. In a pattern, `%c` is the count, `%k` the key, and `%s` or `%j` the value.
    let skeletons = lines
        .iter()
        .map(|line| skeleton::without_middle(&skeleton::skeleton(line.rest)));
    let skeletons: Vec<String> = skeletons.collect();
    let records: Vec<&str> = skeletons.iter().map(String::as_str).collect();
    let inside = console::pattern(&records, "\n").map_or_else(|| "%k".to_owned(), |pattern| pattern.to_string());
    // Values are not counted, so a single field is the key.
    let inside = if inside.contains("%k") {
        inside
    } else {
        inside.replace("%s", "%k").replace("%j", "%k")
    };
    Pattern::parse(&["%c ", &inside].concat()).ok()
}

/// Recognises lines with the count after the key, such as `cart-1 16`.
fn behind(start: &Start) -> Option<Pattern> {
    let counted = parsed_lines(start, |line| {
        let (key, count) = line.rsplit_once(' ')?;
        Some((count.parse().ok().filter(|count| *count > 0)?, key))
    })?;
    if !is_in_order(&counted) {
        return None;
    }
    Pattern::parse("%k %c").ok()
}

/// Returns whether these are distinct keys with their counts in descending order. (A tool that writes the partition in
/// front of a record writes partitions in another order.)
fn is_in_order(counts: &[(u64, &str)]) -> bool {
    let goes_down = counts.windows(2).all(|pair| pair[0].0 >= pair[1].0) && counts.first() > counts.last();
    let keys = distinct(counts.iter().map(|(_, key)| *key));
    counts.len() > 2 && goes_down && keys.len() == counts.len() && !keys.iter().any(|key| key.contains('{'))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(text: &str) -> Option<String> {
        format(&Start::from_bytes(text.as_bytes())).map(|format| match format {
            Format::Pattern(pattern) => pattern.to_string(),
            other => format!("{other:?}"),
        })
    }

    #[test]
    fn aligned_or_descending_numbers_are_counts() {
        for text in [
            "     16 cart-1\n      8 cart-2\n",
            "   4 New York\n  12 a\n",
            "16 cart-1\n      8 cart-2\n      8 cart-4\n",
            "16 cart-1\n8 cart-2\n8 cart-4\n",
            "      1 cart-1\n",
            "     16 1 x\n      1 2 x\n",
            "      2 a\n      1 b\n      1 a\n",
        ] {
            assert_eq!(of(text).as_deref(), Some("%c %k"), "{text}");
        }
        assert_eq!(
            of("      2 Partition:3\tcart-1\n      5 Partition:4\tcart-2\n").unwrap(),
            "%c Partition:%p\\t%k"
        );
    }

    #[test]
    fn counts_can_be_behind_the_keys() {
        assert_eq!(of("New York 16\na 8\nb 8\n").unwrap(), "%k %c");
        assert_eq!(of("user 1\nuser 2\nuser 3\n"), None);
    }

    #[test]
    fn other_numbers_are_not_counts() {
        for text in [
            "16 cart-1\n8 cart-2\n",
            "1 a\n2 b\n3 c\n",
            "3 a\n3 a\n3 a\n",
            "16\n8\n",
            "a 1\n",
            "",
            "2024 a\n7 b\n2025 c\n",
        ] {
            assert_eq!(of(text), None, "{text}");
        }
    }
}
