//! Draws the lag of a lane as a pile of records, with their count.

use super::{FlowScene, PlacedLane};
use crate::symptom_marks::severity_ink;
use crate::views::flow::columns::Span;
use crate::views::flow::model::FlowLane;
use crate::views::flow::record::PlacedRecord;
use partitura_draw::{Ink, Label, Point, Rect, Shape, text_at};
use partitura_format::{grouped, seconds_down};
use partitura_run::symptom::{Symptom, SymptomKind};

const RING_SHARE: f64 = 0.45;
const BAR_GAP: f64 = 1.5;
const BAR_MARGIN: f64 = 10.0;
const NAMED_GAP: f64 = 6.0;
const TILE_GAP: f64 = 3.0;
const ARRIVING_PITCH_SHARE: f64 = 0.6;
const MAX_STACKED: usize = 5;
/// A pile gets a count once its bar holds more records than this.
const MIN_LABELLED_BAR: u64 = 5;

// The count stands behind the pile, in a badge on it, or in a tab on the edge of the lane.
const HEIGHT_FOR_FONT: f64 = 22.0;
const SMALL_FONT: f64 = 11.0;
const FONT: f64 = 13.0;
const TEXT_GAP: f64 = 6.0;
const BADGE_MARGIN: f64 = 16.0;
const BADGE_INDENT: f64 = 4.0;
const BADGE_PADDING: f64 = 8.0;
const BADGE_HEIGHT: f64 = 20.0;
const BADGE_RADIUS: f64 = 6.0;
const HEIGHT_FOR_TAB: f64 = 34.0;
const TAB_FONT: f64 = 11.5;
const TAB_MARGIN: f64 = 70.0;
const HEIGHT_FOR_INNER_TAB: f64 = 56.0;
const TAB_RISE: f64 = 6.0;
const TAB_HEIGHT: f64 = 16.0;
const BASELINE_DROP: f64 = 4.0;

