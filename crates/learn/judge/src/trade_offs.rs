//! Follow-up questions about a design's own choices. Each asks about the cost or the limit of one choice.

use super::follow_up::draw;
use super::{Design, FollowUp};
use partitura_engine::apps::application::{ApplicationConfig, FailurePolicy};
use partitura_engine::apps::systems::ServiceWrites;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::Random;
use partitura_engine::setup::GroupSetup;
use partitura_engine::wire::Acks;
use partitura_format::{counted, time_exact};

/// A question before its choices are shuffled.
struct TradeOff {
    question: String,
    right: String,
    wrong: [&'static str; 3],
    explanation: &'static str,
    lesson: &'static str,
}

impl TradeOff {
    /// Shuffles the wrong choices, and inserts the right one at a random position.
    fn into_follow_up(self, random: &mut Random) -> FollowUp {
        let mut wrong = self.wrong.map(str::to_owned).to_vec();
        let mut choices: Vec<String> = std::iter::from_fn(|| draw(&mut wrong, random)).collect();
        let right = random.below(choices.len() as u32 + 1) as usize;
        choices.insert(right, self.right);
        FollowUp {
            question: self.question,
            facts: Vec::new(),
            reminders: Vec::new(),
            choices,
            right,
            explanation: self.explanation.to_owned(),
            lesson: Some(self.lesson.to_owned()),
            replay: None,
        }
    }
}

impl Design {
    /// Returns up to `count` questions about the design's trade-offs. Those on a split key and on retry topics come
    /// first, then those on its other choices in random order, and last those that fit any design.
    pub(super) fn trade_offs(&self, count: usize, random: &mut Random) -> Vec<FollowUp> {
        let certain = [self.on_split_key(), self.on_retry_topics()];
        let likely = [
            self.on_weak_durability(),
            self.on_endless_retries(),
            self.on_workers(),
            self.on_idempotent_consumer(),
            self.on_transactions(),
            self.on_outbox(),
            self.on_grace(),
            self.on_dlq(),
            self.on_more_partitions(),
        ];
        let general = [self.on_more_consumers(), self.on_retention(), self.on_slow_consumer()];
        let mut asked: Vec<TradeOff> = certain.into_iter().flatten().collect();
        for mut undrawn in [likely.into_iter().flatten().collect(), Vec::from(general)] {
            asked.extend(std::iter::from_fn(|| draw(&mut undrawn, random)));
        }
        asked.truncate(count);
        asked.into_iter().map(|one| one.into_follow_up(random)).collect()
    }

    /// Returns the first group on the path to any database for which `is_wanted` is true.
    fn group_with(&self, is_wanted: impl Fn(&GroupSetup, &ApplicationConfig) -> bool) -> Option<&GroupSetup> {
        let mut groups = self
            .on_all_paths(Self::groups_to)
            .into_iter()
            .map(|index| &self.setup.groups[index]);
        groups.find(|group| is_wanted(group, &group.application))
    }

    fn partitions(&self) -> u64 {
        self.setup.topics[self.source()].partitions.into()
    }

    /// Asks what the design gives up if the records of one subject go to several partitions. `None` if they do not.
    fn on_split_key(&self) -> Option<TradeOff> {
        let record = &self.challenge.record;
        let subject = &self.challenge.subject;
        let choice = match self.effective_key() {
            _ if self.partitions() == 1 => return None,
            KeyRule::Subject => return None,
            KeyRule::Salt { .. } | KeyRule::TimeSalt { .. } => "You salt the key".to_owned(),
            KeyRule::Compound { part, .. } => format!("You use a compound key of {subject} and {part}"),
            KeyRule::PerSubject(_) => "You split some keys".to_owned(),
            KeyRule::None => format!("No key decides the partition of your {record}s"),
        };
        Some(TradeOff {
            question: format!("{choice}. What did you give up?"),
            right: format!("Ordering: the {record}s of one {subject} are in several partitions"),
            wrong: [
                "Durability: the replicas are spread over more brokers",
                "Parallelism: one consumer must read all those partitions",
                "Nothing: Kafka restores the order when a consumer reads",
            ],
            explanation: "Kafka guarantees ordering only within a partition. Several consumers now share what one key had, \
                          so a total needs a second aggregation, in a stream step or in the sink.",
            lesson: "salting",
        })
    }

