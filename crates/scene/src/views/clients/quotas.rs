//! The picture of quotas, from left to right: records that wait, clients, a gate for each `client.id`, brokers.
//!
//! A rate is the width of a band, and a quota the opening of a gate. Clients with one id go through one gate.

use super::parts::{
    band, card, highest_load, name, name_with_symbol, per_second, purpose, stack, text, title, topic_ink, unread,
};
use crate::drawing::Sheet;
use partitura_draw::{Course, Ink, Point, Rect, around, text_at};
use partitura_engine::base::NodeId;
use partitura_engine::wire::QuotaType;
use partitura_format::grouped;
use partitura_run::projections::clients::Transfers;
use tiny_sort::stable::sort;

const MARGIN: f64 = 6.0;
/// The minimum heights of a client's row (`MIN_ROW`) and of a broker (`MIN_BROKER`), in pixels.
const MIN_ROW: f64 = 68.0;
const MIN_BROKER: f64 = 96.0;
/// The utilisation from which a broker is drawn as saturated.
const FULL_PERCENT: u64 = 90;

/// The clients that share one `client.id` and its quota, drawn as a gate.
struct Gate<'r> {
    kind: QuotaType,
    id: &'r str,
    /// The quota in bytes per second at each broker; 0 for no quota.
    quota: u64,
    clients: Vec<NodeId>,
}

/// The x coordinates of the columns, and the scale of the bands.
struct Columns {
    pile: (f64, f64),
    client: (f64, f64),
    gate: f64,
    broker: (f64, f64),
    row: f64,
    width_per_byte: f64,
}

pub(super) fn draw(sheet: &mut Sheet) {
    let gates = gates(sheet);
    let rows: usize = gates.iter().map(|gate| gate.clients.len()).sum();
    if rows == 0 {
        return sheet.nothing_to_show("This run has no producer.");
    }
    let brokers: Vec<NodeId> = sheet.focus.brokers().map(|broker| broker.id().into()).collect();
    let (width, height) = sheet.drawing.size;
    let height = height.max(2.0 * MARGIN + (MIN_ROW * rows as f64).max(MIN_BROKER * brokers.len() as f64));
    sheet.grow_to(height);
    let row = (height - 2.0 * MARGIN) / rows as f64;
    let busiest = gates
        .iter()
        .flat_map(|gate| &gate.clients)
        .map(|client| rate(sheet, *client));
    let loads = sheet
        .focus
        .topics()
        .map(|topic| highest_load(topic) / u64::from(topic.topic().producers.max(1)));
    let is_narrow = width < 560.0;
    let columns = Columns {
        pile: (MARGIN, if is_narrow { 0.13 } else { 0.17 } * width - MARGIN),
        client: if is_narrow {
            (0.14 * width, 0.26 * width)
        } else {
            (0.18 * width, 0.18 * width)
        },
        gate: 0.57 * width,
        broker: (0.76 * width, 0.24 * width - MARGIN),
        row,
        width_per_byte: (0.36 * row).min(56.0) / busiest.chain(loads).fold(1, u64::max) as f64,
    };
    let step = (height - 2.0 * MARGIN) / brokers.len() as f64;
    let boxes = brokers.iter().zip(0..).map(|(broker, index)| {
        let centre = Point::new(
            columns.broker.0 + columns.broker.1 / 2.0,
            MARGIN + step * (f64::from(index) + 0.5),
        );
        (*broker, around(centre, columns.broker.1, (step - 16.0).min(280.0)))
    });
    let boxes: Vec<(NodeId, Rect)> = boxes.collect();
    let mut top = MARGIN;
    for gate in &gates {
        draw_gate(sheet, gate, &columns, top, &boxes);
        top += row * gate.clients.len() as f64;
    }
    for (broker, (node, rect)) in sheet.focus.world().brokers().zip(boxes) {
        draw_broker(sheet, node, rect, broker.capacity().bytes_per_s);
    }
}

/// Returns a gate for each `client.id` of the producers, and for each one of the consumers that has a quota.
fn gates<'r>(sheet: &Sheet<'r>) -> Vec<Gate<'r>> {
    let world = sheet.focus.world();
    let producers = (1..=u8::MAX).map_while(|n| Some((NodeId::Producer(n), world.producer(n)?.client_id())));
    let consumers = (1..=u8::MAX).map_while(|n| Some((NodeId::Consumer(n), world.consumer(n)?.client_id())));
    let mut gates: Vec<Gate> = Vec::new();
    for (node, id) in producers.chain(consumers).filter(|(node, _)| world.is_alive(*node)) {
        let is_producer = matches!(node, NodeId::Producer(_));
        let kind = if is_producer {
            QuotaType::Produce
        } else {
            QuotaType::Fetch
        };
        let mut running = world.brokers().filter(|broker| world.is_alive(broker.id().into()));
        let quota = running.find_map(|broker| broker.quota_of(kind, id)).unwrap_or(0);
        match gates.iter_mut().find(|gate| (gate.kind, gate.id) == (kind, id)) {
            Some(gate) => gate.clients.push(node),
            None if is_producer || quota > 0 => gates.push(Gate {
                kind,
                id,
                quota,
                clients: vec![node],
            }),
            None => {}
        }
    }
    gates
}

