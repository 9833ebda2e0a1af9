//! `partitura serve`: real Kafka clients on the simulated cluster.
//!
//! ```text
//! client ⇄ TCP ⇄ server ⇄ gateway ⇄ World
//!                            ↓ journal
//!                         the page: a second World, which replays it
//! ```
//!
//! - The [`Gateway`] translates between Kafka's bytes and the engine's requests. It has no socket and no clock.
//! - `api` translates each request, and `records` translates record batches.
//! - `security` handles users and the SASL exchange.
//! - [`serve`] adds the ports, TLS, the wall clock, the HTTP API and the command under test. A [`TestCluster`] does the
//!   same in-process for Rust tests.
//!
//! **Invariant:** the engine's brokers make the decisions. The gateway rejects only invalid bytes, malformed requests,
//! names it cannot translate, and anything that exceeds its [`ServeLimits`].

mod api;
mod error;
mod gateway;
mod limits;
mod records;
pub mod scenario;
mod security;
mod server;
mod verdict;

pub use api::offered_versions;
pub use error::ServeError;
pub use gateway::{ActionError, Condition, ConditionNotMet, Endpoint, ErrorInjection, Gateway, Outgoing};
pub use limits::ServeLimits;
pub use security::Users;
pub use server::{Certificate, ServeOptions, ServeOutcome, ServerAddresses, TestCluster, serve};
pub use verdict::ServeVerdict;

/// 128 random bits, as hexadecimal digits.
fn random_text() -> Result<String, ServeError> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes)
        .map_err(|error| ServeError::io("get random numbers")(std::io::Error::other(error.to_string())))?;
    Ok(format!("{:032x}", u128::from_le_bytes(bytes)))
}
