//! Draws the records of one window: moving from the clock, inside the bucket, or dropped beside it.

use super::axis::Axis;
use super::bucket::Bucket;
use super::model::{Arrival, Window};
use crate::drawing::{Click, Sheet};
use crate::palette::tile_id;
use crate::target::Target;
use partitura_draw::symbols::{cross_symbol, tick_symbol};
use partitura_draw::{Course, Ink, KeyMark, PathData, Point, Rect, Tile, around, between, draw_tiles, point_along};
use partitura_lesson::IntendedSymptom;
use partitura_run::RecordName;

/// The time on the screen that a record takes to move to its bucket. A highlighted or dropped record takes longer.
const USUAL_WAY_MS: f64 = 700.0;
const SLOW_WAY_MS: f64 = 2_200.0;
/// The maximum number of records that move towards one bucket at a time. Older ones appear in the bucket at once.
const MAX_ON_THEIR_WAY: usize = 16;

/// The context for drawing the records that have arrived in one window.
#[derive(Clone, Copy)]
pub(super) struct WindowRecords<'d> {
    pub(super) axis: &'d Axis,
    pub(super) window: &'d Window,
    pub(super) bucket: &'d Bucket,
    /// The index of the window's row.
    pub(super) row: usize,
    /// The y at which records start to move.
    pub(super) top: f64,
}

