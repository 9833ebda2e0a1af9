//! The names of the rows, their badges, and one more row that summarises the partitions without a row.

use super::{Cluster, descriptions};
use crate::drawing::{Click, Sheet};
use crate::symptom_marks::{SymptomMark, severity_ink};
use crate::target::Target;
use crate::worst_first::PartitionHealth;
use partitura_draw::symbols::{self, Badge};
use partitura_draw::{Ink, Point, Rect, around, text_at};
use partitura_engine::observe::PartitionView;
use partitura_format::{counted, grouped};
use partitura_lesson::Detail;
use partitura_run::derived::symptom::{Heat, Symptom, SymptomKind};
use tiny_sort::stable::sort;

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
const EMS_FOR_BADGES: f64 = 4.4;
const BADGE_DROP_SHARE: f64 = 0.3;
const MIN_BADGE_DROP: f64 = 7.0;

/// Draws the name of each row, a tint behind a row with a fault, and the summary of the `others` that have no row.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster, others: &[&PartitionView]) {
    let grid = &cluster.grid;
    let mut shapes = Vec::new();
    // A close-up shows only what its lesson step is about. It is the only grid without consumers.
    let is_close_up = !grid.parts.consumers;
    let Rect { x: left, w: width, .. } = grid.names;
    let right = grid.columns[grid.columns.len() - 1].right();
    for row in &cluster.rows {
        let index = row.partition.index;
        let name_bounds = grid.in_row(row.index, left, width);
        let row_bounds = grid.in_row(row.index, left, right - left);

        // A close-up draws the problem itself in detail, so its row needs no tint or colour.
        let symptom = if is_close_up {
            None
        } else {
            cluster.symptoms.of_partition(index)
        };
        if symptom.is_some_and(Symptom::is_fault) {
            shapes.push(
                Ink::Bad
                    .fill()
                    .faded(TINT_OPACITY)
                    .rect(row_bounds.inset(-TINT_MARGIN), TINT_RADIUS),
            );
        }

        // The name shrinks to fit its column, but in a lesson never below the normal font size.
        let label = text_at(left, name_bounds.centre().y, NAME_FONT, format!("P{index}")).strong();
        let font = (NAME_FONT * (width + 1.0) / label.width())
            .clamp(MIN_NAME_FONT, NAME_FONT)
            .min(MAX_FONT_SHARE * width)
            .max(if sheet.style.is_simplified { sheet.font } else { 0.0 })
            .floor();
        let ink = symptom.map_or(Ink::Text, |symptom| severity_ink(symptom.severity));
        shapes.push(ink.text(text_at(left, name_bounds.centre().y, font, label.text).strong()));

        // A lesson step rings the whole row. A close-up draws no other partitions, so there it rings only the name.
        let highlight_bounds = if is_close_up {
            around(name_bounds.centre(), name_bounds.w - NAME_MARGIN, NAME_HEIGHT)
        } else {
            row_bounds
        };
        sheet.target(Target::Partition(index), highlight_bounds);
        let id = format!("row-P{index}");
        let click = Click::on(Target::Partition(index));
        sheet.hotspot(id, name_bounds, descriptions::of_row(sheet, row), click);
        if !sheet.style.is_simplified {
            add_opener(sheet, index, name_bounds);
        }
    }

    if cluster.view.partitions.is_empty() {
        let middle = grid.in_row(0, left, right - left).centre();
        shapes.push(Ink::Soft.text(text_at(middle.x, middle.y, MESSAGE_FONT, "The topic does not exist.").middle()));
    }
    sheet.layer("rows", shapes);
    if let Some(rect) = grid.summary {
        draw_summary(sheet, cluster, rect, others);
    }
}

