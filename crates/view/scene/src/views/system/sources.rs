//! The card of a topic's producers.

use super::card::{Card, Heading};
use super::topics::click;
use crate::drawing::{ProducerCard, Sheet};
use crate::rates::rate_text;
use crate::real_clients::{and_more, client_name};
use crate::symptom_marks::{SymptomMark, severity_ink};
use crate::target::Target;
use partitura_draw::symbols::striped;
use partitura_draw::{Ink, PathData, Point, Rect, Shape, around, symbols};
use partitura_engine::command::Region;
use partitura_engine::sim::Focus;
use partitura_format::{bytes_down, counted, grouped};
use partitura_lesson::Detail;

/// The maximum number of characters of a `client.id` in a tooltip. The card shortens it further to its own width.
const LONGEST_ID: usize = 100;
pub(super) const SHORT_TITLE: &str = "producer";

/// Whether the step is about the size of the records.
pub(super) fn shows_size(sheet: &Sheet) -> bool {
    let details = sheet.style.details.chosen();
    details.is_some_and(|details| details.has(Detail::Bytes))
}

/// Returns the title for a topic's real producers, such as `shop and 2 more`, or `None` if it has none. Producers that
/// write on behalf of a group belong to that group's card.
pub(super) fn real_names(topic: Focus) -> Option<String> {
    let mut all = topic.real_producers_for(None);
    let first = client_name(&topic, all.next()?, LONGEST_ID);
    Some(and_more(first, all.count() + usize::from(topic.topic().producers)))
}

/// Draws the card of a topic's producers. It shows their name, or the size of a record, or else only their number.
pub(super) fn draw(card: &mut Card) {
    let topic = card.focus;
    let symptoms = card.symptoms(card.focus);
    let setup = topic.topic();
    let writes = topic.writes();
    // The records that wait in the producers because their writes fail or are late.
    let stuck: u64 = if symptoms.is_empty() {
        0
    } else {
        (0..topic.partition_count())
            .map(|index| symptoms.waiting_for(index))
            .sum()
    };
    let mark = symptoms.of_producers().map(|symptom| SymptomMark {
        sentence: symptoms.summed_up(symptom),
        ..symptom.into()
    });

    // Real producers are actual Kafka clients, whose rate can only be measured. Those that write for a group belong to
    // its card, so only those of no group count here.
    let real_title = real_names(topic);
    let producers = usize::from(setup.producers) + topic.real_producers_for(None).count();
    let shows_size = shows_size(card.sheet);
    let rate = if real_title.is_some() {
        topic.measured_rate()
    } else {
        topic.rate()
    };
    let note = if shows_size {
        bytes_down(setup.workload.value_bytes.into())
    } else if rate == 0 {
        "no traffic".to_owned()
    } else {
        rate_text(rate.into())
    };
    let mut facts = vec![format!("{} acknowledged", grouped(writes.acknowledged))];
    if writes.too_large > 0 && card.may_reveal_outcome() {
        facts.push(format!("{} too large", grouped(writes.too_large)));
    }
    let count = counted(producers as u64, "producer");
    let name = real_title.as_deref().unwrap_or(&setup.producer.client_id);
    // A lesson shows the number of producers, and the design board shows their name.
    let is_named = !name.is_empty() && !card.sheet.style.is_simplified;
    if is_named {
        facts.push(count.clone());
    }
    let heading = Heading {
        mark,
        facts,
        ..Heading::new(if is_named { name.to_owned() } else { count }, note, click(card))
    };

    // The gate is a picture of `max.request.size`: an opening that a record has to fit through.
    let has_gate = shows_size || writes.too_large > 0;
    if is_named || has_gate {
        let mut bounds = card.body;
        // The stuck records take the lower half of the body.
        if stuck > 0 {
            bounds.h /= 2.0;
            let below = Rect {
                y: bounds.bottom(),
                ..bounds
            };
            card.shapes.extend(pile(below, stuck, &heading));
        }
        if has_gate {
            record_and_gate(card, bounds);
        } else {
            card.shapes.extend(symbols::producers(bounds, producers));
        }
        card.frame(Heading {
            short_title: (!is_named).then_some(SHORT_TITLE),
            ..heading
        });
    } else {
        plain_card(card, producers, stuck, heading);
    }
    // A lesson that points at the producers means those of the shown topic, in the first region.
    if card.node.region == Region::East && topic.topic == card.sheet.focus.topic {
        card.sheet.target(Target::Producers, card.ports.rect);
    }
}

