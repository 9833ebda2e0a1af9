//! Draws the records in flight, the records held by a task, and the trails of the highlighted keys.

use super::Scene;
use super::counts::CountScale;
use super::journey::{Journey, Stop};
use super::lines::{LineKind, kind_of};
use super::rows::{LineLayout, reading};
use super::tasks::Task;
use super::topics::is_named;
use crate::drawing::Sheet;
use crate::palette::tile_id;
use partitura_draw::{Ink, Point, Rect, Shape, Tile, around, point_along};
use partitura_engine::base::ShortMap;

/// The maximum number of records drawn in flight at once, not counting highlighted records.
const MAX: usize = 40;

/// Draws the tile of each record that is moving, is shown on a task's card, or is highlighted. It lies on the record's
/// latest leg, the move from one stop to the next. At most `MAX` records are drawn just because they move.
pub(super) fn draw(sheet: &mut Sheet, scene: &Scene, tasks: &[Task]) {
    let bars = CountScale::new(scene.topology.app, tasks);
    let mut travellers_left = MAX;
    for journey in &scene.journeys.all {
        let Some(&(from, to, progress)) = scene.journeys.legs(journey).last() else {
            continue;
        };
        let mut lines = tasks.iter().flat_map(|task| &task.lines);
        let rests_in_task = lines.any(|placed| placed.line.record.is_some_and(|own| std::ptr::eq(own, journey)));
        let travels = !scene.journeys.is_at_rest(journey) && travellers_left > 0;
        if !(rests_in_task || travels || is_named(sheet, journey)) {
            continue;
        }
        if travels {
            travellers_left -= 1;
        }

        let [start, end] = [from, to].map(|stop| bounds_at(scene, tasks, bars, journey, stop));
        let Some(end) = end else { continue };
        let (rect, origin) = match start.zip(scene.layout.course(from, to)) {
            Some((start, course)) => {
                let route = [start.centre()]
                    .into_iter()
                    .chain(course.points())
                    .chain([end.centre()]);
                let centre = point_along(&route.collect::<Vec<_>>(), progress);
                // The tile changes its size mostly at the end of the leg.
                let length = |from: f64, to: f64| from + (to - from) * progress.powi(3);
                (
                    around(centre, length(start.w, end.w), length(start.h, end.h)),
                    start.centre(),
                )
            }
            // The way is not drawn, so the tile appears at its destination.
            None => (end, end.centre()),
        };
        let tile = tile(sheet, journey, within(rect, (sheet.size.0, scene.layout.body.bottom())));
        // When there are too many records to animate, a record gets no route.
        sheet.record(if scene.journeys.has_legs() {
            tile.placed_from(origin)
        } else {
            tile
        });
    }
}

fn tile(sheet: &Sheet, journey: &Journey, rect: Rect) -> Tile {
    let subject = journey.id.0;
    // A table row can have the same id as a stream record. A highlight always means the stream record.
    let mut tile = if journey.is_row {
        Tile::new(tile_id(journey.id, 1), sheet.shown.palette.mark(subject), rect)
    } else {
        sheet.tile(journey.id, 0, rect).quiet_if(false)
    };
    tile.min_font = sheet.min_font;
    tile.with_text(&reading(sheet, subject, Some(journey)))
}

fn within(rect: Rect, (width, height): (f64, f64)) -> Rect {
    let x = rect.x.min(width - rect.w).max(0.0);
    let y = rect.y.min(height - rect.h).max(0.0);
    Rect { x, y, ..rect }
}

/// Returns the bounds of a record at one of its stops, or `None` if the stop is not drawn.
fn bounds_at(scene: &Scene, tasks: &[Task], bars: CountScale, journey: &Journey, stop: Stop) -> Option<Rect> {
    let small = |centre: Point| around(centre, scene.layout.tile, scene.layout.tile);
    match stop {
        Stop::Source(_) | Stop::Repartition => Some(small(scene.layout.bounds(stop)?.centre())),
        Stop::Lane(role, index) => scene.cell_of(journey, role, index),
        Stop::Task(index) => {
            let task = tasks.iter().find(|task| task.index == index)?;
            let (key, _) = journey.id;
            // The card has lines only for the keys that fit. A record of another key lands in its centre.
            let Some(placed) = task.line(kind_of(journey)?, key) else {
                return Some(small(task.rect.centre()));
            };
            let count = placed.line.count;
            Some(match placed.kind {
                // The record lands on the next unit of the bar that shows its count.
                LineKind::Count => small(bars.part(placed.rect, count, count + 1).centre()),
                // A line of a join has one place for the table's row, and one for the stream's record.
                _ if journey.is_row => LineLayout::new(placed.rect).row,
                _ => LineLayout::new(placed.rect).record,
            })
        }
    }
}

/// Draws the edges that records of the highlighted keys have taken, in the keys' colours, so that their routes stay
/// visible.
pub(super) fn trails(sheet: &Sheet, scene: &Scene) -> Vec<Shape> {
    // For each key and edge: the furthest that a record has come along it, from 0 to 1.
    let mut taken = ShortMap::new();
    let featured_keys = sheet.shown.palette.highlighted_keys();
    let is_highlighted = |journey: &&Journey| {
        let (key, _) = journey.id;
        // A simplified picture has trails for its highlighted keys, unless others are pointed at, which dims them.
        let is_featured = !sheet.is_dimmed(key) && sheet.style.is_simplified && featured_keys.contains(&key);
        is_featured || is_named(sheet, journey)
    };
    for journey in scene.journeys.all.iter().filter(is_highlighted) {
        let (key, _) = journey.id;
        for (from, to, progress) in scene.journeys.legs(journey) {
            let furthest: &mut f64 = taken.or_default((key, from, to));
            *furthest = furthest.max(progress);
        }
    }
    // An edge counts as taken once a record is more than halfway along it.
    taken.retain(|_, progress| *progress > 0.5);

    let trail = |((key, from, to), _)| {
        let course = scene.layout.course(from, to)?;
        let ink = Ink::without_letters(sheet.shown.palette.colour(key));
        Some(ink.stroke(0.2 * scene.layout.tile).path(course.path()))
    };
    taken.into_iter().filter_map(trail).collect()
}
