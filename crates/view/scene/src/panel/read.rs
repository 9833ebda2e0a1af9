//! The rows of the panel *Read*.

use crate::palette::Palette;
use partitura_draw::KeyMark;
use partitura_engine::base::KeyId;
use partitura_run::Run;
use partitura_run::derived::projections::reading::{ProcessedRecords, ReadRecord};
use std::rc::Rc;

/// A processed record as text.
#[derive(Debug, Clone, PartialEq)]
pub struct ReadRow {
    /// The id of the `RecordProcessed` event.
    pub id: u64,
    /// The letters and colour of the record's subject.
    pub key: KeyMark,
    /// The name of the record's subject.
    pub subject: String,
    /// The text of the record.
    pub text: String,
    /// Whether the text was written by the user or the scenario. Generated records contain only their number.
    pub written: bool,
    /// Partition and consumer, such as `P2 · c1`.
    pub source: String,
    /// If this record was processed out of order, the sequence number of the later record that overtook it.
    pub after: Option<u32>,
    /// The record's sequence number within its subject.
    pub sequence: u32,
}

/// The last processed records, in the order of reading. `about` narrows them to one subject.
pub fn read_rows(run: &Run, palette: &Palette, about: Option<KeyId>) -> Rc<[ReadRow]> {
    let focus = run.focus();
    let texts = run.world().dictionary();
    let row = |read: &ReadRecord| {
        let record = focus.record_at(read.partition, read.offset);
        let value = record
            .and_then(|record| record.value)
            .map(|value| texts.value_text(value).to_string());
        ReadRow {
            id: read.event,
            key: palette.record_mark((read.subject, read.sequence)),
            subject: texts.key_text(read.subject).to_string(),
            // Only a value that the user or the scenario has written has a text. A generated one shows its number.
            written: value.is_some(),
            text: value.unwrap_or_else(|| format!("update {}", read.sequence)),
            source: format!("P{} · {}", read.partition, read.consumer),
            // The sequence number of the later record that has overtaken this one, if any.
            after: read.after,
            sequence: read.sequence,
        }
    };
    run.projections().reading.in_order(about).map(row).collect()
}

/// Returns the subjects that the rows can be filtered by: the first keys of the workload, and `about` even if it is no
/// longer in the workload.
pub fn subjects(run: &Run, palette: &Palette, about: Option<KeyId>) -> Rc<[(KeyId, String)]> {
    let keys = run.focus().keys();
    let known = keys.iter().filter(|key| key.index() < ProcessedRecords::SUBJECTS);
    let gone = about.iter().filter(|key| !keys.contains(key));
    known
        .chain(gone)
        .map(|key| (*key, format!("{}  {}", palette.label(*key), palette.text(*key))))
        .collect()
}
