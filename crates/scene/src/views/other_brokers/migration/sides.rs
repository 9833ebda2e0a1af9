//! The two sides of a migration: the queue that deletes, the log that keeps, and the reader of each.

use super::MigrationLayout;
use super::model::Columns;
use crate::drawing::{Click, Sheet};
use crate::target::Target;
use crate::views::other_brokers::row::{Job, ProductRow, TileRole, TileRoute, title};
use crate::views::other_brokers::{icons, producer};
use partitura_draw::symbols::{ConsumerStatus, ConsumerSymbol};
use partitura_draw::{Course, Ink, Point, READ_OPACITY, Rect, Shape, around, symbols};
use partitura_engine::apps::application::{Migration, MigrationOutcome, MigrationSide};

pub(super) fn draw(
    sheet: &mut Sheet,
    row: &mut ProductRow,
    board: &MigrationLayout,
    columns: &Columns,
    (side, migration): (MigrationSide, &Migration),
    card: Rect,
) {
    let lane = board.lanes[side as usize];
    let is_queue = side == MigrationSide::Queue;
    let name = if is_queue { "RabbitMQ" } else { "Kafka" };
    let reader = columns.reader(side);
    let from = Point::new(card.centre().x, if is_queue { card.y } else { card.bottom() });
    let corner = Point::new(from.x, lane.centre().y);
    let end = Point::new(lane.right(), lane.centre().y);
    let inlet = [Course::Vertical(from, corner), Course::Arc(corner, end, 0.0)];
    let is_open = migration.step().writes_to(side);
    // Kafka's samples do not have the jobs that went only to the queue.
    let is_fed = columns
        .list
        .last()
        .is_some_and(|last| producer::is_recent(sheet, last.message.sent_us));
    let mut shapes = match is_open && is_fed && producer::is_slow(sheet) {
        true => sheet.edge(&inlet, producer::edge_width(sheet)),
        false => producer::edge(sheet, &inlet, is_open, None),
    };
    let owner = columns
        .list
        .get(reader)
        .map_or(migration.step().in_charge(), |column| column.owner);
    let note = if owner == side {
        "its work counts"
    } else {
        "in the shadow"
    };
    let half = ProductRow::title_height(sheet) / 2.0;
    let start = Point::new(lane.x, if is_queue { lane.y - half } else { lane.bottom() + half });
    shapes.extend(title(sheet, start, lane.w, name, note));
    let x = board.x(reader);
    shapes.extend(match side {
        MigrationSide::Queue => draw_queue(sheet, row, board, columns, reader),
        MigrationSide::Kafka => {
            sheet
                .front
                .push(symbols::cursor(x - board.pitch / 2.0, lane, Ink::Text));
            symbols::open_lane(lane, board.slot(board.x(columns.list.len()), lane.centre().y), None)
        }
    });

    let entry = [from, corner, end];
    for (_, x, column) in board.shown(columns) {
        let id = column.message.id;
        let rect = board.slot(x, lane.centre().y);
        if column.outcome(side) == MigrationOutcome::Waiting {
            let job = Job {
                id,
                sent_us: Some(column.message.sent_us),
            };
            let tile = row.tile(
                sheet,
                job,
                TileRole::Original,
                rect,
                TileRoute {
                    entry: &entry,
                    onward: &[],
                },
            );
            row.put(sheet, tile);
        } else if column.is_processed_by(side) && !is_queue {
            let ink = Ink::without_letters(sheet.shown.palette.colour(id.0));
            shapes.push(ink.fill().faded(READ_OPACITY).record(rect));
        }
    }
    let (near, far) = board.gap(side);
    let size = (0.78 * (far - near).abs()).min(1.25 * board.pitch);
    let consumer_bounds = around(Point::new(x, near + (0.62 * size).copysign(far - near)), size, size);
    let mood = if owner == side {
        ConsumerStatus::Works
    } else {
        ConsumerStatus::Spare
    };
    shapes.extend(ConsumerSymbol::new(mood).shapes(consumer_bounds.centre(), 0.5 * size));
    row.layer(sheet, name, shapes);

    let description = format!(
        "The consumer of {name} works {}.",
        if owner == side { "with effects" } else { note }
    );
    if is_queue {
        sheet.part("consumers of rabbitmq", consumer_bounds, description, Click::NOTHING);
    } else {
        let topic = sheet.world.topic().name.clone();
        let group = sheet.world.group().name().to_owned();
        sheet.part(&topic, lane, "Kafka is the new side.".to_owned(), Click::NOTHING);
        sheet.target(Target::Group, consumer_bounds);
        sheet.part(&group, consumer_bounds, description, Click::NOTHING);
    }
}

/// Draws the queue from its reader onwards, because all earlier jobs are deleted. Adds the tile of the last deleted job
/// to the bin.
fn draw_queue(
    sheet: &mut Sheet,
    row: &mut ProductRow,
    board: &MigrationLayout,
    columns: &Columns,
    reader: usize,
) -> Vec<Shape> {
    let lane = board.lanes[0];
    let head = board.x(reader) - 0.56 * board.pitch;
    let width = (0.8 * lane.h).min(1.1 * board.pitch);
    let bin = Rect::new(head - width - 0.18 * board.pitch, lane.y, width, lane.h);
    if let Some(last) = columns.list[..reader]
        .last()
        .filter(|last| last.is_processed_by(MigrationSide::Queue))
    {
        let scrap = around(
            Point::new(bin.centre().x, bin.y + 0.7 * bin.h),
            0.3 * bin.w,
            0.3 * bin.h,
        );
        let tile = row.tile(
            sheet,
            Job::from(last.message.id),
            TileRole::Original,
            scrap,
            TileRoute::default(),
        );
        row.put(sheet, tile.quiet_if(true));
    }
    let pipe = Rect {
        x: head,
        w: lane.right() - head,
        ..lane
    };
    icons::pipe(pipe, false)
        .into_iter()
        .chain(symbols::bin(bin, Ink::Soft))
        .collect()
}
