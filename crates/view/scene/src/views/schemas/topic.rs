//! The strips of the topic, with the service's ribbons and the consumer's lines.

use super::layout::SchemasLayout;
use super::model::{Halt, SchemasModel, schema_id};
use crate::drawing::{Click, LogPicture, ReaderLine, RowBounds, Sheet, StripContent, ribbon_from};
use partitura_draw::symbols::no_entry_symbol;
use partitura_draw::{Ink, Point, RecordLook, Rect, Shape, around};
use partitura_engine::base::System;
use partitura_format::counted;
use partitura_run::derived::projections::system::Party;

const MAX_STRIPS: usize = 3;
/// The space at both ends of the strips, for the lines from and to the cards.
const INDENT: f64 = 20.0;

/// Draws a strip for each partition. The service's ribbon comes down to it on the left, and the consumer's line leaves
/// it upwards on the right.
pub(super) fn draw(sheet: &mut Sheet, model: &SchemasModel, layout: &SchemasLayout) {
    let replicas = Vec::from_iter(model.topic.indexed_leaders_or_longest().take(MAX_STRIPS));
    let bounds = layout.topic;
    // The records that were not sent lie above the strips.
    let top = bounds.y + layout.line;
    let lane_height = (bounds.bottom() - top) / replicas.len().max(1) as f64;
    let lane = |place: usize| {
        RowBounds::new(Rect::new(
            bounds.x + INDENT,
            top + lane_height * place as f64,
            bounds.w - 2.0 * INDENT,
            lane_height,
        ))
    };
    let source = Point::new(bounds.x + 0.4 * INDENT, bounds.y);
    let halt = model.reader.halt;

    for (place, &(index, replica)) in replicas.iter().enumerate() {
        let Some(partition) = model.topic.topic_id().map(|topic| topic.partition_at(index)) else {
            continue;
        };
        let row = lane(place);
        let log = replica.log();
        let next = sheet.group_position(partition.index, log);
        let content = StripContent {
            offsets: log.start()..log.end(),
            cursor: Some(next),
            per_s: f64::from(model.topic.rate()) / f64::from(model.topic.partition_count()),
        };
        let shows_keys = false;
        let strip = sheet.strip(
            index,
            row.strip,
            sheet.cell_width(row.strip, log.end(), shows_keys),
            &content,
        );
        // `halt` says why the consumer has stopped, but not at which partition. So check the schema of this partition's
        // next record. Schema ids count from 1.
        let writer =
            schema_id(model.topic, log, next).and_then(|id| model.versions.get(usize::from(id).checked_sub(1)?));
        let is_unreadable = writer.is_some_and(|writer| !model.reader.schema.can_read(*writer));
        let id = format!("lane-{index}");
        let picture = LogPicture {
            shows_keys,
            symptom: halt.map(Halt::ink),
            text: &|record| Some(format!("#{}", schema_id(model.topic, log, record.offset)?)),
            look: &|record| {
                if record.offset == next && halt == Some(Halt::Misfit) && is_unreadable {
                    RecordLook::Failed
                } else {
                    RecordLook::read_if(record.offset < next)
                }
            },
            ..LogPicture::new(&id, log, &strip)
        };
        let slot = picture.next_slot();
        sheet.log(&picture);

        // Each lane has one ribbon of negligible width above its strip, and one line (index 0 of 1) below it.
        let ribbon = ribbon_from(source, row.ribbon_y(0.0), slot);
        let consumer_port = Point::new(bounds.right() - 0.4 * INDENT, bounds.y);
        let line = ReaderLine::upwards(row.strip, strip.border(next.0), row.line_y(0, 1), consumer_port);
        let is_sending = model.writer.halt.is_none() && !model.is_down(System::Service);
        let mut shapes = sheet.thin_ribbon(&ribbon, slot, is_sending).to_vec();
        shapes.push(line.thin(halt.is_none() && model.reader.consumer.is_some()));
        shapes.push(line.cursor(Ink::Text));
        sheet.layer(format!("{id}-lines"), shapes);
        sheet.records_on_ribbon(Party::System(System::Service), partition, &ribbon, slot);
        sheet.records_on_line(model.topic.group, partition, &line);
        let progress = model.topic.progress();
        let waiting = progress.get(usize::from(index)).map_or(0, |progress| progress.waiting);
        let description = format!("P{index} has {} to read.", counted(waiting, "record"));
        sheet.hotspot(id, row.strip, description, Click::NOTHING).value = Some(waiting);
    }

    let name = &model.topic.topic().name;
    let label = sheet.text(bounds.right() - INDENT, top - 0.35 * layout.line, Ink::Text, name);
    sheet.layer("topic", vec![Shape::Text(label.strong().end().fit(0.3 * bounds.w))]);
    let strips = lane(0).strip.union(&lane(replicas.len().max(1) - 1).strip);
    let description = format!(
        "The topic “{name}” has {} to read.",
        counted(model.reader.backlog, "record")
    );
    sheet.part(name, strips, description, Click::NOTHING);
    draw_unsent(
        sheet,
        model,
        Point::new(source.x, top - 0.35 * layout.line),
        layout.line,
    );
}

/// Draws a no-entry sign at `gate` while the service cannot send, and beside it the records that it has given up.
fn draw_unsent(sheet: &mut Sheet, model: &SchemasModel, gate: Point, pitch: f64) {
    let mut shapes = Vec::new();
    if model.writer.halt.is_some() {
        shapes.extend(no_entry_symbol(gate, 0.45 * pitch));
    }
    let mut x = gate.x + 1.3 * pitch;
    for id in &model.writer.unsent {
        // An unsent record has only this one tile (instance 0), which does not show the name of its key.
        let tile = sheet.keyed_tile(*id, 0, around(Point::new(x, gate.y), 0.85 * pitch, 0.85 * pitch), false);
        sheet.record(tile.with_look(RecordLook::Failed).along([gate]));
        x += 1.1 * pitch;
    }
    if !model.writer.unsent.is_empty() {
        shapes.push(Shape::Text(
            sheet.text(x - 0.2 * pitch, gate.y, Ink::Bad, "not sent").strong(),
        ));
    }
    sheet.layer("unsent", shapes);
}
