//! The partitions without a row of their own, each as a thin strip: pale up to the cursor, and strong behind it.

use crate::drawing::{Click, Sheet, StripContent};
use crate::symptom_marks::severity_ink;
use crate::views::flow::Flow;
use crate::views::flow::layout::Layout;
use partitura_draw::{Ink, PathData, Pitch, READ_OPACITY, Rect};
use partitura_engine::base::{Offset, ShortMap};
use partitura_engine::observe::PartitionView;
use partitura_format::{counted, grouped};
use partitura_lesson::ViewId;

/// The range of the distance between two thin strips. If they do not fit, they get several columns.
const MIN_PITCH: f64 = 3.5;
const MAX_PITCH: f64 = 9.0;
const FILL: f64 = 0.7;
const COLUMN_GAP: f64 = 6.0;
const CELL_WIDTH: f64 = 2.0;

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
    let contents = Vec::from_iter(rest.iter().map(|partition| content(sheet, flow, partition)));
    // All strips share one width for each record, which shrinks if their contents do not fit.
    let forecast = None;
    let scale = sheet.zoom(
        "overview",
        Pitch::of_cells(column_width - COLUMN_GAP, CELL_WIDTH),
        &contents,
        forecast,
    );

    // The strips share one path for each colour.
    let mut background = PathData::default();
    let mut read = PathData::default();
    let mut backlogs: ShortMap<Ink, PathData> = ShortMap::new();
    for (position, (partition, content)) in rest.iter().zip(contents).enumerate() {
        let x = bounds.x + column_width * (position / rows) as f64;
        let rect = Rect::new(
            x,
            bounds.y + pitch * (position % rows) as f64,
            column_width - COLUMN_GAP,
            FILL * pitch,
        );
        let symptom = flow.symptoms.of_partition(partition.index);
        let symptom_ink = symptom.map(|symptom| severity_ink(symptom.severity));
        let strip = content.strip(rect, scale);
        let cursor_x = strip.border(content.cursor.unwrap_or(Offset::ZERO).0);
        let end_x = strip.end();
        let between = |left: f64, right: f64| Rect::new(left, rect.y, right - left, rect.h);

        background.add_box(rect, 0.0);
        read.add_box(between(x, cursor_x), 0.0);
        // A symptom must be visible even without a backlog.
        let backlog_end = if symptom_ink.is_some() {
            end_x.max(cursor_x + CELL_WIDTH)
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

/// Returns what the thin strip of `partition` must show. Its cursor is where its backlog begins.
fn content(sheet: &Sheet, flow: &Flow, partition: &PartitionView) -> StripContent {
    let log = sheet.focus.log_of(flow.topic.partition_at(partition.index));
    let offsets = log.map_or(Offset::ZERO..Offset::ZERO, |log| log.start()..log.end());
    StripContent {
        cursor: partition.progress.next,
        offsets,
        per_s: partition.sent_per_s.into(),
    }
}
