//! Finds out in advance where a followed record goes, so that its tile can leave early, and land when its event happens.
//!
//! A clone of the run plays a little ahead. An event that comes too soon after the one before it slows the run down, until
//! the tile has had time to travel.

use crate::Run;
use crate::projections::traffic::{RecordId, RouteKey};
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{BrokerId, EventId, Micros, NodeId, Offset, PartitionId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact};
use partitura_lesson::Speed;
use std::ops::Range;
use std::rc::Rc;

/// The time that a leg takes on the screen, in milliseconds, and the most that the rounding of a speed may make of it.
const LEG_MS: u64 = 800;
const LONGEST_LEG_MS: u64 = 1_200;
/// The most legs that are kept.
const KEPT: usize = 64;

/// Where a leg leads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stop {
    /// From the producers to the end of the log.
    Log,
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
    /// Returns the share of the leg that lies behind the record at `now`, from 0 to 1.
    pub fn progress(&self, now: Micros) -> f64 {
        let rest = self.time.end.saturating_sub(now);
        1.0 - rest as f64 / (self.time.end - self.time.start).max(rest).max(1) as f64
    }

    /// The speed at which the leg takes its time on the screen, in thousandths of real time.
    fn permille(&self) -> u32 {
        let length_us = self.time.end - self.time.start;
        (length_us / LEG_MS).max(length_us.div_ceil(LONGEST_LEG_MS)).max(1) as u32
    }
}

/// The legs of the followed records, and the clone of the run that finds the next ones.
#[derive(Default)]
pub(crate) struct Legs {
    /// In the order of their ends.
    all: Vec<Leg>,
    ahead: Option<Box<Run>>,
    /// The last event of the clone that was looked at.
    seen: EventId,
}

impl Legs {
    pub(crate) fn all(&self) -> &[Leg] {
        &self.all
    }

    /// Drops the legs that have not begun at `now`, because the future of the run may have changed.
    pub(crate) fn forget_future(&mut self, now: Micros) {
        self.ahead = None;
        self.all.retain(|leg| leg.time.start < now);
    }

    /// Returns `speed`, or the lower one that a leg needs at `now`.
    pub(crate) fn slowed(&self, speed: Speed, now: Micros) -> Speed {
        let under_way = self.all.iter().filter(|leg| leg.time.contains(&now));
        match (speed, under_way.map(Leg::permille).min()) {
            (Speed::Permille(own), Some(slowed)) => Speed::Permille(own.min(slowed)),
            _ => speed,
        }
    }

    /// The first moment after `now` at which a leg begins or ends.
    pub(crate) fn next_change(&self, now: Micros) -> Option<Micros> {
        let moments = self.all.iter().flat_map(|leg| [leg.time.start, leg.time.end]);
        moments.filter(|at_us| *at_us > now).min()
    }

    /// Looks a leg's time ahead of `shown`, which plays at `permille` of real time, but not beyond `until_us`.
    pub(crate) fn look_ahead(
        &mut self,
        shown: &mut Run,
        permille: u32,
        until_us: Micros,
        is_followed: &dyn Fn(&Run, &Leg) -> bool,
        may_go_on: &mut dyn FnMut() -> bool,
    ) {
        /// The clone's lead, in legs. A leg must be known before the step in which it begins.
        const LEAD: f64 = 1.25;
        let (now, leg_us) = (shown.now(), LEG_MS * u64::from(permille));
        let mut ahead = self.ahead.take().unwrap_or_else(|| {
            self.seen = shown.world().trace().count();
            Box::new(shown.fork())
        });
        let target = until_us.min(now + (LEAD * leg_us as f64) as Micros);
        if target > ahead.now() {
            ahead.advance_to(target, may_go_on);
        }

        for event in ahead.world().trace().since(self.seen) {
            self.seen = event.id;
            for leg in legs_of(event, &ahead)
                .into_iter()
                .filter(|leg| is_followed(&ahead, leg))
            {
                self.add(leg, event.at.saturating_sub(leg_us).max(now));
            }
        }
        self.ahead = Some(ahead);
    }

    /// Adds a leg that begins at `earliest_us`, or when the record's last one has ended.
    fn add(&mut self, mut leg: Leg, earliest_us: Micros) {
        if let Some(last) = self.all.iter().rfind(|last| last.record == leg.record) {
            // A record that is retried in place has reached its consumer already.
            if (last.partition, last.offset, last.stop == Stop::Consumer)
                == (leg.partition, leg.offset, leg.stop == Stop::Consumer)
            {
                return;
            }
            if let Stop::Forwarded(from) = &mut leg.stop {
                *from = Some(last.partition.index);
            }
            leg.time.start = last.time.end.min(leg.time.end);
        }
        leg.time.start = leg.time.start.max(earliest_us).min(leg.time.end);
        if self.all.len() == KEPT {
            self.all.remove(0);
        }
        self.all.push(leg);
    }
}

/// Returns the legs of named records that end with `event`. They have no start yet.
fn legs_of(event: &Event, run: &Run) -> Vec<Leg> {
    let focus = run.focus();
    let named = run.projections().traffic.named.all();
    let leg = |record: RecordId, stop: Stop, partition: PartitionId, offset: Offset| {
        let named = named.iter().find(|named| named.id == record)?;
        Some(Leg {
            key: named.key,
            text: named.text.clone(),
            role: role_of(focus, partition)?,
            record,
            stop,
            partition,
            offset,
            time: 0..event.at,
        })
    };
    match (event.node, event.fact) {
        _ if named.is_empty() => Vec::new(),
        (
            NodeId::Broker(broker),
            Fact::Appended {
                partition,
                base_offset,
                as_leader: true,
                ..
            },
        ) => {
            let replica = focus.replica_at(BrokerId(broker), partition);
            let Some(entry) = replica.and_then(|replica| replica.log().entries_from(base_offset).next()) else {
                return Vec::new();
            };
            let stop = if entry.batch.headers().is_empty() {
                Stop::Log
            } else {
                Stop::Forwarded(None)
            };
            let records = entry.records();
            records
                .filter_map(|(offset, record)| leg(record.id(), stop, partition, offset))
                .collect()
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
