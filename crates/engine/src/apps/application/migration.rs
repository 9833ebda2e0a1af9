//! The move of an application from a queue to Kafka. For a while both deliver every message, and only one has effects.

use super::{Sink, SinkFigures};
use crate::base::{KeyId, Micros, named};

named! {
    /// A step of the move.
    #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
    pub enum MigrationStep {
        /// There is no move.
        #[default]
        Off = "off",
        /// Producers write only to the queue.
        Queue = "queue",
        /// They write to both. The queue's consumers have the effects, and Kafka's read in the shadow.
        Shadow = "shadow",
        /// They write to both. Kafka's consumers have the effects.
        Switched = "switched",
        /// They write only to Kafka.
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

/// The steps so far, and the effects of both sides.
#[derive(Debug, Clone)]
pub struct Migration {
    /// With the time at which each began. Bounded by the actions of the run.
    steps: Vec<(Micros, MigrationStep)>,
    /// Whether the time at which a message was sent decides its side.
    by_send_time: bool,
    effects: Sink,
    /// By side: the processed messages that were written to both.
    compared: [Sink; 2],
}

impl Migration {
    /// A move that begins with this step.
    pub fn new(step: MigrationStep, by_send_time: bool) -> Self {
        Self {
            steps: vec![(0, step)],
            by_send_time,
            effects: Sink::default(),
            compared: Default::default(),
        }
    }

    /// Begins a step.
    pub fn take(&mut self, step: MigrationStep, now: Micros) {
        self.steps.push((now, step));
    }

    /// The present step.
    pub fn step(&self) -> MigrationStep {
        self.step_at(Micros::MAX)
    }

    fn step_at(&self, moment: Micros) -> MigrationStep {
        let step = self.steps.iter().rfind(|(from, _)| *from <= moment);
        step.map_or(MigrationStep::Off, |(_, step)| *step)
    }

    /// A consumer of one side has processed a message.
    pub fn process(&mut self, side: MigrationSide, (subject, sequence): (KeyId, u32), sent_us: Micros) {
        let then = self.step_at(sent_us);
        if then.writes_to(MigrationSide::Queue) && then.writes_to(MigrationSide::Kafka) {
            self.compared[side as usize].apply(subject, sequence, false);
        }
        if side == if self.by_send_time { then } else { self.step() }.in_charge() {
            self.effects.apply(subject, sequence, false);
        }
    }

    /// The effects of both sides together.
    pub fn effects(&self) -> SinkFigures {
        self.effects.figures()
    }

    /// The messages that were written to both sides, and that only one has processed so far.
    pub fn differences(&self) -> u64 {
        let [queue, kafka] = &self.compared;
        queue.figures().applied + kafka.figures().applied - 2 * queue.common(kafka)
    }
}
