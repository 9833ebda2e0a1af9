//! The stops that the latest records have passed, and when the picture shows each record at each stop.

use super::topology::{TopicRole, Topology};
use crate::drawing::Sheet;
use partitura_draw::Tween;
use partitura_engine::base::{Micros, ShortMap, ValueId};
use partitura_engine::sim::Focus;
use partitura_run::derived::projections::streams::StreamOutcome;
use partitura_run::derived::projections::traffic::RecordId;
use tiny_sort::stable::sort_by_key;

/// The time on the screen that a record takes from one stop to the next.
const LEG_MS: f64 = 850.0;
/// The fraction of that time during which a record moves, so that its tile reaches a stop before the result is drawn.
const MOVING: f64 = 0.78;
/// The highest rate, in records per wall-clock second, at which records are animated. Above it, they appear at their
/// stops at once.
const MAX_PER_S: f64 = 12.0;
/// How many of each partition's latest records are read from its log.
pub(super) const TAIL: u64 = 16;
/// The maximum number of a topic's partitions whose logs are read. No picture has space for more.
pub(super) const MAX_PARTITIONS: u16 = 8;

// The indexes in `Sightings::stages`, in the order of a record's path.
const AT_ORIGIN: usize = 0;
const AT_REPARTITION: usize = 1;
const AT_LAST_TOPIC: usize = 2;
const AT_TASK: usize = 3;

/// A stop on a record's path through the view *Join*.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stop {
    /// The producers of the topic with this role.
    Source(TopicRole),
    /// A partition of the topic with this role.
    Lane(TopicRole, u16),
    Repartition,
    /// The task for this partition number.
    Task(u16),
}

/// The path of one record, of the stream or of the table, through the picture.
#[derive(Debug, Clone)]
pub(super) struct Journey {
    pub(super) id: RecordId,
    pub(super) is_row: bool,
    pub(super) value: Option<ValueId>,
    /// The result of processing the record; `None` until its task has processed it.
    pub(super) outcome: Option<StreamOutcome>,
    /// The stops that the record has reached in the run, each with the time at which the picture shows it there.
    stops: Vec<(Stop, Micros)>,
}

/// The paths of the latest records of all topics in the picture.
pub(super) struct Journeys {
    pub(super) all: Vec<Journey>,
    now: Micros,
    /// The virtual time from one stop to the next.
    leg_us: Micros,
    /// How long an edge is drawn as active after a record has passed.
    afterglow_us: Micros,
}

/// The observations of one record: when it was at the origin topic, the repartition, the last topic and the task in the
/// run.
#[derive(Default)]
struct Sightings {
    stages: [Option<(Stop, Micros)>; 4],
    value: Option<ValueId>,
    outcome: Option<StreamOutcome>,
}

/// The observations of each record, keyed by whether it is a table row and by its id.
type Seen = ShortMap<(bool, RecordId), Sightings>;

impl Journeys {
    /// Works out the path of each recent record of the stream and of the table: its stops, and when the picture shows
    /// it at each.
    pub(super) fn new(sheet: &Sheet, topology: &Topology) -> Self {
        // Collect the stops of each record, keyed by whether it is a row of the table, and by its id. The origin topic
        // is the input of the repartition, so a record that is processed there continues. Any other ends at its task.
        let mut seen = Seen::new();
        for (role, topic) in topology.topics() {
            read_logs(&mut seen, role, topic);
            let processed = sheet.run.projections().streams.processed(topic.group);
            for record in processed.filter(|record| Some(record.partition.topic) == topic.topic_id()) {
                let sightings = seen.or_default((role == TopicRole::Table, record.id));
                let index = record.partition.index;
                sightings.stages[stage(role)] = Some((Stop::Lane(role, index), record.sent_us));
                if role == TopicRole::Origin {
                    sightings.stages[AT_REPARTITION] = Some((Stop::Repartition, record.at_us));
                } else {
                    sightings.stages[AT_TASK] = Some((Stop::Task(index), record.at_us));
                    sightings.outcome = Some(record.outcome);
                }
            }
        }

        let rate: u64 = topology.topics().map(|(_, topic)| u64::from(topic.rate())).sum();
        // A leg is the move from one stop to the next.
        let animated_leg_us = sheet.virtual_us(LEG_MS);
        // At a high rate, records are not animated, and appear at their stops at once.
        let leg_us = if rate as f64 * sheet.speed > MAX_PER_S {
            0
        } else {
            animated_leg_us
        };
        let journey = |((is_row, id), sightings): ((bool, RecordId), Sightings)| Journey {
            id,
            is_row,
            value: sightings.value,
            outcome: sightings.outcome,
            stops: sightings.shown(leg_us, topology.repartition.is_some()),
        };
        Self {
            all: seen.into_iter().map(journey).collect(),
            now: sheet.now,
            leg_us,
            // An edge stays active for this long after a record has passed, even without animation.
            afterglow_us: animated_leg_us,
        }
    }

