//! The partial counts of a salted key, which merge into one total.

use crate::drawing::{CaptionStyle, Sheet};
use crate::views::flow::Flow;
use crate::views::flow::consumers::Card;
use partitura_draw::{Course, Ink, Point, Rect, Shape};
use partitura_engine::base::{KeyId, NodeId};
use partitura_format::{counted, grouped};
use partitura_lesson::IntendedSymptom;
use partitura_run::derived::projections::traffic::{Handler, Routes};

/// The width of all ribbons into the total, as a share of its width.
const RIBBONS_SHARE: f64 = 0.4;
const THINNEST: f64 = 1.3;
const RADIUS: f64 = 11.0;
/// The font size of the total, and the distance between the lines of its box, as multiples of the usual size.
const TOTAL_SCALE: f64 = 1.5;
const LINE_PITCH: f64 = 1.3;

/// The count of one subject (an unsalted key), summed over the consumers.
pub(in crate::views::flow) struct Sum {
    subject: KeyId,
    name: String,
    counts: Vec<PartialCount>,
    total: u64,
    /// The number of the subject's records that were sent; `None` while a lesson question is open, which also hides the
    /// total.
    sent: Option<u64>,
}

/// The records of the subject that one consumer has counted.
struct PartialCount {
    node: NodeId,
    count: u64,
    /// How many of them had no salt yet, if others have one.
    unsalted: u64,
}

impl Sum {
    /// Collects how many records about `subject` each consumer has processed.
    pub(super) fn new(sheet: &Sheet, flow: &Flow, subject: KeyId) -> Self {
        let focus = sheet.focus;
        let subject_index = flow.traffic.routes.index_of(subject);
        // There is one part for each pair of a consumer and a key of this subject.
        let (total, part_count) = focus.reads().total_about(subject);
        // The parts only serve to tell salted records from unsalted ones. They are not read if there is a single one,
        // or if there are far more than the `Routes::PARTS` keys that the picture tells apart.
        let has_few_salts = (2..=2 * Routes::PARTS).contains(&part_count);
        let parts = if has_few_salts {
            Vec::from_iter(focus.reads().partial_counts(subject))
        } else {
            Vec::new()
        };

        let partial_count = |node: NodeId| {
            let count = flow.traffic.work.count(Handler::Node(node), subject_index?);
            if count == 0 {
                return None;
            }
            let of_consumer = parts.iter().filter(|part| NodeId::Consumer(part.consumer) == node);
            let salted: u64 = of_consumer
                .filter(|part| part.key != subject)
                .map(|part| part.count)
                .sum();
            Some(PartialCount {
                node,
                count,
                // This is worth a note only if the consumer has also counted salted records.
                unsalted: if salted == 0 { 0 } else { count.saturating_sub(salted) },
            })
        };
        Self {
            subject,
            name: sheet.shown.palette.text(subject).to_owned(),
            counts: flow
                .view
                .consumers
                .iter()
                .filter_map(|consumer| partial_count(consumer.node))
                .collect(),
            total,
            sent: (!sheet.style.hides_results).then(|| focus.writes().about(subject).sent),
        }
    }

    pub(super) fn notes_of(&self, node: NodeId) -> Option<Vec<String>> {
        let count = grouped(self.counts.iter().find(|partial| partial.node == node)?.count);
        Some(vec![format!("{count} × {}", self.name), count])
    }

    /// Returns a sentence about the total; `None` while that is hidden.
    pub(super) fn description(&self) -> Option<String> {
        let consumers = counted(self.counts.len() as u64, "consumer");
        let total = grouped(self.total);
        self.sent
            .map(|_| format!("The counts of {consumers} for {} add up to {total}.", self.name))
    }

