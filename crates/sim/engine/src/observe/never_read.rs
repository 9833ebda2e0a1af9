//! Finds the records that a group has passed and will never read.
//!
//! The offsets tell where to look, and the identity of a record decides. A record at a skipped offset is not missed if
//! the group has received it from another offset, from a retry topic, or in the other region.

use crate::apps::application::{ConsumerRole, NeverRead, Sink};
use crate::base::{Offset, PartitionId, RecordSet, grown};
use crate::log::Log;
use crate::setup::GroupSetup;
use crate::sim::Focus;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::ops::Range;

/// The maximum number of records that one search reads, because the UI searches on every redraw. Beyond it, each
/// skipped offset counts as a missed record.
const MAX_READ: u64 = 50_000;

/// The records that a group will never read.
#[derive(Debug, Clone, Default)]
pub struct Missed {
    /// The missed records of each partition of the topic, by partition index.
    pub partitions: Vec<NeverRead>,
    /// The missed records in the group's retry topics and its DLQ.
    pub(crate) in_retry_topics: NeverRead,
    /// The missed records that are still in a log, by identity.
    pub(super) records: RecordSet,
}

impl Missed {
    pub(crate) fn total(&self) -> NeverRead {
        self.partitions.iter().copied().chain([self.in_retry_topics]).sum()
    }
}

/// The state of one search for missed records, across all topics and regions that hold the same records.
struct Search<'w> {
    /// The records that the group has processed, for each region.
    processed: [Option<&'w Sink>; 2],
    /// The records that are counted already.
    counted: RecordSet,
    /// How many more records the search may read.
    budget: u64,
}

impl<'w> Focus<'w> {
    /// Finds the records that the group has passed although it neither processed, deliberately skipped nor forwarded
    /// them. Each counts once.
    #[must_use]
    pub fn missed(self) -> Missed {
        self.missed_within(MAX_READ)
    }

    /// Counts the records that the group has passed and will never read, like [`Self::missed`], but reads up to
    /// `budget` records.
    pub(super) fn missed_within(self, budget: u64) -> Missed {
        // It is not known what a group of real clients, outside the simulation, has processed.
        if self.is_group_of_real_clients() {
            let partitions = self.topic_partitions().map(|_| NeverRead::default()).collect();
            return Missed {
                partitions,
                ..Missed::default()
            };
        }

        // With MirrorMaker, the group may read the same records in the second region, west. A record that it has
        // processed in either region is not missed.
        let west = self.in_west();
        let mut search = Search {
            processed: [self.applied(), west.and_then(Focus::applied)],
            counted: RecordSet::default(),
            budget,
        };

        let mut missed = Missed::default();
        for focus in [Some(self), west].into_iter().flatten() {
            for (id, _) in focus.topic_partitions() {
                let found = search.partition(focus, ConsumerRole::Main, id);
                let total = grown(&mut missed.partitions, id.index.into());
                *total = [*total, found].into_iter().sum();
            }
        }

        // Search the group's retry topics and its DLQ, too. A redeployment that drops one leaves its past as it is.
        let roles = BTreeSet::from_iter(self.group_so_far().flat_map(GroupSetup::side_roles)).into_iter();
        let of_retries = roles.flat_map(|role| self.partitions_for(role).map(move |id| (role, id)).collect::<Vec<_>>());
        missed.in_retry_topics = of_retries.map(|(role, id)| search.partition(self, role, id)).sum();
        missed.records = search.counted;
        missed
    }

    /// Counts the deleted offsets that the group has not reached yet. The group will never read them, but they count as
    /// [missed](Self::missed) only once it has passed them. Returns 0 if the group has never read the topic.
    #[must_use]
    pub fn deleted_unread(self) -> u64 {
        let name = self.group().name();
        let handled = &self.downstreams[self.group].handled;
        // Offsets tell nothing about a group that reads the same records in two regions. Nor is it known what a group
        // of real clients, outside the simulation, has processed.
        let reads_in_west = self.in_west().is_some_and(|west| west.reads().processed > 0);
        if reads_in_west || self.is_group_of_real_clients() {
            return 0;
        }

        let partitions = self.topic_partitions().filter_map(|(id, state)| {
            let (_, log) = self.authoritative_replica(id, state)?;
            let start = log.start();
            if start == 0 {
                return None; // Nothing was deleted.
            }
            // Records that the owner has fetched already are processed although the log has deleted them.
            let fetched = self
                .owner_with_position(name, id)
                .map(|(_, owned)| owned.processed + owned.buffered);
            let from = self.next_to_read(name, id, start).max(fetched.unwrap_or(Offset::ZERO));
            // Gaps are the offsets before the log start that the group has not handled. Count those from `from` on.
            let gaps = handled.gaps(id, start).into_iter();
            let unread = gaps.map(|gap| length(&(gap.start.max(from)..gap.end))).sum::<u64>();
            let has_started = from > 0 || self.reads().processed > 0;
            has_started.then_some(unread)
        });
        partitions.sum()
    }
}

