//! A log as a strip of columns. A short log has a column for each offset. A long one shows the ends of its segments.

use crate::palette::Palette;
use partitura_draw::KeyMark;
use partitura_engine::base::{KeyId, Offset, ProducerId};
use partitura_engine::log::{Log, LogEntry, RemoteSegment};
use partitura_format::shortened;
use partitura_run::projections::traffic::RecordId;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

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
    /// The column's share of the bytes of its batch, as that is stored; `None` without a batch.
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
        /// A bare number is left out, because it looks like an offset.
        value: Option<String>,
        /// The record's value is null, so compaction deletes its key.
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

/// The columns of one or more segments. Without segments, it stands for those that are deleted or freed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SegmentFrame {
    /// Places in [`Log::segments`].
    pub(crate) segments: Range<usize>,
    /// Whether its records are only in the remote store.
    pub(crate) is_freed: bool,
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
    /// Freed segments share one frame in front of those on the disk.
    pub(crate) fn from_log(log: &Log, describe: Describe) -> Self {
        let offsets = |index: usize| log.segments()[index].base..log.segment_end(index);
        let columns = |offsets: Range<Offset>, _, most| {
            let entries = &mut log.entries_between(searched_from(&offsets), offsets.end);
            last_columns(entries, offsets, log.start(), most, describe)
        };
        Self::new(log.segments().len(), log.start(), &offsets, &columns)
    }

    /// The segments of a partition in the remote store.
    pub(crate) fn from_store(stored: &[Rc<RemoteSegment>], describe: Describe) -> Self {
        let offsets = |index: usize| stored[index].segment.base..stored[index].end;
        let columns = |offsets: Range<Offset>, index: usize, most| {
            let from = searched_from(&offsets);
            let entries = &mut stored[index].entries.iter().filter(|entry| entry.end_offset() > from);
            last_columns(entries, offsets, 0, most, describe)
        };
        match stored.len() {
            0 => Self::default(),
            count => Self::new(count, Offset::MAX, &offsets, &columns),
        }
    }

    /// The newest segments get the most columns. `offsets` gives those of the segment at a place, and `columns_of`
    /// at most that many columns for offsets at a place. Offsets from `start` to the first segment are freed.
    fn new(
        count: usize,
        start: Offset,
        offsets: &dyn Fn(usize) -> Range<Offset>,
        columns_of: &dyn Fn(Range<Offset>, usize, usize) -> Vec<StripColumn>,
    ) -> Self {
        let mut groups: Vec<Range<usize>> = (0..count).map(|place| place..place + 1).collect();
        if count > FRAMES {
            groups.splice(2..count + 3 - FRAMES, Some(2..count + 3 - FRAMES));
        }
        let span = |segments: Range<usize>| (offsets(segments.start).start..offsets(segments.end - 1).end, segments);
        let (first, start) = (offsets(0).start, start.min(offsets(0).start));
        let gone = [0..start, start..first].into_iter().filter(|gone| !gone.is_empty());
        let groups: Vec<_> = gone
            .map(|gone| (gone, 0..0))
            .chain(groups.into_iter().map(span))
            .collect();
        // The newest segments get the space first.
        let mut spare = COLUMNS - groups.len() * NARROWEST;
        let mut parts = Vec::new();
        for (offsets, segments) in groups.into_iter().rev() {
            let (end, is_freed) = (offsets.end, segments.is_empty() && offsets.end > start);
            let mut columns = match segments.len() {
                0 if !is_freed => vec![column(offsets, ColumnContent::Deleted)],
                0 | 1 => columns_of(offsets, segments.start, NARROWEST + spare),
                _ => vec![column(offsets, ColumnContent::More)],
            };
            columns.resize(columns.len().max(NARROWEST), column(end..end, ColumnContent::Nothing));
            spare -= columns.len() - NARROWEST;
            parts.push((segments, is_freed, columns));
        }
        let mut strip = Self::default();
        for (segments, is_freed, columns) in parts.into_iter().rev() {
            let from = strip.columns.len();
            strip.columns.extend(columns);
            strip.frames.push(SegmentFrame {
                segments,
                is_freed,
                columns: from..strip.columns.len(),
            });
        }
        strip
    }

    /// The column with the newest record of each subject; `None` if the strip leaves records out.
    pub(crate) fn newest_of_each_key(&self) -> Option<BTreeMap<KeyId, usize>> {
        let mut newest = BTreeMap::new();
        for (index, column) in self.columns.iter().enumerate() {
            match column.content {
                ColumnContent::Record { id, .. } => newest.insert(id.0, index),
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

    /// Whether the record of a column is only in the remote store.
    pub(crate) fn is_freed(&self, index: usize) -> bool {
        self.frames
            .iter()
            .any(|frame| frame.is_freed && frame.columns.contains(&index))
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
        key: palette.record_mark((record.subject, record.sequence)),
        text: format!("{}: {said}", palette.text(record.subject)),
        value: value
            .filter(|_| !record.is_tombstone())
            .and_then(|value| value.split_whitespace().next_back())
            .filter(|word| !word.bytes().all(|byte| byte.is_ascii_digit()))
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

fn searched_from(offsets: &Range<Offset>) -> Offset {
    offsets.start.max(offsets.end.saturating_sub(SEARCHED))
}

/// The last columns of a segment, at most `most`. The first one stands for all offsets that do not fit.
fn last_columns(
    entries: &mut dyn Iterator<Item = &LogEntry>,
    offsets: Range<Offset>,
    start: Offset,
    most: usize,
    describe: Describe,
) -> Vec<StripColumn> {
    let (base, from, end) = (offsets.start, searched_from(&offsets), offsets.end);
    let (mut columns, mut next) = (Vec::new(), from);
    for entry in entries {
        for (offset, content) in contents(entry, from, describe) {
            add_gap(&mut columns, next..offset);
            let content = if offset < start {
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
