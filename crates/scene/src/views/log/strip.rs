//! A log as a strip of columns. A short log has a column for each offset. A long one shows the ends of its segments.

use crate::palette::Palette;
use partitura_draw::KeyMark;
use partitura_engine::base::{KeyId, Offset, ProducerId};
use partitura_engine::log::{Log, LogEntry};
use partitura_run::account::traffic::RecordId;
use partitura_words::shortened;
use std::collections::BTreeMap;
use std::ops::Range;

/// The most columns of a strip.
pub(crate) const COLUMNS: usize = 28;
/// The most segments with a frame of their own. Further ones, in the middle, share a frame.
const FRAMES: usize = 6;
/// A frame has at least this many columns, so that its words fit.
const NARROWEST: usize = 3;
/// More removed offsets in a row share one column.
const SINGLE_GAPS: u64 = 4;
/// How far back a segment is searched for records.
const SEARCHED: u64 = 256;

/// One column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StripColumn {
    /// Empty for a column that only fills its frame.
    pub(crate) offsets: Range<Offset>,
    /// A record, a marker, or what stands for offsets without one.
    pub(crate) content: ColumnContent,
    /// The producer whose transaction it belongs to.
    pub(crate) transaction: Option<ProducerId>,
    /// The first offset of its batch.
    pub(crate) batch: Option<Offset>,
    /// Its share of the bytes of its batch, as that is stored; `None` without a batch.
    pub(crate) bytes: Option<u32>,
}

/// What a column shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ColumnContent {
    /// `text` has the key and the value.
    Record {
        id: RecordId,
        /// The letters and the colour of its subject.
        key: KeyMark,
        /// For the tooltip: `match-7: update 12`.
        text: String,
        /// The last word of its value, if the scenario or a person gave it one: `Bern` for `lives in Bern`.
        value: Option<String>,
        /// Its value is null, so compaction deletes its key.
        is_tombstone: bool,
    },
    /// The control record that ends a transaction.
    Marker {
        /// `false` for an abort.
        commit: bool,
    },
    /// Compaction has removed the records.
    Gap,
    /// The records are before the log start offset.
    Deleted,
    /// Offsets for which there is no space.
    More,
    /// Fills a frame that would be too narrow for its words.
    Nothing,
}

/// The columns of one or more segments. Without segments, it stands for those that are deleted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SegmentFrame {
    /// Places in [`Log::segments`].
    pub(crate) segments: Range<usize>,
    /// Indexes in [`LogStrip::columns`]; at least three.
    pub(crate) columns: Range<usize>,
}

/// One replica's log in at most [`COLUMNS`] columns.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct LogStrip {
    /// By ascending offset.
    pub(crate) columns: Vec<StripColumn>,
    /// From left to right. Each column is in exactly one.
    pub(crate) frames: Vec<SegmentFrame>,
}

/// Turns a record into the content of its column.
pub(crate) type Describe<'a> = &'a dyn Fn(&partitura_engine::log::Record) -> ColumnContent;

impl LogStrip {
    /// The newest segments get the most columns.
    pub(crate) fn from_log(log: &Log, describe: Describe) -> Self {
        let count = log.segments().len();
        let mut groups: Vec<Range<usize>> = (0..count).map(|place| place..place + 1).collect();
        if count > FRAMES {
            groups.splice(2..count + 3 - FRAMES, Some(2..count + 3 - FRAMES));
        }
        let first = log.segments()[0].base;
        if first > 0 {
            groups.insert(0, 0..0);
        }
        // The newest segments get the space first.
        let mut spare = COLUMNS - groups.len() * NARROWEST;
        let mut parts = Vec::new();
        for segments in groups.into_iter().rev() {
            let mut columns = match segments.len() {
                0 => vec![column(0..first, ColumnContent::Deleted)],
                1 => last_columns(log, segments.start, NARROWEST + spare, describe),
                _ => vec![column(
                    log.segments()[segments.start].base..log.segment_end(segments.end - 1),
                    ColumnContent::More,
                )],
            };
            let end = columns.last().map_or(log.end(), |last| last.offsets.end);
            columns.resize(columns.len().max(NARROWEST), column(end..end, ColumnContent::Nothing));
            spare -= columns.len() - NARROWEST;
            parts.push((segments, columns));
        }
        let mut strip = Self::default();
        for (segments, columns) in parts.into_iter().rev() {
            let from = strip.columns.len();
            strip.columns.extend(columns);
            strip.frames.push(SegmentFrame {
                segments,
                columns: from..strip.columns.len(),
            });
        }
        strip
    }

