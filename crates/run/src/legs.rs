//! The way of a followed record, as legs. Its tile leaves early, and lands when its event happens.
//!
//! An event that comes too soon after the one before it slows the run down, until the tile has had time to travel.

use crate::Run;
use crate::projections::traffic::{RecordId, RouteKey};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{BrokerId, Micros, NodeId, Offset, PartitionId};
use partitura_engine::log::LogEntry;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact};
use std::ops::Range;
use std::rc::Rc;

/// The time that a leg takes on the screen, in milliseconds.
const LEG_MS: u64 = 900;
/// The share of that time in which the tile travels. It is early, because a frame trails the run.
const TRAVEL_SHARE: f64 = 0.88;
/// The longest time between two legs of a record that is closed, and the least that a leg is given if it has a choice.
const MAX_GAP_US: Micros = 10_000;
const SHORTEST_US: Micros = 1_000;
/// The most legs that are kept.
const KEPT: usize = 64;

/// Where a leg leads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stop {
    /// From the producers to the end of this leader's log.
    Log(BrokerId),
    /// From the leader to the end of the log of this follower, which is the first to fetch the record.
    Replica(BrokerId),
    /// From a consumer to the end of the log, as a retry, a dead letter or a redrive. The value is the partition that the
    /// consumer has read it from, if that is known.
    Forwarded(Option<u16>),
    /// From the log to its consumer, which processes the record or fails at it.
    Consumer,
}

/// One part of a record's way. It ends with an event of the run.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Leg {
    pub record: RecordId,
    /// The key that the record was partitioned by.
    pub key: RouteKey,
    /// The record's value, if it is a text.
    pub text: Option<Rc<str>>,
    pub stop: Stop,
    /// The log that the record comes to or leaves, and who reads its topic.
    pub partition: PartitionId,
    pub role: ConsumerRole,
    pub offset: Offset,
    /// From the virtual time at which the tile leaves to that of the event.
    pub time: Range<Micros>,
}

impl Leg {
    /// Returns the share of the way that lies behind the tile at `now`, from 0 to 1.
    pub fn progress(&self, now: Micros) -> f64 {
        if now >= self.time.end {
            return 1.0;
        }
        let elapsed = now.saturating_sub(self.time.start) as f64 / (self.time.end - self.time.start) as f64;
        (elapsed / TRAVEL_SHARE).min(1.0)
    }

    /// Whether both lead to the same place, such as two fetches of one record, or two attempts at it.
    fn repeats(&self, other: &Self) -> bool {
        let is_same_stop = match (self.stop, other.stop) {
            (Stop::Replica(_), Stop::Replica(_)) | (Stop::Forwarded(_), Stop::Forwarded(_)) => true,
            (own, other) => own == other,
        };
        is_same_stop && (self.record, self.partition) == (other.record, other.partition)
    }
}

/// The legs of the followed records.
#[derive(Default)]
pub(crate) struct Legs {
    /// The legs that have a start, in the order of their ends.
    all: Vec<Leg>,
    /// The later ones. Their `time` begins at the earliest moment at which the tile can leave.
    found: Vec<Leg>,
    /// The legs that were under way when the future changed. Each goes on if it is found again.
    interrupted: Vec<Leg>,
}

impl Legs {
    pub(crate) fn all(&self) -> &[Leg] {
        &self.all
    }

    /// Drops the legs that have not ended at `now`, because the run's future is looked at again.
    pub(crate) fn forget_future(&mut self, now: Micros) {
        self.found.clear();
        self.interrupted = Vec::from_iter(self.all.extract_if(.., |leg| leg.time.end > now));
        self.interrupted.retain(|leg| leg.time.start <= now);
    }

    /// Returns how far the run may go in a step from `now` to `target`, which it would take at `permille` of real time. A
    /// short leg slows it down, and it stops where a leg begins or ends.
    pub(crate) fn limit(&self, now: Micros, target: Micros, permille: u32) -> Micros {
        let usual_us = LEG_MS * u64::from(permille.max(1));
        let limit_of = |leg: &Leg| {
            if now < leg.time.start {
                return leg.time.start;
            }
            let step_us = ((target - now) * (leg.time.end - leg.time.start)).div_ceil(usual_us);
            leg.time.end.min(now + step_us)
        };
        let coming = self.all.iter().filter(|leg| leg.time.end > now);
        coming.map(limit_of).fold(target, Micros::min)
    }

    /// Notes the legs that end with `event` of the run `ahead`, and that `is_followed` accepts.
    pub(crate) fn find(&mut self, event: &Event, ahead: &Run, is_followed: &dyn Fn(&Run, &Leg) -> bool) {
        let legs = legs_of(event, ahead).into_iter();
        self.found.extend(legs.filter(|leg| is_followed(ahead, leg)));
    }

    /// Gives a start to the legs that end by `until_us`. Until then, the run plays at `permille` of real time.
    pub(crate) fn schedule(&mut self, now: Micros, permille: u32, until_us: Micros) {
        let due = self.found.partition_point(|leg| leg.time.end <= until_us);
        for mut leg in Vec::from_iter(self.found.drain(..due)) {
            let usual_us = leg.time.end.saturating_sub(LEG_MS * u64::from(permille));
            leg.time.start = match self.interrupted.iter().position(|earlier| earlier.repeats(&leg)) {
                Some(index) => self.interrupted.remove(index).time.start,
                None => leg.time.start.max(usual_us).max(now),
            };
            self.add(leg, now);
        }
    }

