//! The entries of one tab, and what the page must say about them.

use crate::slot::Slot;
use crate::{Entry, Format, Importance, Storage};
use serde_json::Value;

/// The entries in a [`Storage`], as one tab sees them. A value that cannot be written stays in memory, and is written
/// with a later change.
pub struct Store {
    pub(crate) storage: Box<dyn Storage>,
    pub(crate) slots: Vec<Slot>,
}

/// What the user must know about a [`Store`]. The lists have the titles of entries.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct StoreStatus {
    /// The work and the progress that closing the page would lose.
    pub unsaved: Vec<&'static str>,
    /// Whether any of that is [work](Importance::Work).
    pub has_unsaved_work: bool,
    /// The entries of which a text had to be set aside.
    pub set_aside: Vec<&'static str>,
    /// Whether a later release has written an entry, which this one can neither read nor change.
    pub is_outdated: bool,
}

impl Store {
    /// Reads the entries of these formats, and upgrades those of older versions.
    pub fn open(storage: impl Storage + 'static, formats: &[Format]) -> Self {
        let mut store = Self {
            storage: Box::new(storage),
            slots: formats.iter().copied().map(Slot::new).collect(),
        };
        store.sync();
        store
    }

    /// Takes in what other tabs have written, and tries the failed writes again.
    pub fn sync(&mut self) {
        for slot in &mut self.slots {
            slot.sync(&*self.storage);
        }
    }

    /// Whether the store has entries of type `T`.
    #[must_use]
    pub fn holds<T: Entry>(&self) -> bool {
        self.slots.iter().any(|slot| slot.format.name == T::FORMAT.name)
    }

    /// Returns an entry as of the last change or [sync](Self::sync), or its default if there is none.
    #[must_use]
    pub fn read<T: Entry>(&self) -> T {
        T::from_json(&self.json_of(T::FORMAT.name)).unwrap_or_default()
    }

    /// Changes the latest value of an entry, and writes it before it returns.
    pub fn change<T: Entry, R>(&mut self, change: impl FnOnce(&mut T) -> R) -> R {
        self.sync_entry(T::FORMAT.name);
        let mut value: T = self.read();
        let before = value.to_json();
        let result = change(&mut value);
        self.replace_if_changed(T::FORMAT.name, &before, &value.to_json());
        result
    }

    /// Whether the storage has the entry as the tab shows it.
    #[must_use]
    pub fn is_saved<T: Entry>(&self) -> bool {
        self.slots[self.index_of(T::FORMAT.name)].is_saved()
    }

    /// Takes back the changes of an entry that the storage has refused.
    pub fn discard_unsaved<T: Entry>(&mut self) {
        let index = self.index_of(T::FORMAT.name);
        self.slots[index].discard_unsaved();
        self.sync_entry(T::FORMAT.name);
    }

    /// Whether the store has more than preferences.
    #[must_use]
    pub fn has_progress(&self) -> bool {
        let mut slots = self.slots.iter();
        slots.any(|slot| slot.format.importance > Importance::Preference && slot.data.is_some())
    }

    /// Returns what the user must know.
    #[must_use]
    pub fn status(&self) -> StoreStatus {
        let mut status = StoreStatus::default();
        for slot in &self.slots {
            let Format { title, importance, .. } = slot.format;
            if !slot.is_saved() && importance > Importance::Preference {
                status.unsaved.push(title);
                status.has_unsaved_work |= importance == Importance::Work;
            }
            if slot.has_set_aside {
                status.set_aside.push(title);
            }
            status.is_outdated |= slot.is_newer;
        }
        status
    }

    /// Records that the user has been told what was set aside.
    pub fn acknowledge_set_aside(&mut self) {
        for slot in &mut self.slots {
            slot.has_set_aside = false;
        }
    }

    /// Sets an entry and writes it. The change may have freed space, so failed writes are tried again.
    pub(crate) fn replace(&mut self, name: &str, data: Option<Value>) {
        let index = self.index_of(name);
        self.slots[index].data = data.filter(|data| !data.is_null());
        self.sync_entry(name);
        for slot in self.slots.iter_mut().filter(|slot| !slot.is_saved()) {
            slot.sync(&*self.storage);
        }
    }

    fn replace_if_changed(&mut self, name: &str, before: &str, after: &str) {
        if after != before {
            self.replace(name, serde_json::from_str(after).ok());
        }
    }

    pub(crate) fn data_of(&self, name: &str) -> Option<&Value> {
        self.slots[self.index_of(name)].data.as_ref()
    }

    fn json_of(&self, name: &str) -> String {
        self.data_of(name).map_or_default(Value::to_string)
    }

    fn sync_entry(&mut self, name: &str) {
        let index = self.index_of(name);
        self.slots[index].sync(&*self.storage);
    }

    fn index_of(&self, name: &str) -> usize {
        let index = self.slots.iter().position(|slot| slot.format.name == name);
        index.expect("invariant entry-has-a-slot: an entry is asked of the store that holds it")
    }
}
