//! What a partition's strip says about its group: the cursors, the backlog, the committed offset, and the rates of a
//! partition that falls behind.

use super::Row;
use crate::drawing::{CaptionStyle, LABEL_MS, Sheet, StoredRecord};
use crate::rates::rate_text;
use crate::symptom_marks::severity_ink;
use crate::views::flow::consumers::Line;
use crate::views::flow::{Flow, axis};
use partitura_draw::symbols::commit_mark;
use partitura_draw::{Ink, Label, PathData, Rect, Shape};
use partitura_engine::base::Offset;
use partitura_engine::observe::PartitionView;
use partitura_format::grouped;
use partitura_lesson::{Detail, IntendedSymptom};
use partitura_run::derived::symptom::{Symptom, SymptomKind};
use std::cmp::Ordering;

/// A short backlog gets a bracket once its first record has waited this long, in wall-clock time.
const WAITED_MS: f64 = 500.0;
/// The space below a strip, in multiples of the font size, from which a bracket fits above the reader's line.
const EMS_FOR_BRACKET: f64 = 3.4;
/// The height of a row from which its backlog has a number, and the space above a strip from which its symptom is named.
const EMS_FOR_COUNT: f64 = 1.6;
const EMS_FOR_SYMPTOM: f64 = 0.8;
/// If more partitions than these lag, their backlogs say enough.
const MAX_NAMED_LAGS: usize = 3;
const LABEL_GAP: f64 = 12.0;

/// Draws the marks on a partition's log: the lag, the committed offset, repeated and missed records, the symptom, and
/// the cursors. `is_first` is for the top row, the only one that labels a committed offset that is up to date.
pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, row: &Row, lines: &[Line], is_first: bool) {
    let symptom_ink = row.read_symptom.map(|symptom| severity_ink(symptom.severity));
    let id = format!("lane-{}-marks", row.partition.index);
    let mut shapes = Vec::new();
    let has_squares = row.strip.squares.is_some();
    if has_squares {
        shapes.push(axis::lag_number(
            sheet,
            &row.strip,
            row.bounds.strip,
            row.waiting,
            symptom_ink,
        ));
    }
    // The shown group is the first of the groups.
    if let Some(cursor) = row.cursors[0] {
        let has_count = !has_squares && row.bounds.all.h >= EMS_FOR_COUNT * sheet.font;
        // `count_backlog` writes the lag on the backlog, unless that has only a few cells, whose keys a label would
        // hide. Such a backlog gets a bracket below it.
        if has_count && !sheet.count_backlog(&id, &row.strip, cursor, row.waiting, symptom_ink.unwrap_or(Ink::Text)) {
            shapes.extend(bracket(sheet, row, cursor));
        }
        shapes.extend(commits(sheet, row, cursor, is_first));
        shapes.extend(repeats(sheet, flow, row, cursor));
    }

    // Below the strip, count the records that the group has missed: skipped ones, and those deleted by retention.
    if row.skipped > 0 {
        let ink = sheet.shown.ink_of(IntendedSymptom::Skipped);
        below(
            sheet,
            row,
            row.strip.rect.x,
            ink,
            format!("{} never processed", grouped(row.skipped)),
        );
    }
    if row.expired > 0 {
        let ink = sheet.shown.ink_of(IntendedSymptom::Skipped);
        below(
            sheet,
            row,
            row.strip.rect.x,
            ink,
            format!("{} deleted unread", grouped(row.expired)),
        );
    }
    if !flow.is_close_up && row.bounds.margin() >= EMS_FOR_SYMPTOM * sheet.font {
        name_symptom(sheet, flow, row);
    }

    let is_out_of_sight = |other: &PartitionView| other.progress.next.is_some_and(|next| !row.strip.shows(next.0));
    // In reverse, so that the shown group's cursor lies on top.
    for line in lines.iter().filter(|line| line.partition == row.partition.index).rev() {
        let ink = if line.group == 0 {
            symptom_ink.unwrap_or(Ink::Text)
        } else {
            Ink::Soft
        };
        shapes.push(line.line.cursor(ink));
        // The large number is the lag of the shown group. Each other group has its own on its line.
        let partition = flow.groups[line.group].view.partitions.get(usize::from(line.partition));
        if let Some(partition) = partition.filter(|other| line.group > 0 && (has_squares || is_out_of_sight(other))) {
            let y = row.bounds.line_y(line.group, row.cursors.len());
            let text = format!("lag {}", grouped(partition.progress.waiting));
            let label = sheet.text(row.strip.rect.right(), y, Ink::Soft, text);
            sheet.caption(CaptionStyle::Patched, [label.end()]);
        }
    }
    sheet.layer(id, shapes);
}

