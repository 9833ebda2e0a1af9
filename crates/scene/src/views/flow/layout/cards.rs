//! A consumer: a dial that shows how busy it is, and the last records that it has handled.

use super::FlowScene;
use crate::drawing::Click;
use crate::target::Target;
use crate::trouble_marks::trouble_ink;
use crate::views::flow::columns::spread;
use crate::views::flow::describe::consumer_words;
use crate::views::flow::model::{FlowConsumer, Mood};
use crate::views::flow::mover::Mover;
use crate::views::flow::record::{FlowRecord, PlacedRecord};
use partitura_draw::{Ink, Motion, PathData, Point, Rect, Shape, around, words_at};
use partitura_engine::base::NodeId;

use partitura_run::view_id::ViewId;

/// A consumer at its place.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(in crate::views::flow) struct PlacedCard {
    pub(in crate::views::flow) node: Option<NodeId>,
    pub(in crate::views::flow) rect: Rect,
}

impl PlacedCard {
    /// The centre and the radius of its dial.
    pub(in crate::views::flow) fn dial(&self) -> (Point, f64) {
        let radius = (self.rect.h / 2.0 - 7.0)
            .clamp((self.rect.h / 2.0 - 2.0).min(8.5), 19.0)
            .min((self.rect.w / 7.0).max(12.0));
        let x = (radius + if self.rect.h < 40.0 { 6.0 } else { 10.0 }).min(self.rect.w / 2.0);
        (Point::new(self.rect.x + x, self.rect.centre().y), radius)
    }

    /// The room right of the dial.
    pub(super) fn room(&self) -> (f64, f64) {
        let (centre, radius) = self.dial();
        (centre.x + radius + 9.0, self.rect.right() - 7.0)
    }

    /// Whether it has a line of text above its records.
    pub(super) fn has_two_rows(&self) -> bool {
        self.rect.h >= 40.0 && self.rect.w >= 110.0
    }

    /// The room for its records, up to `right`.
    pub(in crate::views::flow) fn strip(&self, right: f64) -> Rect {
        let (height, y) = match self.has_two_rows() {
            true => (
                (0.38 * self.rect.h).clamp(16.0, 24.0).round(),
                self.rect.centre().y + 0.19 * self.rect.h,
            ),
            false => ((self.rect.h - 10.0).clamp(14.0, 20.0), self.rect.centre().y),
        };
        Rect::new(
            self.room().0,
            y - height / 2.0,
            (right - self.room().0).max(0.0),
            height,
        )
    }

    /// The newest record is next to the dial, and pushes the older ones to the right.
    pub(super) fn trail(&self, records: &[FlowRecord], right: f64) -> Vec<PlacedRecord> {
        let strip = self.strip(right);
        let (size, mut x, y) = (((0.84 * strip.h).round().max(15.0), strip.h), strip.x, strip.centre().y);
        let mut tiles = Vec::new();
        for record in records {
            let mut tile = PlacedRecord::new(record, Point::new(0.0, y), size);
            let gap = if record.title.is_some() { 3.0 } else { 0.0 };
            tile.rect.x = x + gap;
            if tile.rect.right() > right {
                break;
            }
            x = tile.rect.right() + gap + 2.0;
            tiles.push(tile);
        }
        tiles
    }
}

impl FlowScene {
    pub(in crate::views::flow) fn card(&self, node: NodeId) -> Option<&PlacedCard> {
        self.cards.iter().find(|card| card.node == Some(node))
    }