    /// Asks what retry topics do to the ordering. `None` if no group has any.
    fn on_retry_topics(&self) -> Option<TradeOff> {
        const OVERTAKEN: &str = "Later records of its key overtake it";
        const FOLLOWED: &str = "Later records of its key follow it there, in order";
        let group = self.group_with(|_, application| application.tiers() > 0)?;
        let (ordering, right, wrong) = match group.application.keep_order {
            // Unless the subject is the key, there is no ordering per subject that the retries could keep.
            true if *self.effective_key() != KeyRule::Subject => return None,
            true => ("with ordered retries", FOLLOWED, OVERTAKEN),
            false => ("without ordered retries", OVERTAKEN, FOLLOWED),
        };
        Some(TradeOff {
            question: format!(
                "The group “{}” moves a failed record to a retry topic, {ordering}. What about ordering?",
                group.name()
            ),
            right: right.to_owned(),
            wrong: [
                wrong,
                "Its whole partition waits until the retry succeeds",
                "Kafka puts it back at its old offset after the retry",
            ],
            explanation: "A retry topic frees the partition, so later records pass the failed one. To keep the \
                          ordering, the consumer must send the later records of that key after it.",
            lesson: "retries-in-order",
        })
    }

    /// Asks what the loss of a leader does to the least durable topic. `None` if that is replicated with `acks=all`.
    fn on_weak_durability(&self) -> Option<TradeOff> {
        const LOST_ALL: &str = "The partition is offline, and all its records are lost";
        const LOST_SOME: &str = "A follower takes over, and the last records can be lost";
        let index = self.weakest_topic();
        let topic = &self.setup.topics[index];
        let (choice, right, wrong) = match (topic.replication_factor, self.acks(index)) {
            (1, _) => ("replication factor 1".to_owned(), LOST_ALL, LOST_SOME),
            (_, Acks::All) => return None,
            (factor, Acks::Leader) => (format!("replication factor {factor} and acks=1"), LOST_SOME, LOST_ALL),
            (factor, Acks::None) => (format!("replication factor {factor} and acks=0"), LOST_SOME, LOST_ALL),
        };
        Some(TradeOff {
            question: format!(
                "The topic “{}” has {choice}. A leader dies, and its disk with it. What happens?",
                topic.name
            ),
            right: right.to_owned(),
            wrong: [
                wrong,
                "A follower takes over, and no record can be lost",
                "The controller rebuilds the partition from its metadata",
            ],
            explanation: "A record survives only if another replica has it. Replication factor 3, acks=all and \
                          min.insync.replicas=2 make sure of that before the leader acknowledges.",
            lesson: "what-acks-buys",
        })
    }

    /// Asks how an outage is noticed, if a group retries its writes to a database without end.
    fn on_endless_retries(&self) -> Option<TradeOff> {
        let group = self.group_with(|group, application| {
            // `downstream` is the group's database. With `Stop`, a plain consumer retries, but Kafka Streams ends.
            let is_writer = !group.downstream.name.is_empty() && !application.stream.is_kafka_streams();
            is_writer && application.policy == FailurePolicy::Stop
        })?;
        Some(TradeOff {
            question: format!(
                "The group “{}” retries in place until a write succeeds. “{}” is down for an hour. How do you find out?",
                group.name(),
                group.downstream.name
            ),
            right: "From an alert on the group's consumer lag".to_owned(),
            wrong: [
                "From the producers, because their writes are refused",
                "From the broker, which moves the records to a DLQ",
                "From the controller, which elects new partition leaders",
            ],
            explanation: "Kafka decouples producers from consumers, and a broker does not know that a record has \
                          failed. Only the consumer lag grows, so it needs an alert.",
            lesson: "poison-record",
        })
    }

