//! The picture *Schemas*. Each field of a record is a peg, and each field of a reader is a socket. A socket with a
//! default is filled, so it needs no peg. The registry tries a new schema on the latest one, and opens its gate or not.
//!
//! **Invariant:** the engine's `Schema` has the fields, and says which of them fit.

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
use layout::Layout;
use model::Model;

pub(crate) fn draw(sheet: &mut Sheet) {
    let model = match Model::new(sheet) {
        Ok(model) => model,
        Err(why) => return sheet.nothing_to_show(&why),
    };
    let layout = Layout::new(sheet, &model);
    registry::draw(sheet, &model, &layout);
    writer::draw(sheet, &model, &layout);
    reader::draw(sheet, &model, &layout);
}
