//! Words in the picture: lines of text, and badges. Their widths are estimates, because the fonts of the browser are
//! not known.

use super::geometry::{Point, Rect};
use partitura_engine::setup::decimal::thousands;
use partitura_lesson::Detail;
use partitura_run::trouble::Severity;

/// The colour of a text. The words say the same.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LabelTone {
    /// The full colour of text, for names.
    Ink,
    /// Paler, for details.
    Soft,
    /// The palest, for captions.
    Faint,
    /// All is well.
    Ok,
    /// It needs attention.
    Warn,
    /// It has failed.
    Bad,
    /// The accent colour, for offices and for what can be clicked.
    Focus,
}

impl LabelTone {
    /// Its CSS class in `brokers.css`.
    pub fn class(self) -> &'static str {
        ["ink", "soft", "faint", "ok", "warn", "bad", "focus"][self as usize]
    }
}

impl From<Severity> for LabelTone {
    fn from(severity: Severity) -> Self {
        match severity {
            Severity::Fault => Self::Bad,
            Severity::Warning => Self::Warn,
        }
    }
}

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

/// A line of text.
#[derive(Debug, Clone, PartialEq)]
#[must_use]
pub struct Label {
    /// On the baseline.
    pub at: Point,
    /// SVG does not wrap it: see [`Label::fit`].
    pub text: String,
    /// The font size, in units of the drawing.
    pub size: f64,
    /// Its colour.
    pub tone: LabelTone,
    /// Which end of it is at [`Label::at`].
    pub align: Align,
    /// In bold, which is wider.
    pub strong: bool,
    /// In the fixed-width font, for figures and settings.
    pub mono: bool,
    /// What it belongs to, if lessons may hide it.
    pub detail: Option<Detail>,
}

/// Methods that change one field and can be chained.
macro_rules! setters {
    ($($name:ident($($value:ident: $type:ty)?) => $field:ident = $new:expr;)*) => {
        $(pub(crate) fn $name(mut self $(, $value: $type)?) -> Self {
            self.$field = $new;
            self
        })*
    };
}

impl Label {
    /// A plain text that begins at `x`, on the baseline `y`.
    pub fn new(x: f64, y: f64, size: f64, tone: LabelTone, text: impl Into<String>) -> Self {
        Self {
            at: Point::new(x, y),
            text: text.into(),
            size,
            tone,
            align: Align::Start,
            strong: false,
            mono: false,
            detail: None,
        }
    }

    setters! {
        text(text: impl Into<String>) => text = text.into();
        size(size: f64) => size = size;
        tone(tone: LabelTone) => tone = tone;
        strong() => strong = true;
        strong_if(strong: bool) => strong = strong;
        mono() => mono = true;
        detail(detail: Detail) => detail = Some(detail);
        start() => align = Align::Start;
        middle() => align = Align::Middle;
        end() => align = Align::End;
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
    pub fn fit(mut self, width: f64) -> Self {
        let space = (width / self.size / self.em()).floor().max(0.0);
        if self.text.chars().count() as f64 > space {
            let keep = (space as usize).saturating_sub(1);
            self.text = self.text.chars().take(keep).collect();
            if space >= 1.0 {
                self.text.push('…');
            }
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

/// A word in a frame.
#[derive(Debug, Clone, PartialEq)]
pub struct Badge {
    /// The frame, [`Badge::HEIGHT`] high.
    pub rect: Rect,
    /// The word, centred in the frame.
    pub label: Label,
    /// Decides the colours of frame and word.
    pub kind: Kind,
    /// The explanation of the word.
    pub title: String,
}

partitura_run::table! {
    /// What a badge reports, as a CSS class and a colour.
    pub enum Kind: (&'static str, LabelTone) {
        /// The active controller.
        Active = ("active", LabelTone::Focus),
        /// A controller that is not active.
        Standby = ("standby", LabelTone::Focus),
        /// The group coordinator.
        Office = ("office", LabelTone::Focus),
        /// Something has failed.
        Bad = ("wrong", LabelTone::Bad),
        /// Something needs attention.
        Warn = ("warned", LabelTone::Warn),
        /// A fact that needs no attention.
        Quiet = ("quiet", LabelTone::Soft),
    }
}

impl Badge {
    /// Space between two badges.
    pub const GAP: f64 = 4.0;
    const SIZE: f64 = 10.0;
    const PAD: f64 = 5.0;
    /// The height of every frame, in units of the drawing.
    pub const HEIGHT: f64 = 16.0;

    /// The frame begins at `x`.
    pub fn new(x: f64, baseline: f64, kind: Kind, word: &str, title: String) -> Self {
        let rect = Rect::new(x, baseline - 11.5, Self::width(word), Self::HEIGHT);
        let label = Label::new(rect.centre().x, baseline, Self::SIZE, kind.row().1, word).middle();
        Self {
            rect,
            label,
            kind,
            title,
        }
    }

    /// Width of the frame around that word.
    pub fn width(word: &str) -> f64 {
        Label::new(0.0, 0.0, Self::SIZE, LabelTone::Ink, word).width() + 2.0 * Self::PAD
    }
}

/// `1 234 567`, with ordinary spaces that do not break.
pub fn grouped(number: u64) -> String {
    thousands(number, '\u{a0}')
}

/// A span of time: `9.0 s`.
pub fn seconds(us: u64) -> String {
    format!("{}.{}\u{a0}s", us / 1_000_000, us / 100_000 % 10)
}

/// Short enough for a narrow cell: `999`, `12k`, `3.4M`.
pub fn brief(number: u64) -> String {
    match number {
        0..10_000 => number.to_string(),
        10_000..1_000_000 => format!("{}k", number / 1000),
        1_000_000..10_000_000 => format!("{}.{}M", number / 1_000_000, number / 100_000 % 10),
        _ => format!("{}M", number / 1_000_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_that_does_not_fit_ends_in_an_ellipsis() {
        let label = |text: &str| Label::new(0.0, 0.0, 10.0, LabelTone::Ink, text).mono();
        assert_eq!(label("coordinator").fit(100.0).text, "coordinator");
        assert_eq!(label("coordinator").fit(31.0).text, "coor…");
        assert_eq!(label("coordinator").fit(2.0).text, "");
    }

    #[test]
    fn figures_stay_short_or_readable() {
        assert_eq!(grouped(7), "7");
        assert_eq!(grouped(1_234_567), "1\u{a0}234\u{a0}567");
        assert_eq!(
            [9_999, 12_345, 3_450_000, 45_000_000].map(brief),
            ["9999", "12k", "3.4M", "45M"]
        );
    }
}
