//! Draws the producers to the left of the rows. Their buffer is shown as one container per partition.

use super::layout::HASH;
use super::routes::PRODUCE_PORT;
use super::{Cluster, descriptions};
use crate::computation;
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::brokers::partition::PartitionRow;
use partitura_draw::symbols::{self, Stack};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, text_at};
use partitura_engine::base::{BrokerId, NodeId};
use partitura_format::grouped;
use partitura_lesson::ViewId;
use partitura_run::derived::symptom::Symptom;

// The header of the producers' column.
const WIDTH_EMS: f64 = 8.5;
const FONT_SHARE: f64 = 0.24;
const MAX_FONT: f64 = 17.0;
const LINE_HEIGHT: f64 = 1.2;
const SYMBOL_HEIGHT_SHARE: f64 = 0.36;
const SYMBOL_WIDTH_SHARE: f64 = 0.3;

// The route of blocked writes, which ends at a no-entry sign.
const ROUTE_BEND: f64 = 4.0;
const NO_ENTRY_SHARE: f64 = 0.24;
const MIN_NO_ENTRY_RADIUS: f64 = 5.0;

const HASH_FONT: f64 = 11.0;

// The buffer of a partition.
const PADDING_SHARE: f64 = 0.08;
const MIN_PADDING: f64 = 3.0;
const MAX_PADDING: f64 = 12.0;
const BUFFER_OVERHANG: f64 = 0.55;
const BUFFER_RADIUS: f64 = 4.0;
const WALL_STROKE: f64 = 1.5;
const SQUARES_PER_ROW: f64 = 10.0;
const MIN_SQUARE: f64 = 6.0;
const MIN_SCALE_RECORDS: f64 = 20.0;

// The count above a buffer.
const HEIGHT_FOR_COUNT: f64 = 56.0;
const COUNT_HEIGHT: f64 = 17.0;
const WIDTH_FOR_LARGE_COUNT: f64 = 90.0;
const LARGE_COUNT_FONT: f64 = 14.0;
const COUNT_FONT: f64 = 11.0;
const COUNT_RISE: f64 = 10.0;

/// The seconds of traffic that fill a partition's buffer drawing to two thirds. It never overflows: the more records
/// wait, the more each square represents.
const SCALE_SECONDS: f64 = 6.0;

/// Draws the producers' column: its header, and the buffer of each row if the step shows buffers.
pub(super) fn draw(sheet: &mut Sheet, cluster: &Cluster) {
    let grid = &cluster.grid;
    let rect = cluster.grid.producers;
    let symptom = cluster
        .symptoms
        .of_producers()
        .map(|symptom| severity_ink(symptom.severity));
    let is_down = false;
    let mut shapes = symbols::card(rect, is_down, symptom);
    let stuck: u64 = cluster
        .rows
        .iter()
        .filter(|row| row.blocking_symptom(sheet).is_some())
        .map(|row| row.waiting)
        .sum();

    let font = (rect.w / WIDTH_EMS)
        .min(grid.header * FONT_SHARE)
        .clamp(sheet.min_font, MAX_FONT)
        .floor();
    let line = |y: f64, text: String| text_at(rect.centre().x, y, font, text).strong().middle();
    let name = if cluster.view.producers.len() == 1 {
        "Producer"
    } else {
        "Producers"
    };
    let label_y = rect.y + grid.header - 0.5 * font;
    // While records are stuck, their count replaces the name. The label is the first variant that fits, if any.
    let (ink, variants) = if stuck == 0 {
        (Ink::Text, vec![name.to_owned()])
    } else {
        (Ink::Warn, vec![format!("{} wait", grouped(stuck)), grouped(stuck)])
    };
    let label = variants
        .into_iter()
        .map(|text| line(label_y, text))
        .find(|label| label.width() <= rect.w + 2.0);

    // The producer's symbol takes the part of the header above the label.
    let symbol_height = grid.header - if label.is_some() { LINE_HEIGHT * font } else { 0.0 };
    let centre = Point::new(rect.centre().x, rect.y + 2.0 + symbol_height / 2.0);
    shapes.extend(symbols::producer(
        centre,
        (SYMBOL_HEIGHT_SHARE * symbol_height).min(SYMBOL_WIDTH_SHARE * rect.w),
        Ink::Soft,
    ));
    shapes.extend(label.map(|label| ink.text(label)));
    sheet.layer("producers", shapes);

    if grid.parts.buffer {
        for row in &cluster.rows {
            let shapes = buffer_shapes(sheet, cluster, row);
            sheet.layer(format!("vessel-P{}", row.partition.index), shapes);
        }
    }

    sheet.target(Target::Producers, rect);
    let description = descriptions::of_producers(sheet);
    let click = Click::on(Target::Producers);
    sheet.hotspot("producers".to_owned(), rect, description, click).value = Some(stuck);
}

