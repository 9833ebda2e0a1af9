//! MirrorMaker 2 (KIP-382). It runs in the target region: it fetches over the long link, and writes nearby.

use super::offset_syncs::OffsetSyncs;
use super::writer::{SystemClient, Writer};
use super::{RegionsConfig, SystemsConfig};
use crate::apps::application::{Destination, Partitioning};
use crate::base::{BrokerId, ErrorCode, GroupId, Micros, NodeId, Offset, PartitionId, TopicId, grown};
use crate::client::common::Reader;
use crate::node::{Alarm, AppTimer, Ctx, Input, Timer};
use crate::trace::Fact;
use crate::wire::{Channel, Message, OffsetCommitRequest, RequestBody, Response, ResponseBody};

/// The correlation ids of the requests for a group's offsets: in the source, and in the target.
const IN_SOURCE: u32 = 1;
const IN_TARGET: u32 = 2;

/// `MirrorSourceConnector` and `MirrorCheckpointConnector` for one topic and one group.
#[derive(Debug, Clone)]
pub struct Mirror {
    client: SystemClient,
    config: RegionsConfig,
    flush_interval_us: Micros,
    group: GroupId,
    /// By partition. Real MirrorMaker keeps the stored position and the pairs in topics.
    partitions: Vec<Copied>,
    /// The id of the copy.
    target: Option<TopicId>,
    reader: Reader,
    /// Each record has its partition and offset in the source.
    writer: Writer<(u16, Offset)>,
    /// The offsets that are about to be committed.
    translated: Vec<(PartitionId, Offset)>,
    flush_alarm: Alarm,
    sync_alarm: Alarm,
}

#[derive(Debug, Clone, Default)]
struct Copied {
    /// The source's offset after the last record in the copy.
    to: Offset,
    /// That offset at the last flush. A new process begins there.
    stored: Offset,
    syncs: OffsetSyncs,
}

impl Mirror {
    pub(crate) fn new(client: SystemClient, config: &SystemsConfig, group: GroupId) -> Self {
        Self {
            reader: Reader::remote(config.regions.topic.as_str().into(), client.bootstrap.clone()),
            writer: Writer::new(&client, None),
            client,
            config: config.regions.clone(),
            flush_interval_us: config.offset_flush_interval_us,
            group,
            partitions: Vec::new(),
            target: None,
            translated: Vec::new(),
            flush_alarm: Alarm::default(),
            sync_alarm: Alarm::default(),
        }
    }

