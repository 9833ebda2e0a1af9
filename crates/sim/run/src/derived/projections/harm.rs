//! Counts the harm to the records of the shown topic and group, and finds a record to name for it.

use super::traffic::NamedRecord;
use crate::derived::milestone::{About, Harm, HarmKind, Milestone, RecordLabel};
use partitura_engine::apps::application::Destination;
use partitura_engine::base::{Micros, NodeId, Offset, RecordId, SECOND, ShortMap};
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact, LedgerColumn};
use partitura_engine::wire::{Acks, Api};

/// Harm that continues is one milestone, unless it pauses for this long.
const PAUSE_US: Micros = 10 * SECOND;

/// A value for each [`HarmKind`].
pub type ByHarm<T> = [T; HarmKind::ALL.len()];

/// The harm to records so far.
#[derive(Debug, Clone, Default)]
pub struct HarmWatch {
    kinds: ByHarm<Watched>,
    /// The offset after the highest that the group has processed, by partition.
    reached: ShortMap<u16, Offset>,
    replay: Option<Replay>,
    /// The records that earlier replays have repeated.
    replayed: u64,
    /// All repeats at the last check, and the records since then that were out of order at an offset that was passed.
    repeats: u64,
    late_at_old_offset: u64,
    /// The records that the producers count as stored without a broker's word, because of `acks=0`.
    unacknowledged: u64,
}

#[derive(Debug, Clone, Default)]
struct Watched {
    /// The counter at the last check.
    count: u64,
    /// The sum of its rises. A redrive takes dead letters away, and they can return.
    risen: u64,
    risen_us: Option<Micros>,
    /// Whether the next rise is no news.
    is_told: bool,
    record: Option<RecordLabel>,
}

/// A replay that has not reached the former positions yet.
#[derive(Debug, Clone)]
struct Replay {
    until: ShortMap<u16, Offset>,
    /// The offset after the highest that this replay has processed, by partition.
    reached: ShortMap<u16, Offset>,
    /// The repeats that are not the replay's: those before it, and those of a crash during it.
    other_repeats: u64,
}

/// How often the group has processed a record again, for whatever reason.
fn repeated(focus: Focus) -> u64 {
    let sink = focus.sink();
    sink.repeated + sink.ignored
}

/// Moves a partition's entry in `reached` past `offset`. Returns whether it was past it already.
fn pass(reached: &mut ShortMap<u16, Offset>, partition: u16, offset: Offset) -> bool {
    let reached = reached.or_insert_with(partition, || Offset::ZERO);
    let was_past = offset < *reached;
    *reached = (offset + 1).max(*reached);
    was_past
}

impl HarmWatch {
    /// Reads the counter of a kind of harm.
    pub fn count(&self, kind: HarmKind, focus: Focus) -> u64 {
        let metric = match kind {
            HarmKind::Lost => Metric::LOST,
            HarmKind::NeverProcessed => Metric::LOST_BY_GROUP,
            HarmKind::Repeated => return repeated(focus) - self.replayed(focus),
            HarmKind::Refused => Metric::REFUSED,
            HarmKind::Skipped => Metric::SKIPPED,
            HarmKind::Dead => Metric::DEAD_LETTERS,
            HarmKind::Overtaken => Metric::OUT_OF_ORDER,
        };
        metric.read(focus, None, None)
    }

    /// The records that were processed again because the group's offsets were reset.
    pub fn replayed(&self, focus: Focus) -> u64 {
        let so_far = self
            .replay
            .as_ref()
            .map(|replay| repeated(focus).saturating_sub(replay.other_repeats));
        self.replayed + so_far.unwrap_or(0)
    }

    /// The records that the producers count as stored, although no broker has acknowledged them.
    pub fn unacknowledged(&self) -> u64 {
        self.unacknowledged
    }

    pub(crate) fn is_replaying(&self) -> bool {
        self.replay.is_some()
    }

    /// The offset after the highest that the group has processed in a partition.
    pub(crate) fn reached(&self, partition: u16) -> Offset {
        self.reached.get(&partition).copied().unwrap_or(Offset::ZERO)
    }

