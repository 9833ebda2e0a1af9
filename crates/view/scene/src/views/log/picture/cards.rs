//! The writers, right of the logs. A wire leads to each log that one writes to. It is amber while a transaction is open there.

use super::layout::PlacedLog;
use crate::drawing::{Click, Sheet, turn_into};
use crate::real_clients::SHORT_NAME;
use crate::target::Target;
use crate::views::log::writers::LogWriter;
use partitura_draw::symbols::{self, ConsumerSymbol};
use partitura_draw::{Course, Ink, Point, Rect, Shape, around, path_along, text_at};
use partitura_engine::base::NodeId;
use partitura_engine::log::TransactionState;
use partitura_format::{grouped, shortened_among, time_up};
use partitura_lesson::IntendedSymptom;

// The distance between the centres of two cards.
const MIN_PITCH: f64 = 64.0;
const MAX_PITCH: f64 = 190.0;

/// Draws a card for each writer in the column `bounds`, with an arrow to each of the `logs` that it writes to. A writer
/// is a transactional producer, or an application that writes its results to a topic.
pub(super) fn draw(sheet: &mut Sheet, writers: &[LogWriter], logs: &[PlacedLog], bounds: Rect) {
    let count = writers.len() as f64;
    let names = Vec::from_iter(writers.iter().map(|writer| writer.name.as_str()));
    let pitch = (bounds.h / count.max(1.0)).clamp(MIN_PITCH, MAX_PITCH);
    sheet.grow_to(pitch * count);

    // The cards are centred on the logs that they write to, as far as the picture allows.
    let is_written = |log: &&PlacedLog| writers.iter().any(|writer| writer.topics.contains(&log.topic.name));
    let written = logs
        .iter()
        .filter(is_written)
        .map(|log| log.lane)
        .reduce(|all, lane| all.union(&lane));
    let top = (written.unwrap_or(bounds).centre().y - pitch * count / 2.0)
        .min(bounds.bottom() - pitch * count)
        .max(0.0);

    for (writer, index) in writers.iter().zip(0..) {
        let centre = Point::new(bounds.centre().x, top + pitch * (f64::from(index) + 0.5));
        // A card leaves a gap to the next one, and is at most about square.
        let rect = around(centre, bounds.w, (pitch - 8.0).min(0.9 * bounds.w + 14.0));
        // Of the replicas of a partition, only the one that consumers read gets a wire.
        for log in logs.iter().filter(|log| log.replica.is_read) {
            draw_wire(sheet, writer, Point::new(rect.x, centre.y), log);
        }

        let id = format!("writer-{}", writer.name);
        sheet.layer(
            &id,
            card(sheet, writer, &shortened_among(&writer.name, &names, SHORT_NAME), rect),
        );
        sheet.keep_clear(rect);
        let target = writer.process.map(|(node, _)| match node {
            NodeId::Consumer(number) => Target::Consumer(number),
            _ => Target::Producers,
        });
        if let Some(target) = target {
            sheet.target(target, rect);
        }
        sheet.say(writer.description.trim_end());
        sheet.hotspot(
            id,
            rect,
            writer.description.trim_end().to_owned(),
            target.map_or(Click::NOTHING, Click::on),
        );
    }
}

/// Draws an arrow from the point `from` on a writer's card to the free slot of `log`, if the writer writes there. The
/// arrow is emphasised while the partition is in the writer's transaction.
fn draw_wire(sheet: &mut Sheet, writer: &LogWriter, from: Point, log: &PlacedLog) {
    let (partition, _) = log.replica.id;
    let is_in_transaction = writer
        .transaction
        .as_ref()
        .is_some_and(|transaction| transaction.partitions.contains(&partition));
    if !is_in_transaction && !writer.topics.contains(&log.topic.name) {
        return;
    }

    let slot = log.next_slot();
    // The wire runs to a point just above the end of the lane, and from there turns down into the centre of the slot.
    let above = Point::new(log.lane.right(), log.lane.y - 0.4 * log.line);
    let shift_from_centre = 0.0;
    let onward = turn_into(
        above,
        Rect {
            x: slot.x + shift_from_centre,
            ..slot
        },
    );
    let mut wire = path_along(&[vec![Course::Horizontal(from, above)], onward].concat());
    let tip = Point::new(slot.centre().x, slot.y);
    wire.add_arrow(Point::new(tip.x, above.y), tip, 5.0);
    let pen = if is_in_transaction {
        Ink::Warn.stroke(3.0)
    } else {
        Ink::Edge.stroke(1.2)
    };
    sheet.front.push(pen.path(wire));
}

