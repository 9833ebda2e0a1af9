//! The page: what a person sees and touches. Natively, only the parts are compiled that need no browser.
//!
//! State, actions and views are separate: [`session`] is independent of pixels, the pure files of the other rooms turn it into
//! rows and places, and only the files that are compiled for wasm touch the page.

// Only `main`, the command line and the tests use this library, so `pub` means: for the other modules.
#![allow(unreachable_pub)]
// Natively, many parts have no caller, because the views that use them are missing.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code, unused_imports))]

#[macro_use]
mod table;

mod compare;
mod export;
mod format;
mod groups;
mod lens;
mod logs;
mod queues;
mod retries;
mod session;
mod slide;
mod stage;
mod system;
mod timeline;
mod ui;
mod walk;
mod why;

#[cfg(target_arch = "wasm32")]
mod app;
#[cfg(target_arch = "wasm32")]
mod msg;

#[cfg(target_arch = "wasm32")]
pub use app::mount;

// For the command line and the tests.
pub use groups::described::Printed;
pub use session::Session;
pub use session::console::ConsoleRun;
pub use session::link::Link;
pub use stage::Palette;
pub use walk::live::{Copy, Picture};
