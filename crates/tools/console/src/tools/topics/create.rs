//! `kafka-topics --create` and `--alter`, with the messages of the controller (`ReplicationControlManager`).

use crate::call::Call;
use crate::hash_order::first_duplicate;
use crate::options::not_a_number;
use crate::thrown::{JavaException, Outcome};
use crate::tools::configs::{check_together, check_topic_config, note_if_not_simulated};
use crate::tools::json::operation;
use partitura_engine::base::ErrorCode;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::setup::Setting;
use partitura_engine::wire::{AdminApi, AdminRefusal, check_new_partitions, check_new_topic};
use partitura_format::joined;

/// Runs `--create`: makes the checks of the tool and then those of the controller, and creates the topic.
pub(super) fn create(call: &mut Call) -> Outcome {
    let name = call.options.text("topic")?;
    let partitions = call.options.number("partitions")?;
    let replication_factor = call.options.number("replication-factor")?;
    let replicas = assignment(call)?;
    let configs = configs(call)?;
    if name.contains(['.', '_']) {
        call.out(
            "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could \
             collide. To avoid issues it is best to use either, but not both.",
        );
    }
    if replication_factor.is_some_and(|replication_factor| !(1..=32_767).contains(&replication_factor)) {
        return Err(JavaException::illegal("The replication factor must be between 1 and 32767 inclusive").into());
    }
    if partitions.is_some_and(|partitions| partitions < 1) {
        return Err(JavaException::illegal("The partitions must be greater than 0").into());
    }

    call.need_controller("createTopics")?;
    if name.is_empty() {
        return Err(JavaException::api(
            "InvalidTopic",
            "The given topic name '' cannot be represented in a request.",
        )
        .into());
    }
    call.authorize(AdminApi::CreateTopics, &name)?;
    // The controller's limit for one request.
    if partitions.is_some_and(|partitions| partitions > 10_000) {
        return Err(
            JavaException::api("PolicyViolation", "Excessively large number of partitions per request.").into(),
        );
    }
    // The empty name matches no topic, so the configs are checked against the defaults.
    check_together(call, "", &configs)?;
    if let Err(refusal) = check_new_topic(&name, call.image()) {
        let exception = match refusal.error {
            ErrorCode::TopicAlreadyExists if call.options.has("if-not-exists") => return Ok(()),
            ErrorCode::TopicAlreadyExists => "TopicExists",
            ErrorCode::InvalidRequest => "InvalidRequest",
            _ => "InvalidTopic",
        };
        return Err(JavaException::api(exception, &refusal.message.unwrap_or_default()).into());
    }

    let mut fields = assignment_fields(call, &replicas)?;
    for (field, number) in [
        (Setting::PARTITIONS, partitions),
        (Setting::REPLICATION_FACTOR, replication_factor),
    ] {
        if let Some(number) = number {
            fields.set(field, &number);
        }
    }
    fields.0.extend(configs.0.clone());
    // The error message names the replication factor, which is the broker's default unless it was given.
    let replication_factor =
        replication_factor.unwrap_or(call.world().setup().broker.default_replication_factor.into());
    call.try_admin(AdminCall::CreateTopic, &name, fields)?
        .map_err(|error| refusal(call, error, replication_factor))?;

    call.out(&format!("Created topic {name}."));
    note_if_not_simulated(call, &format!("topics/{name}"), &configs);
    // With `--replica-assignment`, the length of its lists is the replication factor.
    let replication_factor = replicas.first().map_or(replication_factor, |first| first.len() as i64);
    if configs
        .number(Setting::MIN_INSYNC_REPLICAS)
        .is_some_and(|minimum| minimum as i64 > replication_factor)
    {
        call.note(&format!(
            "min.insync.replicas is above the number of replicas. Kafka then waits for all {replication_factor}."
        ));
    }
    // The UI can draw only the topics of the run's setup. The cluster can have more.
    match call.world().setup().find_topic(&name) {
        Some(_) => call.run.show(&name, None),
        None => call.note("The picture has no room for this topic. The tools can use it."),
    }
    Ok(())
}

