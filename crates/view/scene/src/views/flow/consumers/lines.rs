//! The lines from the cursors to their consumers, and the copies of records on them. In a rebalance, a line lets go of
//! its consumer, and swings to another.

use super::Card;
use crate::drawing::{ReaderLine, Sheet, StoredRecord};
use crate::rates::record_flow;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use crate::views::flow::partitions::Row;
use partitura_draw::symbols::ConsumerStatus;
use partitura_draw::{Course, Ink, PathData, Point, RecordLook, Shape, around};

const WIDTH: f64 = 2.0;
/// The share of a card's height in which its lines end, and the most distance between two of them.
const CARD_SHARE: f64 = 0.6;
const MAX_PITCH: f64 = 10.0;
const CURSOR_PITCH: f64 = 6.0;
const LOOSE_END_RADIUS: f64 = 4.0;
/// Tells the copy of a record that blocks its partition from the original.
const BLOCKING: u16 = Row::INSTANCE + (1 << 13);

/// The cursor of a group in a partition, with its line.
pub(in crate::views::flow) struct Line {
    pub(in crate::views::flow) partition: u16,
    /// The index of the group among those of the picture.
    pub(in crate::views::flow) group: usize,
    pub(in crate::views::flow) line: ReaderLine,
}

/// Draws a line from each cursor to each consumer that owns its partition, and returns the lines. `service` is where
/// the consumers call for each record, if that is drawn.
pub(in crate::views::flow) fn draw_lines(
    sheet: &mut Sheet,
    flow: &Flow,
    layout: &Layout,
    rows: &[Row],
    cards: &[Card],
    service: Option<Point>,
) -> Vec<Line> {
    let mut lines = Vec::new();
    for row in rows {
        let index = row.partition.index;
        let mut shapes = Vec::new();
        for (group, cursor) in row.cursors.iter().enumerate() {
            let Some(cursor) = cursor else { continue };
            // Groups at the same offset have their cursors side by side.
            let at_same_offset = row.cursors[..group].iter().filter(|other| **other == Some(*cursor));
            let x = row.strip.border(cursor.0) + CURSOR_PITCH * at_same_offset.count() as f64;
            let y = row.bounds.line_y(group, row.cursors.len());
            let of_group = || cards.iter().filter(|card| card.member.group == group);
            let owners = Vec::from_iter(of_group().filter(|card| card.member.partitions.contains(&index)));
            let mut add = |line: ReaderLine| {
                lines.push(Line {
                    partition: index,
                    group,
                    line,
                });
            };

            if owners.is_empty() {
                // If the group has only one consumer, that one will get the partition, so the line leads to its card.
                let only_card = if of_group().count() == 1 {
                    of_group().next()
                } else {
                    None
                };
                let line = ReaderLine::new(row.bounds.strip, x, y, only_card.map(|card| inlet(card, rows, index)));
                shapes.extend(without_owner(&line, only_card.is_some()));
                add(line);
            }
            for (owner_index, card) in owners.iter().enumerate() {
                let line = ReaderLine::new(row.bounds.strip, x, y, Some(inlet(card, rows, index)));
                match card.member.look.consumer_status() {
                    // Several owners, as in a share group, use one line, which only branches at its end.
                    ConsumerStatus::Works if owner_index > 0 => {
                        shapes.push(Ink::Edge.stroke(1.5).path(last_curve(&line)));
                    }
                    ConsumerStatus::Works => shapes.push(live(sheet, flow, row, group, &line)),
                    _ => shapes.extend(line.broken()),
                }
                // Blocking and followed records are only drawn for the shown group, which is the first.
                if group == 0 {
                    draw_blocking(sheet, flow, row, &line);
                    sheet.follow_to_consumer(row.id, &row.strip, &line, service);
                }
                add(line);
            }
        }
        sheet.layer(format!("lines-{index}"), shapes);
    }

    // The overview of all other partitions has one line, to the last card.
    if let Some((overview, card)) = layout.overview.zip(cards.last()) {
        let from = Point::new(overview.strip.right(), overview.strip.centre().y);
        let line = Course::Horizontal(from, Point::new(card.rect.x, card.rect.centre().y));
        sheet.layer(
            "lines-rest",
            vec![Ink::Edge.stroke(WIDTH).faded(0.45).path(line.path())],
        );
    }
    lines
}

