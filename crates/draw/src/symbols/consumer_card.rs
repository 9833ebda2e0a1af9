//! The card of a consumer: its symbol, name and state, and space for the records that it has processed.

use super::{ConsumerStatus, ConsumerSymbol, Workers, card, empty_card};
use crate::{Ink, Point, Rect, Shape, text_at};
use partitura_format::percent_rounded;

/// The layout of a consumer's card that fills the given rectangle.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct CardLayout(pub Rect);

impl CardLayout {
    /// Returns the centre and radius of the consumer's ring symbol on the card.
    pub fn dial(&self) -> (Point, f64) {
        let radius = (self.0.h / 2.0 - 7.0)
            .clamp((self.0.h / 2.0 - 2.0).min(8.5), 19.0)
            .min((self.0.w / 7.0).max(12.0));
        let x = (radius + if self.0.h < 40.0 { 6.0 } else { 10.0 }).min(self.0.w / 2.0);
        (Point::new(self.0.x + x, self.0.centre().y), radius)
    }

    /// Returns the left and right x of the space to the right of the consumer's symbol.
    pub fn content_span(&self) -> (f64, f64) {
        let (centre, radius) = self.dial();
        (centre.x + radius + 9.0, self.0.right() - 7.0)
    }

    /// Lays out `count` workers in all the space to the right of the consumer's symbol.
    pub fn workers(&self, count: usize) -> Workers {
        let (left, right) = self.content_span();
        Workers::new(Rect::new(left, self.0.y + 4.0, right - left, self.0.h - 8.0), count)
    }

    /// Whether the card is large enough for a line of text above its records.
    pub fn has_two_rows(&self) -> bool {
        self.0.h >= 40.0 && self.0.w >= 110.0
    }

    /// Returns the bounds of the card's row of records, which ends at the x coordinate `right`.
    pub fn strip(&self, right: f64) -> Rect {
        let (height, y) = match self.has_two_rows() {
            true => (
                (0.38 * self.0.h).clamp(16.0, 24.0).round(),
                self.0.centre().y + 0.19 * self.0.h,
            ),
            false => ((self.0.h - 10.0).clamp(14.0, 20.0), self.0.centre().y),
        };
        Rect::new(
            self.content_span().0,
            y - height / 2.0,
            (right - self.content_span().0).max(0.0),
            height,
        )
    }
}

/// The content of a consumer's card: its symbol, name and state.
#[derive(Debug, Clone, PartialEq)]
pub struct ConsumerCard {
    /// The consumer's symbol. If it has no number, the card represents several consumers.
    pub symbol: ConsumerSymbol,
    /// The display name, such as `ConsumerSymbol 2`.
    pub name: String,
    /// A label for the consumer's state. `None` if it is working normally.
    pub notice: Option<String>,
    /// The remaining time of the timeout that the symbol shows, as text.
    pub timeout: Option<String>,
}

impl ConsumerCard {
    /// Draws the card's box and the consumer's symbol, without the name and state.
    pub fn frame(&self, rect: Rect) -> Vec<Shape> {
        let mut shapes = match (self.symbol.status, self.symbol.symptom) {
            (ConsumerStatus::Closed | ConsumerStatus::Spare, None) => vec![empty_card(rect)],
            (status, symptom) => card(rect, status == ConsumerStatus::Crashed, symptom),
        };
        let (centre, radius) = CardLayout(rect).dial();
        shapes.extend(self.symbol.shapes(centre, radius));
        shapes
    }

    /// Draws the whole card. Returns its shapes, and the x of the right edge of the space that is left for records.
    pub fn shapes(&self, rect: Rect, has_records: bool) -> (Vec<Shape>, f64) {
        let mut shapes = self.frame(rect);
        let card = CardLayout(rect);
        let ink = self.symbol.ink();
        let percent = self.symbol.busy.map(|busy| percent_rounded((1_000.0 * busy) as u64));
        let timeout = self.timeout.clone().filter(|_| card.has_two_rows());
        let state = timeout.or_else(|| self.notice.clone()).or(percent);
        let (left, right) = card.content_span();
        let state_ink = if ink == Ink::Ok { Ink::Soft } else { ink };
        let state = |y: f64| {
            state
                .as_ref()
                .map(|text| text_at(right, y, 11.5, text).strong_if(ink != Ink::Ok).end())
        };
        if card.has_two_rows() {
            let y = rect.centre().y - 0.22 * rect.h;
            let name = text_at(left, y, 12.0, &self.name).strong();
            // The name is left out if it does not fit, because the symbol shows the consumer's number, too.
            let whole_name = (name.width() <= right - left).then(|| Ink::Text.text(name.clone()));
            let has_no_records = !has_records || self.symbol.status == ConsumerStatus::Crashed;
            match state(y) {
                Some(_) if has_no_records => {
                    let below = state(rect.centre().y + 0.19 * rect.h).map(|state| (state.at.y, state.start()));
                    shapes.extend(below.map(|(y, state)| state_ink.text(state.at(left, y).fit(right - left))));
                    shapes.extend(whole_name);
                }
                Some(state) if state.width() + name.width() + 8.0 <= right - left => {
                    shapes.extend([Ink::Text.text(name), state_ink.text(state)]);
                }
                Some(state) => shapes.push(state_ink.text(state.start().at(left, name.at.y).fit(right - left))),
                None => shapes.extend(whole_name),
            }
            return (shapes, right);
        }
        let text = match self.symbol.number {
            None => Some(text_at(right, rect.centre().y, 11.5, &self.name).end()),
            // The ring shows a status icon instead of the number, so the text must carry the number.
            Some(number) if !matches!(self.symbol.status, ConsumerStatus::Works | ConsumerStatus::Spare) => {
                state(rect.centre().y).map(|state| {
                    let whole = format!("{number}: {}", state.text);
                    state
                        .clone()
                        .text(whole)
                        .or(state.text(number.to_string()), right - left)
                })
            }
            Some(_) => state(rect.centre().y).filter(|_| self.notice.is_some() || right - left >= 100.0),
        };
        let Some(text) = text.filter(|text| text.width() <= right - left + 8.0) else {
            return (shapes, right);
        };
        let taken = text.width().max(36.0) + 4.0;
        shapes.push(state_ink.text(text));
        (shapes, right - taken)
    }
}
