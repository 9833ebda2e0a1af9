//! The service with its schema, the gate of its serializer, and the bin for what it could not send.

use super::fields::{Slots, listed};
use super::gate::gate;
use super::layout::SchemasLayout;
use super::model::{Halt, SchemasModel};
use super::registry::cache;
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::card;
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect, Shape, symbols, text_at};
use partitura_engine::base::System;

pub(super) fn draw(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.service;
    let slots = &layout.slots;
    let writer = &model.writer;
    let font = sheet.font;
    let is_down = model.is_down(System::Service);
    let left = rect.x + layout.padding + 2.0;
    let mut shapes = card(rect, is_down, None);
    let name = text_at(left, rect.y + 0.55 * layout.title, font + 1.0, "Service").strong();
    shapes.push(if is_down { Ink::Bad } else { Ink::Text }.text(name));
    let symbol = Point::new(rect.right() - layout.padding - 0.7 * font, rect.y + 0.55 * layout.title);
    shapes.extend(symbols::producer(symbol, 0.62 * font, Ink::Soft));
    shapes.push(slots.piece(writer.schema, edge(layout), Ink::Edge));
    shapes.extend(slots.names(writer.schema, (left, edge(layout) - slots.body - left), font, None));
    let known: Vec<_> = writer.id.map(|id| (id, writer.schema)).into_iter().collect();
    shapes.extend(cache(layout.cache(rect), &known, writer.halt.is_some(), font));
    shapes.extend(gate(layout.gate, writer.halt));
    // The bin is drawn where the gate's label would be.
    if writer.unsent.is_empty() {
        let gate = layout.gate;
        let size = sheet.small_font();
        shapes.push(Ink::Soft.text(text_at(gate.centre().x, gate.bottom() + font, size, "serializer").middle()));
    }
    shapes.extend(bin(sheet, model, layout));
    sheet.layer("service", shapes);
    if let Some(id) = writer.held {
        let tile = slots.tile(sheet, (id, 0), writer.schema, layout.gate.x - slots.peg - 3.0);
        sheet.record(tile.along(origin(sheet, layout)));
    }
    let state = match (writer.halt, writer.id) {
        _ if is_down => "It is down.".to_owned(),
        (Some(Halt::Misfit), _) => "It cannot send, because the registry refuses that schema.".to_owned(),
        (Some(Halt::Waits), _) => "It waits for the registry.".to_owned(),
        (None, Some(id)) => format!("It has schema {id} in its cache."),
        (None, None) => "Its cache is empty.".to_owned(),
    };
    let description = format!("The service writes records with {}. {state}", listed(writer.schema));
    let menu = Click::on(Target::System(SystemPart::System(System::Service), None));
    sheet.part("service", rect, description, menu);
}

/// Returns the x at which the pegs of the service's schema begin.
fn edge(layout: &SchemasLayout) -> f64 {
    layout.service.right() - layout.padding - layout.slots.peg
}

/// Returns the point from which records leave the service; `None` if they come too fast to be followed.
pub(super) fn origin(sheet: &Sheet, layout: &SchemasLayout) -> Option<Point> {
    let service = sheet.run.world().service()?;
    (!sheet.is_too_fast(service.rate())).then(|| layout.slots.body_at(edge(layout)).centre())
}

/// Adds the tiles of the records that were not sent, and returns their bin.
fn bin(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) -> Vec<Shape> {
    let rect = layout.bin;
    let unsent = &model.writer.unsent;
    if unsent.is_empty() {
        return Vec::new();
    }
    let taper = 0.1 * rect.w;
    let rim = rect.y + 0.35 * rect.h;
    let pitch = (rect.w - 2.0 * taper) / unsent.len().max(3) as f64;
    let bounds = Rect::new(0.0, rect.y + 3.0, 0.9 * pitch, rect.h - 7.0);
    let slots = Slots::new(&[model.writer.schema], bounds);
    let route = origin(sheet, layout).map(|from| [from, Point::new(layout.gate.x - layout.slots.peg, from.y)]);
    for (index, id) in (0..).zip(unsent) {
        let edge = rect.x + taper + 2.0 + f64::from(index) * pitch + slots.body;
        let tile = slots.tile(sheet, (*id, 0), model.writer.schema, edge);
        sheet.record(tile.with_look(RecordLook::Failed).along(route.into_iter().flatten()));
    }
    let left = rect.x + taper;
    let right = rect.right() - taper;
    let outline = || {
        PathData::lines(&[
            (rect.x, rim),
            (left, rect.bottom()),
            (right, rect.bottom()),
            (rect.right(), rim),
        ])
    };
    let name = text_at(
        rect.right() + 5.0,
        rect.bottom() - 0.7 * sheet.font,
        sheet.font,
        "unsent",
    );
    vec![
        Ink::Bad.fill().faded(0.14).path(outline()),
        Ink::Bad.stroke(2.5).path(outline()),
        Ink::Bad.text(name.strong()),
    ]
}
