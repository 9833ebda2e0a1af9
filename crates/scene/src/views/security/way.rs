//! One row: the producers, their topic, and the records that arrive or bounce.

use super::gate::Gate;
use super::model::Client;
use super::places::{Places, Row};
use crate::destination::Destination;
use crate::drawing::{Click, Sheet};
use crate::palette::tile_id;
use crate::trouble_marks::trouble_ink;
use partitura_draw::signs::{card, lane};
use partitura_draw::{
    Colour, Course, Ink, KeyMark, PathData, Point, RecordLook, Rect, Shape, Tile, around, signs, words_at,
};
use partitura_engine::wire::Credentials;
use partitura_run::trouble::Severity;
use partitura_words::counted;

/// At most this many tiles set off in a second of wall time. At higher rates they are a sample of the records.
const TILES_PER_S: f64 = 4.0;

fn colour(client: &Client) -> Colour {
    // None of these is near to red, which is for the refusal.
    Colour::from_rank([1, 4, 6, 3, 2, 7][usize::from(client.number) % 6])
}

/// The road is live as far as the client gets.
pub(super) fn draw_road(sheet: &mut Sheet, client: &Client, row: &Row, places: &Places) {
    let start = row.producer.right();
    let reached = match client.closed_gate() {
        Some(gate) => places.wall(gate).x,
        None if client.passes(Gate::Acl) && client.rate > 0 => row.topic.x,
        None => start,
    };
    let reached = sheet.ease(client.number, "reached", reached);
    let rest = Course::Arc(Point::new(reached, row.y), Point::new(row.topic.x - 2.0, row.y), 0.0);
    let mut shapes = if rest.span() > 8.0 {
        sheet.edge(&[rest], 0.0)
    } else {
        Vec::new()
    };
    let road = Rect::new(
        start,
        row.y - places.tile * 0.4,
        (reached - start).max(0.0),
        places.tile * 0.8,
    );
    shapes.push(Ink::Key(colour(client)).fill().faded(0.35).rect(road, 0.0));
    sheet.layer(format!("road-{}", client.number), shapes);
}

pub(super) fn draw(sheet: &mut Sheet, client: &Client, row: &Row, places: &Places) {
    let mut shapes = producer(sheet, client, row.producer);
    shapes.extend(topic(sheet, client, row, places));
    if let Some(gate) = client.mistake {
        shapes.extend(refusals(sheet, client, gate, row, places));
    }
    shapes.extend(exception(sheet, client, row, places));
    sheet.layer(format!("client-{}", client.number), shapes);
}

/// A card has a name if it is high enough. Returns the name, and the room below it.
fn named(sheet: &Sheet, rect: Rect, name: &str) -> (Option<Shape>, Rect) {
    let size = sheet.font.min(rect.h * 0.3).min(rect.w / 6.0).max(10.0);
    let label = words_at(rect.centre().x, rect.y + size * 0.85, size, name)
        .strong()
        .middle();
    let (has_name, head) = (rect.h >= 27.0, size * 1.4);
    let head = if has_name { head } else { 0.0 };
    let room = Rect::new(rect.x + 4.0, rect.y + head, rect.w - 8.0, rect.h - head - 2.0);
    (has_name.then(|| Ink::Text.text(label.fit(rect.w - 2.0))), room)
}

/// It carries a sign for each gate. A wrong one is struck out, and a missing one leaves a gap.
fn producer(sheet: &mut Sheet, client: &Client, rect: Rect) -> Vec<Shape> {
    let mut shapes = card(
        rect,
        false,
        client.closed_gate().map(|_| Severity::Fault).map(trouble_ink),
    );
    let (name, mut room) = named(sheet, rect, "Producer");
    shapes.extend(name);
    let plane = Point::new(room.right() - room.w / 8.0, room.centre().y);
    room.w *= 0.75;
    let size = (room.w * 0.28).min(room.h * 0.85);
    shapes.extend(signs::producer(plane, 0.5 * size, Ink::Soft));
    for (gate, sixths) in Gate::ALL.into_iter().zip([1.0, 3.0, 5.0]) {
        let centre = Point::new(room.x + room.w * sixths / 6.0, room.centre().y);
        let square = around(centre, size, size);
        if Gate::about(client.credentials) != Some(gate) {
            shapes.extend(gate.sign(centre, size, Ink::Key(colour(client))));
        } else if client.credentials == Credentials::NoPassword {
            shapes.push(Ink::Bad.stroke(1.5).dashed().rect(square, 4.0));
        } else {
            let slash = PathData::lines(&[(square.x, square.bottom()), (square.right(), square.y)]);
            shapes.extend(gate.sign(centre, size, Ink::Edge));
            shapes.push(Ink::Bad.stroke((size * 0.12).max(2.0)).path(slash));
        }
    }
    let name = format!("producers of {}", client.topic);
    sheet.part(&name, rect, client.sentence(), Click::NOTHING);
    shapes
}

