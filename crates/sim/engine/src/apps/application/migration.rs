//! The migration of an application from a queue to Kafka. For a while both deliver every message, but only one side's
//! consumers apply its effects.

use super::{Sink, SinkMetrics};
use crate::base::{KeyId, Micros};
use partitura_format::table;
use std::collections::VecDeque;

table! {
    /// A phase of the migration from a queue to Kafka.
    #[derive(Hash, Default)]
    pub enum MigrationStep {
        /// There is no migration.
        #[default]
        Off = "off",
        /// Producers write only to the queue.
        Queue = "queue",
        /// The producers write to both the queue and Kafka. The queue's consumers apply the effects, and Kafka's
        /// consumers run in shadow mode.
        Shadow = "shadow",
        /// The producers write to both the queue and Kafka. Kafka's consumers apply the effects.
        Switched = "switched",
        /// The producers write only to Kafka.
        Kafka = "kafka",
    }
}

/// The system that delivers a message during a migration: the old queue or Kafka.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum MigrationSide {
    Queue,
    Kafka,
}

impl MigrationStep {
    /// Whether producers write to `side` in this phase.
    pub fn writes_to(self, side: MigrationSide) -> bool {
        !matches!(
            (self, side),
            (Self::Queue, MigrationSide::Kafka) | (Self::Kafka, MigrationSide::Queue)
        )
    }

    /// Returns the side whose consumers apply the effects in this phase.
    pub fn in_charge(self) -> MigrationSide {
        if matches!(self, Self::Queue | Self::Shadow) {
            MigrationSide::Queue
        } else {
            MigrationSide::Kafka
        }
    }
}

impl MigrationSide {
    /// Both sides of the migration, the old queue first.
    pub const BOTH: [Self; 2] = [Self::Queue, Self::Kafka];
}

/// A message that was sent during a migration. Messages are ordered by send time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct MigratedMessage {
    /// Time of `send()`.
    pub sent_us: Micros,
    /// The message's subject, and its number within the subject.
    pub id: (KeyId, u32),
}

/// The state of a message on one side of a migration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MigrationOutcome {
    /// The producer did not write it to this side.
    NotWritten,
    /// The message is not processed yet.
    Waiting,
    /// The message was processed without an effect.
    Shadow,
    /// The message was processed, and had its effect.
    Effect,
}

#[derive(Debug, Clone, Copy)]
struct TakenStep {
    step: MigrationStep,
    since_us: Micros,
    /// Whether the phase applies only to messages sent at or after `since_us`, instead of to all messages.
    by_send_time: bool,
}

/// The state of a migration from a queue to Kafka: its phases so far, and what each side has processed and applied.
#[derive(Debug, Clone)]
pub struct Migration {
    /// The phases so far, oldest first. Their number is bounded by the actions of the run.
    steps: Vec<TakenStep>,
    /// Whether the next phase will apply only to messages that are sent after it begins.
    by_send_time: bool,
    effects: Sink,
    /// The messages that each side has processed.
    processed: [Sink; 2],
    /// The messages that each side has processed, counting only those that were written to both sides.
    compared: [Sink; 2],
    /// The messages whose effect each side has applied.
    applied: [Sink; 2],
    /// The messages that still had no effect after every side that received them had processed them.
    missed: Sink,
    /// The most recent messages that either side has processed, without duplicates.
    recent: VecDeque<MigratedMessage>,
    /// The number of messages that have left `recent`.
    earlier: u64,
}

impl Migration {
    const RECENT: usize = 64;

    /// Creates a migration from a queue to Kafka that begins in the phase `step`. With `by_send_time`, a phase applies
    /// only to the messages that are sent after it begins, instead of to all.
    pub fn new(step: MigrationStep, by_send_time: bool) -> Self {
        Self {
            steps: vec![TakenStep {
                step,
                since_us: 0,
                by_send_time,
            }],
            by_send_time,
            effects: Sink::default(),
            processed: Default::default(),
            compared: Default::default(),
            applied: Default::default(),
            missed: Sink::default(),
            recent: VecDeque::new(),
            earlier: 0,
        }
    }

    /// Switches to the phase `step` at `now`.
    pub fn take(&mut self, step: MigrationStep, now: Micros) {
        self.steps.push(TakenStep {
            step,
            since_us: now,
            by_send_time: self.by_send_time,
        });
    }

    /// Sets whether future phases apply only to messages sent after they begin, or to all messages.
    pub(crate) fn switch_by(&mut self, by_send_time: bool) {
        self.by_send_time = by_send_time;
    }

    /// The current phase of the migration.
    pub fn step(&self) -> MigrationStep {
        self.step_at(Micros::MAX)
    }

    fn step_at(&self, moment: Micros) -> MigrationStep {
        let taken = self.steps.iter().rfind(|taken| taken.since_us <= moment);
        taken.map_or(MigrationStep::Off, |taken| taken.step)
    }

