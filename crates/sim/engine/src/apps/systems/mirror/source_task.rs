//! Replicates the records of the source topic to the remote topic (`MirrorSourceTask`).

use super::call::Period;
use super::offset_syncs::{OffsetSyncStore, OffsetSyncWriter};
use crate::apps::application::Sink;
use crate::apps::systems::RegionsConfig;
use crate::apps::systems::writer::{SystemClient, SystemProducer};
use crate::base::{BrokerId, KeyId, Micros, Offset, TopicId};
use crate::client::common::TopicReader;
use crate::local_call::{Destination, Partitioning};
use crate::node::{Ctx, Input};
use crate::trace::{Fact, FatalError};
use crate::wire::Message;
use smart_default::SmartDefault;

/// MirrorMaker's source task. Its partitions, stored positions and offset syncs survive a restart, because the real
/// MirrorMaker keeps them in topics.
#[derive(Debug, Clone)]
pub(super) struct SourceTask {
    client: SystemClient,
    config: RegionsConfig,
    flush_interval_us: Micros,
    partitions: Vec<MirroredPartition>,
    /// The id of the remote topic.
    target: Option<TopicId>,
    /// The records that the task has written to the remote topic. Only the metrics of the run need them.
    in_target: Sink,
    reader: TopicReader,
    writer: SystemProducer<SourceRecord>,
    syncs: OffsetSyncWriter,
    flushes: Period,
}

#[derive(Debug, Clone, SmartDefault)]
struct MirroredPartition {
    /// The source offset after the last record that was written to the remote topic.
    #[default(Offset::ZERO)]
    to: Offset,
    /// The source offset at the last flush. A new task begins there.
    #[default(Offset::ZERO)]
    stored: Offset,
    store: OffsetSyncStore,
}

/// A source record that is in flight to the remote topic.
#[derive(Debug, Clone, Copy)]
struct SourceRecord {
    partition: u16,
    offset: Offset,
    subject: KeyId,
    sequence: u32,
}

impl SourceTask {
    pub(super) fn new(client: SystemClient, config: RegionsConfig, partitions: u16, flush_interval_us: Micros) -> Self {
        Self {
            reader: reader(&client, &config),
            writer: SystemProducer::new(&client, None),
            client,
            config,
            flush_interval_us,
            partitions: vec![MirroredPartition::default(); partitions.into()],
            target: None,
            in_target: Sink::default(),
            syncs: OffsetSyncWriter::default(),
            flushes: Period::default(),
        }
    }

    /// Starts the task with new clients at the stored positions. The task cannot tell whether the source topic was
    /// recreated or truncated, because a stored position has no leader epoch.
    pub(super) fn start(&mut self, ctx: &mut Ctx) {
        self.reader = reader(&self.client, &self.config);
        self.writer = SystemProducer::new(&self.client, None);
        self.syncs = OffsetSyncWriter::default();
        for (index, partition) in (0..).zip(&mut self.partitions) {
            partition.to = partition.stored;
            self.reader.read(index, partition.stored, None);
        }
        self.writer.on(Input::Start, ctx);
        self.flushes.start_in(self.flush_interval_us, ctx);
    }

    /// Sets the number of partitions and the id of the remote topic. Returns whether the change requires a restart of
    /// the task.
    pub(super) fn configure(&mut self, partitions: u16, target: TopicId) -> bool {
        let has_more = usize::from(partitions) > self.partitions.len();
        if has_more {
            self.partitions
                .resize_with(partitions.into(), MirroredPartition::default);
        }
        let is_new_target = self.set_target(target);
        is_new_target || has_more
    }

    /// Sets the id of the remote topic. Returns whether it replaces a different id.
    fn set_target(&mut self, target: TopicId) -> bool {
        let is_new = self.target.replace(target).is_some_and(|before| before != target);
        if is_new {
            self.in_target = Sink::default();
        }
        is_new
    }

