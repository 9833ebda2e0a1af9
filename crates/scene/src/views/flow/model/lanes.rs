//! The partitions, each with the records that wait in it.

use super::{FlowConsumer, FlowHighlights, ModelInputs, sources};
use crate::target::Target;
use crate::views::flow::columns::Columns;
use crate::views::flow::record::{FlowRecord, FlowRecordId, Station};
use crate::worst_first::{rank, sort_by_cached_key};
use partitura_draw::symbols::Pile;
use partitura_draw::{Colour, KeyMark, RecordLook};
use partitura_engine::base::{Micros, NodeId, Offset};
use partitura_engine::log::Log;
use partitura_engine::observe::PartitionView;
use partitura_engine::server::share::RecordState;
use partitura_format::seconds_down;
use partitura_lesson::Detail;
use partitura_run::projections::traffic::{RecordId, RouteKey};
use partitura_run::symptom::{Symptom, SymptomArea, SymptomKind};
use std::iter::successors;

const WIDTH_FOR_MARKS: f64 = 300.0;
/// The share of its way that a record travels towards a blocked lane.
const BLOCKED_WAY_SHARE: f64 = 0.25;

/// The lane of a partition, or of all partitions that have none of their own.
#[derive(Debug, Clone, PartialEq, Default)]
pub(in crate::views::flow) struct FlowLane {
    /// The partition; `None` for the lane shared by all other partitions.
    pub(in crate::views::flow) partition: Option<u16>,
    /// The number of partitions that the lane represents.
    pub(in crate::views::flow) count: usize,
    /// The number of records that the group has not processed. For several partitions, the maximum among them.
    pub(in crate::views::flow) waiting: u64,
    /// The age of the oldest unprocessed record.
    pub(in crate::views::flow) late_us: Micros,
    /// The first records of the pile, and the named ones. Each has the number of records in front of it.
    pub(in crate::views::flow) records: Vec<(u64, FlowRecord)>,
    /// A sample of the whole pile, for the stripes of its bar: the number of records in front, the colour, and whether
    /// it is dimmed.
    pub(in crate::views::flow) stripes: Vec<(u64, Colour, bool)>,
    /// The last records that the group has consumed, newest first. They are still in the log.
    pub(in crate::views::flow) read: Vec<(KeyMark, Option<Offset>)>,
    /// The number of records at the front of the backlog that were processed before.
    pub(in crate::views::flow) again: u64,
    /// Records on their way into the lane, the oldest first.
    pub(in crate::views::flow) arriving: Vec<FlowRecord>,
    /// The number of records for this lane that are stuck in the producers.
    pub(in crate::views::flow) stuck: u64,
    /// The consumer's position minus the committed offset; `None` if their markers are not drawn.
    pub(in crate::views::flow) uncommitted: Option<i64>,
    /// The number of records that the group has skipped without processing them.
    pub(in crate::views::flow) skipped: u64,
    /// Whether a consumer has a position in the partition.
    pub(in crate::views::flow) has_position: bool,
    /// The symptom that blocks or limits writes to the partition.
    pub(in crate::views::flow) write_symptom: Option<Symptom>,
    /// The symptom that holds up consumption of the partition.
    pub(in crate::views::flow) read_symptom: Option<Symptom>,
    /// The cluster symptom that affects the partition's replicas.
    pub(in crate::views::flow) replica_symptom: Option<Symptom>,
}

impl FlowLane {
    const STRIPES: u64 = 64;
}

/// Builds the lanes. If not all partitions fit, the highlighted and the worst ones come first, and the rest share a
/// lane.
pub(super) fn lanes(moment: &ModelInputs, highlights: &FlowHighlights, columns: &Columns) -> Vec<FlowLane> {
    let mut partitions: Vec<&PartitionView> = moment.view.partitions.iter().collect();
    let mut rest = Vec::new();
    if partitions.len() > columns.max_lanes {
        let wanted = highlighted_partitions(moment, highlights);
        sort_by_cached_key(&mut partitions, |partition| {
            let index = partition.index;
            let is_pointed = moment.request.shown.pointed.targets.contains(&Target::Partition(index));
            (
                !is_pointed && !wanted.contains(&index),
                rank(partition, moment.symptoms),
            )
        });
        rest = partitions.split_off(columns.max_lanes - 1);
    }

    let has_marks = moment.draws(Detail::Commits)
        && moment.shared.is_none()
        && (moment.is_lesson() || columns.lane.width() >= WIDTH_FOR_MARKS);
    let mut lanes: Vec<FlowLane> = partitions
        .iter()
        .map(|one| lane(moment, highlights, one, has_marks))
        .collect();
    if moment.world.group().application.workers > 1 {
        // Workers can also skip records below the last offset that they have finished. Only the engine counts those.
        let reads = moment.world.consumer_group_reads();
        let name = moment.world.group().name();
        let group_reads = reads.iter().find(|reads| reads.group == name);
        for (lane, partition) in lanes.iter_mut().zip(&partitions) {
            let never_read = group_reads.and_then(|reads| reads.partitions.get(usize::from(partition.index)));
            lane.skipped = never_read.map_or(0, |never_read| never_read.records);
        }
    }

    if !rest.is_empty() {
        lanes.push(summary(moment, &rest));
    }
    lanes
}

