//! The *Windows* view: a time axis with a bucket for each window of a windowed count.
//!
//! A record starts at the clock when it arrives, and travels to the bucket of its timestamp. Below the buckets, the
//! stream time moves along each window and its grace period. When the grace period ends, a lid closes, and a late
//! record falls beside the bucket.
//!
//! **Invariant:** the engine decides which window a record is in, and whether that window is closed.

mod axis;
mod bucket;
mod model;
mod records;
mod row;
#[cfg(test)]
mod tests;

use crate::drawing::Sheet;
use axis::Axis;
use model::WindowsModel;
use partitura_draw::Rect;
use partitura_engine::sim::World;

/// The minimum height of the row of one state store, with its buckets and bars, in pixels.
const MIN_ROW: f64 = 90.0;

/// Whether any application of the run does a windowed count.
pub(crate) fn applies(world: &World) -> bool {
    world.setup().groups.iter().any(model::has_windows)
}

/// Draws a time axis, and below it a row for each state store of a windowed count, with a bucket for each window.
pub(crate) fn draw(sheet: &mut Sheet) {
    let (_, sheet_height) = sheet.size;
    // The time axis is above `top`, and the rows are below it, with a margin of 4 pixels at the other three sides.
    let top = (0.12 * sheet_height).clamp(44.0, 66.0);
    // At least two rows, so that two applications can always be compared.
    let max_rows = (((sheet_height - top - 4.0) / MIN_ROW) as usize).max(2);
    let Some(model) = WindowsModel::new(sheet.focus, &sheet.run.projections().streams, max_rows) else {
        return sheet.nothing_to_show("No application of this run counts in windows.");
    };
    let rows_height = (sheet_height - top - 4.0).max(model.rows.len() as f64 * MIN_ROW);
    // Half a pixel of tolerance keeps rounding errors from growing the sheet.
    if top + rows_height + 4.0 > sheet_height + 0.5 {
        sheet.grow_to(top + rows_height + 4.0);
    }
    let axis = Axis::new(sheet, &model, top);
    axis.draw(sheet, &model, top + rows_height - 2.0 * sheet.font);
    let height = rows_height / model.rows.len() as f64;
    for (index, row) in model.rows.iter().enumerate() {
        let rect = Rect::new(4.0, top + index as f64 * height, sheet.size.0 - 8.0, height);
        row::draw(sheet, &axis, row, index, rect, model.capacity());
    }
    if model.left_out > 0 {
        sheet.say(format!("{} more stores are not drawn.", model.left_out));
    }
}
