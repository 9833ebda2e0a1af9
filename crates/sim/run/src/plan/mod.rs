//! What a run is made from, and how it is written as a link or handed out.

pub(crate) mod action;
pub mod definition;
pub(crate) mod design;
pub mod free_mode;
pub mod handout;
pub mod link;
pub mod live_change;
pub(crate) mod scripted;
pub mod stored_tabs;
