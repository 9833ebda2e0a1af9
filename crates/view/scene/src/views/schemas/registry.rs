//! The schema registry: its last schemas, a new one that it refuses, and the lines to its clients.

use super::fields::{FieldList, listed, misfit};
use super::layout::SchemasLayout;
use super::model::{Halt, SchemasModel};
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::{card, cross_symbol};
use partitura_draw::{Ink, PathData, Placement, Point, Rect, Shape};
use partitura_engine::base::System;
use partitura_format::counted;

/// The least width of a schema in the registry, in multiples of the font size.
const LIST_EMS: f64 = 5.2;
const MAX_LISTS: usize = 3;

/// Draws the schema registry: the lines to the service and the consumer, and its card with the newest schemas and the
/// compatibility level.
pub(super) fn draw(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.registry;
    let is_down = model.is_down(System::Registry);
    let y = layout.line(rect, 1).y;
    let mut shapes = line(layout.service.right(), rect.x, y, model.writer.halt);
    // A consumer whose schema does not fit is not held up by the registry, so its line stays intact.
    let waits = model.reader.halt.filter(|halt| *halt == Halt::Waits);
    shapes.extend(line(rect.right(), layout.consumer.x, y, waits));
    sheet.layer("lines", shapes);

    let mut shapes = card(rect, is_down, None);
    let first_line = layout.line(rect, 0);
    let ink = if is_down { Ink::Bad } else { Ink::Text };
    let name = sheet.text(
        first_line.x,
        layout.title(rect).centre().y + 1.0,
        ink,
        "Schema registry",
    );
    shapes.push(Shape::Text(name.strong()));
    let compatibility = model.topic.setup().systems.compatibility.name();
    let footer = if is_down { "down" } else { compatibility };
    let ink = if is_down { Ink::Bad } else { Ink::Soft };
    shapes.push(Shape::Text(
        sheet
            .text(first_line.x, layout.last_line(rect).centre().y, ink, footer)
            .fit(first_line.w),
    ));

    // Each schema is a list of its fields, and the lists stand side by side.
    let max_lists = ((first_line.w / (LIST_EMS * sheet.font)) as usize).clamp(2, MAX_LISTS);
    let list_width = first_line.w / max_lists as f64;
    let lists = if is_down { Vec::new() } else { lists(model) };
    // Only the newest schemas fit.
    for (place, list) in (0..).zip(&lists[lists.len().saturating_sub(max_lists)..]) {
        let line = Rect::new(
            first_line.x + list_width * f64::from(place),
            first_line.y,
            list_width - 2.0,
            first_line.h,
        );
        shapes.push(Shape::group(&list.heading, Placement::Layout, list.shapes(sheet, line)));
    }
    sheet.layer("registry", shapes);
    sheet.keep_clear(rect);
    let menu = Click::on(Target::System(SystemPart::System(System::Registry), None));
    sheet.part("registry", rect, sentence(model), menu);
}

/// Returns the registered schemas, followed by that of the service if it is refused.
fn lists(model: &SchemasModel) -> Vec<FieldList> {
    let refused = model.requests.is_refused.then_some(model.writer.schema);
    let failed_check = if refused.is_some() { model.checked_pair() } else { None };
    let list = |heading: String, ink: Ink, schema| FieldList {
        heading,
        ink,
        schema,
        // If this schema failed as the reader, its list marks the fields that the writer gives no value for.
        reads: failed_check.and_then(|(reader, writer)| (reader == schema).then_some(writer)),
    };
    let registered = (1..).zip(model.versions);
    let registered = registered.map(|(id, schema): (u32, _)| list(format!("#{id}"), Ink::Ok, *schema));
    registered
        .chain(refused.map(|schema| list("refused".to_owned(), Ink::Bad, schema)))
        .collect()
}

/// Draws the line between the registry and a client, which is crossed out while the client has a `halt`.
fn line(left: f64, right: f64, y: f64, halt: Option<Halt>) -> Vec<Shape> {
    let path = PathData::lines(&[(left, y), (right, y)]);
    let mut shapes = vec![halt.map_or(Ink::Edge, Halt::ink).stroke(2.0).path(path)];
    if let Some(halt) = halt {
        let radius = (0.55 * (right - left)).min(10.0);
        shapes.extend(cross_symbol(Point::new(left.midpoint(right), y), radius, halt.ink()));
    }
    shapes
}

/// Describes the registry: how many schemas it has, and the field for which it refuses the service's schema, if any.
fn sentence(model: &SchemasModel) -> String {
    if model.is_down(System::Registry) {
        return "The schema registry is down.".to_owned();
    }
    let has = format!(
        "The schema registry has {}.",
        counted(model.versions.len() as u64, "schema")
    );
    match model.checked_pair().and_then(|(reader, writer)| misfit(reader, writer)) {
        Some(field) => format!(
            "{has} It refuses the one with {}, because of {field}.",
            listed(model.writer.schema)
        ),
        None => has,
    }
}
