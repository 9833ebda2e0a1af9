//! Links as chats and mails pass them on: wrapped, quoted, or with the end of a sentence behind them.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use percent_encoding::percent_decode_str;

/// What a wrapped link has gained, as it is typed and as a browser escapes it.
const BREAKS: [&str; 8] = [" ", "\t", "\r", "\n", "%20", "%09", "%0D", "%0A"];

/// Writes a compressed stream in URL-safe Base64. The text ends in a letter or a digit, because a chat would not count a
/// final `-` or `_` as part of the link.
#[must_use]
pub fn encode_stream(mut stream: Vec<u8>) -> String {
    // The stream marks its own end, so a reader ignores one more byte.
    if stream.len().is_multiple_of(3) && stream.last().is_some_and(|last| last & 0x3f >= 62) {
        stream.push(0);
    }
    BASE64_URL_SAFE_NO_PAD.encode(stream)
}

/// Reads the URL-safe Base64 at the start of `text`, up to `max_letters` of it. Spaces, line breaks and quote marks (`>`)
/// are ignored. Any text may follow, so the result can be longer than the stream.
#[must_use]
pub fn decode_stream(text: &str, max_letters: usize) -> Vec<u8> {
    let letters = percent_decode_str(text).filter(|byte| !byte.is_ascii_whitespace() && *byte != b'>');
    let mut letters: Vec<u8> = letters
        .take_while(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte))
        .take(max_letters)
        .collect();
    // Fill the last group of four, so that any length decodes. What that adds is then cut off again.
    let whole_bytes = letters.len() * 3 / 4;
    letters.resize(letters.len().next_multiple_of(4), b'A');
    let mut bytes = BASE64_URL_SAFE_NO_PAD
        .decode(letters)
        .expect("invariant letters-are-base64: whole groups of the alphabet");
    bytes.truncate(whole_bytes);
    bytes
}

/// Returns a fragment without its `#`, and without what a chat has added where that is certain: a full stop or a comma at
/// its end, and breaks in its names and in the values that choose its lesson.
#[must_use]
pub fn cleaned(fragment: &str) -> String {
    let fragment = fragment.trim().trim_end_matches(['.', ',']);
    let fragment = fragment.strip_prefix('#').unwrap_or(fragment);
    let cleaned_part = |part: &str| {
        let Some((name, value)) = part.split_once('=') else {
            return without_breaks(part);
        };
        let name = without_breaks(name);
        match &*name {
            "scenario" | "revision" | "step" => format!("{name}={}", without_breaks(value)),
            _ => format!("{name}={value}"),
        }
    };
    Vec::from_iter(fragment.split(';').map(cleaned_part)).join(";")
}

/// Removes all spaces and line breaks. A value can have some of its own, so that is only for one that cannot be read.
pub(super) fn without_breaks(text: &str) -> String {
    BREAKS.iter().fold(text.to_owned(), |text, gap| text.replace(gap, ""))
}
