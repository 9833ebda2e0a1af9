//! Draws the lanes of the retry topics and the dead-letter topic, and the arrows between them. A record crosses a retry
//! topic's lane while its delay elapses.

use super::{FlowScene, PlacedCard};
use crate::drawing::Click;
use crate::target::Target;
use crate::views::flow::describe::side_lane_text;
use crate::views::flow::model::SideLane;
use crate::views::flow::record::{FlowRecordId, PlacedRecord, Station, TILE_ASPECT, tile_width};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, between, symbols, text_at};
use partitura_format::{grouped, time_exact};

const GAP_SHARE: f64 = 0.36;
const MIN_GAP: f64 = 8.0;
const RADIUS: f64 = 9.0;

// The chute that leads down into a lane, and the redrive arrow that leads back up.
const NARROW_CHUTE_LEFT: f64 = 9.0;
const CHUTE_LEFT: f64 = 18.0;
const NARROW_CHUTE_RIGHT: f64 = 8.0;
const CHUTE_RIGHT: f64 = 16.0;
const CHUTE_JOIN: f64 = 20.0;
const CHUTE_BEND: f64 = 10.0;
const CHUTE_ARROW: f64 = 4.5;
const CHUTE_ARROW_SHARES: [f64; 3] = [0.2, 0.5, 0.8];
const NARROW_REDRIVE_LEFT: f64 = 13.5;
const REDRIVE_LEFT: f64 = 38.0;
const REDRIVE_START_RISE: f64 = 9.0;
const REDRIVE_END_RISE: f64 = 8.0;
const REDRIVE_BEND: f64 = 12.0;
const REDRIVE_ARROW: f64 = 6.0;

// The clock or bin at a lane's left end, and its text.
const SYMBOL_MARGIN: f64 = 5.0;
const MIN_SYMBOL_RADIUS: f64 = 6.0;
const MAX_SYMBOL_RADIUS: f64 = 11.0;
const SYMBOL_INDENT: f64 = 8.0;
const LONGEST_DELAY_TURN: f64 = 0.75;
const CLOCK_RIM: f64 = 2.5;
const KNOB_SCALE: f64 = 0.3;
const BIN_WIDTH_SCALE: f64 = 1.7;
const BIN_HEIGHT_SCALE: f64 = 2.1;
const NARROW_FONT: f64 = 10.0;
const NARROW_DELAY_WIDTH: f64 = 40.0;
const DELAY_FONT: f64 = 13.0;
const DELAY_WIDTH: f64 = 52.0;

// The texts on either side of a lane.
const FONT: f64 = 12.0;
const NAME_GAP: f64 = 46.0;
const HEIGHT_FOR_COUNT: f64 = 30.0;
const NAME_RISE: f64 = 8.0;
const COUNT_DROP: f64 = 9.0;
const WIDTH_FOR_STATUS: f64 = 70.0;
const STATUS_RISE_SHARE: f64 = 0.22;

// The badge on the dial of a retry topic's consumer, as multiples of the dial's radius.
const BADGE_X: f64 = 0.8;
const BADGE_Y: f64 = 0.7;
const BADGE_SCALE: f64 = 0.45;
const MIN_BADGE_SIZE: f64 = 5.5;

