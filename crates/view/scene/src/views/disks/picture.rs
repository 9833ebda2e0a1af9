//! Draws the machines: the memory as a chip, the disk as a cylinder, and a lane for each replica.

use super::blocks::{BlockState, RecordBlock};
use super::lamps;
use super::level::{DiskContent, DiskLevel};
use super::machine::{FlushMode, Machine, ReplicaLane, ReplicaRole};
use super::scene::{DisksScene, Receipts};
use crate::drawing::{Click, Sheet};
use crate::palette::NO_RECORD;
use crate::process::ProcessStatus;
use crate::symptom_marks::SymptomMark;
use crate::target::Target;
use partitura_draw::symbols::{self, CrownState};
use partitura_draw::{
    Colour, Ink, KeyMark, PathData, Point, RecordLook, Rect, Shape, Tile, TileId, draw_tiles, text_at,
};
use partitura_format::grouped;

/// Below this width, a machine has no space for the names of its parts.
const NARROW: f64 = 170.0;

/// Lays out and draws the view *Disks*: the racks, the machines, the lamps and the legend.
pub(in crate::views) fn draw(sheet: &mut Sheet) {
    if sheet.shown.view.brokers.is_empty() {
        return sheet.nothing_to_show("No broker is running yet.");
    }

    let scene = DisksScene::from_world(sheet.focus, sheet.shown, sheet.style.details, sheet.size);
    sheet.grow_to(scene.size.1);
    sheet.say(scene.description(sheet.style.hides_losses));

    for rack in &scene.racks {
        let name = text_at(
            rack.rect.centre().x,
            rack.rect.bottom() - 9.0,
            sheet.badge_font(),
            &rack.name,
        )
        .middle();
        sheet.back.extend([
            Ink::Edge.stroke(2.0).rect(rack.rect, 6.0),
            Ink::Soft.text(name.fit(rack.rect.w)),
        ]);
    }
    if let Some(receipts) = &scene.receipts {
        draw_receipts(sheet, receipts);
    }
    scene.machines.iter().for_each(|machine| draw_machine(sheet, machine));
    // A curved arrow leads from the leader to each replica that is catching up.
    for (partition, [from, bend, to]) in &scene.catch_up_arrows {
        let mut arrow = PathData::default();
        arrow.move_to(from.x, from.y).quadratic_to([bend.x, bend.y, to.x, to.y]);
        arrow.add_arrow(*bend, *to, 8.0);
        sheet
            .front
            .push(Ink::Key(colour(Some(*partition))).stroke(2.5).path(arrow));
    }
    if let Some((all_lamps, bounds)) = &scene.lamps {
        lamps::draw(sheet, all_lamps, &scene.machines, *bounds);
    }

    let legend = text_at(
        scene.size.0 / 2.0,
        scene.size.1 - 9.0,
        sheet.badge_font(),
        scene.legend(),
    )
    .middle();
    sheet.front.push(Ink::Faint.text(legend.fit_parts(scene.size.0)));
    sheet.symptom_badge(
        SymptomMark::from_worst(&sheet.shown.marked_symptoms()),
        Point::new(8.0, 9.5),
    );
}

/// Returns the colour of a partition, or of the other topics for `None`. Red is never used, because it marks lost
/// records.
fn colour(partition: Option<u16>) -> Colour {
    Colour::from_rank(partition.map_or(7, |index| [1, 2, 0, 3, 6, 4][usize::from(index % 6)]))
}

/// Returns the tile of a block. `lane_id` distinguishes blocks with the same number in different lanes.
fn tile(block: &RecordBlock, lane_id: u16, colour: Colour) -> Tile {
    let id = TileId {
        subject: NO_RECORD,
        sequence: block.number as u32,
        instance: lane_id,
    };
    let look = match block.state {
        BlockState::InMemory => RecordLook::Uncommitted,
        BlockState::Stored => RecordLook::Plain,
        BlockState::Lost => RecordLook::Lost,
    };
    // A block is no single record, so it has no key. A new one flies in from `block.from`, the source of its records.
    Tile::new(
        id,
        KeyMark {
            colour,
            ..KeyMark::blank()
        },
        block.rect,
    )
    .with_look(look)
    .along(block.from)
}

