//! Merges the steps of all remedies of a risk, so that a step that several topics need is listed once.

use super::settings::PreviousValue;
use crate::cluster::{CodeBlock, Syntax};
use crate::remedy_plan::{Move, Step, Subject};
use crate::report::Report;
use crate::risk::Risk;
use crate::state::TopicState;
use tiny_sort::stable::sort_by_key;

/// One step of a remedy, with all topics for which its instructions are the same.
pub(super) struct SharedStep<'r> {
    /// All steps of the first remedy that contains this step.
    pub(super) steps: &'r [Step],
    /// The index of this step in `steps`.
    pub(super) index: usize,
    /// The topics that take this step. Empty if the step is not about a topic.
    pub(super) topics: Vec<&'r TopicState>,
    /// The partition moves of each topic, if the step adds replicas.
    pub(super) moves: Vec<&'r [Move]>,
}

/// Everything that the text of a step depends on, except the topic names. Steps with equal wording are merged.
#[derive(PartialEq)]
enum Wording<'r> {
    Repair,
    Replicas {
        replica_count: usize,
        exists: bool,
        undo: Option<CodeBlock>,
    },
    Setting {
        new: (&'r str, &'r str),
        syntax: Syntax,
        former: PreviousValue<'r>,
        is_early: bool,
    },
    Other(&'r Step),
}

impl<'r> SharedStep<'r> {
    /// Merges the steps of all remedies of `risk`. The steps of each remedy keep their order.
    pub(super) fn all(risk: &'r Risk, report: &'r Report) -> Vec<Self> {
        let mut all: Vec<(Wording, Self)> = Vec::new();
        for steps in risk.cases.iter().map(|case| &case.remedy.steps) {
            for index in 0..steps.len() {
                let own = Self::new(report, steps, index);
                let wording = own.wording(report);
                match all.iter_mut().find(|(known, _)| *known == wording) {
                    Some((_, shared)) => {
                        shared.topics.extend(own.topics);
                        shared.moves.extend(own.moves);
                    }
                    None => all.push((wording, own)),
                }
            }
        }
        let mut all: Vec<Self> = all.into_iter().map(|(_, step)| step).collect();
        // The safe order: repair, add brokers, lower the minimum ISR, add replicas, and only then the other settings.
        sort_by_key(&mut all, |shared| match shared.step() {
            Step::Repair { .. } => 0,
            Step::AddBrokers(_) => 1,
            _ if shared.has_replicas_next() => 2,
            Step::AddReplicas { .. } => 3,
            _ => 4,
        });
        all
    }

    fn new(report: &'r Report, steps: &'r [Step], index: usize) -> Self {
        let (topic, moves) = match &steps[index] {
            Step::Repair { topic } => (*topic, None),
            Step::AddReplicas { topic, moves, .. } => (Some(*topic), Some(moves.as_slice())),
            Step::Set {
                subject: Subject::Topic(topic),
                ..
            } => (Some(*topic), None),
            _ => (None, None),
        };
        Self {
            steps,
            index,
            topics: Vec::from_iter(topic.map(|index| &report.state.topics[index])),
            moves: Vec::from_iter(moves),
        }
    }

    pub(super) fn step(&self) -> &'r Step {
        &self.steps[self.index]
    }

    pub(super) fn has_replicas_next(&self) -> bool {
        matches!(self.steps.get(self.index + 1), Some(Step::AddReplicas { .. }))
    }

    fn wording(&self, report: &'r Report) -> Wording<'r> {
        let pasted = self
            .topics
            .first()
            .and_then(|topic| report.cluster.topics.get(&topic.name));
        match (self.step(), pasted) {
            (Step::Repair { .. }, _) => Wording::Repair,
            (
                Step::AddReplicas {
                    replica_count,
                    is_reassignment,
                    ..
                },
                Some(pasted),
            ) => Wording::Replicas {
                replica_count: *replica_count,
                exists: *is_reassignment,
                undo: pasted
                    .settings
                    .notation
                    .replication_factor_block(self.topics[0].replication_factor.unwrap_or(0)),
            },
            (Step::Set { name, value, .. }, Some(pasted)) => Wording::Setting {
                new: (name, value),
                syntax: pasted.settings.notation.syntax,
                former: PreviousValue::new(pasted, name, &self.steps[..self.index]),
                is_early: self.has_replicas_next(),
            },
            (step, _) => Wording::Other(step),
        }
    }
}
