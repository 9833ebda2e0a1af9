//! Tests of the active controller's decisions.

mod administrator;
mod desk;
mod elections;
mod life_of_a_broker;
mod proposals;
mod quorum;
