//! `kafka-console-consumer` (`ConsoleConsumer`).

mod format;
mod reading;

use super::client::{ask_for_topic, authorize_metadata, not_authorized, properties, simulated};
use super::{Tool, is_internal, option_error_with_help, whole_match};
use crate::call::Call;
use crate::thrown::{JavaException, Outcome, Stop, usage};
use format::Formatter;
pub(super) use format::{FormattedRecord, MADE_UP};
use partitura_engine::base::{ErrorCode, Random};
use partitura_engine::command::Fields;
use partitura_engine::setup::{CONSUMER_PROPERTIES, Setting};
use partitura_engine::wire::{AclOperation, AdminApi, ResourceType, check_topic_name};
use partitura_format::joined;
use reading::ConsoleReader;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-console-consumer",
    about: "prints the records of a topic as they come",
    options: "--topic NAME  the topic
--include PATTERN  all topics that match
--from-beginning  starts at the first record, if the group has no offset
--group NAME  the group; without one, nothing is committed
--partition N  reads only this partition, and joins no group
--offset earliest|latest  where to start in it; or a number
--max-messages N  ends after this many records
--timeout-ms MS  ends if no record comes for this long
--isolation-level read_committed|read_uncommitted  whether to wait for transactions
--formatter-property NAME=VALUE  print.key=true, and likewise partition, offset, timestamp and headers
--command-property NAME=VALUE  a property of the consumer, such as group.protocol=consumer
--formatter CLASS  org.apache.kafka.tools.consumer.OffsetsMessageFormatter reads __consumer_offsets
--formatter-config FILE
--key-deserializer CLASS
--value-deserializer CLASS
--skip-message-on-error
--enable-systest-events
--property NAME=VALUE
--consumer-property NAME=VALUE
--consumer.config FILE",
    syntax: None,
    report_option_error: option_error_with_help,
    report: |call, thrown| {
        call.log("ERROR", "Unknown error when running consumer: ", LOGGER);
        call.err(&thrown.trace());
        1
    },
    run,
};

const LOGGER: &str = "tools.consumer.ConsoleConsumer";

/// Runs `kafka-console-consumer`: checks the options and the access. `Stop::Runs` is no failure: it hands the terminal
/// the job that prints the records.
fn run(call: &mut Call) -> Outcome {
    if call.options.among("topic include").len() != 1 {
        return usage("Exactly one of the following arguments is required: [topic], [include]");
    }
    let position = position(call)?;
    call.options.require("bootstrap-server")?;
    // The options are: the one for a single property, its deprecated name, the one for a file, and its deprecated name.
    // "Option" begins the deprecation warning.
    let mut given = properties(
        call,
        [
            "command-property",
            "consumer-property",
            "command-config",
            "consumer.config",
        ],
        "Option",
    )?;
    let formatter = Formatter::new(
        call,
        properties(
            call,
            ["formatter-property", "property", "formatter-config", ""],
            "Option",
        )?,
    )?;

    let group = group(call, &mut given)?;
    // The fields of the action that opens the consumer. The group is passed on by itself.
    let mut fields = simulated(call, &given, CONSUMER_PROPERTIES)?;
    fields.0.retain(|(name, _)| name != Setting::GROUP_ID.name);
    let classic_only = [
        Setting::PARTITION_ASSIGNMENT_STRATEGY.name,
        Setting::HEARTBEAT_INTERVAL_MS.name,
        Setting::SESSION_TIMEOUT_MS.name,
    ];
    let conflicting = joined(classic_only.iter().filter(|name| fields.get(name).is_some()), ", ");
    if fields.get(Setting::GROUP_PROTOCOL) == Some("consumer") && !conflicting.is_empty() {
        return Err(JavaException::config(&format!("{conflicting} cannot be set when group.protocol=CONSUMER")).into());
    }

    let client = format!(
        "Consumer clientId={}, groupId={group}",
        fields.get(Setting::CLIENT_ID).unwrap_or("console-consumer")
    );
    call.connect_as(&client, "Failed to construct kafka consumer")?;
    // The position is empty without `--partition`, so this consumer joins a group.
    if position.0.is_empty() && fields.get(Setting::GROUP_PROTOCOL) != Some("consumer") {
        call.err("The consumer rebalance protocol (KIP-848) is production-ready! Set group.protocol=consumer to try it out. See https://kafka.apache.org/documentation/#consumer_rebalance_protocol");
    }

    let max_messages = call
        .options
        .number("max-messages")
        .inspect_err(|_| call.err("Processed a total of 0 messages"))?;
    // A negative number means no limit. The same goes for the timeout.
    if let Some(max_messages @ 0..) = max_messages {
        fields.set("max.messages", &max_messages);
    }
    fields.0.extend(position.0);
    let timeout_ms = call.options.number("timeout-ms")?.and_then(|ms| u64::try_from(ms).ok());

    // The inner error is what the first `poll()` throws. The real tool logs it, and still exits with status 0.
    if let Err(thrown) = subscribe(call, (&client, &group), &given, &mut fields)? {
        reading::log_end(call, &thrown.to_string());
        call.note(reading::STATUS_MISLEADS);
        call.err("Processed a total of 0 messages");
        return Ok(());
    }
    Err(Stop::Runs(Box::new(ConsoleReader::new(
        call, group, fields, formatter, timeout_ms,
    ))))
}

