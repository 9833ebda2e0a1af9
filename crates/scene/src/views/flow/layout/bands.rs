//! Draws the bands that lead from the keys through the hash to the lanes. A band's width shows its throughput.

use super::keys::{KeyRow, NAME_MARGIN, ROW};
use super::{FlowScene, PlacedLane};
use crate::target::Target;
use crate::views::flow::columns::spread;
use crate::views::flow::model::{FlowSource, TypedKey};
use crate::views::flow::mover::FlowPartId;
use crate::views::flow::record::{BandId, PlacedRecord};
use partitura_draw::{Ink, Motion, PathData, Point, Rect, Shape, between, on_curve, text_at};
use partitura_run::projections::traffic::RouteKey;

// The opacity of a band in each state.
const HIGHLIGHTED_OPACITY: f64 = 0.62;
const QUIET_OPACITY: f64 = 0.36;
const PLAIN_OPACITY: f64 = 0.48;
const IDLE_OPACITY: f64 = 0.12;
const HIGHLIGHTED_MOVED_OPACITY: f64 = 0.85;
const MOVED_OPACITY: f64 = 0.7;

// The route of a key that the user has typed.
const TYPED_ROW_PADDING: f64 = 6.0;
const TYPED_FONT: f64 = 13.0;
const TYPED_DOT_RADIUS: f64 = 4.5;
const TYPED_TILE_INDENT: f64 = 4.0;
const TYPED_TILE_GAP: f64 = 6.0;

const MAX_KEY_PITCH: f64 = 64.0;
const ROW_PADDING: f64 = 4.0;
const SALT_GAP: f64 = 3.0;

/// Salted bands have fanned out after this share of the way to the gate.
const SPLIT_SHARE: f64 = 0.55;

/// How long the band of a key takes to split, in wall-clock time. It is slow because salting is the main event of its
/// lesson step.
const SPLIT_MS: f64 = 2_000.0;

/// A band with its position on screen.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct PlacedBand {
    /// The band's id; `None` for the line of a key that the user has typed.
    pub(in crate::views::flow) id: Option<BandId>,
    /// The index of the lane that the band leads to.
    pub(in crate::views::flow) lane: usize,
    pub(in crate::views::flow) width: f64,
    /// The points of the band's centre line: at the source, where it has split off, after the hash, and at the lane.
    pub(in crate::views::flow) points: [Point; 4],
}

impl PlacedBand {
    /// The y of the centre line at the gate.
    pub(super) fn gate_y(&self) -> f64 {
        self.after_gate().y
    }

    fn after_gate(&self) -> Point {
        let [_, _, after_gate, _] = self.points;
        after_gate
    }

    /// The point at which the band enters its lane.
    pub(super) fn entrance(&self) -> Point {
        let [.., entrance] = self.points;
        entrance
    }

    /// Returns the point on the centre line at the fraction `share` of the band's length.
    pub(in crate::views::flow) fn at(&self, share: f64) -> Point {
        let [source, split, hashed, lane] = self.points;
        let x = source.x + (lane.x - source.x) * share;
        let part = |from: Point, to: Point| ((x - from.x) / (to.x - from.x).max(1e-6)).clamp(0.0, 1.0);
        if x < split.x {
            on_curve(source, split, part(source, split))
        } else if x < hashed.x {
            between(split, hashed, part(split, hashed))
        } else {
            on_curve(hashed, lane, part(hashed, lane))
        }
    }

    fn line(&self) -> PathData {
        let mut path = PathData::default();
        self.points.windows(2).for_each(|two| path.add_curve(two[0], two[1]));
        path
    }
}

/// The minimum width at which a band is drawn.
const THINNEST: f64 = 1.3;
/// The distance between the bands of a salted key when each is labelled with its salt.
const SALT_PITCH: f64 = 14.0;

/// Where the bands of a source leave the left column.
#[derive(Clone, Copy)]
struct BandStart {
    centre: f64,
    /// The minimum distance between its bands at the gate, if they are salted.
    salt_pitch: f64,
}

