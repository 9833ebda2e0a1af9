//! The allocator of the page, and the weight of what is made on it.

/// An allocator with a count of its bytes. The standard one took a tenth of the time of a run.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static HEAP: cap::Cap<talc::wasm::WasmDynamicTalc> =
    cap::Cap::new(talc::wasm::new_wasm_dynamic_allocator(), usize::MAX);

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
