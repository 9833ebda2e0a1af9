//! The plan of a reassignment: read from a file, proposed, and written as JSON.

use crate::call::Call;
use crate::hash_order::{TopicPartition, first_duplicate, sorted};
use crate::options::not_a_number;
use crate::thrown::{JavaException, Outcome};
use crate::tools::json;
use partitura_engine::server::broker::log_dir;
use partitura_engine::server::controller::java_random::JavaRandom;
use partitura_engine::server::controller::striped_replica_placer::{UsableBroker, place};
use partitura_engine::wire::{AdminApi, too_few_brokers};
use partitura_format::joined;
use tiny_sort::stable::sort_by;

/// A replica assignment: the sorted partitions, each with the broker ids of its replicas.
pub(super) struct ReassignmentPlan(pub(super) Vec<(TopicPartition, Vec<i64>)>);

impl ReassignmentPlan {
    /// Reads the plan from `--reassignment-json-file`, sorted by partition. Of `log_dirs`, only the length is checked,
    /// because a simulated broker has one log directory.
    pub(super) fn read(call: &Call) -> Outcome<Self> {
        let file = json::parse(&call.read_text(&call.options.text("reassignment-json-file")?)?)?;
        let mut moves = Vec::new();
        for item in json::items(&file, "partitions") {
            let replicas = item["replicas"]
                .as_array()
                .and_then(|ids| ids.iter().map(serde_json::Value::as_i64).collect());
            let partition = json::partition(item)?;
            let replicas: Vec<i64> = replicas.ok_or_else(|| json::missing("replicas"))?;
            if let Some(folders) = item["log_dirs"]
                .as_array()
                .filter(|folders| folders.len() != replicas.len())
            {
                let folders = joined(folders.iter().filter_map(serde_json::Value::as_str), ", ");
                let replicas = joined(replicas, ", ");
                return Err(JavaException::failed(&format!(
                    "Size of replicas list [{replicas}] is different from size of log dirs list [{folders}] for partition {partition}"
                )).into());
            }
            moves.push((partition, replicas));
        }
        sort_by(&mut moves, |(a, _), (b, _)| a.cmp(b));
        Ok(Self(moves))
    }

    /// Rejects an empty plan, empty replica lists and duplicates (`parseExecuteAssignmentArgs`).
    pub(super) fn check(&self) -> Result<(), JavaException> {
        if self.0.is_empty() {
            return Err(JavaException::failed("Partition reassignment list cannot be empty"));
        }
        if self.0.iter().any(|(_, replicas)| replicas.is_empty()) {
            return Err(JavaException::failed("Partition replica list cannot be empty"));
        }
        if let Some(partition) = first_duplicate(&self.partitions()) {
            return Err(JavaException::failed(&format!(
                "Partition reassignment contains duplicate topic partitions: {partition}"
            )));
        }
        match self
            .0
            .iter()
            .find_map(|(partition, replicas)| Some((partition, first_duplicate(replicas)?)))
        {
            Some((partition, id)) => Err(JavaException::failed(&format!(
                "Partition replica lists may not contain duplicate entries: {partition} contains multiple entries for {id}"
            ))),
            None => Ok(()),
        }
    }

    pub(super) fn partitions(&self) -> Vec<TopicPartition> {
        self.0.iter().map(|(partition, _)| partition.clone()).collect()
    }

    /// Returns the current replica assignment of `partitions`. Fails if one does not exist or the user may not describe
    /// it.
    pub(super) fn current(call: &Call, partitions: Vec<TopicPartition>) -> Outcome<Self> {
        let mut plan = Vec::new();
        for partition in partitions {
            call.need_permission(AdminApi::DescribeTopics, &partition.topic)?;
            let (_, state) = call
                .state(&partition)
                .ok_or_else(|| match call.partitions(&partition.topic).len() {
                    0 => not_found(&partition.topic),
                    _ => JavaException::api(
                        "UnknownTopicOrPartition",
                        &format!("Unable to find partition: {partition}"),
                    )
                    .in_future(),
                })?;
            plan.push((
                partition,
                state.replicas.iter().map(|broker| call.id(*broker).into()).collect(),
            ));
        }
        Ok(Self(plan))
    }

