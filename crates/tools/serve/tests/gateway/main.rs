//! The gateway with a client of our own, in virtual time. Real clients are in `tests/clients` of the project.

mod admin;
mod authentication;
mod client;
mod describing;
mod fetch_sessions;
mod for_tests;
mod fuzz;
mod permissions;
mod reading;
mod records;
mod samples;
mod share;
mod test_cluster;
mod verdict;
mod wrong_input;
