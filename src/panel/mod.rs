//! The panel beside the picture: *Settings*, *Read*, *Events* and *Result*.

pub mod events;
pub mod read;
pub mod result;
pub mod settings;
