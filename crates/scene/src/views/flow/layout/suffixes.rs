//! Labels each band with its key's suffix: one tag for a salt, and a two-part tag for a compound key.

use super::{FlowScene, PlacedBand};
use crate::views::flow::model::FlowSource;
use partitura_draw::{Ink, Rect, Shape, text_at};
use partitura_run::projections::traffic::RouteKey;

const GATE_GAP: f64 = 3.0;
const FONT: f64 = 10.0;
const LETTERS_WIDTH: f64 = 12.0;
const PART_PADDING: f64 = 4.0;
const PILL_PADDING: f64 = 7.0;
const PART_RADIUS: f64 = 3.0;
const PILL_RADIUS: f64 = 4.0;
const MIN_PITCH: f64 = 10.0;

const TAG_HEIGHT: f64 = 12.5;

impl FlowScene {
    /// Returns the suffix tags on the bands of `source`. `y` is the centre line of the source.
    pub(super) fn suffixes(&self, source: &FlowSource, bands: &[PlacedBand], y: f64) -> Vec<Shape> {
        // If there are too many compound keys for a band each, one tag represents them all.
        let has_many = !bands.is_empty() && source.bands.iter().all(|band| band.id.key == RouteKey::Many);
        if has_many && let Some(part) = &self.model.second_part {
            return self.compound_key_tag(source, part, y);
        }

        let mut shapes = Vec::new();
        for (band, placed) in source.bands.iter().zip(bands) {
            let Some(suffix) = &band.suffix else { continue };
            let y = placed.gate_y();
            let is_too_close = |other: &PlacedBand| other != placed && (other.gate_y() - y).abs() <= MIN_PITCH;
            if bands.iter().any(is_too_close) {
                continue;
            }

            let is_salt = suffix.starts_with('#');
            if is_salt {
                shapes.extend(pill(self.tags_right() - 2.0, y, suffix, Ink::Key(source.mark.colour)));
            } else {
                shapes.extend(self.compound_key_tag(source, suffix, y));
            }
        }
        shapes
    }

    /// The tags end just before the bands reach the hash.
    fn tags_right(&self) -> f64 {
        self.columns.gate.left - GATE_GAP
    }

    /// Returns a tag in two halves: the letters of the key, and its second part, such as `region-3`.
    fn compound_key_tag(&self, source: &FlowSource, second_part: &str, y: f64) -> Vec<Shape> {
        let ink = Ink::Key(source.mark.colour);
        let right = self.tags_right();

        // Where `region-3` does not fit, `3` is enough.
        let text = |text: &str| text_at(right - 2.0, y, FONT, text).end();
        let number = second_part.rsplit('-').next().unwrap_or(second_part);
        let label = text(second_part).or(text(number), right - self.columns.source - LETTERS_WIDTH);

        let width = label.width() + PART_PADDING;
        let frame = Rect::new(right - width, y - TAG_HEIGHT / 2.0, width, TAG_HEIGHT);
        let left_half = pill(frame.x + 1.0, y, &source.mark.letters, ink);
        let right_half = [
            Ink::Panel.fill().edged(ink, 1.0).rect(frame, PART_RADIUS),
            Ink::Text.text(label),
        ];
        [left_half, right_half].concat()
    }
}

/// Returns a small rounded tag with `text`, whose right edge is at `right`.
pub(super) fn pill(right: f64, y: f64, text: &str, ink: Ink) -> [Shape; 2] {
    let label = text_at(0.0, y, FONT, text).strong();
    let frame = Rect::new(
        right - label.width() - PILL_PADDING,
        y - TAG_HEIGHT / 2.0,
        label.width() + PILL_PADDING,
        TAG_HEIGHT,
    );
    let baseline = label.at.y;
    [
        ink.fill().rect(frame, PILL_RADIUS),
        Ink::OnKey.text(label.at(frame.centre().x, baseline).middle()),
    ]
}