/// Draws the producers' box: the acknowledged records as blocks, with their number and that of the lost ones.
fn draw_receipts(sheet: &mut Sheet, receipts: &Receipts) {
    let rect = receipts.rect;
    let y = receipts.rect.y + 11.0;
    let is_down = false;
    let mut shapes = symbols::card(rect, is_down, None);
    // The icon is on the left, and the text right of it. Both are placed relative to the card's height.
    shapes.extend(symbols::producer(
        Point::new(rect.x + 0.42 * rect.h, rect.centre().y),
        0.26 * rect.h,
        Ink::Soft,
    ));
    shapes.push(Ink::Text.text(text_at(
        rect.x + 0.8 * rect.h,
        y,
        sheet.badge_font(),
        format!("{} acknowledged", grouped(receipts.acknowledged)),
    )));
    let lost = text_at(
        rect.right() - 10.0,
        y,
        sheet.badge_font(),
        format!("{} lost", grouped(receipts.lost)),
    )
    .strong()
    .end();
    // A lesson step hides the losses that belong to earlier steps.
    let shows_losses = !sheet.style.hides_losses;
    if shows_losses && receipts.lost > 0 {
        shapes.push(Ink::Bad.text(lost));
    }

    let blocks = receipts
        .blocks
        .iter()
        .filter(|block| shows_losses || block.state != BlockState::Lost);
    // The id of a machine's lane contains its broker's, which is at least 1. So 0 is free for this box.
    let lane_id = 0;
    let first_partition = Some(0);
    let tiles = Vec::from_iter(blocks.map(|block| tile(block, lane_id, colour(first_partition))));
    shapes.extend(draw_tiles(tiles.iter()));
    sheet.layer("receipts", shapes);

    sheet.target(Target::Producers, rect);
    let acknowledged = grouped(receipts.acknowledged);
    let description = if shows_losses {
        format!(
            "The producers: {acknowledged} acknowledged, {} lost.",
            grouped(receipts.lost)
        )
    } else {
        format!("The producers: {acknowledged} acknowledged.")
    };
    sheet.hotspot(
        "disks-receipts".to_owned(),
        rect,
        description,
        Click::on(Target::Producers),
    );
}

/// Draws one broker's machine with the blocks of its records. A removed broker has only its frame and its header.
fn draw_machine(sheet: &mut Sheet, machine: &Machine) {
    let font = sheet.badge_font();
    let layout = machine.layout;
    let status = machine.status;
    let id = format!("machine-{}", machine.broker.0);
    // A process that runs with a problem gets a border in the colour of its status.
    let is_down = !status.runs();
    let mut shapes = match status {
        ProcessStatus::Running => symbols::card(layout.frame, is_down, None),
        ProcessStatus::Removed => vec![symbols::empty_card(layout.frame)],
        _ if !is_down => symbols::card(layout.frame, is_down, Some(status.ink())),
        _ => symbols::dead_card(layout.frame, status.ink()),
    };
    shapes.extend(head(machine, font));
    if status != ProcessStatus::Removed {
        if let Some(memory) = layout.memory {
            shapes.extend(memory_box(machine, memory, font));
        }

        // The disk is a cylinder: its side, then the fill level, and then its outline, which is red if it is full.
        let lid_height = (layout.disk.w * 0.03).min(6.0);
        let body = Rect {
            h: layout.disk.h - lid_height / 2.0,
            ..layout.disk
        };
        let [side, outline] = symbols::cylinder_paths(body, lid_height, body.y);
        let is_full = machine.level.as_ref().is_some_and(|level| level.percent >= 99);
        shapes.push(Ink::Cell.fill().path(side));
        if let Some(disk_level) = &machine.level {
            shapes.extend(level(disk_level, layout.disk, machine.has_only_level(), font));
        }
        let pen = if is_full {
            Ink::Bad.stroke(4.0)
        } else {
            Ink::Soft.stroke(1.5)
        };
        shapes.push(pen.path(outline));
        // Without a memory chip, a fill level takes the place of the lanes.
        if !machine.has_only_level() {
            shapes.extend(machine.lanes.iter().flat_map(|replica| lane(replica, font)));
        }
    }
    sheet.layer(&id, shapes);

    for lane in &machine.lanes {
        // The high byte is the broker, and the low byte the partition, or 255 for the other topics.
        let lane_id = u16::from(machine.broker.0) << 8 | lane.partition.unwrap_or(255);
        lane.blocks
            .iter()
            .for_each(|block| sheet.record(tile(block, lane_id, colour(lane.partition))));
    }
    sheet.target(Target::Broker(machine.broker), layout.frame);
    sheet.hotspot(
        id,
        layout.frame,
        machine.description(),
        Click::on(Target::Broker(machine.broker)),
    );
}

