//! A log as a strip of columns. A short log has a column for each offset. A long one shows the ends of its segments.

use crate::palette::Palette;
use partitura_draw::KeyMark;
use partitura_engine::base::{KeyId, Offset, ProducerId, ShortMap};
use partitura_engine::log::{Log, LogEntry, RemoteSegment};
use partitura_format::shortened;
use partitura_run::derived::projections::traffic::RecordId;
use std::ops::Range;
use std::rc::Rc;

/// The maximum number of columns in a strip.
pub(crate) const COLUMNS: usize = 28;
/// The maximum number of frames for segments. With more segments, the middle ones share a frame.
const FRAMES: usize = 6;
/// The minimum number of columns in a frame, so that its label fits.
const NARROWEST: usize = 3;
/// The longest run of removed offsets that gets a column per offset. A longer run shares one column.
const SINGLE_GAPS: u64 = 4;
/// How many offsets back from its end a segment is searched for records.
const SEARCHED: u64 = 256;

/// One column of a log's strip, which stands for one offset or a range of offsets.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct StripColumn {
    /// The offsets that the column stands for. Empty if the column only pads its frame.
    pub(crate) offsets: Range<Offset>,
    /// A record, a transaction marker, or a placeholder.
    pub(crate) content: ColumnContent,
    /// The producer whose transaction the column's batch belongs to, if any.
    pub(crate) transaction: Option<ProducerId>,
    /// The base offset of the column's batch.
    pub(crate) batch: Option<Offset>,
    /// The stored size of the column's batch divided by its number of records, in bytes. `None` without a batch.
    pub(crate) bytes: Option<u32>,
}

/// What a column shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ColumnContent {
    /// A data record.
    Record {
        id: RecordId,
        /// The letters and the colour of the record's subject.
        key: KeyMark,
        /// The subject and the value, for the tooltip: `match-7: update 12`.
        text: String,
        /// The last word of the record's value, if the scenario or the user gave it one: `Bern` for `lives in Bern`. A
        /// bare number is left out, because it looks like an offset.
        value: Option<String>,
        /// The record's value is null, so compaction deletes its key.
        is_tombstone: bool,
    },
    /// The control record that ends a transaction.
    Marker {
        /// `true` for a commit, `false` for an abort.
        commit: bool,
    },
    /// Compaction has removed the records.
    Gap,
    /// The records are before the log start offset.
    Deleted,
    /// An ellipsis for offsets that do not fit into the strip.
    More,
    /// Padding for a frame that would be too narrow for its label.
    Nothing,
}

/// A frame around the columns of one or more segments. A frame without segments stands for offsets that are deleted or
/// only in the remote store.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SegmentFrame {
    /// Indexes in [`Log::segments`].
    pub(crate) segments: Range<usize>,
    /// Whether the frame's records are only in the remote store.
    pub(crate) is_freed: bool,
    /// Indexes in [`LogStrip::columns`]; at least three.
    pub(crate) columns: Range<usize>,
}

/// One replica's log in at most [`COLUMNS`] columns.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct LogStrip {
    /// The columns, by ascending offset.
    pub(crate) columns: Vec<StripColumn>,
    /// The frames, from left to right. Each column is in exactly one frame.
    pub(crate) frames: Vec<SegmentFrame>,
}

/// Turns a record into the content of its column.
pub(crate) type Describe<'a> = &'a dyn Fn(&partitura_engine::log::Record) -> ColumnContent;

impl LogStrip {
    /// Builds the strip of a replica's log. Segments that are only in the remote store share one frame, in front of the
    /// local ones.
    pub(crate) fn from_log(log: &Log, describe: Describe) -> Self {
        let offsets = |index: usize| log.segments()[index].base..log.segment_end(index);
        let columns = |offsets: Range<Offset>, _, max_columns| {
            let entries = &mut log.entries_between(searched_from(&offsets), offsets.end);
            last_columns(entries, offsets, log.start(), max_columns, describe)
        };
        Self::new(log.segments().len(), log.start(), &offsets, &columns)
    }

    /// Builds the strip of a partition's segments in the remote store.
    pub(crate) fn from_store(stored: &[Rc<RemoteSegment>], describe: Describe) -> Self {
        let offsets = |index: usize| stored[index].segment.base..stored[index].end;
        let columns = |offsets: Range<Offset>, index: usize, max_columns| {
            let from = searched_from(&offsets);
            let entries = &mut stored[index].entries.iter().filter(|entry| entry.end_offset() > from);
            last_columns(entries, offsets, Offset::ZERO, max_columns, describe)
        };
        match stored.len() {
            0 => Self::default(),
            count => Self::new(count, Offset::MAX, &offsets, &columns),
        }
    }

