//! How the keys of a column are written: missing keys, quotes and encoding.

use super::ambiguity::{Ambiguity, Condition};
use super::column::Column;
use crate::distinct::distinct;
use crate::import::key_of;
use crate::key_encoding::decode_key;
use crate::layout::{Format, KeyForm, Layout};
use crate::placed::is_placed;
use crate::schema_id::schema_id;
use partitura_engine::base::KeyEncoding;
use std::borrow::Cow;

/// The texts that tools write for a record without a key.
const NULLS: [&str; 7] = ["null", "NULL", "(null)", "<null>", "None", "nil", "\\N"];

/// Returns whether a text stands for a missing key.
pub(super) fn is_null(text: &str) -> bool {
    text.is_empty() || NULLS.contains(&text)
}

/// The keys at the start of a file, with their partitions if the file has them.
pub(super) struct KeySample<'a> {
    rows: Vec<(&'a str, Option<u32>)>,
}

impl<'a> KeySample<'a> {
    /// Collects the keys of the chosen topic with their partitions.
    pub(super) fn new(keys: &'a Column, partitions: Option<&Column>, topics: Option<&Column>, layout: &Layout) -> Self {
        let topic = |row: usize| topics?.cells.get(row)?.as_deref();
        let is_included = |row: usize| topic(row).is_none_or(|topic| layout.includes_topic(topic.trim()));
        // If the chosen topic begins later, the other topics still show how the tool writes a missing key.
        let has_topic = (0..keys.cells.len()).any(is_included);
        let partitions = if has_topic { partitions } else { None };

        let partition = |row: usize| partitions?.cells.get(row)?.as_deref()?.trim().parse().ok();
        let cells = keys
            .cells
            .iter()
            .enumerate()
            .filter(|(row, _)| !has_topic || is_included(*row));
        Self {
            rows: cells
                .filter_map(|(row, cell)| Some((cell.as_deref()?, partition(row))))
                .collect(),
        }
    }

    /// Detects how the keys are written and updates `layout` accordingly. Returns the ambiguities, the most important first.
    pub(super) fn read_into(&self, layout: &mut Layout) -> [Option<Ambiguity>; 2] {
        // The candidates are texts such as `null`, which may stand for a missing key. Deciding that means hashing them,
        // so the quotes and the encoding are first detected from the ordinary keys.
        let candidates = self.null_candidates(&layout.format);
        let rows = self.rows.iter().copied().filter(|(text, _)| !candidates.contains(text));
        let ordinary = Self { rows: rows.collect() };
        let quotes = ordinary.quotes(layout);
        let encoding = ordinary.encoding(layout);
        let missing = self.missing(&candidates, layout);

        // A possible hot key matters more than how the keys are written. `key_form.none` now holds the text that
        // stands for a missing key. If that is not the first candidate, the first candidate counts as a key.
        let is_key = layout.key_form.none.as_deref() != candidates.first().copied();
        // These ambiguities copied the layout before the missing key was decided, so they get that decision now.
        let notation = quotes.or(encoding).map(|mut notation| {
            notation.layout.key_form.none.clone_from(&layout.key_form.none);
            notation
        });
        match missing {
            Some(missing) if is_key || missing.question.is_some() => [Some(missing), notation],
            missing => [notation, missing],
        }
    }

    /// The texts of the keys, without those that stand for a missing key.
    fn keys(&self, form: &KeyForm) -> impl Iterator<Item = (Cow<'a, str>, Option<u32>)> {
        let form = form.clone();
        self.rows
            .iter()
            .filter_map(move |(text, partition)| Some((key_of(text, &form)?, *partition)))
    }

    /// Returns whether some client puts the keys into the partitions of the file, if the keys are written in this form.
    fn is_placed(&self, form: &KeyForm) -> bool {
        let bytes = self.keys(form).map(|(text, partition)| {
            let bytes = decode_key(form.encoding, &text).ok()?.into_owned();
            Some((bytes, partition?))
        });
        let Some(bytes) = bytes.collect::<Option<Vec<_>>>() else {
            return false;
        };
        let pairs: Vec<(&[u8], u32)> = bytes
            .iter()
            .map(|(key, partition)| (key.as_slice(), *partition))
            .collect();
        // The more attempts, the more evidence is needed to rule out a match by chance. Text is the usual case, so a
        // less likely encoding counts as many attempts.
        let attempts = match form.encoding {
            KeyEncoding::Text => 1,
            KeyEncoding::Int | KeyEncoding::Long => 10,
            _ if self.looks_like(form.encoding, form) => 1,
            _ => 1000,
        };
        is_placed(&pairs, attempts)
    }

    fn is_mostly(&self, form: &KeyForm, is: impl Fn(&str) -> bool) -> bool {
        let (count, all) = self.keys(form).fold((0, 0), |(count, all), (text, _)| {
            (count + usize::from(is(&text)), all + 1)
        });
        count > 0 && count * 10 >= all * 9
    }

