//! Facts about how applications process records.
//!
//! `offset` is the offset of the record, and `sequence` is its sequence number within its subject.

macro_rules! applications { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Consumer: the application processed a record, `latency_us` after its `send()`.
    66 RecordProcessed { partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, latency_us: Micros } =>
        trace "processed {partition}@{offset} {subject}#{sequence} after {latency_us} µs",
        page "processed record {sequence} about {subject} ({partition}, offset {offset}), {latency_us:ms} ms after \
              send()",
        event "record processed" "an application has processed a record",
    /// Consumer: the application could not process a record. `attempt` counts from 1.
    83 AttemptFailed {
        partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, attempt: u32, why: FailureWhy,
    } =>
        trace "failed at {partition}@{offset} {subject}#{sequence}, attempt {attempt}: {exception}",
        page "could not process record {sequence} about {subject} ({partition}, offset {offset}): {why}",
        event "attempt failed" "an application could not process a record",
    /// Consumer: the application forwards a record to a retry topic, the dead-letter topic or back to the main topic,
    /// with the producer in its process. `partition` and `offset` are the record's origin. The record is not retried
    /// before `due_us`.
    84 RecordSentOn {
        partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, to: Destination, due_us: Micros,
        why: FailureWhy,
    } =>
        trace match to {
            Destination::Main | Destination::Output(_) => "redrives {partition}@{offset} {subject}#{sequence} to the topic",
            Destination::DeadLetters => "sends {partition}@{offset} {subject}#{sequence} to the DLQ: \
                                         {exception}",
            Destination::Tier(_) => "sends {partition}@{offset} {subject}#{sequence} to retry {to}, due at \
                                     {due_us:s}: {exception}",
        },
        page match to {
            Destination::Main | Destination::Output(_) => "sent record {sequence} about {subject} ({partition}, offset {offset}) back to the topic, on request",
            Destination::DeadLetters => "sent record {sequence} about {subject} ({partition}, offset {offset}) to the \
                                         DLQ after its last attempt: {why}",
            Destination::Tier(_) => "sent record {sequence} about {subject} ({partition}, offset {offset}) to a retry \
                                     topic: {why}",
        },
        event "record sent on" "an application sends a record to a retry topic or a DLQ",
    /// Consumer: a record that the application forwarded is now stored in `partition` at `offset`.
    85 RecordStoredOn {
        partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, to: Destination, why: FailureWhy,
    } =>
        trace "stored {partition}@{offset} {subject}#{sequence}",
        page "learned that record {sequence} about {subject} is stored in {partition} at offset {offset}: now it may \
              commit",
    /// Consumer: forwarding the record at `partition` and `offset`, for example as a retry record or a dead letter,
    /// failed. If `is_resent`, the application sends it again. Otherwise the original record counts as unfinished
    /// again.
    214 ForwardFailed {
        partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, to: Destination, error: ErrorCode,
        is_resent: bool,
    } =>
        trace match to {
            Destination::Main | Destination::Output(_) => "cannot redrive {partition}@{offset} {subject}#{sequence}: {error}",
            Destination::DeadLetters => "cannot send {partition}@{offset} {subject}#{sequence} to the DLQ: \
                                         {error}",
            Destination::Tier(_) => "cannot send {partition}@{offset} {subject}#{sequence} to retry {to}: {error}",
        },
        page match to {
            Destination::Main | Destination::Output(_) => "could not send record {sequence} about {subject} back to the topic ({error}): it stays a dead letter",
            Destination::DeadLetters => "could not write the dead letter of record {sequence} about {subject} \
                                         ({partition}, offset {offset}): {error}",
            Destination::Tier(_) => "could not write record {sequence} about {subject} ({partition}, offset {offset}) to \
                                     a retry topic: {error}",
        },
        settings &["retry.producer", "retry.max.message.bytes", "dead.letter.max.message.bytes"],
        event "copy failed" "an application cannot write a record to a retry topic or a DLQ",
    /// Consumer: after a failure, the application reads the rest of its poll again, from `offset` on (`seek()`).
    224 SoughtBack { partition: PartitionId, offset: Offset } =>
        trace "seeks back to {partition}@{offset}",
        page "went back to offset {offset} of {partition} after a failure: the next poll() reads from there",
        event "sought back" "an application reads the rest of its poll again after a failure",
    /// Consumer: the application skipped a record.
    86 RecordSkipped { partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32 } =>
        trace "skipped {partition}@{offset} {subject}#{sequence}",
        page "skipped record {sequence} about {subject} ({partition}, offset {offset}): it is lost for the group",
        event "record skipped" "an application passes a record over",
    /// Consumer: the application paused a partition (`pause()`), and keeps polling the others.
    87 PartitionPaused { partition: PartitionId, until_us: Micros, why: PauseWhy } =>
        trace "pauses {partition} until {until_us:s}: {why}",
        page "paused {partition} until {until_us:ms} ms: {why}",
        event "partition paused" "an application pauses a partition",
    /// Consumer: a redrive read a record from the dead-letter topic, to send it back.
    88 DeadLetterTaken { partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32 } =>
        trace "reads dead letter {partition}@{offset} {subject}#{sequence}",
        page "took record {sequence} about {subject} from the DLQ ({partition}, offset {offset})",
        event "dead letter taken" "a redrive reads a dead letter from its topic",
    /// Consumer: processing a record crashed the application's process.
    89 ApplicationCrashed { partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32 } =>
        trace "killed by {partition}@{offset} {subject}#{sequence}",
        page "was killed by record {sequence} about {subject} ({partition}, offset {offset})",
        event "application crashed" "a record has killed a consumer's process",
}}}
