//! Translates the offsets of a group, and commits them in the target (`MirrorCheckpointTask`, KIP-545).
//!
//! One timer translates, and another commits the last result. So a committed offset can be two intervals old.

use super::call::{Period, RepeatedCall, SOURCE_GROUP, TARGET_GROUP, seconds};
use super::source_task::SourceTask;
use crate::apps::systems::RegionsConfig;
use crate::base::{BrokerId, ErrorCode, GroupId, Offset, OffsetAndMetadata, PartitionId, ShortMap};
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{OffsetCommitRequest, RequestBody, ResponseBody};
use std::sync::Arc;

/// The round trips that the task needs at its start to load the offset syncs topic from the source: its metadata, its
/// end offset and its records.
const ROUND_TRIPS_TO_LOAD: u64 = 3;

/// MirrorMaker's checkpoint task, together with the connector's discovery of its group.
#[derive(Debug, Clone)]
pub(super) struct CheckpointTask {
    config: RegionsConfig,
    group: GroupId,
    /// Whether the connector has discovered the group. The task exists only after that.
    is_found: bool,
    /// The group's offset in the source and its translation, for each partition. They survive a restart, because they
    /// are stored in a topic.
    checkpoints: ShortMap<u16, (Offset, Offset)>,
    /// The call that fetches the group's offsets from the source.
    reading: RepeatedCall,
    /// The call that commits the checkpoints in the target.
    committing: RepeatedCall,
    syncs: Period,
}

impl CheckpointTask {
    pub(super) fn new(config: RegionsConfig, group: GroupId, is_found: bool, bootstrap: &Arc<[BrokerId]>) -> Self {
        Self {
            config,
            group,
            is_found,
            checkpoints: ShortMap::default(),
            reading: RepeatedCall::new(bootstrap.clone()),
            committing: RepeatedCall::new(bootstrap.clone()),
            syncs: Period::default(),
        }
    }

    /// Starts the timers, or the discovery of the group. Does nothing without `sync.group.offsets.enabled`, because
    /// uncommitted checkpoints have no effect here.
    pub(super) fn start(&mut self, ctx: &mut Ctx) {
        self.committing.end();
        if !self.config.syncs_group_offsets {
            return;
        }
        if !self.is_found {
            return self.reading.repeat_in(0, ctx);
        }

        self.reading.repeat_in(seconds(self.config.checkpoint_interval_s), ctx);
        let loading_us = ROUND_TRIPS_TO_LOAD * 2 * self.config.latency_us;
        self.syncs
            .start_in(loading_us + seconds(self.config.sync_interval_s), ctx);
    }

    pub(super) fn poll(&mut self, ctx: &mut Ctx) {
        if self.syncs.is_due(seconds(self.config.sync_interval_s), ctx) && !self.checkpoints.is_empty() {
            self.committing.begin(ctx);
        }
        for (call, correlation) in [(&mut self.reading, SOURCE_GROUP), (&mut self.committing, TARGET_GROUP)] {
            if call.is_due(ctx) {
                call.send(None, correlation, RequestBody::FindCoordinator(self.group.clone()), ctx);
            }
        }
    }

    /// Handles a response from the source cluster, in a round that finds the group's coordinator and then fetches its
    /// offsets. The next round is scheduled from the end of this one, not at a fixed rate.
    pub(super) fn on_source(&mut self, response: ResponseBody, task: &SourceTask, ctx: &mut Ctx) {
        // The round has ended, so this response is late.
        if !self.reading.is_waiting() {
            return;
        }
        match response {
            ResponseBody::FindCoordinator(found) if found.coordinator.is_some() => {
                let request = RequestBody::OffsetFetch(self.group.clone());
                self.reading.send(found.coordinator, SOURCE_GROUP, request, ctx);
            }
            ResponseBody::OffsetFetch(source) if source.error == ErrorCode::None => {
                // MirrorMaker discovers the group when it first has offsets, and starts the task only then. From then
                // on, each round translates the offsets into those of the remote topic.
                if self.is_found {
                    self.translate(&source.offsets, task);
                    self.reading.repeat_in(seconds(self.config.checkpoint_interval_s), ctx);
                } else if source.offsets.is_empty() {
                    self.reading
                        .repeat_in(seconds(self.config.refresh_groups_interval_s), ctx);
                } else {
                    self.is_found = true;
                    self.start(ctx);
                }
            }
            _ => self.reading.retry(ctx),
        }
    }

    /// Translates the group's source offsets into checkpoints. A checkpoint moves back only if the group has moved back
    /// in the source (`checkpointIsMoreRecent`), so it stays too high if the remote topic is deleted and recreated.
    fn translate(&mut self, offsets: &[(PartitionId, OffsetAndMetadata)], task: &SourceTask) {
        let source = task.topics().map(|(source, _)| source);
        for (partition, OffsetAndMetadata { offset: committed, .. }) in
            offsets.iter().filter(|(id, _)| Some(id.topic) == source)
        {
            let last = self.checkpoints.get(&partition.index);
            if let Some(translated) = task.translate(partition.index, *committed)
                && last.is_none_or(|&(last_source, last_remote)| *committed < last_source || translated > last_remote)
            {
                self.checkpoints.insert(partition.index, (*committed, translated));
            }
        }
    }

    /// Handles a response from the target cluster, in a round that finds the group's coordinator, fetches its offsets,
    /// and commits the translated ones that are ahead of them. MirrorMaker never moves an offset back, and the
    /// coordinator refuses the commit while the group has members (`syncGroupOffset`).
    pub(super) fn on_target(&mut self, from: BrokerId, response: ResponseBody, task: &SourceTask, ctx: &mut Ctx) {
        if !self.committing.is_waiting() {
            return;
        }
        match response {
            ResponseBody::FindCoordinator(found) if found.coordinator.is_some() => {
                let request = RequestBody::OffsetFetch(self.group.clone());
                self.committing.send(found.coordinator, TARGET_GROUP, request, ctx);
            }
            ResponseBody::OffsetFetch(target) if target.error == ErrorCode::None => {
                let offsets = self.ahead_of(&target.offsets, task);
                if offsets.is_empty() {
                    return self.committing.end();
                }
                let commit = OffsetCommitRequest {
                    group: self.group.clone(),
                    // Like an admin client, MirrorMaker commits without being a member of the group.
                    member: "".into(),
                    instance: None,
                    generation: None,
                    offsets,
                };
                self.committing
                    .send(Some(from), TARGET_GROUP, RequestBody::OffsetCommit(commit), ctx);
            }
            ResponseBody::OffsetCommit(answer) if !answer.error.is_retriable() => {
                self.committing.end();
                if answer.error == ErrorCode::None {
                    let region = self.config.region();
                    ctx.record(Fact::OffsetsTranslated { region });
                }
            }
            _ => self.committing.retry(ctx),
        }
    }

    /// Returns the checkpoints that are ahead of the group's offsets in the target. They have no leader epoch, because
    /// the source's epochs mean nothing in the remote topic.
    fn ahead_of(
        &self,
        committed: &[(PartitionId, OffsetAndMetadata)],
        task: &SourceTask,
    ) -> Vec<(PartitionId, OffsetAndMetadata)> {
        let Some((_, remote_topic)) = task.topics() else {
            return Vec::new();
        };
        let all = self.checkpoints.iter();
        all.map(|(index, (_, translated))| (remote_topic.partition_at(*index), *translated))
            .filter(|(id, new)| !committed.iter().any(|(of, old)| of == id && old.offset >= *new))
            .map(|(id, new)| (id, new.into()))
            .collect()
    }
}
