//! The pattern that a tool uses for each record: fixed texts with fields between them.
//!
//! The syntax is that of kcat's `-f`: `%k::%s` is a key, two colons and a value. Some letters are added for the output
//! of other tools.

use crate::detect::is_label;
use crate::import::value_end;
use memchr::{memchr, memchr_iter, memrchr_iter};
use std::fmt::{self, Write as _};

/// The kind of a field in a pattern.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub enum FieldKind {
    Key,
    /// The value, which can be any text and may contain line ends.
    Value,
    /// The value, which is a JSON object or list. So the separator in front of it may also occur in the key.
    JsonValue,
    Partition,
    Offset,
    /// The timestamp: a number, or `CreateTime:` and a number, as the console consumer writes it.
    Timestamp,
    Topic,
    /// The headers: `name:value`, separated by commas, or `NO_HEADERS`.
    Headers,
    /// The length of the key, in bytes.
    KeyLength,
    /// The length of the value, in bytes.
    ValueLength,
    /// The number of times that the line occurs, from `uniq -c`. Spaces in front of the number are ignored.
    Count,
    /// A field with another meaning.
    Other,
}

impl FieldKind {
    /// All kinds with their letters and names.
    const ALL: [(Self, char, &'static str); 12] = [
        (Self::Key, 'k', "key"),
        (Self::Value, 's', "value"),
        (Self::JsonValue, 'j', "value"),
        (Self::Partition, 'p', "partition"),
        (Self::Offset, 'o', "offset"),
        (Self::Timestamp, 'T', "timestamp"),
        (Self::Topic, 't', "topic"),
        (Self::Headers, 'h', "headers"),
        (Self::KeyLength, 'K', "key length"),
        (Self::ValueLength, 'S', "value length"),
        (Self::Count, 'c', "count"),
        (Self::Other, 'x', "other"),
    ];

    /// The name of the field.
    #[must_use]
    pub fn name(self) -> &'static str {
        Self::ALL[self as usize].2
    }

    fn letter(self) -> char {
        Self::ALL[self as usize].1
    }

    fn from_letter(letter: char) -> Option<Self> {
        let mut all = Self::ALL.into_iter();
        all.find(|(_, its, _)| *its == letter).map(|(kind, ..)| kind)
    }

    fn is_value(self) -> bool {
        matches!(self, Self::Value | Self::JsonValue)
    }

    fn is_number(self) -> bool {
        use FieldKind::{Count, KeyLength, Offset, Partition, ValueLength};
        matches!(self, Partition | Offset | KeyLength | ValueLength | Count)
    }
}

/// A field with the fixed text in front of it.
#[derive(Clone, Debug, Eq, PartialEq)]
struct Part {
    before: String,
    kind: FieldKind,
}

/// The pattern that a tool uses for each record.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Pattern {
    parts: Vec<Part>,
    /// The literal text after the last field, on the same line.
    after: String,
    /// The record terminator: a line end with the literal text that follows it, or another text if there is no line
    /// end.
    end: String,
}

/// The largest number of fields in a pattern.
pub(crate) const MAX_FIELDS: usize = 16;

/// The fields of a record in their order, followed by empty ones up to [`MAX_FIELDS`].
pub(crate) type Cells<'a> = [&'a [u8]; MAX_FIELDS];

