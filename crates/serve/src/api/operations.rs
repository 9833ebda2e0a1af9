//! What a real client may do. One that has not authenticated is `User:ANONYMOUS`.

use super::Context;
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::{AclOperation, AdminApi, Login, Permissions, ResourceType};

/// The number of an operation on the wire. The engine has them in Kafka's order, after `UNKNOWN` and `ANY`.
pub(super) fn operation_code(operation: AclOperation) -> i8 {
    operation as i8 + 2
}

impl Context<'_> {
    /// `None` if the cluster has no authorizer.
    pub(super) fn permissions(&self) -> Option<Permissions<'_>> {
        let is_secured = self.world.setup().broker.is_secured;
        let user = self.state.authentication.user().map_or(Login::ANONYMOUS, |user| user);
        is_secured.then(|| self.world.authorizer().of_user(user))
    }

    /// Checks a call that the gateway answers by itself. A broker checks all others.
    pub(super) fn authorize(&self, api: AdminApi, name: &str) -> Result<(), ErrorCode> {
        self.permissions().map_or(Ok(()), |user| api.check(&user, name))
    }

    /// The allowed operations on a resource as bits (KIP-430), if the request has asked for them.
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

/// The message of some refusals on the cluster. Kafka's has the whole request in it.
pub(super) fn needing(operation: &str) -> String {
    format!("Request needs {operation} permission.")
}
