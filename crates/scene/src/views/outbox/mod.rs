//! The picture *Outbox*: each row of the service's database beside its event in the topic, and beside the effect that
//! the event has had. A missing row or event shows as a hole, and a duplicate event as a second tile.
//!
//! A [`Line`](line::Line) is one request. `layout` has the columns and the rows, and the other files draw on them.

mod connect;
mod layout;
mod line;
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
    let Some(model) = Model::new(sheet, Layout::max_lines(sheet)) else {
        return sheet.nothing_to_show("This run has no service with a database.");
    };
    let layout = Layout::new(sheet, &model);
    service::draw(sheet, &model, &layout);
    tables::draw_database(sheet, &model, &layout);
    topic::draw_cards(sheet, &model, &layout);
    tables::draw_rows(sheet, &model, &layout);
    connect::draw(sheet, &model, &layout);
    topic::draw_events(sheet, &model, &layout);
}
