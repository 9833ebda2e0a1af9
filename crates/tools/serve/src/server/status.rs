//! The brokers and topics at this moment, for `GET /api/status`.

use super::ports::Ports;
use crate::Gateway;
use partitura_engine::base::BrokerId;
use partitura_engine::sim::ProcessState;
use serde_json::{Value, json};

/// Returns the body of `GET /api/status`: the brokers, the topics, and the resource limit that was reached, if any.
pub(super) fn status(gateway: &Gateway, ports: &Ports) -> Value {
    let world = gateway.world();
    let image = world.metadata();
    let id = |broker: &BrokerId| world.setup().broker_ids.of(*broker);
    let brokers = world.brokers().map(|broker| {
        let state = match world.process_state(broker.id().into()) {
            ProcessState::Running => "running",
            ProcessState::ShuttingDown => "stopping",
            ProcessState::Stopped => "stopped",
            ProcessState::Crashed => "crashed",
            ProcessState::DiskLost => "disk lost",
            ProcessState::Paused => "paused",
            ProcessState::PoweredOff => "no power",
            ProcessState::Removed => "removed",
        };
        json!({ "id": id(&broker.id()), "port": ports.port(broker.id()), "state": state })
    });
    let topics = image.topics.iter().map(|(topic, state)| {
        let partitions = image.partitions_of(*topic).map(|(partition, state)| {
            let replicas = Vec::from_iter(state.replicas.iter().map(id));
            let isr = Vec::from_iter(state.isr.iter().map(id));
            json!({ "partition": partition.index, "leader": state.leader.as_ref().map(id), "replicas": replicas, "isr": isr })
        });
        json!({ "name": &*state.name, "partitions": Vec::from_iter(partitions) })
    });
    json!({
        "bootstrap": ports.bootstrap(world.brokers().count() as u8),
        "now_ms": world.now() / 1_000,
        "limit": gateway.storage.reached_limit(),
        "brokers": Vec::from_iter(brokers),
        "topics": Vec::from_iter(topics),
    })
}
