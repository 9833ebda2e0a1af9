//! Decodes keys that are not text. A key in a file or on a command line becomes the bytes that are hashed.

use base64::Engine as _;
use base64::prelude::{BASE64_STANDARD_NO_PAD, BASE64_URL_SAFE_NO_PAD};
use partitura_engine::base::KeyEncoding;
use std::borrow::Cow;
use uuid::Uuid;

/// Decodes the bytes of a key.
///
/// # Errors
/// Returns a sentence about the invalid text, such as `"x1" is not a whole number`.
pub fn decode_key(encoding: KeyEncoding, written: &str) -> Result<Cow<'_, [u8]>, String> {
    let trimmed = written.trim();
    let bytes = match encoding {
        KeyEncoding::Text => return Ok(Cow::Borrowed(written.as_bytes())),
        KeyEncoding::Hex => hex(trimmed),
        KeyEncoding::Base64 => base64(trimmed),
        KeyEncoding::Int => trimmed.parse().ok().map(|number: i32| number.to_be_bytes().to_vec()),
        KeyEncoding::Long => trimmed.parse().ok().map(|number: i64| number.to_be_bytes().to_vec()),
        KeyEncoding::Uuid => Uuid::try_parse(trimmed).ok().map(|uuid| uuid.as_bytes().to_vec()),
        KeyEncoding::Escaped => unescape(written),
    };
    bytes
        .map(Cow::Owned)
        .ok_or_else(|| format!("{written:?} is {}", refusal(encoding)))
}

fn refusal(encoding: KeyEncoding) -> &'static str {
    match encoding {
        KeyEncoding::Text => "not text",
        KeyEncoding::Hex => "not hexadecimal: write two digits per byte, such as 0000002a",
        KeyEncoding::Base64 => "not Base64, such as AAAAKg==",
        KeyEncoding::Int => "not a whole number from -2147483648 to 2147483647",
        KeyEncoding::Long => "not a whole number from -9223372036854775808 to 9223372036854775807",
        KeyEncoding::Uuid => "not a UUID, such as 3f2504e0-4f89-11d3-9a0c-0305e82c3301",
        KeyEncoding::Escaped => "not text with escapes such as \\x00 and \\n",
    }
}

fn hex(text: &str) -> Option<Vec<u8>> {
    let digits = text.strip_prefix("0x").or(text.strip_prefix("0X")).unwrap_or(text);
    let digits = digits.chars().filter(|char| !matches!(char, ' ' | ':'));
    let digits: Vec<u8> = digits
        .map(|char| Some(char.to_digit(16)? as u8))
        .collect::<Option<_>>()?;
    let (bytes, rest) = digits.as_chunks();
    rest.is_empty()
        .then(|| bytes.iter().map(|[high, low]| high << 4 | low).collect())
}

fn base64(text: &str) -> Option<Vec<u8>> {
    let text = text.trim_end_matches('=');
    let alphabet = if text.contains(['-', '_']) {
        BASE64_URL_SAFE_NO_PAD
    } else {
        BASE64_STANDARD_NO_PAD
    };
    alphabet.decode(text).ok()
}

/// Decodes a text with escapes. Python's `b'…'` around the text is ignored.
fn unescape(text: &str) -> Option<Vec<u8>> {
    let inside = |quote: char| text.strip_prefix('b')?.strip_prefix(quote)?.strip_suffix(quote);
    let mut rest = inside('\'').or(inside('"')).unwrap_or(text);
    let mut bytes = Vec::with_capacity(rest.len());
    while let Some(start) = rest.find('\\') {
        bytes.extend_from_slice(&rest.as_bytes()[..start]);
        let kind = *rest.as_bytes().get(start + 1)?;
        rest = rest.get(start + 2..)?;
        let mut number = |digits: usize| {
            let (number, after) = rest.split_at_checked(digits)?;
            rest = after;
            let is_hex = number.bytes().all(|digit| digit.is_ascii_hexdigit());
            // `from_str_radix` alone would accept a plus sign.
            if is_hex {
                u32::from_str_radix(number, 16).ok()
            } else {
                None
            }
        };
        match kind {
            b'x' => bytes.push(number(2)? as u8),
            b'u' => bytes.extend_from_slice(char::from_u32(number(4)?)?.encode_utf8(&mut [0; 4]).as_bytes()),
            b'0' => bytes.push(0),
            b'n' => bytes.push(b'\n'),
            b'r' => bytes.push(b'\r'),
            b't' => bytes.push(b'\t'),
            b'\\' | b'"' | b'\'' => bytes.push(kind),
            _ => return None,
        }
    }
    bytes.extend_from_slice(rest.as_bytes());
    Some(bytes)
}

