//! The picture *Outbox*, from top to bottom: the service, its database, Kafka Connect, the topic, and what one group has
//! done. A missing row or event shows as a hole, and a duplicate as a second tile.
//!
//! A [`Column`](column::Column) of the database is one request.

mod column;
mod connect;
mod effects;
mod layout;
mod model;
mod service;
mod tables;
#[cfg(test)]
mod tests;
mod topic;

use crate::drawing::Sheet;
use layout::Layout;
use model::Model;

pub(crate) fn draw(sheet: &mut Sheet) {
    let layout = Layout::new(sheet);
    let Some(model) = Model::new(sheet, layout.max_columns()) else {
        return sheet.nothing_to_show("This run has no service with a database.");
    };
    sheet.lists_keys = true;
    tables::draw(sheet, &model, &layout);
    let lanes = topic::draw(sheet, &model, &layout);
    service::draw(sheet, &model, &layout, &lanes);
    connect::draw(sheet, &model, &layout, &lanes);
    effects::draw(sheet, &model, &layout);
}
