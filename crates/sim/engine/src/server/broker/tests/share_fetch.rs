//! The limits of a share fetch.

use super::lab::Lab;
use super::{PARTITION, SECOND, batch};
use crate::base::{ErrorCode, Offset};
use crate::server::broker::BrokerConfig;
use crate::wire::{AcquireMode, RequestBody, ResponseBody, ShareFetchRequest, ShareMember, SharePartitionRequest};

/// A request for a single byte, first from a partition that does not exist.
fn fetch() -> RequestBody {
    let wanted = |partition| SharePartitionRequest {
        partition,
        acknowledgements: Vec::new(),
        fetch: true,
    };
    let request = ShareFetchRequest {
        group: "workers".into(),
        member: ShareMember::real(1),
        is_final: false,
        max_wait_us: 0,
        max_bytes: 1,
        max_records: 500,
        acquire_mode: AcquireMode::default(),
        partitions: vec![wanted(PARTITION.topic.partition_at(1)), wanted(PARTITION)],
    };
    RequestBody::ShareFetch(request)
}

#[test]
fn the_first_batch_may_exceed_the_limit_also_after_a_partition_with_an_error() {
    let mut lab = Lab::new(BrokerConfig::default());
    // The records are appended behind the back of the followers.
    lab.silent = vec![2, 3];
    // The group starts at the end of the log, so it has to be there before the records.
    lab.ask(1, fetch());
    lab.run(SECOND);
    lab.with(1, |broker, _| {
        let replica = broker.replicas.get_mut(PARTITION).unwrap();
        replica.log.append(batch(3), 0);
        replica.high_watermark = Offset(3);
    });

    lab.ask(1, fetch());
    lab.run(2 * SECOND);
    let (_, ResponseBody::ShareFetch(response)) = lab.answers()[1] else {
        panic!("a share fetch gets a response of its kind");
    };
    assert_ne!(response.partitions[0].error, ErrorCode::None);
    let batches = Vec::from_iter(response.partitions.iter().map(|part| part.entries.len()));
    assert_eq!(batches, [0, 1]);
}
