//! `kafka-reassign-partitions` (`ReassignPartitionsCommand`, KIP-455).

mod plan;
mod throttle;

use super::{Tool, uncaught};
use crate::call::Call;
use crate::hash_order::TopicPartition;
use crate::thrown::{JavaException, Outcome, Stop, usage};
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::wire::AdminApi;
use partitura_format::joined;
use plan::ReassignmentPlan;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-reassign-partitions",
    about: "moves partitions to other brokers",
    options: "--generate  proposes a plan, and changes nothing
--execute  starts the moves of a plan
--verify  says whether they are done, and then removes the throttle
--cancel  ends the moves of a plan
--list  prints the moves that are under way
--reassignment-json-file FILE  {\"partitions\": [{\"topic\": \"orders\", \"partition\": 0, \"replicas\": [3, 1]}]}
--topics-to-move-json-file FILE  {\"topics\": [{\"topic\": \"orders\"}]}
--broker-list 1,2,3  the brokers of the proposal
--disable-rack-aware  the proposal ignores racks
--throttle N  bytes a second that each broker may replicate
--additional  starts although other moves are under way
--preserve-throttles  --verify and --cancel leave the throttle
--disallow-replication-factor-change  refuses another number of replicas
--bootstrap-controller HOST:PORT
--replica-alter-log-dirs-throttle N
--timeout MS",
    syntax: None,
    report_option_error: uncaught,
    report: |call, thrown| {
        call.out(&format!("Error: {}\n{}\n", thrown.message, thrown.trace()));
        1
    },
    run,
};

/// Each action with its required options and its optional ones.
const ACTIONS: [(&str, &str, &str); 5] = [
    ("generate", "topics-to-move-json-file broker-list", "disable-rack-aware"),
    (
        "execute",
        "reassignment-json-file",
        "additional throttle replica-alter-log-dirs-throttle timeout disallow-replication-factor-change",
    ),
    ("verify", "reassignment-json-file", "preserve-throttles"),
    (
        "cancel",
        "reassignment-json-file",
        "preserve-throttles timeout bootstrap-controller",
    ),
    ("list", "list", "bootstrap-controller"),
];

/// Runs `kafka-reassign-partitions`: checks that the options suit the action, and carries it out.
fn run(call: &mut Call) -> Outcome {
    let options = &call.options;
    let action = options.action(
        "generate execute verify cancel list",
        "--generate, --execute, --verify, --cancel, --list",
    )?;
    match options.among("bootstrap-server bootstrap-controller").len() {
        0 => return usage("Please specify either --bootstrap-server or --bootstrap-controller"),
        2 => return usage("Please don't specify both --bootstrap-server and --bootstrap-controller"),
        _ => {}
    }
    for (_, required, optional) in ACTIONS.iter().filter(|(name, ..)| *name == action) {
        options.require(required)?;
        // Option names are separated by spaces, here and in `ACTIONS`.
        let allowed = format!("{action} bootstrap-server command-config {required} {optional}");
        if let Some((other, _)) = options
            .0
            .iter()
            .find(|(given, _)| !allowed.split(' ').any(|name| name == *given))
        {
            return usage(&format!(
                "Option \"[{other}]\" can't be used with action \"[{action}]\""
            ));
        }
    }

    call.connect()?;
    if action == "generate" {
        return plan::generate(call);
    }
    call.need_controller("listPartitionReassignments")?;
    call.need_permission(AdminApi::ListPartitionReassignments, "")?;
    match action {
        "list" => list(call),
        "execute" => execute(call, &ReassignmentPlan::read(call)?)?,
        "verify" => verify(call, &ReassignmentPlan::read(call)?)?,
        _ => cancel(call, &ReassignmentPlan::read(call)?)?,
    }
    Ok(())
}

/// The partitions that are being moved, sorted.
fn moving(call: &Call) -> Vec<TopicPartition> {
    let all = call.topics().into_iter().flat_map(|topic| call.partitions(&topic));
    all.filter(|partition| call.state(partition).is_some_and(|(_, state)| state.is_reassigning()))
        .collect()
}

/// Runs `--list`: prints each partition that is being reassigned, with the replicas that are added and removed.
fn list(call: &Call) {
    let moving = moving(call);
    call.out(if moving.is_empty() {
        "No partition reassignments found."
    } else {
        "Current partition reassignments:"
    });
    for (partition, (_, state)) in moving.iter().filter_map(|one| Some((one, call.state(one)?))) {
        let lists = [
            ("replicas", &state.replicas),
            ("adding", &state.adding),
            ("removing", &state.removing),
        ];
        let lists = lists.iter().filter(|(_, brokers)| !brokers.is_empty());
        call.out(&format!(
            "{partition}: {}",
            joined(
                lists.map(|(name, brokers)| format!("{name}: {}.", call.ids(brokers))),
                " "
            )
        ));
    }
}

fn plural(count: usize) -> &'static str {
    if count == 1 { "" } else { "s" }
}