    /// Returns the side that applies the effect of a message sent at `sent_us`, if the message is processed now.
    pub fn owner(&self, sent_us: Micros) -> MigrationSide {
        let holds = |taken: &&TakenStep| !taken.by_send_time || taken.since_us <= sent_us;
        let taken = self.steps.iter().rfind(holds);
        taken.map_or(MigrationStep::Off, |taken| taken.step).in_charge()
    }

    /// Records that a consumer of `side` has processed a message, and applies the effect if that side is responsible
    /// for the message.
    pub fn process(&mut self, side: MigrationSide, (subject, sequence): (KeyId, u32), sent_us: Micros) {
        let message = MigratedMessage {
            sent_us,
            id: (subject, sequence),
        };
        // Keep a bounded list of the latest distinct messages, and only count the earlier ones.
        if !self.is_processed(message) {
            self.recent.push_back(message);
            if self.recent.len() > Self::RECENT {
                self.recent.pop_front();
                self.earlier += 1;
            }
        }

        // Each `Sink` is a set of messages. Without `dedup`, it also counts those that it gets again.
        let dedup = false;
        self.processed[side as usize].apply(subject, sequence, dedup);
        let step_at_send = self.step_at(sent_us);
        // The two sides can be compared only on messages that both have received.
        if step_at_send.writes_to(MigrationSide::Queue) && step_at_send.writes_to(MigrationSide::Kafka) {
            self.compared[side as usize].apply(subject, sequence, dedup);
        }

        if side == self.owner(sent_us) {
            self.applied[side as usize].apply(subject, sequence, dedup);
            self.effects.apply(subject, sequence, dedup);
        } else if self.is_lost(message) {
            // Every side that received the message has now processed it, and none has applied its effect.
            self.missed.apply(subject, sequence, dedup);
        }
    }

    /// Returns what `side` has done with a message so far.
    pub fn outcome(&self, side: MigrationSide, message: MigratedMessage) -> MigrationOutcome {
        let (subject, sequence) = message.id;
        if self.applied[side as usize].has(subject, sequence) {
            MigrationOutcome::Effect
        } else if self.processed[side as usize].has(subject, sequence) {
            MigrationOutcome::Shadow
        } else if self.step_at(message.sent_us).writes_to(side) {
            MigrationOutcome::Waiting
        } else {
            MigrationOutcome::NotWritten
        }
    }

    /// Whether either side has processed a message.
    pub fn is_processed(&self, message: MigratedMessage) -> bool {
        let (subject, sequence) = message.id;
        self.processed.iter().any(|sink| sink.has(subject, sequence))
    }

    /// Whether a message is lost: every side that received it has processed it without applying its effect.
    pub fn is_lost(&self, message: MigratedMessage) -> bool {
        let outcomes = MigrationSide::BOTH.map(|side| self.outcome(side, message));
        !outcomes.contains(&MigrationOutcome::Waiting) && !outcomes.contains(&MigrationOutcome::Effect)
    }

    /// The number of lost messages. A replay can still apply their effects.
    pub fn lost(&self) -> u64 {
        self.missed.metrics().applied - self.missed.common(&self.effects)
    }

    /// The last 64 messages that either side has processed, and the number of those before them.
    pub fn recent(&self) -> (impl Iterator<Item = MigratedMessage>, u64) {
        (self.recent.iter().copied(), self.earlier)
    }

    /// The sink counters for the effects of both sides together.
    pub fn effects(&self) -> SinkMetrics {
        self.effects.metrics()
    }

    /// The number of messages that were written to both sides, and that only one side has processed so far.
    pub fn differences(&self) -> u64 {
        let [queue, kafka] = &self.compared;
        queue.metrics().applied + kafka.metrics().applied - 2 * queue.common(kafka)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Dictionary;

    /// One side has processed a message before the switch to Kafka, and the other one does so after it. Returns the
    /// numbers of effects and of lost messages.
    fn switch_between([ahead, behind]: [MigrationSide; 2], by_send_time: bool) -> (u64, u64) {
        let id = (Dictionary::default().key("anna").unwrap(), 1);
        let mut migration = Migration::new(MigrationStep::Shadow, !by_send_time);
        migration.process(ahead, id, 10);
        assert_eq!(migration.lost(), 0);
        migration.switch_by(by_send_time);
        migration.take(MigrationStep::Switched, 20);
        migration.process(behind, id, 10);
        let effects = migration.effects();
        (effects.applied + effects.repeated, migration.lost())
    }

    #[test]
    fn only_a_switch_by_send_time_gives_one_effect_to_a_message_between_the_readers() {
        let [queue, kafka] = MigrationSide::BOTH;
        assert_eq!(switch_between([kafka, queue], false), (0, 1));
        assert_eq!(switch_between([queue, kafka], false), (2, 0));
        assert_eq!(switch_between([kafka, queue], true), (1, 0));
        assert_eq!(switch_between([queue, kafka], true), (1, 0));
    }
}