/// The number of tiles for that many records.
fn tiles_for(sheet: &Sheet, client: &Client, records: u64) -> u64 {
    let each = (f64::from(client.rate) * sheet.speed / TILES_PER_S).ceil() as u64;
    records.div_ceil(each.next_power_of_two())
}

/// The tile with that number among the refused ones, or among the stored ones. It has the colour of its producer.
fn tile(client: &Client, number: u64, is_refused: bool, centre: Point, size: f64) -> Tile {
    let mark = KeyMark {
        colour: colour(client),
        ..KeyMark::blank()
    };
    let copy = 2 * client.number + u16::from(is_refused);
    Tile::new(
        tile_id((client.subject, number as u32), copy),
        mark,
        around(centre, size, size),
    )
}

fn topic(sheet: &mut Sheet, client: &Client, row: &Row, places: &Places) -> Vec<Shape> {
    let (name, room) = named(sheet, row.topic, &client.topic);
    let (size, count) = (places.tile.min(room.h - 3.0), tiles_for(sheet, client, client.stored));
    let pitch = size * 1.15;
    let [columns, layers] = [room.w, room.h].map(|length| ((length / pitch) as u64).max(1));
    let first = count.saturating_sub(columns * layers);
    let route = [row.producer.right(), row.topic.x].map(|x| Point::new(x, row.y));
    for number in first..count {
        let (column, layer) = ((number - first) / layers, (number - first) % layers);
        let x = room.right() - pitch * (column as f64 + 0.5);
        let y = room.centre().y + pitch * ((layers - 1) as f64 / 2.0 - layer as f64);
        sheet.record(tile(client, number, false, Point::new(x, y), size).along(route));
    }
    let words = format!(
        "The topic {} has got {}.",
        client.topic,
        counted(client.stored, "record")
    );
    let flow = Destination::flow(sheet.world.world().on_topic(client.number.into()));
    sheet.part(&client.topic, row.topic, words, Click::to(flow));
    lane(row.topic, None).into_iter().chain(name).collect()
}

/// Refused records hit the door, and fall back. One that gets no answer waits at the door until its time is over.
fn refusals(sheet: &mut Sheet, client: &Client, gate: Gate, row: &Row, places: &Places) -> Vec<Shape> {
    let (size, wall) = (places.tile, places.wall(gate));
    let (start, hit) = (
        Point::new(row.producer.right(), row.y),
        Point::new(wall.x - size * 0.6, row.y),
    );
    let (pitch, floor) = (size * 1.15, row.y + size * 1.3);
    let room = (wall.x - places.before(gate, row) - 4.0) / pitch;
    let layers = if places.pitch / 2.0 >= 2.95 * size { 2 } else { 1 };
    let (across, count) = ((room as u64).max(1), tiles_for(sheet, client, client.refused));
    for number in count.saturating_sub(across * layers)..count {
        let place = count - 1 - number;
        let x = wall.x - 3.0 - pitch * ((place % across) as f64 + 0.5);
        let centre = Point::new(x, floor + pitch * (place / across) as f64);
        let back = Point::new(hit.x - size * 1.5, row.y + size * 0.4);
        let refused = tile(client, number, true, centre, size).looking(RecordLook::Failed);
        sheet.record(refused.along([start, hit, back]));
    }
    if let Some(left) = client.block_left {
        let centre = Point::new(wall.x - size * 1.1 - 4.0, row.y);
        sheet.record(
            tile(client, count, true, centre, size)
                .timed(left)
                .along([start, centre]),
        );
    }
    if client.closed_gate().is_none() || client.block_left.is_some() {
        return Vec::new();
    }
    let at = |x: f64, y: f64| Point::new(wall.x + x * size, row.y + y * size);
    let mut turn = PathData::rounded(
        &[at(-2.4, -0.2), at(-0.5, -0.2), at(-0.5, 0.4), at(-1.7, 0.4)],
        size * 0.3,
    );
    turn.add_arrow(at(-0.5, 0.4), at(-1.7, 0.4), (size * 0.25).max(3.0));
    vec![Ink::Bad.stroke((size * 0.09).max(1.5)).path(turn)]
}

fn exception(sheet: &Sheet, client: &Client, row: &Row, places: &Places) -> Vec<Shape> {
    let Some(text) = client.exception.filter(|_| client.closed_gate().is_some()) else {
        return Vec::new();
    };
    let (left, size) = (row.producer.right() + 10.0, sheet.font.min(places.tile * 0.6).max(10.0));
    let y = row.y - places.tile * 0.9 - size * 0.75;
    let name = words_at(left, y, size, text.split(':').next().unwrap_or(text)).strong();
    let width = row.topic.x - left - 6.0;
    let label = match row.producer.h > 60.0 {
        true => name.clone().text(text).strong_if(false).or(name, width),
        false => name.fit(width),
    };
    let frame = Rect::new(left - 5.0, y - size * 0.7, label.width() + 10.0, size * 1.4);
    vec![
        Ink::Paper.fill().edged(Ink::Bad, 1.0).rect(frame, 5.0),
        Ink::Bad.text(label),
    ]
}
