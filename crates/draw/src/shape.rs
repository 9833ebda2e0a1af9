//! The elements of a picture. SVG and the canvas both read these, so a record looks the same in both.

use crate::{Ink, Label, Paint, PathData, Point, Rect};
use std::rc::Rc;

/// The geometry of a shape, without its paint.
#[derive(Debug, Clone, PartialEq)]
pub enum Outline {
    /// A rectangle, with its corner radius.
    Rect(Rect, f64),
    /// A circle, with its centre and radius.
    Circle(Point, f64),
    /// Any other outline.
    Path(PathData),
}

/// One element of the picture.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub enum Shape {
    /// An area or a line.
    Painted(Outline, Paint),
    /// A line of text.
    Text(Label),
    /// The letters of a row of tiles, each at its own centre.
    Letters {
        /// Each letter with the x coordinate of its centre.
        letters: Vec<(char, f64)>,
        /// The y coordinate of the letters' baseline.
        y: f64,
        /// The font size, in pixels.
        size: f64,
        ink: Ink,
    },
}

impl Shape {
    /// Returns the bounding box of a text. `None` for an empty text and for all other shapes.
    pub fn text_bounds(&self) -> Option<Rect> {
        match self {
            Self::Text(label) if !label.text.is_empty() => Some(label.bounds()),
            _ => None,
        }
    }
}

/// A group of shapes in a picture. A layer that has not changed since the last layout is not redrawn.
#[derive(Debug, Clone, PartialEq)]
pub struct Layer {
    /// An id that is stable across layouts, such as `lane-3`.
    pub id: String,
    /// The shapes in drawing order, from back to front.
    pub shapes: Rc<[Shape]>,
    /// For the cells of a strip: how far they have scrolled in all, in pixels. The shapes are already at their new
    /// positions, and the page lets them glide there.
    pub scrolled: Option<f64>,
}
