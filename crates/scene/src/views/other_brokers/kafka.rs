//! Kafka's row: a log for each partition, the marker of its reader, and the consumers.

use super::log_strip::{LogStrip, StoredState};
use super::row::{Job, MIN_PILE, ProductRow, TileRole, TileRoute, pile_background};
use super::worker::{Worker, WorkerState, share_passed};
use super::{MAX_LANES, producer};
use crate::drawing::{Click, Sheet};
use crate::process::ProcessStatus;
use crate::symptom_marks::severity_ink;
use crate::target::Target;
use crate::worst_first::{rank, sort_by_cached_key};
use partitura_draw::{Course, Ink, PathData, Point, RecordLook, Rect, Shape, symbols, text_at};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::log::Log;
use partitura_engine::observe::{ClusterView, ConsumerView, PartitionView};
use partitura_format::{counted, grouped};
use partitura_run::projections::failed_records::BlockingRecord;
use partitura_run::projections::traffic::Handler;
use partitura_run::symptom::SymptomArea;
use tiny_sort::stable::sort_by_key;

/// The lane of one Kafka partition, with its bounds on screen.
struct Lane<'r> {
    index: u16,
    rect: Rect,
    log: &'r Log,
    strip: LogStrip,
    /// The offset of the first record that the group has not processed.
    position: u64,
    /// The first unprocessed record, if it has failed and blocks the partition.
    blocking: Option<&'r BlockingRecord>,
    /// The route from the producer to the left end of the lane.
    entry: Course,
}

pub(super) fn draw(sheet: &mut Sheet, row: &mut ProductRow) {
    let view = sheet.shown.own_view(sheet.run);
    let partitions = shown_partitions(sheet, &view);
    let waiting: u64 = view.partitions.iter().map(|partition| partition.unprocessed).sum();
    let note = match view.partitions.len() {
        all if all > partitions.len() => {
            format!("{} of {all} partitions · {} to do", partitions.len(), grouped(waiting))
        }
        _ if view.groups.len() > 1 => format!("group {} · {} to do", view.group.id, grouped(waiting)),
        _ => format!("keeps all jobs · {} to do", grouped(waiting)),
    };
    row.draw_panel(sheet, "Kafka", &note);
    let right = row.body.right() - Worker::width(row) - 1.2 * row.unit;
    let topic = Rect {
        w: right - row.body.x,
        ..row.body
    };
    let description = format!(
        "Kafka keeps each job in its log. Its group has {} to do.",
        counted(waiting, "job")
    );
    let name = sheet.world.topic().name.clone();
    sheet.part(&name, topic, description, Click::NOTHING);

    let indexed = partitions.iter().enumerate();
    let lanes: Vec<Lane> = indexed
        .filter_map(|(index, partition)| Lane::new(sheet, row, partition, row.lane(index, partitions.len()), right))
        .collect();
    lanes.iter().for_each(|lane| lane.draw(sheet, row));

    let mut consumers: Vec<&ConsumerView> = view
        .consumers
        .iter()
        .filter(|one| *one.group == *view.group.id)
        .collect();
    // If not all consumers fit, prefer those that read a partition that is drawn.
    if consumers.len() > MAX_LANES {
        sort_by_key(&mut consumers, |consumer| {
            lanes
                .iter()
                .position(|lane| lane.is_read_by(consumer))
                .unwrap_or(usize::MAX)
        });
        consumers.truncate(MAX_LANES);
    }
    for (index, consumer) in consumers.iter().enumerate() {
        let card = Worker::card(row, index, consumers.len(), row.body.right());
        draw_consumer(sheet, row, consumer, card, &lanes);
    }
}

/// Returns all partitions, or the worst ones if not all fit.
fn shown_partitions<'v>(sheet: &Sheet, view: &'v ClusterView) -> Vec<&'v PartitionView> {
    let symptoms = sheet.shown.marked_symptoms();
    let mut partitions: Vec<&PartitionView> = view.partitions.iter().collect();
    sort_by_cached_key(&mut partitions, |partition| rank(partition, &symptoms));
    partitions.truncate(MAX_LANES);
    sort_by_key(&mut partitions, |partition| partition.index);
    partitions
}

/// Returns the job at `offset`, or `None` for a transaction marker or a deleted record.
pub(super) fn job_at(log: &Log, offset: u64) -> Option<Job> {
    let entry = log.entries_from(offset).next()?;
    let (index, record) = entry.record_at(offset)?;
    Some(Job {
        id: (record.subject, record.sequence),
        sent_us: Some(entry.batch.sent_us(index)),
    })
}

