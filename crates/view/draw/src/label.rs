//! Lines of text.

use crate::font::{Weight, exact_width, steady_width};
use crate::{Ink, Point, Rect};
use partitura_format::shortened_among;

/// The width of a character of the monospace font, for a font size of 1. The device supplies that font.
const MONO_WIDTH: f64 = 0.603;

/// The horizontal alignment of a text relative to its anchor point.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Align {
    /// The text starts at its anchor point.
    Start,
    /// The text is centred on its anchor point.
    Middle,
    /// The text ends at its anchor point.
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
#[allow(missing_docs)] // Plain data.
pub struct Label {
    /// The anchor point of the text, on its baseline.
    pub at: Point,
    /// The text of the label. SVG does not wrap text: see [`Label::fit`].
    pub text: String,
    /// The font size, in pixels.
    pub size: f64,
    pub ink: Ink,
    /// The alignment of the text relative to [`Label::at`].
    pub align: Align,
    /// Whether the text is bold, which also makes it wider.
    pub strong: bool,
    /// Whether the text uses the monospace font, as metrics and settings do.
    pub mono: bool,
}

impl Label {
    /// Creates a plain label that starts at `x`, on the baseline `y`.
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

    /// Replaces the label's text.
    pub fn text(self, text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            ..self
        }
    }

    /// Sets the font size, in pixels.
    pub fn size(self, size: f64) -> Self {
        Self { size, ..self }
    }

    /// Sets the label's colour.
    pub fn ink(self, ink: Ink) -> Self {
        Self { ink, ..self }
    }

    /// Makes the label bold.
    pub fn strong(self) -> Self {
        Self { strong: true, ..self }
    }

    /// Sets whether the label is bold.
    pub fn strong_if(self, strong: bool) -> Self {
        Self { strong, ..self }
    }

    /// Switches the label to the monospace font.
    pub fn mono(self) -> Self {
        Self { mono: true, ..self }
    }

    /// Aligns the label so that it starts at its anchor point.
    pub fn start(self) -> Self {
        Self {
            align: Align::Start,
            ..self
        }
    }

    /// Centres the label on its anchor point.
    pub fn middle(self) -> Self {
        Self {
            align: Align::Middle,
            ..self
        }
    }

    /// Aligns the label so that it ends at its anchor point.
    pub fn end(self) -> Self {
        Self {
            align: Align::End,
            ..self
        }
    }

    /// Moves the label's anchor point. `y` is the baseline.
    pub fn at(mut self, x: f64, y: f64) -> Self {
        self.at = Point::new(x, y);
        self
    }

    /// Returns this label if it fits into `width`, and otherwise `shorter`, truncated if necessary.
    pub fn or(self, shorter: Label, width: f64) -> Self {
        if self.width() <= width {
            self
        } else {
            shorter.fit(width)
        }
    }

    /// Returns this label with the first of `variants` that fits into `width`, or `None` if none does.
    pub fn fitting(self, variants: &[String], width: f64) -> Option<Self> {
        let mut labels = variants.iter().map(|text| self.clone().text(text));
        labels.find(|label| label.width() <= width)
    }

    /// Truncates the text with an ellipsis if it is wider than `width` pixels.
    pub fn fit(self, width: f64) -> Self {
        self.fit_among(width, &[])
    }

    /// Leaves out the last parts of a note that is wider than `width` pixels, because a part of a word or of a number
    /// misleads. What remains ends at a punctuation mark, or is the first word, or is empty.
    pub fn fit_parts(mut self, width: f64) -> Self {
        while self.width() > width.max(0.0) {
            let mark = [". ", ", ", ": ", " · "]
                .iter()
                .filter_map(|mark| self.text.rfind(mark))
                .max();
            self.text.truncate(mark.or_else(|| self.text.find(' ')).unwrap_or(0));
        }
        self
    }

    /// Shortens a name to fit into `width` pixels, and keeps the part that distinguishes it from `others`.
    pub fn fit_among(mut self, width: f64, others: &[&str]) -> Self {
        /// No character is narrower than this, for a font size of 1.
        const NARROWEST: f64 = 0.2;
        if self.width() <= width {
            return self;
        }
        let name = std::mem::take(&mut self.text);
        let most = name.chars().count().min((width / self.size / NARROWEST) as usize);
        let mut shorter = (1..=most).rev().map(|chars| shortened_among(&name, others, chars));
        self.text = shorter
            .find(|text| self.width_of(text, steady_width) <= width)
            .unwrap_or_default();
        self
    }

    /// Returns the width that the text needs, in pixels. It stays the same while the digits of a number change.
    pub fn width(&self) -> f64 {
        self.width_of(&self.text, steady_width)
    }

    /// Returns the box that the text needs, with room for ascenders, descenders and any digits.
    pub fn bounds(&self) -> Rect {
        self.aligned(self.width(), 0.75, 0.2)
    }

    /// Returns the box of the text as it is painted, from the top of its capitals to its baseline.
    pub fn painted_bounds(&self) -> Rect {
        self.aligned(self.width_of(&self.text, exact_width), 0.73, 0.0)
    }

    /// Returns the opacity of a text that scrolls out at the edge `left`. It fades there, so that no part of a word stays.
    pub fn opacity_beside(&self, left: f64) -> f64 {
        const FADE: f64 = 3.0;
        (1.0 - (left - self.bounds().x) / FADE).clamp(0.0, 1.0)
    }

    /// The weight of the text.
    pub fn weight(&self) -> Weight {
        if self.strong { Weight::Strong } else { Weight::Regular }
    }

    fn width_of(&self, text: &str, measure: fn(&str, Weight) -> f64) -> f64 {
        if self.mono {
            self.size * MONO_WIDTH * text.chars().count() as f64
        } else {
            self.size * measure(text, self.weight())
        }
    }

    /// Returns a box at the anchor point. `above` and `below` are multiples of the font size.
    fn aligned(&self, width: f64, above: f64, below: f64) -> Rect {
        let x = match self.align {
            Align::Start => self.at.x,
            Align::Middle => self.at.x - width / 2.0,
            Align::End => self.at.x - width,
        };
        Rect::new(x, self.at.y - above * self.size, width, (above + below) * self.size)
    }
}

