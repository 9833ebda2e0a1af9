//! The button *Show me*: opens the run that proves the answer to a practice question, and tracks whether that run is
//! still open.

use super::{RunContext, address};
use crate::store;
use partitura_lesson::practice::OpenedProof;
use partitura_store::TabState;

#[derive(Default)]
pub struct ProofState {
    /// The last opened proof. It is kept after the user leaves its run, because Forward can return to that run.
    last: Option<OpenedProof>,
    is_open: bool,
}

impl ProofState {
    /// Restores the proof that this browser tab had open before a reload.
    pub(super) fn restore() -> Self {
        let stored = store::read::<TabState>().proof;
        let last = stored.filter(|last| last.has_lesson_of(&address::fragment()));
        let is_open = last.is_some();
        let restored = Self { last, is_open };
        restored.store();
        restored
    }

    /// After the page has opened a URL, updates whether it still shows the run that proves a practice question's
    /// answer.
    pub(super) fn follow_address(&mut self) {
        self.is_open = self.is_unchanged();
        self.store();
    }

    /// Saves the open proof, so that the user can return from it after a reload.
    fn store(&self) {
        store::change(|tab: &mut TabState| tab.proof = self.open().cloned());
    }

    /// The proof whose run is on the screen. The person may have changed that run.
    pub fn open(&self) -> Option<&OpenedProof> {
        if self.is_open { self.last.as_ref() } else { None }
    }

    /// Whether the address is exactly the link that *Show me* has opened.
    pub fn is_unchanged(&self) -> bool {
        self.last.as_ref().is_some_and(|last| last.link == address::fragment())
    }

    /// Whether the URL is the proof's link, and names a point in time instead of a step. The highlights of the lesson's
    /// first step then do not apply.
    pub(super) fn is_at_a_moment(&self) -> bool {
        self.last.as_ref().is_some_and(OpenedProof::is_of_a_moment) && self.is_unchanged()
    }
}

impl RunContext {
    /// Opens the run that proves a question's answer. Its link replaces the current history entry, so that Back skips
    /// the URL that requested it.
    pub fn show_proof(&self, proof: OpenedProof) {
        let link = proof.link.clone();
        self.change(|page| page.proof.last = Some(proof));
        address::redirect(&link);
    }
}
