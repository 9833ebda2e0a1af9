//! The box of each broker: its name, the role of its replica, and its session with the wire to the controller.

use super::Stack;
use super::layout::Shelf;
use crate::drawing::Sheet;
use crate::drawing::Slot;
use crate::sessions::is_cut;
use crate::views::brokers::broker::{BrokerLook, add_hotspot, role_badges};
use crate::views::brokers::controller;
use crate::views::brokers::role::Role;
use partitura_draw::{Course, Ink, PathData, Point, Shape};
use partitura_lesson::Detail;

const TURN_RADIUS: f64 = 12.0;
/// The width of a tooth of the zigzag that shows a network cut.
const TOOTH: f64 = 9.0;

/// Draws the box of each broker's row (its shelf). If heartbeats are shown, also draws the controller, and each
/// broker's session ring and wire to it. Returns the shapes of the heartbeats in flight.
pub(super) fn draw(sheet: &mut Sheet, stack: &Stack) -> Vec<Shape> {
    let layout = &stack.layout;
    let mut hearts = Vec::new();
    for (index, shelf) in layout.shelves.iter().enumerate() {
        let broker = shelf.broker;
        let frame = shelf.frame;
        let look = BrokerLook::new(sheet, broker);
        let mut shapes = look.frame(frame);
        shapes.extend(labels(sheet, stack, shelf, &look));
        shapes.extend(role_badges(
            sheet,
            broker,
            Point::new(frame.right() - sheet.font, frame.y),
            shelf.strip.w,
        ));
        sheet.layer(format!("broker-{}", broker.id.0), shapes);
        add_hotspot(sheet, broker, frame, shelf.name);
        if let Some(buttons) = shelf.buttons {
            sheet.slot(Slot::Broker(broker.id), buttons);
        }

        if let Some(card) = layout.controller {
            let y = frame.centre().y;
            let centre = Point::new(frame.right() - 0.3 * sheet.font - layout.ring / 2.0, y);
            look.draw_session(sheet, broker, centre, layout.ring / 2.0);

            // The wires of lower brokers run further out, so that none cross.
            let x = frame.right() + 0.4 * sheet.font + layout.wire_pitch * (index as f64 + 0.5);
            let corners = [
                Point::new(frame.right(), y),
                Point::new(x, y),
                Point::new(x, card.bottom()),
            ];
            let heart_width = (1.2 * sheet.font).min(1.5 * layout.wire_pitch);
            hearts.extend(controller::draw_wire(
                sheet,
                broker,
                &Course::through(&corners, TURN_RADIUS),
                heart_width,
            ));
        }
    }

    if let Some(card) = layout.controller {
        controller::draw_card(sheet, card);
    }
    draw_cuts(sheet, stack);
    hearts
}

/// Returns the broker's name, and below it what is wrong with the broker, or else the role of its replica. A high box has
/// space for both.
fn labels(sheet: &Sheet, stack: &Stack, shelf: &Shelf, look: &BrokerLook) -> Vec<Shape> {
    let partition = stack.row.partition;
    let change = sheet.run.projections().leader_change(partition.index);
    // The variants of a text are in order of preference. `fitting` takes the first that fits the width.
    let role = stack.replica(shelf.broker.id).map(|(replica, _)| {
        let (text, ink) = replica.role_text(&stack.row);
        let mut variants = vec![text.to_owned(), text.replace("out of sync", "behind")];
        if replica.role == Role::Leader && sheet.style.details.has(Detail::Epoch) {
            variants.insert(0, format!("leader, epoch {}", replica.view.leader_epoch));
        } else if replica.role == Role::Leader && change.is_some_and(|change| !partition.isr.contains(&change.from)) {
            // The leader counts as new until its predecessor is back in the ISR.
            variants.insert(0, "new leader".to_owned());
        }
        (variants, ink, replica.role)
    });

    let width = shelf.name.w - 2.0;
    let blank = |ink: Ink| sheet.text(shelf.name.x, 0.0, ink, "");
    let ink = look.ink.unwrap_or(Ink::Text);
    let fault = blank(ink).fitting(&look.faults, width);
    let has_third_line = shelf.name.h >= 4.2 * sheet.font;
    // A fault takes the line of the role unless there is space for both. A broker without a replica has no role.
    let role = match role {
        _ if fault.is_some() && !has_third_line => None,
        None => blank(Ink::Faint).fitting(&["no replica".to_owned()], width),
        // The fault already says that the broker is down. Only a place in the ELR would add something.
        Some((.., Role::Offline | Role::Absent)) if fault.is_some() && !partition.elr.contains(&shelf.broker.id) => {
            None
        }
        Some((variants, ink, _)) => blank(ink).fitting(&variants, width),
    };

    // The lines are centred vertically in the box.
    let lines = Vec::from_iter(
        [blank(ink).strong().fitting(&look.names, width), fault, role]
            .into_iter()
            .flatten(),
    );
    let pitch = (1.3 * sheet.font).min((shelf.name.h - 2.0) / lines.len().max(1) as f64);
    let first_y = shelf.name.centre().y - pitch * (lines.len() as f64 - 1.0) / 2.0;
    let placed = (0..).zip(lines).map(|(index, mut line)| {
        line.at.y += first_y + pitch * f64::from(index);
        Shape::Text(line)
    });
    placed.collect()
}

/// Draws a zigzag line between neighbouring brokers that a network cut separates.
fn draw_cuts(sheet: &mut Sheet, stack: &Stack) {
    let mut path = PathData::default();
    for pair in stack.layout.shelves.windows(2) {
        if is_cut(&sheet.shown.view, pair[0].broker.id.into(), pair[1].broker.id.into()) {
            let above = pair[0].frame;
            let amplitude = (0.12 * stack.layout.gap).max(2.0);
            let y = above.bottom() + amplitude + 2.0;
            // The corners are alternately above and below `y`.
            let corner = |tooth: u32| {
                (
                    above.x + TOOTH * f64::from(tooth),
                    y + [-amplitude, amplitude][tooth as usize % 2],
                )
            };
            path.add_lines(&Vec::from_iter((0..=(above.w / TOOTH) as u32).map(corner)));
        }
    }
    if !path.is_empty() {
        sheet.layer("cuts", vec![Ink::Bad.stroke(2.5).path(path)]);
    }
}