    /// Adds a leg, which does not begin before the record's last one has ended.
    fn add(&mut self, mut leg: Leg, now: Micros) {
        if let Some(last) = self.all.iter().rfind(|last| last.record == leg.record) {
            // A second fetch of a record, or a second attempt at it, is not shown.
            if last.repeats(&leg) && last.offset == leg.offset {
                return;
            }
            if let Stop::Forwarded(from) = &mut leg.stop {
                // A forwarded record starts from the partition that it was last read from.
                *from = Some(last.partition.index);
            }
            // The tile vanishes between two legs, so a very short gap is closed, unless the last leg is over already.
            let follows_closely = last.time.end >= now && leg.time.start < last.time.end + MAX_GAP_US;
            if follows_closely || leg.time.start < last.time.end {
                leg.time.start = last.time.end;
            }
        }
        leg.time.start = leg.time.start.min(leg.time.end);
        if self.all.len() == KEPT {
            self.all.remove(0);
        }
        self.all.push(leg);
    }
}

/// Returns the batch at `offset` in the log of `broker`.
pub(crate) fn entry_at(
    focus: Focus<'_>,
    broker: BrokerId,
    partition: PartitionId,
    offset: Offset,
) -> Option<&LogEntry> {
    focus
        .world()
        .replica_at(broker, partition)?
        .log()
        .entries_from(offset)
        .next()
}

/// Returns the legs that end with `event`, each with the earliest time at which it can begin. Only named records have
/// legs: those that the lesson highlights, or that have a text value.
fn legs_of(event: &Event, run: &Run) -> Vec<Leg> {
    let focus = run.focus();
    let named = run.projections().traffic.named.all();
    if named.is_empty() {
        return Vec::new();
    }

    let leg = |record: RecordId, stop: Stop, partition: PartitionId, offset: Offset| {
        let named = named.iter().find(|named| named.id == record)?;
        // A record stays in its log while it waits for its turn, or for the delay of its retry topic.
        let processing_us = focus.group().application.processing_us.max(SHORTEST_US);
        let earliest_us = match stop {
            Stop::Consumer => event.at.saturating_sub(processing_us),
            _ => 0,
        };
        Some(Leg {
            key: named.key,
            text: named.text.clone(),
            role: role_of(focus, partition)?,
            record,
            stop,
            partition,
            offset,
            time: earliest_us..event.at,
        })
    };
    let of_batch = |broker: BrokerId, partition, base_offset, as_leader: bool| {
        let Some(entry) = entry_at(focus, broker, partition, base_offset) else {
            return Vec::new();
        };
        // Only a batch that a consumer has forwarded has headers. `Legs::add` fills in where it came from.
        let stop = if !as_leader {
            Stop::Replica(broker)
        } else if entry.batch.headers().is_empty() {
            Stop::Log(broker)
        } else {
            Stop::Forwarded(None)
        };
        let records = entry.records();
        let mut legs = Vec::from_iter(records.filter_map(|(offset, record)| leg(record.id(), stop, partition, offset)));
        if stop == Stop::Forwarded(None) {
            // A forwarded record cannot leave before it is sent: a dead letter stays in its log until a redrive.
            let sent_us = entry.batch.sent_us(0).min(event.at.saturating_sub(SHORTEST_US));
            legs.iter_mut().for_each(|leg| leg.time.start = sent_us);
        }
        legs
    };

    match (event.node, event.fact) {
        (
            NodeId::Broker(broker),
            Fact::Appended {
                partition,
                base_offset,
                as_leader,
                ..
            },
        ) => of_batch(BrokerId(broker), partition, base_offset, as_leader),
        (
            NodeId::Broker(broker),
            Fact::DuplicateDropped {
                partition, base_offset, ..
            },
        ) => {
            // A dropped duplicate has travelled to the leader, too.
            let as_leader = true;
            of_batch(BrokerId(broker), partition, base_offset, as_leader)
        }
        (
            _,
            Fact::RecordProcessed {
                partition,
                offset,
                subject,
                sequence,
                ..
            }
            | Fact::AttemptFailed {
                partition,
                offset,
                subject,
                sequence,
                ..
            },
        ) if focus.is_of_group(event) => Vec::from_iter(leg((subject, sequence), Stop::Consumer, partition, offset)),
        _ => Vec::new(),
    }
}

/// Returns who reads the topic of `partition` for the shown group; `None` if it is another topic.
fn role_of(focus: Focus, partition: PartitionId) -> Option<ConsumerRole> {
    if Some(partition.topic) == focus.topic_id() {
        return Some(ConsumerRole::Main);
    }
    let logs = focus.retry_logs();
    let has_it = |role: &ConsumerRole| logs.logs(*role).iter().any(|side| side.id == partition);
    focus.group().side_roles().into_iter().find(has_it)
}
