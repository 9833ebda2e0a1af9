//! Keeps the comments of a part that is removed. `toml_edit` would remove them with it.

use toml_edit::DocumentMut;
use toml_parser::Source;
use toml_parser::lexer::TokenKind;

/// The comments of a TOML text, each with its `#`.
pub(super) fn in_text(text: &str) -> Vec<&str> {
    let tokens = Source::new(text)
        .lex()
        .filter(|token| token.kind() == TokenKind::Comment);
    tokens
        .map(|token| &text[token.span().start()..token.span().end()])
        .collect()
}

/// Makes a change. Comments that it removes are put back, above the first line that has changed.
pub(super) fn keep(document: &mut DocumentMut, change: impl FnOnce(&mut DocumentMut)) {
    let before = document.to_string();
    change(document);
    let mut after = document.to_string();
    let mut lost = in_text(&before);
    for kept in in_text(&after) {
        if let Some(index) = lost.iter().position(|comment| *comment == kept) {
            lost.remove(index);
        }
    }
    if lost.is_empty() {
        return;
    }
    let same_bytes = before.bytes().zip(after.bytes()).take_while(|(a, b)| a == b).count();
    // The blank line shows that the restored comments are not about what follows.
    after.insert_str(line_start(&after, same_bytes), &format!("{}\n\n", lost.join("\n")));
    if let Ok(with_comments) = after.parse() {
        *document = with_comments;
    }
}

/// Returns the start of the line that contains `byte`, ignoring line breaks inside strings. Directly below a
/// `[[header]]`, returns the start of the header: if a table was removed, the next one may have the same header, so the
/// texts first differ in the line below it.
fn line_start(text: &str, byte: usize) -> usize {
    let line_ends = Source::new(text)
        .lex()
        .filter(|token| token.kind() == TokenKind::Newline);
    let starts = line_ends.map(|token| token.span().end());
    let mut previous_start = 0;
    let mut start = 0;
    for next in starts.take_while(|next| *next <= byte) {
        previous_start = start;
        start = next;
    }
    if text[previous_start..].starts_with("[[") {
        previous_start
    } else {
        start
    }
}
