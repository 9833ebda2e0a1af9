//! The view model of a run, as plain data: rows, rectangles and labels. Each of the [`views`] has a module named after
//! its on-screen title. Most produce a [`drawing`]. The app turns the others into tables.
//!
//! **Invariant:** nothing here depends on a browser, or decides anything about Kafka.

mod alerts;
pub mod choices;
pub mod compare;
pub mod computation;
pub mod design_picture;
pub mod destination;
pub mod details;
pub mod drains;
pub mod drawing;
mod failover;
pub mod lesson;
pub mod marks;
pub mod menu;
pub mod palette;
pub mod panel;
mod permissions;
#[cfg(test)]
mod playing;
pub mod process;
mod rates;
pub mod real_clients;
mod sessions;
pub mod shown;
pub mod slides;
pub mod stage;
pub mod status_line;
pub mod style;
pub mod symptom_marks;
pub mod target;
pub mod timeline;
pub mod topic_bar;
pub mod views;
mod worst_first;

#[cfg(test)]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
