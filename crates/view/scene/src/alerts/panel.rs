//! The column of the lamps, and their wires.

use super::Lamp;
use crate::drawing::{Click, Sheet};
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use partitura_draw::{Ink, Label, PathData, Point, Rect, Shape, Sweep, text_at};
use std::f64::consts::PI;

/// The maximum vertical distance from one lamp to the next, in pixels.
const MAX_PITCH: f64 = 96.0;
/// The minimum frame width, in pixels, for a name beside the lamp. A narrower frame has the name below the lamp.
const WIDE_FRAME: f64 = 190.0;

/// Returns the width of the lamps and their wires in a picture that is `picture` pixels wide.
pub(crate) fn lamps_width(picture: f64) -> f64 {
    match picture {
        860.0.. => 244.0,
        640.0.. => 120.0,
        _ => 56.0,
    }
}

/// Draws the lamps from the top of `bounds`. `wires_of` returns the wires of a lamp, each as the points from the
/// affected element to the left edge of `bounds`. A click on a lit lamp opens the cause of its alert.
pub(crate) fn draw_lamps(sheet: &mut Sheet, lamps: &[Lamp], bounds: Rect, wires_of: impl Fn(&Lamp) -> Vec<Vec<Point>>) {
    // The lamps are stacked, `pitch` pixels apart. The gutter on their left is for the wires.
    let pitch = (bounds.h / lamps.len().max(1) as f64).min(MAX_PITCH);
    let gutter = (bounds.w * 0.14).max(12.0);
    let gap = (pitch * 0.1).min(8.0);
    let mut wires = Vec::new();
    let mut shapes = Vec::new();
    for (index, lamp) in lamps.iter().enumerate() {
        let y = bounds.y + pitch * index as f64;
        let frame = Rect::new(bounds.x + gutter, y, bounds.w - gutter - 4.0, pitch - gap);
        let lit = lamp.alert.map(|_| severity_ink(lamp.severity()));
        shapes.extend(frame_with_lamp(frame, lit));
        shapes.extend(captions(lamp, frame, sheet.min_font).into_iter().map(Shape::Text));
        if let (Some(alert), Some(ink), Some(description)) = (lamp.alert, lit, lamp.sentence()) {
            let end = Point::new(frame.x, frame.centre().y);
            wires.extend(wires_of(lamp).iter().flat_map(|points| wire(points, end, ink)));
            let id = format!("why-{}", lamp.metric.name());
            let why = Click::on(Target::Cause(alert.event));
            sheet.hotspot(id, frame, format!("{description} Why?"), why);
            sheet.say(description);
        }
    }
    sheet.layer("lamp-wires", wires);
    sheet.layer("lamps", shapes);
    sheet.keep_clear(bounds);
}

/// Draws a wire along `points` and on to `end`, with a dot at its start.
fn wire(points: &[Point], end: Point, ink: Ink) -> Vec<Shape> {
    let (Some(first), Some(last)) = (points.first(), points.last()) else {
        return Vec::new();
    };
    let mut path = PathData::rounded(points, 6.0);
    path.add_curve(*last, end);
    vec![ink.stroke(2.5).path(path), ink.fill().circle(*first, 5.0)]
}

/// Draws a rounded frame with a lamp in it. `lit` is the colour of a firing alert, or `None` for a dark lamp.
fn frame_with_lamp(frame: Rect, lit: Option<Ink>) -> Vec<Shape> {
    let mut shapes = match lit {
        Some(ink) => vec![
            ink.fill().faded(0.14).rect(frame, 9.0),
            ink.stroke(2.0).rect(frame, 9.0),
        ],
        None => vec![Ink::Line.stroke(1.0).rect(frame, 9.0)],
    };
    // The lamp is on the left of a wide frame. A narrow one keeps 12 pixels below it for the name.
    let (centre, size) = if frame.w >= WIDE_FRAME {
        (Point::new(frame.x + 26.0, frame.centre().y), frame.h.min(50.0))
    } else {
        let height = frame.h - 12.0;
        (
            Point::new(frame.centre().x, frame.y + height / 2.0),
            height.min(frame.w),
        )
    };
    shapes.extend(beacon(centre, size, lit));
    shapes
}

/// Draws a lamp as a dome on a base, in a square of side `size`. A lit lamp has rays.
fn beacon(centre: Point, size: f64, lit: Option<Ink>) -> Vec<Shape> {
    let radius = size * 0.21;
    let foot = centre.y + size * 0.28;
    let dome_centre = Point::new(centre.x, centre.y + size * 0.04);
    // The dome is a half circle on two straight sides. The factors are proportions of the square.
    let mut dome = PathData::lines(&[(dome_centre.x - radius, foot), (dome_centre.x - radius, dome_centre.y)]);
    dome.arc_to(
        (radius, radius),
        Sweep::Clockwise,
        Point::new(dome_centre.x + radius, dome_centre.y),
    )
    .line_to(dome_centre.x + radius, foot)
    .close();
    let paint = lit.map_or(Ink::Cell.fill().edged(Ink::Edge, 1.2), Ink::fill);
    let base = Rect::new(dome_centre.x - radius * 1.35, foot, radius * 2.7, size * 0.09);
    let mut shapes = vec![paint.path(dome), Ink::Edge.fill().rect(base, 1.5)];
    if let Some(ink) = lit {
        // Five rays fan out evenly over the upper half.
        let mut rays = PathData::default();
        for angle in [0.0, 0.25, 0.5, 0.75, 1.0].map(|part| part * PI) {
            let ray_point = |distance: f64| {
                (
                    dome_centre.x + distance * angle.cos(),
                    dome_centre.y - distance * angle.sin(),
                )
            };
            rays.add_lines(&[ray_point(size * 0.3), ray_point(size * 0.43)]);
        }
        shapes.push(ink.stroke((size * 0.05).max(1.5)).path(rays));
    }
    shapes
}

/// Returns the texts in a lamp's frame: its name and, as far as there is space, its state and a link to the cause.
fn captions(lamp: &Lamp, frame: Rect, font: f64) -> Vec<Label> {
    let (name_ink, state_ink) = match lamp.alert {
        Some(_) => (Ink::Text, severity_ink(lamp.severity())),
        None => (Ink::Soft, Ink::Faint),
    };
    let fitting_name = |label: Label, width: f64| {
        let [long, medium, short] = lamp.names().map(|name| label.clone().text(name).ink(name_ink));
        long.or(medium.or(short, width), width)
    };
    if frame.w < WIDE_FRAME {
        let below = text_at(frame.centre().x, frame.bottom() - 8.0, font, "").middle();
        return vec![fitting_name(below, frame.w - 2.0)];
    }

    // The lamp takes the first 52 pixels. The lines are 16 pixels apart, and centred vertically.
    let left = frame.x + 52.0;
    let middle = frame.centre().y;
    let width = frame.right() - left;
    let has_three_lines = lamp.alert.is_some() && frame.h >= 52.0;
    let top = middle - if has_three_lines { 16.0 } else { 8.0 };
    let state = text_at(left, top + 16.0, font.max(12.0), lamp.state()).ink(state_ink);
    let why = has_three_lines.then(|| text_at(left, top + 32.0, font, "Why?").ink(Ink::Focus));
    let lines = [
        fitting_name(text_at(left, top, font, ""), width),
        state.strong_if(lamp.alert.is_some()).fit(width),
    ];
    lines.into_iter().chain(why).collect()
}
