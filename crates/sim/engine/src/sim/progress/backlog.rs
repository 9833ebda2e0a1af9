//! Finds where a group stands in a log, and counts the records that wait for it.

use crate::apps::application::ConsumerRole;
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{Micros, NodeId, Offset, PartitionId};
use crate::client::consumer::Consumer;
use crate::log::Log;
use crate::server::coordinator::Group;
use crate::sim::{AuthoritativeReplica, Focus, ReadableLog, RealMember};
use std::ops::Range;
use tiny_sort::stable::sort_by_key;

/// The consumers of a group that have one role, with what is looked up once for all their partitions.
pub(super) struct GroupReader<'w> {
    focus: Focus<'w>,
    role: ConsumerRole,
    name: String,
    at_coordinator: Option<&'w Group>,
    real_members: Vec<RealMember<'w>>,
    skips_aborted: bool,
}

/// The records that wait for a group in a partition at one moment.
#[derive(Debug, Clone, Copy)]
pub(super) struct Backlog {
    version: LogVersion,
    /// Whether aborted records were left out. A redeployment can change that.
    skips_aborted: bool,
    /// The number of the consumer that has a position, or that holds removed records.
    pub(super) consumer: Option<u8>,
    pub(super) next: Offset,
    /// The offset from which on records may still be aborted, and so stop waiting.
    stable_end: Offset,
    /// The high watermark.
    end: Offset,
    /// The highest end so far. A new leader's high watermark can be lower for a while, and its records arrive only once.
    highest_end: Offset,
    /// The records from `next` to `stable_end`.
    stable: u64,
    /// The records from `stable_end` to the high watermark.
    unstable: u64,
    /// The records after `next` that workers have finished already.
    finished_ahead: u64,
    /// The records that the consumer has fetched and will still process, although the log has removed them since.
    only_fetched: u64,
}

/// Within one version a log only grows.
type LogVersion = (AuthoritativeReplica, u32);

impl Backlog {
    pub(super) fn waiting(&self) -> u64 {
        (self.stable + self.unstable + self.only_fetched).saturating_sub(self.finished_ahead)
    }
}

impl<'w> GroupReader<'w> {
    pub(super) fn new(focus: Focus<'w>, role: ConsumerRole) -> Self {
        let name = focus.group().name_for(role);
        let mut real_members = focus.world().real_members();
        real_members.retain(|member| **member.at_coordinator.id() == name);
        Self {
            focus,
            role,
            at_coordinator: focus.world().group_named(&name).map(|(_, group)| group),
            name,
            real_members,
            skips_aborted: focus.group().skips_aborted(role),
        }
    }

    pub(super) fn partitions(&self) -> impl Iterator<Item = PartitionId> + use<> {
        self.focus.partitions_for(self.role)
    }

    pub(super) fn committed(&self, id: PartitionId) -> Option<Offset> {
        self.focus.committed_by(&self.name, self.at_coordinator, id)
    }

    /// Returns where the group would go on after a restart. A missing commit is not offset 0: the group then stands
    /// where `auto.offset.reset` has put it, or else at the log start.
    pub(super) fn resumes_at(&self, id: PartitionId, log: &Log) -> Offset {
        let handled = &self.focus.downstreams[self.focus.group].handled;
        match self.committed(id) {
            Some(committed) => committed,
            None if self.is_ended_console() => log.end(),
            None => handled.reset_to(id).max(log.start()),
        }
    }

    /// Whether the group has only had console consumers, which have all ended. Without a commit, nothing waits for it.
    fn is_ended_console(&self) -> bool {
        let mut apps = self.focus.consumer_apps_of(&self.name).peekable();
        let has_ended = |(number, app): (u8, &ConsumerApp)| {
            app.config().printing.is_some() && !self.focus.is_alive(NodeId::Consumer(number))
        };
        apps.peek().is_some() && apps.all(has_ended)
    }

    /// Returns the consumer that reads the partition, and the offset that it will process next. For a real client, that
    /// is as far as it has fetched.
    pub(super) fn position(&self, id: PartitionId) -> Option<(u8, Offset)> {
        if let Some(member) = self.real_owner(id) {
            return Some((member.number, self.focus.position_of(member, id)?));
        }
        let (number, owned) = self.focus.owner_with_position(&self.name, id)?;
        Some((number, owned.processed))
    }

    /// Returns the number of the member that believes it owns the partition. If two do, the higher generation wins: the
    /// other has not yet noticed that it lost the partition.
    pub(super) fn owner(&self, id: PartitionId) -> Option<u8> {
        let consumers = self.focus.consumers_of(&self.name);
        let owners = consumers.filter(|(_, consumer)| consumer.is_member_or_assigned() && consumer.slot(id).is_some());
        let latest = owners.max_by_key(|(_, consumer)| consumer.generation());
        let is_current = |(number, consumer): &(u8, &Consumer)| {
            let mut owned = consumer.owned().filter(|owned| owned.partition == id);
            !owned.any(|owned| self.focus.is_superseded(&self.name, *number, &owned))
        };
        latest
            .filter(is_current)
            .map(|(number, _)| number)
            .or_else(|| Some(self.real_owner(id)?.number))
    }

