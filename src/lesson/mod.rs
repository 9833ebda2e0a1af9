//! A lesson on the page: its questions and texts, and the line above the picture.

pub mod caption;
pub mod progress;
pub mod text;
