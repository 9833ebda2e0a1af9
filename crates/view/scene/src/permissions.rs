//! The permissions that the clients of a run need now.

use partitura_engine::base::NodeId;
use partitura_engine::client::consumer::Protocol;
use partitura_engine::sim::World;
use partitura_engine::wire::{Acl, AclOperation, ResourceType};

/// Returns the ACLs that the setup requires, followed by any others that consumers started from the console need.
pub(crate) fn needed(world: &World) -> Vec<Acl> {
    let mut all = world.setup().required_acls();
    for acl in (1..=world.consumer_count() as u8).flat_map(|number| of_consumer(number, world)) {
        if !all.contains(&acl) {
            all.push(acl);
        }
    }
    all
}

/// Returns the ACLs that a consumer needs, excluding those of its application; empty if it is gone or has no user. Any
/// member of a classic group can become its leader, and must then describe the topics of all members.
pub(crate) fn of_consumer(number: u8, world: &World) -> Vec<Acl> {
    let is_alive = |number: u8| world.is_alive(NodeId::Consumer(number));
    if !is_alive(number) {
        return Vec::new();
    }
    let Some(consumer) = world.consumer(number) else {
        return Vec::new();
    };
    let config = consumer.config();
    let Some(login) = &config.login else {
        return Vec::new();
    };

    let allow = |operation, kind, name: &str| Acl::allow(&login.user, operation, kind, name);
    let mut all = Vec::new();
    all.extend(
        config
            .topics
            .iter()
            .map(|name| allow(AclOperation::Read, ResourceType::Topic, name)),
    );
    all.push(allow(AclOperation::Read, ResourceType::Group, &config.group));
    if config.protocol != Protocol::Classic {
        return all;
    }

    let members = world.consumers_of(&config.group);
    for (_, other) in members.filter(|(other, _)| is_alive(*other)) {
        let foreign = other
            .config()
            .topics
            .iter()
            .filter(|name| !config.topics.contains(name));
        all.extend(foreign.map(|name| allow(AclOperation::Describe, ResourceType::Topic, name)));
    }
    all
}
