//! A producer: the application that calls `send()`, the accumulator that builds batches, and the sender that transmits
//! them.

mod accumulator;
mod append;
mod application;
mod availability;
pub mod built_in_partitioner;
mod callback;
pub mod clients;
mod compressor;
mod config;
mod delivery;
mod drain;
mod idempotence;
pub mod key_hash;
pub mod key_part;
pub mod keyless;
mod metadata;
pub mod murmur2_steps;
mod outcome;
mod partitioner;
pub mod partitioner_class;
mod queued_batch;
mod relay;
mod requests;
mod sender;
mod source;
#[cfg(test)]
mod tests;
mod transaction;
mod unreachable;

pub use config::ProducerConfig;
pub(crate) use config::producer_settings;

use crate::apps::workload::Subjects;
use crate::base::{BrokerId, Micros, NodeId};
use crate::client::common::NetworkClient;
use crate::handover::{Handover, ProducerCall};
use crate::node::{Alarm, AppTimer, ClientTimer, Ctx, Input, NodeCommand, Timer};
use crate::wire::{Credentials, Message, Response, ResponseBody};
use accumulator::Accumulator;
use application::Application;
use idempotence::Idempotence;
use metadata::ProducerMetadata;
use partitioner::Partitioner;
use relay::Relay;
use sender::Sender;
use std::sync::Arc;
use transaction::{Calling, TransactionalSource, Transactions};

pub use application::{LastSent, ListedRecord};
pub(crate) use callback::Callback;
pub use transaction::ProducerTransactionState;

/// A simulated Kafka producer, including the application that uses it.
#[derive(Debug, Clone)]
pub struct Producer {
    config: Arc<ProducerConfig>,
    application: Application,
    metadata: ProducerMetadata,
    partitioner: Partitioner,
    accumulator: Accumulator,
    sender: Sender,
    idempotence: Idempotence,
    requests: NetworkClient,
    /// State of a producer that sends records for the consumer in the same process.
    relay: Relay,
    /// The results of records, if the application asks for them.
    callbacks: Option<Vec<Callback>>,
    transactions: Option<Box<Transactions>>,
    calling: Option<Calling>,
    call_alarm: Alarm,
    source: TransactionalSource,
}

impl Producer {
    /// Creates the producer with that number, from 1, and its bootstrap servers.
    #[must_use]
    pub fn new(number: u8, config: Arc<ProducerConfig>, bootstrap: Arc<[BrokerId]>) -> Self {
        let id = &config.transactional_id;
        Self {
            application: Application::default(),
            metadata: ProducerMetadata::new(bootstrap, config.metadata_max_age_us),
            partitioner: Partitioner::new(&config, config.partitioner_of(number)),
            accumulator: Accumulator::new(config.format()),
            sender: Sender::default(),
            idempotence: Idempotence::new(!id.is_empty()),
            transactions: (!id.is_empty()).then(|| Box::new(Transactions::new(id.clone()))),
            calling: None,
            call_alarm: Alarm::default(),
            source: TransactionalSource::default(),
            requests: NetworkClient::new(config.client()).with_client_id(&config.client_id),
            relay: Relay::default(),
            callbacks: None,
            config,
        }
    }

    /// Makes a new producer take the place of another, whose scheduled records it must not send.
    #[must_use]
    pub(crate) fn after(mut self, old: &Self) -> Self {
        self.application.schedule = old.application.schedule + 1;
        self
    }

    /// Handles one input of a producer whose application makes the records of the workload. `subjects` numbers them.
    pub fn on_with_source(&mut self, input: Input, subjects: &mut Subjects, ctx: &mut Ctx) {
        match input {
            Input::Timer(Timer::App(AppTimer::Arrival(schedule))) => {
                if let Some((at, schedule)) = self.send_next(schedule, subjects, ctx) {
                    ctx.timer(at, AppTimer::Arrival(schedule));
                }
            }
            Input::Timer(Timer::App(AppTimer::Listed)) => self.on_listed(subjects, ctx),
            Input::Command(NodeCommand::Send {
                key,
                subject,
                value,
                partition,
            }) => self.send_text(key, subject, value, (partition, None), subjects, ctx),
            input => self.on(input, ctx),
        }
    }

