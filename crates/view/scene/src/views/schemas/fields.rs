//! A schema as a list of fields.

use crate::drawing::Sheet;
use partitura_draw::{Ink, Rect, Shape};
use partitura_engine::wire::Schema;

/// A schema with a heading.
pub(super) struct FieldList {
    pub(super) heading: String,
    pub(super) ink: Ink,
    pub(super) schema: Schema,
    /// The schema of the records that this one must read. The fields for which they have no value are marked.
    pub(super) reads: Option<Schema>,
}

impl FieldList {
    /// Draws the heading in `first_line`, and each field in a line below it.
    pub(super) fn shapes(&self, sheet: &Sheet, first_line: Rect) -> Vec<Shape> {
        let heading = sheet.text(first_line.x, first_line.centre().y, self.ink, &self.heading);
        let mut shapes = vec![Shape::Text(heading.strong().fit_parts(first_line.w))];
        for (index, field) in (1..).zip(self.schema.fields()) {
            let line = Rect {
                y: first_line.y + first_line.h * f64::from(index),
                ..first_line
            };
            // `reads` is the schema of the records that this one must read. A misfit is a field for which they have no
            // value.
            let is_misfit = self.reads.is_some_and(|writer| !field.is_resolved_by(writer));
            if is_misfit {
                let bar = Rect::new(line.x - 3.0, line.y, line.w + 4.0, line.h);
                shapes.push(Ink::Bad.fill().rect(bar, 4.0));
            }

            let name = field.name;
            let variants = if field.has_default {
                vec![format!("{name} = default"), format!("{name} = …")]
            } else if sheet.is_narrow() {
                vec![name.to_owned()]
            } else {
                vec![format!("{name}: {}", field.type_name), name.to_owned()]
            };
            let ink = if is_misfit { Ink::Paper } else { Ink::Text };
            let label = sheet.text(line.x, line.centre().y, ink, "");
            shapes.extend(label.fitting(&variants, line.w).map(Shape::Text));
        }
        shapes
    }
}

/// Lists the field names of `schema` in prose: `id and amount`.
pub(super) fn listed(schema: Schema) -> String {
    partitura_format::listed(schema.fields().iter().map(|field| field.name))
}

/// The first field of the reader for which the writer's records have no value.
pub(super) fn misfit(reader: Schema, writer: Schema) -> Option<&'static str> {
    let field = reader.fields().iter().find(|field| !field.is_resolved_by(writer));
    field.map(|field| field.name)
}
