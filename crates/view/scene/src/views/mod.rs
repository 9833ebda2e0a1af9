//! The views of a run. Each has a folder that is named like the view on the screen.

pub(crate) mod brokers;
mod clients;
pub(crate) mod controllers;
mod disks;
pub mod flow;
pub mod groups;
pub(crate) mod join;
pub mod keys;
pub mod log;
pub(crate) mod other_brokers;
pub(crate) mod outbox;
pub(crate) mod regions;
pub(crate) mod schemas;
pub(crate) mod security;
pub mod system;
mod table;
pub(crate) mod windows;

pub use table::{DRAWN_VIEWS, DrawnView, legend};
