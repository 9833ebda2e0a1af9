//! A gate of two bars, which meet when it is closed.

use super::model::Halt;
use partitura_draw::{Ink, PathData, Rect, Shape};

impl Halt {
    pub(super) fn ink(self) -> Ink {
        match self {
            Self::Waits => Ink::Warn,
            Self::Misfit => Ink::Bad,
        }
    }
}

/// Draws a gate in `rect`, closed while `halt` is set.
pub(super) fn gate(rect: Rect, halt: Option<Halt>) -> Vec<Shape> {
    let length = if halt.is_some() { rect.h / 2.0 } else { 0.2 * rect.h };
    let ink = halt.map_or(Ink::Ok, Halt::ink);
    let rail = PathData::lines(&[(rect.centre().x, rect.y), (rect.centre().x, rect.bottom())]);
    let mut shapes = vec![ink.stroke(1.0).dashed().path(rail)];
    for y in [rect.y, rect.bottom() - length] {
        shapes.push(ink.fill().rect(Rect { y, h: length, ..rect }, 2.0));
        let mut stripes = PathData::default();
        for stripe in 0..(length / (1.6 * rect.w)) as u32 {
            let top = y + (1.6 * f64::from(stripe) + 0.5) * rect.w;
            stripes.add_lines(&[(rect.x + 1.5, top + 0.6 * rect.w), (rect.right() - 1.5, top)]);
        }
        shapes.extend((!stripes.is_empty()).then(|| Ink::Paper.stroke(0.28 * rect.w).path(stripes)));
    }
    shapes
}
