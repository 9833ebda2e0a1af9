//! Draws a log as squares: pale ones that are read left of the cursor, and the backlog right of it.

use super::{LogPicture, StoredRecord};
use crate::drawing::Sheet;
use partitura_draw::{Ink, PathData, Placement, RecordLook, Rect, Shape, Strip};
use partitura_engine::base::{Offset, ShortMap};

/// Draws the ground of a strip of squares, with a line at each tick of its axis.
pub(super) fn background(strip: &Strip) -> Vec<Shape> {
    let rect = strip.rect;
    let corner = (0.2 * rect.h).min(6.0);
    let mut ticks = PathData::default();
    for (_, x) in strip.ticks().into_iter().skip(1) {
        ticks.add_lines(&[(x, rect.y), (x, rect.bottom())]);
    }
    vec![Ink::Cell.fill().rect(rect, corner), Ink::Line.stroke(1.0).path(ticks)]
}

impl Sheet<'_> {
    /// Returns the squares of a log, as one path for each look and colour. A square shows the first of its records.
    pub(super) fn squares(&mut self, picture: &LogPicture) -> Vec<Shape> {
        let mut paths: ShortMap<(Ink, bool), PathData> = ShortMap::new();
        for (offset, square) in picture.strip.records(picture.end.0) {
            let Some(record) = picture.record_at(Offset(offset)) else {
                // A marker, or a gap that compaction has left.
                paths.or_default((Ink::Line, false)).add_box(square, 0.0);
                continue;
            };
            let (subject, _) = record.id;
            // A step that points at a key gets the first square of it that is in view.
            let is_noted = |(other, _): &(StoredRecord, Rect)| other.id.0 == subject;
            let is_wanted = self.highlighted_keys.contains(&subject) && picture.strip.rect.contains(&square);
            if is_wanted && !self.stored_records.iter().any(is_noted) {
                self.stored_records.push((record, square));
            }
            let colour = self.shown.palette.colour(subject);
            let look = (picture.look)(&record);
            let ink = match look {
                RecordLook::Read => Ink::Read(colour),
                _ => Ink::without_letters(colour),
            };
            let is_hollow = look == RecordLook::Uncommitted;
            paths.or_default((ink, is_hollow)).add_box(square, 0.0);
            #[cfg(test)]
            if let Some(log) = self.drawing.logs.last_mut() {
                log.squares.push((record, square, look));
            }
        }

        let shape = |((ink, is_hollow), path): ((Ink, bool), PathData)| {
            let paint = if is_hollow { ink.stroke(1.0) } else { ink.fill() };
            paint.path(path)
        };
        let shapes = paths.into_iter().map(shape).collect();
        vec![Shape::group("squares", Placement::Squares, shapes)]
    }
}
