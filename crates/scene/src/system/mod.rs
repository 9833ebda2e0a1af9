//! The view *System* shows a run as a whole: who writes to which topic, who reads it, and the systems around Kafka.
//!
//! [`SystemScene`] holds the data of one moment: trees of [cards](card::Card), each of which feeds its children.
//! `src/views/system` draws it.

pub mod card;
mod groups;
mod marks;
pub mod operations;
mod other_brokers;
mod regions;
pub mod scene;
mod service;
mod topics;

pub use scene::SystemScene;

pub(crate) fn draw(sheet: &mut crate::drawing::sheet::Sheet) {
    sheet.nothing_to_show("The map");
}
