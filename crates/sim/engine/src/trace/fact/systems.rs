//! The facts of the systems around Kafka.

macro_rules! systems { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// A system around Kafka, such as Connect or MirrorMaker, started its process.
    140 SystemStarted =>
        trace "started",
        page "started",
        event "system started" "the service, its database, Connect, the registry or MirrorMaker starts",
    /// Service: received a request.
    141 RequestTaken { subject: KeyId, sequence: u32 } =>
        trace "takes request {subject}#{sequence}",
        page "took the request {subject} #{sequence}",
        event "request taken" "the service takes a request",
    /// Database: committed a transaction to its log.
    142 RowCommitted { subject: KeyId, sequence: u32 } =>
        trace "commits {subject}#{sequence}",
        page "committed the row {subject} #{sequence}",
        event "row committed" "the database commits a transaction",
    /// Service: was killed after the first write of a request, by an injected fault.
    143 KilledBetween { subject: KeyId, sequence: u32 } is MILESTONE =>
        trace "is killed after the first write of {subject}#{sequence}",
        page "was killed after the first write of {subject} #{sequence}",
        settings &["service.writes"],
        mark Symptom "service killed",
        event "killed between writes" "the service is killed after the first write of a request",
    /// Connect: it has read an event from the database's log.
    144 ChangeCaptured { subject: KeyId, sequence: u32 } =>
        trace "reads {subject}#{sequence} from the log",
        page "read {subject} #{sequence} from the database's log",
        event "change captured" "Connect reads an event from the database's log",
    /// Connect: stored its source position in `connect-offsets`.
    145 PositionStored =>
        trace "stores its position",
        page "stored its position in connect-offsets",
        settings &["offset.flush.interval.ms"],
        event "position stored" "Connect stores its position",
    /// Connect: read its stored source position, and resumes there.
    146 TaskResumed { position: u64 } is MILESTONE =>
        trace "continues at {position}",
        page "continued at entry {position} of the database's log",
        settings &["offset.flush.interval.ms"],
        event "task resumed" "Connect has read its position, and continues there",
    /// Connect: has no stored position, and its snapshot found the outbox table empty. The task continues at the end of
    /// the database's log.
    197 SnapshotTaken { position: u64 } is MILESTONE =>
        trace "takes a snapshot, and continues at {position}",
        page "had no stored position, found the outbox table empty, and began at entry {position} of the log",
        settings &["outbox.rows", "offset.flush.interval.ms"],
        event "snapshot taken" "Connect has no position, and skips the log of the deleted outbox rows",
    /// Connect: reassigned a task, after the rebalance delay for its lost worker expired.
    172 TaskReassigned is MILESTONE =>
        trace "assigns the task again",
        page "assigned the task again, after the wait for its old worker",
        settings &["scheduled.rebalance.max.delay.ms"],
        event "task reassigned" "Connect ends the wait for a worker that has gone, and assigns its task again",
    /// Connect or MirrorMaker: a task failed, because Kafka permanently refused a record (`errors.tolerance=none`).
    182 TaskFailed is MILESTONE =>
        trace "task fails",
        page "could not write a record, so its task has failed",
        event "task failed" "a task of Connect or MirrorMaker fails, because Kafka refuses one of its records",
    /// Schema registry: stored a new schema in `_schemas`.
    147 SchemaRegistered { schema: &'static str, id: u8 } is MILESTONE =>
        trace "registers {schema} as {id}",
        page "registered the schema {schema} with the id {id}",
        mark Stable "schema {id}",
        event "schema registered" "the registry stores a new schema",
    /// Schema registry: refused an incompatible schema.
    148 SchemaRefused { schema: &'static str, level: &'static str } =>
        trace "refuses {schema}: not {level}",
        page "refused the schema {schema} with HTTP 409: it is not {level} compatible",
        settings &["schema.compatibility.level"],
        event "schema refused" "the registry refuses an incompatible schema",
    /// Service: its serializer threw a `SerializationException`.
    149 SerializationFailed { records: u32, why: &'static str } =>
        trace "cannot serialize {records}: {why}",
        page "got a SerializationException for {records}: {why}",
        event "serialization failed" "the service's serializer has no id for its schema",
    /// MirrorMaker: it has fetched records, and writes them into this region.
    150 Mirrored { records: u32, region: &'static str } =>
        trace "copies {records} to {region}",
        page "copied {records} to {region}",
        settings &["mirror.latency.ms"],
        event "mirrored to west" "MirrorMaker copies records from east to west" if region == "west",
        event "mirrored to east" "MirrorMaker copies records from west to east" if region == "east",
    /// MirrorMaker: it has committed translated offsets in this region.
    151 OffsetsTranslated { region: &'static str } =>
        trace "commits translated offsets in {region}",
        page "committed the group's translated offsets in {region}",
        settings &["emit.checkpoints.interval.seconds", "sync.group.offsets.interval.seconds", "offset.lag.max"],
        event "offsets translated" "MirrorMaker commits a group's offsets in the other region",
    /// Non-Kafka broker: one of its consumers processed a message.
    152 MessageProcessed { subject: KeyId, sequence: u32, consumer: u8 } =>
        trace "consumer {consumer} processed {subject}#{sequence}",
        page "got the acknowledgement of {subject} #{sequence} from its consumer {consumer}",
        event "message processed" "a consumer of another broker has processed a message",
    /// Non-Kafka broker: requeued a delivered message.
    153 MessageReturned { subject: KeyId, sequence: u32, why: &'static str } =>
        trace "takes {subject}#{sequence} back: {why}",
        page "took {subject} #{sequence} back: {why}",
        event "message returned" "another broker takes a delivered message back",
    /// Non-Kafka broker: dead-lettered a message after too many deliveries.
    154 MessageDead { subject: KeyId, sequence: u32, deliveries: u64 } =>
        trace "makes {subject}#{sequence} a dead letter after {deliveries} deliveries",
        page "made {subject} #{sequence} a dead letter after {deliveries} deliveries",
        settings &["rabbitmq.type", "rabbitmq.delivery.limit", "sqs.max.receive.count"],
        event "message dead" "another broker makes a message a dead letter",
    /// Non-Kafka broker: did not accept a message.
    155 MessageDropped { subject: KeyId, sequence: u32, why: &'static str } =>
        trace "does not take {subject}#{sequence}: {why}",
        page "did not take {subject} #{sequence}: {why}",
        event "message dropped" "another broker does not take a message",
    /// Non-Kafka broker: a consumer rewinds to read everything again. `records` is the number still available.
    156 Rewound { records: u32 } =>
        trace "has {records} to read again",
        page "had {records} left to read again",
        settings &["pulsar.retention"],
    /// Pulsar: another broker took over the topic.
    157 TopicTakenOver is MILESTONE =>
        trace "another broker serves the topic",
        page "gave the topic to another broker, which had nothing to copy",
        event "topic taken over" "another broker of Pulsar serves the topic",
    /// Pulsar: its clients have found the new broker of the topic.
    233 PulsarClientsBack is MILESTONE =>
        trace "has its clients again",
        page "had its clients again: they had waited longer after each failed attempt",
        event "clients back" "the clients of Pulsar have found the new broker",
    /// Monitoring: an alert fired, because a metric crossed its threshold.
    158 AlertFired { name: &'static str, value: u64 } is MILESTONE =>
        trace "fires {name} = {value}",
        page "fired the alert {name}, which is {value}",
        mark Symptom "{name}",
        event "alert fired" "a metric is out of bounds",
    /// Monitoring: an alert was resolved, because its metric is back within bounds.
    159 AlertResolved { name: &'static str } is MILESTONE =>
        trace "resolves {name}",
        page "ended the alert {name}",
        event "alert resolved" "a metric is within its bounds again",
    /// Operator: stops or starts a broker in a rolling restart or an upgrade.
    160 BrokerRolled { broker: BrokerId, is_start: bool, is_upgrade: bool } is MILESTONE =>
        trace if is_start { "starts {broker}" } else { "stops {broker}" },
        page match (is_start, is_upgrade) {
            (false, _) => "stopped {broker}",
            (true, false) => "started {broker} again",
            (true, true) => "started {broker} with the new version",
        },
        settings &["restart.order"],
        mark Scenario "stop {broker}" if !is_start,
    /// Operator: finished a rolling restart or an upgrade. All brokers are running and in sync.
    161 RollingEnded { is_upgrade: bool } is MILESTONE =>
        trace "has restarted all brokers",
        page if is_upgrade {
            "has upgraded all brokers: now the upgrade can be finalized"
        } else {
            "has restarted all brokers"
        },
        mark Stable "all restarted",
        event "restart done" "a rolling restart or an upgrade has ended",
}}}
