//! Checks what a user sees against an independent count, for `partitura storm --screen`.
//!
//! `partitura-invariants` checks what Kafka does. This crate checks what the page and the report say about it:
//! [`screen`] has their numbers, and [`stage`] the sentences of the stage.

pub mod legibility;
pub mod screen;
pub mod stage;
