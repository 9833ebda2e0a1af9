//! A value as one word for a link: JSON, in zlib, in URL-safe Base64. The checksum of zlib finds a damage.

use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The most bytes that are unpacked.
const MAX_BYTES: usize = 500_000;

/// Packs a value.
pub fn pack(value: &impl Serialize) -> String {
    let json = serde_json::to_vec(value).expect("invariant packs-as-json: no packed type has a map");
    BASE64_URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec_zlib(&json, 6))
}

/// Reads the value at the start of a text; `None` if it is damaged. A mail program may have broken it into lines, and
/// quoted them. Any text may follow, because zlib knows its own end.
#[must_use]
pub fn unpack<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_str(&json_in(text)?).ok()
}

fn json_in(text: &str) -> Option<String> {
    let letters = text.bytes().filter(|byte| !byte.is_ascii_whitespace() && *byte != b'>');
    let mut letters: Vec<u8> = letters
        .take_while(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(byte))
        .take(MAX_BYTES)
        .collect();
    letters.resize(letters.len().next_multiple_of(4), b'A');
    let bytes = BASE64_URL_SAFE_NO_PAD.decode(letters).ok()?;
    String::from_utf8(miniz_oxide::inflate::decompress_to_vec_zlib_with_limit(&bytes, MAX_BYTES).ok()?).ok()
}
