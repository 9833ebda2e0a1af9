//! The configs of topics, brokers and groups.

use super::{Probe, s, twice};
use crate::samples::with;
use kafka_protocol::messages::{self as m, alter_configs_request as whole, incremental_alter_configs_request as part};

const TOPIC: i8 = 2;
const BROKER: i8 = 4;
const GROUP: i8 = 32;

/// Operation 0 sets, 1 deletes, 2 appends and 3 subtracts.
fn change(kind: i8, resource: &str, operation: i8, name: &str, value: Option<&str>) -> Vec<part::AlterConfigsResource> {
    let config = part::AlterableConfig::default().with_config_operation(operation);
    let own = part::AlterConfigsResource::default().with_resource_type(kind);
    vec![
        own.with_resource_name(s(resource))
            .with_configs(vec![config.with_name(s(name)).with_value(value.map(s))]),
    ]
}

#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    let set = |kind, resource, name, value| change(kind, resource, 0, name, Some(value));
    probe.given(1, &with!(m::IncrementalAlterConfigsRequest { resources: set(TOPIC, "t", "retention.ms", "-1") }));
    probe.given(1, &with!(m::IncrementalAlterConfigsRequest { resources: set(BROKER, "1", "log.retension.ms", "1") }));

    probe.vary(1, with!(m::IncrementalAlterConfigsRequest { validate_only: true, resources: set(TOPIC, "t", "retention.ms", "1") }))
        .case("a resource twice", |r| _ = twice(&mut r.resources))
        .case("a config twice", |r| _ = twice(&mut r.resources[0].configs))
        .case("no configs", |r| r.resources[0].configs.clear())
        .case("no value", |r| r.resources[0].configs[0].value = None)
        .case("an unknown operation", |r| r.resources[0].configs[0].config_operation = 7)
        .case("an unknown type", |r| r.resources[0].resource_type = 7)
        .case("an unknown topic", |r| r.resources[0].resource_name = s("nope"))
        .case("a topic without a name", |r| r.resources[0].resource_name = s(""))
        .case("an unknown name", |r| r.resources = set(TOPIC, "t", "retension.ms", "1"))
        .case("an unknown name is deleted", |r| r.resources = change(TOPIC, "t", 1, "retension.ms", None))
        .case("an empty number", |r| r.resources = set(TOPIC, "t", "retention.ms", ""))
        .case("a number with spaces", |r| r.resources = set(TOPIC, "t", "retention.ms", " 5 "))
        .case("a number that is too large", |r| r.resources = set(TOPIC, "t", "segment.bytes", "2147483648"))
        .case("a number that is too small", |r| r.resources = set(TOPIC, "t", "retention.ms", "-2"))
        .case("a share with an exponent", |r| r.resources = set(TOPIC, "t", "min.cleanable.dirty.ratio", "1e-2"))
        .case("a codec in capitals", |r| r.resources = set(TOPIC, "t", "compression.type", "GZIP"))
        .case("level 0 of gzip", |r| r.resources = set(TOPIC, "t", "compression.gzip.level", "0"))
        .case("a policy twice", |r| r.resources = set(TOPIC, "t", "cleanup.policy", "delete,delete"))
        .case("a list with an empty item", |r| r.resources = set(TOPIC, "t", "cleanup.policy", "delete,"))
        .case("a wrong list of replicas", |r| r.resources = set(TOPIC, "t", "leader.replication.throttled.replicas", "1"))
        .case("remote storage without a store", |r| r.resources = set(TOPIC, "t", "remote.storage.enable", "true"))
        .case("an item for a number", |r| r.resources[0].configs[0].config_operation = 2)
        .case("an unknown item", |r| r.resources = change(TOPIC, "t", 2, "cleanup.policy", Some("shred")))
        .case("a broker's unknown name", |r| r.resources = set(BROKER, "1", "log.retension.ms", "2"))
        .case("a broker's static config", |r| r.resources = set(BROKER, "1", "auto.create.topics.enable", "false"))
        .case("a broker's static config is deleted", |r| r.resources = change(BROKER, "1", 1, "num.partitions", None))
        .case("a broker's retention in hours", |r| r.resources = set(BROKER, "", "log.retention.hours", "1"))
        .case("a broker's wrong number", |r| r.resources = set(BROKER, "1", "log.retention.ms", "x"))
        .case("a broker's negative rate", |r| r.resources = set(BROKER, "1", "leader.replication.throttled.rate", "-1"))
        .case("ten times the threads", |r| r.resources = set(BROKER, "1", "num.io.threads", "80"))
        .case("a key store for all brokers", |r| r.resources = set(BROKER, "", "ssl.keystore.type", "PEM"))
        .case("another broker", |r| r.resources = set(BROKER, "7", "log.retention.ms", "1"))
        .case("a broker by name", |r| r.resources = set(BROKER, "one", "log.retention.ms", "1"))
        .case("a group without a name", |r| r.resources = set(GROUP, "", "consumer.session.timeout.ms", "50000"))
        .case("a group's unknown name", |r| r.resources = set(GROUP, "g", "session.timeout.ms", "50000"))
        .case("a group's short session", |r| r.resources = set(GROUP, "g", "consumer.session.timeout.ms", "1"))
        .case("a group's wrong duration", |r| r.resources = set(GROUP, "g", "share.auto.offset.reset", "by_duration:soon"));

    probe.vary(2, with!(m::AlterConfigsRequest { validate_only: true, resources: [with!(whole::AlterConfigsResource { resource_type: TOPIC, resource_name: "t", configs: [whole::AlterableConfig::default().with_name(s("retention.ms")).with_value(Some(s("1")))] })] }))
        .case("a config twice", |r| _ = twice(&mut r.resources[0].configs))
        .case("no value", |r| r.resources[0].configs[0].value = None)
        .case("an unknown type", |r| r.resources[0].resource_type = 0)
        .case("an unknown topic", |r| r.resources[0].resource_name = s("nope"))
        .case("a topic's config for a broker", |r| (r.resources[0].resource_type, r.resources[0].resource_name) = (BROKER, s("1")))
        .case("all brokers, without their minimum", |r| (r.resources[0].resource_type, r.resources[0].resource_name) = (BROKER, s("")));

    let of = |kind: i8, name, key| vec![with!(m::describe_configs_request::DescribeConfigsResource { resource_type: kind, configuration_keys: vec![s(key)] }).with_resource_name(s(name))];
    probe.vary(4, with!(m::DescribeConfigsRequest { resources: of(TOPIC, "t", "retention.ms") }))
        .showing(&["value", "read_only", "is_sensitive", "config_source", "config_type", "source"])
        .case("a resource twice", |r| _ = twice(&mut r.resources))
        .case("an unknown key", |r| r.resources = of(TOPIC, "t", "nope"))
        .case("an unknown topic", |r| r.resources[0].resource_name = s("nope"))
        .case("an invalid topic", |r| r.resources[0].resource_name = s("a b"))
        .case("an unknown type, and a topic", |r| twice(&mut r.resources).resource_type = 7)
        .case("another broker", |r| r.resources = of(BROKER, "7", "num.partitions"))
        .case("a broker by name", |r| r.resources = of(BROKER, "one", "num.partitions"))
        .case("a group without a name", |r| r.resources = of(GROUP, "", "consumer.session.timeout.ms"))
        .case("a broker's unknown name", |r| (r.include_synonyms, r.resources) = (true, of(BROKER, "1", "log.retension.ms")))
        .case("a broker's static config", |r| (r.include_synonyms, r.resources) = (true, of(BROKER, "1", "offsets.topic.num.partitions")))
        .case("a broker's retention", |r| (r.include_synonyms, r.resources) = (true, of(BROKER, "1", "log.retention.ms")))
        .case("a broker's password", |r| r.resources = of(BROKER, "1", "ssl.key.password"))
        .case("all brokers", |r| r.resources = of(BROKER, "", "min.insync.replicas"));
}