impl Pattern {
    /// Parses a pattern: `%` with a letter for each field, and fixed texts with `\n`, `\r`, `\t`, `\\`, `\x1f` and
    /// `%%`. If there is no text behind the last field, a line end is added.
    ///
    /// # Errors
    /// Returns a sentence about the error: `%q is not a field; use …`.
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut parts = Vec::new();
        let mut before = String::new();
        let mut chars = text.chars();
        while let Some(char) = chars.next() {
            match char {
                '%' => match chars.next() {
                    Some('%') => before.push('%'),
                    Some(letter) => parts.push((std::mem::take(&mut before), field(letter)?)),
                    None => return Err("it ends with %: write %% for a percent sign".to_owned()),
                },
                '\\' => before.push(escaped(&mut chars).ok_or("write \\n, \\r, \\t, \\\\ or \\x and two digits")?),
                char => before.push(char),
            }
        }
        if parts.is_empty() {
            return Err("it has no field, such as %k for the key".to_owned());
        }
        if parts.len() > MAX_FIELDS {
            return Err(format!(
                "it has {} fields, but at most {MAX_FIELDS} are allowed",
                parts.len()
            ));
        }
        if parts[1..].iter().any(|(before, _)| before.is_empty()) {
            return Err("two fields have nothing between them".to_owned());
        }
        Ok(Self::from_parts(parts, &before))
    }

    /// Creates a pattern from its fields, each with the text in front of it, and the text behind the last one.
    pub(crate) fn from_parts(parts: Vec<(String, FieldKind)>, behind: &str) -> Self {
        let behind = if behind.is_empty() { "\n" } else { behind };
        let (after, end) = behind.split_at(behind.find('\n').unwrap_or(0));
        let mut parts: Vec<Part> = parts.into_iter().map(|(before, kind)| Part { before, kind }).collect();
        // Empty lines in front of a record do not belong to the record.
        if let Some(first) = parts.first_mut() {
            first.before = first.before.trim_start_matches(['\n', '\r']).to_owned();
        }
        Self {
            parts,
            after: after.to_owned(),
            end: end.to_owned(),
        }
    }

    /// Turns the word in front of a leading partition into a field, as in `orders [%p]`. The word is the same in the
    /// first records, but another topic may follow.
    pub(crate) fn with_topic_field(mut self) -> Self {
        let Some(first) = self
            .parts
            .first_mut()
            .filter(|first| first.kind == FieldKind::Partition)
        else {
            return self;
        };
        let separator = first.before.trim_start_matches(is_topic_char);
        let word = &first.before[..first.before.len() - separator.len()];
        // A single letter or a word such as `partition` labels the number, as in `p=%p`, and names no topic.
        if word.len() > 1 && !is_label(word) && !separator.is_empty() && !separator.contains(char::is_alphanumeric) {
            first.before = separator.to_owned();
            let topic = Part {
                before: String::new(),
                kind: FieldKind::Topic,
            };
            self.parts.insert(0, topic);
        }
        self
    }

    /// The kinds of the fields, in their order.
    pub fn fields(&self) -> impl DoubleEndedIterator<Item = FieldKind> + ExactSizeIterator + '_ {
        self.parts.iter().map(|part| part.kind)
    }

    /// The text that ends a record.
    pub(crate) fn end(&self) -> &str {
        &self.end
    }

    /// Returns whether a line that is not a record can continue the previous value.
    pub(crate) fn ends_with_value(&self) -> bool {
        self.after.is_empty() && self.fields().last().is_some_and(FieldKind::is_value)
    }

    /// The fixed text in front of a field; empty if there is no such field.
    pub(crate) fn text_before(&self, index: usize) -> &str {
        self.parts.get(index).map_or("", |part| &part.before)
    }

    /// Returns whether the fixed text between the fields contains this character.
    pub(crate) fn has_literal(&self, char: char) -> bool {
        self.parts.iter().any(|part| part.before.contains(char))
    }

    /// Returns whether a record begins with a label or with metadata, and not with arbitrary text.
    pub(crate) fn begins_with_metadata(&self) -> bool {
        // `uniq -c` puts a count in front of every line.
        let first = self.parts.iter().find(|part| part.kind != FieldKind::Count);
        first.is_some_and(|first| {
            !first.before.trim().is_empty() || (!first.kind.is_value() && first.kind != FieldKind::Key)
        })
    }

    /// Returns whether a record of several lines contains the start of another one.
    pub(crate) fn swallows_record(&self, record: &[u8]) -> bool {
        self.end != "\n"
            && record.split(|byte| *byte == b'\n').skip(1).any(|line| {
                let label = self.text_before(0).trim_end();
                !label.is_empty() && line.starts_with(label.as_bytes())
            })
    }

    /// Returns whether a line begins like a record, so that it cannot be part of the previous value.
    pub(crate) fn begins(&self, line: &[u8]) -> bool {
        // Skip the count from `uniq -c`.
        let (parts, line) = match &self.parts[..] {
            [count, parts @ ..] if count.kind == FieldKind::Count => {
                let line = line.trim_ascii_start();
                (parts, &line[number(line)..])
            }
            parts => (parts, line),
        };
        let Some(line) = parts
            .first()
            .and_then(|first| line.strip_prefix(first.before.as_bytes()))
        else {
            return false;
        };

        // A label is evidence enough. Without one, the line needs metadata and the separator behind it.
        match parts {
            [first, ..] if !first.before.trim().is_empty() => true,
            [first, second, ..] => {
                let length = match first.kind {
                    FieldKind::Timestamp => timestamp(line),
                    FieldKind::Headers if line.starts_with(NO_HEADERS) => NO_HEADERS.len(),
                    FieldKind::Partition | FieldKind::Offset => number(line),
                    _ => 0,
                };
                length > 0 && line[length..].starts_with(second.before.as_bytes())
            }
            _ => false,
        }
    }

    /// Splits a record into its fields. `None` if the record does not match the pattern.
    pub(crate) fn cut<'a>(&self, record: &'a [u8]) -> Option<Cells<'a>> {
        // A pattern that was guessed from a long line can have more fields than any record may.
        if self.parts.len() > MAX_FIELDS {
            return None;
        }
        let mut cells: Cells<'a> = [&[]; MAX_FIELDS];
        let mut rest = record.strip_suffix(self.after.as_bytes())?;

        // One field is greedy and takes all the text that the others leave: the value, or else the key.
        let greedy = self.greedy_field();
        let last = self.parts.len() - 1;
        for (index, part) in self.parts.iter().enumerate() {
            rest = rest.strip_prefix(part.before.as_bytes())?;
            if part.kind == FieldKind::Count {
                rest = rest.trim_ascii_start();
            }
            let end = if index == last {
                rest.len()
            } else if index == greedy {
                self.end_of_greedy(index, rest)?
            } else {
                self.end_of(index, rest)?
            };
            (cells[index], rest) = rest.split_at(end);
        }

        let fits = |(part, cell): (&Part, &&[u8])| match part.kind {
            FieldKind::Timestamp => !cell.is_empty(),
            kind => !kind.is_number() || is_number(cell),
        };
        self.parts.iter().zip(&cells).all(fits).then_some(cells)
    }

    /// Returns the end of the greedy field, which takes all the text that the others leave. `rest` begins with this
    /// field. The later fields are matched from the end of the record, unless the greedy field is JSON, whose end can
    /// be found directly.
    fn end_of_greedy(&self, index: usize, rest: &[u8]) -> Option<usize> {
        let behind = &self.parts[index + 1..];
        let is_json = self.parts[index].kind == FieldKind::JsonValue;
        let json = value_end(rest).filter(|end| is_json && rest[*end..].starts_with(behind[0].before.as_bytes()));
        json.or_else(|| {
            let texts = behind.iter().rev().map(|part| part.before.as_bytes());
            texts
                .into_iter()
                .try_fold(rest.len(), |end, text| find_last(&rest[..end], text))
        })
    }

    fn greedy_field(&self) -> usize {
        let last = |is: fn(FieldKind) -> bool| self.fields().rposition(is);
        let value = last(FieldKind::is_value).or_else(|| last(|kind| kind == FieldKind::Key));
        value.unwrap_or(self.parts.len() - 1)
    }

    /// Returns the end of the field at that index; `rest` begins with this field.
    fn end_of(&self, index: usize, rest: &[u8]) -> Option<usize> {
        let next = self.parts[index + 1].before.as_bytes();
        let ends_at = |end: &usize| rest[*end..].starts_with(next);
        match self.parts[index].kind {
            kind if kind.is_number() => Some(number(rest)).filter(ends_at),
            FieldKind::Timestamp => Some(timestamp(rest)).filter(ends_at).or_else(|| find(rest, next)),
            FieldKind::Headers => headers(rest, next),
            FieldKind::Key => {
                // A key can contain the separator. So prefer the end of a JSON key, or the start of a JSON value.
                let after_json_key = value_end(rest).filter(ends_at);
                let before_json_value = || {
                    let is_json = self.parts[index + 1].kind == FieldKind::JsonValue;
                    let starts = |at: &usize| matches!(rest.get(at + next.len()), Some(b'{' | b'['));
                    if is_json {
                        find_all(rest, next).find(starts)
                    } else {
                        None
                    }
                };
                after_json_key.or_else(before_json_value).or_else(|| find(rest, next))
            }
            _ => find(rest, next),
        }
    }
}

