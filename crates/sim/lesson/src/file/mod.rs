//! Reads and writes the file of a scenario.

pub(crate) mod doubts;
pub(crate) mod error;
pub(crate) mod error_collector;
pub(crate) mod lists;
pub(crate) mod parse;
pub(crate) mod reader;
pub(crate) mod script;
pub(crate) mod settings;
pub(crate) mod step;
pub(crate) mod upgrade;
pub(crate) mod write;
