//! What the clients of all topics have sent and read lately, for the view *Clients*.
//!
//! All of it is counted from the events of the run, and bounded.

mod transactions;
mod transfers;

pub use transactions::{IdTaken, TransactionHistory, TransactionOutcome, TransactionSpan};
pub use transfers::Transfers;

use partitura_engine::base::{Micros, NodeId, ShortMap, grown};
use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact};

/// The recent past of the clients.
#[derive(Debug, Clone, Default)]
pub struct ClientActivity {
    /// By sender and receiver.
    transfers: ShortMap<(NodeId, NodeId), Transfers>,
    /// By the number of the producer; `None` for one without transactions.
    transactions: Vec<Option<TransactionHistory>>,
    /// By the number of the consumer: when it processed its last record, and the latency of that.
    latencies_us: Vec<Option<(Micros, Micros)>>,
}

impl ClientActivity {
    /// Each sender and receiver that records have ever travelled between.
    pub fn transfers(&self) -> impl Iterator<Item = (NodeId, NodeId, &Transfers)> {
        self.transfers
            .iter()
            .map(|((from, to), transfers)| (*from, *to, transfers))
    }

    /// The transactions of the producer with that number; `None` before it has taken a transactional id.
    pub fn transactions(&self, producer: u8) -> Option<&TransactionHistory> {
        self.transactions.get(usize::from(producer))?.as_ref()
    }

    /// The time from `send()` to the end of processing, of the last record of that consumer. `None` if that was
    /// more than [`Transfers::KEPT_US`] ago.
    pub fn last_latency_us(&self, consumer: u8, now: Micros) -> Option<Micros> {
        let (at_us, latency_us) = (*self.latencies_us.get(usize::from(consumer))?)?;
        (now < at_us + Transfers::KEPT_US).then_some(latency_us)
    }

    #[inline]
    pub(super) fn absorb(&mut self, event: &Event, world: &World) {
        match (event.node, event.fact) {
            (from, Fact::Sent(sent))
                if sent.records > 0 && sent.partition.is_some_and(|partition| world.is_listed(partition.topic)) =>
            {
                self.transfers.or_default((from, sent.to)).add(event.at, sent.bytes);
            }
            (NodeId::Consumer(number), Fact::RecordProcessed { latency_us, .. }) => {
                *grown(&mut self.latencies_us, number.into()) = Some((event.at, latency_us));
            }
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