    /// Handles a message for the task's consumer, and sends the fetched records to the remote topic, outside any
    /// transaction. Each record keeps its partition and timestamp, but gets a new offset.
    pub(super) fn replicate(&mut self, from: BrokerId, message: Message, ctx: &mut Ctx) {
        let fetched = self.reader.receive(from, message, ctx.now());
        for (index, to) in self.reader.take_truncated() {
            if let Some(topic) = self.reader.topic_id() {
                let partition = topic.partition_at(index);
                ctx.record(Fact::LogTruncationDetected { partition, to });
            }
        }
        if !fetched.is_empty() {
            let records = fetched.len() as u32;
            let region = self.config.region();
            ctx.record_as_cause(Fact::Mirrored { records, region });
        }
        for read in fetched {
            // This comes back with the acknowledgement, which pairs the source offset with the remote one.
            let source = SourceRecord {
                partition: read.partition.index,
                offset: read.offset,
                subject: read.record.subject,
                sequence: read.record.sequence,
            };
            let to = (Destination::Main, Partitioning::Index(source.partition));
            self.writer.send_to(to, read.record, Some(read.timestamp), source, ctx);
        }
    }

    /// Handles an input for the producer. An acknowledged record advances its partition's position, and may get an
    /// offset sync. A failed write fails the task.
    pub(super) fn on_producer(&mut self, input: Input, ctx: &mut Ctx) {
        match self.writer.on(input, ctx) {
            Some((source, Ok((remote_partition, offset)))) => {
                self.set_target(remote_partition.topic);
                // The metrics count each record in the remote topic once, even if it is repeated.
                let dedup = true;
                self.in_target.apply(source.subject, source.sequence, dedup);
                self.partitions[usize::from(source.partition)].to = source.offset + 1;
                let source_and_remote = (source.offset, offset);
                self.syncs
                    .on_replicated(source.partition, source_and_remote, self.config.offset_lag_max);
                self.send_syncs(ctx.now());
            }
            Some((_, Err(_))) => {
                ctx.record_as_cause(Fact::TaskFailed);
                ctx.fatal_error(FatalError::TaskFailed);
                ctx.crash();
            }
            None => {}
        }
    }

    /// Fetches, and flushes when that is due.
    pub(super) fn poll(&mut self, ctx: &mut Ctx) {
        if self.flushes.is_due(self.flush_interval_us, ctx) {
            self.flush(ctx.now());
        }
        if !self.writer.is_full() {
            self.reader.poll(ctx);
        }
    }

    /// Stores the positions.
    pub(super) fn flush(&mut self, now: Micros) {
        for (index, partition) in (0..).zip(&mut self.partitions) {
            partition.stored = partition.to;
            self.syncs.flush(index);
        }
        self.send_syncs(now);
    }

    /// Sends the pending offset syncs. One that has to wait is sent after the next replicated record, or at the next
    /// flush (`commitRecord`, `commit`).
    fn send_syncs(&mut self, now: Micros) {
        while let Some((partition, (source, remote))) = self.syncs.send_next(now) {
            self.partitions[usize::from(partition)].store.add(source, remote);
        }
    }

    /// Whether the target has acknowledged all records that the task has read.
    pub(super) fn is_drained(&self) -> bool {
        self.writer.pending().len() == 0
    }

    /// Returns the ids of the source topic and the remote topic, or `None` until the task knows both.
    pub(super) fn topics(&self) -> Option<(TopicId, TopicId)> {
        self.reader.topic_id().zip(self.target)
    }

    pub(super) fn translate(&self, partition: u16, committed: Offset) -> Option<Offset> {
        self.partitions.get(usize::from(partition))?.store.translate(committed)
    }

    /// Returns the records that the task has written to the topic with this id, or `None` if that is not its current
    /// remote topic.
    pub(super) fn written_to(&self, remote_topic: TopicId) -> Option<&Sink> {
        (self.target == Some(remote_topic)).then_some(&self.in_target)
    }
}

fn reader(client: &SystemClient, config: &RegionsConfig) -> TopicReader {
    TopicReader::remote(
        config.topic.as_str().into(),
        client.bootstrap.clone(),
        config.isolation(),
    )
}
