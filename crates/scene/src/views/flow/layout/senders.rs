//! Draws the cards of two producers that write the same key. Each has its own band, unless both choose the same
//! partition.

use super::FlowScene;
use crate::drawing::Click;
use crate::target::Target;
use crate::views::flow::model::{FlowSender, FlowSource};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, symbols, text_at};

const CARD_GAP: f64 = 6.0;
const CENTRE_SHARES: [f64; 2] = [0.25, 0.75];
const HEIGHT_SHARE: f64 = 0.28;
const MIN_HEIGHT: f64 = 50.0;
const MAX_HEIGHT: f64 = 96.0;
const NARROW_FONT: f64 = 10.5;
const FONT: f64 = 13.0;

// As shares of the card's height.
const SYMBOL_Y: f64 = 0.27;
const SYMBOL_RADIUS: f64 = 0.16;
const NAME_Y: f64 = 0.58;
const KEY_Y: f64 = 0.83;

impl FlowScene {
    pub(super) fn sender_cards(&self) -> impl Iterator<Item = (&FlowSender, Rect)> {
        let columns = self.columns;
        let space = self.columns.keys_bottom - self.columns.top;
        let width = columns.source - columns.keys - CARD_GAP;
        let height = (HEIGHT_SHARE * space).clamp(MIN_HEIGHT, MAX_HEIGHT);
        let card = |share: f64| Rect::new(columns.keys, columns.top + share * space - height / 2.0, width, height);
        self.model.senders.iter().zip(CENTRE_SHARES.map(card))
    }

    /// The y at which the band to `partition` begins, if it starts at a producer's card.
    pub(super) fn sender_y(&self, partition: Option<u16>) -> Option<f64> {
        let cards = self
            .sender_cards()
            .filter(|(sender, _)| Some(sender.partition) == partition);
        cards.map(|(_, card)| card.centre().y).reduce(f64::midpoint)
    }

    pub(super) fn draw_senders(&mut self, source: &FlowSource) -> Vec<Shape> {
        let cards: Vec<_> = self
            .sender_cards()
            .map(|(sender, card)| (sender.clone(), card))
            .collect();

        let mut shapes = Vec::new();
        for (FlowSender { name, hash, partition }, card) in cards {
            let Point { x, y } = card.centre();
            let size = if self.columns.is_narrow { NARROW_FONT } else { FONT };
            let band_y = self.sender_y(Some(partition)).unwrap_or(y);
            let line = PathData::lines(&[(x, y), (x, band_y), (self.columns.source, band_y)]);
            let text = |share: f64, text: &str| text_at(x, card.y + share * card.h, size, text).middle();
            shapes.push(Ink::Key(source.mark.colour).stroke(4.0).path(line));

            shapes.extend(symbols::card(card, false, None));
            shapes.extend(symbols::producer(
                Point::new(x, card.y + SYMBOL_Y * card.h),
                SYMBOL_RADIUS * card.h,
                Ink::Soft,
            ));
            self.labels
                .push(Ink::Text.text(text(NAME_Y, &name).strong().fit(card.w)));
            shapes.push(Ink::Soft.text(text(KEY_Y, &source.name).fit(card.w)));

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
