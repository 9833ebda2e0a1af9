//! Who a client is. Passwords end here: the engine and the journal get only the user, and whether it has authenticated.

mod authentication;
mod scram;
mod users;

pub(crate) use authentication::Authentication;
pub(crate) use scram::{Credential, Scram};
pub use users::Users;
