//! A custom partitioner that hashes only a part of the key, so that keys with the same part share a partition.

use std::fmt;
use std::sync::Arc;

/// The part of a key that decides the partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum KeyPart {
    /// The first characters of the key; the whole key if it is shorter.
    Prefix(u32),
    /// One of the parts between separators.
    Between {
        /// Separator of the parts; never empty.
        separator: Arc<str>,
        /// Index of the part, from 0.
        number: u32,
    },
}

impl KeyPart {
    /// Parses a value such as `prefix:3` or `part:|:1`. Returns `None` for any other form.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        // `parse` alone would also accept a leading `+`.
        let number = |text: &str| -> Option<u32> {
            let is_digits = text.bytes().all(|b| b.is_ascii_digit());
            if is_digits { text.parse().ok() } else { None }
        };
        if let Some(length) = text.strip_prefix("prefix:") {
            return number(length).filter(|n| *n > 0).map(KeyPart::Prefix);
        }
        let (separator, index) = text.strip_prefix("part:")?.rsplit_once(':')?;
        if separator.is_empty() {
            return None;
        }
        Some(KeyPart::Between {
            separator: separator.into(),
            number: number(index)?,
        })
    }

    /// Returns the part of `key` that decides the partition, or the whole key if it has no such part.
    #[must_use]
    pub fn of<'k>(&self, key: &'k str) -> &'k str {
        match self {
            KeyPart::Prefix(length) => {
                let end = key.char_indices().nth(*length as usize);
                end.map_or(key, |(end, _)| &key[..end])
            }
            KeyPart::Between { separator, number } => key.split(&**separator).nth(*number as usize).unwrap_or(key),
        }
    }
}

impl fmt::Display for KeyPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            KeyPart::Prefix(length) => write!(f, "prefix:{length}"),
            KeyPart::Between { separator, number } => write!(f, "part:{separator}:{number}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_without_the_part_counts_as_a_whole() {
        let of = |rule: &str, key| KeyPart::parse(rule).unwrap().of(key).to_owned();
        assert_eq!(of("prefix:3", "été-7"), "été");
        assert_eq!(of("prefix:3", "ab"), "ab");
        assert_eq!(of("part:|:0", "ad-1|eu"), "ad-1");
        assert_eq!(of("part:|:1", "ad-1|eu|x"), "eu");
        assert_eq!(of("part:|:1", "ad-1"), "ad-1");
        assert_eq!(of("part:|:1", "ad-1|"), "", "an empty part is one");
        assert_eq!(of("part:::1", "a:b"), "b");
    }
}
