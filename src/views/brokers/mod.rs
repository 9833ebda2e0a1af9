//! The view *Brokers*: partitions as rows, brokers as columns, replicas as cells, records in flight above them.

pub mod flights;
pub mod parts;
pub mod picture;

pub use flights::FlightHandle;
pub use parts::px;
pub use picture::{Stage, use_size};
