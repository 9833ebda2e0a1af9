//! `kafka-metadata-quorum` (`MetadataQuorumCommand`). Voters have directory ids if `kraft.version` is at least 1.

use super::{Tool, message_and_trace, option_error_with_trace};
use crate::call::Call;
use crate::clock;
use crate::hosts::CONTROLLER_PORT;
use crate::subcommands::Syntax;
use crate::table::{row, tabbed};
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::observe::QuorumReplica;
use partitura_engine::wire::{AdminApi, Feature};
use partitura_format::joined;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-metadata-quorum",
    about: "describes the controllers",
    options: "describe --status                    the active controller, its epoch and the voters
describe --replication               how far each replica of the metadata log is; also with --human-readable",
    syntax: Some(&SYNTAX),
    report_option_error: option_error_with_trace,
    report: message_and_trace,
    run,
};

static SYNTAX: Syntax = Syntax {
    program: "kafka-metadata-quorum",
    usage: "[--command-config COMMAND_CONFIG]|(--bootstrap-server BOOTSTRAP_SERVER ¦|--bootstrap-controller BOOTSTRAP_CONTROLLER)|{describe,add-controller,remove-controller}|...",
    before: "(--bootstrap-server BOOTSTRAP_SERVER ¦|--bootstrap-controller BOOTSTRAP_CONTROLLER)",
    commands: &[
        ("describe", "[--status]|[--replication]|[--human-readable]"),
        ("add-controller", "[--dry-run]"),
        (
            "remove-controller",
            "--controller-id CONTROLLER_ID|--controller-directory-id CONTROLLER_DIRECTORY_ID|[--dry-run]",
        ),
    ],
};

const CLUSTER_ID: &str = "MkU3OEVBNTcwNTJENDM2Qg";
const NO_DIRECTORY: &str = "AAAAAAAAAAAAAAAAAAAAAA";

/// Runs `kafka-metadata-quorum`. Only `describe` works, because the simulated voters are fixed. The other subcommands
/// fail with an error of the real tool, except for a dry run.
fn run(call: &mut Call) -> Outcome {
    let command = SYNTAX.parse(call)?;
    // These errors are one line, without a stack trace.
    let terse = |call: &Call, line: &str| {
        call.err(line);
        Err(Stop::Exit(1))
    };
    if call.options.among("bootstrap-server bootstrap-controller").is_empty() {
        return Err(SYNTAX.error(
            call,
            None,
            "one  of  the  arguments --bootstrap-server --\nbootstrap-controller is required",
        ));
    }
    // In the config files that ship with Kafka, the controller's port is 9093, so 9092 is a broker.
    if call.options.text("bootstrap-controller")?.contains(":9092") {
        let message =
            "The request was sent to an endpoint of type BROKER, but we wanted an endpoint of type CONTROLLER";
        let thrown = JavaException::api("MismatchedEndpointType", message);
        call.log_fatal(&thrown);
        call.note(&format!("The first controller is at localhost:{CONTROLLER_PORT}."));
        return Err(thrown.in_future().into());
    }
    call.connect()?;
    call.need_permission(AdminApi::DescribeMetadataQuorum, "")?;
    if command != "describe" {
        call.note("The voters of this cluster are fixed. The setting controllers changes their number.");
    }
    // `among` returns those of the named options that were given, in this order.
    match (command, &call.options.among("status replication human-readable")[..]) {
        ("add-controller", _) => terse(
            call,
            "You must supply the configuration file of the controller you are adding when using add-controller.",
        ),
        ("remove-controller", _) if call.options.has("dry-run") => {
            let [id, directory] =
                ["controller-id", "controller-directory-id"].map(|name| call.options.values(name).concat());
            call.out(&format!(
                "DRY RUN of removing KRaft controller {id} with directory id {directory}"
            ));
            Ok(())
        }
        ("remove-controller", _) => Err(JavaException::api(
            "InvalidRequest",
            "Remove voter request didn't include a valid voter",
        )
        .in_future()
        .into()),
        (_, ["status"]) => status(call),
        (_, ["replication", ..]) => replication(call),
        (_, ["status", "replication", ..]) => terse(
            call,
            "Only one of --status or --replication should be specified with describe sub-command",
        ),
        (_, ["status", ..]) => terse(
            call,
            "The option --human-readable is only supported along with --replication",
        ),
        _ => terse(
            call,
            "One of --status or --replication must be specified with describe sub-command",
        ),
    }
}

