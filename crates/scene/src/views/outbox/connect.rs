//! Draws Kafka Connect between the database's log and the topic, with a pointer at its read position and a flag at its
//! stored position.

use super::layout::Layout;
use super::model::Model;
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::{card, plug};
use partitura_draw::{Course, Ink, PathData, Point, Rect, Shape, text_at};
use partitura_engine::apps::systems::{CONNECT_OFFSETS_TOPIC, Connect};
use partitura_engine::base::System;
use partitura_format::grouped;

pub(super) fn draw(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let Some(connect) = model.topic.connect() else { return };
    let middle = layout.middle;
    let font = sheet.font;
    let is_down = model.is_down(System::Connect);
    let first = position(model, layout, 0);
    let top = first - (0.9 * layout.pitch).clamp(1.5 * font, 2.2 * font);
    let top = top.min(middle.bottom() - 3.0 * font).max(middle.y + 4.0);
    let clear = (0.2 * middle.w).min((middle.w - 52.0) / 2.0).max(3.0);
    let rect = Rect::new(middle.x + clear, top, middle.w - 2.0 * clear, middle.bottom() - top);
    let mut shapes = card(rect, is_down, None);
    let name = text_at(rect.centre().x, rect.y + 0.9 * font, font, "Connect")
        .strong()
        .middle();
    shapes.push(if is_down { Ink::Bad } else { Ink::Text }.text(name));
    shapes.extend(passages(sheet, model, layout));
    shapes.push(symbol(rect, font, is_down));

    let stored = position(model, layout, model.stored);
    let size = (0.6 * layout.pitch).min(1.2 * font);
    // The flag is outside the card, because the stored position outlives the process.
    let foot = Point::new(middle.x + (0.3 * clear).min(clear - 0.6 * size), stored);
    shapes.extend(flag(layout.log_x(), foot, size));
    let label = text_at(rect.x + 4.0, stored, sheet.small_font(), "stored");
    let label_bounds = label.bounds();
    if label_bounds.right() < rect.x + 0.55 * rect.w
        && label_bounds.y > rect.y + 1.7 * font
        && rect.contains(&label_bounds)
    {
        shapes.push(Ink::Ok.text(label));
    }
    shapes.extend(rewind_arrow(model, layout, rect));
    if let Some(next) = model.next {
        let y = position(model, layout, next);
        shapes.extend(head(
            layout.log_x(),
            Point::new(rect.x, y.min(rect.bottom())),
            0.3 * layout.strip,
        ));
    }
    sheet.layer("connect", shapes);
    let menu = Click::on(Target::System(SystemPart::System(System::Connect), None));
    sheet.part("connect", rect, sentence(model, connect), menu);
}

/// Draws a plug below Connect's name. The left half of the card stays free for the label of the stored position.
fn symbol(card: Rect, font: f64, is_down: bool) -> Shape {
    let size = (0.17 * card.w).min(1.4 * font);
    let y = (card.y + 3.1 * font).min(card.bottom() - 0.6 * size - 2.0);
    let ink = if is_down { Ink::Bad } else { Ink::Text };
    Ink::Panel
        .fill()
        .edged(ink, 1.8)
        .path(plug(Point::new(card.x + 0.72 * card.w, y), size))
}

/// Returns the y between the log entry with the sequence number `lsn` and the entry before it.
fn position(model: &Model, layout: &Layout, lsn: u32) -> f64 {
    let later = model
        .lines
        .iter()
        .position(|line| line.lsn.is_some_and(|own| own >= lsn));
    let after_last = model.lines.iter().rposition(|line| line.lsn.is_some());
    let line = later.or(after_last.map(|last| last + 1)).unwrap_or(model.lines.len());
    layout.y(line) - layout.pitch / 2.0
}

