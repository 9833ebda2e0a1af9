//! Draws a retried record that the leader already has. The duplicate travels to the original in the log, and is dropped
//! below it.

use super::Cluster;
use crate::drawing::Sheet;
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect};
use partitura_engine::observe::RecordView;

// The duplicate sits below the stored record.
const GAP_SHARE: f64 = 0.22;
const MIN_GAP: f64 = 6.0;
const MIN_HEIGHT: f64 = 16.0;
const EQUALS_HALF_WIDTH: f64 = 6.0;
const EQUALS_STROKE: f64 = 1.8;
const MAX_HEIGHT_SHARE: f64 = 0.62;

/// How long the duplicate is shown (`SHOWN_US`), and how long it travels to the original (`TRAVEL_US`), in microseconds
/// of wall-clock time.
const SHOWN_US: f64 = 4_000_000.0;
const TRAVEL_US: f64 = 1_100_000.0;
/// The number that tells the duplicate's tile from the record's tiles in the replicas.
const TILE_INSTANCE: u16 = u16::MAX;

/// Draws the duplicate of `record` if the leader has just dropped one. `original` is the bounds of the original's tile,
/// and `free_height` the free height below it.
pub(super) fn draw(
    sheet: &mut Sheet,
    cluster: &Cluster,
    (partition, record): (u16, &RecordView),
    original: Rect,
    free_height: f64,
) {
    let Some(dropped) = sheet.run.projections().dropped_duplicate else {
        return;
    };

    let age_us = sheet.now.saturating_sub(dropped.at_us) as f64 / sheet.speed;
    let gap = GAP_SHARE * original.h + MIN_GAP;
    let height = original.h.min(MAX_HEIGHT_SHARE * free_height);
    if (dropped.partition, dropped.offset) != (partition, record.offset) || age_us > SHOWN_US || height < MIN_HEIGHT {
        return;
    }

    let bounds = Rect::new(original.x, original.bottom() + gap, original.w, height);
    let origin = Point::new(cluster.grid.producers.centre().x, bounds.centre().y);
    let tile = sheet.tile((record.subject, record.sequence), TILE_INSTANCE, bounds);
    let tile = tile.without_name().along([origin]);
    if age_us < TRAVEL_US {
        return sheet.record(tile);
    }

    // Once it has arrived, an equals sign joins it to the record that is already stored.
    sheet.record(tile.with_look(RecordLook::Void));
    let mut equals = PathData::default();
    let x = original.centre().x;
    let y = original.bottom() + gap / 2.0;
    for dy in [-2.0, 2.0] {
        equals.add_lines(&[(x - EQUALS_HALF_WIDTH, y + dy), (x + EQUALS_HALF_WIDTH, y + dy)]);
    }
    sheet.layer("duplicate", vec![Ink::Text.stroke(EQUALS_STROKE).path(equals)]);
    sheet.say(format!("The leader drops a duplicate of offset {}.", record.offset));
}
