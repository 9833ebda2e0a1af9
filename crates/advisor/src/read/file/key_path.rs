//! Splits configuration keys into words, and decides which names are plain enough to keep without leaking a secret.

/// A cursor over the words of a configuration key. It holds the part that has not been consumed yet.
#[derive(Debug, Clone, Copy)]
pub(super) struct KeyPath<'a> {
    rest: &'a str,
    is_variable: bool,
}

/// Whether `key` is written like an environment variable, such as `KAFKA_NODE_ID`.
pub(super) fn is_variable(key: &str) -> bool {
    key.contains('_')
        && key
            .bytes()
            .all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_')
}

/// Lower-cases `name` and removes its separators, as Spring's relaxed binding does to compare names.
pub(super) fn relaxed(name: &str) -> String {
    name.chars()
        .filter(char::is_ascii_alphanumeric)
        .map(|letter| letter.to_ascii_lowercase())
        .collect()
}

/// Whether `name` is short and made of words. A secret token, which mixes many letters and digits, is not.
pub(super) fn is_plain_name(name: &str) -> bool {
    (1..=48).contains(&name.len()) && name.split(['.', '-', '_']).all(is_plain_word)
}

/// Whether `key` is short and made of words. A secret token, which mixes many letters and digits, is not.
pub(super) fn is_plain_key(key: &str) -> bool {
    key.len() <= 200 && key.split(['.', '-', '_', '[', ']', '%', ',']).all(is_plain_word)
}

fn is_plain_word(word: &str) -> bool {
    let longest = if word.contains(|letter: char| letter.is_ascii_digit()) {
        15
    } else {
        40
    };
    word.len() <= longest && word.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

impl<'a> KeyPath<'a> {
    pub(super) fn new(key: &'a str) -> Self {
        Self {
            rest: key,
            is_variable: is_variable(key),
        }
    }

    /// The next word, and the rest. Brackets or quotes hold a word with dots together.
    pub(super) fn split(self) -> Option<(&'a str, Self)> {
        let (word, rest) = match self.rest.chars().next()? {
            '[' => self.rest[1..].split_once(']')?,
            '"' => self.rest[1..].split_once('"')?,
            _ if self.is_variable => self.rest.split_once('_').unwrap_or((self.rest, "")),
            _ => self
                .rest
                .split_at(self.rest.find(['.', '[']).unwrap_or(self.rest.len())),
        };
        Some((
            word,
            Self {
                rest: rest.strip_prefix('.').unwrap_or(rest),
                ..self
            },
        ))
    }

    /// Strips the prefix `words`, such as `spring.kafka`, or returns `None` if the key does not start with it. An
    /// environment variable can also have `_` inside a word.
    pub(super) fn after(&self, words: &str) -> Option<Self> {
        // Not `mut self`: an optimised build of Rust 1.95 then changes the caller's copy (rust-lang/rust#155241).
        let mut path = *self;
        for wanted in words.split('.').map(relaxed) {
            let mut found = String::new();
            while found != wanted {
                let can_grow = found.is_empty() || (self.is_variable && wanted.starts_with(&found));
                if !can_grow {
                    return None;
                }
                let (word, rest) = path.split()?;
                found += &relaxed(word);
                path = rest;
            }
        }
        Some(path)
    }

    /// Whether exactly these words are left.
    pub(super) fn is(self, words: &str) -> bool {
        self.after(words).is_some_and(|path| path.rest.is_empty())
    }

    /// Returns the rest of the key as a dotted map key, in the form in which Kafka receives it.
    pub(super) fn map_key(self) -> String {
        match self.is_variable {
            true => self.rest.to_lowercase().replace('_', "."),
            false => self.rest.replace(['[', ']', '"'], ""),
        }
    }
}
