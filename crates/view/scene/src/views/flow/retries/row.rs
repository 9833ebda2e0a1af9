//! The row of a retry topic or the DLQ: its name, its strip, and the card of its reader.

use super::topics::SideTopic;
use crate::drawing::{Click, ConsumerLook, ReaderLine, RowBounds, Sheet, StoredRecord};
use crate::rates::record_flow;
use crate::target::Target;
use crate::views::flow::layout::Layout;
use crate::views::flow::{Flow, consumers, scale};
use partitura_draw::{Ink, Label, Pitch, Placement, Point, Rect, Shape, Strip, around, symbols};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Offset, SECOND};
use partitura_format::{counted, grouped, time_exact};
use partitura_run::derived::projections::system::Party;
use partitura_run::time::legs::{Leg, Stop};

/// The most width of the topics' names, as a share of the picture's.
const MAX_NAMES_SHARE: f64 = 0.3;
const NAME_GAP: f64 = 8.0;
/// The space between a card and the line of failed records above it.
const CARD_GAP: f64 = 4.0;

/// A retry topic or the DLQ with its position on screen.
pub(super) struct SideRow<'t> {
    pub(super) topic: &'t SideTopic<'t>,
    pub(super) bounds: RowBounds,
    pub(super) strip: Strip,
    pub(super) card: Rect,
    /// The cursor with its line to the card; `None` for a DLQ that no redrive has read.
    pub(super) line: Option<ReaderLine>,
}

/// Lays out the row of each retry topic and of the DLQ: its strip, its reader's card, and the line between them. A
/// topic that does not exist yet has no `shown` partition, and is drawn as empty.
pub(super) fn lay_out<'t>(
    sheet: &mut Sheet,
    flow: &Flow,
    layout: &Layout,
    topics: &'t [SideTopic],
) -> Vec<SideRow<'t>> {
    let row = |(topic, bounds): (&'t SideTopic, &RowBounds)| {
        let mut bounds = *bounds;
        let written = topic
            .shown
            .and_then(|side| record_flow(sheet.run, Party::Output(sheet.focus.group), side.id));
        let per_s = written.map_or(0.0, |written| written.per_s(sheet.now));
        let end = topic.shown.map_or(Offset::ZERO, |side| side.log.end());
        let next = topic.shown.map_or(Offset::ZERO, |side| side.next.min(end));
        let start = topic.shown.map_or(Offset::ZERO, |side| side.log.start());
        // A few failures keep their tiles beside a topic of squares.
        let strip = match layout.scale {
            Some(scale) if scale::outgrows_tiles(sheet, &topic.id(), topic.backlog(), per_s / 2.0) => {
                bounds = RowBounds::with_strip(bounds.all, scale.squares.height() + scale::PADDING, 0.55);
                scale.strip(bounds.strip, start..end, next)
            }
            _ => {
                let cell_width = sheet.cell_width(bounds.strip, end, flow.names_keys);
                Strip::new(
                    bounds.strip,
                    Pitch::of_cells(bounds.strip.w, cell_width),
                    start.0..end.0,
                )
            }
        };

        let top = bounds.ribbon_y(0.0) + CARD_GAP;
        let height = (bounds.all.bottom() - top).min(consumers::max_height(sheet));
        // The card is centred on the line to the row's only reader, as far as the row allows.
        let y = bounds.line_y(0, 1);
        let card = Rect {
            y: (y - height / 2.0).min(bounds.all.bottom() - height),
            h: height,
            ..layout.cards
        };
        // Nothing reads the DLQ until there is a redrive. `done` counts the records that were redriven.
        let has_reader = topic.role != ConsumerRole::DeadLetter || topic.done > 0 || is_redriving(sheet);
        let inlet = Point::new(card.x, y.min(card.bottom() - 0.3 * card.h));
        SideRow {
            topic,
            line: has_reader.then(|| ReaderLine::new(bounds.strip, strip.border(next.0), y, Some(inlet))),
            bounds,
            strip,
            card,
        }
    };
    topics.iter().zip(&layout.side_rows).map(row).collect()
}

/// Whether a followed record has set off back to its topic. The redrive counts it only later.
fn is_redriving(sheet: &Sheet) -> bool {
    let is_redrive = |leg: &&Leg| matches!(leg.stop, Stop::Forwarded(_)) && leg.role == ConsumerRole::Main;
    let mut redrives = sheet.run.legs().iter().filter(is_redrive);
    redrives.any(|leg| leg.time.start <= sheet.now)
}

/// Returns the width that the names of the topics need, left of their strips.
pub(in crate::views::flow) fn names_width(sheet: &Sheet, topics: &[SideTopic]) -> f64 {
    let widths = topics
        .iter()
        .map(|topic| name(sheet, topic, 0.0, 0.0).width() + NAME_GAP);
    widths.fold(0.0, f64::max)
}

/// Returns the topic's name, which ends at `right`. If it is too long, its role stands for it.
fn name(sheet: &Sheet, topic: &SideTopic, right: f64, y: f64) -> Label {
    let role = match topic.role {
        ConsumerRole::Retry(tier) => format!("retry topic {tier}"),
        _ => "dead letters".to_owned(),
    };
    let label = |text: &str| {
        sheet
            .text(right, y, Ink::Text, text)
            .strong_if(!sheet.is_narrow())
            .end()
    };
    label(&topic.name).or(label(&role), MAX_NAMES_SHARE * sheet.size.0)
}

