//! The facts that each milestone needs. One about a state is checked at its own moment.

use super::evidence::{Evidence, has_majority, partitions};
use partitura_engine::apps::application::Destination;
use partitura_engine::base::murmur2::partition_for_key;
use partitura_engine::base::{BrokerId, KeyId, Micros, NodeId};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Election, Event, Fact, FenceWhy};
use partitura_engine::wire::PartitionState;
use partitura_run::derived::milestone::{About, Finding, LagCause, Load, Milestone, RecordFate};

/// The same change of the ISR in several partitions is one milestone, if it takes no longer than this.
pub(super) const TOGETHER_US: Micros = 600_000;
/// A partition with a smaller lag may be said to have caught up. The page's own limit is stricter.
const CAUGHT_UP_LAG: u64 = 20;

/// The run at the moment of a milestone, or just after it.
pub(super) struct Witness<'a> {
    pub(super) evidence: &'a Evidence,
    pub(super) focus: Focus<'a>,
    /// The time of the last gesture.
    pub(super) gesture_us: Micros,
}

impl Witness<'_> {
    pub(super) fn confirms(&self, milestone: &Milestone) -> bool {
        let at_us = milestone.at_us;
        let changes = || self.evidence.changes.iter().rev();
        let happens = |is: &dyn Fn(&Event) -> bool| changes().any(|event| event.at == at_us && is(event));
        // A controller that is cut off can elect several leaders in one microsecond.
        let is_elected = |index: u16, named: BrokerId| {
            changes().any(|event| {
                matches!(event.fact, Fact::LeaderElected { partition, leader, .. }
                    if (partition.index, leader) == (index, named) && event.at <= at_us)
            })
        };
        match &milestone.about {
            &About::Failover {
                partition, from, to, ..
            } => {
                let why = FenceWhy::SessionExpired;
                let has_expired = changes().any(|event| event.fact == Fact::BrokerFenced { broker: from, why });
                has_expired && is_elected(partition, to)
            }
            &About::Elected {
                partition: index,
                leader: named,
                is_unclean,
            } => happens(&|event| {
                matches!(event.fact, Fact::LeaderElected { partition, leader, how, .. }
                    if (partition.index, leader, how == Election::Unclean) == (index, named, is_unclean))
            }),
            About::NoLeader { partition: index } => {
                happens(&|event| matches!(event.fact, Fact::LeaderLost { partition, .. } if partition.index == *index))
            }
            About::Isr {
                broker,
                joins,
                partitions,
            } => partitions.iter().all(|index| {
                changes().take_while(|event| event.at >= at_us).any(|event| {
                    matches!(event.fact, Fact::IsrChanged { partition, isr, .. }
                        if partition.index == *index && isr.contains(*broker) == *joins)
                })
            }),
            About::MemberRemoved { consumer: number } => happens(
                &|event| matches!(event.fact, Fact::MemberRemoved { consumer, .. } if consumer.number() == *number),
            ),
            About::PollTimedOut { consumer } => {
                happens(&|event| (event.fact, event.node) == (Fact::PollTimedOut, NodeId::Consumer(*consumer)))
            }
            About::Rebalanced {
                partitions,
                stopped,
                moved,
            } => {
                let has_moved = |(partition, owner): &(u16, u8)| self.reads(*owner, *partition);
                stopped <= partitions && moved.iter().all(has_moved)
            }
            About::Load(load) => self.confirms_load(load),
            About::Result(result) => {
                self.confirms_finding(&result.finding) && result.load.iter().all(|load| self.confirms_load(load))
            }
            // The session checks harm and totals with the counters. The film checks the steps that have a hold.
            About::Harm(_) | About::PartialCounts { .. } | About::Salt { .. } | About::Record { .. } => true,
            About::Gesture { .. } | About::GroupReady { .. } => true,
        }
    }

    fn state(&self, index: u16) -> Option<&PartitionState> {
        let id = self.focus.topic_id()?.partition_at(index);
        self.focus.world().authoritative_image().partitions.get(&id)
    }

    fn reads(&self, number: u8, index: u16) -> bool {
        let id = self.focus.topic_id().map(|topic| topic.partition_at(index));
        let consumer = self.focus.consumer(number);
        consumer.is_some_and(|consumer| consumer.owned().any(|owned| Some(owned.partition) == id))
    }

    /// The partitions that have got a record about `key` since the gesture.
    fn partitions_of(&self, key: KeyId) -> Vec<u16> {
        let sent = self.evidence.sent_us.range((key, 0)..=(key, u16::MAX));
        sent.filter(|(_, at_us)| **at_us > self.gesture_us)
            .map(|((_, index), _)| *index)
            .collect()
    }

    fn confirms_load(&self, load: &Load) -> bool {
        let evidence = self.evidence;
        match load {
            Load::FallsBehind {
                cause: LagCause::HotKeys(hot),
                ..
            } => hot
                .iter()
                .all(|(key, index)| evidence.homes.get(key) == Some(index) && evidence.falls_behind(*index)),
            Load::FallsBehind { partition, .. } => evidence.falls_behind(*partition),
            Load::StaysBehind { partition } | Load::CatchesUp { partition } => {
                evidence.recent_lags(*partition).any(|lag| lag > 0)
            }
            Load::CaughtUp { partition } => {
                let per_s = u64::from(self.focus.rate());
                evidence.recent_lags(*partition).any(|lag| lag < CAUGHT_UP_LAG + per_s)
            }
            Load::KeepsUp => true,
        }
    }

    fn confirms_finding(&self, finding: &Finding) -> bool {
        let focus = self.focus;
        match *finding {
            Finding::NotDone { .. } => focus.last_not_done().is_some(),
            Finding::KeyPlaced { key, partition } | Finding::Collides { key, partition } => {
                self.partitions_of(key) == [partition]
            }
            Finding::Spread { key, ref partitions } => self.partitions_of(key) == *partitions,
            Finding::KeysMoved {
                before,
                after,
                moved,
                keys,
            } => {
                let place = |key: &KeyId, count: u16| {
                    partition_for_key(focus.dictionary().key_text(*key).as_bytes(), count.into())
                };
                let all_moved = focus
                    .keys()
                    .iter()
                    .filter(|key| place(key, before) != place(key, after))
                    .count() as u64;
                let split = focus.keys().len() as u64 - keys;
                partitions(focus).count() == usize::from(after) && (moved..=moved + split).contains(&all_moved)
            }
            Finding::NoMajority => !has_majority(focus),
            Finding::NoLeader { partition } => self.state(partition).is_some_and(|state| state.leader.is_none()),
            Finding::UnderMinIsr {
                partition,
                in_sync,
                needed,
            } => {
                in_sync < needed
                    && self
                        .state(partition)
                        .is_some_and(|state| state.isr.len() == usize::from(in_sync))
            }
            Finding::Leader {
                partition,
                leader,
                in_sync,
                replicas,
                ..
            } => self.state(partition).is_some_and(|state| {
                (state.leader, state.isr.len(), state.replicas.len()) == (Some(leader), in_sync.into(), replicas.into())
            }),
            Finding::Sharing {
                consumers,
                idle,
                partitions: count,
                ..
            } => {
                let members = focus
                    .group_named(focus.group().name())
                    .map_or(0, |(_, group)| group.members().count());
                (members, partitions(focus).count()) == (consumers.into(), count.into()) && idle <= consumers
            }
            Finding::TakenOver { ref partitions, by } => {
                by.is_none_or(|by| partitions.iter().all(|index| self.reads(by, *index)))
            }
            Finding::StillMember { consumer } => {
                let group = focus.group_named(focus.group().name());
                group.is_some_and(|(_, group)| group.members().any(|(node, ..)| node == NodeId::Consumer(consumer)))
            }
            Finding::Record {
                ref record,
                fate,
                failures,
            } => {
                let (last, all_failures) = self.evidence.fates.get(&record.id).copied().unwrap_or_default();
                let has_fate = match fate {
                    RecordFate::Processed => matches!(last, Some(Fact::RecordProcessed { .. })),
                    RecordFate::Skipped => matches!(last, Some(Fact::RecordSkipped { .. })),
                    RecordFate::Dead => matches!(
                        last,
                        Some(Fact::RecordStoredOn {
                            to: Destination::DeadLetters,
                            ..
                        })
                    ),
                    RecordFate::Blocks(index) => self.evidence.is_blocked(focus, index),
                    RecordFate::Lost | RecordFate::Refused | RecordFate::Waits => {
                        !matches!(last, Some(Fact::RecordProcessed { .. } | Fact::RecordSkipped { .. }))
                    }
                };
                has_fate && failures <= all_failures
            }
            Finding::Blocked { partition } | Finding::AwaitsAttempt { partition } => {
                self.evidence.is_blocked(focus, partition)
            }
            Finding::DeadLettersWait(count) => count == focus.retries().dead,
            Finding::Failures { attempts } => {
                attempts <= self.evidence.fates.values().map(|(_, count)| u64::from(*count)).sum()
            }
            Finding::Applied(_)
            | Finding::Redundant(_)
            | Finding::Load
            | Finding::Replayed { .. }
            | Finding::OtherGroup { .. }
            | Finding::Unblocked { .. } => true,
        }
    }
}
