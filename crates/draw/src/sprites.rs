//! Animates the records that the viewer can follow individually. Each moves along its route to the position that the
//! simulation gives it, slowly enough to be seen. So the animation may lag a little behind the simulation, but is never
//! ahead of it.

use crate::{Point, RecordLook, Tile, TileId, between};
use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};
use tiny_sort::stable::sort_by_key;

/// The wall-clock time in which a record crosses the whole picture. On a longer route it speeds up to take the same
/// time.
const CROSSING_MS: f64 = 1_400.0;

#[derive(Debug, Clone)]
struct Sprite {
    tile: Tile,
    at: Point,
    /// The waypoints that the sprite has yet to pass.
    way: VecDeque<Point>,
    /// The speed, in pixels per millisecond.
    speed: f64,
    /// Whether the sprite is hidden until another one has arrived.
    is_waiting: bool,
    /// Whether the tile is no longer in the scene. The sprite finishes its route and is then removed.
    is_leaving: bool,
    /// Whether the sprite had not reached its target when the last scene was built.
    is_in_flight: bool,
}

/// The animation state of the moving records of one picture, kept from frame to frame.
#[derive(Debug, Clone, Default)]
pub struct Sprites {
    all: BTreeMap<TileId, Sprite>,
    width: f64,
}

impl Sprites {
    /// Whether the last scene that the sprites followed had this `width`.
    pub fn has_followed(&self, width: f64) -> bool {
        self.width == width
    }

    /// Updates the sprites' targets from the tiles of a new scene. Another `width` ends all movement. Another height
    /// does not, because the text of a lesson changes it in the middle of a clip.
    pub fn follow_tiles(&mut self, width: f64, tiles: &[Tile], is_playing: bool) {
        if std::mem::replace(&mut self.width, width) != width {
            self.all.clear();
        }

        let usual_speed = self.width / CROSSING_MS;
        let mut before = std::mem::take(&mut self.all);
        let mut moving = Vec::from_iter(tiles.iter().filter_map(|tile| Some((tile, tile.travel.as_ref()?))));
        // A new tile may have to wait for another new one, which has set off earlier.
        sort_by_key(&mut moving, |(_, travel)| {
            (travel.after.is_some(), Reverse(travel.age_ms as u64))
        });
        for (tile, travel) in moving {
            let sprite = match before.remove(&tile.id) {
                Some(mut sprite) => {
                    let last = std::mem::replace(&mut sprite.tile, tile.clone());
                    let passed = last.travel.map_or(0, |travel| travel.passed());
                    if passed != travel.passed() {
                        sprite.way.extend(travel.route.iter().skip(passed));
                        sprite.pace(usual_speed);
                    } else {
                        // The layout may have changed since the sprite set off.
                        let ahead = sprite.way.iter_mut().rev().zip(travel.route.iter().rev());
                        ahead.for_each(|(point, now)| *point = *now);
                    }
                    Sprite {
                        is_leaving: false,
                        ..sprite
                    }
                }
                None => {
                    let travels = is_playing || tile.look == RecordLook::Typed;
                    let mut way = VecDeque::from_iter(travel.route.iter().copied().filter(|_| travels));
                    let mut sprite = Sprite {
                        tile: tile.clone(),
                        at: way.pop_front().unwrap_or(tile.rect.centre()),
                        is_waiting: travels && (is_held_back(tile, &before) || is_held_back(tile, &self.all)),
                        way,
                        speed: usual_speed,
                        is_in_flight: false,
                        is_leaving: false,
                    };
                    sprite.pace(usual_speed);
                    sprite.advance(travel.age_ms);
                    sprite
                }
            };
            self.all.insert(tile.id, sprite);
        }

        let leaving = before
            .into_iter()
            .filter(|(_, sprite)| sprite.tile.look != RecordLook::Typed && !sprite.way.is_empty());
        self.all.extend(leaving.map(|(id, sprite)| {
            (
                id,
                Sprite {
                    is_leaving: true,
                    ..sprite
                },
            )
        }));
        for sprite in self.all.values_mut() {
            sprite.is_in_flight = !sprite.has_arrived();
        }
    }

    /// Whether the tile's sprite had not reached its target when the last scene was built. If so, it is one of
    /// [`Sprites::in_flight`].
    pub fn is_in_flight(&self, tile: &Tile) -> bool {
        self.all.get(&tile.id).is_some_and(|sprite| sprite.is_in_flight)
    }

    /// Advances all sprites by `ms` milliseconds of wall-clock time.
    pub fn advance(&mut self, ms: f64) {
        let waiting = self.all.values().filter(|sprite| sprite.is_waiting);
        let released = waiting.filter(|sprite| !is_held_back(&sprite.tile, &self.all));
        let released: Vec<TileId> = released.map(|sprite| sprite.tile.id).collect();
        for sprite in self.all.values_mut() {
            sprite.is_waiting &= !released.contains(&sprite.tile.id);
            sprite.advance(ms);
        }
        self.all
            .retain(|_, sprite| !(sprite.is_leaving && sprite.way.is_empty()));
    }

