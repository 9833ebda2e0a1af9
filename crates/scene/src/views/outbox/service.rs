//! Draws the service, with an arrow for each of its one or two writes.

use super::layout::Layout;
use super::model::Model;
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::{card, cross_symbol};
use partitura_draw::{Ink, PathData, Point, Shape, between, symbols, text_at};
use partitura_engine::base::{ServiceWrites, System};

pub(super) fn draw(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    // The writes in their order: `true` for the topic, `false` for the database.
    let (ways, about): (&[bool], _) = match model.writes {
        ServiceWrites::DatabaseFirst => (&[false, true], "writes the row, and then the event"),
        ServiceWrites::KafkaFirst => (&[true, false], "writes the event, and then the row"),
        ServiceWrites::Outbox => (&[false], "writes the row and the event in one transaction"),
        ServiceWrites::KafkaOnly => (&[true], "writes only the event"),
    };
    let is_down = model.is_down(System::Service);
    let last = model.requests.last().next_back();
    let is_live = !is_down && last.is_some_and(|request| model.is_recent(request.taken_us));
    let died_between = is_down && last.is_some_and(|request| request.was_killed);
    let mut shapes = Vec::new();
    for (number, is_to_topic) in (1..).zip(ways) {
        let corners = layout.route(*is_to_topic);
        let is_cut = died_between && number == 2;
        shapes.extend(way(corners, is_live, is_cut, 0.45 * sheet.font));
        let at = between(corners[0], corners[1], 0.55);
        let radius = 0.85 * sheet.font;
        if is_cut {
            shapes.extend(cross_symbol(at, 1.2 * radius, Ink::Bad));
        } else if ways.len() > 1 {
            shapes.push(Ink::Panel.fill().edged(Ink::Soft, 1.5).circle(at, radius));
            shapes.push(Ink::Text.text(text_at(at.x, at.y, sheet.font, number.to_string()).strong().middle()));
        }
    }
    let rect = layout.service;
    let at = layout.service.centre();
    shapes.extend(card(rect, is_down, None));
    let ink = if is_down { Ink::Bad } else { Ink::Text };
    let size = (0.5 * rect.h).min(0.17 * rect.w);
    let name = text_at(at.x + 0.6 * size, at.y, sheet.font + 1.0, "Service")
        .strong()
        .middle();
    shapes.extend(symbols::machines(
        Point::new(name.bounds().x - 0.65 * size, at.y),
        size,
        2,
        ink,
    ));
    shapes.push(ink.text(name));
    sheet.layer("service", shapes);
    let description = format!("The service {about}.{}", if is_down { " It is down." } else { "" });
    let menu = Click::on(Target::System(SystemPart::System(System::Service), None));
    sheet.part("service", rect, description, menu);
}

fn way(corners: [Point; 3], is_live: bool, is_cut: bool, width: f64) -> [Shape; 2] {
    let [from, corner, to] = corners;
    let tip = Point::new(to.x, to.y - 2.0);
    let line = PathData::rounded(&[from, corner, tip], 16.0);
    let mut arrow = PathData::default();
    arrow.add_arrow(corner, tip, 7.0);
    let ink = if is_cut { Ink::Bad } else { Ink::Edge };
    let paint = if is_live {
        ink.stroke(width).faded(0.4)
    } else {
        ink.stroke(1.5).dashed()
    };
    [paint.path(line), ink.stroke(2.0).path(arrow)]
}
