//! Packs a value into a string for a link: JSON, compressed with zlib, in URL-safe Base64. The zlib checksum detects
//! corruption.

use partitura_run::plan::link::{decode_stream, encode_stream};
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The maximum size of an unpacked value, in bytes.
const MAX_BYTES: usize = 500_000;

/// Encodes a value for a link: as JSON, compressed with zlib, in URL-safe Base64.
pub fn pack(value: &impl Serialize) -> String {
    let json = serde_json::to_vec(value).expect("invariant packs-as-json: each map has texts as keys");
    encode_stream(miniz_oxide::deflate::compress_to_vec_zlib(&json, 6))
}

/// Decodes the packed value at the start of `text`, or returns `None` if it is corrupt. Line breaks and quote marks
/// (`>`) from a mail program are ignored. Any text may follow, because a zlib stream marks its own end.
#[must_use]
pub fn unpack<T: DeserializeOwned>(text: &str) -> Option<T> {
    unpack_within(text, MAX_BYTES)
}

/// Like [`unpack`], for a value that is too large for a link.
#[must_use]
pub fn unpack_within<T: DeserializeOwned>(text: &str, max_bytes: usize) -> Option<T> {
    serde_json::from_str(&json_in(text, max_bytes)?).ok()
}

fn json_in(text: &str, max_bytes: usize) -> Option<String> {
    let bytes = decode_stream(text, max_bytes);
    String::from_utf8(miniz_oxide::inflate::decompress_to_vec_zlib_with_limit(&bytes, max_bytes).ok()?).ok()
}
