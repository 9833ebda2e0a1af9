//! A badge: a short label in a rounded frame.

use crate::{Ink, Point, Rect, Shape, text_at};

/// A short label in a rounded frame of the same colour, which shows a role, a state or a symptom.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Badge {
    pub text: String,
    /// The colour of the text and of the frame.
    pub ink: Ink,
    /// Whether the badge is filled with its colour, to stand out.
    pub is_filled: bool,
    /// The font size, in pixels.
    pub font: f64,
}

impl Badge {
    /// The height of a badge with the default font size, in pixels.
    pub const HEIGHT: f64 = Self::FONT + Self::PADDING;
    /// The default font size, in pixels.
    pub const FONT: f64 = 11.0;
    const PADDING: f64 = 6.0;

    /// Creates a badge that is not filled.
    pub fn new(text: impl Into<String>, ink: Ink) -> Self {
        Self {
            text: text.into(),
            ink,
            is_filled: false,
            font: Self::FONT,
        }
    }

    /// Sets the font size, in pixels.
    #[must_use]
    pub fn sized(self, font: f64) -> Self {
        Self { font, ..self }
    }

    /// The width of the badge's frame, in pixels.
    pub fn width(&self) -> f64 {
        text_at(0.0, 0.0, self.font, &self.text).strong().width() + self.font
    }

    /// Returns the badge's bounding box. `left` is the middle of its left edge.
    pub fn frame(&self, left: Point) -> Rect {
        let height = self.font + Self::PADDING;
        Rect::new(left.x, left.y - height / 2.0, self.width(), height)
    }

    /// Draws the badge's frame and text. `left` is the middle of its left edge.
    pub fn shapes(&self, left: Point) -> [Shape; 2] {
        let frame = self.frame(left);
        let (ground, letters) = if self.is_filled {
            (self.ink, Ink::Paper)
        } else {
            (Ink::Paper, self.ink)
        };
        let label = text_at(frame.centre().x, left.y, self.font, &self.text);
        [
            ground.fill().edged(self.ink, 1.2).rect(frame, 8.0),
            letters.text(label.strong().middle()),
        ]
    }
}
