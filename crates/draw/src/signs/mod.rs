//! The shapes that say what a part is, and how it is doing. They are the same in all pictures.

mod badge;

pub use badge::Badge;

use crate::{Ink, PathData, Point, Rect, Shape, around};

/// The box of a part. One that is down is dashed, and has a cross on its corner.
pub fn card(rect: Rect, is_down: bool, trouble: Option<Ink>) -> Vec<Shape> {
    let paint = match (is_down, trouble) {
        (true, _) => Ink::Paper.fill().edged(Ink::Bad, 1.5).dashed(),
        (false, Some(ink)) => Ink::Panel.fill().edged(ink, 2.0),
        (false, None) => Ink::Panel.fill().edged(Ink::Edge, 1.0),
    };
    let mut shapes = vec![paint.rect(rect, 11.0)];
    if is_down {
        shapes.extend(cross_sign(Point::new(rect.right() - 4.0, rect.y + 4.0), 9.0, Ink::Bad));
    }
    shapes
}

/// The ground of a partition. Its trouble tints it.
pub fn lane(rect: Rect, trouble: Option<Ink>) -> Vec<Shape> {
    let corner = (0.25 * rect.h).min(9.0);
    let tint = |ink: Ink| {
        [
            ink.fill().faded(0.14).rect(rect, corner),
            ink.stroke(1.5).rect(rect, corner),
        ]
    };
    let ground = Ink::Cell.fill().rect(rect, corner);
    [ground].into_iter().chain(trouble.into_iter().flat_map(tint)).collect()
}

/// A disc with a cross: it has failed, or is refused.
pub fn cross_sign(centre: Point, radius: f64, ink: Ink) -> [Shape; 2] {
    let cross = PathData::cross(centre, 0.38 * radius);
    [disc(centre, radius, ink), Ink::Paper.stroke(0.22 * radius).path(cross)]
}

/// A disc with a tick: it has succeeded.
pub fn tick_sign(centre: Point, radius: f64) -> [Shape; 2] {
    let at = |x: f64, y: f64| (centre.x + x * radius, centre.y + y * radius);
    let tick = PathData::lines(&[at(-0.45, 0.05), at(-0.12, 0.38), at(0.45, -0.32)]);
    [
        disc(centre, radius, Ink::Ok),
        Ink::Paper.stroke(0.22 * radius).path(tick),
    ]
}

fn disc(centre: Point, radius: f64, ink: Ink) -> Shape {
    ink.fill().edged(Ink::Paper, 1.0).circle(centre, radius)
}

/// A ring of which that share is left, for a timeout.
pub fn ring(centre: Point, radius: f64, left: f64, ink: Ink) -> [Shape; 2] {
    let width = (0.3 * radius).max(2.0);
    // The round end of an empty arc would be a dot.
    let ink = if left > 0.0 { ink } else { Ink::Line };
    let rest = ink.stroke(width).path(PathData::arc(centre, radius, left));
    [Ink::Line.stroke(width).circle(centre, radius), rest]
}

/// A plug, the sign of Kafka Connect. It reaches about `size` to each side.
pub fn plug(centre: Point, size: f64) -> PathData {
    let at = |x: f64, y: f64| (centre.x + x * size, centre.y + y * size);
    let mut path = PathData::default();
    path.add_box(around(centre, 0.9 * size, 1.2 * size), 0.25 * size);
    for line in [
        [at(-1.1, 0.0), at(-0.45, 0.0)],
        [at(0.45, -0.3), at(1.0, -0.3)],
        [at(0.45, 0.3), at(1.0, 0.3)],
    ] {
        path.add_lines(&line);
    }
    path
}

/// The side of a cylinder from `top` down, and the whole cylinder with its lid. It bulges by `bow` above and below.
pub fn cylinder_paths(body: Rect, bow: f64, top: f64) -> [PathData; 2] {
    let mut side = PathData::default();
    side.add('M', &[body.x, top]).add('V', &[body.bottom()]);
    side.add('A', &[body.w / 2.0, bow, 0.0, 0.0, 0.0, body.right(), body.bottom()])
        .add('V', &[top]);
    side.add('A', &[body.w / 2.0, bow, 0.0, 0.0, 0.0, body.x, top]);
    let mut whole = side.clone();
    whole.add('A', &[body.w / 2.0, bow, 0.0, 0.0, 0.0, body.right(), top]);
    [side, whole]
}

/// A database that fills the rectangle, and the free room on its side.
pub fn cylinder(rect: Rect, is_down: bool) -> (Vec<Shape>, Rect) {
    let bow = (0.08 * rect.w).min(0.1 * rect.h).min(14.0);
    let body = Rect::new(rect.x, rect.y + bow, rect.w, rect.h - 2.0 * bow);
    let [side, whole] = cylinder_paths(body, bow, body.y);
    let edge = if is_down { Ink::Bad } else { Ink::Soft };
    let mut shapes = vec![
        Ink::Panel.fill().path(side),
        edge.stroke(1.5).dashed_if(is_down).path(whole),
    ];
    if is_down {
        shapes.extend(cross_sign(Point::new(rect.right() - 4.0, body.y), 9.0, Ink::Bad));
    }
    (shapes, Rect::new(body.x, body.y + bow, body.w, body.h - bow))
}
