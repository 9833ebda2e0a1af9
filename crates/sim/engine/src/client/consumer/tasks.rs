//! How the consumer of Kafka Streams differs from a plain one. It works in *tasks*, each being the partitions with the
//! same number in all topics.

use super::modern::State;
use super::{Consumer, RecordRange};
use crate::assignor::{MemberSubscription, Strategy};
use crate::base::{EventId, Micros, ShortMap, TopicId};
use crate::node::{ClientTimer, Ctx};
use std::collections::VecDeque;

/// Assigns whole Kafka Streams tasks, so that a member has both sides of a join. `topics` lists each topic with its
/// number of partitions.
pub(super) fn assign(
    strategy: Strategy,
    topics: &[(TopicId, u32)],
    members: &[MemberSubscription<TopicId>],
) -> Vec<Vec<(TopicId, u32)>> {
    // There are as many tasks as the largest topic has partitions, so assign that topic on behalf of all.
    let Some(&(largest, tasks)) = topics.iter().max_by_key(|(_, partitions)| *partitions) else {
        return vec![Vec::new(); members.len()];
    };
    let owned_tasks = |member: &MemberSubscription<TopicId>| -> Vec<(TopicId, u32)> {
        let owned = member.owned.iter().copied();
        owned.filter(|(topic, _)| *topic == largest).collect()
    };
    let owned_by_member: Vec<_> = members.iter().map(owned_tasks).collect();
    let subscribed = [largest];
    let members: Vec<MemberSubscription<TopicId>> = members
        .iter()
        .zip(&owned_by_member)
        .map(|(member, owned)| MemberSubscription {
            topics: &subscribed,
            owned,
            ..*member
        })
        .collect();

    // A task consists of the partition with its number in each topic.
    let partitions_of = |assigned: Vec<(TopicId, u32)>| {
        let mut partitions = Vec::new();
        for &(topic, partition_count) in topics {
            let numbers = assigned.iter().map(|(_, task)| *task);
            partitions.extend(numbers.filter(|task| *task < partition_count).map(|task| (topic, task)));
        }
        partitions
    };
    strategy
        .assign(&[(largest, tasks)], &members)
        .into_iter()
        .map(partitions_of)
        .collect()
}

impl Consumer {
    /// Whether the next [`Consumer::poll_group`] revokes tasks. The application should commit first, as it would in
    /// `onPartitionsRevoked`.
    pub(crate) fn is_about_to_revoke(&mut self, ctx: &mut Ctx) -> bool {
        self.handle_deferred_response(ctx);
        let reconciles = self
            .modern
            .as_ref()
            .is_some_and(|modern| modern.state == State::Reconciling);
        self.membership.is_revoking
            || (reconciles && self.fetcher.owned.iter().any(|owned| self.is_giving_up(owned.id)))
    }

    /// Whether the consumer has sent JoinGroup and still waits for its assignment, and so cannot commit.
    pub(crate) fn is_rebalancing(&self) -> bool {
        self.membership.is_rebalancing()
    }

    /// Like [`Consumer::poll_records`], but each task gets the records of its partitions in the order of their
    /// timestamps (KIP-353). `max_idle_us` is `max.task.idle.ms`. Returns whether there were any records.
    pub(crate) fn poll_by_timestamp(
        &mut self,
        (max_records, max_idle_us): (u32, Option<Micros>),
        into: &mut VecDeque<RecordRange>,
        ctx: &mut Ctx,
    ) -> bool {
        // Each task is a list of slots: the indexes of its partitions among those that the consumer owns.
        let mut tasks: ShortMap<u16, Vec<usize>> = ShortMap::new();
        for (slot, owned) in self.fetcher.owned.iter().enumerate() {
            tasks.or_default(owned.id.index).push(slot);
        }
        let mut tasks: Vec<Vec<usize>> = tasks.into_values().collect();

        // The number of records so far, and the trace event of the fetch that brought the first.
        let mut polled: Option<(u32, EventId)> = None;
        // The tasks take turns, one record each, so that a backlog of one does not hold up the others. A task drops
        // out when it has no record ready.
        while !tasks.is_empty() && polled.is_none_or(|(records, _)| records < max_records) {
            tasks.retain(|slots| {
                if polled.is_some_and(|(records, _)| records >= max_records) {
                    return false;
                }
                let Some(slot) = self.next_of_task(slots, max_idle_us, ctx) else {
                    return false;
                };

                let one_record = (slot, 1);
                let taken = self.fetcher.collect_from(one_record, into, &mut self.events, ctx);
                if let Some((records, fetched)) = taken {
                    let (total, _) = polled.get_or_insert((0, fetched));
                    *total += records;
                }
                taken.is_some()
            });
        }
        self.end_poll(polled, ctx)
    }

    /// Returns the slot of the partition with the task's oldest buffered record. `None` if there is none, or if the
    /// task must wait for a partition with an empty buffer: as long as that has lag, and otherwise for `max_idle_us`
    /// (KIP-695). A slot is a partition's index among those that the consumer owns.
    fn next_of_task(&mut self, slots: &[usize], max_idle_us: Option<Micros>, ctx: &mut Ctx) -> Option<usize> {
        let mut heads = Vec::new();
        let mut empty = Vec::new();
        for &slot in slots {
            if let Some(timestamp) = self.fetcher.next_timestamp(slot, ctx) {
                self.fetcher.owned[slot].idle_since = None;
                heads.push((timestamp, slot));
            } else {
                // Markers and aborted records must leave the buffer, or the partition is not fetched again. Asking for
                // one record skips them, and returns nothing.
                self.fetcher
                    .collect_from((slot, 1), &mut VecDeque::new(), &mut self.events, ctx);
                empty.push(slot);
            }
        }

        let (_, oldest) = heads.into_iter().min()?;
        let Some(max_idle_us) = max_idle_us else {
            return Some(oldest);
        };

        // An empty buffer may yet get an older record, so the task waits for it (`max.task.idle.ms`).
        for slot in empty {
            let may_have_lag = self.current_lag(self.fetcher.owned[slot].id) != Some(0);
            let owned = &mut self.fetcher.owned[slot];
            if may_have_lag {
                owned.idle_since = None;
                return None;
            }
            let until = owned.idle_since.get_or_insert(ctx.now()).saturating_add(max_idle_us);
            if ctx.now() < until {
                self.fetcher.alarm.arm(until, ClientTimer::FetchRetry, ctx);
                return None;
            }
        }
        Some(oldest)
    }
}
