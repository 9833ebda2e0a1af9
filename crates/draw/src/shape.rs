//! The elements of a picture. SVG and the canvas both read these, so a record looks the same in both.

use crate::{Ink, Label, Paint, Point, Rect};
use std::rc::Rc;

/// The form of a metric.
#[derive(Debug, Clone, PartialEq)]
pub enum Outline {
    /// With the radius of its corners.
    Rect(Rect, f64),
    /// With its radius.
    Circle(Point, f64),
    /// In SVG's path syntax.
    Path(String),
}

/// One element of the picture.
#[derive(Debug, Clone, PartialEq)]
pub enum Shape {
    /// An area or a line.
    Figure(Outline, Paint),
    /// A line of text.
    Text(Label),
    /// The letters of a row of tiles, each at its own centre.
    Letters {
        /// Each letter with its x.
        letters: Vec<(char, f64)>,
        /// The texts' baseline.
        y: f64,
        /// The texts' font size.
        size: f64,
        /// The texts' colour.
        ink: Ink,
    },
}

impl Shape {
    /// The place of a text; `None` for all other shapes.
    pub fn text_bounds(&self) -> Option<Rect> {
        match self {
            Self::Text(label) if !label.text.is_empty() => Some(label.bounds()),
            _ => None,
        }
    }
}

/// Shapes that belong together. A layer that is equal to the last one is not drawn again.
#[derive(Debug, Clone, PartialEq)]
pub struct Layer {
    /// The id is the same from one layout to the next: `lane-3`.
    pub id: String,
    /// From the back to the front.
    pub shapes: Rc<[Shape]>,
}
