//! Tests that no item is named with a word that the project has replaced with the field's term.

use crate::source;

/// Each retired word, with the term to use.
const RETIRED: [(&str, &str); 7] = [
    ("doctor", "corrupt"),
    ("fate", "outcome"),
    ("habit", "quirk"),
    ("sign_in", "authenticate"),
    ("speaker", "authoritative replica"),
    ("trouble", "symptom, or fault"),
    ("tryout", "preset"),
];

const KEYWORDS: [&str; 7] = ["const", "enum", "fn", "mod", "static", "struct", "trait"];

/// The names of the items that some code declares.
fn declared_names(code: &str) -> Vec<&str> {
    let tokens: Vec<&str> = code.split_whitespace().collect();
    let declarations = tokens.windows(2).filter(|pair| KEYWORDS.contains(&pair[0]));
    let is_end = |letter: char| !letter.is_alphanumeric() && letter != '_';
    declarations.filter_map(|pair| pair[1].split(is_end).next()).collect()
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    let mut follows_lowercase = false;
    for letter in name.chars() {
        if follows_lowercase && letter.is_uppercase() {
            snake.push('_');
        }
        follows_lowercase = letter.is_lowercase();
        snake.push(letter.to_ascii_lowercase());
    }
    snake
}

/// Returns the term to use if `name` contains a retired word.
fn replacement(name: &str) -> Option<&'static str> {
    if name.starts_with("MOST_") || name.starts_with("LEAST_") {
        return Some("MAX_ or MIN_");
    }
    let words = format!("_{}_", snake_case(name));
    let has = |word: &str| words.contains(&format!("_{word}_")) || words.contains(&format!("_{word}s_"));
    let retired = RETIRED.into_iter().find(|(word, _)| has(word));
    retired.map(|(_, term)| term)
}

#[test]
fn a_retired_word_is_found_in_any_case() {
    let names = declared_names("pub struct RecordFate; const MOST_ROWS: u8 = 1; fn sign_in() {} fn reassign_in() {}");
    let terms: Vec<_> = names.into_iter().filter_map(replacement).collect();
    assert_eq!(terms, ["outcome", "MAX_ or MIN_", "authenticate"]);
}

#[test]
fn no_name_has_a_retired_word() {
    let mut found = Vec::new();
    for source in source::all().unwrap() {
        if source.path.ends_with("retired_words.rs") {
            continue;
        }
        for name in declared_names(&source.code()) {
            found.extend(replacement(name).map(|term| format!("{}: {name}, use {term}", source.path)));
        }
    }
    assert_eq!(found, Vec::<String>::new());
}