impl<'r> Lane<'r> {
    /// Lays out the lane of a partition. Returns `None` if no broker has a replica of it.
    fn new(
        sheet: &mut Sheet<'r>,
        row: &ProductRow,
        partition: &PartitionView,
        (height, y): (f64, f64),
        right: f64,
    ) -> Option<Self> {
        let index = partition.index;
        let unit = row.unit;
        let run = sheet.run;
        let id = sheet.world.topic_id()?.partition_at(index);
        let log = run.world().log_of(id)?;
        let position = partition.position.or(partition.committed).unwrap_or(0);
        let position = position.min(log.end()).max(log.start());
        let height = (height - 3.0).min(1.6 * unit);
        let rect = Rect::new(
            row.body.x + 0.4 * unit,
            y - height / 2.0,
            right - row.body.x - 0.4 * unit,
            height,
        );
        let indent = if sheet.is_narrow() {
            0.3 * unit
        } else {
            2.7 * sheet.font
        };
        let strip_bounds = Rect::new(rect.x + indent, y - 0.6 * unit, rect.w - indent - 0.3 * unit, unit);
        let id_at = |offset| Some(job_at(log, offset)?.id);
        Some(Self {
            index,
            rect,
            log,
            strip: LogStrip::new(sheet, row, strip_bounds, log.start()..log.end(), position, &id_at),
            position,
            blocking: run.record_that_blocks(id, position),
            entry: Course::Horizontal(row.source, Point::new(rect.x, y)),
        })
    }

    fn waiting(&self) -> u64 {
        self.log.end() - self.position
    }

    fn is_read_by(&self, consumer: &ConsumerView) -> bool {
        consumer.owned.iter().any(|owned| owned.partition == self.index)
    }

    /// The lower end of the marker for the group's position.
    fn marker(&self) -> Point {
        Point::new(self.strip.x(self.position), self.rect.bottom() - 0.08 * self.rect.h)
    }

    fn draw(&self, sheet: &mut Sheet, row: &mut ProductRow) {
        let rect = self.rect;
        let index = self.index;
        let mut ground = producer::edge(sheet, &[self.entry], true, Some(index));
        ground.extend(symbols::lane(rect, None));
        if !sheet.is_narrow() {
            let name = text_at(
                rect.x + 1.35 * sheet.font,
                rect.centre().y,
                sheet.font,
                format!("P{index}"),
            );
            ground.push(Ink::Soft.text(name.middle()));
        }
        row.layer(sheet, &format!("lane-{index}"), ground);

        let mut shapes = Vec::new();
        let symptoms = sheet.shown.marked_symptoms();
        let symptom = symptoms.of_partition_in(index, SymptomArea::Reading);
        if self.waiting() >= MIN_PILE || symptom.is_some() && self.waiting() > 0 {
            let left = self.marker().x;
            let right = self.strip.x(self.log.end()) + 3.0;
            let ink = symptom.map_or(Ink::Warn, |symptom| severity_ink(symptom.severity));
            shapes.extend(pile_background(Rect::new(left, rect.y, right - left, rect.h), ink));
        }
        let state = |offset: u64| match self.blocking {
            Some(blocking) if blocking.offset == offset => StoredState::Failed(None),
            _ if offset < self.position => StoredState::Done,
            _ => StoredState::Waiting,
        };
        let entry: Vec<Point> = self.entry.points().collect();
        shapes.extend(self.strip.draw(sheet, row, &entry, |offset| {
            Some((job_at(self.log, offset)?, state(offset)))
        }));
        shapes.extend(self.marker_shapes());
        shapes.extend(self.rewind_arrow(sheet, row));
        row.layer(sheet, &format!("log-{index}"), shapes);

        let kept = counted(self.log.end() - self.log.start(), "job");
        let description = format!("P{index} keeps {kept}, of which {} not processed.", are(self.waiting()));
        sheet.target(Target::Partition(index), rect);
        sheet
            .hotspot(
                format!("lane-{index}"),
                rect,
                description,
                Click::on(Target::Partition(index)),
            )
            .value = Some(self.waiting());
    }

    /// A pin between the records that are processed and those that wait.
    fn marker_shapes(&self) -> [Shape; 1] {
        [symbols::cursor(self.marker().x, self.rect, Ink::Text)]
    }

