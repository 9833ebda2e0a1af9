//! Draws the column right of the consumers: their counts flowing into one sum, or the named records in the order in
//! which they were read.

use super::FlowScene;
use crate::symptom_marks::intended_symptom_ink;
use crate::views::flow::model::{FlowModel, FlowOutput, FlowSum};
use crate::views::flow::record::{FlowRecord, PlacedRecord, Station};
use partitura_draw::{Ink, Label, PathData, Point, RecordLook, Rect, Shape, text_at};
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;
use tiny_sort::stable::sort_by;

// The share of the column that the incoming bands or lines take.
const BANDS_SHARE: f64 = 0.6;
const LINES_SHARE: f64 = 0.2;

// The box of a database or a service.
const BOX_SHARE: f64 = 0.36;
const MIN_BOX_HEIGHT: f64 = 70.0;
const MAX_BOX_HEIGHT: f64 = 150.0;

// The sum and the bands that feed it.
const SUM_FLOW_SHARE: f64 = 0.16;
const MAX_SUM_FLOW: f64 = 84.0;
const SUM_PADDING: f64 = 16.0;
const MIN_SUM_HEIGHT: f64 = 76.0;
const SUM_RADIUS: f64 = 11.0;
const THINNEST: f64 = 1.3;
const CARD_MARGIN: f64 = 8.0;
const BAND_GAP: f64 = 3.0;
const TEXT_MARGIN: f64 = 6.0;
const DIGIT_ASPECT: f64 = 0.64;
const SMALL_FONT: f64 = 10.0;
const MAX_TOTAL_FONT: f64 = 19.0;
const SUM_LINE_PITCH: f64 = 22.0;
const NAME_FONT: f64 = 12.0;
const FONT: f64 = 11.5;

// The pill with a consumer's count.
const PILL_GAP: f64 = 9.0;
const PILL_FONT: f64 = 11.0;
const PILL_MARGIN: f64 = 30.0;
const PILL_RADIUS: f64 = 5.0;
const PILL_PADDING: f64 = 8.0;
const PILL_HEIGHT: f64 = 16.0;

// The slots of the read order. A high slot has the name below the tile.
const MAX_SLOT_PITCH: f64 = 84.0;
const SLOT_GAP: f64 = 12.0;
const SLOT_RADIUS: f64 = 9.0;
const ARROW_RISE: f64 = 3.5;
const ARROW_HEAD: f64 = 5.0;
const HIGH_SLOT: f64 = 50.0;
const TILE_Y_SHARE: f64 = 0.32;
const NAME_MARGIN: f64 = 3.0;
const LATE_LABEL_MARGIN: f64 = 2.0;
const NAME_INDENT: f64 = 8.0;
const NAME_Y_SHARE: f64 = 0.8;
const TILE_WIDTH: f64 = 22.0;
const SLOT_PAD: f64 = 10.0;
const MAX_TILE_HEIGHT: f64 = 26.0;
const NARROW_SLOT_PAD: f64 = 4.5;
const HEIGHT_FOR_TWO_LINES: f64 = 24.0;
const FIRST_LINE_RISE: f64 = 7.0;
const SECOND_LINE_DROP: f64 = 5.0;

/// The distance between two counts of one consumer.
const COUNT_PITCH: f64 = 18.0;

/// The left edge of the sum or the list. The space before it is for the bands that lead there.
pub(super) fn left_edge(model: &FlowModel) -> f64 {
    let tail = model.columns.tail;
    tail.left
        + tail.width()
            * if matches!(model.tail, Some(FlowOutput::Sum(_))) && !model.columns.is_narrow {
                BANDS_SHARE
            } else {
                LINES_SHARE
            }
}

/// A count that flows from a consumer's card into the sum.
#[derive(Clone, Copy)]
struct PartialCount<'s> {
    card: Rect,
    y: f64,
    /// The salt that was counted; empty for all of the consumer's records, or for an unsalted key.
    salt: &'s str,
    count: u64,
}

