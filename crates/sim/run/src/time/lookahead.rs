//! Plays a clone of the run a little ahead, so that a picture can send a record off before it is stored.
//!
//! **Invariant:** the clone changes nothing in the run.

use crate::Run;
use crate::derived::projections::milestones::entry_at;
use crate::derived::projections::traffic::{RecordId, RouteKey};
use crate::time::holds::{Hold, Holds};
use crate::time::legs::{Leg, Legs};
use partitura_engine::base::{BrokerId, EventId, Micros, NodeId, Offset};
use partitura_engine::trace::{Event, Fact};

/// The time on the screen for which the clone is ahead, in milliseconds. It is more than any way takes.
const LEAD_MS: u64 = Arrival::TRAVEL_MS + 100;
/// The number of events after which a new clone is made. The two share only the records from before that.
const EVENTS_OF_CLONE: EventId = 100_000;

/// A record from a producer that a leader of the shown topic is about to store.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Arrival {
    pub at_us: Micros,
    pub record: RecordId,
    /// The key that the record was partitioned by.
    pub key: RouteKey,
    pub partition: u16,
    pub offset: Offset,
    pub leader: BrokerId,
    /// Whether the run pauses before it gets there.
    pub is_after_pause: bool,
    /// If an action has changed the future: the moment of that, and the thousandths of its way that the record had behind it.
    changed: Option<(Micros, u32)>,
}

impl Arrival {
    /// The time on the screen for which the record is on its way, in milliseconds.
    pub const TRAVEL_MS: u64 = 1_200;

    /// Returns the share of its way that lies behind the record at `now`, in a run that plays at `speed` times real time.
    /// It is negative until the record has set out.
    pub fn progress(&self, now: Micros, speed: f64) -> f64 {
        let left_us = self.at_us.saturating_sub(now) as f64;
        match self.changed {
            Some((since_us, done)) => 1.0 - (1.0 - f64::from(done) / 1e3) * left_us / (self.at_us - since_us) as f64,
            None => 1.0 - left_us / (1e3 * Self::TRAVEL_MS as f64 * speed),
        }
    }
}

/// How a run will go on playing.
pub(crate) struct Pace {
    /// The speed, in thousandths of real time.
    pub(crate) permille: u32,
    /// The moment up to which the speed stays the same, and nothing is skipped.
    pub(crate) steady_until_us: Micros,
    pub(crate) pause_us: Micros,
    /// The partition whose milestones get holds.
    pub(crate) held_partition: Option<u16>,
    /// Whether the milestones of a new salt get holds.
    pub(crate) holds_salt: bool,
    /// Whether a record that is tried again in place travels again.
    pub(crate) shows_attempts: bool,
}

struct Ahead {
    run: Box<Run>,
    /// The number of events when the clone was made, and the last one that was looked at.
    forked: EventId,
    seen: EventId,
}

/// What is about to happen in a run.
#[derive(Default)]
pub(crate) struct Lookahead {
    legs: Legs,
    holds: Holds,
    /// In the order of their times; `None` if the run is not played ahead.
    arrivals: Option<Vec<Arrival>>,
    /// The configured rate of the shown topic in the clone, in records per second.
    rate: u32,
    ahead: Option<Ahead>,
}

impl Lookahead {
    /// Drops the clone, because the future may have changed. What it has found stays until the run plays on.
    pub(crate) fn forget_future(&mut self) {
        self.ahead = None;
    }

    /// Returns how far the run may go in a step from `now` to `target`, which it would take at `permille` of real time.
    pub(crate) fn limit(&self, now: Micros, target: Micros, permille: u32) -> Micros {
        let of_legs = self.legs.limit(now, target, permille);
        of_legs.min(self.holds.limit(now, target, permille))
    }
}

impl Run {
    /// The legs of the followed records, the next ones included.
    pub fn legs(&self) -> &[Leg] {
        self.lookahead.legs.all()
    }

    /// The hold that the playback is in.
    pub fn hold(&self) -> Option<Hold> {
        self.lookahead.holds.at(self.now())
    }

