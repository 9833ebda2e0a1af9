//! Decides whether the logs have tiles or squares, and how large a square is.
//!
//! **Invariant:** while a run plays, tiles turn into squares at most once, and a square never stands for fewer records than
//! before. In a lesson, the area of a record depends only on the lesson and on the size of the picture.

use super::retries::SideTopic;
use super::{Flow, sources};
use crate::drawing::Sheet;
use partitura_draw::{Rect, Squares, Strip};
use partitura_engine::base::{Offset, OffsetSpan};
use partitura_engine::observe::{ClusterView, PartitionView};
use partitura_lesson::{Detail, ViewId};
use partitura_run::controls::stage::StageTab;
use std::ops::Range;

/// The longest backlog that tiles can show, and the most tiles that may scroll by in a second on the screen.
pub(super) const MAX_TILES_WAITING: u64 = 8;
const MAX_TILES_PER_S: f64 = 4.0;
/// The most squares that may arrive in a second on the screen.
const MAX_SQUARES_PER_S: f64 = 250.0;
/// The lag that the axis holds at first unless the lesson states one, in a narrow and in a wide picture.
const NARROW_AXIS: u64 = 150;
const WIDE_AXIS: u64 = 300;
/// The factor by which a square stands for more records once a backlog has outgrown the axis.
const STEP: u64 = 10;
/// The share of a strip that lies left of the cursor, and the same in a picture that is about what has been read.
pub(super) const READ_SHARE: f64 = 0.13;
const READ_SHARE_WITH_COMMITS: f64 = 0.26;
/// The most height of the squares, as a share of their row's. The rest is for the lines above and below.
const HEIGHT_SHARE: f64 = 0.64;
/// The space between the squares and the edges of their strip, above and below together.
pub(super) const PADDING: f64 = 3.0;

/// The scale that all strips of squares share.
#[derive(Clone, Copy)]
pub(super) struct Scale {
    pub(super) squares: Squares,
    /// The records for which one square travels. Unlike those of a square at rest, they do not grow with the backlog.
    travelling_records: u64,
    /// The width of a strip, and of its part right of the cursor.
    width: f64,
    room: f64,
    /// The side of a named record's tile.
    tile: f64,
}

/// Returns the most records that lie between a cursor and the end of its log.
fn longest_backlog(sheet: &Sheet, flow: &Flow, side_topics: &[SideTopic]) -> u64 {
    let of_partition = |partition: &PartitionView| {
        let log = sheet.focus.log_of(flow.topic.partition_at(partition.index));
        let next = partition.progress.next.filter(|_| partition.progress.has_started());
        // This counts offsets, because markers and uncommitted records have squares, too.
        let offsets = log.zip(next).map(|(log, next)| log.end().since(next.max(log.start())));
        offsets.map_or(partition.progress.waiting, OffsetSpan::offsets)
    };
    let of_group = |view: &ClusterView| view.partitions.iter().map(of_partition).max();
    let of_topic = match &flow.share_group {
        Some(group) => group.partitions.iter().map(|state| state.lag).max(),
        None => flow.groups.iter().filter_map(|group| of_group(&group.view)).max(),
    };
    let of_sides = side_topics.iter().map(SideTopic::backlog);
    of_sides.chain(of_topic).max().unwrap_or(0)
}

/// Whether the records of the topic are drawn as squares.
pub(super) fn has_squares(sheet: &mut Sheet, flow: &Flow, side_topics: &[SideTopic]) -> bool {
    // The controls of the keys must not move when one is turned up.
    if flow.load.is_some() {
        return true;
    }
    if sheet.run.scenario().lag_axis.is_some() {
        return !sheet.style.details.is_chosen(Detail::Offsets);
    }
    // The configured rate is steady. A few records in a row raise the measured one, so only half of that counts.
    let partitions = &flow.view.partitions;
    let configured = f64::from(sheet.focus.rate().max(sheet.run.coming_rate())) / partitions.len() as f64;
    let measured = partitions.iter().map(|partition| partition.sent_per_s / 2).max();
    let per_s = configured.max(measured.unwrap_or(0).into());
    // On the tab *Consumers*, a crash, a replay and a new group each make a backlog, and their records must stay countable.
    let backlog = match sheet.style.stage_tab {
        Some(StageTab::Consumers) => 0,
        _ => longest_backlog(sheet, flow, side_topics),
    };
    outgrows_tiles(sheet, "topic", backlog, per_s)
}

