//! The app's part in the interview practice. The pages themselves are in `static/tools/practice*.js`.

use super::{App, tab};
use crate::msg::Pane;
use gloo::utils::{document, window};
use partitura_run::guess::Given;
use partitura_run::intent::Intent;
use partitura_run::view_id::ViewId;

/// Whether the address is one of the practice or the cheat sheet. `static/boot.js` has the same rule.
pub(super) fn is_open() -> bool {
    let fragment = window().location().hash().unwrap_or_default();
    matches!(fragment.split(';').next(), Some("#practice" | "#cheat-sheet"))
}

/// Whether the address is the link that *Show me* has opened.
pub(super) fn is_proof() -> bool {
    let root = document().document_element();
    let link = root.and_then(|root| root.get_attribute("data-proof"));
    link.is_some() && link == window().location().hash().ok()
}

/// Whether that link is to a moment. What the first step of the lesson points at has nothing to do with it.
pub(super) fn is_proof_at_a_moment() -> bool {
    is_proof() && window().location().hash().is_ok_and(|link| link.contains(";at="))
}

impl App {
    /// Arranges a run that proves an answer. A step plays without asking for a guess. A moment shows its figures, and not
    /// the text of the lesson, which is about another moment.
    pub(super) fn show_proof(&mut self, is_moment: bool) {
        if is_moment {
            self.look.reader_folded = true;
            self.look.panel_folded = self.playback.borrow().is_comparing() || self.look.view_id != ViewId::Brokers;
            (self.look.tab, self.look.pane) = (tab::LEDGER, Pane::Right);
        } else {
            self.playback.borrow_mut().execute(Intent::Answer(Given::Pass));
            self.playback.borrow_mut().forget_versions();
            self.follow_step();
            self.follow_to_view();
        }
    }
}
