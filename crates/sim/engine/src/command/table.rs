//! The table of commands, and the code generated from it. [`super`] explains the format of an entry.

use super::{
    ActionForm, AdminCall, Argument, Arguments, CommandTexts, Fields, FromCommandField, KeyFact, LeaderFault, Limit,
    ProcessFault, RackFault, Region, Resource,
};
use crate::apps::application::{CallName, FailingValue, MigrationStep, Poison};
use crate::apps::workload::{KeyDistribution, KeyRule, SendLimit};
use crate::base::{
    BrokerId, BrokerList, KeyId, Limits, Micros, NodeId, NodeSet, Offset, RestartOrder, Scope, ServiceWrites,
};
use crate::log::{CleanupPolicy, MaxMillis, StoreCall};
use crate::text::{Field, FieldValue};
use crate::wire::{KafkaVersion, OffsetSpec, QuotaType, ResetTo, Schema, SeekTo};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// The highest partition index that a command can name.
const LAST_PARTITION: u64 = Limits::MAX_PARTITIONS as u64 - 1;

/// Expands to the type or the value that a command's field has in `CommandFact`.
macro_rules! kept {
    (type $type:ty) => {
        $type
    };
    (type $type:ty => $kept:ty) => {
        $kept
    };
    ($field:ident) => {
        *$field
    };
    ($field:ident => $kept:ty) => {
        <$kept>::kept($field)
    };
}

/// Adds values to a list of arguments.
macro_rules! arguments {
    ($list:ident [$($value:ident),*]) => { $($list.push((stringify!($value), $value as &dyn Argument));)* };
}

/// Parses the named arguments of an action into local variables.
macro_rules! read {
    ($parts:ident [$($value:ident),*]) => { $(let $value = $parts.read(stringify!($value))?;)* };
}

/// Passes values to a text template.
macro_rules! tell {
    ($tell:ident [$($value:ident),*]) => { $((*$value).tell(stringify!($value), $tell);)* };
}

