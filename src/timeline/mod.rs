//! The run over virtual time: throughput and lag, what happened when, and where the walkthrough's steps are.
//!
//! [`layout`] is pure, and `view` draws it.

pub mod layout;

#[cfg(target_arch = "wasm32")]
mod lanes_view;
#[cfg(target_arch = "wasm32")]
mod tools_view;
#[cfg(target_arch = "wasm32")]
mod view;

#[cfg(target_arch = "wasm32")]
pub use view::{Shown, Timeline, move_playhead};
