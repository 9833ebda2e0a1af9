//! The details of a run: settings, processed records, the ledger, and events with their causes.
//!
//! Files without a `_view` suffix hold the data, and the views render it.

pub mod about;
pub mod captions;
pub mod computation;
mod group_menus;
pub mod keys;
pub mod lag;
pub mod ledger;
pub mod menus;
pub mod outlets;
pub mod scale;
pub mod setting_forms;
pub mod setting_sections;
pub mod settings;

#[cfg(target_arch = "wasm32")]
pub mod events_view;
#[cfg(target_arch = "wasm32")]
pub mod lag_view;
#[cfg(target_arch = "wasm32")]
pub mod ledger_view;
#[cfg(target_arch = "wasm32")]
pub mod menu_view;
#[cfg(target_arch = "wasm32")]
pub mod own_keys;
#[cfg(target_arch = "wasm32")]
pub mod reading_view;
#[cfg(target_arch = "wasm32")]
pub mod send_view;
#[cfg(target_arch = "wasm32")]
pub mod setting_row;
#[cfg(target_arch = "wasm32")]
pub mod settings_view;
#[cfg(target_arch = "wasm32")]
pub mod topics_view;
#[cfg(target_arch = "wasm32")]
pub mod why_view;