    /// Lists the texts in the sample that may stand for a missing key, the most likely first.
    fn null_candidates(&self, format: &Format) -> Vec<&'a str> {
        // JSON has a null of its own.
        let known: &[&'a str] = if format.is_json() { &[] } else { &NULLS };
        let all = known.iter().copied().chain(self.placeholder()).chain([""]);
        all.filter(|wanted| self.rows.iter().any(|(text, _)| text == wanted))
            .collect()
    }

    /// Decides which of the `candidates`, such as `null`, stands for a missing key, and sets it in `layout`. Returns
    /// that assumption with its opposite.
    ///
    /// A missing id that became `null` or the empty text is a classic hot key. So a candidate stays a key if its
    /// records are in the partition that it hashes to.
    fn missing(&self, candidates: &[&'a str], layout: &mut Layout) -> Option<Ambiguity> {
        let first = *candidates.first()?;
        let null_text = candidates.iter().copied().find(|text| !self.is_key(text, layout));
        layout.key_form.none = null_text.map(str::to_owned);

        // Records without a key would be spread over the partitions. If they are all in one, ask the user.
        let is_doubtful = |text: &&str| self.only_partition(text, layout).is_some();
        let doubtful = null_text.filter(is_doubtful);
        let in_question = doubtful.unwrap_or(first);
        let (text, key) = match in_question {
            "" => ("an empty field".to_owned(), "the empty key"),
            _ => (format!("“{in_question}”"), "a key"),
        };
        let mut assumed = format!("{text} means no key");
        let mut otherwise = format!("{text} is {key}");
        let mut alternative = layout.clone();
        alternative.key_form.none = None;
        // If the text in question was taken for a key, the assumption and its alternative are the other way round.
        if null_text != Some(in_question) {
            std::mem::swap(&mut assumed, &mut otherwise);
            alternative.key_form.none = Some(in_question.to_owned());
        }
        Some(Ambiguity {
            question: doubtful.and(Some(
                "the first records without a key are all in one partition: do they share a key?",
            )),
            assumed,
            otherwise,
            layout: alternative,
            // Only partitions can tell a missing key from a key with that text.
            condition: if null_text.is_some() && layout.partition.is_none() {
                Condition::FewWithoutKey
            } else {
                Condition::Always
            },
        })
    }

    /// Returns whether the file shows that a text is a key, although it could stand for a missing one.
    fn is_key(&self, text: &'a str, layout: &Layout) -> bool {
        if decode_key(layout.key_form.encoding, text).is_err() {
            return false;
        }

        // JSON and the console consumer write `null` for a missing key.
        let writes_null = match &layout.format {
            Format::Pattern(pattern) => pattern.to_string().contains("Partition:%p"),
            format => format.is_json(),
        };
        if text.is_empty() && writes_null {
            // An empty text is then a real key, unless its records are spread over several partitions.
            return distinct(self.partitions_of(text)).len() <= 1;
        }

        // The text is a key if all its records are in one partition, and the hash that places the other keys also puts
        // it there.
        let Some(partition) = self.only_partition(text, layout) else {
            return false;
        };
        let others = self.rows.iter().copied().filter(|(other, _)| !is_null(other));
        let with_text = Self {
            rows: [(text, Some(partition))].into_iter().chain(others).collect(),
        };
        // With `none: None`, no text stands for a missing key, so this one is hashed too.
        with_text.is_placed(&KeyForm {
            none: None,
            ..layout.key_form.clone()
        })
    }

    /// Returns the partition of a text that could be a key, because many records have it and all are in that partition.
    fn only_partition(&self, text: &str, layout: &Layout) -> Option<u32> {
        const MIN_RECORDS: usize = 10;
        let partitions = self.partitions_of(text);
        // A row with a weight stands for many records.
        let are_many = partitions.len() >= MIN_RECORDS || layout.weight.is_some();
        match distinct(partitions)[..] {
            [partition] if are_many && decode_key(layout.key_form.encoding, text).is_ok() => Some(partition),
            _ => None,
        }
    }

    /// Returns the partition of each row with this text.
    fn partitions_of(&self, wanted: &str) -> Vec<u32> {
        let rows = self.rows.iter().filter(|(text, _)| *text == wanted);
        rows.filter_map(|(_, partition)| *partition).collect()
    }

    /// Finds a custom `null.literal`, such as `-` or `(none)`. It is in more partitions than two clients can explain.
    fn placeholder(&self) -> Option<&'a str> {
        let is_scattered = |text: &&str| distinct(self.partitions_of(text)).len() > 2;
        let texts = distinct(self.rows.iter().map(|(text, _)| *text));
        let scattered: Vec<&str> = texts.into_iter().filter(is_scattered).collect();
        // A hot key that a custom partitioner spreads is scattered, too.
        match scattered[..] {
            [text] if text == "-" || text.starts_with(['(', '<']) => Some(text),
            _ => None,
        }
    }

