//! Which quota counts, and who shares it, as recorded with Kafka 4.4.0.

use crate::fixtures::four_keys;
use partitura_engine::base::{NodeId, SECOND, TopicIndex};
use partitura_engine::sim::Command;
use partitura_engine::trace::Fact;
use partitura_harness::act_at;
use serde_json::Value;

/// The action that sets a recorded quota.
fn action(quota: &Value) -> String {
    let part = |kind, field| Some(format!("{kind}/{}", quota[field].as_str()?.replace("<default>", "")));
    let parts = [part("users", "user"), part("clients", "client_id")];
    let resource = Vec::from_iter(parts.into_iter().flatten()).join("/");
    let rates = ["producer_byte_rate", "consumer_byte_rate"].into_iter();
    let rates = rates.filter_map(|name| Some(format!("{name}={}", quota[name].as_u64()?)));
    format!("alter-configs:{resource}:{}", Vec::from_iter(rates).join(","))
}

/// The delay in the answer to each write. Each has a topic and a producer of its own.
fn throttles_ms(quotas: &[Value], writes: &[Value]) -> Vec<u64> {
    let mut settings = "security.protocol=SASL_SSL brokers=1 replication.factor=1 offsets.topic.replication.factor=1 \
        more.topics=t1,t2,t3 partitions=1 producers=1 consumers=0 t0/rate=0 t1/rate=0 t2/rate=0 t3/rate=0"
        .to_owned();
    for (topic, write) in writes.iter().enumerate() {
        let [user, id] = ["user", "client_id"].map(|field| write[field].as_str().unwrap());
        let own = format!("sasl.username={user} client.id={id}");
        settings.extend(own.split(' ').map(|setting| format!(" t{topic}/{setting}")));
    }
    let mut world = four_keys("t0").set(&settings).start();
    for quota in quotas {
        act_at(&mut world, SECOND, &action(quota));
    }
    world.run_until(4 * SECOND);
    for topic in 0..writes.len() {
        let key = None;
        let value = "v".repeat(200_000);
        let partition = None;
        let name = format!("t{topic}");
        let command = Box::new(Command::Send { key, value, partition });
        world.command(&Command::For { name, command });
        world.run_until(world.now() + 50_000);
    }
    let throttle_ms = |topic: usize| {
        assert_eq!(world.on_topic(TopicIndex(topic)).writes().acknowledged, 1);
        let of_producer = world.trace().since(0).find_map(|event| match event.fact {
            Fact::Throttled { client, throttle_ms } if client == NodeId::Producer(topic as u8 + 1) => Some(throttle_ms),
            _ => None,
        });
        of_producer.map_or(0, u64::from)
    };
    (0..writes.len()).map(throttle_ms).collect()
}

#[test]
fn each_write_is_delayed_as_recorded() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("vectors/quotas.json")).unwrap();
    for case in &cases {
        let [quotas, writes] = ["quotas", "writes"].map(|field| case[field].as_array().unwrap());
        for (ours, write) in throttles_ms(quotas, writes).into_iter().zip(writes) {
            // A real request has a few bytes more, and the next real client came a little later.
            let real = write["throttle_ms"].as_u64().unwrap();
            assert!(ours.abs_diff(real) <= real / 100, "{ours} ms for {write} in {case}");
        }
    }
}
