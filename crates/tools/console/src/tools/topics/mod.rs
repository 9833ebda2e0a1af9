//! `kafka-topics` (`TopicCommand`).

mod create;
mod describe;

use super::{Tool, is_internal, option_error_with_trace, topic_filter};
use crate::call::Call;
use crate::thrown::{JavaException, Outcome, usage};
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::wire::AdminApi;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-topics",
    about: "creates, lists, describes, enlarges and deletes topics",
    options: "--list  prints the names of the topics
--describe  prints the leader, the replicas and the ISR of each partition
--create  creates a topic
--alter  adds partitions
--delete  deletes topics
--topic NAME  the topic; a pattern, except with --create
--topic-id ID  the topic to describe, by its id
--partitions N  the number of partitions
--replication-factor N  the number of replicas of each partition
--replica-assignment 1:2,2:3  the brokers of each partition
--config NAME=VALUE  a config of the new topic
--delete-config NAME
--partition-size-limit-per-response N
--if-exists  no error if the topic is missing
--if-not-exists  no error if the topic is there
--exclude-internal  leaves out Kafka's own topics
--topics-with-overrides  only the first line of each topic with a config
--under-replicated-partitions  only partitions with a replica that is not in sync
--at-min-isr-partitions  only those that cannot lose another replica
--under-min-isr-partitions  only those that refuse acks=all
--unavailable-partitions  only those without a leader",
    syntax: None,
    report_option_error: option_error_with_trace,
    report,
    run,
};

const FILTERS: &str =
    "under-replicated-partitions under-min-isr-partitions at-min-isr-partitions unavailable-partitions";

fn report(call: &Call, thrown: &JavaException) -> i32 {
    if thrown.message.starts_with("Failed to create") || thrown.class.ends_with("NoSuchFileException") {
        return super::message_and_trace(call, thrown);
    }
    let thrown = thrown.unwrapped();
    call.out(&format!("Error while executing topic command : {}", thrown.message));
    call.log("ERROR", &format!("{}\n", thrown.trace()), "tools.TopicCommand");
    1
}

/// Runs `kafka-topics`. `--topic` is a regular expression, except with `--create`.
fn run(call: &mut Call) -> Outcome {
    let action = check(call)?;
    call.connect()?;
    match action {
        "create" => create::create(call),
        "list" => {
            let must_exist = false;
            call.out(&chosen(call, must_exist)?.join("\n"));
            Ok(())
        }
        "describe" => describe::describe(call),
        // `--alter` or `--delete`
        _ => {
            let must_exist = true;
            let topics = chosen(call, must_exist)?;
            call.need_controller(if action == "alter" {
                "createPartitions"
            } else {
                "deleteTopics"
            })?;
            topics.iter().try_for_each(|topic| match action {
                "alter" => create::add_partitions(call, topic),
                _ => {
                    call.need_permission(AdminApi::DeleteTopics, topic)?;
                    call.admin(AdminCall::DeleteTopic, topic, Fields::default())
                }
            })
        }
    }
}

/// Validates the options and returns the name of the action (`TopicCommandOptions.checkArgs`).
fn check(call: &Call) -> Outcome<&'static str> {
    let options = &call.options;
    let action = options.action(
        "create list alter describe delete",
        "--list, --describe, --create, --alter or --delete",
    )?;
    if options.has("delete-config") {
        call.err(
            "delete-config option is no longer supported and deprecated since version 4.0. The config will be fully removed in future releases.",
        );
    }
    if !options.has("bootstrap-server") {
        return Err(option_error_with_trace(
            call,
            &JavaException::illegal("--bootstrap-server must be specified"),
        ));
    }
    if action == "describe" && options.has("if-exists") && options.among("topic topic-id").is_empty() {
        return usage("--topic or --topic-id is required to describe a topic");
    }
    if !matches!(action, "list" | "describe") {
        options.require("topic")?;
    }
    if action == "alter" && options.has("config") {
        return usage(
            "Option combination \"[[bootstrap-server], [config]]\" can't be used with option \"[alter]\" (To alter topic configurations, the kafka-configs tool can be used.)",
        );
    }
    if action == "alter" {
        options.require("partitions")?;
    }
    // `forbid` fails if its option is combined with one of the space-separated options.
    for name in ["config", "partitions", "replica-assignment"] {
        options.forbid(name, "list describe delete")?;
    }
    options.forbid("replication-factor", "alter list describe delete")?;
    if action == "create" {
        options.forbid("replica-assignment", "partitions replication-factor")?;
    }
    for filter in FILTERS.split(' ') {
        options.forbid(filter, "create list alter delete topics-with-overrides")?;
    }
    options.forbid("topics-with-overrides", "create list alter delete")?;
    options.forbid("if-exists", "create list")?;
    options.forbid("if-not-exists", "list alter describe delete")?;
    options.forbid("exclude-internal", "create alter delete")?;
    Ok(action)
}

/// The topics that `--topic` matches, sorted.
fn chosen(call: &Call, must_exist: bool) -> Outcome<Vec<String>> {
    let pattern = call.options.value("topic")?;
    let filter = topic_filter(pattern.as_deref().unwrap_or(".*"))?;
    let mut topics = call.topics();
    topics.retain(|topic| filter.is_match(topic) && !(call.options.has("exclude-internal") && is_internal(topic)));
    match pattern {
        Some(pattern) if topics.is_empty() && must_exist && !call.options.has("if-exists") => {
            // A missing permission looks like a missing topic. `authorize` prints a note if that is the cause.
            _ = call.authorize(AdminApi::DescribeTopics, &pattern);
            Err(JavaException::illegal(&format!("Topic '{pattern}' does not exist as expected")).into())
        }
        _ => Ok(topics),
    }
}
