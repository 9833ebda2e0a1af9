//! The line above the stack: the producers, the partition's name, and the records that it has lost.

use super::{Stack, buffer};
use crate::drawing::Slot;
use crate::drawing::{Click, Sheet};
use crate::symptom_marks::SymptomMark;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::views::brokers::{controller, descriptions};
use partitura_draw::symbols::{Badge, Stack as Squares};
use partitura_draw::{Ink, KeyMark, Point, RecordLook, Rect, Shape, Tile, TileId};
use partitura_format::{counted, grouped};
use partitura_lesson::Detail;
use partitura_run::controls::stage::StageTab;

const GAP: f64 = 10.0;
/// The most lost records that get a square.
const MAX_LOST: u64 = 60;

/// Draws the header above the stack of replicas: the producers' card, the partition's name, and one notice.
/// `is_opened` tells whether the user has opened the partition from the overview.
pub(super) fn draw(sheet: &mut Sheet, stack: &Stack, is_opened: bool) {
    let layout = &stack.layout;
    let row = &stack.row;
    let symptoms = sheet.shown.marked_symptoms();
    let card = &layout.producers;
    sheet.layer(
        "producers",
        card.shapes(symptoms.of_producers().map(|symptom| severity_ink(symptom.severity))),
    );
    sheet.target(Target::Producers, card.rect);
    if sheet.has_controls(StageTab::Failover) {
        let middle = 0.45 * sheet.size.0;
        sheet.slot_above(Slot::Producer, card.rect.x, middle);
        sheet.slot_above(
            Slot::Isr,
            middle,
            layout.shelves.first().map_or(middle, |shelf| shelf.frame.right()),
        );
    }
    // Waiting records count as stuck only while a symptom blocks the writes.
    let stuck = if row.blocking_symptom(sheet).is_some() {
        row.waiting
    } else {
        0
    };
    buffer::draw(sheet, stack, stuck);
    let description = descriptions::of_producers(sheet);
    sheet
        .hotspot(
            "producers".to_owned(),
            card.rect,
            description,
            Click::on(Target::Producers),
        )
        .value = Some(stuck);

    // The space right of the name goes to the most urgent notice: lost records, a symptom outside the brokers, a lost
    // quorum that no controller card shows, or else the dedicated controllers.
    let y = layout.head.centre().y;
    let x = draw_name(sheet, stack, layout.head.x + GAP, is_opened) + GAP;
    let rest = Rect::new(x, layout.head.y, layout.head.right() - GAP - x, layout.head.h);
    let mark = if sheet.style.details.is_close_up() {
        None
    } else {
        SymptomMark::from_surroundings(&symptoms)
    };
    if row.lost > 0 {
        draw_lost(sheet, stack, rest);
    } else if let Some(mark) = mark {
        let badge = mark.badge_within(rest.w, sheet.font);
        sheet.layer("trouble", badge.shapes(Point::new(x, y)).to_vec());
        sheet.hotspot(mark.id(), badge.frame(Point::new(x, y)), mark.sentence, Click::NOTHING);
    } else if layout.controller.is_none() && sheet.shown.view.active_controller.is_none() {
        controller::draw_lost_quorum(sheet, Point::new(x, y), rest.w);
    } else if sheet.style.details.has(Detail::Offices)
        && rest.w >= 3.0 * sheet.font * sheet.shown.view.controllers.len() as f64
    {
        // The step shows who the controller is, and there is room for a short badge for each dedicated one.
        controller::draw_dedicated(sheet, Point::new(rest.right(), y), rest.w);
    }
}

/// Draws the partition's name from `x` on, and returns where it ends. If the user has opened the partition, an arrow
/// leads back to the overview.
fn draw_name(sheet: &mut Sheet, stack: &Stack, mut x: f64, is_opened: bool) -> f64 {
    let head = stack.layout.head;
    let index = stack.row.partition.index;
    let y = head.centre().y;
    if is_opened {
        let back = sheet.badge(
            if sheet.is_narrow() {
                "‹ all"
            } else {
                "‹ all partitions"
            },
            Ink::Focus,
        );
        let frame = back.frame(Point::new(x, y));
        sheet.drawing.hints.extend(back.shapes(Point::new(x, y)));
        let description = "Goes back to the overview of all partitions.".to_owned();
        sheet.hotspot(
            "all-partitions".to_owned(),
            frame,
            description,
            Click::on(Target::Replicas(None)),
        );
        x = frame.right() + GAP;
    }

    // The topic's name is left out if the text would take more than half of the remaining width.
    let mut names = [format!("{} P{index}", sheet.focus.topic().name), format!("P{index}")];
    if sheet.has_name_fields() {
        let field = sheet.name_slot(Slot::TopicName, &sheet.focus.topic().name, x, y, head.right());
        let topic = sheet.text(x, y, Ink::Soft, &sheet.focus.topic().name).strong();
        sheet.layer("topic", vec![Shape::Text(topic.fit(field.right() - x - 4.0))]);
        x = field.right() + GAP;
        names[0] = names[1].clone();
    }
    let blank = sheet.text(x, y, Ink::Soft, "").strong();
    let name = blank
        .clone()
        .fitting(&names, 0.5 * (head.right() - x))
        .unwrap_or(blank.text(&names[1]));
    let bounds = name.bounds().inset(-2.0);
    sheet.layer("rows", vec![Shape::Text(name)]);

    // No other partition is drawn, so a lesson step that points at this one needs no ring around it, unless the step
    // has a label for it.
    sheet.target(Target::Partition(index), bounds);
    let has_label = sheet
        .shown
        .pointed
        .labels
        .iter()
        .any(|(target, _)| *target == Target::Partition(index));
    if !has_label {
        sheet.needs_no_mark(Target::Partition(index));
    }
    let description = descriptions::of_row(sheet, &stack.row);
    sheet.hotspot(
        format!("row-P{index}"),
        bounds,
        description,
        Click::on(Target::Partition(index)),
    );
    bounds.right()
}

/// Draws the acknowledged records that the leader does not have: their number, and a square for each.
fn draw_lost(sheet: &mut Sheet, stack: &Stack, bounds: Rect) {
    let row = &stack.row;
    let left = Point::new(bounds.x, bounds.centre().y);
    let badge = Badge {
        is_filled: true,
        ..sheet.badge(format!("{} lost", grouped(row.lost)), Ink::Bad)
    };
    let frame = badge.frame(left);
    let mut shapes = badge.shapes(left).to_vec();

    let count = row.lost.min(MAX_LOST);
    let width = (bounds.right() - frame.right() - GAP).min(count as f64 * 2.0 * sheet.font);
    if width >= sheet.font && sheet.style.details.has(Detail::Lost) {
        let space = Rect::new(frame.right() + GAP, bounds.y, width, bounds.h);
        let squares = Squares::fitting(space, count, 2.0 * sheet.font).centred(count);
        let tile = |index| Tile::new(TileId::default(), KeyMark::blank(), squares.slot(index));
        shapes.extend((0..count).flat_map(|index| tile(index).with_look(RecordLook::Lost).shapes()));
    }

    let id = format!("lost-P{}", row.partition.index);
    sheet.layer(&id, shapes);
    let description = format!(
        "P{} has lost {}.",
        row.partition.index,
        counted(row.lost, "acknowledged record")
    );
    sheet.hotspot(id, frame, description, Click::NOTHING).value = Some(row.lost);
}