    /// Formats the plan as reassignment JSON. With `call`, replicas on running brokers get their log directory instead
    /// of `any`.
    pub(super) fn json(&self, call: Option<&Call>) -> String {
        let item = |(partition, replicas): &(TopicPartition, Vec<i64>)| {
            let replica = |id: i64| {
                let call = call?;
                let (partition_id, _) = call.state(partition)?;
                call.world().running_broker(call.registered(id)?)?.replica(partition_id)
            };
            let folder = |id: &i64| replica(*id).map_or("\"any\"".to_owned(), |_| format!("\"{}\"", log_dir(id)));
            let TopicPartition { topic, index } = partition;
            let folders = joined(replicas.iter().map(folder), ",");
            let replicas = joined(replicas, ",");
            format!(r#"{{"topic":"{topic}","partition":{index},"replicas":[{replicas}],"log_dirs":[{folders}]}}"#)
        };
        format!(
            r#"{{"version":1,"partitions":[{}]}}"#,
            joined(self.0.iter().map(item), ",")
        )
    }
}

fn not_found(topic: &str) -> JavaException {
    JavaException::api("UnknownTopicOrPartition", &format!("Topic {topic} not found.")).in_future()
}

/// Runs `--generate`: proposes an assignment as if the topics were new. So most replicas move, even if few would have
/// to.
pub(super) fn generate(call: &Call) -> Outcome {
    let file = json::parse(&call.read_text(&call.options.text("topics-to-move-json-file")?)?)?;
    let listed = call.options.text("broker-list")?;
    let ids = listed
        .split(',')
        .map(|id| id.parse().map_err(|_| not_a_number(id)))
        .collect::<Result<Vec<i64>, _>>()?;
    if let Some(id) = first_duplicate(&ids) {
        return Err(JavaException::failed(&format!("Broker list contains duplicate entries: [{id}]")).into());
    }

    let usable = |broker| UsableBroker {
        id: call.id(broker),
        rack: if call.options.has("disable-rack-aware") {
            None
        } else {
            call.image().brokers.get(&broker).and_then(|state| state.rack.clone())
        },
        fenced: false,
    };
    let brokers: Vec<_> = call
        .unfenced()
        .into_iter()
        .map(usable)
        .filter(|broker| ids.contains(&broker.id.into()))
        .collect();

    let topics = json::items(&file, "topics")
        .iter()
        .map(json::topic)
        .collect::<Result<Vec<&str>, _>>()?;
    if let Some(topic) = first_duplicate(&topics) {
        return Err(JavaException::failed(&format!(
            "List of topics to reassign contains duplicate entries: [{topic}]"
        ))
        .into());
    }

    let mut current = ReassignmentPlan(Vec::new());
    let mut proposed = ReassignmentPlan(Vec::new());
    // The placement is random, as in Kafka. The simulated time is the seed, so a run always gets the same proposal.
    let mut random = JavaRandom::new(call.world().now().cast_signed());
    for topic in sorted(topics) {
        let ReassignmentPlan(before) = ReassignmentPlan::current(call, call.partitions(topic))?;
        let (_, first_replicas) = before.first().ok_or_else(|| not_found(topic))?;
        let replication_factor = first_replicas.len();
        let placed = place(&mut random, before.len() as u32, replication_factor as u32, &brokers);
        let placed = placed.map_err(|_| {
            JavaException::api(
                "InvalidReplicationFactor",
                &too_few_brokers(replication_factor as i64, brokers.len()),
            )
        })?;
        let ids = placed
            .into_iter()
            .map(|replicas| replicas.into_iter().map(i64::from).collect());
        proposed.0.extend(call.partitions(topic).into_iter().zip(ids));
        current.0.extend(before);
    }
    // Only the current assignment names the log directories. The proposal has `any`.
    let current = current.json(Some(call));
    let proposed = proposed.json(None);
    call.out(&format!(
        "Current partition replica assignment\n{current}\n\nProposed partition reassignment configuration\n{proposed}"
    ));
    Ok(())
}
