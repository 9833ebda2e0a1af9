//! The benchmark as wasm. `cargo xtask bench` opens it in Chromium, and the page shows the result as its title.

#[cfg(target_arch = "wasm32")]
#[path = "../crates/sim/engine/benches/million/mod.rs"]
mod million;

// For the allocator of the page.
use partitura_run as _;

#[cfg(target_arch = "wasm32")]
fn main() {
    let Some(window) = web_sys::window() else { return };
    let (Some(clock), Some(document)) = (window.performance(), window.document()) else {
        return;
    };
    let mut best = f64::INFINITY;
    for _ in 0..5 {
        let start = clock.now();
        let world = million::run();
        best = best.min(clock.now() - start);
        drop(world);
    }
    document.set_title(&format!("{best:.0} ms"));
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    println!("As wasm: `cargo xtask bench` opens this one in Chromium.");
}
