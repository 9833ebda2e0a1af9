//! The applications and the resources, each with its records.

use super::gate::Gate;
use super::layout::{ApplicationRow, Road, SecurityLayout};
use super::model::{Application, ApplicationRole};
use crate::destination::Destination;
use crate::drawing::{Click, Sheet};
use crate::palette::tile_id;
use crate::target::Target;
use partitura_draw::symbols::{self, ConsumerStatus, ConsumerSymbol, SessionState, Stack, card, lane};
use partitura_draw::{Colour, Ink, KeyMark, Point, RecordLook, Rect, Shape, Tile, text_at};
use partitura_engine::base::NodeId;
use partitura_engine::sim::Focus;
use partitura_engine::trace::GroupStateName;
use partitura_engine::wire::{Acl, AclOperation, ResourceType};
use partitura_format::{capitalised, counted, grouped};
use partitura_lesson::Detail;

/// The approximate maximum number of record tiles in the picture.
const MAX_TILES: usize = 140;

pub(super) fn draw(sheet: &mut Sheet, applications: &[Application], layout: &SecurityLayout) {
    for (number, (application, row)) in (0..).zip(applications.iter().zip(&layout.rows)) {
        let mut shapes = application_card(sheet, application, 3 * number + 1, row, layout);
        shapes.extend(exception(sheet, application, row, layout));
        sheet.layer(&application.name, shapes);
    }
    for (index, &(acl, rect)) in layout.resources.iter().enumerate() {
        // The applications that need a permission on this resource, each with that permission and its road.
        let mut users: Vec<(&Application, &Acl, &Road)> = Vec::new();
        for (application, row) in applications.iter().zip(&layout.rows) {
            let own = application.permissions.iter().zip(&row.roads);
            let own = own.filter(|(_, road)| road.resource == index);
            users.extend(own.map(|((_, permission), road)| (application, &permission.acl, road)));
        }
        let shapes = match acl.resource_type {
            ResourceType::Topic => topic(sheet, &acl.name, rect, &users, layout),
            _ => other_resource(sheet, acl, rect, &users, layout),
        };
        sheet.layer(format!("resource-{index}"), shapes);
    }
}

/// Returns the title of a card, and the bounds of the space below it. `names` has the long and the short form.
fn named(rect: Rect, names: [&str; 2], indent: f64, font: f64) -> (Shape, Rect) {
    let y = rect.y + (font * 1.05).min(rect.h / 2.0);
    let [long, short] = names.map(|name| text_at(rect.x + 6.0 + indent, y, font, name).strong());
    let width = rect.w - 8.0 - indent;
    let head = font * 2.0;
    let bounds = Rect::new(
        rect.x + 4.0,
        rect.y + head,
        rect.w - 8.0,
        (rect.h - head - 4.0).max(0.0),
    );
    (Ink::Text.text(long.or(short.fit(width), width)), bounds)
}

/// Records of one kind in a stack.
struct Records {
    count: u64,
    look: RecordLook,
    route: Vec<Point>,
}

/// Draws the newest records of two kinds as one stack, the second kind on top. `instance` and `instance + 1` make their
/// tile ids unique. The first `read` records are drawn as already read.
fn stack(
    sheet: &mut Sheet,
    topic: Focus,
    instance: u16,
    kinds: &[Records; 2],
    read: u64,
    bounds: Rect,
    layout: &SecurityLayout,
) {
    let Some(&subject) = topic.keys().first().filter(|_| bounds.h >= 8.0) else {
        return;
    };
    // Neither colour is close to red or green, which the doors use.
    let colour = Colour::from_rank([1, 6][topic.topic.0 % 2]);
    let mark = KeyMark {
        colour,
        ..KeyMark::blank()
    };
    // At a high rate, the tiles are a sample of the records.
    let each = u64::from(topic.rate().div_ceil(4)).next_power_of_two();
    let counts = kinds.each_ref().map(|kind| kind.count.div_ceil(each));
    let stack = Stack::with_side(bounds, layout.tile * 1.2);
    let max_tiles = stack
        .capacity()
        .min((MAX_TILES / (layout.rows.len() + layout.resources.len())) as u64);
    let upper = counts[1].min(max_tiles - counts[0].min(max_tiles / 4));
    let shown = [counts[0].min(max_tiles - upper), upper];
    let mut slot = 0;
    for (kind, records) in kinds.iter().enumerate() {
        for number in counts[kind] - shown[kind]..counts[kind] {
            let id = tile_id((subject, number as u32), instance + kind as u16);
            let look = if number < read / each {
                RecordLook::Read
            } else {
                records.look
            };
            let tile = Tile::new(id, mark.clone(), stack.slot(slot)).with_look(look);
            sheet.record(tile.along(records.route.iter().copied()));
            slot += 1;
        }
    }
}

