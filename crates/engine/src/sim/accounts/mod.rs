//! Accounts that the world keeps up to date while it runs. They only read the nodes.

pub(crate) mod audit;
pub(crate) mod availability;
mod repeats;
