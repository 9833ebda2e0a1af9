//! The topic with the events, and the groups with their effects.

use super::layout::Layout;
use super::line::{Gap, Line, RequestTile};
use super::model::Model;
use crate::drawing::{Click, Sheet};
use partitura_draw::symbols::{ConsumerStatus, ConsumerSymbol, card, cross_symbol, lane};
use partitura_draw::{Ink, PathData, Point, RecordLook, Rect, Shape, symbols, text_at};
use partitura_engine::base::NodeId;
use partitura_engine::sim::Focus;
use partitura_format::counted;

pub(super) fn draw_cards(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let name = &model.topic.topic().name;
    let font = sheet.font;
    let head = |rect: Rect, name: &str| {
        let x = rect.centre().x;
        let y = rect.y + 1.9 * font;
        let height = (layout.top - y - 4.0).min(1.6 * font);
        let name = text_at(x, rect.y + font, font, name).strong().middle();
        (
            Ink::Text.text(name.fit(rect.w + 4.0)),
            Rect::new(x - 0.7 * height, y, 1.4 * height, height),
        )
    };
    let mut shapes = lane(layout.topic, None);
    let (title, below) = head(layout.topic, name);
    let kind = text_at(below.centre().x, below.centre().y, font, "topic").middle();
    shapes.extend([title, Ink::Soft.text(kind)]);
    let twice = model.lines.iter().filter(|line| line.events > 1).count() as u64;
    let description = match twice {
        0 => format!("The topic “{name}” has the events."),
        _ => format!("The topic “{name}” has {} more than once.", counted(twice, "event")),
    };
    sheet.part(name, layout.topic, description, Click::NOTHING);
    for (group, rect) in model.groups.iter().zip(&layout.groups) {
        let is_down = !group
            .own_apps()
            .any(|(number, _)| group.is_alive(NodeId::Consumer(number)));
        shapes.extend(card(*rect, is_down, None));
        let (title, symbol) = head(*rect, group.group().name());
        let mood = if is_down {
            ConsumerStatus::Crashed
        } else {
            ConsumerStatus::Works
        };
        shapes.extend(
            ConsumerSymbol::new(mood)
                .shapes(symbol.centre(), 0.55 * symbol.h)
                .into_iter()
                .chain([title]),
        );
        let description = group_sentence(model, *group);
        // A group may have the name of its topic.
        match group.group().name() {
            own if own == name => sheet.say(description),
            own => sheet.part(own, *rect, description, Click::NOTHING),
        }
    }
    sheet.layer("readers", shapes);
}

fn group_sentence(model: &Model, group: Focus) -> String {
    let repeats = model
        .lines
        .iter()
        .filter(|line| line.request.processed_by(group.group) > 1);
    let name = group.group().name();
    let repeats = repeats.count() as u64;
    match (repeats, group.group().downstream.dedup) {
        (0, _) => format!("The group “{name}” has acted on no event twice."),
        (_, false) => format!("The group “{name}” has acted on {} twice.", counted(repeats, "event")),
        (_, true) => format!("The group “{name}” has ignored {}.", counted(repeats, "duplicate")),
    }
}

pub(super) fn draw_events(sheet: &mut Sheet, model: &Model, layout: &Layout) {
    let mut shapes = Vec::new();
    for (index, line) in model.lines.iter().enumerate() {
        let cells = [false, true].map(|is_repeat| layout.cell(layout.topic, index, is_repeat));
        match line.gap {
            Some(Gap::NoEvent) => shapes.extend(hole(cells[0])),
            Some(Gap::Waits) => shapes.push(symbols::empty_slots([cells[0]], Ink::Warn)),
            Some(Gap::NoRow) | None => {}
        }
        if line.has_hole() {
            shapes.push(across(layout, index, sheet.size.0));
        }
        let route = match line.lsn {
            Some(_) => model.route(&[layout.table_cell(index, true).centre()]),
            None => model.route(&layout.route(true)),
        };
        for (is_repeat, cell) in [false, true].into_iter().zip(cells).take(line.events) {
            let tile = line
                .tile(sheet, RequestTile::Event(is_repeat), cell)
                .along(route.clone());
            sheet.record(if is_repeat {
                tile.named(String::new()).with_look(RecordLook::Again)
            } else {
                tile
            });
        }
        for column in 0..model.groups.len() {
            shapes.extend(effects(sheet, model, layout, (index, line), column));
        }
    }
    sheet.layer("events", shapes);
}

