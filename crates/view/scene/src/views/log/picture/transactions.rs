//! A bracket above each transaction or batch.

use super::layout::PlacedLog;
use crate::drawing::{CaptionStyle, Sheet};
use crate::views::log::brackets::{Bracket, BracketOutcome};
use partitura_draw::{Ink, PathData, Point, Rect, text_at};
use partitura_lesson::IntendedSymptom;

pub(super) fn outcome_ink(sheet: &Sheet, outcome: BracketOutcome) -> Ink {
    match outcome {
        BracketOutcome::Open | BracketOutcome::Decided => Ink::Warn,
        BracketOutcome::Committed => Ink::Ok,
        BracketOutcome::Aborted => sheet.shown.ink_of(IntendedSymptom::Aborted),
    }
}

/// The bracket around a transaction's records. For an open transaction it has no right end.
fn bracket(rect: Rect, is_open: bool) -> PathData {
    let inset = (0.04 * rect.w).min(3.0);
    let left = rect.x + inset;
    let right = rect.right() - inset;
    let top = rect.y + 1.0;
    let corners = [
        (left, rect.bottom() - 1.0),
        (left, top),
        (right, top),
        (right, rect.bottom() - 1.0),
    ];
    let corner_count = if is_open { 3 } else { 4 };
    let radius = 3.0;
    PathData::rounded(&corners.map(|(x, y)| Point::new(x, y))[..corner_count], radius)
}

/// Draws a bracket with its outcome above each transaction. Without transactions, a log with many records gets one
/// above each batch.
pub(super) fn draw(sheet: &mut Sheet, log: &PlacedLog) {
    let replica = log.replica;
    let row = log.brackets;
    let mut shapes = Vec::new();
    // Brackets that overlap are stacked in levels, which share the height of the row.
    let levels = replica
        .brackets
        .iter()
        .map(|bracket| bracket.level + 1)
        .max()
        .unwrap_or(1) as f64;
    // The layout gives the row no height if it has nothing to show.
    let transactions: &[Bracket] = if row.h > 0.0 { &replica.brackets } else { &[] };
    for transaction in transactions {
        let h = row.h / levels;
        let level = Rect {
            y: row.bottom() - h * (transaction.level + 1) as f64,
            h,
            ..row
        };
        let rect = log.span(transaction.columns.clone(), level);
        let ink = outcome_ink(sheet, transaction.outcome);
        let is_open = matches!(transaction.outcome, BracketOutcome::Open | BracketOutcome::Decided);
        shapes.push(ink.stroke(2.0).path(bracket(rect, is_open)));
        let label = text_at(
            rect.x + 6.0,
            rect.centre().y + 1.0,
            sheet.font,
            transaction.outcome.label(),
        );
        // No bracket follows an open one in its row, so the label can use the rest of the row.
        let max_width = if is_open { row.right() } else { rect.right() } - rect.x - 8.0;
        if label.width() <= max_width {
            sheet.caption(CaptionStyle::On(Ink::Paper, None), [label.ink(ink)]);
        }
        // The labels of a lesson step must not cover the top line of the bracket.
        sheet.keep_clear(Rect { h: 3.0, ..rect });
    }
    // Only a log with many records has a description of its last batch.
    if !replica.last_batch.is_empty() && !log.topic.has_transactions {
        let is_open = false;
        let batch_bracket = |columns| Ink::Soft.stroke(1.0).path(bracket(log.span(columns, row), is_open));
        shapes.extend(replica.strip.batches().into_iter().map(batch_bracket));
    }
    sheet.layer(format!("brackets-{}", log.id), shapes);
}
