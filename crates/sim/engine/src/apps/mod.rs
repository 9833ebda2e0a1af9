//! Everything in a run that is not Kafka: the workload, the applications, and the systems around the cluster.

pub mod application;
pub(crate) mod command;
pub mod consumer_app;
pub(crate) mod ctx;
pub(crate) mod producer_app;
pub(crate) mod share_app;
pub mod systems;
pub mod workload;

pub use command::ConsumerCall;
pub use producer_app::GeneratedRecord;
