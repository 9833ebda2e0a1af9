//! What the console producer and the console consumer share: their properties, and topics that do not exist.

use crate::call::Call;
use crate::thrown::{Outcome, Stop, Thrown, usage};
use partitura_engine::trace::{AdminCall, Fields};
use partitura_engine::wire::ConfigDefinition;

/// The properties of the options `NAME` and `OLD`, each `name=value`, after those of a file. `warning` is the tool's
/// start of a line about the old option.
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

/// The properties that are simulated, checked against their [definitions](ConfigDefinition). No other one gets into an
/// action, so a link has no password.
pub(super) fn simulated(call: &Call, properties: &Fields, table: &'static str) -> Result<Fields, Thrown> {
    let (mut fields, mut others) = (Fields::default(), Vec::new());
    for (name, value) in properties.iter() {
        match ConfigDefinition::all(table).find(|definition| definition.name == name) {
            Some(definition) => {
                let checked = definition.check(name, value.unwrap_or_default().trim());
                fields.set(name, &checked.map_err(|message| Thrown::config(&message))?);
            }
            None => others.push(name),
        }
    }
    if !others.is_empty() {
        call.note(&format!("These properties have no effect here: {}.", others.join(", ")));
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

/// Asks for a topic that does not exist. With `auto.create.topics.enable` that creates it.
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

/// Ends a client with a line on standard error.
pub(super) fn fail(call: &Call, line: &str) -> Stop {
    call.err(line);
    Stop::Exit(1)
}
