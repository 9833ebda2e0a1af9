//! `create-topics.sh`: the topics, and the other configs that Kafka keeps in its metadata.

use crate::DesignFile;
use crate::lines::CommentedFile;
use crate::values::SettingValues;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{BrokerId, GroupIndex, TopicIndex};
use partitura_engine::server::share::DEAD_LETTER_PREFIX;
use partitura_engine::setup::{Setting, Setup};
use partitura_format::joined;
use shell_words::quote;

const SERVER: &str = r#"--bootstrap-server "$BOOTSTRAP""#;

pub(crate) const NAME: &str = "create-topics.sh";

/// The topic configs for the log, such as retention, segments and compaction. The simulator has Kafka's default for
/// each.
pub(crate) const OF_LOG: &[&Setting] = &[
    Setting::CLEANUP_POLICY,
    Setting::RETENTION_MS,
    Setting::RETENTION_BYTES,
    Setting::FILE_DELETE_DELAY_MS,
    Setting::SEGMENT_BYTES,
    Setting::INTERNAL_SEGMENT_BYTES,
    Setting::SEGMENT_MS,
    Setting::FLUSH_MESSAGES,
    Setting::FLUSH_MS,
    Setting::SEGMENT_INDEX_BYTES,
    Setting::INDEX_INTERVAL_BYTES,
    Setting::MIN_CLEANABLE_DIRTY_RATIO,
    Setting::MIN_COMPACTION_LAG_MS,
    Setting::MAX_COMPACTION_LAG_MS,
    Setting::DELETE_RETENTION_MS,
    Setting::LOG_COMPRESSION_TYPE,
    Setting::MAX_MESSAGE_BYTES,
    Setting::MAX_DECOMPRESSED_MESSAGE_BYTES,
    Setting::MESSAGE_TIMESTAMP_TYPE,
    Setting::MESSAGE_TIMESTAMP_BEFORE_MAX_MS,
    Setting::MESSAGE_TIMESTAMP_AFTER_MAX_MS,
];
/// The topic configs for replication, which also have a cluster-wide default.
pub(crate) const OF_REPLICATION: &[&Setting] = &[Setting::MIN_INSYNC_REPLICAS, Setting::UNCLEAN_LEADER_ELECTION_ENABLE];
/// The configs of a share group.
pub(crate) const OF_SHARE_GROUPS: &[&Setting] = &[
    Setting::SHARE_AUTO_OFFSET_RESET,
    Setting::SHARE_ISOLATION_LEVEL,
    DEAD_LETTERS,
];
/// The default quotas of clients.
pub(crate) const QUOTAS: &[&Setting] = &[Setting::PRODUCER_BYTE_RATE, Setting::CONSUMER_BYTE_RATE];
const DEAD_LETTERS: &Setting = Setting::ERRORS_DEADLETTERQUEUE_TOPIC_NAME;