    /// Returns when the record arrived at `stop` in the picture, or `None` if it has not arrived yet.
    pub(super) fn arrival(&self, journey: &Journey, stop: Stop) -> Option<Micros> {
        let found = journey.stops.iter().find(|(own, _)| *own == stop);
        found.map(|(_, at_us)| *at_us).filter(|at_us| *at_us <= self.now)
    }

    /// Returns the path of a row of the table, or of a record of the stream.
    pub(super) fn of(&self, is_row: bool, id: RecordId) -> Option<&Journey> {
        self.all
            .iter()
            .find(|journey| (journey.is_row, journey.id) == (is_row, id))
    }

    /// Whether the record has reached `stop` in the run, but not yet in the picture.
    pub(super) fn is_due_at(&self, journey: &Journey, stop: Stop) -> bool {
        journey
            .stops
            .iter()
            .any(|(own, at_us)| *own == stop && *at_us > self.now)
    }

    /// Returns the moves from stop to stop that the record has begun, each with its progress from 0 to 1.
    pub(super) fn legs(&self, journey: &Journey) -> Vec<(Stop, Stop, f64)> {
        let begun = journey
            .stops
            .windows(2)
            .filter(|ends| ends[1].1 <= self.now + self.leg_us);
        let leg = |ends: &[(Stop, Micros)]| {
            let (from, _) = ends[0];
            let (to, arrives_us) = ends[1];
            let tween = Tween {
                start_us: arrives_us - self.leg_us,
                duration_us: (MOVING * self.leg_us as f64) as Micros,
            };
            (from, to, tween.progress(self.now))
        };
        begun.map(leg).collect()
    }

    /// Whether records are animated between stops, rather than appearing there at once.
    pub(super) fn has_legs(&self) -> bool {
        self.leg_us > 0
    }

    /// Whether the animation has caught up with the last stop that the record has reached in the run.
    pub(super) fn is_at_rest(&self, journey: &Journey) -> bool {
        journey.stops.last().is_none_or(|(_, at_us)| *at_us <= self.now)
    }

    /// Counts, for each pair of stops, the records that are moving between them or have just done so.
    pub(super) fn traffic(&self) -> ShortMap<(Stop, Stop), u32> {
        let mut traffic = ShortMap::new();
        let recent = self.now.saturating_sub(self.afterglow_us)..=self.now + self.leg_us;
        let legs = self.all.iter().flat_map(|journey| journey.stops.windows(2));
        for ends in legs.filter(|ends| recent.contains(&ends[1].1)) {
            *traffic.or_default((ends[0].0, ends[1].0)) += 1;
        }
        traffic
    }

    /// Returns the records that a task has processed, in order of arrival, each with whether it has arrived in the
    /// picture.
    pub(super) fn of_task(&self, task: u16) -> Vec<(&Journey, bool)> {
        let mut own: Vec<(Micros, &Journey)> = Vec::new();
        for journey in &self.all {
            let end = journey.stops.last().filter(|(stop, _)| *stop == Stop::Task(task));
            own.extend(end.map(|(_, at_us)| (*at_us, journey)));
        }
        sort_by_key(&mut own, |(at_us, _)| *at_us);
        let with_state = |(at_us, journey)| (journey, at_us <= self.now);
        own.into_iter().map(with_state).collect()
    }
}

impl Sightings {
    /// Returns when the picture shows the record at each stop. A move begins when the record reaches the stop in the
    /// run, but not before the previous move has ended.
    fn shown(&self, leg_us: Micros, has_repartition: bool) -> Vec<(Stop, Micros)> {
        let mut stops: Vec<(Stop, Micros)> = Vec::new();
        for (stop, at_us) in self.stages.into_iter().flatten() {
            // A path begins at the producers, unless it is the repartition that writes to the topic.
            if let (None, Stop::Lane(role, _)) = (stops.last(), stop)
                && !(has_repartition && role == TopicRole::Input)
            {
                stops.push((Stop::Source(role), at_us));
            }
            let begins_us = stops.last().map_or(at_us, |(_, last_us)| at_us.max(*last_us));
            stops.push((stop, begins_us + leg_us));
        }
        stops
    }
}

fn stage(role: TopicRole) -> usize {
    if role == TopicRole::Origin {
        AT_ORIGIN
    } else {
        AT_LAST_TOPIC
    }
}

/// Adds the latest records in the logs of `topic` to `seen`.
fn read_logs(seen: &mut Seen, role: TopicRole, topic: Focus) {
    for index in 0..topic.partition_count().min(MAX_PARTITIONS) {
        let Some(leader) = topic.leader_of(index) else { continue };
        let end = leader.log().end();
        for record in end
            .saturating_sub(TAIL)
            .until(end)
            .filter_map(|offset| topic.record_at(index, offset))
        {
            let id = (record.subject, record.sequence);
            let sightings = seen.or_default((role == TopicRole::Table, id));
            sightings.stages[stage(role)] = Some((Stop::Lane(role, index), record.sent_us));
            sightings.value = sightings.value.or(record.value.filter(|value| !value.is_null()));
        }
    }
}
