//! Kafka's row: a strip for each partition, and the consumers of the group.

use super::MAX_LANES;
use super::consumers::card_look;
use super::row::ProductRow;
use crate::drawing::{Click, LogPicture, ReaderLine, Sheet, StripContent, ribbon_from};
use crate::process::ProcessStatus;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::worst_first::{rank, sort_by_cached_key};
use partitura_draw::{Ink, Point, RecordLook, Rect, Shape, Strip};
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::log::Log;
use partitura_engine::observe::{ClusterView, ConsumerView, PartitionView};
use partitura_format::{counted, grouped};
use partitura_run::derived::projections::system::Party;
use partitura_run::derived::symptom::SymptomArea;
use tiny_sort::stable::sort_by_key;

/// A partition with its log.
struct Lane<'r> {
    id: PartitionId,
    log: &'r Log,
    /// The offset of the first record that the group has not processed.
    position: Offset,
    waiting: u64,
    is_blocked: bool,
}

/// Returns the number of lanes in Kafka's row.
pub(super) fn lanes(sheet: &Sheet) -> usize {
    let view = sheet.shown.own_view(sheet.run);
    view.partitions.len().max(members(&view).count()).clamp(1, MAX_LANES)
}

pub(super) fn members(view: &ClusterView) -> impl Iterator<Item = &ConsumerView> {
    view.consumers.iter().filter(|one| *one.group == *view.group.id)
}

/// Draws Kafka's row: its title, a lane for each partition that fits, and the cards of the consumers.
pub(super) fn draw(sheet: &mut Sheet, row: &ProductRow) {
    let view = sheet.shown.own_view(sheet.run);
    let lanes = shown_lanes(sheet, &view);
    let waiting: u64 = view.partitions.iter().map(|partition| partition.progress.waiting).sum();
    let note = if view.partitions.len() > MAX_LANES {
        format!("{MAX_LANES} of {} partitions", view.partitions.len())
    } else if view.groups.len() > 1 {
        format!("group {}", view.group.id)
    } else {
        "keeps all jobs".to_owned()
    };
    row.draw_title(sheet, "Kafka", waiting, &note);
    let topic = row.lane(0).strip.union(&row.lane(lanes.len().max(1) - 1).strip);
    let jobs = counted(waiting, "job");
    let description = format!("Kafka keeps each job in its log. Its group has {jobs} to do.");
    let name = sheet.focus.topic().name.clone();
    sheet.part(&name, topic, description, Click::NOTHING);

    let mut consumers = Vec::from_iter(members(&view));
    // If not all consumers fit, those come first that read a partition that is drawn.
    if consumers.len() > MAX_LANES {
        let first_lane = |consumer: &ConsumerView| lanes.iter().position(|lane| lane.is_read_by(consumer));
        sort_by_key(&mut consumers, |consumer| first_lane(consumer).unwrap_or(usize::MAX));
        consumers.truncate(MAX_LANES);
    }

    // All lanes share one pitch, the distance between two records.
    let per_s = f64::from(sheet.focus.rate()) / view.partitions.len() as f64;
    let contents = Vec::from_iter(lanes.iter().map(|lane| StripContent {
        offsets: lane.log.start()..lane.log.end(),
        cursor: Some(lane.position),
        per_s,
    }));
    let forecast = None;
    let pitch = sheet.zoom("kafka", row.cells(), &contents, forecast);
    for (index, (lane, content)) in lanes.iter().zip(contents).enumerate() {
        let reader = consumers.iter().position(|consumer| lane.is_read_by(consumer));
        let card = reader.map(|reader| row.card(reader, consumers.len()));
        lane.draw(sheet, row, index, &content.strip(row.lane(index).strip, pitch), card);
    }
    for (index, consumer) in consumers.iter().enumerate() {
        let is_blocked = lanes.iter().any(|lane| lane.is_blocked && lane.is_read_by(consumer));
        draw_consumer(sheet, consumer, row.card(index, consumers.len()), is_blocked);
    }
}

