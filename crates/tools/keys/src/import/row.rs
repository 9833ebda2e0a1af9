//! The fields of a row as texts, before they are parsed.

use super::bad::BadKind;
use super::number::parse_weight;
use super::timestamp::parse_timestamp;
use super::total::is_total_label;
use crate::keys::{ONE, Weight};
use crate::layout::{DecimalMark, Field, Layout};
use crate::pattern::NO_TIMESTAMP;
use std::borrow::Cow;

/// The fields of a row that the layout names.
#[derive(Debug, Default)]
pub(super) struct RowFields<'a> {
    /// The key as written in the file, or `None` for a row without a key.
    pub(super) key: Option<RawKey<'a>>,
    /// The text of the weight, or `None` if the layout has no weight.
    pub(super) weight: Option<Cow<'a, str>>,
    /// The text of the timestamp, or `None` if the layout or the row has none.
    pub(super) timestamp: Option<Cow<'a, str>>,
    /// The text of the partition, or `None` if the layout or the row has none.
    pub(super) partition: Option<Cow<'a, str>>,
    /// The name of the topic, or `None` if the layout or the row has none.
    pub(super) topic: Option<Cow<'a, str>>,
    /// The size of the value, or 0 if the layout or the row has none.
    pub(super) value_bytes: u64,
}

/// A key as written in the file.
#[derive(Debug)]
pub(super) enum RawKey<'a> {
    Text(Cow<'a, str>),
    /// The bytes of a key that is not text.
    Bytes(&'a [u8]),
}

impl<'a> RowFields<'a> {
    /// Reads the fields from a row with columns; `column` returns the bytes of each. `holds_bytes` tells whether a key
    /// that is not text is written as raw bytes. Kafka's tools do that; a spreadsheet does not.
    pub(super) fn from_columns(
        layout: &Layout,
        holds_bytes: bool,
        column: impl Fn(usize) -> Option<&'a [u8]>,
    ) -> Result<Self, BadKind> {
        let bytes = |field: &Field| match field {
            Field::Column(number) => column(*number).ok_or(BadKind::MissingField),
            Field::Path(_) => Err(BadKind::MissingField),
        };
        let text = |field: &Field| text(bytes(field)?);
        let optional = |field: &Option<Field>| field.as_ref().map(text).transpose();
        let key = match text(&layout.key) {
            Err(BadKind::NotUtf8) if holds_bytes => RawKey::Bytes(bytes(&layout.key)?),
            key => RawKey::Text(key?),
        };
        let value_bytes = match layout.value.as_ref().map(bytes) {
            Some(Ok(value)) => value.len() as u64,
            // In the output of a tool, a short row is the rest of a value, and has no key.
            Some(Err(missing)) if !layout.has_header => return Err(missing),
            _ => 0,
        };
        Ok(Self {
            key: Some(key),
            weight: optional(&layout.weight)?,
            timestamp: optional(&layout.timestamp)?,
            // A row still counts if its partition or topic cannot be read.
            partition: optional(&layout.partition).unwrap_or_default(),
            topic: optional(&layout.topic).unwrap_or_default(),
            value_bytes,
        })
    }

    pub(super) fn weight(&self, mark: DecimalMark) -> Result<Weight, BadKind> {
        let Some(text) = &self.weight else { return Ok(ONE) };
        parse_weight(text, mark).ok_or(BadKind::BadWeight)
    }

    pub(super) fn has_total_label(&self) -> bool {
        self.weight.is_some() && matches!(&self.key, Some(RawKey::Text(key)) if is_total_label(key))
    }

    /// The timestamp in µs since 1970. `None` if there is no timestamp, which Kafka's tools write as `NO_TIMESTAMP` or
    /// -1.
    pub(super) fn at_us(&self) -> Result<Option<u64>, BadKind> {
        match self.timestamp.as_deref() {
            None | Some("" | "-1") => Ok(None),
            Some(text) if text.as_bytes() == NO_TIMESTAMP => Ok(None),
            Some(text) => parse_timestamp(text).map(Some).ok_or(BadKind::BadTimestamp),
        }
    }

    /// The partition of the record, if the row has it.
    pub(super) fn partition(&self) -> Option<u32> {
        self.partition.as_deref()?.trim().parse().ok()
    }
}

fn text(bytes: &[u8]) -> Result<Cow<'_, str>, BadKind> {
    std::str::from_utf8(bytes)
        .map(Cow::Borrowed)
        .map_err(|_| BadKind::NotUtf8)
}
