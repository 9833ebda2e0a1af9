//! MirrorMaker 2 (KIP-382), as of Kafka 4.3.1. It runs in the target region, so it fetches over the link between the
//! regions and produces locally.

mod call;
mod checkpoint_task;
mod connector;
mod offset_syncs;
mod source_task;

pub use offset_syncs::OffsetSyncStore;

use super::SystemsConfig;
use super::writer::{GracefulStop, SystemClient};
use crate::apps::application::Sink;
use crate::base::{BrokerId, GroupId, NodeId, TopicId};
use crate::client::common::TopicReader;
use crate::node::{AppTimer, Ctx, Input, NodeCommand, Timer};
use crate::wire::{Channel, Message, Response, ResponseBody};
use call::{SOURCE_GROUP, SOURCE_TOPICS, TARGET_GROUP, TARGET_TOPICS};
use checkpoint_task::CheckpointTask;
use connector::SourceConnector;
use source_task::SourceTask;

/// MirrorMaker for one topic and one group.
#[derive(Debug, Clone)]
pub struct Mirror {
    connector: SourceConnector,
    task: SourceTask,
    checkpoints: CheckpointTask,
    /// The graceful shutdown of the source task, for a restart or because the process ends.
    stop: GracefulStop,
    is_ending: bool,
}

/// The initial state of MirrorMaker's topic and group at the start of a run.
#[derive(Debug, Clone)]
pub(crate) struct MirrorStart {
    pub(crate) partitions: u16,
    /// The replication factor of the remote topic.
    pub(crate) replication_factor: u8,
    pub(crate) group: GroupId,
    /// Whether MirrorMaker knows the group from the start. If not, a refresh of the groups must discover it.
    pub(crate) knows_group: bool,
}

impl Mirror {
    pub(crate) fn new(client: SystemClient, config: &SystemsConfig, start: MirrorStart) -> Self {
        let regions = &config.regions;
        let bootstrap = &client.bootstrap;
        Self {
            connector: SourceConnector::new(regions.clone(), start.replication_factor, bootstrap.clone()),
            checkpoints: CheckpointTask::new(regions.clone(), start.group, start.knows_group, bootstrap),
            task: SourceTask::new(
                client,
                regions.clone(),
                start.partitions,
                config.offset_flush_interval_us,
            ),
            stop: GracefulStop::default(),
            is_ending: false,
        }
    }

    /// Handles one input, and then lets the source task, the connector and the checkpoint task do what is due.
    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            Input::Start => {
                self.stop = GracefulStop::default();
                self.is_ending = false;
                self.connector.start(ctx);
                self.task.start(ctx);
                self.checkpoints.start(ctx);
            }
            Input::Command(NodeCommand::ShutDown) => {
                self.is_ending = true;
                self.stop.begin(ctx);
            }
            Input::Message {
                from: NodeId::Broker(from),
                message,
            } => self.on_message(BrokerId(from), message, ctx),
            // Each component checks its own alarms below.
            Input::Timer(Timer::App(AppTimer::Request | AppTimer::Flush)) => {}
            input => self.task.on_producer(input, ctx),
        }

        // A graceful stop waits for the records in flight, and then stores the task's position. After a shutdown the
        // process exits. Otherwise the task restarts, to pick up a changed topic.
        if self.stop.is_over(self.task.is_drained(), ctx) {
            self.task.flush(ctx.now());
            if self.is_ending {
                return ctx.exit();
            }
            self.task.start(ctx);
        }
        if !self.stop.has_begun() {
            self.task.poll(ctx);
        }
        self.connector.poll(ctx);
        self.checkpoints.poll(ctx);
    }

    /// Routes a broker's message to the client whose connection it arrived on: the task's consumer, the admin client,
    /// which uses the coordinator channel, or the task's producer.
    fn on_message(&mut self, from: BrokerId, message: Message, ctx: &mut Ctx) {
        if TopicReader::owns(&message) {
            // A stopping task reads no more, and only waits for its records in flight.
            if !self.stop.has_begun() {
                self.task.replicate(from, message, ctx);
            }
            return;
        }
        match message {
            Message::Response(response) if response.channel == Channel::Coordinator => {
                self.on_admin_response(from, *response, ctx);
            }
            // The admin call is retried after its timeout.
            Message::Disconnect(Channel::Coordinator) => {}
            _ => {
                let from = from.into();
                self.task.on_producer(Input::Message { from, message }, ctx);
            }
        }
    }

    /// Routes a response of the admin client to the checkpoint task or to the connector.
    fn on_admin_response(&mut self, from: BrokerId, response: Response, ctx: &mut Ctx) {
        // Each purpose has a fixed correlation id.
        match (response.correlation, response.body) {
            (SOURCE_GROUP, body) => self.checkpoints.on_source(body, &self.task, ctx),
            (TARGET_GROUP, body) => self.checkpoints.on_target(from, body, &self.task, ctx),
            (SOURCE_TOPICS, ResponseBody::Metadata(image)) => self.connector.on_source(image, ctx),
            (TARGET_TOPICS, ResponseBody::Metadata(image)) => {
                // More partitions or a new remote topic need a restart of the task, which begins with a graceful stop.
                if let Some((partitions, remote_topic)) = self.connector.on_target(&image, ctx)
                    && self.task.configure(partitions, remote_topic)
                {
                    self.stop.begin(ctx);
                }
            }
            _ => {}
        }
    }

    /// Returns the identities of the records that MirrorMaker has written to the remote topic with this id, or `None`
    /// if it has tracked none for that id.
    pub(crate) fn written_to(&self, remote_topic: TopicId) -> Option<&Sink> {
        self.task.written_to(remote_topic)
    }
}
