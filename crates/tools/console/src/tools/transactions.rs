//! `kafka-transactions` (`TransactionsCommand`, KIP-664).

use super::{Tool, option_error_with_trace, whole_match};
use crate::call::Call;
use crate::clock::millis;
use crate::hash_order::{TopicPartition, names_by_hash, partitions_by_hash};
use crate::job::Job;
use crate::subcommands::Syntax;
use crate::table::{row, tabbed};
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::{Offset, ProducerId};
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::log::{ProducerState, TransactionMetadata, TransactionState};
use partitura_engine::wire::AdminApi;
use partitura_format::joined;
use tiny_sort::stable::sort_by_key;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-transactions",
    about: "describes transactions, and ends those that hang",
    options: "list                                 all transactional ids, with their state
describe --transactional-id ID       one of them, with its partitions
describe-producers --topic NAME --partition N
find-hanging --topic NAME            open transactions that no coordinator knows; also with --broker-id N
abort --topic NAME --partition N --start-offset N
forceTerminateTransaction --transactionalId ID",
    syntax: Some(&SYNTAX),
    report_option_error: option_error_with_trace,
    report: |call, thrown| {
        call.err(&thrown.message);
        1
    },
    run,
};

static SYNTAX: Syntax = Syntax {
    program: "kafka-transactions.sh",
    usage: "[-v]|[--command-config FILE]|--bootstrap-server host:port|COMMAND ...",
    before: "--bootstrap-server host:port",
    commands: &[
        (
            "list",
            "[--duration-filter DURATION_FILTER]|[--transactional-id-pattern TRANSACTIONAL_ID_PATTERN]",
        ),
        ("describe", "--transactional-id TRANSACTIONAL_ID"),
        (
            "describe-producers",
            "[--broker-id BROKER_ID]|--topic TOPIC|--partition PARTITION",
        ),
        (
            "abort",
            "--topic TOPIC|--partition PARTITION|[--start-offset START_OFFSET]|[--producer-id PRODUCER_ID]|[--producer-epoch PRODUCER_EPOCH]|[--coordinator-epoch COORDINATOR_EPOCH]",
        ),
        (
            "find-hanging",
            "[--broker-id BROKER_ID]|[--max-transaction-timeout MAX_TRANSACTION_TIMEOUT]|[--topic TOPIC]|[--partition PARTITION]",
        ),
        ("forceTerminateTransaction", "--transactionalId TRANSACTIONALID"),
    ],
};

fn fail<T>(message: &str) -> Outcome<T> {
    Err(JavaException::failed(message).into())
}

fn fail_to<T>(what: &str, why: &str) -> Outcome<T> {
    fail(&format!(
        "Failed to {what}: {why}. Enable debug logging for additional detail."
    ))
}

/// Runs the subcommand of `kafka-transactions`.
fn run(call: &mut Call) -> Outcome {
    let command = SYNTAX.parse(call)?;
    call.connect()?;
    match command {
        "list" => list(call),
        "describe" => describe(call),
        "describe-producers" => describe_producers(call),
        "abort" => abort(call),
        "find-hanging" => find_hanging(call),
        // The only other subcommand is `forceTerminateTransaction`. It fences the producer, and waits for that as a
        // job.
        _ => {
            let id = call.options.text("transactionalId")?;
            for api in [AdminApi::DescribeTransactions, AdminApi::FenceProducers] {
                let what = format!("force terminate transactionalId `{id}`");
                call.authorize(api, &id).or_else(|why| fail_to(&what, &why.message))?;
            }
            call.admin(AdminCall::FenceProducer, &id, Fields::default())?;
            Err(Stop::Runs(Box::new(Fencing)))
        }
    }
}

struct Fencing;

impl Job for Fencing {
    fn poll(&mut self, call: &mut Call) -> Outcome {
        match call.world().console_producer() {
            Some(producer) if producer.is_busy() => Ok(()),
            _ => Err(Stop::Exit(0)),
        }
    }
}

fn find<'c>(call: &'c Call, id: &str) -> Option<(u32, &'c TransactionMetadata)> {
    let (_, state) = call.world().transactions().find(|(known, _)| ***known == *id)?;
    Some((call.id(call.world().transaction_coordinator(id)?), state))
}

/// Runs `list`: prints the transactional ids that the user may describe, and that pass the filters.
fn list(call: &Call) -> Outcome {
    let pattern = call
        .options
        .value("transactional-id-pattern")?
        .unwrap_or(".*".to_owned());
    let pattern = whole_match(&pattern).or_else(|_| {
        fail(&format!(
            "Transaction ID pattern `{pattern}` is not a valid regular expression"
        ))
    })?;
    let now = millis(call.world().now());
    // Only transactions that began longer ago than this are listed. The default of -1 lets all of them pass.
    let min_age_ms = call.options.number("duration-filter")?.unwrap_or(-1);
    let mut ids: Vec<String> = call.world().transactions().map(|(id, _)| id.to_string()).collect();
    ids.retain(|id| call.may(AdminApi::DescribeTransactions, id));
    // The ids are listed coordinator by coordinator, each in the order of a Java `HashMap`.
    names_by_hash(&mut ids);
    sort_by_key(&mut ids, |id| call.world().transaction_coordinator(id));
    let line = |id: &String| {
        let (coordinator, state) = find(call, id).filter(|(_, state)| now - millis(state.started_us) > min_age_ms)?;
        Some(row(&[id, &coordinator, &state.producer_id, &state.state.name()]))
    };
    let rows: Vec<_> = ids.iter().filter(|id| pattern.is_match(id)).filter_map(line).collect();
    call.print(&tabbed(
        "TransactionalId Coordinator ProducerId TransactionState",
        &rows,
    ));
    Ok(())
}