/// Returns whether Kafka allows a character in the name of a topic (`Topic.LEGAL_CHARS`).
pub(crate) fn is_topic_char(char: char) -> bool {
    char.is_ascii_alphanumeric() || matches!(char, '.' | '_' | '-')
}

fn field(letter: char) -> Result<FieldKind, String> {
    FieldKind::from_letter(letter).ok_or_else(|| {
        let known: Vec<String> = FieldKind::ALL
            .iter()
            .map(|(_, letter, name)| format!("%{letter} {name}"))
            .collect();
        format!("%{letter} is not a field; use {}", known.join(", "))
    })
}

fn escaped(chars: &mut std::str::Chars<'_>) -> Option<char> {
    match chars.next()? {
        'n' => Some('\n'),
        'r' => Some('\r'),
        't' => Some('\t'),
        '\\' => Some('\\'),
        'x' => {
            let high = chars.next()?.to_digit(16)?;
            let low = chars.next()?.to_digit(16)?;
            char::from_u32(high * 16 + low).filter(char::is_ascii)
        }
        _ => None,
    }
}

/// Writes the pattern in the syntax of [`Pattern::parse`].
impl fmt::Display for Pattern {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        for part in &self.parts {
            write_text(out, &part.before)?;
            out.write_char('%')?;
            out.write_char(part.kind.letter())?;
        }
        if self.after.is_empty() && self.end == "\n" {
            return Ok(());
        }
        write_text(out, &self.after)?;
        write_text(out, &self.end)
    }
}

