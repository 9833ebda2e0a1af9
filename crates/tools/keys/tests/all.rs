//! All integration tests of the crate in one program, so that the linker runs only once.

mod counts;
mod data_tools;
mod dumps;
mod exports;
mod files;
mod import;
mod messy;
mod missing_keys;
mod reported;
mod sample_bias;
mod tools;
mod topics;