fn or_none(value: Option<impl ToString>) -> String {
    value.map_or("None".to_owned(), |value| value.to_string())
}

/// Runs `describe`: prints the coordinator's state of one transactional id.
fn describe(call: &Call) -> Outcome {
    let id = call.options.text("transactional-id")?;
    let what = format!("describe transaction state of transactional-id `{id}`");
    let allowed = call.authorize(AdminApi::DescribeTransactions, &id);
    allowed.or_else(|why| fail_to(&what, &why.message))?;
    let Some((coordinator, state)) = find(call, &id) else {
        let why =
            format!("DescribeTransactions request for transactionalId `{id}` failed because the ID could not be found");
        return fail_to(&what, &why);
    };
    // In the state `Empty`, no transaction has begun.
    let started = (state.state != TransactionState::Empty).then(|| millis(state.started_us));
    let start = or_none(started);
    let lasted = or_none(started.map(|at| millis(call.world().now()) - at));
    let mut partitions: Vec<_> = state.partitions.iter().filter_map(|id| call.name_of(*id)).collect();
    partitions_by_hash(&mut partitions);
    let timeout = state.timeout_us / 1_000;
    let partitions = joined(partitions, ",");
    let line = row(&[
        &coordinator,
        &id,
        &state.producer_id,
        &state.epoch,
        &state.state.name(),
        &timeout,
        &start,
        &lasted,
        &partitions,
    ]);
    let columns = "CoordinatorId TransactionalId ProducerId ProducerEpoch TransactionState TransactionTimeoutMs CurrentTransactionStartTimeMs TransactionDurationMs TopicPartitions";
    call.print(&tabbed(columns, &[line]));
    Ok(())
}

fn given_partition(call: &Call) -> Outcome<TopicPartition> {
    Ok(TopicPartition::new(
        &call.options.text("topic")?,
        call.options.number("partition")?.unwrap_or(0),
    ))
}

/// Returns the producer states of a partition, from its leader or from the broker given by `--broker-id`.
fn producers(call: &Call, partition: &TopicPartition) -> Outcome<Vec<(ProducerId, ProducerState)>> {
    let what = format!("describe producers for partition {partition} on leader");
    let topic = &partition.topic;
    call.authorize_lookup(partition)
        .or_else(|why| fail_to(&what, &why.message))?;
    if let Err(thrown) = call.authorize(AdminApi::DescribeProducers, topic) {
        let line = format!("Authorization failed in `DescribeProducers` response for partition {partition}");
        call.log_of_admin(&line, "DescribeProducersHandler");
        call.err(&thrown.to_string());
        let why = format!(
            "Failed to describe active producers for partition {partition} due to authorization failure on topic \
             `{topic}`"
        );
        return fail_to(&what, &why);
    }
    // This is `None` without the option, and `Some(None)` if no such broker is registered.
    let broker = call.options.number("broker-id")?.map(|id| call.registered(id));
    let replica = match (call.state(partition), broker) {
        (Some(_), None) => Some(call.leader(partition)?),
        (Some((id, _)), Some(Some(broker))) => {
            let running = call.world().running_broker(broker);
            running.and_then(|running| running.replica(id))
        }
        (None, _) | (_, Some(None)) => None,
    };
    let missing = || {
        JavaException::failed(&format!(
            "Failed to describe producers for partition {partition}: there is no such replica."
        ))
    };
    Ok(replica
        .ok_or_else(missing)?
        .log()
        .producers()
        .iter()
        .map(|(id, state)| (id, *state))
        .collect())
}

fn coordinator_epoch(state: &ProducerState) -> i64 {
    state.coordinator_epoch.map_or(-1, i64::from)
}

/// Runs `describe-producers`: prints the state that a partition keeps for each producer. The sequence is -1 if it keeps
/// no batch of that producer.
fn describe_producers(call: &Call) -> Outcome {
    let line = |(id, state): &(ProducerId, ProducerState)| {
        let sequence = state.last().map_or(-1, |last| i64::from(last.last_sequence));
        row(&[
            id,
            &state.epoch,
            &coordinator_epoch(state),
            &sequence,
            &millis(state.last_timestamp_us),
            &or_none(state.open_from),
        ])
    };
    let rows: Vec<_> = producers(call, &given_partition(call)?)?.iter().map(line).collect();
    let columns =
        "ProducerId ProducerEpoch LatestCoordinatorEpoch LastSequence LastTimestamp CurrentTransactionStartOffset";
    call.print(&tabbed(columns, &rows));
    Ok(())
}