/// Draws an arrow from the log to the topic for each event that Connect has read. The last one is briefly drawn as
/// active, and all are if the lines are a sample of a fast stream.
fn passages(sheet: &Sheet, model: &Model, layout: &Layout) -> Vec<Shape> {
    let is_live = model.requests.captured_us.is_some_and(|at_us| model.is_recent(at_us));
    let mut shapes = Vec::new();
    for (index, line) in model
        .lines
        .iter()
        .enumerate()
        .filter(|(_, line)| line.request.captures > 0)
    {
        let ends = [layout.middle.x, layout.middle.right() - 2.0].map(|x| Point::new(x, layout.y(index)));
        let is_last = model.next.is_some() && line.lsn.map(|lsn| lsn + 1) == model.next;
        let width = if is_live && (is_last || model.is_too_fast) {
            0.45 * sheet.font
        } else {
            0.0
        };
        shapes.extend(sheet.edge(&[Course::Arc(ends[0], ends[1], 0.0)], width));
    }
    shapes
}

/// Draws the flag for Connect's stored position, on a line across the log.
fn flag(log_x: f64, foot: Point, size: f64) -> [Shape; 2] {
    let top = foot.y - 1.2 * size;
    let pole = PathData::lines(&[(log_x - 5.0, foot.y), (foot.x, foot.y), (foot.x, top)]);
    let cloth = [
        (foot.x, top),
        (foot.x + size, top + 0.35 * size),
        (foot.x, top + 0.7 * size),
    ];
    [
        Ink::Ok.stroke(2.0).path(pole),
        Ink::Ok.fill().path(PathData::lines(&cloth)),
    ]
}

/// Draws a pointer from Connect to its read position in the log.
fn head(log_x: f64, from: Point, size: f64) -> [Shape; 2] {
    let y = from.y;
    let back = log_x + 2.0 + 1.6 * size;
    let point = PathData::lines(&[(log_x + 2.0, y), (back, y - size), (back, y + size)]);
    [
        Ink::Text.stroke(3.0).path(PathData::lines(&[(back, y), (from.x, y)])),
        Ink::Text.fill().path(point),
    ]
}

/// An arrow back over the last run of events that Connect has read more than once.
fn rewind_arrow(model: &Model, layout: &Layout, rect: Rect) -> Vec<Shape> {
    let Some(last) = model.lines.iter().rposition(|line| line.request.captures > 1) else {
        return Vec::new();
    };
    let before = model.lines[..last].iter().rposition(|line| line.request.captures <= 1);
    let from = layout.y(last) + layout.pitch / 2.0;
    let to = layout.y(before.map_or(0, |before| before + 1)) - layout.pitch / 2.0;
    let left = rect.x + 0.55 * rect.w;
    let right = rect.x + 0.88 * rect.w;
    let tip = Point::new(left, to);
    let corners = [
        Point::new(left, from),
        Point::new(right, from),
        Point::new(right, to),
        tip,
    ];
    let mut path = PathData::rounded(&corners, 14.0);
    path.add_arrow(corners[2], tip, 6.0);
    vec![Ink::Warn.stroke(3.0).path(path)]
}

fn sentence(model: &Model, connect: &Connect) -> String {
    let state = match (connect.reassigns_at(), model.next) {
        _ if connect.has_failed() => "The task of Kafka Connect has failed".to_owned(),
        (Some(at_us), _) => {
            let seconds = at_us.saturating_sub(model.topic.now()).div_ceil(1_000_000);
            format!("The task of Kafka Connect moves in {} s", grouped(seconds))
        }
        _ if model.is_down(System::Connect) => "Kafka Connect is down".to_owned(),
        (None, None) => "Kafka Connect starts".to_owned(),
        (None, Some(next)) => format!(
            "Kafka Connect is at entry {} of the database's log",
            grouped(next.into())
        ),
    };
    match model.stored {
        0 => format!("{state}. It has no position in {CONNECT_OFFSETS_TOPIC} yet."),
        stored => format!(
            "{state}. Its position in {CONNECT_OFFSETS_TOPIC} is {}.",
            grouped(stored.into())
        ),
    }
}
