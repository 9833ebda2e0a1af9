//! The views of a run. Each has a folder with its name on the screen.

pub mod brokers;
pub mod groups;
pub mod keys;
pub mod log;
pub mod queue;
pub mod retries;
pub mod system;