/// Whether the log `part` has had too long a backlog for tiles, or has got too many records in a second.
pub(super) fn outgrows_tiles(sheet: &mut Sheet, part: &str, backlog: u64, per_s: f64) -> bool {
    let is_too_much = backlog > MAX_TILES_WAITING || per_s * sheet.speed > MAX_TILES_PER_S;
    sheet.state.highest(("has squares", part), is_too_much.into()) > 0.0
}

/// Returns the width and the height that a backlog has in each step of a lesson, whatever else the step draws.
fn space_in_lesson(sheet: &Sheet, side_topics: usize) -> (f64, f64) {
    use Detail::{Commits, Effects, Hash, Keys, Order, Service, Sum};
    let steps = sheet.run.scenario().steps.iter();
    let steps = steps.filter(|step| step.view == Some(ViewId::Flow.name()) && !step.details.has(Detail::Offsets));
    let draws_any = |details: &[Detail]| {
        let mut steps = steps.clone();
        steps.any(|step| details.iter().any(|detail| step.details.has(*detail)))
    };
    // The shares of the picture's width are measured from the layout.
    let keys_share = if draws_any(&[Keys, Hash]) { 0.22 } else { 0.0 };
    let output_share = if draws_any(&[Effects, Order, Service, Sum]) {
        0.15
    } else {
        0.0
    };
    let commits_share = if draws_any(&[Commits]) { 0.05 } else { 0.0 };
    let share = f64::max(0.46 - keys_share - output_share - commits_share, 0.2);
    let (width, height) = sheet.size;
    // A phone's picture is higher while its clip plays, which must not change the scale.
    let height = if sheet.is_narrow() { 0.6 * width } else { height };
    let rows = usize::from(sources::first_partitions(sheet)) + side_topics;
    let row_height = (height - 3.5 * sheet.font) / rows as f64;
    (share * width, HEIGHT_SHARE * row_height - PADDING)
}

impl Scale {
    /// Chooses the scale for rows of the size of `row`.
    pub(super) fn new(sheet: &mut Sheet, flow: &Flow, side_topics: &[SideTopic], row: Rect) -> Self {
        let width = row.w - number_width(sheet);
        let read_share = if sheet.style.details.is_chosen(Detail::Commits) {
            READ_SHARE_WITH_COMMITS
        } else {
            READ_SHARE
        };
        let room = (1.0 - read_share) * width;
        let height = HEIGHT_SHARE * row.h - PADDING;

        let stated_axis = sheet.run.scenario().lag_axis;
        let is_stated = stated_axis.is_some() && sheet.style.is_simplified;
        let (for_width, for_height) = if is_stated {
            space_in_lesson(sheet, side_topics.len())
        } else {
            (room, height)
        };
        let axis = stated_axis.unwrap_or(if sheet.is_narrow() { NARROW_AXIS } else { WIDE_AXIS });
        let mut squares = Squares::to_hold(axis, for_width, for_height).within(height);

        // A lesson's axis is chosen for its rate, too.
        let per_s = if is_stated {
            0.0
        } else {
            f64::from(sheet.focus.rate()) * sheet.speed
        };
        while per_s / squares.records as f64 > MAX_SQUARES_PER_S {
            squares.records *= STEP;
        }
        let travelling_records = sheet
            .state
            .highest("records per travelling square", squares.records as f64) as u64;

        let backlog = longest_backlog(sheet, flow, side_topics);
        squares.records = sheet.state.highest("records per square", squares.records as f64) as u64;
        while backlog > squares.capacity(room) {
            squares.records *= STEP;
        }
        sheet.state.highest("records per square", squares.records as f64);
        Self {
            squares,
            travelling_records,
            width,
            room,
            tile: (1.8 * sheet.font).min(squares.height()).max(1.1 * sheet.font),
        }
    }

    /// Returns the squares that travel to and from the strips.
    pub(super) fn travelling(self) -> Squares {
        Squares {
            records: self.travelling_records,
            ..self.squares
        }
    }

    /// Lays out the `offsets` of a log in `lane`, with the axis beginning at `cursor`.
    pub(super) fn strip(&self, lane: Rect, offsets: Range<Offset>, cursor: Offset) -> Strip {
        let rect = Rect { w: self.width, ..lane };
        let offsets = offsets.start.0..offsets.end.0;
        Strip::of_squares(rect, self.squares, offsets, cursor.0, self.room, self.tile)
    }
}

/// The width that the lag of a row takes, right of its strip.
fn number_width(sheet: &Sheet) -> f64 {
    sheet.font * if sheet.is_narrow() { 2.7 } else { 4.3 }
}
