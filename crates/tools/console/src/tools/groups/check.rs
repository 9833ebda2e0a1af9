//! Validates the options of `kafka-consumer-groups` and `kafka-share-groups` (`ConsumerGroupCommandOptions.checkArgs`).

use super::lookup::GroupKind;
use crate::call::Call;
use crate::thrown::{JavaException, Outcome, usage};
use crate::tools::uncaught;
use partitura_format::joined;

/// The options that choose the new offsets for `--reset-offsets`, separated by spaces.
pub(super) const SCENARIOS: &str =
    "to-offset to-datetime by-duration to-earliest to-latest to-current shift-by from-file";

/// Validates the options, and returns the action, such as `describe`.
pub(super) fn check(call: &Call, kind: GroupKind) -> Outcome<&'static str> {
    let options = &call.options;
    // Each option is available only with one of the actions beside it. Lists of options are separated by spaces.
    let needed_actions = [
        ("members", "describe"),
        ("offsets", "describe"),
        ("verbose", "describe"),
        ("state", "describe list"),
        ("type", "list"),
    ];
    let unavailable = needed_actions
        .iter()
        .filter(|(name, with)| options.has(name) && options.among(with).is_empty());
    let unavailable = joined(unavailable.map(|(name, _)| name), ", ");
    if !unavailable.is_empty() {
        let message = format!("Option(s) [{unavailable}] are unavailable given other options on the command line");
        return Err(uncaught(
            call,
            &JavaException::new("joptsimple.UnavailableOptionException", &message),
        ));
    }
    if !options.has("validate-regex") {
        options.require("bootstrap-server")?;
    }

    // The actions as the error message lists them. The tool for share groups has no `--validate-regex`.
    let listed = "--list, --describe, --delete, --reset-offsets, --delete-offsets, --validate-regex";
    let listed = if kind == GroupKind::Share {
        listed.replace(", --validate-regex", ".")
    } else {
        listed.to_owned()
    };
    // For a share group, `check_share` has this check with a message of its own.
    if kind == GroupKind::Consumer && options.has("describe") && options.among("group all-groups").is_empty() {
        return usage("Option [describe] takes one of these options: [group], [all-groups]");
    }
    let action = options.action(
        "list describe delete reset-offsets delete-offsets validate-regex",
        &listed,
    )?;
    // `among` returns those of the two options that were given: both, one or none.
    match (action, &options.among("dry-run execute")[..]) {
        ("reset-offsets", [_, _]) => return usage("Option [reset-offsets] only accepts one of [execute] and [dry-run]"),
        ("reset-offsets", []) if kind == GroupKind::Share => return usage("Option [reset-offsets] takes the option: [execute] or [dry-run]"),
        ("reset-offsets", []) => call.err(
            "WARN: No action will be performed as the --execute option is missing. In version 5.0, this command will require either --dry-run or --execute to be specified. You should add the --dry-run option explicitly if you are scripting this command and want to keep the current default behavior without prompting.",
        ),
        _ => {}
    }
    if kind == GroupKind::Share {
        check_share(call, action)?;
    }
    if matches!(action, "delete" | "reset-offsets") && options.among("group all-groups").is_empty() {
        return usage(&format!(
            "Option [{action}] takes one of these options: [group], [all-groups]"
        ));
    }
    match action {
        "describe" if options.among("members offsets state").len() > 1 => {
            usage("Option [describe] takes at most one of these options: [members], [offsets], [state]")
        }
        "describe" if options.value("state")?.is_some() => usage("Option [describe] does not take a value for [state]"),
        "delete" if options.has("topic") => {
            usage("The consumer does not support topic-specific offset deletion from a consumer group.")
        }
        "delete-offsets" if options.among("group topic").len() < 2 => {
            usage("Option [delete-offsets] takes the following options: [group], [topic]")
        }
        _ => {
            // The options that choose the new offsets, such as `--to-earliest`, exclude each other.
            SCENARIOS
                .split(' ')
                .try_for_each(|scenario| options.forbid(scenario, SCENARIOS))?;
            options.forbid("group", "all-groups list")?;
            options.forbid("topic", "list describe")?;
            Ok(action)
        }
    }
}

/// Runs the checks for which `ShareGroupCommandOptions.checkArgs` has its own messages.
fn check_share(call: &Call, action: &str) -> Outcome {
    let lacks = |names| call.options.among(names).is_empty();
    usage(match action {
        "describe" if lacks("group all-groups") => {
            "Option [describe] takes one of these options: [all-groups], [group]"
        }
        "delete" if lacks("group all-groups") => "Option [delete] takes the options [group] or [all-groups].",
        "reset-offsets" if lacks("group") => "Option [reset-offsets] takes the option: [group]",
        "reset-offsets" if lacks("all-topics from-file topic") => {
            "Option [reset-offsets] takes one of these options: [all-topics], [from-file], [topic]"
        }
        "reset-offsets" if lacks(SCENARIOS) => {
            "Option [reset-offsets] takes one of these options: [from-file], [to-current], [to-datetime], [to-earliest], [to-latest], [to-offset]"
        }
        _ => return Ok(()),
    })
}

/// Runs `--validate-regex`. Brokers use RE2/J, which has the same syntax as `regex-lite`. Three of its error messages
/// are reproduced.
pub(super) fn validate_regex(call: &Call) -> Outcome {
    let pattern = call.options.text("validate-regex")?;
    let verdict = regex_lite::Regex::new(&pattern).map_or_else(
        |error| match error.to_string() {
            why if why.contains("character class") && !pattern.contains(']') => "invalid: missing closing ]".to_owned(),
            why if why.contains("look-around") => "invalid: invalid or unsupported Perl syntax".to_owned(),
            why if why.contains("without closing") => "invalid: missing closing )".to_owned(),
            why => format!("invalid: {why}"),
        },
        |_| "valid".to_owned(),
    );
    call.out(&format!("The regular expression `{pattern}` is {verdict}."));
    Ok(())
}