/// Draws the card of an application. Producers show their failed and waiting records, and consumers those that they
/// have read.
fn application_card(
    sheet: &mut Sheet,
    application: &Application,
    instance: u16,
    row: &ApplicationRow,
    layout: &SecurityLayout,
) -> Vec<Shape> {
    let rect = row.card;
    let font = layout.font;
    let mut shapes = card(rect, false, application.exception.map(|_| Ink::Bad));
    let (name, mut bounds) = named(rect, [&application.user; 2], font * 1.7, font);
    let centre = Point::new(rect.x + 4.0 + font * 0.8, rect.y + font * 1.1);
    let records = |count, look, route: &[Point]| Records {
        count,
        look,
        route: route.to_vec(),
    };
    let road = &row.roads[0];
    let mut description = application.sentence();
    shapes.push(name);
    let (topic, kinds, names) = match &application.work {
        &ApplicationRole::Writes(topic) => {
            shapes.extend(symbols::producer(centre, font * 0.65, Ink::Soft));
            // A record that is briefly in flight is not stuck.
            let stuck = application.nodes.iter().filter(|_| !application.is_at_work);
            let waiting = stuck
                .filter_map(|node| Some(topic.producer(node.number())?.waiting()))
                .sum();
            let mut bounce = vec![road.start];
            bounce.extend(application.closed.map(|gate| layout.stop(gate, road)));
            bounce.push(road.start);
            let failed = topic.writes().failed;
            let kinds = [
                records(failed, RecordLook::Failed, &bounce),
                records(waiting, RecordLook::Plain, &[]),
            ];
            (Some(topic), kinds, ["failed", "waiting"])
        }
        ApplicationRole::Reads(topics) => {
            let mood = if application.is_at_work {
                ConsumerStatus::Works
            } else {
                ConsumerStatus::Waits
            };
            shapes.extend(ConsumerSymbol::new(mood).shapes(centre, font * 0.75));
            let mut route = road.route();
            route.reverse();
            let (once, again) = topics.iter().fold((0, 0), |sum, own| (sum.0 + own.1, sum.1 + own.2));
            let again = if sheet.style.details.has(Detail::Effects) {
                again
            } else {
                0
            };
            let kinds = [
                records(once, RecordLook::Plain, &route),
                records(again, RecordLook::Again, &route),
            ];
            (topics.first().map(|own| own.0), kinds, ["read", "read again"])
        }
        ApplicationRole::Other => (
            None,
            [0, 0].map(|count| records(count, RecordLook::Plain, &[])),
            [""; 2],
        ),
    };
    let mut lines = Vec::from_iter(application.is_leader.then(|| (Ink::Text, "group leader".to_owned())));
    for (kind, name) in kinds.iter().zip(names).filter(|(kind, _)| kind.count > 0) {
        let ink = match kind.look {
            RecordLook::Failed => Ink::Bad,
            RecordLook::Again => Ink::Warn,
            _ => Ink::Soft,
        };
        lines.push((ink, format!("{} {name}", grouped(kind.count))));
    }
    for (ink, text) in lines {
        description += &format!(" {}.", capitalised(&text));
        if bounds.h >= font * 1.3 {
            shapes.push(ink.text(text_at(bounds.x + 2.0, bounds.y + font * 0.5, font, text).fit(bounds.w)));
            bounds = Rect::new(bounds.x, bounds.y + font * 1.3, bounds.w, bounds.h - font * 1.3);
        }
    }
    if let Some(topic) = topic {
        stack(sheet, topic, instance, &kinds, 0, bounds, layout);
    }
    if let [NodeId::Consumer(number)] = application.nodes[..] {
        sheet.target(Target::Consumer(number), rect);
    }
    sheet.part(&application.name, rect, description, Click::NOTHING);
    shapes
}

