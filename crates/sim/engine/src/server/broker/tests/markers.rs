//! The markers that a transaction coordinator sends.

use super::lab::Lab;
use super::{PARTITION, SECOND, state};
use crate::base::{Offset, PartitionId};
use crate::log::{CoordinatorRecord, LogEntry, TransactionMetadata, TransactionState};
use crate::server::broker::BrokerConfig;
use crate::server::broker::purgatory::Completion;
use crate::server::coordinator::{CoordinatorEvent, TRANSACTIONS_TOPIC};
use crate::wire::TopicState;
use std::sync::Arc;

/// The partition that needs a marker.
const WRITTEN: PartitionId = PARTITION.topic.partition_at(1);

/// Broker 1 coordinates a committing transaction. Its marker waits, because [`WRITTEN`] has no leader.
fn lab_with_a_marker_due() -> Lab {
    let topic = TopicState {
        log: None,
        name: TRANSACTIONS_TOPIC.into(),
        partitions: 1,
        unclean: None,
        min_insync_replicas: None,
    };
    let metadata = TransactionMetadata {
        producer_id: 7,
        epoch: 0,
        previous: None,
        next_producer_id: None,
        timeout_us: 60 * SECOND,
        state: TransactionState::PrepareCommit,
        partitions: vec![WRITTEN],
        started_us: 0,
        updated_us: 0,
        bumps_epoch: false,
    };
    let record = CoordinatorRecord::Transaction {
        id: "shop".into(),
        metadata: Some(metadata),
    };

    let mut lab = Lab::new(BrokerConfig::default());
    lab.with(1, |broker, ctx| {
        Arc::make_mut(&mut broker.image).topics.insert(PARTITION.topic, topic);
        let elected = CoordinatorEvent::Elected {
            partition: PARTITION,
            log: &mut [LogEntry::of_coordinator(vec![record])].into_iter(),
            uncommitted_end: None,
        };
        broker.coordinate(elected, ctx);
    });
    lab.run(SECOND);
    assert_eq!(lab.brokers[&1].coordinator.transactions.decided().count(), 1);
    lab
}

#[test]
fn a_deposed_coordinator_sends_no_markers() {
    let mut lab = lab_with_a_marker_due();
    lab.with(1, |broker, ctx| {
        broker.park_produce(vec![(PARTITION, Offset(100))], SECOND, Completion::Stored(100), ctx);
        let image = Arc::make_mut(&mut broker.image);
        image.partitions.insert(WRITTEN, state(Some(3), 0, 0, &[3]));
    });
    lab.elect(2, 1, &[1, 2, 3]);
    assert_eq!(lab.brokers[&1].peers.markers.len(), 0);
}
