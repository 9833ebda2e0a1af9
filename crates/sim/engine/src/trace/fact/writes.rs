//! Facts about the write path, from `send()` to the partition's log.

macro_rules! writes { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Producer: the application called `send()`, and the record is in the accumulator. `sequence` counts the records
    /// about the subject, from 1.
    44 RecordSent { partition: PartitionId, key: Option<KeyId>, subject: KeyId, sequence: u32 } =>
        trace "send key={key} {subject}#{sequence} to {partition}",
        page "called send() for record {sequence} about {subject}: it goes to {partition}",
        event "record sent" "the application calls send()",
    /// Producer: the record is larger than `max.request.size` or `buffer.memory`, and the application gets a
    /// `RecordTooLargeException`. `bytes` is an upper bound.
    45 RecordTooLarge { key: Option<KeyId>, bytes: u32 } =>
        trace "RecordTooLargeException for key={key}: {bytes} bytes",
        page "cannot send a record of {bytes} bytes: RecordTooLargeException",
        settings &["max.request.size", "message.max.bytes"],
        event "record too large" "send() refuses a record because of its size",
    /// Producer: a record has no key, and the partitioner needs one: the application gets an error.
    105 KeyRequired { subject: KeyId } =>
        trace "send() fails for a record about {subject}: the partitioner needs a key",
        page "cannot send a record about {subject}: this partitioner needs a key",
        settings &["partitioner.class", "key"],
    /// Producer: a batch leaves the accumulator.
    48 BatchDrained { partition: PartitionId, records: u32, bytes: u32, why: BatchWhy } =>
        trace "drain batch {partition} {records}, {bytes} bytes: {why}",
        page "sends a batch of {records} to {partition}: {why}",
        settings why.settings(),
        event "batch sent" "the producer sends a batch",
    /// Producer: a batch was too large for the broker, and is sent in parts.
    51 BatchSplit { partition: PartitionId, records: u32, batches: u32 } =>
        trace if batches == 1 {
            "split {partition} {records} into {batches} batch"
        } else {
            "split {partition} {records} into {batches} batches"
        },
        page "split {records} for {partition} into {batches} batches: one was too large",
        settings &["max.request.size", "message.max.bytes"],
    /// Broker: appended records to its log, as the partition's leader or as a follower.
    40 Appended { partition: PartitionId, base_offset: Offset, records: u32, as_leader: bool } =>
        trace if as_leader {
            "append {partition}@{base_offset} {records}"
        } else {
            "replicate {partition}@{base_offset} {records}"
        },
        page if as_leader {
            "appended {records} to {partition} at offset {base_offset}, as its leader"
        } else {
            "replicated {records} of {partition} from its leader, at offset {base_offset}"
        },
        event "record stored" "the leader appends records to its log" if as_leader,
        event "record copied" "a follower appends records to its log",
    /// Broker: the high watermark of its replica moved: all records below `to` are committed.
    41 HighWatermarkMoved { partition: PartitionId, to: Offset } =>
        trace "high watermark {partition} → {to}",
        page "moved the high watermark of {partition} to {to}: records below it are committed",
        settings &["min.insync.replicas"],
        event "high watermark moved" "more records are committed",
    /// Broker: an `acks=all` produce request waits for the followers, until the high watermark reaches `until`.
    /// `partition` is the first partition that it waits for.
    43 ProduceParked { partition: PartitionId, until: Offset } =>
        trace "park produce until high watermark {partition} is {until}",
        page "holds back its acks=all answer for {partition} until the high watermark is {until}",
        settings &["acks", "request.timeout.ms"],
        event "leader waits" "an `acks=all` write waits for the followers",
    /// Producer: a batch is acknowledged at the configured `acks` level. `base_offset` is 0 with `acks=0`, where the
    /// producer does not learn it. `ordinal` is [`crate::log::Batch::ordinal`].
    49 BatchAcknowledged { partition: PartitionId, base_offset: Offset, records: u32, ordinal: u32 } =>
        trace "acknowledged {partition}@{base_offset} {records}",
        page if base_offset == 0 {
            "treats {records} in {partition} as acknowledged"
        } else {
            "treats {records} in {partition} as acknowledged, from offset {base_offset}"
        },
        settings &["acks"],
        event "acknowledged" "the producer learns that a batch is stored",
    /// Broker: refused a batch.
    42 AppendRefused { partition: PartitionId, error: ErrorCode } is MILESTONE =>
        trace "refuse {partition} {error}",
        page "refused records for {partition}: {error}",
        settings settings_of(error, &["retries", "retry.backoff.ms"]),
        event "write refused" "the leader refuses a batch",
    /// Producer: re-enqueued a batch at the front of its queue for a retry. `attempt` is the number of the next
    /// attempt.
    50 BatchRetried { partition: PartitionId, error: ErrorCode, records: u32, ordinal: u32, attempt: u32 } is MILESTONE =>
        trace "retry {partition} {records} {error}, attempt {attempt}",
        page "sends {records} to {partition} again, attempt {attempt}: {error}",
        settings settings_of(error, &["retries", "retry.backoff.ms"]),
        mark Retry "records sent again",
        event "sent again" "the producer retries a batch",
    /// Broker: acknowledged a batch of an idempotent producer without appending it, because the log has it already.
    36 DuplicateDropped { partition: PartitionId, base_offset: Offset, records: u32 } is MILESTONE =>
        trace "has {partition}@{base_offset} {records} already: duplicate",
        page "already had {records} of {partition} at offset {base_offset}: it acknowledged them, and stored nothing",
        settings &["enable.idempotence", "max.in.flight.requests.per.connection"],
        mark Stable "duplicate dropped",
        event "repeat dropped" "the leader has the batch already, and stores nothing",
    /// Producer: gave up on records, and reported the error to the application.
    52 RecordsFailed { partition: PartitionId, error: ErrorCode, records: u32, ordinal: u32 } is MILESTONE =>
        trace "failed {partition} {records} {error}",
        page "gave up on {records} for {partition}, and told the application: {error}",
        settings settings_of(error, &["retries", "delivery.timeout.ms"]),
        mark Symptom "records failed",
        event "send failed" "the application is told that records were not sent",
    /// Producer: its process has died before these records had a result. Those that were in flight may be stored.
    254 RecordsAbandoned { partition: PartitionId, records: u32, ordinal: u32 } is MILESTONE =>
        trace "abandoned {partition} {records}",
        page "died with {records} for {partition} in its buffer, and no error is reported",
        settings &["linger.ms", "buffer.memory"],
        mark Symptom "buffer lost",
        event "buffer lost" "a producer dies with records that have no result yet",
    /// Producer: `send()` blocks, waiting for metadata or buffer memory.
    46 SendBlocked is MILESTONE =>
        trace "send() blocks",
        page "waits in send(): no metadata or no memory",
        settings &["max.block.ms", "buffer.memory"],
        event "send blocked" "send() blocks: no metadata, or no memory",
    /// Producer: `send()` has blocked for `max.block.ms`: the application gets a `TimeoutException`.
    47 SendTimedOut =>
        trace "send() gives up after max.block.ms",
        page "gave up in send(): TimeoutException",
        settings &["max.block.ms", "buffer.memory"],
        event "send timed out" "send() has blocked for `max.block.ms`",
    /// Producer: the application exceeds its own rate limit for a subject, so it queues that subject's records before
    /// `send()`.
    70 SourceQueued { subject: KeyId } is MILESTONE =>
        trace "holds records about {subject} at the source",
        page "holds back records about {subject}: they exceed send.limit",
        settings &["send.limit"],
        event "waits at the source" "a record waits in front of send()",
    /// Producer: dropped a record, because the application's queue before `send()` is full.
    71 SourceDropped { subject: KeyId, sequence: u32 } =>
        trace "the source is full: drops {subject}#{sequence}",
        page "dropped record {sequence} about {subject}: the queue at the source is full",
        settings &["source", "send.limit"],
        event "dropped at the source" "the queue in front of send() is full",
    /// Broker: a client is over its quota: the broker reads nothing from its connection for `throttle_ms`.
    73 Throttled { client: NodeId, throttle_ms: u32 } is MILESTONE =>
        trace "throttles {client} for {throttle_ms} ms",
        page "found {client} over its quota, and reads nothing from it for {throttle_ms} ms",
        settings if let NodeId::Consumer(_) = client {
            &["consumer_byte_rate", "quota.window.num"]
        } else {
            &["producer_byte_rate", "quota.window.num"]
        },
        event "throttled" "a client is over its quota",
    /// Broker: a request waits, because an earlier one on the same connection is not answered yet.
    39 RequestHeld { from: NodeId, api: Api } =>
        trace "holds {api} of {from} behind its request before",
        page "delays a {api} request of {from}: an earlier one is not answered yet",
    /// Producer: the sticky partition changed, so the next records without a key go to `partition`.
    55 StickyPartitionChanged { partition: PartitionId } =>
        trace "sticks to {partition} from now on",
        page "now sends records without a key to {partition}",
        event "other partition" "records without a key go to another partition",
    /// Producer: got a producer id, and gives its batches sequence numbers from now on (KIP-98).
    53 ProducerIdAssigned { producer_id: ProducerId, epoch: ProducerEpoch } =>
        trace "has producer id {producer_id} epoch {epoch}",
        page "got producer id {producer_id}, epoch {epoch}, and now numbers its batches",
        settings &["enable.idempotence", "max.in.flight.requests.per.connection"],
    /// Producer: bumped its epoch after a gap in its sequence numbers, which restart at 0 (KIP-360).
    54 ProducerEpochBumped { epoch: ProducerEpoch } is MILESTONE =>
        trace "continues with producer epoch {epoch}",
        page "has a gap in its sequence numbers, and counts from 0 again, in epoch {epoch}",
        settings &["enable.idempotence", "max.in.flight.requests.per.connection"],
        event "new producer epoch" "an idempotent producer counts from 0 again",
}}}
