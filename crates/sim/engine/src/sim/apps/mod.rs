//! Runs the parts of a world that are not Kafka: sources, applications, other systems and the second region.

pub(super) mod applications;
pub(super) mod monitor;
pub(super) mod operations;
pub(super) mod operator;
mod redrive;
pub(super) mod regions;
pub(super) mod source;
pub(super) mod systems;
