//! Draws each consumer as a card: a dial for its utilisation, and either its last processed records or its workers.

use super::FlowScene;
use crate::drawing::Click;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::flow::columns::{Columns, spread};
use crate::views::flow::describe::consumer_text;
use crate::views::flow::model::FlowConsumer;
use crate::views::flow::mover::FlowPartId;
use crate::views::flow::record::{FlowRecord, PlacedRecord, TILE_ASPECT, tile_width};
use partitura_draw::symbols::{CardLayout, ConsumerCard, ConsumerStatus, ConsumerSymbol, Workers};
use partitura_draw::{Ink, Motion, Point, Rect, Shape, text_at};
use partitura_engine::base::NodeId;
use partitura_lesson::ViewId;
use partitura_run::symptom::Heat;

// A card takes a share of its row, and a larger share where rows are tight.
const HEIGHT_SHARE: f64 = 0.72;
const TIGHT_HEIGHT_SHARE: f64 = 0.88;
const MIN_HEIGHT: f64 = 27.0;
const NARROW_MAX_HEIGHT: f64 = 48.0;
const MAX_HEIGHT: f64 = 76.0;
const WORKERS_PADDING: f64 = 8.0;
const WORKERS_HEIGHT_SHARE: f64 = 0.94;

const SLIDE_IN_DISTANCE: f64 = 60.0;
const MIN_BUSY_CHANGE: f64 = 0.03;
const NAMED_TILE_GAP: f64 = 3.0;
const MESSAGE_FONT: f64 = 13.0;

/// A consumer's card with its position on screen.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(in crate::views::flow) struct PlacedCard {
    pub(in crate::views::flow) node: Option<NodeId>,
    pub(in crate::views::flow) rect: Rect,
}

impl PlacedCard {
    pub(in crate::views::flow) fn layout(&self) -> CardLayout {
        CardLayout(self.rect)
    }

    /// Lays out the consumer's last processed records, newest next to the dial, as far as they fit left of `right`.
    pub(super) fn trail(&self, records: &[FlowRecord], right: f64) -> Vec<PlacedRecord> {
        let strip = self.layout().strip(right);
        let size = (tile_width(strip.h, TILE_ASPECT), strip.h);
        let mut x = strip.x;
        let y = strip.centre().y;
        let mut tiles = Vec::new();
        for record in records {
            let mut tile = PlacedRecord::new(record, Point::new(0.0, y), size);
            let gap = if record.title.is_some() { NAMED_TILE_GAP } else { 0.0 };
            tile.rect.x = x + gap;
            if tile.rect.right() > right {
                break;
            }
            x = tile.rect.right() + gap + 2.0;
            tiles.push(tile);
        }
        tiles
    }

    /// Adds the workers to the card's shapes, and also returns the record of each busy worker.
    fn with_workers(&self, consumer: &FlowConsumer, mut shapes: Vec<Shape>) -> (Vec<Shape>, Vec<PlacedRecord>) {
        let workers = self.layout().workers(consumer.workers.len());
        let (centre, radius) = self.layout().dial();
        shapes.extend(workers.shapes(Point::new(centre.x + radius + 2.0, centre.y), |worker| {
            consumer.workers[worker]
        }));
        let busy = (0..consumer.workers.len()).filter(|worker| consumer.workers[*worker]);
        let in_hand = |(slot, record): (Rect, &FlowRecord)| PlacedRecord::new(record, slot.centre(), (slot.w, slot.h));
        (
            shapes,
            busy.map(|worker| workers.slot(worker))
                .zip(&consumer.records)
                .map(in_hand)
                .collect(),
        )
    }
}

impl FlowScene {
    pub(in crate::views::flow) fn card(&self, node: NodeId) -> Option<&PlacedCard> {
        self.cards.iter().find(|card| card.node == Some(node))
    }

