//! What came of the last messages of RabbitMQ, SQS and Pulsar. A queue itself forgets them.

use super::traffic::RecordId;
use partitura_engine::base::{Micros, NodeId, System};
use partitura_engine::trace::{Event, Fact};
use std::collections::VecDeque;

/// The most entries of each list.
const KEPT: usize = 64;

/// A message that a consumer has processed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ProcessedMessage {
    /// The message's subject and its number.
    pub id: RecordId,
    /// The place of the consumer, from 0.
    pub place: usize,
    /// When the consumer was done.
    pub at_us: Micros,
}

/// The past of one broker. Each list has the newest entry first.
#[derive(Debug, Clone, Default)]
pub struct OtherBrokerHistory {
    /// A message that was processed twice is here twice.
    pub processed: VecDeque<ProcessedMessage>,
    /// Dead letters.
    pub dead: VecDeque<RecordId>,
    /// Messages that it did not take, each with that moment.
    pub dropped: VecDeque<(RecordId, Micros)>,
    /// When a broker of Pulsar has last died.
    pub crashed_us: Option<Micros>,
    /// When another one has last taken the topic.
    pub taken_over_us: Option<Micros>,
    /// How often that has happened.
    pub takeovers: u32,
}

/// The past of all three.
#[derive(Debug, Clone, Default)]
pub struct OtherBrokerHistories([OtherBrokerHistory; 3]);

impl OtherBrokerHistories {
    /// `None` for a system that is no message broker.
    pub fn of(&self, product: System) -> Option<&OtherBrokerHistory> {
        Some(&self.0[place_of(product)?])
    }

    #[inline]
    pub(super) fn absorb(&mut self, event: &Event) {
        let NodeId::System(system) = event.node else { return };
        let Some(place) = place_of(system) else { return };
        let history = &mut self.0[place];
        match event.fact {
            Fact::MessageProcessed {
                subject,
                sequence,
                consumer,
            } => {
                let (id, place, at_us) = ((subject, sequence), usize::from(consumer).saturating_sub(1), event.at);
                keep(&mut history.processed, ProcessedMessage { id, place, at_us });
            }
            Fact::MessageDead { subject, sequence, .. } => keep(&mut history.dead, (subject, sequence)),
            Fact::MessageDropped { subject, sequence, .. } => {
                keep(&mut history.dropped, ((subject, sequence), event.at));
            }
            Fact::ProcessCrashed => history.crashed_us = Some(event.at),
            Fact::TopicTakenOver => {
                history.taken_over_us = Some(event.at);
                history.takeovers += 1;
            }
            _ => {}
        }
    }
}

fn place_of(product: System) -> Option<usize> {
    System::OTHER_BROKERS.iter().position(|other| *other == product)
}

fn keep<T>(list: &mut VecDeque<T>, entry: T) {
    list.truncate(KEPT - 1);
    list.push_front(entry);
}
