//! Draws the records of a log in its strip: a tile in each cell, squares in columns, or a band of stripes.

use super::squares;
use crate::drawing::Sheet;
use partitura_draw::symbols::{cross_symbol, empty_slots, more_records, open_lane, skipped_records, tick_symbol};
use partitura_draw::{
    Ink, PathData, Placement, READ_OPACITY, RecordLook, Rect, Shape, Strip, Tile, TileId, Timing, Travel, draw_tiles,
};
use partitura_engine::base::{KeyId, Micros, Offset, ShortMap};
use partitura_engine::log::Log;
use partitura_run::derived::projections::traffic::RecordId;
use std::mem::take;
use tiny_sort::stable::sort;

/// The most named records that dock at the left edge of a strip.
const MAX_DOCKED: usize = 2;
/// The most markers that the search for a log's last record passes. The limit keeps a frame fast.
const MAX_TRAILING_MARKERS: usize = 16;

/// A record at its offset in a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct StoredRecord {
    pub(crate) id: RecordId,
    pub(crate) offset: Offset,
    /// The offset of the record's cell in its strip. It differs only in a log that is aligned with another one.
    pub(crate) strip_offset: Offset,
    pub(crate) key: Option<KeyId>,
    /// When the record was sent to this log.
    pub(crate) sent_us: Micros,
    /// Whether a consumer has written the record, as a retry, a dead letter or a redrive.
    pub(crate) is_forwarded: bool,
}

impl StoredRecord {
    /// Returns the instance of the record's tile in a log whose tiles have `of_log`. A redrive puts a record into the
    /// topic's own log for a second time, where it must not take over the tile of the first.
    pub(crate) fn instance(&self, of_log: u16) -> u16 {
        if self.is_forwarded && of_log == 0 {
            TileId::REPEATED
        } else {
            of_log
        }
    }

    /// Looks up the record at `offset`. `None` for a transaction marker, and for a record that is deleted.
    pub(crate) fn at(log: &Log, offset: Offset) -> Option<Self> {
        if offset < log.start() {
            return None;
        }
        let entry = log.entries_from(offset).next()?;
        let (index, record) = entry.record_at(offset)?;
        Some(Self {
            id: record.id(),
            offset,
            strip_offset: offset,
            key: record.key,
            sent_us: entry.batch.sent_us(index),
            // Only a record that a consumer has forwarded has these headers, which describe its retries.
            is_forwarded: !entry.batch.headers().is_empty(),
        })
    }
}

/// A log, and how its strip shows it.
pub(crate) struct LogPicture<'a> {
    /// The id of the strip's layers, such as `lane-3`.
    pub(crate) id: &'a str,
    /// Tells the tiles of this log from those of the same records in other logs.
    pub(crate) instance: u16,
    pub(crate) log: &'a Log,
    /// The positions of the offsets. The replicas of a partition share them, so the log may end earlier.
    pub(crate) strip: &'a Strip,
    /// The offset of the strip at which the log ends.
    pub(crate) end: Offset,
    /// Translates an offset of the strip into one of the log. `None` if the log has nothing there.
    pub(crate) own_offset: &'a dyn Fn(Offset) -> Option<Offset>,
    /// The colour of a symptom, which tints the strip.
    pub(crate) symptom: Option<Ink>,
    /// Whether the tiles name their keys.
    pub(crate) shows_keys: bool,
    /// Whether a named record gets its frame and its name here. Off if it has a tile of its own elsewhere.
    pub(crate) shows_names: bool,
    /// Whether the last record keeps a cell of the full size among squares or on a band, so that it can be clicked.
    pub(crate) shows_last: bool,
    /// The offsets of the strip's named records, which stay in view. If it is `None`, they are looked up near the end.
    pub(crate) named: Option<&'a [Offset]>,
    /// Returns the state of a record.
    pub(crate) look: &'a dyn Fn(&StoredRecord) -> RecordLook,
    /// Returns a text that a record has in place of its key.
    pub(crate) text: &'a dyn Fn(&StoredRecord) -> Option<String>,
}

impl<'a> LogPicture<'a> {
    /// Returns the picture of a log whose records are unread and at rest.
    pub(crate) fn new(id: &'a str, log: &'a Log, strip: &'a Strip) -> Self {
        Self {
            id,
            instance: 0,
            log,
            strip,
            end: log.end(),
            // Each offset of the strip is the same offset in the log.
            own_offset: &Some,
            symptom: None,
            shows_keys: true,
            shows_names: true,
            shows_last: false,
            named: None,
            look: &|_| RecordLook::Plain,
            text: &|_| None,
        }
    }

    /// The free slot for the log's next record.
    pub(crate) fn next_slot(&self) -> Rect {
        let docked = if self.is_out_of_view() {
            self.strip.pitch.cell
        } else {
            0.0
        };
        self.strip.slot(self.strip.border(self.end.0) + docked)
    }

