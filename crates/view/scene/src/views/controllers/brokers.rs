//! Draws the brokers, each with its session, the metadata that it has fetched, and its replica of the partition.

use super::layout::{ControllersLayout, strip};
use super::log::{MetadataLog, ReplicaLog};
use super::quorum::log_strip;
use crate::drawing::{Click, LogPicture, Sheet, StripContent};
use crate::process::ProcessStatus;
use crate::sessions::Session;
use crate::target::Target;
use partitura_draw::symbols::{CrownState, card, cross_symbol, crown};
use partitura_draw::{Course, Ink, Point, Rect, Shape, symbols, text_at};
use partitura_engine::observe::{BrokerView, ClusterView, PartitionView};
use partitura_format::counted;

/// The offset added to a broker's id to get its animation id, which keeps it apart from the controllers' ids.
const FIRST_PART: u32 = 100;

/// Draws a card for each broker that fits, with its wire to the active controller, and then the `partition`'s replicas.
pub(super) fn draw<'r>(
    sheet: &mut Sheet<'r>,
    view: &ClusterView,
    partition: &PartitionView,
    layout: &ControllersLayout,
    log: &mut MetadataLog<'r>,
) {
    let active = view.active_controller.and_then(|number| layout.controller(number));
    let placed = view
        .brokers
        .iter()
        .filter_map(|broker| Some((broker, layout.broker(broker.id)?)));
    for (broker, rect) in placed {
        let status = ProcessStatus::from_broker(broker, view);
        let id = broker.id;
        // A broker's metadata image has the committed entries that it has applied, so none of them is hollow.
        let fetched = sheet.focus.broker_of(id).map_or(0, |own| own.image().offset);
        // `strip` cuts a band from the card, between two fractions of its height. The header is at the top, and the
        // metadata log below it.
        let replica_log = ReplicaLog {
            // The id of this log in animations. `FIRST_PART` keeps it apart from those of the controllers.
            part: FIRST_PART + u32::from(id.0),
            rect: strip(rect, 0.36, 0.57),
            entries: &log.entries[..log.entries.len().min(fetched as usize)],
            committed: fetched,
            source: active.map(log_strip),
            runs: status.runs(),
        };

        let session = Session::of(broker, view, sheet.focus);
        let mut shapes = wire(view, session.is_heard, rect, layout);
        shapes.extend(card(rect, !status.runs(), None));
        shapes.extend(head(sheet, view, broker, session, strip(rect, 0.04, 0.32)));
        shapes.extend(log.shapes(sheet, &replica_log));
        sheet.layer(format!("broker-{}", id.0), shapes);

        let name = view.broker_ids.of(id);
        let state = status.broker_text(broker);
        let role = if partition.leader == Some(id) {
            "leads"
        } else if partition.isr.contains(&id) {
            "is in the ISR of"
        } else {
            "is not in the ISR of"
        };
        let description = format!("Broker {name}: {state}. It {role} P{}.", partition.index);
        sheet.say(description.clone());
        sheet.target(Target::Broker(id), rect);
        sheet
            .hotspot(
                format!("broker-{}", id.0),
                rect,
                description,
                Click::on(Target::Broker(id)),
            )
            .value = Some(fetched);
    }

    replicas(sheet, partition, layout);
    leader(sheet, view, partition, layout);
    let left_out = view.brokers.len() - layout.brokers.len();
    if left_out > 0 {
        sheet.say(format!("Not drawn: {}.", counted(left_out as u64, "broker")));
    }
}

fn replica_bounds(card: Rect) -> Rect {
    strip(card, 0.65, 0.94)
}

/// Returns the line from the active controller to the broker's card `rect`. It is crossed out unless `is_heard`, that
/// is, the controller gets the broker's heartbeats. With no active controller, the line starts at the quorum's frame.
fn wire(view: &ClusterView, is_heard: bool, rect: Rect, layout: &ControllersLayout) -> Vec<Shape> {
    let end = Point::new(rect.centre().x, rect.y - 2.0);
    let active = view.active_controller.and_then(|number| layout.controller(number));
    let start = active.map_or(Point::new(end.x, layout.quorum.bottom()), |card| {
        // The wires fan out: each starts on the side of the controller's card that faces its broker.
        let offset_share = (end.x - layout.quorum.centre().x) / layout.quorum.w;
        Point::new(card.centre().x + offset_share * card.w * 0.6, card.bottom())
    });
    let course = Course::Vertical(start, end);
    if is_heard {
        let mut path = course.path();
        path.add_arrow(course.at(0.97), end, 7.0);
        return vec![Ink::Ok.stroke(2.0).path(path)];
    }
    let cross = cross_symbol(course.at(0.5), ((end.y - start.y) * 0.2).clamp(5.0, 9.0), Ink::Bad);
    [Ink::Edge.stroke(1.5).dashed().path(course.path())]
        .into_iter()
        .chain(cross)
        .collect()
}

