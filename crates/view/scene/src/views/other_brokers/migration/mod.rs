//! A move from RabbitMQ to Kafka. Each job is a column: the queue above, the log below, and its effect between them.
//! An arrow shows the side that the effect came from. So a lost job is a gap, and a job that is done twice has two
//! arrows.

mod effects;
mod model;
mod sides;

use super::broker::ComparedBroker;
use super::draw_producer;
use super::jobs::JobTiles;
use super::row::ProductRow;
use crate::drawing::{ProducerCard, Sheet};
use model::{Column, Columns};
use partitura_draw::{Point, Rect, around};
use partitura_engine::apps::application::MigrationSide;

/// The number of columns by which the picture scrolls left at a time.
const PAGE: u64 = 3;
/// The row numbers of the queue's side and of Kafka's side. No other row of the picture has these numbers.
const ROWS: [u16; 2] = [8, 9];

/// The layout of the migration picture.
struct MigrationLayout {
    /// The bounds of the queue and of the log, indexed by side.
    lanes: [Rect; 2],
    effects: Rect,
    /// The left edge of the first column that is wholly in view.
    left: f64,
    pitch: f64,
    /// The list index of the first column in view. It is fractional while the columns scroll.
    first: f64,
    count: usize,
    tile: (f64, f64),
}

/// Draws the migration from RabbitMQ to Kafka, if the run has one: the database with the jobs' effects, the queue above
/// it and the log below it, and the producer's card at the top right.
pub(super) fn draw(sheet: &mut Sheet, bounds: Rect, queue: &ComparedBroker) {
    let Some((migration, _)) = sheet.run.world().migration() else {
        return;
    };
    let columns = Columns::new(sheet, migration, queue);
    let layout = MigrationLayout::new(sheet, bounds, &columns);
    let has_two_lines = false;
    let mut card = ProducerCard::new(
        sheet,
        Point::new(0.0, bounds.y),
        ProducerCard::height(sheet.font, has_two_lines) - 2.0,
    );
    card.rect.x = bounds.right() - card.rect.w;
    // Each side collects its own tiles.
    let mut rows = ROWS.map(JobTiles::new);
    effects::draw(sheet, &mut rows, &layout, &columns, migration);
    for (side, row) in MigrationSide::BOTH.into_iter().zip(&mut rows) {
        sides::draw(sheet, row, &layout, &columns, (side, migration), card.rect);
    }
    rows.into_iter().for_each(|row| row.finish(sheet));
    draw_producer(sheet, "migration-producer", &card);
    effects::draw_cuts(sheet, &layout, &columns);
    queue.add_part(sheet, layout.lanes[0], "RabbitMQ is the old side.");
}

impl MigrationLayout {
    /// Lays out `count` columns of jobs, `pitch` apart: a lane at the top, one at the bottom, and the effects between
    /// them. All heights are multiples of `height`, that of a tile.
    fn new(sheet: &mut Sheet, bounds: Rect, columns: &Columns) -> Self {
        let count: usize = if sheet.is_narrow() { 16 } else { 19 };
        // The extra 1.8 columns are the margins, and the producer's line that runs down at the right.
        let pitch = bounds.w / (count as f64 + 1.8);
        let title = ProductRow::title_height(sheet);
        let left = bounds.x + 0.4 * pitch;
        let width = pitch * count as f64;
        // The two lanes, the effects and the gaps between them need the height of 8.4 tiles.
        let height = (1.15 * pitch).min((bounds.h - 2.0 * title) / 8.4);
        let lane = |y: f64| Rect::new(left - 4.0, y, width + 8.0, 1.35 * height);
        let effects = around(
            Point::new(left + width / 2.0, bounds.centre().y),
            width + 0.6 * pitch,
            2.9 * height,
        );

        // A side's reader is at the first job that it has yet to process. The newest job is at the right end, unless
        // that would push both readers out of view.
        let readers = MigrationSide::BOTH.map(|side| columns.reader(side)).into_iter();
        let furthest_reader = readers
            .filter(|index| *index < columns.list.len())
            .max()
            .unwrap_or(columns.list.len());
        // The view ends half its width after that reader, or after the last job. The 1 is for the free slot.
        let end_in_list = columns.list.len().min(furthest_reader + count / 2) + 1;
        // The picture scrolls by `PAGE` columns at a time. Count from the first job of the run, so that the pages stay
        // the same when the list drops old jobs. `earlier` is the number of those dropped.
        let end_in_run = columns.earlier + end_in_list as u64;
        let first_in_run = end_in_run.saturating_sub(count as u64).next_multiple_of(PAGE);
        let first = first_in_run as f64 - columns.earlier as f64;
        Self {
            lanes: [lane(bounds.y + title), lane(bounds.bottom() - title - 1.35 * height)],
            effects,
            left,
            pitch,
            first,
            count,
            tile: (0.84 * pitch, height),
        }
    }

    /// Returns the centre x of the column at `index` in the list. A column that is out of view gets the nearest end.
    fn x(&self, index: usize) -> f64 {
        self.left + ((index as f64 - self.first).clamp(0.0, self.count as f64 - 1.0) + 0.5) * self.pitch
    }

    /// Returns the columns in view, each with its index in the list and its centre x.
    fn shown<'c>(&'c self, columns: &'c Columns) -> impl Iterator<Item = (usize, f64, &'c Column)> {
        let is_shown = |index: usize| (-0.25..self.count as f64 - 0.75).contains(&(index as f64 - self.first));
        let all = columns
            .list
            .iter()
            .enumerate()
            .filter(move |(index, _)| is_shown(*index));
        all.map(|(index, column)| (index, self.x(index), column))
    }

    fn slot(&self, x: f64, y: f64) -> Rect {
        around(Point::new(x, y), self.tile.0, self.tile.1)
    }

    /// Returns the two y coordinates of the gap between a side's lane and the effects: the lane's edge first.
    fn gap(&self, side: MigrationSide) -> (f64, f64) {
        match side {
            MigrationSide::Queue => (self.lanes[0].bottom(), self.effects.y),
            MigrationSide::Kafka => (self.lanes[1].y, self.effects.bottom()),
        }
    }
}
