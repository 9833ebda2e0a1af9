//! The requests that describe transactions, quotas, features, the quorum and config resources.

use crate::client::{Cluster, topic};
use crate::samples::{Known, sample, with};
use kafka_protocol::messages::{self as m, ApiKey};
use kafka_protocol::protocol::StrBytes;

fn producer_of_topic(cluster: &mut Cluster) -> m::describe_producers_response::ProducerState {
    let wanted = with!(m::describe_producers_request::TopicRequest {
        name: topic(),
        partition_indexes: [0]
    });
    let mut response = cluster
        .call(1, &with!(m::DescribeProducersRequest { topics: [wanted] }), 0)
        .unwrap();
    response
        .topics
        .remove(0)
        .partitions
        .remove(0)
        .active_producers
        .remove(0)
}

#[test]
fn an_open_transaction_is_found_and_aborted() {
    let mut cluster = Cluster::new(&[]);
    let x = StrBytes::from("x");
    let coordinator = cluster.coordinator(1, &x);
    let init = with!(m::InitProducerIdRequest {
        transactional_id: m::TransactionalId(x.clone()),
        transaction_timeout_ms: 50_000
    });
    let given = (0..3)
        .map(|_| cluster.call(coordinator, &init, 5).unwrap())
        .last()
        .unwrap();
    let known = Known {
        producer: (given.producer_id.0, given.producer_epoch),
        ..Known::default()
    };
    cluster.exchange(1, sample(ApiKey::Produce, 12, &known));

    let describe = with!(m::DescribeTransactionsRequest {
        transactional_ids: [x.into(), StrBytes::from("y").into()]
    });
    let [own, unknown] = &cluster.call(coordinator, &describe, 0).unwrap().transaction_states[..] else {
        panic!()
    };
    assert_eq!(
        (&*own.transaction_state, own.transaction_timeout_ms, own.producer_id),
        ("Ongoing", 50_000, given.producer_id)
    );
    assert_eq!((&own.topics[0].topic, unknown.error_code), (&topic(), 105));
    assert_eq!(
        cluster
            .call(coordinator % 3 + 1, &describe, 0)
            .unwrap()
            .transaction_states[0]
            .error_code,
        16
    );
    for (state, pattern, found) in [("Ongoing", "x|z", 1), ("Ongoing", "z", 0), ("Empty", "", 0)] {
        let list = with!(m::ListTransactionsRequest {
            state_filters: [state.into(), "Open".into()],
            transactional_id_pattern: StrBytes::from(pattern)
        });
        let listed = cluster.call(coordinator, &list, 2).unwrap();
        assert_eq!(
            (listed.transaction_states.len(), listed.unknown_state_filters),
            (found, vec!["Open".into()])
        );
    }
    let producer = producer_of_topic(&mut cluster);
    assert_eq!(
        (
            producer.producer_id,
            producer.last_sequence,
            producer.current_txn_start_offset
        ),
        (given.producer_id, 0, 0)
    );
    cluster.exchange(1, sample(ApiKey::WriteTxnMarkers, 1, &known));
    assert_eq!(producer_of_topic(&mut cluster).current_txn_start_offset, -1);
    cluster.finish();
}

fn set_quota(
    cluster: &mut Cluster,
    entity: &[(&'static str, Option<&'static str>)],
    key: &'static str,
    value: f64,
) -> i16 {
    use m::alter_client_quotas_request::{EntityData, EntryData, OpData};
    let part = |(kind, name): &(&'static str, Option<&'static str>)| {
        with!(EntityData {
            entity_type: *kind,
            entity_name: name.map(StrBytes::from)
        })
    };
    let entry = with!(EntryData {
        entity: Vec::from_iter(entity.iter().map(part)),
        ops: [with!(OpData { key: key, value: value })]
    });
    let response = cluster.call(1, &with!(m::AlterClientQuotasRequest { entries: [entry] }), 1);
    response.unwrap().entries[0].error_code
}

#[test]
fn quotas_are_stored_and_found_by_their_entities() {
    let cluster = &mut Cluster::new(&[]);
    let rate = "producer_byte_rate";
    assert_eq!(
        set_quota(cluster, &[("client-id", None), ("user", Some("a/b"))], rate, 2e7),
        0
    );
    assert_eq!(
        set_quota(cluster, &[("user", Some("a/b"))], "request_percentage", 0.5),
        0
    );
    for (entity, key, value) in [
        (&[("user", Some(""))][..], rate, 1.0),
        (&[("user", None), ("ip", None)], rate, 1.0),
        (&[("user", None)], rate, 0.5),
        (&[("user", None)], "SCRAM-SHA-256", 1.0),
        (&[("group", None)], rate, 1.0),
        (&[], rate, 1.0),
    ] {
        assert_eq!(set_quota(cluster, entity, key, value), 42, "{entity:?} {key}");
    }
    for (strict, expected) in [(true, &[0.5][..]), (false, &[0.5, 2e7])] {
        let user = with!(m::describe_client_quotas_request::ComponentData {
            entity_type: "user",
            _match: StrBytes::from("a/b")
        });
        let found = cluster.call(
            1,
            &with!(m::DescribeClientQuotasRequest {
                components: [user],
                strict: strict
            }),
            1,
        );
        let entries = found.unwrap().entries.unwrap();
        assert_eq!(Vec::from_iter(entries.iter().map(|own| own.values[0].value)), expected);
    }
}

#[test]
fn a_feature_moves_only_as_the_type_of_its_update_allows() {
    let mut cluster = Cluster::new(&[]);
    let mut update = |feature: &'static str, upgrade_type: i8| {
        let key = with!(m::update_features_request::FeatureUpdateKey {
            feature: feature,
            max_version_level: 1i16,
            upgrade_type: upgrade_type
        });
        let error = cluster
            .call(1, &with!(m::UpdateFeaturesRequest { feature_updates: [key] }), 2)
            .unwrap()
            .error_code;
        cluster.wait_ms(100);
        let versions = with!(m::ApiVersionsRequest {
            client_software_name: "test",
            client_software_version: "1"
        });
        let features = cluster.call(2, &versions, 4).unwrap().finalized_features;
        (
            error,
            features
                .iter()
                .find(|own| *own.name == *feature)
                .map(|own| own.max_version_level),
        )
    };
    assert_eq!(update("transaction.version", 1), (95, Some(2)));
    assert_eq!(update("transaction.version", 2), (0, Some(1)));
    assert_eq!(update("metadata.version", 2), (95, Some(33)));
    assert_eq!(update("colour.version", 1), (95, None));
    cluster.finish();
}

#[test]
fn the_quorum_and_the_resources_are_listed() {
    let cluster = &mut Cluster::new(&[("controllers", "3")]);
    let log = with!(m::describe_quorum_request::TopicData {
        topic_name: StrBytes::from("__cluster_metadata"),
        partitions: [Default::default()]
    });
    let quorum = cluster
        .call(1, &with!(m::DescribeQuorumRequest { topics: [log] }), 2)
        .unwrap();
    let own = &quorum.topics[0].partitions[0];
    assert_eq!((own.current_voters.len(), own.observers.len()), (3, 3));
    assert_eq!(own.current_voters[0].replica_id, own.leader_id);
    let resources = cluster
        .call(1, &m::ListConfigResourcesRequest::default(), 1)
        .unwrap()
        .config_resources;
    assert_eq!(
        Vec::from_iter(resources.iter().map(|own| &*own.resource_name)),
        ["1", "2", "3", "t"]
    );
}
