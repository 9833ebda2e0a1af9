//! Draws the logs one below the other, with their writers on the right.

mod cards;
mod head;
mod latest;
mod layout;
mod legend;
mod lifetimes;
mod readers;
mod records;
mod segments;
mod store;
mod transactions;
mod watermarks;

pub(in crate::views) use legend::legend;

use super::scene::LogScene;
use super::writers::writers;
use crate::drawing::Sheet;
use partitura_draw::Rect;

/// Builds the scene of the view *Log*, without what the lesson's step hides. Draws each log, and the transactional
/// producers and applications that write to them.
pub(in crate::views) fn draw(sheet: &mut Sheet) {
    let shown = sheet.shown;
    let run = sheet.run;
    let mut scene = LogScene::from_world(
        sheet.focus,
        &shown.palette,
        &shown.pointed,
        &shown.symptoms,
        sheet.request.choices.replica,
    )
    .with_details(sheet.style.details)
    .with_intended(shown.intended)
    .with_symptoms(sheet.focus, &|other| shown.marked_symptoms_of(run, other));
    if sheet.style.hides_results {
        scene = scene.without_answers();
    }
    if sheet.style.hides_losses {
        scene = scene.without_losses();
    }
    if scene.topics.iter().all(|topic| topic.replicas.is_empty()) {
        return sheet.nothing_to_show("The topic does not exist.");
    }

    // The cards of the writers, if there are any, take a column right of the logs.
    let writers = writers(sheet.focus);
    let (width, height) = sheet.size;
    let margin = (0.02 * width).clamp(6.0, 20.0);
    let (cards_width, gutter) = if writers.is_empty() {
        (0.0, 0.0)
    } else {
        ((0.17 * width).clamp(88.0, 180.0), (0.05 * width).max(14.0))
    };
    let bounds = Rect::new(margin, 2.0, width - 2.0 * margin - cards_width - gutter, height - 4.0);
    let logs = layout::lay_out(sheet, &scene, bounds);

    for log in &logs {
        head::draw(sheet, log);
        segments::draw(sheet, log, scene.has_segments);
        lifetimes::draw(sheet, log);
        transactions::draw(sheet, log);
        records::draw(sheet, log);
        watermarks::draw(sheet, log);
        readers::draw(sheet, log);
        latest::draw(sheet, log);
    }
    cards::draw(
        sheet,
        &writers,
        &logs,
        Rect::new(bounds.right() + gutter, bounds.y, cards_width, bounds.h),
    );
}
