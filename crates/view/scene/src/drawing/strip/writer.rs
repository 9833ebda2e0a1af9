//! The writers of a strip: their card, the ribbon to the end of the log, and the records that are stuck on it.

use super::THIN_WIDTH;
use crate::drawing::{CaptionStyle, Sheet};
use crate::rates::record_flow;
use crate::real_clients::producer_names;
use partitura_draw::symbols::{self, no_entry_symbol, striped};
use partitura_draw::{Course, Ink, PathData, Point, Rect, Shape, Strip, path_along, text_at};
use partitura_engine::base::PartitionId;
use partitura_format::grouped;
use partitura_run::derived::projections::system::Party;

/// The most width of a stuck record, in pixels, and of all of them, as a share of the ribbon.
const MAX_STUCK_PITCH: f64 = 5.0;
const MAX_STUCK_SHARE: f64 = 0.45;
/// The radius of the turns of a trunk.
const TRUNK_RADIUS: f64 = 14.0;

/// Returns the end of a ribbon: it runs to the right from `start`, and turns down into `slot`.
pub(crate) fn turn_into(start: Point, slot: Rect) -> Vec<Course> {
    let x = slot.centre().x;
    Course::through(&[start, Point::new(x, start.y), Point::new(x, slot.y)], f64::INFINITY)
}

/// Returns a ribbon that hangs down from `top`, runs to the right at `y`, and turns down into `slot`.
pub(crate) fn ribbon_from(top: Point, y: f64, slot: Rect) -> Vec<Course> {
    let start = Point::new((top.x + TRUNK_RADIUS).min(slot.centre().x - 1.0), y);
    let mut courses = Course::through(&[top, Point::new(top.x, y), start], TRUNK_RADIUS);
    courses.extend(turn_into(start, slot));
    courses
}

/// The records for one partition that wait in the producers.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StuckRecords {
    pub(crate) count: u64,
    /// Whether the log takes no writes. A no-entry sign then blocks the ribbon.
    pub(crate) is_closed: bool,
    pub(crate) ink: Ink,
}

/// The card of the producers, from which their ribbons hang down.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ProducerCard {
    pub(crate) rect: Rect,
    pub(crate) is_down: bool,
    /// The second line, such as `producer` below the name of a service.
    pub(crate) note: Option<String>,
    name: String,
    font: f64,
}

impl ProducerCard {
    /// The width that a card has beside its texts, in multiples of its font size.
    const MARGIN_EMS: f64 = 2.8;

    /// Returns the height of a card with one line, or with two.
    pub(crate) fn height(font: f64, has_two_lines: bool) -> f64 {
        (font * if has_two_lines { 3.2 } else { 1.7 }).round()
    }

    /// Lays out the card of the shown topic's producers, with its top left corner at `corner`.
    pub(crate) fn new(sheet: &Sheet, corner: Point, height: f64) -> Self {
        let focus = sheet.focus;
        let role = if sheet.shown.view.producers.len() == 1 {
            "producer"
        } else {
            "producers"
        };
        let own_name = producer_names(focus).or_else(|| sheet.run.scenario().producer_name.clone());
        // A card with a name of its own shows the role below it, if it is high enough for two lines.
        let has_two_lines = true;
        let note = (own_name.is_some() && height >= Self::height(sheet.font, has_two_lines)).then_some(role);
        let mut card = Self::with_lines(sheet, corner, height, own_name.as_deref().unwrap_or(role), note);
        card.is_down = sheet
            .shown
            .view
            .producers
            .iter()
            .any(|producer| !focus.is_alive(producer.node));
        card
    }

    /// Lays out a card of one line, for a producer that is known by `name`.
    pub(crate) fn named(sheet: &Sheet, corner: Point, name: &str) -> Self {
        Self::with_lines(sheet, corner, Self::height(sheet.font, false), name, None)
    }

    /// Lays out a card that fills `rect`. If that is too narrow for the name, the texts stand below the symbol.
    pub(crate) fn filling(rect: Rect, name: &str, font: f64) -> Self {
        Self {
            rect,
            is_down: false,
            note: None,
            name: name.to_owned(),
            font,
        }
    }