type Configs = Vec<(&'static str, String)>;

/// Writes the script that creates the topics of `setup`, and sets the configs of its share groups, its quotas, and its
/// `dynamic_configs`.
pub(crate) fn script(setup: &Setup, dynamic_configs: &[[&str; 3]]) -> DesignFile {
    let mut lines = CommentedFile::new("#!/bin/sh\n", "Creates the topics of this design.".to_owned());
    lines.comment("It can run twice. BOOTSTRAP names a broker, and KAFKA_BIN the folder of Kafka's tools.");
    lines.line("set -eu");
    lines.line(format_args!(
        "BOOTSTRAP=\"${{BOOTSTRAP:-localhost:{}}}\"",
        super::FIRST_PORT
    ));
    lines.line("PATH=\"${KAFKA_BIN:+$KAFKA_BIN:}$PATH\"");

    for (index, topic) in setup.indexed_topics().filter(|(_, topic)| !topic.is_deleted) {
        let configs = topic_configs(setup, index);
        let assignment = topic.assignment.replicas(
            topic.partitions,
            topic.replication_factor,
            &setup.broker_ids,
            setup.brokers,
        );
        let ids = |replicas: &Vec<BrokerId>| joined(replicas.iter().map(|broker| setup.broker_ids.of(*broker)), ":");
        // A manual assignment takes the place of the options for the partition count and the replication factor.
        let size = match assignment {
            Some(assignment) => format!("--replica-assignment {}", joined(assignment.iter().map(ids), ",")),
            None => size(setup, index),
        };
        lines.line("");
        create(&mut lines, &topic.name, &size, &configs);
        if !topic
            .assignment
            .0
            .iter()
            .map(Vec::len)
            .is_sorted_by(|one, next| one == next)
        {
            reassign(&mut lines, &topic.name, &topic.assignment.0);
        }
    }
    setup
        .group_indexes()
        .filter(|group| !setup.reads_only_deleted_topics(*group))
        .for_each(|group| side_topics(&mut lines, setup, group));
    share_groups(&mut lines, setup);

    let quotas = SettingValues::of_cluster(setup).all_changed(QUOTAS);
    if !quotas.is_empty() {
        lines.paragraph("The quota of each client id.");
        alter(&mut lines, "clients --entity-default", &quotas);
    }
    crate::dynamic_configs::write(&mut lines, setup, dynamic_configs);
    lines.into_file(NAME.to_owned())
}

/// Returns the configs that the topic at this index is created with, by the names of their settings.
pub fn topic_configs(setup: &Setup, topic: TopicIndex) -> Vec<(&'static str, String)> {
    let mut configs = replication(setup, topic);
    configs.extend(SettingValues::of_topic(setup, topic).all_changed(OF_LOG));
    configs
}

/// Returns the configs that a group's retry topic or DLQ is created with.
pub fn side_topic_configs(setup: &Setup, group: GroupIndex, role: ConsumerRole) -> Vec<(&'static str, String)> {
    let source_topic = setup.topics_of(group)[0];
    let limit = setup.groups[group]
        .application
        .copies
        .limit_for(role)
        .map(|bytes| bytes.to_string());
    let limit = limit.or_else(|| SettingValues::of_topic(setup, source_topic).changed(Setting::MAX_MESSAGE_BYTES));
    let mut configs = replication(setup, source_topic);
    configs.extend(limit.map(|bytes| (Setting::MAX_MESSAGE_BYTES.name, bytes)));
    configs
}

fn size(setup: &Setup, topic: TopicIndex) -> String {
    let topic = &setup.topics[topic];
    format!(
        "--partitions {} --replication-factor {}",
        topic.partitions, topic.replication_factor
    )
}

/// Returns the replication configs of a topic that differ from Kafka's default or from the compose file's, so that the
/// script works with either.
fn replication(setup: &Setup, topic: TopicIndex) -> Configs {
    let own = SettingValues::of_topic(setup, topic);
    let cluster = SettingValues::of_cluster(setup);
    let needed = OF_REPLICATION
        .iter()
        .filter(|setting| own.changed(setting).or(cluster.changed(setting)).is_some());
    needed.map(|setting| (setting.name, own.get(setting))).collect()
}

/// Writes the commands that create a group's retry topics and dead-letter topic. They are modelled on its first topic,
/// but without its retention or compaction settings.
fn side_topics(lines: &mut CommentedFile, setup: &Setup, group: GroupIndex) {
    let group_setup = &setup.groups[group];
    let source_topic = setup.topics_of(group)[0];
    if !group_setup.side_roles().is_empty() {
        lines.paragraph(&format!(
            "For the records that fail in the group {}.",
            group_setup.name()
        ));
    }
    for role in group_setup.side_roles() {
        let configs = side_topic_configs(setup, group, role);
        create(
            lines,
            &setup.topic_for(group, role),
            &size(setup, source_topic),
            &configs,
        );
    }
}

/// Writes the commands that configure the share groups and their dead-letter topic.
fn share_groups(lines: &mut CommentedFile, setup: &Setup) {
    let cluster = SettingValues::of_cluster(setup);
    let dead_letter_topic = cluster.get(DEAD_LETTERS);
    let mut configs = cluster.all_changed(OF_SHARE_GROUPS);
    // Share groups have a dead-letter topic only if its name has the required prefix.
    if setup.share_groups().next().is_some() && dead_letter_topic.starts_with(DEAD_LETTER_PREFIX) {
        lines.paragraph("For the records that share groups give up (KIP-1191).");
        let mut topic_configs = vec![("errors.deadletterqueue.group.enable", "true".to_owned())];
        if let Some((_, source_topic)) = setup.share_dead_letter_topic() {
            topic_configs.extend(replication(setup, source_topic));
            create(lines, &dead_letter_topic, &size(setup, source_topic), &topic_configs);
        } else {
            // The design already has this topic, so it only needs the config.
            alter(
                lines,
                &format!("topics --entity-name {}", quote(&dead_letter_topic)),
                &topic_configs,
            );
        }
        // Without this, a dead letter has neither a key nor a value.
        configs.push(("errors.deadletterqueue.copy.record.enable", "true".to_owned()));
    }

    if configs.is_empty() {
        return;
    }
    for (_, group) in setup.share_groups() {
        lines.line("");
        alter(lines, &format!("groups --entity-name {}", quote(&group.name)), &configs);
    }
}

/// Writes the commands that create a topic. `size` has the options for its partitions and replicas.
fn create(lines: &mut CommentedFile, name: &str, size: &str, configs: &[(&str, String)]) {
    let option = |(name, value): &(&str, String)| {
        // The simulator adds `log.` to distinguish this config from the producer's config of the same name.
        let name = name.strip_prefix("log.").unwrap_or(name);
        format!(" \\\n  --config {name}={}", quote(value))
    };
    // `kafka-topics.sh` refuses an empty list, so such configs are set afterwards, by `kafka-configs.sh`.
    let (empty, given): (Vec<_>, Vec<_>) = configs.iter().partition(|(_, value)| value.is_empty());
    let name = quote(name);
    let options = joined(given.into_iter().map(option), "");
    lines.line(format_args!(
        "kafka-topics.sh {SERVER} --create --if-not-exists \\\n  --topic {name} {size}{options}"
    ));
    for (config, _) in empty {
        lines.comment("kafka-topics.sh refuses an empty list.");
        alter(
            lines,
            &format!("topics --entity-name {name}"),
            &[(config, "[]".to_owned())],
        );
    }
}

/// Writes the commands that give each partition of a topic its `replicas`.
fn reassign(lines: &mut CommentedFile, topic: &str, replicas: &[Vec<u32>]) {
    // The name of a topic that exists needs no escapes in JSON.
    let entry = |(partition, ids)| format!(r#"{{"topic":"{topic}","partition":{partition},"replicas":{ids:?}}}"#);
    let plan = format!(
        r#"{{"version":1,"partitions":[{}]}}"#,
        joined(replicas.iter().enumerate().map(entry), ",")
    );
    lines.comment("Its partitions have different numbers of replicas, which only a reassignment can give them.");
    lines.line(format_args!(
        "echo {} | kafka-reassign-partitions.sh {SERVER} --execute \\\n  --reassignment-json-file /dev/stdin",
        quote(&plan)
    ));
}

/// Writes the command that sets `configs`. `entity` has the options that follow the first `--entity-type`.
pub(crate) fn alter(lines: &mut CommentedFile, entity: &str, configs: &[(&str, String)]) {
    let configs = joined(configs.iter().map(|(name, value)| format!("{name}={value}")), ",");
    let configs = quote(&configs);
    lines.line(format_args!(
        "kafka-configs.sh {SERVER} --alter \\\n  --entity-type {entity} --add-config {configs}"
    ));
}
