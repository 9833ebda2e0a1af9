//! The gateway with a client of our own, in virtual time. Real clients are in `tests/clients` of the project.

mod client;
mod fuzz;
mod records;
mod samples;
mod verdict;