    /// Asks which offset is safe to commit, if a group has several worker threads per consumer.
    fn on_workers(&self) -> Option<TradeOff> {
        let group = self.group_with(|_, application| application.workers > 1)?;
        Some(TradeOff {
            question: format!(
                "The group “{}” has worker threads. They have finished offsets 10 and 12, and still work on 11. Which \
                 commit is safe?",
                group.name()
            ),
            right: "Offset 11, the first one that is not finished".to_owned(),
            wrong: [
                "Offset 13, the one after the last that is finished",
                "Offsets 10 and 12, each in a commit of its own",
                "The end of the poll, because the workers have it all",
            ],
            explanation: "A commit is one offset per partition: the next one to read. It says that all records before \
                          it are done, so a crash after a higher commit loses offset 11.",
            lesson: "many-workers",
        })
    }

    /// Asks where the ids of processed records are kept, if a group drops duplicates.
    fn on_idempotent_consumer(&self) -> Option<TradeOff> {
        let group = self.group_with(|group, _| group.downstream.dedup)?;
        Some(TradeOff {
            question: format!(
                "The group “{}” is idempotent. Where does it keep the ids that it has seen?",
                group.name()
            ),
            right: "At the sink, stored atomically with the write itself".to_owned(),
            wrong: [
                "In the consumer's memory, which is the fastest place",
                "In a cache, which it updates just after each write",
                "Nowhere: enable.idempotence lets the broker do that",
            ],
            explanation: "Duplicates come after a crash, so the ids must survive it. If the id and the write are two \
                          steps, a crash between them still makes a duplicate or a loss.",
            lesson: "effectively-once",
        })
    }

    /// Asks what a transaction covers, if a group uses transactions.
    fn on_transactions(&self) -> Option<TradeOff> {
        let group = self.group_with(|_, application| application.has_transactions())?;
        Some(TradeOff {
            question: format!(
                "The group “{}” uses exactly_once_v2. What does its transaction cover?",
                group.name()
            ),
            right: "Its writes to Kafka topics, and its consumer offsets".to_owned(),
            wrong: [
                "Its writes to Kafka topics, and those to the database",
                "The whole pipeline, from the producers to the sink",
                "Only its consumer offsets, and none of its writes",
            ],
            explanation: "A Kafka transaction makes output, changelog and offsets atomic. It ends at Kafka's edge, so \
                          the write to a database must be idempotent by itself.",
            lesson: "topic-to-topic",
        })
    }

    /// Asks what a crash of the connector does, if the design uses the outbox pattern.
    fn on_outbox(&self) -> Option<TradeOff> {
        let has_outbox = self.has_service() && self.setup.systems.service_writes == ServiceWrites::Outbox;
        if !has_outbox {
            return None;
        }
        Some(TradeOff {
            question: "You use the outbox pattern. Its connector crashes, and starts again. What can happen?"
                .to_owned(),
            right: "Some events are published twice".to_owned(),
            wrong: [
                "Some events are never published",
                "Some rows are rolled back in the database",
                "Some events are published without their row",
            ],
            explanation: "The connector resumes at the last position that it has stored. So an outbox gives \
                          at-least-once delivery, and its consumers must be idempotent.",
            lesson: "dual-write",
        })
    }

    /// Asks what happens to a record after the grace period, if a group has windows.
    fn on_grace(&self) -> Option<TradeOff> {
        let group = self.group_with(|_, application| application.stream.window_us > 0)?;
        Some(TradeOff {
            question: format!(
                "Your windows have a grace period of {}. One {} arrives a minute after that has ended. What happens to \
                 it?",
                time_exact(group.application.stream.grace_us),
                self.challenge.record
            ),
            right: "It is dropped, and its window's count stays too low".to_owned(),
            wrong: [
                "It is counted in the window that is open at that time",
                "Its window opens again, and emits a corrected count",
                "It blocks its partition until somebody skips it",
            ],
            explanation: "A closed window takes no more records. A longer grace period drops fewer, and the trade-off \
                          is that each final count comes later.",
            lesson: "clicks-per-minute",
        })
    }

