//! The app, which each page of the site loads.

/// Starts the app. `static/boot.js` calls this, because a split build may have to wait for its second module first.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn start() {
    partitura::start_app();
}

fn main() {}
