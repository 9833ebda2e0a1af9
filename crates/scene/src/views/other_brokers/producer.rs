//! The producer, which gives each job to all brokers, and its edges.

use crate::drawing::{Click, Sheet};
use crate::target::Target;
use partitura_draw::symbols::card;
use partitura_draw::{Course, Ink, Rect, Shape, symbols};
use partitura_engine::base::Micros;
use partitura_format::counted;

/// The highest rate at which the eye can follow single jobs, in jobs per second of wall-clock time.
const MAX_FOLLOWED: f64 = 14.0;

pub(super) fn draw(sheet: &mut Sheet, id: &str, rect: Rect) {
    let mut shapes = card(rect, false, None);
    // The sign of the radius makes the symbol face the centre of the picture.
    let radius = (0.3 * rect.w).copysign(sheet.size.0 / 2.0 - rect.x);
    shapes.extend(symbols::producer(rect.centre(), radius, Ink::Soft));
    sheet.layer(id, shapes);
    let description = format!(
        "The producer sends {} a second.",
        counted(sheet.world.rate().into(), "job")
    );
    sheet.target(Target::Producers, rect);
    sheet.part_bounds(&format!("producers of {}", sheet.world.topic().name), rect);
    sheet.hotspot(id.to_owned(), rect, description, Click::NOTHING);
}

/// Whether jobs come slowly enough to travel as tiles.
pub(super) fn is_slow(sheet: &Sheet) -> bool {
    f64::from(sheet.world.rate()) * sheet.speed <= MAX_FOLLOWED
}

/// Whether a job sent at `sent_us` is recent enough for its edge to be drawn as active.
pub(super) fn is_recent(sheet: &Sheet, sent_us: Micros) -> bool {
    sheet.now.saturating_sub(sent_us) < 4_000_000
}

/// The width of an active edge, which grows with the send rate.
pub(super) fn edge_width(sheet: &Sheet) -> f64 {
    (3.0 + f64::from(sheet.world.rate()).sqrt()).min(12.0)
}

/// An edge from the producer. `partition` is the one that it leads to, if it leads into Kafka.
pub(super) fn edge(sheet: &mut Sheet, courses: &[Course], is_open: bool, partition: Option<u16>) -> Vec<Shape> {
    let samples = sheet.run.projections().traffic.sent.newest(0);
    let mut sent = samples
        .filter(|sample| partition.is_none_or(|index| index == sample.partition))
        .peekable();
    let is_fed = sent.peek().is_some_and(|last| is_recent(sheet, last.at_us));
    if !is_open || !(is_fed || partition.is_none() && sheet.world.rate() > 0) {
        return sheet.edge(courses, 0.0);
    }
    let width = edge_width(sheet);
    if !is_slow(sheet) {
        sheet.stream(
            courses.last().map(|last| last.at(1.0).y as u32),
            courses,
            width,
            sent.map(|sample| (sample.at_us, sample.id)),
        );
    }
    sheet.edge(courses, width)
}
