//! Labels each band with its key's suffix: one tag for a salt, and a two-part tag for a compound key.

use super::{FlowScene, PlacedBand};
use crate::views::flow::model::FlowSource;
use partitura_draw::{Ink, Rect, Shape, text_at};
use partitura_run::projections::traffic::RouteKey;

const GATE_GAP: f64 = 3.0;
const FONT: f64 = 10.0;
const KEY_SPACE: f64 = 12.0;
const PART_PADDING: f64 = 4.0;
const PILL_PADDING: f64 = 7.0;
const MIN_PITCH: f64 = 10.0;

const HEIGHT: f64 = 12.5;

impl FlowScene {
    /// Returns the suffix tags on the bands of `source`. `y` is the centre line of the source.
    pub(super) fn suffixes(&self, source: &FlowSource, bands: &[PlacedBand], y: f64) -> Vec<Shape> {
        let right = self.columns.gate.left - GATE_GAP;
        let ink = Ink::Key(source.mark.colour);
        let two_parts = |y: f64, part: &str| {
            let text = |text: &str| text_at(right - 2.0, y, FONT, text).end();
            let value = part.rsplit('-').next().unwrap_or(part);
            let label = text(part).or(text(value), right - self.columns.source - KEY_SPACE);
            let frame = Rect::new(
                right - label.width() - PART_PADDING,
                y - HEIGHT / 2.0,
                label.width() + PART_PADDING,
                HEIGHT,
            );
            let second = [
                Ink::Panel.fill().edged(ink, 1.0).rect(frame, 3.0),
                Ink::Text.text(label),
            ];
            [pill(frame.x + 1.0, y, &source.mark.letters, ink), second].concat()
        };

        // If there are too many keys for a band each, one tag represents them all.
        let has_many = !bands.is_empty() && source.bands.iter().all(|band| band.id.key == RouteKey::Many);
        if has_many && let Some(part) = &self.model.second_part {
            return two_parts(y, part);
        }

        let mut shapes = Vec::new();
        for (band, placed) in source.bands.iter().zip(bands) {
            let y = placed.points[1].y;
            let is_apart = |other: &PlacedBand| other == placed || (other.points[1].y - y).abs() > MIN_PITCH;
            if !bands.iter().all(is_apart) {
                continue;
            }
            match &band.suffix {
                Some(salt) if salt.starts_with('#') => shapes.extend(pill(right - 2.0, y, salt, ink)),
                Some(part) => shapes.extend(two_parts(y, part)),
                None => {}
            }
        }
        shapes
    }
}

/// Returns a small rounded tag with `text`, whose right edge is at `right`.
pub(super) fn pill(right: f64, y: f64, text: &str, ink: Ink) -> [Shape; 2] {
    let label = text_at(0.0, y, FONT, text).strong();
    let frame = Rect::new(
        right - label.width() - PILL_PADDING,
        y - HEIGHT / 2.0,
        label.width() + PILL_PADDING,
        HEIGHT,
    );
    let baseline = label.at.y;
    [
        ink.fill().rect(frame, 4.0),
        Ink::OnKey.text(label.at(frame.centre().x, baseline).middle()),
    ]
}