/// Returns the partitions of the named records, the typed key and the highlighted keys.
fn highlighted_partitions(moment: &ModelInputs, highlights: &FlowHighlights) -> Vec<u16> {
    let count = moment.view.partitions.len() as u16;
    let typed = moment
        .request
        .choices
        .key
        .as_deref()
        .and_then(|key| sources::partition_of(moment, key, count));
    let named = highlights.named.iter().map(|record| record.partition);
    let homes = highlights.keys.iter().flat_map(|key| {
        [sources::first_partitions(moment), count]
            .map(|count| sources::partition_of(moment, highlights.palette.text(*key), count))
    });
    named.chain(typed).chain(homes.flatten()).collect()
}

/// Returns one lane for all partitions that have none of their own.
fn summary(moment: &ModelInputs, rest: &[&PartitionView]) -> FlowLane {
    let worst = |area| {
        let all = rest
            .iter()
            .filter_map(|one| moment.symptoms.of_partition_in(one.index, area));
        all.min_by_key(|symptom| symptom.severity).cloned()
    };
    FlowLane {
        count: rest.len(),
        waiting: rest.iter().map(|one| one.unprocessed).max().unwrap_or(0),
        stuck: rest.iter().map(|one| moment.symptoms.waiting_for(one.index)).sum(),
        write_symptom: worst(SymptomArea::Writing),
        read_symptom: worst(SymptomArea::Reading),
        replica_symptom: worst(SymptomArea::Cluster),
        ..FlowLane::default()
    }
}

/// Returns the leader's log or, without a leader, the log with the highest high watermark, because the records are
/// still there.
fn best_log<'a>(moment: &ModelInputs<'a>, index: u16) -> Option<&'a Log> {
    let replicas = moment.view.replicas.iter().filter(|replica| replica.partition == index);
    let best = replicas.max_by_key(|replica| (replica.high_watermark, replica.is_leader))?;
    let id = moment.world.topic_id()?.partition_at(index);
    Some(moment.world.world().replica_at(best.broker, id)?.log())
}

/// The record at an offset, its key, and when it was sent.
fn record_at(log: &Log, offset: Offset) -> Option<(RecordId, RouteKey, Micros)> {
    if offset < log.start() {
        return None;
    }
    let entry = log.entries_from(offset).next()?;
    let (index, record) = entry.record_at(offset)?;
    let key = match record.key {
        None => RouteKey::None,
        Some(key) if key == record.subject => RouteKey::Own,
        Some(key) => RouteKey::Part(key),
    };
    Some(((record.subject, record.sequence), key, entry.batch.sent_us(index)))
}

