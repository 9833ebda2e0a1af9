//! Right of the consumers: their counts flow into one sum, or the named records line up as they are read.

use super::FlowScene;
use crate::brokers::geometry::{Point, Rect};
use crate::flow::model::{FlowModel, FlowSum, Tail};
use crate::flow::record::{FlowRecord, RecordLook, Station};
use crate::flow::shape::{Ink, PathData, words_at};
use crate::flow::tile::Tile;
use partitura_run::format::grouped;

/// The left edge of the sum or of the list. The room before it is for the bands that lead there.
pub(super) fn left_edge(model: &FlowModel) -> f64 {
    let (left, right) = model.columns.tail;
    left + (right - left)
        * if matches!(model.tail, Some(Tail::Sum(_))) && !model.columns.is_narrow {
            0.48
        } else {
            0.2
        }
}

impl FlowScene {
    pub(super) fn draw_tail(&mut self) {
        match &self.model.clone().tail {
            Some(Tail::Sum(sum)) => self.draw_sum(sum),
            Some(Tail::Order(records)) => self.draw_order(records),
            None => {}
        }
    }

    fn draw_sum(&mut self, sum: &FlowSum) {
        let (columns, left, ink) = (self.columns, left_edge(&self.model), Ink::Key(sum.mark.colour));
        let (y, full) = (
            (columns.rows.0 + columns.rows.1) / 2.0,
            (0.16 * (columns.rows.1 - columns.rows.0)).min(84.0),
        );
        let height = (full + 16.0).max(76.0);
        let frame = Rect::new(left, y - height / 2.0, columns.tail.1 - left, height);
        let (mut bands, mut shapes, mut filled) = (PathData::default(), Vec::new(), y - full / 2.0);
        let mut counts: Vec<(Rect, u64)> = sum
            .counts
            .iter()
            .filter_map(|(node, count)| Some((self.card(*node)?.rect, *count)))
            .collect();
        counts.sort_by(|a, b| a.0.y.total_cmp(&b.0.y));
        for (card, count) in counts {
            let width = full * count as f64 / sum.total.max(count) as f64;
            let (from, own) = (
                Point::new(card.right(), card.centre().y),
                width.clamp(1.3, card.h - 8.0),
            );
            bands.add_ribbon(&[(from, own), (Point::new(left, filled + width / 2.0), width.max(1.3))]);
            filled += width;
            if !columns.is_narrow {
                let label = words_at(from.x + 9.0, from.y, 11.5, grouped(count)).strong();
                shapes.extend([
                    Ink::Paper.fill().edged(ink, 1.0).rect(label.bounds().inset(-4.0), 6.0),
                    Ink::Text.text(label),
                ]);
            }
        }
        let (x, room) = (frame.centre().x, frame.w - 6.0);
        let total = grouped(sum.total);
        let size = (room / (0.64 * total.chars().count() as f64)).clamp(10.0, 19.0);
        let (state_ink, state) = match sum.sent.checked_sub(sum.total) {
            Some(0) => (Ink::Ok, "✓ exact".to_owned()),
            Some(_) => (Ink::Soft, format!("of {}", grouped(sum.sent))),
            None => (Ink::Bad, format!("+{}", grouped(sum.total - sum.sent))),
        };
        shapes.insert(0, ink.fill().faded(0.62).path(bands));
        shapes.extend([
            Ink::Panel.fill().edged(ink, 2.0).rect(frame, 11.0),
            Ink::Soft.text(
                words_at(x, y - 22.0, 12.0, format!("Σ {}", sum.name))
                    .middle()
                    .fit(room),
            ),
            Ink::Text.text(words_at(x, y, size, total).strong().middle()),
            state_ink.text(words_at(x, y + 22.0, 11.5, state).middle().fit(room)),
        ]);
        self.add_layer("sum", shapes);
    }

    fn draw_order(&mut self, records: &[FlowRecord]) {
        let (columns, left) = (self.columns, left_edge(&self.model));
        let places = self.model.story.named.len().max(records.len()).max(2);
        let pitch = ((columns.rows.1 - columns.rows.0) / places as f64).min(84.0);
        let top = (columns.rows.0 + columns.rows.1 - pitch * places as f64) / 2.0;
        let (mut shapes, mut tiles) = (Vec::new(), Vec::new());
        for place in 0..places {
            let slot = Rect::new(left, top + pitch * place as f64, columns.tail.1 - left, pitch - 12.0);
            if place > 0 {
                let mut arrow = PathData::default();
                arrow.add_arrow(
                    Point::new(slot.centre().x, 0.0),
                    Point::new(slot.centre().x, slot.y - 3.5),
                    5.0,
                );
                shapes.push(Ink::Soft.stroke(1.5).path(arrow));
            }
            let Some(record) = records.get(place) else {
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
                shapes.push(Ink::Key(record.mark.colour).stroke(2.0).path(line));
            }
            shapes.push(
                Ink::Panel
                    .fill()
                    .edged(ink, if is_late { 2.0 } else { 1.0 })
                    .rect(slot, 9.0),
            );
            let is_high = slot.h >= 50.0;
            let y = if is_high {
                slot.y + 0.36 * slot.h
            } else {
                slot.centre().y
            };
            let mut tile = Tile::new(record, Point::new(0.0, y), (22.0, (slot.h - 10.0).min(26.0)));
            tile.rect.x = slot.x + 10.0;
            let name = record.title.as_ref().map_or("", |title| &title.words);
            let (x, name_y) = if is_high {
                (slot.x + 8.0, slot.y + 0.8 * slot.h)
            } else {
                (tile.rect.right() + 9.0, y)
            };
            let name = Ink::Text.text(words_at(x, name_y, 11.5, name).fit(slot.right() - 4.0 - x));
            if tile.has_label() {
                self.labels.push(name)
            } else {
                shapes.push(name)
            }
            if is_late && is_high {
                let text = |text| words_at(tile.rect.right() + 12.0, y, 11.5, text).strong();
                shapes
                    .push(Ink::Warn.text(text("overtaken").or(text("late"), slot.right() - tile.rect.right() - 14.0)));
            }
            tiles.push(tile);
        }
        shapes.extend(self.add_tiles(tiles));
        self.add_layer("order", shapes);
    }
}
