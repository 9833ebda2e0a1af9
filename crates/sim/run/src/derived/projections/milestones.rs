//! The list of a run's milestones, and those of them that follow from single events.

use super::traffic::{NamedRecord, RecordId};
use crate::derived::milestone::{About, Milestone, MilestoneStep};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{BrokerId, Micros, NodeId, Offset, PartitionId, ShortMap};
use partitura_engine::command::CommandFact;
use partitura_engine::log::LogEntry;
use partitura_engine::setup::Setting;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Election, Event, Fact, FenceWhy};
use std::collections::VecDeque;

/// The most milestones in the list.
const MAX_LISTED: usize = 200;
/// The most failed attempts of one record that are listed after a gesture. One that is retried in place fails without end.
const MAX_FAILURES: usize = 5;

/// The milestones of the shown topic and group.
#[derive(Debug, Clone, Default)]
pub struct Milestones {
    list: VecDeque<Milestone>,
    /// The last broker whose session has expired, and when.
    expired: Option<(BrokerId, Micros)>,
    /// The last follower that a leader has found to lag.
    lagging: Option<BrokerId>,
    isrs: ShortMap<u16, Vec<BrokerId>>,
    /// The steps that a picture needs, however many milestones have come since: of the last failover of each partition,
    /// of the last change of the key rule if that was a salt, and of each named record.
    failovers: ShortMap<u16, Vec<Milestone>>,
    salt: Vec<Milestone>,
    records: ShortMap<RecordId, Vec<Milestone>>,
}

impl Milestones {
    /// The most recent milestones, the oldest first.
    pub fn all(&self) -> impl DoubleEndedIterator<Item = &Milestone> + Clone {
        self.list.iter()
    }

    /// The steps of the last failover of that partition of the shown topic, in their order.
    pub fn of_failover(&self, partition: u16) -> &[Milestone] {
        self.failovers.get(&partition).map_or(&[], Vec::as_slice)
    }

    /// The steps of the salt that the shown topic's keys have been given last, in their order.
    pub fn of_salt(&self) -> &[Milestone] {
        &self.salt
    }

