//! `--list` for consumer groups and share groups.

use super::lookup::{GroupKind, consumer_group, listed, state};
use crate::call::Call;
use crate::hash_order::names_by_hash;
use crate::table::{row, spaced};
use crate::thrown::{Outcome, Stop};
use partitura_engine::server::coordinator::Group;

const STATES: &str = "Dead, CompletingRebalance, Empty, Assigning, PreparingRebalance, Stable, Reconciling";

/// Runs `--list`: prints the names of the groups. `--state` and `--type` each filter the list, and add a column.
pub(super) fn list(call: &Call, kind: GroupKind) -> Outcome {
    let valid = if kind == GroupKind::Share {
        "Stable, Dead, Empty"
    } else {
        STATES
    };
    // The states and types to list: those that the option names, or else all valid ones.
    let states = wanted(call, "state", valid, "Invalid state list '{}'. Valid states are: ")?;
    let types = wanted(
        call,
        "type",
        "Consumer, Classic",
        "Invalid types list '{}'. Valid types are: ",
    )?;

    let mut names = listed(call, kind);
    // The real tool lists the groups in the order of a Java `HashMap`.
    names_by_hash(&mut names);
    let mut rows = Vec::new();
    for name in &names {
        let uses_consumer_protocol = consumer_group(call.world(), name).is_some_and(Group::uses_consumer_protocol);
        let protocol = if uses_consumer_protocol { "Consumer" } else { "Classic" };
        let state = state(call.world(), name, kind).unwrap_or_default();
        if types.contains(&protocol) && states.contains(&state) {
            rows.push(if call.options.has("type") {
                row(&[name, &protocol, &state])
            } else {
                row(&[name, &state])
            });
        }
    }

    // As in `ConsumerGroupCommand`, the first column fits the longest name, or 15 characters, and has 10 more.
    let width = rows.iter().map(|row| row[0].len()).fold(15, usize::max) + 10;
    // The columns are those of the options given. `=20` pads a column to 20, and `:15` fits it to its cells but is at
    // least 15 wide.
    match &call.options.among("type state")[..] {
        [] => rows.iter().for_each(|row| call.out(&row[0])),
        _ if kind == GroupKind::Share => call.print(&spaced("GROUP:15|STATE", &rows)),
        columns => call.print(&spaced(
            &format!("GROUP={width}|{}=20", columns.join("=20|").to_ascii_uppercase()),
            &rows,
        )),
    }
    Ok(())
}

/// Parses the comma-separated values of an option, which must be among `valid`. Returns all of `valid` if no value was
/// given.
fn wanted(call: &Call, option: &str, valid: &'static str, message: &str) -> Outcome<Vec<&'static str>> {
    let Some(listed) = call.options.value(option)? else {
        return Ok(valid.split(", ").collect());
    };
    let known = |name: &str| valid.split(", ").find(|known| known.eq_ignore_ascii_case(name.trim()));
    let all: Option<Vec<_>> = listed.split(',').map(known).collect();
    all.ok_or_else(|| Stop::Usage(message.replace("{}", &listed) + valid))
}