    /// Draws an arrow from the group's furthest position back to its current one, if it reads records again.
    fn rewind_arrow(&self, sheet: &Sheet, row: &ProductRow) -> Option<Shape> {
        let reached = sheet.run.projections().traffic.work.reached(self.index);
        let at = |x: f64| Point::new(x, self.rect.y);
        let from = at(self.strip.x(reached));
        let to = at(self.marker().x + 0.35 * row.unit);
        (from.x > to.x + row.unit).then(|| {
            let mut path = PathData::lines(&[(from.x, self.marker().y), (from.x, from.y), (to.x, to.y)]);
            path.add_arrow(from, to, 0.25 * row.unit);
            Ink::Text.stroke(2.5).path(path)
        })
    }

    /// The route from the group's position marker to a consumer.
    fn link(&self, worker: &Worker) -> [Course; 2] {
        let foot = self.marker();
        let end = Point::new(self.rect.right(), self.marker().y);
        [Course::Arc(foot, end, 0.0), Course::Horizontal(end, worker.inlet())]
    }
}

fn are(count: u64) -> String {
    format!("{} {}", grouped(count), if count == 1 { "is" } else { "are" })
}

fn draw_consumer(sheet: &mut Sheet, row: &mut ProductRow, consumer: &ConsumerView, rect: Rect, lanes: &[Lane]) {
    let number = consumer.node.number();
    let work = &sheet.run.projections().traffic.work;
    let own: Vec<&Lane> = lanes.iter().filter(|lane| lane.is_read_by(consumer)).collect();
    let open: Vec<&Lane> = own.iter().copied().filter(|lane| lane.waiting() > 0).collect();
    let each_us = sheet.world.consumer_app(number).map_or(0, ConsumerApp::processing_us);
    let handled_us = work
        .last(Handler::Node(consumer.node))
        .next()
        .map(|record| record.at_us);
    let tried_us = open
        .iter()
        .filter_map(|lane| lane.blocking)
        .map(|blocking| blocking.tried_us);
    let since_us = tried_us.chain(handled_us).fold(work.polled_us(consumer.node), u64::max);
    let worker = Worker {
        rect,
        state: state_of(sheet, consumer),
        progress: consumer
            .busy
            .then(|| share_passed(since_us, since_us + each_us, sheet.now)),
    };
    let mut links = PathData::default();
    own.iter()
        .flat_map(|lane| lane.link(&worker))
        .for_each(|course| course.add_to(&mut links));
    let mut shapes = vec![Ink::Text.stroke(1.5).faded(0.75).path(links)];
    shapes.extend(worker.shapes(row));
    row.layer(sheet, &format!("consumer-{number}"), shapes);

    // The run does not say which record a consumer is processing. If only one of its partitions has unprocessed
    // records, it is the first of those.
    if let [lane] = open[..]
        && (consumer.busy || lane.blocking.is_some())
        && let Some(job) = job_at(lane.log, lane.position)
    {
        let entry: Vec<Point> = lane.entry.points().collect();
        let stored = lane.strip.centre(lane.position);
        let onward = [stored, Point::new(lane.rect.right(), stored.y), worker.inlet()];
        let tile = row.tile(
            sheet,
            job,
            TileRole::Copy,
            worker.job_slot(row),
            TileRoute {
                entry: &entry,
                onward: &onward,
            },
        );
        row.put(
            sheet,
            match lane.blocking {
                Some(_) => tile.with_look(RecordLook::Failed),
                None if lane.position < work.reached(lane.index) => tile.with_look(RecordLook::Again),
                None => tile,
            },
        );
    }
    sheet.target(Target::Consumer(number), rect);
    sheet.target(Target::Group, rect);
    sheet.part_bounds(&consumer.group, rect);
    let description = format!("Consumer {number} of Kafka {}.", worker.state_phrase());
    if worker.state != WorkerState::Usual {
        sheet.say(description.clone());
    }
    sheet.hotspot(
        format!("consumer-{number}"),
        rect,
        description,
        Click::on(Target::Consumer(number)),
    );
}

pub(super) fn state_of(sheet: &Sheet, consumer: &ConsumerView) -> WorkerState {
    let usual_us = sheet.world.group().application.processing_us;
    match ProcessStatus::from_consumer(consumer) {
        ProcessStatus::Crashed | ProcessStatus::DiskLost => WorkerState::Down,
        ProcessStatus::Closed | ProcessStatus::Stopped => WorkerState::Closed,
        ProcessStatus::Paused | ProcessStatus::Stalled => WorkerState::Stuck,
        _ if consumer.slow_us.is_some_and(|slow_us| slow_us > usual_us) => WorkerState::Slow,
        _ => WorkerState::Usual,
    }
}
