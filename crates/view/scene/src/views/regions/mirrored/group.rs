//! Draws the group's progress in the source and the remote log: its offsets, their translation, and the records
//! processed twice.

use super::layout::{Layout, inner_edge, outer_edge};
use super::{Column, part_name};
use crate::drawing::{Click, Sheet};
use crate::views::regions::symbols::arrow;
use partitura_draw::symbols::again_symbol;
use partitura_draw::{Ink, PathData, Shape, symbols, text_at};
use partitura_format::counted;

/// Draws the group's cursor in each log. With `shows_offsets`, also draws what it has processed, and the translated
/// offset.
pub(super) fn draw(sheet: &mut Sheet, layout: &Layout, column: &Column) {
    let mut shapes = Vec::new();
    if column.shows_offsets {
        shapes.extend(repeats(sheet, layout, column));
        shapes.extend(processed(column));
    }
    for (log, lane) in column.logs() {
        // The source log always has a cursor. Its copy in the other region has one only while a consumer reads it, or
        // if the offsets are shown.
        let is_shown = log.is_read || column.shows_offsets || log.region == column.origin();
        if is_shown && let Some(position) = log.group_at {
            let ink = if log.is_read { Ink::Text } else { Ink::Faint };
            shapes.push(symbols::cursor(column.strips.x(position), lane, ink));
        }
    }
    shapes.extend(translation(sheet, layout, column).unwrap_or_default());
    sheet.layer(format!("group-{}", column.origin().name()), shapes);
}

/// Draws a line along the offset ranges that each region's group has processed.
fn processed(column: &Column) -> Vec<Shape> {
    let mut lines = PathData::default();
    for (log, lane) in column.logs() {
        let y = outer_edge(lane, log.region, 0.0).y;
        for stretch in &log.processed {
            lines.add_lines(&[(column.strips.x(stretch.start), y), (column.strips.x(stretch.end), y)]);
        }
    }
    vec![Ink::Ok.stroke((0.07 * column.source_lane.h).max(3.0)).path(lines)]
}

/// Shades the offset ranges that were processed in both regions, across both logs and the gap between them.
fn repeats(sheet: &mut Sheet, layout: &Layout, column: &Column) -> Vec<Shape> {
    let strips = &column.strips;
    let origin = column.origin();
    let ranges = column.pair.repeats();
    let mut shapes = Vec::new();
    for stretch in &ranges {
        let [above, below] = column.logs().map(|(_, lane)| strips.stretch(lane, stretch));
        shapes.push(Ink::Warn.fill().faded(0.16).rect(above.union(&below), 0.0));
        shapes.extend([above, below].map(|rect| Ink::Warn.stroke(2.5).rect(rect, 3.0)));
    }

    // Only the longest range gets a symbol and a caption.
    let Some(longest) = ranges.iter().max_by_key(|stretch| stretch.end - stretch.start) else {
        return shapes;
    };
    let remote_bounds = strips.stretch(column.remote_lane, longest);
    let twice = column.pair.metrics.processed_twice;
    for (_, lane) in column.logs() {
        let rect = strips.stretch(lane, longest);
        let radius = (0.36 * lane.h).min(0.5 * rect.w);
        // A narrower range has no space for the symbol.
        if rect.w > 12.0 {
            shapes.extend(again_symbol(rect.centre(), radius));
        }
    }
    let text = format!("{} twice", column.count(twice));
    // `caption` chooses the y, from the first of `rows` that has space.
    let label = text_at(remote_bounds.centre().x, 0.0, layout.font, &text)
        .strong()
        .middle();
    let rows = layout.caption_rows(origin.other());
    column.caption(sheet, label.ink(Ink::Warn), &rows);
    let description = format!(
        "The group has processed {} of {} in both regions.",
        counted(twice, "record"),
        origin.name()
    );
    sheet.part(
        &part_name(origin, "repeats"),
        remote_bounds,
        description,
        Click::NOTHING,
    );
    shapes
}

/// Draws the arrow from the group's offset in the source log to MirrorMaker's translation of it in the remote log. The
/// further it points back, the more records are processed again after a failover.
fn translation(sheet: &mut Sheet, layout: &Layout, column: &Column) -> Option<Vec<Shape>> {
    if !column.shows_offsets {
        return None;
    }
    let (position, translated) = column.pair.translation()?;
    let target = column.origin().other();
    let from = inner_edge(column.source_lane, column.origin(), column.strips.x(position));
    let to = inner_edge(column.remote_lane, target, column.strips.x(translated));
    let mut shapes = vec![arrow(from, to, (0.2 * layout.font).max(2.5), Ink::Warn)];
    shapes.push(symbols::cursor(to.x, column.remote_lane, Ink::Faint));
    let text = if sheet.is_narrow() {
        "translated"
    } else {
        "translated offset"
    };
    // `caption` chooses the y, from the first of the given rows that has space.
    let label = text_at(to.x - 4.0, 0.0, layout.font, text).end();
    column.caption(sheet, label.ink(Ink::Warn), &[layout.gap_y(target), layout.middle_y()]);
    let distance = counted(position.0.abs_diff(translated.0), "offset");
    // The group can go back in the source after its offset was translated.
    let direction = if translated > position {
        "ahead of the group"
    } else {
        "too early"
    };
    sheet.say(format!(
        "The translated offset in {} is {distance} {direction}.",
        target.name()
    ));
    Some(shapes)
}
