//! Encodings for keys that are not text. A key in a file or on a command line becomes the bytes that are hashed.

use base64::Engine as _;
use base64::prelude::{BASE64_STANDARD_NO_PAD, BASE64_URL_SAFE_NO_PAD};
use std::borrow::Cow;
use uuid::Uuid;

/// The encoding of a key's bytes as text.
///
/// A partitioner sees only bytes, so the number 42 and the text `42` go to different partitions.
#[derive(Clone, Copy, Debug, Default, Eq, Hash, PartialEq)]
pub enum KeyEncoding {
    /// The text itself, in UTF-8: `StringSerializer`, and `UUIDSerializer`, which writes the UUID as text.
    #[default]
    Text,
    /// Two hexadecimal digits per byte. A prefix `0x`, and spaces or colons between the bytes, are allowed.
    Hex,
    /// Base64, in the standard or the URL-safe alphabet, with or without `=` at the end.
    Base64,
    /// An integer as 4 big-endian bytes: `IntegerSerializer`.
    Int,
    /// An integer as 8 big-endian bytes: `LongSerializer`.
    Long,
    /// A UUID as 16 bytes, as most languages other than Java send it.
    Uuid,
    /// Text with escapes for bytes that are not text: `\x00\x00\x00\x00\x2acart-1`, also `\0` and `\u0000`.
    Escaped,
}

impl KeyEncoding {
    /// All encodings, in the order of the selection list.
    pub const ALL: [Self; 7] = [
        Self::Text,
        Self::Hex,
        Self::Base64,
        Self::Int,
        Self::Long,
        Self::Uuid,
        Self::Escaped,
    ];

    /// The name on the command line and in links.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Text => "text",
            Self::Hex => "hex",
            Self::Base64 => "base64",
            Self::Int => "int",
            Self::Long => "long",
            Self::Uuid => "uuid",
            Self::Escaped => "escaped",
        }
    }

    /// Returns the encoding with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|encoding| encoding.name() == name)
    }

    /// Decodes the bytes of a key.
    ///
    /// # Errors
    /// Returns a sentence about the invalid text, such as `"x1" is not a whole number`.
    pub fn bytes(self, written: &str) -> Result<Cow<'_, [u8]>, String> {
        let trimmed = written.trim();
        let bytes = match self {
            Self::Text => return Ok(Cow::Borrowed(written.as_bytes())),
            Self::Hex => hex(trimmed),
            Self::Base64 => base64(trimmed),
            Self::Int => trimmed.parse().ok().map(|number: i32| number.to_be_bytes().to_vec()),
            Self::Long => trimmed.parse().ok().map(|number: i64| number.to_be_bytes().to_vec()),
            Self::Uuid => Uuid::try_parse(trimmed).ok().map(|uuid| uuid.as_bytes().to_vec()),
            Self::Escaped => unescape(written),
        };
        bytes
            .map(Cow::Owned)
            .ok_or_else(|| format!("{written:?} is {}", self.refusal()))
    }

    fn refusal(self) -> &'static str {
        match self {
            Self::Text => "not text",
            Self::Hex => "not hexadecimal: write two digits per byte, such as 0000002a",
            Self::Base64 => "not Base64, such as AAAAKg==",
            Self::Int => "not a whole number from -2147483648 to 2147483647",
            Self::Long => "not a whole number from -9223372036854775808 to 9223372036854775807",
            Self::Uuid => "not a UUID, such as 3f2504e0-4f89-11d3-9a0c-0305e82c3301",
            Self::Escaped => "not text with escapes such as \\x00 and \\n",
        }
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
        encoding.bytes(text).unwrap().into_owned()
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
            let message = encoding.bytes(text).unwrap_err();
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

    #[test]
    fn each_encoding_is_found_by_its_name() {
        for encoding in KeyEncoding::ALL {
            assert_eq!(KeyEncoding::named(encoding.name()), Some(encoding));
        }
        assert_eq!(KeyEncoding::named("avro"), None);
    }
}
