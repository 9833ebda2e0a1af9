//! Says how far each travelling tile has come in a drawing. The tile of a followed record has a schedule. Any other moves
//! to the place that its view gives it, in about a second.
//!
//! A tile moves only while the run does, so a pause stops it where it is.

use crate::{Placement, Point, RecordLook, Route, Schedule, Shape, Tile, TileId, Transit, Travel};
use std::mem::take;
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The time in which a tile covers a distance as long as the picture is wide, in milliseconds on the screen.
const CROSSING_MS: f64 = 1_400.0;
/// The shortest time in which the eye can follow a tile across the picture, in milliseconds. A very long flight therefore
/// takes longer than `LONGEST_MS`.
const FASTEST_CROSSING_MS: f64 = 700.0;
/// The longest flight of a tile while the run stands still, as a share of the picture's width. On a longer one it fades in.
const MAX_INSTANT_SHARE: f64 = 0.6;
/// The shortest and the longest time for a flight.
const SHORTEST_MS: f64 = 600.0;
const LONGEST_MS: f64 = 1_000.0;

/// How a drawing's tiles get from where the drawing before had them.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum TileMotion {
    /// They travel for this many milliseconds on the screen. With 0 the run stands still, so a new flight ends at once.
    Travel(f64),
    /// They finish their routes, because the run has come to rest.
    Finish,
    /// They appear at their destinations, because the run has jumped.
    Appear,
}

#[derive(Debug, Clone)]
struct Flight {
    tile: Tile,
    /// The points of the route, without the tile's destination.
    waypoints: Vec<Point>,
    /// The distance from the start of the route; `None` once the tile has arrived.
    distance: Option<f64>,
    /// The speed, in pixels per millisecond.
    speed: f64,
    /// Whether the drawing no longer has the tile. It finishes its route, and is then removed.
    is_leaving: bool,
    /// Whether the tile has set off in this drawing, so that an animation starts it at the origin of its route.
    is_new: bool,
}

/// The travelling tiles of one picture, kept from one drawing to the next.
#[derive(Debug, Clone, Default)]
pub struct Flights {
    all: Vec<Flight>,
}

impl Flights {
    /// Updates the flights for the next drawing, which is `width` pixels wide and has these `tiles`. A flight is the
    /// progress of one tile along its route. Those under way move on as `motion` says, and new tiles set off.
    pub fn follow(&mut self, width: f64, tiles: &[Tile], motion: TileMotion) {
        let mut before = take(&mut self.all);
        let is_run_moving = matches!(motion, TileMotion::Travel(ms) if ms > 0.0);
        match motion {
            TileMotion::Travel(ms) => before.iter_mut().for_each(|flight| flight.advance(ms)),
            TileMotion::Finish => before.iter_mut().for_each(Flight::finish),
            TileMotion::Appear => before.clear(),
        }

        for (tile, travel) in tiles.iter().filter_map(|tile| Some((tile, tile.travel.as_ref()?))) {
            let position = before.iter().position(|flight| flight.tile.id == tile.id);
            let flight = match position.map(|position| before.swap_remove(position)) {
                // The tile of a followed record has a schedule, which says where it is.
                before if let Some(schedule) = travel.schedule => Flight::scheduled(before, tile, travel, schedule),
                Some(flight) => flight.continued(tile, travel, width, is_run_moving),
                None => {
                    let mut flight = Flight::new(tile, travel, width);
                    flight.advance(travel.age_ms);
                    if !is_run_moving {
                        flight.finish();
                    }
                    // With `is_new`, the tile is animated from the origin of its route. Otherwise it fades in. While
                    // the run stands still, the whole way takes one blend, which is too fast for a long one.
                    let is_too_fast = !is_run_moving && flight.route().length() > MAX_INSTANT_SHARE * width;
                    let has_just_set_off = motion != TileMotion::Appear && travel.age_ms < SHORTEST_MS;
                    flight.is_new = has_just_set_off && !is_too_fast;
                    flight
                }
            };
            self.all.push(flight);
        }

        // What is left in `before` is no longer in the drawing. A tile that is under way, and so has a distance, flies
        // on to its end. One with a schedule has no speed, and vanishes.
        before.retain(|flight| flight.distance.is_some() && flight.speed > 0.0);
        before.iter_mut().for_each(|flight| flight.is_leaving = true);
        self.all.append(&mut before);
        // Named tiles are drawn on top. The empty slot of a key that the user has typed goes below the records.
        sort_by_key(&mut self.all, |flight| {
            (flight.tile.is_named(), flight.tile.look != RecordLook::Typed)
        });
    }

    /// Whether the tile `id` has yet to arrive.
    pub fn is_under_way(&self, id: TileId) -> bool {
        self.all
            .iter()
            .any(|flight| flight.tile.id == id && flight.distance.is_some())
    }

