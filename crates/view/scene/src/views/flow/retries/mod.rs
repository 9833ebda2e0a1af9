//! The retry topics and the dead-letter topic, as strips below those of the topic. A consumer writes a failed record to
//! the end of the next strip. A redrive is one more cursor.

mod redrives;
mod row;
mod topics;

pub(super) use redrives::Redrives;
pub(super) use row::names_width;
pub(super) use topics::{SideTopic, side_topics};

use super::consumers::Card;
use super::layout::Layout;
use super::partitions::Row;
use super::{Flow, axis};
use crate::drawing::{CaptionStyle, LogPicture, Sheet};
use crate::rates::record_flow;
use partitura_draw::{Course, Ink, PathData, Point, RecordLook, path_along, symbols};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{Micros, RecordId};
use partitura_engine::log::Log;
use partitura_run::derived::projections::system::Party;
use partitura_run::time::legs::Stop;
use row::SideRow;

const TURN_RADIUS: f64 = 10.0;
const LINE_WIDTH: f64 = 2.0;

/// Where the failed records of a row come from.
struct Origin<'c> {
    /// The points at which they leave their consumers. Each way ends at the same x.
    exits: Vec<Vec<Point>>,
    /// The consumer of each way, unless they are those of a retry topic.
    cards: Vec<&'c Card>,
    /// Whether they pass the retry topics by, because the application does not retry a poison pill.
    skips_retries: bool,
}

/// Draws the rows of the retry topics and the DLQ (`topics`), and the lines on which failed records reach them. Returns
/// the routes of a redrive. `service` is where the consumers call for each record, if that is drawn.
pub(super) fn draw(
    sheet: &mut Sheet,
    flow: &Flow,
    layout: &Layout,
    topics: &[SideTopic],
    rows: &[Row],
    cards: &[Card],
    service: Option<Point>,
) -> Redrives {
    let side_rows = row::lay_out(sheet, flow, layout, topics);
    let redrives = Redrives::draw(sheet, flow, layout, rows, &side_rows);

    let mut active_cards = Vec::from_iter(cards.iter().filter(|card| card.is_of_shown_group()));
    // Lines start only at consumers that work. In a rebalance all are idle, and all keep theirs, to avoid flicker.
    if !active_cards.iter().all(|card| card.is_idle()) {
        active_cards.retain(|card| !card.is_idle());
    }
    let exits_to_rail = || {
        let exit = |card: &&Card| vec![card.exit(), Point::new(layout.rail_x, card.exit().y)];
        Vec::from_iter(active_cards.iter().map(exit))
    };
    // A single card has its exit at the bottom. Several join the rail, a vertical line on their right.
    let exits = match active_cards[..] {
        [only] if cards.len() == 1 => vec![vec![Point::new(only.rect.centre().x, only.rect.bottom())]],
        _ => exits_to_rail(),
    };
    // If the retry topics are hidden, no line leads from the consumers to the DLQ. It would suggest that records fail
    // straight into it.
    let hides_retries = side_rows.len() < sheet.focus.group().side_roles().len();
    let mut origin = Origin {
        exits: if hides_retries { Vec::new() } else { exits },
        cards: active_cards.clone(),
        skips_retries: false,
    };

    // The failures of each row go on to the row below it.
    for row in &side_rows {
        // Poison pills are not retried, so they come straight from the consumers.
        if row.topic.role == ConsumerRole::DeadLetter && has_only_poison_pills(sheet, &side_rows) {
            origin = Origin {
                exits: match active_cards[..] {
                    // A single card's way goes down between the strips and the cards, and so passes no other card.
                    [only] if cards.len() == 1 => {
                        let below = Point::new(only.rect.centre().x, side_rows[0].bounds.ribbon_y(0.0));
                        let x = 0.75 * layout.strips.right() + 0.25 * layout.cards.x;
                        vec![vec![
                            Point::new(below.x, only.rect.bottom()),
                            below,
                            Point::new(x, below.y),
                        ]]
                    }
                    _ => exits_to_rail(),
                },
                cards: active_cards.clone(),
                skips_retries: true,
            };
        }
        let entrance = draw_failures(sheet, row, &origin);
        draw_log(sheet, flow, row);
        follow(sheet, row, &origin, &entrance, &redrives);
        if let Some((side, line)) = row.topic.shown.zip(row.line.as_ref()) {
            sheet.follow_to_consumer(side.id, &row.strip, line, service);
        }
        // The consumer of a retry topic calls the same service.
        if let Some(service) = service.filter(|_| row.topic.delay_us.is_some()) {
            let call = Course::Horizontal(Point::new(row.card.right(), row.card.centre().y), service);
            sheet.layer(
                format!("{}-call", row.topic.id()),
                vec![Ink::Edge.stroke(1.5).path(call.path())],
            );
        }
        row.draw_labels_and_card(sheet, layout);
        origin = Origin {
            exits: vec![vec![Point::new(row.card.centre().x, row.card.bottom())]],
            cards: Vec::new(),
            skips_retries: false,
        };
    }
    redrives
}