/// Runs `--execute`: prints the current assignment for a rollback, sets the throttle, and starts each move of the plan.
/// A partition that is refused does not stop the others.
fn execute(call: &mut Call, plan: &ReassignmentPlan) -> Outcome {
    let throttle = call.options.number("throttle")?;
    let log_dirs_throttle = call.options.number("replica-alter-log-dirs-throttle")?;
    plan.check()?;
    if !call.options.has("additional") && !moving(call).is_empty() {
        call.out("Cannot execute because there is an existing partition assignment.  Use --additional to override this and create a new partition assignment in addition to the existing one. The --additional flag can also be used to change the throttle by resubmitting the current reassignment.");
        return Err(Stop::Exit(1));
    }
    // A fenced broker counts as unknown, because clients are not told about it.
    let mut brokers = plan.0.iter().flat_map(|(_, replicas)| replicas);
    if let Some(id) = brokers.find(|id| {
        call.registered(**id)
            .is_none_or(|broker| !call.unfenced().contains(&broker))
    }) {
        return Err(JavaException::failed(&format!("Unknown broker id {id}")).into());
    }

    let current = ReassignmentPlan::current(call, plan.partitions())?;
    // `Some(call)` lets the JSON name the real log directories instead of `any`.
    let json = current.json(Some(call));
    call.out(&format!("Current partition replica assignment\n\n{json}\n\nSave this to use as the --reassignment-json-file option during rollback"));
    // A negative rate means no throttle.
    if let Some(rate) = throttle.filter(|rate| *rate >= 0) {
        call.out("Warning: You must run --verify periodically, until the reassignment completes, to ensure the throttle is removed.");
        throttle::set(call, plan, rate)?;
        call.out(&format!("The inter-broker throttle limit was set to {rate} B/s"));
    }
    if let Some(rate) = log_dirs_throttle.filter(|rate| *rate >= 0) {
        call.out(&format!("The replica-alter-dir throttle limit was set to {rate} B/s"));
        call.note("A simulated broker has one log directory, so that throttle is not kept.");
    }

    let mut errors = String::new();
    for ((partition, replicas), (_, before)) in plan.0.iter().zip(&current.0) {
        if let Err(thrown) = call.authorize(AdminApi::AlterPartitionReassignments, "") {
            errors += &format!("\n{partition}: {}", thrown.message);
            continue;
        }
        if call.options.has("disallow-replication-factor-change") && before.len() != replicas.len() {
            errors += &format!(
                "\n{partition}: The replication factor is changed from {} to {}",
                before.len(),
                replicas.len()
            );
            continue;
        }
        let mut fields = Fields::default();
        // The admin call takes the brokers separated by dots: `replicas=3.2`.
        fields.set("replicas", &joined(replicas, "."));
        call.admin(AdminCall::MovePartition, &partition.to_string(), fields)?;
    }
    if !errors.is_empty() {
        call.out(&format!("Error reassigning partition(s):{errors}"));
        return Err(Stop::Exit(1));
    }
    call.out(&format!(
        "Successfully started partition reassignment{} for {}",
        plural(plan.0.len()),
        joined(plan.partitions(), ",")
    ));
    Ok(())
}

/// Runs `--verify`: reports each partition of the plan, and removes the throttles once no partition is moving.
fn verify(call: &mut Call, plan: &ReassignmentPlan) -> Outcome {
    let moving = moving(call);
    call.out("Status of partition reassignment:");
    for (partition, replicas) in &plan.0 {
        let current = call.state(partition).map(|(_, state)| call.ids(&state.replicas));
        let wanted = joined(replicas, ",");
        call.out(&match current.unwrap_or_default() {
            _ if moving.contains(partition) => format!("Reassignment of partition {partition} is still in progress."),
            current if current == wanted => format!("Reassignment of partition {partition} is completed."),
            current => {
                call.note(&format!("The status is 0, but {partition} is not where the plan wants it."));
                format!("There is no active reassignment of partition {partition}, but replica set is {current} rather than {wanted}.")
            }
        });
    }
    call.out("");
    if moving.is_empty() {
        throttle::clear(call, plan)
    } else {
        Ok(())
    }
}

/// Runs `--cancel`: cancels those moves of the plan that are under way, and removes the throttles. The rates are
/// removed from all brokers, so other moves lose their throttle, too.
fn cancel(call: &mut Call, plan: &ReassignmentPlan) -> Outcome {
    let (listed, others): (Vec<_>, Vec<_>) = moving(call)
        .into_iter()
        .partition(|one| plan.partitions().contains(one));
    for partition in &listed {
        call.need_permission(AdminApi::AlterPartitionReassignments, "")?;
        // A move without `replicas` cancels the reassignment.
        call.admin(AdminCall::MovePartition, &partition.to_string(), Fields::default())?;
    }
    call.out(&match listed.len() {
        0 => "None of the specified partition reassignments are active.".to_owned(),
        count => format!(
            "Successfully cancelled partition reassignment{} for: {}",
            plural(count),
            joined(listed, ",")
        ),
    });
    // These are moves between log directories, of which a simulated broker has only one.
    call.print("None of the specified partition moves are active.");
    if !others.is_empty() && throttle::is_set(call) && !call.options.has("preserve-throttles") {
        call.note(&format!(
            "That also removed the throttle of {}. --preserve-throttles keeps it.",
            joined(others, ", ")
        ));
    }
    throttle::clear(call, plan)
}