fn last_curve(line: &ReaderLine) -> PathData {
    line.courses.last().map_or_default(|course| course.path())
}

/// Returns the point at which the line of a partition reaches a card. The lines of a card lie side by side.
fn inlet(card: &Card, rows: &[Row], partition: u16) -> Point {
    let owned = rows.iter().map(|row| row.partition.index);
    let owned = Vec::from_iter(owned.filter(|index| card.member.partitions.contains(index)));
    let position = owned.iter().position(|index| *index == partition);
    let from_middle = position.map_or(0.0, |position| position as f64 - (owned.len() - 1) as f64 / 2.0);
    let pitch = (CARD_SHARE * card.rect.h / owned.len().max(1) as f64).min(MAX_PITCH);
    Point::new(card.rect.x, card.rect.centre().y + from_middle * pitch)
}

/// Draws the line of a partition without an owner. It has a loose end, unless it `is_attached` to a card.
fn without_owner(line: &ReaderLine, is_attached: bool) -> Vec<Shape> {
    if is_attached {
        return vec![line.idle(Ink::Edge)];
    }
    let loose_end = Ink::Paper.fill().edged(Ink::Warn, 2.0);
    vec![line.idle(Ink::Warn), loose_end.circle(line.end(), LOOSE_END_RADIUS)]
}

/// Returns the line to a consumer that is reading, and draws the records that travel on it.
fn live(sheet: &mut Sheet, flow: &Flow, row: &Row, group: usize, line: &ReaderLine) -> Shape {
    if let Some(reads) = record_flow(sheet.run, flow.groups[group].party, row.id) {
        sheet.copies(line, WIDTH, reads, Row::INSTANCE, group as u16);
    }
    line.live(WIDTH)
}

/// Draws the copy of a record that blocks its partition, in front of the consumer that fails at it. A ring shows the
/// time to the next attempt.
fn draw_blocking(sheet: &mut Sheet, flow: &Flow, row: &Row, line: &ReaderLine) -> Option<()> {
    // The first cursor is the shown group's.
    let blocking = sheet.run.record_that_blocks(row.id, row.cursors[0]?)?;
    let record = StoredRecord::at(row.log?, blocking.offset)?;

    let side = (0.5 * row.strip.rect.h).clamp(14.0, 30.0);
    // The copy lies just before the last curve of the line, which leads to the consumer's card.
    let curve_start = line.courses.last()?.at(0.0);
    let bounds = around(Point::new(curve_start.x - side, curve_start.y), side, side);
    let mut tile = sheet.keyed_tile(record.id, BLOCKING, bounds, flow.names_keys);
    tile = tile
        .named(format!("failed {}×", blocking.attempts))
        .with_look(RecordLook::Failed);

    // The next attempt comes when the pause of the partition ends, or else after the retry delay.
    let delay_us = sheet.focus.group().application.delay_after(blocking.attempts);
    let next_us = blocking
        .paused_until_us
        .or(delay_us.map(|delay_us| blocking.tried_us + delay_us));
    if let Some(next_us) = next_us.filter(|next_us| *next_us > blocking.tried_us) {
        tile = tile.timed(next_us.saturating_sub(sheet.now) as f64 / (next_us - blocking.tried_us) as f64);
    }
    // The copy travels along the line, unless it is a followed record, which has come this way already.
    let travels = !sheet.is_followed(record.id);
    let route = line.points().filter(|point| travels && point.x < bounds.x);
    sheet.record_once(tile.along(route));
    Some(())
}
