//! Tests of the quorum.

mod elections;
mod net;
mod replication;
mod storm;
