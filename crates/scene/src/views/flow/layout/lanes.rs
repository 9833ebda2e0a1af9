//! Lays out and draws the lane of each partition, with its name and its symptoms.

use super::{FlowScene, PlacedBand};
use crate::destination::Destination;
use crate::drawing::Click;
use crate::rates::rate_text;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::flow::columns::spread;
use crate::views::flow::describe::lane_text;
use crate::views::flow::model::{FlowLane, FlowSource};
use crate::views::flow::mover::FlowPartId;
use partitura_draw::symbols::Pile;
use partitura_draw::{Ink, Motion, Point, Rect, Shape, around, symbols, text_at};
use partitura_lesson::ViewId;

/// The lane of a partition with its position on screen.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct PlacedLane {
    pub(in crate::views::flow) partition: Option<u16>,
    pub(in crate::views::flow) rect: Rect,
    /// The y of the lane's centre line once the current animation has finished.
    pub(super) goal_y: f64,
    /// The total width of the bands that enter the lane. `bands` is their number.
    pub(in crate::views::flow) inflow: f64,
    pub(super) bands: usize,
    /// The x range available to the pile. The front of the pile is at its right end.
    pub(super) pile_range: (f64, f64),
    /// The part of the pile's x range that has neither records nor text.
    pub(in crate::views::flow) free: (f64, f64),
    pub(super) tile: (f64, f64),
    pub(in crate::views::flow) scale: Pile,
    /// The length of the pile.
    pub(in crate::views::flow) pile: f64,
}

impl PlacedLane {
    /// The gap between two bands that enter the lane.
    pub(super) fn gap(&self) -> f64 {
        ((self.rect.h - 10.0 - self.inflow) / self.bands.max(1) as f64).clamp(0.0, 2.0)
    }

    pub(super) fn gaps(&self) -> f64 {
        self.gap() * self.bands.saturating_sub(1) as f64
    }

    /// The x of the back of the pile, where arriving records join it.
    pub(in crate::views::flow) fn back(&self) -> f64 {
        self.pile_range.1 - self.pile
    }
}

impl FlowScene {
    pub(in crate::views::flow) fn lane(&self, partition: u16) -> Option<&PlacedLane> {
        self.lanes.iter().find(|lane| lane.partition == Some(partition))
    }

    pub(super) fn place_lanes(&mut self, rates: &[f64], motion: &mut Motion) {
        let model = self.model.clone();
        let columns = self.columns;
        let mut inflows = vec![(0.0, 0); model.lanes.len()];
        for (band, rate) in model.sources.iter().flat_map(|source| &source.bands).zip(rates) {
            let (width, count) = &mut inflows[band.lane];
            (*width, *count) = (*width + rate * self.width_per_rate, *count + 1);
        }
        let pitch = (columns.rows.1 - columns.rows.0) / model.lanes.len().max(1) as f64;
        let has_marks = model.lanes.iter().any(|lane| lane.uncommitted.is_some());
        let plain = (pitch * if has_marks { 0.58 } else { 0.66 })
            .clamp((0.86 * pitch).min(27.0), 104.0)
            .round();
        let heights: Vec<f64> = inflows
            .iter()
            .map(|(width, _)| plain.max(width + 2.0 + 0.05 * pitch))
            .collect();
        let centres = spread(
            &heights.iter().map(|height| height + 2.0).collect::<Vec<_>>(),
            columns.rows,
            210.0,
        );
        let (left, right) = columns.lane;
        let tile_height = (0.5 * plain)
            .max((plain - 10.0).min(24.0))
            .clamp(14.0, if columns.is_narrow { 20.0 } else { 36.0 })
            .round();
        let tile = ((0.82 * tile_height).round().max(15.0), tile_height);
        // The fraction of a lane that shows records already consumed.
        let behind = match (has_marks, model.expects_lag) {
            (false, true) => 0.22,
            (false, false) if !columns.is_narrow => 0.45,
            _ => 0.3,
        };
        let front = right - (behind * (right - left)).max(23.0);
        let pile_range = (left + if columns.is_narrow { 30.0 } else { 60.0 }, front);
        let scale = Pile::new(pile_range.1 - pile_range.0, tile.0, model.half_lag);
        for (((lane, (inflow, bands)), height), y) in model.lanes.iter().zip(inflows).zip(heights).zip(centres) {
            let mover = FlowPartId::Lane(lane.partition);
            let now_y = motion.ease(mover, "y", y);
            let height = motion.ease_from(mover, "height", 4.0, height);
            self.lanes.push(PlacedLane {
                partition: lane.partition,
                rect: Rect::new(left, now_y - height / 2.0, right - left, height),
                goal_y: y,
                inflow,
                bands,
                pile_range,
                free: (pile_range.0, pile_range.1 - scale.length(lane.waiting)),
                tile,
                scale,
                pile: scale.length(lane.waiting),
            });
        }
    }

