//! Authentication and authorization on a `SASL_SSL` listener. A client authenticates once per connection, and each of
//! its requests is authorized.
//!
//! A request without a login comes from the cluster itself or from its operator. Both are super users.

mod authentication;
mod request;
mod response;

use super::Broker;
use crate::base::Micros;
use crate::node::{Ctx, ReplyTo};
use crate::wire::{Authorizer, Login, RefusedPartition, RequestBody};
use std::sync::Arc;

/// A connection whose client has authenticated.
#[derive(Debug, Clone)]
pub(super) struct Session {
    login: Arc<Login>,
    /// When the client must authenticate again (KIP-368).
    expires_us: Micros,
    /// The partitions that were denied and removed from the request in progress. The response gets an error for each.
    refused: Vec<RefusedPartition>,
    /// The missing topics that the Metadata request in progress names, but that the user may not create.
    topics: Arc<[Arc<str>]>,
}

impl Broker {
    /// The broker's authorizer, with the ACLs that it has applied.
    pub fn authorizer(&self) -> Authorizer<'_> {
        self.config.authorizer(&self.image)
    }

    /// The user of a connection. One without a login is `ANONYMOUS`.
    pub(super) fn user_of(&self, client: ReplyTo) -> &str {
        let session = self.connections.session_of(client);
        session.map_or(Login::ANONYMOUS, |session| &session.login.user)
    }

    /// Authenticates the client and authorizes the request. Returns the request without its denied parts, or `None` if
    /// nothing is left to handle.
    #[cold]
    #[inline(never)]
    pub(super) fn admitted(
        &mut self,
        to: ReplyTo,
        login: &Arc<Login>,
        body: RequestBody,
        ctx: &mut Ctx,
    ) -> Option<RequestBody> {
        self.authenticate(to, login, ctx)?;
        self.authorize(to, &login.user, body, ctx)
    }
}
