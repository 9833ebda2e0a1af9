//! The dialog *Your cluster*, which the app loads when a person asks for it.

fn main() {
    #[cfg(target_arch = "wasm32")]
    partitura::start_cluster();
}
