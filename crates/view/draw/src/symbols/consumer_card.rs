//! The card of a consumer: its symbol, its name, and a note on its state.

use super::{ConsumerStatus, ConsumerSymbol, card, empty_card};
use crate::{Ink, Label, Point, Rect, Shape, text_at};

/// The width of a card, in multiples of its font size, from which its texts stand beside the symbol.
const WIDE_EMS: f64 = 8.5;
/// The height of a card, in multiples of its font size, from which it has two lines.
const TWO_LINES_EMS: f64 = 2.7;
/// The height from which an upright card has its name and its note below the symbol.
const THREE_LINES_EMS: f64 = 4.6;
const MAX_RADIUS: f64 = 19.0;
const PADDING: f64 = 3.0;

/// The content of a consumer's card.
#[derive(Debug, Clone, PartialEq)]
pub struct ConsumerCard {
    /// The consumer's symbol. Its number, if any, replaces a name that does not fit.
    pub symbol: ConsumerSymbol,
    /// The display name, such as `consumer 2`.
    pub name: String,
    /// The variants of the note on the consumer's state, the longest first.
    pub notes: Vec<String>,
    /// A second line for a card without a note, if there is space, such as `consumer 2` below the name of a service.
    pub role: Option<String>,
    /// The font size, in pixels. Text that does not fit is left out.
    pub font: f64,
}

impl ConsumerCard {
    /// Whether a card is narrow and high, so that its name stands below the symbol.
    fn is_upright(&self, rect: Rect) -> bool {
        (5.5..WIDE_EMS).contains(&(rect.w / self.font)) && rect.h >= TWO_LINES_EMS * self.font
    }

    /// Whether an upright card has two lines below its symbol.
    fn has_three_lines(&self, rect: Rect) -> bool {
        self.is_upright(rect) && rect.h >= THREE_LINES_EMS * self.font && self.notes().next().is_some()
    }

    /// Returns the variants of the note, or the role if there is no note.
    fn notes(&self) -> impl Iterator<Item = &String> {
        let role = if self.notes.is_empty() {
            self.role.as_ref()
        } else {
            None
        };
        self.notes.iter().chain(role)
    }

    /// Returns the centre and the radius of the symbol on a card that fills `rect`.
    pub fn dial(&self, rect: Rect) -> (Point, f64) {
        // An upright card is narrow and high, and has its text below the symbol.
        let lines_below = if self.has_three_lines(rect) {
            2.0
        } else if self.is_upright(rect) {
            1.0
        } else {
            0.0
        };
        // The symbol fills the height above the text, less a margin. The proportions and limits are tuned by eye.
        let height = rect.h - lines_below * (self.font + 1.0);
        let margin = (0.16 * height).clamp(2.0, 9.0) + 1.0;
        let radius = (height / 2.0 - margin)
            .min((0.13 * rect.w).max(10.0))
            .clamp(3.0, MAX_RADIUS);

        // The symbol moves to the left if a text may stand beside it.
        let is_centred = self.has_three_lines(rect) || (self.is_upright(rect) && self.notes.is_empty());
        let x = if is_centred {
            rect.w / 2.0
        } else {
            (radius + margin.min(0.06 * rect.w) + 1.0).min(rect.w / 2.0)
        };
        (Point::new(rect.x + x, rect.y + height / 2.0), radius)
    }

    /// Draws the card's box and the consumer's symbol, without the name and the note.
    pub fn frame(&self, rect: Rect) -> Vec<Shape> {
        let mut shapes = match (self.symbol.status, self.symbol.symptom) {
            (ConsumerStatus::Closed | ConsumerStatus::Spare, None) => vec![empty_card(rect)],
            (status, symptom) => card(rect, status == ConsumerStatus::Crashed, symptom),
        };
        let (centre, radius) = self.dial(rect);
        let symbol = ConsumerSymbol {
            number: None,
            ..self.symbol
        };
        shapes.extend(symbol.shapes(centre, radius));
        shapes
    }

    /// Draws the whole card.
    pub fn shapes(&self, rect: Rect) -> Vec<Shape> {
        let mut shapes = self.frame(rect);
        if rect.h >= self.font + 1.0 {
            shapes.extend(self.labels(rect).into_iter().flatten().map(Shape::Text));
        }
        shapes
    }

