//! The topic with its logs and a close-up of the records that wait, and the reader with its sockets.

use super::fields::{listed, misfit};
use super::gate::gate;
use super::layout::SchemasLayout;
use super::model::{Halt, ReaderState, SchemasModel};
use super::registry::cache;
use super::writer::origin;
use crate::drawing::{Click, LogPicture, RowBounds, Sheet, StripContent};
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use partitura_draw::symbols::{ConsumerStatus, ConsumerSymbol, card, cursor, lane, tick_symbol};
use partitura_draw::{Ink, Point, RecordLook, Rect, text_at};
use partitura_engine::server::broker::Replica;
use partitura_format::{counted, grouped};
use partitura_run::symptom::Severity;

impl ReaderState<'_> {
    fn symptom(&self) -> Option<Severity> {
        self.halt.map(|halt| match halt {
            Halt::Waits => Severity::Warning,
            Halt::Misfit => Severity::Fault,
        })
    }
}

pub(super) fn draw(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    topic(sheet, model, layout);
    consumer(sheet, model, layout);
    records(sheet, model, layout);
}

fn topic(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.lane;
    let reader = &model.reader;
    let name = &model.topic.topic().name;
    let font = sheet.font;
    let mut shapes = reader
        .symptom()
        .map_or_else(Vec::new, |symptom| lane(rect, Some(severity_ink(symptom))));
    // The bin of the unsent records has its label at the left.
    let left = rect.x + 5.3 * font;
    let title = text_at(left, rect.bottom() + 0.8 * font, font, name).strong();
    shapes.push(Ink::Text.text(title.fit(rect.right() - left)));
    if let Some(halt) = reader.halt {
        let count = format!("{} waiting", grouped(reader.backlog));
        shapes.push(
            halt.ink().text(
                text_at(rect.right() - 6.0, rect.y - 0.45 * layout.title, font, count)
                    .strong()
                    .end(),
            ),
        );
    }
    sheet.layer("topic", shapes);
    let top = rect.bottom() + 1.3 * font;
    let logs = Rect::new(
        left,
        top,
        rect.right() - layout.padding - left,
        layout.reader.bottom() - top,
    );
    strips(sheet, model, logs);
    let description = format!("The topic “{name}” has {} to read.", counted(reader.backlog, "record"));
    sheet.part(name, rect, description, Click::NOTHING);
}

/// Draws the logs of the first partitions in `bounds`, each with the group's cursor.
fn strips(sheet: &mut Sheet, model: &SchemasModel, bounds: Rect) {
    const MAX_STRIPS: usize = 3;
    let logs = Vec::from_iter(model.topic.longest_logs().map(Replica::log).take(MAX_STRIPS));
    let h = bounds.h / logs.len() as f64;
    for (index, log) in (0..).zip(logs) {
        let y = bounds.y + h * f64::from(index);
        let rect = RowBounds::filled(Rect { y, h, ..bounds }).strip;
        let next = sheet.run.projections().traffic.work.position(index).unwrap_or(0);
        let content = StripContent {
            offsets: log.start()..log.end(),
            cursor: Some(next),
            per_s: f64::from(model.topic.rate()) / f64::from(model.topic.partition_count()),
        };
        let strip = sheet.strip(index, rect, sheet.cell_width(rect, log.end(), false), &content);
        sheet.log(&LogPicture {
            shows_keys: false,
            // A named record has its name in the close-up.
            shows_names: false,
            look: &|record| RecordLook::read_if(record.offset < next),
            ..LogPicture::new(&format!("lane-{index}"), log, &strip)
        });
        sheet.front.push(cursor(strip.border(next), rect, Ink::Text));
    }
}

fn consumer(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let rect = layout.reader;
    let reader = &model.reader;
    let slots = &layout.slots;
    let font = sheet.font;
    let name = model.topic.group().name();
    let y = rect.y + 0.55 * layout.title;
    let mut shapes = card(rect, reader.consumer.is_none(), reader.symptom().map(severity_ink));
    let mood = reader
        .consumer
        .map_or(ConsumerStatus::Crashed, |_| ConsumerStatus::Works);
    let radius = 0.62 * font;
    let centre = Point::new(rect.x + layout.padding + radius, y + 1.0);
    shapes.extend(ConsumerSymbol::new(mood).shapes(centre, radius));
    let title = text_at(centre.x + radius + 4.0, y, font, name).strong();
    shapes.push(Ink::Text.text(title.fit(rect.w - 2.6 * font - 2.0 * radius)));
    let stuck = reader.waiting.first().filter(|_| reader.halt == Some(Halt::Misfit));
    let writer = stuck.map(|(_, schema)| *schema);
    shapes.extend(slots.sockets(reader.schema, rect.x, writer));
    let x = rect.x + slots.depth() + (0.4 * slots.peg).max(6.0) + 3.0;
    shapes.extend(slots.names(reader.schema, (x, rect.right() - x), font, writer));
    shapes.extend(cache(layout.cache(rect), reader.cache, reader.halt.is_some(), font));
    if !reader.read.is_empty() {
        shapes.extend(tick_symbol(Point::new(rect.right() - 1.2 * font, y + 1.0), 0.75 * font));
    }
    if reader.halt == Some(Halt::Waits) {
        let x = rect.x - layout.gate.w - 3.0;
        shapes.extend(gate(Rect { x, ..layout.gate }, reader.halt));
    }
    sheet.layer("reader", shapes);
    let state = match (reader.consumer, writer.and_then(|writer| misfit(reader.schema, writer))) {
        (None, _) => " No consumer runs.".to_owned(),
        (_, Some(field)) => format!(" It fails at a record without a fitting {field}."),
        _ if reader.halt == Some(Halt::Waits) => " It waits for the registry.".to_owned(),
        _ => String::new(),
    };
    let description = format!("The group “{name}” reads {}.{state}", listed(reader.schema));
    // A group may have the name of its topic.
    if *name == model.topic.topic().name {
        return sheet.say(description);
    }
    sheet.part(
        name,
        rect,
        description,
        reader
            .consumer
            .map_or(Click::NOTHING, |number| Click::on(Target::Consumer(number))),
    );
}

/// Draws the processed records in the reader's sockets, and the backlog behind them. The tiles of a long backlog
/// overlap.
fn records(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let reader = &model.reader;
    let slots = &layout.slots;
    let dock = layout.reader.x - 1.0;
    let first = match reader.halt {
        Some(Halt::Misfit) => dock,
        Some(Halt::Waits) => dock - layout.gate.w - slots.peg - 6.0,
        None => dock - slots.width() - layout.padding,
    };
    let space = first - slots.body - layout.lane.x - layout.padding;
    let pitch = (slots.width() + 0.6 * layout.padding).min(space / (reader.waiting.len().max(2) - 1) as f64);
    let pile = reader.waiting.iter().enumerate().rev();
    let pile = pile.map(|(index, record)| (record, first - index as f64 * pitch));
    let mut drawn = Vec::new();
    for (&(id, schema), edge) in pile.chain(reader.read.iter().map(|record| (record, dock))) {
        // Each duplicate of a record gets its own tile.
        let instance = drawn.iter().filter(|other| **other == id).count() as u16;
        drawn.push(id);
        let tile = slots.tile(sheet, (id, instance), schema, edge);
        sheet.record(tile.along(origin(sheet, layout)));
    }
}