/// Draws a bracket with a count below a backlog of a few cells, if there is space and the records do not just
/// pass through.
fn bracket(sheet: &mut Sheet, row: &Row, cursor: Offset) -> Option<Shape> {
    let first = StoredRecord::at(row.log?, cursor)?;
    let has_waited = row.waiting >= 2 && sheet.age_ms(first.sent_us) >= WAITED_MS;
    // The bracket outlasts its condition by `LABEL_MS`, so that it does not flicker.
    let is_shown = sheet.state.has_held((row.id, "bracket"), has_waited, LABEL_MS);
    if !is_shown || row.bounds.margin_below() < EMS_FOR_BRACKET * sheet.font {
        return None;
    }

    let span = row
        .strip
        .between(row.strip.border(cursor.0), row.strip.end())
        .inset(4.0);
    let top = row.strip.rect.bottom() + 4.0;
    let y = top + 0.6 * sheet.font;
    let label = sheet.text(span.centre().x, y, Ink::Text, format!("lag {}", grouped(row.waiting)));
    sheet.caption(CaptionStyle::Filled, [label.strong().middle()]);
    let corners = [(span.x, top), (span.x, y), (span.right(), y), (span.right(), top)];
    Some(Ink::Text.stroke(1.5).path(PathData::lines(&corners)))
}

/// Draws the committed offset, and frames the records between it and the cursor. `is_first` is for the top row.
fn commits(sheet: &mut Sheet, row: &Row, cursor: Offset, is_first: bool) -> Vec<Shape> {
    let Some(committed) = row.committed.map(|offset| offset.min(Offset(row.strip.end_offset()))) else {
        return Vec::new();
    };
    // Without a position the partition has no owner. The next one starts from the committed offset, and so repeats or
    // skips the records between that and the cursor.
    let is_at_risk = row.partition.progress.position.is_none() && committed != cursor;
    // Unless the lesson's step is about commits, or records are at risk, the committed offset is only a small mark.
    let is_labelled = sheet.style.details.is_chosen(Detail::Commits) || is_at_risk;
    if !is_labelled && (row.strip.is_zoomed_out() || !row.strip.shows(committed.0)) {
        return Vec::new();
    }

    let x = row.strip.border(committed.0);
    let mut shapes = commit_mark(x, row.strip.rect).to_vec();
    if !is_labelled {
        return shapes;
    }

    let count = grouped(committed.0.abs_diff(cursor.0));
    let (risk_ink, text) = match committed.cmp(&cursor) {
        Ordering::Less => (Ink::Warn, format!("{count} not committed")),
        Ordering::Greater => (
            sheet.shown.ink_of(IntendedSymptom::Skipped),
            format!("{count} committed early"),
        ),
        // Only the first row labels a committed offset that is up to date.
        Ordering::Equal if is_first && row.skipped == 0 => (Ink::Ok, "committed".to_owned()),
        Ordering::Equal => return shapes,
    };
    let ink = if is_at_risk { risk_ink } else { Ink::Ok };
    if committed != cursor {
        shapes.push(frame(row, committed.min(cursor), committed.max(cursor), ink));
    }
    // The count of the skipped records takes the space below the strip.
    if row.skipped == 0 {
        below(sheet, row, x, ink, text);
    }
    shapes
}

/// Frames the records that the group has processed before, and will read again.
fn repeats(sheet: &mut Sheet, flow: &Flow, row: &Row, cursor: Offset) -> Option<Shape> {
    // Workers and share groups finish records out of order, so no single offset shows which are redelivered.
    let is_in_order = sheet.focus.group().application.workers <= 1 && row.shared.is_none();
    // The offset after the highest one that the group has ever consumed.
    let reached = flow
        .traffic
        .work
        .reached(row.partition.index)
        .min(Offset(row.strip.end_offset()));
    if !is_in_order || reached <= cursor || row.partition.progress.position.is_none() {
        return None;
    }

    let text = format!("{} read again", grouped(row.records_in(cursor..reached)));
    above(sheet, row, row.strip.border(cursor.0), Ink::Warn, &[text]);
    Some(frame(row, cursor, reached, Ink::Warn))
}

