//! Draws the availability zones: a column for each, with its producers, brokers and consumers from top to bottom.
//!
//! The width of a band shows its throughput. Cross-zone traffic adds to the bar below the columns.

use super::parts::{band, card, highest_load, name_with_symbol, per_second, purpose, stack, text, title, unread};
use crate::drawing::LogPicture;
use crate::drawing::{Sheet, StripContent};
use partitura_draw::Shape;
use partitura_draw::symbols::CrownState;
use partitura_draw::{Course, Ink, Point, RecordLook, Rect, around, symbols, text_at};
use partitura_engine::base::{BrokerId, Micros, NodeId};
use partitura_engine::client::consumer::Consumer;
use partitura_engine::observe::ReplicaView;
use partitura_format::{grouped, time_down};
use partitura_lesson::IntendedSymptom;
use tiny_sort::stable::sort;

const MARGIN: f64 = 8.0;
const MIN_HEIGHT: f64 = 230.0;
/// Below this height, the picture has a thinner bar and omits the consumers' group names.
const FULL_HEIGHT: f64 = 330.0;
/// The height of the heading above the cross-zone traffic bar, including the padding around both.
const BAR_HEADING_HEIGHT: f64 = 30.0;
/// The maximum number of nodes of one kind drawn per zone, and of partitions per broker. The cross-zone traffic bar
/// also counts those not drawn.
const MAX_NODES: usize = 3;
const MAX_PARTITIONS: usize = 4;
/// The latency at which a consumer's latency bar is full.
const LONGEST_DELAY_US: Micros = 600_000;
/// The kinds of traffic, in the order in which a record passes through them.
const KINDS: [&str; 3] = ["writes", "replication", "reads"];
// The indexes in `KINDS`.
const WRITES: usize = 0;
const REPLICATION: usize = 1;
const READS: usize = 2;

/// Draws a column for each zone with its nodes, the traffic between the nodes, and the bar of cross-zone traffic.
pub(super) fn draw(sheet: &mut Sheet) {
    let world = sheet.focus.world();
    let zones = world.setup().rack_names();
    if zones.is_empty() {
        return sheet.nothing_to_show("The brokers have no racks. Set racks to 3.");
    }

    sheet.grow_to(MIN_HEIGHT);
    let (width, height) = sheet.drawing.size;
    // The distance from one column to the next.
    let zone_pitch = (width - MARGIN) / zones.len() as f64;
    let mut boxes = Vec::new();
    for (zone, column) in zones.iter().zip(0..) {
        let rect = Rect::new(
            MARGIN + zone_pitch * f64::from(column),
            MARGIN,
            zone_pitch - MARGIN,
            height - bar_height(sheet) - BAR_HEADING_HEIGHT - MARGIN,
        );
        sheet.back.push(Ink::Cell.fill().rect(rect, 12.0));
        text(
            sheet,
            Ink::Soft,
            Point::new(rect.centre().x, rect.y + 14.0),
            rect.w,
            format!("Zone {zone}"),
        );
        boxes.extend(place_nodes(sheet, zone, rect));
    }

    let widest_band = (0.06 * height).min(0.14 * zone_pitch);
    let cross_zone_rates = draw_bands(sheet, &boxes, widest_band);
    for (node, rect) in boxes {
        match node {
            NodeId::Broker(number) => draw_broker(sheet, BrokerId(number), rect),
            NodeId::Consumer(number) => draw_consumer(sheet, number, rect),
            _ => {
                card(sheet, node, rect, None);
                name_with_symbol(sheet, rect.centre(), rect.w, node);
            }
        }
    }
    draw_bar(sheet, cross_zone_rates);
}

fn is_low(sheet: &Sheet) -> bool {
    sheet.drawing.size.1 < FULL_HEIGHT
}

fn bar_height(sheet: &Sheet) -> f64 {
    if is_low(sheet) { 14.0 } else { 24.0 }
}

/// The number of text lines in a consumer's box.
fn consumer_lines(sheet: &Sheet) -> f64 {
    if is_low(sheet) { 2.0 } else { 3.0 }
}

