//! Tracks each client's last authentication or authorization failure, and the last exception that its application
//! received.

use partitura_engine::base::{ErrorCode, Micros, NodeId, ShortMap};
use partitura_engine::trace::{Event, Fact, Permission};
use partitura_engine::wire::AuthenticationFailure;

/// A refused client tries again within this time.
const QUIET_US: Micros = 2_500_000;

/// The recent authentication and authorization failures of the clients.
#[derive(Debug, Clone, Default)]
pub struct Refusals {
    /// When each client last failed to authenticate.
    authentication_failed_us: ShortMap<NodeId, Micros>,
    denied: ShortMap<NodeId, Permission>,
    /// The last exception of each client since the ACLs last changed, with its event.
    exceptions: ShortMap<NodeId, (Event, &'static str)>,
}

impl Refusals {
    /// Notes what `event` says about a client: that it failed to authenticate, was denied a permission, or threw an
    /// exception to its application. An ACL change discards the exceptions, which describe the earlier ACLs.
    #[cold]
    pub(super) fn absorb(&mut self, event: &Event) {
        let mut note_exception = |exception| _ = self.exceptions.insert(event.node, (*event, exception));
        match event.fact {
            Fact::ClientRefused { client, .. } => _ = self.authentication_failed_us.insert(client, event.at),
            Fact::Denied { client, permission } => _ = self.denied.insert(client, permission),
            Fact::AclChanged { .. } => self.exceptions.clear(),
            Fact::AuthenticationFailed { exception } => note_exception(exception),
            Fact::SendTimedOut => note_exception("TimeoutException: not present in metadata"),
            Fact::RecordsFailed {
                error: ErrorCode::RequestTimedOut,
                ..
            } => note_exception("TimeoutException: Expiring records"),
            // A consumer reports a failed authentication by its error code, and not by the name of the exception.
            Fact::CallThrew { exception, .. } if exception == ErrorCode::SaslAuthenticationFailed.name() => {
                note_exception(AuthenticationFailure::Password.exception());
            }
            Fact::NotAuthorized { error, permission, .. } => {
                note_exception(match error {
                    ErrorCode::GroupAuthorizationFailed => "GroupAuthorizationException",
                    ErrorCode::TopicAuthorizationFailed => "TopicAuthorizationException",
                    ErrorCode::TransactionalIdAuthorizationFailed => "TransactionalIdAuthorizationException",
                    _ => "ClusterAuthorizationException",
                });
                self.denied.insert(event.node, permission);
            }
            _ => {}
        }
    }

    /// Returns the clients that failed to authenticate within the last `QUIET_US`.
    pub fn unauthenticated(&self, now_us: Micros) -> impl Iterator<Item = NodeId> {
        let lately = self.authentication_failed_us.iter();
        lately.filter_map(move |(client, at_us)| (now_us < at_us + QUIET_US).then_some(*client))
    }

    /// Returns each client that was ever denied a request, with the permission that its last denied request needed.
    pub fn denied(&self) -> impl Iterator<Item = (NodeId, Permission)> {
        self.denied.iter().map(|(client, permission)| (*client, *permission))
    }

    /// Returns the last exception of a client, with its event. Unless the client is still refused, the exception
    /// expires after `QUIET_US`.
    pub fn exception(&self, client: NodeId, is_refused: bool, now_us: Micros) -> Option<(Event, &'static str)> {
        let last = self.exceptions.get(&client).copied();
        last.filter(|(event, _)| is_refused || now_us < event.at + QUIET_US)
    }
}
