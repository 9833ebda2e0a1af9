//! Keeps the important events apart, so that thousands of fetches do not displace them. Also lists the steps of a failover,
//! of a new salt, and of a named record's way.

use super::traffic::{NamedRecord, RecordId};
use crate::derived::history::Mark;
use crate::derived::why::{Labels, executed_command_label};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{BrokerId, BrokerIds, Micros, NodeId, Offset, PartitionId, ShortMap, TopicId};
use partitura_engine::command::CommandFact;
use partitura_engine::log::LogEntry;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact, FenceWhy, FieldValue, MarkKind, Names, fill};
use std::collections::VecDeque;

/// What happens at a milestone. Those about the same thing are in the order in which they happen.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum MilestoneKind {
    /// The controller fences the leader.
    SessionExpired,
    /// The leader leaves the ISR.
    IsrShrunk,
    /// The controller elects another replica.
    LeaderElected,
    /// A producer addresses the new leader.
    ProducerRerouted,
    /// The new leader stores its first records.
    BufferSent,
    /// A salt turns a key into several.
    KeySplit,
    /// The partitioner hashes a record's key, or the salted keys.
    Hashed,
    /// The remainder of the hash gives the partition.
    Partitioned,
    /// A leader stores a record from a producer.
    Stored,
    /// A consumer's attempt at the record fails.
    Failed,
    /// A leader stores the record as a retry, as a dead letter, or from a redrive.
    Forwarded,
    /// A consumer processes the record.
    Processed,
}

impl MilestoneKind {
    /// The milestone's name, such as `Elect`.
    pub fn name(self) -> &'static str {
        match self {
            Self::SessionExpired => "Timeout",
            Self::IsrShrunk => "ISR",
            Self::LeaderElected => "Elect",
            Self::ProducerRerouted => "Reroute",
            Self::BufferSent => "Resend",
            Self::KeySplit => "Salt",
            Self::Hashed => "Hash",
            Self::Partitioned => "Partition",
            Self::Stored => "Write",
            Self::Failed => "Fail",
            Self::Forwarded => "Forward",
            Self::Processed => "Process",
        }
    }
}

/// What a milestone is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum About {
    /// The leader `from` of a partition of the shown topic has failed, and `to` replaces it.
    Failover {
        partition: u16,
        from: BrokerId,
        to: BrokerId,
    },
    /// The producers have begun to add one of this many salts to a key.
    Salt { salts: u32 },
    /// A named record, with the topic and the partition that it is in.
    Record {
        id: RecordId,
        topic: TopicId,
        partition: u16,
    },
}

/// One step of a failover, of a new salt, or of a record's way.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Milestone {
    pub kind: MilestoneKind,
    /// The time of the event that shows it to have happened. Several milestones can have the same.
    pub at_us: Micros,
    pub about: About,
}

impl Milestone {
    /// Says what happens, without a full stop.
    pub fn sentence(&self, names: &Names) -> String {
        match self.about {
            About::Failover { from, to, .. } => self.of_failover(from, to, names.brokers),
            About::Salt { salts } => match self.kind {
                MilestoneKind::KeySplit => format!("The salt turns one key into {salts}"),
                MilestoneKind::Hashed => "Each salted key has its own hash".to_owned(),
                _ => "Each goes where its remainder leads".to_owned(),
            },
            About::Record { topic, partition, .. } => match self.kind {
                MilestoneKind::Hashed => "The hash turns the key into a number".to_owned(),
                MilestoneKind::Partitioned => format!("The remainder is {partition}"),
                MilestoneKind::Stored => format!("P{partition} stores the record"),
                MilestoneKind::Failed => "The attempt fails".to_owned(),
                MilestoneKind::Forwarded => format!("The record is written to {}", names.topic(topic)),
                _ => "The attempt succeeds".to_owned(),
            },
        }
    }

    fn of_failover(&self, from: BrokerId, to: BrokerId, ids: &BrokerIds) -> String {
        let (from, to) = (ids.of(from), ids.of(to));
        match self.kind {
            MilestoneKind::SessionExpired => format!("The session of broker {from} runs out"),
            MilestoneKind::IsrShrunk => format!("Broker {from} leaves the ISR"),
            MilestoneKind::LeaderElected => format!("The controller elects broker {to}"),
            MilestoneKind::ProducerRerouted => format!("The producer turns to broker {to}"),
            _ => "The producer sends what it has buffered".to_owned(),
        }
    }
}