/// Draws a frame around the records between two offsets.
fn frame(row: &Row, from: Offset, to: Offset, ink: Ink) -> Shape {
    if let Some(squares) = row.strip.squares {
        // The first column begins, and the last one ends, somewhere between bottom and top.
        let gap = (squares.pitch - squares.side()) / 2.0;
        let [first, last] = [from, to - 1].map(|offset| row.strip.square(squares, offset.0).inset(-gap));
        let middle = row.strip.rect.centre().y;
        let (top, bottom) = if first.x < last.x {
            (middle - squares.height() / 2.0, middle + squares.height() / 2.0)
        } else {
            (last.y, first.bottom())
        };
        let corners = [
            (first.x, first.bottom()),
            (first.x, top),
            (last.x, top),
            (last.x, last.y),
            (last.right(), last.y),
            (last.right(), bottom),
            (first.right(), bottom),
            (first.right(), first.bottom()),
        ];
        let outline = PathData::lines(&corners.map(|(x, y)| (x.max(row.strip.rect.x), y)));
        return ink.stroke(2.0).path(outline.closed());
    }

    let left = row.strip.border(from.0);
    let right = row.strip.border(to.0);
    let bounds = Rect {
        x: left,
        w: right - left,
        ..row.strip.rect
    };
    ink.stroke(2.5).rect(bounds, 3.0)
}

/// Labels a row with its symptom. If the partition gets more records than its consumer reads, writes both rates
/// instead.
fn name_symptom(sheet: &mut Sheet, flow: &Flow, row: &Row) {
    // The pile of stuck records has a label of its own.
    if row.stuck > 0 && row.read_symptom.is_none() {
        return;
    }
    let Some(symptom) = row.read_symptom.or(row.write_symptom).or(row.replica_symptom) else {
        return;
    };

    let is_lag = |symptom: &Symptom| {
        matches!(
            symptom.kind,
            SymptomKind::LagGrows | SymptomKind::LagStays | SymptomKind::LagDrains
        )
    };
    let of_partitions = flow
        .view
        .partitions
        .iter()
        .filter_map(|partition| flow.symptoms.of_partition(partition.index));
    // If many partitions lag, their backlogs say enough.
    if is_lag(symptom) && of_partitions.filter(|other| is_lag(other)).count() > MAX_NAMED_LAGS {
        return;
    }

    let ink = severity_ink(symptom.severity);
    let right = row.bounds.strip.right();
    let rates = row.partition.progress.rates;
    let is_overloaded = matches!(symptom.kind, SymptomKind::LagGrows | SymptomKind::LagStays);
    // The rates stay for `LABEL_MS` after the overload, so that they do not flicker.
    if !sheet.state.has_held((row.id, "overloaded"), is_overloaded, LABEL_MS) {
        // Above a strip of squares, the left is where they travel.
        let x = if row.strip.squares.is_some() {
            right
        } else {
            row.strip.rect.x
        };
        return above(sheet, row, x, ink, &[symptom.kind.label().to_owned()]);
    }

    // The rate in stands above the lag, and the rate out below it. Where there is no space below, both stand above.
    let label = |y: f64, rate: f64, direction: &str| {
        let text = format!("{} {direction}", rate_text(rate));
        sheet.text(right, y, ink, text).strong().end()
    };
    let above_y = row.strip.rect.y - 0.7 * sheet.font;
    let rate_in = label(above_y, rates.in_per_s, "in");
    let rate_out = label(row.strip.rect.bottom() + 0.75 * sheet.font, rates.out_per_s, "out");
    let out_above = rate_out.clone().at(right, above_y);
    let in_beside = rate_in.clone().at(out_above.bounds().x - 1.2 * sheet.font, above_y);
    sheet.caption(CaptionStyle::Patched, [rate_out, out_above]);
    sheet.caption(CaptionStyle::Patched, [rate_in, in_beside]);
}

/// Writes the first of `texts` that fits above the strip, from `x` on.
fn above(sheet: &mut Sheet, row: &Row, x: f64, ink: Ink, texts: &[String]) {
    let y = row.strip.rect.y - 0.7 * sheet.font;
    let label = |text: &String| inside(sheet.text(x + 3.0, y, ink, text).strong(), row);
    let variants = Vec::from_iter(texts.iter().map(label));
    sheet.caption(CaptionStyle::Patched, variants);
}

/// Writes `text` below the strip: left of `x` if it fits, and otherwise right of it.
fn below(sheet: &mut Sheet, row: &Row, x: f64, ink: Ink, text: String) {
    let y = row.strip.rect.bottom() + 0.75 * sheet.font;
    let left = sheet.text(x - LABEL_GAP, y, ink, &text).strong().end();
    let right = inside(sheet.text(x + 0.5 * LABEL_GAP, y, ink, text).strong(), row);
    let fits_left = left.bounds().x >= row.strip.rect.x;
    sheet.caption(
        CaptionStyle::Patched,
        fits_left.then_some(left).into_iter().chain([right]),
    );
}

/// Moves a label to the left until it ends within the row.
fn inside(mut label: Label, row: &Row) -> Label {
    label.at.x -= (label.bounds().right() - row.bounds.strip.right()).max(0.0);
    label
}
