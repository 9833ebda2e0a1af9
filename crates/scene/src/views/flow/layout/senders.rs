//! Draws the cards of two producers that write the same key. Each has its own band, unless both choose the same
//! partition.

use super::FlowScene;
use crate::drawing::Click;
use crate::target::Target;
use crate::views::flow::model::{FlowSender, FlowSource};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, symbols, text_at};

impl FlowScene {
    pub(super) fn sender_cards(&self) -> impl Iterator<Item = (&FlowSender, Rect)> {
        let columns = self.columns;
        let space = self.columns.keys_bottom - self.columns.rows.0;
        let width = columns.source - columns.keys - 6.0;
        let height = (0.28 * space).clamp(50.0, 96.0);
        let card = |share: f64| {
            Rect::new(
                columns.keys,
                columns.rows.0 + share * space - height / 2.0,
                width,
                height,
            )
        };
        self.model.senders.iter().zip([0.25, 0.75].map(card))
    }

    /// The y at which the band to `partition` begins, if it starts at a producer's card.
    pub(super) fn sender_y(&self, partition: Option<u16>) -> Option<f64> {
        let own = self
            .sender_cards()
            .filter(|(sender, _)| Some(sender.partition) == partition);
        own.map(|(_, card)| card.centre().y).reduce(f64::midpoint)
    }

    pub(super) fn draw_senders(&mut self, source: &FlowSource) -> Vec<Shape> {
        let cards: Vec<_> = self
            .sender_cards()
            .map(|(sender, card)| (sender.clone(), card))
            .collect();
        let mut shapes = Vec::new();
        for (FlowSender { name, hash, partition }, card) in cards {
            let Point { x, y } = card.centre();
            let size = if self.columns.is_narrow { 10.5 } else { 13.0 };
            let band_y = self.sender_y(Some(partition)).unwrap_or(y);
            let line = PathData::lines(&[(x, y), (x, band_y), (self.columns.source, band_y)]);
            let text = |share: f64, text: &str| text_at(x, card.y + share * card.h, size, text).middle();
            shapes.push(Ink::Key(source.mark.colour).stroke(4.0).path(line));
            shapes.extend(symbols::card(card, false, None));
            shapes.extend(symbols::producer(
                Point::new(x, card.y + 0.27 * card.h),
                0.16 * card.h,
                Ink::Soft,
            ));
            self.labels.push(Ink::Text.text(text(0.58, &name).strong().fit(card.w)));
            shapes.push(Ink::Soft.text(text(0.83, &source.name).fit(card.w)));
            let description = format!("{name} hashes {} with {hash}", source.name);
            self.add_hotspot(
                format!("sender-{name}"),
                Click::on(Target::Producers),
                card,
                description,
                None,
            );
        }
        shapes
    }
}