fn write_text(out: &mut fmt::Formatter<'_>, text: &str) -> fmt::Result {
    for char in text.chars() {
        match char {
            '%' => out.write_str("%%"),
            '\\' => out.write_str("\\\\"),
            '\n' => out.write_str("\\n"),
            '\r' => out.write_str("\\r"),
            '\t' => out.write_str("\\t"),
            char if char.is_ascii_control() => write!(out, "\\x{:02x}", u32::from(char)),
            char => out.write_char(char),
        }?;
    }
    Ok(())
}

/// Returns the offsets of all occurrences of `text` in `bytes`, in ascending order.
fn find_all<'a>(bytes: &'a [u8], text: &'a [u8]) -> impl Iterator<Item = usize> + 'a {
    let first = text.first().copied().unwrap_or(0);
    memchr_iter(first, bytes).filter(move |at| bytes[*at..].starts_with(text))
}

pub(crate) fn find(bytes: &[u8], text: &[u8]) -> Option<usize> {
    match text {
        [byte] => memchr(*byte, bytes),
        _ => find_all(bytes, text).next(),
    }
}

fn find_last(bytes: &[u8], text: &[u8]) -> Option<usize> {
    let first = text.first().copied().unwrap_or(0);
    memrchr_iter(first, bytes).find(|at| bytes[*at..].starts_with(text))
}

/// Returns the length of the integer at the start of `rest`.
fn number(rest: &[u8]) -> usize {
    let sign = usize::from(rest.first() == Some(&b'-'));
    sign + rest[sign..].iter().take_while(|byte| byte.is_ascii_digit()).count()
}

