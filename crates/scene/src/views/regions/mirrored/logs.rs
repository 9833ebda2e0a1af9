//! Draws the records of a source log and of its remote log, and the tail that is not replicated yet.

use super::layout::{Layout, inner_edge, outer_edge};
use super::model::RegionLog;
use super::offsets::records_from;
use super::{Column, part_name};
use crate::drawing::{Click, Sheet};
use crate::palette::{record_of, tile_id};
use crate::views::regions::captions::Captions;
use crate::views::regions::symbols::Client;
use partitura_draw::symbols::{cross_symbol, lane, striped};
use partitura_draw::{Ink, Point, RecordLook, Rect, Tile, around, between, symbols, text_at};
use partitura_engine::base::{Micros, Offset};
use partitura_engine::command::Region;
use partitura_format::counted;
use partitura_run::projections::traffic::RecordId;

/// A new tile flies in if its record has moved within this much wall-clock time. Other tiles just emerge from the bar
/// of older records.
const RECENT_US: f64 = 400_000.0;
/// The time allowed for MirrorMaker to write the records that it has fetched.
const WRITING_US: Micros = 30_000;

pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, column: &Column, captions: &mut Captions) {
    for (log, rect) in column.logs() {
        draw_lane(sheet, column, log, rect);
        let name = &log.topic.topic().name;
        let text = match log.topic.partition_count() {
            1 => name.clone(),
            count => format!("{name}, P{} of {count}", column.pair.partition),
        };
        let label = text_at(rect.x + 4.0, layout.name_y(log.region), layout.font, text);
        captions.add(Ink::Soft, column.edges(), [label]);
    }
    draw_tail(sheet, layout, column, captions);
    draw_tiles(sheet, layout, column);
}

fn draw_lane(sheet: &mut Sheet, column: &Column, log: &RegionLog, rect: Rect) {
    let mut shapes = lane(rect, None);
    let bar = column.scale.in_bar(rect, &log.stored);
    shapes.extend(bar.into_iter().flat_map(|bar| striped(bar, Ink::Edge)));
    let topic = &log.topic.topic().name;
    let region = log.region.name();
    sheet.layer(format!("log-{region}-{topic}"), shapes);
    let offsets = counted(log.log.end().saturating_sub(log.log.start()), "offset");
    let description = format!("In {region}, P{} of {topic} has {offsets}.", column.pair.partition);
    sheet.part(&part_name(log.region, topic), rect, description, Click::NOTHING);
}

/// Draws the records that only the source has, and their empty slots in the remote log. They are marked as a fault
/// while the source region is down.
fn draw_tail(sheet: &mut Sheet, layout: &Layout, column: &Column, captions: &mut Captions) {
    let pair = &column.pair;
    let scale = &column.scale;
    let origin = column.origin();
    let tail = pair.tail();
    if tail.is_empty() {
        return;
    }
    let is_lost = pair.source.is_down;
    let slots = (tail.start.max(scale.tiles().start)..tail.end).map(|offset| scale.tile(column.remote_lane, offset));
    let empty = scale.in_bar(column.remote_lane, &tail).into_iter().chain(slots);
    let mut shapes = vec![symbols::empty_slots(empty, if is_lost { Ink::Bad } else { Ink::Edge })];
    let own = scale.stretch(column.source_lane, &tail);
    let own = around(own.centre(), own.w.max(4.0) + 3.0, own.h);
    let name = origin.name();
    if is_lost {
        let radius = (0.19 * own.h).min(12.0);
        let symbol = Point::new(own.right() + radius, own.centre().y);
        shapes.extend([
            Ink::Bad.fill().faded(0.25).rect(own, 6.0),
            Ink::Bad.stroke(2.5).rect(own, 6.0),
        ]);
        shapes.extend(cross_symbol(symbol, radius, Ink::Bad));
        let text = format!("{} only in {name}", column.count(pair.metrics.not_mirrored));
        let label = text_at(own.centre().x, 0.0, 1.1 * layout.font, &text).strong().middle();
        let rows = [layout.name_y(origin), layout.gap_y(origin)];
        captions.add_near(Ink::Bad, column.edges(), &label, &rows);
    }
    sheet.layer(format!("tail-{name}"), shapes);
    let description = format!("Only {name} has {}.", counted(pair.metrics.not_mirrored, "record"));
    sheet.part(&part_name(origin, "tail"), own, description, Click::NOTHING);
}

fn draw_tiles(sheet: &mut Sheet, layout: &Layout, column: &Column) {
    let pair = &column.pair;
    let origin = column.origin();
    let repeats = pair.repeats();
    let producer = layout.client(origin, Client::Producer);
    let last_sent = pair.source.log.entries_backwards().next();
    let recent_from = sheet.now.saturating_sub((RECENT_US * sheet.speed) as Micros);
    let is_written = last_sent.is_some_and(|entry| entry.batch.last_sent_us() >= recent_from);
    for (offset, record) in records_from(pair.source.log, column.scale.tiles().start) {
        let id = (record.subject, record.sequence);
        let rect = column.scale.tile(column.source_lane, offset);
        let route = [
            inner_edge(producer, origin, producer.centre().x),
            outer_edge(column.source_lane, origin, rect.centre().x),
        ];
        let is_new = is_written && last_sent.is_some_and(|entry| offset + 2 >= entry.base_offset);
        let tile = new_tile(sheet, origin, id, false, rect).along(route.into_iter().filter(|_| is_new));
        let mut remote = remote_tile(sheet, column, offset, &tile);
        if column.shows_offsets && repeats.iter().any(|stretch| stretch.contains(&offset)) {
            remote = remote.map(|remote| remote.with_look(RecordLook::Again));
        }
        // Only the tile that has travelled furthest shows the record's name.
        sheet.record(if remote.is_some() { tile.without_name() } else { tile });
        remote.into_iter().for_each(|remote| sheet.record(remote));
    }
}

/// Returns the tile of a record in the remote log or in flight to it, or `None` if it is neither.
fn remote_tile(sheet: &Sheet, column: &Column, offset: Offset, original: &Tile) -> Option<Tile> {
    let pair = &column.pair;
    let latency_us = pair.source.topic.setup().systems.regions.latency_us;
    let fetched = pair.fetched.as_ref().filter(|(offsets, _)| offsets.contains(&offset));
    let age_us = fetched.map(|(_, age_us)| *age_us);
    let share = if pair.remote.stored.contains(&offset) {
        1.0
    } else {
        let age_us = age_us.filter(|age_us| *age_us < latency_us + WRITING_US && pair.mirror_runs == Some(true))?;
        (age_us as f64 / latency_us as f64).min(1.0)
    };
    let from = original.rect.centre();
    let slot = column.scale.tile(column.remote_lane, offset);
    let rect = around(between(from, slot.centre(), share), slot.w, slot.h);
    let has_moved = age_us.is_some_and(|age_us| age_us < latency_us + (RECENT_US * sheet.speed) as Micros);
    let tile = new_tile(sheet, column.origin(), record_of(original)?, true, rect);
    Some(tile.along(has_moved.then_some(from)))
}

/// Creates the tile of a record. Both regions number the records of a subject from 1, so only a record of east can be
/// the one that a lesson names.
fn new_tile(sheet: &Sheet, origin: Region, id: RecordId, is_remote: bool, rect: Rect) -> Tile {
    let instance = 2 * origin as u16 + u16::from(is_remote);
    match origin {
        Region::East => sheet.tile(id, instance, rect),
        Region::West => {
            Tile::new(tile_id(id, instance), sheet.shown.palette.record_mark(id), rect).quiet_if(sheet.is_quiet(id.0))
        }
    }
}
