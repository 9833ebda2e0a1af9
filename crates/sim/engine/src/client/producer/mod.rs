//! A producer: `send()`, the accumulator that builds batches, and the sender that transmits them.
//!
//! **Invariant:** the producer knows no application, only a [`Caller`].

mod accumulator;
mod append;
mod availability;
mod blocking;
pub mod built_in_partitioner;
mod callback;
pub mod clients;
mod compressor;
mod config;
mod delivery;
mod drain;
mod idempotence;
pub mod key_hash;
pub(crate) mod key_part;
pub mod keyless;
mod killed;
mod metadata;
pub mod murmur2_steps;
mod outcome;
mod partitioner;
pub mod partitioner_class;
mod queued_batch;
mod redeploy;
mod refusal;
mod relay;
mod requests;
mod sender;
#[cfg(test)]
mod tests;
mod transaction;
mod unreachable;

pub use config::ProducerConfig;
pub(crate) use config::producer_settings;

use crate::base::{BrokerId, Micros, NodeId};
use crate::client::common::NetworkClient;
use crate::local_call::{LocalCall, ProducerCall};
use crate::node::{Alarm, AppTimer, ClientTimer, Ctx, Input, NodeCommand, Timer};
use crate::wire::{Login, Message, Response, ResponseBody};
use accumulator::Accumulator;
use blocking::BlockedSends;
use idempotence::Idempotence;
use metadata::ProducerMetadata;
use partitioner::Partitioner;
use refusal::Refusals;
use relay::Relay;
use sender::Sender;
use std::sync::Arc;
use transaction::{PendingCall, TransactionManager, TransactionalSource};

pub(crate) use append::LastSent;
pub(crate) use blocking::{Caller, PendingSend};
pub(crate) use callback::Callback;
pub use transaction::ProducerTransactionState;

/// A simulated Kafka producer.
#[derive(Debug, Clone)]
pub struct Producer {
    config: Arc<ProducerConfig>,
    closing: Option<redeploy::Closing>,
    /// How long the producers before this one took to close, in total.
    closed_us: Micros,
    blocked: BlockedSends,
    last_sent: Option<LastSent>,
    metadata: ProducerMetadata,
    partitioner: Partitioner,
    accumulator: Accumulator,
    sender: Sender,
    idempotence: Idempotence,
    requests: NetworkClient,
    /// The state of a producer that forwards records for the consumer in the same process.
    relay: Relay,
    /// The results of sent records for the application's callbacks; `None` if the application does not want them.
    callbacks: Option<Vec<Callback>>,
    transactions: Option<Box<TransactionManager>>,
    calling: Option<PendingCall>,
    call_alarm: Alarm,
    source: TransactionalSource,
    refusals: Refusals,
}

impl Producer {
    /// Creates the producer with that number, from 1, and its bootstrap servers.
    #[must_use]
    pub fn new(number: u8, config: Arc<ProducerConfig>, bootstrap: Arc<[BrokerId]>) -> Self {
        let id = &config.transactional_id;
        let is_transactional = !id.is_empty();
        Self {
            closing: None,
            closed_us: 0,
            blocked: BlockedSends::default(),
            last_sent: None,
            metadata: ProducerMetadata::new(bootstrap, config.metadata_max_age_us),
            partitioner: Partitioner::new(&config, config.partitioner_of(number)),
            accumulator: Accumulator::new(&config),
            sender: Sender::default(),
            idempotence: Idempotence::new(is_transactional),
            transactions: is_transactional.then(|| Box::new(TransactionManager::new(id.clone()))),
            calling: None,
            call_alarm: Alarm::default(),
            source: TransactionalSource::default(),
            requests: NetworkClient::new(config.client()).with_client_id(&config.client_id),
            relay: Relay::default(),
            callbacks: None,
            refusals: Refusals::default(),
            config,
        }
    }

    /// Handles one input.
    pub fn on(&mut self, input: Input, ctx: &mut Ctx) {
        self.on_for(input, &mut (), ctx);
    }

    /// Handles one input, and notifies `caller` of each `send()` that returns.
    pub(crate) fn on_for(&mut self, input: Input, caller: &mut dyn Caller, ctx: &mut Ctx) {
        match input {
            // A transactional producer that is its own process, and not a consumer's, begins with `initTransactions()`.
            Input::Start if self.transactions.is_some() && matches!(ctx.me(), NodeId::Producer(_)) => {
                self.call_on_application_thread(ProducerCall::Init, ctx);
            }
            Input::Start => self.run_sender(ctx),
            Input::Message {
                from: NodeId::Broker(from),
                message,
            } => self.on_message(BrokerId(from), message, caller, ctx),
            Input::Message { .. } => {}
            Input::Timer(Timer::Client(timer)) => self.on_timer(timer, caller, ctx),
            Input::Timer(Timer::App(AppTimer::Reopen)) => self.call(ProducerCall::Reopen, ctx),
            Input::Timer(_) => {}
            // Only the producer inside a consumer's process gets this command: it ends together with its consumer.
            Input::Command(NodeCommand::ShutDown) => ctx.exit(),
            // Local calls come from the application in the same process, such as a consumer that forwards a record.
            Input::LocalCall(LocalCall::Send(relayed)) => self.send_on(*relayed, ctx),
            Input::Command(NodeCommand::Transaction(call)) => self.call_on_application_thread(call, ctx),
            Input::Command(NodeCommand::SetTransactionalId(id)) => self.change_transactional_id(id, ctx),
            Input::Command(NodeCommand::SetLogin(login)) => self.set_login(login),
            Input::LocalCall(LocalCall::Call(call)) => self.call(call, ctx),
            Input::LocalCall(LocalCall::Returned(call, result)) => self.on_returned(call, result, caller, ctx),
            Input::Command(_) | Input::LocalCall(_) => {}
        }

        // Any input may have freed memory, brought metadata, or completed the last batch.
        self.wake_blocked(caller, ctx);
        self.check_flush(ctx);
        // A redeployment replaces the producer once it has sent its last records.
        if self.is_closing() {
            self.finish_redeployment(caller, ctx);
        }
    }

