//! All integration tests of the library in one program, so that the linker runs only once.

mod files;
mod handbook;
mod search;
