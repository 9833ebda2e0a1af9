//! Draws the controller quorum: which controller is active, which follow, and which request votes.

use super::layout::{ControllersLayout, strip};
use super::log::{MetadataLog, ReplicaLog};
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::sessions::is_cut;
use crate::target::Target;
use partitura_draw::symbols::{CrownState, card, cross_symbol, crown};
use partitura_draw::{Course, Ink, PathData, Point, Rect, Shape, around, text_at};
use partitura_engine::base::NodeId;
use partitura_engine::observe::{ClusterView, ControllerView};
use partitura_engine::wire::QuorumRole;

pub(super) fn log_strip(card: Rect) -> Rect {
    strip(card, 0.58, 0.93)
}

fn runs(controller: &ControllerView) -> bool {
    ProcessStatus::from(controller.process).runs()
}

fn asks_for_votes(controller: &ControllerView) -> bool {
    runs(controller) && matches!(controller.role, QuorumRole::Prospective | QuorumRole::Candidate)
}

/// Draws the quorum: its frame, the arrows between the controllers, and a card with the metadata log of each.
pub(super) fn draw<'r>(
    sheet: &mut Sheet<'r>,
    view: &ClusterView,
    layout: &ControllersLayout,
    log: &mut MetadataLog<'r>,
) {
    frame(sheet, view, layout.quorum);
    let pairs = view
        .controllers
        .iter()
        .flat_map(|from| view.controllers.iter().map(move |to| (from, to)));
    let links = pairs.flat_map(|(from, to)| link(view, layout, from, to));
    sheet.layer("links", links.collect());

    let active = view.active_controller.and_then(|number| layout.controller(number));
    let controllers = view.controllers.iter().zip(sheet.focus.world().controllers());
    for ((controller_view, controller), &rect) in controllers.zip(&layout.controllers) {
        let replica_log = ReplicaLog {
            part: controller_view.number.into(),
            rect: log_strip(rect),
            entries: controller.metadata_log(),
            // A controller that has stopped or just restarted does not know its high watermark. Its whole log is then
            // drawn as committed.
            committed: if controller_view.high_watermark > 0 {
                controller_view.high_watermark
            } else {
                controller_view.log_end
            },
            // A follower fetches its entries from the log of the active controller.
            source: active.filter(|active| *active != rect).map(log_strip),
            runs: runs(controller_view),
        };
        let mut shapes = head(sheet, view, controller_view, rect);
        shapes.extend(log.shapes(sheet, &replica_log));
        sheet.layer(format!("controller-{}", controller_view.number), shapes);
    }
    crowns(sheet, view, layout, log);
}

/// Draws the quorum's frame: green while a controller is active, and red while no majority is running.
fn frame(sheet: &mut Sheet, view: &ClusterView, rect: Rect) {
    let running = view.controllers.iter().filter(|one| runs(one)).count();
    let total = view.controllers.len();
    let (ink, state) = match view.active_controller {
        Some(number) => (Ink::Ok, format!("Controller {number} is active")),
        None if 2 * running > total => (Ink::Warn, "No controller is active".to_owned()),
        None => (Ink::Bad, "That is no majority, so no controller is active".to_owned()),
    };
    let edge = ink.stroke(2.0).dashed_if(ink != Ink::Ok);
    sheet.layer(
        "quorum",
        vec![ink.fill().faded(0.1).rect(rect, 14.0), edge.rect(rect, 14.0)],
    );
    let description = format!("{running} of {total} controllers run. {state}.");
    sheet.part("quorum", rect, description, Click::NOTHING);
}

/// Returns the arrow from the controller `from` to `to`: solid if `from` is active and `to` follows it, and dashed with
/// a ballot if `from` asks for votes. Empty otherwise.
fn link(view: &ClusterView, layout: &ControllersLayout, from: &ControllerView, to: &ControllerView) -> Vec<Shape> {
    let [sender, receiver] = [from, to].map(|one| NodeId::Controller(one.number));
    let is_reached = runs(to) && !is_cut(view, sender, receiver);
    let is_leading = view.active_controller == Some(from.number) && to.role == QuorumRole::Follower && is_reached;
    if sender == receiver || !(is_leading || asks_for_votes(from)) {
        return Vec::new();
    }
    let Some((start, end)) = layout.controller(from.number).zip(layout.controller(to.number)) else {
        return Vec::new();
    };

    // The arc between neighbours is short and low. One that skips a controller passes above it.
    let direction = (end.x - start.x).signum();
    let is_far = from.number.abs_diff(to.number) > 1;
    let inwards = direction * start.w * if is_far { 0.0 } else { 0.2 };
    let rise = (start.y - layout.quorum.y) * if is_far { 0.85 } else { 0.5 };
    let [start, end] =
        [(start, inwards), (end, -inwards)].map(|(card, shift)| Point::new(card.centre().x + shift, card.y - 3.0));
    let course = Course::Arc(start, end, rise);

    let mut arrow = PathData::default();
    arrow.add_arrow(course.at(0.95), end, 8.0);
    let paint = if is_leading {
        Ink::Ok.stroke(2.5)
    } else {
        Ink::Warn.stroke(2.0)
    };
    let mut shapes = vec![paint.dashed_if(!is_leading).path(course.path()), paint.path(arrow)];
    let symbol_size = (rise * 0.7).clamp(12.0, 20.0);
    if !is_leading {
        shapes.extend(ballot(course.at(0.3), symbol_size));
    }
    if !is_reached {
        shapes.extend(cross_symbol(course.at(0.8), symbol_size * 0.45, Ink::Bad));
    }
    shapes
}

