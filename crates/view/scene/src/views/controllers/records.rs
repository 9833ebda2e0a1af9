//! Draws the path of the records: from the producers to the leader, and from there to the consumers.

use super::layout::ControllersLayout;
use crate::drawing::{Click, ConsumerLook, ProducerCard, Sheet};
use crate::target::Target;
use partitura_draw::symbols::{no_entry_symbol, striped};
use partitura_draw::{Course, Ink, Point, Rect, Shape};
use partitura_engine::base::Micros;
use partitura_engine::observe::{ClusterView, Metric, PartitionView};
use partitura_format::{counted, grouped};
use partitura_run::derived::projections::traffic::Samples;
use partitura_run::derived::symptom::SymptomKind;

/// How long an edge is drawn as active after a record has passed.
const LIVE_US: Micros = 1_000_000;
/// How many seconds' worth of waiting records fill the producer's pile.
const FULL_S: u64 = 36;
/// How far from the middle of the leader's card the records enter and leave it, in pixels.
const PORT_OFFSET: f64 = 12.0;

/// Draws the producer and the consumer, and the paths of the `partition`'s records to and from its leader.
pub(super) fn draw(sheet: &mut Sheet, view: &ClusterView, partition: &PartitionView, layout: &ControllersLayout) {
    let traffic = &sheet.run.projections().traffic;
    let index = partition.index;
    let symptoms = sheet.shown.marked_symptoms();
    let is_stuck = symptoms
        .all_of_partition(index)
        .any(|one| one.kind == SymptomKind::RecordsWait);

    // Without a leader, the paths end in the middle, below the brokers.
    let leader = partition.leader.and_then(|id| layout.broker(id));
    let x = leader.unwrap_or(layout.quorum).centre().x;
    let [inlet, outlet] = [-PORT_OFFSET, PORT_OFFSET].map(|side| Point::new(x + side, layout.brokers_bottom));
    let top = |card: Rect| Point::new(card.centre().x, card.y);
    let inwards = [Course::Vertical(top(layout.producer), inlet)];
    let outwards = [Course::Vertical(outlet, top(layout.consumer))];

    // `edge` draws dots for the given samples. A blocked path has none, and gets a no-entry sign.
    let sent = if is_stuck { None } else { Some(&traffic.sent) };
    let mut shapes = edge(sheet, &inwards, sent, index);
    shapes.extend(edge(sheet, &outwards, Some(&traffic.processed), index));
    if is_stuck {
        shapes.extend(no_entry_symbol(inwards[0].at(0.5), 0.6 * sheet.font));
    }
    sheet.layer("way", shapes);

    // Read the metric for the whole topic: the two `None`s stand for no single partition and no single key.
    let waiting = is_stuck.then(|| Metric::WAITING.read(sheet.focus, None, None));
    producers(sheet, layout.producer, index, waiting);
    consumers(sheet, view, layout.consumer, index);
}

/// Returns the band along `courses`, and draws dots on it while records of the `partition` pass. `samples` is `None`
/// if the path is blocked.
fn edge(sheet: &mut Sheet, courses: &[Course], samples: Option<&Samples>, partition: u16) -> Vec<Shape> {
    // A dot travels for about four seconds of wall-clock time. Level n of the samples has every 2^n-th record, so
    // take the lowest level whose samples last that long.
    let records_in_flight = f64::from(sheet.focus.rate()) * sheet.speed * 4.0;
    let level = (records_in_flight / Samples::KEPT as f64).log2().ceil().max(0.0) as u32;
    let passed = |level| {
        let all = samples.into_iter().flat_map(move |samples| samples.newest(level));
        all.filter(move |sample| sample.partition == partition)
    };
    let is_live = passed(0).next().is_some_and(|last| sheet.now < last.at_us + LIVE_US);
    if !is_live {
        // An edge of width 0 is a dashed line.
        return sheet.edge(courses, 0.0);
    }

    let width = (sheet.size.1 * 0.025).clamp(6.0, 14.0);
    // The paths to and from the leader start at different places, which tells their dots apart.
    let stream_id = courses[0].at(0.0).x as u32;
    sheet.stream(
        stream_id,
        courses,
        width,
        passed(level).map(|sample| (sample.at_us, sample.id)),
    );
    sheet.edge(courses, width)
}

/// Draws the producer's card. `waiting` is the number of blocked records, or `None` if writes are not blocked.
fn producers(sheet: &mut Sheet, rect: Rect, partition: u16, waiting: Option<u64>) {
    let mut shapes = ProducerCard::filling(rect, "producer", sheet.font).shapes(waiting.map(|_| Ink::Bad));
    if let Some(waiting) = waiting {
        // The pile is half as wide as the card once it has the records of `FULL_S` seconds, and then stops growing.
        let full_pile = (u64::from(sheet.focus.rate()) * FULL_S).max(waiting).max(1);
        let length = 0.5 * rect.w * waiting as f64 / full_pile as f64;
        let pile = Rect::new(rect.right() + 4.0, rect.y + 0.2 * rect.h, length, 0.6 * rect.h);
        shapes.extend(striped(pile, Ink::Bad));
        let text = format!("{} buffered", grouped(waiting));
        let label = sheet.text(pile.right() + 4.0, rect.centre().y, Ink::Bad, text);
        shapes.push(Shape::Text(label.strong()));
    }
    sheet.layer("producers", shapes);

    let description = match waiting {
        Some(waiting) => format!(
            "P{partition} takes no writes. The producers buffer {}.",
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

/// Draws the consumer's card.
fn consumers(sheet: &mut Sheet, view: &ClusterView, rect: Rect, partition: u16) {
    let processed = sheet.run.projections().traffic.processed.newest(0);
    let recent = processed.take_while(|sample| sheet.now < sample.at_us + LIVE_US);
    let recent: Vec<_> = recent.filter(|sample| sample.partition == partition).collect();
    sheet.consumer("consumers", &ConsumerLook::several("consumer".to_owned()), rect);
    let verb = if recent.is_empty() { "gets no" } else { "reads" };
    let description = format!("The group “{}” {verb} records of P{partition}.", view.group.id);
    sheet.say(description.clone());
    sheet.target(Target::Group, rect);
    sheet
        .hotspot("consumers".to_owned(), rect, description, Click::NOTHING)
        .value = Some(recent.len() as u64);
}
