//! Draws the transactional ids: a lane for each producer, with its transactions of the last few seconds.
//!
//! An id is drawn as a door key at the end of the lane of the producer that has its newest epoch. A line shows which
//! producers held the id before. Producers that share an id take the key from each other.

use super::parts::{card, name, name_with_symbol, purpose, text, title};
use crate::drawing::Sheet;
use partitura_draw::{Ink, PathData, Point, Rect, around, symbols};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::client::producer::{Producer, ProducerTransactionState};
use partitura_format::time_exact;
use partitura_lesson::IntendedSymptom;
use partitura_run::derived::projections::clients::{EpochAssignment, TransactionOutcome};
use tiny_sort::stable::sort_by_key;

const MARGIN: f64 = 12.0;
const MIN_ROW: f64 = 84.0;
const MAX_ROW: f64 = 230.0;
/// The height of the axis and the legend.
const FOOT: f64 = 52.0;
/// How far back the lanes go.
const WINDOW_US: Micros = 10_000_000;

/// The lane in which a producer's transactions are drawn.
struct Lane {
    producer: u8,
    rect: Rect,
}

impl Lane {
    fn x(&self, at_us: Micros, now: Micros) -> f64 {
        self.rect.right() - self.rect.w * now.saturating_sub(at_us).min(WINDOW_US) as f64 / WINDOW_US as f64
    }

    /// The y of the line that shows when the producer held its transactional id.
    fn key_y(&self) -> f64 {
        self.rect.y + 0.24 * self.rect.h
    }
}

/// Draws a row for each transactional producer: its card, the lane of its transactions, and a door key that stands for
/// its transactional id.
pub(super) fn draw(sheet: &mut Sheet) {
    let world = sheet.focus.world();
    let producers = (1..=u8::MAX).map_while(|number| Some((number, world.producer(number)?)));
    let producers: Vec<(u8, &Producer)> = producers.filter(|(_, client)| client.transaction().is_some()).collect();
    if producers.is_empty() {
        return sheet.nothing_to_show("No producer has a transactional.id.");
    }

    let (width, height) = sheet.drawing.size;
    let rows = producers.len() as f64;
    let row_height = ((height - FOOT - MARGIN) / rows).clamp(MIN_ROW, MAX_ROW);
    sheet.grow_to(rows * row_height + FOOT + MARGIN);
    // The rows are centred in the space above the time axis and the legend, which take `FOOT`.
    let top = (sheet.drawing.size.1 - FOOT - rows * row_height) / 2.0;
    // From left to right: the producer's card, its lane, and the door key.
    let left_column = (0.18 * width).max(86.0);
    let key_column = (0.15 * width).max(72.0);
    let left = MARGIN + left_column + 8.0;
    let lane_height = 0.74 * row_height;
    let lanes = producers.iter().zip(0..).map(|((producer, _), slot)| Lane {
        producer: *producer,
        rect: Rect::new(
            left,
            top + row_height * f64::from(slot) + (row_height - lane_height) / 2.0,
            width - left - key_column,
            lane_height,
        ),
    });
    let lanes: Vec<Lane> = lanes.collect();

    for lane in &lanes {
        sheet.back.push(Ink::Cell.fill().rect(lane.rect, 8.0));
        draw_transactions(sheet, lane);
    }
    let id_holders = draw_id_lines(sheet, &lanes);
    for (lane, (_, producer)) in lanes.iter().zip(&producers) {
        let slot = Rect::new(MARGIN, lane.rect.y, left_column, lane.rect.h);
        draw_producer(sheet, lane, producer, slot, id_holders.contains(&lane.producer));
    }
    if let Some(last) = lanes.last() {
        draw_foot(sheet, last.rect);
    }
}

