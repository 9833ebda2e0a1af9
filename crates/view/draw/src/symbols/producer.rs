//! A producer: a paper plane.

use super::Stack;
use crate::{Ink, PathData, Point, Rect, Shape};

/// Draws a producer as a paper plane that extends `radius` to each side and points right. With a negative radius it
/// points left.
pub fn producer(centre: Point, radius: f64, ink: Ink) -> [Shape; 2] {
    let wing = |side: f64| {
        PathData::scaled_lines(centre, radius, &[(1.0, 0.0), (-0.9, 0.85 * side), (-0.5, 0.07 * side)]).closed()
    };
    [
        ink.fill().path(wing(-radius.signum())),
        ink.fill().faded(0.7).path(wing(radius.signum())),
    ]
}

/// Draws a paper plane for each of `count` producers, but at most 12, and no more than stay distinguishable within
/// `bounds`.
pub fn producers(bounds: Rect, count: usize) -> Vec<Shape> {
    const MAX_PLANES: u64 = 12;
    /// The least area for a plane, in square pixels.
    const MIN_AREA: f64 = 220.0;
    let fitting = (bounds.w * bounds.h / MIN_AREA).max(1.0) as u64;
    let count = (count as u64).min(MAX_PLANES).min(fitting);
    let stack = Stack::fitting(bounds, count, 56.0).centred(count);
    let plane = |index| producer(stack.slot(index).centre(), 0.45 * stack.slot(index).w, Ink::Soft);
    (0..count).flat_map(plane).collect()
}
