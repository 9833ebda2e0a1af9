//! Packs long links: `v1z;` followed by the deflated parts in URL-safe Base64.

use super::pasted::{decode_stream, encode_stream};

/// Maximum size of an unpacked link, in bytes. A few characters can unpack to a gigabyte.
pub(super) const MAX_BYTES: usize = 1 << 20;

pub(super) fn pack(plain: &str) -> String {
    // Higher levels hardly make such short texts smaller.
    format!(
        "v1z;{}",
        encode_stream(miniz_oxide::deflate::compress_to_vec(plain.as_bytes(), 6))
    )
}

pub(super) fn unpack(packed: &str) -> Result<String, String> {
    let bytes = decode_stream(packed, MAX_BYTES);
    let plain = miniz_oxide::inflate::decompress_to_vec_with_limit(&bytes, MAX_BYTES).map_err(|error| {
        if error.status == miniz_oxide::inflate::TINFLStatus::HasMoreOutput {
            format!("the packed link holds more than {MAX_BYTES} bytes")
        } else {
            DAMAGED.to_owned()
        }
    })?;
    String::from_utf8(plain).map_err(|_| DAMAGED.to_owned())
}

const DAMAGED: &str = "the link cannot be read: a character is missing or wrong";
