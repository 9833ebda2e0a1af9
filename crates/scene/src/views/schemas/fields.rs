//! Draws the fields of a writer schema as pegs, and those of a reader schema as sockets. Each field name has one slot,
//! and each pair of name and type has one shape.

use crate::drawing::Sheet;
use partitura_draw::symbols::cross_symbol;
use partitura_draw::{Ink, PathData, Peg, PegForm, Point, Rect, Shape, Tile, pegged, text_at};
use partitura_engine::wire::{Schema, SchemaField};
use partitura_run::projections::traffic::RecordId;

/// The height is divided into at least this many slots, even if there are fewer fields.
const FEWEST_SLOTS: usize = 3;

/// The vertical layout of some schemas: one slot for each field name.
#[derive(Debug, Clone)]
pub(super) struct Slots {
    names: Vec<&'static str>,
    top: f64,
    pub(super) height: f64,
    /// The length of a peg.
    pub(super) peg: f64,
    /// The width of a record without its pegs.
    pub(super) body: f64,
}

impl Slots {
    /// Creates a slot for each field name of `schemas`, over the height of `bounds`. A record is no wider than
    /// `bounds`.
    pub(super) fn new(schemas: &[Schema], bounds: Rect) -> Self {
        let is_used = |name: &&str| schemas.iter().any(|schema| schema.field(name).is_some());
        let mut names = Vec::new();
        for name in all_fields().map(|field| field.name).filter(is_used) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        let peg = (0.6 * bounds.h / names.len().max(FEWEST_SLOTS) as f64).min(0.58 * bounds.w);
        Self {
            names,
            top: bounds.y,
            height: bounds.h,
            peg,
            body: (0.72 * peg).max(4.0),
        }
    }

    /// The width of a record with its pegs.
    pub(super) fn width(&self) -> f64 {
        self.body + self.peg
    }

    pub(super) fn pitch(&self) -> f64 {
        self.height / self.names.len().max(FEWEST_SLOTS) as f64
    }

    /// Returns the rectangle of a record without its pegs, which begin at x = `edge`.
    pub(super) fn body_at(&self, edge: f64) -> Rect {
        Rect::new(edge - self.body, self.top, self.body, self.height)
    }

    fn peg_of(&self, field: SchemaField) -> Peg {
        let slot = self.names.iter().position(|name| *name == field.name).unwrap_or(0);
        Peg {
            form: form(field),
            below: (slot as f64 + 0.5) * self.pitch(),
            size: self.peg,
        }
    }

    fn pegs(&self, schema: Schema) -> Vec<Peg> {
        schema.fields().iter().map(|field| self.peg_of(*field)).collect()
    }

    /// Returns the tile of a record whose pegs begin at x = `edge`. The tile has no letter, because this view is about
    /// fields and not keys.
    pub(super) fn tile(&self, sheet: &Sheet, (id, instance): (RecordId, u16), schema: Schema, edge: f64) -> Tile {
        sheet
            .tile(id, instance, self.body_at(edge))
            .with_text("")
            .with_pegs(self.pegs(schema))
    }

    /// Draws a schema in the shape of its records, with pegs that begin at x = `edge`.
    pub(super) fn piece(&self, schema: Schema, edge: f64, ink: Ink) -> Shape {
        ink.fill().path(pegged(self.body_at(edge), &self.pegs(schema)))
    }

    /// The width of a reader's sockets, including the bar behind them.
    pub(super) fn depth(&self) -> f64 {
        1.6 * self.peg
    }

    /// Draws the fields of `reader` as sockets that open to the left at x = `edge`. Fields that `writer` cannot supply
    /// are red.
    pub(super) fn sockets(&self, reader: Schema, edge: f64, writer: Option<Schema>) -> Vec<Shape> {
        let top = Point::new(edge, self.top);
        let paint = Ink::Text.fill();
        let back = Rect::new(edge + 1.25 * self.peg, self.top, 0.35 * self.peg, self.height);
        let mut shapes = vec![paint.rect(back, 0.0)];
        let mut symbols = Vec::new();
        for field in reader.fields() {
            let peg = self.peg_of(*field);
            let y = self.top + peg.below;
            let is_misfit = writer.is_some_and(|writer| !field.is_resolved_by(writer));
            let block = Rect::new(edge, y - self.pitch() / 2.0, self.depth(), self.pitch() + 0.5);
            shapes.push(if is_misfit { Ink::Bad.fill() } else { paint }.rect(block, 0.0));
            let mut socket = PathData::default();
            peg.add_to(&mut socket, top);
            let inside = if field.has_default { Ink::Ok } else { Ink::Paper };
            shapes.push(inside.fill().edged(Ink::Paper, (0.1 * self.peg).max(1.5)).path(socket));
            if is_misfit {
                symbols.extend(cross_symbol(
                    Point::new(edge + self.depth(), y),
                    (0.4 * self.peg).max(6.0),
                    Ink::Bad,
                ));
            }
        }
        shapes.extend(symbols);
        shapes
    }

    /// Draws the name of each field of `schema` at its slot, starting at `x`. Fields that `writer` cannot supply are
    /// red.
    pub(super) fn names(
        &self,
        schema: Schema,
        (x, width): (f64, f64),
        font: f64,
        writer: Option<Schema>,
    ) -> Vec<Shape> {
        let name = |field: &SchemaField| {
            let label = |text: String| text_at(x, self.top + self.peg_of(*field).below, font, text);
            let default = if field.has_default { " = default" } else { "" };
            let is_misfit = writer.is_some_and(|writer| !field.is_resolved_by(writer));
            let [long, short] = [default, ""].map(|more| label(format!("{}{more}", field.name)).strong_if(is_misfit));
            if is_misfit { Ink::Bad } else { Ink::Text }.text(long.or(short, width))
        };
        schema
            .fields()
            .iter()
            .filter(|_| font <= self.pitch())
            .map(name)
            .collect()
    }
}

fn all_fields() -> impl Iterator<Item = SchemaField> {
    Schema::ALL
        .into_iter()
        .flat_map(|schema| schema.fields().iter().copied())
}

fn form(field: SchemaField) -> PegForm {
    let mut earlier: Vec<SchemaField> = Vec::new();
    for other in all_fields().take_while(|other| *other != field) {
        if !earlier.contains(&other) {
            earlier.push(other);
        }
    }
    PegForm::ALL[earlier.len() % PegForm::ALL.len()]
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