fn is_number(cell: &[u8]) -> bool {
    cell.last().is_some_and(u8::is_ascii_digit) && number(cell) == cell.len()
}

/// Returns the length of the timestamp at the start, as the console consumer writes it: `CreateTime:1765900000000`,
/// `LogAppendTime:…`, `NO_TIMESTAMP`, or only a number.
fn timestamp(rest: &[u8]) -> usize {
    if rest.starts_with(NO_TIMESTAMP) {
        return NO_TIMESTAMP.len();
    }
    let letters = rest.iter().take_while(|byte| byte.is_ascii_alphabetic()).count();
    let label_len = if letters > 0 && rest.get(letters) == Some(&b':') {
        letters + 1
    } else {
        0
    };
    match number(&rest[label_len..]) {
        0 => 0,
        digits => label_len + digits,
    }
}

/// The console consumer's text for a record of a message format without timestamps.
pub(crate) const NO_TIMESTAMP: &[u8] = b"NO_TIMESTAMP";
/// The console consumer's text for a record without headers.
pub(crate) const NO_HEADERS: &[u8] = b"NO_HEADERS";

/// Returns the length of the headers at the start of `rest`. The separator `next` must follow them.
fn headers(rest: &[u8], next: &[u8]) -> Option<usize> {
    if rest.strip_prefix(NO_HEADERS).is_some_and(|rest| rest.starts_with(next)) {
        return Some(NO_HEADERS.len());
    }
    // Headers are `name:value` pairs with commas between them. Each round skips to the next candidate for their end.
    let mut end = 0;
    loop {
        // The search begins behind the first colon, because the separator between fields can be a colon, too.
        let value = end + memchr(b':', &rest[end..])? + 1;
        end = value + find(&rest[value..], next)?;
        let is_last = match next {
            // After a comma comes the name of another header, so this colon is that header's own.
            b":" => !rest[value..end].contains(&b','),
            b"," => !begins_with_header(&rest[end + 1..]),
            _ => true,
        };
        if is_last {
            return Some(end);
        }
        // Step over a comma. A colon stays, because the next round looks for it.
        end += usize::from(next == b",");
    }
}

