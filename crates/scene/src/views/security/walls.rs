//! The walls, each with a door for each client.

use super::gate::Gate;
use super::model::Client;
use super::places::{Places, Row};
use crate::drawing::Sheet;
use partitura_draw::signs::cross_sign;
use partitura_draw::{Ink, PathData, Point, Rect, Shape, words_at};

pub(super) fn draw(sheet: &mut Sheet, clients: &[Client], places: &Places) {
    let distance = places.wall(Gate::Password).x - places.wall(Gate::Tls).x;
    for gate in Gate::ALL {
        let (wall, mut top) = (places.wall(gate), places.wall(gate).y);
        let mut stones = PathData::default();
        let doors = places.rows.iter().map(|row| places.door(gate, row));
        for door in doors.chain([Rect {
            y: wall.bottom(),
            ..wall
        }]) {
            stones.add_box(Rect::new(wall.x, top, wall.w, (door.y - top).max(0.0)), 2.0);
            top = door.bottom();
        }
        let x = wall.centre().x;
        let name = |text: &str| {
            words_at(x, wall.y - sheet.font * 0.8, sheet.font, text)
                .strong()
                .middle()
        };
        let [long, short] = gate.names().map(name);
        let mut shapes = gate.sign(Point::new(x, 4.0 + places.sign / 2.0), places.sign, Ink::Text);
        shapes.extend([
            Ink::Text.text(long.or(short, distance * 1.2)),
            Ink::Edge.fill().faded(0.6).path(stones),
        ]);
        for (client, row) in clients.iter().zip(&places.rows) {
            shapes.extend(door(sheet, client, gate, row, places));
        }
        sheet.layer(format!("wall-{}", gate as u8), shapes);
    }
}

/// Two leaves that slide into the wall when it opens.
fn door(sheet: &mut Sheet, client: &Client, gate: Gate, row: &Row, places: &Places) -> Vec<Shape> {
    let (rect, passes) = (places.door(gate, row), client.passes(gate));
    let is_refusing = client.closed_gate() == Some(gate);
    let shut = sheet.ease(client.number, gate.names()[0], if passes { 20.0 } else { 100.0 }) / 100.0;
    let paint = match (passes, is_refusing) {
        (true, _) => Ink::Ok.fill(),
        (_, true) => Ink::Bad.fill(),
        _ => Ink::Cell.fill().edged(Ink::Edge, 1.0),
    };
    let leaf = rect.h / 2.0 * shut;
    let leaves = [rect.y, rect.bottom() - leaf].map(|y| Rect::new(rect.x - 2.0, y, rect.w + 4.0, leaf));
    let mut shapes = Vec::from(leaves.map(|leaf| paint.rect(leaf, 1.0)));
    if is_refusing {
        shapes.extend(cross_sign(rect.centre(), (places.tile * 0.5).max(6.0), Ink::Bad));
    }
    shapes
}
