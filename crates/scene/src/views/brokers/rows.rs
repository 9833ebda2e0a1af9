//! The rows of the partitions. If not all fit, the worst ones get a row, and one more row summarises the others.

use super::{Cluster, descriptions};
use crate::drawing::{Click, Sheet};
use crate::marks::resolve_highlights;
use crate::symptom_marks::{SymptomMark, severity_ink};
use crate::target::Target;
use crate::worst_first::{PartitionHealth, rank, sort_by_cached_key};
use partitura_draw::symbols::{self, Badge};
use partitura_draw::{Ink, Point, Rect, around, text_at};
use partitura_engine::base::Offset;
use partitura_engine::observe::PartitionView;
use partitura_engine::sim::Focus;
use partitura_format::{counted, grouped};
use partitura_lesson::Detail;
use partitura_run::symptom::{Heat, Symptom, SymptomKind};
use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use tiny_sort::stable::{sort, sort_by_key};

// A partition's name shrinks to fit its column.
const NAME_FONT: f64 = 17.0;
const MIN_NAME_FONT: f64 = 9.0;
const MAX_FONT_SHARE: f64 = 0.6;
const NAME_MARGIN: f64 = 4.0;
const NAME_HEIGHT: f64 = 18.0;

// The tint behind a row with a fault.
const TINT_OPACITY: f64 = 0.1;
const TINT_MARGIN: f64 = 3.0;
const TINT_RADIUS: f64 = 9.0;

const MESSAGE_FONT: f64 = 13.0;
const SUMMARY_INDENT: f64 = 10.0;
const SUMMARY_FONT: f64 = 11.5;
const SUMMARY_PADDING: f64 = 16.0;

// Badges hang in the gap below a row.
const PITCH_FOR_BADGES: f64 = 44.0;
const BADGE_DROP_SHARE: f64 = 0.3;
const MIN_BADGE_DROP: f64 = 7.0;

/// A partition that has a row in the view *Brokers*.
pub(super) struct GridRow<'v> {
    /// The row's index from the top, counted from 0.
    pub(super) index: usize,
    pub(super) partition: &'v PartitionView,
    /// The number of records that have been sent, and are neither acknowledged nor failed.
    pub(super) waiting: u64,
    /// The number of acknowledged records that the leader does not have.
    pub(super) lost: u64,
    /// The offsets of duplicates near the end of the leader's log.
    pub(super) duplicates: Vec<Offset>,
}

/// The partitions that are candidates for a row.
pub(super) struct RowCandidates<'v> {
    partitions: Vec<&'v PartitionView>,
    /// The targets that the step highlights or the user has selected. Their partitions get a row first.
    pinned: Vec<Target>,
}

impl<'v> RowCandidates<'v> {
    /// Collects the candidates for a row: all partitions, or only the highlighted ones in a close-up that highlights
    /// some.
    pub(super) fn wanted(sheet: &Sheet<'v>) -> Self {
        let shown = sheet.shown;
        let playback = sheet.playback;
        // The rows of a step are the same before and after its question.
        let pointers = match playback.step() {
            Some(step) if playback.is_lesson() => &step.highlight[..],
            _ => &[],
        };
        let mut pinned = resolve_highlights(
            pointers,
            &shown.view,
            &sheet.world.topic().producer,
            (sheet.world.dictionary(), &shown.palette),
        )
        .targets;
        let mut partitions: Vec<&PartitionView> = shown.view.partitions.iter().collect();
        let is_marked = |partition: &&PartitionView| pinned.contains(&Target::Partition(partition.index));
        if !shown.details.is_free() && shown.details.has(Detail::CloseUp) && partitions.iter().any(is_marked) {
            partitions.retain(is_marked);
        }
        pinned.extend(sheet.request.choices.selected);
        Self { partitions, pinned }
    }

    pub(super) fn count(&self) -> usize {
        self.partitions.len()
    }

