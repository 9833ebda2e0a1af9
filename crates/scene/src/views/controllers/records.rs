//! Draws the path of the records: from the producers to the leader, and from there to the consumers.

use super::layout::ControllersLayout;
use crate::drawing::{Click, Sheet};
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use partitura_draw::symbols::{ConsumerStatus, ConsumerSymbol, Stack, card, cross_symbol};
use partitura_draw::{Course, Ink, Point, Rect, Shape, symbols, text_at};
use partitura_engine::base::Micros;
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_format::{counted, grouped};
use partitura_run::projections::traffic::Samples;
use partitura_run::symptom::{Severity, SymptomKind};

/// How long an edge is drawn as active after a record has passed.
const LIVE_US: Micros = 1_000_000;
/// How many seconds' worth of waiting records fill the producer's pile.
const FULL_S: u64 = 36;

pub(super) fn draw(sheet: &mut Sheet, view: &ClusterView, partition: &PartitionView, layout: &ControllersLayout) {
    let traffic = &sheet.run.projections().traffic;
    let index = partition.index;
    let symptoms = sheet.shown.marked_symptoms();
    let is_stuck = symptoms
        .all_of_partition(index)
        .any(|one| one.kind == SymptomKind::RecordsWait);
    let leader = partition.leader.and_then(|id| layout.broker(id));
    let (x, bottom) = leader.map_or((layout.quorum.centre().x, layout.records_y - 14.0), |card| {
        (card.centre().x, card.bottom())
    });
    let y = layout.records_y;
    let bend = y - bottom;
    let start = Point::new(layout.producer.right(), y);
    let end = Point::new(layout.consumer.x, y);
    let [before, after] = [-1.0, 1.0].map(|side| Point::new(x + side * (bend + 8.0), y));
    let [inlet, outlet] = [-8.0, 8.0].map(|side| Point::new(x + side, bottom));
    let inwards = [Course::Arc(start, before, 0.0), Course::Arc(before, inlet, -bend / 4.0)];
    let outwards = [Course::Arc(outlet, after, -bend / 4.0), Course::Arc(after, end, 0.0)];
    let mut shapes = edge(sheet, &inwards, Some(&traffic.sent).filter(|_| !is_stuck), index);
    shapes.extend(edge(sheet, &outwards, Some(&traffic.processed), index));
    if is_stuck {
        shapes.extend(cross_symbol(before, (bend * 0.4).clamp(6.0, 11.0), Ink::Bad));
    }
    sheet.layer("way", shapes);
    producers(
        sheet,
        layout.producer,
        index,
        is_stuck.then(|| traffic.unacknowledged(index)),
    );
    consumers(sheet, view, layout.consumer, index);
}

fn edge(sheet: &mut Sheet, courses: &[Course], samples: Option<&Samples>, partition: u16) -> Vec<Shape> {
    // A dot travels for about four seconds of wall-clock time.
    let on_the_way = f64::from(sheet.world.rate()) * sheet.speed * 4.0;
    let level = (on_the_way / Samples::KEPT as f64).log2().ceil().max(0.0) as u32;
    let passed = |level| {
        let all = samples.into_iter().flat_map(move |samples| samples.newest(level));
        all.filter(move |sample| sample.partition == partition)
    };
    let is_live = passed(0).next().is_some_and(|last| sheet.now < last.at_us + LIVE_US);
    let width = if is_live {
        (sheet.size.1 * 0.035).clamp(8.0, 16.0)
    } else {
        0.0
    };
    if is_live {
        sheet.stream(
            courses[0].at(0.0).x as u32,
            courses,
            width,
            passed(level).map(|sample| (sample.at_us, sample.id)),
        );
    }
    sheet.edge(courses, width)
}

/// Returns the shapes of a client's box and name, the centre and radius for its symbol, and the free space below the
/// symbol.
fn client(
    sheet: &Sheet,
    rect: Rect,
    [long, short]: [&str; 2],
    symptom: Option<Severity>,
) -> (Vec<Shape>, (Point, f64), Rect) {
    let size = sheet.font.min(rect.w / 6.0).max(sheet.min_font);
    let name = |text: &str| text_at(rect.centre().x, rect.y + size, size, text).strong().middle();
    let mut shapes = card(rect, false, symptom.map(severity_ink));
    shapes.push(Ink::Text.text(name(long).or(name(short), rect.w - 2.0)));
    let radius = (0.13 * rect.h).min(0.22 * rect.w).min(18.0);
    let centre = Point::new(rect.centre().x, rect.y + 1.9 * size + radius);
    let top = centre.y + radius + 1.5 * size;
    (
        shapes,
        (centre, radius),
        Rect::new(rect.x + 6.0, top, rect.w - 12.0, rect.bottom() - 6.0 - top),
    )
}

/// Draws the producers' box. `waiting` is the number of blocked records, or `None` if writes are not blocked.
fn producers(sheet: &mut Sheet, rect: Rect, partition: u16, waiting: Option<u64>) {
    let (mut shapes, (centre, radius), bounds) =
        client(sheet, rect, ["Producer", "Prod."], waiting.map(|_| Severity::Fault));
    shapes.extend(symbols::producer(centre, radius, Ink::Soft));
    if let Some(waiting) = waiting {
        let stack = Stack::with_side(bounds, 12.0);
        let full = (u64::from(sheet.world.rate()) * FULL_S).max(waiting).max(1);
        let pile = stack.squares((waiting * stack.capacity()).div_ceil(full));
        let line = |text: String| {
            text_at(rect.centre().x, bounds.y - 9.0, sheet.min_font, text)
                .strong()
                .middle()
        };
        let label = line(format!("{} wait", grouped(waiting))).or(line(grouped(waiting)), rect.w - 2.0);
        shapes.extend([Ink::Bad.fill().path(pile), Ink::Bad.text(label)]);
    }
    sheet.layer("producers", shapes);
    let description = match waiting {
        Some(waiting) => format!(
            "The producers wait with {} for P{partition}.",
            counted(waiting, "record")
        ),
        None => format!("No records wait for P{partition}."),
    };
    sheet.say(description.clone());
    sheet.target(Target::Producers, rect);
    sheet
        .hotspot("producers".to_owned(), rect, description, Click::NOTHING)
        .value = Some(waiting.unwrap_or(0));
}

/// Draws the consumers' box. Its symbol shows whether they have got a record in the last second.
fn consumers(sheet: &mut Sheet, view: &ClusterView, rect: Rect, partition: u16) {
    let (mut shapes, (centre, radius), _) = client(sheet, rect, ["Consumer", "Cons."], None);
    let processed = sheet.run.projections().traffic.processed.newest(0);
    let recent = processed.take_while(|sample| sheet.now < sample.at_us + LIVE_US);
    let recent: Vec<_> = recent.filter(|sample| sample.partition == partition).collect();
    let status = if recent.is_empty() {
        ConsumerStatus::Waits
    } else {
        ConsumerStatus::Works
    };
    shapes.extend(ConsumerSymbol::new(status).shapes(centre, radius));
    sheet.layer("consumers", shapes);
    let gets = if recent.is_empty() { "gets no" } else { "reads" };
    let description = format!("The group “{}” {gets} records of P{partition}.", view.group.id);
    sheet.say(description.clone());
    sheet.target(Target::Group, rect);
    sheet
        .hotspot("consumers".to_owned(), rect, description, Click::NOTHING)
        .value = Some(recent.len() as u64);
}
