//! The two sides of a comparison, and values for each side.

/// One of two compared runs. A single run is the left one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Side {
    /// The original run.
    #[default]
    Left,
    /// The run with the changes.
    Right,
}

impl Side {
    /// Both sides, the left one first.
    pub const ALL: [Side; 2] = [Side::Left, Side::Right];

    /// The side's capitalised name, for the start of a line.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Side::Left => "Left",
            Side::Right => "Right",
        }
    }

    /// The side's lower-case name, for use inside a sentence and in test ids.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Side::Left => "left",
            Side::Right => "right",
        }
    }

    /// The opposite side.
    #[must_use]
    pub fn other(self) -> Self {
        match self {
            Side::Left => Side::Right,
            Side::Right => Side::Left,
        }
    }
}

/// The runs to which a change of a setting applies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum TargetSides {
    /// The left run only.
    Left,
    /// The right run only.
    Right,
    /// Both runs, so that they stay comparable.
    #[default]
    Both,
}

impl TargetSides {
    /// Returns whether a change applies to `side`.
    #[must_use]
    pub fn has(self, side: Side) -> bool {
        self == TargetSides::Both || self == TargetSides::from(side)
    }

    /// The side to show where there is space for only one.
    #[must_use]
    pub fn shown(self) -> Side {
        if self == TargetSides::Right {
            Side::Right
        } else {
            Side::Left
        }
    }
}

impl From<Side> for TargetSides {
    fn from(side: Side) -> Self {
        match side {
            Side::Left => TargetSides::Left,
            Side::Right => TargetSides::Right,
        }
    }
}

/// One value per side. The right value exists only while two runs are compared.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Sides<T> {
    /// The value of the left side.
    pub left: T,
    /// The value of the right side.
    pub right: Option<T>,
}

impl<T> Sides<T> {
    /// A value for a single run.
    #[must_use]
    pub fn alone(left: T) -> Self {
        Self { left, right: None }
    }

    /// The value of a side, if it exists.
    #[must_use]
    pub fn get(&self, side: Side) -> Option<&T> {
        match side {
            Side::Left => Some(&self.left),
            Side::Right => self.right.as_ref(),
        }
    }

    /// The value of a side, or the left value if that side has none.
    #[must_use]
    pub fn or_left(&self, side: Side) -> &T {
        self.get(side).unwrap_or(&self.left)
    }

    /// The existing values, the left one first.
    pub fn iter(&self) -> impl Iterator<Item = (Side, &T)> {
        Side::ALL.into_iter().filter_map(|side| Some((side, self.get(side)?)))
    }

    /// Applies `to` to the value of each side.
    #[must_use]
    pub fn map<U>(&self, to: impl Fn(&T) -> U) -> Sides<U> {
        Sides {
            left: to(&self.left),
            right: self.right.as_ref().map(to),
        }
    }

    /// The mutable version of [`Sides::iter`].
    pub fn iter_mut(&mut self) -> impl Iterator<Item = (Side, &mut T)> {
        let right = self.right.as_mut().map(|right| (Side::Right, right));
        std::iter::once((Side::Left, &mut self.left)).chain(right)
    }
}