    /// Draws the tiles where they are now, in a picture of that `size`. Returns two layers: the tiles that pass behind
    /// the labels of a lesson step, and then the names and followed records that pass in front of them.
    pub fn shapes(&self, size: (f64, f64)) -> [Vec<Shape>; 2] {
        let mut behind = Vec::new();
        let mut in_front = Vec::new();
        for flight in self.all.iter().filter(|flight| flight.is_visible()) {
            let route = Rc::new(flight.route());
            let transit = Transit {
                distance: flight.distance.unwrap_or(route.length()),
                is_departing: flight.is_new,
                route,
            };
            let mut tile = flight.tile.moved_to(transit.route.at(transit.distance), size);
            // A tile has a distance while it is under way. It gets its offset, and can be read, only on arrival.
            if flight.distance.is_some() {
                tile.offset = None;
                if tile.look == RecordLook::Read {
                    tile.look = RecordLook::Plain;
                }
            }
            // A followed record passes in front of the labels.
            let is_followed = tile.travel.as_ref().is_some_and(|travel| travel.schedule.is_some());
            let layer = if is_followed { &mut in_front } else { &mut behind };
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

impl Flight {
    fn new(tile: &Tile, travel: &Travel, width: f64) -> Self {
        let mut flight = Self {
            tile: tile.clone(),
            waypoints: travel.route.clone(),
            distance: None,
            speed: 0.0,
            is_leaving: false,
            is_new: true,
        };
        flight.set_off(0.0, width);
        flight
    }

    /// Puts the tile of a followed record where its schedule says. `before` is its flight in the previous drawing. A
    /// leg is one part of the record's way, and the earlier legs stay in the route, so that it is one movement.
    fn scheduled(before: Option<Self>, tile: &Tile, travel: &Travel, schedule: Schedule) -> Self {
        let is_new = before.is_none();
        let mut waypoints = Vec::new();
        if let Some(before) = before {
            let last_travel = before.tile.travel.unwrap_or_default();
            waypoints = before.waypoints;
            if last_travel.schedule.is_some_and(|last| last.leg == schedule.leg) {
                // The same leg is added again below, with the points that it has in this drawing.
                waypoints.truncate(waypoints.len().saturating_sub(last_travel.route.len()));
            } else {
                // A new leg begins, so the old destination becomes a point on the way.
                waypoints.push(before.tile.rect.centre());
            }
        }
        // `progress` runs from 0 to 1 along the current leg. A tile that has arrived has no distance.
        let leg_start = Route::new(waypoints.iter().copied()).length();
        waypoints.extend(&travel.route);

        let mut flight = Self {
            tile: tile.clone(),
            waypoints,
            distance: None,
            speed: 0.0,
            is_leaving: false,
            is_new,
        };
        let length = flight.route().length();
        flight.distance = (schedule.progress < 1.0).then_some(leg_start + schedule.progress * (length - leg_start));
        // `is_new` animates a tile from the origin of its route, which does not suit one that has already arrived.
        flight.is_new &= flight.distance.is_some();
        flight
    }

    /// Takes over the tile of a new drawing. If its route has grown, it flies on along the new points.
    fn continued(mut self, tile: &Tile, travel: &Travel, width: f64, is_run_moving: bool) -> Self {
        // A tile that has arrived has no distance, and is at the end of its route.
        let distance = self.distance.unwrap_or_else(|| self.route().length());
        let last_tile = std::mem::replace(&mut self.tile, tile.clone());
        self.is_leaving = false;
        self.is_new = false;

        // `passed()` counts the points of a route, so the route has grown only if there are more now.
        let passed_before = last_tile.travel.as_ref().map_or(0, Travel::passed);
        if travel.passed() <= passed_before {
            // The layout may have changed since the tile set off, so refresh the points. They are matched from the end,
            // because `waypoints` can have more points than the route.
            let from_end = self.waypoints.iter_mut().rev().zip(travel.route.iter().rev());
            from_end.for_each(|(point, updated)| *point = *updated);
            return self;
        }

        // The old destination becomes a point on the way.
        self.waypoints.push(last_tile.rect.centre());
        self.waypoints.extend(&travel.route[passed_before..]);
        self.set_off(distance, width);
        if !is_run_moving {
            self.finish();
        }
        self
    }

    fn route(&self) -> Route {
        Route::new(self.waypoints.iter().copied().chain([self.tile.rect.centre()]))
    }

    /// Starts a flight from `distance` to the end of the route.
    fn set_off(&mut self, distance: f64, width: f64) {
        let remaining = self.route().length() - distance;
        self.distance = (remaining > 0.0).then_some(distance);
        let duration_ms = (CROSSING_MS * remaining / width).clamp(SHORTEST_MS, LONGEST_MS);
        self.speed = (remaining / duration_ms).min(width / FASTEST_CROSSING_MS);
    }

    fn advance(&mut self, ms: f64) {
        let distance = self.distance.map(|distance| distance + self.speed * ms);
        self.distance = distance.filter(|distance| *distance < self.route().length() - 0.5);
    }

    fn finish(&mut self) {
        self.distance = None;
    }

    fn is_visible(&self) -> bool {
        !self.is_leaving || self.distance.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{KeyMark, Rect};

    #[test]
    fn a_tile_stands_still_while_the_run_does() {
        let bounds = Rect::new(300.0, 0.0, 10.0, 10.0);
        let tiles = [Tile::new(TileId::default(), KeyMark::blank(), bounds).along([Point::new(0.0, 5.0)])];
        let mut flights = Flights::default();
        let [start, under_way, paused] = [100.0, 300.0, 0.0].map(|ms| {
            flights.follow(400.0, &tiles, TileMotion::Travel(ms));
            flights.shapes((400.0, 300.0))
        });
        assert_ne!(start, under_way);
        assert_eq!(under_way, paused);
    }
}
