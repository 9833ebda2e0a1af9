//! Draws a wall with doors for each security check, and the badge of a permission in front of each door of the ACL
//! wall.

use super::gate::Gate;
use super::layout::{Road, SecurityLayout};
use super::model::Application;
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use partitura_draw::symbols::{Badge, cross_symbol, no_entry_symbol, tick_symbol};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, text_at};
use partitura_format::capitalised;
use partitura_run::why::PermissionStatus;
use tiny_sort::stable::sort_by_key;

pub(super) fn draw(sheet: &mut Sheet, applications: &[Application], layout: &SecurityLayout) {
    let mut notes = Vec::new();
    for &(gate, wall) in &layout.walls {
        let x = wall.centre().x;
        let mut shapes = Vec::new();
        // For each door: its y, whether it is open, and whether it refuses a client.
        let mut doors: Vec<(f64, bool, bool)> = Vec::new();
        for (application, row) in applications.iter().zip(&layout.rows) {
            let refuses = application.closed == Some(gate);
            if gate != Gate::Acl {
                doors.push((row.card.centre().y, application.passes(gate), refuses));
                if refuses {
                    let badge = sheet.badge(application.note, Ink::Bad);
                    let y = row.card.centre().y + layout.tile * 0.9 + Badge::HEIGHT * 0.7;
                    notes.extend(badge.shapes(Point::new((x - badge.width() / 2.0).max(row.card.right() + 6.0), y)));
                }
                continue;
            }
            for ((index, permission), road) in application.permissions.iter().zip(&row.roads) {
                doors.push((road.door.y, permission.is_held, refuses && !permission.is_held));
                shapes.extend(permission_badge(permission, refuses, road, layout.font));
                let rect = road.badge.union(&around(road.door, wall.w + 4.0, road.badge.h));
                let id = format!("right-{index}-{}", application.name);
                let description = capitalised(&permission.sentence()) + ".";
                sheet.say(description.clone());
                sheet.keep_clear(rect);
                sheet.hotspot(id, rect, description, Click::on(Target::Permission(*index)));
            }
        }
        sort_by_key(&mut doors, |door| door.0 as usize);
        let mut stones = PathData::default();
        let mut top = wall.y;
        for (y, is_open, refuses) in doors {
            let rect = around(Point::new(x, y), wall.w + 4.0, layout.tile * 1.8);
            stones.add_box(Rect::new(wall.x, top, wall.w, (rect.y - top).max(0.0)), 2.0);
            top = rect.bottom();
            let shut = if is_open { 0.2 } else { 1.0 };
            shapes.extend(door(rect, shut, is_open, refuses));
        }
        stones.add_box(Rect::new(wall.x, top, wall.w, (wall.bottom() - top).max(0.0)), 2.0);
        shapes.insert(0, Ink::Edge.fill().faded(0.6).path(stones));
        let name = |text: &str| {
            text_at(x, wall.y - sheet.font * 0.7, sheet.font, text)
                .strong()
                .middle()
        };
        let [long, short] = gate.names().map(name);
        shapes.extend(gate.symbol(Point::new(x, 3.0 + layout.symbol / 2.0), layout.symbol, Ink::Text));
        shapes.push(Ink::Text.text(long.or(short, sheet.size.0 * 0.155)));
        sheet.layer(format!("wall-{}", gate as u8), shapes);
    }
    sheet.layer("notes", notes);
}

/// Draws a door as two leaves that slide into the wall. `shut` is the fraction of the opening that they cover.
fn door(rect: Rect, shut: f64, is_open: bool, refuses: bool) -> Vec<Shape> {
    let paint = match (is_open, refuses) {
        (true, _) => Ink::Ok.fill(),
        (_, true) => Ink::Bad.fill(),
        _ => Ink::Cell.fill().edged(Ink::Edge, 1.0),
    };
    let leaf = rect.h / 2.0 * shut;
    let leaves = [rect.y, rect.bottom() - leaf].map(|y| paint.rect(Rect::new(rect.x, y, rect.w, leaf), 1.0));
    let mut shapes = Vec::from(leaves);
    if refuses {
        shapes.extend(cross_symbol(rect.centre(), rect.h * 0.36, Ink::Bad));
    }
    shapes
}

/// Draws the badge of a permission: a tick if it is granted, a cross if it is missing, and a no-entry symbol for a Deny
/// ACL.
fn permission_badge(permission: &PermissionStatus, is_refused: bool, road: &Road, font: f64) -> Vec<Shape> {
    let rect = road.badge;
    let radius = font * 0.55;
    let centre = Point::new(rect.x + font * 0.9, road.door.y);
    let ink = match (permission.is_held, is_refused) {
        (true, _) => Ink::Ok,
        (_, true) => Ink::Bad,
        _ => Ink::Soft,
    };
    let frame = Ink::Panel.fill().edged(ink, 1.5).dashed_if(!permission.is_held);
    let mut shapes = vec![frame.rect(rect, 6.0)];
    match (permission.is_held, &permission.deny) {
        (true, _) => shapes.extend(tick_symbol(centre, radius)),
        (_, Some(_)) => shapes.extend(no_entry_symbol(centre, radius)),
        _ => shapes.extend(cross_symbol(centre, radius, ink)),
    }
    let label = text_at(rect.x + font * 1.7, road.door.y, font, permission.acl.operation.name()).strong();
    let letters = if permission.is_held { Ink::Text } else { ink };
    shapes.push(letters.text(label.fit(rect.w - font * 1.7)));
    shapes
}
