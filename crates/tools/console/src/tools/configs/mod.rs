//! `kafka-configs` (`ConfigCommand`).

mod alter;
mod describe;
mod listeners;
mod quotas;
mod values;

pub(super) use alter::{check_together, check_topic_config, note_if_not_simulated};
pub(super) use values::topic_configs;

use super::Tool;
use crate::call::Call;
use crate::hash_order::first_duplicate;
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::wire::{ConfigDefinition, check_topic_name, escape_entity_name};
use partitura_format::joined;
use tiny_sort::stable::sort_by_key;

/// Returns the names of all group configs if `of_group` is set, and otherwise those of all topic configs.
pub(crate) fn config_names(of_group: bool) -> impl Iterator<Item = &'static str> {
    let definitions: Vec<ConfigDefinition> = if of_group {
        ConfigDefinition::of_groups().collect()
    } else {
        ConfigDefinition::of_topics().collect()
    };
    definitions.into_iter().map(|definition| definition.name)
}

pub(super) static TOOL: Tool = Tool {
    name: "kafka-configs",
    about: "shows and changes configs, quotas and the passwords of users",
    options: "A password: --alter --user alice --add-config 'SCRAM-SHA-256=[password=secret]'
--describe  prints the configs that were set
--all  with --describe: also the defaults
--alter  changes configs
--add-config NAME=VALUE,NAME=[A,B]  the configs to set
--add-config-file FILE  the same from a file
--delete-config NAME,NAME  the configs that return to their default
--entity-type topics|brokers|groups|clients|users|ips  whose configs
--entity-name NAME  which one of them
--entity-default  the default for all of them
--topic NAME  short for --entity-type topics --entity-name NAME
--broker ID  the same for a broker
--broker-defaults  the same for all brokers
--group NAME  the same for a group
--client ID  the same for the quotas of a client
--client-defaults  the same for those of all clients
--user NAME  the same for the quotas and the password of a user
--user-defaults  the same for the quotas of each user
--ip ADDRESS
--ip-defaults
--broker-logger ID
--client-metrics NAME
--bootstrap-controller HOST:PORT",
    syntax: None,
    report_option_error: |call, thrown| terse(call, &thrown.message),
    report: |call, thrown| {
        if thrown.class != JavaException::illegal("").class && !thrown.class.starts_with("joptsimple") {
            call.err(&format!(
                "Error while executing config command with args '{}'",
                call.words[1..].join(" ")
            ));
            call.err(&thrown.trace());
        } else {
            call.err(&thrown.message);
        }
        1
    },
    run,
};

const TYPES: &str = "broker-loggers, topics, clients, users, brokers, ips, client-metrics, groups";

/// A config entity: its type, and its name if one was given. The default entity has an empty name.
#[derive(Debug, Clone)]
struct Entity {
    kind: String,
    name: Option<String>,
}

impl Entity {
    /// The entity type in the singular, such as `topic`.
    fn singular(&self) -> &str {
        self.kind.strip_suffix('s').unwrap_or(&self.kind)
    }

    fn has_quotas(&self) -> bool {
        matches!(&*self.kind, "clients" | "users" | "ips")
    }
}

/// Returns the resource path of the entities in the cluster metadata, such as `users/alice/clients/shop`.
fn resource(entities: &[Entity]) -> String {
    let part = |entity: &Entity| {
        format!(
            "{}/{}",
            entity.kind,
            escape_entity_name(entity.name.as_deref().unwrap_or_default())
        )
    };
    joined(entities.iter().map(part), "/")
}

fn terse(call: &Call, line: &str) -> Stop {
    call.err(line);
    Stop::Exit(1)
}

fn illegal<T>(message: &str) -> Outcome<T> {
    Err(JavaException::illegal(message).into())
}

fn run(call: &mut Call) -> Outcome {
    let action = call.options.action("alter describe", "--describe, --alter")?;
    call.options.forbid("describe", "add-config delete-config")?;
    let entities = entities(call, action)?;
    if action == "alter" {
        return alter::alter(call, &entities);
    }
    call.connect()?;
    describe::describe(call, &entities)
}

