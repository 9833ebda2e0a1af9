//! The lines of the stack: the producer's ribbon to the leader, the followers' fetches, and the line to the consumer.

use super::{Stack, buffer};
use crate::drawing::{CaptionStyle, ReaderLine, Sheet};
use crate::process::ProcessStatus;
use crate::views::brokers::traffic::{self, TrafficRoute};
use partitura_draw::symbols::no_entry_symbol;
use partitura_draw::{Course, Ink, PathData, Point, Rect, around, path_along};
use partitura_engine::base::{BrokerId, NodeId};
use partitura_engine::observe::FlightKind;
use partitura_lesson::Detail;
use partitura_run::derived::projections::traffic::NamedRecord;

const TURN_RADIUS: f64 = 10.0;
/// The width of the producer's ribbon, as a share of the gap in which it runs, and its limits.
const RIBBON_SHARE: f64 = 0.26;
const MIN_RIBBON: f64 = 3.5;
const MAX_RIBBON: f64 = 9.0;
const CARD_HEIGHT_EMS: f64 = 4.8;

/// Returns the free slot at the end of a replica's log.
fn slot(stack: &Stack, broker: BrokerId) -> Option<Rect> {
    let (replica, strip) = stack.replica(broker)?;
    Some(replica.next_slot(strip))
}

/// Returns the bounds of the consumer's card. It stays in the middle when the leader changes.
pub(super) fn card(sheet: &Sheet, stack: &Stack) -> Rect {
    let column = stack.layout.card;
    let h = (CARD_HEIGHT_EMS * sheet.font).min(column.h);
    Rect {
        y: column.centre().y + (stack.layout.gap - h) / 2.0,
        h,
        ..column
    }
}

/// Draws the lines of the stack: the producers' ribbon to the leader, the followers' fetches, and the line to the
/// consumer's `card`. Returns them as the routes on which records travel.
pub(super) fn draw(sheet: &mut Sheet, stack: &Stack, card: Rect) -> Vec<TrafficRoute> {
    let layout = &stack.layout;
    // While the partition has no leader, the crown stays with the last one.
    let shown_leader = stack.crowned(sheet);
    let addressed = addressed_leader(sheet, stack, shown_leader);
    let ribbon_to = |broker: BrokerId| {
        let y = layout.ribbon_y(stack.shelf(broker)?);
        Some(layout.producers.ribbon(layout.trunk_x, y, slot(stack, broker)?))
    };
    let to_leader = addressed.and_then(ribbon_to);

    let reader = reader_line(stack, shown_leader, card);
    // The closure returns the line along which each kind of traffic travels: writes, replication, and else the reads of
    // the consumer that owns the partition.
    let routes = traffic::routes(sheet, &stack.row, &|kind, leader, to| match (kind, to) {
        // No record goes to a leader that the producer does not know of.
        (FlightKind::Produce, _) if to == leader.into() && addressed != shown_leader => None,
        (FlightKind::Produce, _) if to == leader.into() => to_leader.clone(),
        (FlightKind::Produce, NodeId::Broker(id)) => ribbon_to(BrokerId(id)),
        (_, NodeId::Broker(id)) => fetch_line(stack, leader, BrokerId(id)),
        _ if stack.owner.is_some() => reader.as_ref().map(|line| line.courses.clone()),
        _ => None,
    });

    // Draw the ribbon to the addressed leader, then the other routes, and then the line to the consumer.
    let width = (RIBBON_SHARE * layout.gap).clamp(MIN_RIBBON, MAX_RIBBON);
    let ribbon = |courses: &[Course]| Ink::Edge.stroke(width).flat().faded(0.5).path(path_along(courses));
    let mut shapes = Vec::from_iter(to_leader.as_deref().map(ribbon));
    if let Some(courses) = &to_leader {
        buffer::pour(sheet, stack, courses);
    }
    let mut arrows = PathData::default();
    if let Some(free_slot) = addressed.and_then(|leader| slot(stack, leader)) {
        sheet.add_arrowhead(&mut arrows, free_slot);
    }
    for route in &routes {
        match route.kind {
            // A deposed leader that still takes writes gets a ribbon, too.
            FlightKind::Produce if addressed.map(NodeId::from) != Some(route.to) => shapes.push(ribbon(&route.courses)),
            FlightKind::Replicate => _ = draw_fetch(sheet, stack, route),
            _ => {}
        }
    }
    shapes.extend(reader.map(|line| {
        if stack.owner.is_some() {
            line.live(0.6 * width)
        } else {
            line.idle(Ink::Edge)
        }
    }));
    sheet.layer(format!("ways-P{}", stack.row.partition.index), shapes);
    sheet.front.push(Ink::Edge.fill().path(arrows));
    draw_barrier(sheet, stack, addressed);
    draw_unstored(sheet, stack);
    routes
}

/// Returns the broker that the producers send to: the `leader` once one of them knows it, and until then the one in their
/// metadata.
fn addressed_leader(sheet: &Sheet, stack: &Stack, leader: Option<BrokerId>) -> Option<BrokerId> {
    let producers = sheet.focus.setup().producers_of(sheet.focus.topic);
    let known = producers.filter_map(|number| sheet.focus.producer(number)?.known_leader(stack.row.partition.index));
    let known = known.filter(|broker| stack.replica(*broker).is_some());
    known.max_by_key(|broker| Some(*broker) == leader).or(leader)
}

