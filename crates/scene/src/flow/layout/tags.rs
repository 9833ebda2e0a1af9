//! The names of records, and the labels of a step. Each finds a place where it covers no other text.

use super::FlowScene;
use crate::brokers::Target;
use crate::brokers::geometry::Rect;
use crate::flow::columns::Columns;
use crate::flow::record::{RecordLook, Station};
use crate::flow::shape::{Ink, Shape, words_at};
use crate::flow::tile::{NAME_SIZE, Tile};
use partitura_engine::base::NodeId;

const HEIGHT: f64 = 19.0;

impl FlowScene {
    /// The places of all texts of the layers and of the labels.
    fn text_rects(&self) -> Vec<Rect> {
        let shapes = self
            .layers
            .iter()
            .flat_map(|layer| layer.shapes.iter())
            .chain(&self.labels);
        let text = |shape: &Shape| match shape {
            Shape::Text(label, _) if !label.text.is_empty() => Some(label.bounds()),
            _ => None,
        };
        shapes.filter_map(text).collect()
    }

    pub(super) fn draw_tags(&mut self) {
        let model = self.model.clone();
        let has_name = |tile: &Tile| tile.record.title.is_some() || tile.record.timer.is_some();
        let mut taken = self.text_rects();
        self.covered = taken
            .iter()
            .copied()
            .filter(|text| text.right() < self.columns.gate.0 && text.x > self.columns.source)
            .collect();
        taken.extend(
            self.tiles
                .iter()
                .filter(|tile| has_name(tile))
                .map(|tile| tile.rect.inset(-3.0)),
        );
        let (size, most) = (self.columns.size, (0.45 * self.columns.size.0).min(250.0));
        // The list of the records that were read has their names.
        let list = if model.tail.is_some() {
            self.columns.tail.0
        } else {
            size.0
        };
        for tile in self.tiles.iter_mut().filter(|tile| tile.rect.x < list) {
            let (title, timer) = (tile.record.title.as_ref(), tile.record.timer.as_ref());
            let is_blocking = tile.record.look == RecordLook::Failed && tile.record.station == Station::Lane;
            let text = match (title, timer) {
                (Some(title), Some((_, left))) => format!("{} · {left}", title.words),
                (Some(title), None) => title.words.clone(),
                (None, Some((_, left))) if is_blocking => left.clone(),
                (None, _) => continue,
            };
            let label = words_at(0.0, 0.0, NAME_SIZE, text).strong().fit(most);
            let near = tile.rect.inset(if timer.is_some() { -10.0 } else { -5.0 });
            let frame = find_place(near, label.width() + 8.0, true, size, &mut taken);
            tile.callout = Some((frame, label.text));
        }
        for (target, label) in &model.pointed {
            let Some(rect) = self.target_rect(*target) else {
                continue;
            };
            let Some(text) = label else {
                // A thing in trouble stands out already, and a key has its colour.
                let is_troubled = match *target {
                    Target::Partition(index) | Target::Leader(index) => model.troubles.of_partition(index).is_some(),
                    Target::Consumer(number) => model.troubles.of_consumer(number).is_some(),
                    _ => true,
                };
                self.labels
                    .extend((!is_troubled).then(|| Ink::Focus.stroke(2.0).rect(rect.inset(-3.0), 12.0)));
                continue;
            };
            let label = words_at(0.0, 0.0, NAME_SIZE, text).strong().fit(most);
            let (width, is_thin_lane) = (label.width() + 10.0, rect.x == self.columns.lane.0 && rect.h < 40.0);
            // Above a thin lane is the next one.
            let inside = Rect::new(
                rect.x + if self.columns.is_narrow { 30.0 } else { 56.0 },
                rect.centre().y + HEIGHT / 2.0,
                width,
                0.0,
            );
            let frame = find_place(
                if is_thin_lane { inside } else { rect.inset(5.0) },
                width,
                false,
                size,
                &mut taken,
            );
            let at = frame.centre();
            self.labels.extend([
                Ink::Focus.fill().rect(frame, 9.0),
                Ink::Paper.text(words_at(at.x, at.y, NAME_SIZE, label.text).strong().middle()),
            ]);
        }
    }

    fn target_rect(&self, target: Target) -> Option<Rect> {
        match target {
            Target::Partition(index)
            | Target::Leader(index)
            | Target::HighWatermark(index)
            | Target::Replica(index, _) => self.lane(index).map(|lane| lane.rect),
            Target::Consumer(number) => self.card(NodeId::Consumer(number)).map(|card| card.rect),
            Target::Group => self
                .cards
                .iter()
                .map(|card| card.rect)
                .reduce(|all, card| all.union(&card)),
            Target::Key(_) | Target::Producers | Target::Computation => self.source_rect(target),
            _ => None,
        }
    }
}

/// The free place for a frame that is nearest to the upper edge of a thing, or else to its lower edge.
fn find_place(near: Rect, width: f64, has_stem: bool, size: (f64, f64), taken: &mut Vec<Rect>) -> Rect {
    let place = |rows: i32, sideways: i32, is_below: bool| {
        let away = 7.0 * f64::from(rows);
        let y = if is_below {
            near.bottom() + away
        } else {
            near.y - HEIGHT - away
        };
        let x = near.centre().x - width / 2.0 + f64::from(sideways) * (width / 4.0).max(12.0);
        // A name without a line must not lose its thing.
        let cost = away * if has_stem { 1.0 } else { 2.0 }
            + 9.0 * f64::from(sideways.abs())
            + if is_below { 5.0 } else { 0.0 };
        (cost, Rect::new(x.min(size.0 - width - 2.0).max(2.0), y, width, HEIGHT))
    };
    let all = (0..16).flat_map(|rows| {
        (-4..=4).flat_map(move |sideways| [false, true].map(|is_below| place(rows, sideways, is_below)))
    });
    let mut places: Vec<(f64, Rect)> = all
        .filter(|(_, frame)| frame.y >= Columns::HEAD - 4.0 && frame.bottom() <= size.1)
        .collect();
    let beside = Rect::new(near.x - width - 2.0, near.centre().y - HEIGHT / 2.0, width, HEIGHT);
    places.extend((has_stem && beside.x >= 0.0).then_some((20.0, beside)));
    places.sort_by(|a, b| a.0.total_cmp(&b.0));
    let free = places
        .iter()
        .find(|(_, frame)| !taken.iter().any(|other| other.overlaps(&frame.inset(-1.0))));
    let frame = free
        .or(places.first())
        .map_or(place(0, 0, false).1, |(_, frame)| *frame);
    taken.push(frame);
    frame
}
