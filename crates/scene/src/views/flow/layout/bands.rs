//! Draws the keys, the hash, and the bands that lead through it to the lanes. A band's width shows its throughput.

use super::FlowScene;
use super::suffixes::pill;
use crate::drawing::Click;
use crate::rates::rate_text;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::flow::columns::spread;
use crate::views::flow::model::{FlowSource, TypedKey};
use crate::views::flow::mover::FlowPartId;
use crate::views::flow::record::{BandId, PlacedRecord};
use partitura_draw::{Ink, Motion, PathData, Point, Rect, Shape, around, between, on_curve, symbols, text_at};
use partitura_run::projections::traffic::RouteKey;

// The chip with a key's letters.
const WIDE_CHIP_WIDTH: f64 = 19.0;
const CHIP_WIDTH: f64 = 17.0;
const CHIP_HEIGHT: f64 = 16.0;
const CHIP_FONT: f64 = 10.5;
const CHIP_RADIUS: f64 = 4.0;
const MAX_LETTERS_WIDTH: f64 = 21.0;
const QUIET_CHIP_OPACITY: f64 = 0.7;
const NAME_INDENT: f64 = 25.0;

// The opacity of a band in each state.
const HIGHLIGHTED_OPACITY: f64 = 0.62;
const QUIET_OPACITY: f64 = 0.36;
const PLAIN_OPACITY: f64 = 0.48;
const IDLE_OPACITY: f64 = 0.12;
const HIGHLIGHTED_MOVED_OPACITY: f64 = 0.85;
const MOVED_OPACITY: f64 = 0.7;

// A key's name, with its rate below it if the row or the band is large enough.
const PITCH_FOR_RATE: f64 = 52.0;
const WIDE_BAND: f64 = 34.0;
const NAME_MARGIN: f64 = 8.0;
const NAME_RISE: f64 = 8.0;
const FONT: f64 = 12.0;
const RATE_DROP: f64 = 9.0;

// The bar at which the bands begin, and the producer symbol beside it.
const BAR_WIDTH: f64 = 5.0;
const MIN_BAR_HEIGHT: f64 = 7.0;
const NARROW_PRODUCER_INSET: f64 = 12.0;
const NARROW_PRODUCER_RADIUS: f64 = 6.5;
const PRODUCER_RADIUS: f64 = 16.0;
const PRODUCER_RISE: f64 = 38.0;

const MAX_KEY_PITCH: f64 = 64.0;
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
const ROW: f64 = 18.5;
/// The distance between the bands of a salted key when each is labelled with its salt.
const SALT_PITCH: f64 = 14.0;

/// Where the bands of a key begin.
#[derive(Clone, Copy)]
struct KeyRow {
    /// The centre line.
    y: f64,
    /// The total width of the bands.
    width: f64,
}

