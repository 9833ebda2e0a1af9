//! The journeys of records whose first processing attempt failed: the partitions that they passed through, and the
//! outcome in each.

use super::{Event, Fact};
use crate::base::{ErrorCode, EventId, KeyId, Micros, NodeId, Offset, PartitionId};
use crate::local_call::Destination;
use crate::log::FailureWhy;
use std::collections::{BTreeMap, VecDeque};

/// One step in the history of a record whose processing has failed, such as an attempt or a move to a retry topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct JourneyStep {
    pub at_us: Micros,
    /// The node whose application had the record.
    pub node: NodeId,
    /// The partition of the record at this step.
    pub partition: PartitionId,
    /// The offset of the record at this step.
    pub offset: Offset,
    pub what: JourneyStepKind,
    /// The trace event of the step.
    pub event: EventId,
}

impl JourneyStep {
    /// The highest number of steps that are kept for one record. Later steps are dropped.
    pub const MAX_PER_RECORD: usize = 100;
}

/// The kind of one step in the history of a record whose processing has failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum JourneyStepKind {
    /// A processing attempt failed.
    Failed {
        /// Attempt number, from 1.
        attempt: u32,
        why: FailureWhy,
    },
    /// The record crashed the process that was processing it.
    Crashed,
    /// The application sent the record to another topic.
    SentOn {
        to: Destination,
        /// Time before which the record is not processed again.
        due_us: Micros,
        /// Reason of the last failure.
        why: FailureWhy,
    },
    /// The record is stored at its destination.
    Stored,
    /// The retry record or dead letter could not be written.
    RetryWriteFailed(ErrorCode),
    /// The application skipped the record.
    Skipped,
    /// The application processed the record.
    Processed,
}

/// The histories of the records that failed most recently: at most [`Journeys::RECORDS`] records, with up to
/// [`JourneyStep::MAX_PER_RECORD`] steps each.
#[derive(Debug, Clone, Default)]
pub(super) struct Journeys {
    of: BTreeMap<(KeyId, u32), Vec<JourneyStep>>,
    /// The records in the order of their first failures.
    order: VecDeque<(KeyId, u32)>,
}

impl Journeys {
    /// The maximum number of records that are tracked. A new one replaces the one that failed first.
    pub(super) const RECORDS: usize = 2_000;

    #[inline(always)]
    pub(super) fn add(&mut self, event: &Event) {
        match event.fact {
            Fact::RecordProcessed { .. } if self.order.is_empty() => {}
            Fact::RecordProcessed { .. }
            | Fact::AttemptFailed { .. }
            | Fact::ApplicationCrashed { .. }
            | Fact::RecordSentOn { .. }
            | Fact::RecordStoredOn { .. }
            | Fact::ForwardFailed { .. }
            | Fact::RecordSkipped { .. } => self.note(event),
            _ => {}
        }
    }

    /// Adds the event to its record's journey: the steps since its processing first failed. A new journey may evict
    /// the oldest.
    #[cold]
    fn note(&mut self, event: &Event) {
        let Some((id, partition, offset, what)) = step_of(&event.fact) else {
            return;
        };
        if !self.of.contains_key(&id) {
            // A record that succeeds at its first attempt has no journey.
            if what == JourneyStepKind::Processed {
                return;
            }
            if self.order.len() == Self::RECORDS
                && let Some(oldest) = self.order.pop_front()
            {
                self.of.remove(&oldest);
            }
            self.order.push_back(id);
        }
        let steps = self.of.entry(id).or_default();
        if steps.len() < JourneyStep::MAX_PER_RECORD {
            steps.push(JourneyStep {
                at_us: event.at,
                node: event.node,
                partition,
                offset,
                what,
                event: event.id,
            });
        }
    }

    pub(super) fn of(&self, subject: KeyId, sequence: u32) -> &[JourneyStep] {
        self.of.get(&(subject, sequence)).map_or(&[], Vec::as_slice)
    }
}

/// Returns the step that `fact` adds to a journey: the record's subject and sequence, its place, and what happened.
fn step_of(fact: &Fact) -> Option<((KeyId, u32), PartitionId, Offset, JourneyStepKind)> {
    Some(match *fact {
        Fact::AttemptFailed {
            partition,
            offset,
            subject,
            sequence,
            attempt,
            why,
        } => (
            (subject, sequence),
            partition,
            offset,
            JourneyStepKind::Failed { attempt, why },
        ),
        Fact::ApplicationCrashed {
            partition,
            offset,
            subject,
            sequence,
        } => ((subject, sequence), partition, offset, JourneyStepKind::Crashed),
        Fact::RecordSentOn {
            partition,
            offset,
            subject,
            sequence,
            to,
            due_us,
            why,
        } => (
            (subject, sequence),
            partition,
            offset,
            JourneyStepKind::SentOn { to, due_us, why },
        ),
        Fact::RecordStoredOn {
            partition,
            offset,
            subject,
            sequence,
            ..
        } => ((subject, sequence), partition, offset, JourneyStepKind::Stored),
        Fact::ForwardFailed {
            partition,
            offset,
            subject,
            sequence,
            error,
            ..
        } => (
            (subject, sequence),
            partition,
            offset,
            JourneyStepKind::RetryWriteFailed(error),
        ),
        Fact::RecordSkipped {
            partition,
            offset,
            subject,
            sequence,
        } => ((subject, sequence), partition, offset, JourneyStepKind::Skipped),
        Fact::RecordProcessed {
            partition,
            offset,
            subject,
            sequence,
            ..
        } => ((subject, sequence), partition, offset, JourneyStepKind::Processed),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{Dictionary, TopicId};

    #[test]
    fn only_failed_records_have_journeys_and_the_oldest_are_dropped() {
        let subject = Dictionary::default().key("a").unwrap();
        let partition = PartitionId {
            topic: TopicId(0),
            index: 0,
        };
        let mut journeys = Journeys::default();
        let mut add = |fact| {
            journeys.add(&Event {
                id: 1,
                at: 5,
                node: NodeId::Consumer(1),
                cause: 0,
                fact,
            });
        };
        let processed = |sequence| Fact::RecordProcessed {
            partition,
            offset: Offset::ZERO,
            subject,
            sequence,
            latency_us: 0,
        };
        let failed = |sequence| Fact::AttemptFailed {
            partition,
            offset: Offset::ZERO,
            subject,
            sequence,
            attempt: 1,
            why: FailureWhy::Outage,
        };
        add(processed(1));
        for sequence in 2..=Journeys::RECORDS as u32 + 2 {
            add(failed(sequence));
        }
        add(processed(3));
        assert!(journeys.of(subject, 1).is_empty() && journeys.of(subject, 2).is_empty());
        let steps: Vec<JourneyStepKind> = journeys.of(subject, 3).iter().map(|step| step.what).collect();
        let why = FailureWhy::Outage;
        assert_eq!(
            steps,
            [JourneyStepKind::Failed { attempt: 1, why }, JourneyStepKind::Processed]
        );
    }
}
