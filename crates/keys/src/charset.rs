//! The character encoding of a file.

/// The text encodings that an import can read.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum Charset {
    /// UTF-8, and with it ASCII.
    #[default]
    Utf8,
    /// UTF-16, little-endian. Windows PowerShell 5.1 writes it for `>`, and spreadsheets call it "Unicode text".
    Utf16Le,
    /// UTF-16, big-endian.
    Utf16Be,
}

/// The number of bytes to check in a file without a byte order mark.
const LOOKED_AT: usize = 4096;

impl Charset {
    /// Detects the encoding from the start of a file. A byte order mark decides. Without one, UTF-16 shows in the zero
    /// byte of each ASCII character.
    #[must_use]
    pub fn from_start(start: &[u8]) -> Self {
        match start {
            [0xff, 0xfe, ..] => Self::Utf16Le,
            [0xfe, 0xff, ..] => Self::Utf16Be,
            _ => Self::by_zeros(&start[..start.len().min(LOOKED_AT)]),
        }
    }

    fn by_zeros(start: &[u8]) -> Self {
        let (pairs, _) = start.as_chunks::<2>();
        let zeros = |half: usize| pairs.iter().filter(|pair| pair[half] == 0).count();
        match (zeros(0), zeros(1)) {
            (0, low) if 2 * low > pairs.len() => Self::Utf16Le,
            (high, 0) if 2 * high > pairs.len() => Self::Utf16Be,
            _ => Self::Utf8,
        }
    }

    /// Converts the start of a file to UTF-8.
    pub(crate) fn decode(self, start: &[u8]) -> Vec<u8> {
        let mut text = Vec::with_capacity(start.len());
        Decoder::new(self).push(start, &mut text);
        text
    }
}

/// Returns whether the start of a file looks like text. Binary keys are allowed if most of the rest is text. Pictures,
/// archives and Parquet files are not text.
pub(crate) fn is_text(start: &[u8]) -> bool {
    let text = Charset::from_start(start).decode(start);
    let binary_bytes: usize = text
        .utf8_chunks()
        .map(|chunk| {
            let controls = chunk
                .valid()
                .bytes()
                .filter(|byte| byte.is_ascii_control() && !b"\t\n\r".contains(byte));
            controls.count() + chunk.invalid().len()
        })
        .sum();
    8 * binary_bytes <= text.len()
}

/// Converts a file to UTF-8, in chunks of any size.
#[derive(Debug)]
pub(crate) struct Decoder {
    charset: Charset,
    /// The first byte of a two-byte unit whose second byte is in the next chunk.
    half: Option<u8>,
    /// The first half of a surrogate pair.
    first: Option<u16>,
}

impl Decoder {
    pub(crate) fn new(charset: Charset) -> Self {
        Self {
            charset,
            half: None,
            first: None,
        }
    }

    /// Appends the next bytes as UTF-8. An invalid character becomes an invalid byte, so that its row counts as bad.
    pub(crate) fn push(&mut self, bytes: &[u8], text: &mut Vec<u8>) {
        if self.charset == Charset::Utf8 {
            text.extend_from_slice(bytes);
            return;
        }
        // A UTF-16 code unit has two bytes. The first waits in `half`, because the second may be in the next chunk.
        for byte in bytes {
            let Some(half) = self.half.take() else {
                self.half = Some(*byte);
                continue;
            };
            let unit = match self.charset {
                Charset::Utf16Be => u16::from_be_bytes([half, *byte]),
                _ => u16::from_le_bytes([half, *byte]),
            };
            self.unit(unit, text);
        }
    }

    /// Ends the file. An incomplete character becomes an invalid byte.
    pub(crate) fn finish(&mut self, text: &mut Vec<u8>) {
        if self.half.take().is_some() || self.first.take().is_some() {
            text.push(NO_TEXT);
        }
    }

