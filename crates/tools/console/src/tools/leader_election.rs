//! `kafka-leader-election` (`LeaderElectionCommand`).

use super::{Tool, json, message_and_trace, option_error_with_trace};
use crate::call::Call;
use crate::hash_order::{TopicPartition, first_duplicate, partitions_by_hash, sorted};
use crate::options::conversion_error;
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::ErrorCode;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::wire::{AdminApi, PartitionState};
use partitura_format::joined;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-leader-election",
    about: "asks the controller for other leaders",
    options: "--election-type preferred|unclean  the first replica; or any replica of a partition without a leader
--topic NAME  a topic, with --partition
--partition N  one partition of it
--all-topic-partitions  all partitions of the cluster
--path-to-json-file FILE  {\"partitions\": [{\"topic\": \"orders\", \"partition\": 0}]}
--admin.config FILE",
    syntax: None,
    report_option_error: option_error_with_trace,
    report: message_and_trace,
    run,
};

/// Elects leaders for the partitions that need it, and prints each outcome in the order of the real tool, which keeps
/// them in hash maps.
fn run(call: &mut Call) -> Outcome {
    // `listed` is `None` with `--all-topic-partitions`.
    let (kind, listed) = check(call)?;
    call.connect()?;
    call.need_controller("electLeaders")?;
    if call.authorize(AdminApi::ElectLeaders, "").is_err() {
        let message = "Not authorized to perform leader election";
        call.out(message);
        return Err(JavaException::failed(message).into());
    }

    // No election is needed if the partition has any leader (unclean), or if its first replica leads (preferred).
    let has_wanted_leader = |state: &PartitionState| match kind {
        "UNCLEAN" => state.leader.is_some(),
        _ => state.leader.as_ref() == state.replicas.first(),
    };
    let all_partitions = || call.topics().iter().flat_map(|topic| call.partitions(topic)).collect();
    let (mut already_elected, mut to_elect): (Vec<_>, Vec<_>) =
        (listed.clone().unwrap_or_else(all_partitions).into_iter())
            .partition(|partition| call.state(partition).is_some_and(|(_, state)| has_wanted_leader(state)));
    let mut fields = Fields::default();
    to_elect
        .iter()
        .filter(|one| call.state(one).is_some())
        .for_each(|one| fields.add(&one.to_string()));
    // Skip the call if no existing partition needs an election.
    if !fields.0.is_empty() {
        // An empty list asks the controller for all partitions.
        let fields = if listed.is_some() { fields } else { Fields::default() };
        call.admin(AdminCall::ElectLeaders, &kind.to_ascii_lowercase(), fields)?;
    }

    partitions_by_hash(&mut to_elect);
    // Read the result from the controller's metadata, because the broker's image lags behind.
    let state_after = |partition: &TopicPartition| {
        let (id, _) = call.state(partition)?;
        call.world().metadata().partitions.get(&id)
    };
    let (mut elected, mut failed): (Vec<_>, Vec<_>) = to_elect
        .into_iter()
        .partition(|one| state_after(one).is_some_and(has_wanted_leader));
    [&mut elected, &mut already_elected, &mut failed]
        .into_iter()
        .for_each(|list| partitions_by_hash(list));

    if !elected.is_empty() {
        call.out(&format!(
            "Successfully completed leader election ({kind}) for partitions {}",
            joined(elected, ", ")
        ));
    }
    // In an election for all partitions, the controller does not report those that needed none.
    if listed.is_some() && !already_elected.is_empty() {
        call.out(&format!(
            "Valid replica already elected for partitions {}",
            joined(already_elected, ", ")
        ));
    }

    // Each failure is printed, and is then repeated as a suppressed exception of the final one.
    let mut suppressed = String::new();
    for partition in &failed {
        let unknown = |what: &str| JavaException::api("UnknownTopicOrPartition", what);
        let why = match call.state(partition) {
            Some(_) if kind == "UNCLEAN" => JavaException::from_error(ErrorCode::EligibleLeadersNotAvailable),
            Some(_) => JavaException::from_error(ErrorCode::PreferredLeaderNotAvailable),
            None if call.partitions(&partition.topic).is_empty() => {
                unknown(&format!("No such topic as {}", partition.topic))
            }
            None => unknown(&format!("No such partition as {partition}")),
        };
        call.out(&format!(
            "Error completing leader election ({kind}) for partition: {partition}: {why}"
        ));
        suppressed += &format!("\n\tSuppressed: {why}");
    }
    if failed.is_empty() {
        return Ok(());
    }
    let thrown = JavaException::failed(&format!("{} replica(s) could not be elected", failed.len()));
    call.err(&format!("{}\n{thrown}{suppressed}\n", thrown.message));
    Err(Stop::Exit(1))
}

/// Validates the options. Returns the election type and the partitions, where `None` means all partitions.
fn check(call: &Call) -> Outcome<(&'static str, Option<Vec<TopicPartition>>)> {
    let options = &call.options;
    let fail = |message: &str| Err(JavaException::failed(message).into());
    let missing: Vec<&str> = ["bootstrap-server", "election-type"]
        .into_iter()
        .filter(|name| !options.has(name))
        .collect();
    if !missing.is_empty() {
        return fail(&format!("Missing required option(s): {}", missing.join(", ")));
    }
    if options.among("topic all-topic-partitions path-to-json-file").len() != 1 {
        return fail(
            "One and only one of the following options is required: topic, all-topic-partitions, path-to-json-file",
        );
    }
    match (options.has("topic"), options.has("partition")) {
        (true, false) => return fail("Missing required option(s): partition"),
        (false, true) => return fail("Option partition is only allowed if topic is used"),
        _ => {}
    }

    let given = options.text("election-type")?;
    let kind = ["PREFERRED", "UNCLEAN"]
        .into_iter()
        .find(|kind| kind.eq_ignore_ascii_case(&given))
        .ok_or_else(|| {
            let message = format!("Value [{given}] is not one of [[PREFERRED,UNCLEAN]]");
            conversion_error(
                JavaException::new("joptsimple.ValueConversionException", &message),
                "election-type",
                &given,
            )
        })?;
    if options.has("admin.config") {
        call.out("Option --admin.config has been deprecated and will be removed in a future version. Use --command-config instead.");
    }

    if let Some(file) = options.value("path-to-json-file")? {
        let text = call.read_text(&file).map_err(JavaException::in_runtime)?;
        let file = json::parse(&text).map_err(|_| json::operation("Replica election data is empty"))?;
        if !file["partitions"].is_array() {
            return Err(json::operation("Replica election data is missing \"partitions\" field").into());
        }
        let partitions = json::items(&file, "partitions")
            .iter()
            .map(json::partition)
            .collect::<Result<Vec<_>, _>>()?;
        if let Some(partition) = first_duplicate(&partitions) {
            let message = format!("Replica election data contains duplicate partitions: [{partition}]");
            return Err(json::operation(&message).into());
        }
        return Ok((kind, Some(sorted(partitions))));
    }
    let topic = options.text("topic")?;
    Ok((
        kind,
        options
            .number("partition")?
            .map(|index| vec![TopicPartition::new(&topic, index)]),
    ))
}
