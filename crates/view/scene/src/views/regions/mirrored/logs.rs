//! Draws the records of a source log and of its remote log, and the tail that is not replicated yet.

use super::layout::Layout;
use super::model::RegionLog;
use super::{Column, part_name};
use crate::drawing::{Click, LogPicture, Sheet, StoredRecord};
use partitura_draw::symbols::{cross_symbol, empty_slots};
use partitura_draw::{Ink, Point, RecordLook, Rect, Strip, around, between, text_at};
use partitura_engine::base::{Micros, Offset};
use partitura_engine::command::Region;
use partitura_format::counted;
use std::ops::Range;

/// The time allowed for MirrorMaker to write the records that it has fetched.
const WRITING_US: Micros = 30_000;

pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, column: &Column) {
    for (log, rect) in column.logs() {
        draw_log(sheet, column, log);
        let name = &log.topic.topic().name;
        let text = match log.topic.partition_count() {
            1 => name.clone(),
            count => format!("{name}, P{} of {count}", column.pair.partition),
        };
        let label = sheet.text(rect.x + 4.0, 0.0, Ink::Soft, text);
        column.caption(sheet, label, &[layout.name_y(log.region)]);
    }
    draw_tail(sheet, layout, column);
    draw_in_flight(sheet, column);
}

/// Draws the source log or the remote log. A record is pale once the group of its region has read it there.
fn draw_log(sheet: &mut Sheet, column: &Column, log: &RegionLog) {
    let pair = &column.pair;
    let origin = column.origin();
    let is_remote = log.region != origin;
    let strip = if is_remote {
        &column.strips.remote
    } else {
        &column.strips.source
    };
    // The offsets that the group has processed in both regions.
    let repeats = pair.repeats();
    let look = |record: &StoredRecord| {
        let is_in = |offsets: &Range<Offset>| offsets.contains(&record.strip_offset);
        if is_remote && column.shows_offsets && repeats.iter().any(is_in) {
            RecordLook::Again
        } else if !is_remote && log.is_down && is_in(&pair.tail()) {
            // The tail, which is not mirrored yet, is lost with its region. It keeps its colour even if it was read.
            RecordLook::Plain
        } else {
            RecordLook::read_if(log.processed.iter().any(is_in))
        }
    };

    let topic = &log.topic.topic().name;
    let region = log.region.name();
    sheet.log(&LogPicture {
        instance: instance(origin, is_remote),
        // Both regions number their records from 1, so an id occurs in both. A lesson always means the record of east.
        shows_names: origin == Region::East,
        end: log.stored.end,
        named: Some(&sheet.named_offsets(pair.source.log)),
        // Both strips are laid out by source offsets, so that a record and its copy line up.
        own_offset: &|offset| {
            if is_remote {
                pair.remote_offset(offset)
            } else {
                Some(offset)
            }
        },
        look: &look,
        ..LogPicture::new(&format!("log-{region}-{topic}"), log.log, strip)
    });
    let offsets = counted(log.log.end().since(log.log.start()).offsets(), "offset");
    let description = format!("In {region}, P{} of {topic} has {offsets}.", pair.partition);
    sheet.part(&part_name(log.region, topic), strip.rect, description, Click::NOTHING);
}

/// Returns the instance of the tiles in the source or the remote log of the records from `origin`.
fn instance(origin: Region, is_remote: bool) -> u16 {
    2 * origin as u16 + u16::from(is_remote)
}

/// Returns the bounds of the cells of `strip` from the x `left` on, or of that part of its band.
fn slots_from(strip: &Strip, left: f64) -> Vec<Rect> {
    if !strip.has_cells() {
        return vec![strip.between(left, strip.end())];
    }
    let cells = strip.visible_records().map(|(_, cell)| cell);
    cells.filter(|cell| cell.x >= left).collect()
}

/// Draws the records that only the source has, and their empty slots in the remote log. They are marked as a fault
/// while the source region is down.
fn draw_tail(sheet: &mut Sheet, layout: &Layout, column: &Column) {
    let pair = &column.pair;
    let strips = &column.strips;
    let origin = column.origin();
    let tail = pair.tail();
    if tail.is_empty() {
        return;
    }
    let is_lost = pair.source.is_down;
    let slots = slots_from(&column.strips.remote, strips.x(tail.start));
    let mut shapes = vec![empty_slots(slots, if is_lost { Ink::Bad } else { Ink::Edge })];
    let tail_bounds = strips.stretch(column.source_lane, &tail);
    let tail_bounds = around(tail_bounds.centre(), tail_bounds.w.max(4.0) + 3.0, tail_bounds.h);
    let name = origin.name();
    if is_lost {
        let radius = (0.19 * tail_bounds.h).min(12.0);
        let symbol = Point::new(tail_bounds.right() + radius, tail_bounds.centre().y);
        shapes.extend([
            Ink::Bad.fill().faded(0.15).rect(tail_bounds, 6.0),
            Ink::Bad.stroke(2.5).rect(tail_bounds, 6.0),
        ]);
        shapes.extend(cross_symbol(symbol, radius, Ink::Bad));
        let text = format!("{} only in {name}", column.count(pair.metrics.not_mirrored));
        // `caption` chooses the y, from the first of `rows` that has space.
        let label = text_at(tail_bounds.centre().x, 0.0, layout.font, &text)
            .strong()
            .middle();
        let rows = layout.caption_rows(origin);
        column.caption(sheet, label.ink(Ink::Bad), &rows);
    }
    sheet.layer(format!("tail-{name}"), shapes);
    // A step's ring around this then lies on the frame, and not on the record beside it.
    let within_frame = around(tail_bounds.centre(), (tail_bounds.w - 6.0).max(4.0), tail_bounds.h);
    let description = format!("Only {name} has {}.", counted(pair.metrics.not_mirrored, "record"));
    sheet.part(&part_name(origin, "tail"), within_frame, description, Click::NOTHING);
}

/// Draws the records that MirrorMaker has fetched and not written yet, on their way to the remote log.
fn draw_in_flight(sheet: &mut Sheet, column: &Column) {
    let pair = &column.pair;
    let strip = &column.strips.source;
    let latency_us = pair.source.topic.setup().systems.regions.latency_us;
    let Some((fetched, age_us)) = pair.fetched.clone() else {
        return;
    };
    // A fetch is on its way for the latency between the regions, plus the time to write it.
    let is_in_flight = pair.mirror_runs == Some(true) && age_us < latency_us + WRITING_US;
    if !is_in_flight || !strip.has_cells() {
        return;
    }

    // The part of the way that the records have covered.
    let share = (age_us as f64 / latency_us as f64).min(1.0);
    let cells = strip.visible_records();
    for (offset, cell) in cells
        .map(|(offset, cell)| (Offset(offset), cell))
        .filter(|(offset, _)| fetched.contains(offset) && *offset >= pair.remote.stored.end)
    {
        let Some(record) = StoredRecord::at(pair.source.log, offset) else {
            continue;
        };
        let to = Point::new(cell.centre().x, column.remote_lane.centre().y);
        let rect = around(between(cell.centre(), to, share), cell.w, cell.h);
        // The tile has the id that it will have in the remote log, so that it stays the same tile when it lands.
        let is_remote = true;
        let shows_key = true;
        let mut tile = sheet.keyed_tile(record.id, instance(column.origin(), is_remote), rect, shows_key);
        // As in the logs, only a record of east can be the one that a lesson names.
        if column.origin() != Region::East {
            tile.title = None;
        }
        sheet.record_once(tile.placed_from(cell.centre()));
    }
}
