//! The app, which each page of the site loads.

fn main() {
    #[cfg(target_arch = "wasm32")]
    partitura::start_app();
}
