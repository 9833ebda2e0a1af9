//! The *Schemas* view. Each field of a record is drawn as a peg, and each field of a reader schema as a socket. A field
//! with a default is a filled socket, which needs no peg. The registry checks a new schema against the latest one, and
//! opens its gate if they are compatible.
//!
//! **Invariant:** the engine's `Schema` defines the fields, and decides which of them are compatible.

mod fields;
mod gate;
mod layout;
mod model;
mod reader;
mod registry;
#[cfg(test)]
mod tests;
mod writer;

use crate::drawing::Sheet;
use layout::SchemasLayout;
use model::SchemasModel;

pub(crate) fn draw(sheet: &mut Sheet) {
    let model = match SchemasModel::new(sheet) {
        Ok(model) => model,
        Err(why) => return sheet.nothing_to_show(&why),
    };
    let layout = SchemasLayout::new(sheet, &model);
    registry::draw(sheet, &model, &layout);
    writer::draw(sheet, &model, &layout);
    reader::draw(sheet, &model, &layout);
}
