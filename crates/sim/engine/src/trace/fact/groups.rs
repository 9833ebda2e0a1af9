//! The facts of groups and their consumers.

macro_rules! groups { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Coordinator: a group has a new state.
    56 GroupState { group: Option<KeyId>, state: GroupStateName, generation: u32, members: u32 } is MILESTONE | OF_GROUP =>
        trace "group {group} {state} generation {generation}, {members} members",
        page "set the group to {state}: generation {generation}, {members:member}",
        mark Rebalance "rebalance" if state == GroupStateName::PreparingRebalance,
        mark Stable "group of {members} stable" if state == GroupStateName::Stable,
        mark Symptom "group deleted" if state == GroupStateName::Dead,
        event "rebalance" "a group begins to reassign its partitions" if state == GroupStateName::PreparingRebalance,
        event "group stable" "a rebalance is over" if state == GroupStateName::Stable,
    /// Coordinator: raised the epoch of a consumer group (KIP-848).
    74 GroupEpochBumped { group: Option<KeyId>, epoch: u32, why: EpochWhy } is MILESTONE | OF_GROUP =>
        trace "group epoch {epoch}: {why}",
        page "raised the group's epoch to {epoch}: {why}",
        settings why.settings(),
        mark Rebalance "group epoch {epoch}",
        event "rebalance",
    /// Coordinator: computed the target assignment of an epoch (KIP-848).
    75 TargetAssignmentComputed { group: Option<KeyId>, epoch: u32, members: u32, partitions: u32 }
        is MILESTONE | OF_GROUP =>
        trace "target of epoch {epoch}: {partitions} partitions for {members} members",
        page "computed the assignment for epoch {epoch}, {partitions:partition} for {members:member}: each learns \
              its part by heartbeat",
        settings &["group.remote.assignor", "group.consumer.assignment.interval.ms"],
    /// Coordinator: a member took one reconciliation step towards its target assignment (KIP-848). `epoch` is the
    /// member epoch after the step, and `partitions` is the number of partitions involved.
    76 MemberReconciles { consumer: NodeId, step: ReconcileStep, epoch: u32, partitions: u32 } is MILESTONE | OF_GROUP =>
        trace "{consumer} {step} {partitions} member epoch {epoch}",
        page step.words(),
        settings &["group.consumer.heartbeat.interval.ms"],
    /// Broker: became the coordinator for a partition of `__consumer_offsets`, and loaded `groups` groups from it.
    37 CoordinatorLoaded { partition: PartitionId, groups: u32 } is MILESTONE =>
        trace "coordinates the groups of {partition}, {groups} found",
        page "now coordinates groups in {partition}: it found {groups}",
    /// Broker: is no longer the coordinator for the groups in a partition of `__consumer_offsets`.
    38 CoordinatorUnloaded { partition: PartitionId } =>
        trace "does not coordinate the groups of {partition} any more",
        page "no longer coordinates groups in {partition}",
    /// Coordinator: selected the group's assignor for the first time, or changed it, when the members support more than
    /// one.
    82 GroupProtocolChosen { group: Option<KeyId>, protocol: &'static str } is MILESTONE | OF_GROUP =>
        trace "the group uses {protocol}",
        page "chose an assignor that all members know: {protocol}",
    /// Coordinator: removed a member, because its session timed out or it did not join or sync in time. With
    /// `has_successor`, the consumer has restarted and is in the group again, as another member.
    57 MemberRemoved { consumer: NodeId, has_successor: bool } is MILESTONE | OF_GROUP =>
        trace "removed {consumer} from the group",
        page "removed {consumer} from the group: it did not answer in time",
        settings &["session.timeout.ms", "max.poll.interval.ms"],
        event "member removed" "a consumer was silent for too long, and is no member any more",
    /// Consumer: gives up its membership, because the application has not called `poll()` for `max.poll.interval.ms`
    /// (KIP-62).
    252 PollTimedOut is MILESTONE | OF_GROUP =>
        trace "leaves the group: no poll() for max.poll.interval.ms",
        page "leaves the group: its application did not poll in time",
        settings &["max.poll.interval.ms", "max.poll.records"],
    /// Coordinator: a process joined with the `group.instance.id` of member `was`, and replaces it. Usually it is the
    /// same process after a restart.
    79 StaticMemberReplaced { consumer: NodeId, was: NodeId } is MILESTONE | OF_GROUP =>
        trace if consumer == was {
            "{consumer} is back, the same member as before"
        } else {
            "{consumer} takes the place of {was}"
        },
        page "knows {consumer} by its group.instance.id, and gives its partitions back",
        event "member replaced" "a restarted process takes its old place (`group.instance.id`)",
    /// Coordinator: fenced a request of a static member, because process `by` has replaced that member.
    80 InstanceFenced { consumer: NodeId, by: NodeId, api: Api } is MILESTONE | OF_GROUP =>
        trace "fenced {consumer}, which asks {api}: {by} has its place",
        page "refused {consumer}: {by} joined later with the same group.instance.id",
    /// Coordinator: a static member did not rejoin, but stays a member in the next generation.
    81 StaticMemberAwaited { consumer: NodeId } is MILESTONE | OF_GROUP =>
        trace "{consumer} is away and stays a member",
        page "keeps {consumer} in the group, although it did not join: a static member keeps its partitions until its \
              session ends",
    /// Consumer: leads its group, and computed the assignment.
    59 AssignmentComputed { members: u32, partitions: u32 } is MILESTONE | OF_GROUP =>
        trace "assigned {partitions} partitions to {members} members",
        page "leads its group, and divided {partitions:partition} among {members:member}",
    /// Consumer: owns a partition (`onPartitionsAssigned`).
    60 PartitionAssigned { partition: PartitionId, generation: u32 } is MILESTONE | OF_GROUP =>
        trace "owns {partition} generation {generation}",
        page "now owns {partition}, generation {generation}",
        event "partition assigned" "a consumer gets a partition",
    /// Consumer: gave a partition up (`onPartitionsRevoked`).
    61 PartitionRevoked { partition: PartitionId } is MILESTONE | OF_GROUP =>
        trace "gave up {partition}",
        page "gave up {partition}",
        event "partition revoked" "a consumer gives a partition up",
    /// Consumer: its membership ended before it gave the partition up (`onPartitionsLost`).
    77 PartitionLost { partition: PartitionId } is MILESTONE | OF_GROUP =>
        trace "lost {partition}",
        page "lost {partition}: the group continued without it",
        event "partition lost" "a consumer learns that a partition is no longer its own",
    /// Consumer: the rebalance brought no new partition (`onPartitionsAssigned` with none).
    78 NothingAssigned { generation: u32 } is OF_GROUP =>
        trace "gets nothing more generation {generation}",
        page "got no new partitions in generation {generation}",
    /// Consumer: set its position to `offset`.
    62 PositionSet { partition: PartitionId, offset: Offset, why: PositionWhy } =>
        trace "reads {partition} from {offset} by {why}",
        page "reads {partition} from offset {offset}: {why}",
        settings why.settings(),
        event "starts reading" "a consumer sets its position in a partition",
    /// Consumer: the leader's log ends before its position, or differs from what it has read (KIP-320). It continues at
    /// `to`.
    63 LogTruncationDetected { partition: PartitionId, to: Offset } is MILESTONE =>
        trace "the log of {partition} was truncated, reads on from {to}",
        page "found that records it has read are gone from {partition}: it continues at {to}",
    /// Consumer: the group has no valid offset for a partition, and `auto.offset.reset` is none: `poll()` throws, and
    /// the application ends.
    90 NoOffsetForPartition { partition: PartitionId } =>
        trace "NoOffsetForPartitionException for {partition}",
        page "ended with NoOffsetForPartitionException: the group has no offset for {partition}, and \
              auto.offset.reset is none",
    /// Consumer: records arrived.
    64 RecordsFetched { partition: PartitionId, base_offset: Offset, records: u32 } =>
        trace "fetched {partition}@{base_offset} {records}",
        page "fetched {records} of {partition} from offset {base_offset}",
        event "records fetched" "records reach a consumer",
    /// Consumer: `poll()` returned records to the application.
    65 Polled { records: u32 } =>
        trace "poll() returned {records}",
        page "gave {records} to its application: poll()",
    /// Coordinator: stored the group's offset for a partition: the next one to read.
    58 OffsetCommitted { group: Option<KeyId>, partition: PartitionId, offset: Offset } =>
        trace "committed {partition} at {offset} for {group}",
        page "stored the group's offset {offset} for {partition}",
        event "offsets committed" "the coordinator stores a group's offsets",
    /// Consumer: the coordinator answered a request with an error.
    67 CoordinatorRefused { api: Api, error: ErrorCode } is MILESTONE | OF_GROUP =>
        trace "{api} refused: {error}",
        page "had its {api} request refused: {error}",
        event "commit refused" "the coordinator refuses a commit" if api == Api::OffsetCommit,
    /// Consumer: `poll()` committed what earlier polls returned (`enable.auto.commit`).
    91 AutoCommitted { partitions: u32 } =>
        trace "commits by itself, {partitions} partitions",
        page "auto-commits the offsets of {partitions:partition} in poll()",
    /// Consumer: `commitSync()` threw a `TimeoutException` after `default.api.timeout.ms`.
    109 CommitTimedOut { partitions: u32 } =>
        trace "commitSync() of {partitions} partitions timed out",
        page "could not commit {partitions:partition} within default.api.timeout.ms: commitSync() threw a \
              TimeoutException",
        event "commit timed out" "commitSync() has thrown a TimeoutException",
    /// Consumer: `commitSync()` threw a `CommitFailedException` without a request, because the consumer knows that it is
    /// no longer a member.
    253 CommitFailed { partitions: u32 } =>
        trace "commitSync() of {partitions} partitions failed: not a member",
        page "could not commit {partitions:partition}, because it is no longer a member: commitSync() threw a \
              CommitFailedException",
        settings &["max.poll.interval.ms", "max.poll.records"],
    /// An administrator reset the offsets of a group in `partitions` partitions.
    102 OffsetsReset { group: KeyId, partitions: u32 } is MILESTONE | OF_GROUP =>
        trace "offsets of {group} reset: {partitions} partitions",
        page "reset the group's offsets in {partitions:partition}",
        event "offsets reset" "a group's offsets were set by hand",
    /// An administrator could not reset the offsets of a group.
    101 OffsetResetRefused { group: KeyId, error: ErrorCode } is MILESTONE | OF_GROUP =>
        trace "offsets of {group} not reset: {error}",
        page "could not reset the group's offsets, {error}: the group must be empty",
        mark Symptom "reset refused: {error}",
        event "request refused",
    /// An administrator could not delete a group.
    104 GroupDeletionRefused { group: KeyId, error: ErrorCode } is MILESTONE | OF_GROUP =>
        trace "{group} not deleted: {error}",
        page "could not delete the group, {error}: it must exist and be empty",
        mark Symptom "deletion refused: {error}",
        event "request refused",
    /// Consumer: `seek()` threw an exception, because `partition` is not assigned to the consumer.
    100 SeekRefused { partition: u16 } is MILESTONE =>
        trace "seek refused: partition {partition} is not assigned",
        page "cannot seek in partition {partition}: it does not own it",
    /// Consumer: its process started.
    97 ConsumerStarted is MILESTONE | OF_GROUP =>
        trace "started",
        page "started, and looks for its group's coordinator",
        event "started",
    /// Consumer: its application hangs in the middle of a record, and does not call `poll()`.
    98 ApplicationStalled is MILESTONE | OF_GROUP =>
        trace "application hangs",
        page "hangs while it processes a record: no poll(), but still heartbeats",
        event "hangs" "an application does not come back to poll()",
    /// Consumer: its application resumed after hanging.
    99 ApplicationGoesOn is MILESTONE | OF_GROUP =>
        trace "application continues",
        page "resumed processing",
    /// Consumer: the process has closed.
    68 ConsumerClosed is MILESTONE | OF_GROUP =>
        trace "closed",
        page "left",
}}}