    /// Splits the partitions into up to `rows` rows and the other partitions, the worst first.
    pub(super) fn split(self, sheet: &Sheet, rows: usize) -> (Vec<GridRow<'v>>, Vec<&'v PartitionView>) {
        let mut others = self.partitions;
        let symptoms = sheet.shown.marked_symptoms();
        let mut first = 0;
        if others.len() > rows {
            let is_pinned = |index| self.pinned.iter().any(|target| target.partition() == Some(index));
            sort_by_cached_key(&mut others, |partition| {
                (Reverse(is_pinned(partition.index)), rank(partition, &symptoms))
            });
            first = (sheet.request.choices.page % others.len().div_ceil(rows) * rows).min(others.len() - rows);
        }

        // The ledger reads the logs, which is slow with many partitions.
        let has_losses = sheet.shown.symptoms.of_kind(SymptomKind::RecordsLost).is_some();
        let needs_counts = has_losses || sheet.playback.is_lesson();
        let ledgers = LazyCell::new(|| sheet.world.ledger_by_partition());
        let ledger_of = |index: u16| ledgers.get(usize::from(index)).copied().unwrap_or_default();

        // The counts could reveal the answer to an open question.
        let may_tell = !(sheet.playback.is_lesson() && sheet.playback.is_asking());
        let row = |(row_index, partition): (usize, &'v PartitionView)| {
            let ledger = needs_counts.then(|| ledger_of(partition.index));
            let ledger = ledger.unwrap_or_default();
            let on_their_way = ledger
                .sent
                .saturating_sub(ledger.acknowledged + ledger.outcomes.refused);
            let stuck = sheet.shown.symptoms.waiting_for(partition.index);
            // Search the end of the log first, which is cheap. The ledger then confirms that a write was duplicated.
            let repeats = duplicates(sheet.world, partition.index);
            let has_duplicates =
                may_tell && !repeats.is_empty() && ledger_of(partition.index).outcomes.stored_twice > 0;
            GridRow {
                index: row_index,
                partition,
                waiting: if stuck > 0 { stuck } else { on_their_way },
                duplicates: if has_duplicates { repeats } else { Vec::new() },
                lost: if may_tell { ledger.outcomes.lost } else { 0 },
            }
        };

        // The rows keep their order when one gets worse than another.
        let mut shown: Vec<&PartitionView> = others.drain(first..first + rows).collect();
        sort_by_key(&mut shown, |partition| partition.index);
        (shown.into_iter().enumerate().map(row).collect(), others)
    }
}

fn duplicates(world: Focus, partition: u16) -> Vec<Offset> {
    /// How many offsets at the end of the log are searched for duplicates. A producer has at most five requests in
    /// flight, so the duplicate of a small batch follows soon.
    const SEARCHED: u64 = 32;
    let end = world.leader_of(partition).map_or(0, |leader| leader.log().end());
    let mut seen = BTreeSet::new();
    let is_repeat = |offset: &Offset| {
        world
            .record_at(partition, *offset)
            .is_some_and(|record| !seen.insert((record.subject, record.sequence)))
    };
    (end.saturating_sub(SEARCHED)..end).filter(is_repeat).collect()
}

pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, others: &[&PartitionView]) {
    let grid = &cluster.grid;
    let mut shapes = Vec::new();
    let Rect { x: left, w: width, .. } = grid.names;
    let end = grid.columns[grid.columns.len() - 1].right();
    for row in &cluster.rows {
        let index = row.partition.index;
        let name = grid.in_row(row.index, left, width);
        let band = grid.in_row(row.index, left, end - left);

        let symptom = if grid.parts.consumers {
            cluster.symptoms.of_partition(index)
        } else {
            None
        };
        if symptom.is_some_and(Symptom::is_fault) {
            shapes.push(
                Ink::Bad
                    .fill()
                    .faded(TINT_OPACITY)
                    .rect(band.inset(-TINT_MARGIN), TINT_RADIUS),
            );
        }

        let label = text_at(left, name.centre().y, NAME_FONT, format!("P{index}")).strong();
        let size = (NAME_FONT * (width + 1.0) / label.width())
            .clamp(MIN_NAME_FONT, NAME_FONT)
            .min(MAX_FONT_SHARE * width)
            .floor();
        let ink = symptom.map_or(Ink::Text, |symptom| severity_ink(symptom.severity));
        shapes.push(ink.text(text_at(left, name.centre().y, size, label.text).strong()));

        // A close-up highlights its partitions by drawing no others.
        sheet.target(
            Target::Partition(index),
            if grid.parts.consumers {
                band
            } else {
                around(name.centre(), name.w - NAME_MARGIN, NAME_HEIGHT)
            },
        );
        let id = format!("row-P{index}");
        let click = Click::on(Target::Partition(index));
        sheet.hotspot(id, name, descriptions::of_row(sheet, cluster, row), click);
    }

    if cluster.view.partitions.is_empty() {
        let middle = grid.in_row(0, left, end - left).centre();
        shapes.push(Ink::Soft.text(text_at(middle.x, middle.y, MESSAGE_FONT, "The topic does not exist.").middle()));
    }
    sheet.layer("rows", shapes);
    if let Some(rect) = grid.summary {
        draw_summary(sheet, cluster, rect, others);
    }
}

