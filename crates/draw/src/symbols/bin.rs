//! The waste bin symbol, for records that will never be processed.

use crate::{Ink, PathData, Rect, Shape};

/// Draws a waste bin with an open lid that fills `rect`. The can starts a quarter of the way down.
pub fn bin(rect: Rect, ink: Ink) -> [Shape; 3] {
    let pen = (0.06 * rect.w.min(rect.h)).clamp(1.2, 2.6);
    let can = [(0.04, 0.25), (0.14, 1.0), (0.86, 1.0), (0.96, 0.25), (0.04, 0.25)];
    let lid: [&[(f64, f64)]; 2] = [
        &[(0.02, 0.04), (1.0, 0.2)],
        &[(0.38, 0.1), (0.4, 0.02), (0.68, 0.065), (0.66, 0.145)],
    ];
    let ribs: [&[(f64, f64)]; 3] = [
        &[(0.28, 0.36), (0.32, 0.9)],
        &[(0.5, 0.36), (0.5, 0.9)],
        &[(0.72, 0.36), (0.68, 0.9)],
    ];
    [
        Ink::Cell.fill().edged(ink, pen).path(PathData::within(rect, &[&can])),
        ink.stroke(1.3 * pen).path(PathData::within(rect, &lid)),
        ink.stroke(pen).path(PathData::within(rect, &ribs)),
    ]
}