/// Returns the line from the leader's cursor to the consumer.
fn reader_line(stack: &Stack, leader: Option<BrokerId>, card: Rect) -> Option<ReaderLine> {
    let shelf = stack.shelf(leader?)?;
    let (_, strip) = stack.replica(leader?)?;
    // The line runs through the gap below the leader, and leaves room at the right for its turn to the `card`.
    let y = shelf.frame.bottom() + 0.45 * stack.layout.gap;
    let lane = Rect {
        w: shelf.frame.right() - TURN_RADIUS - strip.rect.x,
        ..strip.rect
    };
    Some(ReaderLine::new(
        lane,
        strip.border(stack.cursor?.0),
        y,
        Some(Point::new(card.x, card.centre().y)),
    ))
}

/// Returns the line on which records come from the end of the leader's log to the end of a follower's.
fn fetch_line(stack: &Stack, leader: BrokerId, follower: BrokerId) -> Option<Vec<Course>> {
    let [from, to] =
        [slot(stack, leader)?, slot(stack, follower)?].map(|slot| Point::new(slot.right(), slot.centre().y));
    let x = stack.layout.fetch_x;
    Some(Course::through(
        &[from, Point::new(x, from.y), Point::new(x, to.y), to],
        TURN_RADIUS,
    ))
}

/// Draws a follower's fetch as an arrow to the leader, because it is the follower that asks. One that does not run has
/// none.
fn draw_fetch(sheet: &mut Sheet, stack: &Stack, route: &TrafficRoute) -> Option<()> {
    let shelf = stack
        .layout
        .shelves
        .iter()
        .find(|shelf| route.to == shelf.broker.id.into())?;
    if !ProcessStatus::from(shelf.broker.process).runs() {
        return None;
    }

    let first = route.courses.first()?;
    let mut path = path_along(&route.courses);
    // A caption is known by its layer. In a shared one, the label of one follower would be taken for that of the other.
    let id = format!("fetch-P{}-B{}", stack.row.partition.index, shelf.broker.id.0);
    // A blocked route has no `passed_us`. Nor has the route to an empty replica, but that one is not blocked.
    let log_end = || stack.replica(shelf.broker.id).map(|(replica, _)| replica.view.log_end);
    let is_blocked = route.passed_us.is_none() && log_end()? > 0;
    if is_blocked {
        sheet.layer(id, vec![Ink::Edge.stroke(1.2).dashed().path(path)]);
        return Some(());
    }

    // The route follows the records, so it begins at the leader. The arrow points left, at that beginning.
    let tip = first.at(0.0);
    path.add_arrow(Point::new(tip.x + 1.0, tip.y), tip, 0.4 * sheet.font);
    let is_below_leader = tip.y < shelf.frame.y;
    let label_y = if is_below_leader {
        shelf.frame.y - stack.layout.gap / 2.0
    } else {
        shelf.frame.bottom() + stack.layout.gap / 2.0
    };
    let label = sheet.text(stack.layout.fetch_x, label_y, Ink::Soft, "fetch").middle();
    sheet.layer(id, vec![Ink::Soft.stroke(0.13 * sheet.font).path(path)]);
    // A step about heartbeats does not need the word, which would blink as a followed record passes it.
    if !sheet.style.details.is_chosen(Detail::Heartbeats) {
        sheet.caption(CaptionStyle::Patched, [label]);
    }
    Some(())
}

/// Draws the first highlighted record that is not stored yet and has not left the producers, where their ribbon begins.
fn draw_unstored(sheet: &mut Sheet, stack: &Stack) -> Option<()> {
    let is_waiting = |record: &&NamedRecord| {
        // A record with a leg is drawn on its way instead.
        let has_left = sheet.legs().iter().any(|leg| leg.record == record.id);
        record.partition == stack.row.partition.index
            && record.offset.is_none()
            && sheet.is_named(record.id)
            && !has_left
    };
    let record = sheet.run.projections().traffic.named.all().iter().find(is_waiting)?;
    let side = traffic::followed_side(sheet);
    let centre = Point::new(
        stack.layout.trunk_x.max(side / 2.0 + 3.0),
        stack.layout.producers.rect.bottom() + side / 2.0,
    );
    let (instance, shows_key) = (0, false);
    sheet.record_once(sheet.keyed_tile(record.id, instance, around(centre, side, side), shows_key));
    Some(())
}

/// Blocks the ribbon with a no-entry sign while records wait, and the broker that it leads to takes no writes at all.
fn draw_barrier(sheet: &mut Sheet, stack: &Stack, leader: Option<BrokerId>) -> Option<()> {
    let row = &stack.row;
    row.blocking_symptom(sheet)?;
    let shelf = stack.shelf(leader?)?;
    let status = ProcessStatus::from_broker(shelf.broker, &sheet.shown.view);
    if !status.runs() || status == ProcessStatus::CutOff || row.partition.unavailable_since_us.is_some() {
        let centre = Point::new(slot(stack, leader?)?.centre().x, stack.layout.ribbon_y(shelf));
        let radius = (0.3 * stack.layout.gap).clamp(4.0, 11.0);
        sheet.layer(
            format!("barrier-B{}", shelf.broker.id.0),
            no_entry_symbol(centre, radius).to_vec(),
        );
        sheet.keep_clear(around(centre, 2.0 * radius, 2.0 * radius));
    }
    Some(())
}