// The waiting records.
const MIN_TILE_HEIGHT: f64 = 14.0;
const MAX_TILE_HEIGHT: f64 = 28.0;
const SMALL_TILE: f64 = 9.0;
const SMALL_COLUMN_GAP: f64 = 3.0;
const SMALL_ROW_GAP: f64 = 2.0;
const TILE_GAP: f64 = 9.0;
const NARROW_TILES_INDENT: f64 = 56.0;
const TILES_INDENT: f64 = 88.0;
const TILES_END_MARGIN: f64 = 5.0;
const TILES_MARGIN: f64 = 6.0;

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
        let x = dead.rect.x
            - if self.columns.is_narrow {
                NARROW_REDRIVE_LEFT
            } else {
                REDRIVE_LEFT
            };
        let low = dead.rect.bottom() - REDRIVE_START_RISE;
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
        let gap = (GAP_SHARE * columns.side_pitch).max(MIN_GAP);
        let height = columns.side_pitch - gap;
        let mut above: Vec<Rect> = self.cards.iter().map(|card| card.rect).collect();
        for (row, lane) in model.side_lanes.iter().enumerate() {
            let top = columns.bottom + row as f64 * columns.side_pitch + gap;
            let right = if lane.tier.is_some() {
                columns.lane.right
            } else {
                columns.card.right
            };
            let rect = Rect::new(columns.lane.left, top, right - columns.lane.left, height);
            let card = lane.tier.map(|_| PlacedCard {
                node: None,
                rect: Rect::new(columns.card.left, top, columns.card.width(), height),
            });

            let x = rect.x
                - if columns.is_narrow {
                    NARROW_CHUTE_LEFT
                } else {
                    CHUTE_LEFT
                };
            let between_y = top - gap / 2.0;
            let placed = PlacedSideLane {
                station: lane.station(),
                rect,
                card,
                chute: [
                    Point::new(
                        columns.card.right
                            + if columns.is_narrow {
                                NARROW_CHUTE_RIGHT
                            } else {
                                CHUTE_RIGHT
                            },
                        between_y,
                    ),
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
        self.draw_redrive_arrows();
    }

    fn draw_redrive_arrows(&mut self) {
        let model = self.model.clone();
        let is_used = model
            .side_lanes
            .last()
            .is_some_and(|lane| lane.tier.is_none() && lane.departed > 0);

        // Each dead letter goes back to the partition of its key. If there are named records, draw only the arrows to
        // their partitions.
        let named = &model.highlights.named;
        let is_goal = |index: u16| named.is_empty() || named.iter().any(|record| record.partition == index);
        let lanes = self.lanes.iter().filter(|lane| lane.partition.is_some_and(is_goal));
        let goals = match self.redrive_lane() {
            _ if !is_used => Vec::new(),
            Some(lane) => vec![lane.rect],
            None => lanes.map(|lane| lane.rect).collect(),
        };

        let arrow = |lane: Rect| {
            let way = self.redrive_path(lane.bottom() - REDRIVE_END_RISE);
            let mut path = PathData::rounded(&way, REDRIVE_BEND);
            path.add_arrow(way[2], way[3], REDRIVE_ARROW);
            Ink::Ok.stroke(2.0).path(path)
        };
        self.add_layer("redrive", goals.into_iter().map(arrow).collect());
    }

    fn side_lane_background(&self, lane: &SideLane, placed: &PlacedSideLane) -> Vec<Shape> {
        let rect = placed.rect;
        let columns = self.columns;
        let y = placed.rect.centre().y;
        let ink = if lane.tier.is_some() { Ink::Warn } else { Ink::Bad };
        let mut shapes = symbols::lane(rect, None);
        if lane.waiting > 0 {
            shapes.extend([
                ink.fill().faded(0.1).rect(rect, RADIUS),
                ink.stroke(1.5).rect(rect, RADIUS),
            ]);
        }

        let symbol_ink = if lane.waiting > 0 { ink } else { Ink::Faint };
        let radius = (rect.h / 2.0 - SYMBOL_MARGIN).clamp(MIN_SYMBOL_RADIUS, MAX_SYMBOL_RADIUS);
        let symbol = Point::new(rect.x + radius + SYMBOL_INDENT, y);
        let longest = self
            .model
            .side_lanes
            .iter()
            .filter_map(|lane| lane.tier.map(|(_, delay_us)| delay_us))
            .max()
            .unwrap_or(0)
            .max(1);
        shapes.extend(match lane.tier {
            Some((_, delay_us)) => clock(
                symbol,
                radius,
                LONGEST_DELAY_TURN * delay_us as f64 / longest as f64,
                symbol_ink,
            ),
            None => symbols::bin(
                around(symbol, BIN_WIDTH_SCALE * radius, BIN_HEIGHT_SCALE * radius),
                symbol_ink,
            )
            .to_vec(),
        });

        let text = lane
            .tier
            .map_or_else(|| "dead".to_owned(), |(_, delay_us)| time_exact(delay_us));
        let (size, space) = if columns.is_narrow {
            (NARROW_FONT, NARROW_DELAY_WIDTH)
        } else {
            (DELAY_FONT, DELAY_WIDTH)
        };
        shapes.push(
            Ink::Text.text(
                text_at(symbol.x + radius + SYMBOL_MARGIN, y, size, text)
                    .strong()
                    .fit(space),
            ),
        );
        shapes.extend(self.side_lane_name(lane, rect, ink));
        if let Some(card) = placed.card {
            shapes.extend(retry_consumer(lane, rect, card));
        }
        shapes
    }

    /// Draws the topic's name left of its lane, with the number of records below it if there is space.
    fn side_lane_name(&self, lane: &SideLane, rect: Rect, ink: Ink) -> Vec<Shape> {
        let y = rect.centre().y;
        let short = lane
            .tier
            .map_or_else(|| "DLQ".to_owned(), |(tier, _)| format!("retry {tier}"));
        if self.columns.is_narrow {
            return vec![Ink::Soft.text(text_at(1.0, y, NARROW_FONT, short))];
        }

        let right = rect.x - NAME_GAP;
        let is_high = rect.h >= HEIGHT_FOR_COUNT;
        let name = |text: &str| text_at(right, if is_high { y - NAME_RISE } else { y }, FONT, text).end();
        let mut shapes = vec![Ink::Soft.text(name(&lane.topic).or(name(&short), right - self.columns.keys))];
        if is_high && lane.waiting > 0 {
            let verb = lane
                .tier
                .map_or("dead", |_| if lane.waiting == 1 { "waits" } else { "wait" });
            shapes.push(
                ink.text(
                    text_at(right, y + COUNT_DROP, FONT, format!("{} {verb}", grouped(lane.waiting)))
                        .strong()
                        .end(),
                ),
            );
        }
        shapes
    }
}

/// Draws the consumer of the retry topic whose lane is `rect`.
fn retry_consumer(lane: &SideLane, rect: Rect, card: PlacedCard) -> Vec<Shape> {
    let y = rect.centre().y;
    let (dial, radius) = card.layout().dial();
    let (left, right) = card.layout().content_span();
    let link = PathData::lines(&[(rect.right(), y), (card.rect.x, y)]);
    let mut shapes = vec![Ink::Edge.stroke(1.2).path(link)];
    shapes.extend(symbols::card(card.rect, false, None));
    shapes.extend(symbols::ConsumerSymbol::new(symbols::ConsumerStatus::Works).shapes(dial, radius));

    let corner = Point::new(dial.x + BADGE_X * radius, dial.y + BADGE_Y * radius);
    let size = (BADGE_SCALE * radius).max(MIN_BADGE_SIZE);
    shapes.extend(if lane.departed > 0 {
        symbols::tick_symbol(corner, size)
    } else {
        symbols::again_symbol(corner, size)
    });

    if card.layout().has_two_rows() || lane.handled.is_empty() && right - left >= WIDTH_FOR_STATUS {
        let y = if lane.handled.is_empty() {
            y
        } else {
            y - STATUS_RISE_SHARE * rect.h
        };
        let (ink, text) = match lane.departed {
            0 => (Ink::Soft, "tries again".to_owned()),
            done => (Ink::Ok, format!("{} done", grouped(done))),
        };
        shapes.push(ink.text(text_at(left, y, FONT, text).fit(right - left)));
    }
    shapes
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
    // The first card draws the whole chute. The others only join its rail.
    for (index, card) in above.iter().enumerate() {
        let exit = Point::new(card.right(), card.centre().y);
        let turn = Point::new(rail.x, card.centre().y);
        let way = match index {
            0 => vec![exit, turn, rail, corner, side, entrance],
            _ => vec![exit, turn, Point::new(rail.x, (turn.y + CHUTE_JOIN).min(rail.y))],
        };
        shapes.push(
            paint
                .dashed_if(lane.entered == 0)
                .faded(0.8)
                .path(PathData::rounded(&way, CHUTE_BEND)),
        );
    }

    for share in CHUTE_ARROW_SHARES {
        arrows.add_arrow(rail, between(rail, corner, share), CHUTE_ARROW);
    }
    arrows.add_arrow(side, entrance, CHUTE_ARROW);
    shapes.push(paint.path(arrows));
    shapes
}

/// Returns a stopwatch symbol for a retry delay, with the fraction `share` of its face filled.
fn clock(centre: Point, radius: f64, share: f64, ink: Ink) -> Vec<Shape> {
    let mut sector = PathData::arc(centre, radius - CLOCK_RIM, share);
    sector.add('L', &[centre.x, centre.y]).add('z', &[]);
    let knob = PathData::lines(&[
        (centre.x - KNOB_SCALE * radius, centre.y - radius - CLOCK_RIM),
        (centre.x + KNOB_SCALE * radius, centre.y - radius - CLOCK_RIM),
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
    let height = (0.5 * rect.h).clamp(MIN_TILE_HEIGHT, MAX_TILE_HEIGHT).round();
    let width = tile_width(height, TILE_ASPECT);
    let pitch = if lane.tier.is_some() {
        width.hypot(height) + TILE_GAP
    } else {
        width + TILE_GAP
    };
    let left = rect.x + if is_narrow { NARROW_TILES_INDENT } else { TILES_INDENT };
    let right = rect.right() - TILES_END_MARGIN;

    let is_few = lane.records.len() <= SideLane::LARGE.min(((right - left) / pitch) as usize);
    let rows = (((rect.h - TILES_MARGIN) / (SMALL_TILE + SMALL_ROW_GAP)) as usize).max(1);
    let mut free = right;
    let mut tiles = Vec::new();
    for (index, (progress, record)) in lane.records.iter().enumerate() {
        // A record moves to the right as its delay runs out, but never passes the one in front.
        if is_few || record.title.is_some() {
            let wanted = if lane.tier.is_some() {
                left + pitch + (right - left - pitch) * progress
            } else {
                right
            };
            let x = wanted.min(free).max(left + pitch) - pitch / 2.0;
            free = x - pitch / 2.0;
            tiles.push(PlacedRecord::new(
                record,
                Point::new(x, rect.centre().y),
                (width, height),
            ));
            continue;
        }

        // Dead letters pile up, and so do records that are overdue.
        let (x, row) = match (lane.tier, record.id) {
            (Some(_), FlowRecordId::Record((subject, sequence))) if *progress < 1.0 => (
                left + (right - left - SMALL_TILE) * progress,
                subject.index() + sequence as usize,
            ),
            _ => (
                right - SMALL_TILE - (SMALL_TILE + SMALL_COLUMN_GAP) * (index / rows) as f64,
                index,
            ),
        };
        let in_row = |row: usize| {
            let y = rect.centre().y + (SMALL_TILE + SMALL_ROW_GAP) * ((row % rows) as f64 - (rows as f64 - 1.0) / 2.0);
            PlacedRecord::new(record, Point::new(x + SMALL_TILE / 2.0, y), (SMALL_TILE, SMALL_TILE))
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