/// Returns a lane for each partition that has a replica, in the order of their indexes. If not all fit, keeps those
/// with the worst symptoms.
fn shown_lanes<'r>(sheet: &Sheet<'r>, view: &ClusterView) -> Vec<Lane<'r>> {
    let symptoms = sheet.shown.marked_symptoms();
    let mut partitions = Vec::from_iter(&view.partitions);
    sort_by_cached_key(&mut partitions, |partition| rank(partition, &symptoms));
    partitions.truncate(MAX_LANES);
    sort_by_key(&mut partitions, |partition| partition.index);

    let lane = |partition: &PartitionView| {
        let id = sheet.focus.topic_id()?.partition_at(partition.index);
        let log = sheet.run.world().log_of(id)?;
        let position = partition.progress.next?.min(log.end());
        Some(Lane {
            id,
            log,
            position,
            waiting: partition.progress.waiting,
            is_blocked: sheet.run.record_that_blocks(id, position).is_some(),
        })
    };
    partitions.into_iter().filter_map(lane).collect()
}

impl Lane<'_> {
    fn is_read_by(&self, consumer: &ConsumerView) -> bool {
        consumer.owned.iter().any(|owned| owned.partition == self.id.index)
    }

    /// Draws the partition in the lane `place` of `row`. `card` is that of its consumer.
    fn draw(&self, sheet: &mut Sheet, row: &ProductRow, place: usize, strip: &Strip, card: Option<Rect>) {
        let index = self.id.index;
        let id = format!("lane-{index}");
        let bounds = row.lane(place);
        let symptoms = sheet.shown.marked_symptoms();
        let symptom = symptoms.of_partition_in(index, SymptomArea::Reading);
        let picture = LogPicture {
            symptom: symptom.map(|symptom| severity_ink(symptom.severity)),
            look: &|record| {
                if self.is_blocked && record.offset == self.position {
                    RecordLook::Failed
                } else {
                    RecordLook::read_if(record.offset < self.position)
                }
            },
            ..LogPicture::new(&id, self.log, strip)
        };
        let slot = picture.next_slot();
        sheet.log(&picture);

        // A ribbon leads from the producers to the free slot, and a line from the read position to the consumer. The
        // ribbon is placed as if it had no width, and the line as that of the only reader (0 of 1).
        let ribbon = ribbon_from(row.source, bounds.ribbon_y(0.0), slot);
        let line_end = card.map(|card| Point::new(card.x, card.centre().y));
        let line = ReaderLine::new(strip.rect, strip.border(self.position.0), bounds.line_y(0, 1), line_end);
        let name = sheet.text(
            strip.rect.x - 5.0,
            strip.rect.centre().y,
            Ink::Soft,
            format!("P{index}"),
        );
        let mut shapes = sheet.thin_ribbon(&ribbon, slot, sheet.focus.rate() > 0).to_vec();
        // The line is dashed if no consumer reads the partition, or a failing record blocks it.
        shapes.push(line.thin(card.is_some() && !self.is_blocked));
        shapes.extend([line.cursor(Ink::Text), Shape::Text(name.end())]);
        sheet.layer(format!("{id}-lines"), shapes);
        sheet.records_on_ribbon(Party::Producers, self.id, &ribbon, slot);
        sheet.records_on_line(sheet.focus.group, self.id, &line);

        let kept = counted(self.log.records(), "job");
        let description = format!("P{index} keeps {kept}. Not processed: {}.", grouped(self.waiting));
        let target = Target::Partition(index);
        sheet.target(target, strip.rect);
        sheet.hotspot(id, strip.rect, description, Click::on(target)).value = Some(self.waiting);
    }
}

fn draw_consumer(sheet: &mut Sheet, consumer: &ConsumerView, rect: Rect, is_blocked: bool) {
    let number = consumer.node.number();
    let id = format!("consumer-{number}");
    let look = card_look(sheet, number, ProcessStatus::from_consumer(consumer), is_blocked);
    sheet.consumer(&id, &look, rect);
    let target = Target::Consumer(number);
    sheet.target(target, rect);
    sheet.target(Target::Group, rect);
    sheet.part_bounds(&consumer.group, rect);
    let description = super::consumers::describe(sheet, &look, "Kafka");
    sheet.hotspot(id, rect, description, Click::on(target));
}
