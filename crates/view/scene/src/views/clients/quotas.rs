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
use partitura_run::derived::projections::clients::Transfers;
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

/// The left edge and the width of a column, in pixels.
#[derive(Clone, Copy)]
struct Column {
    x: f64,
    width: f64,
}

/// The positions of the columns, and the scale of the bands.
struct Columns {
    /// The column of the records that wait.
    pile: Column,
    client: Column,
    /// The x of the centre of the gates.
    gate_x: f64,
    broker: Column,
    /// The height of a client's row.
    row_height: f64,
    /// The width of a band for each byte per second, in pixels.
    width_per_byte: f64,
}

impl Columns {
    /// Divides `width`. The bands are scaled so that one of `max_rate` bytes per second fits into its row.
    fn new(width: f64, row_height: f64, max_rate: u64) -> Self {
        // From left to right, in shares of the width: the pile of waiting records, the client, the gate and the broker.
        let is_narrow = width < 560.0;
        let (pile_share, client_left_share, client_share) = if is_narrow {
            (0.13, 0.14, 0.26)
        } else {
            (0.17, 0.18, 0.18)
        };
        let widest_band = (0.36 * row_height).min(56.0);
        Self {
            pile: Column {
                x: MARGIN,
                width: pile_share * width - MARGIN,
            },
            client: Column {
                x: client_left_share * width,
                width: client_share * width,
            },
            gate_x: 0.57 * width,
            broker: Column {
                x: 0.76 * width,
                width: 0.24 * width - MARGIN,
            },
            row_height,
            width_per_byte: widest_band / max_rate as f64,
        }
    }
}

/// Draws a row for each client, and the brokers on the right. Between them, the traffic of each `client.id` passes a
/// gate whose opening shows its quota.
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
    let row_height = (height - 2.0 * MARGIN) / rows as f64;

    // The scale includes the scenario's highest rates, so that the band of a throttled client stays thinner.
    let client_rates = gates
        .iter()
        .flat_map(|gate| &gate.clients)
        .map(|client| rate(sheet, *client));
    let planned_rates = sheet
        .focus
        .topics()
        .map(|topic| highest_load(topic) / u64::from(topic.topic().producers.max(1)));
    let max_rate = client_rates.chain(planned_rates).fold(1, u64::max);
    let columns = Columns::new(width, row_height, max_rate);

    let broker_pitch = (height - 2.0 * MARGIN) / brokers.len() as f64;
    let boxes = brokers.iter().zip(0..).map(|(broker, index)| {
        let centre = Point::new(
            columns.broker.x + columns.broker.width / 2.0,
            MARGIN + broker_pitch * (f64::from(index) + 0.5),
        );
        (
            *broker,
            around(centre, columns.broker.width, (broker_pitch - 16.0).min(280.0)),
        )
    });
    let boxes: Vec<(NodeId, Rect)> = boxes.collect();

    let mut top = MARGIN;
    for gate in &gates {
        draw_gate(sheet, gate, &columns, top, &boxes);
        top += row_height * gate.clients.len() as f64;
    }
    for (broker, (node, rect)) in sheet.focus.world().brokers().zip(boxes) {
        draw_broker(sheet, node, rect, broker.capacity().bytes_per_s);
    }
}

/// Groups the running clients by `client.id`. Each group is drawn as a gate. Consumers get one only if they have a
/// quota.
fn gates<'r>(sheet: &Sheet<'r>) -> Vec<Gate<'r>> {
    let world = sheet.focus.world();
    // Clients are numbered from 1, without gaps.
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
        // Any running broker can tell the quota. 0 means that there is none.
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

