//! Finds the names in a sentence.

/// Splits a sentence into the names in it and the text around them. The flag marks a name, which has up to three words.
pub fn split_at_names(text: &str, is_name: impl Fn(&str) -> bool) -> Vec<(&str, bool)> {
    const MAX_WORDS: usize = 3;
    let name_at = |start: usize| {
        let rest = &text[start..];
        let word_ends = rest.match_indices(' ').map(|(end, _)| end).chain([rest.len()]);
        let phrases = word_ends.take(MAX_WORDS).map(|end| &rest[..end]);
        let candidates = phrases.flat_map(|phrase| [phrase.trim_end_matches([',', '.', ':', ';']), phrase]);
        candidates.filter(|name| !name.is_empty() && is_name(name)).last()
    };

    let mut parts = Vec::new();
    let mut done = 0;
    for start in [0]
        .into_iter()
        .chain(text.match_indices(' ').map(|(space, _)| space + 1))
    {
        if start >= done
            && let Some(name) = name_at(start)
        {
            parts.extend([(&text[done..start], false), (name, true)]);
            done = start + name.len();
        }
    }
    parts.push((&text[done..], false));
    parts.retain(|(part, _)| !part.is_empty());
    parts
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_whole_words_and_the_longest_one_wins() {
        let is_name = |name: &str| ["book", "New", "New York", "Zoë"].contains(&name);
        let parts = split_at_names("book books in New York, for Zoë", is_name);
        let expected = ["book", " books in ", "New York", ", for ", "Zoë"];
        assert_eq!(parts, expected.map(|part| (part, is_name(part))));
        assert_eq!(split_at_names("", is_name), []);
    }
}
