//! Record batches in message format v2, as bytes.
//!
//! The batches of real clients are kept as they came. The decoder of `kafka-protocol` cannot do that: it keeps headers
//! in a map, so it drops those with a repeated name.

mod codec;
mod header;
mod incoming;
mod outgoing;
mod payloads;
mod record;

pub(crate) use incoming::{BatchRefusal, DecompressionBudget};
pub(crate) use outgoing::write_entry;
pub(crate) use payloads::Payloads;
