//! The menu of a permission, which grants it or removes an ACL that allows or denies it.

use super::{Menu, MenuAction, entry};
use partitura_engine::sim::{Command, World};
use partitura_run::derived::why::permission_text;

/// Builds the menu of the permission at `index` among those that the clients need. `None` if the index is out of range.
pub(super) fn menu(index: u16, world: &World) -> Option<Menu> {
    let permission = crate::permissions::needed(world).into_iter().nth(index.into())?;
    let mut entries = Vec::new();
    let mut has_allow_acl = false;
    // Each ACL that allows or denies the permission can be removed. If none allows it, one can be added.
    for acl in world.authorizer().of_user(permission.user()).deciding(&permission) {
        has_allow_acl |= !acl.is_deny;
        let label = if acl.is_deny { "Remove the Deny" } else { "Take it away" };
        let note = format!("Removes the ACL “{acl}” of {}.", acl.principal);
        let is_added = false;
        entries.push(entry(label, note, MenuAction::Act(Command::for_acl(acl, is_added))));
    }
    if !has_allow_acl {
        let note = format!("Adds the ACL “{permission}” of {}.", permission.principal);
        let is_added = true;
        let add_acl = Command::for_acl(&permission, is_added);
        entries.push(entry("Give it", note, MenuAction::Act(add_acl)));
    }
    let title = format!("{}: {}", permission.user(), permission_text(&permission));
    Some(Menu { title, entries })
}