impl FlowScene {
    pub(super) fn draw_pile(&mut self, lane: &FlowLane, placed: &PlacedLane) -> Vec<Shape> {
        // A timer is a ring around its record.
        let ring = if lane.records.first().is_some_and(|(_, first)| first.timer.is_some()) {
            RING_SHARE * placed.tile_height
        } else {
            0.0
        };
        let scale = placed.scale;
        let front = placed.pile_range.right - 2.0 * ring;
        let y = placed.rect.centre().y;

        let bar_front = Point::new(front - BAR_GAP, y);
        let heights = (placed.tile_height, (placed.rect.h - BAR_MARGIN).max(placed.tile_height));
        let mut shapes = match lane.partition {
            // The lane of all other partitions has no tiles.
            None => scale.plain(lane.waiting, bar_front, heights),
            Some(_) => scale.pressed(lane.waiting, lane.again, &lane.stripes, bar_front, heights),
        };

        let mut tiles: Vec<PlacedRecord> = Vec::new();
        for (in_front, record) in &lane.records {
            let is_pressed = *in_front >= scale.tiles && record.title.is_none();
            if is_pressed && !record.travels {
                continue;
            }
            let mut tile = PlacedRecord::new(
                record,
                Point::new(front - scale.centre(*in_front), y),
                placed.tile_size(),
            );
            if *in_front == 0 {
                tile.rect.x += ring;
            }
            tile.merges = is_pressed;
            if record.title.is_some() {
                // Two named records keep their order, however close they are in the bar.
                let before = tiles
                    .iter()
                    .filter(|other| other.record.title.is_some())
                    .map(|other| other.rect.x - NAMED_GAP);
                let right = before.fold(tile.rect.right().min(front + ring), f64::min);
                tile.rect.x = (right - tile.rect.w).max(placed.rect.x);
            }
            tiles.push(tile);
        }
        tiles.extend(self.arriving_tiles(lane, placed));

        let pile_range = Span::new(placed.pile_range.left, front);
        let count = self.lag_label(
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

    /// Stacks the records that are not stored yet in front of the lane's entrance.
    fn arriving_tiles(&self, lane: &FlowLane, placed: &PlacedLane) -> Vec<PlacedRecord> {
        let band = self
            .bands
            .iter()
            .filter(|band| self.lanes[band.lane].partition == lane.partition);
        let entrance = band.map(|band| band.entrance().x).next().unwrap_or(placed.rect.x);
        let y = placed.rect.centre().y;

        let mut tiles = Vec::new();
        for (index, record) in lane.arriving.iter().enumerate().rev() {
            let x = entrance
                - placed.tile_width / 2.0
                - TILE_GAP
                - (ARRIVING_PITCH_SHARE * placed.tile_width) * index.min(MAX_STACKED) as f64;
            let x = x.max(placed.tile_width / 2.0 + 1.0);
            tiles.push(PlacedRecord::new(record, Point::new(x, y), placed.tile_size()));
        }
        tiles
    }

    /// Returns the label with a lane's lag or symptom: beside the pile, or on it if the pile is long.
    fn lag_label(&self, lane: &FlowLane, placed: &PlacedLane, tiles: &[PlacedRecord]) -> Vec<Shape> {
        // While writes are stuck, their symptom is shown at the lane's entrance instead.
        let mut symptom = lane.read_symptom.as_ref();
        if symptom.is_none() && lane.stuck == 0 {
            symptom = lane.write_symptom.as_ref().or(lane.replica_symptom.as_ref());
        }
        let ink = symptom.map_or(Ink::Soft, |symptom| severity_ink(symptom.severity));

        let y = placed.rect.centre().y;
        let font = if self.columns.is_narrow || placed.rect.h < HEIGHT_FOR_FONT {
            SMALL_FONT
        } else {
            FONT
        };
        let texts = lag_texts(lane, placed, symptom);
        let longest_first = || {
            texts
                .iter()
                .map(|text| text_at(0.0, y, font, text).strong_if(symptom.is_some()))
        };

        // From left to right, a lane has free space, the bar of the newer records, and the single tiles at the front. A
        // named record can stand anywhere in the bar, and must stay visible.
        let is_named_in_lane = |tile: &&PlacedRecord| tile.record.title.is_some() && tile.rect.x >= placed.rect.x;
        let named_lefts = tiles.iter().filter(is_named_in_lane).map(|tile| tile.rect.x - TILE_GAP);
        let first_named_x = named_lefts.fold(f64::INFINITY, f64::min);
        let single_tiles_x = placed.pile_range.right - placed.scale.length(placed.scale.tiles);
        let free = Span::new(placed.free.left, placed.back().min(first_named_x) - TEXT_GAP);
        let bar = Span::new(placed.back().max(free.left), single_tiles_x.min(first_named_x));

        // Tiles that move through the free space would cover the number.
        let has_moving_tiles = self.model.highlights.is_slow && placed.rect.h >= HEIGHT_FOR_TAB;
        for label in longest_first() {
            let baseline = label.at.y;
            if label.width() <= free.width() && !has_moving_tiles {
                return vec![ink.text(label.at(free.right, baseline).end())];
            }
            if label.width() <= bar.width() - BADGE_MARGIN {
                let badge = Rect::new(
                    bar.left + BADGE_INDENT,
                    y - BADGE_HEIGHT / 2.0,
                    label.width() + BADGE_PADDING,
                    BADGE_HEIGHT,
                );
                return vec![
                    Ink::Paper.fill().rect(badge, BADGE_RADIUS),
                    ink.text(label.at(badge.centre().x, baseline).middle()),
                ];
            }
        }

        // Nothing fits behind the pile or on it, so the text goes on the upper edge of the lane.
        let fits_tab = |label: &Label| label.width() + TAB_MARGIN <= placed.pile_range.right - free.left;
        let fitting = longest_first().map(|label| label.size(TAB_FONT)).find(fits_tab);
        let label = fitting.or_else(|| longest_first().next_back());
        label.map_or_else(Vec::new, |label| tab(label, ink, placed))
    }
}

/// Draws a label in a tab on the upper edge of a lane.
fn tab(label: Label, ink: Ink, lane: &PlacedLane) -> Vec<Shape> {
    let rise = if lane.rect.h >= HEIGHT_FOR_INNER_TAB {
        1.0
    } else {
        TAB_RISE
    };
    let frame = Rect::new(
        lane.free.left,
        lane.rect.y - rise,
        label.width() + BADGE_PADDING,
        TAB_HEIGHT,
    );
    let label = label.at(frame.centre().x, frame.centre().y + BASELINE_DROP).middle();
    vec![
        Ink::Paper.fill().edged(Ink::Line, 1.0).rect(frame, BADGE_RADIUS),
        ink.text(label),
    ]
}

/// Returns the possible labels of a pile, longest first. A short pile without a symptom has none.
fn lag_texts(lane: &FlowLane, placed: &PlacedLane, symptom: Option<&Symptom>) -> Vec<String> {
    let count = grouped(lane.waiting);
    let is_long = lane.waiting > placed.scale.tiles + MIN_LABELLED_BAR;
    match symptom {
        _ if lane.partition.is_none() && lane.waiting > 0 => {
            vec![format!("at most {count} wait in each"), format!("≤ {count}")]
        }
        Some(symptom) if !is_long => vec![symptom.kind.label().to_owned()],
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
        None if is_long => vec![format!("{count} wait"), count],
        None if lane.partition.is_none() => vec!["more partitions".to_owned()],
        None => Vec::new(),
    }
}