/// Returns the header of a broker's card: the session ring, the name and the state.
fn head(sheet: &Sheet, view: &ClusterView, broker: &BrokerView, session: Session, bounds: Rect) -> Vec<Shape> {
    // The ring is on the left. The name is to its right, with the state on a second line if there is room.
    let radius = (bounds.h * 0.38).min(bounds.w * 0.13);
    let centre = Point::new(bounds.x + radius * 1.2, bounds.centre().y);
    let countdown = None;
    let mut shapes = symbols::session(centre, 1.15 * radius, session.left, session.state, countdown);

    let status = ProcessStatus::from_broker(broker, view);
    let id = view.broker_ids.of(broker.id);
    let left = centre.x + radius * 1.2 + 4.0;
    let font = sheet.font.min(bounds.h * 0.45).max(sheet.min_font);
    let has_second_line = bounds.h >= 22.0 && bounds.right() - left >= 4.0 * font;
    let state = if has_second_line { status.notice() } else { None };
    let line = |offset_ems: f64, text: String| text_at(left, centre.y + offset_ems * font, font, text);
    let name_offset_ems = if state.is_some() { -0.55 } else { 0.0 };
    let width = bounds.right() - left;
    let name = line(name_offset_ems, format!("Broker {id}")).strong();
    // `or` falls back to the shorter label if the first is wider than `width`.
    shapes.push(Ink::Text.text(name.or(line(name_offset_ems, format!("B{id}")).strong(), width)));
    let state = state.map(|notice| line(0.55, status.broker_text(broker)).or(line(0.55, notice), width));
    shapes.extend(state.map(|label| if status.runs() { Ink::Warn } else { Ink::Bad }.text(label)));
    shapes
}

/// Returns the centre and the width of the crown in a replica's cell.
fn crown_position(cell: Rect) -> (Point, f64) {
    let width = (cell.h * 0.75).min(cell.w * 0.25);
    (Point::new(cell.x + width * 0.7, cell.centre().y), width)
}

/// Draws the log of each broker that has a replica of the partition. A replica that is in sync is green. Returns `None`
/// if the topic does not exist.
fn replicas(sheet: &mut Sheet, partition: &PartitionView, layout: &ControllersLayout) -> Option<()> {
    let world = sheet.focus.world();
    let id = sheet.focus.topic_id()?.partition_at(partition.index);
    let replicas = layout.brokers.iter();
    let replicas = Vec::from_iter(
        replicas.filter_map(|&(broker, card)| Some((broker, card, world.replica_at(broker, id)?.log()))),
    );
    let logs = Vec::from_iter(replicas.iter().map(|(.., log)| *log));
    let content = StripContent::aligned(&logs, partition.sent_per_s.into());

    for (broker, card, log) in replicas {
        let cell = replica_bounds(card);
        let (_, crown_width) = crown_position(cell);
        // Leave room on the left for the leader's crown.
        let indent = 1.5 * crown_width;
        let bounds = Rect::new(cell.x + indent, cell.y, cell.w - indent - 2.0, cell.h);
        let shows_keys = false;
        let cell_width = sheet.cell_width(bounds, content.offsets.end, shows_keys);
        let strip = sheet.strip("replicas", bounds, cell_width, &content);
        sheet.log(&LogPicture {
            instance: broker.0.into(),
            // `symptom` tints the strip.
            symptom: partition.isr.contains(&broker).then_some(Ink::Ok),
            shows_keys,
            ..LogPicture::new(&format!("replica-{}", broker.0), log, &strip)
        });
    }
    Some(())
}

/// Draws the crown on the partition's leader, if its broker has a card.
fn leader(sheet: &mut Sheet, view: &ClusterView, partition: &PartitionView, layout: &ControllersLayout) {
    let leader = view.brokers.iter().find(|broker| Some(broker.id) == partition.leader);
    let Some((leader, rect)) = leader.and_then(|broker| Some((broker, layout.broker(broker.id)?))) else {
        return;
    };
    let (centre, width) = crown_position(replica_bounds(rect));
    let state = if ProcessStatus::from(leader.process).runs() {
        CrownState::Active
    } else {
        CrownState::Unresponsive
    };
    sheet.layer("leader", vec![crown(centre, width, state)]);
    sheet.target(Target::Partition(partition.index), replica_bounds(rect));
}