    fn on_timer(&mut self, timer: ClientTimer, caller: &mut dyn Caller, ctx: &mut Ctx) {
        match timer {
            ClientTimer::MaxBlock(block) => self.on_max_block(block, caller, ctx),
            ClientTimer::Metadata => self.on_metadata_timer(ctx),
            ClientTimer::Sender => self.on_sender_timer(ctx),
            ClientTimer::RequestTimeout => self.on_request_timeout(ctx),
            ClientTimer::Delivery => self.on_delivery_timer(ctx),
            ClientTimer::Reconnect => self.on_reconnect_timer(ctx),
            ClientTimer::ProducerId => self.on_producer_id_timer(ctx),
            ClientTimer::CallTimeout => self.on_call_timer(ctx),
            // These two are named after their use in the consumer. Here the first retries a transactional request, and
            // the second ends the current transaction.
            ClientTimer::GroupRetry => self.on_transaction_timer(ctx),
            ClientTimer::AutoCommit => self.on_commit_timer(ctx),
            _ => {}
        }
    }

    fn on_message(&mut self, from: BrokerId, message: Message, caller: &mut dyn Caller, ctx: &mut Ctx) {
        match message {
            Message::Response(response) => match response.body {
                ResponseBody::SaslAuthenticate(failure) => {
                    self.on_authentication_failed((from, response.channel), failure, caller, ctx);
                }
                _ => self.on_response(*response, caller, ctx),
            },
            Message::Accepted(channel) => self.requests.accepted(from, channel),
            Message::Disconnect(channel) => self.on_disconnect(from, channel, ctx),
            Message::Request(_) | Message::Work(_) => {}
        }
    }

    fn on_response(&mut self, response: Response, caller: &mut dyn Caller, ctx: &mut Ctx) {
        let Some(asked) = self.requests.take(response.correlation) else {
            return; // The request has already been given up.
        };
        match response.body {
            ResponseBody::Metadata(image) => self.on_metadata(&image, caller, ctx),
            ResponseBody::Produce(produced) => self.on_produced(asked, &produced, ctx),
            ResponseBody::InitProducerId(answer) => self.on_producer_id(answer, ctx),
            body if self.transactions.is_some() => {
                self.on_transaction_response(asked.correlation, Some(body), ctx);
                self.run_sender(ctx);
            }
            _ => {}
        }
    }

    pub(crate) fn config(&self) -> &Arc<ProducerConfig> {
        &self.config
    }

    /// The credentials that the producer currently presents to brokers, if any.
    #[must_use]
    pub fn login(&self) -> Option<&Arc<Login>> {
        self.requests.login()
    }

    /// The producer's `client.id`. Empty if it has none, and so shares no quota.
    #[must_use]
    pub fn client_id(&self) -> &str {
        &self.config.client_id
    }

    /// Number of records in the accumulator.
    #[must_use]
    pub fn waiting(&self) -> u64 {
        self.accumulator.records()
    }

    /// Used bytes of `buffer.memory`.
    #[must_use]
    pub fn buffered_bytes(&self) -> u64 {
        self.accumulator.buffered_bytes()
    }

    /// Returns when the last broker stops throttling the producer for exceeding its quota, or `None` if it is not
    /// throttled now.
    #[must_use]
    pub fn throttled_until(&self, now: Micros) -> Option<Micros> {
        self.requests.last_throttled_until(now)
    }

    /// Number of Produce requests without a response yet.
    #[must_use]
    pub fn in_flight(&self) -> u32 {
        self.sender.in_flight()
    }

    /// The leader of a partition of its topic in the producer's metadata, which can be out of date.
    #[must_use]
    pub fn known_leader(&self, partition: u16) -> Option<BrokerId> {
        self.metadata.leader(partition.into())
    }

    /// The partition count in the producer's metadata. 0 before the first response.
    pub(crate) fn known_partitions(&self) -> u32 {
        self.metadata.partitions()
    }

    /// When the producer asks for metadata next, at the latest.
    pub(crate) fn metadata_due_us(&self) -> Option<Micros> {
        self.metadata.refresh.due()
    }

    /// The last record that was sent.
    #[must_use]
    pub fn last_sent(&self) -> Option<LastSent> {
        self.last_sent
    }
}
