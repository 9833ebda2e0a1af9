//! Marks the start of a lasting condition on the timeline, instead of each of its events: throttling by a quota, a
//! blocked `send()`, or records dropped at the source.

use crate::derived::why::node;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::trace::{Event, Fact, MarkKind};

/// After this time without an event of the same kind, the next event starts a new condition.
const QUIET_US: Micros = 5_000_000;

/// A kind of lasting condition, and its index in [`LastingConditions::until`].
enum ConditionKind {
    Throttled,
    SendBlocked,
    SourceDropped,
    SourceQueued,
}

/// Tracks which lasting conditions, such as throttling, are in progress.
#[derive(Debug, Clone, Default)]
pub(crate) struct LastingConditions {
    /// The time at which each kind of condition expires unless another event extends it.
    until: [Option<Micros>; 4],
    /// Producers with at least one acknowledgement. Before that, `send()` blocks only because there is no metadata yet.
    known: Vec<NodeId>,
}

impl LastingConditions {
    /// Returns the kind and the label of a timeline mark if the event starts a lasting condition, such as throttling. A
    /// condition causes many events, but gets only one mark.
    pub(crate) fn begins(&mut self, event: &Event) -> Option<(MarkKind, String)> {
        let (condition, lasts_us, mark) = match event.fact {
            Fact::BatchAcknowledged { .. } => {
                // Until a producer's first acknowledgement, `send()` blocks only for metadata, which is not worth a
                // mark.
                if !self.known.contains(&event.node) {
                    self.known.push(event.node);
                }
                return None;
            }
            Fact::Throttled { client, throttle_ms } => {
                let label = format!("quota slows {}", node(client));
                let throttle_us = Micros::from(throttle_ms) * 1_000;
                (ConditionKind::Throttled, throttle_us, (MarkKind::Symptom, label))
            }
            Fact::SendBlocked if self.known.contains(&event.node) => {
                let label = format!("send() of {} blocks", node(event.node));
                (ConditionKind::SendBlocked, 0, (MarkKind::Symptom, label))
            }
            Fact::SourceDropped { .. } => {
                let label = "records dropped at the source".to_owned();
                (ConditionKind::SourceDropped, 0, (MarkKind::Symptom, label))
            }
            Fact::SourceQueued { .. } => {
                let label = "records wait at the source".to_owned();
                (ConditionKind::SourceQueued, 0, (MarkKind::Retry, label))
            }
            _ => return None,
        };
        // Each event extends its condition by `lasts_us` and a quiet period. A new one starts only after that.
        let before = self.until[condition as usize].replace(event.at + lasts_us + QUIET_US);
        before.is_none_or(|until| event.at > until).then_some(mark)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_engine::base::{Offset, PartitionId, SECOND, TopicId};

    fn event(at: Micros, node: NodeId, fact: Fact) -> Event {
        Event {
            id: at,
            at,
            node,
            cause: 0,
            fact,
        }
    }

    fn throttled(at_s: u64) -> Event {
        let fact = Fact::Throttled {
            client: NodeId::Producer(1),
            throttle_ms: 800,
        };
        event(at_s * SECOND, NodeId::Broker(1), fact)
    }

    #[test]
    fn throttling_by_a_quota_is_marked_once_at_its_start() {
        let mut lasting = LastingConditions::default();
        let marked: Vec<u64> = [10, 11, 15, 20, 40]
            .into_iter()
            .filter(|at| lasting.begins(&throttled(*at)).is_some())
            .collect();
        assert_eq!(marked, [10, 40], "what goes on has one mark");
    }

    #[test]
    fn a_send_that_waits_for_the_first_metadata_is_not_marked() {
        let mut lasting = LastingConditions::default();
        let producer = NodeId::Producer(1);
        assert_eq!(lasting.begins(&event(SECOND, producer, Fact::SendBlocked)), None);
        let partition = PartitionId {
            topic: TopicId(1),
            index: 0,
        };
        let acknowledged = Fact::BatchAcknowledged {
            partition,
            base_offset: Offset::ZERO,
            records: 1,
            ordinal: 0,
        };
        assert_eq!(lasting.begins(&event(2 * SECOND, producer, acknowledged)), None);
        let blocked = lasting.begins(&event(9 * SECOND, producer, Fact::SendBlocked));
        assert_eq!(blocked.map(|(kind, _)| kind), Some(MarkKind::Symptom));
        let other = event(9 * SECOND, NodeId::Producer(2), Fact::SendBlocked);
        assert_eq!(lasting.begins(&other), None, "that one has not got anywhere yet");
    }
}
