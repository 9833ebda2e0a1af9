//! Who may do what: what a client shows when it signs in, ACLs, and the rights that each request needs.

mod acl;
mod admin_api;
mod authorizer;
mod login;
mod needs;

pub use acl::{Acl, AclOperation, PatternType, ResourceType};
pub use admin_api::AdminApi;
pub use authorizer::{Authorizer, Permissions, SuperUsers};
pub use login::{Credentials, Login, Proof, SignInFailure};
pub(crate) use needs::Need;
