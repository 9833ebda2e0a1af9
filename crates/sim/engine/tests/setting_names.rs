//! A setting that Kafka does not have must never look like one of Kafka's.

use partitura_engine::setup::Setting;

/// The configs of Kafka 4.4.0's brokers, topics, groups, producers and consumers, one on each line.
const KAFKA_CONFIGS: &str = include_str!("measured/config-names.txt");

/// Real names that are no config of those, with the software that has them.
const OTHER_REAL_NAMES: [(&str, &str); 9] = [
    ("kafka-topics", "topic partitions replication.factor replica.assignment"),
    ("kafka-features", "eligible.leader.replicas.version transaction.version"),
    ("kafka-configs", "producer_byte_rate consumer_byte_rate"),
    ("StandardAuthorizer", "super.users allow.everyone.if.no.acl.found"),
    (
        "Kafka Streams",
        "processing.guarantee commit.interval.ms statestore.cache.max.bytes max.task.idle.ms \
         errors.dead.letter.queue.topic.name",
    ),
    (
        "Kafka Connect and MirrorMaker",
        "offset.flush.interval.ms scheduled.rebalance.max.delay.ms east.consumer.isolation.level \
         west.consumer.isolation.level sync.group.offsets.enabled sync.group.offsets.interval.seconds \
         emit.checkpoints.interval.seconds offset.lag.max refresh.groups.interval.seconds \
         refresh.topics.interval.seconds sync.topic.configs.interval.seconds",
    ),
    ("Confluent Schema Registry", "schema.compatibility.level"),
    ("librdkafka", "enable.auto.offset.store sasl.username"),
    ("Linux", "vm.dirty_expire_centisecs vm.dirty_writeback_centisecs"),
];

#[test]
fn each_setting_has_a_real_name_or_is_marked_as_the_simulators() {
    let others = OTHER_REAL_NAMES.iter().flat_map(|(_, names)| names.split(' '));
    let real: Vec<&str> = KAFKA_CONFIGS.lines().chain(others).collect();
    for setting in Setting::all() {
        assert_ne!(real.contains(&setting.name), setting.is_simulator_only(), "{setting}");
    }
}

#[test]
fn the_label_of_a_simulator_setting_does_not_look_like_a_config() {
    for setting in Setting::all().filter(|setting| setting.is_simulator_only()) {
        let label = setting.label();
        assert!(label.contains(' ') || !label.contains(['.', '_']), "{setting}");
    }
    assert_eq!(Setting::SINK_DEDUP.label_with("on"), "idempotent consumer: on");
    assert_eq!(Setting::ACKS.label_with("all"), "acks=all");
}
