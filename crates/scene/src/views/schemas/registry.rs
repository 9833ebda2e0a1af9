//! Draws the schema registry: the compatibility check of a new schema, the gate, and the registered versions. Also
//! draws the lines to the clients, and their caches.

use super::fields::{Slots, listed, misfit};
use super::gate::gate;
use super::layout::SchemasLayout;
use super::model::{Halt, SchemasModel};
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::{card, cross_symbol, tick_symbol};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, between, text_at};
use partitura_engine::base::{Micros, System};
use partitura_engine::wire::Schema;
use partitura_format::counted;

/// The wall-clock time that a schema takes to move between the registry and a client.
const TRAVELS_US: f64 = 900_000.0;

pub(super) fn draw(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.registry;
    let font = sheet.font;
    let is_down = model.is_down(System::Registry);
    lines(sheet, model, layout);
    let mut shapes = card(rect, is_down, None);
    let y = rect.y + 0.55 * layout.title;
    let level = model.topic.setup().systems.compatibility.name();
    let name = text_at(rect.x + layout.padding + 2.0, y, font + 1.0, "Schema registry").strong();
    shapes.push(if is_down { Ink::Bad } else { Ink::Text }.text(name));
    shapes.push(Ink::Soft.text(text_at(rect.right() - 18.0, y, font, level).end()));
    let top = rect.y + layout.title + 2.0;
    let height = rect.bottom() - top - 1.6 * font;
    let zone = |from: f64, to: f64| Rect::new(rect.x + from * rect.w, top, (to - from) * rect.w, height);
    if is_down {
        shapes.extend(cross_symbol(zone(0.0, 0.55).centre(), 0.36 * height, Ink::Bad));
    } else {
        shapes.extend(compatibility_check(model, zone(0.04, 0.5), font));
        let gate_bounds = around(zone(0.55, 0.55).centre(), layout.gate.w, height + font);
        shapes.extend(verdict(model, Rect { y: top, ..gate_bounds }));
    }
    shapes.extend(versions(model, zone(0.62, 0.98), font));
    sheet.layer("registry", shapes);
    let menu = Click::on(Target::System(SystemPart::System(System::Registry), None));
    sheet.part("registry", rect, sentence(model), menu);
}

/// Draws the compatibility check as a record of one schema in the sockets of the other. The first schema is drawn
/// alone.
fn compatibility_check(model: &SchemasModel, zone: Rect, font: f64) -> Vec<Shape> {
    let new = model.writer.schema;
    let bounds = Rect {
        w: 0.24 * zone.w,
        ..zone
    };
    let Some((reader, writer)) = model.checked_pair() else {
        let slots = Slots::new(&[new], bounds);
        let edge = zone.x + 0.27 * zone.w;
        let mut shapes = vec![slots.piece(new, edge, Ink::Edge)];
        shapes.extend(slots.names(new, (edge + slots.peg + 8.0, 0.5 * zone.w), font, None));
        return if model.versions.contains(&new) {
            shapes
        } else {
            Vec::new()
        };
    };
    let slots = Slots::new(&[reader, writer], bounds);
    let edge = zone.x + 0.27 * zone.w;
    let mut shapes = slots.sockets(reader, edge, Some(writer));
    shapes.push(slots.piece(writer, edge - 1.0, Ink::Edge));
    let x = edge + slots.depth() + (0.4 * slots.peg).max(6.0) + 3.0;
    shapes.extend(slots.names(reader, (x, zone.right() + 6.0 - x), font, Some(writer)));
    let [record, sockets] = if reader == new { ["old", "new"] } else { ["new", "old"] };
    let text = format!("{record} record → {sockets} reader");
    let caption = |x: f64| text_at(x, zone.bottom() + 0.8 * font, font, &text);
    let x = (edge - caption(0.0).width() / 2.0).max(zone.x - 4.0);
    shapes.push(Ink::Soft.text(caption(x)));
    shapes
}

/// Draws the registry's gate, with a tick once the service's schema is accepted, or a cross if it is rejected.
fn verdict(model: &SchemasModel, bounds: Rect) -> Vec<Shape> {
    let is_refused = model.requests.is_refused;
    let mut shapes = gate(bounds, is_refused.then_some(Halt::Misfit));
    let radius = 1.5 * bounds.w;
    if is_refused {
        shapes.extend(cross_symbol(bounds.centre(), radius, Ink::Bad));
    } else if model.versions.contains(&model.writer.schema) {
        shapes.extend(tick_symbol(bounds.centre(), radius));
    }
    shapes
}

