//! Counts the records whose processing failed during a run.
//!
//! The counts are taken from the trace as it grows, and their memory is bounded.

use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::base::{KeyId, Micros, NodeId, Offset, PartitionId, ShortMap};
use partitura_engine::log::FailureWhy;
use partitura_engine::trace::{Event, Fact, PauseWhy};
use std::collections::VecDeque;

/// The counts of processing outcomes for the records of one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct FailureCounts {
    /// Failed attempts. A record counts once for each attempt.
    pub failed: u64,
    /// Processed without an error, at any attempt.
    pub processed: u64,
    /// Written to this topic after a failure, and acknowledged.
    pub failed_in: u64,
    /// Written to this retry topic without a failure, to keep the order of their key, and acknowledged.
    pub followed_in: u64,
    /// Given up after a failure, and never processed.
    pub skipped: u64,
}

/// A failed record that blocks the records behind it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BlockingRecord {
    /// The partition that it blocks, of the main topic or of a retry topic.
    pub partition: PartitionId,
    /// The record's offset in that partition.
    pub offset: Offset,
    /// The subject of the record: its key, unless keys are salted or left out.
    pub subject: KeyId,
    /// The record's sequence number within its subject, from 1.
    pub sequence: u32,
    /// The time of the first failure.
    pub since_us: Micros,
    /// The time of the last failure.
    pub tried_us: Micros,
    /// Failed attempts so far, from 1.
    pub attempts: u32,
    /// The cause of the last failure.
    pub why: FailureWhy,
    /// The consumer that is blocked.
    pub node: NodeId,
    /// The time until which the partition is paused; `None` if the application waits without polling.
    pub paused_until_us: Option<Micros>,
}

/// The last period during which a consumer or partition was blocked. Records sent before its end and processed after it
/// were delayed.
#[derive(Debug, Clone, Copy)]
struct BlockedPeriod {
    from_us: Micros,
    to_us: Micros,
}

/// A failed record that the application has skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SkippedRecord {
    /// The partition that still holds the record.
    pub partition: PartitionId,
    /// The record's offset in that partition.
    pub offset: Offset,
    /// The subject of the record: its key, unless keys are salted or left out.
    pub subject: KeyId,
    /// The record's sequence number within its subject, from 1.
    pub sequence: u32,
    /// The virtual time at which the record was skipped.
    pub at_us: Micros,
}

/// What the projection must know about the consumer of an event.
#[derive(Debug, Clone, Copy, Default)]
pub struct Reader {
    /// Whether the consumer reads the main topic, a retry topic or the DLQ.
    pub role: ConsumerRole,
}

/// The failures of one group: counts for each topic, the records that block, and the last skipped ones.
#[derive(Debug, Clone, Default)]
pub struct FailedRecords {
    /// The counts of each topic, by the role of its consumers.
    counts: ShortMap<ConsumerRole, FailureCounts>,
    /// For each paused partition, the time at which its next record is due.
    pauses: ShortMap<PartitionId, Micros>,
    blocking: Vec<BlockingRecord>,
    /// The last record of each partition that was forwarded after a failure. It blocks again if its retry record or
    /// dead letter cannot be written.
    leaving: ShortMap<PartitionId, BlockingRecord>,
    /// The last blocked period of each consumer, keyed also by partition if only that partition was blocked.
    ended: ShortMap<(NodeId, Option<PartitionId>), BlockedPeriod>,
    skipped: VecDeque<SkippedRecord>,
    waited: u64,
    longest_wait_us: Micros,
}

impl FailedRecords {
    /// The maximum number of skipped records that are kept.
    pub const SKIPPED: usize = 20;

    /// The counts of the topic that the consumers with this role read.
    pub fn counts(&self, role: ConsumerRole) -> FailureCounts {
        self.counts.get(&role).copied().unwrap_or_default()
    }

    /// The end of the pause, if that partition is paused at that moment.
    pub fn paused_until(&self, partition: PartitionId, now: Micros) -> Option<Micros> {
        self.pauses.get(&partition).copied().filter(|until| *until > now)
    }

    /// The records that block now: at most one for each partition and consumer.
    pub fn blocking(&self) -> &[BlockingRecord] {
        &self.blocking
    }

    /// The most recently skipped records, the oldest first.
    pub fn skipped(&self) -> impl DoubleEndedIterator<Item = &SkippedRecord> {
        self.skipped.iter()
    }

    /// The number of records of the main topic that were delayed by a failed record before them.
    pub fn waited(&self) -> u64 {
        self.waited
    }

    /// The longest delay of a record behind a failed one.
    pub fn longest_wait_us(&self) -> Micros {
        self.longest_wait_us
    }