fn lane(moment: &ModelInputs, highlights: &FlowHighlights, partition: &PartitionView, has_marks: bool) -> FlowLane {
    let index = partition.index;
    let symptoms = moment.symptoms;
    let work = &moment.traffic.work;
    let is_closed = |symptom: &&Symptom| {
        symptom.kind.area() == SymptomArea::Writing
            || matches!(symptom.kind, SymptomKind::NoLeader | SymptomKind::ClusterDown)
    };
    // An open lesson question hides the symptoms, but not the stuck records.
    let all_symptoms = &moment.request.shown.symptoms;
    let is_held_back = all_symptoms
        .of_kind(SymptomKind::Throttled)
        .or(all_symptoms.of_kind(SymptomKind::SendBlocked))
        .is_some();
    let stuck = if is_held_back {
        moment.traffic.unacknowledged(index)
    } else {
        all_symptoms.waiting_for(index)
    };
    let mut closed = symptoms.all_of_partition(index).find(is_closed);
    if is_held_back && stuck > 0 {
        closed = closed.or(symptoms.of_producers());
    }
    let is_weak = |symptom: &&Symptom| symptom.kind.area() == SymptomArea::Cluster && Some(*symptom) != closed;
    // Workers finish records out of order, so no single offset shows their progress or which records are redelivered.
    let has_workers = moment.world.group().application.workers > 1;
    let mut lane = FlowLane {
        partition: Some(index),
        count: 1,
        stuck,
        skipped: work.skipped(index),
        has_position: partition.position.is_some(),
        write_symptom: closed.cloned(),
        read_symptom: match moment.shared {
            Some(_) => None,
            None => symptoms.of_partition_in(index, SymptomArea::Reading).cloned(),
        },
        replica_symptom: symptoms.all_of_partition(index).find(is_weak).cloned(),
        ..FlowLane::default()
    };
    let Some(log) = best_log(moment, index) else {
        return lane;
    };
    if moment.shared.is_some() {
        fill_from_share_group(moment, highlights, log, index, &mut lane);
        return lane;
    }
    let mut front = partition.position.or(partition.committed).unwrap_or(0);
    let end = front + partition.unprocessed + partition.finished_ahead + partition.deleted_ahead;
    // A crashed consumer's position stays visible until the next consumer takes over. An empty group has no position,
    // because its offsets may be reset.
    if has_marks && !has_workers && !lane.has_position && moment.view.group.members > 0 {
        front = work.position(index).unwrap_or(front).min(end);
    }
    front = front.max(log.start()).min(end);
    // Records that workers have begun leave the pile, and the later ones move up.
    let begun_at = |offset: &Offset| partition.begun.iter().find(|begun| begun.contains(offset));
    let is_begun = |offset: &Offset| begun_at(offset).is_some();
    let pile_index = |offset: Offset| {
        let begun = partition
            .begun
            .iter()
            .map(|begun| begun.end.min(offset).saturating_sub(begun.start.max(front)));
        (offset - front).saturating_sub(begun.sum())
    };
    let next_waiting = |offset| successors(Some(offset), |offset| Some(begun_at(offset)?.end)).last();
    lane.waiting = pile_index(end);
    if !has_workers {
        lane.again = work.reached(index).min(end).saturating_sub(front);
    }
    lane.uncommitted = has_marks.then(|| front as i64 - partition.committed.unwrap_or(log.start()) as i64);
    if lane.waiting > 0
        && let Some((.., sent_us)) = record_at(log, front)
    {
        lane.late_us = moment.now.saturating_sub(sent_us);
    }

    let named = highlights.named.iter().filter(|record| record.partition == index);
    let named = named
        .filter_map(|record| record.offset)
        .filter(|offset| *offset >= front && pile_index(*offset) >= Pile::MAX_TILES && !is_begun(offset));
    // A record above the high watermark cannot be read yet, but it is there.
    let last = if highlights.is_slow { log.end() } else { end };
    let first = successors(next_waiting(front), |offset| next_waiting(offset + 1)).take_while(|offset| *offset < last);
    for offset in first.take(Pile::MAX_TILES as usize).chain(named) {
        let Some(mut record) = waiting_record(moment, highlights, log, index, offset) else {
            continue;
        };
        if offset - front < lane.again {
            (record.look, record.is_quiet) = (RecordLook::Again, false);
        }
        lane.records.push((pile_index(offset), record));
    }
    // Uncommitted records are left out, because they have a bar of their own.
    lane.read = read(
        moment,
        highlights,
        log,
        front.saturating_sub(lane.uncommitted.unwrap_or(0).max(0) as u64),
    );
    if !is_begun(&front) {
        block(moment, index, front, &mut lane);
    }
    let stripes = stripes(highlights, log, front, end).into_iter();
    let stripes = stripes.filter(|(before, ..)| *before == 0 || !is_begun(&(front + before)));
    lane.stripes = stripes
        .map(|(before, colour, is_quiet)| (pile_index(front + before), colour, is_quiet))
        .collect();
    lane
}