/// Creates a label in the main text colour that starts at `x`, on the baseline `y`.
pub fn text_on_baseline(x: f64, y: f64, size: f64, text: impl Into<String>) -> Label {
    Label::new(x, y, size, Ink::Text, text)
}

/// Creates a label in the main text colour whose lowercase letters are vertically centred on `y`.
pub fn text_at(x: f64, y: f64, size: f64, text: impl Into<String>) -> Label {
    text_on_baseline(x, y + 0.36 * size, size, text)
}

/// Returns the letters of `text`, which stay the same while a number in it changes.
pub fn words(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphabetic).collect()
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

    #[test]
    fn a_name_fills_its_width_whatever_its_letters() {
        for name in [
            "iiiiiiiiiiiiiiiiiiiiiiiiiiiiii",
            "WWWWWWWWWWWWWWW",
            "注文注文注文注文注文",
        ] {
            let width = Label::new(0.0, 0.0, 10.0, Ink::Text, name).fit(60.0).width();
            assert!((47.0..=60.0).contains(&width), "{name}: {width}");
        }
    }

    #[test]
    fn a_note_that_does_not_fit_loses_whole_parts() {
        let note = Label::new(0.0, 0.0, 10.0, Ink::Text, "4200 stored, 12 twice").mono();
        let texts = [130.0, 100.0, 50.0, 20.0].map(|width| note.clone().fit_parts(width).text);
        assert_eq!(texts, ["4200 stored, 12 twice", "4200 stored", "4200", ""]);
    }
}
