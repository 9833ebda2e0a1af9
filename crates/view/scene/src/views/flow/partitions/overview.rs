//! The partitions without a row of their own, each as a thin strip: pale up to the cursor, and strong for the backlog.

use crate::drawing::{Click, Sheet};
use crate::symptom_marks::severity_ink;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use crate::views::flow::scale::READ_SHARE;
use partitura_draw::{Ink, PathData, READ_OPACITY, Rect};
use partitura_engine::base::ShortMap;
use partitura_engine::observe::PartitionView;
use partitura_format::{counted, grouped};
use partitura_lesson::ViewId;

/// The range of the distance between two thin strips. If they do not fit, they get several columns.
const MIN_PITCH: f64 = 3.5;
const MAX_PITCH: f64 = 9.0;
const FILL: f64 = 0.7;
const COLUMN_GAP: f64 = 6.0;
/// The width of a record beside strips of tiles, and the least that a symptom has.
const RECORD_WIDTH: f64 = 2.0;

/// Draws the overview: a thin strip for each partition without a row of its own, column by column. Each shows what was
/// read and the backlog.
pub(super) fn draw(sheet: &mut Sheet, flow: &Flow, layout: &Layout) {
    let Some(bounds) = layout.overview.map(|row| row.strip) else {
        return;
    };
    let has_row = |partition: &&PartitionView| layout.rows.iter().any(|(index, _)| *index == partition.index);
    let rest = Vec::from_iter(flow.view.partitions.iter().filter(|partition| !has_row(partition)));
    // Use as few columns as the height allows, and fill them evenly.
    let columns = rest.len().div_ceil(((bounds.h / MIN_PITCH) as usize).max(1));
    let rows = rest.len().div_ceil(columns);
    let pitch = (bounds.h / rows as f64).min(MAX_PITCH);
    let column_width = (bounds.w + COLUMN_GAP) / columns as f64;
    // A column has the axis of the rows, squeezed into its width.
    let record_width = layout.scale.map_or(RECORD_WIDTH, |scale| scale.squares.record_width()) / columns as f64;

    // The strips share one path for each colour.
    let mut background = PathData::default();
    let mut read = PathData::default();
    let mut backlogs: ShortMap<Ink, PathData> = ShortMap::new();
    for (position, partition) in rest.iter().enumerate() {
        let x = bounds.x + column_width * (position / rows) as f64;
        let rect = Rect::new(
            x,
            bounds.y + pitch * (position % rows) as f64,
            column_width - COLUMN_GAP,
            FILL * pitch,
        );
        let symptom = flow.symptoms.of_partition(partition.index);
        let symptom_ink = symptom.map(|symptom| severity_ink(symptom.severity));
        let cursor_x = x + READ_SHARE * rect.w;
        let end_x = (cursor_x + partition.progress.waiting as f64 * record_width).min(rect.right());
        let read_width = partition.progress.next.map_or(0.0, |next| next.0 as f64 * record_width);
        let between = |left: f64, right: f64| Rect::new(left, rect.y, right - left, rect.h);

        background.add_box(rect, 0.0);
        read.add_box(between((cursor_x - read_width).max(x), cursor_x), 0.0);
        // A symptom must be visible even without a backlog.
        let backlog_end = if symptom_ink.is_some() {
            end_x.max(cursor_x + RECORD_WIDTH)
        } else {
            end_x
        };
        let backlog = between(cursor_x, backlog_end);
        backlogs
            .or_default(symptom_ink.unwrap_or(Ink::Text))
            .add_box(backlog, 0.0);
    }

    let name = sheet.text(
        layout.names.right() - 3.0,
        bounds.centre().y,
        Ink::Soft,
        format!("+{}", rest.len()),
    );
    let backlogs = backlogs.into_iter().map(|(ink, path)| ink.fill().path(path));
    sheet.layer(
        "lane-rest",
        vec![Ink::Line.fill().path(background), Ink::Soft.text(name.strong().end())],
    );
    sheet.layer("lane-rest-read", vec![Ink::Soft.fill().faded(READ_OPACITY).path(read)]);
    sheet.layer("lane-rest-backlogs", backlogs.collect());

    let most_waiting = rest
        .iter()
        .map(|partition| partition.progress.waiting)
        .max()
        .unwrap_or(0);
    let others = counted(rest.len() as u64, "other partition");
    let description = format!("{others}: at most {} waiting in each", grouped(most_waiting));
    let click = Click::to(ViewId::Brokers.into());
    sheet.hotspot("lane-rest".to_owned(), bounds, description, click).value = Some(most_waiting);
}