/// Returns the last few consumed records before `end`, newest first. If they come too fast to follow, they update about
/// once a second and omit their offsets, which would suggest a gap in the log.
fn read(moment: &ModelInputs, highlights: &FlowHighlights, log: &Log, end: Offset) -> Vec<(KeyMark, Option<Offset>)> {
    const MAX: u64 = 12;
    let per_s = f64::from(moment.world.rate()) * highlights.speed / moment.view.partitions.len() as f64;
    let stride = if highlights.is_slow {
        1
    } else {
        (per_s.min(1e9) as u64).next_power_of_two()
    };
    let end = (end - end % stride).max(end.min(log.start() + MAX));
    let record = |offset| {
        let mark = highlights.mark(record_at(log, offset)?.0);
        Some((mark, (stride == 1).then_some(offset)))
    };
    (end.saturating_sub(MAX)..end).rev().filter_map(record).collect()
}

fn waiting_record(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    log: &Log,
    index: u16,
    offset: Offset,
) -> Option<FlowRecord> {
    let (id, key, sent_us) = record_at(log, offset)?;
    let mut record = highlights.record(id, index, Station::Lane, sent_us);
    (record.key, record.offset) = (Some(key), Some(offset));
    if moment
        .detours
        .get(&id)
        .is_some_and(|detour| detour.station != Station::Lane)
    {
        // The record is already in a retry topic, but its consumer has not moved on yet.
        return None;
    }
    let is_redriven = !log.entries_from(offset).next()?.batch.headers().is_empty();
    if is_redriven {
        (record.came_from, record.travels) = ((Station::Dead, highlights.age_ms(sent_us)), true);
    }
    Some(record)
}

/// Marks the record at the front of the lane as failed if it blocks the partition while it is retried.
fn block(moment: &ModelInputs, index: u16, front: Offset, lane: &mut FlowLane) {
    let id = moment.world.topic_id().map(|topic| topic.partition_at(index));
    let stands = moment.run.projections().retries.blocking().iter();
    let blocking = stands
        .rev()
        .find(|one| Some(one.partition) == id && one.offset == front);
    let (Some(blocking), Some((0, record))) = (blocking, lane.records.first_mut()) else {
        return;
    };
    let delay_us = moment.world.group().application.delay_after(blocking.attempts);
    let next_us = blocking
        .paused_until_us
        .or(delay_us.map(|delay_us| blocking.tried_us + delay_us));
    let timer = next_us.filter(|next_us| *next_us > blocking.tried_us).map(|next_us| {
        let left = next_us.saturating_sub(moment.now);
        (
            left as f64 / (next_us - blocking.tried_us) as f64,
            format!("failed {}×", blocking.attempts),
        )
    });
    (record.look, record.timer) = (RecordLook::Failed, timer);
    (record.is_quiet, record.travels) = (false, true);
}

/// Samples the offsets `front..end` for the stripes of a pile. The stride is a power of two, so each stripe keeps its
/// record while the pile moves.
fn stripes(highlights: &FlowHighlights, log: &Log, front: Offset, end: Offset) -> Vec<(u64, Colour, bool)> {
    let stride = (end - front).div_ceil(FlowLane::STRIPES).next_power_of_two();
    let offsets = (front - front % stride..end).step_by(stride as usize);
    let stripe = |offset: Offset| {
        let subject = record_at(log, offset).map(|((subject, _), ..)| subject);
        let colour = subject.map_or(Colour::NONE, |subject| highlights.palette.colour(subject));
        (
            offset.saturating_sub(front),
            colour,
            subject.is_none_or(|subject| highlights.is_quiet(subject)),
        )
    };
    offsets.map(stripe).collect()
}

/// Fills a lane with a share group's unfinished records. Members hold some of them under a lock (KIP-932).
fn fill_from_share_group(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    log: &Log,
    index: u16,
    lane: &mut FlowLane,
) {
    let Some(group) = moment.shared else { return };
    let Some(state) = group.partitions.iter().find(|state| state.partition == index) else {
        return;
    };
    (lane.waiting, lane.read) = (state.lag, read(moment, highlights, log, state.start));

    let lock_us = moment.world.share_group_config(&group.id).record_lock_duration_us;
    // In slow motion, a record has a tile as soon as it is appended, before it counts as lag.
    let end = if highlights.is_slow {
        log.end()
    } else {
        state.start + state.lag + u64::from(state.finished)
    };

    // The oldest unfinished records get tiles.
    for offset in state.start..end.min(state.start + 2 * FlowLane::STRIPES) {
        let in_flight = state.records.iter().find(|record| record.offset == offset);
        let is_open = match in_flight {
            Some(in_flight) => matches!(in_flight.state, RecordState::Available | RecordState::Acquired),
            None => offset >= state.end,
        };
        if !is_open || lane.records.len() as u64 >= Pile::MAX_TILES {
            continue;
        }
        let Some(mut record) = waiting_record(moment, highlights, log, index, offset) else {
            continue;
        };

        if let Some((NodeId::ShareConsumer(member), Some(until_us))) =
            in_flight.map(|one| (one.member, one.locked_until_us))
        {
            let left = until_us.saturating_sub(moment.now);
            (record.look, record.is_quiet) = (RecordLook::Acquired(member), false);
            // Most locks are released at once, so only a long one gets a timer.
            let is_long = left < lock_us - lock_us / 20;
            record.timer = is_long.then(|| (left as f64 / lock_us as f64, seconds_down(left)));
        }
        lane.records.push((lane.records.len() as u64, record));
    }

    // Records that no member has fetched yet colour the rest of the pile.
    lane.stripes = stripes(highlights, log, state.end.min(end), end);
}