/// Returns a writer's card: its symbol with a ring for the transaction's timeout, its `label`, and its state.
fn card(sheet: &Sheet, writer: &LogWriter, label: &str, rect: Rect) -> Vec<Shape> {
    let transaction = writer.transaction.as_ref();
    let font = sheet.font;
    let (ink, state_text) = match transaction.map(|transaction| transaction.state) {
        Some(TransactionState::Ongoing) => (Ink::Warn, "open"),
        Some(TransactionState::PrepareCommit) => (Ink::Warn, "commits"),
        Some(TransactionState::PrepareAbort) => (Ink::Warn, "aborts"),
        Some(TransactionState::CompleteCommit) => (Ink::Ok, "committed"),
        Some(TransactionState::CompleteAbort) => (sheet.shown.ink_of(IntendedSymptom::Aborted), "aborted"),
        Some(TransactionState::Empty) | None => (Ink::Soft, ""),
    };
    // The border is coloured while a transaction is unfinished.
    let mut shapes = symbols::card(rect, writer.is_gone, (ink == Ink::Warn).then_some(ink));
    let line = |lines_from_bottom: f64, text: &str| {
        text_at(
            rect.centre().x,
            rect.bottom() - (1.25 * lines_from_bottom + 0.9) * font,
            font,
            text,
        )
        .middle()
    };

    // The symbol fills the space above the two lines of text, which are about three font sizes high.
    let radius = (0.5 * (rect.h - 3.0 * font) - 4.0).min(0.22 * rect.w);
    let centre = Point::new(rect.centre().x, rect.y + 0.5 * (rect.h - 2.7 * font));
    let time_left = transaction.and_then(|transaction| transaction.left);
    match writer.process {
        Some((NodeId::Consumer(_), status)) => {
            let timeout = time_left.map(|(_, share)| share);
            let has_partitions = true;
            shapes.extend(
                ConsumerSymbol {
                    timeout,
                    ..ConsumerSymbol::new(status.consumer_status(has_partitions))
                }
                .shapes(centre, radius),
            );
        }
        _ => {
            shapes.extend(
                time_left
                    .into_iter()
                    .flat_map(|(_, share)| symbols::ring(centre, radius, share, Ink::Warn)),
            );
            // A negative radius makes the symbol point left, at the logs.
            shapes.extend(symbols::producer(centre, -0.62 * radius, Ink::Soft));
        }
    }

    let mut name = line(1.0, label);
    // A lesson does not name the id that a dead process has left behind. If it does not fit, a part of it would say
    // nothing, so it is replaced.
    if sheet.style.is_simplified && writer.process.is_none() {
        name = name.strong().or(line(1.0, "old id"), rect.w);
    }
    // The name shrinks to fit the card, down to `min_font`, because the transactional ids of real clients are long.
    let min_font = if sheet.style.is_simplified { sheet.min_font } else { 9.0 };
    let fitting_font = font * (rect.w - 3.0) / name.clone().strong().width();
    let name = name.size(fitting_font.clamp(min_font, font));
    shapes.push(Ink::Text.text(name.strong().fit(rect.w)));

    // The bottom line has the first that applies: why the process does not run, its buffered records, or the state of
    // its transaction.
    let notice = match writer.process {
        Some((_, status)) if !status.runs() => status.notice(),
        _ => None,
    };
    let state = match (notice, transaction) {
        (Some(notice), _) => line(0.0, &notice).ink(if writer.is_gone { Ink::Bad } else { Ink::Warn }),
        (None, Some(transaction)) if transaction.waiting > 0 => {
            line(0.0, &format!("holds {}", grouped(transaction.waiting))).ink(Ink::Warn)
        }
        // The time left could give away the answer to the lesson's open question.
        _ if sheet.style.hides_results => line(0.0, state_text).ink(ink),
        _ => match time_left {
            Some((left_us, _)) => line(0.0, &format!("{state_text}, {} left", time_up(left_us)))
                .or(line(0.0, state_text), rect.w)
                .ink(ink),
            None => line(0.0, state_text).ink(ink),
        },
    };
    shapes.push(Shape::Text(state.fit(rect.w)));
    shapes
}