    pub(super) fn draw_lanes(&mut self) {
        let model = self.model.clone();
        if model.lanes.is_empty() {
            let lane = self.columns.lane;
            let rows = self.columns.rows;
            let text = text_at((lane.0 + lane.1) / 2.0, (rows.0 + rows.1) / 2.0, 13.0, "No topic yet").middle();
            self.add_layer("no-topic", vec![Ink::Faint.text(text)]);
        }
        for (lane_index, (lane, placed)) in model.lanes.iter().zip(self.lanes.clone()).enumerate() {
            let id = lane
                .partition
                .map_or_else(|| "lane-rest".to_owned(), |index| format!("lane-{index}"));
            self.add_layer(&id, self.lane_background(lane, &placed));
            self.add_layer(format!("{id}-read"), self.read_records(lane, &placed));
            let mut shapes = self.draw_pile(lane, &placed);
            shapes.extend(self.marks(lane, &placed, lane_index == 0));
            shapes.extend(self.entrance(lane, &placed));
            let texts = shapes.iter().filter_map(|shape| match shape {
                Shape::Text(label) => Some(label.bounds()).filter(|text| text.overlaps(&placed.rect.inset(8.0))),
                _ => None,
            });
            self.lanes[lane_index].free.1 = texts.map(|text| text.x).fold(placed.free.1, f64::min);
            self.add_layer(format!("{id}-pile"), shapes);
            let target = lane
                .partition
                .map_or(Click::to(Destination::View(ViewId::Brokers)), |index| {
                    Click::on(Target::Partition(index))
                });
            let description = lane_text(lane, placed.inflow / self.width_per_rate);
            self.add_hotspot(id, target, placed.rect, description, Some(lane.waiting));
        }
    }

    fn lane_background(&self, lane: &FlowLane, placed: &PlacedLane) -> Vec<Shape> {
        let rect = placed.rect;
        let y = placed.rect.centre().y;
        let mut shapes = Vec::new();
        if lane.partition.is_none() {
            // The lane shared by all other partitions is drawn as a stack of lanes.
            let under = |depth: f64| {
                Ink::Cell.fill().faded(0.6).rect(
                    Rect::new(rect.x + 2.0 * depth, rect.y + depth, rect.w - 4.0 * depth, rect.h),
                    9.0,
                )
            };
            shapes.extend([under(6.0), under(3.0)]);
        }
        let symptom = [&lane.read_symptom, &lane.write_symptom]
            .into_iter()
            .flatten()
            .map(|symptom| symptom.severity)
            .min();
        shapes.extend(symbols::lane(rect, symptom.map(severity_ink)));
        if let Some(weak) = lane.replica_symptom.as_ref().filter(|_| symptom.is_none()) {
            shapes.push(severity_ink(weak.severity).stroke(1.5).dashed().rect(rect, 9.0));
        }
        let is_narrow = self.columns.is_narrow;
        let is_high = rect.h >= 38.0 && !self.columns.is_narrow;
        let x = rect.x + if is_narrow { 5.0 } else { 11.0 };
        let name = lane
            .partition
            .map_or_else(|| format!("+{}", lane.count), |index| format!("P{index}"));
        let name = text_at(
            x,
            if is_high { y - 8.0 } else { y },
            if is_narrow || rect.h < 22.0 { 11.0 } else { 15.0 },
            name,
        )
        .strong();
        shapes.push(Ink::Text.text(name));
        if is_high {
            let rate = text_at(x, y + 10.0, 11.0, rate_text(placed.inflow / self.width_per_rate));
            shapes.push(Ink::Soft.text(rate.fit(52.0)));
        }
        shapes.extend(self.key_stripes(lane, rect));
        shapes
    }

    /// Returns an opaque stripe where each band enters the lane, so that the lane shows the colours of its keys.
    fn key_stripes(&self, lane: &FlowLane, rect: Rect) -> Vec<Shape> {
        let bands = self
            .model
            .sources
            .iter()
            .flat_map(|source| source.bands.iter().map(move |band| (source, band)));
        let own = bands.zip(&self.bands).filter(|((source, band), _)| {
            source.subject.is_some()
                && band.per_s > 0.0
                && !band.is_idle
                && self.model.lanes[band.lane].partition == lane.partition
        });
        let stripe = |((source, _), placed): ((&FlowSource, _), &PlacedBand)| {
            let stripe = around(Point::new(rect.x + 0.5, placed.points[3].y), 5.0, placed.width.max(2.0));
            Ink::Key(source.mark.colour).fill().rect(stripe, 1.5)
        };
        own.map(stripe).collect()
    }
}