impl PartialCount<'_> {
    /// Returns the label right of the card. It names the salt if that fits into `space`.
    fn label(&self, space: f64) -> Label {
        let label = |text: String| text_at(self.card.right() + PILL_GAP, self.y, PILL_FONT, text).strong();
        let count = grouped(self.count);
        if self.salt.is_empty() {
            return label(count);
        }
        label(format!("{}: {count}", self.salt)).or(label(count), space)
    }
}

/// Draws a label on a pill whose centre line is `y`.
fn count_pill(label: Label, y: f64, ink: Ink) -> [Shape; 2] {
    let frame = Rect::new(
        label.at.x - PILL_RADIUS,
        y - PILL_HEIGHT / 2.0,
        label.width() + PILL_PADDING,
        PILL_HEIGHT,
    );
    [ink.fill().rect(frame, PILL_RADIUS), Ink::OnKey.text(label)]
}

impl FlowScene {
    pub(super) fn draw_tail(&mut self) {
        match &self.model.clone().tail {
            Some(FlowOutput::Sum(sum)) => self.draw_sum(sum),
            Some(FlowOutput::Database(database)) => self.draw_database(database),
            Some(FlowOutput::Service { is_down }) => self.draw_service(*is_down),
            Some(FlowOutput::Order(records)) => self.draw_order(records),
            None => {}
        }
    }

    /// Returns the bounds of the database or service that all consumers call, and the lines from their cards to it.
    pub(super) fn tail_box(&self) -> (Rect, PathData) {
        let columns = self.columns;
        let left = left_edge(&self.model);
        let y = columns.centre_y();
        let height = (BOX_SHARE * columns.rows_height()).clamp(MIN_BOX_HEIGHT, MAX_BOX_HEIGHT);
        let body = Rect::new(left, y - height / 2.0, columns.tail.right - left, height);
        let mut lines = PathData::default();
        for card in &self.cards {
            lines.add_curve(Point::new(card.rect.right(), card.rect.centre().y), Point::new(left, y));
        }
        (body, lines)
    }

    fn draw_sum(&mut self, sum: &FlowSum) {
        let columns = self.columns;
        let ink = Ink::Key(sum.mark.colour);
        let total_thickness = (SUM_FLOW_SHARE * columns.rows_height()).min(MAX_SUM_FLOW);
        let height = (total_thickness + SUM_PADDING).max(MIN_SUM_HEIGHT);
        let left = left_edge(&self.model);
        let frame = Rect::new(
            left,
            columns.centre_y() - height / 2.0,
            columns.tail.right - left,
            height,
        );

        // Each partial count is a band. The bands enter the box side by side, as thick as their share of the total.
        let mut bands = PathData::default();
        let mut entry_top = columns.centre_y() - total_thickness / 2.0;
        for partial in self.partial_counts(sum) {
            let PartialCount { card, y, count, .. } = partial;
            let label = partial.label(left - card.right() - PILL_MARGIN);
            let (start_x, max_start_thickness) = if columns.is_narrow {
                (card.right(), card.h - CARD_MARGIN)
            } else {
                (label.bounds().right(), COUNT_PITCH - BAND_GAP)
            };
            let thickness = total_thickness * count as f64 / sum.total.max(count) as f64;
            bands.add_ribbon(&[
                (Point::new(start_x, y), thickness.clamp(THINNEST, max_start_thickness)),
                (
                    Point::new(left, entry_top + thickness / 2.0),
                    (thickness - 1.0).max(THINNEST),
                ),
            ]);
            entry_top += thickness;

            if !columns.is_narrow {
                self.labels.extend(count_pill(label, y, ink));
            } else if card.h >= 2.0 * COUNT_PITCH {
                // There is no space beside the card, so the count lies on its upper edge.
                let mut label = text_at(0.0, card.y, PILL_FONT, grouped(count)).strong();
                label.at.x = card.centre().x - label.width() / 2.0;
                self.labels.extend(count_pill(label, card.y, ink));
            }
        }

        let mut shapes = vec![ink.fill().faded(0.62).path(bands)];
        shapes.extend(self.total_box(sum, frame));
        self.add_layer("sum", shapes);
    }

