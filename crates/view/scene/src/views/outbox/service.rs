//! Draws the service, with a ribbon for each of its one or two writes.

use super::layout::Layout;
use super::model::Model;
use super::topic::Inlet;
use crate::drawing::{Click, Sheet};
use crate::target::{SystemPart, Target};
use partitura_draw::symbols::cross_symbol;
use partitura_draw::{Course, Ink, Point, Rect, Shape, text_at};
use partitura_engine::base::{ServiceWrites, System};
use partitura_run::derived::projections::system::Party;

#[derive(Debug, Clone, Copy)]
enum Destination {
    Database,
    Topic,
}

/// Draws the service's card, and a ribbon to each place that it writes to, numbered in the order of the writes.
pub(super) fn draw(sheet: &mut Sheet, model: &Model, layout: &Layout, inlets: &[Inlet]) {
    use Destination::{Database, Topic};
    let (writes, about): (&[Destination], _) = match model.writes {
        ServiceWrites::DatabaseFirst => (&[Database, Topic], "writes the row, and then the event"),
        ServiceWrites::KafkaFirst => (&[Topic, Database], "writes the event, and then the row"),
        ServiceWrites::Outbox => (&[Database], "writes the row and the event in one transaction"),
        ServiceWrites::KafkaOnly => (&[Topic], "writes only the event"),
    };
    let is_down = model.is_down(System::Service);
    let died_between = is_down && model.requests.last().next_back().is_some_and(|last| last.was_killed);

    let mut shapes = Vec::new();
    for (number, destination) in (1..).zip(writes) {
        let badge_centre = match destination {
            Database => to_database(sheet, layout, !is_down, &mut shapes),
            Topic => to_topic(sheet, layout, inlets, !is_down, &mut shapes),
        };
        // Two writes are numbered. The second is crossed out if the service has died between them.
        let radius = 0.7 * sheet.font;
        if died_between && number == 2 {
            shapes.extend(cross_symbol(badge_centre, radius, Ink::Bad));
        } else if writes.len() > 1 {
            shapes.push(Ink::Panel.fill().edged(Ink::Soft, 1.5).circle(badge_centre, radius));
            let label = text_at(badge_centre.x, badge_centre.y, sheet.font, number.to_string());
            shapes.push(Ink::Text.text(label.strong().middle()));
        }
    }

    let mut card = layout.service.clone();
    card.is_down = is_down;
    shapes.extend(card.shapes(None));
    sheet.layer("service", shapes);
    let description = format!("The service {about}.{}", if is_down { " It is down." } else { "" });
    let menu = Click::on(Target::System(SystemPart::System(System::Service), None));
    sheet.part("service", card.rect, description, menu);
}

/// Adds the ribbon to the database, and returns the place for its number.
fn to_database(sheet: &Sheet, layout: &Layout, is_live: bool, shapes: &mut Vec<Shape>) -> Point {
    let corners = layout.way_to_column(0);
    let [from, corner, to] = corners;
    let side = 1.6 * sheet.font;
    let door = Rect::new(to.x - side / 2.0, to.y - 0.25 * side, side, side);
    shapes.extend(sheet.thin_ribbon(&Course::through(&corners, side), door, is_live));
    Point::new(from.x.midpoint(corner.x), from.y)
}

/// Adds the ribbons to the partitions, and returns the place for their number.
fn to_topic(sheet: &mut Sheet, layout: &Layout, inlets: &[Inlet], is_live: bool, shapes: &mut Vec<Shape>) -> Point {
    for inlet in inlets {
        let ribbon = layout.service.ribbon(layout.trunk_x(), inlet.y, inlet.slot);
        shapes.extend(sheet.thin_ribbon(&ribbon, inlet.slot, is_live));
        sheet.records_on_ribbon(Party::System(System::Service), inlet.partition, &ribbon, inlet.slot);
    }
    Point::new(layout.trunk_x(), layout.database.centre().y)
}