impl WindowRecords<'_> {
    /// Returns the fraction of its path that `record` has covered, from 0 to 1.
    fn progress(&self, sheet: &Sheet, record: &Arrival, is_slow: bool) -> f64 {
        let way_us = sheet.virtual_us(if is_slow { SLOW_WAY_MS } else { USUAL_WAY_MS });
        sheet.tween(
            record.at_us,
            way_us.min(self.window.end.abs_diff(self.window.start) / 3),
        )
    }

    /// Returns the counted records that are still known, each with its index in the bucket and its progress.
    fn counted<'s>(&'s self, sheet: &'s Sheet) -> impl Iterator<Item = (u64, &'s Arrival, f64)> {
        let count = self.window.count;
        let known = &self.window.counted;
        (count - known.len() as u64..).zip(known).map(move |(number, record)| {
            let is_slow = is_highlighted(sheet, record);
            let travels = is_slow || count - number <= MAX_ON_THEIR_WAY as u64;
            let progress = if travels {
                self.progress(sheet, record, is_slow)
            } else {
                1.0
            };
            (number, record, progress)
        })
    }

    /// The number of counted records that have not reached the bucket.
    pub(super) fn on_their_way(&self, sheet: &Sheet) -> u64 {
        self.counted(sheet).filter(|(.., progress)| *progress < 1.0).count() as u64
    }

    /// The side length of the tile of a highlighted or dropped record.
    fn large(&self) -> f64 {
        let space = (0.2 * self.axis.span).min(0.45 * self.bucket.rect.h);
        (0.75 * space).clamp(16.0, 38.0)
    }

    /// The point above the bucket at the timestamp of the record.
    fn above_bucket(&self, record: &Arrival) -> Point {
        let rect = self.bucket.rect;
        let margin = 0.6 * self.large();
        let x = self.axis.x(record.timestamp).min(rect.right() - margin);
        Point::new(x.max(rect.x + margin), rect.y - margin)
    }

    /// Returns the path of a record: from the clock back to its timestamp, and from there down to `end`.
    fn way(&self, record: &Arrival, end: Point) -> Vec<Point> {
        let start = Point::new(self.axis.x(record.at_us.cast_signed()), self.top + 0.2 * self.large());
        let mouth = self.above_bucket(record);
        let turn = Point::new(mouth.x, start.y);
        // A quadratic Bézier curve, with `turn` as its control point.
        let bend = (0..=8).map(|step| f64::from(step) / 8.0);
        let bend = bend.map(|share| between(between(start, turn, share), between(turn, mouth, share), share));
        bend.chain([end]).collect()
    }

    /// The path of a record up to the bucket's lid, and from there over the rim to `end`.
    fn way_past(&self, record: &Arrival, end: Point) -> Vec<Point> {
        let mut way = self.way(record, end);
        way.pop();
        let lid = way.pop().unwrap_or(end);
        let rim = Point::new(end.x, self.bucket.rect.y + 0.1 * self.bucket.rect.h);
        way.extend(Course::Arc(lid, rim, 0.22 * (lid.y - self.top)).points());
        way.push(end);
        way
    }

    /// Draws the counted and the dropped records. `id` is the layer id of the window.
    pub(super) fn draw(&self, sheet: &mut Sheet, id: &str) {
        self.draw_counted(sheet, id);
        self.draw_dropped(sheet, id);
    }

    /// Draws the records that the window has counted, on their way or in the bucket. A highlighted record is larger,
    /// and has a trail and, once it has arrived, a tick.
    fn draw_counted(&self, sheet: &mut Sheet, id: &str) {
        let window = self.window;
        let side = self.bucket.cell() * 0.86;
        // Only the last records are known. If some are missing, the bucket shows a fill level instead of tiles.
        let has_tiles = self.bucket.has_tiles() && window.counted.len() as u64 == window.count;
        let mut resting = Vec::new();
        let mut shapes = Vec::new();
        let mut travellers = Vec::new();
        // A record flies from the present time on the axis (`progress` 0) into the bucket (1).
        for (number, record, progress) in self.counted(sheet) {
            let position = self.bucket.record_centre(number);
            if is_highlighted(sheet, record) {
                let route = self.way(record, self.bucket.clamp_inside(position, self.large()));
                let side = self.large();
                let (subject, _) = record.id;
                let ink = Ink::without_letters(sheet.shown.palette.colour(subject));
                shapes.push(ink.stroke(3.0).path(trail(&route, progress)));
                if progress == 1.0 {
                    shapes.extend(tick_symbol(self.above_bucket(record), 0.45 * side));
                }
                // A record can be counted in several rows, so the row tells its tiles apart.
                let tile = sheet.tile(
                    record.id,
                    self.row as u16,
                    around(point_along(&route, progress), side, side),
                );
                travellers.push(tile.with_text(sheet.shown.palette.text(subject)).placed_from(route[0]));
            } else if progress < 1.0 {
                let route = self.way(record, position);
                let rect = around(point_along(&route, progress), side, side);
                travellers.push(self.quiet_tile(sheet, record, rect).placed_from(route[0]));
            } else if has_tiles {
                resting.push(self.quiet_tile(sheet, record, around(position, side, side)));
            }
        }
        let mut content = draw_tiles(resting.iter());
        if !has_tiles {
            content.push(self.bucket.fill(window.count - self.on_their_way(sheet), Ink::Edge));
        }
        sheet.layer(format!("{id}-content"), content);
        sheet.layer(format!("{id}-trails"), shapes);
        travellers.into_iter().for_each(|tile| sheet.record(tile));
    }

    /// Returns a tile without a letter, because letters on a whole bucket of records would be noise.
    fn quiet_tile(&self, sheet: &Sheet, record: &Arrival, rect: Rect) -> Tile {
        let subject = record.id.0;
        let palette = &sheet.shown.palette;
        let mark = KeyMark {
            colour: palette.colour(subject),
            ..KeyMark::blank()
        };
        Tile {
            min_font: sheet.min_font,
            ..Tile::new(tile_id(record.id, self.row as u16), mark, rect)
        }
        .quiet_if(!palette.highlighted_keys().contains(&subject))
    }

    /// Draws the last dropped records as a stack between this bucket and the next.
    fn draw_dropped(&self, sheet: &mut Sheet, id: &str) {
        let rect = self.bucket.rect;
        let side = self.large();
        let x = (rect.centre().x + self.axis.span / 2.0).min(sheet.size.0 - side / 2.0 - 2.0);
        let max_tiles = ((rect.h / (side + 4.0)) as usize).max(1);
        let dropped = &self.window.dropped[self.window.dropped.len().saturating_sub(max_tiles)..];
        let mut shapes = Vec::new();
        let ink = sheet.shown.ink_of(IntendedSymptom::Dropped);
        for (number, record) in dropped.iter().enumerate() {
            let resting_place = Point::new(x, rect.bottom() - side / 2.0 - 2.0 - number as f64 * (side + 4.0));
            let route = self.way_past(record, resting_place);
            let is_slow = true;
            let progress = self.progress(sheet, record, is_slow);
            let tile_centre = point_along(&route, progress);
            // The last record keeps its trail for twice the time that its way takes on the screen.
            let is_recent = sheet.age_ms(record.at_us) < 2.0 * SLOW_WAY_MS;
            let is_last = number + 1 == dropped.len();
            let has_trail = is_highlighted(sheet, record) || (is_recent && is_last);
            if has_trail {
                shapes.push(ink.stroke(3.0).path(trail(&route, progress)));
            }
            // A record that has landed gets a coloured frame.
            if progress == 1.0 {
                shapes.push(
                    ink.fill()
                        .rect(around(resting_place, side + 9.0, side + 9.0), 0.3 * side),
                );
            }
            if progress == 1.0 && is_last {
                // With a trail, the cross is where the record has hit the lid.
                let above = Point::new(x, (resting_place.y - 1.25 * side).max(rect.y));
                let centre = if has_trail { self.above_bucket(record) } else { above };
                shapes.extend(cross_symbol(centre, 0.45 * side, ink));
            }

            // The record needs a separate tile id: if it was processed twice, it can be in the bucket as well.
            let tile = sheet.tile(record.id, u16::MAX - self.row as u16, around(tile_centre, side, side));
            let name = name_of(sheet, record);
            let undimmed = tile.quiet_if(false);
            sheet.record(undimmed.with_text(&name.subject).placed_from(route[0]));
            let time = self.axis.time_text(record.timestamp);
            let description = format!("{} from {time} was dropped: its window was closed.", name.label());
            let bounds = around(resting_place, side, side);
            sheet.hotspot(
                format!("{id}-dropped-{number}"),
                bounds,
                description,
                Click::on(Target::Record(record.id)),
            );
        }
        sheet.layer(format!("{id}-dropped"), shapes);
    }
}

/// Whether the user follows the record, or the step highlights it. A highlight still counts after the user has used the
/// step's control.
fn is_highlighted(sheet: &Sheet, record: &Arrival) -> bool {
    let step = if sheet.style.control_used_us.is_some() {
        sheet.style.step
    } else {
        None
    };
    let pointers = step.into_iter().flat_map(|step| &step.highlight);
    let mut names = pointers.filter_map(|pointer| RecordName::from_target(&pointer.target));
    sheet.named.iter().any(|(id, _)| *id == record.id) || names.any(|name| name == name_of(sheet, record))
}

fn name_of(sheet: &Sheet, record: &Arrival) -> RecordName {
    RecordName {
        subject: sheet.shown.palette.text(record.id.0).to_owned(),
        sequence: record.id.1,
    }
}

/// The first `share` of a path, as a line.
fn trail(way: &[Point], share: f64) -> PathData {
    const STEPS: u8 = 48;
    let points = (0..=STEPS).map(|step| point_along(way, share * f64::from(step) / f64::from(STEPS)));
    PathData::lines(&points.map(|point| (point.x, point.y)).collect::<Vec<_>>())
}