    /// Whether the log ends so far behind that of another replica that all its records are left of the strip.
    fn is_out_of_view(&self) -> bool {
        self.end > 0 && self.log.records() > 0 && !self.strip.shows((self.end - 1).0)
    }

    /// Returns the newest record. In a log with transactions, markers follow it.
    fn last_record(&self) -> Option<StoredRecord> {
        let mut newest = Offset::ZERO.until(self.end).rev().take(MAX_TRAILING_MARKERS + 1);
        newest.find_map(|offset| self.record_at(offset))
    }

    pub(super) fn record_at(&self, strip_offset: Offset) -> Option<StoredRecord> {
        let record = StoredRecord::at(self.log, (self.own_offset)(strip_offset)?)?;
        Some(StoredRecord { strip_offset, ..record })
    }
}

impl Sheet<'_> {
    /// Draws a log in its strip.
    pub(crate) fn log(&mut self, picture: &LogPicture) {
        let LogPicture { id, strip, log, .. } = *picture;
        #[cfg(test)]
        self.drawing.logs.push(super::tests::DrawnLog::new(picture));

        // The background: a lane that ends in a free slot for the next record.
        let slot = picture.next_slot();
        let mut background = match strip.squares {
            Some(_) => squares::background(strip),
            None => open_lane(strip.rect, slot, picture.symptom),
        };
        if strip.has_more && log.records() > 0 {
            background.push(more_records(strip));
        }
        self.layer(id, background);

        // The records: squares, a cell for each or, if the strip is zoomed out too far, a band of coloured stripes.
        let shapes = if strip.squares.is_some() {
            self.squares(picture)
        } else if strip.has_cells() {
            self.cells(picture)
        } else {
            self.band(picture)
        };
        // Squares cross-fade when their arrangement changes.
        let arrangement = strip.squares.map(|squares| (squares.per_column, squares.records));
        let records = Shape::group(arrangement, Placement::Strip(strip.scale(picture.end.0)), shapes);
        // If all records have scrolled out of view, the last one stays at the left edge, so that the log does not look
        // empty. With `shows_last`, it also keeps a full cell on a band, so that it can be clicked.
        let has_last = picture.is_out_of_view() || (picture.shows_last && !strip.has_cells());
        let last = if has_last { picture.last_record() } else { None };
        let last = last.map(|record| {
            let tile = self.stored_tile(picture, &record, strip.cell(record.strip_offset.0));
            if picture.shows_last && !tile.is_named() {
                self.note_stored(&tile, record);
            }
            tile.without_name()
        });
        self.layer(
            format!("{id}-records"),
            [vec![records], draw_tiles(last.iter())].concat(),
        );
        self.named_records(picture);
        // Labels should not cover the records.
        self.keep_clear(Rect {
            w: slot.x - strip.rect.x + strip.squares.map_or(0.0, |squares| 2.0 * squares.pitch),
            ..strip.rect
        });
    }

    /// Adds a tile, unless the picture has one with its id.
    pub(crate) fn record_once(&mut self, tile: Tile) {
        if self.drawing.tiles.iter().all(|other| other.id != tile.id) {
            self.record(tile);
        }
    }

    /// Returns the shapes of a cell for each record. A named record is left out, and added to the drawing as a tile of
    /// its own, which lies in front of the layers.
    fn cells(&mut self, picture: &LogPicture) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for (offset, rect) in picture.strip.records(picture.end.0) {
            let Some(record) = picture.record_at(Offset(offset)) else {
                // The log has this offset, but no record there: a marker, or a gap that compaction has left.
                if let Some(log_offset) = (picture.own_offset)(Offset(offset)) {
                    shapes.push(Shape::group(
                        offset,
                        Placement::Layout,
                        no_record(picture.log, log_offset, rect),
                    ));
                }
                continue;
            };
            let mut tile = self.stored_tile(picture, &record, rect);
            tile.travel = None;
            // In a zoomed-out strip, `named_records` gives a named record a tile of the full size.
            let gets_larger_tile = tile.is_named() && picture.strip.is_zoomed_out();
            if picture.strip.shows(offset) && !gets_larger_tile {
                // A lesson step can point at the records that are noted.
                self.note_stored(&tile, record);
                if tile.is_named() {
                    self.add_named(&record, tile);
                    continue;
                }
            }
            // An ordinary cell has no name and no highlight frame.
            tile.title = None;
            shapes.push(Shape::group(offset, Placement::Layout, tile.shapes()));
        }
        shapes
    }

    /// Adds a full-size tile for each named record that has scrolled out of view, or lies in a zoomed-out strip.
    fn named_records(&mut self, picture: &LogPicture) {
        if !picture.shows_names {
            return;
        }
        let strip = picture.strip;
        let mut offsets = match picture.named {
            Some(offsets) => offsets.to_vec(),
            None => self.named_offsets(picture.log),
        };
        offsets.retain(|offset| *offset < picture.end && (strip.is_zoomed_out() || !strip.shows(offset.0)));
        sort(&mut offsets);
        let out_of_view = offsets.iter().filter(|offset| !strip.shows(offset.0)).count();

        // The records that are out of view come first, and only the newest `MAX_DOCKED` of them stay at the left edge.
        // So that tiles do not overlap, each starts at `free_x` at the earliest.
        let mut free_x = f64::NEG_INFINITY;
        let mut has_gap = false;
        for &offset in &offsets[out_of_view.saturating_sub(MAX_DOCKED)..] {
            let Some(record) = picture.record_at(offset) else {
                continue;
            };
            let mut rect = strip.cell(offset.0);
            rect.x = rect.x.max(free_x).min(strip.rect.right() - rect.w);
            free_x = rect.x + strip.pitch.cell + if strip.squares.is_some() { 6.0 } else { 0.0 };
            let tile = self.stored_tile(picture, &record, rect);
            if tile.is_named() {
                self.note_stored(&tile, record);
                self.add_named(&record, tile);
                has_gap = !strip.shows(offset.0);
            }
        }
        // Without a sign, a docked record would seem to come right before its neighbour.
        if has_gap && strip.has_cells() && !strip.is_zoomed_out() {
            let gap = strip
                .slot(free_x - (strip.pitch.cell - strip.slot(0.0).w) / 2.0)
                .inset(-1.0);
            self.layer(format!("{}-gap", picture.id), skipped_records(gap).to_vec());
        }
    }

    /// Notes a record that is in view, so that a step can point at it.
    fn note_stored(&mut self, tile: &Tile, record: StoredRecord) {
        self.stored_records.push((record, tile.rect));
        if tile.mark.letters.chars().count() > 2 && tile.look == RecordLook::Plain {
            self.named_cells
                .push(tile.rect.inset(0.2 * tile.rect.h.min(tile.rect.w)));
        }
        #[cfg(test)]
        if let Some(log) = self.drawing.logs.last_mut() {
            log.cells.push((record, tile.rect));
            log.looks.push(tile.look);
        }
    }

    fn add_named(&mut self, record: &StoredRecord, mut tile: Tile) {
        // Of a record's tiles in several logs, the youngest gets the name.
        tile.travel = Some(Travel {
            route: Vec::new(),
            timing: Timing::Tween {
                age_ms: self.age_ms(record.sent_us),
            },
        });
        // A duplicate has the id of its original.
        while self.drawing.tiles.iter().any(|other| other.id == tile.id) {
            tile.id.instance = tile.id.instance.wrapping_add(TileId::REPEATED);
        }
        self.record(tile);
    }

    /// Creates the tile of a record in its cell `rect`, with the look and the texts that `picture` asks for.
    fn stored_tile(&self, picture: &LogPicture, record: &StoredRecord, rect: Rect) -> Tile {
        let (subject, _) = record.id;
        // A record that was sent without a key can get one in a later topic. So start with its subject's letters, which
        // `with_key` removes if the record has no key in this log.
        let tile = Tile {
            mark: self.shown.palette.mark(subject),
            ..self.tile(record.id, record.instance(picture.instance), rect)
        };
        let mut tile = self.with_key(tile, subject, picture.shows_keys && record.key.is_some());
        if let Some(text) = (picture.text)(record) {
            tile = tile.with_text(&text);
        }
        if !picture.shows_names {
            tile.title = None;
        }
        tile.look = match (picture.look)(record) {
            // A record that the lesson names does not turn pale once it is read.
            RecordLook::Read if tile.is_named() => RecordLook::Plain,
            look => look,
        };

        // A part of an offset is worse than none, so offsets are shown only if the log's highest one fits.
        let has_space = tile.has_two_lines() || tile.mark.letters.is_empty();
        let fits = Tile::width_for(&picture.log.end().saturating_sub(1).to_string(), tile.min_font) <= rect.w;
        tile.offset = (has_space && fits).then_some(record.offset.0);
        tile
    }

    /// Creates the tile of a record in a strip or on its way. With `shows_key` it has the name of its key. If the names
    /// do not fit, it has the initial of a key that the picture lists. It is never dimmed, because a pale tile is one
    /// that was read.
    pub(crate) fn keyed_tile(&self, id: RecordId, instance: u16, rect: Rect, shows_key: bool) -> Tile {
        self.with_key(self.tile(id, instance, rect), id.0, shows_key)
    }

    /// Labels `tile` with the name of its key if `shows_key`. If the names do not fit, it gets the initial of a key
    /// that the picture lists, or no text. The tile is never dimmed, because a pale tile is one that was read.
    fn with_key(&self, tile: Tile, subject: KeyId, shows_key: bool) -> Tile {
        let is_dimmed = false;
        let mut tile = tile.quiet_if(is_dimmed);
        let letters = take(&mut tile.mark.letters);
        if !shows_key || letters.is_empty() {
            return tile;
        }

        let name = self.shown.palette.text(subject);
        // The palette may have given the key arbitrary letters. Only real initials are shown.
        let is_initial = name
            .get(..letters.len())
            .is_some_and(|start| start.eq_ignore_ascii_case(&letters));
        // The longest of the frequent keys decides, so that short names do not appear among initials.
        if Tile::width_for(self.longest_key, self.min_font) <= tile.rect.w {
            tile.with_text(name)
        } else if self.lists_keys && is_initial {
            tile.with_text(&letters)
        } else {
            tile
        }
    }

    /// Draws the records as stripes in the colours of their keys. Those that are read lie under a translucent overlay
    /// (a veil), whose edge can move while the stripes stay as they are.
    fn band(&self, picture: &LogPicture) -> Vec<Shape> {
        let mut stripes: Vec<(Ink, Rect)> = Vec::new();
        let mut veils: Vec<Rect> = Vec::new();
        for (offset, rect) in picture.strip.records(picture.end.0) {
            let record = picture.record_at(Offset(offset));
            let ink = match record {
                Some(record) if (picture.look)(&record) == RecordLook::Lost => Ink::Bad,
                Some(record) => Ink::without_letters(self.shown.palette.colour(record.id.0)),
                // A marker, or a gap that compaction has left.
                None if (picture.own_offset)(Offset(offset)).is_some() => Ink::Line,
                None => continue,
            };
            // Neighbours of one colour merge into one box.
            let touches = |last: &Rect| rect.x - last.right() < 1e-3;
            match stripes.last_mut() {
                Some((last_ink, last)) if *last_ink == ink && touches(last) => *last = last.union(&rect),
                _ => stripes.push((ink, rect)),
            }

            let Some(record) = record else { continue };
            // `rect` can stand for several records, and the cursor can be among them. So the veil covers only the share
            // of its leading records that are pale.
            let is_pale = |index_in_stripe: &u64| {
                let look = (picture.look)(&StoredRecord {
                    offset: record.offset + *index_in_stripe,
                    strip_offset: record.strip_offset + *index_in_stripe,
                    ..record
                });
                matches!(look, RecordLook::Read | RecordLook::Void | RecordLook::Uncommitted)
            };
            if is_pale(&0) {
                let record_count = ((rect.w / picture.strip.pitch.record).round() as u64).max(1);
                let pale_count = if is_pale(&(record_count - 1)) {
                    record_count
                } else {
                    (0..record_count).take_while(is_pale).count() as u64
                };
                let veil = Rect {
                    w: rect.w * pale_count as f64 / record_count as f64,
                    ..rect
                };
                match veils.last_mut() {
                    Some(last) if touches(last) => *last = last.union(&veil),
                    _ => veils.push(veil),
                }
            }
        }

        band(picture.strip, stripes, veils)
    }
}