/// A slip of paper with a tick.
fn ballot(centre: Point, size: f64) -> [Shape; 2] {
    let at = |x: f64, y: f64| (centre.x + x * size, centre.y + y * size);
    let tick = PathData::lines(&[at(-0.25, 0.0), at(-0.05, 0.2), at(0.27, -0.22)]);
    let slip = around(centre, size, size);
    [
        Ink::Paper.fill().edged(Ink::Warn, 1.5).rect(slip, 2.0),
        Ink::Warn.stroke(2.0).path(tick),
    ]
}

/// Returns the centre and the width of the crown in a controller's card.
fn crown_position(card: Rect) -> (Point, f64) {
    let bounds = strip(card, 0.08, 0.5);
    let width = (bounds.h * 1.05).min(bounds.w * 0.24);
    (Point::new(bounds.x + width / 2.0, bounds.centre().y), width)
}

/// Returns a controller's card with its name and its role, and makes the card clickable.
fn head(sheet: &mut Sheet, view: &ClusterView, controller: &ControllerView, rect: Rect) -> Vec<Shape> {
    let status = ProcessStatus::from(controller.process);
    let number = controller.number;
    let (role, ink) = if !status.runs() {
        (status.label(), Ink::Bad)
    } else if view.active_controller == Some(number) {
        ("active".to_owned(), Ink::Ok)
    } else if asks_for_votes(controller) {
        ("asks for votes".to_owned(), Ink::Warn)
    } else if view.active_controller.is_some() {
        ("follows".to_owned(), Ink::Soft)
    } else {
        ("waits".to_owned(), Ink::Warn)
    };

    let (centre, crown_width) = crown_position(rect);
    let left = centre.x + crown_width * 0.65;
    // The corner has the cross of a controller that is down.
    let width = rect.right() - 9.0 - left;
    let font = sheet.font.min(rect.h * 0.2).max(sheet.min_font);
    // A low card has no line for the role. The crown and the quorum's frame then show it.
    let has_role = rect.h >= 4.0 * font;
    let line = |offset_ems: f64, text: &str| text_at(left, centre.y + offset_ems * font, font, text);
    let name = line(if has_role { -0.55 } else { 0.0 }, &format!("Controller {number}")).strong();
    let name = name.clone().or(name.text(format!("Ctrl {number}")), width);
    // The last word of the role replaces it if the whole does not fit, as the short name does above.
    let short_role = match status.runs() {
        true => role.rsplit(' ').next().unwrap_or_default(),
        false => "off",
    };

    let mut shapes = card(rect, !status.runs(), None);
    shapes.push(Ink::Text.text(name));
    if has_role {
        shapes.push(ink.text(line(0.55, &role).or(line(0.55, short_role), width)));
    }

    let description = format!(
        "Controller {number}: {role}. Its metadata log has {} entries.",
        controller.log_end
    );
    sheet.say(description.clone());
    let hotspot = sheet.hotspot(
        format!("controller-{number}"),
        rect,
        description,
        Click::on(Target::Controller(number)),
    );
    hotspot.value = Some(controller.log_end);
    shapes
}

/// Draws the crown on the winner of the latest election, and a hollow crown on the previous leader if it is still down.
fn crowns(sheet: &mut Sheet, view: &ClusterView, layout: &ControllersLayout, log: &MetadataLog) {
    // `leaders` lists the elected controllers, the most recent first.
    let Some(latest_leader) = view.active_controller.or(log.leaders().next()) else {
        return;
    };
    let is_down = |number: &u8| view.controllers.iter().any(|one| one.number == *number && !runs(one));
    let former = log.leaders().find(|number| *number != latest_leader).filter(is_down);
    let position_of = |number| layout.controller(number).map(crown_position);
    let mut shapes = Vec::from_iter(
        former
            .and_then(position_of)
            .map(|(centre, width)| crown(centre, width, CrownState::Former)),
    );
    if let Some((centre, width)) = position_of(latest_leader) {
        let state = if view.active_controller.is_some() {
            CrownState::Active
        } else {
            CrownState::Unresponsive
        };
        shapes.push(crown(centre, width, state));
    }
    sheet.layer("crowns", shapes);
}
