//! `kcat -L`: prints the cluster's metadata.

use crate::call::Call;
use partitura_engine::base::BrokerId;
use partitura_engine::wire::PartitionState;
use partitura_format::joined;
use serde_json::Value;

const UNKNOWN: &str = "Broker: Unknown topic or partition";
const NO_LEADER: &str = "Broker: Leader not available";

/// Runs `kcat -L`: prints the brokers, and the partitions of `topic` or else of all topics.
pub(super) fn print(call: &Call, topic: Option<&str>, as_json: bool) {
    let topics = topic.map_or_else(|| call.topics(), |topic| vec![topic.to_owned()]);
    if as_json {
        return call.print(&json(call, topic, &topics));
    }
    let id = call.id(call.broker);
    let brokers = call.unfenced();
    let about = topic.unwrap_or("all topics");
    let address = Call::address(call.broker);
    call.out(&format!(
        "Metadata for {about} (from broker {id}: {address}/{id}):\n {} brokers:",
        brokers.len()
    ));
    for broker in &brokers {
        // With KRaft, a broker reports an arbitrary broker as the controller, and that one forwards requests.
        let role = if *broker == call.broker { " (controller)" } else { "" };
        call.out(&format!(
            "  broker {} at {}{role}",
            call.id(*broker),
            Call::address(*broker)
        ));
    }
    if brokers.len() > 1 {
        call.note("(controller) says nothing: with KRaft it is any broker. kafka-metadata-quorum shows the real one.");
    }
    call.out(&format!(" {} topics:", topics.len()));
    for topic in &topics {
        let states = states(call, topic);
        // Only a topic that does not exist has no partitions.
        let error = if states.is_empty() {
            format!(" {UNKNOWN}")
        } else {
            String::new()
        };
        call.out(&format!("  topic \"{topic}\" with {} partitions:{error}", states.len()));
        for (index, state) in states.into_iter().enumerate() {
            let error = state.leader.map_or(format!(", {NO_LEADER}"), |_| String::new());
            let leader = leader(call, state);
            let replicas = call.ids(&state.replicas);
            let isr = call.ids(&state.isr);
            call.out(&format!(
                "    partition {index}, leader {leader}, replicas: {replicas}, isrs: {isr}{error}"
            ));
        }
    }
}

fn states<'c>(call: &'c Call, topic: &str) -> Vec<&'c PartitionState> {
    let partitions = call.partitions(topic);
    partitions
        .iter()
        .filter_map(|partition| Some(call.state(partition)?.1))
        .collect()
}

fn leader(call: &Call, state: &PartitionState) -> i64 {
    state.leader.map_or(-1, |leader| call.id(leader).into())
}

/// Formats the metadata as `kcat -L -J` does. `asked` is the topic on the command line. The broker that answers names
/// itself as the controller, because with KRaft that can be any broker.
fn json(call: &Call, asked: Option<&str>, topics: &[String]) -> String {
    let ids = |brokers: &[BrokerId]| joined(brokers.iter().map(|one| format!(r#"{{"id":{}}}"#, call.id(*one))), ",");
    let error = |is_wrong: bool, text: &str| {
        if is_wrong {
            format!(r#""error":"{text}","#)
        } else {
            String::new()
        }
    };
    let partition = |(index, state): (usize, &PartitionState)| {
        let error = error(state.leader.is_none(), NO_LEADER);
        let leader = leader(call, state);
        let replicas = ids(&state.replicas);
        let isr = ids(&state.isr);
        format!(r#"{{"partition":{index},{error}"leader":{leader},"replicas":[{replicas}],"isrs":[{isr}]}}"#)
    };
    let topic = |name: &String| {
        let partitions = joined(states(call, name).into_iter().enumerate().map(partition), ",");
        let name = Value::from(&**name);
        // Only a topic that does not exist has no partitions.
        let error = error(partitions.is_empty(), UNKNOWN);
        format!(r#"{{"topic":{name},{error}"partitions":[{partitions}]}}"#)
    };
    let broker = |one: BrokerId| format!(r#"{{"id":{},"name":"{}"}}"#, call.id(one), Call::address(one));
    let brokers = joined(call.unfenced().into_iter().map(broker), ",");
    let topics = joined(topics.iter().map(topic), ",");
    let id = call.id(call.broker);
    let address = Call::address(call.broker);
    let asked = Value::from(asked.unwrap_or("*"));
    format!(
        r#"{{"originating_broker":{{"id":{id},"name":"{address}/{id}"}},"query":{{"topic":{asked}}},"controllerid":{id},"brokers":[{brokers}],"topics":[{topics}]}}"#
    )
}