/// Adds the records that are in flight to a lane and have no tile yet.
pub(super) fn add_travellers(
    moment: &ModelInputs,
    highlights: &FlowHighlights,
    lanes: &mut [FlowLane],
    consumers: &[FlowConsumer],
) {
    /// The wall-clock time that a record takes to reach its pile.
    const WAY_MS: f64 = 1_400.0;
    const MAX_ARRIVING: u64 = 6;
    let handled = consumers.iter().flat_map(|consumer| &consumer.records);
    let handled: Vec<FlowRecordId> = handled.map(|record| record.id).collect();
    for lane in lanes {
        let Some(index) = lane.partition else { continue };
        let is_new = |id, lane: &FlowLane| {
            let mut placed = lane.records.iter().map(|(_, record)| record).chain(&lane.arriving);
            let is_listed = highlights
                .named
                .iter()
                .any(|record| record.id == id && record.handled.is_some());
            let is_placed = handled.contains(&FlowRecordId::Record(id))
                || placed.any(|record| record.id == FlowRecordId::Record(id));
            !is_placed && !is_listed && !moment.detours.contains_key(&id)
        };

        // In slow motion, each record travels as a tile. The newest ones may still await their acknowledgement.
        let sent = moment
            .traffic
            .sent
            .newest(0)
            .filter(|sample| highlights.is_slow && sample.partition == index);
        let unanswered = moment.traffic.unacknowledged(index);
        for (newer, sample) in (0..).zip(sent) {
            let mut record = highlights.record(sample.id, index, Station::Producer, sample.at_us);
            record.key = Some(sample.key);
            if !is_new(sample.id, lane) {
                continue;
            }
            let (_, age_ms) = record.came_from;
            let is_visible = match lane.stuck {
                0 => newer < MAX_ARRIVING || age_ms < WAY_MS,
                // The record soon joins the pile in front of the blocked lane.
                _ => age_ms < BLOCKED_WAY_SHARE * WAY_MS,
            };
            if newer < unanswered && is_visible {
                lane.arriving.insert(0, record);
            } else if age_ms < WAY_MS && lane.waiting > Pile::MAX_TILES {
                record.station = Station::Lane;
                lane.records.push((lane.waiting - 1, record));
            }
        }

        add_redriven(moment, highlights, index, lane);

        // A named record is shown at any speed.
        let unstored = highlights
            .named
            .iter()
            .filter(|record| record.partition == index && record.offset.is_none());
        for named in unstored {
            if is_new(named.id, lane) {
                lane.arriving
                    .insert(0, highlights.record(named.id, index, Station::Producer, named.sent_us));
            }
        }
    }
}

/// Adds the redriven dead letters of partition `index`, which are briefly in neither topic.
fn add_redriven(moment: &ModelInputs, highlights: &FlowHighlights, index: u16, lane: &mut FlowLane) {
    let redriven = moment
        .detours
        .iter()
        .filter(|(_, detour)| (detour.station, detour.partition) == (Station::Lane, index));
    for (&id, detour) in redriven.take(Pile::MAX_TILES as usize) {
        if lane
            .records
            .iter()
            .map(|(_, record)| record)
            .chain(&lane.arriving)
            .all(|record| record.id != FlowRecordId::Record(id))
        {
            let mut record = highlights.record(id, index, Station::Producer, detour.since_us);
            (record.came_from.0, record.travels) = (Station::Dead, true);
            lane.arriving.push(record);
        }
    }
}
