//! Generates the config file for a Java producer.

use crate::lines::CommentedFile;
use crate::values::SettingValues;
use crate::{DesignFile, bootstrap_servers, topics};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::setup::{Setting, Setup};

/// The settings that producers and consumers share (`CommonClientConfigs`). A consumer group takes their values from
/// its first topic.
pub(crate) const OF_ALL_CLIENTS: &[&Setting] = &[
    Setting::REQUEST_TIMEOUT_MS,
    Setting::RETRY_BACKOFF_MS,
    Setting::RETRY_BACKOFF_MAX_MS,
    Setting::RECONNECT_BACKOFF_MS,
    Setting::RECONNECT_BACKOFF_MAX_MS,
    Setting::METADATA_MAX_AGE_MS,
];
/// The producer settings for batching, compression and buffering. The simulator has Kafka's default for each.
pub(crate) const OF_SENDING: &[&Setting] = &[
    Setting::BATCH_SIZE,
    Setting::COMPRESSION_TYPE,
    Setting::BUFFER_MEMORY,
    Setting::MAX_BLOCK_MS,
    Setting::MAX_REQUEST_SIZE,
];
const OF_RETRIES_AND_PARTITIONS: &[&Setting] = &[
    Setting::RETRIES,
    Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
    Setting::PARTITIONER_IGNORE_KEYS,
    Setting::PARTITIONER_ADAPTIVE_PARTITIONING_ENABLE,
    Setting::PARTITIONER_AVAILABILITY_TIMEOUT_MS,
];
/// The topic settings that go into `create-topics.sh` or the share group files, not into the producer's file.
const OF_OTHER_FILES: &[&Setting] = &[
    Setting::PARTITIONS,
    Setting::REPLICATION_FACTOR,
    Setting::REPLICA_ASSIGNMENT,
    Setting::SHARE_GROUPS,
    Setting::SHARE_ACKNOWLEDGEMENT_MODE,
    Setting::SHARE_ACQUIRE_MODE,
];

/// Generates the config of the standalone producers of `topic`.
pub(crate) fn of_topic(setup: &Setup, topic: TopicIndex) -> DesignFile {
    let topic_setup = &setup.topics[topic];
    let values = SettingValues::of_topic(setup, topic);
    let mut lines = CommentedFile::new("", format!("The settings of the producers of {}.", topic_setup.name));
    settings(&mut lines, setup, &topic_setup.producer, &values);
    if let Some(id) = values.changed(Setting::TRANSACTIONAL_ID) {
        // If each producer adds its number to the id, the file is that of the first.
        let is_numbered = values.get(Setting::TRANSACTION_ID_SUFFIX) == "number";
        transactions(
            &mut lines,
            &format!("{id}{}", if is_numbered { "-1" } else { "" }),
            &values,
        );
        lines.comment(&match values.get(Setting::TRANSACTION_INTERVAL_MS).as_str() {
            "0" => "The application must begin and end each transaction.".to_owned(),
            millis => format!("The application must commit each transaction {millis} ms after its first record."),
        });
    }

    lines.paragraph(&format!("The application must {}", key_rule(&topic_setup.workload.key)));
    if let Some(limits) = values.changed(Setting::SEND_LIMIT) {
        lines.comment(&format!(
            "It must send at most this many records a second about these keys: {limits}"
        ));
    }

    // The file ends with a list of the changed settings that it does not set. Leave out those covered elsewhere.
    for names in [topics::OF_LOG, topics::OF_REPLICATION, OF_OTHER_FILES, &[Setting::KEY]] {
        values.skip(names);
    }
    values.list_the_rest(&mut lines);
    lines.into_file(format!("producer-{}", topic_setup.name))
}

/// Generates the config of the producer that each consumer of `group` uses, based on the producer of the group's first
/// topic, with `acks=all`. With `is_transactional`, its records and the group's offsets share one transaction.
pub(crate) fn of_group(setup: &Setup, group: GroupIndex, is_transactional: bool) -> DesignFile {
    let group_setup = &setup.groups[group];
    let topic = setup.topics_of(group)[0];

    // Settings are applied to a `Setup` and read from one, so this producer gets a setup of its own.
    let mut scratch = Setup::new(0, "topic");
    scratch.topics[0].producer = setup.topics[topic].producer.clone();
    scratch.topics[0].producer.client_id = group_setup.consumer.client_id.clone();
    let mut changes = vec![(Setting::ACKS, "all")];
    if !group_setup.application.has_output() {
        // The application calls `flush()` after each retry record or dead letter.
        changes.push((Setting::LINGER_MS, "0"));
        // Then the overrides that the setting `retry.producer` lists, as pairs of name and value.
        let overrides = group_setup.application.copies.producer.0.iter();
        changes.extend(overrides.filter_map(|(name, value)| Some((Setting::find(name)?, value.as_str()))));
    }
    for (setting, value) in changes {
        let applied = setting.apply(value, &mut scratch);
        debug_assert_eq!(applied, Ok(()), "the form of retry.producer has checked the value");
    }
    if is_transactional {
        let producer = &mut scratch.topics[0].producer;
        // Transactions need idempotence, which needs retries and limits the requests in flight.
        producer.enable_idempotence = true;
        producer.retries = producer.retries.max(1);
        producer.max_in_flight = producer.max_in_flight.min(ProducerConfig::MAX_IN_FLIGHT);
    }

    let values = SettingValues::of_topic(&scratch, TopicIndex::FIRST);
    let mut lines = CommentedFile::new(
        "",
        format!(
            "The settings of the producer in each consumer of {}.",
            group_setup.name()
        ),
    );
    settings(&mut lines, setup, &scratch.topics[0].producer, &values);
    if is_transactional {
        // Each consumer needs its own transactional id. The file has that of the first.
        transactions(&mut lines, &format!("{}-1", group_setup.name()), &values);
    }
    lines.into_file(format!("producer-in-{}", group_setup.name()))
}

