//! The way of a followed record, as legs. Its tile leaves early, and lands when its event happens.
//!
//! An event that comes too soon after the one before it slows the run down, until the tile has had time to travel.

use crate::Run;
use crate::derived::milestone::{Milestone, MilestoneStep};
use crate::derived::projections::milestones::entry_at;
use crate::derived::projections::traffic::{RecordId, RouteKey};
use crate::time::holds::HOLD_US;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{BrokerId, Micros, NodeId, Offset, PartitionId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact};
use std::ops::Range;
use std::rc::Rc;

/// The time that a leg takes on the screen, in milliseconds. The way to another topic is the longest.
const LEG_MS: u64 = 900;
const FORWARDED_MS: u64 = 1_100;
/// The share of that time in which the tile travels. It is early, because a frame trails the run.
const TRAVEL_SHARE: f64 = 0.88;
/// The longest time between two legs of a record that is closed, and the least that a leg is given if it has a choice.
const MAX_GAP_US: Micros = 10_000;
const SHORTEST_US: Micros = 1_000;
/// The most failed attempts in one place that a record travels for.
const MAX_ATTEMPTS: usize = 3;
/// The most legs that are kept.
const KEPT: usize = 64;

/// Where a leg leads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stop {
    /// From the record's key into the hash.
    Hash,
    /// From the producers, or from the hash, to the end of this leader's log.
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
    /// From the virtual time at which the tile leaves to that at which it stops.
    pub time: Range<Micros>,
    /// The milestones for which the tile is held at its stop. Without any, it stops at the time of the event.
    pub held: Vec<Milestone>,
}

impl Leg {
    /// Returns the virtual time that the leg takes in a run that plays at `permille` of real time, unless it is short.
    fn usual_us(&self, permille: u32) -> Micros {
        let ms = if matches!(self.stop, Stop::Forwarded(_)) {
            FORWARDED_MS
        } else {
            LEG_MS
        };
        ms * u64::from(permille.max(1))
    }

    /// The end of the leg's holds.
    pub fn held_until_us(&self) -> Micros {
        self.time.end + HOLD_US * self.held.len() as u64
    }

    /// Returns the milestone for which the tile is held at `now`.
    pub fn held_at(&self, now: Micros) -> Option<MilestoneStep> {
        let index = now.checked_sub(self.time.end)? / HOLD_US;
        self.held.get(usize::try_from(index).ok()?)?.step()
    }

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
    /// Whether each attempt gets its verdict, also in place.
    pub(crate) shows_attempts: bool,
}

impl Legs {
    pub(crate) fn all(&self) -> &[Leg] {
        &self.all
    }

    /// Drops the legs that have not ended at `now`, because the run's future is looked at again.
    pub(crate) fn forget_future(&mut self, now: Micros) {
        self.found.clear();
        self.interrupted = Vec::from_iter(self.all.extract_if(.., |leg| leg.held_until_us() > now));
        self.interrupted.retain(|leg| leg.time.start <= now);
    }

    /// Returns how far the run may go in a step from `now` to `target`, which it would take at `permille` of real time. A
    /// short leg slows it down, and it stops where a leg begins or ends.
    pub(crate) fn limit(&self, now: Micros, target: Micros, permille: u32) -> Micros {
        let limit_of = |leg: &Leg| {
            if now < leg.time.start {
                return leg.time.start;
            }
            let step_us = ((target - now) * (leg.time.end - leg.time.start)).div_ceil(leg.usual_us(permille));
            leg.time.end.min(now + step_us)
        };
        let coming = self.all.iter().filter(|leg| leg.time.end > now);
        coming.map(limit_of).fold(target, Micros::min)
    }