    /// When the counter of that kind rose last.
    pub(crate) fn risen_us(&self, kind: HarmKind) -> Option<Micros> {
        self.kinds[kind as usize].risen_us
    }

    /// The counters at the last check, for [`Self::since`].
    pub(crate) fn totals(&self) -> ByHarm<u64> {
        HarmKind::ALL.map(|kind| match kind {
            HarmKind::Dead | HarmKind::Overtaken => self.kinds[kind as usize].risen,
            _ => self.kinds[kind as usize].count,
        })
    }

    /// Returns the harm of one kind since the counters had these `totals`.
    pub(crate) fn since(&self, kind: HarmKind, totals: &ByHarm<u64>) -> Option<Harm> {
        let records = self.totals()[kind as usize].saturating_sub(totals[kind as usize]);
        (records > 0).then(|| self.harm(kind, records))
    }

    fn harm(&self, kind: HarmKind, records: u64) -> Harm {
        Harm {
            kind,
            records,
            record: self.kinds[kind as usize].record.clone().filter(|_| records == 1),
            is_acknowledged: self.unacknowledged == 0,
        }
    }

    /// Makes the next rise of each counter news again, as after a gesture.
    pub(crate) fn listen_again(&mut self) {
        self.kinds.iter_mut().for_each(|watched| watched.is_told = false);
    }

    /// Begins a replay. What the group repeats until it is back at its present positions is no harm.
    pub(crate) fn begin_replay(&mut self, focus: Focus) {
        let earlier = self.replay.take();
        self.replay = Some(Replay {
            until: self.reached.clone(),
            reached: ShortMap::new(),
            other_repeats: earlier.map_or(repeated(focus), |replay| replay.other_repeats),
        });
    }

