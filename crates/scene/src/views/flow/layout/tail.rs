//! Draws the column right of the consumers: their counts flowing into one sum, or the named records in the order in
//! which they were read.

use super::FlowScene;
use crate::symptom_marks::intended_symptom_ink;
use crate::views::flow::model::{FlowModel, FlowOutput, FlowSum};
use crate::views::flow::record::{FlowRecord, PlacedRecord, Station};
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect, Shape, text_at};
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
        let left = left_edge(&self.model);
        let ink = Ink::Key(sum.mark.colour);
        let y = columns.centre_y();
        let full = (SUM_FLOW_SHARE * columns.rows_height()).min(MAX_SUM_FLOW);
        let height = (full + SUM_PADDING).max(MIN_SUM_HEIGHT);
        let frame = Rect::new(left, y - height / 2.0, columns.tail.right - left, height);

        let mut bands = PathData::default();
        let mut filled = y - full / 2.0;
        let counts = sum.counts.iter();
        let mut counts: Vec<_> = counts
            .filter_map(|counts| Some((self.card(counts.node)?.rect, counts)))
            .collect();
        sort_by(&mut counts, |a, b| a.0.y.total_cmp(&b.0.y));
        let pitch = columns.rows_height() / self.cards.len().max(1) as f64;
        for (card, counts) in counts {
            let whole = [(String::new(), counts.whole)];
            // A lesson speaks of one count for each consumer.
            let has_space =
                !columns.is_narrow && !self.model.is_lesson && counts.parts.len() as f64 * COUNT_PITCH <= pitch;
            let parts = if has_space { &counts.parts[..] } else { &whole };
            for (row, (salt, count)) in parts.iter().enumerate() {
                let width = full * *count as f64 / sum.total.max(*count) as f64;
                let y = card.centre().y + COUNT_PITCH * (row as f64 - (parts.len() as f64 - 1.0) / 2.0);
                let text =
                    |text: &str| text_at(card.right() + PILL_GAP, y, PILL_FONT, text.trim_start_matches(": ")).strong();
                let space = left - card.right() - PILL_MARGIN;
                let mut label = text(&format!("{salt}: {}", grouped(*count))).or(text(&grouped(*count)), space);

                let from = Point::new(
                    if columns.is_narrow {
                        card.right()
                    } else {
                        label.bounds().right()
                    },
                    y,
                );
                let start_width = width.clamp(
                    THINNEST,
                    if columns.is_narrow {
                        card.h - CARD_MARGIN
                    } else {
                        COUNT_PITCH - BAND_GAP
                    },
                );
                bands.add_ribbon(&[
                    (from, start_width),
                    (Point::new(left, filled + width / 2.0), (width - 1.0).max(THINNEST)),
                ]);
                filled += width;

                let pill_y = if columns.is_narrow { card.y } else { y };
                if columns.is_narrow {
                    // There is no space beside the card, so the count lies on its upper edge.
                    label = text(&grouped(*count));
                    label.at = Point::new(card.centre().x - label.width() / 2.0, label.at.y + pill_y - y);
                }
                if !columns.is_narrow || card.h >= 2.0 * COUNT_PITCH {
                    let frame = Rect::new(
                        label.at.x - PILL_RADIUS,
                        pill_y - PILL_HEIGHT / 2.0,
                        label.width() + PILL_PADDING,
                        PILL_HEIGHT,
                    );
                    self.labels
                        .extend([ink.fill().rect(frame, PILL_RADIUS), Ink::OnKey.text(label)]);
                }
            }
        }

        let mut shapes = vec![ink.fill().faded(0.62).path(bands)];
        shapes.extend(self.total_box(sum, frame));
        self.add_layer("sum", shapes);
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
        let space = slot.right() - 3.0 - x;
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
            let text = |text| text_at(tile.rect.right() + pad + 2.0, y, size, text).strong();
            shapes
                .push(Ink::Warn.text(text("overtaken").or(text("late"), slot.right() - tile.rect.right() - pad - 4.0)));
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
