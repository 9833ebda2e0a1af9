//! The bin of a queue, with the last jobs that it has deleted, and a job that was done twice.

use super::consumers::{ComparedBroker, Deliveries};
use super::row::{Job, ProductRow, TileRole, TileRoute, pile_background};
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::tick_symbol;
use partitura_draw::{Course, Ink, PathData, Point, RecordLook, Rect, Shape, Tile, around, symbols, text_at};
use partitura_format::counted;
use partitura_run::projections::other_brokers::ProcessedMessage;

/// The number of deleted jobs that are visible in the bin.
const MAX_VISIBLE_JOBS: u64 = 6;

/// The rubbish bin at the right of a row, which receives the jobs that the queue deletes.
pub(super) struct Bin {
    rect: Rect,
}

impl Bin {
    pub(super) fn new(row: &ProductRow) -> Self {
        let height = (2.9 * row.unit).min(0.62 * row.body.h);
        let width = 0.72 * height;
        let centre = Point::new(row.body.right() - width / 2.0 - 2.0, row.body.centre().y + 0.3 * height);
        Self {
            rect: around(centre, width, height),
        }
    }

    /// Returns the x of the consumers' right edge. This leaves space before the bin for a job that was done twice.
    pub(super) fn workers_right(&self, row: &ProductRow) -> f64 {
        self.rect.x - 1.6 * row.unit
    }

    /// The point at which jobs drop into the bin.
    fn mouth(&self) -> Point {
        Point::new(self.rect.x + 0.15 * self.rect.w, self.rect.y + 0.15 * self.rect.h)
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker, deliveries: &Deliveries) {
        let metrics = side.model.metrics();
        let processed = &side.history.processed;
        let mut shapes = Vec::new();
        for worker in deliveries.workers {
            let from = Point::new(worker.rect.right(), worker.rect.centre().y);
            let to = Point::new(self.rect.x - 2.0, self.mouth().y);
            shapes.push(
                Ink::Edge
                    .stroke(1.5)
                    .faded(0.5)
                    .path(Course::Horizontal(from, to).path()),
            );
        }
        shapes.extend(symbols::bin(self.rect, Ink::Soft));
        let twice = done_twice(side);
        shapes.extend(
            twice
                .into_iter()
                .flat_map(|pair| self.draw_twice(sheet, row, side, deliveries, pair)),
        );
        let total = metrics.processed() + metrics.repeated();
        let mut has_named = false;
        for (age, message) in (0..).zip(processed) {
            let rect = if twice.is_some_and(|[last, _]| last.id == message.id) {
                continue;
            } else if sheet.is_named(message.id) && !std::mem::replace(&mut has_named, true) {
                let rect = row.slot(Point::new(self.rect.centre().x, self.rect.y - 0.62 * row.unit));
                shapes.extend(tick_beside(rect));
                rect
            } else if age < MAX_VISIBLE_JOBS {
                self.slot(total.saturating_sub(age + 1) % MAX_VISIBLE_JOBS)
            } else {
                continue;
            };
            let tile = self.tile(sheet, row, deliveries, message, rect);
            row.put(sheet, if tile.is_named() { tile } else { tile.quiet_if(true) });
        }
        row.layer(sheet, "bin", shapes);
        let name = side.product.name();
        let count = metrics.processed();
        let description = format!("{} has deleted {}.", side.product.title(), counted(count, "job"));
        sheet.say(description.clone());
        sheet
            .hotspot(format!("bin-{name}"), self.rect, description, Click::NOTHING)
            .value = Some(count);
    }

    /// Returns the bounds of the slot with this index in the bin, counted from the bottom.
    fn slot(&self, index: u64) -> Rect {
        let Rect { x, y, w, h } = self.rect;
        let column = (index % 3) as f64;
        let level = (index / 3) as f64;
        around(
            Point::new(x + (0.29 + 0.21 * column) * w, y + (0.86 - 0.2 * level) * h),
            0.17 * w,
            0.16 * h,
        )
    }

