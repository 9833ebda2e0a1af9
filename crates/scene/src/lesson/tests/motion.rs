//! The clips animate only what happens in the run.

use super::SIZES;
use crate::lesson::still::StepPictures;
use partitura_draw::{Motion, Rect, Sprites, Tile, TileId};
use partitura_lesson::{BUILT_IN, Scenario};
use std::collections::BTreeMap;

/// Drawing is slow in a test build, so only every fifth frame is drawn.
const STRIDE: u32 = 5;
const FRAME_MS: f64 = 100.0;

/// Plays a step, and returns the tiles that took off although their position had not changed.
fn false_starts(pictures: &mut StepPictures, step: usize) -> Vec<TileId> {
    let mut motion = Motion::default();
    let mut sprites = Sprites::default();
    let mut at_rest: BTreeMap<TileId, Rect> = BTreeMap::new();
    let mut found = Vec::new();
    let mut frame = 0;
    pictures.watch(step, |pictures| {
        frame += 1;
        sprites.advance(FRAME_MS);
        if frame % STRIDE != 1 {
            return;
        }
        let Ok(drawing) = pictures.drawing(SIZES[0], motion.at(f64::from(frame) * FRAME_MS, false, true)) else {
            return;
        };
        drawing.update_sprites(&mut sprites, true);

        let (flying, resting): (Vec<&Tile>, _) = drawing.tiles.iter().partition(|tile| sprites.is_in_flight(tile));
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
        let lesson = Scenario::built_in(id).unwrap();
        let steps = lesson.steps.len();
        let mut pictures = StepPictures::new(lesson).unwrap();
        for step in 0..steps {
            let tiles = false_starts(&mut pictures, step);
            wrong.extend(
                tiles
                    .first()
                    .map(|tile| format!("{id} {}: {} tiles, such as {tile:?}", step + 1, tiles.len())),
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
