//! The records that travel along a ribbon to the end of a partition, when the eye can follow them.

use super::Row;
use crate::drawing::{Sheet, StoredRecord, StuckRecords, WallClock};
use crate::symptom_marks::severity_ink;
use crate::views::flow::retries::Redrives;
use crate::views::flow::sources::Ribbons;
use crate::views::flow::{Flow, names};
use partitura_draw::{Ink, Point, Rect, Travel, around};
use partitura_engine::base::Micros;
use partitura_run::legs::Stop;
use partitura_run::projections::traffic::{RecordId, RouteKey};
use partitura_run::symptom::Severity;

/// The most records that wait above the end of a strip, for the leader to store them.
const MAX_UNSTORED: u64 = 4;
/// The distance between two of them, as a share of their width.
const UNSTORED_PITCH: f64 = 0.6;
const MAX_UNSTORED_SIDE: f64 = 34.0;

/// The routes into one partition.
pub(super) struct Ways<'a> {
    row: &'a Row<'a>,
    ribbons: &'a Ribbons,
    redrives: &'a Redrives,
    clock: WallClock,
    followed_since_us: Micros,
}

impl<'a> Ways<'a> {
    pub(super) fn new(sheet: &Sheet, row: &'a Row, ribbons: &'a Ribbons, redrives: &'a Redrives) -> Self {
        Self {
            row,
            ribbons,
            redrives,
            clock: sheet.clock(),
            followed_since_us: sheet.followed_since_us,
        }
    }

    /// Returns the route of a stored record that may still be on its way.
    pub(super) fn of_stored(&self, record: &StoredRecord) -> Option<Travel> {
        // In a faster log, later records would overtake the tile, which would then slide back over them.
        if record.sent_us <= self.followed_since_us || !self.clock.is_recent(record.sent_us) {
            return None;
        }
        match record.is_forwarded {
            true => Some(
                self.redrives
                    .travel(self.row.partition.index, self.clock.age_ms(record.sent_us)),
            ),
            false => Some(self.along_ribbon(record.id, RouteKey::new(record.id.0, record.key), record.sent_us)),
        }
    }

    fn along_ribbon(&self, (subject, _): RecordId, key: RouteKey, sent_us: Micros) -> Travel {
        Travel {
            route: self.ribbons.route(subject, key, self.row.partition.index),
            age_ms: self.clock.age_ms(sent_us),
            ..Travel::default()
        }
    }
}

pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, row: &Row, ways: &Ways) {
    // These records are stored, and the strip grows when their tiles have reached it.
    let slot = row.next_slot();
    let stored = row
        .log
        .into_iter()
        .flat_map(|log| (row.end..log.end()).filter_map(|at| StoredRecord::at(log, at)));
    for record in stored {
        let mut tile = sheet.keyed_tile(record.id, record.instance(Row::INSTANCE), slot, flow.names_keys);
        tile.travel = ways.of_stored(&record);
        // A redrive gets its line with the first acknowledgement. Until then, the tile would start at its destination.
        if tile.travel.as_ref().is_none_or(|travel| !travel.route.is_empty()) {
            sheet.record_once(tile);
        }
    }

    for leg in sheet.legs().into_iter().filter(|leg| leg.partition == row.id) {
        let route = match leg.stop {
            Stop::Log => ways.ribbons.route(leg.record.0, leg.key, row.partition.index),
            Stop::Forwarded(_) => ways.redrives.travel(row.partition.index, 0.0).route,
            Stop::Consumer => continue,
        };
        sheet.follow(leg, route, slot, row.strip.rect, flow.names_keys);
    }
    draw_unstored(sheet, flow, row, ways);
    if row.stuck > 0 || row.write_symptom.is_some() {
        let severity = row.write_symptom.map(|symptom| symptom.severity);
        let height = row.bounds.ribbon_width();
        let tier = Rect {
            y: row.bounds.ribbon_y(height) - height / 2.0,
            h: height,
            ..row.strip.rect
        };
        let id = format!("lane-{}", row.partition.index);
        let records = StuckRecords {
            count: row.stuck,
            is_closed: severity == Some(Severity::Fault),
            ink: severity.map_or(Ink::Soft, severity_ink),
        };
        sheet.stuck_records(&id, tier, &row.strip, slot, records);
    }
}

/// Draws the records that are sent and not stored yet, in a line at the end of the ribbon.
fn draw_unstored(sheet: &mut Sheet, flow: &Flow, row: &Row, ways: &Ways) {
    let index = row.partition.index;
    let is_shown = sheet.follows_each_record && row.stuck == 0;
    let count = if is_shown {
        flow.traffic.unacknowledged(index).min(MAX_UNSTORED)
    } else {
        0
    };
    let sent = flow.traffic.sent.newest(0).filter(|sample| sample.partition == index);
    let mut records = Vec::from_iter(
        sent.take(count as usize)
            .map(|sample| (sample.id, sample.key, sample.at_us)),
    );
    records.reverse();
    let named = names::named(sheet, flow).into_iter();
    let named = named.filter(|record| record.partition == index && record.offset.is_none());
    records.extend(named.map(|record| (record.id, record.key, record.sent_us)));

    // A record that the leader has stored still waits for its acknowledgement.
    let newest = row.log.into_iter().flat_map(|log| {
        (log.end().saturating_sub(2 * MAX_UNSTORED)..log.end()).filter_map(|offset| StoredRecord::at(log, offset))
    });
    let stored = Vec::from_iter(
        newest
            .take(if records.is_empty() { 0 } else { usize::MAX })
            .map(|record| record.id),
    );
    records.retain(|(id, ..)| !stored.contains(id) && !sheet.is_followed(*id));

    let slot = row.next_slot();
    let side = slot.w.min(slot.h).min(MAX_UNSTORED_SIDE);
    let y = row.bounds.ribbon_y(0.0).min(slot.y - side / 2.0).max(side / 2.0);
    for (position, (id, key, sent_us)) in (0..).zip(records) {
        let centre = Point::new(slot.centre().x - UNSTORED_PITCH * side * f64::from(position), y);
        let mut tile = sheet.keyed_tile(id, Row::INSTANCE, around(centre, side, side), flow.names_keys);
        let mut travel = ways.along_ribbon(id, key, sent_us);
        travel.route.retain(|point| point.x < centre.x - side);
        tile.travel = Some(travel);
        sheet.record_once(tile);
    }
}
