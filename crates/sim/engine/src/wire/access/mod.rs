//! Authentication and authorization: the credentials of clients, ACLs, and the permissions that each request needs.

mod acl;
mod admin_api;
mod authorizer;
mod login;
mod needs;

pub use acl::{Acl, AclOperation, PatternType, ResourceType};
pub use admin_api::AdminApi;
pub use authorizer::{Authorizer, Permissions, SuperUsers};
pub use login::{AuthenticationFailure, Credentials, Login, Proof};
pub(crate) use needs::RequiredPermission;
