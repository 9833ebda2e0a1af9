//! SASL authentication of real clients. Passwords never leave the gateway: the engine and the journal learn only the
//! user, and whether it has authenticated.

mod authentication;
mod scram;
mod users;

pub(crate) use authentication::Authentication;
pub(crate) use scram::{Credential, Scram};
pub use users::Users;