/// Draws the application's latest exception above its card. A click shows the cause.
fn exception(
    sheet: &mut Sheet,
    application: &Application,
    row: &ApplicationRow,
    layout: &SecurityLayout,
) -> Vec<Shape> {
    let Some((event, text)) = application.exception else {
        return Vec::new();
    };
    let left = row.card.x + 6.0;
    let size = sheet.font;
    let y = row.card.y - size * 0.7 - 4.0;
    let name = text_at(left, y, size, text.split(':').next().unwrap_or(text)).strong();
    let width = layout.resources[0].1.x - left - 10.0;
    let label = name
        .clone()
        .text(text)
        .strong_if(!text.contains(':'))
        .or(name.fit(width), width);
    let frame = Rect::new(left - 6.0, y - size * 0.7, label.width() + 12.0, size * 1.4);
    let id = format!("exception-{}", application.name);
    sheet.say(format!("They get {text}."));
    sheet.hotspot(id, frame, format!("{text}. Why?"), Click::on(Target::Cause(event)));
    vec![
        Ink::Paper.fill().edged(Ink::Bad, 1.0).rect(frame, 5.0),
        Ink::Bad.text(label),
    ]
}

fn topic(
    sheet: &mut Sheet,
    name: &str,
    rect: Rect,
    users: &[(&Application, &Acl, &Road)],
    layout: &SecurityLayout,
) -> Vec<Shape> {
    let (label, bounds) = named(rect, [&format!("topic {name}"), name], 0.0, layout.font);
    let world = sheet.world.world();
    if let Some(topic) = world.setup().find_topic(name).map(|topic| world.on_topic(topic)) {
        let mut route = Vec::new();
        let mut read = 0;
        for (application, acl, road) in users {
            if acl.operation == AclOperation::Write {
                route = road.route().to_vec();
            } else if let ApplicationRole::Reads(topics) = &application.work {
                read = topics
                    .iter()
                    .find(|own| own.0.topic == topic.topic)
                    .map_or(read, |own| own.1);
            }
        }
        let stored = topic.writes().acknowledged + topic.writes().relayed;
        let kinds = [(stored, route), (0, Vec::new())].map(|(count, route)| Records {
            count,
            look: RecordLook::Plain,
            route,
        });
        stack(sheet, topic, 3 * topic.topic.0 as u16, &kinds, read, bounds, layout);
        let description = format!("The topic “{name}” has got {}.", counted(stored, "record"));
        sheet.part(name, rect, description, Click::to(Destination::flow(topic)));
    }
    lane(rect, None).into_iter().chain([label]).collect()
}

/// Draws a resource other than a topic. A group shows the session timer of a member, which runs down while its
/// heartbeats are refused.
fn other_resource(
    sheet: &mut Sheet,
    acl: &Acl,
    rect: Rect,
    users: &[(&Application, &Acl, &Road)],
    layout: &SecurityLayout,
) -> Vec<Shape> {
    let name = format!("{}{}", acl.name, if acl.is_prefixed { "*" } else { "" });
    let long = format!("{} {name}", acl.resource_type.option());
    let (label, bounds) = named(rect, [&long, &name], 0.0, layout.font);
    let mut shapes = card(rect, false, None);
    shapes.push(label);
    let group = sheet
        .world
        .group_named(&acl.name)
        .filter(|_| acl.resource_type == ResourceType::Group);
    let radius = (bounds.w.min(bounds.h) / 2.0).min(48.0);
    if let (Some((_, group)), Some((application, ..)), true) = (group, users.first(), radius >= 9.0) {
        let mut permissions = application.permissions.iter();
        let is_refused =
            !application.passes(Gate::Password) || permissions.any(|(_, own)| own.acl == *acl && !own.is_held);
        let session = application.nodes.iter().find_map(|node| group.session_of(*node));
        let (left_us, whole_us) =
            session.map_or((0, 1), |own| (own.end.saturating_sub(sheet.now), own.end - own.start));
        let left = left_us as f64 / whole_us.max(1) as f64;
        let countdown = format!("{} s", left_us / 1_000_000);
        let state = match (left_us > 0, is_refused) {
            (_, false) if group.state() != GroupStateName::Stable && group.members().next().is_some() => {
                let badge = sheet.badge("rebalancing", Ink::Warn);
                shapes.extend(badge.shapes(Point::new(bounds.centre().x - badge.width() / 2.0, bounds.centre().y)));
                return shapes;
            }
            (true, false) => SessionState::Alive,
            (true, true) => SessionState::Expiring,
            (false, true) => SessionState::Over,
            (false, false) => return shapes,
        };
        shapes.extend(symbols::session(bounds.centre(), radius, left, state, Some(&countdown)));
    }
    shapes
}
