//! The ways to write a key that is not text. Links and commands name them.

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
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_encoding_is_found_by_its_name() {
        for encoding in KeyEncoding::ALL {
            assert_eq!(KeyEncoding::named(encoding.name()), Some(encoding));
        }
        assert_eq!(KeyEncoding::named("avro"), None);
    }
}
