//! The icons of the picture *Other brokers*. Each fills its rectangle.

use partitura_draw::{Ink, PathData, Point, Rect, Shape, Sweep};

/// Returns the point at the fractions `x` of the width and `y` of the height of `rect`.
fn at(rect: Rect, x: f64, y: f64) -> (f64, f64) {
    (rect.x + x * rect.w, rect.y + y * rect.h)
}

fn point(rect: Rect, x: f64, y: f64) -> Point {
    let (x, y) = at(rect, x, y);
    Point::new(x, y)
}

fn pen(rect: Rect) -> f64 {
    (0.06 * rect.w.min(rect.h)).clamp(1.2, 2.6)
}

/// Draws a RabbitMQ exchange: a diamond in which one arrow forks into three.
pub(super) fn exchange(rect: Rect) -> [Shape; 2] {
    let diamond = [(0.0, 0.5), (0.5, 0.0), (1.0, 0.5), (0.5, 1.0), (0.0, 0.5)];
    let fork = point(rect, 0.42, 0.5);
    let mut ways = PathData::within(rect, &[&[(0.2, 0.5), (0.42, 0.5)]]);
    for tip in [point(rect, 0.6, 0.28), point(rect, 0.8, 0.5), point(rect, 0.6, 0.72)] {
        ways.add_lines(&[(fork.x, fork.y), (tip.x, tip.y)]);
        ways.add_arrow(fork, tip, 0.07 * rect.w);
    }
    [
        Ink::Panel
            .fill()
            .edged(Ink::Soft, pen(rect))
            .path(PathData::within(rect, &[&diamond])),
        Ink::Soft.stroke(0.8 * pen(rect)).path(ways),
    ]
}

/// A queue: a pipe that is open at both ends. Its arrows point to its head.
pub(super) fn pipe(rect: Rect, head_is_right: bool) -> [Shape; 3] {
    let mut arrows = PathData::default();
    let count = (rect.w / rect.h) as usize;
    for index in 0..count {
        let away = (index as f64 + 0.4) * rect.h;
        let (x, back) = if head_is_right {
            (rect.right() - away, -1.0)
        } else {
            (rect.x + away, 1.0)
        };
        let tip = Point::new(x, rect.centre().y);
        arrows.add_arrow(Point::new(x + back, tip.y), tip, 0.16 * rect.h);
    }
    let walls = PathData::within(rect, &[&[(0.0, 0.0), (1.0, 0.0)], &[(0.0, 1.0), (1.0, 1.0)]]);
    [
        Ink::Cell.fill().rect(rect, 0.0),
        Ink::Edge.stroke(1.5).faded(0.5).path(arrows),
        Ink::Soft.stroke(1.2 * pen(rect)).path(walls),
    ]
}

/// Draws a cloud, the icon of a hosted service.
pub(super) fn cloud(rect: Rect) -> Shape {
    let inner = rect.inset(0.11 * rect.h);
    let bumps = ((inner.w / (0.5 * rect.h)).round() as usize).clamp(3, 12);
    // The middle is highest, and the two ends are round.
    let rim = |step: usize, side: f64| {
        let along = 2.0 * step as f64 / bumps as f64 - 1.0;
        let x = along * (inner.w / 2.0 - 0.2 * rect.h);
        let y = (1.0 - 0.3 * along * along) * inner.h / 2.0;
        Point::new(inner.centre().x + x, inner.centre().y + side * y)
    };
    let top = (0..=bumps).map(|step| rim(step, -1.0));
    let corners: Vec<Point> = top.chain((0..=bumps).rev().map(|step| rim(step, 1.0))).collect();
    let mut path = PathData::default();
    path.move_to(corners[0].x, corners[0].y);
    for (from, to) in corners.iter().zip(corners.iter().cycle().skip(1)) {
        let is_end = (from.x - to.x).abs() < 1.0;
        let radius = from.distance(*to) * if is_end { 0.5 } else { 0.64 };
        path.arc_to((radius, radius), Sweep::Clockwise, *to);
    }
    Ink::Cell.fill().edged(Ink::Soft, 1.5).path(path)
}