/// Writes the configs of any producer. `values` are those of the topic that has `config`.
fn settings(lines: &mut CommentedFile, setup: &Setup, config: &ProducerConfig, values: &SettingValues) {
    if let Some(library) = values
        .changed(Setting::PRODUCER_CLIENT)
        .filter(|library| library != "java")
    {
        lines.comment(&format!(
            "These are the names of the Java client, with the values of {library}."
        ));
    }
    lines.set("bootstrap.servers", bootstrap_servers(setup));
    for part in ["key", "value"] {
        lines.set(
            format!("{part}.serializer"),
            "org.apache.kafka.common.serialization.StringSerializer",
        );
    }
    lines.set(Setting::ACKS, values.get(Setting::ACKS));
    // Write the effective value, because Kafka refuses an explicit `true` that `acks` or `retries` rule out.
    lines.set(Setting::ENABLE_IDEMPOTENCE, config.is_idempotent());
    // These two are written from `config`, so they must not be listed as missing from the file.
    values.skip(&[Setting::ENABLE_IDEMPOTENCE, Setting::DELIVERY_TIMEOUT_MS]);
    for names in [
        &[Setting::CLIENT_ID, Setting::LINGER_MS],
        OF_SENDING,
        OF_RETRIES_AND_PARTITIONS,
        OF_ALL_CLIENTS,
    ] {
        values
            .all_changed(names)
            .iter()
            .for_each(|(name, value)| lines.set(name, value));
    }

    // The timeout must cover `linger.ms` and `request.timeout.ms`, each of which is rounded up by itself.
    if config.delivery_timeout() != ProducerConfig::default().delivery_timeout() {
        let min_timeout_ms: u64 = [config.linger_us, config.request_timeout_us]
            .iter()
            .map(|us| us.div_ceil(1_000))
            .sum();
        lines.set(
            Setting::DELIVERY_TIMEOUT_MS,
            config.delivery_timeout().div_ceil(1_000).max(min_timeout_ms),
        );
    }

    match values.changed(Setting::PARTITIONER_CLASS).as_deref() {
        None => {}
        Some("round-robin") => lines.set(
            Setting::PARTITIONER_CLASS,
            "org.apache.kafka.clients.producer.RoundRobinPartitioner",
        ),
        Some(other) => lines.paragraph(&format!(
            "The design has the partitioner {other}, which the Java client lacks. Write a Partitioner that does the \
             same, and name it in partitioner.class."
        )),
    }
}

fn transactions(lines: &mut CommentedFile, id: &str, values: &SettingValues) {
    lines.paragraph(
        "A producer fences the one before it with the same id. So each needs its own, also after a restart.",
    );
    lines.set(Setting::TRANSACTIONAL_ID, id);
    let changed = values.all_changed(&[Setting::TRANSACTION_TIMEOUT_MS]);
    changed.iter().for_each(|(name, value)| lines.set(name, value));
}

/// Describes how to choose record keys, as the end of a sentence that begins with *The application must*.
fn key_rule(rule: &KeyRule) -> String {
    match rule {
        KeyRule::None => "send its records without a key.".to_owned(),
        KeyRule::Subject => "use what a record is about as its key.".to_owned(),
        KeyRule::Salt { shards, only } => format!(
            "salt {}: it adds # and a random number from 0 to {}. Readers must merge the parts.",
            if only.is_empty() {
                "each key".to_owned()
            } else {
                format!("the keys {}", only.join(", "))
            },
            shards.saturating_sub(1)
        ),
        KeyRule::TimeSalt { bucket_ms } => format!("salt each key: it adds # and the time divided by {bucket_ms} ms."),
        KeyRule::Compound { part, .. } => format!("make each key of what the record is about, a |, and its {part}."),
        KeyRule::PerSubject(rules) => {
            let own = |(subject, rule): &(String, KeyRule)| format!(" For {subject}, it must {}", key_rule(rule));
            key_rule(&KeyRule::Subject) + &String::from_iter(rules.iter().map(own))
        }
    }
}
