//! Lays out and draws the lane of each partition, with its name and its symptoms.

use super::{FlowScene, PlacedBand};
use crate::destination::Destination;
use crate::drawing::Click;
use crate::rates::rate_text;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::flow::columns::{Columns, Span, spread};
use crate::views::flow::describe::lane_text;
use crate::views::flow::model::{FlowLane, FlowSource};
use crate::views::flow::mover::FlowPartId;
use crate::views::flow::record::{LANE_TILE_ASPECT, tile_width};
use partitura_draw::symbols::Pile;
use partitura_draw::{Ink, Motion, Point, Rect, Shape, around, symbols, text_at};
use partitura_lesson::ViewId;

// A lane takes a share of its row: less if it has offset marks, and more where rows are tight.
const MARKED_HEIGHT_SHARE: f64 = 0.58;
const HEIGHT_SHARE: f64 = 0.66;
const TIGHT_HEIGHT_SHARE: f64 = 0.86;
const MIN_HEIGHT: f64 = 27.0;
const MAX_HEIGHT: f64 = 104.0;
const INFLOW_MARGIN_SHARE: f64 = 0.05;
const INITIAL_HEIGHT: f64 = 4.0;
const PADDING: f64 = 10.0;
const RADIUS: f64 = 9.0;

const PREFERRED_TILE_HEIGHT: f64 = 24.0;
const MIN_TILE_HEIGHT: f64 = 14.0;
const NARROW_MAX_TILE_HEIGHT: f64 = 20.0;
const MAX_TILE_HEIGHT: f64 = 36.0;

// The right part of a lane shows records that are already consumed. It is smaller where piles need the space.
const READ_SHARE: f64 = 0.3;
const READ_SHARE_WITH_LAG: f64 = 0.22;
const WIDE_READ_SHARE: f64 = 0.45;
const MIN_READ_WIDTH: f64 = 23.0;

// The name and the rate at a lane's left end.
const NARROW_TITLE_WIDTH: f64 = 30.0;
const TITLE_WIDTH: f64 = 60.0;
const NARROW_TITLE_INDENT: f64 = 5.0;
const TITLE_INDENT: f64 = 11.0;
const HEIGHT_FOR_RATE: f64 = 38.0;
const NAME_RISE: f64 = 8.0;
const HEIGHT_FOR_NAME_FONT: f64 = 22.0;
const SMALL_FONT: f64 = 11.0;
const NAME_FONT: f64 = 15.0;
const RATE_DROP: f64 = 10.0;
const RATE_WIDTH: f64 = 52.0;

const MESSAGE_FONT: f64 = 13.0;
const STRIPE_WIDTH: f64 = 5.0;
const STRIPE_RADIUS: f64 = 1.5;
const STACK_STEP: f64 = 3.0;
const DOTS_INSET: f64 = 8.0;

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
    pub(super) pile_range: Span,
    /// The part of the pile's x range that has neither records nor text.
    pub(in crate::views::flow) free: Span,
    pub(super) tile_width: f64,
    pub(super) tile_height: f64,
    pub(in crate::views::flow) scale: Pile,
    /// The length of the pile.
    pub(in crate::views::flow) pile: f64,
}

impl PlacedLane {
    pub(super) fn tile_size(&self) -> (f64, f64) {
        (self.tile_width, self.tile_height)
    }

    /// The gap between two bands that enter the lane.
    pub(super) fn gap(&self) -> f64 {
        ((self.rect.h - PADDING - self.inflow) / self.bands.max(1) as f64).clamp(0.0, 2.0)
    }

    pub(super) fn gaps(&self) -> f64 {
        self.gap() * self.bands.saturating_sub(1) as f64
    }

    /// The x of the back of the pile, where arriving records join it.
    pub(in crate::views::flow) fn back(&self) -> f64 {
        self.pile_range.right - self.pile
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

        // Lanes have the same height, except those whose bands need more.
        let pitch = columns.rows_height() / model.lanes.len().max(1) as f64;
        let has_marks = model.lanes.iter().any(|lane| lane.uncommitted.is_some());
        let plain = (pitch * if has_marks { MARKED_HEIGHT_SHARE } else { HEIGHT_SHARE })
            .clamp((TIGHT_HEIGHT_SHARE * pitch).min(MIN_HEIGHT), MAX_HEIGHT)
            .round();
        let heights: Vec<f64> = inflows
            .iter()
            .map(|(width, _)| plain.max(width + 2.0 + INFLOW_MARGIN_SHARE * pitch))
            .collect();
        let centres = spread(
            &heights.iter().map(|height| height + 2.0).collect::<Vec<_>>(),
            (columns.top, columns.bottom),
            Columns::MAX_PITCH,
        );

        let Span { left, right } = columns.lane;
        let max_tile_height = if columns.is_narrow {
            NARROW_MAX_TILE_HEIGHT
        } else {
            MAX_TILE_HEIGHT
        };
        let tile_height = (0.5 * plain)
            .max((plain - PADDING).min(PREFERRED_TILE_HEIGHT))
            .clamp(MIN_TILE_HEIGHT, max_tile_height)
            .round();
        let tile_width = tile_width(tile_height, LANE_TILE_ASPECT);

        let read_share = match (has_marks, model.expects_lag) {
            (false, true) => READ_SHARE_WITH_LAG,
            (false, false) if !columns.is_narrow => WIDE_READ_SHARE,
            _ => READ_SHARE,
        };
        let front = right - (read_share * (right - left)).max(MIN_READ_WIDTH);
        let title_width = if columns.is_narrow {
            NARROW_TITLE_WIDTH
        } else {
            TITLE_WIDTH
        };
        let pile_range = Span::new(left + title_width, front);
        let scale = Pile::new(pile_range.width(), tile_width, model.half_lag);

        for (((lane, (inflow, bands)), height), y) in model.lanes.iter().zip(inflows).zip(heights).zip(centres) {
            let mover = FlowPartId::Lane(lane.partition);
            let now_y = motion.ease(mover, "y", y);
            let height = motion.ease_from(mover, "height", INITIAL_HEIGHT, height);
            self.lanes.push(PlacedLane {
                partition: lane.partition,
                rect: Rect::new(left, now_y - height / 2.0, right - left, height),
                goal_y: y,
                inflow,
                bands,
                pile_range,
                free: Span::new(pile_range.left, pile_range.right - scale.length(lane.waiting)),
                tile_width,
                tile_height,
                scale,
                pile: scale.length(lane.waiting),
            });
        }
    }