/// Lays out the shown topic's producers and consumers, and the brokers, that are in `zone`.
fn place_nodes(sheet: &Sheet, zone: &str, rect: Rect) -> Vec<(NodeId, Rect)> {
    let focus = sheet.focus;
    let line_height = sheet.font + 4.0;
    let producers = focus.setup().producers_of(focus.topic).map(NodeId::Producer);
    let consumers = (1..=u8::MAX).take(focus.consumer_count()).map(NodeId::Consumer);
    let consumers = consumers.filter(|node| focus.shows(*node) && focus.is_alive(*node));
    let brokers = focus.brokers().map(|broker| broker.id().into());
    let consumer_height = consumer_lines(sheet) * line_height + 18.0;
    let padding = if is_low(sheet) { 4.0 } else { 12.0 };

    // Each row has its nodes, the y of its centre, and its height. The producers are below the zone's name, the brokers
    // near the middle, and the consumers at the bottom.
    let rows: [(Vec<NodeId>, f64, f64); 3] = [
        (
            producers.collect(),
            rect.y + 24.0 + padding + line_height / 2.0,
            line_height + padding,
        ),
        (
            brokers.collect(),
            rect.y + 0.47 * rect.h,
            (0.2 * rect.h).max(2.0 * line_height + 18.0 + padding),
        ),
        (
            consumers.collect(),
            rect.bottom() - 0.7 * padding - consumer_height / 2.0,
            consumer_height,
        ),
    ];

    let mut boxes = Vec::new();
    for (mut nodes, centre_y, height) in rows {
        // The zone's nodes share the width of the row evenly.
        nodes.retain(|node| focus.zone_of(*node) == Some(zone));
        nodes.truncate(MAX_NODES);
        let pitch = rect.w / nodes.len().max(1) as f64;
        let width = (pitch - 6.0).min((0.6 * rect.w).max(92.0));
        for (node, index) in nodes.into_iter().zip(0..) {
            boxes.push((
                node,
                around(
                    Point::new(rect.x + pitch * (f64::from(index) + 0.5), centre_y),
                    width,
                    height,
                ),
            ));
        }
    }
    boxes
}

/// Draws the traffic between the nodes in `boxes` as bands, in the warning colour if it crosses zones.
/// Returns the cross-zone bytes per second for each of [`KINDS`].
fn draw_bands(sheet: &mut Sheet, boxes: &[(NodeId, Rect)], widest: f64) -> [u64; 3] {
    let focus = sheet.focus;
    let now = sheet.now;
    let activity = &sheet.run.projections().clients;
    let writes = activity
        .transfers()
        .filter(|(from, ..)| !matches!(from, NodeId::Broker(_)));
    let rates = writes.map(|(_, _, transfers)| transfers.bytes_per_s(now));
    // A band is `widest` at the highest write rate, which is at least the scenario's peak, so that a drop in throughput
    // stays visible.
    let max_rate = rates.fold(highest_load(focus).max(1), u64::max) as f64;
    let box_of = |node| boxes.iter().find(|(own, _)| *own == node).map(|(_, rect)| *rect);

    let mut cross_zone_rates = [0; 3];
    for (from, to, transfers) in activity.transfers() {
        let rate = transfers.bytes_per_s(now);
        if rate == 0 {
            continue;
        }
        let Some((source_zone, target_zone)) = focus.zone_of(from).zip(focus.zone_of(to)) else {
            continue;
        };
        let kind = match (from, to) {
            (NodeId::Broker(_), NodeId::Broker(_)) => REPLICATION,
            (NodeId::Broker(_), _) => READS,
            _ => WRITES,
        };
        if source_zone != target_zone {
            cross_zone_rates[kind] += rate;
        }

        // A node that has no box still counts above, but gets no band.
        let Some((start, end)) = box_of(from).zip(box_of(to)) else {
            continue;
        };
        let ink = if source_zone == target_zone { Ink::Ok } else { Ink::Warn };
        let width = (widest * rate as f64 / max_rate).clamp(2.5, 2.0 * widest);
        band(sheet, &[course(start, end)], width, ink, transfers);
    }
    // A consumer keeps fetching even while no records arrive, so a dashed line joins it to each broker that it reads
    // from.
    for (node, end) in boxes.iter().filter(|(node, _)| matches!(node, NodeId::Consumer(_))) {
        for start in read_replicas(sheet, node.number()).into_iter().filter_map(box_of) {
            let line = Ink::Soft.stroke(1.5).dashed().path(course(start, *end).path());
            sheet.back.push(line);
        }
    }
    cross_zone_rates
}

/// Returns the path from one box to another.
fn course(start: Rect, end: Rect) -> Course {
    let a = start.centre();
    let b = end.centre();
    if start.bottom() < end.y {
        let lean = (b.x - a.x).clamp(-0.3 * start.w, 0.3 * start.w);
        Course::Vertical(Point::new(a.x + lean, start.bottom()), Point::new(b.x, end.y))
    } else if (b.x - a.x).abs() > 2.2 * start.w {
        // The arc passes over a broker in between.
        Course::Arc(a, b, 0.9 * start.h)
    } else {
        Course::Horizontal(a, b)
    }
}

