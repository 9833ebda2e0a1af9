//! Says how far each travelling tile has come in a drawing. Each has a [`Timing`], so it arrives on time even if its
//! destination moves.
//!
//! A tile moves only while the run does, so a pause stops it where it is.

use crate::{Placement, Point, RecordLook, Route, Schedule, Shape, Tile, TileId, Timing, Transit, Travel, Tween};
use std::mem::take;
use std::ops::Range;
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The time in which a tile covers a distance as long as the picture is wide, in milliseconds on the screen.
const CROSSING_MS: f64 = 1_400.0;
/// The shortest time in which the eye can follow a tile across the picture. A very long way therefore takes longer than
/// `TWEEN_MS`.
const FASTEST_CROSSING_MS: f64 = 700.0;
/// The shortest and the longest time for a tween.
const TWEEN_MS: Range<f64> = 600.0..1_000.0;
/// The longest way that a tile covers from one drawing to the next, as a share of the picture's width. After a longer one
/// it fades in.
const MAX_INSTANT_SHARE: f64 = 0.6;

/// How a drawing's tiles get from where the drawing before had them.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum TileMotion {
    /// They travel for this many milliseconds on the screen. With 0 the run stands still, so a new tween ends at once.
    Travel(f64),
    /// They finish their routes, because the run has come to rest.
    Finish,
    /// They appear at their destinations, because the run has jumped.
    Appear,
}

/// Where a tile is on its route. Distances count from the start of the route, in pixels.
#[derive(Debug, Clone, Copy)]
enum Position {
    Arrived,
    /// The schedule of a followed record has put it at this distance.
    At(f64),
    /// The tile moves from this distance to the end of its route.
    Tween(f64, Tween),
}

#[derive(Debug, Clone)]
struct MovingTile {
    tile: Tile,
    /// The points of the route, without the tile's destination.
    waypoints: Vec<Point>,
    position: Position,
    /// Whether the tile has set off in this drawing, so that an animation starts it at the origin of its route.
    is_new: bool,
}

/// The travelling tiles of one picture, kept from one drawing to the next.
#[derive(Debug, Clone, Default)]
pub struct MovingTiles {
    all: Vec<MovingTile>,
    /// The clock of the tweens: the time on the screen for which the run has moved, in microseconds.
    now_us: u64,
}

impl MovingTiles {
    /// Takes over the `tiles` of the next drawing, which is `width` pixels wide. Those under way move on as `motion` says,
    /// and new ones set off.
    pub fn follow(&mut self, width: f64, tiles: &[Tile], motion: TileMotion) {
        let mut before = take(&mut self.all);
        match motion {
            TileMotion::Travel(ms) => self.now_us += (1e3 * ms) as u64,
            TileMotion::Finish => before.iter_mut().for_each(|moving| moving.position = Position::Arrived),
            TileMotion::Appear => before.clear(),
        }
        let now_us = self.now_us;
        let is_run_moving = matches!(motion, TileMotion::Travel(ms) if ms > 0.0);

        for (tile, travel) in tiles.iter().filter_map(|tile| Some((tile, tile.travel.as_ref()?))) {
            let index = before.iter().position(|moving| moving.tile.id == tile.id);
            let earlier = index.map(|index| before.swap_remove(index));
            let mut moving = MovingTile {
                tile: tile.clone(),
                waypoints: travel.route.clone(),
                position: Position::Arrived,
                is_new: earlier.is_none(),
            };
            match (travel.timing, earlier) {
                (Timing::Schedule(schedule), earlier) => moving.keep_schedule(earlier, travel, schedule),
                (Timing::Tween { .. }, Some(earlier)) => {
                    if let Some(from) = moving.take_over(earlier, travel, now_us)
                        && is_run_moving
                    {
                        moving.set_off(from, now_us, 0.0, width);
                    }
                }
                (Timing::Tween { age_ms }, None) if is_run_moving => {
                    moving.set_off(0.0, now_us, age_ms, width);
                    moving.is_new = age_ms < TWEEN_MS.start;
                }
                // The tile is at its place at once, so its whole way takes one blend.
                (Timing::Tween { .. } | Timing::Placed, _) => {
                    let is_short = moving.route().length() <= MAX_INSTANT_SHARE * width;
                    moving.is_new &= is_short && motion != TileMotion::Appear && travel.age_ms() < TWEEN_MS.start;
                }
            }
            self.all.push(moving);
        }

        // What is left in `before` is no longer in the drawing. A tween goes on to its end.
        before.retain(|moving| matches!(moving.position, Position::Tween(..)) && moving.distance(now_us).is_some());
        before.iter_mut().for_each(|moving| moving.is_new = false);
        self.all.append(&mut before);
        // Named tiles are drawn on top. The empty slot of a key that the user has typed goes below the records.
        sort_by_key(&mut self.all, |moving| {
            (moving.tile.is_named(), moving.tile.look != RecordLook::Typed)
        });
    }

