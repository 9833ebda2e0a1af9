//! Undoes what terminals, shells and web pages do to a text.

use anstream::adapter::strip_str;

/// Returns `text` with `\n` line breaks, plain spaces and no colour codes.
pub(super) fn plain(text: String) -> String {
    if text.is_ascii() && !text.contains('\r') && !text.contains('\u{1b}') {
        return text;
    }
    // `docker exec -t` adds a second carriage return.
    let text = text.replace("\r\r\n", "\n").replace("\r\n", "\n");
    let plain = |char: char| match char {
        '\r' | '\n' => Some('\n'),
        // A byte order mark and a zero-width space.
        '\u{feff}' | '\u{200b}' => None,
        _ if char.is_whitespace() => Some(' '),
        _ => Some(char),
    };
    strip_str(&text).flat_map(str::chars).filter_map(plain).collect()
}
