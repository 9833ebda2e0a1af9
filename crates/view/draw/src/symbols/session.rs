//! The symbols for timeouts, heartbeats and sessions.

use crate::{Ink, PathData, Point, Shape, Sweep, text_at};

/// Draws a countdown ring for a timeout. `left` is the remaining fraction, from 0 to 1.
pub fn ring(centre: Point, radius: f64, left: f64, ink: Ink) -> [Shape; 2] {
    let width = (0.3 * radius).max(2.0);
    // The round end of an empty arc would be a dot.
    let ink = if left > 0.0 { ink } else { Ink::Line };
    let rest = ink.stroke(width).path(PathData::arc(centre, radius, left));
    [Ink::Line.stroke(width).circle(centre, radius), rest]
}

/// The state of a session.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SessionState {
    /// Heartbeats keep the session alive.
    Alive,
    /// No heartbeats arrive, so the session timeout is running down.
    Expiring,
    /// The session has expired.
    Over,
    /// No node is tracking the session's timeout.
    Unwatched,
}

/// Draws a session as a countdown ring with the fraction `left` remaining, from 0 to 1. An expiring session shows the
/// text `countdown`, or else a broken heart.
pub fn session(centre: Point, radius: f64, left: f64, state: SessionState, countdown: Option<&str>) -> Vec<Shape> {
    const MIN_FONT: f64 = 13.0;
    let ink = if state == SessionState::Alive {
        Ink::Ok
    } else {
        Ink::Bad
    };
    // The proportions are tuned by eye.
    let mut shapes = ring(centre, 0.87 * radius, left, ink).to_vec();
    let pen = (0.07 * radius).max(1.2);
    let width = 0.8 * radius;
    let text = |size: f64, text: &str| text_at(centre.x, centre.y, size.max(MIN_FONT), text).strong().middle();
    shapes.push(match (state, countdown) {
        (SessionState::Alive, _) => heart(centre, width),
        (SessionState::Expiring, Some(countdown)) => Ink::Bad.text(text(0.44 * radius, countdown)),
        (SessionState::Expiring, None) => {
            let mut broken = heart_outline(centre, width);
            // A zigzag down the middle, relative to the centre, in units of the width of the heart.
            let crack = [(0.0, -0.27), (-0.1, -0.09), (0.1, 0.07), (0.0, 0.25)];
            broken.add_lines(&crack.map(|(x, y)| (centre.x + x * width, centre.y + y * width)));
            Ink::Bad.stroke(pen).path(broken)
        }
        (SessionState::Over, _) => Ink::Bad.stroke(2.0 * pen).path(PathData::cross(centre, 0.34 * radius)),
        // No node is tracking the timeout.
        (SessionState::Unwatched, _) => Ink::Soft.text(text(radius, "?")),
    });
    shapes
}

/// Draws a heart, the symbol of a heartbeat.
pub fn heart(centre: Point, width: f64) -> Shape {
    Ink::Ok.fill().edged(Ink::Paper, 1.0).path(heart_outline(centre, width))
}

fn heart_outline(centre: Point, width: f64) -> PathData {
    let unit = width / 16.0;
    let mut path = PathData::default();
    let x = |x: f64| centre.x + x * unit;
    let y = |y: f64| centre.y + y * unit;
    let bow = 4.2 * unit;
    path.move_to(x(0.0), y(7.0))
        .cubic_to([x(-5.0), y(3.2), x(-8.0), y(0.4), x(-8.0), y(-3.0)])
        .arc_to((bow, bow), Sweep::Clockwise, Point::new(x(0.0), y(-4.4)))
        .arc_to((bow, bow), Sweep::Clockwise, Point::new(x(8.0), y(-3.0)))
        .cubic_to([x(8.0), y(0.4), x(5.0), y(3.2), x(0.0), y(7.0)]);
    path.closed()
}