/// The brokers that a consumer fetches from.
fn read_replicas(sheet: &Sheet, consumer: u8) -> Vec<NodeId> {
    let owned = sheet.focus.consumer(consumer).into_iter().flat_map(Consumer::owned);
    let mut brokers: Vec<NodeId> = owned.filter_map(|owned| Some(owned.read_replica?.into())).collect();
    sort(&mut brokers);
    brokers.dedup();
    brokers
}

/// Draws a broker with the tail of each of its logs. A record is hollow until the broker's own high watermark has
/// passed it.
fn draw_broker(sheet: &mut Sheet, id: BrokerId, rect: Rect) {
    let shown = sheet.shown;
    let line_height = sheet.font + 4.0;
    let x = rect.centre().x;
    let replicas: Vec<_> = shown
        .view
        .replicas
        .iter()
        .filter(|replica| replica.broker == id)
        .collect();
    let leader_count = replicas.iter().filter(|replica| replica.is_leader).count();
    let (ink, role) = if replicas.is_empty() {
        (Ink::Faint, "no replica".to_owned())
    } else if replicas.iter().any(|replica| !replica.in_sync) {
        (Ink::Bad, "out of sync".to_owned())
    } else if leader_count == 0 {
        (Ink::Soft, "follower".to_owned())
    } else if leader_count == replicas.len() {
        (Ink::Text, "leader".to_owned())
    } else {
        (Ink::Text, format!("leads {leader_count}"))
    };

    card(sheet, id.into(), rect, (ink == Ink::Bad).then_some(ink));
    name_with_symbol(sheet, Point::new(x, rect.y + 0.75 * line_height), rect.w, id.into());
    text(
        sheet,
        ink,
        Point::new(x, rect.bottom() - 0.7 * line_height),
        rect.w,
        role,
    );
    if leader_count > 0 {
        // The crown stands left of the role.
        let crown = symbols::crown(
            Point::new(x - 3.0 * sheet.font, rect.bottom() - 0.7 * line_height),
            line_height,
            CrownState::Active,
        );
        sheet.front.push(crown);
    }

    // The logs lie between the name at the top and the role at the bottom.
    let logs = Rect::new(
        rect.x + 6.0,
        rect.y + 1.4 * line_height,
        rect.w - 12.0,
        rect.h - 2.7 * line_height,
    );
    let row_height = logs.h / replicas.len().clamp(1, MAX_PARTITIONS) as f64;
    for (replica, index) in replicas.iter().take(MAX_PARTITIONS).zip(0..) {
        draw_log(
            sheet,
            replica,
            Rect {
                y: logs.y + row_height * f64::from(index),
                h: row_height - 1.0,
                ..logs
            },
        );
    }
}

/// Draws the strip of a replica. An offset has the same place in all replicas of the partition.
fn draw_log(sheet: &mut Sheet, replica: &ReplicaView, rect: Rect) -> Option<()> {
    let world = sheet.focus.world();
    let id = sheet.focus.topic_id()?.partition_at(replica.partition);
    let logs = Vec::from_iter(world.brokers().filter_map(|broker| Some(broker.replica(id)?.log())));
    let content = StripContent::aligned(&logs, sheet.focus.rate().into());
    let shows_keys = false;
    let cell_width = sheet.cell_width(rect, content.offsets.end, shows_keys);
    let strip = sheet.strip(replica.partition, rect, cell_width, &content);
    let name = format!("P{}-B{}", replica.partition, replica.broker.0);
    sheet.log(&LogPicture {
        instance: replica.broker.0.into(),
        shows_keys,
        look: &|record| match record.offset < replica.high_watermark {
            true => RecordLook::Plain,
            false => RecordLook::Uncommitted,
        },
        ..LogPicture::new(&name, world.replica_at(replica.broker, id)?.log(), &strip)
    });
    Some(())
}

