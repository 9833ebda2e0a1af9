//! Which thing of a picture an arrow key leads to.

use crate::Rect;

/// A key that moves the focus.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ArrowKey {
    /// To the nearest thing above.
    Up,
    /// To the nearest thing below.
    Down,
    /// To the nearest thing on the left.
    Left,
    /// To the nearest thing on the right.
    Right,
    /// To the beginning of the row.
    Home,
    /// To the end of the row.
    End,
}

impl ArrowKey {
    /// The key for a `KeyboardEvent.key`.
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

    /// The index of the place that gets the focus; `None` at an edge.
    pub fn next(self, from: Rect, places: impl Iterator<Item = Rect>) -> Option<usize> {
        let cost = |(index, place): (usize, Rect)| {
            let (dx, dy) = (place.centre().x - from.centre().x, place.centre().y - from.centre().y);
            let (ahead, aside) = match self {
                Self::Up => (-dy, dx),
                Self::Down => (dy, dx),
                Self::Left | Self::Home => (-dx, dy),
                Self::Right | Self::End => (dx, dy),
            };
            let is_to_the_end = matches!(self, Self::Home | Self::End);
            (ahead > 1.0).then(|| (if is_to_the_end { -ahead } else { ahead } + 3.0 * aside.abs(), index))
        };
        let nearest = places.enumerate().filter_map(cost).min_by(|a, b| a.0.total_cmp(&b.0));
        nearest.map(|(_, index)| index)
    }
}
