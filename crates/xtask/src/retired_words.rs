//! Tests that no item is named with a word that the project has replaced with the field's term, and that no doc
//! comment begins with a pronoun.

use crate::source;

/// Each retired word, with the term to use.
const RETIRED: [(&str, &str); 9] = [
    ("ailment", "problem"),
    ("cure", "remedy"),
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

/// Returns the numbers of the lines where a doc comment begins with a pronoun. Rustdoc shows such a comment without the
/// item above it, to which the pronoun refers.
fn comments_without_subject(text: &str) -> Vec<usize> {
    const PRONOUNS: [&str; 8] = ["It", "Its", "Of", "That", "Their", "These", "They", "Those"];
    let mut found = Vec::new();
    let mut is_in_comment = false;
    for (number, line) in (1..).zip(text.lines()) {
        let comment = line.trim_start().strip_prefix("///");
        let first_word = comment.and_then(|comment| comment.trim_start().split([' ', ',', '.']).next());
        if !is_in_comment && first_word.is_some_and(|word| PRONOUNS.contains(&word)) {
            found.push(number);
        }
        is_in_comment = comment.is_some();
    }
    found
}

#[test]
fn only_the_first_line_of_a_comment_needs_a_subject() {
    let text = "/// The leader.\n/// It appends.\nleader: u8,\n/// That of the follower.\nepoch: u8,\n/// Items.";
    assert_eq!(comments_without_subject(text), [4]);
}

#[test]
fn no_doc_comment_begins_with_a_pronoun() {
    let mut found = Vec::new();
    for source in source::all().unwrap() {
        let lines = comments_without_subject(&source.text);
        found.extend(lines.into_iter().map(|line| format!("{}:{line}", source.path)));
    }
    assert_eq!(found, Vec::<String>::new());
}
