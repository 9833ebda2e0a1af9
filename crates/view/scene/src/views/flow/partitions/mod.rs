//! The strips of the topic's partitions.

mod arrivals;
mod choose;
mod marks;
mod overview;
mod row;

pub(super) use choose::choose_rows;
pub(super) use row::Row;

use super::consumers::Line;
use super::layout::Layout;
use super::retries::Redrives;
use super::sources::Ribbons;
use super::{Flow, describe};
use crate::drawing::{Click, LogPicture, RowBounds, Sheet, StoredRecord};
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use partitura_draw::{Ink, Pitch, RecordLook};
use partitura_engine::base::{NodeId, Offset};
use partitura_engine::log::Log;
use partitura_engine::observe::SharePartitionView;
use partitura_engine::server::share::RecordState;

/// The height of a strip whose cells have text, in multiples of the font size.
const MIN_EMS_FOR_TEXT: f64 = 1.4;

/// Lays out the strip of each partition that has a row. All have the same scale.
pub(super) fn lay_out<'f, 'r: 'f>(sheet: &Sheet<'r>, flow: &'f Flow, layout: &Layout) -> Vec<Row<'f>> {
    let cell_width = |(index, bounds): &(u16, RowBounds)| {
        let end = sheet
            .focus
            .log_of(flow.topic.partition_at(*index))
            .map_or(Offset::ZERO, Log::end);
        sheet.cell_width(bounds.strip, end, flow.names_keys)
    };
    // The narrowest cell sets the width of all. A row that is too low for any text does not count.
    let with_text = layout
        .rows
        .iter()
        .filter(|(_, bounds)| bounds.strip.h >= MIN_EMS_FOR_TEXT * sheet.font);
    let narrowest = with_text.map(cell_width).reduce(f64::min);
    let cells = Pitch::of_cells(
        layout.strips.w,
        narrowest.or(layout.rows.first().map(cell_width)).unwrap_or(1.0),
    );
    let row = |(index, bounds): &(u16, RowBounds)| Row::new(sheet, flow, *index, *bounds, cells, layout.scale);
    layout.rows.iter().map(row).collect()
}

/// Draws each row with its log, its marks and its name, and then the overview of the other partitions.
pub(super) fn draw(
    sheet: &mut Sheet,
    flow: &Flow,
    layout: &Layout,
    rows: &[Row],
    ribbons: &Ribbons,
    lines: &[Line],
    redrives: &Redrives,
) {
    let mut names = Vec::new();
    for (number, row) in rows.iter().enumerate() {
        let index = row.partition.index;
        let id = format!("lane-{index}");
        let symptom = row.worst_symptom().map(|symptom| severity_ink(symptom.severity));
        let focus = sheet.focus;
        if let Some(log) = row.log {
            sheet.log(&LogPicture {
                instance: Row::INSTANCE,
                symptom,
                named: Some(&row.named),
                shows_keys: flow.names_keys,
                // A click on a real client's record shows its content, and a square is too small for that.
                shows_last: sheet.run.is_live(),
                look: &|record| look(row, record, &|offset| focus.has_handled(row.id, offset)),
                ..LogPicture::new(&id, log, &row.strip)
            });
        }
        arrivals::draw(sheet, flow, row, ribbons, redrives);
        let is_first = number == 0;
        marks::draw(sheet, flow, row, lines, is_first);

        // A close-up of a single partition presents it as a plain log, so it has no name such as `P0`.
        if !flow.is_close_up || flow.view.partitions.len() > 1 {
            let y = row.bounds.strip.centre().y;
            let name = sheet.text(
                layout.names.right() - 3.0,
                y,
                symptom.unwrap_or(Ink::Text),
                format!("P{index}"),
            );
            names.push(name.ink.text(name.strong().end()));
        }

        // The strip also stands for whatever the step points at within its partition.
        let bounds = row.bounds.strip;
        let pointed = sheet.shown.pointed.targets.iter().copied();
        let inner_targets =
            pointed.filter(|target| target.partition() == Some(index) && *target != Target::Partition(index));
        for target in inner_targets.chain([Target::Partition(index)]) {
            sheet.target(target, bounds);
        }
        let click = Click::on(Target::Partition(index));
        sheet.hotspot(id, bounds, describe::partition(row), click).value = Some(row.waiting);
    }
    sheet.layer("partition-names", names);
    overview::draw(sheet, flow, layout);
}

/// Whether a record that `state` does not list is known to be finished.
fn is_unlisted_finished(state: &SharePartitionView, offset: Offset) -> bool {
    // No member has ever acquired a record from `end` on.
    if !(state.start..state.end).contains(&offset) {
        return offset < state.start;
    }
    // Only the first records of the window are listed. Of the later ones, only the counts are known.
    let states = state.records.iter().map(|record| record.state);
    let unfinished = states.filter(|state| matches!(state, RecordState::Acquired | RecordState::Available));
    unfinished.count() == (state.acquired + state.available) as usize
}

/// Returns how a stored record is drawn: as read, unread, uncommitted, or held by a member of a share group.
/// `has_handled` tells whether the shown group has handled the record at an offset.
fn look(row: &Row, record: &StoredRecord, has_handled: &dyn Fn(Offset) -> bool) -> RecordLook {
    let offset = record.offset;
    // A share group has a state for each record in flight, instead of a cursor.
    let is_read = if let Some(state) = row.shared {
        match state.records.iter().find(|in_flight| in_flight.offset == offset) {
            Some(in_flight)
                if let NodeId::ShareConsumer(member) = in_flight.member
                    && in_flight.state == RecordState::Acquired =>
            {
                return RecordLook::Acquired(member);
            }
            Some(in_flight) => in_flight.state != RecordState::Available,
            None => is_unlisted_finished(state, offset),
        }
    } else if row.skipped > 0 || !row.partition.progress.begun.is_empty() {
        // The cursor does not tell which records were skipped, or which ones the workers have finished early.
        has_handled(offset)
    } else if row.partition.progress.position.is_none()
        && let Some(committed) = row.committed
    {
        // What a crashed consumer has not committed is part of the backlog again.
        offset < committed
    } else {
        // A record is pale once all groups have read it.
        row.cursors
            .iter()
            .all(|cursor| cursor.is_some_and(|cursor| offset < cursor))
    };
    // Uncommitted records are no part of the lag. They are marked only while writes are stuck, because otherwise they
    // are committed too soon to be seen. After a restart, the high watermark can be below what the group has read.
    if !is_read && row.stuck > 0 && offset >= row.high_watermark {
        return RecordLook::Uncommitted;
    }
    RecordLook::read_if(is_read)
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::Offset;
    use partitura_engine::observe::SharedRecordView;

    #[test]
    fn an_unlisted_record_of_the_window_is_finished_only_if_all_of_them_are() {
        let acquired = |offset| SharedRecordView {
            offset,
            state: RecordState::Acquired,
            member: NodeId::ShareConsumer(1),
        };
        let mut state = SharePartitionView {
            partition: 0,
            start: Offset(10),
            end: Offset(110),
            lag: 100,
            acquired: 100,
            available: 0,
            records: (10..74).map(Offset).map(acquired).collect(),
        };
        let finished =
            |state: &SharePartitionView| [9, 80, 110].map(|offset| is_unlisted_finished(state, Offset(offset)));
        assert_eq!(finished(&state), [true, false, false]);
        state.acquired = 64;
        assert_eq!(finished(&state), [true, true, false]);
    }
}
