//! `kafka-delete-records` (`DeleteRecordsCommand`, KIP-107).

use super::{Tool, json, message_and_trace, option_error_with_trace};
use crate::call::Call;
use crate::hash_order::{TopicPartition, first_duplicate, partitions_by_hash};
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::{ErrorCode, Offset};
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::wire::AdminApi;
use partitura_format::joined;
use serde_json::Value;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-delete-records",
    about: "deletes the records of partitions before an offset",
    options: r#"The file: {"partitions": [{"topic": "orders", "partition": 0, "offset": 5}], "version": 1}
The offset -1 deletes all records.
--offset-json-file FILE  the partitions and their offsets"#,
    syntax: None,
    report_option_error: option_error_with_trace,
    report: message_and_trace,
    run,
};

/// Runs `kafka-delete-records`: deletes the records before each offset in the JSON file, and prints a result for each
/// partition.
fn run(call: &mut Call) -> Outcome {
    call.options.require("bootstrap-server offset-json-file")?;
    let offsets = offsets(&call.read_text(&call.options.text("offset-json-file")?)?)?;
    let mut partitions: Vec<TopicPartition> = offsets.iter().map(|(partition, _)| partition.clone()).collect();
    if first_duplicate(&partitions).is_some() {
        let mut repeated = partitions.clone();
        repeated.retain(|one| partitions.iter().filter(|other| *other == one).count() > 1);
        let repeated = joined(crate::hash_order::sorted(repeated), ",");
        return Err(JavaException::failed(&format!(
            "Offset json file contains duplicate topic partitions: {repeated}"
        ))
        .into());
    }

    call.connect()?;
    // Delete nothing until every partition has a leader, because a tool that waits is retried from the start. A
    // partition that the user may not describe is not waited for: it gets its error below.
    for partition in partitions
        .iter()
        .filter(|one| call.may(AdminApi::DescribeTopics, &one.topic))
    {
        if call.state(partition).is_none() {
            let why = format!("There is no partition {partition}.");
            return Err(Stop::Wait {
                why,
                call: "deleteRecords",
            });
        }
        call.leader(partition)?;
    }

    call.out("Executing records delete operation\nRecords delete operation completed:");
    // The real tool prints the partitions in the order of a Java `HashMap`.
    partitions_by_hash(&mut partitions);
    for partition in &partitions {
        let offset = offsets
            .iter()
            .find(|(known, _)| known == partition)
            .map_or(0, |(_, offset)| *offset);
        if let Err(thrown) = call.authorize_lookup(partition) {
            call.out(&format!("partition: {partition}\terror: {thrown}"));
            continue;
        }
        match delete(call, partition, offset)? {
            Ok(start) => call.out(&format!("partition: {partition}\tlow_watermark: {start}")),
            Err(error) => report(call, partition, error),
        }
    }
    Ok(())
}

/// Parses the file of `--offset-json-file`: `{"partitions": [{"topic": "orders", "partition": 0, "offset": 5}]}`.
fn offsets(text: &str) -> Result<Vec<(TopicPartition, i64)>, JavaException> {
    // This tool has its own message for a syntax error, in place of that of `json::parse`.
    if serde_json::from_str::<Value>(text).is_err() {
        return Err(json::operation("The input string is not a valid JSON"));
    }
    let file = json::parse(text)?;
    if file["partitions"].is_null() {
        return Err(json::operation("Missing partitions field"));
    }
    let read = |item: &Value| {
        let partition = json::partition(item)?;
        match &item["offset"] {
            Value::Null => Err(json::missing("offset")),
            other => Ok((
                partition,
                other.as_i64().ok_or_else(|| json::unexpected("`Long` value", other))?,
            )),
        }
    };
    json::items(&file, "partitions").iter().map(read).collect()
}

/// Deletes the records before `offset`, or before the high watermark for -1. Returns the new log start offset or
/// Kafka's error code.
fn delete(call: &mut Call, partition: &TopicPartition, offset: i64) -> Outcome<Result<Offset, ErrorCode>> {
    let leader = call.leader(partition)?;
    let cleanup = leader.log().config().cleanup;
    if call.authorize(AdminApi::DeleteRecords, &partition.topic).is_err() {
        return Ok(Err(ErrorCode::TopicAuthorizationFailed));
    }
    // Kafka deletes no records from a topic that is only compacted. This is checked here, because `try_admin` would
    // report the error as a limitation of the simulation.
    if cleanup.compact && !cleanup.delete {
        return Ok(Err(ErrorCode::PolicyViolation));
    }

    let before = match offset {
        -1 => leader.high_watermark(),
        ..0 => return Ok(Err(ErrorCode::OffsetOutOfRange)),
        _ => Offset(offset.cast_unsigned()),
    };
    let mut fields = Fields::default();
    fields.set("offset", &before);
    let done = call.try_admin(AdminCall::DeleteRecords, &partition.to_string(), fields)?;
    let start = call.leader(partition)?.log().start();
    Ok(done.map(|()| start))
}

/// Prints the real tool's log line and result for a partition that has failed, and explains them in notes.
fn report(call: &Call, partition: &TopicPartition, error: ErrorCode) {
    // The admin client's log calls every other error "unexpected".
    let adjective = if error == ErrorCode::TopicAuthorizationFailed {
        ""
    } else {
        " unexpected"
    };
    let message = format!(
        "DeleteRecords request for topic partition {partition} failed due to an{adjective} error {}",
        error.name()
    );
    call.log_of_admin(&message, "DeleteRecordsHandler");
    call.out(&format!(
        "partition: {partition}\terror: {}",
        JavaException::from_error(error)
    ));
    call.screen
        .note_once("The exit status is 0, although not all records were deleted.");
    if error == ErrorCode::PolicyViolation {
        call.screen
            .note_once("The policy is cleanup.policy=compact. Records can be deleted only if it includes delete.");
    }
}