    /// Updates the counts with an event. `reader` describes the consumer of that event.
    #[inline(never)]
    pub fn absorb(&mut self, event: &Event, reader: Reader) {
        match event.fact {
            Fact::RecordProcessed {
                partition,
                offset,
                latency_us,
                ..
            } => {
                self.counts.or_default(reader.role).processed += 1;
                self.moves_past(partition, offset, event);
                if reader.role == ConsumerRole::Main && !self.ended.is_empty() {
                    self.count_wait(partition, event, latency_us);
                }
            }
            Fact::AttemptFailed { .. } => {
                self.counts.or_default(reader.role).failed += 1;
                self.note_failure(event);
            }
            Fact::RecordStoredOn { to, why, .. } => self.count_write(to, why),
            Fact::RecordSentOn { partition, offset, .. } => {
                let stood = self.moves_past(partition, offset, event);
                self.leaving.extend(stood.map(|stood| (partition, stood)));
            }
            Fact::CopyFailed {
                partition,
                offset,
                is_resent: false,
                ..
            } => self.comes_back(partition, offset),
            Fact::RecordSkipped {
                partition,
                offset,
                subject,
                sequence,
            } => {
                self.counts.or_default(reader.role).skipped += 1;
                self.moves_past(partition, offset, event);
                if self.skipped.len() == Self::SKIPPED {
                    self.skipped.pop_front();
                }
                self.skipped.push_back(SkippedRecord {
                    partition,
                    offset,
                    subject,
                    sequence,
                    at_us: event.at,
                });
            }
            Fact::PartitionPaused {
                partition,
                until_us,
                why,
            } => match why {
                PauseWhy::NotDue => drop(self.pauses.insert(partition, until_us)),
                PauseWhy::Stopped | PauseWhy::CopyFailed => {
                    let here =
                        |stands: &&mut BlockingRecord| (stands.partition, stands.node) == (partition, event.node);
                    if let Some(stands) = self.blocking.iter_mut().find(here) {
                        stands.paused_until_us = Some(until_us);
                    }
                }
            },
            _ => {}
        }
    }

    fn count_write(&mut self, to: Destination, why: FailureWhy) {
        let counts = self.counts.or_default(match to {
            Destination::Tier(tier) => ConsumerRole::Retry(tier),
            Destination::DeadLetters => ConsumerRole::DeadLetter,
            Destination::Main | Destination::Output(_) => return,
        });
        if why == FailureWhy::Follows {
            counts.followed_in += 1;
        } else {
            counts.failed_in += 1;
        }
    }

    /// Records a failed attempt. Until the record is processed, forwarded or skipped, it blocks the records behind it.
    fn note_failure(&mut self, event: &Event) {
        let Fact::AttemptFailed {
            partition,
            offset,
            subject,
            sequence,
            attempt,
            why,
        } = event.fact
        else {
            return;
        };
        let same = self
            .blocking
            .iter()
            .filter(|s| (s.partition, s.offset) == (partition, offset));
        let since_us = same.map(|stands| stands.since_us).min().unwrap_or(event.at);
        let before = |stands: &BlockingRecord| (stands.partition, stands.node) == (partition, event.node);
        self.blocking.retain(|stands| !before(stands));
        self.blocking.push(BlockingRecord {
            partition,
            offset,
            subject,
            sequence,
            since_us,
            tried_us: event.at,
            attempts: attempt,
            why,
            node: event.node,
            paused_until_us: None,
        });
    }

    /// Handles a retry record or dead letter that could not be written: the original record blocks its partition again.
    fn comes_back(&mut self, partition: PartitionId, offset: Offset) {
        let stood = self.leaving.remove(&partition).filter(|stood| stood.offset == offset);
        if let Some(stood) = stood {
            self.blocking
                .retain(|other| (other.partition, other.node) != (partition, stood.node));
            self.blocking.push(stood);
        }
    }

    /// Notes that the application is done with the record at `offset`. Returns the record that was blocking the
    /// partition, if any.
    fn moves_past(&mut self, partition: PartitionId, offset: Offset, event: &Event) -> Option<BlockingRecord> {
        let here = |stands: &BlockingRecord| (stands.partition, stands.node) == (partition, event.node);
        let index = self.blocking.iter().position(|s| here(s) && s.offset <= offset)?;
        let stood = self.blocking.remove(index);
        // A record that is sent on or skipped at once has blocked nothing.
        if stood.since_us < event.at {
            let held = stood.paused_until_us.map(|_| partition);
            let ended = BlockedPeriod {
                from_us: stood.since_us,
                to_us: event.at,
            };
            self.ended.insert((event.node, held), ended);
        }
        Some(stood)
    }

    fn count_wait(&mut self, partition: PartitionId, event: &Event, latency_us: Micros) {
        let sent_us = event.at.saturating_sub(latency_us);
        let of_partition = self.ended.get(&(event.node, Some(partition)));
        let ended = of_partition.or_else(|| self.ended.get(&(event.node, None)));
        // The failed record itself has not waited for others.
        if let Some(ended) = ended.filter(|ended| sent_us < ended.to_us && ended.to_us < event.at) {
            self.waited += 1;
            let wait_us = ended.to_us - sent_us.max(ended.from_us);
            self.longest_wait_us = self.longest_wait_us.max(wait_us);
        }
    }
}

#[cfg(test)]
mod tests {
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

        fn tell(&mut self, at: Micros, fact: Fact) {
            let event = Event {
                id: at,
                at,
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
}
