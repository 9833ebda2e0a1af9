//! The facts of transactions.

macro_rules! transactions { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Transaction coordinator: a new state is committed in `__transaction_state`.
    118 TransactionChanged { producer_id: ProducerId, epoch: ProducerEpoch, state: TransactionState, partitions: u32 } =>
        trace "transaction of pid {producer_id} epoch {epoch} is {state}, {partitions} partitions",
        page match state {
            TransactionState::Empty => "gave producer id {producer_id} the epoch {epoch}",
            TransactionState::Ongoing => "noted that the transaction of producer id {producer_id} is open; partitions: {partitions}",
            TransactionState::PrepareCommit => "decided to commit the transaction of producer id {producer_id}; the markers come next",
            TransactionState::PrepareAbort => "decided to abort the transaction of producer id {producer_id}; the markers come next",
            TransactionState::CompleteCommit => "completed the commit of producer id {producer_id}: all markers are written",
            TransactionState::CompleteAbort => "completed the abort of producer id {producer_id}: all markers are written",
        },
        event "transaction opened" "the coordinator adds a partition to a transaction" if state == TransactionState::Ongoing,
        event "commit decided" "the coordinator has stored its decision to commit" if state == TransactionState::PrepareCommit,
        event "transaction committed" "all markers of a commit are written" if state == TransactionState::CompleteCommit,
        event "transaction aborted" "all markers of an abort are written" if state == TransactionState::CompleteAbort,
    /// Transaction coordinator: aborts an open transaction, and fences its producer by bumping the epoch.
    119 ProducerFenced { producer_id: ProducerId, epoch: ProducerEpoch, why: FenceProducerWhy } is MILESTONE =>
        trace "fences pid {producer_id} epoch {epoch}: {why}",
        page "aborts the open transaction of producer id {producer_id}, and fences its epoch {epoch}: {why}",
        settings &["transaction.timeout.ms", "restart.transactional.id"],
        mark Symptom "transaction aborted",
        event "producer fenced" "the coordinator aborts a transaction and fences its producer",
    /// Transaction coordinator: an unused `transactional.id` expired.
    120 TransactionalIdExpired { producer_id: ProducerId } is MILESTONE =>
        trace "transactional id of pid {producer_id} expired",
        page "forgot the transactional id of producer id {producer_id}, which was not used for long",
        settings &["transactional.id.expiration.ms"],
    /// Broker as leader: appended a commit or abort marker.
    121 MarkerWritten { partition: PartitionId, offset: Offset, producer_id: ProducerId, commit: bool } =>
        trace if commit { "append {partition}@{offset} COMMIT of pid {producer_id}" } else { "append {partition}@{offset} ABORT of pid {producer_id}" },
        page if commit {
            "appended a commit marker for producer id {producer_id} to {partition} at offset {offset}"
        } else {
            "appended an abort marker for producer id {producer_id} to {partition} at offset {offset}"
        },
        event "marker written" "a leader appends the marker of a transaction",
    /// Producer: the application ends its transaction.
    122 TransactionEnding { commit: bool } =>
        trace if commit { "commitTransaction()" } else { "abortTransaction()" },
        page if commit { "called commitTransaction()" } else { "called abortTransaction()" },
    /// Producer: a call has returned to the application.
    123 CallReturned { call: &'static str } =>
        trace "{call}() returned",
        page "returned from {call}()",
        event "commit returned" "commitTransaction() returns to the application" if call == "commitTransaction",
    /// Producer: a call threw an exception.
    124 CallThrew { call: &'static str, exception: &'static str } is MILESTONE =>
        trace "{call}() threw {exception}",
        page "threw {exception} in {call}()",
        mark Symptom "{call}() throws",
        event "call threw" "a call of a producer with transactions throws",
    /// Consumer: the committed offset of a partition is unstable, because an open transaction has a pending offset for
    /// it.
    125 OffsetUnstable { partition: PartitionId } =>
        trace "offset of {partition} is unstable",
        page "cannot start in {partition}: an open transaction has an offset for it",
        settings &["transaction.timeout.ms", "restart.transactional.id"],
        event "offset unstable" "a consumer waits, because an open transaction has an offset for its partition",
    /// Consumer: the process was killed right after `call` returned, by an injected fault.
    126 KilledAfter { call: &'static str } is MILESTONE =>
        trace "is killed after {call}",
        page "was killed just after its step {call}",
        event "killed between calls" "an application is killed after the call that `crash-after` names",
}}}
