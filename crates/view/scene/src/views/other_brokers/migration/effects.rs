//! Draws the effects of a migration: a slot for each job, which should get exactly one effect.

use super::MigrationLayout;
use super::model::{Column, Columns};
use crate::drawing::{CaptionStyle, Click, Sheet};
use crate::target::{SystemPart, Target};
use crate::views::other_brokers::jobs::{Job, JobTiles, TileRole, TileRoute, frame};
use partitura_draw::symbols::{cross_symbol, cylinder};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, symbols};
use partitura_engine::apps::application::{Migration, MigrationOutcome, MigrationSide};
use partitura_format::{counted, grouped};

/// Draws the database into which the consumers of both sides of a migration write, with a slot for each job's effect.
/// `rows` collects the tiles of the queue and of the log.
pub(super) fn draw(
    sheet: &mut Sheet,
    rows: &mut [JobTiles; 2],
    layout: &MigrationLayout,
    columns: &Columns,
    migration: &Migration,
) {
    let is_down = false;
    let (shapes, inside) = cylinder(layout.effects, is_down);
    sheet.layer("database", shapes);
    let name = sheet.text(layout.effects.right() - 4.0, inside.y - 2.0, Ink::Soft, "database");
    sheet.caption(CaptionStyle::Patched, [name.end()]);
    let effects = migration.effects();
    let description = format!(
        "{} had an effect. Lost: {}. Done twice: {}.",
        counted(effects.applied, "job"),
        grouped(migration.lost()),
        grouped(effects.repeated)
    );
    sheet.part(
        "effects",
        layout.effects,
        description,
        Click::on(Target::System(SystemPart::Migration, None)),
    );

    let mut shapes = Vec::new();
    let y = inside.centre().y - 0.05 * inside.h;
    for (_, x, column) in layout.shown(columns) {
        shapes.extend(draw_column(sheet, rows, layout, column, layout.slot(x, y)));
    }
    sheet.layer("effects", shapes);
}

/// Draws a line at each cutover, where the jobs of one side end and those of the other begin.
pub(super) fn draw_cuts(sheet: &mut Sheet, layout: &MigrationLayout, columns: &Columns) {
    let mut shapes = Vec::new();
    for (index, x, column) in layout.shown(columns) {
        if index > 0 && columns.list[index - 1].owner != column.owner {
            let x = x - layout.pitch / 2.0;
            let [queue_lane, log_lane] = layout.lanes;
            let top = queue_lane.y;
            let bottom = log_lane.bottom();
            shapes.push(Ink::Text.stroke(2.5).path(PathData::lines(&[(x, top), (x, bottom)])));
            shapes.extend([top, bottom].map(|y| Ink::Text.fill().circle(Point::new(x, y), 3.5)));
        }
    }
    if !shapes.is_empty() {
        sheet.say("A cut divides the jobs between the two sides, by the time at which they were sent.");
    }
    sheet.layer("cuts", shapes);
}

/// Draws a job's effects in its `slot` of the database. The queue's consumer, Kafka's, both or neither may have applied
/// it. Adds a tile to `rows` for each effect, and returns the other shapes: arrows, marks, or the empty slot.
fn draw_column(
    sheet: &mut Sheet,
    rows: &mut [JobTiles; 2],
    layout: &MigrationLayout,
    column: &Column,
    slot: Rect,
) -> Vec<Shape> {
    let x = slot.centre().x;
    let mut shapes = Vec::new();
    // A job that went wrong gets a red frame: its bounds, a word for its id, and a description. The frame around two
    // effects is taller than the slot.
    let fault = if column.is_twice() {
        Some((
            Rect::new(slot.x - 2.0, slot.y - 0.65 * slot.h, slot.w + 4.0, 2.3 * slot.h),
            "twice",
            "had two effects",
        ))
    } else {
        column.is_lost.then_some((slot, "lost", "is lost"))
    };
    if let Some((rect, kind, description)) = fault {
        shapes.extend(frame(rect, Ink::Bad));
        let (subject, sequence) = column.message.id;
        let subject = sheet.shown.palette.text(subject);
        let id = format!("{kind}-{subject}-{sequence}");
        let description = format!("Job {sequence} about {subject} {description}.");
        sheet.hotspot(id, rect, description, Click::NOTHING);
    }
    if column.is_lost {
        shapes.extend(cross_symbol(slot.centre(), 0.36 * slot.w.min(slot.h), Ink::Bad));
    } else if !column.outcomes.contains(&MigrationOutcome::Effect) {
        shapes.push(symbols::empty_slots([slot], Ink::Edge));
    }

    for side in MigrationSide::BOTH {
        let (lane_edge, _) = layout.gap(side);
        // The queue is above the effects, and the log below them. Two effects are each shifted towards their side.
        let direction = if side == MigrationSide::Queue { 1.0 } else { -1.0 };
        let shift = if column.is_twice() {
            0.54 * direction * slot.h
        } else {
            0.0
        };
        let rect = Rect {
            y: slot.y - shift,
            ..slot
        };
        // The arrow leads from the side's lane to the effect, and leaves a gap at both ends.
        let from = Point::new(x, lane_edge + 4.0 * direction);
        let tip = Point::new(x, rect.centre().y - direction * (rect.h / 2.0 + 5.0));
        let mut arrow = PathData::lines(&[(from.x, from.y), (tip.x, tip.y)]);
        match column.outcome(side) {
            MigrationOutcome::Effect => {
                arrow.add_arrow(from, tip, 0.18 * slot.w + 1.0);
                let ink = if column.is_twice() { Ink::Bad } else { Ink::Ok };
                shapes.push(ink.stroke((0.07 * slot.w).max(1.6)).path(arrow));
                // The effect is a copy of the job's tile, which flies in from the middle of the lane.
                let onward = [Point::new(x, layout.lanes[side as usize].centre().y)];
                let tile = rows[side as usize].tile(
                    sheet,
                    Job::from(column.message.id),
                    TileRole::Copy,
                    rect,
                    TileRoute {
                        entry: &[],
                        onward: &onward,
                    },
                );
                rows[side as usize].put(sheet, tile);
            }
            // Only the side that is responsible for the job will have an effect.
            MigrationOutcome::Waiting if column.owner == side => {
                shapes.push(Ink::Soft.stroke(1.4).dashed().path(arrow));
            }
            _ => {}
        }
    }
    shapes
}
