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
fn records_behind_a_failed_one_have_waited_but_later_ones_have_not() {
    let mut fixture = Fixture::new();
    fixture.failed(100, 7, 1);
    fixture.failed(200, 7, 2);
    let stands = fixture.records.blocking()[0];
    assert_eq!((stands.since_us, stands.attempts, stands.offset), (100, 2, 7));
    fixture.processed(300, MAIN, 7, 250);
    assert!(fixture.records.blocking().is_empty());
    assert_eq!(fixture.records.waited(), 0, "the failed record itself");
    fixture.processed(310, MAIN, 8, 260);
    fixture.processed(320, MAIN, 9, 100);
    fixture.processed(330, MAIN, 10, 20);
    assert_eq!((fixture.records.waited(), fixture.records.longest_wait_us()), (2, 200));
}

#[test]
fn a_record_that_is_sent_on_at_once_blocks_nothing() {
    let mut fixture = Fixture::new();
    fixture.failed(100, 7, 1);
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
    fixture.tell(100, sent_on(FailureWhy::Poison, 7));
    fixture.tell(150, sent_on(FailureWhy::Follows, 8));
    fixture.processed(200, MAIN, 9, 150);
    fixture.processed(1_100, RETRY, 0, 1_050);
    assert!(fixture.records.blocking().is_empty() && fixture.records.waited() == 0);
    let main = fixture.records.counts(ConsumerRole::Main);
    assert_eq!((main.failed, main.processed), (1, 1));
    let retry = fixture.records.counts(ConsumerRole::Retry(1));
    assert_eq!(retry.processed, 1);
    assert_eq!(retry.failed_in + retry.followed_in, 0, "no write was acknowledged");
}

#[test]
fn a_pause_ends_at_its_time() {
    let mut fixture = Fixture::new();
    fixture.tell(
        100,
        Fact::PartitionPaused {
            partition: at(RETRY),
            until_us: 900,
            why: PauseWhy::NotDue,
        },
    );
    assert_eq!(fixture.records.paused_until(at(RETRY), 899), Some(900));
    assert_eq!(fixture.records.paused_until(at(RETRY), 900), None);
}

#[test]
fn only_the_last_skipped_records_are_kept() {
    let mut fixture = Fixture::new();
    let subject = fixture.subject;
    for offset in 0..FailedRecords::SKIPPED as u64 + 5 {
        fixture.tell(
            offset,
            Fact::RecordSkipped {
                partition: at(MAIN),
                offset,
                subject,
                sequence: 1,
            },
        );
    }
    assert_eq!(fixture.records.skipped().next().unwrap().offset, 5);
    assert_eq!(fixture.records.counts(ConsumerRole::Main).skipped, 25);
}