/// Returns a machine's header: a power symbol (struck out during a power cut), the name, and the state or the disk
/// usage.
fn head(machine: &Machine, font: f64) -> Vec<Shape> {
    const BOLT: [(f64, f64); 6] = [
        (0.25, -1.0),
        (-0.62, 0.12),
        (-0.12, 0.12),
        (-0.25, 1.0),
        (0.62, -0.12),
        (0.12, -0.12),
    ];
    let frame = machine.layout.frame;
    let is_off = machine.status == ProcessStatus::PoweredOff;
    let bolt = Point::new(frame.x + 13.0, frame.y + 13.0);
    let bolt_ink = if is_off { Ink::Edge } else { Ink::Ok };
    let mut shapes = vec![bolt_ink.fill().path(PathData::scaled_lines(bolt, 8.0, &BOLT).closed())];
    if is_off {
        let strike = PathData::scaled_lines(bolt, 7.0, &[(-1.0, -1.0), (1.0, 1.0)]);
        shapes.push(Ink::Bad.stroke(2.5).path(strike));
    }

    // The notice on the right gets its space first, and the name gets the rest.
    let suffix = if frame.w >= NARROW { " full" } else { "" };
    let usage = machine
        .level
        .as_ref()
        .map(|level| format!("{} %{suffix}", level.percent));
    let ink = if machine.status.notice().is_some() {
        machine.status.ink()
    } else {
        Ink::Soft
    };
    // The card of a machine that is down can have a cross in this corner, which needs space.
    let right = frame.right() - if machine.status.is_gone() { 15.0 } else { 6.0 };
    let notice = machine.status.notice().or(usage).map(|text| {
        text_at(right, bolt.y, font, text)
            .end()
            .fit_parts(right - bolt.x - 28.0)
    });
    let space = notice.as_ref().map_or(right, |notice| notice.bounds().x) - bolt.x - 9.0;
    let name = text_at(bolt.x + 8.0, bolt.y, font.max(13.0), &machine.name).strong();
    // "Broker 1" becomes "B1" if it does not fit.
    shapes.push(Ink::Text.text(name.clone().or(name.text(machine.name.replace("Broker ", "B")), space)));
    shapes.extend(notice.map(|notice| ink.text(notice)));
    shapes
}

