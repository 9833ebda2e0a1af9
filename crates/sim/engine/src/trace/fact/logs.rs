//! Facts about segments, retention and compaction, and about their effects on consumers.

macro_rules! logs { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Broker as leader: rolled a new segment.
    110 SegmentRolled { partition: PartitionId, base_offset: Offset } =>
        trace "new segment {partition}@{base_offset}",
        page "began a new segment of {partition} at offset {base_offset}",
        settings &["segment.bytes", "segment.ms"],
        event "new segment" "the leader closes a segment, and begins the next one",
    /// Broker: retention deleted the oldest segments of a replica.
    111 SegmentsDeleted { partition: PartitionId, segments: u32, records: u32, start: Offset, breach: Breach, as_leader: bool } is MILESTONE =>
        trace "deleted {segments} segments of {partition} by {breach}: {records}, starts at {start}",
        page "deleted the oldest {records} of {partition} because of {breach}: its log now starts at {start}",
        settings &["retention.ms", "retention.bytes", "segment.ms", "log.retention.check.interval.ms"],
        event "segments deleted" "retention deletes old segments at the leader" if as_leader,
    /// Broker: the cleaner compacted a replica.
    112 LogCleaned { partition: PartitionId, records: u32, to: Offset, as_leader: bool } is MILESTONE =>
        trace "compacted {partition} up to {to}: removed {records}",
        page "compacted {partition} up to offset {to}, which removed {records}",
        settings &["cleanup.policy", "min.cleanable.dirty.ratio", "min.compaction.lag.ms", "delete.retention.ms"],
        event "log compacted" "the cleaner compacts the leader's log" if as_leader,
    /// Broker as leader: DeleteRecords moved the log start offset.
    113 LogStartMoved { partition: PartitionId, to: Offset } is MILESTONE =>
        trace "{partition} starts at {to}",
        page "made the records of {partition} before offset {to} unreadable",
    /// Broker as follower: discarded its log and restarted it at `to`, because the leader no longer has the next record
    /// that this replica needs.
    114 LogRestarted { partition: PartitionId, from: Offset, to: Offset } is MILESTONE =>
        trace "dropped {partition}, which ended at {from}; starts at {to}",
        page "dropped its replica of {partition}, which ended at {from}: the leader's log starts only at {to}",
        settings &["retention.ms", "retention.bytes"],
    /// Broker as leader: it copied a closed segment to the remote store.
    236 SegmentCopied { partition: PartitionId, first: Offset, last: Offset } =>
        trace "copied {partition}@{first} to {last} to the store",
        page "copied offsets {first} to {last} of {partition} to the remote store",
        settings &["remote.storage.enable", "remote.log.manager.task.interval.ms"],
        event "segment copied" "the leader copies a segment to the remote store",
    /// Broker: local retention deleted segments from its disk that are already in the remote store.
    237 SegmentsFreed { partition: PartitionId, segments: u32, local_start: Offset, as_leader: bool } is MILESTONE =>
        trace "freed {segments} segments of {partition}: the disk starts at {local_start}",
        page "freed {segments:segment} of {partition}: offsets before {local_start} are only in the remote store",
        settings &["local.retention.ms", "local.retention.bytes"],
        event "segments freed" "local retention frees copied segments at the leader" if as_leader,
    /// Broker: read from a remote segment for a client. If `is_late`, the read took too long and its result is
    /// discarded.
    238 RemoteRead { partition: PartitionId, first: Offset, last: Offset, is_late: bool } =>
        trace if is_late { "gave up on {partition}@{first} to {last} in the store" } else { "read {partition}@{first} to {last} in the store" },
        page if is_late {
            "threw a read of {partition} away: the remote store needs longer than remote.fetch.max.wait.ms"
        } else {
            "read the segment with offsets {first} to {last} of {partition} from the remote store"
        },
        settings &["local.retention.ms", "remote.fetch.max.wait.ms"],
        event "remote read" "a broker reads from the remote store" if !is_late,
        event "remote read too slow" "a broker throws a slow read from the remote store away" if is_late,
    /// Broker as leader: it deleted a segment in the remote store.
    239 RemoteSegmentDeleted { partition: PartitionId, first: Offset, last: Offset } is MILESTONE =>
        trace "deleted {partition}@{first} to {last} in the store",
        page "deleted offsets {first} to {last} of {partition} in the remote store: they are not part of its log",
        settings &["retention.ms", "retention.bytes"],
        event "remote segment deleted" "the leader deletes a segment in the remote store",
    /// Broker: the remote store refused a call about a segment.
    240 StoreRefused { partition: PartitionId, first: Offset, last: Offset, call: StoreCall } =>
        trace "could not {call} {partition}@{first} to {last} in the store",
        page "could not {call} offsets {first} to {last} of {partition}: the remote store refuses",
        event "store refused" "the remote store refuses a call",
    /// Broker as follower: rebuilt its leader epochs and producer state from a remote segment, and replicates only
    /// later records.
    241 FollowsAfterStore { partition: PartitionId, first: Offset, last: Offset } is MILESTONE =>
        trace "took the state of {partition}@{first} to {last} from the store",
        page "does not copy the old records of {partition}: the remote store has them up to offset {last}",
        settings &["local.retention.ms", "follower.fetch.last.tiered.offset.enable"],
    /// Consumer: the leader redirected it to a preferred read replica, a follower in the consumer's rack (KIP-392).
    167 ReadsFromFollower { partition: PartitionId, broker: BrokerId } is MILESTONE =>
        trace "reads {partition} from follower {broker}",
        page "reads {partition} from the follower on {broker}, which is in the rack that it has named",
        settings &["client.rack", "replica.selector.class"],
        event "reads from follower" "a leader sends a consumer to a follower in its rack",
    /// Consumer: dropped its preferred read replica, and fetches from the leader again.
    177 LeftFollower { partition: PartitionId, broker: BrokerId } is MILESTONE =>
        trace "no longer reads {partition} from follower {broker}",
        page "no longer reads {partition} from the follower on {broker}, and asks the leader",
        settings &["metadata.max.age.ms"],
        event "back to leader" "a consumer stops reading from a follower",
    /// Consumer: its position is out of range, because the next record to read was deleted.
    115 PositionDeleted { partition: PartitionId, offset: Offset, start: Offset } is MILESTONE =>
        trace "{partition}@{offset} is out of range: starts at {start}",
        page "asked for offset {offset} of {partition}, which is deleted: the log starts at {start}",
        settings &["retention.ms", "retention.bytes", "auto.offset.reset"],
        mark Symptom "{node} is too late for {partition}",
        event "position deleted" "a consumer asks for a record that is deleted",
    /// Consumer: skipped offsets that have no records for the application: only markers, aborted records or gaps.
    116 OffsetsSkipped { partition: PartitionId, from: Offset, to: Offset } =>
        trace "skipped {partition}@{from} to {to}",
        page "moved from offset {from} to {to} of {partition}: between them are only markers, aborted records or gaps",
    /// Coordinator: a committed offset of a group without members expired.
    117 OffsetExpired { group: Option<KeyId>, partition: PartitionId } is MILESTONE =>
        trace "offset of {group} for {partition} expired",
        page "deleted the committed offset of {group} for {partition}: the group was without members for too long",
        settings &["offsets.retention.minutes"],
}}}
