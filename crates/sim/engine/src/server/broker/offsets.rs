//! ListOffsets and OffsetForLeaderEpoch.

use super::{Broker, Replica};
use crate::base::{ErrorCode, LeaderEpoch, Micros, Offset, PartitionId};
use crate::node::{Ctx, ReplyTo};
use crate::wire::{
    EpochQuery, IsolationLevel, ListOffsetsPartition, ListOffsetsRequest, ListOffsetsResponse, ListedOffset,
    OffsetSpec, ResponseBody, UNKNOWN_OFFSET,
};

impl Broker {
    /// Answers ListOffsets: the start of a log, its high watermark, or the offset for a timestamp.
    pub(super) fn list_offsets(&mut self, to: ReplyTo, request: &ListOffsetsRequest, ctx: &mut Ctx) {
        let listed = |wanted: &ListOffsetsPartition| {
            self.leader_in_epoch(wanted.partition, wanted.current_leader_epoch)
                .and_then(|replica| replica.listed(wanted, request.isolation, ctx))
                .unwrap_or_else(|error| ListedOffset::refused(wanted.partition, error))
        };
        let partitions = request.partitions.iter().map(listed).collect();
        self.answer(to, ResponseBody::ListOffsets(ListOffsetsResponse { partitions }), ctx);
    }

    /// Answers OffsetForLeaderEpoch (`Partition.lastOffsetForLeaderEpoch`).
    pub(super) fn offsets_for_leader_epochs(&mut self, to: ReplyTo, queries: &[EpochQuery], ctx: &mut Ctx) {
        let end = |query: &EpochQuery| {
            let replica = self.leader_in_epoch(query.partition, query.current_leader_epoch)?;
            Ok(query.leader_epoch.and_then(|epoch| replica.log.end_offset_for(epoch)))
        };
        let ends = queries.iter().map(end).collect();
        self.answer(to, ResponseBody::OffsetForLeaderEpoch(ends), ctx);
    }

    /// Returns the partition's replica if it leads, and the client's leader epoch is not a different one.
    fn leader_in_epoch(&self, partition: PartitionId, epoch: Option<LeaderEpoch>) -> Result<&Replica, ErrorCode> {
        let replica = self
            .replicas
            .get(partition)
            .ok_or_else(|| self.missing_replica_error(partition))?;
        replica.check_leader_epoch(epoch)?;
        if !replica.is_leader() {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        Ok(replica)
    }
}

impl Replica {
    /// Builds this partition's entry of a ListOffsets response.
    fn listed(
        &self,
        wanted: &ListOffsetsPartition,
        isolation: IsolationLevel,
        ctx: &mut Ctx,
    ) -> Result<ListedOffset, ErrorCode> {
        let offset = self.list_offset(wanted.spec, isolation, ctx.now())?;
        let entry = self.log.entries_from(offset).next();

        let is_by_time = matches!(
            wanted.spec,
            OffsetSpec::Timestamp(_) | OffsetSpec::Since(_) | OffsetSpec::ByDuration(_) | OffsetSpec::MaxTimestamp
        );
        // A broker could search the batches that it has deleted locally only in the remote store. The simulated log
        // still has them, so this read serves only to show in the trace, and to fail if the store does.
        if is_by_time && self.is_only_remote(offset) {
            let has_timed_out = false;
            self.read_remote(wanted.partition, offset, has_timed_out, ctx)?;
        }

        let timestamp = match entry {
            Some(entry) if is_by_time => Some(match entry.record_at(offset) {
                Some((index, _)) => entry.batch.timestamp_at(index),
                // A transaction marker has a timestamp, but no record.
                None => entry.batch.max_timestamp(),
            }),
            _ => None,
        };
        // The epoch is that of the batch that was found. The latest offset, and one without a batch, get the current
        // epoch.
        let leader_epoch = match entry {
            _ if offset == UNKNOWN_OFFSET => None,
            Some(entry) if wanted.spec != OffsetSpec::Latest => Some(entry.leader_epoch),
            _ => Some(self.leader_epoch),
        };

        Ok(ListedOffset {
            partition: wanted.partition,
            error: ErrorCode::None,
            offset,
            timestamp,
            leader_epoch,
        })
    }

    /// Looks up the offset for a ListOffsets request, or returns `UNKNOWN_OFFSET`
    /// (`Partition.fetchOffsetForTimestamp`). A timestamp matches only records that the client may read.
    ///
    /// # Errors
    /// `NOT_LEADER_OR_FOLLOWER`, and `OFFSET_NOT_AVAILABLE` at a new leader.
    pub fn list_offset(&self, spec: OffsetSpec, isolation: IsolationLevel, now: Micros) -> Result<Offset, ErrorCode> {
        if !self.is_leader() {
            return Err(ErrorCode::NotLeaderOrFollower);
        }
        let end = self.readable_end(isolation);
        // A search of the log returns an offset and a timestamp. Only an offset that the client may read counts.
        let readable = |found: Option<(Offset, _)>| found.map(|(offset, _)| offset).filter(|offset| *offset < end);
        let since = |timestamp| readable(self.log.offset_for_timestamp(timestamp));
        let found = match spec {
            OffsetSpec::Earliest => Some(self.log.start()),
            OffsetSpec::EarliestLocal => Some(self.log.local_start()),
            // A new leader's high watermark can be behind that of the previous one, and all lookups below depend on it.
            _ if !self.knows_latest_offset() => return Err(ErrorCode::OffsetNotAvailable),
            OffsetSpec::Latest => Some(end),
            // Unlike `Since`, this falls back to the latest offset, as `--to-datetime` does.
            OffsetSpec::Timestamp(from_us) => since(from_us.cast_signed()).or(Some(end)),
            OffsetSpec::Since(timestamp) => since(timestamp),
            OffsetSpec::ByDuration(us) => since(now.cast_signed().saturating_sub_unsigned(us)),
            OffsetSpec::MaxTimestamp => readable(self.log.offset_of_max_timestamp()),
            OffsetSpec::LatestTiered => self.log.latest_tiered().filter(|offset| *offset < end),
            OffsetSpec::EarliestPendingUpload => self.log.earliest_pending_upload().filter(|offset| *offset < end),
        };
        Ok(found.unwrap_or(UNKNOWN_OFFSET))
    }
}