    fn with_lines(sheet: &Sheet, corner: Point, height: f64, name: &str, note: Option<&str>) -> Self {
        let name = text_at(0.0, 0.0, sheet.font, name).strong().fit(0.25 * sheet.size.0);
        let note_width = text_at(0.0, 0.0, sheet.font, note.unwrap_or("")).width();
        let width = name.width().max(note_width) + Self::MARGIN_EMS * sheet.font;
        Self {
            note: note.map(str::to_owned),
            ..Self::filling(Rect::new(corner.x, corner.y, width, height), &name.text, sheet.font)
        }
    }

    /// Draws the card. `symptom` colours its border.
    pub(crate) fn shapes(&self, symptom: Option<Ink>) -> Vec<Shape> {
        let Self { rect, font, .. } = *self;
        let mut shapes = symbols::card(rect, self.is_down, symptom);
        let name = text_at(0.0, 0.0, font, &self.name).strong();
        // Positions are in multiples of the font size. The comparison has one pixel of tolerance.
        let is_narrow = name.width() + Self::MARGIN_EMS * font > rect.w + 1.0;
        // Without room for the symbol beside the name, a card that is two lines high has it on top.
        let has_two_lines = true;
        if is_narrow && rect.h >= Self::height(font, has_two_lines) {
            shapes.extend(self.upright_content());
            return shapes;
        }

        let y = rect.centre().y;
        let symbol = Point::new(rect.x + 1.15 * font, y);
        shapes.extend(symbols::producer(symbol, 0.6 * font, Ink::Soft));
        let left = rect.x + 2.2 * font;
        let line = |y: f64, text: &str| text_at(left, y, font, text);
        // With a note, the name moves up and the note lies as far below the middle.
        let rise = if self.note.is_some() { 0.65 * font } else { 0.0 };
        shapes.push(Ink::Text.text(line(y - rise, &self.name).strong().fit(rect.right() - left)));
        shapes.extend(self.note.as_ref().map(|note| Ink::Soft.text(line(y + rise, note))));
        shapes
    }

    /// Draws the symbol above the texts, as on the narrow card of a consumer. A text that does not fit is left out.
    fn upright_content(&self) -> Vec<Shape> {
        let Self { rect, font, .. } = *self;
        let x = rect.centre().x;
        let mut shapes = Vec::new();
        // Stack the lines from the bottom up, each 1.2 ems high. The symbol is centred in the space that remains.
        let mut bottom = rect.bottom() - 0.2 * font;
        for (text, ink) in [(self.note.as_ref(), Ink::Soft), (Some(&self.name), Ink::Text)] {
            let label = text.map(|text| text_at(x, bottom - 0.6 * font, font, text).middle());
            if let Some(label) = label.filter(|label| label.width() <= rect.w) {
                shapes.push(ink.text(label));
                bottom -= 1.2 * font;
            }
        }
        let symbol = Point::new(x, rect.y.midpoint(bottom) + 1.0);
        shapes.extend(symbols::producer(symbol, 0.7 * font, Ink::Soft));
        shapes
    }

    /// Returns a ribbon that leaves the card at `x`, runs to the right at `y`, and turns down into `slot`.
    pub(crate) fn ribbon(&self, x: f64, y: f64, slot: Rect) -> Vec<Course> {
        ribbon_from(Point::new(x, self.rect.bottom()), y, slot)
    }
}

