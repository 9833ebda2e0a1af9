//! Draws a field of a record as a peg on the record's right side, like the tab of a jigsaw piece. A reader of the field
//! has a socket with the same outline.

use crate::{PathData, Point, Rect, Sweep};

/// The shape of a peg, the tab that represents a field of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PegForm {
    /// A half circle.
    Round,
    /// A square.
    Square,
    /// A triangle.
    Pointed,
    /// A swallowtail: a square with a notch.
    Forked,
    /// A ramp.
    Slanted,
}

/// A tab on a vertical edge that represents a record's field, or the matching socket of a reader.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Peg {
    /// The peg's outline.
    pub form: PegForm,
    /// The distance from the top of the edge down to the middle of the peg, in pixels.
    pub below: f64,
    /// The peg's length and its height, in pixels.
    pub size: f64,
}

impl PegForm {
    /// All forms.
    pub const ALL: [Self; 5] = [Self::Round, Self::Square, Self::Pointed, Self::Forked, Self::Slanted];
}

impl Peg {
    /// Adds the peg's outline to `path`, on the right of the vertical edge that begins at `top`.
    pub fn add_to(&self, path: &mut PathData, top: Point) {
        let size = self.size;
        let half = self.size / 2.0;
        let at = |along: f64, across: f64| (top.x + along * size, top.y + self.below + across * half);
        let first = at(0.0, -1.0);
        let last = at(0.0, 1.0);
        match self.form {
            PegForm::Round => {
                path.add_lines(&[first, at(0.5, -1.0)]);
                let (x, y) = at(0.5, 1.0);
                path.arc_to((half, half), Sweep::Clockwise, Point::new(x, y))
                    .line_to(top.x, y);
            }
            PegForm::Square => path.add_lines(&[first, at(1.0, -1.0), at(1.0, 1.0), last]),
            PegForm::Pointed => path.add_lines(&[first, at(1.0, 0.0), last]),
            PegForm::Forked => path.add_lines(&[first, at(1.0, -1.0), at(0.55, 0.0), at(1.0, 1.0), last]),
            PegForm::Slanted => path.add_lines(&[first, at(0.35, -1.0), at(1.0, 1.0), last]),
        }
        path.close();
    }
}

/// The outline of a body with pegs on its right side.
pub fn pegged(body: Rect, pegs: &[Peg]) -> PathData {
    let mut path = PathData::default();
    path.add_box(body, body.w.min(body.h) / 5.0);
    // The pegs overlap the body a little, so that no seam is visible.
    let top = Point::new(body.right() - 0.5, body.y);
    pegs.iter().for_each(|peg| peg.add_to(&mut path, top));
    path
}