/// Whether all dead letters come straight from the topic: poison pills are not retried, and no last retry has failed.
fn has_only_poison_pills(sheet: &Sheet, rows: &[SideRow]) -> bool {
    let Some(last_retry) = rows.iter().rfind(|row| row.topic.delay_us.is_some()) else {
        return false;
    };
    let SideTopic {
        entered, done, waiting, ..
    } = *last_retry.topic;
    !sheet.focus.group().application.retries_poison && entered <= done + waiting
}

/// Draws the line on which failed records come from the consumers above to the end of the row's strip. Returns its last
/// part, which all of them share.
fn draw_failures(sheet: &mut Sheet, row: &SideRow, origin: &Origin) -> Vec<Point> {
    // All exits end on the rail, the vertical line that leads down to the row.
    let Some(&rail) = origin.exits.last().and_then(|exit| exit.last()) else {
        return Vec::new();
    };
    let slot = row.next_slot();
    let y = row.bounds.ribbon_y(0.0);
    let entrance = vec![
        Point::new(rail.x, y),
        Point::new(slot.centre().x, y),
        Point::new(slot.centre().x, slot.y),
    ];

    // Until a record has come to the topic, and once the DLQ is redriven, the line is thin, grey and dashed.
    let is_used = row.topic.entered > 0 && (row.topic.delay_us.is_some() || row.topic.waiting > 0);
    let ink = if !is_used {
        Ink::Edge
    } else if row.topic.role == ConsumerRole::DeadLetter {
        Ink::Bad
    } else {
        Ink::Warn
    };
    let width = if is_used { LINE_WIDTH } else { 1.2 };
    let mut shapes = Vec::new();
    for (index, exit) in origin.exits.iter().enumerate() {
        // The first consumer draws the whole line. The others only join it.
        let join = exit
            .last()
            .map(|last| Point::new(rail.x, y.min(last.y + 2.0 * TURN_RADIUS)));
        let onward = if index == 0 {
            entrance.clone()
        } else {
            Vec::from_iter(join)
        };
        let courses = Course::through(&[&exit[..], &onward].concat(), TURN_RADIUS);
        let paint = ink
            .stroke(width)
            .dashed_if(!is_used)
            .faded(if is_used { 0.5 } else { 1.0 });
        shapes.push(paint.path(path_along(&courses)));
    }
    if let Some(side) = row.topic.shown {
        let courses = Course::through(&entrance, TURN_RADIUS);
        // Dots show the failed records. Those of a redrive have a line of their own.
        let is_redrive = false;
        sheet.stream(row.topic.id(), &courses, 0.0, forwarded(side.log, is_redrive));
    }

    let mut arrow = PathData::default();
    sheet.add_arrowhead(&mut arrow, slot);
    sheet.front.push(ink.fill().path(arrow));
    sheet.layer(format!("{}-failures", row.topic.id()), shapes);

    let text = match row.topic.role {
        ConsumerRole::Retry(tier) => format!("attempt {tier} failed"),
        _ if origin.skips_retries => "not retried".to_owned(),
        _ => "last attempt failed".to_owned(),
    };
    let label = sheet
        .text(slot.centre().x.midpoint(rail.x), y, ink, text)
        .strong()
        .middle();
    let fits = label.width() + 2.0 * TURN_RADIUS <= rail.x - slot.centre().x && row.bounds.margin() >= sheet.font;
    if is_used && fits {
        sheet.caption(CaptionStyle::Patched, [label]);
    }
    entrance
}

