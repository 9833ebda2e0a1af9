//! The facts of share groups.

macro_rules! queues { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Broker: something happened to records of a share group.
    94 Share(share: ShareFact) =>
        trace if share.delivery_count > 0 {
            "share {partition}@{first} {records} {step} {member}, delivery {delivery_count}"
        } else {
            "share {partition}@{first} {records} {step} {member}"
        },
        page share.step.words(),
        settings share.step.settings(),
        event "record acquired" "a member of a share group gets records" if share.step == ShareStep::Acquired,
        event "record released" "records of a share group come back"
            if matches!(share.step, ShareStep::Released | ShareStep::LockExpired | ShareStep::SessionEnded),
    /// Share consumer: the application processed a record. `group` is the index of the share group in the run.
    96 ShareProcessed {
        group: u8, partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, delivery_count: u16,
    } =>
        trace "processed {partition}@{offset} {subject}#{sequence}, delivery {delivery_count}",
        page "processed record {sequence} about {subject}, offset {offset} of {partition}, delivery {delivery_count}",
        event "share record processed" "a member of a share group has processed a record",
    /// Share consumer: the application could not process a record.
    103 ShareFailed {
        partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, delivery_count: u16, why: FailureWhy,
    } =>
        trace "failed on {partition}@{offset} {subject}#{sequence}, delivery {delivery_count}: {exception}",
        page "could not process record {sequence} about {subject}, offset {offset} of {partition}, delivery \
              {delivery_count}: {exception}",
    /// Coordinator: the members or the partitions of a share group changed.
    95 ShareGroupChanged { epoch: u32, members: u32 } =>
        trace "share group epoch {epoch}, {members} members",
        page "set the share group to epoch {epoch}, {members:member}: each learns its partitions by heartbeat",
}}}