/// The rows of the left column.
struct KeyRows {
    /// The centre line of each source.
    centres: Vec<f64>,
    /// The centre line of the extra row for a typed key that has no band.
    typed_y: Option<f64>,
    /// The minimum distance between the bands of a salted key; `None` if there is no space to label them.
    salt_pitch: Option<f64>,
}

impl FlowScene {
    /// Draws the sources, their bands and the gate. `rates` has the rate of each band, source after source.
    pub(super) fn draw_bands(&mut self, rates: &[f64], motion: &mut Motion) {
        let model = self.model.clone();
        let all_widths: Vec<f64> = rates.iter().map(|rate| rate * self.width_per_rate).collect();
        let mut rest = &all_widths[..];
        let take_widths = |source: &FlowSource| rest.split_off(..source.bands.len()).unwrap_or_default();
        let widths: Vec<&[f64]> = model.sources.iter().map(take_widths).collect();
        let typed_without_band = model.typed.iter().find(|typed| self.typed_band(typed).is_none());
        let rows = self.key_rows(&widths, typed_without_band.is_some());

        // The bands of a lane lie side by side, in the order of their sources.
        let first_free_y = |lane: &PlacedLane| lane.goal_y - (lane.inflow + lane.gaps()) / 2.0;
        let mut free_ys: Vec<f64> = self.lanes.iter().map(first_free_y).collect();
        let mut foreground = Vec::new();
        for ((source, widths), &centre) in model.sources.iter().zip(widths).zip(&rows.centres) {
            let first_band = self.bands.len();
            let start = BandStart {
                centre,
                salt_pitch: rows.salt_pitch.unwrap_or(0.0),
            };
            self.place_bands(source, widths, start, &mut free_ys, motion);

            let mover = FlowPartId::Source(source.subject);
            let row = KeyRow {
                y: motion.ease(mover, "y", centre),
                width: motion.ease(mover, "width", widths.iter().sum()),
            };
            self.draw_source(source, first_band);
            foreground.extend(if model.senders.is_empty() {
                self.draw_key(source, first_band, row, rows.salt_pitch.is_some())
            } else {
                self.draw_senders(source)
            });
        }

        if model.has_keys {
            let sender_y = self.sender_cards().next().map(|(_, card)| card.y);
            let first_key_y = rows.centres.first().map(|y| rows.typed_y.unwrap_or(*y));
            self.draw_gate(sender_y.or(first_key_y));
        }
        for typed in &model.typed {
            foreground.extend(self.draw_typed(typed, rows.typed_y));
        }
        if !self.columns.is_narrow
            && let (Some(typed), Some(y)) = (typed_without_band, rows.typed_y)
        {
            let name = text_at(self.columns.keys, y, TYPED_FONT, &typed.text).strong();
            foreground.push(Ink::Focus.text(name.fit(self.columns.source - self.columns.keys - NAME_MARGIN)));
        }
        foreground.extend(self.draw_backlog());
        self.add_layer("keys", foreground);
    }

    /// Spreads the sources over the left column. `widths` has the widths of each source's bands.
    fn key_rows(&self, widths: &[&[f64]], has_typed_row: bool) -> KeyRows {
        let columns = self.columns;
        let min_heights = |salt_pitch: f64| {
            let mut heights = Vec::from_iter(has_typed_row.then_some(ROW + TYPED_ROW_PADDING));
            for (source, widths) in self.model.sources.iter().zip(widths) {
                let bands: f64 = widths.iter().map(|width| slot(source, *width, salt_pitch)).sum();
                heights.push((bands + ROW_PADDING).max(ROW));
            }
            heights
        };

        let height_with_salts: f64 = min_heights(SALT_PITCH).iter().sum();
        let fits_salts = !columns.is_narrow && height_with_salts <= columns.keys_bottom - columns.top;
        let salt_pitch = fits_salts.then_some(SALT_PITCH);
        let heights = min_heights(salt_pitch.unwrap_or(0.0));
        let mut centres = spread(&heights, (columns.top, columns.keys_bottom), MAX_KEY_PITCH);
        let typed_y = has_typed_row.then(|| centres.remove(0));
        KeyRows {
            centres,
            typed_y,
            salt_pitch,
        }
    }