    /// Appends one UTF-16 code unit. A high surrogate (from 0xd800) waits for its low surrogate (from 0xdc00).
    fn unit(&mut self, unit: u16, text: &mut Vec<u8>) {
        let code = match (self.first.take(), unit) {
            // Each half of a surrogate pair holds ten bits of a code point from U+10000 on.
            (Some(high), 0xdc00..0xe000) => 0x1_0000 + ((u32::from(high) & 0x3ff) << 10 | u32::from(unit) & 0x3ff),
            (unpaired_high, _) => {
                // A high surrogate without its low one is invalid.
                if unpaired_high.is_some() {
                    text.push(NO_TEXT);
                }
                if (0xd800..0xdc00).contains(&unit) {
                    self.first = Some(unit);
                    return;
                }
                u32::from(unit)
            }
        };
        match char::from_u32(code) {
            Some(char) => text.extend_from_slice(char.encode_utf8(&mut [0; 4]).as_bytes()),
            None => text.push(NO_TEXT),
        }
    }
}

/// A byte that never occurs in UTF-8. It stands for an invalid character.
const NO_TEXT: u8 = 0xff;

#[cfg(test)]
mod tests {
    use super::*;

    fn utf16(text: &str, to: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(to).collect()
    }

    #[test]
    fn the_charset_is_detected_by_byte_order_mark_or_zeros() {
        assert_eq!(Charset::from_start(b"\xff\xfea\0"), Charset::Utf16Le);
        assert_eq!(Charset::from_start(b"\xfe\xff\0a"), Charset::Utf16Be);
        assert_eq!(Charset::from_start(b"\xef\xbb\xbfa"), Charset::Utf8);
        let text = "cart-1\r\nÄpfel\r\n";
        assert_eq!(Charset::from_start(&utf16(text, u16::to_le_bytes)), Charset::Utf16Le);
        assert_eq!(Charset::from_start(&utf16(text, u16::to_be_bytes)), Charset::Utf16Be);
        for bytes in [
            &b""[..],
            b"a",
            b"cart-1\n",
            b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR",
            b"\0\0\0\x2a\tx\n",
        ] {
            assert_eq!(Charset::from_start(bytes), Charset::Utf8, "{bytes:?}");
        }
    }

    #[test]
    fn text_with_binary_keys_is_text_and_a_picture_is_not() {
        assert!(is_text(b"") && is_text(b"cart-1\n") && is_text(&utf16("cart-1\n", u16::to_le_bytes)));
        assert!(is_text(
            b"\0\0\0\x01\x86\xa1\x0ccart-1\t{\"total\":1,\"items\":[\"x, y\",\"z\"],\"ok\":true}\n"
        ));
        assert!(!is_text(b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR"));
        assert!(!is_text(b"PAR1\x15\x04\x15\x60\x15\x4c\0\0\xff"));
    }

    #[test]
    fn chunk_size_does_not_change_the_decoded_text() {
        let text = "\u{feff}cart-1 🛒 日本\n";
        for (charset, to) in [
            (Charset::Utf16Le, u16::to_le_bytes as fn(u16) -> [u8; 2]),
            (Charset::Utf16Be, u16::to_be_bytes),
        ] {
            let bytes = utf16(text, to);
            for size in 1..7 {
                let mut decoder = Decoder::new(charset);
                let mut decoded = Vec::new();
                for chunk in bytes.chunks(size) {
                    decoder.push(chunk, &mut decoded);
                }
                decoder.finish(&mut decoded);
                assert_eq!(std::str::from_utf8(&decoded), Ok(text));
            }
        }
    }

    #[test]
    fn half_a_character_becomes_one_invalid_byte() {
        let units: [u16; 5] = [0xd83d, 0x61, 0xdc00, 0xd83d, 0x0a];
        let bytes: Vec<u8> = units.into_iter().flat_map(u16::to_le_bytes).chain([7]).collect();
        let mut decoder = Decoder::new(Charset::Utf16Le);
        let mut text = Vec::new();
        decoder.push(&bytes, &mut text);
        decoder.finish(&mut text);
        assert_eq!(text, b"\xffa\xff\xff\n\xff");
    }
}