/// The most recent important events (milestones) of a run.
#[derive(Debug, Clone, Default)]
pub struct Milestones {
    last: VecDeque<Event>,
    /// The last broker whose session has expired, and when.
    expired: Option<(BrokerId, Micros)>,
    /// The last failover of each partition of the shown topic, as far as it has come.
    failovers: ShortMap<u16, Vec<Milestone>>,
    /// The steps of the last change of the key rule, if that was a salt.
    salt: Vec<Milestone>,
    /// The steps of each named record.
    records: ShortMap<RecordId, Vec<Milestone>>,
}

impl Milestones {
    /// Maximum number of events kept.
    pub const KEPT: usize = 60;

    /// The kept events, newest first.
    pub fn newest_first(&self) -> impl Iterator<Item = &Event> {
        self.last.iter().rev()
    }

    /// The milestones of the last failover of that partition of the shown topic, in their order.
    pub fn of_failover(&self, partition: u16) -> &[Milestone] {
        self.failovers.get(&partition).map_or(&[], Vec::as_slice)
    }

    /// The milestones of the salt that the shown topic's keys have been given last, in their order.
    pub fn of_salt(&self) -> &[Milestone] {
        &self.salt
    }

    /// The milestones of a named record, in their order.
    pub fn of_record(&self, record: RecordId) -> &[Milestone] {
        self.records.get(&record).map_or(&[], Vec::as_slice)
    }

    /// Notes a new salt, and what the event does to one of the `named` records.
    pub(super) fn follow_records(&mut self, event: &Event, focus: Focus, named: &[NamedRecord]) {
        use MilestoneKind::{Failed, Forwarded, Hashed, KeySplit, Partitioned, Processed, Stored};
        /// Enough for a record to pass a few retry topics twice. One that is retried in place fails without end.
        const MAX_OF_RECORD: usize = 32;
        /// The holds of a salt are over after this time.
        const SALT_SHOWN_US: Micros = 1_000;
        let at_us = event.at;
        // A user who acts while a salt is being shown wants to see the new action.
        if matches!(event.fact, Fact::Commanded(_)) && self.salt.iter().any(|one| at_us < one.at_us + SALT_SHOWN_US) {
            self.salt.clear();
        }
        if let Fact::Commanded(CommandFact::Key(_)) = event.fact {
            self.salt.clear();
            if let Some(salts) = new_salts(focus, at_us) {
                let about = About::Salt { salts };
                self.salt
                    .extend([KeySplit, Hashed, Partitioned].map(|kind| Milestone { kind, at_us, about }));
            }
        }
        let Some(partition) = event.fact.partition().filter(|_| !named.is_empty()) else {
            return;
        };

        let mut add = |kind, at_us, id| {
            let is_named = |id: &RecordId| named.iter().any(|record| record.id == *id);
            if is_named(&id) {
                self.records.retain(|id, _| is_named(id));
                let milestones = self.records.or_default(id);
                // The beginning of its way stays, and so does the end.
                if milestones.len() == MAX_OF_RECORD {
                    milestones.remove(MAX_OF_RECORD / 2);
                }
                let (topic, partition) = (partition.topic, partition.index);
                let about = About::Record { id, topic, partition };
                milestones.push(Milestone { kind, at_us, about });
            }
        };
        match event.fact {
            Fact::AttemptFailed { subject, sequence, .. } => add(Failed, at_us, (subject, sequence)),
            Fact::RecordProcessed { subject, sequence, .. } => add(Processed, at_us, (subject, sequence)),
            Fact::Appended {
                base_offset,
                as_leader: true,
                ..
            } if let NodeId::Broker(broker) = event.node
                && let Some(entry) = entry_at(focus, BrokerId(broker), partition, base_offset) =>
            {
                for (index, record) in entry.batch.records().iter().enumerate() {
                    // Only a batch that a consumer has forwarded has headers.
                    if !entry.batch.headers().is_empty() {
                        add(Forwarded, at_us, record.id());
                    } else if Some(partition.topic) == focus.topic_id() {
                        if record.key.is_some() {
                            add(Hashed, entry.batch.sent_us(index), record.id());
                            add(Partitioned, entry.batch.sent_us(index), record.id());
                        }
                        add(Stored, at_us, record.id());
                    }
                }
            }
            _ => {}
        }
    }

