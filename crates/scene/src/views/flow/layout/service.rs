//! The service that the consumers call for each record.

use super::FlowScene;
use partitura_draw::{Ink, Point, symbols, text_at};

const SYMBOL_RISE: f64 = 10.0;
const SYMBOL_SHARE: f64 = 0.36;
const STATE_RISE: f64 = 16.0;
const FONT: f64 = 13.0;

impl FlowScene {
    pub(super) fn draw_service(&mut self, is_down: bool) {
        let (body, calls) = self.tail_box();
        let Point { x, y } = body.centre();
        let (ink, pen, state) = match is_down {
            true => (Ink::Bad, Ink::Bad.stroke(1.5).dashed(), "down"),
            false => (Ink::Soft, Ink::Edge.stroke(1.5), "up"),
        };
        let mut shapes = vec![pen.path(calls)];
        shapes.extend(symbols::card(body, is_down, None));
        shapes.extend(symbols::machines(
            Point::new(x, y - SYMBOL_RISE),
            SYMBOL_SHARE * body.h,
            2,
            ink,
        ));
        shapes.push(ink.text(text_at(x, body.bottom() - STATE_RISE, FONT, state).strong().middle()));
        self.add_layer("service", shapes);
    }
}
