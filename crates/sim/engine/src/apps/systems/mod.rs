//! The systems around Kafka: a service with its database, Kafka Connect, a schema registry, MirrorMaker, and models of
//! other message brokers. Each is a node. Those that use Kafka do it with its protocol, like any other client.
//!
//! **Invariant:** no part of Kafka knows these systems.

mod config;
mod connect;
mod console_producer;
mod database;
mod mirror;
mod other_brokers;
mod perf_test;
mod registry;
mod service;
mod writer;

pub(crate) use crate::base::RestartOrder;
pub use crate::base::ServiceWrites;
pub(crate) use config::{MirrorDirection, RegionsConfig, SystemsConfig, regions_settings, systems_settings};
pub use connect::Connect;
pub use console_producer::ConsoleProducer;
pub use database::Database;
pub use mirror::OffsetSyncStore;
pub(crate) use mirror::{Mirror, MirrorStart};
pub use other_brokers::{
    BrokerNotice, DeliveryLimit, DeliveryRules, DeliveryTag, MessageInWork, OtherBroker, OtherBrokersConfig,
    OtherConsumer, Publication, PulsarOutage, PulsarSubscription, PulsarTopic, RabbitMqQueue, RabbitMqQueueType,
    Subscriber,
};
pub(crate) use other_brokers::{OtherBrokerMetrics, SqsQueueType, other_brokers_settings};
pub(crate) use perf_test::PerfLoad;
pub use perf_test::{PerfReport, PerfStats, PerfTest};
pub(crate) use registry::Registry;
pub use service::Service;
pub(crate) use writer::SystemClient;

use crate::apps::command::AppCommand;
use crate::apps::ctx::AppCtx;
use crate::base::{BrokerId, NodeId};
use crate::node::{Ctx, Input, NodeCommand};
use crate::trace::Fact;
use crate::wire::Message;

/// Connect's topic for the positions of source connectors (`offset.storage.topic`).
pub const CONNECT_OFFSETS_TOPIC: &str = "connect-offsets";
/// The topic in which the schema registry stores its schemas (`kafkastore.topic`).
pub const SCHEMAS_TOPIC: &str = "_schemas";

/// The node of a system around Kafka, such as a database, Kafka Connect or MirrorMaker.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // The types have docs.
pub(crate) enum SystemNode {
    Service(Box<Service>),
    Database(Database),
    Connect(Box<Connect>),
    Registry(Box<Registry>),
    Mirror(Box<Mirror>),
    /// Passes the requests of the other region's MirrorMaker to the brokers, and their responses back.
    Link,
    OtherBroker(Box<OtherBroker>),
    Console(Box<ConsoleProducer>),
}

impl SystemNode {
    /// Handles one input.
    pub(crate) fn on(&mut self, input: Input, ctx: &mut AppCtx) {
        // First trace a start, or exit on a shutdown.
        match (&*self, &input) {
            // These get their start and shutdown like any other input.
            (Self::Link | Self::OtherBroker(_) | Self::Console(_), _) => {}
            // These two stop gracefully, and exit by themselves.
            (Self::Connect(_) | Self::Mirror(_), Input::Command(NodeCommand::ShutDown)) => {}
            (_, Input::Command(NodeCommand::ShutDown)) => return ctx.exit(),
            (_, Input::Start) => _ = ctx.record_as_cause(Fact::SystemStarted),
            _ => {}
        }
        match self {
            Self::Service(node) => node.on(input, ctx),
            Self::Database(node) => node.on(&input, ctx),
            Self::Connect(node) => node.on(input, ctx),
            Self::Registry(node) => node.on(input, ctx),
            Self::Mirror(node) => node.on(input, ctx),
            Self::Console(node) => node.on(input, ctx),
            // The link between two regions only relays messages.
            Self::Link => pass_on(input, ctx),
            Self::OtherBroker(node) => node.on(&input, ctx),
        }
    }

    /// Handles a command for the system.
    pub(crate) fn on_command(&mut self, command: &AppCommand, ctx: &mut AppCtx) {
        match (self, command) {
            (Self::Service(node), AppCommand::CrashBetweenWrites) => node.crash_between_writes(),
            (Self::OtherBroker(node), _) => node.on_command(command, ctx),
            _ => {}
        }
    }

    /// Discards the in-memory state of the process, which has been killed.
    pub(crate) fn killed(&mut self) {
        match self {
            Self::Service(node) => node.killed(),
            Self::Connect(node) => node.killed(),
            Self::Registry(node) => node.killed(),
            // MirrorMaker resets its state when it starts.
            Self::Mirror(_) | Self::Database(_) | Self::Link | Self::OtherBroker(_) | Self::Console(_) => {}
        }
    }
}

/// Relays a message over the link between the regions. In both directions, the message names the broker as its sender.
fn pass_on(input: Input, ctx: &mut Ctx) {
    let Input::Message {
        from: from @ NodeId::Broker(broker),
        message,
    } = input
    else {
        return;
    };
    match message {
        Message::Request(request) => _ = ctx.request(from, request.channel, request.correlation, request.body),
        answer => ctx.outbox.remote.push((BrokerId(broker), answer)),
    }
}