    fn real_owner(&self, id: PartitionId) -> Option<&RealMember<'w>> {
        self.real_members.iter().find(|member| member.partitions.contains(&id))
    }

    pub(super) fn unowned_us(&self, id: PartitionId) -> Micros {
        let focus = self.focus;
        match focus.group_key(&self.name).and_then(|key| focus.trace.groups().of(key)) {
            // The time without an owner is tracked for simulated consumers only.
            Some(history) if self.real_members.is_empty() => history.unowned_us(id, focus.now),
            _ => 0,
        }
    }

    /// Returns the offset ranges from `position` on that workers have started, each with whether it is finished.
    pub(super) fn begun(&self, id: PartitionId, position: Option<Offset>) -> Vec<(Range<Offset>, bool)> {
        let apps = self.focus.consumer_apps_of(&self.name);
        let mut per_consumer = apps.map(|(_, app)| app.begun_by_workers(id));
        // A list that starts elsewhere is left over from an earlier owner.
        let begun = per_consumer.find(|begun| begun.first().is_some_and(|(first, _)| Some(first.start) == position));
        begun.unwrap_or_default()
    }

    /// Counts the waiting records. With an `earlier` backlog of the same log, it reads only what has changed since.
    pub(super) fn backlog(&self, id: PartitionId, readable: ReadableLog, earlier: Option<&Backlog>) -> Backlog {
        let ReadableLog { log, end, .. } = readable;
        let count = |offsets| log.records_in(offsets, self.skips_aborted);
        let (consumer, position) = self.position(id).unzip();
        let next = position.unwrap_or_else(|| self.resumes_at(id, log)).max(log.start());
        let stable_end = if self.skips_aborted { log.last_stable(end) } else { end };
        let version = (readable.replica, log.rewrites());

        let has_moved_on = |earlier: &&Backlog| {
            let is_in_order = [log.start(), earlier.next, next, earlier.stable_end, stable_end].is_sorted();
            earlier.version == version && earlier.skips_aborted == self.skips_aborted && is_in_order
        };
        let stable = match earlier.filter(has_moved_on) {
            Some(earlier) => {
                (earlier.stable + count(earlier.stable_end..stable_end)).saturating_sub(count(earlier.next..next))
            }
            None => count(next..stable_end),
        };
        let finished = self
            .begun(id, position)
            .into_iter()
            .filter(|(_, is_finished)| *is_finished);
        // The position does not tell what a consumer holds: a reset clears it, and then moves it past the last poll.
        let holder = if log.may_have_removed(Offset::ZERO) {
            let is_alive = |number: &u8| self.focus.is_alive(NodeId::Consumer(*number));
            consumer.or_else(|| self.owner(id).filter(is_alive))
        } else {
            None
        };
        let only_fetched = holder.map_or(0, |number| self.only_fetched(number, id, log));
        Backlog {
            version,
            skips_aborted: self.skips_aborted,
            consumer: if only_fetched > 0 { holder } else { consumer },
            next,
            stable_end,
            end,
            highest_end: earlier.map_or(end, |earlier| earlier.highest_end.clamp(end, log.end())),
            stable,
            unstable: count(stable_end.max(next)..end),
            finished_ahead: finished.map(|(offsets, _)| count(offsets)).sum(),
            only_fetched,
        }
    }

    /// Counts the records that a simulated consumer holds and has not finished, and that `log` no longer has.
    fn only_fetched(&self, number: u8, id: PartitionId, log: &Log) -> u64 {
        let Some(app) = self.focus.consumer_app(number) else {
            return 0;
        };
        let held = app.held_batches(id);
        let mut held = Vec::from_iter(held.filter(|(_, offsets)| log.may_have_removed(offsets.start)));
        sort_by_key(&mut held, |(_, offsets)| offsets.start);
        // After a rebalance, a worker can still have a record that the consumer has fetched again. It counts once.
        let mut counted_until = Offset::ZERO;
        let mut removed = 0;
        for (entry, offsets) in held {
            let offsets = offsets.start.max(counted_until).min(offsets.end)..offsets.end;
            counted_until = counted_until.max(offsets.end);
            let records = entry.index_of(offsets.end) - entry.index_of(offsets.start);
            removed += (records as u64).saturating_sub(log.records_in(offsets, false));
        }
        removed
    }

    /// Returns the records that have arrived between two backlogs, and those that were finished. An abort takes its
    /// records back, so the first can be negative. A new owner that repeats records counts in neither.
    pub(super) fn change(&self, readable: ReadableLog, earlier: &Backlog, now: &Backlog) -> (i64, u64) {
        let count = |offsets| readable.log.records_in(offsets, self.skips_aborted);
        let is_below_highest = now.end < now.highest_end || earlier.end < earlier.highest_end;
        let arrived = if is_below_highest {
            count(earlier.highest_end..readable.end).cast_signed()
        } else {
            count(earlier.stable_end.max(earlier.next)..readable.end).cast_signed() - earlier.unstable.cast_signed()
        };
        if now.consumer.is_none() || now.consumer != earlier.consumer {
            return (arrived, 0);
        }
        let of_removed = earlier.only_fetched.saturating_sub(now.only_fetched);
        let finished = count(earlier.next..now.next) + now.finished_ahead + of_removed;
        (arrived, finished.saturating_sub(earlier.finished_ahead))
    }
}
