//! The web UI. Run logic lives in `partitura-run`, and diagram layout in `partitura-scene`.
//!
//! The binaries in `src/bin` are the entry points. The linker keeps only the code that each one uses.

// Only the re-exports at the end are public API, so `pub` elsewhere means visible to the other modules.
#![allow(unreachable_pub)]
// Most of the crate runs only in a browser. The lints for wasm find unused code.
#![cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]

mod app;
#[cfg(not(target_arch = "wasm32"))]
mod articles;
mod board;
mod browser;
mod challenge;
mod class;
mod compare;
mod components;
mod console;
mod context;
mod dialogs;
mod handbook;
mod interview;
mod keyboard;
mod lesson;
mod live;
mod panel;
mod practice;
mod presets;
mod search;
mod site;
mod slides;
mod stage;
mod stage_foot;
mod start;
mod store;
mod timeline;
mod views;
mod worker;

#[cfg(not(target_arch = "wasm32"))]
pub use articles::write as write_articles;
#[cfg(target_arch = "wasm32")]
pub use {app::mount as start_app, worker::register as start_worker};
