//! `kafka-consumer-groups` and `kafka-share-groups` (`ConsumerGroupCommand`, `ShareGroupCommand`).
//!
//! Both exit with status 0 after most errors. Partitura prints a hint about that.

mod check;
mod delete;
mod describe;
mod describe_share;
mod list;
mod lookup;
mod reset;

pub(crate) use lookup::group_names;

use super::{Tool, uncaught};
use crate::call::Call;
use crate::thrown::{JavaException, Outcome};
use lookup::GroupKind;
use partitura_engine::wire::AdminApi;

macro_rules! options {
    ($own:literal) => {
        concat!(
            "--list  prints the names of the groups
--describe  prints the offsets and the lag of each partition
--members  with --describe: the members instead
--state [STATES]  with --describe or --list: the state
--offsets
--verbose  more columns
--reset-offsets  moves a group without members to other offsets
--delete-offsets  deletes the offsets of --topic
--delete  deletes groups without members
--group NAME  a group
--all-groups  every group
--topic NAME  a topic; orders:0,1 are two of its partitions
--all-topics  every topic that the group has offsets for
--dry-run  only prints the new offsets
--execute  sets them
--export  prints them as CSV
--to-earliest  the start of each log
--to-latest  the end of each log
--to-current  the offsets that the group has
--to-offset N  this offset
--to-datetime 2026-12-17T18:00:05.000  the first record from then on; date prints the time of the run
--from-file FILE  lines such as orders,0,17
--timeout MS",
            $own
        )
    };
}

pub(super) static CONSUMER_GROUPS: Tool = Tool {
    name: "kafka-consumer-groups",
    about: "shows the lag of consumer groups, and resets their offsets",
    options: options!(
        "
--by-duration PT1H  the first record of the last hour
--shift-by N  this many records further, or back
--type [TYPES]  with --list: classic or consumer
--validate-regex PATTERN  checks a pattern for subscribe()"
    ),
    syntax: None,
    report_option_error: uncaught,
    report: |call, thrown| report(call, thrown, GroupKind::Consumer),
    run: |call| run(call, GroupKind::Consumer),
};

pub(super) static SHARE_GROUPS: Tool = Tool {
    name: "kafka-share-groups",
    about: "does the same for share groups",
    options: options!(""),
    syntax: None,
    report_option_error: uncaught,
    report: |call, thrown| report(call, thrown, GroupKind::Share),
    run: |call| run(call, GroupKind::Share),
};

/// Prints an error after which the tool still ends with status 0.
fn error(call: &Call, message: &str) {
    call.out(&format!("\nError: {message}"));
    call.screen
        .note_once("The exit status is 0 although this has failed. A script has to look for \"Error\" in the output.");
}

fn report(call: &Call, thrown: &JavaException, kind: GroupKind) -> i32 {
    error(
        call,
        &format!(
            "Executing {} group command failed due to {}",
            kind.word(),
            thrown.message
        ),
    );
    call.err(&thrown.trace());
    0
}

/// Runs `kafka-consumer-groups` or `kafka-share-groups`, depending on `kind`.
fn run(call: &mut Call, kind: GroupKind) -> Outcome {
    let action = check::check(call, kind)?;
    if action == "validate-regex" {
        return check::validate_regex(call);
    }
    // The timeout is only validated.
    call.options.number("timeout")?;
    call.connect()?;
    if action == "list" {
        return list::list(call, kind);
    }
    let mut groups = call.options.values("group");
    if call.options.has("all-groups") {
        groups = lookup::listed(call, kind);
    }
    groups = crate::hash_order::sorted(groups);
    // Wait until each group has a coordinator, before the action prints or changes anything.
    for group in &groups {
        match (call.authorize(AdminApi::DescribeGroups, group), action) {
            (Ok(()), _) => _ = lookup::find_coordinator(call, group, kind)?,
            // Each action wraps the exception as the real tool does, which shows in the printed error.
            (Err(thrown), "describe") => return Err(thrown.in_future().into()),
            (Err(thrown), "reset-offsets") => return Err(thrown.in_future().in_runtime().into()),
            // The delete actions report authorization failures for each group separately.
            _ => {}
        }
    }
    match (action, kind) {
        ("describe", GroupKind::Consumer) => describe::describe(call, &groups),
        ("describe", GroupKind::Share) => describe_share::describe(call, &groups),
        ("reset-offsets", _) => reset::reset(call, groups, kind),
        ("delete", _) => delete::delete_groups(call, groups, kind),
        _ => delete::delete_offsets(call, &call.options.text("group")?, kind),
    }
}
