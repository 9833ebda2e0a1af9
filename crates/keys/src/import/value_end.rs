//! Finds the end of a JSON value without parsing it.

use memchr::memchr2;

/// The state of an incremental search for the end of a JSON object, array or string. Only brackets and quotes are
/// examined.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ValueEnd {
    open: u32,
    in_text: bool,
    escaped: bool,
}

impl ValueEnd {
    /// Scans the next chunk. Returns how many of its bytes belong to the value, or `None` if the value does not end in
    /// this chunk.
    pub(crate) fn find(&mut self, bytes: &[u8]) -> Option<usize> {
        let mut position = 0;
        while let Some(byte) = bytes.get(position) {
            position += 1;
            if std::mem::take(&mut self.escaped) {
                continue;
            }
            if self.in_text {
                // Skip past the closing quote, or the next backslash. The current byte is at `position - 1`.
                position += memchr2(b'"', b'\\', &bytes[position - 1..])?;
                self.escaped = bytes[position - 1] == b'\\';
                // After a backslash the string continues, and a quote ends it.
                self.in_text = self.escaped;
            } else {
                match byte {
                    b'"' => self.in_text = true,
                    b'{' | b'[' => self.open += 1,
                    b'}' | b']' => self.open = self.open.saturating_sub(1),
                    _ => {}
                }
            }
            if self.open == 0 && !self.in_text {
                return Some(position);
            }
        }
        None
    }
}

/// Returns the end of the JSON object, array or string at the start of `bytes`. `None` if another kind of value is
/// there, or if it is incomplete.
pub(crate) fn value_end(bytes: &[u8]) -> Option<usize> {
    match bytes.first()? {
        b'{' | b'[' | b'"' => ValueEnd::default().find(bytes),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_inside_texts_are_ignored() {
        for (text, end) in [
            (r#"{"a":"}\"}"} x"#, Some(12)),
            (r#"[[1],{}],"#, Some(8)),
            (r#""a\\",b"#, Some(5)),
            ("{}", Some(2)),
            (r#"{"a":"#, None),
            (r#""a\""#, None),
            ("12", None),
            ("", None),
        ] {
            assert_eq!(value_end(text.as_bytes()), end, "{text}");
        }
    }

    #[test]
    fn the_size_of_the_pieces_does_not_change_the_end() {
        let text = br#"{"a\\\"b":[{"c":"]}"},"\\"],"d":{}}"#;
        for size in 1..text.len() {
            let mut value = ValueEnd::default();
            let mut seen = 0;
            let end = text.chunks(size).find_map(|piece| {
                let end = value.find(piece).map(|end| seen + end);
                seen += piece.len();
                end
            });
            assert_eq!(end, Some(text.len()), "pieces of {size}");
        }
    }
}