    pub(super) fn place_cards(&mut self, motion: &mut Motion) {
        let (columns, consumers) = (self.columns, &self.model.consumers);
        let pitch = (columns.rows.1 - columns.rows.0) / consumers.len().max(1) as f64;
        let height = (0.72 * pitch)
            .clamp((0.88 * pitch).min(27.0), if columns.is_narrow { 48.0 } else { 76.0 })
            .round();
        let centres = match consumers.len() == self.lanes.len() {
            true => self.lanes.iter().map(|lane| lane.goal_y).collect(),
            false => spread(&vec![height; consumers.len()], columns.rows, 210.0),
        };
        for (consumer, y) in consumers.iter().zip(centres) {
            let mover = Mover::Consumer(consumer.node);
            let (y, height) = (motion.ease(mover, "y", y), motion.ease(mover, "height", height));
            // A new consumer comes in from the right.
            let x = motion.ease_from(mover, "late", 60.0, 0.0) + columns.card.0;
            self.cards.push(PlacedCard {
                node: consumer.node,
                rect: Rect::new(x, y - height / 2.0, columns.card.1 - columns.card.0, height),
            });
        }
    }

    pub(super) fn draw_cards(&mut self, motion: &mut Motion) {
        let model = self.model.clone();
        if model.consumers.is_empty() {
            let y = (self.columns.rows.0 + self.columns.rows.1) / 2.0;
            self.add_layer(
                "no-consumer",
                vec![Ink::Faint.text(words_at(
                    self.columns.card.0,
                    y,
                    13.0,
                    if self.columns.is_narrow { "none" } else { "No consumer" },
                ))],
            );
        }
        for (consumer, card) in model.consumers.iter().zip(self.cards.clone()) {
            let busy = consumer.busy.map(|busy| {
                if busy < 1.0 {
                    motion.settle(Mover::Consumer(consumer.node), busy, 0.03)
                } else {
                    busy
                }
            });
            let (id, target) = match consumer.node {
                Some(NodeId::Consumer(number)) => (format!("consumer-{number}"), Click::on(Target::Consumer(number))),
                Some(node) => (format!("member-{}", node.number()), Click::to(ViewId::Queue.into())),
                None => ("consumer-rest".to_owned(), Click::to(ViewId::Groups.into())),
            };
            let (shapes, right) = card_shapes(consumer, &card, busy, !consumer.records.is_empty());
            self.add_layer(&id, shapes);
            let records = if consumer.mood == Mood::Crashed {
                &[][..]
            } else {
                &consumer.records
            };
            let trail = self.add_tiles(card.trail(records, right));
            self.add_layer(format!("{id}-records"), trail);
            let percent = busy.map(|busy| (100.0 * busy).round() as u64);
            self.add_thing(id, target, card.rect, consumer_words(consumer, &model), percent);
        }
    }
}

