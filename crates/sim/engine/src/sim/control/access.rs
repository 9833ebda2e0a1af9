//! How the operator of a secured cluster creates users and grants ACLs.

use crate::base::{Dictionary, EventId, Micros, NodeId, TopicIndex};
use crate::node::NodeCommand;
use crate::setup::Setup;
use crate::sim::{Command, World};
use crate::wire::{
    Acl, AdminRequest, Authorizer, ConfigEntry, Credentials, ForwardedRequest, Login, Message, RequestBody,
};
use std::sync::Arc;

/// How long a new client waits for its permissions to reach the brokers.
const ACL_PROPAGATION_US: Micros = 250_000;

/// The ACLs that the operator has granted to clients. Each is granted only once, so a revoked ACL stays revoked.
#[derive(Debug, Clone, Default)]
pub(in crate::sim) struct GrantedAcls {
    acls: Vec<Acl>,
    /// When the most recently granted ACL should have reached the brokers.
    ready_us: Micros,
}

impl GrantedAcls {
    pub(in crate::sim) fn at_start(setup: &Setup) -> Self {
        let acls = if setup.broker.is_secured {
            setup.required_acls()
        } else {
            Vec::new()
        };
        Self { acls, ready_us: 0 }
    }
}

impl World {
    /// Creates the user and the ACLs of a client that joins a secured cluster. Returns the time at which the client may
    /// start.
    pub(in crate::sim) fn grant_acls(&mut self, permissions: &dyn Fn(&Setup) -> Vec<Acl>, cause: EventId) -> Micros {
        if !self.setup.broker.is_secured {
            return self.now;
        }
        for acl in permissions(&self.setup) {
            // Skip an ACL that was granted before, even if it has not reached the brokers yet.
            let granted = &self.operations.granted_acls.acls;
            let of_user = || granted.iter().filter(|own| own.principal == acl.principal);
            if of_user().any(|own| own.operation == acl.operation && own.covers(acl.resource_type, &acl.name)) {
                continue;
            }
            // The first ACL of a user also creates the user, unless it has a password already.
            if of_user().next().is_none() && self.image().configs.password_of(acl.user()).is_none() {
                let password = vec![ConfigEntry::password(acl.user(), Some(Login::PASSWORD))];
                self.ask_controller_for_client(AdminRequest::AlterDynamicConfigs(password), cause);
            }
            self.operations.granted_acls.acls.push(acl.clone());
            self.operations.granted_acls.ready_us = self.now + ACL_PROPAGATION_US;
            // `true` adds the ACL.
            let request = self.alter_acl(acl, true);
            self.ask_controller_for_client(request, cause);
        }
        self.operations.granted_acls.ready_us.max(self.now)
    }

    /// Returns an authorizer with the latest ACLs, which the brokers may not have applied yet.
    #[must_use]
    pub fn authorizer(&self) -> Authorizer<'_> {
        self.setup.broker.authorizer(self.image())
    }

    /// Returns the request that adds or removes an ACL. Without an authorizer in the cluster, records that `command`
    /// had no effect and returns `None`.
    pub(in crate::sim) fn acl_request(&mut self, acl: Acl, is_added: bool, command: &Command) -> Option<AdminRequest> {
        if !self.setup.broker.is_secured {
            self.had_no_effect(command, "only a cluster with security.protocol=SASL_SSL has ACLs");
            return None;
        }
        Some(self.alter_acl(acl, is_added))
    }

    fn alter_acl(&mut self, acl: Acl, is_added: bool) -> AdminRequest {
        // The trace names the user and the resource by their ids, and a node cannot add to the dictionary.
        self.intern_key(acl.user());
        self.intern_key(&acl.name);
        let acl = Box::new(acl);
        AdminRequest::AlterAcl { acl, is_added }
    }

    /// Gives the producers of a topic whatever they lack: a valid login, its password in the cluster, and their ACLs.
    pub(in crate::sim) fn fix_credentials(&mut self, topic: TopicIndex, command: &Command, cause: EventId) {
        let user = self.setup.user_of_producers(topic);
        // There is no login if the cluster is not secured.
        let Some(valid) = self.setup.login(&user, Credentials::Valid) else {
            return self.had_no_effect(command, "the producers have valid credentials");
        };
        let is_wrong = |number: &u8| self.producer(*number).is_some_and(|own| own.login() != Some(&valid));
        let wrong: Vec<u8> = self.setup.producers_of(topic).filter(is_wrong).collect();
        let mut missing = self.setup.permissions_of_producers(topic);
        missing.retain(|acl| !self.image().acls.contains(acl));
        let has_password = self.image().configs.password_of(&user) == Some(Login::PASSWORD);
        if wrong.is_empty() && missing.is_empty() && has_password {
            return self.had_no_effect(command, "the producers have valid credentials");
        }

        for number in wrong {
            self.send_command(NodeId::Producer(number), NodeCommand::SetLogin(valid.clone()), cause);
        }
        if !has_password {
            let password = vec![ConfigEntry::password(&user, Some(Login::PASSWORD))];
            self.ask_controller(AdminRequest::AlterDynamicConfigs(password), command, cause);
        }
        for acl in missing {
            // `true` adds the ACL.
            if let Some(request) = self.acl_request(acl, true, command) {
                self.ask_controller(request, command, cause);
            }
        }
    }

    /// Adds to the dictionary the user and resource names of the authenticated requests that a node has just sent.
    #[cold]
    pub(in crate::sim) fn learn_names_in_requests(&mut self) {
        for (_, message, ..) in &self.outbox.messages {
            if let Message::Request(request) = message
                && let Some(login) = &request.login
            {
                learn_names(&mut self.dictionary, &login.user, &request.body);
            }
        }
    }
}

/// Adds to the dictionary the names that a broker needs to record a denial of this request. A node cannot add names
/// itself.
pub(in crate::sim) fn learn_names(dictionary: &mut Arc<Dictionary>, user: &str, request: &RequestBody) {
    let of_acl = match request {
        RequestBody::Envelope(envelope) if let ForwardedRequest::AlterAcl { acl, .. } = &envelope.request => {
            Some([acl.user(), &acl.name])
        }
        _ => None,
    };
    let needed = request.needs().map(|need| need.name);
    for name in needed.chain([user]).chain(of_acl.into_iter().flatten()) {
        // Keyframes share the dictionary, so only a new name should trigger the copy-on-write.
        if dictionary.find_key(name).is_none() {
            Arc::make_mut(dictionary).key(name);
        }
    }
}
