//! Draws an unordered set of jobs side by side. The more there are, the smaller their tiles get.

use super::consumers::ComparedBroker;
use super::row::{Job, ProductRow, TileRole, TileRoute, pile_background};
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::{Stack, cross_symbol};
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect, text_at};
use partitura_engine::base::Micros;
use partitura_format::counted;

/// The maximum number of tiles in a stack.
pub(super) const MAX: usize = 40;
/// How long a job that did not reach the broker stays in the picture.
const DROPPED_US: Micros = 30_000_000;

/// Returns the bounds of `count` tiles, filling `bounds` from the right.
pub(super) fn slots(bounds: Rect, count: usize, unit: f64) -> impl Iterator<Item = Rect> {
    let stack = Stack::lying(bounds, count as u64, 1.1 * unit);
    (0..count as u64).map(move |index| stack.slot(index))
}

/// Draws up to [`MAX`] jobs. Returns their bounding box, or `None` if there is no job.
pub(super) fn draw(
    sheet: &mut Sheet,
    row: &mut ProductRow,
    bounds: Rect,
    jobs: impl Iterator<Item = Job>,
    look: RecordLook,
    entry: &[Point],
) -> Option<Rect> {
    let jobs: Vec<Job> = jobs.take(MAX).collect();
    let rects: Vec<Rect> = slots(bounds, jobs.len(), row.unit).collect();
    for (job, rect) in jobs.into_iter().zip(&rects) {
        let tile = row.tile(sheet, job, TileRole::Original, *rect, TileRoute { entry, onward: &[] });
        row.put(sheet, tile.with_look(look));
    }
    rects.into_iter().reduce(|all, rect| all.union(&rect))
}

/// Returns the jobs that recently failed to reach the broker, the newest first.
pub(super) fn dropped_lately(side: &ComparedBroker, now: Micros) -> impl Iterator<Item = Job> {
    let dropped = side.history.dropped.iter();
    dropped
        .take_while(move |(_, at_us)| now.saturating_sub(*at_us) < DROPPED_US)
        .map(|(id, _)| Job::from(*id))
}

/// Draws the jobs that were dropped lately, crossed out.
pub(super) fn draw_dropped(sheet: &mut Sheet, row: &mut ProductRow, side: &ComparedBroker, bounds: Rect) {
    let jobs = dropped_lately(side, sheet.now);
    let Some(rect) = draw(sheet, row, bounds.inset(4.0), jobs, RecordLook::Skipped, &[]) else {
        return;
    };
    let rect = rect.inset(-3.0);
    let count = side.model.metrics().dropped;
    let mut shapes = pile_background(rect, Ink::Bad).to_vec();
    let radius = (0.32 * row.unit).max(7.0);
    shapes.extend(cross_symbol(
        Point::new(rect.x - 0.6 * radius, rect.centre().y),
        radius,
        Ink::Bad,
    ));
    row.layer(sheet, "dropped", shapes);
    let description = format!("{} did not reach {}.", counted(count, "job"), side.product.title());
    sheet.say(description.clone());
    sheet
        .hotspot(
            format!("dropped-{}", side.product.name()),
            rect,
            description,
            Click::NOTHING,
        )
        .value = Some(count);
}

/// The box of the dead letters, with an arrow that comes down from `from_y`.
pub(super) fn draw_dead_letters(
    sheet: &mut Sheet,
    row: &mut ProductRow,
    side: &ComparedBroker,
    rect: Rect,
    from_y: f64,
) {
    let from = Point::new(rect.centre().x, from_y);
    let to = Point::new(rect.centre().x, rect.y);
    let mut arrow = PathData::lines(&[(from.x, from.y), (to.x, to.y)]);
    arrow.add_arrow(from, to, 5.0);
    let mut shapes = vec![
        Ink::Soft.stroke(1.5).path(arrow),
        Ink::Cell.fill().edged(Ink::Soft, 1.5).rect(rect, 6.0),
    ];
    let name = text_at(rect.x - 6.0, rect.centre().y, sheet.font, "dead letters").end();
    shapes.extend((name.width() + 2.4 * row.unit < rect.x - row.body.x).then(|| Ink::Soft.text(name)));
    row.layer(sheet, "dead", shapes);
    let bounds = Rect::new(rect.x + 4.0, rect.y + 1.0, rect.w - 0.3 * row.unit - 4.0, rect.h - 2.0);
    draw(
        sheet,
        row,
        bounds,
        side.history.dead.iter().copied().map(Job::from),
        RecordLook::Dead,
        &[],
    );
    let count = side.model.metrics().dead;
    let description = format!("{} has {}.", side.product.title(), counted(count, "dead letter"));
    sheet.say(description.clone());
    sheet
        .hotspot(
            format!("dead-{}", side.product.name()),
            rect,
            description,
            Click::NOTHING,
        )
        .value = Some(count);
}
