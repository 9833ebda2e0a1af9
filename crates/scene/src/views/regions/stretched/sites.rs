//! Draws each site with its broker, and the last records of its replica.

use super::layout::Layout;
use super::model::{Site, Stretched};
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use partitura_draw::symbols::{CrownState, card, crown, lane, machines, ring};
use partitura_draw::{Ink, Point, Rect, Shape, around, between, text_at};
use partitura_engine::base::Offset;
use partitura_engine::log::{Log, LogEntry};
use partitura_run::projections::traffic::RecordId;
use std::ops::Range;

/// The number of records shown for each replica.
const TILES: u64 = 6;
/// The highest rate at which tiles are animated, in records per second of wall-clock time.
const MAX_PER_S: f64 = 8.0;

/// Draws the background of each site. The backgrounds of sites that are close together merge.
pub(super) fn draw_grounds(sheet: &mut Sheet, layout: &Layout, model: &Stretched) {
    let rects = model.sites.iter().zip(layout.sites);
    let ground = |(_, rect): (&Site, Rect)| Ink::Cell.fill().rect(rect.inset(-layout.ground), 11.0 + layout.ground);
    sheet.layer("grounds", rects.map(ground).collect());
}

pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, model: &Stretched) {
    for (index, (site, rect)) in model.sites.iter().zip(layout.sites).enumerate() {
        let id = sheet.shown.view.broker_ids.of(site.broker);
        let leads = model.leader == Some(index);
        let mut shapes = card(rect, site.is_down, None);
        shapes.extend(head(site, rect, &format!("broker {id}"), leads, sheet.font));
        shapes.extend(lane(lane_of(rect), None));
        if site.is_in_sync && !site.is_down {
            shapes.push(
                Ink::Ok
                    .stroke(1.5)
                    .rect(lane_of(rect), (0.25 * lane_of(rect).h).min(9.0)),
            );
        }
        sheet.layer(format!("site-{index}"), shapes);
        draw_records(sheet, layout, model, index);
        let state = match (site.is_down, leads, site.is_in_sync) {
            (true, ..) => "is down".to_owned(),
            (_, true, _) => format!("leads P{}", model.partition),
            (_, _, true) => "follows, and is in sync".to_owned(),
            _ => "is not in sync".to_owned(),
        };
        let description = format!("Broker {id} in rack {} {state}.", site.rack);
        sheet.target(Target::Broker(site.broker), rect);
        sheet.say(description.clone());
        sheet.hotspot(
            format!("site-{id}"),
            rect,
            description,
            Click::on(Target::Broker(site.broker)),
        );
    }
}

fn lane_of(site: Rect) -> Rect {
    let pad = 0.08 * site.h;
    Rect::new(site.x + pad, site.y + 0.42 * site.h, site.w - 2.0 * pad, 0.5 * site.h)
}

/// Draws a site's header: a machine, the broker's name, and the crown of a leader. While the broker's session runs out,
/// a countdown ring replaces the machine.
fn head(site: &Site, rect: Rect, name: &str, leads: bool, font: f64) -> Vec<Shape> {
    let y = rect.y + 0.22 * rect.h;
    let size = 0.24 * rect.h;
    let centre = Point::new(lane_of(rect).x + 0.6 * size, y);
    let mut shapes = match site.session_left {
        Some(left) => ring(centre, 0.55 * size, left, Ink::Bad).to_vec(),
        None => machines(centre, size, 2, if site.is_down { Ink::Bad } else { Ink::Soft }),
    };
    let x = centre.x + 0.9 * size;
    let crown_x = rect.right() - 0.6 * size - 14.0;
    let label = |text: String| text_at(x, y, font, text).strong();
    let title = label(format!("{name}, rack {}", site.rack)).or(label(name.to_owned()), crown_x - 0.6 * size - x);
    shapes.push(Ink::Text.text(title));
    if leads {
        let rule = if site.is_down {
            CrownState::Unresponsive
        } else {
            CrownState::Active
        };
        shapes.push(crown(Point::new(crown_x, y), 1.2 * size, rule));
    }
    shapes
}

fn records_in(log: &Log, offsets: Range<Offset>) -> impl Iterator<Item = (Offset, RecordId)> {
    let records = log
        .entries_between(offsets.start, offsets.end)
        .flat_map(LogEntry::records);
    let within = records.filter(move |(offset, _)| offsets.contains(offset));
    within.map(|(offset, record)| (offset, (record.subject, record.sequence)))
}

/// Draws the records of a replica, and those in flight to it. An offset has the same slot in all replicas that are up.
fn draw_records(sheet: &mut Sheet, layout: &Layout, model: &Stretched, index: usize) {
    let site = &model.sites[index];
    let lane = lane_of(layout.sites[index]);
    let end = if site.is_down { site.log.end() } else { model.end() };
    let first = end.saturating_sub(TILES);
    let pitch = (lane.w - 6.0) / TILES as f64;
    let slot = |offset: Offset| {
        let x = lane.x + 3.0 + ((offset - first) as f64 + 0.5) * pitch;
        around(Point::new(x, lane.centre().y), 0.82 * pitch, 0.72 * lane.h)
    };
    let instance = u16::from(site.broker.0);
    let leads = model.leader == Some(index);
    let is_slow = f64::from(sheet.world.rate()) * sheet.speed <= MAX_PER_S;
    let link = model.leader.filter(|_| !leads).map(|leader| layout.link(leader, index));
    let origin = link.map_or(layout.producer.centre(), |(from, _)| from);
    for (offset, id) in records_in(site.log, first..end) {
        let tile = sheet.tile(id, instance, slot(offset)).along(is_slow.then_some(origin));
        sheet.record(if leads { tile } else { tile.without_name() });
    }
    let (Some((records, share)), Some((from, to)), Some(leader)) = (site.incoming, link, model.leader) else {
        return;
    };
    let coming = site.log.end().max(first)..site.log.end() + u64::from(records);
    for (offset, id) in records_in(model.sites[leader].log, coming) {
        let rect = around(between(from, to, share), slot(offset).w, slot(offset).h);
        sheet.record(sheet.tile(id, instance, rect).along([origin]).without_name());
    }
}