/// Encodes bytes as text, so that [`KeyEncoding::Escaped`] decodes the same bytes.
pub(crate) fn escape(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        for char in chunk.valid().chars() {
            match char {
                '\\' => text.push_str("\\\\"),
                char if char.is_control() => char
                    .encode_utf8(&mut [0; 4])
                    .bytes()
                    .for_each(|byte| push_byte(&mut text, byte)),
                char => text.push(char),
            }
        }
        chunk.invalid().iter().for_each(|byte| push_byte(&mut text, *byte));
    }
    text
}

fn push_byte(text: &mut String, byte: u8) {
    text.push_str(&format!("\\x{byte:02x}"));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(encoding: KeyEncoding, text: &str) -> Vec<u8> {
        decode_key(encoding, text).unwrap().into_owned()
    }

    #[test]
    fn numbers_have_the_bytes_of_javas_serializers() {
        assert_eq!(bytes(KeyEncoding::Int, "42"), [0, 0, 0, 42]);
        assert_eq!(bytes(KeyEncoding::Int, "-1"), [255; 4]);
        assert_eq!(bytes(KeyEncoding::Long, " 42 "), [0, 0, 0, 0, 0, 0, 0, 42]);
        assert_eq!(bytes(KeyEncoding::Text, " 42 "), b" 42 ");
    }

    #[test]
    fn common_ways_to_write_bytes_are_read() {
        for text in ["0000002a", "0x0000002A", "00 00 00 2a", "00:00:00:2a"] {
            assert_eq!(bytes(KeyEncoding::Hex, text), [0, 0, 0, 42], "{text}");
        }
        for text in ["+/8=", "+/8", "-_8"] {
            assert_eq!(bytes(KeyEncoding::Base64, text), [0xfb, 0xff], "{text}");
        }
        for text in [
            "3F2504E0-4F89-11D3-9A0C-0305E82C3301",
            "3f2504e04f8911d39a0c0305e82c3301",
        ] {
            assert_eq!(bytes(KeyEncoding::Uuid, text)[..4], [0x3f, 0x25, 0x04, 0xe0], "{text}");
        }
    }

    #[test]
    fn an_error_contains_the_invalid_text() {
        for (encoding, text) in [
            (KeyEncoding::Hex, "2a0"),
            (KeyEncoding::Base64, "a"),
            (KeyEncoding::Int, "2147483648"),
            (KeyEncoding::Long, "1.5"),
            (KeyEncoding::Uuid, "user-1"),
            (KeyEncoding::Escaped, "\\q"),
            (KeyEncoding::Escaped, "\\x0"),
            (KeyEncoding::Escaped, "\\"),
        ] {
            let message = decode_key(encoding, text).unwrap_err();
            assert!(message.contains(&format!("{text:?}")), "{message}");
        }
    }

    #[test]
    fn escaped_bytes_are_decoded_to_the_same_bytes() {
        let key = b"\0\0\0\x01\x86\xa1\x0ccart-1";
        for text in [
            r"\x00\x00\x00\x01\x86\xa1\x0ccart-1",
            r"\0\0\0\x01\x86\xA1\x0ccart-1",
            r"b'\x00\x00\x00\x01\x86\xa1\x0ccart-1'",
        ] {
            assert_eq!(bytes(KeyEncoding::Escaped, text), key, "{text}");
        }
        assert_eq!(bytes(KeyEncoding::Escaped, r"\u0000\u00e4\\n"), "\0ä\\n".as_bytes());
        for key in [&key[..], b"", b"a\\x00", "日\u{85}\n".as_bytes(), b"\xff\xfe"] {
            assert_eq!(bytes(KeyEncoding::Escaped, &escape(key)), key, "{key:?}");
        }
    }
}
