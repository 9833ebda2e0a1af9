//! Cuts a text into the words that the search compares.

use rust_stemmers::{Algorithm, Stemmer};

/// Words of a question that say nothing about its subject.
const FILLERS: [&str; 31] = [
    "a", "an", "and", "are", "at", "can", "do", "does", "explain", "for", "happens", "how", "i", "if", "in", "is",
    "it", "kafka", "my", "of", "on", "or", "the", "to", "versus", "vs", "what", "when", "why", "with", "work",
];

/// In lower case. `min.insync.replicas` is three words.
pub(super) fn words(text: &str) -> impl Iterator<Item = String> {
    let parts = text.split(|letter: char| !letter.is_alphanumeric());
    parts.filter(|part| !part.is_empty()).map(str::to_lowercase)
}

/// What `retry`, `retries` and `retried` have in common.
pub(super) fn stem(word: &str) -> String {
    Stemmer::create(Algorithm::English).stem(word).into_owned()
}

/// Without the fillers, unless there is nothing else.
pub(super) fn without_fillers(mut words: Vec<String>) -> Vec<String> {
    let is_filler = |word: &String| FILLERS.contains(&word.as_str());
    if !words.iter().all(is_filler) {
        words.retain(|word| !is_filler(word));
    }
    words
}

/// What `MirrorMaker` and `mirror maker` have in common.
pub(super) fn name_key(words: &[String]) -> String {
    stem(&words.concat())
}
