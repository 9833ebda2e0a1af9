//! Keeps the remote topic in line with its source: creates it, adds partitions and syncs its settings
//! (`MirrorSourceConnector`).

use super::call::{Period, RepeatedCall, SOURCE_TOPICS, TARGET_TOPICS, seconds};
use crate::apps::systems::RegionsConfig;
use crate::base::{BrokerId, TopicId};
use crate::log::LogConfig;
use crate::node::Ctx;
use crate::wire::{AdminRequest, ConfigEntry, LogChange, MetadataImage, NewTopic, RequestBody, TopicState};
use std::sync::Arc;

/// The settings of a topic that are neither copied nor removed (`DefaultConfigPropertyFilter`).
const EXCLUDED: [&str; 5] = [
    "follower.replication.throttled.replicas",
    "leader.replication.throttled.replicas",
    "message.timestamp.type",
    "min.insync.replicas",
    "unclean.leader.election.enable",
];

/// MirrorMaker's source connector. In each round it reads the metadata of the source cluster, and then that of the
/// target.
#[derive(Debug, Clone)]
pub(super) struct SourceConnector {
    config: RegionsConfig,
    replication_factor: u8,
    /// Whether the connector has ever seen both topics. The run creates them, so the connector waits for them at first.
    has_seen_topics: bool,
    describing: RepeatedCall,
    source: Option<Arc<MetadataImage>>,
    refreshes: Period,
    config_syncs: Period,
    /// Whether the current round refreshes the topics and partitions.
    is_refreshing: bool,
    is_syncing_configs: bool,
}

impl SourceConnector {
    pub(super) fn new(config: RegionsConfig, replication_factor: u8, bootstrap: Arc<[BrokerId]>) -> Self {
        Self {
            config,
            replication_factor,
            has_seen_topics: false,
            describing: RepeatedCall::new(bootstrap),
            source: None,
            refreshes: Period::default(),
            config_syncs: Period::default(),
            is_refreshing: false,
            is_syncing_configs: false,
        }
    }

    pub(super) fn start(&mut self, ctx: &mut Ctx) {
        self.describing.end();
        self.refreshes.start_in(0, ctx);
        self.config_syncs.start_in(0, ctx);
    }

    /// Begins a round if a refresh of the topics or a sync of their configs is due. A round first asks a random
    /// bootstrap broker of the source cluster for its metadata.
    pub(super) fn poll(&mut self, ctx: &mut Ctx) {
        let refreshes = self
            .refreshes
            .is_due(seconds(self.config.refresh_topics_interval_s), ctx);
        let syncs = self
            .config_syncs
            .is_due(seconds(self.config.sync_configs_interval_s), ctx);
        self.is_refreshing |= refreshes;
        self.is_syncing_configs |= syncs;
        if refreshes || syncs {
            self.describing.begin(ctx);
        }
        if self.describing.is_due(ctx) {
            self.describing.send(None, SOURCE_TOPICS, RequestBody::Metadata, ctx);
        }
    }

    pub(super) fn on_source(&mut self, image: Arc<MetadataImage>, ctx: &mut Ctx) {
        if self.describing.is_waiting() {
            self.source = Some(image);
            self.describing.send(None, TARGET_TOPICS, RequestBody::Metadata, ctx);
        }
    }

    /// Ends a round with the metadata of the target cluster. A refresh creates the remote topic or its missing
    /// partitions, and a config sync copies the settings. At the end of a refresh, returns the number of partitions to
    /// replicate and the id of the remote topic; otherwise `None`.
    pub(super) fn on_target(&mut self, target: &MetadataImage, ctx: &mut Ctx) -> Option<(u16, TopicId)> {
        let source = self.source.take()?;
        // The round has ended, so this response is late.
        if !self.describing.is_waiting() {
            return None;
        }

        let name: Arc<str> = self.config.remote_topic().into();
        let original = source.topic(&self.config.topic);
        let remote = target.topic(&name);
        self.has_seen_topics |= original.is_some() && remote.is_some();
        // Schedule another round, which `end` below cancels. It remains after an early return, and then shows the
        // result of a change, for which the admin client does not wait.
        self.describing.retry(ctx);
        // The run itself creates both topics at its start, so the connector waits until it has seen them.
        if !self.has_seen_topics {
            return None;
        }

        let mut found = None;
        match (original, remote) {
            (Some((_, original)), None) if self.is_refreshing => {
                // The new topic gets the source's settings in the next round.
                self.is_syncing_configs = true;
                ctx.administer(AdminRequest::CreateTopic(Box::new(NewTopic {
                    name,
                    partitions: original.partitions,
                    replication_factor: self.replication_factor,
                    ..NewTopic::default()
                })));
                return None;
            }
            (Some((_, original)), Some((_, remote)))
                if self.is_refreshing && remote.partitions < original.partitions =>
            {
                ctx.administer(AdminRequest::CreatePartitions {
                    topic: name,
                    count: original.partitions,
                    replicas: Vec::new(),
                });
                return None;
            }
            (Some((_, original)), Some((id, remote))) => {
                if self.is_syncing_configs {
                    sync_configs((&source, original), (target, remote), ctx);
                }
                found = self.is_refreshing.then_some((original.partitions, id));
            }
            _ => {}
        }

        self.is_refreshing = false;
        self.is_syncing_configs = false;
        self.describing.end();
        found
    }
}

/// Gives the remote topic the source topic's settings. A setting that only the remote topic has is deleted
/// (`syncTopicConfigs`).
fn sync_configs(
    (source_image, source_topic): (&MetadataImage, &TopicState),
    (target_image, remote_topic): (&MetadataImage, &TopicState),
    ctx: &mut Ctx,
) {
    let [from, to] = [source_topic, remote_topic].map(|topic| format!("topics/{}", topic.name));
    let wanted = &source_image.configs;
    let present = &target_image.configs;
    // List each setting that differs, except those that MirrorMaker never copies. An entry without a value deletes it.
    let only_in_remote = present.of(&to).filter(|(name, _)| wanted.get(&from, name).is_none());
    let entries: Vec<ConfigEntry> = (wanted.of(&from).chain(only_in_remote))
        .filter(|(name, _)| !EXCLUDED.contains(name) && wanted.get(&from, name) != present.get(&to, name))
        .map(|(name, _)| ConfigEntry {
            resource: to.as_str().into(),
            name: name.into(),
            value: wanted.get(&from, name).map(Into::into),
        })
        .collect();

    // The settings that a topic has from the start of the run are not stored as config entries, so they are compared
    // separately.
    let [original, remote] =
        [source_topic, remote_topic].map(|topic| topic.log.as_deref().cloned().unwrap_or_default());
    // `message.timestamp.type` is excluded, so the remote topic keeps its own.
    let log = LogConfig {
        log_append_time: remote.log_append_time,
        ..original
    };
    if entries.is_empty() && log == remote {
        return;
    }
    ctx.administer(AdminRequest::AlterDynamicConfigs(entries));
    ctx.administer(AdminRequest::AlterLogConfig {
        topic: remote_topic.name.clone(),
        change: LogChange::All(log.into()),
    });
}