macro_rules! commands {
    ($(
        $(#[$doc:meta])*
        $id:literal $name:ident
        $({ $($field:ident: $type:ty $(=> $kept:ty)?),* })?
        $(( $($part:ident: $part_type:ty $(=> $part_kept:ty)?),* ))?
        $(for $scope:ident)?
        $(
            | $shape:tt $values:tt
            $(
                file $pattern:literal $($example:literal $about:literal)?
                $(limit $limited:ident $range:expr, $beyond:literal)*
                $(button $label:literal $hint:literal)?
            )?
            $(trace $line:literal page $sentence:literal $(mark $mark:literal)? $(fault $fault:literal)?)?
        )*
        ;
    )*) => {
        /// An action on a running simulation, at a virtual time. Commands are recorded in the run's link and in its
        /// trace.
        #[derive(Debug, Clone, PartialEq, Eq)]
        #[allow(missing_docs)] // Field names are self-explanatory.
        pub enum Command {
            $($(#[$doc])* $name $({ $($field: $type),* })? $(($($part_type),*))?,)*
        }

        /// A [`Command`] in the compact form that a trace stores.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        #[allow(missing_docs)] // Field names are self-explanatory.
        pub enum CommandFact {
            $($(#[$doc])*
            $name
                $({ $($field: kept!(type $type $(=> $kept)?)),* })?
                $(($(kept!(type $part_type $(=> $part_kept)?)),*))?,)*
        }

        /// Hashes the command's number, and then its fields in order.
        impl Hash for CommandFact {
            fn hash<H: Hasher>(&self, state: &mut H) {
                match self {
                    $(Self::$name $({ $($field),* })? $(($($part),*))? => {
                        state.write_u8($id);
                        $($($field.hash(state);)*)?
                        $($($part.hash(state);)*)?
                    })*
                }
            }
        }

        impl Command {
            /// The names of all variants, for the tests that each of them must be part of.
            pub const VARIANTS: &[&str] = &[$(stringify!($name)),*];

            /// Returns the name of the command's variant.
            #[must_use]
            pub fn variant(&self) -> &'static str {
                match self { $(Self::$name { .. } => stringify!($name),)* }
            }

            /// Converts the command to the form that a trace stores. The ids of keys and groups are not filled in yet.
            #[must_use]
            pub fn fact(&self) -> CommandFact {
                match self {
                    $(Self::$name $({ $($field),* })? $(($($part),*))? => CommandFact::$name
                        $({ $($field: kept!($field $(=> $kept)?)),* })?
                        $(($(kept!($part $(=> $part_kept)?)),*))?,)*
                }
            }

            /// Returns the pattern of the command's syntax in scenario files, or `None` if it has none. Appends its
            /// values to `arguments`.
            pub(super) fn pattern<'a>(&'a self, arguments: &mut Arguments<'a>) -> Option<&'static str> {
                match self {
                    $($($(Self::$name $shape => {
                        arguments!(arguments $values);
                        Some($pattern)
                    })?)*)*
                    _ => None,
                }
            }
        }

        impl CommandFact {
            /// The part of the run that the command applies to.
            #[must_use]
            pub fn scope(&self) -> Scope {
                match self { $(Self::$name { .. } => [$(Scope::$scope,)? Scope::Run][0],)* }
            }

            /// Returns the command's text templates, and calls `tell` with the name and the value of each argument.
            pub(super) fn texts(&self, tell: &mut dyn FnMut(&'static str, FieldValue)) -> &'static CommandTexts {
                match self {
                    $($($(Self::$name $shape => {
                        tell!(tell $values);
                        const {
                            &CommandTexts {
                                trace: $line,
                                page: $sentence,
                                // A row of the table gives its timeline label as either `mark` or `fault`. `concat!`
                                // turns a missing one into an empty string.
                                mark: concat!($($mark)? $($fault)?),
                                is_fault: !concat!($($fault)?).is_empty(),
                            }
                        }
                    })?)*)*
                }
            }
        }

        /// The syntax of all commands in scenario files.
        #[allow(unused_variables)] // Some forms have no values.
        pub(super) static FORMS: &[ActionForm] = &[$($($(ActionForm {
            pattern: $pattern,
            example: concat!($($example)?),
            about: concat!($($about)?),
            limits: &[$(Limit { value: stringify!($limited), range: $range, message: $beyond }),*],
            button: (concat!($($label)?), concat!($($hint)?)),
            read: |parts| {
                read!(parts $values);
                Ok(Command::$name $shape)
            },
        },)?)*)*];
    };
}

commands! {
    /// Addresses a command to the topic or the group with that name, instead of the first one: `payments/rate:500`. In
    /// a trace, this event is the cause of the inner command.
    31 For { name: String => Option<KeyId>, command: Box<Command> => () }
        | { name, .. } [name] trace "for {name}" page "chose {name} for the next action" mark "for {name}";

    // The workload.

    /// Sets the rate of all producers of a topic together, in records per second. Ends running bursts.
    0 Rate(per_second: u32) for Topic
        | (per_second) [per_second]
            trace "rate {per_second} records/s"
            page "set the rate to {per_second} records/s"
            mark "{per_second} records/s";

    /// Sets the key distribution of the workload.
    1 Distribution(distribution: KeyDistribution => ()) for Topic
        | (_) [] trace "other keys" page "changed the key distribution" mark "new key distribution";

    /// Sets the keys for which the workload generates records.
    1 Keys(keys: Vec<String> => ()) for Topic
        | (_) [] trace "other keys" page "changed the keys" mark "new keys";

    /// Sets the weight of each key, for the distribution `weights`.
    1 Weights(weights: Vec<u32> => ()) for Topic
        | (_) [] trace "other keys" page "changed the keys" mark "new keys";

    /// Sets the rule that gives records their keys.
    2 Key(rule: KeyRule => KeyFact) for Topic
        | (KeyFact::None) []
            trace "records have no key"
            page "set the key of the records to null"
            mark "no keys"
        | (KeyFact::Subject) []
            trace "records have their subject as key"
            page "set the key of the records to their subject"
            mark "records have keys"
        | (KeyFact::Salt { shards, only: 0 }) [shards]
            trace "records have their subject and one of {shards} numbers as key"
            page "salted the keys: subject and one of {shards} numbers"
            mark "salted keys"
        | (KeyFact::Salt { shards, only }) [shards, only]
            trace "records about {only} subjects have them and one of {shards} numbers as key"
            page "salted the keys: subject and one of {shards} numbers"
            mark "salted keys"
        | (KeyFact::TimeSalt { bucket_ms }) [bucket_ms]
            trace "records have their subject and a time bucket of {bucket_ms} ms as key"
            page "salted the keys: subject and a time bucket of {bucket_ms} ms"
            mark "keys salted by time"
        | (KeyFact::Compound { count }) [count]
            trace "records have their subject and one of {count} second parts as key"
            page "set the key to the subject and one of {count} second parts"
            mark "compound keys"
        | (KeyFact::PerSubject { subjects }) [subjects]
            trace "a key rule of their own for {subjects} subjects"
            page "gave {subjects} key{s} a salt or a second part"
            mark "rules for keys";

    /// Sets the application's send rate limits for these subjects. All other subjects are unlimited.
    16 SendLimits(limits: Vec<SendLimit> => u32) for Topic
        | (0) []
            trace "limits of the source for 0 subjects"
            page "limited the send rate of 0 subjects"
            mark "no send limit"
        | (subjects) [subjects]
            trace "limits of the source for {subjects} subjects"
            page "limited the send rate of {subjects} subject{s}"
            mark "send limit";

    /// Sends one record from the producer that is responsible for the key. Without a partition, the partitioner chooses
    /// one.
    4 Send { key: Option<String> => Option<KeyId>, value: String => (), partition: Option<u16> } for Topic
        | { key: Some(key), value, partition: Some(partition) } [partition, key, value]
            file "send-to:{partition}:{key}:{value}" "send-to:3:key:value"
                "sends this key and value to partition 3, whatever the key; `send-to:3:value` has no key"
            limit partition 0..=LAST_PARTITION, "send-to must name a partition of {}, not {}"
        | { key: None, value, partition: Some(partition) } [partition, value]
            file "send-to:{partition}:{value}"
            limit partition 0..=LAST_PARTITION, "send-to must name a partition of {}, not {}"
        | { key: Some(key), value, partition: None } [key, value]
            file "send:{key}:{value}" "send:key:value"
                "sends one record, whose key is salted like the others; `send:value` has no key"
        | { key: None, value, partition: None } [value]
            file "send:{value}"
        | { key, partition: None, .. } [key]
            trace "send one record with key {key}"
            page "sent one record with key {key}"
            mark "one record sent"
        | { key, partition: Some(partition), .. } [key, partition]
            trace "send one record with key {key} to partition {partition}"
            page "sent one record with key {key} to partition {partition}"
            mark "one record sent";

    // Processes, disks and the network.

    /// Injects a fault into a process, or recovers from one. If a broker and a controller share the process
    /// (`process.roles=broker,controller`), both are affected.
    5 Process { node: NodeId, fault: ProcessFault }
        | { node, fault: ProcessFault::Crash } [node]
            file "crash:{node}" "crash:b3"
                "kills the process (`kill -9`), with the controller that shares it; `crash:ctrl2` is for a separate \
                controller, `crash:c1` for a consumer, and `crash:p1` for a producer, whose buffer dies with it"
            button "Crash" "kill -9."
            trace "crash {node}" page "crashed {node}" fault "crash {node}"
        | { node, fault: ProcessFault::Stop } [node]
            file "stop:{node}" "stop:b3"
                "shuts the process down in order (SIGTERM); a consumer commits and leaves its group, unless it is a \
                static member or Kafka Streams keeps its place (`leave.group.on.close`)"
            button "Stop cleanly" "SIGTERM. It hands over leadership first."
            trace "stop {node}" page "stopped {node}" fault "stop {node}"
        | { node, fault: ProcessFault::Pause } [node]
            file "pause:{node}" "pause:b3"
                "freezes the process, as a long garbage collection does; a consumer sends no heartbeats"
            button "Pause (long GC)" "Its connections stay open, but it answers nothing."
            trace "pause {node}" page "paused {node}" fault "pause {node}"
        | { node, fault: ProcessFault::Resume } [node]
            file "resume:{node}" "resume:b3" "lets a paused process continue"
            button "Resume" "It continues, unaware that time has passed."
            trace "resume {node}" page "resumed {node}" mark "resume {node}"
        | { node, fault: ProcessFault::Start } [node]
            file "start:{node}" "start:b3"
                "starts a process that has ended; a consumer comes back to its group"
            button "Start again" "It registers, and catches up with the others."
            trace "start {node}" page "started {node} again" mark "start {node}"
        | { node, fault: ProcessFault::LoseDisk } [node]
            file "lose-disk:{node}" "lose-disk:b3" "kills the process and deletes the broker's data"
            button "Destroy the disk" "It crashes, and all its logs are gone."
            trace "lose the disk of {node}" page "destroyed the disk of {node}" fault "destroy the disk of {node}"
        | { node, fault: ProcessFault::PowerCut } [node]
            file "power-cut:{node}" "power-cut:b3"
                "cuts the power of the machine: the process dies, its logs keep only what is on the disk, and its \
                connections are silent until `start:b3`"
            button "Cut the power" "It dies, and records that are only in memory are gone."
            trace "cut the power of {node}" page "cut the power of {node}" fault "cut the power of {node}";

    /// Injects a fault into all brokers of a rack at once, or starts them again.
    56 Rack { rack: String => Option<KeyId>, fault: RackFault }
        | { rack, fault: RackFault::PowerCut } [rack]
            file "rack:{rack}:power-cut" "rack:a:power-cut"
                "cuts the power of all brokers in rack `a`; also with `crash`, `stop` and `start`. `racks` names them \
                `a`, `b`, `c` and so on"
            button "Cut the power of rack {rack}" "All its brokers lose their memory at once."
            trace "cut the power of rack {rack}" page "cut the power of rack {rack}"
            fault "cut the power of rack {rack}"
        | { rack, fault: RackFault::Crash } [rack]
            file "rack:{rack}:crash"
            trace "crash rack {rack}" page "crashed the brokers of rack {rack}" fault "crash rack {rack}"
        | { rack, fault: RackFault::Stop } [rack]
            file "rack:{rack}:stop"
            trace "stop rack {rack}" page "stopped the brokers of rack {rack}" fault "stop rack {rack}"
        | { rack, fault: RackFault::Start } [rack]
            file "rack:{rack}:start"
            button "Start rack {rack} again" "Starts all its brokers that are down."
            trace "start rack {rack}" page "started the brokers of rack {rack} again" mark "start rack {rack}";

    /// Starts a new broker with the next id. In a cluster with racks it joins the given rack, or else the smallest one.
    66 AddBroker(rack: Option<String> => ())
        | (None) []
            file "add-broker" "add-broker"
                "starts a new broker with the next id, in the smallest rack or, as `add-broker:c`, in rack `c`; no \
                partition moves to it"
            button "Add a broker" "It starts empty. Nothing moves to it until you reassign."
        | (Some(rack)) [rack]
            file "add-broker:{rack}"
        | (_) [] trace "add a broker" page "added a broker" mark "add a broker";

    /// Stops a broker that has no replicas, and then unregisters it.
    76 RemoveBroker(broker: BrokerId)
        | (broker) [broker]
            file "remove-broker:{broker}" "remove-broker:b3"
                "stops the broker and unregisters it; refused while it has a replica of any topic"
            button "Remove from the cluster" "Stops it, and unregisters it."
            trace "remove {broker}" page "removed {broker} from the cluster" mark "remove {broker}";

    /// Limits the write throughput of a broker's disk. `None` removes the limit, and 0 is a full disk.
    6 SlowDisk { broker: BrokerId, bytes_per_s: Option<u64> }
        | { broker, bytes_per_s: None } [broker]
            file "slow-disk:{broker}:off" "slow-disk:b3:5000"
                "limits the broker's disk to 5000 bytes per second; `off` removes the limit"
            button "Speed up the disk" "Removes the disk limit."
            trace "disk of {broker} is fast again"
            page "removed the disk limit of {broker}"
            mark "speed up the disk of {broker}"
        | { broker, bytes_per_s: Some(0) } [broker]
            file "full-disk:{broker}" "full-disk:b3"
                "fills the broker's only disk: the process ends with the next write, and starts again only after \
                `slow-disk:b3:off`"
            trace "disk of {broker} is full" page "filled the disk of {broker}" fault "fill the disk of {broker}"
        | { broker, bytes_per_s: Some(bytes_per_s) } [broker, bytes_per_s]
            file "slow-disk:{broker}:{bytes_per_s}"
            limit bytes_per_s 1..=1_000_000_000_000, "slow-disk must be {} bytes a second, not {}"
            trace "disk of {broker} takes {bytes_per_s} bytes/s"
            page "slowed the disk of {broker} to {bytes_per_s} bytes/s"
            fault "slow the disk of {broker}";

    /// Makes the remote store of tiered storage refuse this kind of call, or all calls for `None`, until
    /// [`Command::StoreWorks`].
    100 StoreFails(call: Option<StoreCall>)
        | (None) []
            file "store:down" "store:down"
                "makes the remote store of tiered storage refuse all calls; `store:no-writes`, `store:no-reads` and \
                 `store:no-deletes` refuse one kind, until `store:up`"
            button "Take the remote store down" "Nothing is copied or freed, and old records cannot be read."
            trace "store down" page "took the remote store down" fault "store down"
        | (Some(StoreCall::Write)) [] file "store:no-writes"
        | (Some(StoreCall::Read)) [] file "store:no-reads"
        | (Some(StoreCall::Delete)) [] file "store:no-deletes"
        | (Some(call)) [call]
            trace "store refuses to {call}" page "made the remote store refuse to {call}" fault "store fails";

    /// Makes the remote store of tiered storage accept all calls again.
    101 StoreWorks
        | {} []
            file "store:up"
            button "Bring the remote store back" "The leaders copy what has piled up."
            trace "store up" page "brought the remote store back" mark "store up";

    /// Sets the read latency of the remote store.
    102 SlowStore(read_us: Micros)
        | (read_us) [read_us]
            file "slow-store:{read_us}" "slow-store:700" "makes each read from the remote store take 700 ms"
            limit read_us 1_000..=3_600_000_000, "slow-store must be {} ms for a read"
            button "Remote store: {read_us} ms per read" "A broker waits only for remote.fetch.max.wait.ms."
            trace "store reads in {read_us} µs"
            page "set a read from the remote store to {read_us:ms} ms"
            mark "store changes speed";

    /// Partitions the network: holds back all messages between these nodes until it is healed. The nodes are not
    /// notified.
    7 Cut { from: NodeSet, to: NodeSet, both_ways: bool }
        | { from, to, both_ways: true } [from, to]
            file "cut:{from}:{to}" "cut:b1,b2:b3,p"
                "stops all messages between the two lists of nodes; `b`, `p`, `c` and `ctrl` are all nodes of a kind, \
                `app` is all real clients, `all` is every other node"
            button "Cut from the network" "Drops all its traffic. It keeps running."
            trace "cut {from} ↔ {to}" page "cut the network between {from} and {to}" fault "cut the network"
        | { from, to, both_ways: false } [from, to]
            file "cut-one-way:{from}:{to}" "cut-one-way:b3:p1"
                "stops messages from the first list to the second"
            trace "cut {from} → {to}" page "cut the network from {from} to {to}" fault "cut the network";

    /// Adds `delay_us` of one-way latency between these nodes, and drops `loss_permille` of every thousand messages on
    /// the first attempt. As with TCP, these are retransmitted, so they arrive later but in order.
    8 Impair { from: NodeSet, to: NodeSet, delay_us: Micros, loss_permille: u16 }
        | { from, to, delay_us, loss_permille } [from, to, delay_us, loss_permille]
            file "impair:{from}:{to}:{delay_us}:{loss_permille}" "impair:b1:b2:50:20"
                "delays messages between the two lists by 50 ms; 20 of 1 000 are lost, and the network sends them again"
            limit delay_us 0..=10_000_000, "impair must add {} ms, not {}"
            limit loss_permille 0..=1_000, "impair must lose {} of 1 000 messages, not {}"
            trace "{from} ↔ {to}: {delay_us} µs longer, {loss_permille} ‰ lost"
            page "slowed the network between {from} and {to} by {delay_us:ms} ms, and dropped {loss_permille} of 1000 \
                  packets"
            fault "slow the network";

    /// Removes all network partitions and delays.
    9 Heal
        | {} []
            file "heal" "heal" "ends all faults of the network; messages that were held arrive"
            button "Heal the network" "Ends all cuts and delays."
            trace "heal the network" page "healed the network" mark "network healed";

    /// Leaves out the rest of the scenario's script, so that only the user's own changes take effect.
    30 HoldScript
        | {} []
            file "hold-script" "hold-script"
                "leaves out the rest of the script: later actions and bursts of the scenario"
            trace "hold the script" page "held back the later changes of the scenario" mark "script held back";

    // Administrators.

    /// Runs `kafka-leader-election` for all partitions of the topic. An unclean election may choose a leader outside
    /// the ISR if no replica in the ISR is alive.
    10 ElectLeaders { unclean: bool } for Topic
        | { unclean: false } []
            file "elect:preferred" "elect:preferred"
                "runs `kafka-leader-election` for all partitions of the topic, `preferred` or `unclean`"
            button "Elect the preferred leaders"
                "For all partitions: the first replica in the assignment, if it is in sync."
            trace "elect preferred leaders" page "asked for the preferred leaders" mark "elect preferred leaders"
        | { unclean: true } []
            file "elect:unclean"
            button "Run an unclean election"
                "A partition without a leader gets any live replica. Records it lacks are lost."
            trace "elect leaders uncleanly" page "asked for an unclean election" mark "unclean election";

    /// Adds partitions until the topic has this many (`kafka-topics --alter --partitions`).
    11 AddPartitions(partitions: u16) for Topic
        | (partitions) [partitions]
            file "add-partitions:{partitions}" "add-partitions:8" "adds partitions to the topic until it has 8"
            limit partitions 1..=LAST_PARTITION + 1, "add-partitions must be {}, not {}"
            trace "{partitions} partitions"
            page "asked for {partitions} partitions"
            mark "{partitions} partition{s}";

    /// Reassigns a partition to these replicas, with the preferred leader first (`kafka-reassign-partitions`).
    12 Reassign { partition: u16, replicas: Vec<BrokerId> => BrokerList } for Topic
        | { partition, replicas } [partition, replicas]
            file "reassign:{partition}:{replicas}" "reassign:0:2,3,1"
                "gives partition 0 these replicas, the preferred leader first"
            limit partition 0..=LAST_PARTITION, "reassign must name a partition of {}, not {}"
            trace "reassign partition {partition} to {replicas}"
            page "asked to move P{partition} to brokers {replicas}"
            mark "reassign P{partition}";

    /// Places all partitions of the topic on these brokers (`kafka-reassign-partitions --generate`, then `--execute`).
    86 ReassignTopic(replicas: Vec<BrokerId> => BrokerList) for Topic
        | (replicas) [replicas]
            file "reassign-topic:{replicas}" "reassign-topic:1,2,3,4"
                "runs `kafka-reassign-partitions` with `--generate` and `--execute`: places the topic on these \
                brokers as if it were new"
            trace "reassign the topic to {replicas}"
            page "asked to spread the topic over brokers {replicas}"
            mark "reassign the topic";

    /// Reassigns the partitions of all topics to these brokers, including Kafka's internal topics.
    96 ReassignAll(replicas: Vec<BrokerId> => BrokerList)
        | (replicas) [replicas]
            file "reassign-all:{replicas}" "reassign-all:1,2,4"
                "the same for all topics, also for `__consumer_offsets`; it empties the brokers that are not listed"
            trace "reassign all topics to {replicas}"
            page "asked to spread all topics over brokers {replicas}"
            mark "reassign all topics";

    /// Makes a follower stop replicating a partition. It leaves the ISR at once.
    48 FallBehind { partition: u16, broker: BrokerId } for Topic
        | { partition, broker } [partition, broker]
            file "fall-behind:{partition}:{broker}" "fall-behind:0:b3"
                "makes this follower stop replicating partition 0 and leave its ISR, until it restarts or `catch-up`"
            limit partition 0..=LAST_PARTITION, "fall-behind must name a partition of {}, not {}"
            trace "let {broker} fall behind in partition {partition}"
            page "let {broker} fall behind in P{partition}"
            mark "P{partition} out of sync";

    /// Injects a fault into the leader of the partition that a real client last wrote to, by issuing a command for that
    /// broker.
    97 Leader(fault: LeaderFault)
        | (LeaderFault::Crash) []
            file "leader:crash" "leader:crash"
                "kills the leader of the partition that a real client has written last, or else of the first one; also \
                with `stop`, `pause` and `lose-disk`, and `isolate` cuts it off from all brokers and controllers"
            trace "crash the leader" page "chose the leader, to crash it" mark "crash the leader"
        | (LeaderFault::Stop) []
            file "leader:stop"
            trace "stop the leader" page "chose the leader, to stop it" mark "stop the leader"
        | (LeaderFault::Pause) []
            file "leader:pause"
            trace "pause the leader" page "chose the leader, to pause it" mark "pause the leader"
        | (LeaderFault::LoseDisk) []
            file "leader:lose-disk"
            trace "lose the disk of the leader" page "chose the leader, to destroy its disk" mark "lose the disk of the leader"
        | (LeaderFault::Isolate) []
            file "leader:isolate"
            trace "isolate the leader" page "chose the leader, to cut it off" mark "isolate the leader";

    /// Recovers from all faults of brokers, controllers and the network, by issuing a command for each of them.
    98 Recover
        | {} []
            file "recover" "recover"
                "heals the network, and starts or resumes each broker and controller that is down or paused"
            trace "recover" page "ended all faults" mark "recover";

    /// Drops the next acknowledgement to each real client.
    99 LoseAnswer
        | {} []
            file "lose-answer" "lose-answer"
                "closes the connection of each real client that writes, after its next batch is stored and before the \
                answer reaches it"
            button "Lose an answer" "The next write of a real client is stored, but its connection breaks."
            trace "lose the next answer" page "made the next answer to a write get lost" mark "lose an answer";

    /// Resumes replication on all followers that [`Command::FallBehind`] has stopped.
    49 CatchUp
        | {} []
            file "catch-up" "catch-up" "lets all followers replicate again that have fallen behind with `fall-behind`"
            trace "let the followers catch up" page "let the followers catch up" mark "followers catch up";

    /// Makes the controller forget a broker that will not come back (`kafka-cluster unregister`).
    27 Unregister(broker: BrokerId)
        | (broker) [broker]
            file "unregister:{broker}" "unregister:b3"
                "runs `kafka-cluster unregister`: the controller forgets a broker that will not come back; its \
                 replicas stay assigned to it"
            trace "unregister {broker}"
            page "asked the controller to unregister {broker}"
            mark "unregister {broker}";

    /// Sets `eligible.leader.replicas.version` to 1 or 0 (`kafka-features upgrade`).
    28 EligibleLeaderReplicas(on: bool)
        | (true) []
            trace "eligible.leader.replicas.version=1"
            page "set eligible.leader.replicas.version to 1"
            mark "ELR on"
        | (false) []
            trace "eligible.leader.replicas.version=0"
            page "set eligible.leader.replicas.version to 0"
            mark "ELR off";

    /// Sets `unclean.leader.election.enable` of the topic.
    13 Unclean(on: bool) for Topic
        | (true) []
            trace "unclean.leader.election.enable=true"
            page "set unclean.leader.election.enable to true"
            mark "unclean election: true"
        | (false) []
            trace "unclean.leader.election.enable=false"
            page "set unclean.leader.election.enable to false"
            mark "unclean election: false";

    /// Sets `min.insync.replicas` of the topic.
    14 MinInsyncReplicas(count: u8) for Topic
        | (count) [count]
            trace "min.insync.replicas={count}" page "set min.insync.replicas to {count}" mark "min ISR {count}";

    /// Sets `retention.ms` of the topic.
    32 Retention(time: MaxMillis) for Topic
        | (time) [time] trace "retention.ms={time}" page "set retention.ms to {time}" mark "retention {time} ms";

    /// Sets `cleanup.policy` of the topic.
    33 CleanupPolicy(policy: CleanupPolicy) for Topic
        | (policy) [policy] trace "cleanup.policy={policy}" page "set cleanup.policy to {policy}" mark "policy {policy}";

    /// Deletes the records of a partition before an offset (`kafka-delete-records`).
    34 DeleteRecords { partition: u16, offset: Offset } for Topic
        | { partition, offset } [partition, offset]
            file "delete-records:{partition}:{offset}" "delete-records:1:17"
                "runs `kafka-delete-records`: the log of partition 1 then starts at offset 17"
            limit partition 0..=LAST_PARTITION, "delete-records must name a partition of {}, not {}"
            trace "delete records of partition {partition} before {offset}"
            page "asked to delete the records of partition {partition} before offset {offset}"
            mark "delete records";

    /// Sets `producer_byte_rate` or `consumer_byte_rate` of every client-id, in bytes per second; 0 for no quota.
    17 ClientQuota(quota: QuotaType, bytes_per_s: u64)
        | (quota, bytes_per_s) [quota, bytes_per_s]
            trace "{quota}={bytes_per_s}"
            page "set {quota} to {bytes_per_s} for every client"
            mark "{quota} {bytes_per_s}";

    /// Sends dead letters back to the main topic: the one at this partition and offset of the dead-letter topic, or all
    /// for `None`.
    21 Redrive(only: Option<(u16, Offset)>) for Group
        | (None) []
            file "redrive:all" "redrive:all"
                "sends the dead letters back to the topic; `redrive:1:17` only the one at offset 17 of partition 1 of \
                the dead-letter topic"
            trace "redrive the DLQ" page "started a redrive of all dead letters" mark "redrive"
        | (Some((partition, offset))) [partition, offset]
            file "redrive:{partition}:{offset}"
            trace "redrive dead letter {partition}:{offset}"
            page "started a redrive of the dead letter at partition {partition}, offset {offset}"
            mark "redrive";

    // Consumers and their applications.

    /// Sets the number of consumers of a group. New ones start; the last ones close, one after the other.
    3 Consumers(consumers: u8) for Group
        | (consumers) [consumers]
            trace "{consumers} consumers"
            page "set the number of consumers to {consumers}"
            mark "{consumers} consumer{s}";

    /// Sets the number of consumers of a group, by its `group.id`. A new group reads the topic.
    22 Group { group: String => Option<KeyId>, consumers: u8 } for Topic
        | { group, consumers } [group, consumers]
            file "group:{group}:{consumers}" "group:billing:3"
                "gives the group 3 consumers; a new group is created, and reads all records for itself"
            limit consumers 0..=Limits::MAX_CONSUMERS as u64, "a group must have {} consumers, not {}"
            trace "group {group} of {consumers} consumers"
            page "set the consumers of group {group} to {consumers}"
            mark "{consumers} consumer{s} in a group";

    /// Begins a transaction of a producer, or ends it: `Some(true)` commits, and `Some(false)` aborts.
    35 Transaction { producer: u8, end: Option<bool> }
        | { producer, end: None } [producer]
            file "begin:p{producer}" "begin:p1"
                "calls `beginTransaction()`, with `transaction.interval.ms = 0`; `commit:p1` and `abort:p1` end the \
                transaction"
            trace "p{producer} begins a transaction" page "began a transaction of producer {producer}" mark "begin"
        | { producer, end: Some(true) } [producer]
            file "commit:p{producer}"
            trace "p{producer} commits" page "committed the transaction of producer {producer}" mark "commit"
        | { producer, end: Some(false) } [producer]
            file "abort:p{producer}"
            trace "p{producer} aborts" page "aborted the transaction of producer {producer}" mark "abort";

    /// Kills a consumer's process right after its application next returns from `call`.
    36 CrashAfter { consumer: u8, call: CallName }
        | { consumer, call } [consumer, call]
            file "crash-after:c{consumer}:{call}" "crash-after:c1:send"
                "kills the consumer after its next `poll`, `process`, `send`, `begin`, `send-offsets` or `commit`; \
                `send` needs `output.topic`, and the last three also need `exactly_once_v2`"
            trace "kill c{consumer} after {call}"
            page "asked to kill consumer {consumer} after its step {call}"
            mark "kill after {call}";

    /// Makes a consumer's application hang in the middle of a record, or lets it continue.
    23 Stall { consumer: u8, stalled: bool }
        | { consumer, stalled: true } [consumer]
            file "stall:c{consumer}" "stall:c1"
                "makes the consumer's application hang on a record: no poll(), but heartbeats until \
                max.poll.interval.ms is over"
            button "Stall (no poll)"
                "The application hangs. Heartbeats continue until max.poll.interval.ms is over."
            trace "the application of c{consumer} hangs"
            page "made the application of consumer {consumer} hang"
            mark "consumer {consumer} hangs"
        | { consumer, stalled: false } [consumer]
            file "go-on:c{consumer}" "go-on:c1" "lets an application that hangs continue"
            button "Resume the application" "It calls poll() again."
            trace "the application of c{consumer} continues"
            page "resumed the application of consumer {consumer}"
            mark "consumer {consumer} resumes";

    /// Sets the processing time per record of a consumer's application. `None` restores the configured time.
    24 Slow { consumer: u8, processing_us: Option<Micros> }
        | { consumer, processing_us: None } [consumer]
            file "slow:c{consumer}:off" "slow:c1:200"
                "makes the consumer's application work 200 ms on each record; `off` returns to processing.ms"
            button "Restore its speed" "Back to processing.ms per record."
            trace "c{consumer} works on records as its setting says"
            page "restored the speed of consumer {consumer}"
            mark "consumer {consumer} at normal speed"
        | { consumer, processing_us: Some(processing_us) } [consumer, processing_us]
            file "slow:c{consumer}:{processing_us}"
            limit processing_us 0..=3_600_000_000, "slow must be {} ms on each record"
            button "Slow down: {processing_us} ms per record"
                "If the records of one poll() take longer than max.poll.interval.ms, the group removes it."
            trace "c{consumer} works {processing_us} µs on each record"
            page "slowed consumer {consumer} to {processing_us:ms} ms per record"
            mark "consumer {consumer} changes speed";

    /// Moves a consumer to other offsets (`seek()`).
    25 Seek { consumer: u8, to: SeekTo } for Topic
        | { consumer, to: SeekTo::Earliest } [consumer]
            file "seek:c{consumer}:earliest" "seek:c1:earliest"
                "moves the consumer to `earliest`, `latest`, or `1:17` for offset 17 of partition 1; the committed \
                offset stays until the next commit"
            button "To the beginning" "seekToBeginning(), in all its partitions."
            trace "c{consumer} reads on at the beginning"
            page "moved consumer {consumer} to the beginning of its partitions"
            mark "consumer {consumer} seeks"
        | { consumer, to: SeekTo::Latest } [consumer]
            file "seek:c{consumer}:latest"
            button "To the end" "seekToEnd(): it skips the records between."
            trace "c{consumer} reads on at the end"
            page "moved consumer {consumer} to the end of its partitions"
            mark "consumer {consumer} seeks"
        | { consumer, to: SeekTo::Offset { partition, offset } } [consumer, partition, offset]
            file "seek:c{consumer}:{partition}:{offset}"
            limit partition 0..=LAST_PARTITION, "the partition must be one of {}, not {}"
            trace "c{consumer} reads on at {offset} of partition {partition}"
            page "moved consumer {consumer} in P{partition} to offset {offset}"
            mark "consumer {consumer} seeks";

    /// Sets the offsets of a group without members (`kafka-consumer-groups --reset-offsets --execute`).
    26 ResetOffsets { group: String => Option<KeyId>, to: ResetTo } for Topic
        | { group, to: ResetTo::All(OffsetSpec::Earliest) } [group]
            file "reset-offsets:{group}:earliest" "reset-offsets:billing:earliest"
                "runs `kafka-consumer-groups --reset-offsets`, to `earliest`, `latest`, `1:17` (offset 17 of partition \
                1) or `time:5000` (the first records from 5 s on); refused while the group has members"
            button "To earliest" "All records are read again."
            trace "reset offsets of {group} to the beginning"
            page "asked to reset the offsets of {group} to the earliest"
            mark "reset offsets"
        | { group, to: ResetTo::All(OffsetSpec::Latest) } [group]
            file "reset-offsets:{group}:latest"
            button "To latest" "Unread records are skipped."
            trace "reset offsets of {group} to the end"
            page "asked to reset the offsets of {group} to the latest"
            mark "reset offsets"
        | { group, to: ResetTo::All(OffsetSpec::Timestamp(since_us)) } [group, since_us]
            file "reset-offsets:{group}:time:{since_us}"
            trace "reset offsets of {group} to what came from {since_us} µs on"
            page "asked to reset the offsets of {group} to the time {since_us:ms} ms"
            mark "reset offsets"
        | { group, to: ResetTo::All(_) } [group]
            trace "reset offsets of {group} by timestamp"
            page "asked to reset the offsets of {group} by the timestamps of records"
            mark "reset offsets"
        | { group, to: ResetTo::Offset { partition, offset } } [group, partition, offset]
            file "reset-offsets:{group}:{partition}:{offset}"
            limit partition 0..=LAST_PARTITION, "the partition must be one of {}, not {}"
            trace "reset offsets of {group} to {offset} of partition {partition}"
            page "asked to reset the offset of {group} in P{partition} to {offset}"
            mark "reset offsets";

    /// Makes an application close its producer, and open a new one with another `transactional.id`.
    57 TransactionalId { producer: u8, id: String => Option<KeyId> }
        | { producer, id } [producer, id]
            file "transactional-id:p{producer}:{id}" "transactional-id:p1:test-shop"
                "closes the producer after its current transaction, and opens one with exactly this `transactional.id`"
            trace "p{producer} gets transactional.id {id}"
            page "gave producer {producer} the transactional id {id}"
            mark "another transactional id";

    /// Replaces the producers of a topic by producers with other settings.
    107 RedeployProducers(value: Fields => Option<KeyId>) for Topic
        | (value) [value]
            file "redeploy-producers:{value}" "redeploy-producers:acks=1,linger.ms=20"
                "closes the producers, which first send what they have buffered, and starts new ones with these \
                settings. No record is produced in between"
            trace "redeploy the producers with {value}"
            page "redeployed the producers with {value}"
            mark "{value}";

    /// Restarts the consumers of a group with other settings.
    108 RedeployConsumers(value: Fields => Option<KeyId>) for Group
        | (value) [value]
            file "redeploy-consumers:{value}" "redeploy-consumers:failure.policy=retry-topics"
                "stops all consumers of the group, and then starts them with these settings, also those that had \
                crashed. One that has not stopped after 30 s is killed. Missing retry topics and the DLQ are created. \
                `%2C` stands for a comma in a value"
            trace "redeploy the consumers with {value}"
            page "redeployed the consumers with {value}"
            mark "redeploy the consumers";

    /// Sets `client.rack` of a group's consumers.
    67 ClientRack(rack: Arc<str> => Option<KeyId>) for Group
        | (None) [] trace "no client.rack" page "removed client.rack" mark "no client.rack"
        | (rack) [rack] trace "client.rack={rack}" page "set client.rack to {rack}" mark "client.rack";

    /// Deletes a group without members, with its offsets (`kafka-consumer-groups --delete`).
    29 DeleteGroup { group: String => Option<KeyId> }
        | { group } [group]
            file "delete-group:{group}" "delete-group:billing"
                "runs `kafka-consumer-groups --delete`: the group and its committed offsets are gone; refused while it \
                has members"
            button "Delete the group" "kafka-consumer-groups --delete: its committed offsets are lost."
            trace "delete group {group}" page "asked to delete group {group}" mark "delete a group";

    /// Sets the rules for poison pills: the records that cannot be processed.
    18 Poison(rules: Vec<Poison> => u32) for Group
        | (0) [] trace "no poison" page "fixed all poison pills" mark "poison pills fixed"
        | (rules) [rules]
            trace "{rules} rules for poison"
            page "made some records impossible to process: {rules} rules"
            mark "poison pills";

    /// Sets the percentage of processing attempts that fail.
    19 FailurePercent(percent: u8) for Group
        | (percent) [percent]
            trace "{percent} of 100 attempts fail"
            page "made {percent} of 100 attempts fail"
            mark "{percent} % of attempts fail";

    /// Sets the values whose records fail a number of times before they succeed.
    111 FailureTimes(rules: Vec<FailingValue> => u32) for Group
        | (rules) [rules]
            trace "records with one of {rules} values fail at first"
            page "made the records with {rules} value{s} fail at first"
            mark "records fail at first";

    /// Takes down the downstream service that the consumers' applications call, or brings it back.
    20 Downstream { down: bool } for Group
        | { down: true } []
            trace "downstream is down" page "took down the service that consumers call" mark "service down"
        | { down: false } []
            trace "downstream is up" page "brought back the service that consumers call" mark "service up";

    /// Sets how long each call to the group's database holds a lock that all its consumers share.
    109 SinkLock(lock_us: Micros) for Group
        | (0) [] trace "no lock" page "removed the lock that the consumers share" mark "no lock"
        | (lock_us) [lock_us]
            trace "each call holds a lock for {lock_us} µs"
            page "made each call to the database hold one lock for {lock_us:ms} ms"
            mark "database lock";

    /// Sets how much later than usual the group's database answers each call.
    110 SinkDelay(delay_us: Micros) for Group
        | (0) [] trace "no delay" page "made the database answer in its usual time" mark "database fast"
        | (delay_us) [delay_us]
            trace "each call takes {delay_us} µs longer"
            page "made the database answer {delay_us:ms} ms later"
            mark "database slow";

    // The systems around Kafka.

    /// Sets the request rate of the simulated service, in requests per second.
    40 ServiceRate(per_second: u32)
        | (per_second) [per_second]
            trace "service takes {per_second} requests/s"
            page "set the rate of the service to {per_second} requests/s"
            mark "{per_second} requests/s";

    /// Deploys a version of the service with this schema.
    41 Deploy(schema: Schema)
        | (schema) [schema]
            trace "deploy schema {schema}" page "deployed the service with the schema {schema}" mark "deploy {schema}";

    /// Deploys a version of a group's application that reads with this schema.
    38 DeployConsumers(schema: Schema) for Group
        | (schema) [schema]
            trace "deploy consumers with schema {schema}"
            page "deployed the consumers with the schema {schema}"
            mark "consumers read {schema}";

    /// Sets where the simulated service writes the data of a request.
    39 ServiceWrites(writes: ServiceWrites)
        | (writes) [writes] trace "service writes {writes}" page "set service.writes to {writes}" mark "{writes}";

    /// Kills the service after the first write of its next request.
    42 CrashBetween
        | {} []
            file "crash-between" "crash-between"
                "kills the service after the first write of its next request; `crash`, `stop`, `pause` and `start` \
                 also take `service`, `db`, `connect`, `registry` and `mirror`, and `crash` takes `pulsar`"
            button "Kill between its writes" "kill -9, after the first write of its next request."
            trace "kill the service between its writes"
            page "asked to kill the service between its writes"
            mark "kill between writes";

    /// Kills all processes of a region, or starts its cluster again.
    43 Region { region: Region, is_up: bool }
        | { region, is_up: false } [region]
            file "region:{region}:down" "region:east:down"
                "kills the brokers, controllers, consumers and MirrorMaker of `east` or `west`, and ends its traffic; \
                `up` starts the cluster and MirrorMaker again"
            button "Lose the region" "All its processes die."
            trace "region {region} is down" page "took down the region {region}" fault "{region} down"
        | { region, is_up: true } [region]
            file "region:{region}:up"
            button "Bring it back" "Its cluster starts with its old disks."
            trace "region {region} is up" page "brought back the region {region}" mark "{region} up";

    /// Moves the producers and the consumers of the mirrored topic to a region.
    44 Failover(region: Region)
        | (region) [region]
            file "failover:{region}" "failover:west"
                "moves the producers and the consumers of `mirror.topic` to that region"
            button "Fail over to here" "Producers and consumers move to this region."
            trace "fail over to {region}" page "moved the clients to {region}" mark "failover to {region}";

    /// Restarts all brokers, in the order of `restart.order`.
    45 Roll { is_upgrade: bool }
        | { is_upgrade: false } []
            file "rolling-restart" "rolling-restart" "stops and starts all brokers, as `restart.order` says"
            button "Rolling restart" "Stops and starts all brokers, as restart.order says."
            trace "rolling restart" page "began a rolling restart" mark "rolling restart"
        | { is_upgrade: true } []
            file "upgrade" "upgrade" "the same, and each broker starts with Kafka 4.4; then old controllers follow"
            button "Upgrade" "Each broker stops, and starts with a new version."
            trace "upgrade" page "began an upgrade" mark "upgrade";

    /// Restarts a broker or a controller with the given Kafka version, or starts it if it is down.
    105 Restart { node: NodeId, version: KafkaVersion }
        | { node, version } [node, version]
            file "restart:{node}:{version}" "restart:b2:3.9"
                "stops a broker or a controller cleanly if it runs, and starts it with that version of Kafka"
            button "Restart with {version}" "It stops cleanly, and starts with that version."
            trace "restart {node} with {version}"
            page "restarted {node} with Kafka {version}"
            mark "{node}: {version}";

    /// Raises all features to the levels of a version (`kafka-features upgrade --release-version`).
    106 Finalize(version: KafkaVersion)
        | (version) [version]
            file "finalize:{version}" "finalize:4.4"
                "switches on the features of that version; after that, no older version can start"
            button "Finalize {version}" "Switches the new features on. There is no way back."
            trace "finalize {version}" page "asked to finalize Kafka {version}" mark "finalize {version}";

    /// Sets when a rolling restart stops the next broker. Also applies to a restart in progress.
    77 RestartOrder(order: RestartOrder)
        | (order) [order] trace "restart.order={order}" page "set restart.order to {order}" mark "{order}";

    /// Sets the size of each broker's disk; 0 for no limit.
    78 DiskSize(bytes: u64)
        | (bytes) [bytes] trace "disk.bytes={bytes}" page "set disk.bytes to {bytes}" mark "other disks";

    /// Gives the producers of a topic valid credentials.
    79 FixCredentials for Topic
        | {} []
            file "fix-credentials" "fix-credentials"
                "gives the producers of the topic a valid certificate, the right password and an ACL to write"
            trace "valid credentials" page "gave the producers valid credentials" mark "valid credentials";

    /// Performs a step of the migration from RabbitMQ to Kafka.
    46 Migration(step: MigrationStep)
        | (step) [step] trace "migration step {step}" page "took the step {step} of the migration" mark "{step}";

    /// Chooses how the next migration steps switch messages between RabbitMQ and Kafka: by send time, or at once.
    58 MigrationSwitch { by_send_time: bool }
        | { by_send_time: true } []
            trace "migration switches by send time" page "chose to switch by send time" mark "by send time"
        | { by_send_time: false } []
            trace "migration switches at once" page "chose to switch at once" mark "at once";

    // The console.

    /// Makes a call of one of Kafka's command-line tools.
    47 Admin { call: AdminCall, resource: Resource => Option<KeyId>, value: Fields => () }
        | { call: AdminCall::CreateTopic, resource, value } [resource, value]
            file "create-topic:{resource}:{value}"
                "create-topic:orders:partitions=6,replication.factor=3,retention.ms=60000"
                "creates a topic; `replicas=1.2/2.3` places two partitions by hand, and other fields are its \
                configs. In this and the next actions, `%2C` stands for a comma in a text"
        | { call: AdminCall::CreateTopic, resource, .. } [resource]
            trace "create topic {resource}"
            page "asked to create the topic {resource}"
            mark "create {resource}"
        | { call: AdminCall::DeleteTopic, resource, value } [resource, value]
            file "delete-topic:{resource}:{value}"
                "delete-topic:orders"
                "deletes a topic with its records, and stops its producers"
        | { call: AdminCall::DeleteTopic, resource, .. } [resource]
            trace "delete topic {resource}"
            page "asked to delete the topic {resource}"
            mark "delete {resource}"
        | { call: AdminCall::CreatePartitions, resource, value } [resource, value]
            file "create-partitions:{resource}:{value}"
                "create-partitions:orders:partitions=8"
                "adds partitions to any topic; `replicas` places the new ones"
        | { call: AdminCall::CreatePartitions, resource, .. } [resource]
            trace "add partitions to {resource}"
            page "asked for more partitions of {resource}"
            mark "more partitions"
        | { call: AdminCall::ElectLeaders, resource, value } [resource, value]
            file "elect-leaders:{resource}:{value}"
                "elect-leaders:preferred:orders-0,orders-1"
                "elects `preferred` or `unclean` leaders for these partitions, or without a list for those of all \
                topics"
        | { call: AdminCall::ElectLeaders, resource, .. } [resource]
            trace "elect {resource} leaders"
            page "asked for an election: {resource}"
            mark "election"
        | { call: AdminCall::MovePartition, resource, value } [resource, value]
            file "move-partition:{resource}:{value}"
                "move-partition:orders-0:replicas=3.2"
                "starts to reassign a partition of any topic; without `replicas` it cancels that"
        | { call: AdminCall::MovePartition, resource, .. } [resource]
            trace "move {resource}"
            page "changed the reassignment of {resource}"
            mark "move {resource}"
        | { call: AdminCall::AlterConfigs, resource, value } [resource, value]
            file "alter-configs:{resource}:{value}"
                "alter-configs:topics/orders:retention.ms=60000,segment.ms"
                "sets dynamic configs, and deletes those without a value; also for `brokers/1`, `brokers/` (all), \
                `groups/workers`, `clients/` and `users/alice`, whose password is `SCRAM-SHA-256`. A wrong value is refused, and a config that is only stored is \
                listed as without effect"
        | { call: AdminCall::AlterConfigs, resource, .. } [resource]
            trace "alter configs of {resource}"
            page "changed the configs of {resource}"
            mark "new configs"
        | { call: AdminCall::CreateAcl, resource, value } [resource, value]
            file "add-acl:{resource}:{value}"
                "add-acl:alice:operation=Read,topic=orders"
                "gives a user an ACL on a `topic`, a `group`, a `transactional-id` or the `cluster`; further fields \
                are `prefixed`, `deny` and `host`"
        | { call: AdminCall::CreateAcl, resource, .. } [resource]
            trace "add an ACL of {resource}"
            page "asked to add an ACL of {resource}"
            mark "new ACL of {resource}"
        | { call: AdminCall::DeleteAcl, resource, value } [resource, value]
            file "remove-acl:{resource}:{value}"
                "remove-acl:alice:operation=Read,topic=orders"
                "removes exactly this ACL"
        | { call: AdminCall::DeleteAcl, resource, .. } [resource]
            trace "remove an ACL of {resource}"
            page "asked to remove an ACL of {resource}"
            fault "{resource} loses an ACL"
        | { call: AdminCall::UpdateFeatures, resource, value } [resource, value]
            file "update-features:{resource}:{value}"
                "update-features:downgrade:group.version=0"
                "sets levels of features, as an `upgrade`, a `downgrade` or an `unsafe-downgrade`"
        | { call: AdminCall::UpdateFeatures, resource, .. } [resource]
            trace "{resource} features"
            page "asked to {resource} features"
            mark "{resource}"
        | { call: AdminCall::FindCoordinator, resource, value } [resource, value]
            file "find-coordinator:{resource}:{value}"
                "find-coordinator:billing"
                "looks for the coordinator of a group, which creates `__consumer_offsets`"
        | { call: AdminCall::FindCoordinator, resource, .. } [resource]
            trace "find the coordinator of {resource}"
            page "looked for the coordinator of {resource}"
            mark "find a coordinator"
        | { call: AdminCall::CommitOffsets, resource, value } [resource, value]
            file "commit-offsets:{resource}:{value}"
                "commit-offsets:billing:orders-0=17,orders-1=0"
                "commits these offsets for a group without members"
        | { call: AdminCall::CommitOffsets, resource, .. } [resource]
            trace "commit offsets of {resource}"
            page "asked to set the offsets of {resource}"
            mark "set offsets"
        | { call: AdminCall::DeleteOffsets, resource, value } [resource, value]
            file "delete-offsets:{resource}:{value}"
                "delete-offsets:billing:orders-0,orders-1"
                "deletes committed offsets of a topic that the group does not read now"
        | { call: AdminCall::DeleteOffsets, resource, .. } [resource]
            trace "delete offsets of {resource}"
            page "asked to delete offsets of {resource}"
            mark "delete offsets"
        | { call: AdminCall::AlterShareOffsets, resource, value } [resource, value]
            file "share-offsets:{resource}:{value}"
                "share-offsets:workers:orders-0=17,orders-1"
                "sets start offsets of a share group without members, and deletes those without a value"
        | { call: AdminCall::AlterShareOffsets, resource, .. } [resource]
            trace "alter share offsets of {resource}"
            page "asked to change the offsets of {resource}"
            mark "set offsets"
        | { call: AdminCall::AbortTransaction, resource, value } [resource, value]
            file "abort-transaction:{resource}:{value}"
                "abort-transaction:orders-0:start.offset=7"
                "aborts the open transaction that begins there, in this partition only"
        | { call: AdminCall::AbortTransaction, resource, .. } [resource]
            trace "abort a transaction in {resource}"
            page "asked to abort a transaction in {resource}"
            mark "abort by hand"
        | { call: AdminCall::FenceProducer, resource, value } [resource, value]
            file "fence-producer:{resource}:{value}"
                "fence-producer:shop-1"
                "aborts the transaction of this transactional id, and fences its producer"
        | { call: AdminCall::FenceProducer, resource, .. } [resource]
            trace "fence {resource}"
            page "asked to fence the producer {resource}"
            mark "fence a producer"
        | { call: AdminCall::OpenProducer, resource, value } [resource, value]
            file "console-producer:{resource}:{value}"
                "console-producer:orders:acks=1"
                "starts `kafka-console-producer` with these properties"
        | { call: AdminCall::OpenProducer, resource, .. } [resource]
            trace "start a console producer for {resource}"
            page "started a console producer for {resource}"
            mark "console producer"
        | { call: AdminCall::Produce, resource, value } [resource, value]
            file "console-send:{resource}:{value}"
                "console-send:orders:key=anna,value=hello"
                "sends a line with the console producer; further fields are `headers` and `partition`, and `next` \
                 begins another line"
        | { call: AdminCall::Produce, resource, .. } [resource]
            trace "send a line to {resource}"
            page "sent a line to {resource}"
            mark "one record sent"
        | { call: AdminCall::CloseProducer, resource, value } [resource, value]
            file "console-close:{resource}:{value}"
                "console-close:orders"
                "ends the console producer"
        | { call: AdminCall::CloseProducer, resource, .. } [resource]
            trace "end the console producer for {resource}"
            page "ended the console producer for {resource}"
            mark "console producer ends"
        | { call: AdminCall::OpenConsumer, resource, value } [resource, value]
            file "console-consumer:{resource}:{value}"
                "console-consumer:billing:topic=orders,auto.offset.reset=earliest"
                "starts `kafka-console-consumer` in this group, as the next consumer; it takes properties, \
                `max.messages`, `partition`, `offset` and `sasl.username`"
        | { call: AdminCall::OpenConsumer, resource, .. } [resource]
            trace "start a console consumer in {resource}"
            page "started a console consumer in {resource}"
            mark "console consumer"
        | { call: AdminCall::PerfTest, resource, value } [resource, value]
            file "perf-test:{resource}:{value}"
                "perf-test:orders:num.records=1000,record.size=100,throughput=500"
                "starts `kafka-producer-perf-test` in place of the console producer; it takes properties, \
                `key.range`, `key.distribution`, `warmup.records`, `transaction.duration.ms`, and `value` or \
                `monotonic`"
        | { call: AdminCall::PerfTest, resource, .. } [resource]
            trace "start a performance test on {resource}"
            page "started a performance test on {resource}"
            mark "performance test"
        | { call: AdminCall::DeleteRecords, resource, value } [resource, value]
            file "delete-records-of:{resource}:{value}"
                "delete-records-of:orders-0:offset=17"
                "the same as `delete-records`, for a partition of any topic"
        | { call: AdminCall::DeleteRecords, resource, .. } [resource]
            trace "delete records of {resource}"
            page "asked to delete records of {resource}"
            mark "delete records";
}
