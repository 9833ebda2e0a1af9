//! Finds the permission behind a refusal. A broker often names another one: a producer without Write on its topic is
//! refused IdempotentWrite on the cluster, and a consumer without Read is refused Describe.

use partitura_engine::sim::World;
use partitura_engine::trace::{Event, Fact, Permission};
use partitura_engine::wire::{Acl, AclOperation, ResourceType};

/// The permission that ends a refusal, and how it stands now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PermissionStatus {
    /// The ACL that gives it.
    pub acl: Acl,
    /// An ACL that denies it.
    pub deny: Option<Acl>,
    /// Whether its user has it.
    pub is_held: bool,
}

impl PermissionStatus {
    /// The permission of that ACL, with the newest ACLs of the cluster.
    pub fn new(acl: Acl, world: &World) -> Self {
        let user = world.authorizer().of_user(acl.user());
        let is_held = user.has(&acl);
        let deny = user.deciding(&acl).find(|acl| acl.is_deny && !is_held).cloned();
        Self { acl, deny, is_held }
    }

    /// What the user needs for a request that was denied: one of its required ACLs, or else the denied one.
    pub fn for_denied(denied: Permission, world: &World) -> Self {
        let denied = Self::new(denied.acl(world.names()), world);
        if denied.deny.is_some() {
            return denied;
        }
        let wanted = &denied.acl;
        let helps = |acl: &Acl| match wanted.operation {
            _ if acl.principal != wanted.principal => false,
            AclOperation::IdempotentWrite => {
                (acl.operation, acl.resource_type) == (AclOperation::Write, ResourceType::Topic)
            }
            operation => {
                acl.covers(wanted.resource_type, &wanted.name)
                    && (operation == acl.operation || operation == AclOperation::Describe)
            }
        };
        let least = world.setup().required_acls().into_iter().filter(helps);
        let missing_first = least
            .map(|acl| Self::new(acl, world))
            .min_by_key(|permission| permission.is_held);
        missing_first.unwrap_or(denied)
    }

    /// The permission behind a chain of causes, if a refusal is in it. The chain then leads to that refusal, and from
    /// there to the change of the ACLs that has caused it, as far as the trace has them.
    pub fn behind(chain: &mut Vec<Event>, world: &World) -> Option<Self> {
        let (trace, first) = (world.trace(), *chain.first()?);
        let refused = |event: &Event| match event.fact {
            Fact::Denied { client, permission } => Some((client, permission)),
            Fact::NotAuthorized { permission, .. } => Some((event.node, permission)),
            _ => None,
        };
        // A client remembers a refusal, and fails later records without a new request.
        let has_failed = matches!(first.fact, Fact::RecordsFailed { error, .. } if error.is_refusal());
        if has_failed && chain.iter().find_map(refused).is_none() {
            let is_own = |event: &&Event| refused(event).is_some_and(|(client, _)| client == first.node);
            *chain = vec![first, *trace.before(first.id).rev().find(is_own)?];
        }
        let (_, denied) = chain.iter().find_map(refused)?;
        let of_broker = chain.iter().position(|event| matches!(event.fact, Fact::Denied { .. }));
        let index = of_broker.or_else(|| chain.iter().position(|event| refused(event).is_some()))?;
        let needed = Self::for_denied(denied, world);
        let change = trace.before(chain[index].id).rev().find_map(|event| match event.fact {
            Fact::AclChanged {
                permission,
                is_deny,
                is_added,
            } if permission.acl(world.names()) == needed.acl => Some((event.id, is_deny == is_added)),
            _ => None,
        });
        if let Some((taken, true)) = change {
            chain.truncate(index + 1);
            chain.extend(trace.chain(taken));
        }
        Some(needed)
    }

    /// How it stands, without a full stop: `billing lacks Read on the group billing`.
    pub fn sentence(&self) -> String {
        let (user, permission) = (self.acl.user(), permission_text(&self.acl));
        match &self.deny {
            Some(_) => format!("a Deny forbids the user {user} {permission}"),
            None if self.is_held => format!("the user {user} has {permission}"),
            None => format!("the user {user} lacks {permission}"),
        }
    }

    /// What is wrong and what helps, and the command for that. The command is empty if the user has the right by now.
    pub fn cure(&self) -> (String, String) {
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

/// `Read on the topic orders`.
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
