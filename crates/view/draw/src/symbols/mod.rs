//! The shared symbols for producers, consumers, partitions and so on. Views never draw these themselves, so each looks
//! the same in every picture.
//!
//! A record is a [`Tile`](crate::Tile), or a [`dot()`] if there are too many to follow.

mod badge;
mod card;
mod consumer;
mod consumer_card;
mod crown;
mod disc;
mod dot;
mod lane;
mod lock;
mod machines;
mod producer;
mod session;
mod stack;
mod stripes;
mod systems;
mod workers;

pub use crate::tile::empty_slots;
pub use badge::Badge;
pub use card::{card, dead_card, empty_card};
pub use consumer::{ConsumerStatus, ConsumerSymbol};
pub use consumer_card::ConsumerCard;
pub use crown::{CrownState, crown, crown_outline};
pub use disc::{again_symbol, cross_symbol, no_entry_symbol, tick_symbol};
pub use dot::dot;
pub use lane::{commit_mark, cursor, lane, more_records, open_lane, skipped_records, watermark};
pub use lock::{door_key, padlock};
pub use machines::machines;
pub use producer::{producer, producers};
pub use session::{SessionState, heart, ring, session};
pub use stack::Stack;
pub use stripes::{striped, striped_records};
pub use systems::{cylinder, cylinder_paths, plug};
pub use workers::Workers;
