//! *Show me*: opens the run that proves an answer of the practice, and knows for how long that run is open.

use super::{RunContext, address};
use gloo::storage::{SessionStorage, Storage};
use gloo::utils::window;
use partitura_lesson::practice::OpenedProof;

/// The key in the tab's session storage for the opened proof, so that the user can return from it after a reload.
const STORAGE_KEY: &str = "partitura.proof";

#[derive(Default)]
pub struct ProofState {
    /// It stays when its run is left, because the browser can go forward to that run again.
    last: Option<OpenedProof>,
    is_open: bool,
}

impl ProofState {
    /// What this tab had before it was reloaded.
    pub(super) fn restore() -> Self {
        let kept = has_storage().then(|| SessionStorage::get::<OpenedProof>(STORAGE_KEY).ok());
        let last = kept.flatten().filter(|last| last.has_lesson_of(&address::fragment()));
        let is_open = last.is_some();
        let restored = Self { last, is_open };
        restored.store();
        restored
    }

    /// Notes that the page has opened what the address names.
    pub(super) fn follow_address(&mut self) {
        self.is_open = self.is_unchanged();
        self.store();
    }

    /// Without a storage, the browser's Back button is the way back after a reload.
    fn store(&self) {
        match self.open() {
            _ if !has_storage() => {}
            Some(proof) => _ = SessionStorage::set(STORAGE_KEY, proof),
            None => SessionStorage::delete(STORAGE_KEY),
        }
    }

    /// The proof whose run is on the screen. The person may have changed that run.
    pub fn open(&self) -> Option<&OpenedProof> {
        self.last.as_ref().filter(|_| self.is_open)
    }

    /// Whether the address is exactly the link that *Show me* has opened.
    pub fn is_unchanged(&self) -> bool {
        self.last.as_ref().is_some_and(|last| last.link == address::fragment())
    }

    /// Whether that link is to a moment. What the first step of the lesson points at has nothing to do with it.
    pub(super) fn is_at_a_moment(&self) -> bool {
        self.last.as_ref().is_some_and(OpenedProof::is_of_a_moment) && self.is_unchanged()
    }
}

/// `gloo` throws if the browser refuses its storage.
fn has_storage() -> bool {
    matches!(window().session_storage(), Ok(Some(_)))
}

impl RunContext {
    /// Opens the run of a question. Its link replaces the address that has asked for it, so that Back skips that one.
    pub fn show_proof(&self, proof: OpenedProof) {
        let link = proof.link.clone();
        self.change(|page| page.proof.last = Some(proof));
        address::redirect(&link);
    }
}