    /// Keeps the event if it is a milestone. If `topic` is given, events on the partitions of other topics are ignored.
    pub fn absorb(&mut self, event: &Event, topic: Option<TopicId>) {
        self.follow_failover(event, topic);
        if !event.fact.is_milestone() || !concerns_topic(&event.fact, topic) {
            return;
        }
        if self.last.len() == Self::KEPT {
            self.last.pop_front();
        }
        self.last.push_back(*event);
    }

    fn follow_failover(&mut self, event: &Event, topic: Option<TopicId>) {
        use MilestoneKind::{BufferSent, IsrShrunk, LeaderElected, ProducerRerouted, SessionExpired};
        let at_us = event.at;
        match event.fact {
            Fact::BrokerFenced { broker, why } => {
                self.expired = (why == FenceWhy::SessionExpired).then_some((broker, at_us));
            }
            Fact::LeaderElected { partition, leader, .. } if Some(partition.topic) == topic => {
                let milestones = self.failovers.or_default(partition.index);
                milestones.clear();
                // The controller fences a broker and replaces it as a leader in one step.
                if let Some((from, _)) = self.expired.filter(|(_, expired_us)| *expired_us == at_us) {
                    let kinds = [SessionExpired, IsrShrunk, LeaderElected];
                    let (partition, to) = (partition.index, leader);
                    let about = About::Failover { partition, from, to };
                    milestones.extend(kinds.map(|kind| Milestone { kind, at_us, about }));
                }
            }
            Fact::Appended {
                partition,
                as_leader: true,
                ..
            } if Some(partition.topic) == topic => {
                if let Some(milestones) = self.failovers.get_mut(&partition.index)
                    && let Some(&last) = milestones.last()
                    && let About::Failover { to, .. } = last.about
                    && (last.kind, event.node) == (LeaderElected, NodeId::from(to))
                {
                    milestones.extend([ProducerRerouted, BufferSent].map(|kind| Milestone { kind, at_us, ..last }));
                }
            }
            _ => {}
        }
    }
}

/// Returns the number of salts that a key has got at `at_us`, if there are several.
fn new_salts(focus: Focus, at_us: Micros) -> Option<u32> {
    let salts = |rule: &KeyRule| match *rule {
        KeyRule::Salt {
            shards: salts @ 2.., ..
        } => Some(salts),
        _ => None,
    };
    let KeyRule::PerSubject(rules) = focus.key_rule() else {
        return salts(focus.key_rule());
    };
    let before = focus.key_rules_until(at_us.saturating_sub(1)).last()?;
    let mut changed = rules
        .iter()
        .filter(|(subject, rule)| salts(rule) != salts(before.of_subject(subject)));
    changed.find_map(|(_, rule)| salts(rule))
}

/// Returns the batch at `offset` in the log of `broker`.
pub(crate) fn entry_at(
    focus: Focus<'_>,
    broker: BrokerId,
    partition: PartitionId,
    offset: Offset,
) -> Option<&LogEntry> {
    focus
        .world()
        .replica_at(broker, partition)?
        .log()
        .entries_from(offset)
        .next()
}

/// Returns whether the fact concerns a partition of `topic`, or no partition at all. Without this filter, the fifty
/// partitions of `__consumer_offsets` would displace everything else. A coordinator load counts only if it loaded
/// groups.
fn concerns_topic(fact: &Fact, topic: Option<TopicId>) -> bool {
    match fact {
        Fact::CoordinatorLoaded { groups, .. } => *groups > 0,
        _ => fact
            .partition()
            .is_none_or(|partition| topic.is_none_or(|topic| partition.topic == topic)),
    }
}

/// The timeline mark of an event, if it has one. `yours` is `true` if the user caused the event.
#[must_use]
pub(crate) fn mark_of(event: &Event, labels: &Labels, yours: bool) -> Option<Mark> {
    let (kind, label) = match event.fact {
        // The user's own action, which causes this command, already has a mark.
        Fact::Commanded(CommandFact::HoldScript | CommandFact::For { .. }) => return None,
        Fact::Commanded(command) => of_command(command, yours, labels),
        fact => {
            let (kind, label) = fact.mark()?;
            if !concerns_topic(&fact, labels.topic) {
                return None;
            }
            // The label is a template, whose placeholders are the event's node and the fact's fields.
            let label = fill(label, labels, &mut |name| match name {
                "node" => Some(FieldValue::Node(event.node)),
                _ => fact.field(name),
            });
            (kind, label)
        }
    };
    Some(Mark {
        at_us: event.at,
        kind,
        label,
        event: Some(*event),
    })
}

