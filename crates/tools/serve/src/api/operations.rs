//! Authorization of real clients. A client that has not authenticated is `User:ANONYMOUS`.

use super::Context;
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::{AclOperation, AdminApi, Login, Permissions, ResourceType};

/// Returns the wire code of an ACL operation. The engine lists operations in Kafka's order, but without `UNKNOWN` and
/// `ANY`.
pub(super) fn operation_code(operation: AclOperation) -> i8 {
    operation as i8 + 2
}

impl Context<'_> {
    /// Returns the permissions of the connection's user, or `None` if the cluster has no authorizer.
    pub(super) fn permissions(&self) -> Option<Permissions<'_>> {
        let is_secured = self.world.setup().broker.is_secured;
        let user = self.state.authentication.user().map_or(Login::ANONYMOUS, |user| user);
        is_secured.then(|| self.world.authorizer().of_user(user))
    }

    /// Authorizes a request that the gateway answers by itself. The simulated broker authorizes all others.
    pub(super) fn authorize(&self, api: AdminApi, name: &str) -> Result<(), ErrorCode> {
        self.permissions().map_or(Ok(()), |user| api.check(&user, name))
    }

    /// Returns the authorized operations on a resource as a bit field (KIP-430), or `i32::MIN` if the client did not
    /// request them.
    pub(super) fn operations(&self, is_asked: bool, resource_type: ResourceType, name: &str) -> i32 {
        if !is_asked {
            return i32::MIN;
        }
        let user = self.permissions();
        let allowed = (resource_type.operations().iter())
            .filter(|operation| user.is_none_or(|user| user.allows(**operation, resource_type, name)));
        allowed.map(|operation| 1 << operation_code(*operation)).sum()
    }
}

/// Returns the error message for a missing permission on the cluster. Kafka's message also quotes the whole request.
pub(super) fn missing_permission_message(operation: &str) -> String {
    format!("Request needs {operation} permission.")
}
