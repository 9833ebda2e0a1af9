//! Quotas, features, the quorum, and what tools ask about transactions.

use super::{Probe, s, twice};
use crate::client::topic;
use crate::samples::with;
use kafka_protocol::messages::{self as m, alter_client_quotas_request as quota};
use kafka_protocol::protocol::StrBytes;

#[rustfmt::skip] // One case in each line.
pub(super) fn play(probe: &mut Probe) {
    probe.vary(4, with!(m::ApiVersionsRequest { client_software_name: "test", client_software_version: "1.0" }))
        .case("a name with a space", |r| r.client_software_name = s("a b"))
        .case("no version", |r| r.client_software_version = s(""));

    let entity = |kind, name: Option<&str>| quota::EntityData::default().with_entity_type(s(kind)).with_entity_name(name.map(s));
    let op = |key, value| vec![quota::OpData::default().with_key(s(key)).with_value(value)];
    probe.vary(1, with!(m::AlterClientQuotasRequest { validate_only: true, entries: [with!(quota::EntryData { entity: [entity("user", Some("ann"))], ops: op("producer_byte_rate", 1e6) })] }))
        .case("an entity twice", |r| _ = twice(&mut r.entries))
        .case("~a key twice", |r| _ = twice(&mut r.entries[0].ops))
        .case("~a type twice", |r| twice(&mut r.entries[0].entity).entity_name = Some(s("ben")))
        .case("no entity", |r| r.entries[0].entity.clear())
        .case("no keys", |r| r.entries[0].ops.clear())
        .case("~an unknown type", |r| r.entries[0].entity = vec![entity("group", Some("g"))])
        .case("an empty name", |r| r.entries[0].entity = vec![entity("user", Some(""))])
        .case("~a user and an address", |r| r.entries[0].entity.push(entity("ip", None)))
        .case("a rate of bytes for an address", |r| r.entries[0].entity = vec![entity("ip", Some("10.0.0.1"))])
        .case("an unknown key", |r| r.entries[0].ops = op("byte_rate", 1.0))
        .case("an unknown key is removed", |r| r.entries[0].ops = vec![op("byte_rate", 1.0).remove(0).with_remove(true)])
        .case("a rate of 0", |r| r.entries[0].ops[0].value = 0.0)
        .case("a negative rate", |r| r.entries[0].ops[0].value = -1.0)
        .case("half a byte", |r| r.entries[0].ops[0].value = 1.5)
        .case("a rate above a long", |r| r.entries[0].ops[0].value = 1e19)
        .case("half a connection", |r| (r.entries[0].entity, r.entries[0].ops) = (vec![entity("ip", None)], op("connection_creation_rate", 1.5)))
        .case("more than 100 percent", |r| r.entries[0].ops = op("request_percentage", 250.5));

    probe.vary(1, with!(m::DescribeClientQuotasRequest { components: [with!(m::describe_client_quotas_request::ComponentData { entity_type: "user", match_type: 2, _match: None })] }))
        .case("~a type twice", |r| _ = twice(&mut r.components))
        .case("~an unknown type", |r| r.components[0].entity_type = s("group"))
        .case("~an empty type", |r| r.components[0].entity_type = s(""))
        .case("~a user and an address", |r| twice(&mut r.components).entity_type = s("ip"))
        .case("~an exact match without a name", |r| r.components[0].match_type = 0)
        .case("~any name, and a name", |r| r.components[0] = r.components[0].clone().with_match(Some(s("ann"))))
        .case("~an unknown match", |r| r.components[0].match_type = 7);

    probe.vary(2, with!(m::UpdateFeaturesRequest { validate_only: true, feature_updates: [with!(m::update_features_request::FeatureUpdateKey { feature: "group.version", max_version_level: 1i16 })] }))
        .case("no updates", |r| r.feature_updates.clear())
        .case("no time", |r| r.timeout_ms = 0)
        .case("a feature twice", |r| _ = twice(&mut r.feature_updates))
        .case("~an unknown feature", |r| r.feature_updates[0].feature = s("nope"))
        .case("~an empty name", |r| r.feature_updates[0].feature = s(""))
        .case("~a future level", |r| r.feature_updates[0].max_version_level = 9)
        .case("~a negative level", |r| r.feature_updates[0].max_version_level = -1)
        .case("~a lower level as an upgrade", |r| r.feature_updates[0].max_version_level = 0)
        .case("~an unknown type", |r| r.feature_updates[0].upgrade_type = 7);

    probe.vary(2, with!(m::DescribeQuorumRequest { topics: [with!(m::describe_quorum_request::TopicData { topic_name: StrBytes::from("__cluster_metadata"), partitions: [Default::default()] })] }))
        .case("another topic", |r| r.topics[0].topic_name = s("t"))
        .case("another partition", |r| r.topics[0].partitions[0].partition_index = 1)
        .case("a partition twice", |r| _ = twice(&mut r.topics[0].partitions))
        .case("no topics", |r| r.topics.clear());

    probe.vary(1, m::ListConfigResourcesRequest::default())
        .case("an unknown type", |r| r.resource_types = vec![7]);

    probe.vary(2, with!(m::AlterReplicaLogDirsRequest { dirs: [with!(m::alter_replica_log_dirs_request::AlterReplicaLogDir { path: "/nope", topics: [with!(m::alter_replica_log_dirs_request::AlterReplicaLogDirTopic { name: topic(), partitions: [0] })] })] }))
        .case("an unknown folder", |_| ())
        .case("a partition twice", |r| _ = twice(&mut r.dirs[0].topics[0].partitions))
        .case("an unknown topic, too", |r| r.dirs[0].topics[0].name = s("nope"));

    probe.vary(0, with!(m::DescribeProducersRequest { topics: [with!(m::describe_producers_request::TopicRequest { name: topic(), partition_indexes: [0] })] }))
        .case("an unknown topic", |r| r.topics[0].name = s("nope"))
        .case("an invalid topic", |r| r.topics[0].name = s("a b"))
        .case("partitions twice, and unknown", |r| r.topics[0].partition_indexes = vec![0, 0, -1]);

    probe.vary(0, with!(m::DescribeTransactionsRequest { transactional_ids: [s("x")] }))
        .case("an id twice", |r| _ = twice(&mut r.transactional_ids))
        .case("an unknown and an empty id", |r| r.transactional_ids = vec![s("nope"), s("")]);

    probe.vary(2, m::ListTransactionsRequest::default()).showing(&["transactional_id"])
        .case("a state in small letters", |r| r.state_filters = vec![s("empty")])
        .case("a negative producer id", |r| r.producer_id_filters = vec![(-1).into()])
        .case("a pattern that fits a part", |r| r.transactional_id_pattern = Some(s("x.")))
        .case("a wrong pattern", |r| r.transactional_id_pattern = Some(s("(")));

    probe.vary(1, with!(m::WriteTxnMarkersRequest { markers: [with!(m::write_txn_markers_request::WritableTxnMarker { producer_id: 900, topics: [with!(m::write_txn_markers_request::WritableTxnMarkerTopic { name: topic(), partition_indexes: [0] })] })] }))
        .case("an unknown topic", |r| r.markers[0].topics[0].name = s("nope"))
        .case("an older epoch", |_| ());
}
