//! The client that redrives dead letters.
//!
//! It keeps no records, and fetches nothing until a user asks for a redrive. Then it reads the DLQ from its committed
//! offsets, produces the requested records to their topic, and commits those that were acknowledged. So it can only
//! send back what the log still has, and a crash before a commit makes duplicates.

use super::ConsumerApp;
use super::processing::CurrentRecord;
use crate::apps::application::{RedriveRequest, RedrivenOffsets};
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, Offset, OffsetAndMetadata, PartitionId, SECOND, ShortMap};
use crate::client::consumer::OwnedPartition;
use crate::local_call::Destination;
use crate::log::RetryHeaders;
use crate::trace::Fact;

/// How long a request waits for dead letters beyond the end of the log. They may still be replicated, or be lost.
const GIVE_UP_US: Micros = 10 * SECOND;

/// The redrive in progress.
#[derive(Debug, Clone, Default)]
pub(super) struct Redrive {
    requests: Vec<RedriveRequest>,
    /// Whether a request is new, so that the client must go back to the committed offsets.
    must_rewind: bool,
    partitions: ShortMap<PartitionId, PartitionProgress>,
}

#[derive(Debug, Clone, Default)]
struct PartitionProgress {
    redriven: RedrivenOffsets,
    /// The first dead letter that was read and stays in the DLQ. The committed offset must not pass it.
    first_kept: Option<Offset>,
    /// Whether a record was read since the last request.
    has_read: bool,
    needs_commit: bool,
}

impl Redrive {
    pub(super) fn request(&mut self, requests: Vec<RedriveRequest>) {
        self.requests.extend(requests);
        self.must_rewind = true;
    }

    /// Learns from the committed offsets which later dead letters were redriven before.
    pub(super) fn load(&mut self, commits: &[(PartitionId, OffsetAndMetadata)]) {
        for (partition, commit) in commits.iter().filter(|(_, commit)| commit.metadata.is_some()) {
            self.partitions.or_default(*partition).redriven.add_listed(commit);
        }
    }

    /// Notes that the topic has acknowledged a dead letter.
    pub(super) fn acknowledge(&mut self, partition: PartitionId, offset: Offset) {
        let progress = self.partitions.or_default(partition);
        progress.redriven.insert(offset);
        progress.needs_commit = true;
    }

    /// Leaves a dead letter in the DLQ, because it was not requested or cannot be written.
    pub(super) fn keep(&mut self, partition: PartitionId, offset: Offset) {
        let first_kept = &mut self.partitions.or_default(partition).first_kept;
        *first_kept = Some(first_kept.map_or(offset, |first| first.min(offset)));
    }

    /// Returns the offset to commit for a partition, if it needs a commit.
    fn offset_to_commit(&self, owned: &OwnedPartition) -> Option<Offset> {
        let progress = self.partitions.get(&owned.partition)?;
        let offset = progress.first_kept.unwrap_or(Offset::MAX).min(owned.processed);
        (progress.needs_commit && owned.has_position).then_some(offset)
    }
}

impl ConsumerApp {
    /// Whether this consumer has a redrive to finish.
    #[must_use]
    pub fn is_redriving(&self) -> bool {
        !self.state.redrive.requests.is_empty()
    }

    /// Whether the redrive in progress includes the dead letter at this offset, which was written at `sent_us`.
    pub(crate) fn is_asked_to_redrive(&self, partition: PartitionId, offset: Offset, sent_us: Micros) -> bool {
        let mut requests = self.state.redrive.requests.iter();
        requests.any(|request| request.covers(partition, offset, sent_us))
    }

    /// Whether this consumer has produced the dead letter at this offset, even if it has not committed it yet.
    pub(crate) fn has_sent_back(&self, partition: PartitionId, offset: Offset) -> bool {
        let progress = self.state.redrive.partitions.get(&partition);
        progress.is_some_and(|progress| progress.redriven.contains(offset)) || self.state.sending.has(partition, offset)
    }

