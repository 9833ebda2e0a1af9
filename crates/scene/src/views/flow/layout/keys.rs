//! Draws each key where its bands begin: a chip with its letters, its name and its rate.

use super::FlowScene;
use super::suffixes::pill;
use crate::drawing::Click;
use crate::rates::rate_text;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::flow::model::FlowSource;
use partitura_draw::{Ink, Point, Rect, Shape, around, symbols, text_at};

/// The minimum height of a key's row.
pub(super) const ROW: f64 = 18.5;

// The chip with a key's letters.
const WIDE_CHIP_WIDTH: f64 = 19.0;
const CHIP_WIDTH: f64 = 17.0;
const CHIP_HEIGHT: f64 = 16.0;
const CHIP_FONT: f64 = 10.5;
const CHIP_RADIUS: f64 = 4.0;
const MAX_LETTERS_WIDTH: f64 = 21.0;
const QUIET_CHIP_OPACITY: f64 = 0.7;
const NAME_INDENT: f64 = 25.0;

// A key's name, with its rate below it if the row or the band is large enough.
const PITCH_FOR_RATE: f64 = 52.0;
const WIDE_BAND: f64 = 34.0;
pub(super) const NAME_MARGIN: f64 = 8.0;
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

const PILL_GAP: f64 = 4.0;
const HOTSPOT_MARGIN: f64 = 3.0;

/// Where the bands of a key begin.
#[derive(Clone, Copy)]
pub(super) struct KeyRow {
    /// The centre line.
    pub(super) y: f64,
    /// The total width of the bands.
    pub(super) width: f64,
}

impl FlowScene {
    /// Draws a key at the start of its bands. `first` is the index of its first band.
    pub(super) fn draw_key(&mut self, source: &FlowSource, first: usize, row: KeyRow, has_salts: bool) -> Vec<Shape> {
        let columns = self.columns;
        let KeyRow { y, width } = row;
        let ink = if source.subject.is_some() {
            Ink::Key(source.mark.colour)
        } else {
            Ink::Edge
        };
        // With keys, the gate shows the symptom of the producers instead.
        let symptom = if self.model.has_keys {
            None
        } else {
            self.model.producers_symptom.as_ref()
        };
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
            let (centre, radius) = if columns.is_narrow {
                (
                    Point::new(columns.source - NARROW_PRODUCER_INSET, y),
                    NARROW_PRODUCER_RADIUS,
                )
            } else {
                (Point::new(x + PRODUCER_RADIUS, y - PRODUCER_RISE), PRODUCER_RADIUS)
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
            let shows_rate = width >= WIDE_BAND || !self.model.has_keys || has_space;
            let is_strong = !source.is_quiet && (width >= WIDE_BAND || !self.model.highlights.keys.is_empty());
            let name = text_at(x, if shows_rate { y - NAME_RISE } else { y }, FONT, &source.name).strong_if(is_strong);
            let others: Vec<&str> = self.model.sources.iter().map(|other| &*other.name).collect();
            shapes.push(if is_strong { Ink::Text } else { Ink::Soft }.text(name.fit_among(space, &others)));
            shapes.extend(shows_rate.then(|| Ink::Soft.text(text_at(x, y + RATE_DROP, FONT, &rate).fit(space))));
        }
        if has_salts && !source.is_quiet {
            shapes.extend(self.suffixes(source, &self.bands[first..], y));
        }
        // A key that has moved to another partition says so.
        if !columns.is_narrow
            && let [band] = &source.bands[..]
            && let (Some(from), Some(to)) = (band.moved_from, self.model.lanes[band.lane].partition)
        {
            shapes.extend(pill(columns.gate.left - PILL_GAP, y, &format!("P{from}→P{to}"), ink));
        }

        self.add_key_hotspot(source, row, &rate);
        shapes
    }

    fn add_key_hotspot(&mut self, source: &FlowSource, KeyRow { y, width }: KeyRow, rate: &str) {
        let columns = self.columns;
        let rect = Rect::new(
            columns.keys - HOTSPOT_MARGIN,
            y - width.max(ROW) / 2.0,
            columns.source - columns.keys + 2.0 * HOTSPOT_MARGIN,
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