    /// Notes an event of the shown topic or group. `is_out_of_order` is about a record that it processes.
    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, focus: Focus, named: &[NamedRecord], is_out_of_order: bool) {
        let mut blame = |kind: HarmKind, id, offset| self.kinds[kind as usize].record = Some(label(id, offset, named));
        match event.fact {
            Fact::RecordProcessed {
                partition,
                offset,
                subject,
                sequence,
                ..
            } => {
                if is_out_of_order {
                    blame(HarmKind::Overtaken, (subject, sequence), None);
                }
                if Some(partition.topic) == focus.topic_id() {
                    let is_repeat = pass(&mut self.reached, partition.index, offset);
                    let is_of_replay = self.replay.as_mut().is_some_and(|replay| {
                        let is_second_pass = pass(&mut replay.reached, partition.index, offset);
                        replay.other_repeats += u64::from(is_second_pass);
                        !is_second_pass
                    });
                    self.late_at_old_offset += u64::from(is_repeat && is_out_of_order);
                    if is_repeat && !is_of_replay {
                        blame(HarmKind::Repeated, (subject, sequence), Some(offset));
                    }
                }
            }
            Fact::RecordSkipped { subject, sequence, .. } => blame(HarmKind::Skipped, (subject, sequence), None),
            Fact::RecordSentOn {
                subject,
                sequence,
                to: Destination::DeadLetters,
                ..
            } => blame(HarmKind::Dead, (subject, sequence), None),
            Fact::LogTruncationDetected { partition, to } if Some(partition.topic) == focus.topic_id() => {
                self.reached.insert(partition.index, to);
            }
            // With `acks=0` the producer learns no offset.
            Fact::BatchAcknowledged {
                partition,
                base_offset: Offset::ZERO,
                records,
                ..
            } if Some(partition.topic) == focus.topic_id() && matches!(event.node, NodeId::Producer(_)) => {
                let is_answered = match focus.trace().get(event.cause) {
                    Some(cause) => matches!(cause.fact, Fact::Sent(sent) if sent.response && sent.api == Api::Produce),
                    None => focus.acks() != Acks::None,
                };
                if !is_answered {
                    self.unacknowledged += u64::from(records);
                }
            }
            _ => {}
        }
    }

    /// Reads the counters, and returns a milestone for each rise that is news.
    pub(crate) fn check(&mut self, focus: Focus, named: &[NamedRecord]) -> Vec<Milestone> {
        let now = focus.now();
        self.end_replay(focus);
        // A repeat follows later records, too, but nothing has overtaken it.
        let new_repeats = repeated(focus).saturating_sub(std::mem::replace(&mut self.repeats, repeated(focus)));
        let late_repeats = std::mem::take(&mut self.late_at_old_offset).min(new_repeats);
        let mut milestones = Vec::new();
        for kind in HarmKind::ALL {
            let count = self.count(kind, focus);
            let watched = &mut self.kinds[kind as usize];
            let records = count.saturating_sub(std::mem::replace(&mut watched.count, count));
            let records = match kind {
                HarmKind::Overtaken => records.saturating_sub(late_repeats),
                _ => records,
            };
            if records == 0 {
                continue;
            }
            watched.risen += records;
            let has_paused = watched
                .risen_us
                .replace(now)
                .is_none_or(|last_us| now >= last_us + PAUSE_US);
            let is_first = !std::mem::replace(&mut watched.is_told, true) || has_paused;
            self.kinds[kind as usize].record = self.culprit(kind, focus, named, is_first);

            let harm = self.harm(kind, records);
            let is_users = harm.record.as_ref().is_some_and(|record| record.text.is_some());
            if is_first || is_users {
                let milestone = Milestone::new(now, About::Harm(harm));
                milestones.push(match kind {
                    HarmKind::Refused => milestone.with_timer(Setting::DELIVERY_TIMEOUT_MS, focus),
                    _ => milestone,
                });
            }
        }
        milestones
    }

    fn end_replay(&mut self, focus: Focus) {
        let Some(replay) = &self.replay else { return };
        // A group that is stopped is still at its former positions.
        let is_back = focus.progress().iter().all(|row| {
            let until = replay.until.get(&row.partition).copied().unwrap_or(Offset::ZERO);
            row.position
                .is_some_and(|position| position >= until.min(row.end.unwrap_or(until)))
        });
        if is_back {
            self.replayed = self.replayed(focus);
            self.replay = None;
        }
    }

    /// Returns the record that the counter of `kind` has just counted, if that is certain. The ledger is searched only
    /// for the first rise.
    fn culprit(&self, kind: HarmKind, focus: Focus, named: &[NamedRecord], is_first: bool) -> Option<RecordLabel> {
        let watched = &self.kinds[kind as usize];
        let newest_of = |column| {
            let lines = focus.ledger_lines(column, watched.count as usize);
            let line = lines.get(watched.count as usize - 1)?;
            Some(label((line.subject, line.sequence), line.offset, named))
        };
        // Workers and failures leave gaps, so an offset does not tell whether its record was processed.
        let is_in_order = focus.group().application.workers <= 1 && focus.reads().retries.failed_attempts == 0;
        match kind {
            HarmKind::Lost if is_first => newest_of(LedgerColumn::Lost),
            HarmKind::Refused if is_first => newest_of(LedgerColumn::Refused),
            HarmKind::NeverProcessed if is_in_order => focus.progress().iter().find_map(|row| {
                let offset = self.reached(row.partition);
                let record = focus.record_at(row.partition, offset)?;
                let is_passed = row.owner.is_none() && row.committed == Some(offset + 1);
                is_passed.then(|| label((record.subject, record.sequence), Some(offset), named))
            }),
            HarmKind::Repeated if is_in_order => watched.record.clone(),
            HarmKind::Skipped | HarmKind::Dead | HarmKind::Overtaken => watched.record.clone(),
            HarmKind::Lost | HarmKind::Refused | HarmKind::NeverProcessed | HarmKind::Repeated => None,
        }
    }
}

pub(super) fn label(id: RecordId, offset: Option<Offset>, named: &[NamedRecord]) -> RecordLabel {
    let text = named
        .iter()
        .find(|record| record.id == id)
        .and_then(|record| record.text.clone());
    RecordLabel { id, offset, text }
}
