//! The allocator of the page, and the weight of what is made on it.

/// The standard allocator, with a count of its bytes.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static HEAP: cap::Cap<std::alloc::System> = cap::Cap::new(std::alloc::System, usize::MAX);

/// Makes something, and returns it with the bytes that it has allocated.
#[cfg(target_arch = "wasm32")]
pub(super) fn weigh<T>(make: impl FnOnce() -> T) -> (T, usize) {
    let before = HEAP.allocated();
    let made = make();
    (made, HEAP.allocated().saturating_sub(before))
}

/// Natively only tests keep keyframes, and their threads share one heap. So each keyframe counts as a large one.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn weigh<T>(make: impl FnOnce() -> T) -> (T, usize) {
    (make(), 5_000_000)
}
