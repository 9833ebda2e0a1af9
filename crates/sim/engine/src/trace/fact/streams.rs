//! The facts of stream applications.

macro_rules! streams { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Consumer: began to restore its state.
    132 RestoreBegun { from: &'static str } is MILESTONE =>
        trace "restores its state from {from}",
        page "began to rebuild its state from {from}",
        settings &["state.restore"],
        event "restore begun" "a consumer begins to rebuild its state",
    /// Consumer: finished restoring its state.
    133 StateRestored { records: u32, took_us: Micros } is MILESTONE =>
        trace "restored {records} in {took_us} µs",
        page "has rebuilt its state from {records} in {took_us:s}",
        settings &["state.restore", "restore.ms"],
        mark Stable "state restored",
        event "state restored" "a consumer has rebuilt its state",
    /// Consumer: dropped a record that arrived after its window had closed.
    134 LateRecordDropped { subject: KeyId, sequence: u32 } =>
        trace "drops {subject}#{sequence}: its window is closed",
        page "did not count {subject} #{sequence}: its window is closed",
        settings &["window.grace.ms"],
        event "late record dropped" "a record comes after its window has closed",
    /// Consumer: dropped a record without a key or a value, because Kafka Streams cannot count or join it.
    211 IncompleteRecordDropped { subject: KeyId, sequence: u32 } =>
        trace "drops {subject}#{sequence}: it has no key or no value",
        page "dropped {subject} #{sequence}: it has no key or no value",
        settings &["key", "kafka.streams"],
        event "record without key dropped" "Kafka Streams drops a record without a key or a value",
    /// Consumer: Kafka Streams flushed aggregated counts from its cache.
    221 CacheFlushed { counts: u32 } =>
        trace "flushes {counts} from its cache",
        page "wrote {counts} from its cache",
        settings &["commit.interval.ms", "statestore.cache.max.bytes"],
        event "cache flushed" "Kafka Streams writes the counts in its cache",
    /// Consumer: looked up the table row to join with a record.
    135 LookedUp { subject: KeyId, sequence: u32, is_found: bool } =>
        trace if is_found { "joins {subject}#{sequence}" } else { "has no row for {subject}#{sequence}" },
        page if is_found { "joined {subject} #{sequence} with its row" } else { "found no row for {subject} #{sequence}" },
        settings &["partitions"],
        event "row found" "a join finds the row of a record" if is_found,
        event "row missing" "a join does not find the row of a record" if !is_found,
    /// Consumer: the topics of its join have different numbers of partitions.
    136 NotCopartitioned is MILESTONE =>
        trace "throws: its topics are not co-partitioned",
        page "ended with an exception, because its topics have different numbers of partitions",
        settings &["partitions", "kafka.streams", "topology.has.repartition"],
        mark Symptom "not co-partitioned",
        event "join refused" "an application refuses topics with different numbers of partitions",
    /// Consumer: its deserializer requests an unknown schema from the schema registry.
    137 SchemaRequested { id: u8 } =>
        trace "asks the registry for schema {id}",
        page "asked the registry for schema {id}",
        event "schema requested" "a consumer asks the registry for a schema",
}}}