/// Draws the gate that shows the quota of one `client.id`, the rows of its clients from the y `top` on, and their
/// traffic as bands through the gate to the `brokers`.
fn draw_gate(sheet: &mut Sheet, gate: &Gate, columns: &Columns, top: f64, brokers: &[(NodeId, Rect)]) {
    let rows_height = columns.row_height * gate.clients.len() as f64;
    let picture_height = sheet.drawing.size.1;
    let centre = Point::new(columns.gate_x, top + rows_height / 2.0);
    let total_rate: u64 = gate.clients.iter().map(|client| rate(sheet, *client)).sum();

    // The bands pass through the gate side by side, centred on it.
    let mut band_top = centre.y - total_rate as f64 * columns.width_per_byte / 2.0;
    let mut used_brokers = Vec::new();
    let mut is_throttling = false;
    for (client, index) in gate.clients.iter().zip(0..) {
        let y = top + columns.row_height * (f64::from(index) + 0.5);
        let ink = topic_ink(sheet, *client);
        for (broker, transfers) in partners(sheet, *client) {
            let Some((_, rect)) = brokers.iter().find(|(node, _)| *node == broker) else {
                continue;
            };
            let width = transfers.bytes_per_s(sheet.now) as f64 * columns.width_per_byte;
            let at_client = Point::new(columns.client.x + columns.client.width, y);
            let at_gate = Point::new(columns.gate_x, band_top + width / 2.0);
            // The lower the client's row, the lower its band meets the broker, within the middle half of the box.
            let at_broker = Point::new(rect.x, rect.y + rect.h * (0.25 + 0.5 * y / picture_height));
            let courses = match gate.kind {
                QuotaType::Produce => [
                    Course::Horizontal(at_client, at_gate),
                    Course::Horizontal(at_gate, at_broker),
                ],
                QuotaType::Fetch => [
                    Course::Horizontal(at_broker, at_gate),
                    Course::Horizontal(at_gate, at_client),
                ],
            };
            band(sheet, &courses, width.max(1.5), ink, transfers);
            band_top += width;
            used_brokers.push(broker);
        }
        is_throttling |= draw_client(sheet, *client, columns, y);
    }
    sort(&mut used_brokers);
    used_brokers.dedup();

    // The gate is two posts, one above and one below its opening. A quota of 0 means that there is none.
    // The widest opening leaves room for the posts and for a label above and below them.
    let max_opening = (0.42 * rows_height).min(110.0).min(rows_height - 52.0);
    let opening = match gate.quota {
        0 => max_opening,
        // A quota applies per broker, so the opening grows with the number of brokers that the clients use.
        quota => ((quota * used_brokers.len().max(1) as u64) as f64 * columns.width_per_byte + 4.0).min(max_opening),
    };
    let paint = match gate.quota {
        0 => Ink::Edge.stroke(1.5).dashed(),
        _ if is_throttling => Ink::Warn.fill(),
        _ => Ink::Soft.fill(),
    };
    let post_height = (max_opening - opening) / 2.0 + 10.0;
    for side in [-1.0, 1.0] {
        let middle = Point::new(centre.x, centre.y + side * (opening + post_height) / 2.0);
        sheet.front.push(paint.rect(around(middle, 14.0, post_height), 3.0));
    }

    // The client id stands above the gate, and its quota below it.
    let label_distance = max_opening / 2.0 + 10.0 + 0.7 * sheet.font;
    let label_width = 2.0 * (columns.broker.x - columns.gate_x) - 8.0;
    let limit = match gate.quota {
        0 => "no quota".to_owned(),
        quota => format!("quota {}", per_second(quota)),
    };
    title(
        sheet,
        Point::new(centre.x, centre.y - label_distance),
        label_width,
        gate.id,
    );
    text(
        sheet,
        Ink::Soft,
        Point::new(centre.x, centre.y + label_distance),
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
        per_second(total_rate)
    ));
}