/// Returns whether `rest` begins with another header, and more fields than just the value follow that header.
fn begins_with_header(rest: &[u8]) -> bool {
    let name = rest.iter().take_while(|byte| !b":,{[\"".contains(byte)).count();
    let comma = memchr(b',', rest).unwrap_or(rest.len());
    let is_name = name > 0 && rest.get(name) == Some(&b':') && name < comma;
    is_name && !matches!(rest.get(comma + 1), None | Some(b'{' | b'['))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cut(pattern: &str, record: &str) -> Option<Vec<String>> {
        let pattern = Pattern::parse(pattern).unwrap();
        let cells = pattern.cut(record.as_bytes())?;
        let text = |cell: &&[u8]| String::from_utf8_lossy(cell).into_owned();
        Some(cells[..pattern.fields().len()].iter().map(text).collect())
    }

    fn key(pattern: &str, record: &str) -> Option<String> {
        let index = Pattern::parse(pattern)
            .unwrap()
            .fields()
            .position(|what| what == FieldKind::Key);
        cut(pattern, record)?.into_iter().nth(index?)
    }

    #[test]
    fn the_list_of_fields_is_in_the_order_of_their_numbers() {
        for (index, (what, letter, _)) in FieldKind::ALL.into_iter().enumerate() {
            assert_eq!((what as usize, FieldKind::from_letter(letter)), (index, Some(what)));
        }
    }

    #[test]
    fn a_displayed_pattern_parses_to_the_same_pattern() {
        for text in [
            "%k::%s",
            "%T\\tPartition:%p\\tOffset:%o\\t%h\\t%k\\t%j",
            "Topic %t [%p] at offset %o: key %k: %s",
            "100%% \\\\ %k\\x1f%s",
            "Key (%K bytes): %k\\t\\nValue (%S bytes): %s\\nTimestamp: %T\\tPartition: %p\\tOffset: %o\\n--\\n",
            "%k::%s###",
            "%k [%p]\\n",
        ] {
            assert_eq!(Pattern::parse(text).unwrap().to_string(), text);
        }
        assert_eq!(Pattern::parse("%k\\n").unwrap(), Pattern::parse("%k").unwrap());
    }

    #[test]
    fn an_invalid_pattern_has_an_error_with_the_reason() {
        for (text, reason) in [
            ("%q", "%q is not a field; use %k key"),
            ("key", "no field"),
            ("%k%s", "nothing between"),
            ("%k %", "%%"),
            ("%k\\q", "\\n"),
            ("%k\\xff", "\\x"),
        ] {
            let message = Pattern::parse(text).unwrap_err();
            assert!(message.contains(reason), "{text}: {message}");
        }
        assert!(Pattern::parse(&"%k ".repeat(17)).unwrap_err().contains("17 fields"));
    }

    #[test]
    fn the_value_takes_the_text_that_other_fields_leave() {
        let cells = |cells: &[&str]| Some(cells.iter().map(|cell| (*cell).to_owned()).collect::<Vec<_>>());
        assert_eq!(cut("%k::%s", "a::b::c"), cells(&["a", "b::c"]));
        assert_eq!(cut("%k: %s [%p]\\n", "a: x [1] [2]"), cells(&["a", "x [1]", "2"]));
        assert_eq!(cut("%k %j %x", "a {} 1 2"), cells(&["a", "{}", "1 2"]));
        assert_eq!(cut("%k %s %x", "a {} 1 2"), cells(&["a", "{} 1", "2"]));
        assert_eq!(cut("%p|%k", "3|a|b"), cells(&["3", "a|b"]));
        assert_eq!(cut("%p|%k", "a|b"), None);
        assert_eq!(cut("%k::%s", "no separator"), None);
        assert_eq!(cut("%c %k", "     16 New York"), cells(&["16", "New York"]));
    }

    #[test]
    fn a_json_key_may_contain_the_separator() {
        assert_eq!(key("%k,%s", r#"{"a":1,"b":2},{"c":3}"#).unwrap(), r#"{"a":1,"b":2}"#);
        assert_eq!(key("%k,%s", r#""a,b",x"#).unwrap(), "\"a,b\"");
        assert_eq!(key("%k,%s", "{a,x").unwrap(), "{a");
        assert_eq!(key("%k:%j", r#"user:1:{"a":"b:{"}"#).unwrap(), "user:1");
        assert_eq!(key("%k:%j", "user:null").unwrap(), "user");
    }

    #[test]
    fn times_and_headers_may_contain_the_separator() {
        assert_eq!(
            key("%T:Partition:%p:%h:%k:%j", "CreateTime:5:Partition:3:a:1:k:{}").unwrap(),
            "k"
        );
        assert_eq!(key("%T:%h:%k:%j", "NO_TIMESTAMP:NO_HEADERS:k:{}").unwrap(), "k");
        assert_eq!(key("%h:%k:%j", "a:1,b:2:k:{}").unwrap(), "k");
        assert_eq!(key("%h,%k,%j", r#"a:1,b:2,k,{"x":1}"#).unwrap(), "k");
        assert_eq!(key("%h,%k,%j", r#"a:1,user:2,{"x":1}"#).unwrap(), "user:2");
        assert_eq!(key("%h\\t%k\\t%s", "a:1,b:2\tuser:2\tc:3").unwrap(), "user:2");
    }

    #[test]
    fn a_pattern_with_too_many_fields_fits_no_record() {
        let pattern = Pattern::from_parts(vec![(";".to_owned(), FieldKind::Other); MAX_FIELDS + 1], "");
        assert_eq!(pattern.cut(";a".repeat(MAX_FIELDS + 1).as_bytes()), None);
    }
}