    /// Whether the tile `id` has yet to reach the place that its view gives it.
    pub fn is_under_way(&self, id: TileId) -> bool {
        let mut all = self.all.iter();
        all.any(|moving| moving.tile.id == id && moving.distance(self.now_us).is_some())
    }

    /// Draws the tiles where they are now, in a picture of that `size`. Returns two layers: the tiles that pass behind
    /// the labels of a lesson step, and then the names and followed records that pass in front of them.
    pub fn shapes(&self, size: (f64, f64)) -> [Vec<Shape>; 2] {
        let mut behind = Vec::new();
        let mut in_front = Vec::new();
        for moving in &self.all {
            let route = Rc::new(moving.route());
            let distance = moving.distance(self.now_us);
            let transit = Transit {
                distance: distance.unwrap_or(route.length()),
                is_departing: moving.is_new,
                route,
            };
            let mut tile = moving.tile.moved_to(transit.route.at(transit.distance), size);
            // A tile gets its offset, and can be read, only on arrival.
            if distance.is_some() {
                tile.offset = None;
                if tile.look == RecordLook::Read {
                    tile.look = RecordLook::Plain;
                }
            }
            // A followed record passes in front of the labels.
            let layer = if tile.schedule().is_some() {
                &mut in_front
            } else {
                &mut behind
            };
            layer.push(Shape::group(tile.id, Placement::Route(transit.clone()), tile.shapes()));

            // The name is identified by its record and not by the tile, so it is animated from a stored tile to one
            // that travels.
            if tile.callout.is_some() {
                // On a stored tile, the route is a single point, and the name is placed like any shape of the layout.
                let placement = if transit.route.length() > 0.0 {
                    Placement::Route(transit)
                } else {
                    Placement::Layout
                };
                in_front.push(Shape::group(
                    (tile.id.subject, tile.id.sequence),
                    placement,
                    tile.name_shapes(),
                ));
            }
        }
        [behind, in_front]
    }
}

impl MovingTile {
    /// Puts the tile of a followed record where its schedule says. A leg is one part of the record's way. The legs of the
    /// `earlier` drawing stay in the route, so that it is one movement.
    fn keep_schedule(&mut self, earlier: Option<Self>, travel: &Travel, schedule: Schedule) {
        self.waypoints.clear();
        if let Some(earlier) = earlier {
            self.waypoints = earlier.waypoints;
            if earlier.tile.schedule().is_some_and(|last| last.leg == schedule.leg) {
                // The same leg is added again below, with the points that it has in this drawing.
                let points = earlier.tile.travel.map_or(0, |travel| travel.route.len());
                self.waypoints.truncate(self.waypoints.len().saturating_sub(points));
            } else {
                // A new leg begins, so the old destination becomes a point on the way.
                self.waypoints.push(earlier.tile.rect.centre());
            }
        }
        let leg_start = Route::new(self.waypoints.iter().copied()).length();
        self.waypoints.extend(&travel.route);

        if schedule.progress < 1.0 {
            self.position = Position::At(leg_start + schedule.progress * (self.route().length() - leg_start));
        } else {
            self.is_new = false;
        }
    }