/// Draws the registered schemas on a shelf, each with its id. The label avoids the word "id", which is also the name of
/// a field.
fn versions(model: &SchemasModel, zone: Rect, font: f64) -> Vec<Shape> {
    let pitch = zone.w / model.versions.len().max(3) as f64;
    let bounds = Rect::new(0.0, zone.y + 0.25 * zone.h, 0.75 * pitch, 0.75 * zone.h - 2.0);
    let slots = Slots::new(model.versions, bounds);
    let shelf = PathData::lines(&[(zone.x, zone.bottom()), (zone.right(), zone.bottom())]);
    let mut shapes = vec![Ink::Edge.stroke(2.0).path(shelf)];
    for (id, schema) in (1..).zip(model.versions) {
        let x = zone.x + (f64::from(id) - 0.5) * pitch;
        shapes.push(slots.piece(*schema, x - slots.width() / 2.0 + slots.body, Ink::Edge));
        let label = |text: String| text_at(x, zone.bottom() + 0.8 * font, font, text).middle();
        shapes.push(Ink::Soft.text(label(format!("schema {id}")).or(label(format!("#{id}")), pitch)));
    }
    shapes
}

/// Draws the lines from the registry to both clients. A line is highlighted only while a schema travels on it.
fn lines(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.registry;
    let y = layout.registry.centre().y;
    let way = |x: f64, top: f64, side: f64| [Point::new(x, top), Point::new(x, y), Point::new(side, y)];
    let from_service = way(rect.x / 2.0, layout.service.y, rect.x);
    let mut to_reader = way(rect.right() + rect.x / 2.0, layout.reader.y, rect.right());
    to_reader.reverse();
    let registered = model.requests.judged_us.map(|at_us| (at_us, model.writer.schema));
    let fetched = model.requests.asked.and_then(|(at_us, id)| {
        let (_, schema) = model.reader.cache.iter().find(|(known, _)| *known == id)?;
        Some((at_us, *schema))
    });
    let waits = model.reader.halt.filter(|halt| *halt == Halt::Waits);
    let mut shapes = line(sheet, from_service, model.writer.halt, registered);
    shapes.extend(line(sheet, to_reader, waits, fetched));
    sheet.layer("lines", shapes);
}

/// Draws the line between the registry and a client. `sent` is the last schema on the line, with its departure time.
fn line(sheet: &Sheet, corners: [Point; 3], halt: Option<Halt>, sent: Option<(Micros, Schema)>) -> Vec<Shape> {
    let share = |at_us: Micros| sheet.now.saturating_sub(at_us) as f64 / (TRAVELS_US * sheet.speed);
    let travels = sent
        .map(|(at_us, schema)| (share(at_us), schema))
        .filter(|(share, _)| *share < 1.0);
    let paint = match (halt, travels) {
        (_, Some(_)) => halt.map_or(Ink::Edge, Halt::ink).stroke(0.45 * sheet.font).faded(0.4),
        (Some(halt), None) => halt.ink().stroke(3.0).dashed(),
        (None, None) => Ink::Edge.stroke(1.5).dashed(),
    };
    let mut shapes = vec![paint.path(PathData::rounded(&corners, 16.0))];
    if let Some((share, schema)) = travels {
        let leg = usize::from(share >= 0.5);
        let at = between(corners[leg], corners[leg + 1], 2.0 * share - leg as f64);
        let slots = Slots::new(&[schema], around(at, 2.0 * sheet.font, 3.4 * sheet.font));
        shapes.push(slots.piece(schema, at.x, Ink::Soft));
    } else if let Some(halt) = halt {
        shapes.extend(cross_symbol(corners[1], 0.8 * sheet.font, halt.ink()));
    }
    shapes
}

/// Draws a client's cache as a tray with the schemas whose ids the client knows.
pub(super) fn cache(tray: Rect, known: &[(u8, Schema)], is_needed: bool, font: f64) -> Vec<Shape> {
    let paint = match (known.is_empty(), is_needed) {
        (true, true) => Ink::Warn.stroke(2.0).dashed(),
        (true, false) => Ink::Edge.stroke(1.0).dashed(),
        (false, _) => Ink::Cell.fill(),
    };
    let name = text_at(tray.x + 5.0, tray.centre().y, font, "cache");
    let left = name.bounds().right() + 4.0;
    let mut shapes = vec![paint.rect(tray, 6.0), Ink::Soft.text(name)];
    let pitch = (tray.right() - left) / known.len().max(3) as f64;
    let schemas: Vec<Schema> = known.iter().map(|(_, schema)| *schema).collect();
    let slots = Slots::new(
        &schemas,
        Rect {
            w: 0.8 * pitch,
            ..tray.inset(0.12 * tray.h)
        },
    );
    let piece =
        |(index, schema): (u8, &Schema)| slots.piece(*schema, left + f64::from(index) * pitch + slots.body, Ink::Soft);
    shapes.extend((0..).zip(&schemas).map(piece));
    shapes
}

fn sentence(model: &SchemasModel) -> String {
    let has = format!(
        "The schema registry has {}",
        counted(model.versions.len() as u64, "schema")
    );
    let lacks = model.checked_pair().and_then(|(reader, writer)| misfit(reader, writer));
    match lacks {
        _ if model.is_down(System::Registry) => "The schema registry is down.".to_owned(),
        Some(field) => format!(
            "{has}. It refuses the one with {}, because of {field}.",
            listed(model.writer.schema)
        ),
        None => format!("{has}."),
    }
}