    /// Lays out the name and the note on the consumer's state, each in its longest variant that fits. One that does not
    /// fit at all is `None`.
    fn labels(&self, rect: Rect) -> [Option<Label>; 2] {
        let (symbol_centre, radius) = self.dial(rect);
        // Text beside the symbol starts right of its ring, whose stroke reaches 13 % beyond the radius.
        let left = symbol_centre.x + 1.13 * radius + (0.04 * rect.w).max(2.0);
        // The corner of a crashed consumer's card has a cross.
        let has_cross = self.symbol.status == ConsumerStatus::Crashed && rect.h < TWO_LINES_EMS * self.font;
        let width = rect.right() - PADDING - left - if has_cross { 6.0 } else { 0.0 };
        let ink = self.symbol.ink();
        // Only a note on a problem is bold and has the colour of the symbol.
        let is_fine = matches!(ink, Ink::Ok | Ink::Faint);

        // `name` and `note` return the longest variant that fits into `width`, placed beside the symbol at height `y`.
        let name = |y: f64, width: f64| {
            let texts = [self.name.clone()]
                .into_iter()
                .chain(self.symbol.number.map(|number| number.to_string()));
            let mut labels = texts
                .map(|text| text_at(left, y, self.font, text).strong_if(!self.is_upright(rect) || self.role.is_some()));
            labels.find(|label| label.width() <= width)
        };
        let note = |y: f64, width: f64| {
            let label = |text: &String| text_at(left, y, self.font, text).strong_if(!is_fine && !self.notes.is_empty());
            let fitting = self.notes().map(label).find(|label| label.width() <= width);
            fitting.map(|label| {
                label.ink(if is_fine || self.notes.is_empty() {
                    Ink::Soft
                } else {
                    ink
                })
            })
        };

        // An upright card is narrow and high, and has its text below the symbol.
        if self.is_upright(rect) {
            let y = rect.bottom() - 0.8 * self.font;
            let whole = rect.w - 2.0 * PADDING;
            // `at` takes the baseline, which lies 0.36 of the font size below the middle of the text.
            let centred_at = |label: Label, y: f64| label.middle().at(rect.centre().x, y + 0.36 * self.font);
            let centred = |label: Label| centred_at(label, y);
            if self.has_three_lines(rect) {
                let name = name(y, whole).map(|name| centred_at(name, y - self.font - 2.0));
                return [name, note(y, whole).map(centred)];
            }
            if self.notes.is_empty() {
                return [name(y, whole).map(centred), None];
            }
            // The note stands beside the symbol and the name below it. They swap if the note only fits below.
            return match (note(symbol_centre.y, width), note(y, whole)) {
                (None, Some(below)) => [name(symbol_centre.y, width), Some(centred(below))],
                (beside, _) => [beside, name(y, whole).map(centred)],
            };
        }

        // On any other card the text is beside the symbol, with the note below the name if two lines fit.
        let y = rect.centre().y;
        if rect.h >= TWO_LINES_EMS * self.font
            && let Some(below) = note(y + 0.65 * self.font, width)
        {
            return [name(y - 0.65 * self.font, width), Some(below)];
        }

        // On one line, the name shrinks to the number before the note is left out.
        let digits = self.symbol.number.map_or(0, |number| number.to_string().len());
        // No space is kept for the number beside a note that starts with a digit: `1` and `19 %` would read as `119 %`.
        let is_figure = |note: &String| note.starts_with(|first: char| first.is_ascii_digit());
        let (number_width, gap) = if self.notes.iter().any(is_figure) {
            (0.0, self.font)
        } else {
            (0.8 * self.font * digits as f64, 1.0)
        };
        // Without notes, `note` would return the consumer's role, which is shown only on a line of its own.
        let note = if self.notes.is_empty() {
            None
        } else {
            note(y, width - number_width)
        };
        let name = name(y, width - note.as_ref().map_or(0.0, |note| note.width() + gap));
        let at_right = |label: Label| label.end().at(left + width, y + 0.36 * self.font);
        [name, note.map(at_right)]
    }
}