/// Returns the replicas of the metadata log. The first is the leader.
fn replicas(call: &Call) -> Outcome<Vec<QuorumReplica>> {
    call.need_controller("describeMetadataQuorum")?;
    call.world().quorum_replicas().ok_or(Stop::Exit(1))
}

/// Prints the summary of `describe --status`. The first of the replicas is the leader.
fn status(call: &Call) -> Outcome {
    let replicas = replicas(call)?;
    let leader = call.world().quorum_leader().ok_or(Stop::Exit(1))?;
    let voters = replicas.iter().filter(|replica| replica.status != "Observer");
    let slowest = voters.min_by_key(|replica| replica.log_end).unwrap_or(&replicas[0]);
    let lag = replicas[0].log_end - slowest.log_end;
    // The time since the slowest voter has fetched: 0 if it has caught up, and -1 if it has never fetched.
    let lag_ms = slowest.fetched_us.map_or(-1, |at| {
        if lag == 0 {
            0
        } else {
            (call.world().now() - at).cast_signed() / 1_000
        }
    });

    // Controllers are numbered from 1, and have consecutive ports.
    let voter = |number: u8| {
        let id = call.world().setup().controller_id(number);
        let port = CONTROLLER_PORT + u32::from(number) - 1;
        let directory = match voter_directory(call, id) {
            Some(directory) => format!("\"directoryId\": \"{directory}\", "),
            None => String::new(),
        };
        format!("{{\"id\": {id}, {directory}\"endpoints\": [\"CONTROLLER://localhost:{port}\"]}}")
    };
    let observers = replicas.iter().filter(|replica| replica.status == "Observer");
    let observers =
        observers.map(|one| format!("{{\"id\": {}, \"directoryId\": \"{}\"}}", one.id, directory(call, one)));
    let voters = format!("[{}]", joined((1..=call.world().setup().controllers).map(voter), ", "));
    let observers = format!("[{}]", joined(observers, ", "));

    let values = row(&[
        &CLUSTER_ID,
        &replicas[0].id,
        &leader.epoch(),
        &leader.high_watermark(),
        &lag,
        &lag_ms,
        &voters,
        &observers,
    ]);
    // These are the labels of the values above, in the same order.
    let names = "ClusterId: LeaderId: LeaderEpoch: HighWatermark: MaxFollowerLag: MaxFollowerLagTimeMs: CurrentVoters: CurrentObservers:";
    names
        .split(' ')
        .zip(values)
        .for_each(|(name, value)| call.out(&format!("{name:24}{value}")));
    Ok(())
}

fn directory(call: &Call, replica: &QuorumReplica) -> String {
    if replica.status == "Observer" {
        super::uuid(&replica.id.to_string())
    } else {
        voter_directory(call, replica.id).unwrap_or_else(|| NO_DIRECTORY.to_owned())
    }
}

/// Returns the directory id of a voter, or `None` while the quorum is static.
fn voter_directory(call: &Call, id: u32) -> Option<String> {
    (call.world().features().of(Feature::Kraft) > 0).then(|| super::uuid(&id.to_string()))
}

/// Prints the table of `describe --replication`. The time of the last fetch also serves as that of catching up.
fn replication(call: &Call) -> Outcome {
    let replicas = replicas(call)?;
    let line = |replica: &QuorumReplica| {
        let time = match replica.fetched_us {
            None => "-1".to_owned(),
            Some(at) if call.options.has("human-readable") => format!("{} ms ago", (call.world().now() - at) / 1_000),
            Some(at) => clock::millis(at).to_string(),
        };
        // The first replica is the leader.
        let lag = replicas[0].log_end - replica.log_end;
        row(&[
            &replica.id,
            &directory(call, replica),
            &replica.log_end,
            &lag,
            &time,
            &time,
            &replica.status,
        ])
    };
    let rows: Vec<_> = replicas.iter().map(line).collect();
    call.print(&tabbed(
        "NodeId DirectoryId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status",
        &rows,
    ));
    Ok(())
}