/// Authenticates and authorizes the consumer, and adds its topics to `fields`. The inner error is the exception that
/// the first `poll()` throws.
pub(super) fn subscribe(
    call: &mut Call,
    (client, group): (&str, &str),
    properties: &Fields,
    fields: &mut Fields,
) -> Outcome<Result<(), JavaException>> {
    let authenticated = call.authenticate(properties, client);
    let named_topic = call.options.value("topic")?;
    if let Err(thrown) = authenticated {
        return Ok(Err(thrown));
    }
    if let Some(topic) = named_topic
        && let Err(thrown) = authorize_metadata(call, client, &topic)
    {
        return Ok(Err(thrown));
    }

    let topics = topics(call, client)?;
    topics.iter().for_each(|topic| fields.set("topic", topic));

    let log_join = |thrown: &JavaException| {
        let line = format!("[{client}] JoinGroup failed due to fatal error: {}", thrown.message);
        call.log("ERROR", &line, "clients.consumer.internals.ConsumerCoordinator");
    };
    // A consumer with `--partition` joins no group, so it needs no permission for one.
    if fields.get("partition").is_none() && !call.has_permission(AclOperation::Read, ResourceType::Group, group) {
        let thrown = JavaException::from_error(ErrorCode::GroupAuthorizationFailed);
        // Only the classic protocol has a JoinGroup. Without the Describe permission, the consumer does not get that
        // far, because it cannot find its coordinator.
        if call.may(AdminApi::DescribeGroups, group) && fields.get(Setting::GROUP_PROTOCOL) != Some("consumer") {
            log_join(&thrown);
        }
        let message = format!("Not authorized to access group: {group}");
        return Ok(Err(JavaException { message, ..thrown }));
    }
    if let Some(thrown) = refusal(call, group, fields) {
        log_join(&thrown);
        return Ok(Err(thrown));
    }

    let unreadable = topics
        .iter()
        .find(|topic| !call.has_permission(AclOperation::Read, ResourceType::Topic, topic));
    if let Some(topic) = unreadable {
        let line = format!("[{client}] Not authorized to read from partition {topic}-0.");
        call.log("WARN", &line, "clients.consumer.internals.FetchCollector");
        return Ok(Err(not_authorized(topic)));
    }
    Ok(Ok(()))
}

/// Returns the exception with which the coordinator would reject the first JoinGroup, if any.
fn refusal(call: &Call, group: &str, fields: &Fields) -> Option<JavaException> {
    let groups = &call.world().setup().broker.groups;
    let allowed_timeouts_ms = groups.min_session_timeout_us / 1_000..=groups.max_session_timeout_us / 1_000;
    // A consumer with `--partition` joins no group.
    if fields.get("partition").is_some() {
        None
    } else if fields
        .number(Setting::SESSION_TIMEOUT_MS)
        .is_some_and(|ms| !allowed_timeouts_ms.contains(&ms))
    {
        let message = "The session timeout is not within the range allowed by the broker (as configured by group.min.session.timeout.ms and group.max.session.timeout.ms).";
        Some(JavaException::api("InvalidSessionTimeout", message))
    } else {
        // A consumer cannot join under the name of a share group.
        let message = "The group member's supported protocols are incompatible with those of existing members or first group member tried to join with empty protocol type or empty protocol list.";
        call.world()
            .is_share_group(group)
            .then(|| JavaException::api("InconsistentGroupProtocol", message))
    }
}

/// Validates `--partition` and `--offset`, and returns them as fields of the action that opens the consumer.
fn position(call: &Call) -> Outcome<Fields> {
    let options = &call.options;
    let mut fields = Fields::default();
    let Some(partition) = options.number("partition")? else {
        return if options.has("offset") {
            usage("The partition is required when offset is specified.")
        } else {
            Ok(fields)
        };
    };
    if !options.has("topic") {
        return usage("The topic is required when partition is specified.");
    }
    if options.among("from-beginning offset").len() == 2 {
        return usage("Options from-beginning and offset cannot be specified together.");
    }
    let offset = options.value("offset")?.unwrap_or(
        if options.has("from-beginning") {
            "earliest"
        } else {
            "latest"
        }
        .to_owned(),
    );
    let word = offset.to_ascii_lowercase();
    if !matches!(&*word, "earliest" | "latest") && !offset.parse::<i64>().is_ok_and(|offset| offset >= 0) {
        return usage(&format!(
            "The provided offset value '{offset}' is incorrect. Valid values are 'earliest', 'latest', or a non-negative long."
        ));
    }
    // Map an out-of-range number, such as a negative one, to a partition that does not exist.
    fields.set("partition", &u16::try_from(partition).unwrap_or(u16::MAX));
    fields.set("offset", &word);
    Ok(fields)
}

