//! The clips animate only what happens in the run.

use super::SIZES;
use crate::drawing::film::{Film, filmed_lessons};
use partitura_draw::{Rect, Tile, TileId};
use partitura_lesson::Scenario;
use std::collections::BTreeMap;

/// The most drawings for which a tile is not where its view has put it. A tween that the tile's next move extends takes longest.
const MAX_DRAWINGS_UNDER_WAY: u32 = 25;

/// Plays a step, and returns the tiles that took off although their position had not changed, and those that were slow to
/// reach the place that their view gave them.
fn false_moves(lesson: &str, step: usize) -> Vec<TileId> {
    let mut at_rest: BTreeMap<TileId, Rect> = BTreeMap::new();
    let mut under_way: BTreeMap<TileId, u32> = BTreeMap::new();
    let mut found = Vec::new();
    Film::of_step(lesson, step, SIZES[0]).play_clip(|film| {
        let (flying, resting): (Vec<&Tile>, _) = film
            .drawing
            .tiles
            .iter()
            .partition(|tile| film.animator.is_under_way(tile));
        let unmoved = flying.iter().filter(|tile| at_rest.get(&tile.id) == Some(&tile.rect));
        // A longer route can be a round trip, as for a job that is delivered to the same worker again.
        found.extend(
            unmoved
                .filter(|tile| tile.travel.as_ref().is_none_or(|travel| travel.route.len() <= 1))
                .map(|tile| tile.id),
        );
        let tweened = flying.iter().filter(|tile| tile.schedule().is_none());
        under_way = tweened
            .map(|tile| (tile.id, under_way.get(&tile.id).unwrap_or(&0) + 1))
            .collect();
        found.extend(
            under_way
                .iter()
                .filter(|(_, drawings)| **drawings > MAX_DRAWINGS_UNDER_WAY)
                .map(|(id, _)| *id),
        );
        at_rest = resting.iter().map(|tile| (tile.id, tile.rect)).collect();
    });
    found
}

fn check<'i>(lessons: impl IntoIterator<Item = &'i str>) {
    let mut wrong = Vec::new();
    for id in lessons {
        for step in 1..=Scenario::built_in(id).unwrap().steps.len() {
            let tiles = false_moves(id, step);
            wrong.extend(
                tiles
                    .first()
                    .map(|tile| format!("{id} {step}: {} tiles, such as {tile:?}", tiles.len())),
            );
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn records_stay_on_their_disks_when_the_power_returns() {
    check(["power-cut"]);
}

#[test]
fn a_record_that_its_view_moves_is_drawn_where_the_view_has_put_it() {
    for (lesson, step) in [("clicks-per-minute", 1), ("clicks-per-minute", 2), ("region-fails", 2)] {
        let mut places: BTreeMap<TileId, Rect> = BTreeMap::new();
        let mut moves = 0;
        Film::of_step(lesson, step, SIZES[0]).play_clip(|film| {
            for tile in &film.drawing.tiles {
                moves += u32::from(
                    places
                        .insert(tile.id, tile.rect)
                        .is_some_and(|before| before != tile.rect),
                );
                assert!(!film.animator.is_under_way(tile), "{lesson} {step}: {:?}", tile.id);
            }
        });
        assert!(moves > 0, "{lesson} {step}");
    }
}

mod sweep {
    use super::*;

    #[test]
    fn no_stored_record_moves_by_accident_and_each_tile_arrives() {
        check(filmed_lessons());
    }
}
