//! Users and ACLs (`ScramControlManager`, `AclControlManager`). A user's password is one of its configs.

use super::Controller;
use crate::base::ErrorCode;
use crate::node::Ctx;
use crate::trace::{Fact, Permission};
use crate::wire::{Acl, MetadataRecord};

impl Controller {
    /// Writes the users and ACLs with which the cluster starts, unless an earlier controller has (`BootstrapMetadata`).
    pub(super) fn write_first_access(&mut self, ctx: &Ctx) {
        if self.image.configs.all().is_empty() && self.image.brokers.is_empty() {
            for record in self.first_access.clone().iter() {
                self.write(record.clone(), ctx.cause());
            }
        }
    }

    /// Adds or removes exactly this ACL. Succeeds even if nothing changes.
    ///
    /// # Errors
    /// `POLICY_VIOLATION` if there would be more than [`Acl::MAX`] ACLs.
    pub(super) fn alter_acl(&mut self, acl: &Acl, is_added: bool, ctx: &mut Ctx) -> Result<(), ErrorCode> {
        // The ACL to add exists already, or the one to remove does not.
        if self.image.acls.contains(acl) == is_added {
            return Ok(());
        }
        if is_added && self.image.acls.len() >= Acl::MAX {
            return Err(ErrorCode::PolicyViolation);
        }
        let cause = ctx.record_as_cause(Fact::AclChanged {
            permission: Permission::new(
                acl.user(),
                acl.operation,
                acl.resource_type,
                &acl.name,
                ctx.dictionary(),
            ),
            is_deny: acl.is_deny,
            is_added,
        });
        let acl = acl.clone().into();
        self.write(MetadataRecord::AccessControlEntry { acl, is_added }, cause);
        Ok(())
    }
}
