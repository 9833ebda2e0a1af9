//! Tests of the active controller's decisions.

mod administrator;
mod elections;
mod harness;
mod life_of_a_broker;
mod proposals;
mod quorum;
