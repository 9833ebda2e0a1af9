//! The table of facts: the fields and the texts of each kind of event.

use super::reason::{
    BatchWhy, Election, EpochWhy, FenceProducerWhy, FenceWhy, GroupStateName, PauseWhy, ReconcileStep, ShareStep,
    WorkStep,
};
use super::text::{Field, FieldValue};
use super::{CommandFact, Sent, ShareFact, WorkFact};
use crate::base::{
    BrokerId, BrokerList, BrokerSet, ErrorCode, KeyId, LeaderEpoch, Micros, NodeId, Offset, PartitionId, ProducerEpoch,
    ProducerId, QuorumEpoch, TopicId,
};
use crate::handover::Destination;
use crate::log::{Breach, FailureWhy, TransactionState};
use crate::wire::{Api, QuorumRole, QuotaType};
use std::hash::{Hash, Hasher};

/// The names of settings.
type Settings = &'static [&'static str];

/// Declares the facts. An entry begins with its id, which must never change, because digests depend on it. Then come
/// the fields, and
///
/// - `is`: `MILESTONE` if it belongs in the list of important events, `OF_GROUP` if it concerns a consumer group.
/// - `trace`: its line in a trace. A name in braces stands for the field (see [`super::fill`]); fields are variables,
///   too.
/// - `page`: its sentence on the page, which follows the name of the node.
/// - `settings`: the settings that would have changed the outcome.
/// - `mark`: its mark on the timeline. There, `{node}` is the event's node.
/// - `event`: its name in scenario files and, where the name first occurs, its description.
macro_rules! facts {
    ($(
        $(#[$doc:meta])+
        $id:literal $name:ident
        $({ $($field:ident: $type:ty),* $(,)? })?
        $(($part:ident: $part_type:ty))?
        $(is $flags:expr)? =>
        trace $trace:expr,
        page $page:expr,
        $(settings $settings:expr,)?
        $(mark $kind:ident $label:literal $(if $marked:expr)?,)*
        $(event $event:literal $($when:literal)? $(if $if:expr)?,)*
    )*) => {
        /// A fact about the event's node. Small and `Copy`, because a run creates millions.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[allow(missing_docs)] // Field names are self-explanatory.
        pub enum Fact {
            $($(#[$doc])+ $name $({ $($field: $type),* })? $(($part_type))?,)*
        }

        /// Hashes the id and the fields, in their order.
        impl Hash for Fact {
            #[inline(always)]
            fn hash<H: Hasher>(&self, state: &mut H) {
                // Outside of the second `match`: inside, each arm would have a copy of this code.
                state.write_u8(match self { $(Self::$name { .. } => $id,)* });
                match self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $($($field.hash(state);)*)?
                        $($part.hash(state);)?
                    })*
                }
            }
        }

        #[allow(unused_variables)] // Not every entry uses all fields.
        impl Fact {
            /// The name of the variant.
            #[must_use]
            pub fn name(&self) -> &'static str {
                match self { $(Self::$name { .. } => stringify!($name),)* }
            }

            /// Calls `tell` with the name and the value of each field.
            pub fn fields(&self, tell: &mut dyn FnMut(&'static str, FieldValue)) {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $($($field.tell(stringify!($field), tell);)*)?
                        $($part.tell(stringify!($part), tell);)?
                    })*
                }
            }

            /// The partition that the fact concerns. For a record that moves between topics, the partition that it
            /// comes from.
            #[must_use]
            pub fn partition(&self) -> Option<PartitionId> {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        let partition: Option<PartitionId> = None $($(.or($field.partition()))*)? $(.or($part.partition()))?;
                        if partition.is_some() {
                            return partition;
                        }
                    })*
                }
                None
            }

            /// The template of its line in a trace. Empty for commands and messages, which have their own texts.
            pub(super) fn trace(&self) -> &'static str {
                match *self { $(Self::$name { $($($field,)*)? $(0: $part)? } => $trace,)* }
            }

            /// The template of its sentence on the page, for [`super::fill`], without the subject, which is the event's
            /// node. Empty for commands, which have their own texts.
            #[must_use]
            pub fn sentence(&self) -> &'static str {
                match *self { $(Self::$name { $($($field,)*)? $(0: $part)? } => $page,)* }
            }

            /// Names of the settings that would have changed the outcome.
            #[must_use]
            #[inline(never)]
            pub fn settings(&self) -> &'static [&'static str] {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => { $(return $settings;)? })*
                }
                &[]
            }

            fn flags(&self) -> u8 {
                match self { $(Self::$name { .. } => 0 $(| $flags)?,)* }
            }

            /// Its mark on the timeline, if it has one: the kind, and the template of the label.
            #[must_use]
            #[inline(never)]
            pub fn mark(&self) -> Option<(MarkKind, &'static str)> {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $(if true $(&& $marked)? {
                            return Some((MarkKind::$kind, $label));
                        })*
                    })*
                }
                None
            }

            /// Its event name in scenario files, if it has one.
            #[must_use]
            #[inline(never)]
            pub fn event_name(&self) -> Option<&'static str> {
                match *self {
                    $(Self::$name { $($($field,)*)? $(0: $part)? } => {
                        $(if true $(&& $if)? {
                            return Some($event);
                        })*
                    })*
                }
                None
            }
        }

        const EVENT_KINDS: &[EventKind] = &[$($($(EventKind { name: $event, about: $when },)?)*)*];

        /// The entries of the table: id, name, fields and texts.
        #[cfg(test)]
        const ENTRIES: &[(u8, &str, &[&str], &str)] = &[$((
            $id,
            stringify!($name),
            &[$($(stringify!($field)),*)? $(stringify!($part))?],
            concat!(stringify!($trace), stringify!($page) $(, stringify!($settings))?),
        )),*];
    };
}

/// The kind of a mark on the timeline, which selects its symbol.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MarkKind {
    /// A command of the user.
    You,
    /// A command of the scenario, or a result of it.
    Scenario,
    /// A command that breaks something.
    Fault,
    /// The controller fenced a broker.
    Fenced,
    /// A partition, or the quorum of controllers, has another leader.
    Leader,
    /// A producer sends records again.
    Retry,
    /// A replica deleted the end of its log.
    Truncated,
    /// A group rebalances.
    Rebalance,
    /// Something works as it should, such as a group after a rebalance.
    Stable,
    /// Something got lost, was refused or reached a limit.
    Trouble,
}

/// An event name of scenario files, which stands for one or more kinds of facts.
#[derive(Debug, PartialEq, Eq)]
pub struct EventKind {
    /// Its name in a scenario file.
    pub name: &'static str,
    /// Description of the event.
    pub about: &'static str,
}

