//! Draws the lanes of the retry topics and the dead-letter topic, and the arrows between them. A record crosses a retry
//! topic's lane while its delay elapses.

use super::{FlowScene, PlacedCard};
use crate::drawing::Click;
use crate::target::Target;
use crate::views::flow::describe::side_lane_text;
use crate::views::flow::model::SideLane;
use crate::views::flow::record::{FlowRecordId, PlacedRecord, Station};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, between, symbols, text_at};
use partitura_format::{grouped, time_exact};

/// The lane of a retry topic or the dead-letter topic, with its position on screen.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::views::flow) struct PlacedSideLane {
    pub(in crate::views::flow) station: Station,
    pub(in crate::views::flow) rect: Rect,
    /// The card of the retry topic's consumers; `None` for the dead-letter topic.
    pub(in crate::views::flow) card: Option<PlacedCard>,
    /// The path of a failed record, from the right of the consumers back to the entrance of this lane.
    pub(in crate::views::flow) chute: [Point; 4],
}

impl FlowScene {
    /// Returns the redrive path from the dead-letter topic to the entrance of the lane at `y`.
    pub(in crate::views::flow) fn redrive_path(&self, y: f64) -> Vec<Point> {
        let Some(dead) = self.side_lanes.last() else {
            return Vec::new();
        };
        let x = dead.rect.x - if self.columns.is_narrow { 13.5 } else { 38.0 };
        let low = dead.rect.bottom() - 9.0;
        vec![
            Point::new(dead.rect.x, low),
            Point::new(x, low),
            Point::new(x, y),
            Point::new(dead.rect.x, y),
        ]
    }

    /// The retry topic that dead letters are redriven to; `None` if they go to the main topic.
    pub(in crate::views::flow) fn redrive_lane(&self) -> Option<&PlacedSideLane> {
        let index = self.model.side_lanes.iter().position(|lane| lane.takes_redrives)?;
        self.side_lanes.get(index)
    }

    pub(super) fn draw_side_lanes(&mut self) {
        let model = self.model.clone();
        let columns = self.columns;
        let gap = (0.36 * columns.side_pitch).max(8.0);
        let height = columns.side_pitch - gap;
        let mut above: Vec<Rect> = self.cards.iter().map(|card| card.rect).collect();
        for (row, lane) in model.side_lanes.iter().enumerate() {
            let top = columns.rows.1 + row as f64 * columns.side_pitch + gap;
            let right = if lane.tier.is_some() {
                columns.lane.1
            } else {
                columns.card.1
            };
            let rect = Rect::new(columns.lane.0, top, right - columns.lane.0, height);
            let card = lane.tier.map(|_| PlacedCard {
                node: None,
                rect: Rect::new(columns.card.0, top, columns.card.1 - columns.card.0, height),
            });
            let x = rect.x - if columns.is_narrow { 9.0 } else { 18.0 };
            let between_y = top - gap / 2.0;
            let placed = PlacedSideLane {
                station: lane.station(),
                rect,
                card,
                chute: [
                    Point::new(columns.card.1 + if columns.is_narrow { 8.0 } else { 16.0 }, between_y),
                    Point::new(x, between_y),
                    Point::new(x, rect.centre().y),
                    Point::new(rect.x, rect.centre().y),
                ],
            };
            let mut shapes = chute(lane, &placed, &above);
            shapes.extend(self.side_lane_background(lane, &placed));
            let id = lane
                .tier
                .map_or_else(|| "dead-letters".to_owned(), |(tier, _)| format!("retry-{tier}"));
            self.add_layer(&id, shapes);
            let mut tiles = waiting(lane, rect, columns.is_narrow);
            tiles.extend(
                card.iter()
                    .flat_map(|card| card.trail(&lane.handled, card.layout().content_span().1)),
            );
            let records = self.add_tiles(tiles);
            self.add_layer(format!("{id}-records"), records);
            self.add_hotspot(
                id,
                Click::on(Target::FailedRecords),
                rect,
                side_lane_text(lane),
                Some(lane.waiting),
            );
            above = card.iter().map(|card| card.rect).collect();
            self.side_lanes.push(placed);
        }
        let is_used = model
            .side_lanes
            .last()
            .is_some_and(|lane| lane.tier.is_none() && lane.left > 0);
        // Each dead letter goes back to the partition of its key. If there are named records, draw only the arrows to
        // their partitions.
        let named = &model.highlights.named;
        let is_goal = |index: u16| named.is_empty() || named.iter().any(|record| record.partition == index);
        let lanes = self.lanes.iter().filter(|lane| lane.partition.is_some_and(is_goal));
        let goals = match self.redrive_lane() {
            Some(lane) => vec![lane.rect],
            None => lanes.map(|lane| lane.rect).collect(),
        };
        let goals = goals.into_iter().filter(|_| is_used);
        let arrow = |lane: Rect| {
            let way = self.redrive_path(lane.bottom() - 8.0);
            let mut path = PathData::rounded(&way, 12.0);
            path.add_arrow(way[2], way[3], 6.0);
            Ink::Ok.stroke(2.0).path(path)
        };
        self.add_layer("redrive", goals.map(arrow).collect());
    }

