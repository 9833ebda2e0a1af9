//! Turns a panic into a violation of `no-panic`, so that a sweep goes on and the storm can be shrunk.

use crate::Violation;
use std::cell::Cell;
use std::panic::{self, AssertUnwindSafe};
use std::sync::Once;

thread_local! {
    /// Whether this thread is inside [`catch_panic`].
    static IS_CATCHING: Cell<bool> = const { Cell::new(false) };
    /// The message and the location of the panic that is unwinding to [`catch_panic`].
    static MESSAGE: Cell<Option<String>> = const { Cell::new(None) };
}

/// Runs `work`, which generates or plays the storm with that seed.
///
/// # Errors
/// A violation of `no-panic`, with the message and the location of the panic. The panic is not printed.
pub fn catch_panic<T>(seed: u64, work: impl FnOnce() -> T) -> Result<T, Box<Violation>> {
    // While `IS_CATCHING` is set on this thread, the hook stores a panic in `MESSAGE` instead of printing it.
    static HOOK: Once = Once::new();
    HOOK.call_once(install_hook);

    let was_catching = IS_CATCHING.replace(true);
    let result = panic::catch_unwind(AssertUnwindSafe(work));
    IS_CATCHING.set(was_catching);

    result.map_err(|_| {
        Box::new(Violation {
            invariant: "no-panic",
            seed,
            at: None,
            message: MESSAGE.take().unwrap_or_else(|| "something panicked".to_owned()),
            chain: Vec::new(),
            lines: Vec::new(),
        })
    })
}

/// Only a panic hook learns the location. Panics outside [`catch_panic`] are printed as usual.
fn install_hook() {
    let usual_hook = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        if !IS_CATCHING.get() {
            return usual_hook(info);
        }
        let message = info.payload_as_str().unwrap_or("something panicked");
        MESSAGE.set(Some(match info.location() {
            Some(location) => format!("{message} ({location})"),
            None => message.to_owned(),
        }));
    }));
}
