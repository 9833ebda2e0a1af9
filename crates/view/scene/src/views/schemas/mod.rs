//! The *Schemas* view. A schema is a list of fields, in which those that do not fit are marked. The service, the registry
//! and the consumer stand side by side, each with its schemas. Below them is the topic, whose records show their schema ids.
//!
//! **Invariant:** the engine's `Schema` defines the fields, and decides which of them are compatible.

mod clients;
mod fields;
mod layout;
mod model;
mod registry;
#[cfg(test)]
mod tests;
mod topic;

use crate::drawing::Sheet;
use layout::SchemasLayout;
use model::SchemasModel;

pub(crate) fn draw(sheet: &mut Sheet) {
    let model = match SchemasModel::new(sheet) {
        Ok(model) => model,
        Err(why) => return sheet.nothing_to_show(&why),
    };
    sheet.emphasise_logs();
    let layout = SchemasLayout::new(sheet);
    topic::draw(sheet, &model, &layout);
    registry::draw(sheet, &model, &layout);
    clients::draw_service(sheet, &model, &layout);
    clients::draw_consumer(sheet, &model, &layout);
}
