//! Draws the records of a log in its strip: a tile in each cell, and stripes where they are compressed.

use crate::drawing::Sheet;
use partitura_draw::symbols::{cross_symbol, empty_slots, more_records, open_lane, tick_symbol};
use partitura_draw::{
    Ink, PathData, READ_OPACITY, RecordLook, Rect, Section, Shape, Strip, Tile, TileId, Travel, draw_tiles,
};
use partitura_engine::base::{KeyId, Micros, Offset, ShortMap};
use partitura_engine::log::Log;
use partitura_run::projections::traffic::RecordId;
use std::mem::take;

/// The number of cells by which a strip can scroll between two drawings, and still glide.
const MAX_GLIDE: f64 = 1.5;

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
        let entry = log.entries_from(offset).next().filter(|_| offset >= log.start())?;
        let (index, record) = entry.record_at(offset)?;
        Some(Self {
            id: record.id(),
            offset,
            strip_offset: offset,
            key: record.key,
            sent_us: entry.batch.sent_us(index),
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
    /// Returns the state of a record.
    pub(crate) look: &'a dyn Fn(&StoredRecord) -> RecordLook,
    /// Returns the route on which a record has come, if the eye can follow it.
    pub(crate) travel: &'a dyn Fn(&StoredRecord) -> Option<Travel>,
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
            own_offset: &Some,
            symptom: None,
            shows_keys: true,
            shows_names: true,
            look: &|_| RecordLook::Plain,
            travel: &|_| None,
        }
    }

    /// The free slot for the log's next record.
    pub(crate) fn next_slot(&self) -> Rect {
        self.strip.slot(self.strip.border(self.end))
    }

    fn record_at(&self, strip_offset: Offset) -> Option<StoredRecord> {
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

        let slot = picture.next_slot();
        let mut ground = open_lane(strip.rect, slot, picture.symptom);
        if strip.has_more && log.records() > 0 {
            ground.push(more_records(strip));
        }
        self.layer(id, ground);

        let mut stripes = Vec::new();
        for section in strip.sections.iter().filter(|section| section.is_compressed) {
            stripes.extend(self.stripes(picture, section));
        }
        self.layer(format!("{id}-stripes"), stripes);

        // The newest cells keep their layer when older ones are split off, so that they go on scrolling.
        let runs = strip.sections.iter().filter(|section| !section.is_compressed);
        for (number, section) in runs.rev().enumerate() {
            let id = format!("{id}-cells-{number}");
            let shapes = self.cells(picture, section, slot);
            // A glide repaints the picture in each frame. That is only worth it if the eye can follow each record.
            // Stripes do not glide, so cells that did would tear away from them.
            let max_glide = if strip.shows_each_record() && strip.sections.iter().all(|one| !one.is_compressed) {
                MAX_GLIDE * strip.pitch
            } else {
                0.0
            };
            let scrolled = self.motion.scroll(&id, strip.origin(section), max_glide);
            self.scrolling_layer(id, shapes, scrolled);
        }
        self.keep_clear(Rect {
            w: slot.x - strip.rect.x,
            ..strip.rect
        });
    }

    /// Adds a tile, unless the picture has one with its id.
    pub(crate) fn record_once(&mut self, tile: Tile) {
        if self.drawing.tiles.iter().all(|other| other.id != tile.id) {
            self.record(tile);
        }
    }

    /// Draws a run of cells, up to the slot `next`.
    fn cells(&mut self, picture: &LogPicture, section: &Section, next: Rect) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut tiles = Vec::new();
        for (offset, rect) in picture.strip.cells(section).filter(|(_, rect)| rect.x < next.x - 0.5) {
            let Some(record) = picture.record_at(offset) else {
                if let Some(offset) = (picture.own_offset)(offset) {
                    shapes.extend(no_record(picture.log, offset, rect));
                }
                continue;
            };
            let mut tile = self.stored_tile(picture, &record, rect);
            #[cfg(test)]
            if let Some(log) = self.drawing.logs.last_mut() {
                log.cells.push((record, rect));
                log.looks.push(tile.look);
            }

            // Of a record's tiles in several logs, the youngest gets the name.
            let in_place = || Travel {
                age_ms: self.age_ms(record.sent_us),
                ..Travel::default()
            };
            tile.travel = (picture.travel)(&record).or_else(|| tile.is_named().then(in_place));
            if tile.travel.is_some() {
                // A duplicate has the id of its original.
                while self.drawing.tiles.iter().any(|other| other.id == tile.id) {
                    tile.id.instance = tile.id.instance.wrapping_add(TileId::REPEATED);
                }
                self.record(tile);
            } else {
                self.drawing.at_rest.push(tile.id);
                tiles.push(tile);
            }
            self.stored_records.push((record, rect));
        }
        shapes.extend(draw_tiles(tiles.iter()));
        shapes
    }

    fn stored_tile(&self, picture: &LogPicture, record: &StoredRecord, rect: Rect) -> Tile {
        // A record that is sent without a key can get one in a later topic.
        let tile = Tile {
            mark: self.shown.palette.mark(record.id.0),
            ..self.tile(record.id, record.instance(picture.instance), rect)
        };
        let mut tile = self.with_key(tile, record.id.0, picture.shows_keys && record.key.is_some());
        tile.title = tile.title.filter(|_| picture.shows_names);
        tile.look = match (picture.look)(record) {
            RecordLook::Read if tile.is_named() => RecordLook::Plain,
            look => look,
        };

        // Sampled offsets would suggest gaps in the log. A part of an offset is worse than none.
        let has_space = tile.has_two_lines() || tile.mark.letters.is_empty();
        let fits = Tile::width_for(&record.offset.to_string(), tile.min_font) <= rect.w;
        tile.offset = (picture.strip.shows_each_record() && has_space && fits).then_some(record.offset);
        tile
    }

    /// Creates the tile of a record in a strip or on its way. With `shows_key` it has the name of its key. If the names
    /// do not fit, it has the initial of a key that the picture lists. It is never dimmed, because a pale tile is one
    /// that was read.
    pub(crate) fn keyed_tile(&self, id: RecordId, instance: u16, rect: Rect, shows_key: bool) -> Tile {
        self.with_key(self.tile(id, instance, rect), id.0, shows_key)
    }

    fn with_key(&self, tile: Tile, subject: KeyId, shows_key: bool) -> Tile {
        let mut tile = tile.quiet_if(false);
        let letters = take(&mut tile.mark.letters);
        if !shows_key || letters.is_empty() {
            return tile;
        }

        let name = self.shown.palette.text(subject);
        let is_initial = name
            .get(..letters.len())
            .is_some_and(|start| start.eq_ignore_ascii_case(&letters));
        match Tile::width_for(self.longest_key, self.min_font) <= tile.rect.w {
            true => tile.with_text(name),
            false if self.lists_keys && is_initial => tile.with_text(&letters),
            false => tile,
        }
    }

    /// Draws a compressed stretch as stripes.
    fn stripes(&self, picture: &LogPicture, section: &Section) -> Vec<Shape> {
        let mut paths: ShortMap<(Ink, bool), PathData> = ShortMap::new();
        for (offset, rect) in picture.strip.stripes(section) {
            let Some(record) = picture.record_at(offset) else {
                continue;
            };
            let key = Ink::without_letters(self.shown.palette.colour(record.id.0));
            let style = match (picture.look)(&record) {
                RecordLook::Lost => (Ink::Bad, false),
                RecordLook::Read | RecordLook::Void | RecordLook::Uncommitted => (key, true),
                _ => (key, false),
            };
            paths.or_default(style).add_record(rect);
        }

        let paint = |ink: Ink, is_pale: bool| ink.fill().faded(if is_pale { READ_OPACITY } else { 1.0 });
        let shapes = paths
            .into_iter()
            .map(|((ink, is_pale), path)| paint(ink, is_pale).path(path));
        shapes.collect()
    }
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
