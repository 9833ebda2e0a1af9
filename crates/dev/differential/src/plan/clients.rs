//! The producers, their records, and the consuming applications of a plan.

use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{GroupIndex, Micros};
use partitura_engine::setup::{Setting, Setup};
use partitura_engine::sim::World;
use partitura_export::DesignFile;
use serde::{Deserialize, Serialize};

/// librdkafka's default partitioner, for which the driver has a class.
pub(super) const CRC32_PARTITIONER: &str = "consistent_random";

#[derive(Debug, Serialize, Deserialize)]
pub(super) struct Producer {
    pub(super) topic: String,
    /// The text of the exported `.properties` file.
    properties: Option<String>,
    hashes_with_crc32: bool,
}

/// A record of the workload.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Send {
    /// When the application has the record. `send()` may be blocked then.
    pub(crate) at_us: Micros,
    /// An index into the plan's producers.
    pub(super) producer: usize,
    pub(crate) key: Option<String>,
    /// What the record is about. `sequence` counts the records about that subject.
    pub(crate) subject: String,
    pub(crate) sequence: u32,
    /// `None` for a tombstone.
    pub(crate) value_bytes: Option<u32>,
    partition: Option<u16>,
    timestamp_us: Option<i64>,
}

/// A consuming application.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Group {
    /// The main group, followed by the group of each retry topic.
    stages: Vec<Stage>,
    dead_letters: Option<Stage>,
    consumer_properties: Option<String>,
    /// The settings of the producer of retries and dead letters, if there is one.
    producer_properties: Option<String>,
    processing_us: Micros,
    /// A value of the setting `commit`, or `auto`.
    commit: String,
    failure_policy: String,
    retry_delays_us: Vec<Micros>,
    retries_poison: bool,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Stage {
    group_id: String,
    topics: Vec<String>,
}

/// Returns the text of the exported file `{prefix}-{name}.properties`.
pub(super) fn properties(files: &[DesignFile], prefix: &str, name: &str) -> Option<String> {
    let file = files
        .iter()
        .find(|file| file.name == format!("{prefix}-{name}.properties"))?;
    Some(file.text.clone())
}

pub(super) fn producers(setup: &Setup, files: &[DesignFile]) -> Vec<Producer> {
    let mut producers = Vec::new();
    for topic in &setup.topics {
        producers.extend((1..=topic.producers).map(|ordinal| Producer {
            topic: topic.name.clone(),
            properties: properties(files, "producer", &topic.name),
            hashes_with_crc32: topic.producer.partitioner_of(ordinal).to_string() == CRC32_PARTITIONER,
        }));
    }
    producers
}

/// Returns the records that the simulated producers have generated, so that the real ones can send the same.
pub(super) fn sends(world: &World) -> Vec<Send> {
    let text = |id| world.dictionary().key_text(id).to_string();
    let mut sends = Vec::new();
    // The plan indexes producers from 0, and the world numbers them from 1.
    for (producer, number) in (1..=world.setup().producer_count()).enumerate() {
        sends.extend(world.captured_workload(number).iter().map(|generated| Send {
            at_us: generated.at_us,
            producer,
            key: generated.record.key.map(text),
            subject: text(generated.record.subject),
            sequence: generated.record.sequence,
            value_bytes: (!generated.record.is_tombstone()).then_some(generated.record.value_bytes),
            partition: generated.partition,
            timestamp_us: generated.timestamp,
        }));
    }
    sends
}

pub(super) fn groups(setup: &Setup, files: &[DesignFile]) -> Vec<Group> {
    setup.group_indexes().map(|index| group(setup, index, files)).collect()
}

/// Describes the consuming application at `index` for the driver. `files` are the exported client configs.
pub(super) fn group(setup: &Setup, index: GroupIndex, files: &[DesignFile]) -> Group {
    let group = &setup.groups[index];
    let application = &group.application;
    // A stage is a consumer group with its topics: the main one, and one for each retry topic and for the DLQ.
    let main = Stage {
        group_id: group.name().to_owned(),
        topics: setup
            .topics_of(index)
            .iter()
            .map(|topic| setup.topics[*topic].name.clone())
            .collect(),
    };
    let side_stage = |role| Stage {
        group_id: group.name_for(role),
        topics: vec![setup.topic_for(index, role)],
    };
    let retries = (1..=application.tiers()).map(ConsumerRole::Retry).map(side_stage);

    Group {
        stages: [main].into_iter().chain(retries).collect(),
        dead_letters: application
            .has_dead_letters()
            .then(|| side_stage(ConsumerRole::DeadLetter)),
        consumer_properties: properties(files, "consumer", group.name()),
        // The producer with which the application writes retries and dead letters.
        producer_properties: properties(files, "producer-in", group.name()),
        processing_us: application.processing_us,
        commit: if group.commit() == partitura_engine::setup::Commit::Auto {
            "auto".to_owned()
        } else {
            Setting::COMMIT.read_of(Some(index.0), setup)
        },
        failure_policy: Setting::FAILURE_POLICY.read_of(Some(index.0), setup),
        retry_delays_us: (1..).map_while(|attempt| application.delays.after(attempt)).collect(),
        retries_poison: application.retries_poison,
    }
}
