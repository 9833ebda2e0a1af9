//! Tracks what the clients of all topics have recently sent and read, for the view *Clients*.
//!
//! All data comes from the events of the run, and is bounded in size.

mod transactions;
mod transfers;

pub use transactions::{EpochAssignment, TransactionHistory, TransactionOutcome, TransactionSpan};
pub use transfers::Transfers;

use partitura_engine::base::{Micros, NodeId, ShortMap, grown};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};

/// The recent transfers, transactions and latencies of the clients.
#[derive(Debug, Clone, Default)]
pub struct ClientActivity {
    /// The recent transfers of records, by sender and receiver.
    transfers: ShortMap<(NodeId, NodeId), Transfers>,
    /// The transaction history of each producer, by producer number. `None` for a non-transactional producer.
    transactions: Vec<Option<TransactionHistory>>,
    /// The processing time and the latency of each consumer's last record, by consumer number.
    latencies_us: Vec<Option<(Micros, Micros)>>,
}

impl ClientActivity {
    /// Returns the sender, the receiver and the recent transfers of each pair of nodes that has ever exchanged records.
    pub fn transfers(&self) -> impl Iterator<Item = (NodeId, NodeId, &Transfers)> {
        self.transfers
            .iter()
            .map(|((from, to), transfers)| (*from, *to, transfers))
    }

    /// Returns the transaction history of a producer, or `None` if it has not initialised a transactional id.
    pub fn transactions(&self, producer: u8) -> Option<&TransactionHistory> {
        self.transactions.get(usize::from(producer))?.as_ref()
    }

    /// Returns the latency of the consumer's last record, from `send()` to the end of processing. `None` if the
    /// consumer has processed no record within [`Transfers::KEPT_US`].
    pub fn last_latency_us(&self, consumer: u8, now: Micros) -> Option<Micros> {
        let (at_us, latency_us) = (*self.latencies_us.get(usize::from(consumer))?)?;
        (now < at_us + Transfers::KEPT_US).then_some(latency_us)
    }

    /// Records what an event says about the clients: a transfer of records, a record's latency, or a step of a
    /// transaction.
    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, world: &World) {
        match (event.node, event.fact) {
            // Only the topics of the setup count, not retry topics or internal ones.
            (from, Fact::Sent(sent))
                if sent.records > 0 && sent.partition.is_some_and(|partition| world.is_listed(partition.topic)) =>
            {
                self.transfers.or_default((from, sent.to)).add(event.at, sent.bytes);
            }
            (NodeId::Consumer(number), Fact::RecordProcessed { latency_us, .. }) => {
                *grown(&mut self.latencies_us, number.into()) = Some((event.at, latency_us));
            }
            // A transactional producer gets a history with its first producer id. Other producers have none.
            (NodeId::Producer(number), Fact::ProducerIdAssigned { .. })
                if world.producer(number).is_some_and(|own| own.transaction().is_some()) =>
            {
                let history = grown(&mut self.transactions, number.into());
                history.get_or_insert_default().absorb(event);
            }
            (NodeId::Producer(number), _) => {
                if let Some(Some(history)) = self.transactions.get_mut(usize::from(number)) {
                    history.absorb(event);
                }
            }
            _ => {}
        }
    }
}
