//! The move of an application from a queue to Kafka. For a while both deliver every message, and only one has effects.

use super::{Sink, SinkMetrics};
use crate::base::{KeyId, Micros};
use partitura_format::table;
use std::collections::VecDeque;

table! {
    /// A step of the move.
    #[derive(Hash, Default)]
    pub enum MigrationStep {
        /// There is no move.
        #[default]
        Off = "off",
        /// Producers write only to the queue.
        Queue = "queue",
        /// The producers write to both. The queue's consumers have the effects, and Kafka's read in the shadow.
        Shadow = "shadow",
        /// The producers write to both. Kafka's consumers have the effects.
        Switched = "switched",
        /// The producers write only to Kafka.
        Kafka = "kafka",
    }
}

/// Who has delivered a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MigrationSide {
    /// The old queue.
    Queue,
    /// Kafka.
    Kafka,
}

impl MigrationStep {
    /// Whether producers write to that side.
    pub fn writes_to(self, side: MigrationSide) -> bool {
        !matches!(
            (self, side),
            (Self::Queue, MigrationSide::Kafka) | (Self::Kafka, MigrationSide::Queue)
        )
    }

    /// The side whose consumers have the effects.
    pub fn in_charge(self) -> MigrationSide {
        if matches!(self, Self::Queue | Self::Shadow) {
            MigrationSide::Queue
        } else {
            MigrationSide::Kafka
        }
    }
}

impl MigrationSide {
    /// The old one first.
    pub const BOTH: [Self; 2] = [Self::Queue, Self::Kafka];
}

/// A message of the move. Messages are ordered by the time at which they were sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct MigratedMessage {
    /// Time of `send()`.
    pub sent_us: Micros,
    /// The message's subject, and its number within the subject.
    pub id: (KeyId, u32),
}

/// What one side has done with a message.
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
    /// Whether it holds only for the messages that are sent from then on.
    by_send_time: bool,
}

/// The steps so far, and the effects of both sides.
#[derive(Debug, Clone)]
pub struct Migration {
    /// Bounded by the actions of the run.
    steps: Vec<TakenStep>,
    /// How the next step is taken.
    by_send_time: bool,
    effects: Sink,
    /// By side: the processed messages.
    processed: [Sink; 2],
    /// By side: of these, those that were written to both.
    compared: [Sink; 2],
    /// By side: of the processed messages, those with an effect.
    applied: [Sink; 2],
    /// Messages that had no effect when their last side had processed them.
    missed: Sink,
    /// The last messages that either side has processed, each once.
    recent: VecDeque<MigratedMessage>,
    /// The number of messages that have left `recent`.
    earlier: u64,
}

impl Migration {
    const RECENT: usize = 64;

    /// A move that begins with this step.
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

    /// Begins a step.
    pub fn take(&mut self, step: MigrationStep, now: Micros) {
        self.steps.push(TakenStep {
            step,
            since_us: now,
            by_send_time: self.by_send_time,
        });
    }

    /// Chooses whether each of the next steps holds only for the messages that are sent after it, or for all.
    pub(crate) fn switch_by(&mut self, by_send_time: bool) {
        self.by_send_time = by_send_time;
    }

    /// The present step.
    pub fn step(&self) -> MigrationStep {
        self.step_at(Micros::MAX)
    }

    fn step_at(&self, moment: Micros) -> MigrationStep {
        let taken = self.steps.iter().rfind(|taken| taken.since_us <= moment);
        taken.map_or(MigrationStep::Off, |taken| taken.step)
    }

    /// The side that has the effect of a message that was sent then, if it processes the message now.
    pub fn owner(&self, sent_us: Micros) -> MigrationSide {
        let holds = |taken: &&TakenStep| !taken.by_send_time || taken.since_us <= sent_us;
        let taken = self.steps.iter().rfind(holds);
        taken.map_or(MigrationStep::Off, |taken| taken.step).in_charge()
    }

    /// A consumer of one side has processed a message.
    pub fn process(&mut self, side: MigrationSide, (subject, sequence): (KeyId, u32), sent_us: Micros) {
        let message = MigratedMessage {
            sent_us,
            id: (subject, sequence),
        };
        if !self.is_processed(message) {
            self.recent.push_back(message);
            if self.recent.len() > Self::RECENT {
                self.recent.pop_front();
                self.earlier += 1;
            }
        }
        self.processed[side as usize].apply(subject, sequence, false);
        let then = self.step_at(sent_us);
        if then.writes_to(MigrationSide::Queue) && then.writes_to(MigrationSide::Kafka) {
            self.compared[side as usize].apply(subject, sequence, false);
        }
        if side == self.owner(sent_us) {
            self.applied[side as usize].apply(subject, sequence, false);
            self.effects.apply(subject, sequence, false);
        } else if self.is_lost(message) {
            self.missed.apply(subject, sequence, false);
        }
    }

    /// What a side has done with a message so far.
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
        self.processed.iter().any(|sink| sink.has(message.id.0, message.id.1))
    }

    /// Whether each side that has got a message has processed it without an effect.
    pub fn is_lost(&self, message: MigratedMessage) -> bool {
        let outcomes = MigrationSide::BOTH.map(|side| self.outcome(side, message));
        !outcomes.contains(&MigrationOutcome::Waiting) && !outcomes.contains(&MigrationOutcome::Effect)
    }

    /// The number of lost messages. A replay can still give them their effect.
    pub fn lost(&self) -> u64 {
        self.missed.metrics().applied - self.missed.common(&self.effects)
    }

    /// The last 64 messages that either side has processed, and the number of those before them.
    pub fn recent(&self) -> (impl Iterator<Item = MigratedMessage>, u64) {
        (self.recent.iter().copied(), self.earlier)
    }

    /// The effects of both sides together.
    pub fn effects(&self) -> SinkMetrics {
        self.effects.metrics()
    }

    /// The messages that were written to both sides, and that only one has processed so far.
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
