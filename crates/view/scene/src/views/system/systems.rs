//! The cards of the systems around Kafka, and the frames of two regions.

use super::card::{Card, Heading};
use super::glyphs;
use super::graph::{Graph, is_up};
use super::layout::MapLayout;
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::symptom_marks::SymptomMark;
use crate::target::{SystemPart, Target};
use partitura_draw::{Ink, Rect, symbols, text_at};
use partitura_engine::apps::systems::Service;
use partitura_engine::base::{NodeId, System};
use partitura_engine::command::Region;
use partitura_format::{capitalised, counted, grouped};
use partitura_lesson::ViewId;
use partitura_run::derived::projections::system::Party;
use partitura_run::derived::projections::traffic::RecordId;
use partitura_run::derived::symptom::Severity;
use tiny_sort::stable::sort_by_key;

/// Draws the card of `system`: a queue for a message broker, a cylinder for the database, and else its symbol.
pub(super) fn draw_system(card: &mut Card, system: System) {
    let world = card.focus.world();
    let (title, detail_view) = match system {
        System::Service => (
            "Service",
            if world.database().is_some() {
                ViewId::Outbox
            } else {
                ViewId::Flow
            },
        ),
        System::Database => ("Database", ViewId::Outbox),
        System::Connect => ("Connect", ViewId::Outbox),
        System::Registry => ("Registry", ViewId::Schemas),
        System::Mirror => ("MirrorMaker", ViewId::Regions),
        _ => (system.title(), ViewId::OtherBrokers),
    };
    // Commands reach only the processes of the east region, so a click on a card in the west selects its region.
    let part = if card.node.region == Region::West {
        SystemPart::Region(Region::West)
    } else {
        SystemPart::System(system)
    };
    let status = ProcessStatus::of(NodeId::System(system), world);
    let mut heading = Heading::new(
        title,
        note(card, system),
        Click::on(Target::System(part, Some(detail_view))),
    );
    heading.is_down = system.is_process() && !status.runs();
    if heading.is_down {
        heading.facts.push(status.simple_label());
    }
    // During a lesson's question, a symptom could give the answer away.
    if card.may_reveal_outcome() {
        heading.mark = mark(card, system);
    }

    if let Some(other) = world.other_broker(system) {
        // A record is identified by its subject and its sequence number.
        let queued = other.queued().map(|item| (item.subject, item.sequence));
        card.queue(other.waiting(), queued);
        heading.is_down = other.outage().is_some();
    } else if system == System::Database
        && let Some(database) = world.database()
    {
        let newest_first = database.rows().iter().rev().map(|row| (row.subject, row.sequence));
        return draw_database(card, heading, newest_first);
    } else {
        card.shapes.extend(glyphs::system(system, card.body));
    }
    card.frame(heading);
}

/// Returns the subtitle of a system's card, such as `12 rows`.
fn note(card: &Card, system: System) -> String {
    let world = card.focus.world();
    let note = match system {
        System::Service => world.service().map(|service| counted(service.requests(), "request")),
        System::Database => world
            .database()
            .map(|database| counted(database.rows().len() as u64, "row")),
        System::Connect => Some("reads the log".to_owned()),
        System::Registry => world
            .registry()
            .map(|registry| counted(registry.schemas().len() as u64, "schema")),
        System::Mirror => Some(format!("copies {}", card.node.region.other().name())),
        _ => world
            .other_broker(system)
            .map(|other| format!("{} waiting", grouped(other.waiting()))),
    };
    note.unwrap_or_default()
}

/// Returns the symptom of a system that is running, if it has one.
fn mark(card: &Card, system: System) -> Option<SymptomMark> {
    let world = card.focus.world();
    let label = match system {
        System::Service => world
            .service()
            .map(Service::failed)
            .filter(|failed| *failed > 0)
            .map(|failed| format!("{} not sent", grouped(failed))),
        // Each row should have an event in Kafka. With Connect, a missing one may still come, unless a snapshot has
        // skipped it.
        System::Database if world.connect().is_none() || world.database()?.skipped_by_snapshot() > 0 => {
            let missing = card.focus.agreement()?.missing_events;
            (missing > 0).then(|| format!("{} without an event", grouped(missing)))
        }
        System::Connect => world.connect()?.has_failed().then(|| "its task has failed".to_owned()),
        _ => None,
    }?;
    Some(SymptomMark {
        severity: Severity::Fault,
        sentence: capitalised(&label),
        label,
    })
}