    /// Adds the bands of one source. `free_ys` has, for each lane, the y at which its next band enters.
    fn place_bands(
        &mut self,
        source: &FlowSource,
        widths: &[f64],
        start: BandStart,
        free_ys: &mut [f64],
        motion: &mut Motion,
    ) {
        let columns = self.columns;
        let split_x = columns.source + SPLIT_SHARE * (columns.gate.left - columns.source);

        // The bands leave the key as one bundle, and salted ones have moved apart by the time they reach the gate.
        let bundled_height: f64 = widths.iter().sum();
        let split_height: f64 = widths.iter().map(|width| slot(source, *width, start.salt_pitch)).sum();
        let mut bundled_top = start.centre - bundled_height / 2.0;
        let mut split_top = start.centre - split_height / 2.0;

        for (band, &width) in source.bands.iter().zip(widths) {
            let lane = &self.lanes[band.lane];
            let slot_height = slot(source, width, start.salt_pitch);
            let band_id = FlowPartId::Band(band.id);
            let end_id = FlowPartId::BandEnd(band.id, lane.partition);

            // A band that starts at a producer's card runs straight to the gate.
            let sender_y = self.sender_y(lane.partition);
            let start_y = sender_y.unwrap_or(bundled_top + width / 2.0);
            let split_y = sender_y.unwrap_or(split_top + slot_height / 2.0);
            let end_offset = free_ys[band.lane] + width / 2.0 - lane.goal_y;

            let end = Point::new(
                columns.lane.left,
                lane.rect.centre().y + motion.ease(end_id, "offset", end_offset),
            );
            let split = Point::new(
                split_x,
                motion.ease_in_time(band_id, "split", (start_y, split_y), SPLIT_MS),
            );
            let origin = Point::new(columns.source, motion.ease(band_id, "start", start_y));
            self.bands.push(PlacedBand {
                id: Some(band.id),
                lane: band.lane,
                width: motion.ease_from(end_id, "width", 0.0, width),
                points: if self.model.has_keys {
                    [origin, split, Point::new(columns.gate.right, split.y), end]
                } else {
                    [origin, origin, origin, end]
                },
            });

            bundled_top += width;
            split_top += slot_height;
            free_ys[band.lane] += width + lane.gap();
        }
    }

    /// Returns the index of the existing band for a typed key, if there is one.
    fn typed_band(&self, typed: &TypedKey) -> Option<usize> {
        let mut bands = self.model.sources.iter().flat_map(|source| &source.bands);
        bands.position(|band| {
            let is_unsalted =
                typed.subject.is_some() && (band.id.source, band.id.key) == (typed.subject, RouteKey::Own);
            is_unsalted && self.model.lanes[band.lane].partition == Some(typed.record.partition)
        })
    }

