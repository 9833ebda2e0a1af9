//! `kafka-acls` (`AclCommand`).

mod selection;

use super::{Tool, option_error_with_help};
use crate::call::Call;

use crate::thrown::{JavaException, Outcome, Stop, usage};
use partitura_engine::sim::Command;
use partitura_engine::wire::{Acl, AdminApi};
use partitura_format::joined;
use selection::{ResourcePatternFilter, constant, entries, patterns, principals};

pub(super) static TOOL: Tool = Tool {
    name: "kafka-acls",
    about: "adds, lists and removes the ACLs that authorize users",
    options: "--list  prints the ACLs
--add  adds ACLs
--remove  removes exactly these ACLs; without a principal, all of the resource
--force  with --remove: does not ask
--allow-principal User:NAME  who is allowed
--deny-principal User:NAME  who is refused, whatever other ACLs allow
--principal User:NAME  with --list: only the ACLs of this user
--operation Read|Write|Create|Delete|Alter|Describe|DescribeConfigs|AlterConfigs|All  the operation; All by default
--producer  Write, Describe and Create on the topic
--consumer  Read and Describe on the topic, and Read on the group
--topic NAME  a topic; '*' for all
--group NAME  a group
--transactional-id ID  a transactional id
--cluster  the cluster
--resource-pattern-type literal|prefixed|match|any  how the names count; match finds all ACLs for a name
--allow-host ADDRESS  only from this address, or from a range such as 10.0.0.0/24
--deny-host ADDRESS
--idempotent
--delegation-token ID
--user-principal NAME
--bootstrap-controller HOST:PORT",
    syntax: None,
    report_option_error: option_error_with_help,
    report: |call, thrown| {
        call.out(&format!(
            "Error while executing ACL command: {}\n{}\n",
            thrown.message,
            thrown.trace()
        ));
        1
    },
    run,
};

/// Runs `kafka-acls`: lists, adds or removes the ACLs of the resource patterns that the options name.
fn run(call: &mut Call) -> Outcome {
    let action = check(call)?;
    let patterns = patterns(call, action)?;
    // The ACLs to add or remove, for each resource pattern.
    let changes: Vec<Vec<Acl>> = if action == "list" {
        Vec::new()
    } else {
        patterns
            .iter()
            .map(|pattern| entries(call, pattern))
            .collect::<Outcome<_>>()?
    };
    if action == "add" && changes.iter().any(Vec::is_empty) {
        return usage("You must specify one of: --allow-principal, --deny-principal when trying to add ACLs.");
    }

    call.connect()?;
    if !call.is_secured() {
        call.note("The setting security.protocol=SASL_SSL gives the cluster users and ACLs.");
        let thrown = JavaException::api("SecurityDisabled", "No Authorizer is configured on the broker");
        return Err(thrown.in_future().into());
    }
    if action == "list" {
        return list(call, &patterns);
    }
    call.need_controller(if action == "add" { "createAcls" } else { "deleteAcls" })?;
    for (pattern, acls) in patterns.iter().zip(changes) {
        if action == "add" {
            add(call, pattern, acls)?;
        } else {
            remove(call, pattern, &acls)?;
        }
    }
    Ok(())
}

/// Validates the options and returns the action (`AclCommandOptions.checkArgs`).
fn check(call: &Call) -> Outcome<&'static str> {
    let options = &call.options;
    let has = |name| call.options.has(name);
    match options.among("bootstrap-server bootstrap-controller").len() {
        0 => return usage("One of --bootstrap-server or --bootstrap-controller must be specified"),
        2 => return usage("Only one of --bootstrap-server or --bootstrap-controller must be specified"),
        _ => {}
    }
    let action = options.action("list add remove", "--list, --add, --remove. ")?;
    options.forbid(
        "list",
        "producer consumer allow-host allow-principal deny-host deny-principal",
    )?;
    for role in ["producer", "consumer"] {
        options.forbid(role, "operation deny-principal deny-host")?;
    }

    let has_stray_producer_resource = (has("cluster") || has("transactional-id")) && !has("producer");
    usage(if has("principal") && action != "list" {
        "The --principal option is only available if --list is set"
    } else if has("producer") && !has("topic") {
        "With --producer you must specify a --topic"
    } else if has("idempotent") && !has("producer") {
        "The --idempotent option is only available if --producer is set"
    } else if has("consumer") && (!has("topic") || !has("group") || has_stray_producer_resource) {
        "With --consumer you must specify a --topic and a --group and no --cluster or --transactional-id option should \
         be specified."
    } else {
        return Ok(action);
    })
}

