//! The service and the consumer: each is its usual card, with its schema and its cache below it.

use super::fields::{FieldList, listed, misfit};
use super::layout::SchemasLayout;
use super::model::{Halt, SchemasModel};
use crate::drawing::{Click, ConsumerLook, ProducerCard, Sheet};
use crate::process::ProcessStatus;
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::lane;
use partitura_draw::{Ink, Rect, Shape};
use partitura_engine::base::System;
use partitura_run::derived::symptom::Severity;

/// Draws the service: its card, the schema that it writes, and the schema id in its cache.
pub(super) fn draw_service(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.service;
    let writer = &model.writer;
    let is_down = model.is_down(System::Service);
    let list = FieldList {
        heading: "writes".to_owned(),
        ink: Ink::Soft,
        schema: writer.schema,
        // A writer reads no records, so none of its fields is marked as unreadable.
        reads: None,
    };
    let mut shapes = panel(sheet, layout, rect, &list, &Vec::from_iter(writer.id), writer.halt);
    let mut card = ProducerCard::filling(layout.title(rect), "service", sheet.font);
    card.is_down = is_down;
    shapes.extend(card.shapes(writer.halt.map(Halt::ink)));
    sheet.layer("service", shapes);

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

/// Draws the group as one card, with the schema that it reads and the schema ids in its cache.
pub(super) fn draw_consumer(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.consumer;
    let reader = &model.reader;
    let name = model.topic.group().name();
    // The schema of the next record, if the consumer is stuck because its own schema is incompatible with it.
    let unreadable = if reader.halt == Some(Halt::Misfit) {
        reader.next
    } else {
        None
    };
    let list = FieldList {
        heading: "reads".to_owned(),
        ink: Ink::Soft,
        schema: reader.schema,
        reads: unreadable,
    };
    let cached = Vec::from_iter(reader.cache.iter().map(|(id, _)| *id));
    let shapes = panel(sheet, layout, rect, &list, &cached, reader.halt);
    sheet.layer("reader", shapes);
    let look = ConsumerLook {
        status: if reader.consumer.is_some() {
            ProcessStatus::Running
        } else {
            ProcessStatus::Crashed
        },
        severity: reader.halt.map(|halt| match halt {
            Halt::Waits => Severity::Warning,
            Halt::Misfit => Severity::Fault,
        }),
        ..ConsumerLook::several(name.to_owned())
    };
    sheet.consumer("consumer", &look, layout.title(rect));

    let state = if reader.consumer.is_none() {
        " No consumer runs.".to_owned()
    } else if let Some(field) = unreadable.and_then(|writer| misfit(reader.schema, writer)) {
        format!(" It fails at a record without a fitting {field}.")
    } else if reader.halt == Some(Halt::Waits) {
        " It waits for the registry.".to_owned()
    } else {
        String::new()
    };
    let description = format!("The group “{name}” reads {}.{state}", listed(reader.schema));
    // A group may have the name of its topic. The topic then keeps the part of that name, and the group is only
    // described.
    if *name == model.topic.topic().name {
        return sheet.say(description);
    }
    let click = reader
        .consumer
        .map_or(Click::NOTHING, |number| Click::on(Target::Consumer(number)));
    sheet.part(name, rect, description, click);
}

/// Draws the panel of a client in `column`: its schema, and the schema ids that it has `cached`. `halt` is why the
/// client has stopped, if it has.
fn panel(
    sheet: &Sheet,
    layout: &SchemasLayout,
    column: Rect,
    list: &FieldList,
    cached: &[u8],
    halt: Option<Halt>,
) -> Vec<Shape> {
    let mut shapes = lane(column, None);
    shapes.extend(list.shapes(sheet, layout.line(column, 0)));
    let ids = Vec::from_iter(cached.iter().map(|id| format!("#{id}")));
    // The first variant that fits is drawn.
    let variants = match ids.last() {
        Some(last) if ids.len() > 1 => vec![format!("cache: {}", ids.join(" ")), format!("cache: …{last}")],
        Some(only) => vec![format!("cache: {only}")],
        None => vec!["cache: empty".to_owned(), "no cache".to_owned()],
    };
    let line = layout.last_line(column);
    let waits_for_registry = halt == Some(Halt::Waits);
    let label = sheet.text(
        line.x,
        line.centre().y,
        if waits_for_registry { Ink::Warn } else { Ink::Soft },
        "",
    );
    shapes.extend(label.fitting(&variants, line.w + 4.0).map(Shape::Text));
    shapes
}
