//! Lines of text. Their widths are estimates, because the fonts of the browser are not known.

use crate::{Ink, Point, Rect};
use partitura_format::shortened_among;

/// Which end of a text stands at its place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Align {
    /// The text runs to the right of its place.
    Start,
    /// The text is centred on its place.
    Middle,
    /// The text ends at its place.
    End,
}

impl Align {
    /// SVG's `text-anchor`; `None` for its default.
    pub fn anchor(self) -> Option<&'static str> {
        match self {
            Self::Start => None,
            Self::Middle => Some("middle"),
            Self::End => Some("end"),
        }
    }
}

/// A line of text.
#[derive(Debug, Clone, PartialEq)]
#[must_use]
pub struct Label {
    /// On the baseline.
    pub at: Point,
    /// SVG does not wrap it: see [`Label::fit`].
    pub text: String,
    /// The font size.
    pub size: f64,
    /// The label's colour.
    pub ink: Ink,
    /// Which end of it is at [`Label::at`].
    pub align: Align,
    /// In bold, which is wider.
    pub strong: bool,
    /// In the fixed-width font, for metrics and settings.
    pub mono: bool,
}

impl Label {
    /// A plain text that begins at `x`, on the baseline `y`.
    pub fn new(x: f64, y: f64, size: f64, ink: Ink, text: impl Into<String>) -> Self {
        Self {
            at: Point::new(x, y),
            text: text.into(),
            size,
            ink,
            align: Align::Start,
            strong: false,
            mono: false,
        }
    }

    /// With another text.
    pub fn text(self, text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            ..self
        }
    }

    /// With another font size.
    pub fn size(self, size: f64) -> Self {
        Self { size, ..self }
    }

    /// In another colour.
    pub fn ink(self, ink: Ink) -> Self {
        Self { ink, ..self }
    }

    /// In bold.
    pub fn strong(self) -> Self {
        Self { strong: true, ..self }
    }

    /// In bold, or not.
    pub fn strong_if(self, strong: bool) -> Self {
        Self { strong, ..self }
    }

    /// In the fixed-width font.
    pub fn mono(self) -> Self {
        Self { mono: true, ..self }
    }

    /// The label begins at its place.
    pub fn start(self) -> Self {
        Self {
            align: Align::Start,
            ..self
        }
    }

    /// The label is centred on its place.
    pub fn middle(self) -> Self {
        Self {
            align: Align::Middle,
            ..self
        }
    }

    /// The label ends at its place.
    pub fn end(self) -> Self {
        Self {
            align: Align::End,
            ..self
        }
    }

    /// Moves it. `y` is the baseline.
    pub fn at(mut self, x: f64, y: f64) -> Self {
        self.at = Point::new(x, y);
        self
    }

    /// This one if it fits into the width, and else the shorter one, cut if necessary.
    pub fn or(self, shorter: Label, width: f64) -> Self {
        if self.width() <= width {
            self
        } else {
            shorter.fit(width)
        }
    }

    /// Cut to the width with an ellipsis.
    pub fn fit(self, width: f64) -> Self {
        self.fit_among(width, &[])
    }

    /// Cuts a name to the width. The name keeps the part in which it differs from the others.
    pub fn fit_among(mut self, width: f64, others: &[&str]) -> Self {
        let space = (width / self.size / self.em()).floor().max(0.0);
        if space < 1.0 {
            self.text.clear();
        } else if self.text.chars().count() as f64 > space {
            self.text = shortened_among(&self.text, others, space as usize);
        }
        self
    }

    /// An upper estimate.
    pub fn width(&self) -> f64 {
        self.text.chars().count() as f64 * self.size * self.em()
    }

    /// The place of the text, by the same estimate.
    pub fn bounds(&self) -> Rect {
        let width = self.width();
        let x = match self.align {
            Align::Start => self.at.x,
            Align::Middle => self.at.x - width / 2.0,
            Align::End => self.at.x - width,
        };
        Rect::new(x, self.at.y - 0.75 * self.size, width, 0.95 * self.size)
    }

    /// Width of a character for a font size of 1. Wide system fonts (DejaVu, Verdana) stay below it on average.
    fn em(&self) -> f64 {
        match (self.mono, self.strong) {
            (true, _) => 0.603,
            (false, false) => 0.58,
            (false, true) => 0.64,
        }
    }
}

/// A text on the baseline `y`.
pub fn words(x: f64, y: f64, size: f64, text: impl Into<String>) -> Label {
    Label::new(x, y, size, Ink::Text, text)
}

/// A text whose small letters are centred on `y`.
pub fn text_at(x: f64, y: f64, size: f64, text: impl Into<String>) -> Label {
    words(x, y + 0.36 * size, size, text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_that_does_not_fit_ends_in_an_ellipsis() {
        let label = |text: &str| Label::new(0.0, 0.0, 10.0, Ink::Text, text).mono();
        assert_eq!(label("coordinator").fit(100.0).text, "coordinator");
        assert_eq!(label("coordinator").fit(31.0).text, "coor…");
        assert_eq!(label("coordinator").fit(2.0).text, "");
    }
}