/// Adds a button below a partition's name, or beside it in a low row, that opens the stack of its replicas.
fn add_opener(sheet: &mut Sheet, index: u16, name: Rect) {
    const SIDE: f64 = 20.0;
    let (centre, width) = if name.h >= 3.0 * SIDE {
        (Point::new(name.x + SIDE / 2.0, name.centre().y + SIDE), SIDE)
    } else {
        (Point::new(name.right() + 0.2 * SIDE, name.centre().y), 0.6 * SIDE)
    };
    let bounds = around(centre, width, SIDE.min(name.h));
    let chevron = text_at(centre.x, centre.y, 0.8 * SIDE, "›").strong().middle();
    sheet.drawing.hints.push(Ink::Focus.text(chevron));
    let description = format!("Opens the replicas of P{index}, with their offsets aligned.");
    sheet.hotspot(
        format!("open-P{index}"),
        bounds,
        description,
        Click::on(Target::Replicas(Some(index))),
    );
}

/// Draws the row that counts the `others` by their symptom, such as `20 more partitions · all fine`.
fn draw_summary(sheet: &mut Sheet, cluster: &Cluster, rect: Rect, others: &[&PartitionView]) {
    let health = |partition: &&PartitionView| PartitionHealth::new(partition, &cluster.symptoms);
    let mut healths: Vec<PartitionHealth> = others.iter().map(health).collect();
    // Sorting puts the worst first, and equal ones next to each other.
    sort(&mut healths);
    let mut parts = vec![counted(healths.len() as u64, "more partition")];
    parts.extend(healths.chunk_by(|a, b| a == b).map(|alike| match alike[0] {
        PartitionHealth::Affected(_, kind) => format!("{} × {}", alike.len(), kind.label()),
        PartitionHealth::Fine if alike.len() == healths.len() => "all fine".to_owned(),
        PartitionHealth::Fine => format!("{} fine", alike.len()),
    }));

    let worst_ink = match healths.first() {
        Some(PartitionHealth::Affected(severity, _)) => Some(severity_ink(*severity)),
        _ => None,
    };
    // Parts are dropped from the end until the text fits.
    let label = |count: usize| {
        text_at(
            rect.x + SUMMARY_INDENT,
            rect.centre().y,
            SUMMARY_FONT.max(sheet.min_font),
            parts[..count].join(" · "),
        )
    };
    let fitting = (1..=parts.len())
        .rev()
        .map(label)
        .find(|label| label.width() <= rect.w - SUMMARY_PADDING);
    let mut shapes = symbols::lane(rect, worst_ink);
    shapes.push(
        worst_ink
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
    // Only a close-up has no consumers. Rows that are too close together leave no space for a badge.
    let has_badges = grid.parts.consumers && grid.pitch >= PITCH_FOR_BADGES.max(EMS_FOR_BADGES * sheet.min_font);
    if !has_badges {
        return;
    }

    let mut shapes = Vec::new();
    for row in &cluster.rows {
        let symptom = cluster.symptoms.of_partition(row.partition.index);
        // A row has one badge, for the first that applies: lost records, a symptom, or a hot partition.
        let badge = if row.lost > 0 {
            Badge {
                is_filled: true,
                ..Badge::new(format!("{} lost", grouped(row.lost)), Ink::Bad)
            }
        } else if let Some(symptom) = symptom
            && has_badge(sheet, symptom)
        {
            SymptomMark::from(symptom).badge()
        } else if sheet.style.details.has(Detail::Load)
            && Heat::from_partition(row.partition, cluster.view.partitions.len()).is_hot()
        {
            Badge::new("hot", Ink::Warn)
        } else {
            continue;
        };

        let position = Point::new(
            grid.names.x,
            grid.in_row(row.index, 0.0, 0.0).bottom() + (BADGE_DROP_SHARE * grid.gap()).max(MIN_BADGE_DROP),
        );
        shapes.extend(badge.sized(sheet.badge_font()).shapes(position));
    }
    // Records travel in the same gap. `labels` are painted in front of all layers, so they cannot cover a badge.
    sheet.drawing.labels.extend(shapes);
}

/// Whether a symptom gets a badge. A step that does not draw the ISR does not warn of under-replication.
fn has_badge(sheet: &Sheet, symptom: &Symptom) -> bool {
    symptom.kind != SymptomKind::UnderReplicated || sheet.style.details.has(Detail::Sync)
}