/// Adds a tile for each side effect that one request has had in the consumer group at `column`. Returns the shapes
/// behind the tiles.
fn effects(
    sheet: &mut Sheet,
    model: &Model,
    layout: &Layout,
    (index, line): (usize, &Line),
    column: usize,
) -> Vec<Shape> {
    let group = model.groups[column];
    let cells = [false, true].map(|is_repeat| layout.cell(layout.groups[column], index, is_repeat));
    let tile = |sheet: &Sheet, is_repeat: bool, cell: Rect| {
        let from = layout.cell(layout.topic, index, is_repeat && line.events > 1).centre();
        line.tile(sheet, RequestTile::Effect(column as u16, is_repeat), cell)
            .along(model.route(&[from]))
    };
    let times = line.request.processed_by(group.group);
    if times == 0 {
        let is_never = line.gap == Some(Gap::NoEvent);
        return is_never
            .then(|| symbols::empty_slots([cells[0]], Ink::Bad))
            .into_iter()
            .collect();
    }
    sheet.record(tile(sheet, false, cells[0]));
    if times == 1 {
        return Vec::new();
    }
    if group.group().downstream.dedup {
        return shield(cells[1].centre(), (0.46 * layout.pitch).min(0.6 * cells[1].w).min(20.0)).into();
    }
    sheet.record(tile(sheet, true, cells[1]).with_look(RecordLook::Failed));
    let both = cells[0]
        .union(&cells[1])
        .inset(-((layout.pitch - cells[0].h) / 2.0).clamp(2.0, 5.0));
    vec![
        Ink::Bad.fill().faded(0.2).rect(both, 7.0),
        Ink::Bad.stroke(2.0).rect(both, 7.0),
    ]
}

/// Draws a crossed-out slot for a missing row or event.
pub(super) fn hole(cell: Rect) -> Vec<Shape> {
    let mut shapes = vec![Ink::Paper.fill().record(cell), symbols::empty_slots([cell], Ink::Bad)];
    shapes.extend(cross_symbol(cell.centre(), (0.42 * cell.h).max(7.0), Ink::Bad));
    shapes
}

/// Draws a red band behind a whole line, from its row to its effects.
fn across(layout: &Layout, index: usize, width: f64) -> Shape {
    let band = Rect::new(1.0, layout.y(index) - layout.pitch / 2.0, width - 2.0, layout.pitch);
    Ink::Bad.fill().faded(0.14).rect(band, 6.0)
}

/// Draws a shield with a tick, which means that a duplicate had no effect.
fn shield(centre: Point, radius: f64) -> [Shape; 2] {
    let at = |x: f64, y: f64| (centre.x + x * radius, centre.y + y * radius);
    let mut outline = PathData::lines(&[
        at(-0.8, 0.1),
        at(-0.8, -0.7),
        at(0.0, -1.0),
        at(0.8, -0.7),
        at(0.8, 0.1),
    ]);
    for (bend, end) in [(at(0.7, 0.7), at(0.0, 1.0)), (at(-0.7, 0.7), at(-0.8, 0.1))] {
        outline.quadratic_to([bend.0, bend.1, end.0, end.1]);
    }
    let tick = PathData::lines(&[at(-0.38, 0.0), at(-0.1, 0.3), at(0.4, -0.32)]);
    [Ink::Ok.fill().path(outline), Ink::Paper.stroke(0.2 * radius).path(tick)]
}
