//! All integration tests of the command line in one program, so that the linker runs only once.

mod cases;
mod challenge;
mod cli;
mod compat;
mod effective;
mod import;
mod keys;
mod lags;
mod links;
mod older_files;
mod program;
mod redeployments;
mod report;
mod retries;
mod share_cases;
mod size;
