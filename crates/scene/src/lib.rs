//! What the page shows of a run, as plain data: rows, rectangles and labels. Each view has a module with its name on
//! the screen. The app turns a scene into HTML and SVG.
//!
//! **Invariant:** nothing here knows a browser, or decides anything about Kafka.

pub mod alerts;
pub mod brokers;
pub mod clients;
pub mod compare;
mod controllers;
pub mod destination;
pub mod details;
pub mod disks;
pub mod drawing;
pub mod flow;
pub mod groups;
mod join;
pub mod keys;
pub mod lesson;
pub mod log;
pub mod menu;
mod other_brokers;
mod outbox;
pub mod palette;
pub mod panel;
pub mod process;
pub mod queue;
pub mod real_clients;
mod regions;
pub mod retries;
mod schemas;
mod security;
pub mod shown;
pub mod slides;
pub mod system;
pub mod timeline;
pub mod topic_bar;
pub mod trouble_marks;
mod windows;
mod worst_first;