    /// Finds out whether quotes around the keys are part of the keys.
    fn quotes(&self, layout: &mut Layout) -> Option<Ambiguity> {
        let is_quoted = |text: &str| text.len() > 1 && text.starts_with('"') && text.ends_with('"');
        if !self.is_mostly(&layout.key_form, is_quoted) {
            return None;
        }

        let kept = layout.key_form.clone();
        let dropped = KeyForm {
            without_quotes: true,
            ..kept.clone()
        };
        let in_key = "the quotes are part of the key";
        let not_in_key = "the quotes are not part of the key";
        // A form is placed if some client's hash of the keys in that form gives the partitions in the file.
        let fits_only_unquoted = !self.is_placed(&kept) && self.is_placed(&dropped);
        let (chosen, other, assumed, otherwise) = if fits_only_unquoted {
            (dropped, kept, not_in_key, in_key)
        } else {
            (kept, dropped, in_key, not_in_key)
        };
        layout.key_form = chosen;
        Some(Ambiguity {
            question: (!fits_only_unquoted).then_some("are the quotes part of the key?"),
            assumed: assumed.to_owned(),
            otherwise: otherwise.to_owned(),
            layout: Layout {
                key_form: other,
                ..layout.clone()
            },
            condition: Condition::Always,
        })
    }

    /// Finds out whether the keys are encoded bytes, such as hexadecimal.
    fn encoding(&self, layout: &mut Layout) -> Option<Ambiguity> {
        let as_text = layout.key_form.clone();
        let form_with = |encoding: KeyEncoding| KeyForm {
            encoding,
            ..as_text.clone()
        };
        let others = || {
            KeyEncoding::ALL
                .into_iter()
                .filter(|encoding| *encoding != KeyEncoding::Text)
        };

        // The partitions in the file prove an encoding. Without them, the look of the keys only suggests one.
        let placed_encoding = || others().find(|encoding| self.is_placed(&form_with(*encoding)));
        // Most keys read the same with and without escapes, so a match as text does not rule escapes out.
        let (encoding, is_certain) = if self.is_placed(&as_text) && !self.looks_like(KeyEncoding::Escaped, &as_text) {
            return None;
        } else if let Some(encoding) = placed_encoding() {
            (encoding, true)
        } else {
            (others().find(|encoding| self.looks_like(*encoding, &as_text))?, false)
        };
        layout.key_form = form_with(encoding);

        let description = match encoding {
            KeyEncoding::Text => "text",
            KeyEncoding::Hex => "bytes in hexadecimal",
            KeyEncoding::Base64 => "bytes in Base64",
            KeyEncoding::Int => "whole numbers of 4 bytes",
            KeyEncoding::Long => "whole numbers of 8 bytes",
            KeyEncoding::Uuid => "UUIDs of 16 bytes",
            KeyEncoding::Escaped => "bytes with escapes",
        };
        let why = if is_certain {
            ", which fits the partitions in the file"
        } else {
            ""
        };
        Some(Ambiguity {
            question: (!is_certain).then_some("are the keys encoded bytes?"),
            assumed: format!("the keys are {description}{why}"),
            otherwise: "the keys are plain text".to_owned(),
            layout: Layout {
                key_form: as_text,
                ..layout.clone()
            },
            condition: Condition::Always,
        })
    }

    /// Returns whether the decoded keys make more sense than the texts.
    fn looks_like(&self, encoding: KeyEncoding, form: &KeyForm) -> bool {
        let any_key = |is: fn(&str) -> bool| self.keys(form).any(|(text, _)| is(&text));
        let mostly_decodes_to = |is: fn(&[u8]) -> bool| {
            self.is_mostly(form, |text| decode_key(encoding, text).is_ok_and(|bytes| is(&bytes)))
        };
        // Some short words are valid Base64 by chance.
        let is_text = |bytes: &[u8]| bytes.len() > 4 && bytes.iter().all(|byte| (b' '..=b'~').contains(byte));
        // Decoded keys make sense if they are printable text, or have the schema registry's wire format.
        match encoding {
            // Decimal numbers are valid hexadecimal, too.
            KeyEncoding::Hex => {
                mostly_decodes_to(|bytes| schema_id(bytes).is_some())
                    || any_key(|text| text.contains(|char: char| char.is_ascii_alphabetic()))
                        && mostly_decodes_to(is_text)
            }
            // Words in lower case are valid Base64, too.
            KeyEncoding::Base64 => {
                mostly_decodes_to(|bytes| schema_id(bytes).is_some())
                    || any_key(|text| text.contains(|char: char| char.is_ascii_uppercase() || char == '='))
                        && mostly_decodes_to(is_text)
            }
            KeyEncoding::Escaped => {
                // In a JSON key, `\u00e4` is a part of the text.
                let has_escapes = any_key(|text| text.contains("\\x") || text.starts_with('\\'));
                has_escapes && mostly_decodes_to(|_| true)
            }
            KeyEncoding::Text | KeyEncoding::Int | KeyEncoding::Long | KeyEncoding::Uuid => false,
        }
    }
}