/// Formats an ACL as `AccessControlEntry.toString` does.
fn entry(acl: &Acl) -> String {
    format!(
        "(principal={}, host={}, operation={}, permissionType={})",
        acl.principal,
        acl.host,
        constant(acl.operation.name()),
        if acl.is_deny { "DENY" } else { "ALLOW" }
    )
}

fn lines(acls: &[Acl]) -> String {
    joined(acls.iter().map(|acl| format!("\t{}\n", entry(acl))), "")
}

/// Prints the ACLs that match one of `patterns`, or all ACLs if there is no pattern. They are grouped by resource, and
/// with `--principal` first by principal.
fn list(call: &Call, patterns: &[ResourcePatternFilter]) -> Outcome {
    let principals = principals(call, "principal")?;
    call.need_permission(AdminApi::DescribeAcls, "")?;
    let mut acls = call.world().authorizer().acls.to_vec();
    acls.retain(|acl| patterns.is_empty() || patterns.iter().any(|pattern| pattern.selects(acl)));
    let print_by_resource = |mut acls: Vec<Acl>| {
        // Each turn takes out the ACLs that have the same resource as the first one that is left.
        while let Some(pattern) = acls.first().map(ResourcePatternFilter::of) {
            let of_resource: Vec<Acl> = acls.extract_if(.., |acl| pattern.selects(acl)).collect();
            call.out(&format!(
                "Current ACLs for resource `{pattern}`:\n{}",
                lines(&of_resource)
            ));
        }
    };
    for principal in &principals {
        call.out(&format!("ACLs for principal `{principal}`"));
        print_by_resource(
            acls.iter()
                .filter(|acl| *acl.principal == **principal)
                .cloned()
                .collect(),
        );
    }
    if principals.is_empty() {
        print_by_resource(acls);
    }
    Ok(())
}

/// Adds those of `acls` that do not exist yet. Finding that out needs the permission to describe ACLs.
fn add(call: &mut Call, pattern: &ResourcePatternFilter, mut acls: Vec<Acl>) -> Outcome {
    call.need_permission(AdminApi::DescribeAcls, "")?;
    for acl in acls.extract_if(.., |acl| call.world().authorizer().acls.contains(acl)) {
        call.out(&format!(
            "Acl (pattern={pattern}, entry={}) already exists.",
            entry(&acl)
        ));
    }
    if acls.is_empty() {
        return Ok(());
    }
    call.out(&format!("Adding ACLs for resource `{pattern}`: \n {}", lines(&acls)));
    // Only a lone `*` is a wildcard. In `orders*` it is an ordinary character.
    if pattern.name.len() > 1 && pattern.name.ends_with('*') {
        call.note("A * after a name is no pattern. Leave it out, and add --resource-pattern-type prefixed.");
    }
    let is_added = true;
    alter(call, &acls, is_added)
}

/// Removes the ACLs that match `pattern` and one of `entries`. If `entries` is empty, removes all that match `pattern`.
fn remove(call: &mut Call, pattern: &ResourcePatternFilter, entries: &[Acl]) -> Outcome {
    // The real tool asks for confirmation. Here the answer can only come through a pipe.
    if !call.options.has("force") {
        let what = match entries {
            [] => "delete all ACLs for".to_owned(),
            _ => format!("remove ACLs: \n {} from", lines(entries)),
        };
        call.out(&format!(
            "Are you sure you want to {what} resource filter `{pattern}`? (y/n)"
        ));
        if !call.read_input()?.starts_with(['y', 'Y']) {
            return Err(Stop::Unsupported("This terminal cannot ask. Add --force.".to_owned()));
        }
    }
    let mut acls = call.world().authorizer().acls.to_vec();
    // `entry` is an ACL without its resource: the principal, host, operation and permission type.
    acls.retain(|acl| {
        pattern.selects(acl) && (entries.is_empty() || entries.iter().any(|one| entry(one) == entry(acl)))
    });
    let is_added = false;
    alter(call, &acls, is_added)?;
    if acls.is_empty() {
        call.note("Nothing was removed, because no ACL is exactly like this. --list shows them.");
    }
    Ok(())
}

fn alter(call: &mut Call, acls: &[Acl], is_added: bool) -> Outcome {
    call.need_permission(AdminApi::AlterAcls, "")?;
    for acl in acls {
        let done = call.try_act(&Command::for_acl(acl, is_added))?;
        done.map_err(|error| JavaException::from_error(error).in_future())?;
    }
    Ok(())
}
