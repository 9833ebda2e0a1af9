//! A stack: unordered records, drawn as equal squares so that the area shows their number.

use crate::{PathData, Rect};

/// The layout of a stack of equal squares, one per record. The stack grows row by row from the bottom of its bounds.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Stack {
    bounds: Rect,
    /// The number of squares in a row.
    across: u64,
    /// The distance from one square to the next.
    pitch: f64,
}

impl Stack {
    /// Creates a stack whose squares are about `side` pixels wide and fill the width of `bounds`.
    pub fn with_side(bounds: Rect, side: f64) -> Self {
        let across = (bounds.w / side.min(bounds.h).max(1.0)).ceil().max(1.0);
        Self {
            bounds,
            across: across as u64,
            pitch: bounds.w.max(0.0) / across,
        }
    }

    /// Creates a stack with the largest squares of which `count` fit into `bounds`, up to a side of `largest` pixels.
    pub fn fitting(bounds: Rect, count: u64, largest: f64) -> Self {
        let pitch = |across: u64| {
            (bounds.w / across as f64)
                .min(bounds.h / count.div_ceil(across) as f64)
                .clamp(0.0, largest)
        };
        let across = (1..=count).max_by(|a, b| pitch(*a).total_cmp(&pitch(*b))).unwrap_or(1);
        Self {
            bounds,
            across,
            pitch: pitch(across),
        }
    }

    /// Returns this stack, with squares of the same size, in other bounds.
    pub fn within(self, bounds: Rect) -> Self {
        Self { bounds, ..self }
    }

    /// Returns this stack moved up, so that `count` squares are vertically centred in its bounds.
    pub fn centred(self, count: u64) -> Self {
        let height = count.div_ceil(self.across) as f64 * self.pitch;
        let h = f64::midpoint(self.bounds.h, height);
        self.within(Rect { h, ..self.bounds })
    }

    /// How many squares fit.
    pub fn capacity(&self) -> u64 {
        self.across * ((self.bounds.h / self.pitch.max(0.1) + 1e-6) as u64).max(1)
    }

    /// Returns the rectangle of the square with the zero-based index `number`.
    pub fn slot(&self, number: u64) -> Rect {
        let pitch = self.pitch;
        let middle = self.bounds.centre();
        let aside = ((number % self.across) as f64 - self.across as f64 / 2.0) * pitch;
        let deep = (number / self.across + 1) as f64 * pitch;
        Rect::new(middle.x + aside, self.bounds.bottom() - deep, pitch, pitch).inset(0.09 * pitch)
    }

    /// Returns a path with the first `count` squares, or as many as fit.
    pub fn squares(&self, count: u64) -> PathData {
        let mut path = PathData::default();
        for square in (0..count.min(self.capacity())).map(|number| self.slot(number)) {
            path.add_record(square);
        }
        path
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_squares_lie_in_the_room_and_none_on_another() {
        for bounds in [Rect::new(5.0, 7.0, 200.0, 30.0), Rect::new(0.0, 0.0, 37.0, 160.0)] {
            for count in [1, 2, 7, 40, 150] {
                let stack = Stack::fitting(bounds, count, 30.0);
                assert!(stack.capacity() >= count, "{stack:?}");
                let slots: Vec<Rect> = (0..count).map(|number| stack.slot(number)).collect();
                for (number, slot) in slots.iter().enumerate() {
                    assert!(bounds.contains(slot), "{stack:?} {number}");
                    assert!(!slots[..number].iter().any(|other| other.overlaps(slot)));
                }
            }
        }
    }
}
