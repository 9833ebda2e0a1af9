//! The crown of a leader, and of the active controller.

use crate::{Ink, PathData, Point, Shape};

/// The state of a leader or an active controller, which sets the look of its crown.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum CrownState {
    /// The node is the current leader.
    Active,
    /// The node is still the leader, but does not respond. Its crown is hollow and tilted.
    Unresponsive,
    /// The node was the leader earlier.
    Former,
    /// The node is a stale leader: it has not learned that another node leads.
    Stale,
}

/// Draws a leader's crown that is `width` pixels wide, in the style for `state`.
pub fn crown(centre: Point, width: f64, state: CrownState) -> Shape {
    const TILT_RADIANS: f64 = -0.42;
    let pen = (0.08 * width).max(1.1);
    match state {
        CrownState::Active => Ink::Crown
            .fill()
            .edged(Ink::Crown, pen)
            .path(crown_outline(centre, width)),
        CrownState::Unresponsive => Ink::Bad.stroke(pen).path(tilted(centre, width, TILT_RADIANS)),
        CrownState::Former => Ink::Crown
            .stroke(0.6 * pen)
            .faded(0.7)
            .path(crown_outline(centre, width)),
        CrownState::Stale => Ink::Bad.fill().edged(Ink::Bad, pen).path(crown_outline(centre, width)),
    }
}

/// The crown's outline, for a small symbol in another colour.
pub fn crown_outline(centre: Point, width: f64) -> PathData {
    tilted(centre, width, 0.0)
}

/// Returns the crown's outline, rotated around its centre. The points are in units of its width.
fn tilted(centre: Point, width: f64, radians: f64) -> PathData {
    const POINTS: [(f64, f64); 7] = [
        (-0.38, 0.28),
        (-0.48, -0.21),
        (-0.21, -0.04),
        (0.0, -0.39),
        (0.21, -0.04),
        (0.48, -0.21),
        (0.38, 0.28),
    ];
    const RIM: [(f64, f64); 2] = [(-0.36, 0.41), (0.36, 0.41)];
    let (sin, cos) = radians.sin_cos();
    let position = |(x, y): (f64, f64)| {
        (
            centre.x + width * (x * cos - y * sin),
            centre.y + width * (x * sin + y * cos),
        )
    };
    let mut path = PathData::lines(&POINTS.map(position)).closed();
    path.add_lines(&RIM.map(position));
    path
}