impl EventKind {
    /// All event names.
    #[must_use]
    pub fn all() -> &'static [EventKind] {
        EVENT_KINDS
    }
}

const MILESTONE: u8 = 1;
const OF_GROUP: u8 = 2;

impl Fact {
    /// Returns whether the fact belongs in the list of important events.
    #[must_use]
    pub fn is_milestone(&self) -> bool {
        self.flags() & MILESTONE != 0
    }

    /// Returns whether the fact concerns a consumer group.
    #[must_use]
    pub fn is_of_group(&self) -> bool {
        self.flags() & OF_GROUP != 0
    }
}

/// The settings that an error depends on; `otherwise` if it has none of its own.
fn settings_of(error: ErrorCode, otherwise: Settings) -> Settings {
    match error {
        ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend => &["min.insync.replicas", "acks"],
        ErrorCode::RequestTimedOut | ErrorCode::NetworkException => &["request.timeout.ms", "delivery.timeout.ms"],
        _ => otherwise,
    }
}

facts! {
    // The run, and what passes between nodes.

    /// A command of the user or the scenario.
    0 Commanded(command: CommandFact) is MILESTONE =>
        trace "",
        page "",
    /// The simulation reached its limit of records: the producers stop.
    1 RecordLimitReached { records: u64 } is MILESTONE =>
        trace "limit of {records} records reached, producers stop",
        page "reached its limit of {records} records: the producers stop",
        mark Trouble "record limit",
    /// A rule for keys was refused: it needs more keys than there is room for.
    69 KeyRuleRefused { keys: u64 } is MILESTONE =>
        trace "refused: no room for {keys} keys",
        page "could not use {keys} keys: that is too many",
    /// A message left for another node.
    2 Sent(sent: Sent) =>
        trace "",
        page sent.sentence(),
    /// Closed its connection, because an answer did not come in time or an error has no other answer.
    3 Disconnected { from: NodeId } =>
        trace "closes its connection to {from}",
        page "closed its connection to {from}",
    /// Broker: has stored a write of a real client, but the connection broke before the answer arrived.
    234 AnswerLost { client: NodeId } is MILESTONE =>
        trace "its answer to {client} is lost",
        page "stored the records of {client}, but the connection broke before the answer arrived",
        settings &["enable.idempotence"],
        mark Trouble "answer lost",
    /// Real client: records have reached it. No broker knows what it does with them.
    235 FetchedExternally { partition: PartitionId, from: Offset, offsets: u32 } =>
        trace "fetched {partition} from {from}, offsets: {offsets}",
        page "fetched {partition} from offset {from} on",
    /// The other side closed a connection, or it could not be made.
    4 ConnectionLost { with: NodeId } =>
        trace "lost its connection to {with}",
        page "lost its connection to {with}",

    // Records on their way into a partition.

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
            "copy {partition}@{base_offset} {records}"
        },
        page if as_leader {
            "appended {records} to {partition} at offset {base_offset}, as its leader"
        } else {
            "copied {records} of {partition} from its leader, at offset {base_offset}"
        },
        event "record stored" "the leader appends records to its log" if as_leader,
        event "record copied" "a follower appends records to its log",
    /// Broker: the high watermark of its replica moved: all records below `to` are committed.
    41 HighWatermarkMoved { partition: PartitionId, to: Offset } =>
        trace "high watermark {partition} → {to}",
        page "moved the high watermark of {partition} to {to}: records below it are committed",
        settings &["min.insync.replicas"],
        event "high watermark moved" "more records are committed",
    /// Broker: an `acks=all` produce request waits for the followers, until the high watermark is `until`. `partition`
    /// is the first that it waits for.
    43 ProduceParked { partition: PartitionId, until: Offset } =>
        trace "park produce until high watermark {partition} is {until}",
        page "holds back its acks=all answer for {partition} until the high watermark is {until}",
        settings &["acks", "request.timeout.ms"],
        event "leader waits" "an `acks=all` write waits for the followers",
    /// Producer: the leader acknowledged a batch, as far as `acks` asks. `base_offset` is 0 under `acks=0`, where the
    /// producer does not learn it; `ordinal` is [`crate::log::Batch::ordinal`].
    49 BatchAcknowledged { partition: PartitionId, base_offset: Offset, records: u32, ordinal: u32 } =>
        trace "acknowledged {partition}@{base_offset} {records}",
        page "treats {records} in {partition} as acknowledged, from offset {base_offset}",
        settings &["acks"],
        event "acknowledged" "the producer learns that a batch is stored",
    /// Broker: refused a batch.
    42 AppendRefused { partition: PartitionId, error: ErrorCode } is MILESTONE =>
        trace "refuse {partition} {error}",
        page "refused records for {partition}: {error}",
        settings settings_of(error, &["retries", "retry.backoff.ms"]),
        event "write refused" "the leader refuses a batch",
    /// Producer: a batch goes back to the front of its queue. `attempt` is the number of the next attempt.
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
    /// Producer: the application learns that records were not sent.
    52 RecordsFailed { partition: PartitionId, error: ErrorCode, records: u32, ordinal: u32 } is MILESTONE =>
        trace "failed {partition} {records} {error}",
        page "gave up on {records} for {partition}, and told the application: {error}",
        settings settings_of(error, &["retries", "delivery.timeout.ms"]),
        mark Trouble "records failed",
        event "send failed" "the application is told that records were not sent",
    /// Producer: `send()` blocks: no metadata, or no memory.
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
    /// Producer: the application exceeds its own limit for a subject: records about it wait at the source.
    70 SourceQueued { subject: KeyId } is MILESTONE =>
        trace "holds records about {subject} at the source",
        page "holds back records about {subject}: they exceed send.limit",
        settings &["send.limit"],
        event "waits at the source" "a record waits in front of send()",
    /// Producer: the queue at the source is full, and the record is dropped.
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
    /// Producer: the next records without a key go to another partition.
    55 StickyPartitionChanged { partition: PartitionId } =>
        trace "sticks to {partition} from now on",
        page "now sends records without a key to {partition}",
        event "other partition" "records without a key go to another partition",
    /// Producer: has an id, and numbers its batches from now on (KIP-98).
    53 ProducerIdAssigned { producer_id: ProducerId, epoch: ProducerEpoch } =>
        trace "has producer id {producer_id} epoch {epoch}",
        page "got producer id {producer_id}, epoch {epoch}, and now numbers its batches",
        settings &["enable.idempotence", "max.in.flight.requests.per.connection"],
    /// Producer: has a gap in its sequence numbers, and counts from 0 again in a new epoch (KIP-360).
    54 ProducerEpochBumped { epoch: ProducerEpoch } is MILESTONE =>
        trace "continues with producer epoch {epoch}",
        page "has a gap in its sequence numbers, and counts from 0 again, in epoch {epoch}",
        settings &["enable.idempotence", "max.in.flight.requests.per.connection"],
        event "new producer epoch" "an idempotent producer counts from 0 again",

    // Processes.

    /// The process was killed.
    5 ProcessCrashed is MILESTONE =>
        trace "crashed",
        page "was killed",
        event "crashed" "a process is killed",
    /// Broker: its only log directory is full, and its process ends.
    108 LogDirFailed =>
        trace "has no room in its only log directory, and ends",
        page "has no disk space left: the process ended",
        event "crashed",
    /// The process shut down in order.
    6 ProcessStopped is MILESTONE =>
        trace "stopped",
        page "stopped cleanly",
        event "stopped" "a process has ended in order",
    /// The process is suspended: it handles nothing, and its connections stay open.
    7 ProcessPaused is MILESTONE =>
        trace "stands still",
        page "is paused: its connections stay open, but it answers nothing",
        event "paused" "a process stands still",
    /// The process continues where it was suspended.
    8 ProcessResumed is MILESTONE =>
        trace "continues",
        page "continues, unaware that time has passed",
        event "resumed" "a process that stood still runs again",
    /// Broker: the process runs.
    10 BrokerStarted is MILESTONE =>
        trace "started",
        page "started, and registers with the active controller",
        event "started" "a broker or a consumer starts",
    /// Broker: all that was in its log directories is gone.
    9 DiskLost is MILESTONE =>
        trace "lost its disk",
        page "lost its disk with all its logs",
        event "disk lost" "a broker's log directories are gone",
    /// Its machine lost power.
    206 PowerLost is MILESTONE =>
        trace "lost power",
        page "lost power, and all that was only in its memory",
        event "power lost" "the machine of a broker or a controller loses power",
    /// Broker: the records from `to` on were only in the page cache when the power failed.
    216 UnflushedLost { partition: PartitionId, to: Offset, records: u32 } is MILESTONE =>
        trace "lost {records} of {partition} that were not on the disk: ends at {to}",
        page "lost {records} of {partition} that were not on the disk yet: its log now ends at {to}",
        settings &["flush.messages", "flush.ms"],
        event "unflushed records lost" "a power cut takes records of a copy that were only in memory",
    /// Broker: is shutting down, and asks the controller to move its leaderships away.
    11 ControlledShutdownStarted is MILESTONE =>
        trace "asks for a controlled shutdown",
        page "is shutting down, and asks the controller to move its leadership first",
        settings &["controlled.shutdown.enable"],

    // Brokers, leaders and controllers.

    /// Controller: a broker registered, fenced at first.
    12 BrokerRegistered { broker: BrokerId } is MILESTONE =>
        trace "registered {broker}, fenced",
        page "registered {broker}: it is fenced until it has read the metadata log",
    /// Controller: a broker may neither lead nor be in an ISR any more.
    14 BrokerFenced { broker: BrokerId, why: FenceWhy } is MILESTONE =>
        trace "fenced {broker}: {why}",
        page "fenced {broker}: {why}",
        settings why.settings(),
        mark Fenced "{broker} fenced",
        event "fenced" "the controller takes a broker out of service",
    /// Controller: a broker may lead.
    13 BrokerUnfenced { broker: BrokerId } is MILESTONE =>
        trace "unfenced {broker}",
        page "unfenced {broker}: it may lead and be in sync",
        event "unfenced" "a broker may lead again",
    /// Controller: a broker is about to stop, and other brokers take over its leaderships.
    15 BrokerShuttingDown { broker: BrokerId } is MILESTONE =>
        trace "moves leaderships away from {broker}",
        page "moves leadership away from {broker}, which is shutting down",
        settings &["controlled.shutdown.enable"],
    /// Controller: removed the registration of a broker, on an administrator's request.
    106 BrokerUnregistered { broker: BrokerId } is MILESTONE =>
        trace "forgets {broker}",
        page "unregistered {broker}: its replicas stay assigned to it",
        event "unregistered" "the controller forgets a broker",
    /// Controller: a partition has its first leader (epoch 0), or a new one.
    27 LeaderElected { partition: PartitionId, leader: BrokerId, epoch: LeaderEpoch, how: Election } is MILESTONE =>
        trace "elected {leader} leader of {partition} epoch {epoch}{how}",
        page "made {leader} the leader of {partition}, epoch {epoch}: {how}",
        settings how.settings(),
        mark Trouble "{partition} → {leader}, unclean" if epoch > 0 && how == Election::Unclean,
        mark Leader "{partition} → {leader}" if epoch > 0,
        event "new leader" "a partition gets another leader" if epoch > 0,
    /// Controller: no replica may lead the partition.
    17 LeaderLost { partition: PartitionId, epoch: LeaderEpoch } is MILESTONE =>
        trace "{partition} has no leader, epoch {epoch}",
        page "left {partition} without a leader, epoch {epoch}: no live replica may lead",
        settings &["unclean.leader.election.enable", "replication.factor"],
        mark Trouble "{partition} offline",
        event "no leader" "a partition has no leader any more",
    /// Broker: became the partition's leader.
    29 BecameLeader { partition: PartitionId, epoch: LeaderEpoch } =>
        trace "leads {partition} epoch {epoch}",
        page "now leads {partition}, epoch {epoch}",
    /// Broker: became a follower of `leader`.
    30 BecameFollower { partition: PartitionId, leader: BrokerId, epoch: LeaderEpoch } =>
        trace "follows {leader} for {partition} epoch {epoch}",
        page "now follows {leader} for {partition}, epoch {epoch}",
        event "follows" "a broker starts to follow a leader" if epoch > 0,
    /// Broker: learned that the partition has no leader.
    31 BecameLeaderless { partition: PartitionId, epoch: LeaderEpoch } =>
        trace "knows no leader of {partition} epoch {epoch}",
        page "learned that {partition} has no leader, epoch {epoch}",
    /// Controller: changed the in-sync replicas of a partition, and its eligible leader replicas (KIP-966).
    16 IsrChanged { partition: PartitionId, isr: BrokerSet, elr: BrokerSet } is MILESTONE =>
        trace if elr.is_empty() { "ISR of {partition} is {isr}" } else { "ISR of {partition} is {isr} ELR {elr}" },
        page if elr.is_empty() {
            "set the ISR of {partition} to {isr}"
        } else {
            "set the ISR of {partition} to {isr}, and the ELR to {elr}"
        },
        settings &["min.insync.replicas"],
        event "isr changed" "a replica leaves or joins the ISR",
    /// Broker: as leader, proposes other in-sync replicas to the controller.
    32 IsrProposed { partition: PartitionId, from: BrokerSet, to: BrokerSet } =>
        trace "proposes ISR {from} → {to} of {partition}",
        page if to.iter().all(|broker| from.contains(broker)) {
            "asks the controller to remove {from-to} from the ISR of {partition}: not caught up for \
             replica.lag.time.max.ms"
        } else {
            "asks the controller to add {to-from} to the ISR of {partition}: caught up"
        },
        settings if to.len() < from.len() { &["replica.lag.time.max.ms"] } else { &[] },
    /// Broker: as leader, counts these replicas as in sync from now on.
    33 IsrUpdated { partition: PartitionId, isr: BrokerSet } =>
        trace "counts on ISR {isr} of {partition}",
        page "now waits for {isr} before it commits records of {partition}",
        settings &["min.insync.replicas"],
    /// Controller: refused the in-sync replicas that a leader proposed.
    18 AlterPartitionRefused { partition: PartitionId, error: ErrorCode } is MILESTONE =>
        trace "refused AlterPartition {partition}: {error}",
        page "refused a new ISR for {partition}: {error}",
        event "isr refused" "the controller refuses a leader's ISR",
    /// Broker: as follower, learned that its log differs from the leader's. They may agree up to `epoch`, which ends at
    /// `end_offset` in the leader's log.
    34 Diverged { partition: PartitionId, epoch: LeaderEpoch, end_offset: Offset } is MILESTONE =>
        trace "diverges from the leader of {partition}: epoch {epoch} ends at {end_offset}",
        page "found that its log of {partition} differs from the leader's, where epoch {epoch} ends at {end_offset}",
    /// Broker: deleted the records from `to` on, because the leader does not have them.
    35 Truncated { partition: PartitionId, to: Offset, records: u32 } is MILESTONE =>
        trace "truncated {partition} to {to}: {records}",
        page "deleted {records} of {partition} that the leader does not have: its log now ends at {to}",
        mark Truncated "{node} deletes {records:n} of {partition}",
        event "records cut off" "a replica deletes records that its leader does not have",
    /// Broker as leader: a new segment began.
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
    /// Broker as follower: the leader no longer has the next record that this replica needs.
    114 LogRestarted { partition: PartitionId, from: Offset, to: Offset } is MILESTONE =>
        trace "dropped {partition}, which ended at {from}; starts at {to}",
        page "dropped its copy of {partition}, which ended at {from}: the leader's log starts only at {to}",
        settings &["retention.ms", "retention.bytes"],
    /// Consumer: the leader has named a follower in its rack, its preferred read replica (KIP-392).
    167 ReadsFromFollower { partition: PartitionId, broker: BrokerId } is MILESTONE =>
        trace "reads {partition} from follower {broker}",
        page "reads {partition} from the follower on {broker}, which is in the rack that it has named",
        settings &["client.rack", "replica.selector.class"],
        event "reads from follower" "a leader sends a consumer to a follower in its rack",
    /// Consumer: it has dropped its preferred read replica, and asks the leader.
    177 LeftFollower { partition: PartitionId, broker: BrokerId } is MILESTONE =>
        trace "no longer reads {partition} from follower {broker}",
        page "no longer reads {partition} from the follower on {broker}, and asks the leader",
        settings &["metadata.max.age.ms"],
        event "back to leader" "a consumer stops reading from a follower",
    /// Consumer: the next record to read was deleted.
    115 PositionDeleted { partition: PartitionId, offset: Offset, start: Offset } is MILESTONE =>
        trace "{partition}@{offset} is out of range: starts at {start}",
        page "asked for offset {offset} of {partition}, which is deleted: the log starts at {start}",
        settings &["retention.ms", "retention.bytes", "auto.offset.reset"],
        mark Trouble "{node} is too late for {partition}",
        event "position deleted" "a consumer asks for a record that is deleted",
    /// Consumer: offsets had no record for the application.
    116 OffsetsSkipped { partition: PartitionId, from: Offset, to: Offset } =>
        trace "skipped {partition}@{from} to {to}",
        page "moved from offset {from} to {to} of {partition}: between them are only markers, aborted records or gaps",
    /// Coordinator: a committed offset of a group without members expired.
    117 OffsetExpired { group: Option<KeyId>, partition: PartitionId } is MILESTONE =>
        trace "offset of {group} for {partition} expired",
        page "deleted the committed offset of {group} for {partition}: the group was without members for too long",
        settings &["offsets.retention.minutes"],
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
    /// Transaction coordinator: it aborts an open transaction with the next epoch.
    119 ProducerFenced { producer_id: ProducerId, epoch: ProducerEpoch, why: FenceProducerWhy } is MILESTONE =>
        trace "fences pid {producer_id} epoch {epoch}: {why}",
        page "aborts the open transaction of producer id {producer_id}, and fences its epoch {epoch}: {why}",
        settings &["transaction.timeout.ms", "restart.transactional.id"],
        mark Trouble "transaction aborted",
        event "producer fenced" "the coordinator aborts a transaction and fences its producer",
    /// Transaction coordinator: it has forgotten an id.
    120 TransactionalIdExpired { producer_id: ProducerId } is MILESTONE =>
        trace "transactional id of pid {producer_id} expired",
        page "forgot the transactional id of producer id {producer_id}, which was not used for long",
        settings &["transactional.id.expiration.ms"],
    /// Broker as leader: it appended a marker.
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
    /// Producer: a call has thrown.
    124 CallThrew { call: &'static str, exception: &'static str } is MILESTONE =>
        trace "{call}() threw {exception}",
        page "threw {exception} in {call}()",
        mark Trouble "{call}() throws",
        event "call threw" "a call of a producer with transactions throws",
    /// Consumer: a committed offset is not settled yet.
    125 OffsetUnstable { partition: PartitionId } =>
        trace "offset of {partition} is unstable",
        page "cannot start in {partition}: an open transaction has an offset for it",
        settings &["transaction.timeout.ms", "restart.transactional.id"],
        event "offset unstable" "a consumer waits, because an open transaction has an offset for its partition",
    /// Consumer: the process is killed between two calls, as a person has asked.
    126 KilledAfter { call: &'static str } is MILESTONE =>
        trace "is killed after {call}",
        page "was killed just after its step {call}",
        event "killed between calls" "an application is killed after the call that `crash-after` names",
    /// Controller: its role in the quorum changed.
    24 QuorumChanged { role: QuorumRole, epoch: QuorumEpoch } is MILESTONE =>
        trace "is {role} in quorum epoch {epoch}",
        page match role {
            QuorumRole::Leader => "won the vote, and is the active controller of epoch {epoch}",
            QuorumRole::Follower => "follows the active controller of epoch {epoch}",
            QuorumRole::Prospective => "hears no active controller, and asks if it could win a vote, in epoch {epoch}",
            QuorumRole::Candidate => "asks for votes, for epoch {epoch}",
            QuorumRole::Unattached => "knows no active controller in epoch {epoch}",
            QuorumRole::Resigned => "resigned as the active controller of epoch {epoch}",
        },
        settings &["controller.quorum.fetch.timeout.ms", "controller.quorum.election.timeout.ms"],
        mark Leader "{node} is active" if role == QuorumRole::Leader && epoch > 1,
        event "new controller" "another controller becomes active" if role == QuorumRole::Leader && epoch > 1,
        event "controller resigned" "a controller has lost its majority" if role == QuorumRole::Resigned,
    /// Controller: votes for controller `to`.
    25 VoteGranted { to: u8, epoch: QuorumEpoch } =>
        trace "votes for ctrl{to} in quorum epoch {epoch}",
        page "votes for controller {to} in epoch {epoch}",
    /// Broker: applied the metadata log up to `offset`, which is the next record to apply.
    28 MetadataApplied { offset: Offset } =>
        trace "applied metadata up to {offset}",
        page "applied the metadata log up to {offset}",
    /// Controller: created a topic.
    26 TopicCreated { topic: TopicId, partitions: u16 } is MILESTONE =>
        trace "created topic {topic} with {partitions} partitions",
        page "created topic {topic} with {partitions:partition}",
        mark Scenario "topic created",
        event "topic created" "the topic exists",
    /// Controller: the topic has more partitions; `partitions` counts all of them.
    21 PartitionsAdded { topic: TopicId, partitions: u16 } is MILESTONE =>
        trace "topic {topic} has {partitions} partitions",
        page "extended topic {topic} to {partitions:partition}",
        event "partitions added" "the topic has more partitions",
    /// Controller: a partition gets other replicas, the preferred leader first.
    19 ReassignmentStarted { partition: PartitionId, replicas: BrokerList } is MILESTONE =>
        trace "reassigns {partition} to {replicas}",
        page "starts to move {partition} to brokers {replicas}",
    /// Controller: a partition has the replicas of its reassignment.
    20 ReassignmentCompleted { partition: PartitionId } is MILESTONE =>
        trace "{partition} is reassigned",
        page "moved {partition}: all its new replicas are in sync",
        event "replicas moved" "a partition has the replicas of its reassignment",
    /// Controller: changed a setting of the topic.
    22 TopicConfigured { topic: TopicId } is MILESTONE =>
        trace "changed settings of topic {topic}",
        page "changed the settings of topic {topic}",
    /// Controller: changed the quota of every client-id; 0 for none.
    72 QuotaAltered { quota: QuotaType, bytes_per_s: u64 } is MILESTONE =>
        trace "{quota}={bytes_per_s}",
        page "set {quota} to {bytes_per_s} for each client on each broker",
    /// Controller: `eligible.leader.replicas.version` changed.
    107 EligibleLeadersChanged { on: bool } =>
        trace "eligible.leader.replicas.version={on}",
        page if on { "now keeps eligible leader replicas (ELR)" } else { "no longer keeps eligible leader replicas (ELR)" },
    /// Controller: refused a request of an administrator.
    23 AdminRefused { error: ErrorCode } is MILESTONE =>
        trace "refused the administrator: {error}",
        page "refused an admin request: {error}",
        mark Trouble "refused: {error}",
        event "request refused" "an administrator's request is refused",

    // Groups and their consumers.

    /// Coordinator: a group has a new state.
    56 GroupState { group: Option<KeyId>, state: GroupStateName, generation: u32, members: u32 } is MILESTONE | OF_GROUP =>
        trace "group {group} {state} generation {generation}, {members} members",
        page "set the group to {state}: generation {generation}, {members:member}",
        mark Rebalance "rebalance" if state == GroupStateName::PreparingRebalance,
        mark Stable "group of {members} stable" if state == GroupStateName::Stable,
        mark Trouble "group deleted" if state == GroupStateName::Dead,
        event "rebalance" "a group begins to share its partitions out again" if state == GroupStateName::PreparingRebalance,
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
    /// Coordinator: a member is one step nearer to its target assignment (KIP-848). `epoch` is the member's after the
    /// step, `partitions` the number that the step is about.
    76 MemberReconciles { consumer: NodeId, step: ReconcileStep, epoch: u32, partitions: u32 } is MILESTONE | OF_GROUP =>
        trace "{consumer} {step} {partitions} member epoch {epoch}",
        page step.words(),
        settings &["group.consumer.heartbeat.interval.ms"],
    /// Broker: coordinates the groups of a partition of `__consumer_offsets`, and found `groups` in it.
    37 CoordinatorLoaded { partition: PartitionId, groups: u32 } is MILESTONE =>
        trace "coordinates the groups of {partition}, {groups} found",
        page "now coordinates groups in {partition}: it found {groups}",
    /// Broker: does not coordinate the groups of that partition any more.
    38 CoordinatorUnloaded { partition: PartitionId } =>
        trace "does not coordinate the groups of {partition} any more",
        page "no longer coordinates groups in {partition}",
    /// Coordinator: the members know more than one assignor, and the group chose its first or another one.
    82 GroupProtocolChosen { group: Option<KeyId>, protocol: &'static str } is MILESTONE | OF_GROUP =>
        trace "the group uses {protocol}",
        page "chose an assignor that all members know: {protocol}",
    /// Coordinator: a member's session ended, or it did not join or sync in time.
    57 MemberRemoved { consumer: NodeId } is MILESTONE | OF_GROUP =>
        trace "removed {consumer} from the group",
        page "removed {consumer} from the group: it did not answer in time",
        settings &["session.timeout.ms", "max.poll.interval.ms"],
        event "member removed" "a consumer was silent for too long, and is no member any more",
    /// Coordinator: a process joined with the `group.instance.id` of member `was`, and takes its place. Most often it
    /// is the same process, restarted.
    79 StaticMemberReplaced { consumer: NodeId, was: NodeId } is MILESTONE | OF_GROUP =>
        trace if consumer == was {
            "{consumer} is back, the same member as before"
        } else {
            "{consumer} takes the place of {was}"
        },
        page "knows {consumer} by its group.instance.id, and gives its partitions back",
        event "member replaced" "a restarted process takes its old place (`group.instance.id`)",
    /// Coordinator: refused a request of a static member whose place process `by` has taken.
    80 InstanceFenced { consumer: NodeId, by: NodeId, api: Api } is MILESTONE | OF_GROUP =>
        trace "fenced {consumer}, which asks {api}: {by} has its place",
        page "refused {consumer}: {by} joined later with the same group.instance.id",
    /// Coordinator: a static member did not join, and stays a member in the next generation.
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
    /// Consumer: reads from `offset` on, which is the group's committed offset, or else that of `auto.offset.reset`.
    62 PositionSet { partition: PartitionId, offset: Offset, committed: bool } =>
        trace if committed {
            "reads {partition} from {offset} by committed offset"
        } else {
            "reads {partition} from {offset} by auto.offset.reset"
        },
        page if committed {
            "reads {partition} from offset {offset}: the group's committed offset"
        } else {
            "reads {partition} from offset {offset}: auto.offset.reset"
        },
        settings if committed { &[] } else { &["auto.offset.reset"] },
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
    /// An administrator reset the offsets of a group in `partitions` partitions.
    102 OffsetsReset { group: KeyId, partitions: u32 } is MILESTONE | OF_GROUP =>
        trace "offsets of {group} reset: {partitions} partitions",
        page "reset the group's offsets in {partitions:partition}",
        event "offsets reset" "a group's offsets were set by hand",
    /// An administrator could not reset the offsets of a group.
    101 OffsetResetRefused { group: KeyId, error: ErrorCode } is MILESTONE | OF_GROUP =>
        trace "offsets of {group} not reset: {error}",
        page "could not reset the group's offsets, {error}: the group must be empty",
        mark Trouble "reset refused: {error}",
        event "request refused",
    /// An administrator could not delete a group.
    104 GroupDeletionRefused { group: KeyId, error: ErrorCode } is MILESTONE | OF_GROUP =>
        trace "{group} not deleted: {error}",
        page "could not delete the group, {error}: it must exist and be empty",
        mark Trouble "deletion refused: {error}",
        event "request refused",
    /// Consumer: `seek()` threw, because the partition of that number is not assigned to it.
    100 SeekRefused { partition: u16 } is MILESTONE =>
        trace "seek refused: partition {partition} is not assigned",
        page "cannot seek in partition {partition}: it does not own it",
    /// Consumer: its process runs.
    97 ConsumerStarted is MILESTONE | OF_GROUP =>
        trace "started",
        page "started, and looks for its group's coordinator",
        event "started",
    /// Consumer: its application hangs in the middle of a record, and does not call `poll()`.
    98 ApplicationStalled is MILESTONE | OF_GROUP =>
        trace "application hangs",
        page "hangs while it processes a record: no poll(), but still heartbeats",
        event "hangs" "an application does not come back to poll()",
    /// Consumer: its application, which hung, continues.
    99 ApplicationGoesOn is MILESTONE | OF_GROUP =>
        trace "application continues",
        page "resumed processing",
    /// Consumer: the process has closed.
    68 ConsumerClosed is MILESTONE | OF_GROUP =>
        trace "closed",
        page "left",

    // What applications do with records. `offset` is that of the record, `sequence` its number within the subject.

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
    /// Consumer: the application sends a record on, by the producer in its process. `partition` and `offset` are those
    /// that the record comes from; it is not tried again before `due_us`.
    84 RecordSentOn {
        partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, to: Destination, due_us: Micros,
        why: FailureWhy,
    } =>
        trace match to {
            Destination::Main | Destination::Output(_) => "redrives {partition}@{offset} {subject}#{sequence} to the topic",
            Destination::DeadLetters => "sends {partition}@{offset} {subject}#{sequence} to the dead letters: \
                                         {exception}",
            Destination::Tier(_) => "sends {partition}@{offset} {subject}#{sequence} to retry {to}, due at \
                                     {due_us:s}: {exception}",
        },
        page match to {
            Destination::Main | Destination::Output(_) => "sent record {sequence} about {subject} ({partition}, offset {offset}) back to the topic, on request",
            Destination::DeadLetters => "sent record {sequence} about {subject} ({partition}, offset {offset}) to the \
                                         dead letters after its last attempt: {why}",
            Destination::Tier(_) => "sent record {sequence} about {subject} ({partition}, offset {offset}) to a retry \
                                     topic: {why}",
        },
        event "record sent on" "an application sends a record to a retry or dead-letter topic",
    /// Consumer: a record that the application sent on is stored, in `partition` at `offset`.
    85 RecordStoredOn { partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32 } =>
        trace "stored {partition}@{offset} {subject}#{sequence}",
        page "learned that record {sequence} about {subject} is stored in {partition} at offset {offset}: now it may \
              commit",
    /// Consumer: the copy of the record at `partition` and `offset` is not stored. The application sends the copy
    /// again if `is_resent`. Otherwise the record is unfinished again.
    214 CopyFailed {
        partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32, to: Destination, error: ErrorCode,
        is_resent: bool,
    } =>
        trace match to {
            Destination::Main | Destination::Output(_) => "cannot redrive {partition}@{offset} {subject}#{sequence}: {error}",
            Destination::DeadLetters => "cannot send {partition}@{offset} {subject}#{sequence} to the dead letters: \
                                         {error}",
            Destination::Tier(_) => "cannot send {partition}@{offset} {subject}#{sequence} to retry {to}: {error}",
        },
        page match to {
            Destination::Main | Destination::Output(_) => "could not send record {sequence} about {subject} back to the topic ({error}): it stays a dead letter",
            Destination::DeadLetters => "could not write the dead letter of record {sequence} about {subject} \
                                         ({error}): it may not commit offset {offset} of {partition}",
            Destination::Tier(_) => "could not write record {sequence} about {subject} to a retry topic ({error}): it \
                                     may not commit offset {offset} of {partition}",
        },
        settings &["retry.producer", "retry.max.message.bytes", "dead.letter.max.message.bytes"],
        event "copy failed" "an application cannot write a record to a retry or dead-letter topic",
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
    /// Consumer: the application paused a partition (`pause()`), and polls the others.
    87 PartitionPaused { partition: PartitionId, until_us: Micros, why: PauseWhy } =>
        trace "pauses {partition} until {until_us:s}: {why}",
        page "paused {partition} until {until_us:ms} ms: {why}",
        event "partition paused" "an application pauses a partition",
    /// Consumer: the application took a dead letter from its topic.
    88 DeadLetterTaken { partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32 } =>
        trace "has dead letter {partition}@{offset} {subject}#{sequence}",
        page "took record {sequence} about {subject} from the dead letters ({partition}, offset {offset})",
        event "dead letter taken" "a person takes a dead letter from its topic",
    /// Consumer: a record crashed its process.
    89 ApplicationCrashed { partition: PartitionId, offset: Offset, subject: KeyId, sequence: u32 } =>
        trace "killed by {partition}@{offset} {subject}#{sequence}",
        page "was killed by record {sequence} about {subject} ({partition}, offset {offset})",
        event "application crashed" "a record has killed a consumer's process",

    // Share groups, and the plain work queue.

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
    /// Share consumer: the application processed a record. `group` is the number of the run's share group, from 0.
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
    /// Coordinator: a share group has other members, or other partitions.
    95 ShareGroupChanged { epoch: u32, members: u32 } =>
        trace "share group epoch {epoch}, {members} members",
        page "set the share group to epoch {epoch}, {members:member}: each learns its partitions by heartbeat",
    /// Something happened to a message of the work queue beside the topic.
    92 Work(work: WorkFact) =>
        trace if work.step == WorkStep::Delivered {
            "{step} {subject}#{sequence} to w{worker}, time {receives}"
        } else {
            "{step} {subject}#{sequence}"
        },
        page work.step.words(),
        settings work.step.settings(),
        event "message delivered" "the work queue hands a message to a worker" if work.step == WorkStep::Delivered,
        event "message deleted" "a worker has acknowledged a message, and it is gone" if work.step == WorkStep::Deleted,
        event "message reappeared" "a message was not acknowledged in time, and waits again"
            if work.step == WorkStep::Reappeared,
    /// Worker: the process runs.
    93 WorkerStarted =>
        trace "started",
        page "started, and asks the work queue for a message",

    // Security.

    /// Broker: it has refused a client. `why` is the line in its log.
    130 ClientRefused { client: NodeId, why: &'static str } =>
        trace "refuses {client}: {why}",
        page "refused {client}: {why}",
        settings &["credentials", "security.protocol"],
        event "client refused" "a broker refuses a client's credentials, or its request",
    /// Producer: `send()` has failed, because a broker has refused its credentials.
    131 AuthenticationFailed { exception: &'static str } =>
        trace "send() fails: {exception}",
        page "could not send a record: {exception}",
        settings &["credentials"],
        event "authentication failed" "send() fails, because a broker has refused the credentials",

    // Stream applications.

    /// Consumer: it rebuilds its state.
    132 RestoreBegun { from: &'static str } is MILESTONE =>
        trace "restores its state from {from}",
        page "began to rebuild its state from {from}",
        settings &["state.restore"],
        event "restore begun" "a consumer begins to rebuild its state",
    /// Consumer: its state is complete.
    133 StateRestored { records: u32, took_us: Micros } is MILESTONE =>
        trace "restored {records} in {took_us} µs",
        page "has rebuilt its state from {records} in {took_us:s}",
        settings &["state.restore", "restore.ms"],
        mark Stable "state restored",
        event "state restored" "a consumer has rebuilt its state",
    /// Consumer: a record has come after its window had closed.
    134 LateRecordDropped { subject: KeyId, sequence: u32 } =>
        trace "drops {subject}#{sequence}: its window is closed",
        page "did not count {subject} #{sequence}: its window is closed",
        settings &["window.grace.ms"],
        event "late record dropped" "a record comes after its window has closed",
    /// Consumer: Kafka Streams cannot count or join a record without a key or a value.
    211 IncompleteRecordDropped { subject: KeyId, sequence: u32 } =>
        trace "drops {subject}#{sequence}: it has no key or no value",
        page "dropped {subject} #{sequence}: it has no key or no value",
        settings &["key", "kafka.streams"],
        event "record without key dropped" "Kafka Streams drops a record without a key or a value",
    /// Consumer: counts have left the cache of Kafka Streams.
    221 CacheFlushed { counts: u32 } =>
        trace "flushes {counts} from its cache",
        page "wrote {counts} from its cache",
        settings &["commit.interval.ms", "statestore.cache.max.bytes"],
        event "cache flushed" "Kafka Streams writes the counts in its cache",
    /// Consumer: it has looked for a record's row in its table.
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
        mark Trouble "not co-partitioned",
        event "join refused" "an application refuses topics with different numbers of partitions",
    /// Consumer: its deserializer does not know a schema.
    137 SchemaRequested { id: u8 } =>
        trace "asks the registry for schema {id}",
        page "asked the registry for schema {id}",
        event "schema requested" "a consumer asks the registry for a schema",

    // The systems around Kafka.

    /// System: its process runs.
    140 SystemStarted =>
        trace "started",
        page "started",
        event "system started" "the service, its database, Connect, the registry or MirrorMaker starts",
    /// Service: a request has come.
    141 RequestTaken { subject: KeyId, sequence: u32 } =>
        trace "takes request {subject}#{sequence}",
        page "took the request {subject} #{sequence}",
        event "request taken" "the service takes a request",
    /// Database: a transaction is in its log.
    142 RowCommitted { subject: KeyId, sequence: u32 } =>
        trace "commits {subject}#{sequence}",
        page "committed the row {subject} #{sequence}",
        event "row committed" "the database commits a transaction",
    /// Service: it dies after the first write of a request, as a person has asked.
    143 KilledBetween { subject: KeyId, sequence: u32 } is MILESTONE =>
        trace "is killed after the first write of {subject}#{sequence}",
        page "was killed after the first write of {subject} #{sequence}",
        settings &["service.writes"],
        mark Trouble "service killed",
        event "killed between writes" "the service is killed after the first write of a request",
    /// Connect: it has read an event from the database's log.
    144 ChangeCaptured { subject: KeyId, sequence: u32 } =>
        trace "reads {subject}#{sequence} from the log",
        page "read {subject} #{sequence} from the database's log",
        event "change captured" "Connect reads an event from the database's log",
    /// Connect: its position is in `connect-offsets`.
    145 PositionStored =>
        trace "stores its position",
        page "stored its position in connect-offsets",
        settings &["offset.flush.interval.ms"],
        event "position stored" "Connect stores its position",
    /// Connect: it has read its position.
    146 TaskResumed { position: u64 } is MILESTONE =>
        trace "continues at {position}",
        page "continued at entry {position} of the database's log",
        settings &["offset.flush.interval.ms"],
        event "task resumed" "Connect has read its position, and continues there",
    /// Connect: the wait for a worker that has gone is over.
    172 TaskReassigned is MILESTONE =>
        trace "assigns the task again",
        page "assigned the task again, after the wait for its old worker",
        settings &["scheduled.rebalance.max.delay.ms"],
        event "task reassigned" "Connect ends the wait for a worker that has gone, and assigns its task again",
    /// Connect or MirrorMaker: Kafka has refused a record for good (`errors.tolerance=none`).
    182 TaskFailed is MILESTONE =>
        trace "task fails",
        page "could not write a record, so its task has failed",
        event "task failed" "a task of Connect or MirrorMaker fails, because Kafka refuses one of its records",
    /// Registry: a new schema is in `_schemas`.
    147 SchemaRegistered { schema: &'static str, id: u8 } is MILESTONE =>
        trace "registers {schema} as {id}",
        page "registered the schema {schema} with the id {id}",
        mark Stable "schema {id}",
        event "schema registered" "the registry stores a new schema",
    /// Registry: a schema is not compatible.
    148 SchemaRefused { schema: &'static str, level: &'static str } =>
        trace "refuses {schema}: not {level}",
        page "refused the schema {schema} with HTTP 409: it is not {level} compatible",
        settings &["schema.compatibility.level"],
        event "schema refused" "the registry refuses an incompatible schema",
    /// Service: its serializer has thrown.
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
    /// Other broker: one of its consumers has processed a message.
    152 MessageProcessed { subject: KeyId, sequence: u32, consumer: u8 } =>
        trace "consumer {consumer} processed {subject}#{sequence}",
        page "got the acknowledgement of {subject} #{sequence} from its consumer {consumer}",
        event "message processed" "a consumer of another broker has processed a message",
    /// Other broker: a delivered message waits again.
    153 MessageReturned { subject: KeyId, sequence: u32, why: &'static str } =>
        trace "takes {subject}#{sequence} back: {why}",
        page "took {subject} #{sequence} back: {why}",
        event "message returned" "another broker takes a delivered message back",
    /// Other broker: a message has come back too often.
    154 MessageDead { subject: KeyId, sequence: u32, deliveries: u64 } =>
        trace "makes {subject}#{sequence} a dead letter after {deliveries} deliveries",
        page "made {subject} #{sequence} a dead letter after {deliveries} deliveries",
        settings &["rabbitmq.type", "rabbitmq.delivery.limit", "sqs.max.receive.count"],
        event "message dead" "another broker makes a message a dead letter",
    /// Other broker: it has not taken a message.
    155 MessageDropped { subject: KeyId, sequence: u32, why: &'static str } =>
        trace "does not take {subject}#{sequence}: {why}",
        page "did not take {subject} #{sequence}: {why}",
        event "message dropped" "another broker does not take a message",
    /// Other broker: a consumer wants to read everything again.
    156 Rewound { records: u32 } =>
        trace "has {records} to read again",
        page "had {records} left to read again",
        settings &["pulsar.retention"],
    /// Pulsar: another broker serves the topic.
    157 TopicTakenOver is MILESTONE =>
        trace "another broker serves the topic",
        page "gave the topic to another broker, which had nothing to copy",
        event "topic taken over" "another broker of Pulsar serves the topic",
    /// Pulsar: its clients have found the new broker of the topic.
    233 PulsarClientsBack is MILESTONE =>
        trace "has its clients again",
        page "had its clients again: they had waited longer after each failed attempt",
        event "clients back" "the clients of Pulsar have found the new broker",
    /// Monitoring: a metric is out of bounds.
    158 AlertFired { name: &'static str, value: u64 } is MILESTONE =>
        trace "fires {name} = {value}",
        page "fired the alert {name}, which is {value}",
        mark Trouble "{name}",
        event "alert fired" "a metric is out of bounds",
    /// Monitoring: it is within them again.
    159 AlertResolved { name: &'static str } is MILESTONE =>
        trace "resolves {name}",
        page "ended the alert {name}",
        event "alert resolved" "a metric is within its bounds again",
    /// Operator: it stops or starts a broker.
    160 BrokerRolled { broker: BrokerId, is_start: bool, is_upgrade: bool } is MILESTONE =>
        trace if is_start { "starts {broker}" } else { "stops {broker}" },
        page match (is_start, is_upgrade) {
            (false, _) => "stopped {broker}",
            (true, false) => "started {broker} again",
            (true, true) => "started {broker} with the new version",
        },
        settings &["restart.order"],
        mark Scenario "stop {broker}" if !is_start,
    /// Operator: all brokers run again, and are in sync.
    161 RollingEnded { is_upgrade: bool } is MILESTONE =>
        trace "has restarted all brokers",
        page if is_upgrade {
            "has upgraded all brokers: now metadata.version can be raised"
        } else {
            "has restarted all brokers"
        },
        mark Stable "all restarted",
        event "restart done" "a rolling restart or an upgrade has ended",
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup::Setting;
    use crate::trace::reason::SETTINGS;
    use std::collections::BTreeSet;

    #[test]
    fn ids_are_unique() {
        let numbers: BTreeSet<u8> = ENTRIES.iter().map(|(number, ..)| *number).collect();
        assert_eq!(numbers.len(), ENTRIES.len());
    }

    #[test]
    fn texts_only_use_fields_of_their_fact() {
        for (_, name, fields, texts) in ENTRIES {
            let named = texts.split('{').skip(1).filter_map(|part| part.split_once('}'));
            let named = named.map(|(field, _)| field.split(':').next().unwrap_or_default());
            let is_name = |text: &&str| !text.is_empty() && text.chars().all(|c| c.is_ascii_lowercase() || c == '_');
            for field in named.filter(is_name) {
                let is_part = matches!(*name, "Share" | "Work");
                let is_exception = field == "exception" && fields.contains(&"why");
                assert!(
                    is_part || is_exception || fields.contains(&field),
                    "{name} has no field {field}"
                );
            }
        }
    }

    #[test]
    fn settings_are_in_the_catalogue() {
        let texts = ENTRIES
            .iter()
            .filter_map(|(.., texts)| texts.split_once("&["))
            .map(|(_, settings)| settings);
        let of_facts = texts.flat_map(|text| text.split('"').skip(1).step_by(2));
        let of_errors = ErrorCode::ALL
            .iter()
            .flat_map(|error| settings_of(*error, &[]).iter().copied());
        let names: Vec<&str> = of_facts.chain(of_errors).chain(SETTINGS.iter().copied()).collect();
        assert!(names.len() > 60, "{names:?}");
        for name in names {
            assert!(Setting::find(name).is_some(), "{name}");
        }
    }
}