/// The shapes, and the right edge of the room that is left for records.
pub(in crate::views::flow) fn card_shapes(
    consumer: &FlowConsumer,
    card: &PlacedCard,
    busy: Option<f64>,
    has_records: bool,
) -> (Vec<Shape>, f64) {
    let (rect, trouble) = (card.rect, consumer.severity.map(trouble_ink));
    let frame = match (consumer.mood, trouble) {
        (Mood::Crashed, _) => Ink::Paper.fill().edged(Ink::Bad, 1.5).dashed(),
        (_, Some(ink)) => Ink::Panel.fill().edged(ink, 2.0),
        (Mood::Closed | Mood::Spare, None) => Ink::Paper.fill().edged(Ink::Edge, 1.0).dashed(),
        _ => Ink::Panel.fill().edged(Ink::Line, 1.5),
    };
    let ink = match (consumer.mood, trouble) {
        (Mood::Crashed, _) => Ink::Bad,
        (_, Some(ink)) => ink,
        (Mood::Waits | Mood::Hangs, None) => Ink::Warn,
        _ if consumer.timeout.is_some() => Ink::Warn,
        _ if busy.is_some_and(|busy| busy >= 0.85) => Ink::Warn,
        (Mood::Works, None) => Ink::Ok,
        _ => Ink::Faint,
    };
    let mut shapes = vec![frame.rect(rect, 11.0)];
    shapes.extend(dial(consumer, card, busy, ink));
    let percent = busy.map(|busy| {
        if busy < 0.005 {
            "idle".to_owned()
        } else {
            format!("{:.0} %", 100.0 * busy)
        }
    });
    let timeout = consumer
        .timeout
        .as_ref()
        .filter(|_| card.has_two_rows())
        .map(|(_, words)| words.clone());
    let state = timeout.or_else(|| consumer.notice.clone()).or(percent);
    let ((left, right), state_ink) = (card.room(), if ink == Ink::Ok { Ink::Soft } else { ink });
    let state = |y: f64| {
        state
            .as_ref()
            .map(|text| words_at(right, y, 11.5, text).strong_if(ink != Ink::Ok).end())
    };
    if card.has_two_rows() {
        let y = rect.centre().y - 0.22 * rect.h;
        let name = words_at(left, y, 12.0, &consumer.name).strong();
        // The dial has the number, too.
        let whole_name = (name.width() <= right - left).then(|| Ink::Text.text(name.clone()));
        let has_no_records = !has_records || consumer.mood == Mood::Crashed;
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
    let text = match consumer.node {
        None => Some(words_at(right, rect.centre().y, 11.5, &consumer.name).end()),
        // The dial has a sign in the place of the number.
        Some(node) if !matches!(consumer.mood, Mood::Works | Mood::Spare) => state(rect.centre().y).map(|state| {
            let whole = format!("{}: {}", node.number(), state.text);
            state
                .clone()
                .text(whole)
                .or(state.text(node.number().to_string()), right - left)
        }),
        Some(_) => state(rect.centre().y).filter(|_| consumer.notice.is_some() || right - left >= 100.0),
    };
    let Some(text) = text.filter(|text| text.width() <= right - left + 8.0) else {
        return (shapes, right);
    };
    let taken = text.width().max(36.0) + 4.0;
    shapes.push(state_ink.text(text));
    (shapes, right - taken)
}

fn dial(consumer: &FlowConsumer, card: &PlacedCard, busy: Option<f64>, ink: Ink) -> Vec<Shape> {
    let ((centre, radius), mut shapes) = (card.dial(), Vec::new());
    let (width, sign) = ((0.3 * radius).max(2.0), 0.36 * radius);
    match consumer.mood {
        Mood::Works => {
            shapes.push(Ink::Cell.stroke(width).circle(centre, radius));
            let has_arc = busy.is_none_or(|busy| busy >= 0.005) && consumer.timeout.is_none();
            // Without a time for each record there is no limit, and nothing to measure.
            let (width, share) = busy.map_or((1.5, 1.0), |busy| (width, busy));
            shapes.extend(has_arc.then(|| ink.stroke(width).path(PathData::arc(centre, radius, share))));
        }
        _ => shapes.push(ink.stroke(1.0).dashed().circle(centre, radius)),
    }
    shapes.extend(
        consumer
            .timeout
            .as_ref()
            .map(|(left, _)| ink.stroke(width).path(PathData::arc(centre, radius, *left))),
    );
    match consumer.mood {
        Mood::Crashed => shapes.push(ink.stroke(0.7 * width).path(PathData::cross(centre, sign))),
        Mood::Closed => shapes.push(ink.fill().rect(around(centre, 1.8 * sign, 1.8 * sign), 1.0)),
        Mood::Waits | Mood::Hangs => {
            let bar = |side: f64| {
                ink.fill().rect(
                    around(
                        Point::new(centre.x + side * 0.6 * sign, centre.y),
                        0.65 * sign,
                        2.2 * sign,
                    ),
                    1.0,
                )
            };
            shapes.extend([bar(-1.0), bar(1.0)]);
        }
        Mood::Works | Mood::Spare => {
            let number = consumer
                .node
                .map_or_else(|| "…".to_owned(), |node| node.number().to_string());
            let number = words_at(centre.x, centre.y, (0.8 * radius).max(10.0), number)
                .strong()
                .middle();
            shapes.push(
                if consumer.mood == Mood::Spare {
                    Ink::Faint
                } else {
                    Ink::Text
                }
                .text(number),
            );
        }
    }
    shapes
}