impl Sheet<'_> {
    /// Draws a thin ribbon that ends in `slot`. It is dashed unless `is_live`.
    pub(crate) fn thin_ribbon(&self, courses: &[Course], slot: Rect, is_live: bool) -> [Shape; 2] {
        let paint = if is_live {
            Ink::Edge.stroke(THIN_WIDTH).faded(0.45)
        } else {
            Ink::Edge.stroke(1.2).dashed()
        };
        let mut head = PathData::default();
        self.add_arrowhead(&mut head, slot);
        [paint.path(path_along(courses)), Ink::Edge.fill().path(head)]
    }

    /// Draws the records that `writer` sends to `partition`, on the thin ribbon that ends in `slot`.
    pub(crate) fn records_on_ribbon(&mut self, writer: Party, partition: PartitionId, courses: &[Course], slot: Rect) {
        // For the shown topic, the lookahead knows the records that are about to be stored. Without it, the records
        // that were already written are drawn.
        let is_shown = Some(partition.topic) == self.focus.topic_id();
        if is_shown && let Some(arrivals) = self.run.arrivals() {
            let of_partition = Vec::from_iter(
                arrivals
                    .iter()
                    .filter(|arrival| arrival.partition == partition.index)
                    .copied(),
            );
            // With a slot, the records land there as tiles, and `true` names their keys. Otherwise they are dots.
            let slot = self.follows_each_record.then_some((slot, true));
            self.arrivals(partition, courses, THIN_WIDTH, &of_partition, slot);
        } else if let Some(written) = record_flow(self.run, writer, partition) {
            let from_us = self.now.saturating_sub(self.crossing_us(courses));
            self.stream(partition, courses, THIN_WIDTH, written.since(from_us));
        }
    }

    /// Adds the arrowhead with which a ribbon ends in `slot`.
    pub(crate) fn add_arrowhead(&self, path: &mut PathData, slot: Rect) {
        let size = (0.24 * slot.w.min(slot.h)).min(0.7 * self.font);
        let top = Point::new(slot.centre().x, slot.y);
        let corners = [(-1.0, 0.0), (1.0, 0.0), (0.0, 1.2)];
        path.add_lines(&corners.map(|(x, y)| (top.x + x * size, top.y + y * size)));
    }

    /// Draws the records that are stuck in the producers as a pile, with their count. `tier` is the area in which the
    /// ribbon runs, until it ends above `slot`. The pile has the scale of `strip`, as far as it fits.
    pub(crate) fn stuck_records(&mut self, id: &str, tier: Rect, strip: &Strip, slot: Rect, records: StuckRecords) {
        let StuckRecords {
            count: stuck,
            is_closed,
            ink,
        } = records;
        // The pile grows to the left from the barrier, which has a no-entry sign if the way is closed.
        let radius = (0.5 * tier.h).clamp(4.0, 11.0);
        let barrier = Point::new(slot.centre().x, tier.centre().y);
        let wanted = stuck as f64 * strip.pitch.record.min(MAX_STUCK_PITCH);
        // A log of squares ends near the left, so its pile has space only on the right, where the backlog would grow.
        let pile = if strip.squares.is_some() {
            let back = barrier.x + radius + 2.0;
            Rect::new(
                back,
                tier.y,
                wanted.min(MAX_STUCK_SHARE * (tier.right() - back)).max(0.0),
                tier.h,
            )
        } else {
            let front = barrier.x - radius - 2.0;
            let length = wanted.min(MAX_STUCK_SHARE * (front - tier.x).max(0.0));
            Rect::new(front - length, tier.y, length, tier.h)
        };
        let taken = pile.union(&Rect::new(barrier.x - radius, tier.y, 2.0 * radius, tier.h));
        self.keep_clear(taken);
        let mut shapes = striped(pile, ink);
        if is_closed {
            shapes.extend(no_entry_symbol(barrier, radius));
        }
        self.layer(format!("{id}-stuck"), shapes);

        let count = grouped(stuck);
        // The texts say where the records wait, so that the count is not taken for the lag of the strip below. A phone
        // gets only the short one: the growing pile would push the long one out before anyone has read it.
        let short = format!("{count} buffered");
        let long = format!("{count} in the producer");
        let texts = [if self.is_narrow() { short.clone() } else { long }, short];
        let label = |x: f64, text: &str| self.text(x, barrier.y, ink, text).strong();
        // The first variant that covers no other text is drawn. The last two lie at the start of the ribbon.
        let left_of_pile = texts.iter().map(|text| label(taken.x - 6.0, text).end());
        let mut variants =
            Vec::from_iter(left_of_pile.filter(|label| label.bounds().x >= tier.x && pile.x < barrier.x));
        let right_of_barrier = texts.iter().map(|text| label(taken.right() + 6.0, text));
        variants.extend(right_of_barrier.filter(|label| label.bounds().right() <= tier.right()));
        variants.extend([label(tier.x + 3.0, &texts[1]), label(tier.x + 3.0, &count)]);
        if stuck > 0 {
            self.caption(CaptionStyle::Patched, variants);
        }
    }
}
