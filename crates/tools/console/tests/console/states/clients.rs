//! The Java programs that ran beside the recorded commands.

use crate::cluster::{Cluster, SECOND};
use partitura_engine::apps::ConsumerCall;
use partitura_engine::apps::application::Destination;
use partitura_engine::client::consumer::ConsumerConfig;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::client::share_consumer::ShareConsumerConfig;
use partitura_engine::local_call::{LocalCall, Partitioning, ProducerCall, RelayedRecord};
use partitura_engine::log::Record;
use partitura_engine::server::share::{AcknowledgementMode, ShareCall};
use partitura_engine::setup::Setup;
use partitura_engine::wire::{AcknowledgeType, AcquireMode};

/// Starts a member of a group that neither reads nor commits. `topics` has spaces between them.
pub(super) fn member(
    cluster: &mut Cluster,
    group: &str,
    client: &str,
    topics: &str,
    change: fn(&mut ConsumerConfig),
) -> u8 {
    let topics: Vec<_> = topics.split(' ').map(Into::into).collect();
    let mut config = ConsumerConfig::default();
    (config.group, config.client_id) = (group.into(), client.into());
    config.auto_commit = false;
    config.max_poll_interval_us = 3_600 * SECOND;
    change(&mut config);
    let producer = ProducerConfig::new("orders");
    let number = cluster
        .world
        .open_client(config, producer, Vec::new())
        .expect("room for a client");
    cluster.world.call_consumer(number, ConsumerCall::Subscribe(topics));
    cluster.world.call_consumer(number, ConsumerCall::Position);
    number
}

/// Writes one record to each partition of `payments`, and ends the transaction like this.
pub(super) fn transaction(cluster: &mut Cluster, id: &str, end: Option<ProducerCall>) {
    let mut producer = ProducerConfig::new("payments");
    (producer.transactional_id, producer.transaction_timeout_us) = (id.into(), 600 * SECOND);
    let client = cluster
        .world
        .open_client(ConsumerConfig::default(), producer, Vec::new())
        .expect("room for a client");
    let mut calls = vec![
        LocalCall::Call(ProducerCall::Init),
        LocalCall::Call(ProducerCall::Begin),
    ];
    for partition in 0..3 {
        let dictionary = cluster.world.dictionary_mut();
        let record = Record {
            key: None,
            subject: dictionary.key(id).expect("room for a key"),
            sequence: u32::from(partition) + 1,
            value: dictionary.value(&format!("v{partition}")),
            value_bytes: 2,
            timestamp_delta_us: 0,
        };
        calls.push(LocalCall::Send(Box::new(RelayedRecord {
            ticket: record.sequence,
            to: Destination::Main,
            partition: Partitioning::Index(partition),
            record,
            headers: None,
            timestamp: None,
            source: None,
        })));
    }
    for call in calls.into_iter().chain(end.map(LocalCall::Call)) {
        cluster.world.call_producer(client, call);
        cluster.wait(SECOND);
    }
}

/// Lets the share consumers of a setup wait for their calls.
pub(crate) fn lead_share_consumers(setup: &mut Setup) {
    let mut own = Vec::new();
    for (_, group) in setup.share_groups() {
        let config = ShareConsumerConfig {
            consumer: ConsumerConfig {
                group: group.name.as_str().into(),
                ..ConsumerConfig::default()
            },
            acknowledgement_mode: AcknowledgementMode::Explicit,
            acquire_mode: AcquireMode::BatchOptimized,
            is_driven_manually: true,
        };
        own.extend(std::iter::repeat_n(config, group.consumers.into()));
    }
    setup.own_share_consumers = (1..).zip(own).collect();
}

/// `kafka-console-share-consumer`: reads for a while, and acknowledges each record by its partition.
pub(super) fn share_consumer(cluster: &mut Cluster, number: u8, kind: fn(u16) -> AcknowledgeType) {
    // Only the single record of `plain` is to reach the limit of deliveries.
    let mut deliveries = if kind(0) == kind(1) { 5 } else { 10 };
    while deliveries > 0 && cluster.world.now() < 3_600 * SECOND {
        cluster.world.lead_share_consumer(number, ShareCall::Poll);
        cluster.wait(SECOND);
        cluster.world.lead_share_consumer(number, ShareCall::Return);
        let hand = cluster
            .world
            .manual_share_consumer(number)
            .expect("the consumer is led");
        for record in std::mem::take(&mut hand.returned) {
            let partition = record.partition;
            let offset = record.offset;
            cluster.world.lead_share_consumer(
                number,
                ShareCall::Acknowledge {
                    partition,
                    offset,
                    kind: kind(partition),
                },
            );
            deliveries -= 1;
        }
    }
    cluster.world.lead_share_consumer(number, ShareCall::Commit);
    cluster.must(&format!("sleep 1; act stop:s{number}; sleep 2"));
}