    /// The records that are about to be stored, the next one first. `None` if the run has not been played ahead, as one
    /// with real clients or very many records.
    pub fn arrivals(&self) -> Option<&[Arrival]> {
        self.lookahead.arrivals.as_deref()
    }

    /// The configured rate of the shown topic when the last of the arrivals is sent, in records per second; 0 if the run has
    /// not been played ahead.
    pub fn coming_rate(&self) -> u32 {
        self.lookahead.rate
    }

    /// Plays a clone of the run a little ahead, as far as `may_go_on` allows, so that a picture can send records off
    /// before their events happen. Collects the records that are about to be stored, and the legs that `is_followed`
    /// accepts.
    pub(crate) fn play_ahead(
        &mut self,
        pace: &Pace,
        is_followed: &dyn Fn(&Run, &Leg) -> bool,
        may_go_on: &mut dyn FnMut() -> bool,
    ) {
        let now = self.now();
        let events = self.world().trace().count();
        let ahead = self.lookahead.ahead.take();
        // Make a new clone if the run has overtaken the old one. Also do so after many events, because the two share
        // only the records from before the fork.
        let mut expected = None;
        let mut ahead = match ahead {
            Some(ahead) if events < ahead.forked + EVENTS_OF_CLONE && ahead.run.now() >= now => ahead,
            _ => {
                self.lookahead.legs.forget_future(now);
                expected = self.lookahead.arrivals.take();
                Ahead {
                    run: Box::new(self.fork()),
                    forked: events,
                    seen: events,
                }
            }
        };
        // Milliseconds on the screen times thousandths of real time are microseconds of virtual time.
        let target = now + LEAD_MS * u64::from(pace.permille);
        if target > ahead.run.now() {
            ahead.run.advance_to(target, may_go_on);
        }

        let Lookahead { legs, arrivals, .. } = &mut self.lookahead;
        legs.shows_attempts = pace.shows_attempts;
        let arrivals = arrivals.get_or_insert_default();
        arrivals.retain(|arrival| arrival.at_us > now);
        for event in ahead.run.world().trace().since(ahead.seen) {
            ahead.seen = event.id;
            legs.find(event, &ahead.run, now, is_followed);
            add_arrivals(arrivals, event, &ahead.run, pace.pause_us);
        }
        if let Some(expected) = expected {
            carry_on(arrivals, expected, now, f64::from(pace.permille) / 1e3);
        }
        // The screen time of a leg depends on the speed, so schedule only legs that end before a change of speed or a
        // pause.
        legs.schedule(now, pace.permille, pace.steady_until_us.min(pace.pause_us));
        let milestones = &ahead.run.projections().milestones;
        let mut holds = Holds::default();
        if let Some(partition) = pace.held_partition {
            holds.add_failover(milestones.of_failover(partition), pace.permille);
        }
        if pace.holds_salt
            && let Some(first) = milestones.of_salt().first()
        {
            holds.add(milestones.of_salt(), first.at_us);
        }
        for leg in legs.all() {
            holds.add(&leg.held, leg.time.end);
        }
        self.lookahead.holds = holds;
        self.lookahead.rate = ahead.run.focus().rate();
        self.lookahead.ahead = Some(ahead);
    }
}

/// Keeps the `arrivals` of a new future from appearing halfway. Each that should be under way at `now` takes the place of
/// one with its key that was `expected` no later. If there is none, it sets out now, and hurries.
fn carry_on(arrivals: &mut [Arrival], mut expected: Vec<Arrival>, now: Micros, speed: f64) {
    expected.retain(|old| old.at_us > now && old.progress(now, speed) >= 0.0);
    for arrival in arrivals
        .iter_mut()
        .filter(|new| new.at_us > now && new.progress(now, speed) >= 0.0)
    {
        let is_replaced = |old: &Arrival| old.key == arrival.key && old.at_us <= arrival.at_us;
        let old = expected
            .iter()
            .position(is_replaced)
            .map(|index| expected.remove(index));
        arrival.changed = match old {
            Some(old) if old.at_us == arrival.at_us => old.changed,
            Some(old) => Some((now, (1e3 * old.progress(now, speed)) as u32)),
            None => Some((now, 0)),
        };
    }
}

