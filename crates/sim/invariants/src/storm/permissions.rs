//! Secures the cluster of a storm, and revokes and restores ACLs and passwords. Uses its own random stream, so that the
//! rest of the storm does not change.

use super::draw::StormRng;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::client::producer::Producer;
use partitura_engine::command::{AdminCall, ProcessFault};
use partitura_engine::setup::{Setup, parse_action};
use partitura_engine::sim::{Command, ProcessState, World};
use partitura_engine::wire::{Acl, AclOperation, Login};

/// Percentage of storms with a secured cluster.
const PERCENT: u32 = 25;

/// Turns on authentication and ACLs in some storms, and revokes permissions or passwords for a while before `calm_us`,
/// when all faults end.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm rights");
    if !draw.percent(PERCENT) {
        return;
    }
    setup.broker.is_secured = true;
    if draw.percent(50) {
        setup.broker.max_reauth_us = draw.millis(500, 5_000);
    }
    let permissions = setup.required_acls();
    for _ in 0..draw.small(1, 8) {
        // Some of these faults come before a client's first request.
        let at = draw.between(500_000, calm_us - 1_000_000);
        let fault = fault(&draw.one_of(&permissions), &mut draw);
        let until = at + draw.millis(50, 8_000);
        let undo = ending(&fault);
        faults.push((at, fault));
        // A permission that is still revoked at `calm_us` is restored by `relief`.
        if until < calm_us
            && let Some(undo) = undo
        {
            faults.push((until, undo));
        }
    }
    faults.sort_by_key(|(at, _)| *at);
}

/// Draws an action that revokes `permission`, alone or with others: it deletes the ACL, adds a deny ACL, or changes or
/// deletes the user's password.
fn fault(permission: &Acl, draw: &mut StormRng) -> Command {
    let mut deny = Acl {
        is_deny: true,
        ..permission.clone()
    };
    match draw.below(12) {
        // Delete the ACL.
        0..4 => return Command::for_acl(permission, false),
        4 => return password(permission.user(), "=changed"),
        // Delete the password.
        5 => return password(permission.user(), ""),
        // Add a deny ACL, which may cover more operations, users or resources than `permission`.
        6 => deny.operation = draw.one_of(&[AclOperation::All, AclOperation::Describe]),
        7 => deny.principal = "User:*".into(),
        // Deny all names with the same first letter, or all names.
        8 => (deny.name, deny.is_prefixed) = draw.one_of(&[(permission.name[..1].into(), true), ("*".into(), false)]),
        _ => {}
    }
    Command::for_acl(&deny, true)
}

/// Returns the action that sets a user's password if `value` is `=PASSWORD`, or deletes it if `value` is empty.
fn password(user: &str, value: &str) -> Command {
    let action = format!("alter-configs:users/{user}:{}{value}", Login::MECHANISM);
    parse_action(&action).expect("invariant storm-has-valid-actions")
}

/// Returns the action that restores the permission or password that `fault` revoked, or `None` if `fault` revokes
/// neither.
pub(super) fn ending(fault: &Command) -> Option<Command> {
    let Command::Admin { call, resource, value } = fault else {
        return None;
    };
    if let Some(user) = resource.0.strip_prefix("users/") {
        let restore = password(user, &format!("={}", Login::PASSWORD));
        return (restore != *fault).then_some(restore);
    }
    let acl = value.acl(&resource.0).ok()?;
    // Creating a deny ACL revokes a permission, and so does deleting an allow ACL.
    let revokes = acl.is_deny == (*call == AdminCall::CreateAcl);
    revokes.then(|| Command::for_acl(&acl, !acl.is_deny))
}

/// Whether the action changes an ACL of a topic.
pub(super) fn may_hide_topic(action: &Command) -> bool {
    matches!(action, Command::Admin { call: AdminCall::CreateAcl | AdminCall::DeleteAcl, value, .. } if value.get("topic").is_some())
}

/// Returns the commands that restart each consumer whose own producer failed its first authentication. The Java
/// producer never writes after that (see the recording `password-comes-late`), so the consumer would wait for ever for
/// its retry records and dead letters to be acknowledged.
pub(super) fn restarts(world: &World) -> Vec<Command> {
    let is_stuck = |number: &u8| {
        world
            .producer_of_consumer(*number)
            .is_some_and(Producer::has_given_up_id)
    };
    let restart = |node| {
        // A consumer that is down or paused is left alone.
        let faults = match world.process_state(node) {
            ProcessState::Running | ProcessState::ShuttingDown => &[ProcessFault::Crash, ProcessFault::Start][..],
            _ => &[],
        };
        faults.iter().map(move |&fault| Command::Process { node, fault })
    };
    let stuck = (1..=u8::MAX).filter(is_stuck);
    stuck.map(NodeId::Consumer).flat_map(restart).collect()
}

/// Returns the commands that restore all permissions and passwords that `faults` revoked.
pub(super) fn relief(faults: &[(Micros, Command)]) -> impl Iterator<Item = Command> {
    faults.iter().filter_map(|(_, fault)| ending(fault))
}
