//! Finds the permission behind a refusal. A broker often names another one: a producer without Write on its topic is
//! refused IdempotentWrite on the cluster, and a consumer without Read is refused Describe.

use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact, Permission};
use partitura_engine::wire::{Acl, AclOperation, ResourceType};

/// The permission that a refused client needs, and whether its user has it now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PermissionStatus {
    /// The ACL that grants the permission.
    pub acl: Acl,
    /// An ACL that denies the permission, if there is one.
    pub deny: Option<Acl>,
    /// Whether the user currently has the permission.
    pub is_held: bool,
}

impl PermissionStatus {
    /// Checks the permission that `acl` grants against the cluster's current ACLs.
    pub fn new(acl: Acl, world: &World) -> Self {
        let user = world.authorizer().of_user(acl.user());
        let is_held = user.has(&acl);
        let deny = if is_held {
            None
        } else {
            user.deciding(&acl).find(|acl| acl.is_deny).cloned()
        };
        Self { acl, deny, is_held }
    }

    /// Returns the permission that the user needs for a denied request: a matching ACL that the setup requires, or else
    /// the denied permission itself.
    pub fn for_denied(denied: Permission, world: &World) -> Self {
        let denied = Self::new(denied.acl(world.names()), world);
        // A Deny ACL is the cause itself, and no Allow would help.
        if denied.deny.is_some() {
            return denied;
        }
        let wanted = &denied.acl;
        // Write on any topic implies IdempotentWrite, and a required operation on a resource implies Describe.
        let helps = |acl: &Acl| match wanted.operation {
            AclOperation::IdempotentWrite => {
                (acl.operation, acl.resource_type) == (AclOperation::Write, ResourceType::Topic)
            }
            operation => {
                acl.covers(wanted.resource_type, &wanted.name)
                    && (operation == acl.operation || operation == AclOperation::Describe)
            }
        };
        let required = world.setup().required_acls().into_iter();
        // Prefer an ACL that the user does not hold yet (`false` sorts first).
        let missing_first = required
            .filter(|acl| acl.principal == wanted.principal && helps(acl))
            .map(|acl| Self::new(acl, world))
            .min_by_key(|permission| permission.is_held);
        missing_first.unwrap_or(denied)
    }

    /// Returns the permission behind an authorization failure in `chain`, or `None` if there is no such failure.
    /// Rewrites `chain` to lead to that failure, and on to the ACL change that caused it, as far as the trace still
    /// holds them.
    pub fn behind(chain: &mut Vec<Event>, world: &World) -> Option<Self> {
        let trace = world.trace();
        let first = *chain.first()?;
        let refusal_of = |event: &Event| match event.fact {
            Fact::Denied { client, permission } => Some((client, permission)),
            Fact::NotAuthorized { permission, .. } => Some((event.node, permission)),
            _ => None,
        };

        // A client remembers a refusal, and fails later records without a new request. The chain then lacks the
        // refusal, so use the client's most recent one.
        let has_failed = matches!(first.fact, Fact::RecordsFailed { error, .. } if error.is_auth_error());
        if has_failed && chain.iter().find_map(refusal_of).is_none() {
            let is_own = |event: &&Event| refusal_of(event).is_some_and(|(client, _)| client == first.node);
            *chain = vec![first, *trace.before(first.id).rev().find(is_own)?];
        }

        let (_, denied) = chain.iter().find_map(refusal_of)?;
        // Prefer the broker's denial to the client's report of it.
        let of_broker = chain.iter().position(|event| matches!(event.fact, Fact::Denied { .. }));
        let index = of_broker.or_else(|| chain.iter().position(|event| refusal_of(event).is_some()))?;
        let needed = Self::for_denied(denied, world);

        let change = trace.before(chain[index].id).rev().find_map(|event| match event.fact {
            Fact::AclChanged {
                permission,
                is_deny,
                is_added,
            } if permission.acl(world.names()) == needed.acl => Some((event.id, is_deny == is_added)),
            _ => None,
        });
        // Follow the last ACL change only if it took the permission away, by adding a Deny or removing an Allow.
        if let Some((change_id, takes_away)) = change
            && takes_away
        {
            chain.truncate(index + 1);
            chain.extend(trace.chain(change_id));
        }
        Some(needed)
    }

    /// Describes the status as a clause: `billing lacks Read on the group billing`.
    pub fn sentence(&self) -> String {
        let user = self.acl.user();
        let permission = permission_text(&self.acl);
        match &self.deny {
            Some(_) => format!("a Deny forbids the user {user} {permission}"),
            None if self.is_held => format!("the user {user} has {permission}"),
            None => format!("the user {user} lacks {permission}"),
        }
    }

    /// Returns an explanation of the problem and its remedy, and the command that applies the remedy. The command is
    /// empty if the user has the permission by now.
    pub fn remedy(&self) -> (String, String) {
        let (rest, command) = match &self.deny {
            Some(deny) => (
                ". A Deny beats each Allow. This command removes it:",
                deny.command().replacen("--add", "--remove --force", 1),
            ),
            None if self.is_held => (" by now.", String::new()),
            None => (". This command gives it:", self.acl.command()),
        };
        (partitura_format::capitalised(&self.sentence()) + rest, command)
    }
}

/// Describes the permission of an ACL, such as `Read on the topic orders`.
pub fn permission_text(acl: &Acl) -> String {
    let operation = acl.operation.name();
    let more = if acl.is_prefixed { "*" } else { "" };
    match acl.resource_type {
        ResourceType::Cluster => format!("{operation} on the cluster"),
        kind => format!(
            "{operation} on the {} {}{more}",
            kind.option().replace('-', " "),
            acl.name
        ),
    }
}