    /// Lists the counts from top to bottom: one for each salt if there is space, else one for each consumer.
    fn partial_counts<'s>(&self, sum: &'s FlowSum) -> Vec<PartialCount<'s>> {
        let consumers = sum.counts.iter();
        let mut consumers: Vec<_> = consumers
            .filter_map(|counts| Some((self.card(counts.node)?.rect, counts)))
            .collect();
        sort_by(&mut consumers, |(a, _), (b, _)| a.y.total_cmp(&b.y));

        let card_pitch = self.columns.rows_height() / self.cards.len().max(1) as f64;
        let mut partials = Vec::new();
        for (card, counts) in consumers {
            let salts = counts.parts.len() as f64;
            // A lesson speaks of one count for each consumer.
            if self.columns.is_narrow || self.model.is_lesson || salts * COUNT_PITCH > card_pitch {
                partials.push(PartialCount {
                    card,
                    y: card.centre().y,
                    salt: "",
                    count: counts.whole,
                });
                continue;
            }
            for (row, (salt, count)) in counts.parts.iter().enumerate() {
                let y = card.centre().y + COUNT_PITCH * (row as f64 - (salts - 1.0) / 2.0);
                partials.push(PartialCount {
                    card,
                    y,
                    salt,
                    count: *count,
                });
            }
        }
        partials
    }

    /// Draws the total, and how it compares with the number of records sent.
    fn total_box(&self, sum: &FlowSum, frame: Rect) -> Vec<Shape> {
        let y = self.columns.centre_y();
        let x = frame.centre().x;
        let space = frame.w - TEXT_MARGIN;
        let total = sum.sent.map_or_else(|| "?".to_owned(), |_| grouped(sum.total));
        let size = (space / (DIGIT_ASPECT * total.chars().count() as f64)).clamp(SMALL_FONT, MAX_TOTAL_FONT);
        let name = text_at(x, y - SUM_LINE_PITCH, NAME_FONT, format!("Σ {}", sum.name));
        let mut shapes = vec![
            Ink::Panel
                .fill()
                .edged(Ink::Key(sum.mark.colour), 2.0)
                .rect(frame, SUM_RADIUS),
            Ink::Soft.text(name.middle().fit(space)),
            Ink::Text.text(text_at(x, y, size, total).strong().middle()),
        ];

        let (state_ink, state) = match sum.sent {
            None => (Ink::Soft, String::new()),
            Some(sent) if sent == sum.total => (Ink::Ok, "✓ exact".to_owned()),
            Some(sent) if sent > sum.total => (Ink::Soft, format!("of {}", grouped(sent))),
            Some(sent) => (
                intended_symptom_ink(IntendedSymptom::Repeated, self.model.intended),
                format!("+{}", grouped(sum.total - sent)),
            ),
        };
        let state = text_at(x, y + SUM_LINE_PITCH, FONT, state).middle();
        if state.width() <= space {
            shapes.push(state_ink.text(state));
        }
        shapes
    }

    fn draw_order(&mut self, records: &[FlowRecord]) {
        let columns = self.columns;
        let left = left_edge(&self.model);
        let slot_count = self.model.highlights.named.len().max(records.len()).max(2);
        let pitch = (columns.rows_height() / slot_count as f64).min(MAX_SLOT_PITCH);
        let top = (columns.top + columns.bottom - pitch * slot_count as f64) / 2.0;
        let mut shapes = Vec::new();
        let mut tiles = Vec::new();
        for index in 0..slot_count {
            let slot = Rect::new(
                left,
                top + pitch * index as f64,
                columns.tail.right - left,
                pitch - SLOT_GAP,
            );
            if index > 0 {
                let mut arrow = PathData::default();
                arrow.add_arrow(
                    Point::new(slot.centre().x, 0.0),
                    Point::new(slot.centre().x, slot.y - ARROW_RISE),
                    ARROW_HEAD,
                );
                shapes.push(Ink::Soft.stroke(1.5).path(arrow));
            }

            let Some(record) = records.get(index) else {
                shapes.push(Ink::Edge.stroke(1.0).dashed().rect(slot, SLOT_RADIUS));
                continue;
            };
            let is_late = record.look == RecordLook::Late;
            let ink = if is_late { Ink::Warn } else { Ink::Edge };
            if let Station::Listed(node) = record.station
                && let Some(card) = self.card(node)
            {
                let mut line = PathData::default();
                line.add_curve(
                    Point::new(card.rect.right(), card.rect.centre().y),
                    Point::new(slot.x, slot.centre().y),
                );
                shapes.push(Ink::Soft.stroke(1.5).path(line));
            }
            shapes.push(
                Ink::Panel
                    .fill()
                    .edged(ink, if is_late { 2.0 } else { 1.0 })
                    .rect(slot, SLOT_RADIUS),
            );

            tiles.push(self.fill_slot(record, slot, &mut shapes));
        }
        shapes.extend(self.add_tiles(tiles));
        self.add_layer("order", shapes);
    }

    /// Adds the name of a record in the read order to `shapes`, and returns its tile.
    fn fill_slot(&mut self, record: &FlowRecord, slot: Rect, shapes: &mut Vec<Shape>) -> PlacedRecord {
        let columns = self.columns;
        let is_high = slot.h >= HIGH_SLOT;
        let y = if is_high {
            slot.y + TILE_Y_SHARE * slot.h
        } else {
            slot.centre().y
        };
        let mut tile = PlacedRecord::new(
            record,
            Point::new(0.0, y),
            (TILE_WIDTH, (slot.h - SLOT_PAD).min(MAX_TILE_HEIGHT)),
        );
        let (pad, size) = if columns.is_narrow {
            (NARROW_SLOT_PAD, SMALL_FONT)
        } else {
            (SLOT_PAD, FONT)
        };
        tile.rect.x = slot.x + pad;

        let name = record.title.as_ref().map_or("", |title| &title.text);
        let (x, name_y) = if is_high {
            (slot.x + NAME_INDENT, slot.y + NAME_Y_SHARE * slot.h)
        } else {
            (tile.rect.right() + pad, y)
        };
        let space = slot.right() - NAME_MARGIN - x;
        let line = |y: f64, text: &str| text_at(x, y, size, text);
        let wraps = slot.h >= HEIGHT_FOR_TWO_LINES && line(0.0, name).width() > space;
        let lines = match middle_space(name) {
            Some((first, second)) if wraps => vec![
                line(name_y - FIRST_LINE_RISE, first),
                line(name_y + SECOND_LINE_DROP, second),
            ],
            _ => vec![line(name_y, name)],
        };
        let to = if tile.tile().has_label() {
            &mut self.labels
        } else {
            &mut *shapes
        };
        to.extend(lines.into_iter().map(|line| Ink::Text.text(line.fit(space))));

        let is_late = record.look == RecordLook::Late;
        if is_late && is_high {
            let text = |text| text_at(tile.rect.right() + pad + LATE_LABEL_MARGIN, y, size, text).strong();
            let space = slot.right() - tile.rect.right() - pad - 2.0 * LATE_LABEL_MARGIN;
            shapes.push(Ink::Warn.text(text("overtaken").or(text("late"), space)));
        }
        tile
    }
}

/// Splits a name at the space nearest to its middle. Returns `None` if it has no space.
fn middle_space(name: &str) -> Option<(&str, &str)> {
    let (at, _) = name
        .match_indices(' ')
        .min_by_key(|(at, _)| at.abs_diff(name.len() / 2))?;
    Some((&name[..at], &name[at + 1..]))
}
