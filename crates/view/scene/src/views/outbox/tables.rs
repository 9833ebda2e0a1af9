//! The database: its rows, its outbox table, and the transactions around both.

use super::column::{Column, Gap, RequestTile};
use super::layout::Layout;
use super::model::Model;
use crate::drawing::{CaptionStyle, Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::{card, cross_symbol, cylinder, empty_slots};
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect, Shape, around};
use partitura_engine::base::System;
use partitura_format::counted;

pub(super) fn draw(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    draw_frame(sheet, model, layout);
    let mut shapes = Vec::new();
    for (index, column) in model.columns.iter().enumerate() {
        if column.follows_cut {
            let x = layout.border(layout.rows, index);
            let cut = PathData::lines(&[(x, layout.rows.y), (x, layout.outbox.bottom())]);
            shapes.push(Ink::Soft.stroke(1.0).dashed().path(cut));
        }
        shapes.extend(draw_column(sheet, model, layout, index, column));
    }
    sheet.layer("rows", shapes);
}

/// Draws the card of the database, with its icon, its title and the names of its tables.
fn draw_frame(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let Layout { database, title, .. } = *layout;
    let font = sheet.font;
    let y = title.centre().y + 1.0;
    let mut shapes = card(database, model.is_down(System::Database), None);
    // The card shows whether the database is down, so the icon does not.
    let (icon, _) = cylinder(around(Point::new(title.x + 0.6 * font, y), 0.8 * font, font), false);
    shapes.extend(icon);
    shapes.push(Shape::Text(
        sheet.text(title.x + 1.4 * font, y, Ink::Text, "database").strong(),
    ));

    let table_name = |table: Rect, name: &str| {
        let label = sheet.text(title.x, table.centre().y, Ink::Soft, name);
        Shape::Text(label.fit(table.x - title.x))
    };
    shapes.push(table_name(layout.rows, &model.topic.topic().name));
    if model.has_outbox() {
        shapes.push(table_name(layout.outbox, "outbox"));
        sheet.part_bounds("outbox", layout.outbox);
    }
    sheet.layer("database", shapes);

    let rows = model.topic.database().map_or(0, |database| database.rows().len());
    let mut description = format!("The database has {}.", counted(rows as u64, "row"));
    for column in model.columns.iter().filter(|column| column.gap == Some(Gap::NoEvent)) {
        description += &format!(" {} has no event.", column.name(sheet));
    }
    let menu = Click::on(Target::System(SystemPart::System(System::Database), None));
    sheet.part("db", database, description, menu);
}

/// Adds the tiles of one request to the database: its row in the service's table, and its event in the outbox below.
/// Returns the shapes behind them.
fn draw_column(sheet: &mut Sheet, model: &Model, layout: &Layout, index: usize, column: &Column) -> Vec<Shape> {
    let row = layout.cell(layout.rows, index);
    let event = layout.cell(layout.outbox, index);
    let both = row.union(&event).inset(-2.0);
    let route = model.route(&layout.way_to_column(index));
    let mut shapes = Vec::new();
    if column.request.has_row {
        sheet.record(column.tile(sheet, RequestTile::Row, row).along(route.clone()));
    }

    // The request has a row without an event, or an event without a row.
    if column.has_hole() {
        shapes.push(Ink::Bad.fill().faded(0.14).rect(both, 6.0));
        let (missing, text) = match column.gap {
            Some(Gap::NoRow) => (row, "no row"),
            _ => (event, "no event"),
        };
        shapes.push(empty_slots([missing], Ink::Bad));
        shapes.extend(cross_symbol(missing.centre(), 0.4 * missing.h, Ink::Bad));
        let label = sheet.text(
            both.centre().x,
            layout.database.bottom() + 0.8 * sheet.font,
            Ink::Bad,
            text,
        );
        sheet.caption(CaptionStyle::Patched, [label.strong().middle()]);
        if column.gap == Some(Gap::NoRow) {
            sheet.say(format!("The event of {} has no row.", column.name(sheet)));
        }
    } else if column.lsn.is_some() {
        // The request has a log sequence number, so its outbox row is committed.
        // One frame stands for the transaction that has written both.
        shapes.push(Ink::Cell.fill().edged(Ink::Text, 1.2).rect(both, 6.0));
        let mut tile = column.tile(sheet, RequestTile::Outbox, event).along(route);
        // The service deletes the outbox row in the transaction that inserts it.
        if model.topic.setup().systems.deletes_outbox_rows {
            tile = tile.with_look(RecordLook::Void);
        }
        sheet.record(tile);
    }
    shapes
}
