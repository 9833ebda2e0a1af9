//! Animates the records that the viewer can follow individually. Each moves along its route to the position that the
//! simulation gives it, slowly enough to be seen. So the animation may lag a little behind the simulation, but is never
//! ahead of it.

use crate::{Point, RecordLook, Tile, TileId, between};
use std::collections::{BTreeMap, VecDeque};
use tiny_sort::stable::{sort_by, sort_by_key};

/// The wall-clock time in which a record crosses the whole picture. On a longer route it speeds up to take the same
/// time.
const CROSSING_MS: f64 = 1_400.0;
const DETOUR_MS: f64 = 900.0;
const BATCH_GAP_MS: f64 = 45.0;

#[derive(Debug, Clone)]
struct Sprite {
    tile: Tile,
    at: Point,
    /// The waypoints that the sprite has yet to pass.
    way: VecDeque<Point>,
    /// The speed, in pixels per millisecond.
    speed: f64,
    /// The remaining delay before the sprite starts to move.
    wait_ms: f64,
    /// Whether the tile is no longer in the scene. The sprite finishes its route and is then removed.
    is_leaving: bool,
    /// Whether the sprite had not reached its target when the last scene was built.
    is_in_flight: bool,
}

/// The animation state of the moving records of one picture, kept from frame to frame.
#[derive(Debug, Clone, Default)]
pub struct Sprites {
    all: BTreeMap<TileId, Sprite>,
    size: (f64, f64),
}

impl Sprites {
    /// Whether the last scene that the sprites followed had this `size`.
    pub fn has_followed(&self, size: (f64, f64)) -> bool {
        self.size == size
    }

    /// Updates the sprites' targets from the tiles of a new scene. `way_of` returns the waypoints from a given stop to
    /// the tile's position.
    pub fn follow_tiles(
        &mut self,
        size: (f64, f64),
        tiles: &[Tile],
        is_playing: bool,
        way_of: impl Fn(usize, &Tile) -> Vec<Point>,
    ) {
        if std::mem::replace(&mut self.size, size) != self.size {
            self.all.clear();
        }
        let usual_speed = self.size.0 / CROSSING_MS;
        let mut before = std::mem::take(&mut self.all);
        // The records of one batch set off one after the other, the oldest first.
        let travellers = tiles.iter().filter_map(|tile| Some((tile, tile.travel.as_ref()?)));
        let mut tiles: Vec<_> = travellers.collect();
        sort_by(&mut tiles, |(_, a), (_, b)| b.came.1.total_cmp(&a.came.1));
        let mut set_off: BTreeMap<u16, f64> = BTreeMap::new();
        for (tile, travel) in tiles {
            let sprite = match before.remove(&tile.id) {
                Some(mut sprite) => {
                    let last = std::mem::replace(&mut sprite.tile, tile.clone());
                    let from = last.travel.map_or(0, |travel| travel.stop);
                    if from != travel.stop {
                        if let Some(batch) = last.batch.filter(|_| sprite.way.is_empty()) {
                            let wait_ms = set_off.entry(batch).or_default();
                            sprite.wait_ms = std::mem::replace(wait_ms, *wait_ms + BATCH_GAP_MS);
                        }
                        // The sprite may not have reached its previous target, which is no longer on its route.
                        let next = way_of(from, tile);
                        let passed = sprite.way.back().copied().unwrap_or(sprite.at).x;
                        let is_ahead = |point: &Point| last.batch.is_none() || point.x > passed;
                        sprite.way.extend(next.into_iter().filter(is_ahead));
                        sprite.pace(usual_speed);
                    }
                    Sprite {
                        is_leaving: false,
                        ..sprite
                    }
                }
                None => {
                    let travels = is_playing || tile.look == RecordLook::Typed;
                    let mut way: VecDeque<Point> = if travels {
                        way_of(travel.came.0, tile).into()
                    } else {
                        VecDeque::new()
                    };
                    let mut sprite = Sprite {
                        tile: tile.clone(),
                        at: way.pop_front().unwrap_or(tile.rect.centre()),
                        way,
                        speed: usual_speed,
                        wait_ms: 0.0,
                        is_in_flight: false,
                        is_leaving: false,
                    };
                    sprite.pace(usual_speed);
                    sprite.advance(travel.came.1);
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
        self.all.values_mut().for_each(|sprite| sprite.advance(ms));
        self.all
            .retain(|_, sprite| !(sprite.is_leaving && sprite.way.is_empty()));
    }

    /// Whether any sprite has not reached its target yet.
    pub fn is_moving(&self) -> bool {
        self.all.values().any(|sprite| !sprite.has_arrived())
    }

    /// Removes all sprites, for when the run has jumped in time.
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Returns the tiles in flight at their current positions. Named tiles come last, so that they are drawn on top.
    pub fn in_flight(&self) -> Vec<Tile> {
        let seen = self
            .all
            .values()
            .filter(|sprite| sprite.is_in_flight && !(sprite.tile.merges && sprite.has_arrived()));
        let mut tiles: Vec<Tile> = seen
            .map(|sprite| sprite.tile.moved_to(sprite.at, self.size.0))
            .collect();
        sort_by_key(&mut tiles, |tile| tile.title.is_some());
        tiles
    }
}

impl Sprite {
    fn has_arrived(&self) -> bool {
        self.way.is_empty() && self.at == self.tile.rect.centre()
    }

    /// Sets the speed so that the rest of the route is covered in time. A failed record gets less time, because it must
    /// reach its retry topic before its retry delay is over.
    fn pace(&mut self, usual_speed: f64) {
        let is_detour = self.tile.travel.as_ref().is_some_and(|travel| travel.hurries);
        self.speed = usual_speed.max(self.length() / if is_detour { DETOUR_MS } else { CROSSING_MS });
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
        let waited_ms = ms.min(self.wait_ms);
        self.wait_ms -= waited_ms;
        let ms = ms - waited_ms;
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