    /// Prepares the next `poll()` of the DLQ for a redrive, which sends requested dead letters back to their topic.
    /// Returns whether there is anything to read.
    pub(super) fn continue_redrive(&mut self, ctx: &mut AppCtx) -> bool {
        let redrive = &mut self.state.redrive;
        let has_uncommitted = self
            .consumer
            .owned()
            .any(|owned| redrive.offset_to_commit(&owned).is_some());
        if has_uncommitted {
            // The last commit has failed.
            if self.consumer.may_commit() {
                // Leave `poll()` to commit again.
                self.return_from_call(ctx);
                self.commit_redriven();
            }
            return false;
        }

        // A new request may ask for records that were passed over, so read again from the committed offsets.
        if std::mem::take(&mut redrive.must_rewind) {
            // Keep only the progress that is not committed yet. The rest is loaded again with the committed offsets.
            redrive.partitions.retain(|_, progress| {
                progress.first_kept = None;
                progress.has_read = false;
                progress.needs_commit
            });
            self.consumer.seek_to_committed();
            return self.consumer.poll_positions(ctx).is_ok();
        }

        // Drop each request whose offsets the position has passed.
        for owned in self.consumer.owned().filter(|owned| owned.has_position) {
            // A committed offset that no fetch has validated yet can lie beyond the end of a truncated log.
            let has_read = redrive
                .partitions
                .get(&owned.partition)
                .is_some_and(|progress| progress.has_read);
            let is_valid = has_read || Some(owned.position) != owned.committed;
            let is_done = |request: &RedriveRequest| {
                request.partition == owned.partition && is_valid && owned.position >= request.offsets.end
            };
            redrive.requests.retain(|request| !is_done(request));
        }
        // A truncation or a deletion can take the requested offsets away, so that the position never gets there.
        redrive.requests.retain(|request| {
            let has_no_more = self.consumer.current_lag(request.partition) == Some(0)
                || self.consumer.knows_as_deleted(request.partition.topic);
            !has_no_more || ctx.now() < request.at_us + GIVE_UP_US
        });
        self.is_redriving()
    }

    /// Goes through the dead letters of this poll, and sends the requested ones back to their topic.
    pub(super) fn redrive_polled(&mut self, ctx: &mut AppCtx) {
        while let Some(current) = self.current_record() {
            let CurrentRecord { partition, offset, .. } = current;
            self.take_one();
            self.consumer
                .store_offset(current.slot, offset + 1, current.leader_epoch);

            let committed = self
                .consumer
                .owned()
                .nth(current.slot)
                .and_then(|owned| owned.committed);
            let progress = self.state.redrive.partitions.or_default(partition);
            progress.has_read = true;
            if committed.is_some_and(|committed| offset < committed) {
                // A read below the committed offset means that the log was truncated. Other records have these offsets
                // now, so forget that they were redriven.
                progress.redriven.truncate(offset);
            }

            // A record that was sent back before is only committed. One that was not requested stays in the DLQ.
            if progress.redriven.contains(offset) {
                progress.needs_commit = true;
            } else if self.is_asked_to_redrive(partition, offset, current.sent_us) {
                self.send_back(&current, ctx);
            } else {
                self.state.redrive.keep(partition, offset);
            }
        }
    }

    /// Produces a dead letter to its topic, where its attempts start again.
    fn send_back(&mut self, current: &CurrentRecord, ctx: &mut AppCtx) {
        ctx.record(Fact::DeadLetterTaken {
            partition: current.partition,
            offset: current.offset,
            subject: current.record.subject,
            sequence: current.record.sequence,
        });
        let before = current.headers.unwrap_or(RetryHeaders::untried(
            current.partition,
            current.offset,
            current.sent_us,
        ));
        let headers = RetryHeaders {
            attempt: 0,
            due_us: ctx.now(),
            redrives: before.redrives + 1,
            ..before
        };
        self.hand_to_relay(current, Destination::Main, headers, ctx);
    }

    /// Starts a commit of the dead letters that were sent back.
    pub(super) fn commit_redriven(&mut self) {
        let redrive = &self.state.redrive;
        let offsets = self
            .consumer
            .owned()
            .filter_map(|owned| Some((owned.partition, redrive.offset_to_commit(&owned)?)));
        let mut commits = self.consumer.with_epochs(offsets.collect());
        for (partition, commit) in &mut commits {
            let progress = redrive.partitions.get(partition);
            commit.metadata = progress.and_then(|progress| progress.redriven.metadata_past(commit.offset));
        }
        self.consumer.commit_as_given(commits);
    }

    pub(super) fn on_redrive_committed(&mut self) {
        for (partition, _) in self.consumer.last_commit() {
            self.state.redrive.partitions.or_default(*partition).needs_commit = false;
        }
    }
}
