//! `partitura serve`: real Kafka clients on the simulated cluster.
//!
//! ```text
//! client ⇄ TCP ⇄ server ⇄ gateway ⇄ World
//!                            ↓ journal
//!                         the page: a second World, which replays it
//! ```
//!
//! - The [`Gateway`] translates between Kafka's bytes and the engine's requests. It has no socket and no clock.
//! - `api` has the translation of each request, and `records` that of record batches.
//! - [`serve`] adds the ports, the wall clock, the HTTP API and the command under test.
//!
//! **Invariant:** the brokers of the engine decide. The gateway refuses only what is wrong with the bytes, or with a
//! name that it cannot translate, and what is beyond its [`ServeLimits`].

mod api;
mod gateway;
mod limits;
mod records;
mod security;
mod server;
mod verdict;

pub use api::offered_versions;
pub use gateway::{ActionError, Condition, Endpoint, ErrorOrder, Gateway, Outgoing};
pub use limits::ServeLimits;
pub use security::Users;
pub use server::{Ready, ServeOptions, Served, serve};
pub use verdict::ServeVerdict;

/// 128 random bits, as hexadecimal digits.
fn random_text() -> Result<String, String> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| format!("the system has no random numbers: {error}"))?;
    Ok(format!("{:032x}", u128::from_le_bytes(bytes)))
}
