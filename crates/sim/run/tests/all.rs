//! All integration tests of the crate in one program, so that the linker runs only once.

mod links;
mod practice;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
