//! Draws MirrorMaker, and the channel from a source log to its remote log.

use super::layout::{Layout, inner_edge, outer_edge};
use super::model::{LogPair, RegionLog};
use super::{Column, REGIONS};
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::card;
use partitura_draw::{Course, Ink, PathData, Point, Rect, Shape, around, between, text_at};
use partitura_engine::base::{Micros, System};
use partitura_engine::command::Region;
use partitura_engine::log::Log;
use partitura_engine::server::broker::Replica;
use partitura_format::time_down;
use partitura_run::derived::projections::traffic::RecordId;

const NAME: &str = "MirrorMaker";
/// The minimum width of a channel, which is its width when records are drawn as dots.
const MIN_WIDTH: f64 = 26.0;
/// The width of a channel whose records are tiles, in cells.
const CELLS: f64 = 10.0;
/// An edge has dots for at most this many batches.
const MAX_BATCHES: usize = 2_000;

/// The first record of each of the last batches, with the time of its `send()`. The newest comes first.
pub(super) fn last_batches(log: &Log) -> impl Iterator<Item = (Micros, RecordId)> {
    log.entries_backwards().take(MAX_BATCHES).filter_map(|entry| {
        let record = entry.batch.records().first()?;
        Some((entry.batch.base_timestamp_us, (record.subject, record.sequence)))
    })
}

/// Whether MirrorMaker can replicate: it runs, and both partitions have a leader. After a region restarts, it has no
/// leaders for a while.
fn is_open(pair: &LogPair) -> bool {
    let is_led = |log: &RegionLog| !log.is_down && log.topic.leader_of(pair.partition).is_some_and(Replica::is_leader);
    pair.mirror_runs == Some(true) && is_led(&pair.source) && is_led(&pair.remote)
}

/// Draws the channel from a source log to its remote log. Returns the bounds for MirrorMaker's card, or `None` if no
/// MirrorMaker replicates the log.
pub(super) fn draw_channel(sheet: &mut Sheet, layout: &Layout, column: &Column) -> Option<Rect> {
    let pair = &column.pair;
    let origin = column.origin();
    let (left, right) = column.edges();
    // Without a MirrorMaker, there is no channel.
    pair.mirror_runs?;

    // The channel is as wide as the last few cells of the source log. A fast stream is a thin line of dots instead.
    let is_fast = sheet.is_too_fast(pair.source.topic.rate());
    let strip = &column.strips.source;
    let width = if is_fast {
        MIN_WIDTH
    } else {
        (CELLS * strip.pitch.cell).min(strip.end() - left).max(MIN_WIDTH)
    };
    // The channel ends where the source log ends, and the card is centred on it. Both stay within the column.
    let x = (strip.end() - width / 2.0).max(left + width / 2.0);
    let card_width = text_at(0.0, 0.0, layout.font, NAME).width() + 20.0;
    let card_x = x.min(right - card_width / 2.0).max(left + card_width / 2.0);
    let mirror = around(Point::new(card_x, layout.middle_y()), card_width, 1.9 * layout.font);

    // The channel is open while MirrorMaker runs and both partitions have a leader.
    let shapes = if is_open(pair) {
        let from = inner_edge(column.source_lane, origin, x);
        let to = inner_edge(column.remote_lane, origin.other(), x);
        let band = around(between(from, to, 0.5), width, from.distance(to));
        if is_fast {
            // Dots are drawn in front of all layers, so their route skips MirrorMaker's card.
            let courses = [
                Course::Vertical(from, outer_edge(mirror, origin, x)),
                Course::Vertical(inner_edge(mirror, origin, x), to),
            ];
            sheet.stream(
                ("mirror", pair.source.region as u8),
                &courses,
                width,
                last_batches(pair.remote.log),
            );
        }
        let mut shapes = vec![Ink::Edge.fill().faded(0.22).rect(band, 0.0)];
        // No chevrons while offsets are shown: they would lie under the translation arrow and the ranges processed
        // twice.
        if !column.shows_offsets {
            shapes.push(chevrons(from, to, width));
        }
        shapes
    } else {
        vec![closed_channel(layout, x, width)]
    };
    sheet.layer(format!("channel-{}", origin.name()), shapes);
    Some(mirror)
}

pub(super) fn draw_mirror(sheet: &mut Sheet, column: &Column, rect: Rect) {
    let pair = &column.pair;
    let centre = rect.centre();
    let runs = pair.mirror_runs == Some(true);
    let mut shapes = card(rect, !runs, None);
    let ink = if is_open(pair) { Ink::Text } else { Ink::Soft };
    shapes.push(ink.text(text_at(centre.x, centre.y, sheet.font, NAME).middle()));
    sheet.layer(format!("mirror-{}", column.origin().name()), shapes);
    describe(sheet, column, rect, is_open(pair));
}

/// Draws two chevrons that show the direction of an open channel.
fn chevrons(from: Point, to: Point, width: f64) -> Shape {
    let mut lines = PathData::default();
    let size = (0.1 * from.distance(to)).min(0.4 * width);
    for share in [0.28, 0.8] {
        lines.add_arrow(from, between(from, to, share), size);
    }
    Ink::Soft.stroke(2.5).path(lines)
}

/// Draws a closed channel as two dashed sides. They end at the edges of the regions, which have captions there.
fn closed_channel(layout: &Layout, x: f64, width: f64) -> Shape {
    let mut lines = PathData::default();
    for side in [x - width / 2.0, x + width / 2.0] {
        lines.add_lines(&REGIONS.map(|region| (side, layout.y(region, 1.0))));
    }
    Ink::Edge.stroke(1.2).dashed().path(lines)
}

/// Gives MirrorMaker's card its description, its click action and the name by which a lesson step points at it.
fn describe(sheet: &mut Sheet, column: &Column, rect: Rect, is_open: bool) {
    let world = sheet.run.world();
    let origin = column.origin();
    let from = origin.name();
    let to = origin.other().name();
    let latency = time_down(world.setup().systems.regions.latency_us);
    let description = if is_open {
        format!("MirrorMaker copies from {from} to {to}, {latency} away.")
    } else {
        format!("MirrorMaker cannot copy from {from} to {to}.")
    };
    // A MirrorMaker runs in the region that it copies to, and the run's world is east. The user's actions go to the
    // MirrorMaker in east if there is one, and else to that in west.
    let runs_in_east = origin == Region::West;
    let east_has_mirror = world.mirror().is_some();
    let takes_actions = runs_in_east || !east_has_mirror;
    let click = if takes_actions {
        Click::on(Target::System(SystemPart::System(System::Mirror), None))
    } else {
        Click::NOTHING
    };
    let name = if origin == Region::East {
        "mirror"
    } else {
        "mirror to east"
    };
    sheet.part(name, rect, description, click);
}