/// Runs `--alter`: grows `topic` to the number of `--partitions`.
pub(super) fn add_partitions(call: &mut Call, topic: &str) -> Outcome {
    let count_before = call.partitions(topic).len() as i64;
    let count = call.options.number("partitions")?.unwrap_or(0);
    let full_assignment = assignment(call)?;
    call.authorize(AdminApi::CreatePartitions, topic)?;
    // `--replica-assignment` also lists the partitions that exist.
    let new_assignment = full_assignment.get(count_before as usize..).unwrap_or_default();
    let replica_counts: Vec<usize> = new_assignment.iter().map(Vec::len).collect();
    let is_manual = !full_assignment.is_empty();
    check_new_partitions(topic, count, is_manual.then_some(&replica_counts), call.image())
        .map_err(JavaException::from_refusal)?;
    // New partitions get as many replicas as the first one. The number is only needed for the error message.
    let replication_factor = call
        .state(&call.partitions(topic)[0])
        .map_or(0, |(_, state)| state.replicas.len());
    let mut fields = assignment_fields(call, new_assignment)?;
    fields.set("partitions", &count);
    let added = call.try_admin(AdminCall::CreatePartitions, topic, fields)?;
    Ok(added.map_err(|error| refusal(call, error, replication_factor as i64))?)
}

fn refusal(call: &Call, error: ErrorCode, replication_factor: i64) -> JavaException {
    JavaException::from_refusal(match error {
        // The other causes of this error were checked earlier.
        ErrorCode::InvalidReplicaAssignment => AdminRefusal::new(
            error,
            "All brokers specified in the manual partition assignment for partition 0 are fenced or in controlled \
             shutdown.",
        ),
        _ => AdminRefusal::of_placement(error, replication_factor, call.image()),
    })
}

/// Parses `--replica-assignment` into the broker ids of each partition. Commas separate the partitions, and colons
/// their replicas: `1:2,2:3`.
fn assignment(call: &Call) -> Outcome<Vec<Vec<i64>>> {
    let mut lists: Vec<Vec<i64>> = Vec::new();
    for list in call.options.text("replica-assignment")?.split_terminator(',') {
        let ids = list
            .split(':')
            .map(|id| id.trim().parse().map_err(|_| not_a_number(id.trim())));
        let ids = ids.collect::<Result<Vec<i64>, _>>()?;
        if let Some(duplicate) = first_duplicate(&ids) {
            return Err(JavaException::failed(&format!(
                "Partition replica lists may not contain duplicate entries: {duplicate}"
            ))
            .into());
        }
        if lists.first().is_some_and(|first| first.len() != ids.len()) {
            let partition = lists.len();
            let ids = joined(ids, ", ");
            return Err(operation(&format!(
                "Partition {partition} has different replication factor: [{ids}]"
            ))
            .into());
        }
        lists.push(ids);
    }
    Ok(lists)
}

/// Returns the `replicas` field of an admin call for a manual assignment. Fails if a broker is not registered.
fn assignment_fields(call: &Call, lists: &[Vec<i64>]) -> Outcome<Fields> {
    if let Some(id) = lists.iter().flatten().find(|id| call.registered(**id).is_none()) {
        return Err(JavaException::from_refusal(AdminRefusal::of_unknown_broker(&format!("broker {id}"))).into());
    }
    let mut fields = Fields::default();
    if !lists.is_empty() {
        fields.set("replicas", &joined(lists.iter().map(|ids| joined(ids, ".")), "/"));
    }
    Ok(fields)
}

fn configs(call: &Call) -> Outcome<Fields> {
    let mut configs = Fields::default();
    for config in call.options.values("config") {
        let form =
            "requirement failed: Invalid topic config: all configs to be added must be in the format \"key=val\".";
        let pair = config
            .split_once('=')
            .filter(|(_, value)| !value.is_empty() && !value.contains('='));
        let (name, value) = pair.ok_or_else(|| JavaException::illegal(form))?;
        configs.set(name.trim(), &check_topic_config(name.trim(), value.trim())?);
    }
    Ok(configs)
}