/// Returns the last records that consumers have written to `log`, each with the time at which it was sent, the newest
/// first: those of a redrive, or the others.
fn forwarded(log: &Log, is_redrive: bool) -> impl Iterator<Item = (Micros, RecordId)> {
    const SEARCHED_BATCHES: usize = 200;
    log.entries_backwards().take(SEARCHED_BATCHES).filter_map(move |entry| {
        let headers = entry.batch.headers().first()?;
        let record = entry.batch.records().first()?;
        // A redrive resets the count of attempts. If the record fails again, it is an ordinary retry.
        let was_redriven = headers.attempt == 0 && headers.redrives > 0;
        (was_redriven == is_redrive).then(|| (entry.batch.sent_us(0), record.id()))
    })
}

/// Draws the followed records that come to the row's strip.
fn follow(sheet: &mut Sheet, row: &SideRow, origin: &Origin, entrance: &[Point], redrives: &Redrives) {
    for leg in sheet.legs().into_iter().filter(|leg| leg.role == row.topic.role) {
        // Only legs that end in this log. `from` is the partition that the record was read from, if known.
        let Stop::Forwarded(from) = leg.stop else { continue };
        // A redriven record follows the line of the redrive. Any other leaves the consumer of its partition, or that of
        // the row above.
        let mut route = redrives.route(leg.partition.index);
        if route.is_empty() || sheet.focus.group().application.redrives_to() != leg.role {
            let owner = origin
                .cards
                .iter()
                .position(|card| from.is_some_and(|index| card.reads(index)));
            let exit = origin.exits.get(owner.unwrap_or(0));
            route = exit.into_iter().flatten().chain(entrance).copied().collect();
        }
        let shows_key = true;
        sheet.follow(leg, route, row.strip.next_cell(), row.topic.instance(), shows_key);
    }
}

/// Draws the row's strip with its backlog, and the line to its reader.
fn draw_log(sheet: &mut Sheet, flow: &Flow, row: &SideRow) {
    let topic = row.topic;
    let id = topic.id();
    // Without a partition to show, the strip is drawn empty.
    let Some(side) = topic.shown else {
        return sheet.layer(id, symbols::open_lane(row.strip.rect, row.next_slot(), None));
    };

    let logs = sheet.focus.retry_logs();
    let is_alarming = topic.role == ConsumerRole::DeadLetter && topic.waiting > 0;
    sheet.log(&LogPicture {
        instance: topic.instance(),
        symptom: is_alarming.then_some(Ink::Bad),
        shows_keys: flow.names_keys,
        look: &|record| RecordLook::read_if(!logs.waits(side.id, record.offset)),
        // The newest dead letter keeps a cell of full size, so that it can be clicked.
        shows_last: topic.role == ConsumerRole::DeadLetter,
        ..LogPicture::new(&id, side.log, &row.strip)
    });

    let symptom = is_alarming.then_some(Ink::Bad);
    if row.strip.squares.is_some() {
        let number = axis::lag_number(sheet, &row.strip, row.bounds.strip, side.waiting, symptom);
        sheet.layer(format!("{id}-lag"), vec![number]);
    } else {
        sheet.count_backlog(&id, &row.strip, side.next, side.waiting, symptom.unwrap_or(Ink::Text));
    }
    if let Some(line) = &row.line {
        sheet.layer(
            format!("{id}-line"),
            vec![line.live(LINE_WIDTH), line.cursor(Ink::Text)],
        );
        if let Some(read) = record_flow(sheet.run, Party::Group(sheet.focus.group), side.id) {
            // The records that were just read travel along the line. The strip has only one reader, number 0.
            sheet.copies(line, LINE_WIDTH, read, topic.instance(), 0);
        }
    }
}
