//! Code shared by the console producer and the console consumer: client properties, and errors for missing or
//! unauthorized topics.

use crate::access::USER;
use crate::call::Call;
use crate::thrown::{JavaException, Outcome, Stop, usage};
use partitura_engine::base::{ConfigError, ErrorCode};
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::setup::Setting;
use partitura_engine::wire::{AclOperation, AdminApi, ConfigDefinition, ResourceType};

/// Merges the properties file of the option `file` with the `name=value` pairs of the option `name`, which take
/// precedence. `old` and `old_file` are the deprecated names of these options, and `warning` is the prefix of the
/// deprecation warning.
pub(super) fn properties(call: &Call, [name, old, file, old_file]: [&str; 4], warning: &str) -> Outcome<Fields> {
    for (name, old) in [(name, old), (file, old_file)]
        .into_iter()
        .filter(|(_, old)| call.options.has(old))
    {
        if call.options.has(name) {
            return usage(&format!("Options --{old} and --{name} cannot be specified together."));
        }
        call.out(&format!(
            "{warning} --{old} is deprecated and will be removed in a future version. Use --{name} instead."
        ));
    }
    let mut properties = call.properties_in(if call.options.has(old_file) { old_file } else { file })?;
    for property in [call.options.values(name), call.options.values(old)].concat() {
        let (name, value) = property.split_once('=').unwrap_or((&property, ""));
        properties.set(name, &value);
    }
    Ok(properties)
}

/// Returns the properties that are simulated, validated against their [definitions](ConfigDefinition) in `table`. All
/// others are dropped, so that no password ends up in a run's link.
pub(super) fn simulated(call: &Call, properties: &Fields, table: &'static str) -> Result<Fields, JavaException> {
    let mut fields = Fields::default();
    let mut ignored = Vec::new();
    // `USER` tells the simulated client who has logged in. It comes only from the credentials, and cannot be given.
    let user = call.user_in(properties);
    if let Some(user) = user {
        fields.set(USER, &user);
    }
    for (name, value) in properties.iter() {
        match ConfigDefinition::all(table).find(|definition| definition.name == name && name != USER) {
            // The login properties have had their effect through `USER`, so they are not reported as ignored.
            None if user.is_some() && (name.starts_with("sasl.") || name == Setting::SECURITY_PROTOCOL.name) => {}
            Some(definition) => {
                let value = value.unwrap_or_default().trim();
                let mut checked = definition.check(name, value);
                // Kafka reports an unknown partitioner as a missing class.
                if name == Setting::PARTITIONER_CLASS.name && checked.is_err() {
                    let reason = format!("Class {value} could not be found.");
                    checked = Err(ConfigError::invalid_value(name, value, &reason));
                }
                fields.set(
                    name,
                    &checked.map_err(|error| JavaException::config(&error.to_string()))?,
                );
            }
            None => ignored.push(name),
        }
    }
    if !ignored.is_empty() {
        call.note(&format!(
            "These properties have no effect here: {}.",
            ignored.join(", ")
        ));
    }
    Ok(fields)
}

/// Whether a property is `true`.
pub(super) fn is_on(properties: &Fields, name: &str) -> bool {
    properties
        .get(name)
        .is_some_and(|value| value.trim().eq_ignore_ascii_case("true"))
}

/// Logs an error in a Metadata response. `client` is the client's name in the log.
pub(super) fn warn_of_topic(call: &Call, client: &str, topic: &str, error: &str) {
    let id = if client.starts_with("Producer") { 1 } else { 2 };
    let message = format!(
        "[{client}] The metadata response from the cluster reported a recoverable issue with correlation id {id} : \
         {{{topic}={error}}}"
    );
    call.log("WARN", &message, "clients.NetworkClient");
}

/// `TopicAuthorizationException`, as a producer or a consumer throws it.
pub(super) fn not_authorized(topic: &str) -> JavaException {
    JavaException::api(
        "TopicAuthorization",
        &format!("Not authorized to access topics: [{topic}]"),
    )
}

