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
use partitura_run::projections::clients::{EpochAssignment, TransactionOutcome};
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

pub(super) fn draw(sheet: &mut Sheet) {
    let world = sheet.focus.world();
    let producers = (1..=u8::MAX).map_while(|number| Some((number, world.producer(number)?)));
    let producers: Vec<(u8, &Producer)> = producers.filter(|(_, own)| own.transaction().is_some()).collect();
    if producers.is_empty() {
        return sheet.nothing_to_show("No producer has a transactional.id.");
    }
    let (width, height) = sheet.drawing.size;
    let rows = producers.len() as f64;
    let row = ((height - FOOT - MARGIN) / rows).clamp(MIN_ROW, MAX_ROW);
    sheet.grow_to(rows * row + FOOT + MARGIN);
    let top = (sheet.drawing.size.1 - FOOT - rows * row) / 2.0;
    let left_column = (0.18 * width).max(86.0);
    let key = (0.15 * width).max(72.0);
    let left = MARGIN + left_column + 8.0;
    let high = 0.74 * row;
    let lanes = producers.iter().zip(0..).map(|((producer, _), slot)| Lane {
        producer: *producer,
        rect: Rect::new(
            left,
            top + row * f64::from(slot) + (row - high) / 2.0,
            width - left - key,
            high,
        ),
    });
    let lanes: Vec<Lane> = lanes.collect();
    for lane in &lanes {
        sheet.back.push(Ink::Cell.fill().rect(lane.rect, 8.0));
        draw_transactions(sheet, lane);
    }
    let holders = draw_id_lines(sheet, &lanes);
    for (lane, (_, producer)) in lanes.iter().zip(&producers) {
        let slot = Rect::new(MARGIN, lane.rect.y, left_column, lane.rect.h);
        draw_producer(sheet, lane, producer, slot, holders.contains(&lane.producer));
    }
    if let Some(last) = lanes.last() {
        draw_foot(sheet, last.rect);
    }
}

fn draw_transactions(sheet: &mut Sheet, lane: &Lane) {
    let now = sheet.now;
    let rect = lane.rect;
    for span in sheet
        .run
        .projections()
        .clients
        .transactions(lane.producer)
        .into_iter()
        .flat_map(|own| &own.spans)
    {
        let from = lane.x(span.from_us, now);
        let until = lane.x(span.end.map_or(now, |(at_us, _)| at_us), now);
        if until > rect.x {
            let block = Rect::new(
                from,
                rect.y + 0.45 * rect.h,
                (until - from - 1.0).max(2.0),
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
    let size = (0.28 * block.w.min(block.h)).min(9.0);
    let failed = sheet.shown.ink_of(IntendedSymptom::Aborted);
    let shapes = &mut sheet.front;
    match outcome {
        None => shapes.push(Ink::Soft.stroke(1.5).dashed().rect(block, 4.0)),
        Some(TransactionOutcome::Committed) => {
            shapes.push(Ink::Ok.fill().rect(block, 4.0));
            let tick = PathData::lines(&[
                (x - size, y),
                (x - 0.3 * size, y + 0.7 * size),
                (x + size, y - 0.7 * size),
            ]);
            shapes.extend((size >= 3.0).then(|| Ink::Paper.stroke(2.0).path(tick)));
        }
        Some(outcome) => {
            let ink = if outcome == TransactionOutcome::Failed {
                failed
            } else {
                Ink::Soft
            };
            shapes.push(ink.stroke(2.0).rect(block, 4.0));
            shapes.push(ink.stroke(2.5).path(PathData::cross(block.centre(), size.max(3.5))));
        }
    }
}

/// Draws the line of each transactional id through the lanes of the producers that held it. Returns the producers that
/// hold an id now.
fn draw_id_lines(sheet: &mut Sheet, lanes: &[Lane]) -> Vec<u8> {
    let now = sheet.now;
    let mut all: Vec<(EpochAssignment, &Lane)> = Vec::new();
    for lane in lanes {
        let history = sheet.run.projections().clients.transactions(lane.producer);
        all.extend(
            history
                .into_iter()
                .flat_map(|own| &own.taken)
                .map(|taken| (*taken, lane)),
        );
    }
    sort_by_key(&mut all, |(taken, _)| taken.at_us);
    let mut line = PathData::default();
    let mut holders = Vec::new();
    for (index, (taken, lane)) in all.iter().enumerate() {
        let is_same_id = |other: &EpochAssignment| other.producer_id == taken.producer_id;
        let mut later = all[index + 1..].iter();
        let next = later.find(|(other, by)| is_same_id(other) || by.producer == lane.producer);
        let from = lane.x(taken.at_us, now);
        let y = lane.key_y();
        match next {
            None => {
                line.add_lines(&[(from, y), (lane.rect.right() + 10.0, y)]);
                holders.push(lane.producer);
            }
            Some((next, _)) if next.at_us + WINDOW_US <= now => {}
            Some((next, by)) => {
                let until = lane.x(next.at_us, now);
                line.add_lines(&[(from, y), (until, y)]);
                if is_same_id(next) && by.producer != lane.producer {
                    line.line_to(until, by.key_y());
                    line.add_arrow(Point::new(until, y), Point::new(until, by.key_y()), 8.0);
                }
            }
        }
    }
    if !line.is_empty() {
        sheet.front.push(Ink::Focus.stroke(3.0).path(line));
    }
    holders
}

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
        ProducerTransactionState::FatalError if took_id_last => (Ink::Bad, "failed"),
        _ if has_id => (Ink::Ok, "writes"),
        _ => (Ink::Bad, "fenced"),
    };
    let centre = bounds.centre();
    let line = sheet.font + 4.0;
    card(sheet, node, bounds, (ink == Ink::Bad).then_some(ink));
    name_with_symbol(sheet, Point::new(centre.x, centre.y - line), bounds.w, node);
    text(sheet, Ink::Soft, centre, bounds.w, purpose(sheet, node));
    text(sheet, ink, Point::new(centre.x, centre.y + line), bounds.w, status);

    let space = sheet.drawing.size.0 - lane.rect.right();
    let size = (0.13 * space).min(0.16 * lane.rect.h);
    let x = lane.rect.right() + 10.0 + size;
    let y = lane.key_y();
    let pen = if has_id {
        Ink::Focus.stroke(4.0)
    } else {
        Ink::Edge.stroke(1.5).dashed()
    };
    sheet.front.extend(symbols::door_key(Point::new(x, y), size, pen));
    let below = Point::new(lane.rect.right() + space / 2.0, y + size + line);
    title(sheet, below, space, id.to_string());
    let epoch = producer
        .producer_epoch()
        .filter(|_| has_started)
        .map(|(_, epoch)| format!("epoch {epoch}"));
    if let Some(epoch) = epoch {
        text(sheet, Ink::Soft, Point::new(below.x, below.y + line), space, epoch);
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
    let step = 8.0 * sheet.font + 16.0;
    let mut x = sheet.drawing.size.0 / 2.0 - 1.4 * step;
    for (outcome, word) in kinds {
        draw_block(sheet, around(Point::new(x, y + 24.0), 18.0, 18.0), outcome);
        let width = 0.62 * sheet.font * word.len() as f64;
        text(
            sheet,
            Ink::Soft,
            Point::new(x + 14.0 + width / 2.0, y + 24.0),
            step,
            word,
        );
        x += step;
    }
}
