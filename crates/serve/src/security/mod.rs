//! Who a client is. Passwords end here: the engine and the journal get only the user, and whether it has signed in.

mod scram;
mod sign_in;
mod users;

pub(crate) use scram::{Credential, Scram};
pub(crate) use sign_in::SignIn;
pub use users::Users;