/// If `event` is a leader's append of a producer's batch to the shown topic, adds its records to `arrivals`. `pause_us`
/// is the time at which the playback pauses next.
fn add_arrivals(arrivals: &mut Vec<Arrival>, event: &Event, run: &Run, pause_us: Micros) {
    if let NodeId::Broker(broker) = event.node
        && let Fact::Appended {
            partition,
            base_offset,
            as_leader: true,
            ..
        } = event.fact
        && Some(partition.topic) == run.focus().topic_id()
        && let Some(entry) = entry_at(run.focus(), BrokerId(broker), partition, base_offset)
        // A batch with headers was forwarded by a consumer, as a retry or a dead letter.
        && entry.batch.headers().is_empty()
    {
        arrivals.extend(entry.records().map(|(offset, record)| Arrival {
            at_us: event.at,
            record: record.id(),
            key: RouteKey::new(record.subject, record.key),
            partition: partition.index,
            offset,
            leader: BrokerId(broker),
            is_after_pause: event.at > pause_us,
            changed: None,
        }));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::controls::intent::Intent;
    use crate::controls::stage::{KeyChange, StageChange};
    use crate::playback::Playback;
    use crate::tests::open_link;
    use partitura_engine::base::SECOND;
    use partitura_engine::log::LogEntry;
    use partitura_lesson::Speed;

    #[test]
    fn after_a_change_of_the_rate_the_added_records_set_out_at_once_and_none_appears_halfway() {
        let mut playback = Playback::at(open_link("stage"), None, Some(5 * SECOND)).without_scouts();
        playback.enter_stage();
        playback.execute(Intent::Speed(Speed::Permille(1_000)));
        playback.execute(Intent::TogglePlay);
        let under_way = |playback: &Playback| {
            let all = playback.run().arrivals().unwrap().iter();
            let shares = all.map(|arrival| arrival.progress(playback.run().now(), 1.0));
            Vec::from_iter(shares.filter(|share| *share >= 0.0))
        };
        for wall_us in (0..SECOND).step_by(20_000) {
            playback.frame(wall_us, || true);
        }
        let before = under_way(&playback);

        playback.execute(Intent::Adjust(StageChange::Key(0, KeyChange::Rate(40))));
        playback.frame(SECOND - 19_900, || true);
        let after = under_way(&playback);
        assert!(after.len() > before.len() + 20, "{after:?}");
        for share in after {
            let is_carried_on = before.iter().any(|old| (old - share).abs() < 0.03);
            assert!(share < 0.03 || is_carried_on, "{share} is not among {before:?}");
        }
    }

    #[test]
    fn each_arrival_comes_true_and_the_run_stays_the_same() {
        let link =
            "empty-cluster;rate=40;more.topics=other;@5=crash:b1;@20=start:b1;@30=redeploy-consumers:processing.ms=5";
        let mut playback = Playback::at(open_link(link), None, Some(0)).without_scouts();
        playback.enter_stage();
        playback.execute(Intent::Speed(Speed::Permille(10_000)));
        playback.execute(Intent::TogglePlay);

        let (mut expected, mut checked) = (Vec::<Arrival>::new(), 0);
        for wall_us in (0..).step_by(100_000) {
            playback.frame(wall_us, || true);
            let run = playback.run();
            for arrival in expected.iter().filter(|arrival| arrival.at_us <= run.now()) {
                let partition = run.focus().topic_id().unwrap().partition_at(arrival.partition);
                let log = run.world().replica_at(arrival.leader, partition).unwrap().log();
                let mut records = log.entries_backwards().flat_map(LogEntry::records);
                assert!(records.any(|(_, record)| record.id() == arrival.record), "{arrival:?}");
                checked += 1;
            }
            expected = run.arrivals().unwrap_or_default().to_vec();
            if run.world().trace().count() > EVENTS_OF_CLONE + 20_000 {
                break;
            }
        }
        let run = playback.run();
        assert!(checked > 35 * run.now() / SECOND, "{checked}");

        let mut plain = open_link(link);
        plain.advance_to(run.now(), || true);
        assert_eq!(plain.world().trace().digest(), run.world().trace().digest());
    }
}
