//! The strip of each partition. A record is in it once its tile has arrived, and is pale once its copy has left.

use super::Scene;
use super::journey::{Journey, Journeys, Stop, TAIL};
use super::layout::JoinLayout;
use super::topology::{TopicRole, Topology};
use crate::drawing::{LogPicture, Sheet, StoredRecord, StripContent};
use partitura_draw::symbols::cursor;
use partitura_draw::{Ink, RecordLook, Rect, Strip};
use partitura_engine::base::Offset;
use partitura_engine::log::Log;

/// A partition with its strip.
pub(super) struct Lane<'w> {
    role: TopicRole,
    index: u16,
    log: &'w Log,
    strip: Strip,
    /// The offset of the first record that has not left for its next stop.
    cursor: Offset,
}

/// Lays out a strip for each partition that is drawn.
pub(super) fn lay_out<'w>(
    sheet: &mut Sheet,
    topology: &Topology<'w>,
    layout: &JoinLayout,
    journeys: &Journeys,
) -> Vec<Lane<'w>> {
    let mut lanes = Vec::new();
    for (role, topic) in topology.topics() {
        for (index, replica) in topic.indexed_leaders_or_longest() {
            let Some(bounds) = layout.strip(role, index) else { break };
            let log = replica.log();
            let stop = Stop::Lane(role, index);
            // A record's journey is its animated way from stop to stop, which lags behind the run. This returns the
            // offset of the first recent record whose journey matches, or else the log's end.
            let first_offset = |is_wanted: &dyn Fn(&Journey) -> bool| {
                let journey = |record: &StoredRecord| journeys.of(role == TopicRole::Table, record.id);
                let found = newest(log).find(|record| journey(record).is_some_and(is_wanted));
                found.map_or(log.end(), |record| record.offset)
            };
            // The strip ends before the first record whose tile is still on its way here.
            let end = first_offset(&|journey| journeys.is_due_at(journey, stop));
            // The cursor stands before the first record whose tile has not set off for its next stop.
            let has_left = |journey: &Journey| journeys.legs(journey).iter().any(|(from, ..)| *from == stop);
            let cursor = first_offset(&|journey| !has_left(journey)).min(end);
            let content = StripContent {
                offsets: log.start()..end,
                cursor: Some(cursor),
                per_s: f64::from(topic.rate()) / f64::from(topic.partition_count()),
            };
            let strip = sheet.strip((role as u8, index), bounds, 0.85 * layout.tile, &content);
            lanes.push(Lane {
                role,
                index,
                log,
                strip,
                cursor,
            });
        }
    }
    lanes
}

/// Returns the records at the end of `log` whose journeys are known, the oldest first.
fn newest(log: &Log) -> impl Iterator<Item = StoredRecord> {
    log.end()
        .saturating_sub(TAIL)
        .until(log.end())
        .filter_map(|offset| StoredRecord::at(log, offset))
}

impl Scene<'_> {
    /// Returns the bounds of a record in a partition: its cell, or the free slot while it is on its way there.
    pub(super) fn cell_of(&self, journey: &Journey, role: TopicRole, index: u16) -> Option<Rect> {
        let lane = self
            .lanes
            .iter()
            .find(|lane| (lane.role, lane.index) == (role, index))?;
        let has_arrived = self.journeys.arrival(journey, Stop::Lane(role, index)).is_some();
        Some(match newest(lane.log).find(|record| record.id == journey.id) {
            Some(record) if has_arrived => lane.strip.cell(record.offset.0),
            _ => lane.strip.slot(lane.strip.end()),
        })
    }
}

/// Draws each partition's log with its cursor. The records before the cursor are drawn as read.
pub(super) fn draw(sheet: &mut Sheet, lanes: &[Lane]) {
    // The tasks' cards spell out the keys, so a tile may show only a key's initial.
    sheet.lists_keys = true;
    for lane in lanes {
        let id = format!("lane-{:?}-{}", lane.role, lane.index);
        sheet.log(&LogPicture {
            // A highlighted record's name is on the tile that travels to its task, and not on the one in the log.
            shows_names: false,
            look: &|record| RecordLook::read_if(record.offset < lane.cursor),
            ..LogPicture::new(&id, lane.log, &lane.strip)
        });
        sheet
            .front
            .push(cursor(lane.strip.border(lane.cursor.0), lane.strip.rect, Ink::Text));
    }
}