/// Copies options such as `--from-beginning` into `properties`, and returns the group id. If none is given, generates a
/// random one and turns auto-commit off by default.
fn group(call: &Call, properties: &mut Fields) -> Outcome<String> {
    if call.options.has("from-beginning") {
        if let Some(other) = properties
            .get(Setting::AUTO_OFFSET_RESET)
            .filter(|value| *value != "earliest")
        {
            let line = format!(
                "Can't simultaneously specify --from-beginning and 'auto.offset.reset={other}', please remove one option"
            );
            return Err(super::client::fail(call, &line));
        }
        properties.set(Setting::AUTO_OFFSET_RESET, &"earliest");
    }
    if let Some(level) = call.options.value("isolation-level")? {
        properties.set(Setting::ISOLATION_LEVEL, &level);
    }

    // Convert the protocol and the assignor to the spelling of the simulated consumer.
    for (name, value) in &mut properties.0 {
        let is_protocol = name == Setting::GROUP_PROTOCOL.name;
        match value.as_deref().unwrap_or_default() {
            other if is_protocol && !matches!(&*other.to_ascii_lowercase(), "classic" | "consumer") => {
                let why = "String must be one of (case insensitive): CONSUMER, CLASSIC";
                return Err(JavaException::config(&format!(
                    "Invalid value {other} for configuration group.protocol: {why}"
                ))
                .into());
            }
            protocol if is_protocol => *value = Some(protocol.to_ascii_lowercase()),
            // Only the first class counts, by its short name: `CooperativeStickyAssignor` becomes `cooperative-sticky`.
            class if name == Setting::PARTITION_ASSIGNMENT_STRATEGY.name => {
                let name = class
                    .split(',')
                    .next()
                    .and_then(|first| first.rsplit('.').next())
                    .unwrap_or_default();
                *value = Some(
                    name.replace("Assignor", "")
                        .replace("Cooperative", "cooperative-")
                        .to_ascii_lowercase(),
                );
            }
            _ => {}
        }
    }

    match (
        call.options.value("group")?,
        properties.get(Setting::GROUP_ID).map(str::to_owned),
    ) {
        (Some(first), Some(second)) if first != second => usage(&format!(
            "The group ids provided in different places (directly using '--group', via '--consumer-property', or via '--consumer.config') do not match. Detected group ids: '{first}', '{second}'"
        )),
        (Some(_), _) | (_, Some(_)) if call.options.has("partition") => {
            usage("Options group and partition cannot be specified together.")
        }
        (Some(group), _) | (_, Some(group)) if group.is_empty() => Err(JavaException::api(
            "InvalidGroupId",
            "The configured group.id should not be an empty string or whitespace.",
        )
        .into()),
        (Some(group), _) | (_, Some(group)) => Ok(group),
        (None, None) => {
            if properties.get(Setting::ENABLE_AUTO_COMMIT).is_none() {
                properties.set(Setting::ENABLE_AUTO_COMMIT, &false);
            }
            // The id depends only on the seed and on the number of consumers, so each new consumer draws its own.
            let mut random = Random::named(
                call.world().setup().seed,
                &format!("console {}", call.world().consumer_count()),
            );
            Ok(format!("console-consumer-{}", random.below(100_000)))
        }
    }
}

/// Returns the topics to subscribe to. An `--include` pattern is matched only once, at startup.
fn topics(call: &mut Call, client: &str) -> Outcome<Vec<String>> {
    if let Some(topic) = call.options.value("topic")? {
        check_topic_name(&topic)
            .map_err(|_| JavaException::api("InvalidTopic", &format!("Invalid topics: [{topic}]")))?;
        if call.partitions(&topic).is_empty() {
            ask_for_topic(call, client, &topic)?;
        }
        return Ok(vec![topic]);
    }
    let pattern = whole_match(&call.options.text("include")?);
    let pattern =
        pattern.map_err(|error| JavaException::new("java.util.regex.PatternSyntaxException", &error.to_string()))?;
    Ok(call
        .topics()
        .into_iter()
        .filter(|topic| pattern.is_match(topic) && !is_internal(topic))
        .collect())
}