/// Draws the `stripes` of a strip whose cells would be too narrow, and the `veils` over those that are read.
pub(crate) fn band(strip: &Strip, stripes: Vec<(Ink, Rect)>, veils: Vec<Rect>) -> Vec<Shape> {
    let mut paths: ShortMap<Ink, PathData> = ShortMap::new();
    stripes
        .into_iter()
        .for_each(|(ink, rect)| paths.or_default(ink).add_box(rect, 0.0));
    let stripes = paths.into_iter().map(|(ink, path)| ink.fill().path(path));
    let band = Shape::group(strip.records_per_stripe(), Placement::Band, stripes.collect());
    let veil = |rect: Rect| Ink::Cell.fill().faded(1.0 - READ_OPACITY).rect(rect, 0.0);
    [band].into_iter().chain(veils.into_iter().map(veil)).collect()
}

/// Draws an offset without a record: a transaction marker, or the gap that compaction has left.
fn no_record(log: &Log, offset: Offset, rect: Rect) -> Vec<Shape> {
    let entry = log
        .entries_from(offset)
        .next()
        .filter(|entry| entry.base_offset == offset);
    let radius = 0.4 * rect.w.min(rect.h);
    match entry.and_then(|entry| entry.batch.marker()) {
        Some(marker) if marker.commit => tick_symbol(rect.centre(), radius).to_vec(),
        Some(_) => cross_symbol(rect.centre(), radius, Ink::Soft).to_vec(),
        None => vec![empty_slots([rect], Ink::Edge)],
    }
}
