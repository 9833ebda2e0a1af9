//! The fields that each call of Kafka's tools accepts. An action with any other field or value is refused.

use super::decimal::shorten;
use super::{Setting, did_you_mean};
use crate::command::{AdminCall, Fields};
use crate::wire::ConfigDefinition;

/// The producer properties that the simulation supports, as a table of [`ConfigDefinition`].
pub const PRODUCER_PROPERTIES: &str = "acks STRING _ all,-1,0,1
compression.type STRING _ none,gzip,snappy,lz4,zstd
client.id STRING
signed.in.as STRING
enable.idempotence BOOLEAN
partitioner.class STRING _ org.apache.kafka.clients.producer.RoundRobinPartitioner
linger.ms LONG _ 0..
request.timeout.ms INT _ 0..
delivery.timeout.ms INT _ 0..
retry.backoff.ms LONG _ 0..
max.block.ms LONG _ 0..
retries INT _ 0..
batch.size INT _ 0..
buffer.memory LONG _ 0..
max.in.flight.requests.per.connection INT _ 1..
max.request.size INT _ 0..";

/// The consumer properties that the simulation supports, as a table of [`ConfigDefinition`].
pub const CONSUMER_PROPERTIES: &str = "group.id STRING
client.id STRING
signed.in.as STRING
group.instance.id STRING
group.protocol STRING _ classic,consumer
auto.offset.reset STRING _ latest,earliest,none
isolation.level STRING _ read_committed,read_uncommitted
partition.assignment.strategy STRING
enable.auto.commit BOOLEAN
auto.commit.interval.ms INT _ 0..
session.timeout.ms INT
heartbeat.interval.ms INT
fetch.max.wait.ms INT _ 0..
fetch.min.bytes INT _ 0..
max.poll.records INT _ 1..";

const OF_CONSOLE_CONSUMER: &str = "topic STRING
sasl.username STRING
max.messages LONG _ 0..
whole.polls BOOLEAN
partition INT _ 0..
offset LONG _ 0..";

/// The fields of the `Produce` call. `next` and `flush` have no value.
const OF_LINES: &str = "key STRING
value STRING
headers STRING
partition INT _ -1..
next STRING
flush STRING";

const OF_PERF_TEST: &str = "num.records LONG _ 0..
record.size LONG _ 0..
throughput DOUBLE
value STRING
monotonic STRING
key.range LONG _ 0..
key.distribution STRING _ none,range,random
warmup.records LONG _ 0..
reporting.interval LONG _ 0..
transactional.id STRING
transaction.duration.ms LONG _ 0..";

const FEATURES: &str = "eligible.leader.replicas.version INT _ 0..255
group.version INT _ 0..255
kraft.version INT _ 0..255
metadata.version INT _ 0..255
share.version INT _ 0..255
streams.version INT _ 0..255
transaction.version INT _ 0..255";

/// Returns the tables that define the fields of a call. `None` if its fields are partitions or configs, which the
/// cluster checks. A table has a line for each field, such as `offset STRING`, and may be empty.
fn tables(call: AdminCall) -> Option<[&'static str; 2]> {
    Some(match call {
        AdminCall::OpenProducer => [PRODUCER_PROPERTIES, ""],
        AdminCall::PerfTest => [PRODUCER_PROPERTIES, OF_PERF_TEST],
        AdminCall::OpenConsumer => [CONSUMER_PROPERTIES, OF_CONSOLE_CONSUMER],
        AdminCall::Produce => [OF_LINES, ""],
        AdminCall::CreatePartitions => ["partitions STRING", "replicas STRING"],
        AdminCall::MovePartition => ["replicas STRING", ""],
        AdminCall::AbortTransaction => ["start.offset STRING", ""],
        AdminCall::DeleteRecords => ["offset STRING", ""],
        AdminCall::UpdateFeatures => [FEATURES, ""],
        AdminCall::DeleteTopic | AdminCall::FenceProducer | AdminCall::CloseProducer => ["", ""],
        AdminCall::CreateTopic
        | AdminCall::AlterConfigs
        | AdminCall::ElectLeaders
        | AdminCall::FindCoordinator
        | AdminCall::CommitOffsets
        | AdminCall::DeleteOffsets
        | AdminCall::CreateAcl
        | AdminCall::DeleteAcl
        | AdminCall::AlterShareOffsets => return None,
    })
}

/// Validates the fields of a call, and returns them with normalised values: `TRUE` becomes `true`.
///
/// # Errors
///
/// Returns a message that names the first field or value that the call does not accept.
pub(crate) fn checked_fields(call: AdminCall, fields: &Fields) -> Result<Fields, String> {
    if matches!(call, AdminCall::CreateAcl | AdminCall::DeleteAcl) {
        // Only check that the fields describe an ACL. Its user does not matter here.
        fields.acl("")?;
    }
    let Some(tables) = tables(call) else {
        return Ok(fields.clone());
    };
    let definitions: Vec<ConfigDefinition> = tables.into_iter().flat_map(ConfigDefinition::all).collect();
    let checked = |(name, value): (&str, Option<&str>)| {
        let Some(definition) = definitions.iter().find(|definition| definition.name == name) else {
            let hint = did_you_mean(name, definitions.iter().map(|definition| definition.name));
            return Err(format!("there is no field {}{hint}", shorten(name)));
        };
        let value = match (name, value) {
            // Free text, flags without a value, and named offsets are kept as they are.
            ("key" | "value" | "headers" | "next" | "flush" | "monotonic", _)
            | ("offset", Some("earliest" | "latest")) => value.map(str::to_owned),
            (_, None) => return Err(format!("{name} needs a value")),
            ("partition.assignment.strategy", Some(value)) => {
                Some(Setting::PARTITION_ASSIGNMENT_STRATEGY.canonical(value)?)
            }
            (_, Some(value)) => Some(definition.check(name, value)?),
        };
        Ok((name.to_owned(), value))
    };
    fields.iter().map(checked).collect::<Result<_, _>>().map(Fields)
}
