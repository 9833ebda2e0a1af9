//! Records what happened to the most recent messages in RabbitMQ, SQS and Pulsar, because a queue itself forgets them.

use super::traffic::RecordId;
use partitura_engine::base::{Micros, NodeId, System};
use partitura_engine::trace::{Event, Fact};
use std::collections::VecDeque;

/// The maximum length of each list in a broker's history.
const KEPT: usize = 64;

/// A message that a consumer has processed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ProcessedMessage {
    /// The message's subject and sequence number.
    pub id: RecordId,
    /// The zero-based index of the consumer that processed the message.
    pub consumer_index: usize,
    /// When the consumer finished processing the message.
    pub at_us: Micros,
}

/// The recent history of RabbitMQ, SQS or Pulsar. Each list has the newest entry first.
#[derive(Debug, Clone, Default)]
pub struct OtherBrokerHistory {
    /// The processed messages, including duplicates.
    pub processed: VecDeque<ProcessedMessage>,
    /// The dead-lettered messages.
    pub dead: VecDeque<RecordId>,
    /// The messages that the broker did not accept, each with the time of the drop.
    pub dropped: VecDeque<(RecordId, Micros)>,
    /// When a Pulsar broker last crashed.
    pub crashed_us: Option<Micros>,
    /// The number of times that another Pulsar broker has taken over the topic.
    pub takeovers: u32,
}

/// The recent histories of RabbitMQ, SQS and Pulsar.
#[derive(Debug, Clone, Default)]
pub struct OtherBrokerHistories([OtherBrokerHistory; 3]);

impl OtherBrokerHistories {
    /// Returns the history of `product`, or `None` if that system is not a message broker.
    pub fn of(&self, product: System) -> Option<&OtherBrokerHistory> {
        Some(&self.0[index_of(product)?])
    }

    /// Adds an event of RabbitMQ, SQS or Pulsar to that broker's history, whose lists `keep` only the newest entries.
    #[inline]
    pub(super) fn absorb(&mut self, event: &Event) {
        let NodeId::System(system) = event.node else { return };
        let Some(index) = index_of(system) else { return };
        let history = &mut self.0[index];
        match event.fact {
            Fact::MessageProcessed {
                subject,
                sequence,
                consumer,
            } => {
                let id = (subject, sequence);
                // Consumers are numbered from 1.
                let consumer_index = usize::from(consumer).saturating_sub(1);
                let at_us = event.at;
                keep(
                    &mut history.processed,
                    ProcessedMessage {
                        id,
                        consumer_index,
                        at_us,
                    },
                );
            }
            Fact::MessageDead { subject, sequence, .. } => keep(&mut history.dead, (subject, sequence)),
            Fact::MessageDropped { subject, sequence, .. } => {
                keep(&mut history.dropped, ((subject, sequence), event.at));
            }
            Fact::ProcessCrashed => history.crashed_us = Some(event.at),
            Fact::TopicTakenOver => history.takeovers += 1,
            _ => {}
        }
    }
}

fn index_of(product: System) -> Option<usize> {
    System::OTHER_BROKERS.iter().position(|other| *other == product)
}

fn keep<T>(list: &mut VecDeque<T>, entry: T) {
    list.truncate(KEPT - 1);
    list.push_front(entry);
}
