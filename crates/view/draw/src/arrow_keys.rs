//! Keyboard navigation: finds the element of a diagram to which an arrow key moves the focus.

use crate::Rect;

/// A keyboard key that moves the focus within a diagram.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ArrowKey {
    /// Moves the focus to the nearest element above.
    Up,
    /// Moves the focus to the nearest element below.
    Down,
    /// Moves the focus to the nearest element on the left.
    Left,
    /// Moves the focus to the nearest element on the right.
    Right,
    /// Moves the focus to the start of the row.
    Home,
    /// Moves the focus to the end of the row.
    End,
}

impl ArrowKey {
    /// Parses a `KeyboardEvent.key` value. `None` if the key does not move the focus.
    pub fn named(key: &str) -> Option<Self> {
        Some(match key {
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            "ArrowLeft" => Self::Left,
            "ArrowRight" => Self::Right,
            "Home" => Self::Home,
            "End" => Self::End,
            _ => return None,
        })
    }

    /// Returns the index of the rectangle in `candidates` that gets the focus when the key is pressed on `from`. `None`
    /// if there is none in that direction.
    pub fn next(self, from: Rect, candidates: impl Iterator<Item = Rect>) -> Option<usize> {
        /// How much more a pixel to the side costs than one in the direction of the key.
        const ASIDE_COST: f64 = 3.0;
        let cost = |(index, candidate): (usize, Rect)| {
            let dx = candidate.centre().x - from.centre().x;
            let dy = candidate.centre().y - from.centre().y;
            let (ahead, aside) = match self {
                Self::Up => (-dy, dx),
                Self::Down => (dy, dx),
                Self::Left | Self::Home => (-dx, dy),
                Self::Right | Self::End => (dx, dy),
            };
            // Home and End look for the farthest element, and the arrows for the nearest.
            let ahead_cost = if matches!(self, Self::Home | Self::End) {
                -ahead
            } else {
                ahead
            };
            // A candidate must lie more than a pixel ahead, which rules out `from` and those that are level with it.
            (ahead > 1.0).then_some((ahead_cost + ASIDE_COST * aside.abs(), index))
        };
        let nearest = candidates
            .enumerate()
            .filter_map(cost)
            .min_by(|(a, _), (b, _)| a.total_cmp(b));
        nearest.map(|(_, index)| index)
    }
}