    fn side_lane_background(&self, lane: &SideLane, placed: &PlacedSideLane) -> Vec<Shape> {
        let rect = placed.rect;
        let columns = self.columns;
        let y = placed.rect.centre().y;
        let ink = if lane.tier.is_some() { Ink::Warn } else { Ink::Bad };
        let mut shapes = symbols::lane(rect, None);
        if lane.waiting > 0 {
            shapes.extend([ink.fill().faded(0.1).rect(rect, 9.0), ink.stroke(1.5).rect(rect, 9.0)]);
        }
        let symbol_ink = if lane.waiting > 0 { ink } else { Ink::Faint };
        let radius = (rect.h / 2.0 - 5.0).clamp(6.0, 11.0);
        let symbol = Point::new(rect.x + radius + 8.0, y);
        let longest = self
            .model
            .side_lanes
            .iter()
            .filter_map(|lane| Some(lane.tier?.1))
            .max()
            .unwrap_or(0)
            .max(1);
        shapes.extend(match lane.tier {
            Some((_, delay_us)) => clock(symbol, radius, 0.75 * delay_us as f64 / longest as f64, symbol_ink),
            None => symbols::bin(around(symbol, 1.7 * radius, 2.1 * radius), symbol_ink).to_vec(),
        });
        let text = lane
            .tier
            .map_or_else(|| "dead".to_owned(), |(_, delay_us)| time_exact(delay_us));
        let (size, space) = if columns.is_narrow { (10.0, 40.0) } else { (13.0, 52.0) };
        shapes.push(Ink::Text.text(text_at(symbol.x + radius + 5.0, y, size, text).strong().fit(space)));
        if columns.is_narrow {
            let name = lane
                .tier
                .map_or_else(|| "DLQ".to_owned(), |(tier, _)| format!("retry {tier}"));
            shapes.push(Ink::Soft.text(text_at(1.0, y, 10.0, name)));
        } else {
            let right = rect.x - 46.0;
            let is_high = rect.h >= 30.0;
            let name = |text: &str| text_at(right, if is_high { y - 8.0 } else { y }, 12.0, text).end();
            let short = lane
                .tier
                .map_or_else(|| "DLQ".to_owned(), |(tier, _)| format!("retry {tier}"));
            shapes.push(Ink::Soft.text(name(&lane.topic).or(name(&short), right - columns.keys)));
            if is_high && lane.waiting > 0 {
                let verb = lane
                    .tier
                    .map_or("dead", |_| if lane.waiting == 1 { "waits" } else { "wait" });
                shapes.push(
                    ink.text(
                        text_at(right, y + 9.0, 12.0, format!("{} {verb}", grouped(lane.waiting)))
                            .strong()
                            .end(),
                    ),
                );
            }
        }
        let Some(card) = placed.card else { return shapes };
        let (dial, radius) = card.layout().dial();
        let (left, right) = card.layout().content_span();
        let link = PathData::lines(&[(rect.right(), y), (card.rect.x, y)]);
        shapes.push(Ink::Edge.stroke(1.2).path(link));
        shapes.extend(symbols::card(card.rect, false, None));
        shapes.extend(symbols::ConsumerSymbol::new(symbols::ConsumerStatus::Works).shapes(dial, radius));
        let corner = Point::new(dial.x + 0.8 * radius, dial.y + 0.7 * radius);
        let size = (0.45 * radius).max(5.5);
        shapes.extend(if lane.left > 0 {
            symbols::tick_symbol(corner, size)
        } else {
            symbols::again_symbol(corner, size)
        });
        if card.layout().has_two_rows() || lane.handled.is_empty() && right - left >= 70.0 {
            let y = if lane.handled.is_empty() { y } else { y - 0.22 * rect.h };
            let (ink, text) = match lane.left {
                0 => (Ink::Soft, "tries again".to_owned()),
                left => (Ink::Ok, format!("{} done", grouped(left))),
            };
            shapes.push(ink.text(text_at(left, y, 12.0, text).fit(right - left)));
        }
        shapes
    }
}

