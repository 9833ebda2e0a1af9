//! The active controller, the wires on which it hears from the brokers, and the other controllers.

use super::descriptions;
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::sessions::Session;
use crate::target::Target;
use partitura_draw::symbols::{self, Badge};
use partitura_draw::{Course, Ink, Point, Rect, Route, Shape, id_of, path_along, text_at};
use partitura_engine::observe::BrokerView;
use partitura_run::derived::milestone::MilestoneStep;
use std::rc::Rc;

const WIRE_OPACITY: f64 = 0.6;
/// How far a lost heartbeat travels, as a share of its wire.
const LOST_HEARTBEAT_REACH: f64 = 0.4;
/// The height of a card, in multiples of the font size, from which it has a second line.
const TWO_LINES_EMS: f64 = 2.7;
const BADGE_GAP: f64 = 4.0;

/// Draws the wire from a broker to the controller, and returns the latest heartbeat on it, `width` pixels wide. Its
/// real latency of milliseconds is too short to see, so it is drawn in flight until the next one is due.
pub(super) fn draw_wire(sheet: &mut Sheet, broker: &BrokerView, courses: &[Course], width: f64) -> Option<Shape> {
    let wire = Rc::new(Route::along(courses));
    let session = Session::of(broker, &sheet.shown.view, sheet.focus);
    let mut shapes = Vec::new();
    if session.is_heard {
        shapes.push(Ink::Ok.stroke(2.0).faded(WIRE_OPACITY).path(path_along(courses)));
    } else {
        shapes.push(Ink::Bad.stroke(2.0).dashed().path(path_along(courses)));
        shapes.extend(symbols::cross_symbol(
            wire.at(0.5 * wire.length()),
            0.5 * width,
            Ink::Bad,
        ));
    }
    sheet.layer(format!("wire-{}", broker.id.0), shapes);

    // The newest heartbeat is first.
    let sent_us = *broker.heartbeats_us.first()?;
    // The heartbeat has arrived if the controller last heard from the broker after it was sent.
    let has_arrived = session.silence_us.is_some_and(|silence| sent_us + silence <= sheet.now);
    // The share of the wire that the heartbeat travels. A lost one disappears on the way.
    let reach = if session.is_heard || has_arrived {
        1.0
    } else {
        LOST_HEARTBEAT_REACH
    };
    let interval_us = sheet.focus.setup().broker.heartbeat_interval_us;
    let progress = sheet.now.checked_sub(sent_us)? as f64 / interval_us.max(1) as f64;

    // The heartbeat stops short of the controller, so that it does not cover its label.
    let distance = progress * (wire.length() - 0.5 * width).max(0.0);
    let heart = |centre| vec![symbols::heart(centre, width)];
    (progress < reach).then(|| Route::traveller(&wire, id_of((broker.id, sent_us)), distance, &heart))
}

/// Draws the card of the active controller.
pub(super) fn draw_card(sheet: &mut Sheet, rect: Rect) {
    let view = &sheet.shown.view;
    let active = view
        .controllers
        .iter()
        .find(|one| Some(one.number) == view.active_controller);
    let has_majority = sheet.focus.controllers_have_majority();
    let (layer_id, [full_name, short_name], ink, subtitle) = match active {
        None => (
            "quorum-lost",
            ["No active controller", "No controller"],
            Ink::Bad,
            "no new leaders".to_owned(),
        ),
        Some(_) if !has_majority => (
            "quorum-lost",
            ["Controller without a majority", "No majority"],
            Ink::Bad,
            "no new leaders".to_owned(),
        ),
        Some(active) => {
            let subtitle = match (active.with_broker, view.controllers.len()) {
                (Some(broker), _) if !sheet.style.is_simplified => {
                    format!("runs on broker {}", view.broker_ids.of(broker))
                }
                (None, count @ 2..) if !sheet.style.is_simplified => format!("number {} of {count}", active.number),
                _ => "picks the leaders".to_owned(),
            };
            ("active-controller", ["Controller"; 2], Ink::Text, subtitle)
        }
    };

    // On a phone, the card has space for about ten letters.
    let shortest = match (has_majority, active) {
        (false, _) => "No quorum",
        (true, None) => "Election",
        (true, Some(_)) => "Controller",
    };

    let line = |offset_ems: f64, ink: Ink, text: &str| {
        sheet
            .text(rect.centre().x, rect.centre().y + offset_ems * sheet.font, ink, text)
            .middle()
    };
    let subtitle = line(0.65, Ink::Soft, &subtitle);
    let has_subtitle = rect.h >= TWO_LINES_EMS * sheet.font && subtitle.width() <= rect.w;
    let name_offset_ems = if has_subtitle { -0.65 } else { 0.0 };
    let [name, short, shortest] =
        [full_name, short_name, shortest].map(|name| line(name_offset_ems, ink, name).strong());

    // The card is drawn as down while no leaders can be elected, and has the colour of the crown while it elects one.
    let elects = sheet
        .run
        .hold()
        .is_some_and(|hold| hold.step == MilestoneStep::LeaderElected);
    let mut shapes = symbols::card(rect, active.is_none() || !has_majority, elects.then_some(Ink::Crown));
    // Use the longest name that fits.
    shapes.push(Shape::Text(name.or(short.or(shortest, rect.w), rect.w)));
    if has_subtitle {
        shapes.push(Shape::Text(subtitle));
    }
    sheet.layer(layer_id, shapes);
    sheet.keep_clear(rect);
}

/// Says that the quorum is lost, in a picture without the controller's card.
pub(super) fn draw_lost_quorum(sheet: &mut Sheet, left: Point, width: f64) {
    let view = &sheet.shown.view;
    if view.active_controller.is_none() && !view.controllers.is_empty() {
        let label = |text| text_at(left.x, left.y, sheet.badge_font(), text).ink(Ink::Bad).strong();
        let label = label("no active controller: no new leaders").or(label("no active controller"), width);
        sheet.layer("quorum-lost", vec![Shape::Text(label)]);
    }
}

/// Draws badges for the controllers that have a process of their own, leftwards from `right`. They spell out their name
/// if that fits into `width`.
pub(super) fn draw_dedicated(sheet: &mut Sheet, right: Point, width: f64) {
    let view = &sheet.shown.view;
    // Reversed, because the badges are placed from right to left.
    let dedicated = || {
        view.controllers
            .iter()
            .rev()
            .filter(|voter| voter.with_broker.is_none())
    };
    let long_width = sheet.badge("controller 1", Ink::Soft).width() + BADGE_GAP;
    let prefix = if long_width * dedicated().count() as f64 <= width {
        "controller "
    } else {
        "K"
    };

    let mut shapes = Vec::new();
    let mut position = right;
    for controller in dedicated() {
        let number = controller.number;
        let badge = match ProcessStatus::from(controller.process).runs() {
            true => Badge {
                is_filled: view.active_controller == Some(number),
                ..sheet.badge(format!("{prefix}{number}"), Ink::Soft)
            },
            false => sheet.badge(format!("✕{number}"), Ink::Bad),
        };
        position.x -= badge.width() + BADGE_GAP;
        shapes.extend(badge.shapes(position));

        let description = descriptions::of_controller(view, number);
        let click = Click::on(Target::Controller(number));
        sheet.hotspot(
            format!("controller-{number}"),
            badge.frame(position).inset(-1.0),
            description,
            click,
        );
    }
    sheet.layer("seats", shapes);
}
