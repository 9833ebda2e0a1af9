//! The two sides of a migration: the queue that deletes, the log that keeps, and the consumer of each.

use super::MigrationLayout;
use super::model::Columns;
use crate::drawing::{Click, ConsumerLook, Sheet};
use crate::process::ProcessStatus;
use crate::target::Target;
use crate::views::other_brokers::jobs::{Job, JobTiles, TileRole, TileRoute};
use crate::views::other_brokers::row::{ProductRow, title};
use partitura_draw::symbols::{cursor, open_lane};
use partitura_draw::{Course, Ink, Point, RecordLook, Rect, Shape, around};
use partitura_engine::apps::application::{Migration, MigrationOutcome, MigrationSide};

/// Draws one side of a migration, RabbitMQ's queue or Kafka's log: its lane, its title, its jobs and its consumer.
/// `producer` is the bounds of the producer's card.
pub(super) fn draw(
    sheet: &mut Sheet,
    jobs: &mut JobTiles,
    layout: &MigrationLayout,
    columns: &Columns,
    (side, migration): (MigrationSide, &Migration),
    producer: Rect,
) {
    let is_queue = side == MigrationSide::Queue;
    let name = if is_queue { "RabbitMQ" } else { "Kafka" };
    let lane = layout.lanes[side as usize];
    let y = lane.centre().y;
    // Each column is a job. The cursor stands before the first one that this side has yet to process.
    let next_job = columns.reader(side);
    let reader_x = layout.x(next_job) - layout.pitch / 2.0;
    // The jobs come down from the producer, and turn into this side's lane.
    let trunk = Point::new(producer.right() - 8.0, producer.bottom());
    let entry = [trunk, Point::new(trunk.x, y), Point::new(lane.right(), y)];
    // An edge without width is drawn dashed, because nothing passes.
    let width = if migration.step().writes_to(side) { 3.0 } else { 0.0 };
    let mut shapes = sheet.edge(&Course::through(&entry, 8.0), width);

    // The queue deletes the jobs that were processed, so its lane begins at the cursor.
    let left = if is_queue { reader_x } else { lane.x };
    let slot = layout.slot(layout.x(columns.list.len()), y);
    shapes.extend(open_lane(
        Rect::new(left, lane.y, lane.right() - left, lane.h),
        slot,
        None,
    ));
    shapes.push(cursor(reader_x, lane, Ink::Text));

    // The owner is the side whose consumer applies the effects of the next job. The other side only shadows it.
    let owner = columns
        .list
        .get(next_job)
        .map_or(migration.step().in_charge(), |column| column.owner);
    let note = if owner == side {
        "its work counts"
    } else {
        "in the shadow"
    };
    let half = ProductRow::title_height(sheet) / 2.0;
    let start = Point::new(lane.x, if is_queue { lane.y - half } else { lane.bottom() + half });
    shapes.extend(title(sheet, start, producer.x - lane.x, name, note).map(Shape::Text));
    sheet.layer(name, shapes);

    for (_, x, column) in layout.shown(columns) {
        // Both sides show the jobs that wait. Only Kafka keeps a job after it is processed.
        let is_kept = !is_queue && column.is_processed_by(side);
        if is_kept || column.outcome(side) == MigrationOutcome::Waiting {
            let job = Job {
                id: column.message.id,
                sent_us: Some(column.message.sent_us),
            };
            let route = TileRoute {
                entry: &entry,
                onward: &[],
            };
            let tile = jobs.tile(sheet, job, TileRole::Original, layout.slot(x, y), route);
            jobs.put(sheet, tile.with_look(RecordLook::read_if(is_kept)));
        }
    }

    // The consumer's card stands in the gap between its lane and the effects.
    let (lane_edge, effects_edge) = layout.gap(side);
    let size = (0.8 * (effects_edge - lane_edge).abs()).min(1.4 * layout.pitch);
    let card = around(
        Point::new(layout.x(next_job), lane_edge.midpoint(effects_edge)),
        size,
        size,
    );
    // A consumer in the shadow has the dashed card of one without a partition.
    let look = ConsumerLook::new(None, ProcessStatus::Running, owner == side);
    let shapes = sheet.consumer_card(&look).frame(card);
    sheet.layer(format!("{name}-consumer"), shapes);
    sheet.keep_clear(card);
    let description = format!(
        "The consumer of {name} works {}.",
        if owner == side { "with effects" } else { note }
    );
    if is_queue {
        sheet.part("consumers of rabbitmq", card, description, Click::NOTHING);
    } else {
        let topic = sheet.focus.topic().name.clone();
        let group = sheet.focus.group().name().to_owned();
        sheet.part(&topic, lane, "Kafka is the new side.".to_owned(), Click::NOTHING);
        sheet.target(Target::Group, card);
        sheet.part(&group, card, description, Click::NOTHING);
    }
}
