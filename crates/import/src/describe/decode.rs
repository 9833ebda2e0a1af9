//! Turns bytes into plain text, and undoes what terminals, shells and web pages do to it.

use partitura_keys::Charset;
use std::borrow::Cow;

const ESCAPE: char = '\u{1b}';

/// Decodes `bytes` into text with `\n` line breaks, plain spaces and no colour codes.
pub(super) fn text(bytes: &[u8]) -> Cow<'_, str> {
    let text = match Charset::from_start(bytes) {
        // Windows PowerShell writes the output of a command as UTF-16.
        Charset::Utf16Le => utf16(bytes, u16::from_le_bytes),
        Charset::Utf16Be => utf16(bytes, u16::from_be_bytes),
        // This check is much faster than the one that replaces bad bytes.
        Charset::Utf8 => str::from_utf8(bytes).map_or_else(|_| String::from_utf8_lossy(bytes), Cow::Borrowed),
    };
    let is_plain = text.is_ascii() && !text.contains('\r') && !text.contains(ESCAPE);
    if is_plain { text } else { plain(&text).into() }
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Cow<'static, str> {
    let units = bytes.as_chunks().0.iter().map(|pair| unit(*pair));
    char::decode_utf16(units)
        .map(|char| char.unwrap_or(char::REPLACEMENT_CHARACTER))
        .collect()
}

/// Normalises line breaks and spaces, and removes escape sequences and invisible characters.
fn plain(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut rest = text;
    // Copy plain ASCII as it is, up to the next carriage return, escape (0x1b) or non-ASCII character.
    while let Some(index) = rest.bytes().position(|byte| matches!(byte, b'\r' | 0x1b | 0x80..)) {
        plain.push_str(&rest[..index]);
        let mut chars = rest[index..].chars();
        let char = chars.next();
        rest = chars.as_str();
        match char {
            // `docker exec -t` adds a second carriage return.
            Some('\r') => {
                rest = rest.trim_start_matches('\r');
                rest = rest.strip_prefix('\n').unwrap_or(rest);
                plain.push('\n');
            }
            Some(ESCAPE) => rest = after_escape_sequence(rest),
            // A byte order mark and a zero-width space.
            Some('\u{feff}' | '\u{200b}') | None => {}
            Some(char) => plain.push(if char.is_whitespace() { ' ' } else { char }),
        }
    }
    plain + rest
}

/// Skips the rest of an escape sequence for a colour or a cursor move, such as `[1;32m` (ECMA-48).
fn after_escape_sequence(text: &str) -> &str {
    let Some(sequence) = text.strip_prefix('[') else {
        return text;
    };
    let end = sequence.trim_start_matches(|char| ('0'..='?').contains(&char));
    end.strip_prefix(|char| ('@'..='~').contains(&char)).unwrap_or(end)
}