fn draw_summary(sheet: &mut Sheet, cluster: &Cluster, rect: Rect, others: &[&PartitionView]) {
    let health = |partition: &&PartitionView| PartitionHealth::new(partition, &cluster.symptoms);
    let mut all: Vec<PartitionHealth> = others.iter().map(health).collect();
    sort(&mut all);
    let mut parts = vec![counted(all.len() as u64, "more partition")];
    parts.extend(all.chunk_by(|a, b| a == b).map(|alike| match alike[0] {
        PartitionHealth::Affected(_, kind) => format!("{} × {}", alike.len(), kind.label()),
        PartitionHealth::Fine if alike.len() == all.len() => "all fine".to_owned(),
        PartitionHealth::Fine => format!("{} fine", alike.len()),
    }));

    let symptom = match all.first() {
        Some(PartitionHealth::Affected(severity, _)) => Some(severity_ink(*severity)),
        _ => None,
    };
    let label = |count: usize| {
        text_at(
            rect.x + SUMMARY_INDENT,
            rect.centre().y,
            SUMMARY_FONT,
            parts[..count].join(" · "),
        )
    };
    let fitting = (1..=parts.len())
        .rev()
        .map(label)
        .find(|label| label.width() <= rect.w - SUMMARY_PADDING);
    let mut shapes = symbols::lane(rect, symptom);
    shapes.push(
        symptom
            .unwrap_or(Ink::Soft)
            .text(fitting.unwrap_or_else(|| label(1).fit(rect.w - SUMMARY_PADDING))),
    );
    sheet.layer("summary", shapes);

    let description = format!("Shows the next partitions. Not drawn now: {}.", parts.join(", "));
    sheet.hotspot(
        "summary-row".to_owned(),
        rect,
        description,
        Click::on(Target::MorePartitions),
    );
}

/// Draws a badge for each partition's problem on the lower edge of its row. A close-up has no badges, because it draws
/// the problem in its own shapes.
pub(super) fn draw_badges(sheet: &mut Sheet, cluster: &Cluster) {
    let grid = &cluster.grid;
    let mut shapes = Vec::new();
    let has_badges = grid.parts.consumers && grid.pitch >= PITCH_FOR_BADGES;
    let rows = if has_badges { &cluster.rows[..] } else { &[] };
    for row in rows {
        let lost = (row.lost > 0).then(|| Badge {
            is_filled: true,
            ..Badge::new(format!("{} lost", grouped(row.lost)), Ink::Bad)
        });
        let symptom = cluster
            .symptoms
            .of_partition(row.partition.index)
            .filter(|one| has_badge(sheet, one));
        let hot = (sheet.shown.details.has(Detail::Load)
            && Heat::from_partition(row.partition, cluster.view.partitions.len()).is_hot())
        .then(|| Badge::new("hot", Ink::Warn));
        let badge = lost
            .or_else(|| symptom.map(|symptom| SymptomMark::from(symptom).badge()))
            .or(hot);

        let at = Point::new(
            grid.names.x,
            grid.in_row(row.index, 0.0, 0.0).bottom() + (BADGE_DROP_SHARE * grid.gap()).max(MIN_BADGE_DROP),
        );
        shapes.extend(badge.iter().flat_map(|badge| badge.shapes(at)));
        sheet.drawing.before_dots.extend(badge.map(|badge| badge.frame(at)));
    }
    sheet.layer("row-badges", shapes);
}

/// Whether a symptom gets a badge. A step that does not draw the ISR does not warn of under-replication.
fn has_badge(sheet: &Sheet, symptom: &Symptom) -> bool {
    symptom.kind != SymptomKind::UnderReplicated || sheet.shown.details.has(Detail::Sync)
}