/// The brokers that a client exchanges records with.
fn partners<'r>(sheet: &Sheet<'r>, client: NodeId) -> impl Iterator<Item = (NodeId, &'r Transfers)> + use<'r> {
    sheet
        .run
        .projections()
        .clients
        .transfers()
        .filter_map(move |(from, to, transfers)| match client {
            NodeId::Producer(_) => (from == client).then_some((to, transfers)),
            _ => (to == client).then_some((from, transfers)),
        })
}

fn rate(sheet: &Sheet, client: NodeId) -> u64 {
    partners(sheet, client)
        .map(|(_, transfers)| transfers.bytes_per_s(sheet.now))
        .sum()
}

fn draw_gate(sheet: &mut Sheet, gate: &Gate, columns: &Columns, top: f64, brokers: &[(NodeId, Rect)]) {
    let high = columns.row * gate.clients.len() as f64;
    let height = sheet.drawing.size.1;
    let centre = Point::new(columns.gate, top + high / 2.0);
    let total: u64 = gate.clients.iter().map(|client| rate(sheet, *client)).sum();
    let mut edge = centre.y - total as f64 * columns.width_per_byte / 2.0;
    let mut used = Vec::new();
    let mut is_throttling = false;
    for (client, index) in gate.clients.iter().zip(0..) {
        let y = top + columns.row * (f64::from(index) + 0.5);
        let ink = topic_ink(sheet, *client);
        for (broker, transfers) in partners(sheet, *client) {
            let Some((_, rect)) = brokers.iter().find(|(node, _)| *node == broker) else {
                continue;
            };
            let width = transfers.bytes_per_s(sheet.now) as f64 * columns.width_per_byte;
            let from = Point::new(columns.client.0 + columns.client.1, y);
            let through = Point::new(columns.gate, edge + width / 2.0);
            let to = Point::new(rect.x, rect.y + rect.h * (0.25 + 0.5 * y / height));
            let courses = match gate.kind {
                QuotaType::Produce => [Course::Horizontal(from, through), Course::Horizontal(through, to)],
                QuotaType::Fetch => [Course::Horizontal(to, through), Course::Horizontal(through, from)],
            };
            band(sheet, &courses, width.max(1.5), ink, transfers);
            edge += width;
            used.push(broker);
        }
        is_throttling |= draw_client(sheet, *client, columns, y);
    }
    sort(&mut used);
    used.dedup();
    let widest = (0.42 * high).min(110.0).min(high - 52.0);
    let opening = match gate.quota {
        0 => widest,
        // A quota applies per broker, so the opening grows with the number of brokers that the clients use.
        quota => ((quota * used.len().max(1) as u64) as f64 * columns.width_per_byte + 4.0).min(widest),
    };
    let paint = match gate.quota {
        0 => Ink::Edge.stroke(1.5).dashed(),
        _ if is_throttling => Ink::Warn.fill(),
        _ => Ink::Soft.fill(),
    };
    let post = (widest - opening) / 2.0 + 10.0;
    for side in [-1.0, 1.0] {
        let middle = Point::new(centre.x, centre.y + side * (opening + post) / 2.0);
        sheet.front.push(paint.rect(around(middle, 14.0, post), 3.0));
    }
    let away = widest / 2.0 + 10.0 + 0.7 * sheet.font;
    let label_width = 2.0 * (columns.broker.0 - columns.gate) - 8.0;
    let limit = match gate.quota {
        0 => "no quota".to_owned(),
        quota => format!("quota {}", per_second(quota)),
    };
    title(sheet, Point::new(centre.x, centre.y - away), label_width, gate.id);
    text(
        sheet,
        Ink::Soft,
        Point::new(centre.x, centre.y + away),
        label_width,
        limit.clone(),
    );
    let limit = match gate.quota {
        0 => limit,
        quota => format!("a quota of {} at each broker", per_second(quota)),
    };
    sheet.say(format!(
        "The client id {} has {limit}, and uses {} in all.",
        gate.id,
        per_second(total)
    ));
}

/// Draws a client with its waiting records. Returns whether a broker currently throttles it.
fn draw_client(sheet: &mut Sheet, client: NodeId, columns: &Columns, y: f64) -> bool {
    let (waiting, is_throttled) = match (client, sheet.focus.producer(client.number())) {
        (NodeId::Producer(number), Some(own)) => (
            own.waiting() + sheet.focus.producer_backlog(number),
            own.throttled_until(sheet.now).is_some(),
        ),
        _ => (
            unread(sheet, client.number()),
            sheet
                .focus
                .consumer(client.number())
                .is_some_and(|consumer| consumer.is_throttled(sheet.now)),
        ),
    };
    let ink = topic_ink(sheet, client);
    let line = sheet.font + 4.0;
    let (x, width) = columns.client;
    let centre = Point::new(x + width / 2.0, y);
    card(sheet, client, around(centre, width, 3.0 * line + 12.0), Some(ink));
    name_with_symbol(sheet, Point::new(centre.x, y - line), width - 4.0, client);
    text(sheet, Ink::Soft, centre, width - 4.0, purpose(sheet, client));
    text(
        sheet,
        Ink::Text,
        Point::new(centre.x, y + line),
        width - 4.0,
        per_second(rate(sheet, client)),
    );
    let high = (columns.row - line - 16.0).min(126.0);
    let top = (y + 1.5 * line + 6.0 - high).max(y - columns.row / 2.0 + 4.0);
    let bounds = Rect::new(columns.pile.0, top, columns.pile.1, high);
    stack(sheet, bounds, waiting, ink);
    if waiting > 0 {
        let text = if bounds.w > 90.0 {
            format!("{} wait", grouped(waiting))
        } else {
            grouped(waiting)
        };
        let label = text_at(
            bounds.right(),
            (bounds.bottom() + line / 2.0 + 2.0).min(sheet.drawing.size.1 - 0.6 * sheet.font),
            sheet.font,
            text,
        );
        sheet.front.push(Ink::Soft.text(label.end()));
    }
    let throttled = if is_throttled { " It is throttled." } else { "" };
    let sentence = format!(
        "{} records wait for {}.{throttled}",
        grouped(waiting),
        name(sheet, client).to_lowercase()
    );
    sheet.say(sentence);
    is_throttled
}

/// A broker as a tank. Each sender fills it with its bytes per second, up to the broker's capacity. Without a limit,
/// the tank holds what all producers send.
fn draw_broker(sheet: &mut Sheet, node: NodeId, rect: Rect, capacity: Option<u64>) {
    let line = sheet.font + 4.0;
    let x = rect.centre().x;
    let now = sheet.now;
    let rates = sheet
        .run
        .projections()
        .clients
        .transfers()
        .map(|(from, to, transfers)| (from, to, transfers.bytes_per_s(now)));
    let rates: Vec<(NodeId, NodeId, u64)> = rates.collect();
    let taken = || rates.iter().filter(|(_, to, _)| *to == node);
    let total: u64 = taken().map(|(.., rate)| rate).sum();
    let written = rates.iter().filter(|(from, ..)| !matches!(from, NodeId::Broker(_)));
    let max = capacity
        .unwrap_or_else(|| written.map(|(.., rate)| rate).sum())
        .max(total)
        .max(1);
    let percent = capacity.map(|_| 100 * total / max);
    let is_full = percent.is_some_and(|percent| percent >= FULL_PERCENT);
    card(sheet, node, rect, is_full.then_some(Ink::Warn));
    name_with_symbol(sheet, Point::new(x, rect.y + line), rect.w, node);
    let tank = Rect::new(rect.x + 12.0, rect.y + 1.8 * line, rect.w - 24.0, rect.h - 3.5 * line);
    sheet.front.push(Ink::Cell.fill().rect(tank, 4.0));
    let mut level = tank.bottom();
    for (from, _, rate) in taken().rev().filter(|(.., rate)| *rate > 0) {
        let high = tank.h * *rate as f64 / max as f64;
        level -= high;
        let paint = topic_ink(sheet, *from).fill().edged(Ink::Panel, 1.5);
        sheet
            .front
            .push(paint.rect(Rect::new(tank.x, level, tank.w, high), 3.0));
    }
    let load = percent.map_or_else(|| per_second(total), |percent| format!("{percent} % busy"));
    let ink = if is_full { Ink::Warn } else { Ink::Soft };
    text(
        sheet,
        ink,
        Point::new(x, rect.bottom() - 0.85 * line),
        rect.w - 4.0,
        load.clone(),
    );
    sheet.say(format!("{}: {load}.", name(sheet, node)));
}
