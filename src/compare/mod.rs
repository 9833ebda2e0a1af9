//! Two runs side by side.

pub mod table;