    pub(super) fn place_cards(&mut self, motion: &mut Motion) {
        let columns = self.columns;
        let consumers = &self.model.consumers;
        let pitch = columns.rows_height() / consumers.len().max(1) as f64;
        let max_height = if columns.is_narrow {
            NARROW_MAX_HEIGHT
        } else {
            MAX_HEIGHT
        };
        let min_height = (TIGHT_HEIGHT_SHARE * pitch).min(MIN_HEIGHT);
        let plain_height = (HEIGHT_SHARE * pitch).clamp(min_height, max_height);

        // All cards grow to fit the one with the most workers.
        let workers = consumers
            .iter()
            .map(|consumer| consumer.workers.len())
            .max()
            .unwrap_or(0);
        let workers_height = (workers as f64 * Workers::PITCH + WORKERS_PADDING).min(WORKERS_HEIGHT_SHARE * pitch);
        let height = plain_height.max(workers_height).round();

        // With one consumer for each lane, the cards line up with the lanes.
        let centres = if consumers.len() == self.lanes.len() {
            self.lanes.iter().map(|lane| lane.goal_y).collect()
        } else {
            spread(
                &vec![height; consumers.len()],
                (columns.top, columns.bottom),
                Columns::MAX_PITCH,
            )
        };

        for (consumer, y) in consumers.iter().zip(centres) {
            let mover = FlowPartId::Consumer(consumer.node);
            let y = motion.ease(mover, "y", y);
            let height = motion.ease(mover, "height", height);
            // A new consumer comes in from the right.
            let x = motion.ease_from(mover, "late", SLIDE_IN_DISTANCE, 0.0) + columns.card.left;
            self.cards.push(PlacedCard {
                node: consumer.node,
                rect: Rect::new(x, y - height / 2.0, columns.card.width(), height),
            });
        }
    }

    pub(super) fn draw_cards(&mut self, motion: &mut Motion) {
        let model = self.model.clone();
        if model.consumers.is_empty() {
            let y = self.columns.centre_y();
            self.add_layer(
                "no-consumer",
                vec![Ink::Faint.text(text_at(
                    self.columns.card.left,
                    y,
                    MESSAGE_FONT,
                    if self.columns.is_narrow { "none" } else { "No consumer" },
                ))],
            );
        }

        for (consumer, card) in model.consumers.iter().zip(self.cards.clone()) {
            // Ignore jitter in the utilisation, but show saturation at once.
            let busy = consumer.busy.map(|busy| {
                if busy < 1.0 {
                    motion.settle(FlowPartId::Consumer(consumer.node), busy, MIN_BUSY_CHANGE)
                } else {
                    busy
                }
            });
            let (id, target) = match consumer.node {
                Some(NodeId::Consumer(number)) => (format!("consumer-{number}"), Click::on(Target::Consumer(number))),
                Some(node) => (format!("member-{}", node.number()), Click::to(ViewId::Queue.into())),
                None => ("consumer-rest".to_owned(), Click::to(ViewId::Groups.into())),
            };

            let (shapes, records) = if consumer.workers.is_empty() {
                let (shapes, right) = card_of(consumer, busy).shapes(card.rect, !consumer.records.is_empty());
                let has_trail = consumer.mood != ConsumerStatus::Crashed;
                (
                    shapes,
                    card.trail(if has_trail { &consumer.records } else { &[] }, right),
                )
            } else {
                card.with_workers(consumer, card_of(consumer, busy).frame(card.rect))
            };

            self.add_layer(&id, shapes);
            let trail = self.add_tiles(records);
            self.add_layer(format!("{id}-records"), trail);
            let percent = busy.map(|busy| (100.0 * busy).round() as u64);
            self.add_hotspot(id, target, card.rect, consumer_text(consumer, &model), percent);
        }
    }
}

fn card_of(consumer: &FlowConsumer, busy: Option<f64>) -> ConsumerCard {
    let (left, timeout) = consumer.timeout.clone().unzip();
    ConsumerCard {
        symbol: ConsumerSymbol {
            number: consumer.node.map(NodeId::number),
            busy,
            is_hot: Heat::from_load(busy.map(|busy| (1_000.0 * busy) as u32)).is_hot(),
            timeout: left,
            symptom: consumer.severity.map(severity_ink),
            ..ConsumerSymbol::new(consumer.mood)
        },
        name: consumer.name.clone(),
        notice: consumer.notice.clone(),
        timeout,
    }
}
