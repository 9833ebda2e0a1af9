//! The clips animate only what happens in the run.

use super::SIZES;
use crate::drawing::film::Film;
use partitura_draw::{Rect, Tile, TileId};
use partitura_lesson::{BUILT_IN, Scenario};
use std::collections::BTreeMap;

/// Plays a step, and returns the tiles that took off although their position had not changed.
fn false_starts(lesson: &str, step: usize) -> Vec<TileId> {
    let mut at_rest: BTreeMap<TileId, Rect> = BTreeMap::new();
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
        at_rest = resting.iter().map(|tile| (tile.id, tile.rect)).collect();
    });
    found
}

fn check<'i>(lessons: impl IntoIterator<Item = &'i str>) {
    let mut wrong = Vec::new();
    for id in lessons {
        for step in 1..=Scenario::built_in(id).unwrap().steps.len() {
            let tiles = false_starts(id, step);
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

mod sweep {
    use super::*;

    #[test]
    fn no_stored_record_moves_by_accident() {
        check(BUILT_IN.iter().map(|(id, _)| *id));
    }
}
