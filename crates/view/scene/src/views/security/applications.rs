//! The card of an application, with its last exception above it, and what has become of its records below it.

use super::layout::{ApplicationRow, SecurityLayout};
use super::model::{Application, ApplicationRole};
use crate::drawing::{CaptionStyle, Click, ConsumerLook, ProducerCard, Sheet};
use crate::process::ProcessStatus;
use crate::target::Target;
use partitura_draw::symbols::striped_records;
use partitura_draw::{Ink, Rect, Shape};
use partitura_engine::base::NodeId;
use partitura_format::{capitalised, grouped};
use partitura_lesson::Detail;
use partitura_run::derived::symptom::Severity;

/// The width of a record in a bar, in pixels.
const RECORD_WIDTH: f64 = 6.0;

/// Draws an application's card with its user's name. Below it are the counts of its records, as far as they fit into
/// its row, and above it its latest exception.
pub(super) fn draw(sheet: &mut Sheet, application: &Application, row: &ApplicationRow, layout: &SecurityLayout) {
    let rect = row.card;
    let has_failed = application.exception.is_some();
    let mut shapes = if application.writes() {
        ProducerCard::filling(rect, &application.user, sheet.font).shapes(has_failed.then_some(Ink::Bad))
    } else {
        let is_waiting = !application.is_at_work && !application.nodes.is_empty();
        let look = ConsumerLook {
            status: if is_waiting {
                ProcessStatus::Stalled
            } else {
                ProcessStatus::Running
            },
            severity: has_failed.then_some(Severity::Fault),
            ..ConsumerLook::several(application.user.clone())
        };
        let mut card = sheet.consumer_card(&look);
        // The card shows the state only by its look, without a text.
        card.notes.clear();
        card.shapes(rect)
    };

    let mut description = application.sentence();
    let mut y = rect.bottom() + 0.6 * layout.line;
    let bottom = row.lanes.last().map_or(y, |lane| lane.resource.bottom());
    if application.is_leader {
        description += " It is the group leader.";
        shapes.push(Shape::Text(sheet.text(rect.x, y, Ink::Text, "group leader")));
        y += layout.line;
    }
    for (count, label, ink) in counts(sheet, application).into_iter().filter(|(count, ..)| *count > 0) {
        let text = format!("{} {label}", grouped(count));
        description += &format!(" {}.", capitalised(&text));
        if y + 0.5 * layout.line <= bottom {
            shapes.push(Shape::Text(sheet.text(rect.x, y, ink, text).strong().fit_parts(rect.w)));
        }
        let bar = Rect::new(
            rect.x,
            y + 0.45 * layout.line,
            (RECORD_WIDTH * count as f64).min(rect.w),
            0.4 * layout.line,
        );
        // Only the counts that point to a problem get a bar. The soft one is that of the records read normally.
        if ink != Ink::Soft && bar.bottom() <= bottom {
            shapes.extend(striped_records(bar, count, ink));
        }
        y += 1.5 * layout.line;
    }
    sheet.layer(&application.name, shapes);
    draw_exception(sheet, application, row, layout);
    sheet.keep_clear(rect);
    // The card stands for a particular consumer only if the application has no other.
    if let [NodeId::Consumer(number)] = application.nodes[..] {
        sheet.target(Target::Consumer(number), rect);
    }
    sheet.part(&application.name, rect, description, Click::NOTHING);
}

/// Returns two counts of the application's records, each with what it counts and its colour.
fn counts(sheet: &Sheet, application: &Application) -> Vec<(u64, &'static str, Ink)> {
    match &application.work {
        ApplicationRole::Writes(topic) => {
            // Buffered records count as waiting only while the application cannot work. Otherwise they soon leave.
            let stuck = if application.is_at_work {
                &[][..]
            } else {
                &application.nodes
            };
            let waiting = stuck
                .iter()
                .filter_map(|node| Some(topic.producer(node.number())?.waiting()));
            vec![
                (topic.writes().failed, "failed", Ink::Bad),
                (waiting.sum(), "waiting", Ink::Warn),
            ]
        }
        ApplicationRole::Reads(topics) => {
            let shows_again = sheet.style.details.has(Detail::Effects);
            let again = if shows_again {
                topics.iter().map(|read| read.again).sum()
            } else {
                0
            };
            vec![
                (topics.iter().map(|read| read.once).sum(), "read", Ink::Soft),
                (again, "twice", Ink::Warn),
            ]
        }
        ApplicationRole::Other => Vec::new(),
    }
}

/// Draws the application's latest exception above its row. A click shows the cause.
fn draw_exception(sheet: &mut Sheet, application: &Application, row: &ApplicationRow, layout: &SecurityLayout) {
    let (Some((event, text)), Some(lane)) = (application.exception, row.lanes.first()) else {
        return;
    };
    let y = lane.resource.y - 0.5 * layout.line + 1.0;
    // The text is the name of the exception, which a colon and details may follow.
    let exception_name = text.split(':').next().unwrap_or(text);
    let name = sheet.text(row.card.x + 2.0, y, Ink::Bad, exception_name).strong();
    let width = lane.resource.right() - row.card.x - 4.0;
    // Draw the whole text if it fits, and else only the name. A name without details is bold.
    let label = name.clone().text(text).strong_if(!text.contains(':')).or(name, width);
    let frame = label.bounds().inset(-2.0);
    sheet.say(format!("They get {text}."));
    let id = format!("exception-{}", application.name);
    sheet.hotspot(id, frame, format!("{text}. Why?"), Click::on(Target::Cause(event)));
    sheet.caption(CaptionStyle::On(Ink::Paper, None), [label]);
}