#[inline(never)]
fn of_command(command: CommandFact, yours: bool, labels: &Labels) -> (MarkKind, String) {
    let label = executed_command_label(command, labels);
    match (command.is_fault(), yours) {
        (true, true) => (MarkKind::Fault, format!("you {label}")),
        (true, false) => (MarkKind::Fault, label),
        (false, true) => (MarkKind::You, label),
        (false, false) => (MarkKind::Scenario, label),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::derived::why::command_label;
    use partitura_engine::base::Dictionary;
    use partitura_engine::command::ProcessFault;
    use partitura_engine::sim::Command;
    use partitura_engine::trace::Election;

    const TOPIC: Option<TopicId> = Some(TopicId(1));

    fn event(fact: Fact) -> Event {
        Event {
            id: 1,
            at: 5,
            node: NodeId::User,
            cause: 0,
            fact,
        }
    }

    fn mark_of(event: &Event, topic: Option<TopicId>, yours: bool) -> Option<Mark> {
        let dictionary = Dictionary::default();
        let names = Names {
            dictionary: &dictionary,
            topics: &[],
            brokers: BrokerIds::PLAIN,
        };
        super::mark_of(event, &Labels { names, topic }, yours)
    }

    #[test]
    fn only_leader_changes_after_the_first_election_are_marked() {
        let elected = |epoch| Fact::LeaderElected {
            partition: PartitionId {
                topic: TopicId(1),
                index: 2,
            },
            leader: BrokerId(3),
            epoch,
            how: Election::FromIsr,
        };
        assert_eq!(mark_of(&event(elected(0)), TOPIC, false), None);
        assert_eq!(
            mark_of(&event(elected(1)), TOPIC, false).unwrap().label,
            "P2 → broker 3"
        );
        let other = Some(TopicId(0));
        assert_eq!(
            mark_of(&event(elected(1)), other, false),
            None,
            "another topic's partitions are no rows"
        );
    }

    #[test]
    fn marks_separate_the_users_commands_from_the_scenarios() {
        let command = event(Fact::Commanded(CommandFact::Consumers(3)));
        assert_eq!(mark_of(&command, TOPIC, true).unwrap().kind, MarkKind::You);
        assert_eq!(mark_of(&command, TOPIC, false).unwrap().kind, MarkKind::Scenario);
    }

    #[test]
    fn a_users_fault_is_marked_as_theirs_and_a_start_is_not_a_fault() {
        let process = |fault| {
            let node = NodeId::Broker(3);
            event(Fact::Commanded(CommandFact::Process { node, fault }))
        };
        let crash = mark_of(&process(ProcessFault::Crash), TOPIC, true).unwrap();
        assert_eq!(
            (crash.kind, crash.label.as_str()),
            (MarkKind::Fault, "you crash broker 3")
        );
        let start = mark_of(&process(ProcessFault::Start), TOPIC, false).unwrap();
        assert_eq!(
            (start.kind, start.label.as_str()),
            (MarkKind::Scenario, "start broker 3")
        );
    }

    #[test]
    fn an_unregistered_broker_has_the_same_label_as_on_the_rest_of_the_page() {
        let names = Names {
            dictionary: &Dictionary::default(),
            topics: &[],
            brokers: BrokerIds::PLAIN,
        };
        let labels = Labels { names, topic: None };
        assert_eq!(
            command_label(&Command::Unregister(BrokerId(3)), &labels),
            "unregister broker 3"
        );
    }

    #[test]
    fn a_flood_of_fetches_does_not_displace_milestones() {
        let mut milestones = Milestones::default();
        milestones.absorb(&event(Fact::ConsumerClosed), TOPIC);
        for _ in 0..1000 {
            milestones.absorb(&event(Fact::Polled { records: 1 }), TOPIC);
        }
        assert_eq!(milestones.newest_first().count(), 1);
    }
}