/// Runs `abort`: writes an abort marker to one partition. The transaction is named by its start offset, or by its
/// producer id and both epochs.
fn abort(call: &mut Call) -> Outcome {
    let partition = given_partition(call)?;
    let start_offset = call.options.number("start-offset")?;
    let producer = call.options.number("producer-id")?;
    if start_offset.or(producer).is_none() {
        return fail(
            "The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)",
        );
    }
    let needed = ["producer-epoch", "coordinator-epoch"];
    if let Some(name) = needed
        .iter()
        .find(|name| start_offset.is_none() && !call.options.has(name))
    {
        return fail(&format!("Missing required argument --{name}"));
    }

    let producers = producers(call, &partition)?;
    let start = match start_offset {
        Some(start) => {
            // `open_from` is the first offset of a producer's open transaction.
            let starts_there = |state: &ProducerState| state.open_from.map(Offset::signed) == Some(start);
            if !producers.iter().any(|(_, state)| starts_there(state)) {
                return fail(&format!(
                    "Could not find any open transactions starting at offset {start} on partition {partition}"
                ));
            }
            start
        }
        None => start_by_producer(call, &producers)?,
    };

    call.authorize(AdminApi::AbortTransaction, "")?;
    let mut fields = Fields::default();
    fields.set("start.offset", &start);
    call.admin(AdminCall::AbortTransaction, &partition.to_string(), fields)?;
    call.note(
        "Only this partition has the marker. If the producer still commits, its other partitions keep their records.",
    );
    Ok(())
}

/// Returns the start offset of the open transaction that `--producer-id` and the two epochs name.
///
/// Kafka's tool sends a marker with these values unchecked (`AbortTransactionCommand`). The leader rejects a lower
/// epoch, and accepts a higher one (`ProducerAppendInfo`). The simulated broker writes only the epochs that it has, so
/// others are refused.
fn start_by_producer(call: &Call, producers: &[(ProducerId, ProducerState)]) -> Outcome<i64> {
    let id = call.options.number("producer-id")?;
    let epoch = call.options.number("producer-epoch")?;
    // `describe-producers` shows -1 before the first marker, and the tool sends 0 for that.
    let coordinator = call.options.number("coordinator-epoch")?.map(|epoch| epoch.max(0));
    let named = producers.iter().find(|(known, _)| Some(known.cast_signed()) == id);
    if let Some((_, state)) = named
        && let Some(start) = state.open_from
        && epoch == Some(state.epoch.into())
        && coordinator == Some(coordinator_epoch(state).max(0))
    {
        return Ok(start.signed());
    }
    Err(Stop::Unsupported(
        "No open transaction here has this producer id and these epochs. Use the values that describe-producers shows."
            .to_owned(),
    ))
}

/// Prints the hanging transactions: those that are open in a partition although their coordinator has no record of
/// that.
fn find_hanging(call: &Call) -> Outcome {
    let topic = call.options.value("topic")?;
    let broker = call.options.number("broker-id")?;
    if topic.is_none() && broker.is_none() {
        return fail(
            "The `find-hanging` command requires either --topic or --broker-id to limit the scope of the search",
        );
    }
    if topic.as_ref().is_some_and(|topic| call.partitions(topic).is_empty()) {
        return fail_to("describe 1 topics", "This server does not host this topic-partition.");
    }

    // The real tool's default is 15 minutes. A transaction whose producer has written since then is not reported.
    let max_timeout_minutes = call.options.number("max-transaction-timeout")?.unwrap_or(15);
    let only_partition = call.options.number("partition")?;
    let mut rows = Vec::new();
    for partition in topic
        .map_or_else(|| call.topics(), |topic| vec![topic])
        .iter()
        .flat_map(|topic| call.partitions(topic))
    {
        if only_partition.is_some_and(|index| index != partition.index) {
            continue;
        }
        let Some((id, state)) = call.state(&partition) else {
            continue;
        };
        // `--broker-id` keeps only the partitions that have a replica on that broker.
        if broker.is_some_and(|broker| {
            call.registered(broker)
                .is_none_or(|broker| !state.replicas.contains(&broker))
        }) {
            continue;
        }
        for (producer, state) in producers(call, &partition)? {
            let last_write_ms = millis(state.last_timestamp_us);
            let mut transactions = call.world().transactions();
            let idle_ms = millis(call.world().now()) - last_write_ms;
            let is_known = transactions
                .any(|(_, transaction)| transaction.producer_id == producer && transaction.partitions.contains(&id));
            let is_overdue = idle_ms > max_timeout_minutes.saturating_mul(60_000);
            if !is_known
                && is_overdue
                && let Some(start) = state.open_from
            {
                let epoch = coordinator_epoch(&state);
                rows.push(row(&[
                    &partition.topic,
                    &partition.index,
                    &producer,
                    &state.epoch,
                    &epoch,
                    &start,
                    &last_write_ms,
                    &(idle_ms / 60_000),
                ]));
            }
        }
    }
    call.print(&tabbed(
        "Topic Partition ProducerId ProducerEpoch CoordinatorEpoch StartOffset LastTimestamp Duration(min)",
        &rows,
    ));
    Ok(())
}