    /// Lays out `count` segments as frames around columns, giving the newest the most columns. `offsets` returns the
    /// offsets of the segment at an index. `columns_of(offsets, segment_index, max_columns)` returns a frame's columns.
    /// Offsets before `start` are deleted, and those from there to the first segment are only in the remote store.
    fn new(
        count: usize,
        start: Offset,
        offsets: &dyn Fn(usize) -> Range<Offset>,
        columns_of: &dyn Fn(Range<Offset>, usize, usize) -> Vec<StripColumn>,
    ) -> Self {
        // The indexes of the segments in each frame.
        let mut groups: Vec<Range<usize>> = (0..count).map(|index| index..index + 1).collect();
        if count > FRAMES {
            // The two oldest segments and the `FRAMES - 3` newest keep their own frames. The rest share one.
            let middle = 2..count + 3 - FRAMES;
            groups.splice(middle.clone(), Some(middle));
        }
        let span = |segments: Range<usize>| (offsets(segments.start).start..offsets(segments.end - 1).end, segments);

        // The deleted offsets, and those that are only in the remote store, each get a frame without segments.
        let first_local = offsets(0).start;
        let start = start.min(first_local);
        let gone = [Offset::ZERO..start, start..first_local]
            .into_iter()
            .filter(|gone| !gone.is_empty());
        // The offsets and the segments of each frame, oldest first.
        let frames: Vec<_> = gone
            .map(|gone| (gone, 0..0))
            .chain(groups.into_iter().map(span))
            .collect();

        // Each frame has at least `NARROWEST` columns. The newest segments get the spare ones first.
        let mut spare_columns = COLUMNS - frames.len() * NARROWEST;
        let mut parts = Vec::new();
        for (offsets, segments) in frames.into_iter().rev() {
            let end = offsets.end;
            // A frame without segments is either deleted, or freed locally and only in the remote store.
            let is_freed = segments.is_empty() && offsets.end > start;
            let mut columns = match segments.len() {
                0 if !is_freed => vec![column(offsets, ColumnContent::Deleted)],
                0 | 1 => columns_of(offsets, segments.start, NARROWEST + spare_columns),
                _ => vec![column(offsets, ColumnContent::More)],
            };
            columns.resize(columns.len().max(NARROWEST), column(end..end, ColumnContent::Nothing));
            spare_columns -= columns.len() - NARROWEST;
            parts.push((segments, is_freed, columns));
        }

        // Join the parts, oldest first again.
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
    pub(crate) fn newest_of_each_key(&self) -> Option<ShortMap<KeyId, usize>> {
        let mut newest = ShortMap::new();
        for (index, column) in self.columns.iter().enumerate() {
            match column.content {
                ColumnContent::Record { id, .. } => newest.insert(id.0, index),
                ColumnContent::More => return None,
                _ => continue,
            };
        }
        Some(newest)
    }

    /// Returns the index of the column border in front of `offset`: the number of columns that end at or before it.
    pub(crate) fn border(&self, offset: Offset) -> usize {
        let is_before = |column: &StripColumn| !column.offsets.is_empty() && column.offsets.end <= offset;
        self.columns.iter().rposition(is_before).map_or(0, |index| index + 1)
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

/// Returns the content of a record's column. `value` is the record's value as text. Without one, the tooltip has the
/// record's sequence number instead.
pub(crate) fn describe(
    record: &partitura_engine::log::Record,
    palette: &Palette,
    value: Option<&str>,
) -> ColumnContent {
    let value_text = value.map_or_else(|| format!("update {}", record.sequence), str::to_owned);
    let shown_value = if record.is_tombstone() { None } else { value };
    ColumnContent::Record {
        id: (record.subject, record.sequence),
        key: palette.record_mark((record.subject, record.sequence)),
        text: format!("{}: {value_text}", palette.text(record.subject)),
        // The tile shows the last word of the value, unless that is a bare number, which looks like an offset.
        value: shown_value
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

/// Returns the last columns of a segment, at most `max_columns`. If some offsets do not fit, the first column stands
/// for them.
fn last_columns(
    entries: &mut dyn Iterator<Item = &LogEntry>,
    offsets: Range<Offset>,
    log_start: Offset,
    max_columns: usize,
    describe: Describe,
) -> Vec<StripColumn> {
    let base = offsets.start;
    // Only the end of a long segment is searched for records.
    let from = searched_from(&offsets);
    let end = offsets.end;
    let mut columns = Vec::new();
    let mut next_offset = from;
    for entry in entries {
        for (offset, content) in contents(entry, from, describe) {
            // Offsets between two records were removed by compaction.
            add_gap(&mut columns, next_offset..offset);
            let content = if offset < log_start {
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
            next_offset = offset + 1;
        }
    }
    add_gap(&mut columns, next_offset..end);

    // Keep the newest columns, and put one ellipsis before them for all earlier offsets.
    if from > base || columns.len() > max_columns {
        columns.drain(..columns.len().saturating_sub(max_columns - 1));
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
    let records = entry.records().skip(entry.index_of(from));
    records
        .map(move |(offset, record)| (offset, describe(record)))
        .chain(marker)
}

fn add_gap(columns: &mut Vec<StripColumn>, offsets: Range<Offset>) {
    if offsets.end - offsets.start > SINGLE_GAPS {
        columns.push(column(offsets, ColumnContent::Gap));
    } else {
        columns.extend(
            offsets
                .start
                .until(offsets.end)
                .map(|offset| column(offset..offset + 1, ColumnContent::Gap)),
        );
    }
}
