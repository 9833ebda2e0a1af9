//! The service that the consumers call for each record.

use super::FlowScene;
use partitura_draw::{Ink, Point, symbols, text_at};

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
        shapes.extend(symbols::machines(Point::new(x, y - 10.0), 0.36 * body.h, 2, ink));
        shapes.push(ink.text(text_at(x, body.bottom() - 16.0, 13.0, state).strong().middle()));
        self.add_layer("service", shapes);
    }
}
