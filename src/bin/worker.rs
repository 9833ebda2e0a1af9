//! The Web Worker, which plays runs without a picture.

fn main() {
    #[cfg(target_arch = "wasm32")]
    partitura::start_worker();
}
