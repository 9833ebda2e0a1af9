//! The page's allocator, and a way to measure how much memory a value takes.

/// The global allocator, which counts the allocated bytes. The standard allocator took a tenth of a run's time.
#[cfg(target_arch = "wasm32")]
#[global_allocator]
static HEAP: cap::Cap<talc::wasm::WasmDynamicTalc> =
    cap::Cap::new(talc::wasm::new_wasm_dynamic_allocator(), usize::MAX);

/// The bytes that the page has allocated now. Natively they are not counted, and this is 0.
pub fn allocated() -> usize {
    #[cfg(target_arch = "wasm32")]
    return HEAP.allocated();
    #[cfg(not(target_arch = "wasm32"))]
    0
}

/// Calls `make`, and returns its result with the number of bytes by which the heap grew.
#[cfg(target_arch = "wasm32")]
pub(crate) fn weigh<T>(make: impl FnOnce() -> T) -> (T, usize) {
    let before = HEAP.allocated();
    let made = make();
    (made, HEAP.allocated().saturating_sub(before))
}

/// Calls `make`, and returns its result with a fixed, large size in bytes. Natively, only tests keep keyframes, and
/// their threads share one heap, so the real size cannot be measured.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn weigh<T>(make: impl FnOnce() -> T) -> (T, usize) {
    (make(), 7_500_000)
}