impl Search<'_> {
    /// Counts the records of one partition that the group has passed without handling them. `role` says whether the
    /// partition is of the main topic, a retry topic or the DLQ.
    ///
    /// Searches the gaps: the ranges of offsets before the group's next one that the group has not handled. Their
    /// records are read where possible. Otherwise each offset counts as one missed record.
    fn partition(&mut self, focus: Focus, role: ConsumerRole, id: PartitionId) -> NeverRead {
        let handled = &focus.downstreams[focus.group].handled;
        let state = focus.image().partitions.get(&id);
        let log = state
            .and_then(|state| focus.authoritative_replica(id, state))
            .map(|(_, log)| log);
        let next = focus.next_to_read(&focus.group().name_for(role), id, log.map_or(Offset::ZERO, Log::start));
        let reset_to = handled.reset_to(id);

        // In MirrorMaker's copy of a topic, a translated offset skips everything that the group read in the other
        // region, so gaps in the offsets prove nothing.
        let is_remote_topic =
            role == ConsumerRole::Main && focus.setup.systems.regions.is_remote_topic(&focus.topic().name);
        // What a retry topic no longer has counts as lost after a failure, and must not count twice.
        let ignores_gaps = is_remote_topic || role != ConsumerRole::Main;
        let count_offsets = |offsets: Range<Offset>| {
            if ignores_gaps {
                return NeverRead::default();
            }
            NeverRead {
                records: length(&offsets),
                skipped_by_reset: length(&(offsets.start..offsets.end.min(reset_to))),
            }
        };
        let Some(log) = log else {
            return handled.gaps(id, next).into_iter().map(count_offsets).sum();
        };

        let mut parts = Vec::new();
        // Read the newest gaps first, because a failover can only miss the newest records.
        for gap in handled.gaps(id, next).into_iter().rev() {
            // `from..end` is the newest part of the gap that the log still has and the budget allows to read.
            let end = gap.end.min(log.end().max(gap.start));
            let from = gap.start.max(log.start()).max(end.saturating_sub(self.budget)).min(end);
            parts.push(count_offsets(gap.start..from));
            parts.push(self.read(focus, (role, id), log, from..end));
        }

        // A group beyond the end of the log will be reset.
        if next > log.end() {
            return parts.into_iter().sum();
        }
        // A later abort marker hides the records of a transaction whose commit marker is lost.
        for commit in focus
            .decided(id, log)
            .lost
            .into_iter()
            .filter(|decision| decision.is_commit)
        {
            let offsets = commit.offsets.start.max(log.start())..commit.offsets.end.min(next);
            parts.push(self.read(focus, (role, id), log, offsets));
        }
        // After a truncation, other records can lie at offsets that the group has already handled.
        for reused in handled.reused(id, log) {
            // The group may have skipped the records just before as aborted. If the truncation took their abort marker,
            // the producer's next commit marker commits them, so they are read too.
            let from = if focus.has_read_committed() {
                start_of_unfinished_transactions(log, reused.start)
            } else {
                reused.start
            };
            let from = from.max(log.start());
            let end = reused.end.min(next).min(from.saturating_add(self.budget));
            parts.push(self.read(focus, (role, id), log, from..end));
        }
        parts.into_iter().sum()
    }

    /// Reads the records at these offsets, and counts those that the group has never got. Takes the offsets from the
    /// search's budget.
    fn read(
        &mut self,
        focus: Focus,
        (role, id): (ConsumerRole, PartitionId),
        log: &Log,
        offsets: Range<Offset>,
    ) -> NeverRead {
        self.budget = self.budget.saturating_sub(length(&offsets));
        let handled = &focus.downstreams[focus.group].handled;
        let skips_aborted = focus.group_so_far().any(|group| group.skips_aborted(role));
        let entries = log.entries_between(offsets.start, offsets.end);
        let decided = focus.decided(id, log);
        // A commit can be ahead of the records that wait for a worker, or for a retry topic's acknowledgement.
        let held = LazyCell::new(|| focus.held_of_single_topic());
        let mut never = NeverRead::default();
        for entry in entries.filter(|entry| !(skips_aborted && decided.is_aborted(entry))) {
            for (offset, record) in entry.records().filter(|(offset, _)| offsets.contains(offset)) {
                let has = |sink: &Sink| sink.has(record.subject, record.sequence);
                // A redriven record was sent back from the DLQ. The group has forwarded it before, but must read it
                // again. In the main topic, only such a record has retry headers.
                let headers = entry.batch.headers().get(entry.index_of(offset));
                let is_redriven = headers.is_some_and(|headers| role == ConsumerRole::Main || headers.redrives > 0);
                let is_passed_on = !is_redriven
                    && [handled.skipped(id.topic), handled.sent_on(id.topic)]
                        .into_iter()
                        .flatten()
                        .any(|set| set.contains(record.subject, record.sequence));
                // A record is missed unless the group has skipped it, forwarded it, processed it in either region, or
                // still holds it. It counts once, however many copies there are.
                if !is_passed_on
                    && !self.processed.into_iter().flatten().any(has)
                    && !held.contains(record.subject, record.sequence)
                    && self.counted.insert(record.subject, record.sequence)
                {
                    never.records += 1;
                    never.skipped_by_reset += u64::from(offset < handled.reset_to(id));
                }
            }
        }
        never
    }
}

/// Returns the first offset of the transactional records that come right before `end`, or `end` if there are none.
fn start_of_unfinished_transactions(log: &Log, end: Offset) -> Offset {
    let before = log.entries_backwards().skip_while(|entry| entry.base_offset >= end);
    let unfinished = before.take_while(|entry| entry.batch.transaction().is_some() && entry.records().next().is_some());
    unfinished.last().map_or(end, |entry| entry.base_offset)
}

fn length(offsets: &Range<Offset>) -> u64 {
    offsets.end.since(offsets.start).offsets()
}