    pub(super) fn draw_lanes(&mut self) {
        let model = self.model.clone();
        if model.lanes.is_empty() {
            let x = self.columns.lane.left.midpoint(self.columns.lane.right);
            let text = text_at(x, self.columns.centre_y(), MESSAGE_FONT, "No topic yet").middle();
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

            // Dots must stop before any text in the lane.
            let texts = shapes.iter().filter_map(|shape| match shape {
                Shape::Text(label) => Some(label.bounds()).filter(|text| text.overlaps(&placed.rect.inset(DOTS_INSET))),
                _ => None,
            });
            self.lanes[lane_index].free.right = texts.map(|text| text.x).fold(placed.free.right, f64::min);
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
        let mut shapes = Vec::new();
        if lane.partition.is_none() {
            // The lane shared by all other partitions is drawn as a stack of lanes.
            let under = |depth: f64| {
                let inset = 2.0 * depth;
                let lower = Rect::new(rect.x + inset, rect.y + depth, rect.w - 2.0 * inset, rect.h);
                Ink::Cell.fill().faded(0.6).rect(lower, RADIUS)
            };
            shapes.extend([under(2.0 * STACK_STEP), under(STACK_STEP)]);
        }

        let symptom = [&lane.read_symptom, &lane.write_symptom]
            .into_iter()
            .flatten()
            .map(|symptom| symptom.severity)
            .min();
        shapes.extend(symbols::lane(rect, symptom.map(severity_ink)));
        if symptom.is_none()
            && let Some(weak) = &lane.replica_symptom
        {
            shapes.push(severity_ink(weak.severity).stroke(1.5).dashed().rect(rect, RADIUS));
        }
        shapes.extend(self.lane_title(lane, placed));
        shapes.extend(self.key_stripes(lane, rect));
        shapes
    }

    /// Draws the name of a lane, with its rate below it if there is space.
    fn lane_title(&self, lane: &FlowLane, placed: &PlacedLane) -> Vec<Shape> {
        let rect = placed.rect;
        let y = placed.rect.centre().y;
        let is_narrow = self.columns.is_narrow;
        let is_high = rect.h >= HEIGHT_FOR_RATE && !self.columns.is_narrow;
        let x = rect.x + if is_narrow { NARROW_TITLE_INDENT } else { TITLE_INDENT };

        let name = lane
            .partition
            .map_or_else(|| format!("+{}", lane.count), |index| format!("P{index}"));
        let name = text_at(
            x,
            if is_high { y - NAME_RISE } else { y },
            if is_narrow || rect.h < HEIGHT_FOR_NAME_FONT {
                SMALL_FONT
            } else {
                NAME_FONT
            },
            name,
        )
        .strong();
        let mut shapes = vec![Ink::Text.text(name)];
        if is_high {
            let rate = text_at(
                x,
                y + RATE_DROP,
                SMALL_FONT,
                rate_text(placed.inflow / self.width_per_rate),
            );
            shapes.push(Ink::Soft.text(rate.fit(RATE_WIDTH)));
        }
        shapes
    }

    /// Returns an opaque stripe where each band enters the lane, so that the lane shows the colours of its keys.
    fn key_stripes(&self, lane: &FlowLane, rect: Rect) -> Vec<Shape> {
        let bands = self
            .model
            .sources
            .iter()
            .flat_map(|source| source.bands.iter().map(move |band| (source, band)));
        let entering = bands.zip(&self.bands).filter(|((source, band), _)| {
            source.subject.is_some()
                && band.per_s > 0.0
                && !band.is_idle
                && self.model.lanes[band.lane].partition == lane.partition
        });
        let stripe = |((source, _), placed): ((&FlowSource, _), &PlacedBand)| {
            let stripe = around(
                Point::new(rect.x + 0.5, placed.entrance().y),
                STRIPE_WIDTH,
                placed.width.max(2.0),
            );
            Ink::Key(source.mark.colour).fill().rect(stripe, STRIPE_RADIUS)
        };
        entering.map(stripe).collect()
    }
}
