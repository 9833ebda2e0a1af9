//! Tests of consumers and their group, with simplified brokers.

mod cooperative;
mod failures;
mod group;
mod little_broker;
mod little_world;
mod reading;
mod static_members;
