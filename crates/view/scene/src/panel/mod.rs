//! What the panel shows: the settings, the lag, and the result of a run.

pub mod about;
pub mod events;
pub mod lag;
pub mod lesson_settings;
pub mod read;
mod remedies;
pub mod result;
pub mod scale;
pub mod setting_forms;
pub mod setting_search;
pub mod setting_sections;
pub mod settings;
pub mod verdict;