/// Draws a block in the lane for each of its producer's transactions that is in the time window.
fn draw_transactions(sheet: &mut Sheet, lane: &Lane) {
    let now = sheet.now;
    let rect = lane.rect;
    let history = sheet.run.projections().clients.transactions(lane.producer);
    for span in history.into_iter().flat_map(|history| &history.spans) {
        let left = lane.x(span.from_us, now);
        let right = lane.x(span.end.map_or(now, |(at_us, _)| at_us), now);
        if right > rect.x {
            // The block fills the lower part of the lane, and leaves a gap of one pixel before the next.
            let block = Rect::new(
                left,
                rect.y + 0.45 * rect.h,
                (right - left - 1.0).max(2.0),
                0.42 * rect.h,
            );
            draw_block(sheet, block, span.end.map(|(_, outcome)| outcome));
        }
    }
}

/// Draws a transaction as a block: filled and ticked if it committed, crossed out if it ended otherwise, and dashed
/// while it is open.
fn draw_block(sheet: &mut Sheet, block: Rect, outcome: Option<TransactionOutcome>) {
    let Point { x, y } = block.centre();
    let symbol_size = (0.28 * block.w.min(block.h)).min(9.0);
    let failed_ink = sheet.shown.ink_of(IntendedSymptom::Aborted);
    let shapes = &mut sheet.front;
    match outcome {
        None => shapes.push(Ink::Soft.stroke(1.5).dashed().rect(block, 4.0)),
        Some(TransactionOutcome::Committed) => {
            shapes.push(Ink::Ok.fill().rect(block, 4.0));
            if symbol_size >= 3.0 {
                let tick = PathData::lines(&[
                    (x - symbol_size, y),
                    (x - 0.3 * symbol_size, y + 0.7 * symbol_size),
                    (x + symbol_size, y - 0.7 * symbol_size),
                ]);
                shapes.push(Ink::Paper.stroke(2.0).path(tick));
            }
        }
        Some(outcome) => {
            let ink = if outcome == TransactionOutcome::Failed {
                failed_ink
            } else {
                Ink::Soft
            };
            shapes.push(ink.stroke(2.0).rect(block, 4.0));
            shapes.push(
                ink.stroke(2.5)
                    .path(PathData::cross(block.centre(), symbol_size.max(3.5))),
            );
        }
    }
}

/// Draws the line of each transactional id through the lanes of the producers that held it. Returns the producers that
/// hold an id now.
fn draw_id_lines(sheet: &mut Sheet, lanes: &[Lane]) -> Vec<u8> {
    let now = sheet.now;
    // Collect each time that a producer was given an epoch, in order of time.
    let mut assignments: Vec<(EpochAssignment, &Lane)> = Vec::new();
    for lane in lanes {
        let history = sheet.run.projections().clients.transactions(lane.producer);
        assignments.extend(
            history
                .into_iter()
                .flat_map(|transactions| &transactions.taken)
                .map(|assignment| (*assignment, lane)),
        );
    }
    sort_by_key(&mut assignments, |(assignment, _)| assignment.at_us);

    let mut line = PathData::default();
    let mut holders = Vec::new();
    for (index, (assignment, lane)) in assignments.iter().enumerate() {
        // A line ends when a producer gets a newer epoch of the same id, or when its own producer gets another.
        let is_same_id = |other: &EpochAssignment| other.producer_id == assignment.producer_id;
        let mut later = assignments[index + 1..].iter();
        let next = later.find(|(other, next_lane)| is_same_id(other) || next_lane.producer == lane.producer);
        let from = lane.x(assignment.at_us, now);
        let y = lane.key_y();
        match next {
            None => {
                // The producer still holds the id, so the line goes on to the door key right of its lane.
                line.add_lines(&[(from, y), (lane.rect.right() + 10.0, y)]);
                holders.push(lane.producer);
            }
            // The line ended before the time window.
            Some((next, _)) if next.at_us + WINDOW_US <= now => {}
            Some((next, next_lane)) => {
                let until = lane.x(next.at_us, now);
                line.add_lines(&[(from, y), (until, y)]);
                // An arrow shows that another producer has taken the id.
                if is_same_id(next) && next_lane.producer != lane.producer {
                    line.line_to(until, next_lane.key_y());
                    line.add_arrow(Point::new(until, y), Point::new(until, next_lane.key_y()), 8.0);
                }
            }
        }
    }
    if !line.is_empty() {
        sheet.front.push(Ink::Focus.stroke(3.0).path(line));
    }
    holders
}

