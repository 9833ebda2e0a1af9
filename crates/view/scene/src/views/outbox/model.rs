//! The data of the picture *Outbox* at one moment.

use super::column::{Column, Gap};
use crate::drawing::Sheet;
use partitura_draw::Point;
use partitura_engine::apps::systems::{Connect, Database, Service};
use partitura_engine::base::{Micros, NodeId, ServiceWrites, System};
use partitura_engine::observe::DatabaseAgreement;
use partitura_engine::sim::Focus;
use partitura_run::derived::projections::requests::{ServiceRequest, ServiceRequests};
use partitura_run::derived::projections::traffic::RecordId;
use tiny_sort::stable::sort;

/// The maximum number of requests with a missing row or event that stay in view when newer requests need the space.
const MAX_KEPT_HOLES: usize = 3;

pub(super) struct Model<'r> {
    /// The service's topic, with the group that is shown.
    pub(super) topic: Focus<'r>,
    pub(super) requests: &'r ServiceRequests,
    /// Where and in which order the service writes for its next request.
    pub(super) writes: ServiceWrites,
    /// The requests that are shown, the oldest first.
    pub(super) columns: Vec<Column<'r>>,
    /// Whether requests come so fast that the columns are a sample, and their tiles do not travel.
    pub(super) is_too_fast: bool,
    /// The position that Kafka Connect has stored: the first entry of the log that it reads after a start.
    pub(super) stored: u32,
    /// The next entry that Kafka Connect reads; `None` while it does not run.
    pub(super) next: Option<u32>,
}

impl<'r> Model<'r> {
    /// Builds the model of the outbox picture, with a column for each of at most `max_columns` recent requests to the
    /// service. Returns `None` if the run has no service or no database.
    pub(super) fn new(sheet: &Sheet<'r>, max_columns: usize) -> Option<Self> {
        let world = sheet.run.world();
        let requests = &sheet.run.projections().requests;
        let service_topic = ServiceRequests::topic(world)?;
        // Keep the group that the user has chosen, if it is on the service's topic.
        let topic = if sheet.focus.topic == service_topic.topic {
            sheet.focus
        } else {
            service_topic
        };
        let service = world.service()?;
        let database = world.database()?;
        // Connect's next and stored positions in the outbox.
        let positions = world.connect().and_then(Connect::positions);
        // Until Connect's task knows its positions, the one that it has confirmed to the database stands in.
        let confirmed = (database.outbox().len() as u64 - database.kept_for_connect()) as u32;
        let mut model = Self {
            topic,
            requests,
            // The latest setting, which the next request will use.
            writes: service.writes_at(Micros::MAX),
            columns: Vec::new(),
            is_too_fast: sheet.is_too_fast(service.rate()),
            stored: positions.map_or(confirmed, |(_, stored)| stored),
            next: positions.map(|(next, _)| next),
        };

        let events = ServiceRequests::last_events(topic).map(|record| (record.subject, record.sequence));
        let mut events: Vec<RecordId> = events.collect();
        sort(&mut events);
        let columns = requests
            .last()
            .map(|request| model.column(request, service, database, &events));
        let columns = columns.filter(|column| column.request.has_row || column.events > 0);
        let mut columns: Vec<Column> = columns.collect();
        // A hole is a missing row or event. One from an earlier lesson step would be taken for the result of this step.
        if let Some(start_us) = sheet.style.clip_start_us {
            columns.retain(|column| !column.has_hole() || column.request.taken_us >= start_us);
        }

        // If requests come too fast to follow, the columns are an even sample of them.
        let stride = if model.is_too_fast {
            columns.len() / max_columns
        } else {
            1
        };
        model.columns = chosen(columns, max_columns, stride.max(1));
        Some(model)
    }

    /// Builds the column of a request, and works out its `gap`: whether its database row or its Kafka event is missing.
    /// `events` has the ids of the topic's last events, and must be sorted.
    fn column(
        &self,
        request: &'r ServiceRequest,
        service: &Service,
        database: &Database,
        events: &[RecordId],
    ) -> Column<'r> {
        let id = request.id;
        let writes = service.writes_at(request.taken_us);
        // The log sequence number (LSN) of the request's entry is its index in the outbox. Only recent entries are
        // searched.
        let mut entries = database.outbox().enumerate().rev().take(ServiceRequests::KEPT);
        let lsn = entries.find(|(_, entry)| (entry.subject, entry.sequence) == id);
        let lsn = lsn.map(|(lsn, _)| lsn as u32);
        // Count how often `id` occurs, by binary search.
        let event_count = events.partition_point(|other| *other <= id) - events.partition_point(|other| *other < id);

        // A missing row or event counts only once the request has failed, or its grace period is over.
        let is_overdue = request.taken_us + DatabaseAgreement::GRACE_PERIOD_US <= self.topic.now();
        let is_over = request.was_killed || request.is_unsent || is_overdue;
        let (subject, sequence) = id;
        let gap = if event_count > 0 {
            let lacks_row = !request.has_row && writes != ServiceWrites::KafkaOnly;
            (lacks_row && is_over).then_some(Gap::NoRow)
        } else if self.topic.has_expired(subject, sequence) {
            // There was an event, which retention or compaction has deleted.
            None
        } else if let Some(lsn) = lsn {
            // Connect does not go back to an entry that it has passed or skipped.
            if lsn < self.stored.max(database.skipped_by_snapshot()) {
                Some(Gap::NoEvent)
            } else {
                // The entry is still ahead of Connect, which does not run or is slow.
                (self.next.is_none() || is_overdue).then_some(Gap::Waits)
            }
        } else {
            // Without an outbox entry, only the service itself can send the event.
            is_over.then_some(Gap::NoEvent)
        };
        Column {
            request,
            lsn,
            events: event_count,
            gap,
            follows_cut: false,
        }
    }

    /// Returns `points` as the route of a new tile, or no route if requests come too fast to animate.
    pub(super) fn route(&self, points: &[Point]) -> Vec<Point> {
        if self.is_too_fast { Vec::new() } else { points.to_vec() }
    }

    /// Whether a consumer of the group has started.
    pub(super) fn has_consumer(&self) -> bool {
        self.topic.own_apps().next().is_some()
    }

    pub(super) fn is_down(&self, system: System) -> bool {
        !self.topic.is_alive(NodeId::System(system))
    }

    /// Whether the database has an outbox table, which Kafka Connect reads.
    pub(super) fn has_outbox(&self) -> bool {
        self.topic.connect().is_some()
    }
}

/// Picks at most `max_columns` columns to show: the newest with a missing row or event, then every `stride`-th column from
/// the newest.
fn chosen(all: Vec<Column>, max_columns: usize, stride: usize) -> Vec<Column> {
    let holes = (0..all.len()).rev().filter(|index| all[*index].has_hole());
    let mut indexes: Vec<usize> = holes.take(MAX_KEPT_HOLES.min(max_columns / 2)).collect();
    for index in (0..all.len()).rev().step_by(stride) {
        if indexes.len() < max_columns && !indexes.contains(&index) {
            indexes.push(index);
        }
    }
    let first = indexes.iter().copied().min().unwrap_or(0);
    let shown = all.into_iter().enumerate().filter(|(index, _)| indexes.contains(index));
    let marked = shown.map(|(index, column)| Column {
        // A cut marks where columns are left out. A sample leaves out columns everywhere, so it has no such marks.
        follows_cut: stride == 1 && index > first && !indexes.contains(&(index - 1)),
        ..column
    });
    marked.collect()
}
