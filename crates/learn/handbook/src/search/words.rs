//! Splits a text into the words that the search compares, and stems them.

use rust_stemmers::{Algorithm, Stemmer};

/// Stop words, which say nothing about the subject of a query.
const STOP_WORDS: [&str; 31] = [
    "a", "an", "and", "are", "at", "can", "do", "does", "explain", "for", "happens", "how", "i", "if", "in", "is",
    "it", "kafka", "my", "of", "on", "or", "the", "to", "versus", "vs", "what", "when", "why", "with", "work",
];

/// Splits `text` into lower-case words. `min.insync.replicas` is three words.
pub(super) fn words(text: &str) -> impl Iterator<Item = String> {
    let parts = text.split(|letter: char| !letter.is_alphanumeric());
    parts.filter(|part| !part.is_empty()).map(str::to_lowercase)
}

/// Returns the English stem of `word`, so that `retry`, `retries` and `retried` match.
pub(super) fn stem(word: &str) -> String {
    // The stemmer keeps the plural of an abbreviation without a vowel, such as `dlqs`. `tls` and `sqs` are no plurals.
    if let Some(singular) = word.strip_suffix('s')
        && singular.len() >= 3
        && !singular.contains(['a', 'e', 'i', 'o', 'u', 'y'])
    {
        return singular.to_owned();
    }
    Stemmer::create(Algorithm::English).stem(word).into_owned()
}

/// Removes the stop words, unless there are no other words.
pub(super) fn without_stop_words(mut words: Vec<String>) -> Vec<String> {
    let is_stop_word = |word: &String| STOP_WORDS.contains(&word.as_str());
    if !words.iter().all(is_stop_word) {
        words.retain(|word| !is_stop_word(word));
    }
    words
}

/// Returns the lookup key of a name: its words joined and stemmed, so that `MirrorMaker` and `mirror maker` match.
pub(super) fn name_key(words: &[String]) -> String {
    stem(&words.concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_plural_of_an_abbreviation_has_the_same_stem() {
        let words = ["dlqs", "dlq", "acls", "isrs", "tls", "sqs"];
        assert_eq!(words.map(stem), ["dlq", "dlq", "acl", "isr", "tls", "sqs"]);
    }
}