/// Draws a client with its waiting records. Returns whether a broker currently throttles it.
fn draw_client(sheet: &mut Sheet, client: NodeId, columns: &Columns, y: f64) -> bool {
    // A producer's waiting records are those that it has yet to deliver, and a consumer's those that it has not read.
    let (waiting, is_throttled) = match (client, sheet.focus.producer(client.number())) {
        (NodeId::Producer(number), Some(producer)) => (
            producer.waiting() + sheet.focus.producer_backlog(number),
            producer.throttled_until(sheet.now).is_some(),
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
    let line_height = sheet.font + 4.0;
    let Column { x, width } = columns.client;
    let centre = Point::new(x + width / 2.0, y);
    card(
        sheet,
        client,
        around(centre, width, 3.0 * line_height + 12.0),
        Some(ink),
    );
    name_with_symbol(sheet, Point::new(centre.x, y - line_height), width - 4.0, client);
    text(sheet, Ink::Soft, centre, width - 4.0, purpose(sheet, client));
    text(
        sheet,
        Ink::Text,
        Point::new(centre.x, y + line_height),
        width - 4.0,
        per_second(rate(sheet, client)),
    );

    // The waiting records are a pile whose foot is level with the bottom of the card, unless it would leave the row.
    let pile_height = (columns.row_height - line_height - 16.0).min(126.0);
    let pile_top = (y + 1.5 * line_height + 6.0 - pile_height).max(y - columns.row_height / 2.0 + 4.0);
    let bounds = Rect::new(columns.pile.x, pile_top, columns.pile.width, pile_height);
    stack(sheet, bounds, waiting, ink);
    if waiting > 0 {
        let text = if bounds.w > 90.0 {
            format!("{} wait", grouped(waiting))
        } else {
            grouped(waiting)
        };
        let label = text_at(
            bounds.right(),
            (bounds.bottom() + line_height / 2.0 + 2.0).min(sheet.drawing.size.1 - 0.6 * sheet.font),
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

/// Draws a broker as a tank, which each sender fills with its bytes per second. The tank holds `capacity` bytes per
/// second, or what all producers send if the broker has no limit.
fn draw_broker(sheet: &mut Sheet, node: NodeId, rect: Rect, capacity: Option<u64>) {
    let line_height = sheet.font + 4.0;
    let x = rect.centre().x;
    let now = sheet.now;
    let rates = sheet
        .run
        .projections()
        .clients
        .transfers()
        .map(|(from, to, transfers)| (from, to, transfers.bytes_per_s(now)));
    let rates: Vec<(NodeId, NodeId, u64)> = rates.collect();
    let incoming = || rates.iter().filter(|(_, to, _)| *to == node);
    let total_rate: u64 = incoming().map(|(.., rate)| rate).sum();
    let from_producers = rates.iter().filter(|(from, ..)| !matches!(from, NodeId::Broker(_)));
    // The tank never overflows, and its size is never 0.
    let tank_size = capacity
        .unwrap_or_else(|| from_producers.map(|(.., rate)| rate).sum())
        .max(total_rate)
        .max(1);
    let percent = capacity.map(|_| 100 * total_rate / tank_size);
    let is_full = percent.is_some_and(|percent| percent >= FULL_PERCENT);

    card(sheet, node, rect, is_full.then_some(Ink::Warn));
    name_with_symbol(sheet, Point::new(x, rect.y + line_height), rect.w, node);
    let tank = Rect::new(
        rect.x + 12.0,
        rect.y + 1.8 * line_height,
        rect.w - 24.0,
        rect.h - 3.5 * line_height,
    );
    sheet.front.push(Ink::Cell.fill().rect(tank, 4.0));

    // Each sender is a layer in the colour of its topic. They are stacked upwards in reverse, so the first is on top.
    let mut level = tank.bottom();
    for (from, _, rate) in incoming().rev().filter(|(.., rate)| *rate > 0) {
        let layer_height = tank.h * *rate as f64 / tank_size as f64;
        level -= layer_height;
        let paint = topic_ink(sheet, *from).fill().edged(Ink::Panel, 1.5);
        sheet
            .front
            .push(paint.rect(Rect::new(tank.x, level, tank.w, layer_height), 3.0));
    }

    let load = percent.map_or_else(|| per_second(total_rate), |percent| format!("{percent} % busy"));
    let ink = if is_full { Ink::Warn } else { Ink::Soft };
    text(
        sheet,
        ink,
        Point::new(x, rect.bottom() - 0.85 * line_height),
        rect.w - 4.0,
        load.clone(),
    );
    sheet.say(format!("{}: {load}.", name(sheet, node)));
}
