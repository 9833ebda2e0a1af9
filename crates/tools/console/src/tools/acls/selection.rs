//! Turns the options of `kafka-acls` into resource patterns and ACLs.

use crate::call::Call;
use crate::hash_order::sorted;
use crate::options::conversion_error;
use crate::thrown::{JavaException, Outcome, usage};
use partitura_engine::wire::{Acl, AclOperation, PatternType, ResourceType};
use partitura_format::joined;

/// A filter that selects ACLs by resource type, name and pattern type (`ResourcePatternFilter`).
pub(super) struct ResourcePatternFilter {
    resource_type: ResourceType,
    pub(super) name: String,
    kind: PatternType,
}

impl ResourcePatternFilter {
    pub(super) fn of(acl: &Acl) -> Self {
        Self {
            resource_type: acl.resource_type,
            name: acl.name.to_string(),
            kind: if acl.is_prefixed {
                PatternType::Prefixed
            } else {
                PatternType::Literal
            },
        }
    }

    pub(super) fn selects(&self, acl: &Acl) -> bool {
        acl.resource_type == self.resource_type && self.kind.selects(&self.name, acl)
    }
}

impl std::fmt::Display for ResourcePatternFilter {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let resource_type = constant(self.resource_type.name());
        let name = &self.name;
        let kind = self.kind.name();
        write!(
            f,
            "ResourcePattern(resourceType={resource_type}, name={name}, patternType={kind})"
        )
    }
}

/// Converts a name to the form of a Java constant: `DescribeConfigs` becomes `DESCRIBE_CONFIGS`.
pub(super) fn constant(name: &str) -> String {
    let mut text = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase() && !text.is_empty() {
            text.push('_');
        }
        text.push(letter.to_ascii_uppercase());
    }
    text
}

fn trimmed(call: &Call, option: &str) -> Vec<String> {
    sorted(
        call.options
            .values(option)
            .iter()
            .map(|one| one.trim().to_owned())
            .collect(),
    )
}

pub(super) fn principals(call: &Call, option: &str) -> Outcome<Vec<String>> {
    let all = trimmed(call, option);
    match all.iter().find(|principal| !principal.contains(':')) {
        Some(wrong) => Err(JavaException::illegal(&format!(
            "expected a string in format principalType:principalName but got {wrong}"
        ))
        .into()),
        None => Ok(all),
    }
}

/// Returns the resource patterns that the options name. `--producer` and `--consumer` skip the resources on which they
/// grant no permission.
pub(super) fn patterns(call: &Call, action: &str) -> Outcome<Vec<ResourcePatternFilter>> {
    const OPTION: &str = "resource-pattern-type";
    let given = call.options.value(OPTION)?.unwrap_or("literal".to_owned());
    let Some(kind) = PatternType::ALL
        .into_iter()
        .find(|kind| kind.name().eq_ignore_ascii_case(&given))
    else {
        let message = format!("Value [{given}] is not one of [ANY|MATCH|LITERAL|PREFIXED]");
        let cause = JavaException::new("joptsimple.ValueConversionException", &message);
        return Err(conversion_error(cause, OPTION, &given).into());
    };
    if action == "add" && matches!(kind, PatternType::Any | PatternType::Match) {
        return usage(&format!(
            "A '--resource-pattern-type' value of '{}' is not valid when adding acls.",
            kind.name()
        ));
    }

    let mut patterns = Vec::new();
    for resource_type in ResourceType::ALL {
        let mut names = trimmed(call, resource_type.option());
        let mut kind = kind;
        // `--cluster` and `--idempotent` take no name: the cluster has a fixed, literal one. As in `AclCommand`,
        // `--cluster` is ignored with another pattern type, but `--idempotent` is not.
        let has_cluster =
            call.options.has("idempotent") || (call.options.has("cluster") && kind == PatternType::Literal);
        if resource_type == ResourceType::Cluster && has_cluster {
            names = vec![Acl::CLUSTER.to_owned()];
            kind = PatternType::Literal;
        }
        if !operations(call, resource_type).is_empty() {
            patterns.extend(names.into_iter().map(|name| ResourcePatternFilter {
                resource_type,
                name,
                kind,
            }));
        }
    }
    if patterns.is_empty() && action != "list" {
        return usage(
            "You must provide at least one resource: --topic <topic> or --cluster or --group <group> or \
             --delegation-token <Delegation Token ID>",
        );
    }
    Ok(patterns)
}

/// Returns the operations that the options select for a resource type, in lower case.
fn operations(call: &Call, resource_type: ResourceType) -> Vec<String> {
    // Without `--producer` or `--consumer`, the operations are those of `--operation`, or else all.
    if call.options.among("producer consumer").is_empty() {
        let given = joined(trimmed(call, "operation"), " ").to_ascii_lowercase();
        let given = if call.options.has("operation") { &given } else { "all" };
        return sorted(given.split(' ').map(str::to_owned).collect());
    }
    // Each option, with a resource type and the operations that it grants on that type.
    let roles = [
        ("producer", ResourceType::Topic, "write describe create"),
        ("producer", ResourceType::TransactionalId, "write describe"),
        ("idempotent", ResourceType::Cluster, "idempotentwrite"),
        ("consumer", ResourceType::Topic, "read describe"),
        ("consumer", ResourceType::Group, "read"),
    ];
    let given = roles
        .iter()
        .filter(|(role, on, _)| *on == resource_type && call.options.has(role));
    sorted(
        given
            .flat_map(|(.., names)| names.split(' '))
            .map(str::to_owned)
            .collect(),
    )
}

/// Builds the ACLs that the options describe for `pattern`: one for each principal, host and operation.
pub(super) fn entries(call: &Call, pattern: &ResourcePatternFilter) -> Outcome<Vec<Acl>> {
    let ResourcePatternFilter {
        resource_type,
        name,
        kind,
    } = pattern;
    let valid_operations = || resource_type.operations().iter().chain(&[AclOperation::All]);
    let mut acls = Vec::new();
    for side in ["allow", "deny"] {
        let mut hosts = trimmed(call, &format!("{side}-host"));
        if hosts.is_empty() {
            hosts.push("*".to_owned());
        }
        for principal in principals(call, &format!("{side}-principal"))? {
            for wanted in operations(call, *resource_type) {
                let Some(operation) = valid_operations().find(|one| one.name().eq_ignore_ascii_case(&wanted)) else {
                    return usage(&format!(
                        "ResourceType {} only supports operations [{}]",
                        constant(resource_type.name()),
                        joined(valid_operations().map(|one| constant(one.name())), ", ")
                    ));
                };
                acls.extend(hosts.iter().map(|host| Acl {
                    principal: (*principal).into(),
                    is_prefixed: *kind == PatternType::Prefixed,
                    is_deny: side == "deny",
                    host: (**host).into(),
                    // This supplies the operation and the resource. The empty user is replaced above.
                    ..Acl::allow("", *operation, *resource_type, name)
                }));
            }
        }
    }
    Ok(acls)
}
