//! The strips of the topic, with the lines to the group's card.

use super::layout::Layout;
use super::model::Model;
use crate::drawing::{Click, LogPicture, ReaderLine, RowBounds, Sheet, StoredRecord, StripContent};
use partitura_draw::{Ink, Point, RecordLook, Rect, Shape};
use partitura_engine::base::PartitionId;
use partitura_engine::log::Log;
use partitura_format::counted;

const MAX_STRIPS: usize = 3;
/// How many records before it a duplicate's original is looked for.
const SEARCHED: u64 = 64;

/// Where the ribbon to a partition runs.
pub(super) struct Inlet {
    pub(super) partition: PartitionId,
    pub(super) y: f64,
    /// The free slot for the next record.
    pub(super) slot: Rect,
}

/// Draws the first partitions of the topic, and its title. Returns where the ribbon to each partition runs.
pub(super) fn draw(sheet: &mut Sheet, model: &Model, layout: &Layout) -> Vec<Inlet> {
    let Some(topic) = model.topic.topic_id() else {
        return Vec::new();
    };
    let replicas = Vec::from_iter(model.topic.indexed_leaders_or_longest().take(MAX_STRIPS));
    let bounds = layout.topic;
    let height = bounds.h / replicas.len().max(1) as f64;
    let mut inlets = Vec::new();
    for (place, &(index, replica)) in (0..).zip(&replicas) {
        let row = RowBounds::filled(Rect::new(
            bounds.x,
            bounds.y + height * f64::from(place),
            bounds.w,
            height,
        ));
        let partition = topic.partition_at(index);
        inlets.push(Inlet {
            partition,
            y: row.all.y - 0.1 * height,
            slot: draw_strip(sheet, model, layout, partition, replica.log(), row.strip),
        });
    }

    let name = &model.topic.topic().name;
    let mut title = format!("topic {name}");
    let hidden = usize::from(model.topic.partition_count()).saturating_sub(MAX_STRIPS);
    if hidden > 0 {
        title += &format!(" · {} not shown", counted(hidden as u64, "partition"));
    }
    let label = sheet.text(bounds.x + 4.0, bounds.y - 1.2 * sheet.font, Ink::Text, title);
    let label = label.strong().fit_parts(layout.connect.x - bounds.x - 8.0);
    sheet.layer("topic", vec![Shape::Text(label)]);
    let description = match model.columns.iter().filter(|column| column.events > 1).count() as u64 {
        0 => format!("The topic “{name}” has the events."),
        twice => format!("The topic “{name}” has {} more than once.", counted(twice, "event")),
    };
    sheet.part(name, bounds, description, Click::NOTHING);
    inlets
}

/// Draws a partition in `rect`, and returns its free slot.
fn draw_strip(
    sheet: &mut Sheet,
    model: &Model,
    layout: &Layout,
    partition: PartitionId,
    log: &Log,
    rect: Rect,
) -> Rect {
    let next = sheet.group_position(partition.index, log);
    let content = StripContent {
        offsets: log.start()..log.end(),
        // The strip would zoom out to keep a cursor in view. A group that begins at the start of the log would then
        // shrink the events that the lesson's step is about.
        cursor: None,
        per_s: f64::from(model.topic.rate()) / f64::from(model.topic.partition_count()),
    };
    let strip = sheet.strip(partition.index, rect, layout.pitch, &content);
    let id = format!("lane-{}", partition.index);
    let picture = LogPicture {
        look: &|record| {
            if is_duplicate(log, record) {
                RecordLook::Again
            } else {
                RecordLook::read_if(record.offset < next)
            }
        },
        ..LogPicture::new(&id, log, &strip)
    };
    sheet.log(&picture);

    if model.has_consumer() {
        let top_of_card = Point::new(layout.consumer.centre().x, layout.consumer.y);
        let line = ReaderLine::downwards(rect, strip.border(next.0), top_of_card);
        let is_live = true;
        sheet.layer(format!("{id}-line"), vec![line.thin(is_live), line.cursor(Ink::Text)]);
    }
    picture.next_slot()
}

fn is_duplicate(log: &Log, record: &StoredRecord) -> bool {
    let before = record.offset.saturating_sub(SEARCHED).until(record.offset);
    let mut earlier = before.rev().filter_map(|offset| StoredRecord::at(log, offset));
    earlier.any(|other| other.id == record.id)
}
