//! The calculator *How big a cluster?*: brokers, partitions, consumers and disks for one topic.
//! `docs/handbook/sizing.md` explains each formula, and names its source.
//!
//! [`SizingInputs`] give a [`ClusterSize`], whose methods produce all the text that the page and the command line show.

mod answer;
mod formulas;
mod from_run;
mod inputs;
mod load;
mod numbers;
mod playable;
mod resource;
mod size;
mod source;
mod whiteboard;

pub use answer::{BrokerBar, SizeMetric};
pub use formulas::SizingFormula;
pub use inputs::{InputSection, SizingInput, SizingInputs};
pub use load::{ClusterLoad, PartitionNeed};
pub use playable::PlayableRun;
pub use resource::BrokerResource;
pub use size::ClusterSize;
pub use source::SizingSource;
pub use whiteboard::WhiteboardStep;

#[cfg(test)]
mod tests;
