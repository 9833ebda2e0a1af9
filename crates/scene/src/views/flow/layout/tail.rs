//! Draws the column right of the consumers: their counts flowing into one sum, or the named records in the order in
//! which they were read.

use super::FlowScene;
use crate::symptom_marks::intended_symptom_ink;
use crate::views::flow::model::{FlowModel, FlowOutput, FlowSum};
use crate::views::flow::record::{FlowRecord, PlacedRecord, Station};
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect, text_at};
use partitura_format::grouped;
use partitura_lesson::IntendedSymptom;
use tiny_sort::stable::sort_by;

/// The distance between two counts of one consumer.
const COUNT_PITCH: f64 = 18.0;

/// The left edge of the sum or the list. The space before it is for the bands that lead there.
pub(super) fn left_edge(model: &FlowModel) -> f64 {
    let (left, right) = model.columns.tail;
    left + (right - left)
        * if matches!(model.tail, Some(FlowOutput::Sum(_))) && !model.columns.is_narrow {
            0.6
        } else {
            0.2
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
        let y = (columns.rows.0 + columns.rows.1) / 2.0;
        let height = (0.36 * (columns.rows.1 - columns.rows.0)).clamp(70.0, 150.0);
        let body = Rect::new(left, y - height / 2.0, columns.tail.1 - left, height);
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
        let y = (columns.rows.0 + columns.rows.1) / 2.0;
        let full = (0.16 * (columns.rows.1 - columns.rows.0)).min(84.0);
        let height = (full + 16.0).max(76.0);
        let frame = Rect::new(left, y - height / 2.0, columns.tail.1 - left, height);
        let mut bands = PathData::default();
        let mut shapes = Vec::new();
        let mut filled = y - full / 2.0;
        let counts = sum.counts.iter();
        let mut counts: Vec<_> = counts
            .filter_map(|counts| Some((self.card(counts.node)?.rect, counts)))
            .collect();
        sort_by(&mut counts, |a, b| a.0.y.total_cmp(&b.0.y));
        let pitch = (columns.rows.1 - columns.rows.0) / self.cards.len().max(1) as f64;
        for (card, counts) in counts {
            let whole = [(String::new(), counts.whole)];
            // A lesson speaks of one count for each consumer.
            let has_space =
                !columns.is_narrow && !self.model.is_lesson && counts.parts.len() as f64 * COUNT_PITCH <= pitch;
            let parts = if has_space { &counts.parts[..] } else { &whole };
            for (row, (salt, count)) in parts.iter().enumerate() {
                let width = full * *count as f64 / sum.total.max(*count) as f64;
                let y = card.centre().y + COUNT_PITCH * (row as f64 - (parts.len() as f64 - 1.0) / 2.0);
                let text = |text: &str| text_at(card.right() + 9.0, y, 11.0, text.trim_start_matches(": ")).strong();
                let space = left - card.right() - 30.0;
                let mut label = text(&format!("{salt}: {}", grouped(*count))).or(text(&grouped(*count)), space);
                let from = Point::new(
                    if columns.is_narrow {
                        card.right()
                    } else {
                        label.bounds().right()
                    },
                    y,
                );
                let own = width.clamp(
                    1.3,
                    if columns.is_narrow {
                        card.h - 8.0
                    } else {
                        COUNT_PITCH - 3.0
                    },
                );
                bands.add_ribbon(&[
                    (from, own),
                    (Point::new(left, filled + width / 2.0), (width - 1.0).max(1.3)),
                ]);
                filled += width;
                let pill_y = if columns.is_narrow { card.y } else { y };
                if columns.is_narrow {
                    // There is no space beside the card, so the count lies on its upper edge.
                    label = text(&grouped(*count));
                    label.at = Point::new(card.centre().x - label.width() / 2.0, label.at.y + pill_y - y);
                }
                if !columns.is_narrow || card.h >= 2.0 * COUNT_PITCH {
                    let frame = Rect::new(label.at.x - 5.0, pill_y - 8.0, label.width() + 8.0, 16.0);
                    self.labels
                        .extend([ink.fill().rect(frame, 5.0), Ink::OnKey.text(label)]);
                }
            }
        }
        let x = frame.centre().x;
        let space = frame.w - 6.0;
        let total = sum.sent.map_or_else(|| "?".to_owned(), |_| grouped(sum.total));
        let size = (space / (0.64 * total.chars().count() as f64)).clamp(10.0, 19.0);
        let (state_ink, state) = match sum.sent {
            None => (Ink::Soft, String::new()),
            Some(sent) if sent == sum.total => (Ink::Ok, "✓ exact".to_owned()),
            Some(sent) if sent > sum.total => (Ink::Soft, format!("of {}", grouped(sent))),
            Some(sent) => (
                intended_symptom_ink(IntendedSymptom::Repeated, self.model.intended),
                format!("+{}", grouped(sum.total - sent)),
            ),
        };
        shapes.insert(0, ink.fill().faded(0.62).path(bands));
        shapes.extend([
            Ink::Panel.fill().edged(ink, 2.0).rect(frame, 11.0),
            Ink::Soft.text(
                text_at(x, y - 22.0, 12.0, format!("Σ {}", sum.name))
                    .middle()
                    .fit(space),
            ),
            Ink::Text.text(text_at(x, y, size, total).strong().middle()),
        ]);
        let state = text_at(x, y + 22.0, 11.5, state).middle();
        shapes.extend((state.width() <= space).then(|| state_ink.text(state)));
        self.add_layer("sum", shapes);
    }

    fn draw_order(&mut self, records: &[FlowRecord]) {
        let columns = self.columns;
        let left = left_edge(&self.model);
        let slot_count = self.model.highlights.named.len().max(records.len()).max(2);
        let pitch = ((columns.rows.1 - columns.rows.0) / slot_count as f64).min(84.0);
        let top = (columns.rows.0 + columns.rows.1 - pitch * slot_count as f64) / 2.0;
        let mut shapes = Vec::new();
        let mut tiles = Vec::new();
        for index in 0..slot_count {
            let slot = Rect::new(left, top + pitch * index as f64, columns.tail.1 - left, pitch - 12.0);
            if index > 0 {
                let mut arrow = PathData::default();
                arrow.add_arrow(
                    Point::new(slot.centre().x, 0.0),
                    Point::new(slot.centre().x, slot.y - 3.5),
                    5.0,
                );
                shapes.push(Ink::Soft.stroke(1.5).path(arrow));
            }
            let Some(record) = records.get(index) else {
                shapes.push(Ink::Edge.stroke(1.0).dashed().rect(slot, 9.0));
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
                    .rect(slot, 9.0),
            );
            let is_high = slot.h >= 50.0;
            let y = if is_high {
                slot.y + 0.32 * slot.h
            } else {
                slot.centre().y
            };
            let mut tile = PlacedRecord::new(record, Point::new(0.0, y), (22.0, (slot.h - 10.0).min(26.0)));
            let (pad, size) = if columns.is_narrow { (4.5, 10.0) } else { (10.0, 11.5) };
            tile.rect.x = slot.x + pad;
            let name = record.title.as_ref().map_or("", |title| &title.text);
            let (x, name_y) = if is_high {
                (slot.x + 8.0, slot.y + 0.8 * slot.h)
            } else {
                (tile.rect.right() + pad, y)
            };
            let space = slot.right() - 3.0 - x;
            let line = |y: f64, text: &str| text_at(x, y, size, text);
            let lines = match middle_space(name).filter(|_| slot.h >= 24.0 && line(0.0, name).width() > space) {
                Some((first, second)) => vec![line(name_y - 7.0, first), line(name_y + 5.0, second)],
                None => vec![line(name_y, name)],
            };
            let to = if tile.tile().has_label() {
                &mut self.labels
            } else {
                &mut shapes
            };
            to.extend(lines.into_iter().map(|line| Ink::Text.text(line.fit(space))));
            if is_late && is_high {
                let text = |text| text_at(tile.rect.right() + pad + 2.0, y, size, text).strong();
                shapes.push(
                    Ink::Warn.text(text("overtaken").or(text("late"), slot.right() - tile.rect.right() - pad - 4.0)),
                );
            }
            tiles.push(tile);
        }
        shapes.extend(self.add_tiles(tiles));
        self.add_layer("order", shapes);
    }
}

/// Splits a name at the space nearest to its middle. Returns `None` if it has no space.
fn middle_space(name: &str) -> Option<(&str, &str)> {
    let (at, _) = name
        .match_indices(' ')
        .min_by_key(|(at, _)| at.abs_diff(name.len() / 2))?;
    Some((&name[..at], &name[at + 1..]))
}
