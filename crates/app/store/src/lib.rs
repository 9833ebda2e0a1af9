//! All that a browser keeps for the user. A [`Store`] holds one [`Entry`] of each [`Format`] in a [`Storage`], which
//! several tabs share. The crate has no I/O and no browser code.
//!
//! **Invariant:** stored text is replaced only after all of it has been read, or after a copy has been set aside.

mod entries;
mod format;
mod json;
mod progress_file;
mod recent_files;
mod slot;
mod storage;
mod store;
#[cfg(test)]
mod tests;
mod upgrade;

pub use entries::{ChallengeDesigns, ContinueLink, FinishedLessons, Preferences, TabState};
pub use format::{Entry, Format, Importance, LOCAL_FORMATS, SESSION_FORMATS};
pub use progress_file::{ProgressFile, ProgressFileError};
pub use recent_files::RecentFiles;
pub use storage::{MemoryStorage, Storage};
pub use store::{Store, StoreStatus};
