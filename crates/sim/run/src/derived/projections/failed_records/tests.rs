//! The counts and the blocking records, from single events.

use super::*;
use partitura_engine::base::{Dictionary, TopicId};

const MAIN: TopicId = TopicId(1);
const RETRY: TopicId = TopicId(2);

fn at(topic: TopicId) -> PartitionId {
    PartitionId { topic, index: 0 }
}

struct Fixture {
    records: FailedRecords,
    subject: KeyId,
}

impl Fixture {
    fn new() -> Self {
        Self {
            records: FailedRecords::default(),
            subject: Dictionary::default().key("goal").unwrap(),
        }
    }

    fn tell(&mut self, at_us: Micros, fact: Fact) {
        let event = Event {
            id: at_us,
            at: at_us,
            node: NodeId::Consumer(1),
            cause: 0,
            fact,
        };
        let mut reader = Reader::default();
        if fact.partition() == Some(at(RETRY)) {
            reader.role = ConsumerRole::Retry(1);
        }
        self.records.absorb(&event, reader);
    }

    fn failed(&mut self, at_us: Micros, offset: Offset, attempt: u32) {
        let subject = self.subject;
        let why = FailureWhy::Poison;
        self.tell(
            at_us,
            Fact::AttemptFailed {
                partition: at(MAIN),
                offset,
                subject,
                sequence: 1,
                attempt,
                why,
            },
        );
    }

    fn processed(&mut self, at_us: Micros, topic: TopicId, offset: Offset, latency_us: Micros) {
        let subject = self.subject;
        self.tell(
            at_us,
            Fact::RecordProcessed {
                partition: at(topic),
                offset,
                subject,
                sequence: 1,
                latency_us,
            },
        );
    }
}

#[test]
fn a_failed_record_blocks_from_its_first_failure_until_it_is_processed() {
    let mut fixture = Fixture::new();
    fixture.failed(100, Offset(7), 1);
    fixture.failed(200, Offset(7), 2);
    let stands = fixture.records.blocking()[0];
    assert_eq!((stands.since_us, stands.attempts, stands.offset), (100, 2, Offset(7)));
    fixture.processed(300, MAIN, Offset(7), 250);
    assert!(fixture.records.blocking().is_empty());
}

#[test]
fn a_record_that_is_sent_on_at_once_blocks_nothing() {
    let mut fixture = Fixture::new();
    fixture.failed(100, Offset(7), 1);
    let subject = fixture.subject;
    let sent_on = |why, offset| Fact::RecordSentOn {
        partition: at(MAIN),
        offset,
        subject,
        sequence: 1,
        to: Destination::Tier(1),
        due_us: 1_100,
        why,
    };
    fixture.tell(100, sent_on(FailureWhy::Poison, Offset(7)));
    fixture.tell(150, sent_on(FailureWhy::Follows, Offset(8)));
    fixture.processed(200, MAIN, Offset(9), 150);
    fixture.processed(1_100, RETRY, Offset::ZERO, 1_050);
    assert!(fixture.records.blocking().is_empty());
    let main = fixture.records.counts(ConsumerRole::Main);
    assert_eq!(main.processed, 1);
    let retry = fixture.records.counts(ConsumerRole::Retry(1));
    assert_eq!(retry.processed, 1);
    assert_eq!(retry.written, 0, "no write was acknowledged");
}