/// Draws the producers' card that the other views use, in the middle of the node's bounds. The `stuck` records, which
/// wait in the producers, are a bar below it.
fn plain_card(card: &mut Card, producers: usize, stuck: u64, heading: Heading) {
    const HEIGHT_EMS: f64 = 4.8;
    // Shrink the font until the card is 8.5 em wide, but keep it readable.
    let font = card.sheet.min_font.max(card.sheet.font.min(card.ports.rect.w / 8.5));
    let node = card.ports.rect;
    let rect = around(node.centre(), node.w, node.h.min(HEIGHT_EMS * font));
    card.ports.rect = rect;

    let name = if producers == 1 { "producer" } else { "producers" };
    let mut producer_card = ProducerCard::filling(rect, name, font);
    // The label of a symptom replaces the note.
    producer_card.note = Some(heading.mark.as_ref().map_or(&heading.note, |mark| &mark.label).clone());
    let symptom = heading.mark.as_ref().map(|mark| severity_ink(mark.severity));
    card.shapes.extend(producer_card.shapes(symptom));
    if stuck > 0 {
        let below = Rect::new(rect.x, rect.bottom() + 2.0, rect.w, 0.6 * font);
        card.shapes.extend(pile(below, stuck, &heading));
    }
    card.describe(heading);
}

/// Draws the records that are stuck in the producers. They fill half of `bounds` at 200, and never overflow it.
fn pile(bounds: Rect, stuck: u64, heading: &Heading) -> Vec<Shape> {
    let length = bounds.w * stuck as f64 / (stuck as f64 + 200.0);
    let ink = heading
        .mark
        .as_ref()
        .map_or(Ink::Warn, |mark| severity_ink(mark.severity));
    striped(Rect::new(bounds.right() - length, bounds.y, length, bounds.h), ink)
}

/// Draws a record in front of an opening for `max.request.size`, both with areas in proportion to their bytes.
fn record_and_gate(card: &mut Card, bounds: Rect) {
    let setup = card.focus.topic();
    let y = bounds.centre().y;
    let bytes = f64::from(setup.workload.value_bytes);
    let limit = f64::from(setup.producer.max_request_size);
    let max_side = bounds.h.min(bounds.w - 12.0);
    // The full side stands for 20 times the limit, or for the record if that is larger.
    let opening = max_side * (limit / bytes.max(20.0 * limit)).sqrt();
    let record_side = (opening * (bytes / limit).sqrt()).max(4.0);
    let x = bounds.right() - 3.0;

    // The wall is at the right edge, with the opening in its middle.
    let mut wall = PathData::lines(&[(x, bounds.y), (x, y - opening / 2.0 - 3.0)]);
    wall.add_lines(&[(x, y + opening / 2.0 + 3.0), (x, bounds.bottom())]);
    card.shapes.push(Ink::Text.stroke(5.0).path(wall));

    let is_refused = card.focus.writes().too_large > 0 && card.may_reveal_outcome();
    let record = around(Point::new(x - 6.0 - record_side / 2.0, y), record_side, record_side);
    card.shapes.push(Ink::Edge.fill().record(record));
    // The symbol of the producer goes left of the record, if there is space.
    let free_width = record.x - bounds.x;
    if free_width >= 16.0 {
        let radius = (0.4 * free_width).min(0.3 * bounds.h).min(20.0);
        card.shapes.extend(symbols::producer(
            Point::new(bounds.x + free_width / 2.0, y),
            radius,
            Ink::Soft,
        ));
    }
    if is_refused {
        card.shapes.extend(symbols::cross_symbol(
            Point::new(x - 4.0, y),
            (0.12 * record_side).clamp(7.0, 14.0),
            Ink::Bad,
        ));
    }
}