/// Checks that the client may fetch a topic's metadata. If the brokers would auto-create the topic, the client also
/// needs permission to create it.
pub(super) fn authorize_metadata(call: &Call, client: &str, topic: &str) -> Result<(), JavaException> {
    let is_created = call.world().setup().broker.auto_create_topics && call.partitions(topic).is_empty();
    let is_allowed = |api| call.authorize(api, topic).is_ok();
    if is_allowed(AdminApi::DescribeTopics) && (!is_created || is_allowed(AdminApi::CreateTopics)) {
        return Ok(());
    }
    warn_of_topic(call, client, topic, "TOPIC_AUTHORIZATION_FAILED");
    let line = format!("[{client}] Topic authorization failed for topics [{topic}]");
    call.log("ERROR", &line, "clients.Metadata");
    Err(not_authorized(topic))
}

/// Fails as `send()` does for a user without write permission. With `acks=0` there is no error, and the record is lost.
pub(super) fn authorize_send(call: &Call, client: &str, topic: &str, properties: &Fields) -> Result<(), JavaException> {
    if let Some(id) = properties.get(Setting::TRANSACTIONAL_ID)
        && !call.has_permission(AclOperation::Write, ResourceType::TransactionalId, id)
    {
        return Err(JavaException::from_error(ErrorCode::TransactionalIdAuthorizationFailed));
    }
    let may_write = call.has_permission(AclOperation::Write, ResourceType::Topic, topic);
    authorize_metadata(call, client, topic)?;
    if may_write || properties.get(Setting::ACKS) == Some("0") {
        return Ok(());
    }
    // An idempotent producer first needs a producer id, which requires IdempotentWrite on the cluster or Write on any
    // topic. A super user has no list of permissions.
    let gets_producer_id = call.permissions().is_none_or(|user| {
        user.allows_on_cluster(AclOperation::IdempotentWrite)
            || user.allows_on_any(AclOperation::Write, ResourceType::Topic)
    });
    // A transactional producer gets its id through its transactional id, which was checked above.
    if gets_producer_id || !is_idempotent(properties) || properties.get(Setting::TRANSACTIONAL_ID).is_some() {
        return Err(not_authorized(topic));
    }
    // The producer gets no id, so it fails before it tries to write to the topic.
    let thrown = JavaException::from_error(ErrorCode::ClusterAuthorizationFailed);
    let line = format!("[{client}] Aborting producer batches due to fatal error");
    call.log("ERROR", &line, "clients.producer.internals.Sender");
    call.err(&thrown.to_string());
    Err(thrown)
}

pub(super) fn is_idempotent(properties: &Fields) -> bool {
    properties.get(Setting::ENABLE_IDEMPOTENCE) != Some("false")
        && !matches!(properties.get(Setting::ACKS), Some("0" | "1"))
        && properties.number(Setting::RETRIES) != Some(0)
}

/// Requests the metadata of a topic that does not exist, which creates the topic if `auto.create.topics.enable` is set.
pub(super) fn ask_for_topic(call: &mut Call, client: &str, topic: &str) -> Outcome {
    warn_of_topic(call, client, topic, "UNKNOWN_TOPIC_OR_PARTITION");
    if !call.world().setup().broker.auto_create_topics {
        call.note(&format!(
            "There is no topic {topic}, and the brokers create none by themselves."
        ));
    } else if call
        .try_admin(AdminCall::CreateTopic, topic, Fields::default())?
        .is_ok()
    {
        call.note(&format!(
            "There was no topic {topic}. Kafka has created it, because auto.create.topics.enable is true."
        ));
    }
    Ok(())
}

/// Prints `line` to standard error, and exits with status 1.
pub(super) fn fail(call: &Call, line: &str) -> Stop {
    call.err(line);
    Stop::Exit(1)
}