    /// The column with the newest record of each subject; `None` if the strip leaves records out.
    pub(crate) fn newest_of_each_key(&self) -> Option<BTreeMap<KeyId, usize>> {
        let mut newest = BTreeMap::new();
        for (place, column) in self.columns.iter().enumerate() {
            match column.content {
                ColumnContent::Record { id, .. } => newest.insert(id.0, place),
                ColumnContent::More => return None,
                _ => continue,
            };
        }
        Some(newest)
    }

    /// The number of columns that end at or before an offset, which is the place of a line in front of that offset.
    pub(crate) fn border(&self, offset: Offset) -> usize {
        let is_before = |column: &StripColumn| !column.offsets.is_empty() && column.offsets.end <= offset;
        self.columns.iter().rposition(is_before).map_or(0, |place| place + 1)
    }

    /// The columns of each batch.
    pub(crate) fn batches(&self) -> Vec<Range<usize>> {
        let mut from = 0;
        let runs = self.columns.chunk_by(|a, b| a.batch == b.batch).filter_map(|run| {
            from += run.len();
            run[0].batch.map(|_| from - run.len()..from)
        });
        runs.collect()
    }
}

/// The content of a record's column.
pub(crate) fn describe(
    record: &partitura_engine::log::Record,
    palette: &Palette,
    value: Option<&str>,
) -> ColumnContent {
    let said = value.map_or_else(|| format!("update {}", record.sequence), str::to_owned);
    ColumnContent::Record {
        id: (record.subject, record.sequence),
        key: palette.mark(record.subject),
        text: format!("{}: {said}", palette.text(record.subject)),
        value: value
            .filter(|_| !record.is_tombstone())
            .and_then(|value| value.split_whitespace().next_back())
            .map(|word| shortened(word, 6)),
        is_tombstone: record.is_tombstone(),
    }
}

fn column(offsets: Range<Offset>, content: ColumnContent) -> StripColumn {
    StripColumn {
        offsets,
        content,
        transaction: None,
        batch: None,
        bytes: None,
    }
}

/// The last columns of a segment, at most `most`. The first one stands for all offsets that do not fit.
fn last_columns(log: &Log, place: usize, most: usize, describe: Describe) -> Vec<StripColumn> {
    let (base, end) = (log.segments()[place].base, log.segment_end(place));
    let from = base.max(end.saturating_sub(SEARCHED));
    let (mut columns, mut next) = (Vec::new(), from);
    for entry in log.entries_between(from, end) {
        for (offset, content) in contents(entry, from, describe) {
            add_gap(&mut columns, next..offset);
            let content = if offset < log.start() {
                ColumnContent::Deleted
            } else {
                content
            };
            columns.push(StripColumn {
                offsets: offset..offset + 1,
                content,
                transaction: entry.batch.transaction(),
                batch: Some(entry.base_offset),
                bytes: Some(entry.batch.size_bytes() / entry.batch.len().max(1)),
            });
            next = offset + 1;
        }
    }
    add_gap(&mut columns, next..end);
    if from > base || columns.len() > most {
        columns.drain(..columns.len().saturating_sub(most - 1));
        columns.insert(0, column(base..columns[0].offsets.start, ColumnContent::More));
    }
    columns
}

/// The records of a batch from an offset on, or its marker.
fn contents<'a>(
    entry: &'a LogEntry,
    from: Offset,
    describe: Describe<'a>,
) -> impl Iterator<Item = (Offset, ColumnContent)> {
    let marker = entry
        .batch
        .marker()
        .map(|marker| (entry.base_offset, ColumnContent::Marker { commit: marker.commit }));
    let records = entry.records().skip(entry.place_of(from));
    records
        .map(move |(offset, record)| (offset, describe(record)))
        .chain(marker)
}

fn add_gap(columns: &mut Vec<StripColumn>, offsets: Range<Offset>) {
    if offsets.end - offsets.start > SINGLE_GAPS {
        columns.push(column(offsets, ColumnContent::Gap));
    } else {
        columns.extend(offsets.map(|offset| column(offset..offset + 1, ColumnContent::Gap)));
    }
}