/// Parses and validates the entity options (`ConfigCommandOptions.checkArgs`). In the result, a user comes before a
/// client.
fn entities(call: &Call, action: &str) -> Outcome<Vec<Entity>> {
    // An entity is given as `--entity-type topics --entity-name orders`, or by a shorthand such as `--topic orders`.
    let mut kinds = Vec::new();
    let mut names = Vec::new();
    let mut shorthands = Vec::new();
    for (option, value) in &call.options.0 {
        // An option without a value, such as `--entity-default` or `--user-defaults`, gives the empty name. That stands
        // for the default entity.
        let name = Some(value.clone().unwrap_or_default());
        match option.trim_end_matches("-defaults") {
            "entity-type" => kinds.extend(name),
            "entity-name" | "entity-default" => names.push(name),
            "client-metrics" => shorthands.push(Entity {
                kind: "client-metrics".to_owned(),
                name,
            }),
            kind @ ("topic" | "broker" | "broker-logger" | "group" | "client" | "user" | "ip") => {
                shorthands.push(Entity {
                    kind: format!("{kind}s"),
                    name,
                });
            }
            _ => {}
        }
    }

    let all_kinds: Vec<&String> = kinds
        .iter()
        .chain(shorthands.iter().map(|entity| &entity.kind))
        .collect();
    if let Some(kind) = first_duplicate(&all_kinds) {
        return illegal(&format!("Duplicate entity type(s) specified: {kind}"));
    }
    if let Some(kind) = kinds.iter().find(|kind| !TYPES.split(", ").any(|known| known == *kind)) {
        return illegal(&format!(
            "Invalid entity type {kind}, the entity type must be one of {TYPES} with a --bootstrap-server or \
             --bootstrap-controller argument"
        ));
    }
    if !shorthands.is_empty() && kinds.len() + names.len() > 0 {
        return illegal("--entity-{type,name,default} should not be used in conjunction with specific entity flags");
    }

    // The nth name belongs to the nth `--entity-type`, which may also have none.
    names.resize(kinds.len(), None);
    let mut entities: Vec<Entity> = kinds
        .into_iter()
        .zip(names)
        .map(|(kind, name)| Entity { kind, name })
        .chain(shorthands)
        .collect();
    // `false` sorts first, so a user moves to the front.
    sort_by_key(&mut entities, |entity| entity.kind != "users");
    match &entities[..] {
        [] => return illegal("At least one entity type must be specified"),
        [_] => {}
        [user, client] if user.kind == "users" && client.kind == "clients" => {}
        _ => return illegal("Only 'users' and 'clients' entity types may be specified together"),
    }
    if call.options.among("bootstrap-server bootstrap-controller").is_empty() {
        return illegal("Either --bootstrap-server or --bootstrap-controller must be specified.");
    }

    // Validate the name. `Some("")` is the default entity, and `None` means that no name was given.
    let Entity { kind, name } = &entities[0];
    match name.as_deref() {
        Some(id) if kind.starts_with("broker") && !id.is_empty() && id.parse::<i32>().is_err() => illegal(&format!(
            "The entity name for {kind} must be a valid integer broker id, but it is: {id}"
        )),
        Some("") if !entities[0].has_quotas() && kind != "brokers" => illegal(&format!(
            "--entity-default must not be specified with --{action} of {kind}"
        )),
        Some(topic)
            if kind == "topics"
                && let Err(why) = check_topic_name(topic) =>
        {
            illegal(&format!("Topic name is invalid: {why}"))
        }
        Some(ip) if kind == "ips" && !matches!(ip, "" | "localhost") && ip.parse::<std::net::IpAddr>().is_err() => {
            illegal(&format!(
                "The entity name for ips must be a valid IP or resolvable host, but it is: {ip}"
            ))
        }
        None if kind == "broker-loggers" => {
            illegal(&format!("An entity name must be specified with --{action} of {kind}"))
        }
        None if action == "alter" && (entities[0].has_quotas() || kind == "brokers") => {
            illegal("An entity-name or default entity must be specified with --alter of users, clients, brokers or ips")
        }
        None if action == "alter" => illegal(&format!("An entity name must be specified with --alter of {kind}")),
        _ => Ok(entities),
    }
}