/// Draws the records that the producers buffer for one partition until they are acknowledged. The container reaches
/// down to the route on which they leave.
fn buffer_shapes(sheet: &Sheet, cluster: &Cluster, row: &PartitionRow) -> Vec<Shape> {
    let grid = &cluster.grid;
    let column = cluster.grid.producers;
    let pad = (column.w * PADDING_SHARE).clamp(MIN_PADDING, MAX_PADDING).floor();
    let mut rect = grid.in_row(row.index, column.x + pad, column.w - 2.0 * pad);
    rect.h += BUFFER_OVERHANG * grid.gap();
    let corners = [
        (rect.x, rect.y),
        (rect.x, rect.bottom()),
        (rect.right(), rect.bottom()),
        (rect.right(), rect.y),
    ];
    let walls = PathData::rounded(&corners.map(|(x, y)| Point::new(x, y)), BUFFER_RADIUS);

    let count_height = if rect.h >= HEIGHT_FOR_COUNT { COUNT_HEIGHT } else { 0.0 };
    let space = Rect::new(rect.x, rect.y + count_height, rect.w, rect.h - count_height).inset(MIN_PADDING);
    let stack = Stack::with_side(space, (space.w / SQUARES_PER_ROW).max(MIN_SQUARE));
    // The fill level approaches 1 but never reaches it, so that any backlog fits and still visibly grows. It is about
    // two thirds at `scale_records`. A square stands for at least one record.
    let scale_records = f64::from(sheet.focus.rate()) * SCALE_SECONDS / cluster.view.partitions.len().max(1) as f64;
    let level = 1.0 - (-(row.waiting as f64) / scale_records.max(MIN_SCALE_RECORDS)).exp();
    let squares = ((level * stack.capacity() as f64).ceil() as u64).min(row.waiting);

    let is_stuck = row.blocking_symptom(sheet).is_some();
    let mut shapes = vec![
        Ink::Paper
            .fill()
            .edged(if is_stuck { Ink::Warn } else { Ink::Edge }, WALL_STROKE)
            .path(walls),
        Ink::Edge.fill().path(stack.squares(squares)),
    ];

    // With only one row, the count is already in the header of the column.
    if is_stuck && count_height > 0.0 && squares > 0 && cluster.rows.len() > 1 {
        let font = if rect.w >= WIDTH_FOR_LARGE_COUNT {
            LARGE_COUNT_FONT
        } else {
            COUNT_FONT
        };
        let label = text_at(
            rect.centre().x,
            stack.slot(squares - 1).y - COUNT_RISE,
            font.max(sheet.min_font),
            grouped(row.waiting),
        );
        shapes.push(Ink::Warn.text(label.strong().middle()));
    }
    shapes
}

