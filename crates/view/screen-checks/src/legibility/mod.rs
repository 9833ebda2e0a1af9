//! Checks that each text of a picture at rest can be read: it overlaps no other, stays on the shape behind it, and no
//! line crosses it.

mod outlines;
#[cfg(test)]
mod tests;

use outlines::{covers, strokes};
use partitura_draw::{Label, Point, Rect, Shape, StaticPicture, around};

/// A shape that is fainter than this hides nothing.
const OPAQUE: f64 = 0.9;
/// A glyph has a little space on both sides, and nearly touching is no fault. In pixels.
const TOLERANCE: f64 = 0.75;

/// Returns a sentence for each text that cannot be read well.
pub fn faults(picture: &StaticPicture) -> Vec<String> {
    let page = Rect::new(0.0, 0.0, picture.size.0, picture.size.1);
    let shapes = &picture.shapes;
    let texts = shapes.iter().enumerate().filter_map(|(index, shape)| match shape {
        Shape::Text(label) if !label.text.trim().is_empty() => Some((index, label)),
        _ => None,
    });
    // A text that is hidden as a whole, as below a tile that lies on another, is not in the picture.
    let is_hidden = |(index, label): &(usize, &Label)| {
        let mut later = shapes[*index..].iter();
        later.any(|shape| probes(label).all(|point| hides(shape, point)))
    };
    let texts = Vec::from_iter(texts.filter(|text| !is_hidden(text)));

    let mut faults = Vec::new();
    for (number, &(index, label)) in texts.iter().enumerate() {
        let bounds = bounds(label);
        let ground = shapes[..index].iter().rposition(|shape| hides(shape, bounds.centre()));
        let in_front_of_ground = &shapes[ground.map_or(0, |ground| ground + 1)..];
        let is_on = |ground: usize| probes(label).all(|point| hides(&shapes[ground], point));
        let is_covered = |shape: &Shape| probes(label).any(|point| hides(shape, point));
        let is_crossing =
            |shape: &Shape| !strikes_out(shape, bounds) && strokes(shape).any(|(from, to)| crosses(from, to, bounds));
        let other = texts[..number]
            .iter()
            .find(|(_, other)| self::bounds(other).overlaps(&bounds));

        let fault = if !page.contains(&bounds) {
            "is cut by the edge".to_owned()
        } else if let Some((_, other)) = other {
            format!("overlaps \"{}\"", other.text)
        } else if ground.is_some_and(|ground| !is_on(ground)) {
            "leaves its shape".to_owned()
        } else if in_front_of_ground.iter().any(is_covered) {
            "touches another shape".to_owned()
        } else if in_front_of_ground.iter().any(is_crossing) {
            "is crossed by a line".to_owned()
        } else {
            continue;
        };
        faults.push(format!("\"{}\" {fault}", label.text));
    }
    faults
}

fn bounds(label: &Label) -> Rect {
    label.painted_bounds().inset(TOLERANCE)
}

/// Returns points along the middle of a text, from its first letter to its last, and above and below its centre.
fn probes(label: &Label) -> impl Iterator<Item = Point> {
    const STEPS: u8 = 8;
    let bounds = bounds(label);
    let centre = bounds.centre();
    let along =
        (0..=STEPS).map(move |step| Point::new(bounds.x + bounds.w * f64::from(step) / f64::from(STEPS), centre.y));
    along.chain([bounds.y, bounds.bottom()].map(|y| Point::new(centre.x, y)))
}

fn hides(shape: &Shape, point: Point) -> bool {
    match shape {
        Shape::Painted(outline, paint) => paint.fill.is_some() && paint.opacity >= OPAQUE && covers(outline, point),
        _ => false,
    }
}

/// Whether a shape is the slash that strikes a text out, as on an aborted record: one slanted line, centred on it.
fn strikes_out(shape: &Shape, text: Rect) -> bool {
    match Vec::from_iter(strokes(shape))[..] {
        [(from, to)] => from.x < to.x && from.y > to.y && (from.x.midpoint(to.x) - text.centre().x).abs() < TOLERANCE,
        _ => false,
    }
}

/// Whether the straight line between two points passes through `rect`.
fn crosses(from: Point, to: Point, rect: Rect) -> bool {
    let side = |x: f64, y: f64| (to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x) > 0.0;
    let sides = [rect.x, rect.right()].map(|x| [rect.y, rect.bottom()].map(|y| side(x, y)));
    let reach = around(from, 0.1, 0.1).union(&around(to, 0.1, 0.1));
    reach.overlaps(&rect) && sides.as_flattened().contains(&true) && sides.as_flattened().contains(&false)
}
