//! Texts that are only used in the reference of the scenario format (`scenarios/README.md`).

/// Returns the text, or an empty one in a browser, to keep the download small.
pub(super) const fn only_in_reference(text: &'static str) -> &'static str {
    if cfg!(target_arch = "wasm32") { "" } else { text }
}
