//! Compose files.

use super::container::Container;
use super::pair::Pair;
use super::placeholder::{interpolate, interpolate_text};
use super::reading::{ConfigFileReader, in_line};
use super::tree::Tree;
use super::{FormatMatch, server};
use crate::cluster::Syntax;
use crate::read::Refusal;

/// The maximum depth of `extends`, because services can extend each other in a cycle.
const MAX_EXTENSIONS: usize = 5;

pub(super) fn read(documents: &[Tree], reading: &mut ConfigFileReader) -> FormatMatch {
    let services = documents.iter().find_map(services)?;
    let mut servers = Vec::new();
    let mut has_redpanda = false;
    let entries = services.entries().filter(|(name, _)| !name.starts_with("x-"));
    let containers: Vec<_> = entries
        .take(2 * server::MAX_NODES as usize)
        .map(|(name, service)| (name, service, container(service, &services, MAX_EXTENSIONS)))
        .collect();
    let has_profiles = |service: &Tree| !service.get("profiles").items().is_empty();
    let starts_kafka = containers
        .iter()
        .any(|(_, service, container)| container.is_kafka() && !has_profiles(service));
    for (name, service, mut container) in containers {
        if has_profiles(service) && starts_kafka {
            reading.remark(match container.is_kafka() {
                true => format!(
                    "The node of Kafka with profiles{} does not start by default, so it was left out.",
                    in_line(service.get("profiles").line)
                ),
                false => "Services with profiles do not start by default, so they were left out.".to_owned(),
            });
            continue;
        }
        if container.image.is_empty() && service.get("build").exists() && container.is_like_wurstmeister() {
            "wurstmeister/kafka".clone_into(&mut container.image);
            reading.remark("A broker is built here and has KAFKA_CREATE_TOPICS. It is taken for Wurstmeister's image.");
        }
        has_redpanda |= container.is_redpanda();
        container.read_topics(reading);
        if container.is_kafka() {
            let mut server = container.server(reading);
            server.set_replicas(&service.at("deploy.replicas").or(service.get("scale")), reading);
            servers.push(server);
        } else {
            container.read_clients(name, reading);
        }
    }
    if servers.is_empty() && has_redpanda {
        return Some(Err(redpanda_refusal()));
    }
    server::declare(servers, reading);
    if !reading.has_content() {
        return Some(Err(Refusal::new(
            "This is a compose file, but no Kafka broker and no setting of a client was found in its services.",
        )));
    }
    Some(Ok("a compose file"))
}

pub(super) fn redpanda_refusal() -> Refusal {
    Refusal::new(
        "This file starts Redpanda. It replicates with Raft and not with Kafka's ISR, so the answers here \
         would be wrong.",
    )
}

/// Finds the services of a compose file. Version 1 of the format, and an excerpt of a file, have them at the top level.
fn services(document: &Tree) -> Option<Tree> {
    let has_any = |service: &Tree, keys: &[&str]| keys.iter().any(|key| service.get(key).exists());
    let services = document.get("services");
    if services
        .entries()
        .any(|(_, service)| has_any(service, &["image", "build", "extends", "environment"]))
    {
        return Some(services);
    }
    let is_service = |service: &Tree| {
        let has_image = !service.get("image").text().is_empty() || service.get("build").exists();
        has_image && has_any(service, &["environment", "ports", "command", "container_name"])
    };
    document
        .entries()
        .any(|(_, service)| is_service(service))
        .then(|| document.clone())
}

fn container(service: &Tree, services: &Tree, extensions_left: usize) -> Container {
    let extends = service.get("extends");
    let base = services.get(extends.get("service").or(extends.clone()).text());
    let mut container = Container {
        syntax: Syntax::Environment,
        ..Container::default()
    };
    if base.exists() && !extends.get("file").exists() && extensions_left > 0 {
        container = self::container(&base, services, extensions_left - 1);
    } else if extends.exists() {
        container.unread.push(("The file of extends", extends.line));
    }
    if service.get("image").exists() {
        container.image = interpolate_text(service.get("image").text());
    }
    let entrypoint = service.get("entrypoint");
    let command = service.get("command");
    if entrypoint.exists() || command.exists() {
        container.command = interpolate_text(&format!("{} {}", entrypoint.joined(" "), command.joined(" ")));
        container.command_line = command.or(entrypoint).line;
    }
    let environment = service.get("environment");
    if !environment.items().is_empty() {
        container.syntax = Syntax::EnvironmentList;
    }
    // A variable without a value comes from the shell.
    let from_shell = |name: &str, line| Pair::new(name, "${}", line);
    let listed = environment.items().iter().map(|item| {
        Pair::from_assignment(item.text(), item.line).unwrap_or_else(|| from_shell(item.text(), item.line))
    });
    let mapped = environment.entries().map(|(name, value)| match value.exists() {
        true => Pair::new(name, value.text(), value.line),
        false => from_shell(name, value.line),
    });
    container
        .variables
        .extend(listed.chain(mapped).map(|pair| interpolate(&pair)));
    if service.get("env_file").exists() {
        container.unread.push(("The env_file", service.get("env_file").line));
    }
    let volumes = service.get("volumes");
    let is_properties = |volume: &&Tree| {
        volume
            .get("target")
            .or((*volume).clone())
            .text()
            .contains("server.properties")
    };
    if let Some(volume) = volumes.items().iter().find(is_properties) {
        container.unread.push(("The mounted server.properties", volume.line));
    }
    container
}
