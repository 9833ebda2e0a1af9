//! The records that wait for `send()`, because the producer's buffer is full.

use crate::drawing::{CaptionStyle, Sheet};
use crate::rates::usual_rate;
use crate::symptom_marks::severity_ink;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use partitura_draw::symbols::striped;
use partitura_draw::{Ink, Rect};
use partitura_format::grouped;

/// The pile is full once it has the records of this many seconds.
const FULL_S: f64 = 20.0;
const GAP: f64 = 6.0;

/// Draws the records that wait for `send()` as a pile beside the producers' card, in place of the topic's heading. A
/// picture with keys has no such card, and shows only the count.
pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, layout: &Layout) {
    let backlog = flow.send_backlog();
    if backlog == 0 {
        return;
    }

    let ink = flow
        .symptoms
        .of_producers()
        .map_or(Ink::Warn, |symptom| severity_ink(symptom.severity));
    let mut left = layout.strips.x;
    if let Some(card) = &layout.producers {
        // A full pile holds `FULL_S` seconds of traffic, and reaches halfway to the consumers' cards.
        let share = (backlog as f64 / (FULL_S * usual_rate(sheet.focus))).min(1.0);
        let x = card.rect.right() + GAP;
        let pile = Rect::new(
            x,
            card.rect.y + 2.0,
            0.5 * share * (layout.cards.x - x),
            card.rect.h - 4.0,
        );
        sheet.layer("send-backlog", striped(pile, ink));
        left = pile.right() + GAP;
    }

    let count = grouped(backlog);
    // The caption is the first of these that has space.
    let texts = [format!("{count} wait for send()"), format!("{count} wait"), count];
    let labels = texts.map(|text| sheet.text(left, layout.head.centre().y, ink, text).strong());
    sheet.caption(CaptionStyle::Plain, labels);
}