    /// The steps of a named record, in their order.
    pub fn of_record(&self, record: RecordId) -> &[Milestone] {
        self.records.get(&record).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn push(&mut self, milestone: Milestone) {
        if self.list.len() == MAX_LISTED {
            self.list.pop_front();
        }
        self.list.push_back(milestone);
    }

    /// Replaces the milestone of the newest press, because that has another command.
    pub(crate) fn replace_press(&mut self, milestone: Milestone) {
        let is_of_press = |one: &&mut Milestone| matches!(one.about, About::Gesture { .. } | About::Result(_));
        if let Some(old) = self.list.iter_mut().rfind(is_of_press) {
            *old = milestone;
        }
    }

    /// Notes a new salt, and what the event does to one of the `named` records. Failed attempts are listed only while a
    /// result is awaited.
    pub(super) fn follow_records(&mut self, event: &Event, focus: Focus, named: &[NamedRecord], awaits_result: bool) {
        use MilestoneStep::{Failed, Forwarded, Hashed, Partitioned, Processed, Stored};
        if let Fact::Commanded(command) = event.fact {
            self.follow_salt(command, event.at, focus);
        }
        let Some(partition) = event.fact.partition().filter(|_| !named.is_empty()) else {
            return;
        };

        let mut add = |step, at_us, id: RecordId| {
            if let Some(record) = named.iter().find(|record| record.id == id) {
                self.records.retain(|id, _| named.iter().any(|record| record.id == *id));
                let about = About::Record {
                    step,
                    id,
                    text: record.text.clone(),
                    topic: partition.topic,
                    partition: partition.index,
                };
                let is_news = record.text.is_some() && self.is_news(step, id, awaits_result);
                self.add_step_of_record(id, Milestone::new(at_us, about), is_news);
            }
        };
        match event.fact {
            Fact::AttemptFailed { subject, sequence, .. } => add(Failed, event.at, (subject, sequence)),
            Fact::RecordProcessed { subject, sequence, .. } => add(Processed, event.at, (subject, sequence)),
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
                        add(Forwarded, event.at, record.id());
                    } else if Some(partition.topic) == focus.topic_id() {
                        if record.key.is_some() {
                            add(Hashed, entry.batch.sent_us(index), record.id());
                            add(Partitioned, entry.batch.sent_us(index), record.id());
                        }
                        add(Stored, event.at, record.id());
                    }
                }
            }
            _ => {}
        }
    }

    fn is_news(&self, step: MilestoneStep, record: RecordId, awaits_result: bool) -> bool {
        let is_alike = |one: &&Milestone| match one.about {
            About::Record { id, .. } => id == record && one.step() == Some(step),
            _ => false,
        };
        match step {
            // The hash comes before the event that shows it, so it has only its hold.
            MilestoneStep::Hashed | MilestoneStep::Partitioned => false,
            // A new leader stores a record again, which is a step of its failover.
            MilestoneStep::Stored => !self.of_record(record).iter().any(|one| is_alike(&one)),
            MilestoneStep::Failed => {
                let since_gesture = self
                    .all()
                    .rev()
                    .take_while(|one| !matches!(one.about, About::Gesture { .. }));
                awaits_result && since_gesture.filter(is_alike).count() < MAX_FAILURES
            }
            _ => true,
        }
    }

    fn add_step_of_record(&mut self, id: RecordId, milestone: Milestone, is_news: bool) {
        /// Enough for a record to pass a few retry topics twice.
        const MAX_OF_RECORD: usize = 32;
        if is_news {
            self.push(milestone.clone());
        }
        let steps = self.records.or_default(id);
        // The beginning of its way stays, and so does the end.
        if steps.len() == MAX_OF_RECORD {
            steps.remove(MAX_OF_RECORD / 2);
        }
        steps.push(milestone);
    }

    fn follow_salt(&mut self, command: CommandFact, at_us: Micros, focus: Focus) {
        use MilestoneStep::{Hashed, KeySplit, Partitioned};
        /// The holds of a salt are over after this time.
        const SALT_SHOWN_US: Micros = 1_000;
        // A user who acts while a salt is being shown wants to see the new action.
        if self.salt.iter().any(|one| at_us < one.at_us + SALT_SHOWN_US) {
            self.list.retain(|one| !self.salt.contains(one));
            self.salt.clear();
        }
        if let CommandFact::Key(_) = command {
            self.salt.clear();
            if let Some(salts) = new_salts(focus, at_us) {
                for step in [KeySplit, Hashed, Partitioned] {
                    let milestone = Milestone::new(at_us, About::Salt { step, salts });
                    self.salt.push(milestone.clone());
                    self.push(milestone);
                }
            }
        }
    }

    /// Notes a change of a leader, of an ISR, or of the group's members.
    pub(super) fn absorb(&mut self, event: &Event, focus: Focus) {
        let at_us = event.at;
        let is_shown = |partition: PartitionId| Some(partition.topic) == focus.topic_id();
        let is_member = |node: NodeId| focus.group_of(node).is_some_and(|name| **name == *focus.group().name());
        match event.fact {
            Fact::BrokerFenced { broker, why } => {
                self.expired = (why == FenceWhy::SessionExpired).then_some((broker, at_us));
            }
            Fact::LeaderElected {
                partition, epoch: 0, ..
            } if is_shown(partition) => {
                let state = focus.authoritative_image().partitions.get(&partition);
                let isr = state.map_or_default(|state| state.isr.to_vec());
                self.isrs.insert(partition.index, isr);
            }
            Fact::LeaderElected {
                partition, leader, how, ..
            } if is_shown(partition) => self.note_election(partition.index, leader, how, at_us, focus),
            Fact::LeaderLost { partition, .. } if is_shown(partition) => {
                let partition = partition.index;
                self.push(Milestone::new(at_us, About::NoLeader { partition }));
            }
            Fact::IsrProposed { partition, from, to } if is_shown(partition) => {
                self.lagging = from.iter().find(|broker| !to.contains(*broker));
            }
            Fact::IsrChanged { partition, isr, .. } if is_shown(partition) => {
                self.note_isr(partition.index, &Vec::from_iter(isr.iter()), at_us, focus);
            }
            Fact::Appended {
                partition,
                as_leader: true,
                ..
            } if is_shown(partition) => self.note_append(partition.index, event),
            Fact::MemberRemoved {
                consumer,
                has_successor: false,
            } if is_member(consumer) => {
                let consumer = consumer.number();
                let removed = Milestone::new(at_us, About::MemberRemoved { consumer });
                self.push(removed.with_timer(Setting::SESSION_TIMEOUT_MS, focus));
            }
            Fact::PollTimedOut if is_member(event.node) => {
                let consumer = event.node.number();
                let leaves = Milestone::new(at_us, About::PollTimedOut { consumer });
                self.push(leaves.with_timer(Setting::MAX_POLL_INTERVAL_MS, focus));
            }
            _ => {}
        }
    }

    /// The broker whose session has expired in this microsecond.
    fn expired_at(&self, at_us: Micros) -> Option<BrokerId> {
        self.expired
            .filter(|(_, when)| *when == at_us)
            .map(|(broker, _)| broker)
    }

    fn note_election(&mut self, partition: u16, leader: BrokerId, how: Election, at_us: Micros, focus: Focus) {
        use MilestoneStep::{IsrShrunk, LeaderElected, SessionExpired};
        // A leader from outside the ISR enters it without having caught up.
        self.list.retain_mut(|one| match &mut one.about {
            About::Isr {
                broker,
                joins: true,
                partitions,
            } if (*broker, one.at_us) == (leader, at_us) => {
                partitions.retain(|index| *index != partition);
                !partitions.is_empty()
            }
            _ => true,
        });
        // The controller fences a broker and replaces it as a leader in one step.
        let steps = self.expired_at(at_us).map_or_default(|from| {
            let to = leader;
            let about = |step| About::Failover {
                step,
                partition,
                from,
                to,
            };
            vec![
                Milestone::new(at_us, about(SessionExpired)).with_timer(Setting::BROKER_SESSION_TIMEOUT_MS, focus),
                Milestone::new(at_us, about(IsrShrunk)),
                Milestone::new(at_us, about(LeaderElected)),
            ]
        });
        // The stage shows the first partition, so only its failover is listed step by step.
        let is_stepped = partition == 0 && !steps.is_empty();
        let is_unclean = how == Election::Unclean;
        if is_stepped {
            // One of the steps says that the broker leaves the ISR.
            let is_repeated =
                |one: &Milestone| one.at_us == at_us && matches!(one.about, About::Isr { joins: false, .. });
            self.list.retain(|one| !is_repeated(one));
            steps.iter().for_each(|step| self.push(step.clone()));
        }
        if !is_stepped || is_unclean {
            let about = About::Elected {
                partition,
                leader,
                is_unclean,
            };
            self.push(Milestone::new(at_us, about));
        }
        self.failovers.insert(partition, steps);
    }

    fn note_append(&mut self, partition: u16, event: &Event) {
        use MilestoneStep::{BufferSent, LeaderElected, ProducerRerouted};
        let last = self.of_failover(partition).last().map(|last| last.about.clone());
        if let Some(About::Failover { step, from, to, .. }) = last
            && (step, event.node) == (LeaderElected, NodeId::from(to))
        {
            for step in [ProducerRerouted, BufferSent] {
                let about = About::Failover {
                    step,
                    partition,
                    from,
                    to,
                };
                let milestone = Milestone::new(event.at, about);
                if partition == 0 {
                    self.push(milestone.clone());
                }
                self.failovers.or_default(partition).push(milestone);
            }
        }
    }

    fn note_isr(&mut self, partition: u16, isr: &[BrokerId], at_us: Micros, focus: Focus) {
        let Some(before) = self.isrs.insert(partition, isr.to_vec()) else {
            return;
        };
        let has_step = self.of_failover(0).first().is_some_and(|step| step.at_us == at_us);
        for &broker in before.iter().filter(|broker| !isr.contains(broker) && !has_step) {
            let timer = if self.expired_at(at_us) == Some(broker) {
                Some(Setting::BROKER_SESSION_TIMEOUT_MS)
            } else {
                (self.lagging == Some(broker)).then_some(Setting::REPLICA_LAG_TIME_MAX_MS)
            };
            self.add_isr_change(broker, false, partition, at_us, timer.map(|timer| (timer, focus)));
        }
        for &broker in isr.iter().filter(|broker| !before.contains(broker)) {
            self.add_isr_change(broker, true, partition, at_us, None);
        }
    }

    /// The same change in several partitions is one milestone.
    fn add_isr_change(
        &mut self,
        broker: BrokerId,
        joins: bool,
        partition: u16,
        at_us: Micros,
        timer: Option<(&Setting, Focus)>,
    ) {
        /// Each leader notices by itself that a follower has caught up, within one fetch.
        const TOGETHER_US: Micros = 600_000;
        let recent = self
            .list
            .iter_mut()
            .rev()
            .take_while(|one| at_us < one.at_us + TOGETHER_US);
        for one in recent {
            if let About::Isr {
                broker: other,
                joins: has_joined,
                partitions,
            } = &mut one.about
                && (*other, *has_joined) == (broker, joins)
                && !partitions.contains(&partition)
            {
                return partitions.insert(partitions.partition_point(|index| *index < partition), partition);
            }
        }
        let partitions = vec![partition];
        let milestone = Milestone::new(
            at_us,
            About::Isr {
                broker,
                joins,
                partitions,
            },
        );
        self.push(match timer {
            Some((setting, focus)) => milestone.with_timer(setting, focus),
            None => milestone,
        });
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
