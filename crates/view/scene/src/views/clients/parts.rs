//! The drawing helpers that the three pictures of the view *Clients* share.

use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::target::Target;
use partitura_draw::symbols::{self, Stack};
use partitura_draw::{Colour, Course, Ink, Point, Rect, Route, around, text_at};
use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::sim::Focus;
use partitura_format::bytes_down;
use partitura_run::derived::projections::clients::Transfers;
use std::rc::Rc;

/// The time on the screen that a transfer's symbol takes to travel along its band.
const TRAVEL_MS: f64 = 900.0;

/// The colour of a producer's topic.
pub(super) fn topic_ink(sheet: &Sheet, producer: NodeId) -> Ink {
    let topic = sheet.focus.topic_of(producer);
    topic.map_or(Ink::Edge, |topic| Ink::Key(Colour::from_rank(topic.0 + 1)))
}

/// Returns a node's display name, such as `Broker 2`, `Producer 1` or `Consumer 3`.
pub(super) fn name(sheet: &Sheet, node: NodeId) -> String {
    match node {
        NodeId::Broker(number) => format!("Broker {}", sheet.focus.setup().broker_ids.of(BrokerId(number))),
        NodeId::Producer(number) => format!("Producer {number}"),
        _ => format!("Consumer {}", node.number()),
    }
}

/// The topic of a producer, or the group of a consumer.
pub(super) fn purpose(sheet: &Sheet, node: NodeId) -> String {
    let topic = || Some(sheet.focus.setup().topics[sheet.focus.topic_of(node)?].name.clone());
    let group = sheet.focus.group_of(node).map(ToString::to_string);
    group.or_else(topic).unwrap_or_default()
}

/// A text that is centred on a point, and cut to a width.
pub(super) fn text(sheet: &mut Sheet, ink: Ink, centre: Point, width: f64, text: impl Into<String>) {
    let label = text_at(centre.x, centre.y, sheet.font, text).middle().fit(width);
    sheet.front.push(ink.text(label));
}

/// Draws a name in bold, centred on a point and cut to a width.
pub(super) fn title(sheet: &mut Sheet, centre: Point, width: f64, text: impl Into<String>) {
    let label = text_at(centre.x, centre.y, sheet.font + 1.0, text).middle().strong();
    sheet.front.push(Ink::Text.text(label.fit(width)));
}

/// Draws a client's symbol with its name, or with its number if the name does not fit. A broker gets only its name.
pub(super) fn name_with_symbol(sheet: &mut Sheet, centre: Point, width: f64, node: NodeId) {
    if matches!(node, NodeId::Broker(_)) {
        return title(sheet, centre, width, name(sheet, node));
    }
    let radius = 0.62 * sheet.font;
    let label = |text: String| text_at(0.0, centre.y, sheet.font + 1.0, text).strong();
    let label = label(name(sheet, node)).or(label(node.number().to_string()), width - 2.0 * radius - 8.0);
    // The symbol stands 4 pixels to the left of the label, and the two are centred together.
    let symbol = Point::new(centre.x - label.width() / 2.0 - 2.0, centre.y);
    match node {
        NodeId::Producer(_) => sheet.front.extend(symbols::producer(symbol, radius, Ink::Soft)),
        _ => {
            // These pictures never draw a consumer as a spare.
            let has_partitions = true;
            let status = ProcessStatus::of(node, sheet.focus.world()).consumer_status(has_partitions);
            sheet
                .front
                .extend(symbols::ConsumerSymbol::new(status).shapes(symbol, radius));
        }
    }
    let baseline = label.at.y;
    sheet
        .front
        .push(Ink::Text.text(label.at(symbol.x + radius + 4.0, baseline)));
}

/// Draws the box of a node, which opens the node's menu when it is clicked. `symptom` colours its border.
pub(super) fn card(sheet: &mut Sheet, node: NodeId, rect: Rect, symptom: Option<Ink>) {
    let is_down = !sheet.focus.is_alive(node);
    let name = name(sheet, node);
    sheet.layer(format!("card-{name}"), symbols::card(rect, is_down, symptom));
    if is_down {
        sheet.say(format!("{name} is down."));
    }
    let target = match node {
        NodeId::Broker(number) => Target::Broker(BrokerId(number)),
        NodeId::Consumer(number) => Target::Consumer(number),
        _ => Target::Producers,
    };
    sheet.target(target, rect);
    sheet.hotspot(name.to_lowercase().replace(' ', "-"), rect, name, Click::on(target));
}

/// Draws a band along `courses` whose width shows a rate, with a moving symbol for each recent transfer.
pub(super) fn band(sheet: &mut Sheet, courses: &[Course], width: f64, ink: Ink, transfers: &Transfers) {
    let paint = ink.stroke(width).flat().faded(0.45);
    sheet
        .back
        .extend(courses.iter().map(|course| paint.path(course.path())));
    let travel_us = sheet.virtual_us(TRAVEL_MS).clamp(1, Transfers::KEPT_US);
    let route = Rc::new(Route::along(courses));
    let side = (0.6 * width).clamp(7.0, 16.0);
    let draw = |centre| vec![ink.fill().edged(Ink::Paper, 1.0).record(around(centre, side, side))];
    let mut travellers = Vec::new();
    let mut last_age_us = None;
    for (age_us, _) in transfers.recent(sheet.now, travel_us) {
        // Symbols that are less than a twelfth of the route apart would overlap, so they are drawn as one.
        if last_age_us.is_some_and(|last: Micros| last - age_us < travel_us / 12) {
            continue;
        }
        last_age_us = Some(age_us);
        let start_us = sheet.now - age_us;
        let distance = route.length() * sheet.tween(start_us, travel_us);
        travellers.push(Route::traveller(&route, start_us, distance, &draw));
    }
    // The two ends of the route identify the layer.
    let id = format!("parcels-{:.0?}-{:.0?}", route.at(0.0), route.at(route.length()));
    sheet.layer(id, travellers);
}

/// Draws waiting records as a stack of squares, as many as fit into `bounds`.
pub(super) fn stack(sheet: &mut Sheet, bounds: Rect, records: u64, ink: Ink) {
    sheet
        .front
        .push(ink.fill().path(Stack::with_side(bounds, 8.0).squares(records)));
}

/// Returns the number of records below the high watermark that a consumer has not processed yet in its partitions.
pub(super) fn unread(sheet: &Sheet, consumer: u8) -> u64 {
    let world = sheet.focus.world();
    let Some(group) = world.application_of(NodeId::Consumer(consumer)) else {
        return 0;
    };
    let progress = world.on(sheet.focus.topic, group).progress_of_consumer(consumer);
    progress.iter().map(|progress| progress.waiting).sum()
}

/// Formats a rate in bytes per second, such as `12.5 kB/s`.
pub(super) fn per_second(bytes: u64) -> String {
    format!("{}/s", bytes_down(bytes))
}

/// Returns the bytes per second that a topic's producers must send at the scenario's highest rate. Band widths are
/// scaled to it, so a drop in throughput stays visible.
pub(super) fn highest_load(focus: Focus) -> u64 {
    u64::from(focus.highest_scripted_rate()) * u64::from(focus.topic().workload.value_bytes)
}