    /// Draws the bands of `source`, which are `self.bands[first..]`.
    fn draw_source(&mut self, source: &FlowSource, first: usize) {
        let ink = Ink::without_letters(source.mark.colour);
        let [mut flowing, mut idle, mut dry, mut moved, mut left] = <[PathData; 5]>::default();
        for (band, placed) in source.bands.iter().zip(&self.bands[first..]) {
            let ribbon = placed.points.map(|point| (point, placed.width.max(THINNEST)));
            match (band.per_s > 0.0, band.moved_from) {
                (false, _) => placed.points.windows(2).for_each(|two| dry.add_curve(two[0], two[1])),
                (true, None) if band.is_idle => idle.add_ribbon(&ribbon),
                (true, None) => flowing.add_ribbon(&ribbon),
                (true, Some(_)) => moved.add_ribbon(&ribbon),
            }
            if let Some(before) = band.moved_from.and_then(|partition| self.lane(partition)) {
                left.add_curve(
                    placed.after_gate(),
                    Point::new(self.columns.lane.left, before.rect.centre().y),
                );
            }
        }

        // Bands fade while a highlighted or moved key needs the attention.
        let any_moved = self
            .model
            .sources
            .iter()
            .flat_map(|source| &source.bands)
            .any(|band| band.moved_from.is_some());
        let stands_out = !source.is_quiet && !self.model.highlights.keys.is_empty();
        let opacity = match (stands_out, source.is_quiet, any_moved) {
            (true, ..) => HIGHLIGHTED_OPACITY,
            (_, true, _) | (_, _, true) if ink != Ink::Edge => QUIET_OPACITY,
            _ => PLAIN_OPACITY,
        };

        let shapes = [
            (ink.fill().faded(IDLE_OPACITY), idle),
            (ink.fill().faded(opacity), flowing),
            (ink.stroke(1.2).dashed().faded(0.7), dry),
            (ink.stroke(1.2).dashed().faded(0.8), left),
            (
                ink.fill().faded(if stands_out {
                    HIGHLIGHTED_MOVED_OPACITY
                } else {
                    MOVED_OPACITY
                }),
                moved,
            ),
        ];
        let shapes = shapes.into_iter().filter(|(_, path)| !path.is_empty());
        let id = source.subject.map_or(0, |subject| subject.index() + 1);
        self.add_layer(
            format!("bands-{id}"),
            shapes.map(|(paint, path)| paint.path(path)).collect(),
        );
    }

    /// Draws a typed key's route to its lane: along its existing band, or along a line that begins at `row_y`.
    fn draw_typed(&mut self, typed: &TypedKey, row_y: Option<f64>) -> Vec<Shape> {
        let columns = self.columns;
        let is_destination = |lane: &PlacedLane| lane.partition == Some(typed.record.partition);
        let Some(lane_index) = self.lanes.iter().position(is_destination) else {
            return Vec::new();
        };
        let lane = &self.lanes[lane_index];

        // The route has no throughput, so it is a line without width.
        let points = match self.typed_band(typed) {
            Some(band_index) => self.bands[band_index].points,
            None => {
                let on_row = |x| Point::new(x, row_y.unwrap_or(columns.top));
                let entrance = Point::new(lane.rect.x, lane.rect.centre().y);
                [
                    on_row(columns.source),
                    on_row(columns.gate.left),
                    on_row(columns.gate.right),
                    entrance,
                ]
            }
        };
        let route = PlacedBand {
            id: None,
            lane: lane_index,
            width: 0.0,
            points,
        };
        let shapes = vec![
            Ink::Focus.stroke(2.5).path(route.line()),
            Ink::Focus.fill().circle(points[0], TYPED_DOT_RADIUS),
        ];
        self.bands.push(route);

        // The key's tile rests just inside the lane. Dots must not run through it.
        let mut tile = PlacedRecord::new(&typed.record, lane.rect.centre(), lane.tile_size());
        tile.rect.x = lane.pile_range.left + TYPED_TILE_INDENT;
        self.lanes[lane_index].free.left = tile.rect.right() + TYPED_TILE_GAP;
        self.add_tiles(vec![tile]);
        shapes
    }

    /// Returns the bounds of a lesson's target on the left of the picture: a key, the hash or the producers.
    pub(super) fn source_rect(&self, target: Target) -> Option<Rect> {
        let id = match target {
            Target::Key(key) => format!("key-{}", self.model.highlights.palette.text(key)),
            _ if self.model.has_keys => "hash".to_owned(),
            _ => "producers".to_owned(),
        };
        self.things
            .iter()
            .find(|hotspot| hotspot.id == id)
            .map(|hotspot| hotspot.rect)
    }
}

/// Returns the height that a band takes up at the hash. A source's bands are only spaced apart there if they have
/// salted or compound keys.
fn slot(source: &FlowSource, width: f64, pitch: f64) -> f64 {
    let is_salted = source.bands.iter().any(|band| band.suffix.is_some());
    match (is_salted, source.is_quiet) {
        (false, _) => width,
        (true, true) => width + 1.0,
        (true, false) => (width + SALT_GAP).max(pitch),
    }
}