    /// Notes the legs that end with `event` of the run `ahead`, and that `is_followed` accepts. The shown run is at `now`.
    pub(crate) fn find(&mut self, event: &Event, ahead: &Run, now: Micros, is_followed: &dyn Fn(&Run, &Leg) -> bool) {
        for mut leg in legs_of(event, ahead) {
            if !is_followed(ahead, &leg) {
                continue;
            }
            let milestones = ahead.projections().milestones.of_record(leg.record);
            match leg.stop {
                Stop::Log(_) => {
                    let to_hash = leg_to_hash(&leg, milestones, now);
                    self.found.extend(to_hash.filter(|leg| is_followed(ahead, leg)));
                }
                Stop::Consumer => {
                    // Where no record can fail, a success is no news.
                    let can_fail = self.shows_attempts || ahead.focus().group().application.forwards_records();
                    let is_news = |milestone: &Milestone| match milestone.step() {
                        Some(MilestoneStep::Failed) => true,
                        Some(MilestoneStep::Processed) => can_fail,
                        _ => false,
                    };
                    let result = milestones.iter().find(|one| one.at_us == event.at && is_news(one));
                    leg.held.extend(result.cloned());
                    leg.time.end -= HOLD_US * leg.held.len() as u64;
                }
                _ => {}
            }
            self.found.push(leg);
        }
    }

    /// Gives a start to the legs that end by `until_us`. Until then, the run plays at `permille` of real time.
    pub(crate) fn schedule(&mut self, now: Micros, permille: u32, until_us: Micros) {
        let due = self.found.extract_if(.., |leg| leg.held_until_us() <= until_us);
        for mut leg in Vec::from_iter(due) {
            let usual_us = leg.time.end.saturating_sub(leg.usual_us(permille));
            match self.interrupted.iter().position(|earlier| earlier.repeats(&leg)) {
                // The end of such a leg depends on when it was found.
                Some(index) if leg.stop == Stop::Hash => leg.time = self.interrupted.remove(index).time,
                Some(index) => leg.time.start = self.interrupted.remove(index).time.start,
                None => leg.time.start = leg.time.start.max(usual_us).max(now),
            }
            self.add(leg, now);
        }
    }

    /// Adds a leg, which does not begin before the record's last one has ended.
    fn add(&mut self, mut leg: Leg, now: Micros) {
        if let Some(last) = self.all.iter().rfind(|last| last.record == leg.record) {
            // A second fetch of a record is not shown. An attempt in place may be, until the record has failed too often.
            let attempts = self.all.iter().filter(|earlier| earlier.repeats(&leg)).count();
            let succeeds = leg
                .held
                .iter()
                .any(|held| held.step() == Some(MilestoneStep::Processed));
            let is_new_attempt = self.shows_attempts && leg.held != last.held && (succeeds || attempts < MAX_ATTEMPTS);
            if last.repeats(&leg) && last.offset == leg.offset && !is_new_attempt {
                return;
            }
            if let Stop::Forwarded(from) = &mut leg.stop {
                // A forwarded record starts from the partition that it was last read from.
                *from = Some(last.partition.index);
            }
            // The tile vanishes between two legs, so a very short gap is closed, unless the last leg is over already.
            let free_us = last.held_until_us();
            let follows_closely = free_us >= now && leg.time.start < free_us + MAX_GAP_US;
            if follows_closely || leg.time.start < free_us || last.stop == Stop::Hash {
                leg.time.start = free_us;
            }
        }
        leg.time.start = leg.time.start.min(leg.time.end);
        if self.all.len() == KEPT {
            self.all.remove(0);
        }
        self.all.push(leg);
    }
}

/// Returns the leg into the hash that comes before the leg `to_log`. `None` for a record without a key, and if there is no
/// time for it after `now`.
fn leg_to_hash(to_log: &Leg, milestones: &[Milestone], now: Micros) -> Option<Leg> {
    let is_of_hash = |milestone: &&Milestone| {
        matches!(
            milestone.step(),
            Some(MilestoneStep::Hashed | MilestoneStep::Partitioned)
        )
    };
    let held = Vec::from_iter(milestones.iter().filter(is_of_hash).take(2).cloned());
    let held_us = HOLD_US * held.len() as u64;
    // A record that the user sends is hashed at once, so its tile is held a little later.
    let end_us = held.first()?.at_us.saturating_sub(held_us).max(now + HOLD_US);
    (end_us + held_us + HOLD_US <= to_log.time.end).then(|| Leg {
        stop: Stop::Hash,
        time: 0..end_us,
        held,
        ..to_log.clone()
    })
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
            held: Vec::new(),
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
