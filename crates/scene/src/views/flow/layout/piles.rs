//! Draws the lag of a lane as a pile of records, with their count.

use super::{FlowScene, PlacedLane};
use crate::symptom_marks::severity_ink;
use crate::views::flow::model::FlowLane;
use crate::views::flow::record::PlacedRecord;
use partitura_draw::{Ink, Point, Rect, Shape, text_at};
use partitura_format::{grouped, seconds_down};
use partitura_run::symptom::SymptomKind;

impl FlowScene {
    pub(super) fn draw_pile(&mut self, lane: &FlowLane, placed: &PlacedLane) -> Vec<Shape> {
        // A timer is a ring around its record.
        let ring = if lane.records.first().is_some_and(|(_, first)| first.timer.is_some()) {
            0.45 * placed.tile.1
        } else {
            0.0
        };
        let scale = placed.scale;
        let front = placed.pile_range.1 - 2.0 * ring;
        let y = placed.rect.centre().y;
        let mut shapes = match (
            Point::new(front - 1.5, y),
            (placed.tile.1, (placed.rect.h - 10.0).max(placed.tile.1)),
        ) {
            // The lane of all other partitions has no tiles.
            (front, heights) if lane.partition.is_none() => scale.plain(lane.waiting, front, heights),
            (front, heights) => scale.pressed(lane.waiting, lane.again, &lane.stripes, front, heights),
        };
        let mut tiles: Vec<PlacedRecord> = Vec::new();
        for (in_front, record) in &lane.records {
            let is_pressed = *in_front >= scale.tiles && record.title.is_none();
            if is_pressed && !record.travels {
                continue;
            }
            let mut tile = PlacedRecord::new(record, Point::new(front - scale.centre(*in_front), y), placed.tile);
            if *in_front == 0 {
                tile.rect.x += ring;
            }
            tile.merges = is_pressed;
            if record.title.is_some() {
                // Two named records keep their order, however close they are in the bar.
                let before = tiles
                    .iter()
                    .filter(|other| other.record.title.is_some())
                    .map(|other| other.rect.x - 6.0);
                let right = before.fold(tile.rect.right().min(front + ring), f64::min);
                tile.rect.x = (right - tile.rect.w).max(placed.rect.x);
            }
            tiles.push(tile);
        }
        let band = self
            .bands
            .iter()
            .filter(|band| self.lanes[band.lane].partition == lane.partition);
        let entrance = band.map(|band| band.points[3].x).next().unwrap_or(placed.rect.x);
        for (index, record) in lane.arriving.iter().enumerate().rev() {
            let x = entrance - placed.tile.0 / 2.0 - 3.0 - (0.6 * placed.tile.0) * index.min(5) as f64;
            let x = x.max(placed.tile.0 / 2.0 + 1.0);
            tiles.push(PlacedRecord::new(record, Point::new(x, y), placed.tile));
        }
        let pile_range = (placed.pile_range.0, front);
        let count = self.count(
            lane,
            &PlacedLane {
                pile_range,
                ..placed.clone()
            },
            &tiles,
        );
        shapes.extend(self.add_tiles(tiles));
        shapes.extend(count);
        shapes
    }

    /// Returns the label with a lane's lag or symptom: beside the pile, or on it if the pile is long.
    fn count(&self, lane: &FlowLane, placed: &PlacedLane, tiles: &[PlacedRecord]) -> Vec<Shape> {
        let symptom = lane.read_symptom.as_ref().or(lane
            .write_symptom
            .as_ref()
            .or(lane.replica_symptom.as_ref())
            .filter(|_| lane.stuck == 0));
        let ink = symptom.map_or(Ink::Soft, |symptom| severity_ink(symptom.severity));
        let count = grouped(lane.waiting);
        let texts = match symptom {
            _ if lane.partition.is_none() && lane.waiting > 0 => {
                vec![format!("at most {count} wait in each"), format!("≤ {count}")]
            }
            Some(symptom) if lane.waiting <= placed.scale.tiles + 5 => vec![symptom.kind.label().to_owned()],
            Some(symptom) if symptom.kind == SymptomKind::LagGrows => {
                vec![
                    format!("{count} wait · {} late", seconds_down(lane.late_us)),
                    format!("{count} wait"),
                    count,
                ]
            }
            Some(symptom) => vec![
                format!("{count} wait · {}", symptom.kind.label()),
                format!("{count} wait"),
                count,
            ],
            None if lane.waiting > placed.scale.tiles + 5 => vec![format!("{count} wait"), count],
            None if lane.partition.is_none() => vec!["more partitions".to_owned()],
            None => return Vec::new(),
        };
        let left = placed.free.0;
        let named = tiles
            .iter()
            .filter(|tile| tile.record.title.is_some() && tile.rect.x >= placed.rect.x);
        let named = named.map(|tile| tile.rect.x - 3.0).fold(f64::INFINITY, f64::min);
        let y = placed.rect.centre().y;
        let size = if self.columns.is_narrow || placed.rect.h < 22.0 {
            11.0
        } else {
            13.0
        };
        let label = |text: &String| text_at(0.0, y, size, text).strong_if(symptom.is_some());
        let back = placed.back().min(named) - 6.0;
        let on_bar =
            (placed.pile_range.1 - placed.scale.length(placed.scale.tiles)).min(named) - placed.back().max(left) - 16.0;
        // Moving records must not cover the number.
        let is_crossed = self.model.highlights.is_slow && placed.rect.h >= 34.0;
        for label in texts.iter().map(label) {
            let baseline = label.at.y;
            if label.width() <= back - left && !is_crossed {
                return vec![ink.text(label.at(back, baseline).end())];
            } else if label.width() <= on_bar {
                let frame = Rect::new(placed.back().max(left) + 4.0, y - 10.0, label.width() + 8.0, 20.0);
                return vec![
                    Ink::Paper.fill().rect(frame, 6.0),
                    ink.text(label.at(frame.centre().x, baseline).middle()),
                ];
            }
        }
        let Some(label) = texts
            .iter()
            .map(label)
            .map(|label| label.size(11.5))
            .find(|label| label.width() + 70.0 <= placed.pile_range.1 - left)
            .or(texts.last().map(label))
        else {
            return Vec::new();
        };
        let frame = Rect::new(
            left,
            placed.rect.y - if placed.rect.h >= 56.0 { 1.0 } else { 6.0 },
            label.width() + 8.0,
            16.0,
        );
        let label = label.at(frame.centre().x, frame.centre().y + 4.0).middle();
        vec![
            Ink::Paper.fill().edged(Ink::Line, 1.0).rect(frame, 6.0),
            ink.text(label),
        ]
    }
}