    /// Asks what becomes of a dead letter, if a group has a DLQ.
    fn on_dlq(&self) -> Option<TradeOff> {
        let group = self.group_with(|_, application| application.has_dead_letters())?;
        Some(TradeOff {
            question: format!(
                "A poison pill is in the DLQ of the group “{}”. What happens next?",
                group.name()
            ),
            right: "Nothing, until somebody fixes the cause and redrives it".to_owned(),
            wrong: [
                "The broker delivers it again after an exponential backoff",
                "The producer is told, and sends a corrected record",
                "The group reads it again after its next rebalance",
            ],
            explanation: "A DLQ is an ordinary topic, and Kafka does nothing with it. It needs an alert, an owner, and \
                          a redrive after the fix.",
            lesson: "retry-topics",
        })
    }

    /// Asks about the risk of adding partitions, if the subject is the key and so has an ordering to lose.
    fn on_more_partitions(&self) -> Option<TradeOff> {
        if *self.effective_key() != KeyRule::Subject {
            return None;
        }
        Some(TradeOff {
            question: format!(
                "Your key is the {}. Traffic grows, and you add partitions to the running topic. What is the risk?",
                self.challenge.subject
            ),
            right: "Keys move, so new records can overtake their old ones".to_owned(),
            wrong: [
                "Kafka moves old records, and refuses writes meanwhile",
                "Old keys stay, so the new partitions get only new keys",
                "The committed offsets are reset, so all is read again",
            ],
            explanation: "The partition is the key's hash modulo the partition count, and old records stay where they \
                          are. So plan the partitions with headroom, or drain the lag first.",
            lesson: "twelve-instead-of-six",
        })
    }

    /// Asks what happens with four more consumers than partitions. This fits any design.
    fn on_more_consumers(&self) -> TradeOff {
        TradeOff {
            question: format!(
                "Your first topic has {}. The lag grows, and you scale its group to {} consumers. What happens?",
                counted(self.partitions(), "partition"),
                self.partitions() + 4
            ),
            right: "Four of the consumers get no partition, and stay idle".to_owned(),
            wrong: [
                "The consumers take turns, so all of them share the work",
                "Kafka adds four partitions, so that each has its own",
                "The coordinator refuses the four that are too many",
            ],
            explanation: "In a consumer group, each partition has one consumer. So the partition count limits the \
                          parallelism.",
            lesson: "one-owner",
        }
    }

    /// Asks what retention does to unread records. This fits any design.
    fn on_retention(&self) -> TradeOff {
        TradeOff {
            question:
                "Your consumers are down for longer than the topic's retention. What happens to the records that \
                       they have not read?"
                    .to_owned(),
            right: "The oldest are deleted, although nobody has read them".to_owned(),
            wrong: [
                "They are kept until the group has committed their offsets",
                "They are moved to a DLQ when their retention ends",
                "They are kept, and the producers' writes are refused",
            ],
            explanation: "Retention goes by time and size, and not by what was read. It must be longer than the \
                          longest outage that you plan for.",
            lesson: "retention",
        }
    }

    /// Asks what happens to a consumer that exceeds `max.poll.interval.ms`. This fits any design.
    fn on_slow_consumer(&self) -> TradeOff {
        TradeOff {
            question: "One of your consumers needs longer than max.poll.interval.ms for one poll. What happens?"
                .to_owned(),
            right: "It leaves the group, and its records are processed again".to_owned(),
            wrong: [
                "Nothing, for as long as it still sends its heartbeats",
                "The broker skips those records, and commits for it",
                "The coordinator gives it smaller polls from then on",
            ],
            explanation: "The consumer leaves the group, and its partitions go on from the last commit. Lower \
                          max.poll.records, so that a poll ends in time.",
            lesson: "slow-not-dead",
        }
    }
}