    /// Whether any sprite has not reached its target yet.
    pub fn is_moving(&self) -> bool {
        self.all.values().any(|sprite| !sprite.has_arrived())
    }

    /// Removes the sprites that are only finishing their routes, and whose records are drawn `at_rest` by now.
    pub fn drop_leaving(&mut self, at_rest: &[TileId]) {
        for (id, sprite) in &mut self.all {
            if sprite.is_leaving && at_rest.contains(id) {
                (sprite.is_in_flight, sprite.way) = (false, VecDeque::new());
            }
        }
    }

    /// Removes all sprites, for when the run has jumped in time.
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Returns the tiles in flight at their current positions. Named tiles come last, so that they are drawn on top.
    pub fn in_flight(&self) -> Vec<Tile> {
        let seen = self.all.values().filter(|sprite| {
            sprite.is_in_flight && !sprite.is_waiting && !(sprite.tile.merges && sprite.has_arrived())
        });
        let mut tiles: Vec<Tile> = seen.map(|sprite| sprite.tile_in_flight(self.width)).collect();
        sort_by_key(&mut tiles, |tile| (tile.is_named(), tile.look != RecordLook::Typed));
        tiles
    }
}

/// Whether the tile that `tile` must follow is among `sprites`, and still on its way.
fn is_held_back(tile: &Tile, sprites: &BTreeMap<TileId, Sprite>) -> bool {
    let Some(first) = tile.travel.as_ref().and_then(|travel| travel.after) else {
        return false;
    };
    // After a redrive, it is the record's second tile that is on its way to the log.
    let second = TileId {
        instance: first.instance | TileId::REPEATED,
        ..first
    };
    [first, second]
        .iter()
        .filter_map(|id| sprites.get(id))
        .any(|sprite| !sprite.way.is_empty())
}

impl Sprite {
    fn has_arrived(&self) -> bool {
        self.way.is_empty() && self.at == self.tile.rect.centre()
    }

    fn tile_in_flight(&self, width: f64) -> Tile {
        let tile = self.tile.moved_to(self.at, width);
        // A record gets its offset, and can be read, only once it has arrived.
        match tile.look {
            _ if self.way.is_empty() => tile,
            RecordLook::Read => Tile {
                offset: None,
                ..tile.with_look(RecordLook::Plain)
            },
            _ => Tile { offset: None, ..tile },
        }
    }

    /// Sets the speed so that the rest of the route is covered in time.
    fn pace(&mut self, usual_speed: f64) {
        self.speed = usual_speed.max(self.length() / CROSSING_MS);
    }

    fn length(&self) -> f64 {
        let points = self.way.iter().copied().chain([self.tile.rect.centre()]);
        points
            .fold((self.at, 0.0), |(from, sum), to| (to, sum + from.distance(to)))
            .1
    }

    fn advance(&mut self, ms: f64) {
        /// The time constant with which a sprite slows down near its target, so that it smoothly follows a target that
        /// moves ten times a second.
        const SOFT_MS: f64 = 90.0;
        if self.is_waiting {
            return;
        }

        let mut reach = self.speed * ms;
        while let Some(next) = self.way.front().copied() {
            let distance = self.at.distance(next);
            if distance > reach {
                self.at = between(self.at, next, reach / distance);
                return;
            }
            (self.at, reach) = (next, reach - distance);
            self.way.pop_front();
        }
        let target = self.tile.rect.centre();
        let distance = self.at.distance(target);
        let step = reach.min(distance * ms / SOFT_MS);
        self.at = if distance - step < 0.4 {
            target
        } else {
            between(self.at, target, step / distance)
        };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{KeyMark, Rect};

    #[test]
    fn a_copy_waits_for_its_record_even_if_it_is_listed_first() {
        let tile = |instance: u16| {
            let id = TileId {
                instance,
                ..TileId::default()
            };
            Tile::new(id, KeyMark::blank(), Rect::new(300.0, 0.0, 10.0, 10.0))
                .along([Point::new(0.0, 5.0), Point::new(290.0, 5.0)])
        };
        let (record, mut copy) = (tile(0), tile(1));
        copy.travel.as_mut().unwrap().after = Some(record.id);
        let mut sprites = Sprites::default();
        sprites.follow_tiles(400.0, &[copy, record], true);

        let mut instances_after = |ms: f64| {
            sprites.advance(ms);
            Vec::from_iter(sprites.in_flight().iter().map(|tile| tile.id.instance))
        };
        assert_eq!(instances_after(100.0), [0]);
        instances_after(CROSSING_MS);
        assert!(instances_after(100.0).contains(&1));
    }
}