    /// Draws the box of the total in `body`, and a ribbon to it from each card that has a count.
    pub(super) fn shapes(&self, sheet: &mut Sheet, body: Rect, cards: &[Card]) -> Vec<Shape> {
        let ink = Ink::without_letters(sheet.shown.palette.colour(self.subject));
        let counts = cards.iter().filter_map(|card| {
            let partial = self.counts.iter().find(|partial| Some(partial.node) == card.node())?;
            Some((card, partial))
        });

        // The ribbons enter the box side by side, each as wide as its share of the total.
        let all_ribbons_width = RIBBONS_SHARE * body.w;
        let mut top = body.centre().y - all_ribbons_width / 2.0;
        let mut shapes = Vec::new();
        for (card, partial) in counts {
            let width = all_ribbons_width * partial.count as f64 / self.total.max(partial.count) as f64;
            let ribbon = Course::Horizontal(card.exit(), Point::new(body.x, top + width / 2.0));
            shapes.push(
                ink.stroke(width.max(THINNEST).round())
                    .flat()
                    .faded(0.6)
                    .path(ribbon.path()),
            );
            top += width;
            self.explain(sheet, card.rect, partial);
        }

        shapes.push(Ink::Panel.fill().edged(ink, 2.0).rect(body, RADIUS));
        shapes.extend(self.labels(sheet, body));
        shapes
    }

    /// Says below or above a consumer's card how much of its count is from before the key was salted. In a narrow
    /// picture, shows the count there instead. `Sheet::caption` draws the first of its variants that has space.
    fn explain(&self, sheet: &mut Sheet, card: Rect, partial: &PartialCount) {
        let y = card.bottom() + 0.75 * sheet.font;
        if sheet.is_narrow() {
            let ink = Ink::Key(sheet.shown.palette.colour(self.subject));
            let count = sheet
                .text(card.centre().x, y, ink, grouped(partial.count))
                .strong()
                .middle();
            let above = count.clone().at(count.at.x, card.y - 0.3 * sheet.font);
            return sheet.caption(CaptionStyle::Filled, [above, count]);
        }
        // Only a beginner's picture has this note.
        if partial.unsalted == 0 || !sheet.style.is_simplified {
            return;
        }

        let count = grouped(partial.unsalted);
        let texts = [
            format!("{count} from before the salt"),
            format!("{count} before the salt"),
        ];
        let label = |y: f64, text: &String| sheet.text(card.centre().x, y, Ink::Soft, text).middle();
        let labels = [y, card.y - 0.75 * sheet.font].map(|y| texts.each_ref().map(|text| label(y, text)));
        sheet.caption(
            CaptionStyle::Plain,
            labels
                .into_iter()
                .flatten()
                .filter(|label| label.width() <= 1.35 * card.w),
        );
    }

    /// Returns the total, and how it compares with the number of records sent.
    fn labels(&self, sheet: &Sheet, body: Rect) -> Vec<Shape> {
        let Point { x, y } = body.centre();
        let pitch = (LINE_PITCH * sheet.font).max(0.26 * body.h);
        let line = |y: f64, ink: Ink, text: String| sheet.text(x, y, ink, text).middle();
        let name = line(y - pitch, Ink::Soft, format!("all {}", self.name));
        let name = name.clone().or(name.text(&self.name), body.w);

        // `sent` is `None` while the lesson hides its results.
        let total = if self.sent.is_some() {
            grouped(self.total)
        } else {
            "?".to_owned()
        };
        let total = line(y, Ink::Text, total).strong();
        // The total is as large as the box allows, with a small margin.
        let scale = (body.w / total.width() - 0.1).clamp(1.0, TOTAL_SCALE);
        // The baseline lies below the centre, so that the digits are centred.
        let total = total.size(scale * sheet.font).at(x, y + 0.36 * scale * sheet.font);

        // The total equals the number sent, exceeds it because of duplicates, or has yet to reach it.
        let comparison = self.sent.map(|sent| match self.total.checked_sub(sent) {
            Some(0) => line(y + pitch, Ink::Ok, "✓ exact".to_owned()),
            Some(surplus) => line(
                y + pitch,
                sheet.shown.ink_of(IntendedSymptom::Repeated),
                format!("+{}", grouped(surplus)),
            ),
            None => line(y + pitch, Ink::Soft, format!("of {}", grouped(sent))),
        });
        let labels = [name, total]
            .into_iter()
            .chain(comparison.filter(|comparison| comparison.width() <= body.w));
        labels.map(Shape::Text).collect()
    }
}
