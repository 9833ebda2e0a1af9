//! A few words in a frame.

use crate::{Ink, Point, Rect, Shape, text_at};

/// A few words in a frame of their colour: an office, a state, a symptom.
#[derive(Debug, Clone, PartialEq)]
pub struct Badge {
    /// The badge's words.
    pub text: String,
    /// The colour of the words and of the frame.
    pub ink: Ink,
    /// A filled one stands out.
    pub is_filled: bool,
}

impl Badge {
    /// The height of each frame.
    pub const HEIGHT: f64 = 17.0;
    const SIZE: f64 = 11.0;

    /// One that is not filled.
    pub fn new(text: impl Into<String>, ink: Ink) -> Self {
        Self {
            text: text.into(),
            ink,
            is_filled: false,
        }
    }

    /// The width of its frame.
    pub fn width(&self) -> f64 {
        text_at(0.0, 0.0, Self::SIZE, &self.text).strong().width() + 9.0
    }

    /// The badge's frame, which begins at that point and is centred on its height.
    pub fn frame(&self, left: Point) -> Rect {
        Rect::new(left.x, left.y - Self::HEIGHT / 2.0, self.width(), Self::HEIGHT)
    }

    /// The badge's shapes in the same place.
    pub fn shapes(&self, left: Point) -> [Shape; 2] {
        let frame = self.frame(left);
        let (ground, letters) = if self.is_filled {
            (self.ink, Ink::Paper)
        } else {
            (Ink::Paper, self.ink)
        };
        let label = text_at(frame.centre().x, left.y, Self::SIZE, &self.text);
        [
            ground.fill().edged(self.ink, 1.2).rect(frame, 8.0),
            letters.text(label.strong().middle()),
        ]
    }
}