impl SideRow<'_> {
    /// The free slot for the next record.
    pub(super) fn next_slot(&self) -> Rect {
        self.strip.slot(self.strip.end())
    }

    /// Draws the topic's name and a note left of the strip, and the reader's card right of it.
    pub(super) fn draw_labels_and_card(&self, sheet: &mut Sheet, layout: &Layout) {
        let topic = self.topic;
        let right = self.strip.rect.x - NAME_GAP;
        let y = self.strip.rect.centre().y;
        // The name is this far above the middle of the strip, and the note this far below it.
        let rise = (0.62 * sheet.font).min(self.bounds.all.h / 4.0);
        let mut shapes = vec![Shape::Text(name(sheet, topic, right, y - rise))];

        let (ink, texts) = self.notes();
        let note = sheet.text(right, y + rise, ink, "").end().fitting(&texts, right);
        shapes.extend(note.map(Shape::Text));
        shapes.extend(self.backoff(sheet));

        // Only a topic with a reader has a line and a card.
        if self.line.is_some() {
            // Count only the partition that is drawn. The whole topic's count would seem to contradict the strip.
            let retries = &sheet.run.projections().retries;
            let succeeded = topic.shown.map_or(0, |side| retries.succeeded_in(side.id));
            let count = grouped(succeeded);
            let (name, notes) = match topic.delay_us {
                Some(_) if succeeded == 0 => ("retry", Vec::new()),
                Some(_) => ("retry", vec![format!("{count} succeeded"), format!("{count} OK")]),
                None => ("redrive", vec![format!("{} sent back", grouped(topic.done))]),
            };
            let look = ConsumerLook {
                notes,
                ..ConsumerLook::several(name.to_owned())
            };
            shapes.extend(look.card(sheet.font).shapes(self.card));
            sheet.keep_clear(self.card);
        }
        sheet.layer(format!("{}-labels", topic.id()), shapes);

        let bounds = Rect {
            x: layout.keys.x,
            w: self.bounds.strip.right() - layout.keys.x,
            ..self.strip.rect
        };
        let click = Click::on(match topic.delay_us {
            Some(_) => Target::RetryTopic,
            None => Target::DeadLetterQueue,
        });
        sheet.hotspot(topic.id(), bounds, topic.description(), click).value = Some(topic.waiting);
    }

    /// Returns the colour and the variants of the line below the topic's name, the longest first.
    fn notes(&self) -> (Ink, Vec<String>) {
        let topic = self.topic;
        // The note names the partition that is drawn only if there are several, and it has records.
        let shown = topic
            .shown
            .filter(|side| topic.partitions > 1 && side.log.records() > 0);
        let in_partition = |text: &str| shown.map(|side| format!("{text} · P{}", side.id.index));
        // A retry topic shows its delay. The DLQ has none, and shows its dead letters.
        let (ink, text) = match topic.delay_us {
            Some(delay_us) => (Ink::Soft, format!("waits {}", time_exact(delay_us))),
            None if topic.waiting == 0 => (Ink::Soft, "DLQ".to_owned()),
            // The strip shows one partition, and others have dead letters too.
            None if let Some(side) = shown.filter(|side| side.waiting < topic.waiting) => {
                let [own, all] = [side.waiting, topic.waiting].map(grouped);
                return (
                    Ink::Bad,
                    vec![format!("P{}: {own} of {all}", side.id.index), format!("{all} in all")],
                );
            }
            None => (Ink::Bad, counted(topic.waiting, "dead letter")),
        };
        (ink, in_partition(&text).into_iter().chain([text]).collect())
    }

    /// Draws the backoff of the first record in a retry topic, as a ring that runs down beside the records.
    fn backoff(&self, sheet: &mut Sheet) -> Option<Shape> {
        let (side, delay_us) = self.topic.shown.zip(self.topic.delay_us)?;
        let first = StoredRecord::at(side.log, side.next)?;
        let left_us = (first.sent_us + delay_us).checked_sub(sheet.now)?;

        let slot = self.strip.next_cell();
        let radius = (0.46 * self.strip.rect.h).min(1.6 * sheet.font);
        // The ring leaves space for the crosses of the record before it.
        let x = (slot.x + 1.5 * radius).min(self.bounds.strip.right() - radius);
        let centre = Point::new(x, self.strip.rect.centre().y);
        sheet.keep_clear(around(centre, 2.0 * radius, 2.0 * radius));

        let mut shapes = vec![Ink::Paper.fill().circle(centre, radius)];
        shapes.extend(symbols::ring(
            centre,
            radius,
            left_us as f64 / delay_us.max(1) as f64,
            Ink::Warn,
        ));
        let seconds = sheet.text(x, centre.y, Ink::Text, left_us.div_ceil(SECOND).to_string());
        if seconds.width() < 1.2 * radius && radius >= 0.8 * sheet.font {
            shapes.push(Shape::Text(seconds.strong().middle()));
        }
        Some(Shape::group("backoff", Placement::Layout, shapes))
    }
}