/// Draws a consumer, with a bar for the latency of its last record and a pile for its unread records.
fn draw_consumer(sheet: &mut Sheet, number: u8, rect: Rect) {
    /// The number of unread records from which a consumer counts as lagging.
    const MIN_LAG: u64 = 30;
    let node = NodeId::Consumer(number);
    let line_height = sheet.font + 4.0;
    let x = rect.centre().x;
    let unread = unread(sheet, number);
    // A picture of little height (`is_low`) has a flat pile, and no line for the consumer's group.
    let pile_height = if is_low(sheet) { 14.0 } else { 50.0 };
    stack(
        sheet,
        Rect::new(rect.x, rect.y - pile_height - 4.0, rect.w, pile_height),
        unread,
        Ink::Edge,
    );
    let lag_ink = sheet.shown.ink_of(IntendedSymptom::Lag);
    card(sheet, node, rect, (unread >= MIN_LAG).then_some(lag_ink));
    name_with_symbol(sheet, Point::new(x, rect.y + 0.75 * line_height), rect.w, node);
    if !is_low(sheet) {
        text(
            sheet,
            Ink::Soft,
            Point::new(x, rect.y + 1.7 * line_height),
            rect.w,
            purpose(sheet, node),
        );
    }

    // The last line shows the backlog of a lagging consumer, and else its latency.
    let last_line = Point::new(x, rect.y + (consumer_lines(sheet) - 0.35) * line_height);
    if unread >= MIN_LAG {
        text(sheet, lag_ink, last_line, rect.w, format!("{} unread", grouped(unread)));
    } else if let Some(latency_us) = sheet.run.projections().clients.last_latency_us(number, sheet.now) {
        let bar_fraction = (latency_us as f64 / LONGEST_DELAY_US as f64).min(1.0);
        let track = Rect::new(rect.x + 8.0, rect.bottom() - 13.0, rect.w - 16.0, 7.0);
        let ink = if bar_fraction > 0.5 { Ink::Warn } else { Ink::Soft };
        let label = |text: String| sheet.text(last_line.x, last_line.y, ink, text).middle();
        let label = label(format!("latency {}", time_down(latency_us))).or(label(time_down(latency_us)), rect.w);
        sheet.front.push(Shape::Text(label));
        let bar = Rect {
            w: (track.w * bar_fraction).max(2.0),
            ..track
        };
        sheet
            .front
            .extend([Ink::Line.fill().rect(track, 3.0), ink.fill().rect(bar, 3.0)]);
    }

    let focus = sheet.focus;
    // The text description names the zones that the consumer reads from.
    let mut source_zones: Vec<&str> = read_replicas(sheet, number)
        .into_iter()
        .filter_map(|broker| focus.world().zone_of(broker))
        .collect();
    sort(&mut source_zones);
    source_zones.dedup();
    if !source_zones.is_empty()
        && let Some(zone) = focus.zone_of(node)
    {
        let latency = sheet
            .run
            .projections()
            .clients
            .last_latency_us(number, sheet.now)
            .map(|us| format!(" Its last record took {}.", time_down(us)));
        sheet.say(format!(
            "Consumer {number} in zone {zone} reads from zone {}, and has {} unread records.{}",
            source_zones.join(" and "),
            grouped(unread),
            latency.unwrap_or_default()
        ));
    }
}

/// Draws the cross-zone throughput as a bar with a section for each kind of traffic.
fn draw_bar(sheet: &mut Sheet, cross_zone_rates: [u64; 3]) {
    let (width, height) = sheet.drawing.size;
    let focus = sheet.focus;
    let total: u64 = cross_zone_rates.iter().sum();
    // The full bar is the most that can cross zones at the scenario's peak load. A record crosses at most once to reach
    // its leader, once per follower, and once per group.
    let crossings = u64::from(focus.topic().replication_factor) + focus.groups().count() as u64;
    let max_rate = (highest_load(focus) * crossings).max(total).max(1);

    let track_height = bar_height(sheet);
    let track = Rect::new(MARGIN, height - track_height - 4.0, width - 2.0 * MARGIN, track_height);
    let heading = format!("Between zones: {}", per_second(total));
    title(sheet, Point::new(width / 2.0, track.y - 12.0), width, heading);
    sheet.front.push(Ink::Cell.fill().rect(track, 4.0));
    let mut x = track.x;
    for (kind, rate) in KINDS.into_iter().zip(cross_zone_rates).filter(|(_, rate)| *rate > 0) {
        let part = Rect::new(x, track.y, track.w * rate as f64 / max_rate as f64, track.h);
        sheet
            .front
            .push(Ink::Warn.fill().edged(Ink::Paper, 2.0).rect(part, 4.0));
        if text_at(0.0, 0.0, sheet.font, kind).width() <= part.w {
            text(sheet, Ink::Paper, part.centre(), part.w, kind);
        }
        x = part.right();
    }

    let [writes, replication, reads] = cross_zone_rates.map(per_second);
    let sentence =
        format!("Between zones travel {writes} of writes, {replication} of replication, and {reads} of reads.");
    sheet.say(sentence);
}