    /// Handles one input.
    pub fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            Input::Start if self.transactions.is_some() && matches!(ctx.me(), NodeId::Producer(_)) => {
                self.call_for_source(ProducerCall::Init, ctx);
            }
            Input::Start => self.run_sender(ctx),
            Input::Message {
                from: NodeId::Broker(from),
                message,
            } => self.on_message(BrokerId(from), message, ctx),
            Input::Message { .. } => {}
            Input::Timer(Timer::Client(timer)) => self.on_timer(timer, ctx),
            Input::Timer(Timer::App(AppTimer::SourceLimit)) => self.on_source_limit(ctx),
            Input::Timer(Timer::App(AppTimer::Reopen)) => self.call(ProducerCall::Reopen, ctx),
            Input::Timer(_) => {}
            Input::Command(NodeCommand::SetSource(source)) => self.set_source(source, ctx),
            Input::Command(NodeCommand::SetKeying(keying)) => self.application.keying = keying,
            Input::Command(NodeCommand::SetLimits(limits)) => self.set_limits(&limits, ctx),
            Input::Command(NodeCommand::SetDestinations(others, skips_kafka)) => {
                (self.application.destinations, self.application.skips_kafka) = (others.to_vec(), skips_kafka);
            }
            Input::Command(NodeCommand::Stop) => self.stop(ctx),
            // Only a relay gets this command: it ends together with its consumer.
            Input::Command(NodeCommand::ShutDown) => ctx.exit(),
            Input::Handover(Handover::Send(relayed)) => self.send_on(*relayed, ctx),
            Input::Command(NodeCommand::Transaction(call)) => self.call_for_source(call, ctx),
            Input::Command(NodeCommand::SetTransactionalId(id)) => self.change_transactional_id(id, ctx),
            Input::Command(NodeCommand::FixCredentials) => self.requests.set_credentials(Credentials::Valid),
            Input::Handover(Handover::Call(call)) => self.call(call, ctx),
            Input::Handover(Handover::Returned(call, result)) => self.on_returned(call, result, ctx),
            Input::Command(_) | Input::Handover(_) => {}
        }
        self.wake_blocked(ctx);
        self.check_flush(ctx);
    }

    fn on_timer(&mut self, timer: ClientTimer, ctx: &mut Ctx) {
        match timer {
            ClientTimer::MaxBlock(block) => self.on_max_block(block, ctx),
            ClientTimer::Metadata => self.on_metadata_timer(ctx),
            ClientTimer::Sender => self.on_sender_timer(ctx),
            ClientTimer::RequestTimeout => self.on_request_timeout(ctx),
            ClientTimer::Delivery => self.on_delivery_timer(ctx),
            ClientTimer::Reconnect => self.on_reconnect_timer(ctx),
            ClientTimer::ProducerId => self.on_producer_id_timer(ctx),
            ClientTimer::CallTimeout => self.on_call_timer(ctx),
            ClientTimer::GroupRetry => self.on_transaction_timer(ctx),
            ClientTimer::AutoCommit => self.on_commit_timer(ctx),
            _ => {}
        }
    }

    fn on_message(&mut self, from: BrokerId, message: Message, ctx: &mut Ctx) {
        match message {
            Message::Response(response) => self.on_response(response, ctx),
            Message::Disconnect(channel) => self.on_disconnect(from, channel, ctx),
            Message::Request(_) | Message::Work(_) => {}
        }
    }

    fn on_response(&mut self, response: Response, ctx: &mut Ctx) {
        let Some(asked) = self.requests.take(response.correlation) else {
            return; // The request has already been given up.
        };
        match response.body {
            ResponseBody::Metadata(image) => self.on_metadata(&image, ctx),
            ResponseBody::Produce(produced) => self.on_produced(asked, &produced, ctx),
            ResponseBody::InitProducerId(answer) => self.on_producer_id(answer, ctx),
            ResponseBody::SaslAuthenticate(credentials) => self.on_unauthenticated(credentials, ctx),
            body if self.transactions.is_some() => {
                self.on_transaction_response(asked.correlation, Some(body), ctx);
                self.run_sender(ctx);
            }
            _ => {}
        }
    }

    /// Sets the records that the scenario lists for this producer, in ascending order of time.
    pub fn set_listed(&mut self, listed: Vec<(Micros, ListedRecord)>) {
        self.application.set_listed(listed);
    }

    /// What it shows to a broker now.
    #[must_use]
    pub fn credentials(&self) -> Credentials {
        self.requests.credentials()
    }

    /// `client.id`; empty if it has none, and so shares no quota.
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

    /// End of the throttling by brokers whose quota the producer has exceeded; the latest of all brokers.
    #[must_use]
    pub fn throttled_until(&self, now: Micros) -> Option<Micros> {
        self.requests.last_throttled_until(now)
    }

    /// Total time for which `send()` has been blocked, over all calls.
    #[must_use]
    pub fn blocked_us(&self, now: Micros) -> Micros {
        self.application.blocked_us(now)
    }

    /// Number of Produce requests without a response yet.
    #[must_use]
    pub fn in_flight(&self) -> u32 {
        self.sender.in_flight()
    }

    /// Returns whether `send()` is blocked now.
    #[must_use]
    pub fn is_blocked(&self) -> bool {
        self.application.is_blocked()
    }

    /// Number of records that wait in front of `send()`.
    #[must_use]
    pub fn backlog(&self) -> u64 {
        self.application.backlog()
    }

    /// The last record that was sent.
    #[must_use]
    pub fn last_sent(&self) -> Option<LastSent> {
        self.application.last_sent
    }
}
