//! The line above a log: its name, its broker, its symptom, and as many metrics as fit.

use super::layout::PlacedLog;
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use crate::views::log::scene::TopicLogs;
use partitura_draw::symbols::{self, Badge, CrownState};
use partitura_draw::{Ink, Label, Point, Rect, text_at};
use partitura_format::counted;
use partitura_lesson::Detail;

/// Draws the header of `log`. The name comes from the left, the badges from the right, and the notes fill the rest.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    let topic = log.topic;
    let replica = log.replica;
    let (partition, broker) = log.replica.id;
    let font = sheet.font;
    // The name begins right of the producers' card, if the header has one.
    let (x, y) = match log.producer_card(sheet) {
        Some(card) => (card.rect.right() + 0.6 * font, card.rect.centre().y),
        None => (log.head.x, log.head.y + log.line / 2.0),
    };
    let mut shapes = Vec::new();
    let first_replica = topic.replicas.iter().find(|replica| replica.store.is_none());
    let is_first = first_replica.is_some_and(|first| first.id == replica.id);
    let policy = log.policy.map(|rect| Ink::Soft.text(policy_label(topic, rect, font)));
    // The remote store is drawn as a log, too, but has a header of its own.
    if let Some(store) = &replica.store {
        sheet.layer(format!("policy-{}", log.id), policy.into_iter().collect());
        return super::store::draw_head(sheet, log, store.symptom.as_deref());
    }
    shapes.extend(policy);

    // In a lesson step's close-up, the header leaves out the crown, the symptom and the broker.
    let is_close_up = sheet
        .style
        .details
        .chosen()
        .is_some_and(|details| details.has(Detail::CloseUp));
    let is_only_log = topic.replicas.len() + topic.hidden == 1;
    let name = if is_close_up && is_only_log {
        topic.name.clone()
    } else {
        format!("{} P{}", topic.name, partition.index)
    };
    let name = text_at(x, y, font + 2.0, name)
        .strong()
        .fit(0.6 * (log.head.right() - x));
    // `left` and `right` enclose the space that is still free.
    let mut left = name.bounds().right() + 4.0;
    let mut right = log.head.right();
    shapes.push(Ink::Text.text(name));
    if replica.is_leader && !is_close_up {
        shapes.push(symbols::crown(
            Point::new(left + 0.6 * font, y),
            1.15 * font,
            CrownState::Active,
        ));
        left += 1.5 * font;
    }

    // The button *Files* appears only if no lesson step restricts the details.
    if sheet.style.details.is_unrestricted() {
        let files = Badge {
            is_filled: sheet.request.choices.replica == Some(replica.id),
            ..Badge::new("Files", Ink::Soft)
        };
        right -= files.width() + 6.0;
        let button_left = Point::new(right + 6.0, y);
        sheet.drawing.hints.extend(files.shapes(button_left));
        let description = "Lists the files of this log, or closes the list.".to_owned();
        let click = Click::on(Target::Files(partition, broker));
        sheet.hotspot(
            format!("files-{}", log.id),
            files.frame(button_left),
            description,
            click,
        );
    }

    // A partition's symptom goes on the replica that consumers read, and the topic's on its first log.
    let topic_mark = if is_first { topic.marks.title.as_ref() } else { None };
    let partition_mark = if replica.is_read {
        topic.marks.partitions.get(&partition.index)
    } else {
        None
    };
    let symptom = partition_mark.or(topic_mark);
    if !is_close_up && let Some(mark) = symptom {
        let badge = mark.badge_within(right - left, sheet.min_font);
        right -= badge.width() + 6.0;
        shapes.extend(badge.shapes(Point::new(right + 6.0, y)));
    }

    // A phone has no space for both the broker and the metrics, and the broker matters only beside another replica.
    let prefers_metrics = sheet.is_narrow() && topic.replicas.len() == 1 && !replica.metrics.is_empty();
    let location = if is_close_up || (replica.is_leader && prefers_metrics) {
        String::new()
    } else if replica.is_leader {
        replica.broker.clone()
    } else {
        format!("{} · {}", replica.broker, replica.role)
    };
    // The most urgent text gets its space first. A narrow header keeps only the end of the batch text, which has the
    // bytes per record.
    let batch = match replica.last_batch.split_once(", ") {
        Some((_, end)) if sheet.is_narrow() => end.to_owned(),
        _ => replica.last_batch.clone(),
    };
    let notes = [
        // What retention or the cleaner does next.
        (&replica.next, Ink::Warn),
        (&batch, Ink::Text),
        (&location, Ink::Soft),
        (&replica.metrics, Ink::Soft),
        (&replica.size, Ink::Soft),
    ];
    let mut free_width = right - left;
    let gap = 0.8 * font;
    let mut fitting = notes.map(|(text, ink)| {
        let label = text_at(0.0, y, font, text).ink(ink);
        let fits = !text.is_empty() && label.width() <= free_width;
        if fits {
            free_width -= label.width() + gap;
        }
        fits.then_some(label)
    });
    // The notes are ordered by urgency, but are drawn with the first two at the end of the line.
    fitting.rotate_left(2);
    for mut label in fitting.into_iter().flatten() {
        label.at.x = left;
        left += label.width() + gap;
        shapes.push(label.ink.text(label));
    }

    // Below the last log, say how many partitions are not drawn: in full if that fits, and else only their number.
    if topic.hidden > 0 && topic.replicas.last().is_some_and(|last| last.id == replica.id) {
        let below = log.readers.last().unwrap_or(&log.foot).bottom() + log.line / 2.0 + 2.0;
        let more = counted(topic.hidden as u64, "more partition");
        let whole = text_at(
            log.head.x,
            below,
            font,
            format!("{more}. Open one from its lane in Flow, or from its cell in Brokers."),
        );
        shapes.push(Ink::Soft.text(whole.clone().or(whole.text(more), log.head.w)));
    }
    sheet.layer(format!("head-{}", log.id), shapes);

    // The description has all facts, including those that did not fit.
    let facts = [&replica.role, &replica.metrics, &replica.size, &replica.last_batch]
        .into_iter()
        .filter(|fact| !fact.is_empty());
    let facts = Vec::from_iter(facts.map(String::as_str)).join(" · ");
    let mut description = format!(
        "{} P{} on {}: {facts}. {}",
        topic.name, partition.index, replica.broker, replica.next
    );
    description.extend(symptom.map(|mark| format!(" {}: {}.", mark.label, mark.sentence)));
    if is_first && !topic.policy.is_empty() {
        sheet.say(format!("Topic {}. {}", topic.name, topic.policy));
    }
    sheet.say(description.trim_end());

    let click = if topic.is_shown {
        Click::on(Target::Replica(partition.index, broker))
    } else {
        Click::NOTHING
    };
    sheet.hotspot(
        format!("log-{}", log.id),
        Rect {
            x,
            w: right - x,
            ..log.head
        },
        description.trim_end().to_owned(),
        click,
    );
    if topic.is_shown {
        // Let a lesson step highlight the log.
        sheet.target(Target::Replica(partition.index, broker), log.lane);
        if replica.is_read {
            sheet.target(Target::Partition(partition.index), log.lane);
        }
    }
}

/// Returns the longest description of a topic's retention that fits into `rect`.
fn policy_label(topic: &TopicLogs, rect: Rect, font: f64) -> Label {
    let label = |text: &str| text_at(rect.x, rect.centre().y, font, text);
    let without_subject = label(&topic.policy.replace("A segment is deleted", "Deleted"));
    let shorter = match &topic.short_policy {
        Some(shortest) => without_subject.or(label(shortest), rect.w),
        None => without_subject,
    };
    label(&topic.policy).or(shorter, rect.w)
}