    pub(super) fn killed(&mut self) {
        self.reader = Reader::remote(self.config.topic.as_str().into(), self.client.bootstrap.clone());
        for (index, copied) in (0..).zip(&self.partitions) {
            self.reader.read(index, copied.stored, None);
        }
        self.writer = Writer::new(&self.client, None);
        (self.flush_alarm, self.sync_alarm) = Default::default();
    }

    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        let now = ctx.now();
        match input {
            Input::Message {
                from: NodeId::Broker(from),
                message,
            } if Reader::owns(&message) => self.copy(BrokerId(from), message, ctx),
            Input::Message {
                from,
                message:
                    Message::Response(
                        response @ Response {
                            channel: Channel::Coordinator,
                            ..
                        },
                    ),
            } => self.sync_group(from, response, ctx),
            Input::Message {
                message: Message::Disconnect(Channel::Coordinator),
                ..
            } => {}
            Input::Timer(Timer::App(AppTimer::Flush)) if self.flush_alarm.rang(now) => {
                for copied in &mut self.partitions {
                    copied.stored = copied.to;
                    copied.syncs.flush();
                }
            }
            Input::Timer(Timer::App(AppTimer::Request)) if self.sync_alarm.rang(now) => self.ask_for_group(ctx),
            input => match self.writer.on(input, ctx) {
                Some(((index, source), Ok((partition, copy)))) => {
                    self.target = Some(partition.topic);
                    let copied = grown(&mut self.partitions, index.into());
                    copied.to = source + 1;
                    copied.syncs.copied(source, copy, self.config.offset_lag_max);
                }
                // A task fails when it cannot write a record.
                Some((_, Err(_))) => return ctx.crash(),
                None => {}
            },
        }
        if self.flush_alarm.due().is_none() {
            self.flush_alarm.arm(now + self.flush_interval_us, AppTimer::Flush, ctx);
        }
        if self.sync_alarm.due().is_none() && self.config.syncs_group_offsets {
            let at = now + u64::from(self.config.sync_interval_s) * 1_000_000;
            self.sync_alarm.arm(at, AppTimer::Request, ctx);
        }
        if !self.writer.is_full() {
            self.reader.poll(ctx);
        }
    }

    /// Each record keeps its partition and its timestamp, but gets another offset.
    fn copy(&mut self, from: BrokerId, message: Message, ctx: &mut Ctx) {
        let read = self.reader.receive(from, message, ctx.now());
        if !read.is_empty() {
            let (records, region) = (read.len() as u32, self.region());
            ctx.record_as_cause(Fact::Mirrored { records, region });
        }
        for read in read {
            let index = read.partition.index;
            let to = (Destination::Main, Partitioning::Index(index));
            self.writer
                .send_to(to, read.record, Some(read.timestamp), (index, read.offset), ctx);
        }
    }

    fn region(&self) -> &'static str {
        if self.config.is_west { "west" } else { "east" }
    }

    fn ask_for_group(&self, ctx: &mut Ctx) {
        let (any, request) = (self.any_broker(ctx), RequestBody::FindCoordinator(self.group.clone()));
        ctx.request_remotely(any, Channel::Coordinator, IN_SOURCE, request);
    }

    fn any_broker(&self, ctx: &mut Ctx) -> BrokerId {
        let brokers = &self.client.bootstrap;
        brokers[ctx.random().below(brokers.len() as u32) as usize]
    }

    /// Takes the next step of a sync. After an error, the next sync tries again. The coordinator refuses the commit
    /// while the group has members, and MirrorMaker never moves an offset back
    /// (`MirrorCheckpointTask.syncGroupOffset`).
    fn sync_group(&mut self, from: NodeId, response: Response, ctx: &mut Ctx) {
        let group = self.group.clone();
        let (to, request) = match (response.correlation, response.body) {
            (IN_SOURCE, ResponseBody::FindCoordinator(found)) if let Some(coordinator) = found.coordinator => {
                let request = RequestBody::OffsetFetch(group);
                return ctx.request_remotely(coordinator, Channel::Coordinator, IN_SOURCE, request);
            }
            (IN_SOURCE, ResponseBody::OffsetFetch(source)) => {
                let of_topic = source
                    .offsets
                    .iter()
                    .filter(|(id, _)| Some(id.topic) == self.reader.topic_id());
                let translate = |(id, offset): &(PartitionId, Offset)| {
                    let syncs = &self.partitions.get(usize::from(id.index))?.syncs;
                    Some((self.target?.partition_at(id.index), syncs.translate(*offset)?))
                };
                self.translated = of_topic.filter_map(translate).collect();
                (self.any_broker(ctx).into(), RequestBody::FindCoordinator(group))
            }
            (_, ResponseBody::FindCoordinator(found)) if let Some(coordinator) = found.coordinator => {
                (coordinator.into(), RequestBody::OffsetFetch(group))
            }
            (_, ResponseBody::OffsetFetch(target)) if target.error == ErrorCode::None => {
                let is_known =
                    |(id, new): &(PartitionId, Offset)| target.offsets.iter().any(|(of, old)| of == id && old >= new);
                self.translated.retain(|offset| !is_known(offset));
                let commit = OffsetCommitRequest {
                    group,
                    member: "".into(),
                    instance: None,
                    generation: None,
                    offsets: self.translated.clone(),
                };
                (from, RequestBody::OffsetCommit(commit))
            }
            (_, ResponseBody::OffsetCommit(answer)) if answer.error == ErrorCode::None => {
                ctx.record(Fact::OffsetsTranslated { region: self.region() });
                return;
            }
            _ => return,
        };
        if !self.translated.is_empty() {
            ctx.request(to, Channel::Coordinator, IN_TARGET, request);
        }
    }

    /// The source's offset up to which a partition is copied.
    pub fn copied_to(&self, partition: u16) -> Offset {
        self.partitions
            .get(usize::from(partition))
            .map_or(0, |copied| copied.to)
    }
}