impl FlowScene {
    pub(super) fn draw_bands(&mut self, rates: &[f64], motion: &mut Motion) {
        let model = self.model.clone();
        let columns = self.columns;
        let widths: Vec<f64> = rates.iter().map(|rate| rate * self.width_per_rate).collect();
        let mut rest = &widths[..];
        let of_source = |source: &FlowSource| rest.split_off(..source.bands.len()).unwrap_or_default();
        let widths: Vec<&[f64]> = model.sources.iter().map(of_source).collect();
        let own_row = model.typed.iter().find(|typed| self.typed_band(typed).is_none());

        let rows = (columns.top, columns.keys_bottom);
        let min_heights = |pitch: f64| {
            let heights = model.sources.iter().zip(&widths).map(move |(source, widths)| {
                let height: f64 = widths.iter().map(|width| slot(source, *width, pitch)).sum();
                (height + 4.0).max(ROW)
            });
            own_row
                .map(|_| ROW + 6.0)
                .into_iter()
                .chain(heights)
                .collect::<Vec<f64>>()
        };
        let has_space = !columns.is_narrow && min_heights(SALT_PITCH).iter().sum::<f64>() <= rows.1 - rows.0;
        let pitch = if has_space { SALT_PITCH } else { 0.0 };
        let centres = spread(&min_heights(pitch), rows, MAX_KEY_PITCH);
        let (typed_y, centres) = centres.split_at(usize::from(own_row.is_some()));

        // The bands of a lane lie side by side, in the order of their sources.
        let mut filled: Vec<f64> = self
            .lanes
            .iter()
            .map(|lane| lane.goal_y - (lane.inflow + lane.gaps()) / 2.0)
            .collect();
        let mut fronts = Vec::new();
        for ((source, widths), centre) in model.sources.iter().zip(widths).zip(centres) {
            let whole: f64 = widths.iter().sum();
            let apart: f64 = widths.iter().map(|width| slot(source, *width, pitch)).sum();
            let mut start = centre - whole / 2.0;
            let mut split = centre - apart / 2.0;
            let mover = FlowPartId::Source(source.subject);
            let first = self.bands.len();
            for (band, width) in source.bands.iter().zip(widths) {
                let band_id = FlowPartId::Band(band.id);
                let slot = slot(source, *width, pitch);
                let end = filled[band.lane] + width / 2.0;
                let lane = &self.lanes[band.lane];
                let at_lane = FlowPartId::BandEnd(band.id, lane.partition);
                let end_y = lane.rect.centre().y + motion.ease(at_lane, "offset", end - lane.goal_y);
                let sender_y = self.sender_y(lane.partition);
                let start_y = sender_y.unwrap_or(start + width / 2.0);
                let split_y = motion.ease_in_time(
                    band_id,
                    "split",
                    (start_y, sender_y.unwrap_or(split + slot / 2.0)),
                    SPLIT_MS,
                );
                let points = [
                    Point::new(columns.source, motion.ease(band_id, "start", start_y)),
                    Point::new(
                        columns.source + SPLIT_SHARE * (columns.gate.left - columns.source),
                        split_y,
                    ),
                    Point::new(columns.gate.right, split_y),
                    Point::new(columns.lane.left, end_y),
                ];
                self.bands.push(PlacedBand {
                    id: Some(band.id),
                    lane: band.lane,
                    width: motion.ease_from(at_lane, "width", 0.0, *width),
                    points: if model.has_keys {
                        points
                    } else {
                        [points[0], points[0], points[0], points[3]]
                    },
                });
                (start, split) = (start + width, split + slot);
                filled[band.lane] += width + self.lanes[band.lane].gap();
            }
            let y = motion.ease(mover, "y", *centre);
            let height = motion.ease(mover, "width", whole);
            self.draw_source(source, first);
            fronts.extend(match model.senders.is_empty() {
                true => self.draw_key(source, first, KeyRow { y, width: height }, has_space),
                false => self.draw_senders(source),
            });
        }
        if model.has_keys {
            let sender_y = self.sender_cards().next().map(|(_, card)| card.y);
            self.draw_gate(sender_y.or(centres.first().map(|y| typed_y.first().unwrap_or(y)).copied()));
        }
        for typed in &model.typed {
            fronts.extend(self.draw_typed(typed, typed_y.first().copied()));
        }
        if let Some((typed, y)) = own_row.zip(typed_y.first()).filter(|_| !columns.is_narrow) {
            let name = text_at(columns.keys, *y, 13.0, &typed.text).strong();
            fronts.push(Ink::Focus.text(name.fit(columns.source - columns.keys - 8.0)));
        }
        fronts.extend(self.draw_backlog());
        self.add_layer("keys", fronts);
    }

