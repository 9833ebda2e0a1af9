//! Labels each band with its key's suffix: one tag for a salt, and a two-part tag for a compound key.

use super::{FlowScene, PlacedBand};
use crate::views::flow::model::FlowSource;
use partitura_draw::{Ink, Rect, Shape, text_at};
use partitura_run::projections::traffic::RouteKey;

const HEIGHT: f64 = 12.5;

impl FlowScene {
    /// Returns the suffix tags on the bands of `source`. `y` is the centre line of the source.
    pub(super) fn suffixes(&self, source: &FlowSource, bands: &[PlacedBand], y: f64) -> Vec<Shape> {
        let right = self.columns.gate.0 - 3.0;
        let ink = Ink::Key(source.mark.colour);
        let two_parts = |y: f64, part: &str| {
            let text = |text: &str| text_at(right - 2.0, y, 10.0, text).end();
            let value = part.rsplit('-').next().unwrap_or(part);
            let label = text(part).or(text(value), right - self.columns.source - 12.0);
            let frame = Rect::new(
                right - label.width() - 4.0,
                y - HEIGHT / 2.0,
                label.width() + 4.0,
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
        if let Some(part) = self.model.second_part.as_ref().filter(|_| has_many) {
            return two_parts(y, part);
        }
        let mut shapes = Vec::new();
        for (band, placed) in source.bands.iter().zip(bands) {
            let y = placed.points[1].y;
            let is_apart = |other: &PlacedBand| other == placed || (other.points[1].y - y).abs() > 10.0;
            match band.suffix.as_ref().filter(|_| bands.iter().all(is_apart)) {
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
    let label = text_at(0.0, y, 10.0, text).strong();
    let frame = Rect::new(
        right - label.width() - 7.0,
        y - HEIGHT / 2.0,
        label.width() + 7.0,
        HEIGHT,
    );
    let baseline = label.at.y;
    [
        ink.fill().rect(frame, 4.0),
        Ink::OnKey.text(label.at(frame.centre().x, baseline).middle()),
    ]
}