    fn tile(
        &self,
        sheet: &Sheet,
        row: &mut ProductRow,
        deliveries: &Deliveries,
        message: &ProcessedMessage,
        rect: Rect,
    ) -> Tile {
        let job = Job::from(message.id);
        let mut onward = Vec::new();
        if let Some(worker) = deliveries.workers.get(message.consumer_index) {
            onward = deliveries.onward(message.consumer_index);
            onward.push(Point::new(worker.rect.right(), worker.rect.centre().y));
            onward.extend((rect.centre().x > self.rect.x).then(|| self.mouth()));
        }
        row.tile(
            sheet,
            job,
            TileRole::Original,
            rect,
            TileRoute {
                entry: &(deliveries.entry)(job),
                onward: &onward,
            },
        )
    }

    /// Draws a job that was done twice, once beside each of its two consumers, in one frame.
    fn draw_twice(
        &self,
        sheet: &mut Sheet,
        row: &mut ProductRow,
        side: &ComparedBroker,
        deliveries: &Deliveries,
        pair: [ProcessedMessage; 2],
    ) -> Vec<Shape> {
        let x = self.rect.x - 0.8 * row.unit;
        let middle = row.body.centre().y;
        let unit = row.unit;
        let beside = |message: &ProcessedMessage| {
            deliveries
                .workers
                .get(message.consumer_index)
                .map(|worker| worker.inlet().y)
        };
        let heights = match pair.each_ref().map(beside) {
            [Some(last), Some(first)] if pair[0].consumer_index != pair[1].consumer_index => [last, first],
            _ => [middle + 0.6 * unit, middle - 0.6 * unit],
        };
        let rects = heights.map(|y| row.slot(Point::new(x, y)));
        for ((message, rect), look) in pair.iter().zip(rects).zip([RecordLook::Again, RecordLook::Plain]) {
            let tile = self.tile(sheet, row, deliveries, message, rect);
            row.put(
                sheet,
                if tile.is_named() {
                    tile.with_look(look)
                } else {
                    tile.quiet_if(false)
                },
            );
        }
        let frame = rects[0].union(&rects[1]).inset(-0.24 * unit);
        let mut shapes = pile_background(frame, Ink::Bad).to_vec();
        let centre = frame.centre();
        let gap = (heights[0] - heights[1]).abs() - unit;
        if gap > 0.7 * unit {
            let mut equals = PathData::default();
            for y in [centre.y - 0.11 * unit, centre.y + 0.11 * unit] {
                equals.add_lines(&[(x - 0.24 * unit, y), (x + 0.24 * unit, y)]);
            }
            shapes.push(Ink::Bad.stroke(0.1 * unit).path(equals));
        }
        if frame.bottom() + 1.3 * sheet.font < row.panel.bottom() {
            let label = text_at(x, frame.bottom() + 0.7 * sheet.font, sheet.font, "twice");
            shapes.push(Ink::Bad.text(label.strong().middle()));
        }
        let count = side.model.metrics().repeated();
        let description = format!(
            "The consumers of {} have done {} again.",
            side.product.title(),
            counted(count, "job")
        );
        sheet.say(description.clone());
        sheet
            .hotspot(
                format!("twice-{}", side.product.name()),
                frame,
                description,
                Click::NOTHING,
            )
            .value = Some(count);
        shapes
    }
}

/// Finds the most recent job that was done twice. Returns its repeat and its earlier processing, in that order.
fn done_twice(side: &ComparedBroker) -> Option<[ProcessedMessage; 2]> {
    let processed = &side.history.processed;
    processed.iter().enumerate().find_map(|(age, last)| {
        let first = processed.iter().skip(age + 1).find(|earlier| earlier.id == last.id)?;
        Some([*last, *first])
    })
}

/// A tick at the left of a job that is done.
fn tick_beside(rect: Rect) -> [Shape; 2] {
    let radius = (0.28 * rect.h).max(6.0);
    tick_symbol(Point::new(rect.x - radius - 4.0, rect.centre().y), radius)
}