/// Draws a producer's card in `bounds`, and a door key for its transactional id at the end of its lane. The key is
/// dashed unless the producer holds the id. `took_id_last` tells whether it has the newest epoch of that id.
fn draw_producer(sheet: &mut Sheet, lane: &Lane, producer: &Producer, bounds: Rect, took_id_last: bool) {
    let Some((id, state)) = producer.transaction() else {
        return;
    };
    let node = NodeId::Producer(lane.producer);
    let has_started = sheet.run.projections().clients.transactions(lane.producer).is_some();
    let has_id = took_id_last && state != ProducerTransactionState::FatalError;
    let (ink, status) = match state {
        ProducerTransactionState::Uninitialized => (Ink::Faint, "not started"),
        ProducerTransactionState::Initializing => (Ink::Soft, "starts"),
        // A fatal error with the newest epoch is not the result of fencing by another producer.
        ProducerTransactionState::FatalError if took_id_last => (Ink::Bad, "failed"),
        _ if has_id => (Ink::Ok, "writes"),
        _ => (Ink::Bad, "fenced"),
    };

    let centre = bounds.centre();
    let line_height = sheet.font + 4.0;
    card(sheet, node, bounds, (ink == Ink::Bad).then_some(ink));
    name_with_symbol(sheet, Point::new(centre.x, centre.y - line_height), bounds.w, node);
    text(sheet, Ink::Soft, centre, bounds.w, purpose(sheet, node));
    text(
        sheet,
        ink,
        Point::new(centre.x, centre.y + line_height),
        bounds.w,
        status,
    );

    // The door key, and below it the transactional id and the epoch.
    let key_column = sheet.drawing.size.0 - lane.rect.right();
    let key_size = (0.13 * key_column).min(0.16 * lane.rect.h);
    let x = lane.rect.right() + 10.0 + key_size;
    let y = lane.key_y();
    let pen = if has_id {
        Ink::Focus.stroke(4.0)
    } else {
        Ink::Edge.stroke(1.5).dashed()
    };
    sheet.front.extend(symbols::door_key(Point::new(x, y), key_size, pen));
    let label_centre = Point::new(lane.rect.right() + key_column / 2.0, y + key_size + line_height);
    title(sheet, label_centre, key_column, id.to_string());
    if has_started && let Some((_, epoch)) = producer.producer_epoch() {
        text(
            sheet,
            Ink::Soft,
            Point::new(label_centre.x, label_centre.y + line_height),
            key_column,
            format!("epoch {epoch}"),
        );
    }
    sheet.say(format!(
        "{} with the transactional id {id}: {status}.",
        name(sheet, node)
    ));
}

/// Draws the time axis and the legend of the transaction blocks.
fn draw_foot(sheet: &mut Sheet, lane: Rect) {
    let y = lane.bottom() + 14.0;
    text(
        sheet,
        Ink::Faint,
        Point::new(lane.x + 30.0, y),
        90.0,
        time_exact(WINDOW_US) + " ago",
    );
    text(sheet, Ink::Faint, Point::new(lane.right() - 14.0, y), 60.0, "now");

    let kinds = [
        (Some(TransactionOutcome::Committed), "committed"),
        (Some(TransactionOutcome::Failed), "failed"),
        (None, "open"),
    ];
    let entry_width = 8.0 * sheet.font + 16.0;
    // The three entries are roughly centred below the axis.
    let mut x = sheet.drawing.size.0 / 2.0 - 1.4 * entry_width;
    for (outcome, word) in kinds {
        draw_block(sheet, around(Point::new(x, y + 24.0), 18.0, 18.0), outcome);
        // `text` takes a centre.
        let word_width = sheet.text(0.0, 0.0, Ink::Soft, word).width();
        text(
            sheet,
            Ink::Soft,
            Point::new(x + 14.0 + word_width / 2.0, y + 24.0),
            entry_width,
            word,
        );
        x += entry_width;
    }
}