/// Draws the sink that an application writes to, with the last records that it has received.
pub(super) fn draw_sink(card: &mut Card) {
    let group = card.focus;
    let effects = card.focus.sink();
    let flows = group
        .topic_id()
        .into_iter()
        .flat_map(|topic| card.traffic.flows(Party::Group(group.group), topic));
    // Take the latest samples of the records that the group has got from each partition, and merge them, newest first.
    let mut newest: Vec<_> = flows
        .flat_map(|(_, flow)| flow.since(card.sheet.now).take(12))
        .collect();
    sort_by_key(&mut newest, |(at_us, _)| std::cmp::Reverse(*at_us));

    let name = &group.group().downstream.name;
    let mut heading = Heading::new(
        if name.is_empty() { "Sink" } else { name },
        format!("{} stored", grouped(effects.applied)),
        super::topics::click(card),
    );
    heading.is_down = group.is_sink_down();
    if heading.is_down {
        heading.facts.push("down".to_owned());
    }
    if effects.repeated > 0 && card.may_reveal_outcome() {
        heading
            .facts
            .push(format!("{} stored twice", grouped(effects.repeated)));
    }

    // Duplicates are a fault only in a sink that has a name. They do no harm if the topic holds counts, because a
    // repeated count only overwrites its row.
    let has_counts = group
        .setup()
        .writers_of(group.topic)
        .any(|writer| group.setup().stream_of(writer).has_counts());
    if effects.repeated > 0 && !name.is_empty() && !has_counts {
        heading.mark = Some(SymptomMark {
            severity: Severity::Fault,
            label: format!("{} twice", grouped(effects.repeated)),
            sentence: "Records that came again have had a second effect.".to_owned(),
        });
    }
    draw_database(card, heading, newest.into_iter().map(|(_, record)| record));
}

/// Draws a database as a cylinder, with as many of `rows` as fit. They come newest first, and fill it from the top.
fn draw_database(card: &mut Card, heading: Heading, mut rows: impl Iterator<Item = RecordId>) {
    const LINE_PITCH: f64 = 21.0;
    let (shapes, side) = symbols::cylinder(card.ports.rect, heading.is_down);
    card.shapes.extend(shapes);
    // The heading goes below the cylinder's lid.
    let head_h = card.body.y - card.ports.rect.y;
    card.body = Rect::new(card.body.x, side.y + head_h, card.body.w, (side.h - head_h).max(0.0));

    // Each line is a strip of records. The last line needs less of a gap below it.
    let lines = ((card.body.h + 3.0) / LINE_PITCH) as usize;
    let bounds = Rect {
        h: LINE_PITCH * lines as f64,
        ..card.body
    };
    for (index, line) in Card::rows_in(bounds, lines).enumerate() {
        let line = Rect { h: 16.0, ..line };
        // A highlighted or followed record that is in no row is drawn at the start of the first line.
        if index == 0 {
            card.ports.tile_bounds = Rect { w: 13.0, ..line };
        }
        if !heading.is_down {
            card.strip(line, &mut rows);
        }
    }
    card.head(side.y, heading);
}

/// Draws a frame around the parts of each region, if the run has two.
pub(super) fn draw_regions(sheet: &mut Sheet, graph: &Graph, layout: &MapLayout) {
    if graph.nodes.iter().all(|node| node.region == Region::East) {
        return;
    }
    for region in Region::ALL {
        let nodes = graph
            .nodes
            .iter()
            .zip(&layout.nodes)
            .filter(|(node, _)| node.region == region);
        let Some(bounds) = nodes.map(|(_, rect)| *rect).reduce(|bounds, rect| bounds.union(&rect)) else {
            continue;
        };
        // The frame spans the picture's width, and has room for the region's name above the cards.
        let frame = Rect::new(6.0, bounds.y - 24.0, layout.size.0 - 12.0, bounds.h + 32.0);
        let is_up = sheet.focus.region(region).is_some_and(is_up);
        let (ink, state) = if is_up { (Ink::Soft, "") } else { (Ink::Bad, ", down") };
        let label = format!("Region {}{state}", region.name());
        let name = text_at(frame.right() - 14.0, frame.y + 12.0, sheet.font, &label)
            .strong()
            .end();
        let mut shapes = if is_up {
            vec![ink.fill().faded(0.07).rect(frame, 14.0)]
        } else {
            symbols::dead_card(frame, ink)
        };
        shapes.push(ink.text(name));
        sheet.layer(region.name(), shapes);
        sheet.part(
            region.name(),
            frame,
            label + ".",
            Click::on(Target::System(SystemPart::Region(region), Some(ViewId::Regions))),
        );
    }
}