    /// Returns the index of the existing band for a typed key, if there is one.
    fn typed_band(&self, typed: &TypedKey) -> Option<usize> {
        let mut bands = self.model.sources.iter().flat_map(|source| &source.bands);
        bands.position(|band| {
            let is_own = typed.subject.is_some() && (band.id.source, band.id.key) == (typed.subject, RouteKey::Own);
            is_own && self.model.lanes[band.lane].partition == Some(typed.record.partition)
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
                    placed.points[2],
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

    /// Draws a key at the start of its bands. `first` is the index of its first band.
    fn draw_key(&mut self, source: &FlowSource, first: usize, row: KeyRow, has_salts: bool) -> Vec<Shape> {
        let columns = self.columns;
        let KeyRow { y, width } = row;
        let ink = if source.subject.is_some() {
            Ink::Key(source.mark.colour)
        } else {
            Ink::Edge
        };
        let symptom = self.model.producers_symptom.as_ref().filter(|_| !self.model.has_keys);
        let bar = symptom.map_or(ink, |symptom| severity_ink(symptom.severity));
        let mut shapes = vec![bar.fill().rect(
            around(
                Point::new(columns.source - 2.0, y),
                BAR_WIDTH,
                width.max(MIN_BAR_HEIGHT),
            ),
            2.0,
        )];
        let mut x = columns.keys;

        // Without their keys, the producers are one source.
        if !self.model.has_keys {
            let (centre, radius) = match columns.is_narrow {
                true => (
                    Point::new(columns.source - NARROW_PRODUCER_INSET, y),
                    NARROW_PRODUCER_RADIUS,
                ),
                false => (Point::new(x + PRODUCER_RADIUS, y - PRODUCER_RISE), PRODUCER_RADIUS),
            };
            shapes.extend(symbols::producer(centre, radius, symptom.map_or(Ink::Soft, |_| bar)));
            self.kept_clear.push(around(centre, 2.0 * radius, 2.0 * radius));
        }
        if source.subject.is_some() {
            shapes.extend(key_chip(source, x, y));
            x += NAME_INDENT;
        }

        let rate = rate_text(self.bands[first..].iter().map(|band| band.width).sum::<f64>() / self.width_per_rate);
        if !columns.is_narrow {
            let has_space = !self.model.is_lesson
                && self.model.sources.len() as f64 * PITCH_FOR_RATE <= columns.keys_bottom - columns.top;
            let space = columns.source - NAME_MARGIN - x;
            let is_wide = width >= WIDE_BAND || !self.model.has_keys || has_space;
            let is_strong = !source.is_quiet && (width >= WIDE_BAND || !self.model.highlights.keys.is_empty());
            let name = text_at(x, if is_wide { y - NAME_RISE } else { y }, FONT, &source.name).strong_if(is_strong);
            let others: Vec<&str> = self.model.sources.iter().map(|other| &*other.name).collect();
            shapes.push(if is_strong { Ink::Text } else { Ink::Soft }.text(name.fit_among(space, &others)));
            shapes.extend(is_wide.then(|| Ink::Soft.text(text_at(x, y + RATE_DROP, FONT, &rate).fit(space))));
        }
        if has_salts && !source.is_quiet {
            shapes.extend(self.suffixes(source, &self.bands[first..], y));
        }
        if let ([band], false) = (&source.bands[..], columns.is_narrow)
            && let (Some(from), Some(to)) = (band.moved_from, self.model.lanes[band.lane].partition)
        {
            shapes.extend(pill(columns.gate.left - 4.0, y, &format!("P{from}→P{to}"), ink));
        }

        self.add_key_hotspot(source, row, &rate);
        shapes
    }

    fn add_key_hotspot(&mut self, source: &FlowSource, KeyRow { y, width }: KeyRow, rate: &str) {
        let columns = self.columns;
        let rect = Rect::new(
            columns.keys - 3.0,
            y - width.max(ROW) / 2.0,
            columns.source - columns.keys + 6.0,
            width.max(ROW),
        );

        let lanes = source
            .bands
            .iter()
            .filter_map(|band| self.model.lanes[band.lane].partition);
        let mut lanes: Vec<String> = lanes.map(|partition| format!("P{partition}")).collect();
        lanes.dedup();
        let to = if lanes.is_empty() {
            String::new()
        } else {
            format!(" to {}", lanes.join(", "))
        };
        let (id, target) = match source.subject {
            Some(key) => (format!("key-{}", source.name), Click::on(Target::Key(key))),
            None => ("producers".to_owned(), Click::on(Target::Producers)),
        };
        self.add_hotspot(id, target, rect, format!("{}: {rate}{to}", source.name), None);
    }

    /// Draws a typed key's route to its lane: along its existing band, or along a line of its own that begins at `y`.
    fn draw_typed(&mut self, typed: &TypedKey, y: Option<f64>) -> Vec<Shape> {
        let columns = self.columns;
        let Some(lane) = self
            .lanes
            .iter()
            .position(|lane| lane.partition == Some(typed.record.partition))
        else {
            return Vec::new();
        };
        let rect = self.lanes[lane].rect;
        let tile = self.lanes[lane].tile_size();
        let points = match (self.typed_band(typed), y) {
            (Some(index), _) => self.bands[index].points,
            (None, y) => {
                let at = |x| Point::new(x, y.unwrap_or(columns.top));
                [
                    at(columns.source),
                    at(columns.gate.left),
                    at(columns.gate.right),
                    Point::new(rect.x, rect.centre().y),
                ]
            }
        };
        let band = PlacedBand {
            id: None,
            lane,
            width: 0.0,
            points,
        };
        let shapes = vec![
            Ink::Focus.stroke(2.5).path(band.line()),
            Ink::Focus.fill().circle(points[0], 4.5),
        ];

        self.bands.push(band);
        let mut tile = PlacedRecord::new(&typed.record, rect.centre(), tile);
        tile.rect.x = self.lanes[lane].pile_range.left + 4.0;
        self.lanes[lane].free.left = tile.rect.right() + 6.0;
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

/// Draws the letters of a key on its colour.
fn key_chip(source: &FlowSource, left: f64, y: f64) -> [Shape; 2] {
    let width = if source.mark.letters.chars().count() > 1 {
        WIDE_CHIP_WIDTH
    } else {
        CHIP_WIDTH
    };
    let chip = Rect::new(left, y - CHIP_HEIGHT / 2.0, width, CHIP_HEIGHT);
    let letters = text_at(chip.centre().x, y, CHIP_FONT, &source.mark.letters);
    let opacity = if source.is_quiet { QUIET_CHIP_OPACITY } else { 1.0 };
    [
        Ink::Key(source.mark.colour)
            .fill()
            .faded(opacity)
            .rect(chip, CHIP_RADIUS),
        Ink::OnKey.text(letters.strong().middle().fit(MAX_LETTERS_WIDTH)),
    ]
}
