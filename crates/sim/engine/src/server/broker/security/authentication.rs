//! Authentication (`SaslServerAuthenticator`). The handshakes are not simulated: the first request of a connection
//! takes their place.

use super::{Broker, Session};
use crate::base::Micros;
use crate::node::{Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{AuthenticationFailure, Login, Proof, ResponseBody};
use std::sync::Arc;

impl Broker {
    /// Authenticates the client, unless the connection already has a valid session for this login. So changing a
    /// password or deleting a user does not affect an open connection. Returns `None` if the client is refused.
    pub(super) fn authenticate(&mut self, to: ReplyTo, login: &Arc<Login>, ctx: &mut Ctx) -> Option<()> {
        // The connection's slot for a session, unless it is closed. An expired session, or another login's, is dropped.
        let session = self.connections.session(to)?;
        session.take_if(|session| session.login != *login || session.expires_us <= ctx.now());
        if session.is_some() {
            return Some(());
        }

        // `why` goes into the trace, and `failure` is what the client is told.
        let (why, failure) = match &login.proof {
            Proof::NoPassword => ("Unexpected Kafka request of type METADATA during SASL handshake", None),
            Proof::ExpiredCertificate => ("SSL handshake failed", Some(AuthenticationFailure::Certificate)),
            Proof::Password(shown) if self.image.configs.password_of(&login.user) != Some(shown) => (
                AuthenticationFailure::WRONG_PASSWORD,
                Some(AuthenticationFailure::Password),
            ),
            // The password is right, or the gateway or console has already authenticated the client. A maximum lifetime
            // of 0 means no expiry.
            Proof::Password(_) | Proof::Checked => {
                let expires_us = match self.config.max_reauth_us {
                    0 => Micros::MAX,
                    lifetime_us => ctx.now() + lifetime_us,
                };
                *session = Some(Box::new(Session {
                    login: login.clone(),
                    expires_us,
                    refused: Vec::new(),
                    topics: [].into(),
                }));
                return Some(());
            }
        };

        ctx.record_as_cause(Fact::ClientRefused { client: to.node, why });
        match failure {
            Some(failure) => self.answer(to, ResponseBody::SaslAuthenticate(failure), ctx),
            // The client cannot tell why its connection closes.
            None => self.hang_up(to, ctx),
        }
        None
    }
}