/// Returns the shapes of the memory chip and its arrow to the disk. A ring around the arrow counts down to the
/// write-back.
fn memory_box(machine: &Machine, memory: Rect, font: f64) -> Vec<Shape> {
    const ARROW: [(f64, f64); 7] = [
        (-0.35, -1.0),
        (0.35, -1.0),
        (0.35, 0.0),
        (0.9, 0.0),
        (0.0, 1.0),
        (-0.9, 0.0),
        (-0.35, 0.0),
    ];
    let disk = machine.layout.disk;
    let mut shapes = vec![Ink::Paper.fill().edged(Ink::Edge, 1.0).rect(memory, 5.0)];

    // The arrow is in the gap below the memory: on the right if the name fits beside it, and else in the middle.
    let gap = disk.y - memory.bottom();
    let y = memory.bottom() + 0.46 * gap;
    let radius = (0.32 * gap).min(12.0);
    let name = text_at(memory.x, y - 2.0, font, "memory");
    let has_space = name.bounds().right() + 1.5 * radius <= memory.right() - 1.2 * radius;
    let x = if has_space {
        memory.right() - 1.2 * radius
    } else {
        memory.centre().x
    };
    let centre = Point::new(x, y);

    let arrow = |ink: Ink, size: f64| ink.fill().path(PathData::scaled_lines(centre, size, &ARROW).closed());
    // The operating system writes records back after a delay, unless the broker flushes each write at once.
    match machine.flush_mode {
        Some(FlushMode::WrittenBack(time_left)) => shapes.extend(
            symbols::ring(centre, radius, time_left, Ink::Warn)
                .into_iter()
                .chain([arrow(Ink::Soft, 0.55 * radius)]),
        ),
        Some(FlushMode::Flushed) => shapes.push(arrow(Ink::Ok, 1.1 * radius)),
        None => {}
    }
    if has_space {
        let is_flushed = machine.flush_mode == Some(FlushMode::Flushed);
        shapes.push(if is_flushed {
            Ink::Ok.text(name.text("fsync").strong())
        } else {
            Ink::Soft.text(name)
        });
    }
    shapes
}

/// Returns the shapes of a disk's fill level. With `is_alone` the level replaces the record blocks; otherwise it is a
/// pale background for them.
fn level(level: &DiskLevel, disk: Rect, is_alone: bool, font: f64) -> Vec<Shape> {
    let opacity = if is_alone { 1.0 } else { 0.35 };
    let x = disk.centre().x;
    let mut shapes = Vec::new();
    for (kind, bounds) in &level.layers {
        match kind {
            DiskContent::Log(partition) => {
                shapes.push(Ink::Key(colour(*partition)).fill().faded(opacity).rect(*bounds, 0.0));
            }
            DiskContent::Deleted => {
                shapes.push(Ink::Edge.fill().faded(0.45 * opacity).rect(*bounds, 0.0));
                let name = text_at(x, bounds.centre().y, font, "deleted").middle();
                if is_alone && bounds.h >= 24.0 {
                    shapes.push(Ink::Text.text(name));
                }
            }
        }
    }

    if is_alone && level.is_filling {
        // A dashed stream pours in from above while records are being written.
        let inflow = PathData::lines(&[(x, disk.y - 6.0), (x, level.surface)]);
        shapes.push(Ink::Soft.stroke(7.0).flat().dashed().path(inflow));
    }
    // A dashed line marks the level at which the alert fires.
    shapes.extend(level.limit.map(|y| {
        Ink::Text
            .stroke(2.0)
            .dashed()
            .path(PathData::lines(&[(disk.x, y), (disk.right(), y)]))
    }));
    shapes
}

/// Returns the background of a replica's lane, and below it the crown and the partition's name, as far as they fit.
fn lane(lane: &ReplicaLane, font: f64) -> Vec<Shape> {
    let rect = lane.rect;
    let ink = Ink::Key(colour(lane.partition));
    let leads = lane.role == ReplicaRole::Leader;
    let mut shapes = vec![ink.fill().faded(0.1).rect(rect, 3.0)];
    if lane.role == ReplicaRole::CatchingUp {
        shapes.push(ink.stroke(1.5).dashed().rect(rect, 3.0));
    }

    let fits_crown_and_name = rect.w >= 44.0;
    let x = rect.centre().x;
    let y = rect.bottom() + 10.0;
    if leads {
        shapes.push(symbols::crown(
            Point::new(if fits_crown_and_name { x - 11.0 } else { x }, y),
            rect.w.min(16.0),
            CrownState::Active,
        ));
    }
    // A narrow lane has room for the crown or the name, and a very narrow one not even for the name. The lane of all
    // other topics has no partition.
    if fits_crown_and_name || (!leads && rect.w >= 20.0) {
        let name = lane.partition.map_or("…".to_owned(), |index| format!("P{index}"));
        shapes.push(Ink::Soft.text(text_at(if leads { x + 9.0 } else { x }, y, font, name).middle()));
    }
    shapes
}
