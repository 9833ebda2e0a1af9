//! The database: its rows, its outbox table, the transactions around both, and its log.

use super::layout::Layout;
use super::line::{Gap, Line, RequestTile};
use super::model::Model;
use super::topic::hole;
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::cylinder;
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect, Shape, symbols, text_at, text_on_baseline};
use partitura_engine::base::System;
use partitura_format::counted;

pub(super) fn draw_database(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let rect = layout.database;
    let font = sheet.font;
    let is_down = model.is_down(System::Database);
    let (mut shapes, side) = cylinder(rect, is_down);
    let name = text_at(rect.centre().x, (rect.y + side.y) / 2.0, font, "Database");
    let name = name.strong().middle().fit(rect.w);
    // A flat lid is lower than the name, so its outline would strike the name out.
    if side.y - rect.y < 1.6 * font {
        shapes.push(Ink::Paper.fill().rect(name.bounds(), 0.0));
    }
    shapes.push(Ink::Text.text(name));
    let small = sheet.small_font();
    let heading = |x: f64, name: &str| text_on_baseline(x, layout.top - 0.35 * font, small, name).middle();
    let tables = [(false, &*model.topic.topic().name), (true, "outbox")];
    for (is_outbox, name) in tables.into_iter().take(1 + usize::from(model.has_outbox())) {
        let cell = layout.table_cell(0, is_outbox);
        let top = layout.top - 1.4 * font;
        // The table has no background, because its corners would stick out of the cylinder.
        let table = Rect::new(cell.x - 2.0, top, cell.w + 4.0, side.bottom() - top);
        let rule = PathData::lines(&[(table.x, layout.top), (table.right(), layout.top)]);
        shapes.push(Ink::Edge.stroke(1.0).path(rule));
        // A heading that is wider than its table reaches outwards.
        let label = heading(cell.centre().x, name).fit(table.w + layout.strip + 2.0 * layout.padding);
        let outwards = (label.width() - table.w).max(0.0) / if is_outbox { 2.0 } else { -2.0 };
        let (x, y) = (label.at.x + outwards, label.at.y);
        shapes.push(Ink::Soft.text(label.at(x, y)));
        if is_outbox {
            sheet.part_bounds("outbox", table);
            let x = layout.log_x();
            let rail = PathData::lines(&[(x, layout.top + 2.0), (x, table.bottom())]);
            shapes.push(Ink::Edge.stroke(1.5).path(rail));
            shapes.extend((!sheet.is_narrow()).then(|| Ink::Soft.text(heading(x - 1.0, "log"))));
        }
    }
    sheet.layer("database", shapes);
    let rows = model.topic.database().map_or(0, |database| database.rows().len());
    let mut description = format!("The database has {}.", counted(rows as u64, "row"));
    let holes = model.lines.iter().filter(|line| line.gap == Some(Gap::NoEvent));
    for line in holes {
        description += &format!(" {} has no event.", line.name(sheet));
    }
    let menu = Click::on(Target::System(SystemPart::System(System::Database), None));
    sheet.part("db", rect, description, menu);
}

pub(super) fn draw_rows(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let mut shapes = log(model, layout);
    let way = model.route(&layout.route(false));
    for (index, line) in model.lines.iter().enumerate() {
        let cell = layout.table_cell(index, false);
        if line.follows_cut {
            let y = layout.y(index) - layout.pitch / 2.0;
            let cut = PathData::lines(&[(2.0, y), (sheet.size.0 - 2.0, y)]);
            shapes.push(Ink::Soft.stroke(1.0).dashed().path(cut));
        }
        if line.request.has_row {
            sheet.record(line.tile(sheet, RequestTile::Row, cell).along(way.clone()));
        } else if line.gap == Some(Gap::NoRow) {
            shapes.extend(hole(cell));
            sheet.say(format!("The event of {} has no row.", line.name(sheet)));
        }
        if line.lsn.is_none() && (line.has_hole() || line.request.has_row && line.events > 0) {
            shapes.extend(link(layout, index, line.has_hole()));
        }
        if line.lsn.is_some() {
            let event = layout.table_cell(index, true);
            shapes.extend(transaction(cell.union(&event), layout));
            let tile = line.tile(sheet, RequestTile::Outbox, event).along(way.clone());
            let is_deleted = model.topic.setup().systems.deletes_outbox_rows;
            sheet.record(if is_deleted {
                tile.with_look(RecordLook::Void)
            } else {
                tile
            });
        }
    }
    sheet.layer("rows", shapes);
}

/// A line between a row and its event. It is torn if one of them is missing.
fn link(layout: &Layout, line: usize, is_torn: bool) -> Vec<Shape> {
    let from = layout.middle.x + 5.0;
    let to = layout.middle.right() - 5.0;
    let y = layout.y(line);
    if !is_torn {
        return vec![Ink::Line.stroke(1.5).path(PathData::lines(&[(from, y), (to, y)]))];
    }
    let middle = layout.middle.centre().x;
    let sag = 0.3 * layout.pitch;
    let half = |end: f64| {
        let mut path = PathData::default();
        let torn = middle + 0.2 * (end - middle);
        path.move_to(end, y)
            .quadratic_to([(end + 3.0 * torn) / 4.0, y, torn, y + sag]);
        Ink::Bad.stroke(2.5).path(path)
    };
    vec![half(from), half(to)]
}

/// Draws a transaction as a frame with a padlock, around a row and its outbox event.
fn transaction(both: Rect, layout: &Layout) -> Vec<Shape> {
    let height = (both.h + 9.0).min(layout.pitch - 3.5).max(both.h + 3.0);
    let frame = Rect::new(
        both.x - layout.strip,
        both.centre().y - height / 2.0,
        both.w + layout.strip + 4.0,
        height,
    );
    let size = (0.65 * layout.strip).min(0.58 * height);
    let foot = Point::new(frame.x + layout.strip / 2.0, both.centre().y + size / 2.0);
    let mut shapes = vec![Ink::Panel.fill().edged(Ink::Text, 1.5).rect(frame, 6.0)];
    shapes.extend(symbols::padlock(foot, size, Ink::Text));
    shapes
}

/// Draws a dot for each entry of the database's log. The dots from Connect's stored position on are filled, because the
/// database must keep those entries.
fn log(model: &Model, layout: &Layout) -> Vec<Shape> {
    let entry = |(index, line): (usize, &Line)| Some((Point::new(layout.log_x(), layout.y(index)), line.lsn?));
    let radius = (0.2 * layout.strip).max(2.5);
    let dots = model.lines.iter().enumerate().filter_map(entry).map(|(at, lsn)| {
        let fill = if lsn < model.stored { Ink::Panel } else { Ink::Text };
        fill.fill().edged(Ink::Text, 1.2).circle(at, radius)
    });
    dots.collect()
}
