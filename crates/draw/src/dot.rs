//! Records that are too many to follow.

use crate::{Ink, Point};

/// A record in flight.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Dot {
    /// Where it is.
    pub centre: Point,
    /// The colour of its key.
    pub ink: Ink,
    /// It is not of the story, and steps back.
    pub is_quiet: bool,
}
