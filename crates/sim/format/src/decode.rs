//! Turns the bytes of a user's file into text, for every reader.
//!
//! A byte order mark decides, and a file without one is UTF-8. The standard library converts UTF-16. `encoding_rs` would
//! add its tables of legacy encodings to the page: 126 KB, gzipped.

/// The encoding of a file.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub enum Charset {
    /// UTF-8, and with it ASCII.
    #[default]
    Utf8,
    /// Windows PowerShell 5.1 writes it for `>`, and spreadsheets call it "Unicode text".
    Utf16Le,
    /// UTF-16, big-endian.
    Utf16Be,
}

const BYTE_ORDER_MARKS: [(&[u8], Charset); 3] = [
    (b"\xef\xbb\xbf", Charset::Utf8),
    (b"\xff\xfe", Charset::Utf16Le),
    (b"\xfe\xff", Charset::Utf16Be),
];

/// Converts a file to UTF-8, in chunks of any size. Invalid UTF-8 stays as it is, because Kafka's keys can be any bytes.
#[derive(Debug, Default)]
pub struct Decoder {
    /// `None` while the bytes so far may be the start of a byte order mark.
    charset: Option<Charset>,
    /// The start of a byte order mark or of a character, whose rest is in the next chunk.
    pending: Vec<u8>,
}

impl Decoder {
    /// The encoding of the bytes so far.
    #[must_use]
    pub fn charset(&self) -> Charset {
        self.charset.unwrap_or_default()
    }

    /// Appends the next chunk to `text`, without a byte order mark. `is_last` says that the file ends with it.
    pub fn push(&mut self, chunk: &[u8], is_last: bool, text: &mut Vec<u8>) {
        self.pending.extend_from_slice(chunk);
        if self.charset.is_none() {
            let mut marks = BYTE_ORDER_MARKS.into_iter();
            if let Some((mark, charset)) = marks.clone().find(|(mark, _)| self.pending.starts_with(mark)) {
                self.pending.drain(..mark.len());
                self.charset = Some(charset);
            } else if !is_last && marks.any(|(mark, _)| mark.starts_with(&self.pending)) {
                return;
            }
        }

        let (convert, high_byte): (fn(&[u8]) -> String, usize) = match self.charset.get_or_insert_default() {
            Charset::Utf8 => return text.append(&mut self.pending),
            Charset::Utf16Le => (String::from_utf16le_lossy, 1),
            Charset::Utf16Be => (String::from_utf16be_lossy, 0),
        };
        let (units, _) = self.pending.as_chunks::<2>();
        let ends_inside_pair = units.last().is_some_and(|unit| (0xd8..0xdc).contains(&unit[high_byte]));
        let complete = if is_last {
            self.pending.len()
        } else {
            2 * (units.len() - usize::from(ends_inside_pair))
        };
        text.extend_from_slice(convert(&self.pending[..complete]).as_bytes());
        self.pending.drain(..complete);
    }
}

/// Converts a whole file to UTF-8, as a [`Decoder`] does.
#[must_use]
pub fn to_utf8(bytes: &[u8]) -> Vec<u8> {
    let mut text = Vec::new();
    Decoder::default().push(bytes, true, &mut text);
    text
}

/// Returns the text of a file, with U+FFFD in place of what is not text.
#[must_use]
pub fn decode_lossy(bytes: &[u8]) -> String {
    String::from_utf8_lossy_owned(to_utf8(bytes))
}

/// Returns the text of a file in which each character counts.
///
/// # Errors
/// A message that names the first line that is not text.
pub fn decode(bytes: &[u8]) -> Result<String, String> {
    String::from_utf8(to_utf8(bytes)).map_err(|error| {
        let valid = &error.as_bytes()[..error.utf8_error().valid_up_to()];
        let line = valid.iter().filter(|byte| **byte == b'\n').count() + 1;
        format!("it is not UTF-8 text: line {line} has other bytes")
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const TEXT: &str = "cart-1 🛒 日本\n";

    #[test]
    fn each_byte_order_mark_gives_the_same_text_in_chunks_of_any_size() {
        let marked = format!("\u{feff}{TEXT}");
        let utf16 = |to: fn(u16) -> [u8; 2]| marked.encode_utf16().flat_map(to).collect::<Vec<u8>>();
        for bytes in [
            TEXT.into(),
            marked.clone().into(),
            utf16(u16::to_le_bytes),
            utf16(u16::to_be_bytes),
        ] {
            assert_eq!(decode(&bytes).as_deref(), Ok(TEXT));
            for size in 1..7 {
                let (mut decoder, mut text) = (Decoder::default(), Vec::new());
                bytes
                    .chunks(size)
                    .for_each(|chunk| decoder.push(chunk, false, &mut text));
                decoder.push(&[], true, &mut text);
                assert_eq!(text, TEXT.as_bytes());
            }
        }
    }

    #[test]
    fn bytes_that_are_not_text_are_kept_or_replaced_or_named() {
        let latin_1 = b"Bonn\nK\xf6ln\n";
        assert_eq!(to_utf8(latin_1), latin_1);
        assert_eq!(decode_lossy(latin_1), "Bonn\nK\u{fffd}ln\n");
        assert!(decode(latin_1).unwrap_err().contains("line 2"));
        assert_eq!(to_utf8(b"\xef\xbb"), b"\xef\xbb");
    }
}