/// Returns the arrow that failed records follow: out of the consumers above, down, and back to the entrance of the
/// lane.
fn chute(lane: &SideLane, placed: &PlacedSideLane, above: &[Rect]) -> Vec<Shape> {
    let [rail, corner, side, entrance] = placed.chute;
    let mut shapes = Vec::new();
    let ink = match (lane.entered, lane.tier) {
        (0, _) => Ink::Edge,
        (_, Some(_)) => Ink::Warn,
        (_, None) => Ink::Bad,
    };
    let paint = ink.stroke(if lane.entered > 0 { 2.0 } else { 1.2 });
    let mut arrows = PathData::default();
    for (index, card) in above.iter().enumerate() {
        let exit = Point::new(card.right(), card.centre().y);
        let turn = Point::new(rail.x, card.centre().y);
        let way = match index {
            0 => vec![exit, turn, rail, corner, side, entrance],
            _ => vec![exit, turn, Point::new(rail.x, (turn.y + 20.0).min(rail.y))],
        };
        shapes.push(
            paint
                .dashed_if(lane.entered == 0)
                .faded(0.8)
                .path(PathData::rounded(&way, 10.0)),
        );
    }
    for share in [0.2, 0.5, 0.8] {
        arrows.add_arrow(rail, between(rail, corner, share), 4.5);
    }
    arrows.add_arrow(side, entrance, 4.5);
    shapes.push(paint.path(arrows));
    shapes
}

/// Returns a stopwatch symbol for a retry delay, with the fraction `share` of its face filled.
fn clock(centre: Point, radius: f64, share: f64, ink: Ink) -> Vec<Shape> {
    let mut sector = PathData::arc(centre, radius - 2.5, share);
    sector.add('L', &[centre.x, centre.y]).add('z', &[]);
    let knob = PathData::lines(&[
        (centre.x - 0.3 * radius, centre.y - radius - 2.5),
        (centre.x + 0.3 * radius, centre.y - radius - 2.5),
    ]);
    vec![
        ink.stroke(1.8).circle(centre, radius),
        ink.stroke(1.8).path(knob),
        ink.fill().path(sector),
    ]
}

/// Lays out the records in a retry or dead-letter lane: as large tiles if there are few, else as small tiles in several
/// rows.
fn waiting(lane: &SideLane, rect: Rect, is_narrow: bool) -> Vec<PlacedRecord> {
    const SMALL: f64 = 9.0;
    let height = (0.5 * rect.h).clamp(14.0, 28.0).round();
    let large = ((0.84 * height).round().max(15.0), height);
    let pitch = if lane.tier.is_some() {
        large.0.hypot(large.1) + 9.0
    } else {
        large.0 + 9.0
    };
    let left = rect.x + if is_narrow { 56.0 } else { 88.0 };
    let right = rect.right() - 5.0;
    let is_few = lane.records.len() <= SideLane::LARGE.min(((right - left) / pitch) as usize);
    let rows = (((rect.h - 6.0) / (SMALL + 2.0)) as usize).max(1);
    let mut free = right;
    let mut tiles = Vec::new();
    for (index, (over, record)) in lane.records.iter().enumerate() {
        if is_few || record.title.is_some() {
            let wanted = if lane.tier.is_some() {
                left + pitch + (right - left - pitch) * over
            } else {
                right
            };
            let x = wanted.min(free).max(left + pitch) - pitch / 2.0;
            free = x - pitch / 2.0;
            tiles.push(PlacedRecord::new(record, Point::new(x, rect.centre().y), large));
            continue;
        }
        // Dead letters pile up, and so do records that are overdue.
        let (x, row) = match (lane.tier, record.id) {
            (Some(_), FlowRecordId::Record((subject, sequence))) if *over < 1.0 => (
                left + (right - left - SMALL) * over,
                subject.index() + sequence as usize,
            ),
            _ => (right - SMALL - (SMALL + 3.0) * (index / rows) as f64, index),
        };
        let in_row = |row: usize| {
            let y = rect.centre().y + (SMALL + 2.0) * ((row % rows) as f64 - (rows as f64 - 1.0) / 2.0);
            PlacedRecord::new(record, Point::new(x + SMALL / 2.0, y), (SMALL, SMALL))
        };
        if x >= left {
            let mut tile = in_row(row);
            // Two records that failed at almost the same time would look like one.
            if tiles.last().is_some_and(|before| before.rect.overlaps(&tile.rect)) {
                tile = in_row(row + 1);
            }
            tile.record.timer = None;
            tiles.push(tile);
        }
    }
    tiles
}
