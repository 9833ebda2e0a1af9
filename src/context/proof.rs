//! The app's part in the interview practice. The pages themselves are in `static/tools/practice*.js`.

use gloo::utils::{document, window};

/// Whether the address is one of the practice or the cheat sheet. `static/boot.js` has the same rule.
pub fn is_practice_open() -> bool {
    let fragment = window().location().hash().unwrap_or_default();
    matches!(fragment.split(';').next(), Some("#practice" | "#cheat-sheet"))
}

/// Whether the address is the link that *Show me* has opened.
pub fn is_proof() -> bool {
    let root = document().document_element();
    let link = root.and_then(|root| root.get_attribute("data-proof"));
    link.is_some() && link == window().location().hash().ok()
}

/// Whether that link is to a moment. What the first step of the lesson points at has nothing to do with it.
pub(super) fn is_proof_at_a_moment() -> bool {
    is_proof() && window().location().hash().is_ok_and(|link| link.contains(";at="))
}
