//! Points and rectangles.

/// A position in the picture, in CSS pixels.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub struct Point {
    /// The distance from the left edge of the drawing, in pixels.
    pub x: f64,
    /// The distance from the top edge of the drawing, in pixels.
    pub y: f64,
}

impl Point {
    /// Creates a point from its distances to the left and top edges of the drawing.
    pub const fn new(x: f64, y: f64) -> Self {
        Self { x, y }
    }

    /// The length of the straight line to the other point.
    pub fn distance(self, other: Point) -> f64 {
        // Each dot needs dozens of these in each frame, and wasm has no instruction for `hypot`.
        ((self.x - other.x).powi(2) + (self.y - other.y).powi(2)).sqrt()
    }
}

/// An axis-aligned rectangle, in CSS pixels.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
#[allow(missing_docs)] // Plain data.
pub struct Rect {
    /// The left edge.
    pub x: f64,
    /// The upper edge; y grows downwards.
    pub y: f64,
    pub w: f64,
    pub h: f64,
}

impl Rect {
    /// Creates a rectangle from its top left corner and its size.
    pub const fn new(x: f64, y: f64, w: f64, h: f64) -> Self {
        Self { x, y, w, h }
    }

    /// The x of the right edge.
    pub fn right(&self) -> f64 {
        self.x + self.w
    }

    /// The y of the lower edge.
    pub fn bottom(&self) -> f64 {
        self.y + self.h
    }

    #[allow(missing_docs)] // A plain getter.
    pub fn centre(&self) -> Point {
        Point::new(self.x + self.w / 2.0, self.y + self.h / 2.0)
    }

    /// Returns the rectangle shrunk by `by` on each side. A negative value grows it.
    pub fn inset(&self, by: f64) -> Rect {
        Rect::new(self.x + by, self.y + by, self.w - 2.0 * by, self.h - 2.0 * by)
    }

    /// Returns the bounding box of both rectangles.
    pub fn union(&self, other: &Rect) -> Rect {
        let x = self.x.min(other.x);
        let y = self.y.min(other.y);
        Rect::new(
            x,
            y,
            self.right().max(other.right()) - x,
            self.bottom().max(other.bottom()) - y,
        )
    }

    /// Whether the two rectangles overlap. Touching edges do not count.
    pub fn overlaps(&self, other: &Rect) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// Returns the area of the intersection of the two rectangles, or 0 if they do not overlap.
    pub fn overlap_area(&self, other: &Rect) -> f64 {
        let width = self.right().min(other.right()) - self.x.max(other.x);
        let height = self.bottom().min(other.bottom()) - self.y.max(other.y);
        width.max(0.0) * height.max(0.0)
    }

    /// Whether `other` lies inside this rectangle, allowing for rounding errors.
    pub fn contains(&self, other: &Rect) -> bool {
        const SLACK: f64 = 1e-6;
        other.x >= self.x - SLACK
            && other.y >= self.y - SLACK
            && other.right() <= self.right() + SLACK
            && other.bottom() <= self.bottom() + SLACK
    }
}

/// Interpolates linearly between `from` (`share` = 0) and `to` (`share` = 1).
pub fn between(from: Point, to: Point, share: f64) -> Point {
    Point::new(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share)
}

/// Returns the point at `share`, from 0 to 1, on the curve that [`PathData::add_curve`](crate::PathData::add_curve)
/// draws between `from` and `to`.
pub fn on_curve(from: Point, to: Point, share: f64) -> Point {
    // The cubic Bézier polynomial, with both control points halfway between the ends in x.
    let t = share;
    let along = t * (1.5 - 1.5 * t + t * t);
    let across = t * t * (3.0 - 2.0 * t);
    Point::new(from.x + (to.x - from.x) * along, from.y + (to.y - from.y) * across)
}

/// Returns a rectangle of the given size, centred on `centre`.
pub fn around(centre: Point, width: f64, height: f64) -> Rect {
    Rect::new(centre.x - width / 2.0, centre.y - height / 2.0, width, height)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn touching_rectangles_do_not_overlap() {
        let left = Rect::new(0.0, 0.0, 10.0, 10.0);
        assert!(!left.overlaps(&Rect::new(10.0, 0.0, 5.0, 5.0)));
        assert!(left.overlaps(&Rect::new(9.9, 9.9, 5.0, 5.0)));
    }
}