/// Draws the route of stuck records, which ends in a no-entry symbol below the replica that blocks them.
pub(super) fn draw_barriers(sheet: &mut Sheet, cluster: &Cluster) {
    let mut shapes = Vec::new();
    for row in &cluster.rows {
        let route = row
            .blocking_symptom(sheet)
            .map(|symptom| blocked_route(cluster, row, symptom));
        if let Some(route @ [.., end]) = route.as_deref() {
            shapes.push(
                Ink::Warn
                    .stroke(2.5)
                    .dashed()
                    .path(PathData::rounded(route, ROUTE_BEND)),
            );
            let radius = (cluster.grid.gap() * NO_ENTRY_SHARE).max(MIN_NO_ENTRY_RADIUS);
            shapes.extend(symbols::no_entry_symbol(*end, radius));
        }
    }
    sheet.layer("barriers", shapes);
}

/// Returns the route from the producers to the replica that blocks their records. Empty if no replica blocks them,
/// because the buffer is draining.
fn blocked_route(cluster: &Cluster, row: &PartitionRow, symptom: &Symptom) -> Vec<Point> {
    let view = cluster.view;
    let grid = &cluster.grid;
    let partition = row.partition;
    let (client_y, replica_y) = grid.route_ys(row.index);
    let start = Point::new(grid.producers.right(), client_y);

    // The route leads to the broker that the symptom names if that is outside the ISR, and else to the leader.
    let awaited = symptom.nodes.iter().find_map(|node| match node {
        NodeId::Broker(id) => Some(BrokerId(*id)),
        _ => None,
    });
    let target = awaited.filter(|id| !partition.isr.contains(id)).or(partition.leader);
    let Some(column) = target.and_then(|id| cluster.column(id)) else {
        // There is no such broker, as in a partition without a leader. The route ends below the partition's name.
        return vec![start, Point::new(grid.names.centre().x, client_y)];
    };

    let broker = &view.brokers[column];
    let cell = grid.cell(row.index, column);
    let status = ProcessStatus::from_broker(broker, view);
    // Records enter a replica at its inlet. The route ends there unless the replica is a working leader.
    let inlet = Point::new(cell.x + PRODUCE_PORT * cell.w, client_y);
    let is_silent = !status.runs() || status == ProcessStatus::CutOff;
    if is_silent || partition.leader != Some(broker.id) || partition.unavailable_since_us.is_some() {
        return vec![start, inlet];
    }

    // The leader has the records, and waits for a follower.
    let follower = awaited
        .filter(|id| Some(*id) != partition.leader)
        .and_then(|id| cluster.cell(row, id));
    let Some(cell) = follower else { return Vec::new() };
    vec![
        start,
        inlet,
        Point::new(inlet.x, replica_y),
        Point::new(cell.centre().x, replica_y),
    ]
}

/// Draws the line that explains the partition of the last key, or of the key that the step is about.
pub(super) fn draw_hash(sheet: &mut Sheet, cluster: &Cluster) {
    if !cluster.grid.parts.hash {
        return;
    }

    // Prefer the key of the first highlighted record, and then a key that the lesson step points at.
    let explained_key = sheet.named.first().map(|((subject, _), _)| *subject).or_else(|| {
        sheet.shown.pointed.targets.iter().find_map(|target| match target {
            Target::Key(subject) => Some(*subject),
            _ => None,
        })
    });
    let lines = computation::lines(sheet.focus, cluster.view, explained_key);
    let space = cluster.grid.above;
    let label = |text: String| text_at(space.x, HASH / 2.0, HASH_FONT.max(sheet.min_font), text).mono();
    if let [first, .., last] = &lines[..] {
        // `or` falls back to a shorter label if one does not fit: first without the middle steps, then only the last.
        let label = label(lines.join("  ")).or(
            label(format!("{first}  {last}")).or(label(last.clone()), space.w),
            space.w,
        );
        let click = Click::inside(Target::Computation, ViewId::Keys.into());
        sheet.hotspot(
            "computation".to_owned(),
            Rect::new(space.x, 0.0, space.w, HASH),
            lines.join(" "),
            click,
        );
        sheet.layer("computation", vec![Ink::Soft.text(label)]);
    }
}