    /// Continues the tween of the `earlier` drawing. If the route has grown, returns the distance from which the tile must
    /// set off along the new points.
    fn take_over(&mut self, earlier: Self, travel: &Travel, now_us: u64) -> Option<f64> {
        let distance = earlier.distance(now_us).unwrap_or_else(|| earlier.route().length());
        let passed = earlier.tile.travel.as_ref().map_or(0, Travel::passed);
        self.waypoints = earlier.waypoints;
        if travel.passed() > passed {
            // The old destination becomes a point on the way.
            self.waypoints.push(earlier.tile.rect.centre());
            self.waypoints.extend(&travel.route[passed..]);
            return Some(distance);
        }

        // The layout may have changed since the tile set off, so refresh the points. They are matched from the end,
        // because `waypoints` can have more points than the route.
        let from_end = self.waypoints.iter_mut().rev().zip(travel.route.iter().rev());
        from_end.for_each(|(point, updated)| *point = *updated);
        if let Position::Tween(..) = earlier.position {
            self.position = earlier.position;
        }
        None
    }

    fn route(&self) -> Route {
        Route::new(self.waypoints.iter().copied().chain([self.tile.rect.centre()]))
    }

    /// Starts a tween from the distance `from` to the end of the route. The tile has set off `age_ms` before `now_us`.
    fn set_off(&mut self, from: f64, now_us: u64, age_ms: f64, width: f64) {
        let length = self.route().length();
        let widths = (length - from) / width;
        let duration_ms = (CROSSING_MS * widths)
            .clamp(TWEEN_MS.start, TWEEN_MS.end)
            .max(FASTEST_CROSSING_MS * widths);
        if widths > 0.0 && age_ms < duration_ms {
            let rest = Tween {
                start_us: now_us,
                duration_us: (1e3 * (duration_ms - age_ms)) as u64,
            };
            self.position = Position::Tween(from + (length - from) * age_ms / duration_ms, rest);
        }
    }

    /// The distance from the start of the route; `None` once the tile has arrived.
    fn distance(&self, now_us: u64) -> Option<f64> {
        match self.position {
            Position::Arrived => None,
            Position::At(distance) => Some(distance),
            Position::Tween(from, tween) => {
                let progress = tween.progress(now_us);
                (progress < 1.0).then(|| from + progress * (self.route().length() - from))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{KeyMark, Rect};

    const ORIGIN: Point = Point::new(0.0, 5.0);

    fn tile_at(x: f64) -> Tile {
        Tile::new(TileId::default(), KeyMark::blank(), Rect::new(x, 0.0, 10.0, 10.0))
    }

    #[test]
    fn a_tile_stands_still_while_the_run_does() {
        let tiles = [tile_at(300.0).along([ORIGIN])];
        let mut moving = MovingTiles::default();
        let [start, under_way, paused] = [100.0, 300.0, 0.0].map(|ms| {
            moving.follow(400.0, &tiles, TileMotion::Travel(ms));
            moving.shapes((400.0, 300.0))
        });
        assert_ne!(start, under_way);
        assert_eq!(under_way, paused);
    }

    #[test]
    fn a_tile_arrives_on_time_although_its_destination_moves_away() {
        let mut moving = MovingTiles::default();
        let mut is_under_way = |x: f64| {
            moving.follow(400.0, &[tile_at(x).along([ORIGIN])], TileMotion::Travel(300.0));
            moving.is_under_way(TileId::default())
        };
        assert_eq!([2.0, 150.0, 300.0].map(&mut is_under_way), [true, true, false]);
    }
}
