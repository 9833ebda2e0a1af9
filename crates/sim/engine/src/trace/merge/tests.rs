//! The merge step releases records in order, and never waits forever.

use super::*;
use crate::base::{Dictionary, Offset};

const TIMEOUT: Micros = 1_000;

struct Harness {
    merge: Merge,
    subject: KeyId,
}

impl Harness {
    fn new() -> Self {
        Self {
            merge: Merge::new(TIMEOUT),
            subject: Dictionary::default().key("ad-1").unwrap(),
        }
    }

    fn comes(&mut self, sequence: u32, now: Micros) -> MergeMetrics {
        self.merge.advance(now);
        self.merge.comes(self.subject, sequence, now);
        self.merge.metrics
    }
}

#[test]
fn a_record_is_held_until_all_earlier_ones_have_arrived() {
    let mut harness = Harness::new();
    assert_eq!(harness.comes(1, 10).held, 0);
    assert_eq!(harness.comes(3, 20).held, 1);
    assert_eq!(harness.comes(4, 30).held, 2);
    let after = harness.comes(2, 50);
    assert_eq!((after.held, after.max_held, after.released), (0, 2, 4));
    assert_eq!((after.longest_delay_us, after.delay_sum_us), (30, 50));
    assert_eq!((after.out_of_order, after.given_up), (0, 0));
}

#[test]
fn duplicates_are_dropped() {
    let mut harness = Harness::new();
    harness.comes(1, 0);
    harness.comes(1, 0);
    harness.comes(3, 0);
    let held = harness.comes(3, 0);
    assert_eq!((held.duplicates, held.held), (2, 1));
    let after = harness.comes(2, 0);
    assert_eq!((after.released, after.held), (3, 0));
}

#[test]
fn records_that_will_never_arrive_are_not_awaited() {
    let mut harness = Harness::new();
    harness.comes(2, 0);
    harness.comes(4, 0);
    harness.merge.never_comes(harness.subject, 3, 100);
    assert_eq!(harness.merge.metrics.held, 2, "the first may come yet");
    harness.merge.never_comes(harness.subject, 1, 200);
    let after = harness.merge.metrics;
    assert_eq!((after.held, after.released, after.given_up), (0, 2, 2));
    assert_eq!(harness.comes(3, 300).out_of_order, 1, "stored all the same: it is late");
}

#[test]
fn other_missing_records_are_awaited_until_the_timeout() {
    let mut harness = Harness::new();
    harness.comes(3, 0);
    harness.comes(5, 400);
    assert_eq!(harness.merge.metrics(TIMEOUT - 1).held, 2);
    let later = harness.merge.metrics(TIMEOUT);
    assert_eq!((later.held, later.given_up, later.longest_delay_us), (1, 2, TIMEOUT));
    assert_eq!(harness.merge.metrics(TIMEOUT + 400).held, 0);
    assert_eq!(harness.merge.metrics.held, 2, "looking changes nothing");
}

#[test]
fn failed_batches_are_given_up_and_acknowledged_ones_are_awaited() {
    let mut harness = Harness::new();
    let partition = PartitionId {
        topic: crate::base::TopicId(0),
        index: 2,
    };
    let subject = harness.subject;
    let mut tell = |fact| {
        harness.merge.add(&Event {
            id: 1,
            at: 5,
            node: NodeId::Producer(1),
            cause: 0,
            fact,
        });
    };
    for sequence in 1..=3 {
        tell(Fact::RecordSent {
            partition,
            key: None,
            subject,
            sequence,
        });
    }
    tell(Fact::RecordsFailed {
        partition,
        error: crate::base::ErrorCode::RequestTimedOut,
        records: 1,
        ordinal: 1,
    });
    tell(Fact::BatchAcknowledged {
        partition,
        base_offset: Offset::ZERO,
        records: 1,
        ordinal: 0,
    });
    assert_eq!(harness.comes(3, 6).held, 1, "the first is stored");
    assert_eq!(harness.comes(1, 7).held, 0, "the second has failed");
}
