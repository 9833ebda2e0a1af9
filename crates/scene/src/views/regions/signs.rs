//! The small pictures that say what a part of a region is.

use partitura_draw::signs::card;
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, words_at};

/// A kind of client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Client {
    Producer,
    Consumer,
}

/// Lines through points that are given in units of `radius` around the centre.
fn figure(centre: Point, radius: f64, points: &[(f64, f64)]) -> PathData {
    let place = |(x, y): &(f64, f64)| (centre.x + x * radius, centre.y + y * radius);
    PathData::lines(&points.iter().map(place).collect::<Vec<_>>())
}

/// The card of a client: a paper plane for a producer, and an eye for a consumer.
pub(super) fn client(kind: Client, rect: Rect, name: &str, font: f64, is_down: bool) -> Vec<Shape> {
    let (radius, ink) = (
        0.24 * rect.h.min(0.33 * rect.w),
        if is_down { Ink::Faint } else { Ink::Text },
    );
    let centre = Point::new(rect.x + 1.7 * radius, rect.centre().y);
    let mut shapes = card(rect, is_down, None);
    if kind == Client::Producer {
        let plane = [(-0.9, -0.85), (1.0, 0.0), (-0.9, 0.85), (-0.45, 0.0)];
        shapes.push(ink.fill().path(figure(centre, radius, &plane)));
    } else {
        let (mut eye, Point { x, y }) = (PathData::default(), centre);
        eye.add('M', &[x - radius, y])
            .add('Q', &[x, y - 1.4 * radius, x + radius, y])
            .add('Q', &[x, y + 1.4 * radius, x - radius, y]);
        shapes.extend([ink.stroke(1.5).path(eye), ink.fill().circle(centre, 0.36 * radius)]);
    }
    let x = centre.x + 1.5 * radius;
    shapes.push(ink.text(words_at(x, centre.y, font, name).fit(rect.right() - x)));
    shapes
}

/// The size of a client's card that is at most that high.
pub(super) fn client_size(font: f64, height: f64) -> (f64, f64) {
    let height = height.clamp(24.0, 3.1 * font);
    (0.8 * height + 5.6 * font, height)
}

/// A stack of machines that is `size` wide and high. Their lights are out while they are down.
pub(super) fn machines(centre: Point, size: f64, count: u8, is_down: bool) -> Vec<Shape> {
    let (edge, light) = if is_down {
        (Ink::Bad, Ink::Bad)
    } else {
        (Ink::Soft, Ink::Ok)
    };
    let pitch = size / f64::from(count.max(2));
    let one = |place: u8| {
        let y = centre.y + (f64::from(place) - f64::from(count - 1) / 2.0) * pitch;
        let rect = around(Point::new(centre.x, y), size, 0.8 * pitch);
        [
            Ink::Paper.fill().edged(edge, 1.2).rect(rect, 2.0),
            light.fill().circle(Point::new(rect.x + 0.2 * size, y), 0.17 * pitch),
        ]
    };
    (0..count).flat_map(one).collect()
}

/// The crown of a leader.
pub(super) fn crown(centre: Point, radius: f64, ink: Ink) -> Shape {
    let points = [
        (-0.8, 0.7),
        (-1.0, -0.45),
        (-0.45, -0.05),
        (0.0, -0.8),
        (0.45, -0.05),
        (1.0, -0.45),
        (0.8, 0.7),
    ];
    ink.fill().path(figure(centre, radius, &points))
}

/// A disc with an arrow that turns back: it is done again.
pub(super) fn again(centre: Point, radius: f64) -> [Shape; 2] {
    let (mut turn, x) = (PathData::arc(centre, 0.52 * radius, 0.75), centre.x - 0.52 * radius);
    let tip = Point::new(x, centre.y - 0.2 * radius);
    turn.add_arrow(Point::new(x, centre.y + radius), tip, 0.3 * radius);
    [
        Ink::Warn.fill().edged(Ink::Paper, 1.5).circle(centre, radius),
        Ink::Paper.stroke(0.17 * radius).path(turn),
    ]
}

/// A straight arrow.
pub(super) fn arrow(from: Point, to: Point, width: f64, ink: Ink) -> Shape {
    let mut path = PathData::lines(&[(from.x, from.y), (to.x, to.y)]);
    path.add_arrow(from, to, 3.0 + 1.4 * width);
    ink.stroke(width).path(path)
}
