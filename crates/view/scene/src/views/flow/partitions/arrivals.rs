//! The followed records that come to the end of a partition, and the records that wait in front of it.

use super::Row;
use crate::drawing::{Sheet, StuckRecords};
use crate::symptom_marks::severity_ink;
use crate::views::flow::retries::Redrives;
use crate::views::flow::sources::Ribbons;
use crate::views::flow::{Flow, names};
use partitura_draw::{Ink, Point, Rect, around};
use partitura_run::derived::symptom::Severity;
use partitura_run::time::legs::{Leg, Stop};

/// The distance between two named records that are not stored yet, as a share of their width.
const UNSTORED_PITCH: f64 = 0.6;
const MAX_UNSTORED_SIDE: f64 = 34.0;
/// The longest side of a record in the hash, in multiples of the font size.
const HASHED_EMS: f64 = 3.0;

/// Draws what has yet to be stored in the partition of `row`: followed records, named ones, and those that are stuck.
pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, row: &Row, ribbons: &Ribbons, redrives: &Redrives) {
    let slot = row.next_slot();
    for leg in sheet.legs().into_iter().filter(|leg| leg.partition == row.id) {
        let (subject, _) = leg.record;
        // A record comes from its producer along a ribbon, or from the DLQ along the line of a redrive.
        let [to_hash, from_hash] = ribbons.route(subject, leg.key, row.partition.index);
        let is_hashed = |earlier: &Leg| (earlier.record, earlier.stop) == (leg.record, Stop::Hash);
        let mut goal = row.strip.next_cell();
        let route = match leg.stop {
            Stop::Hash => {
                let side = goal.w.min(HASHED_EMS * sheet.font);
                goal = around(to_hash.last().copied().unwrap_or(goal.centre()), side, side);
                to_hash
            }
            Stop::Log(_) if sheet.run.legs().iter().any(is_hashed) => from_hash,
            Stop::Log(_) => [to_hash, from_hash].concat(),
            Stop::Forwarded(_) => redrives.route(row.partition.index),
            Stop::Replica(_) | Stop::Consumer => continue,
        };
        let shows_key = true;
        sheet.follow(leg, route, goal, Row::INSTANCE, shows_key);
    }

    draw_unstored(sheet, flow, row);
    // Stuck records pile up on the ribbon above the strip. A fault closes the ribbon.
    if row.stuck > 0 || row.write_symptom.is_some() {
        let severity = row.write_symptom.map(|symptom| symptom.severity);
        let height = row.bounds.ribbon_width().min(1.6 * sheet.font);
        let ribbon_bounds = Rect {
            y: row.bounds.ribbon_y(height) - height / 2.0,
            h: height,
            ..row.bounds.strip
        };
        let id = format!("lane-{}", row.partition.index);
        let records = StuckRecords {
            count: row.stuck,
            is_closed: severity == Some(Severity::Fault),
            ink: severity.map_or(Ink::Soft, severity_ink),
        };
        sheet.stuck_records(&id, ribbon_bounds, &row.strip, slot, records);
    }
}

/// Draws the named records that are sent and will not be stored soon, in a line at the end of the ribbon.
fn draw_unstored(sheet: &mut Sheet, flow: &Flow, row: &Row) {
    // `arrivals` are the records that the lookahead has seen stored. They are drawn on their way instead.
    let arrivals = sheet.run.arrivals().unwrap_or_default();
    let mut records = names::named(sheet, flow);
    records.retain(|record| record.partition == row.partition.index && record.offset.is_none());
    records.retain(|record| arrivals.iter().all(|arrival| arrival.record != record.id));

    let slot = row.strip.next_cell();
    let side = slot.w.min(slot.h).min(MAX_UNSTORED_SIDE);
    // The tiles are on the ribbon's centre line, but above the slot and inside the picture.
    let y = row
        .bounds
        .ribbon_y(0.0)
        .min(row.strip.rect.y - side / 2.0)
        .max(side / 2.0);
    for (position, record) in (0..).zip(records) {
        let centre = Point::new(slot.centre().x - UNSTORED_PITCH * side * f64::from(position), y);
        let tile = sheet.keyed_tile(record.id, Row::INSTANCE, around(centre, side, side), flow.names_keys);
        sheet.record_once(tile);
    }
}
