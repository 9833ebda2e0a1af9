//! Badges, and figures for narrow places.

use partitura_draw::{Ink, Label, Rect};
use partitura_engine::setup::decimal::thousands;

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
    pub enum Kind: (&'static str, Ink) {
        /// The active controller.
        Active = ("active", Ink::Focus),
        /// A controller that is not active.
        Standby = ("standby", Ink::Focus),
        /// The group coordinator.
        Office = ("office", Ink::Focus),
        /// Something has failed.
        Bad = ("wrong", Ink::Bad),
        /// Something needs attention.
        Warn = ("warned", Ink::Warn),
        /// A fact that needs no attention.
        Quiet = ("quiet", Ink::Soft),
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
        Label::new(0.0, 0.0, Self::SIZE, Ink::Text, word).width() + 2.0 * Self::PAD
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
    fn figures_stay_short_or_readable() {
        assert_eq!(grouped(7), "7");
        assert_eq!(grouped(1_234_567), "1\u{a0}234\u{a0}567");
        assert_eq!(
            [9_999, 12_345, 3_450_000, 45_000_000].map(brief),
            ["9999", "12k", "3.4M", "45M"]
        );
    }
}
